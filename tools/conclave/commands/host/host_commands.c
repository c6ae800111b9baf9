/* conclave host: the table of its commands and options. */
#include "commands/host/host_commands.h"

#include "commands/cluster/offsite.h"
#include "commands/cluster/cluster_upgrade.h"
#include "commands/cluster/offsite.h"
#include "commands/cluster/restore.h"
#include "shell/frame/cli.h"
#include "commands/host/system.h"

#define DIR_OPTION                                                                                 \
    {                                                                                              \
        .name = "dir", .argument = "DIR",                                                          \
        .help = "Write all files below this directory, and start no services; needs neither root " \
                "nor systemd"                                                                      \
    }

#define SETTING_OPTIONS                                                                          \
    {.name = "address",                                                                          \
     .argument = "HOST",                                                                         \
     .help = "The name or IP address at which others reach this host (default auto: the "        \
             "address from which it reaches them)"},                                             \
        {.name = "peer-port", .argument = "PORT", .help = "The port for nodes (default 7101)"},  \
        {.name = "client-port",                                                                  \
         .argument = "PORT",                                                                     \
         .help = "The port for clients (default 7201)"},                                         \
        {.name = "http-address",                                                                 \
         .argument = "IP:PORT",                                                                  \
         .help = "Where the node serves metrics and probes, without encryption"},                \
        {.name = "site",                                                                         \
         .argument = "URL",                                                                      \
         .help = "The address of the web pages (default: the assembly's site, or else https:// " \
                 "and this host's address)"},                                                    \
        {.name = "web-listen",                                                                   \
         .argument = "IP:PORT",                                                                  \
         .help = "Where the gateway listens (default: the site's port)"},                        \
        {.name = "web-http-address",                                                             \
         .argument = "IP:PORT",                                                                  \
         .help = "Where the gateway serves metrics and probes"},                                 \
        {.name = "mail-listen",                                                                  \
         .argument = "IP:PORT",                                                                  \
         .help = "Where the mailer listens (default 127.0.0.1:7601)"},                           \
        {.name = "certificate", .argument = "FILE", .help = "The gateway's certificate"},        \
        {.name = "certificate-key", .argument = "FILE", .help = "The key of that certificate"},  \
        {.name = "acme",                                                                         \
         .argument = "MAIL",                                                                     \
         .help = "Get the gateway's certificate by ACME, with this contact address"},            \
        {.name = "acme-server", .argument = "URL", .help = "The directory of the ACME server"},  \
        {.name = "proxies",                                                                      \
         .argument = "NETWORKS",                                                                 \
         .help = "Serve plain HTTP to reverse proxies in these networks, which do the TLS"},     \
        {.name = "trustee-secret",                                                               \
         .argument = "FILE",                                                                     \
         .help = "Run the trustee of a lost host, from its saved file `secret`"},                \
        DIR_OPTION

#define MAIL_OPTIONS                                                                         \
    {.name = "relay",                                                                        \
     .argument = "URL",                                                                      \
     .help = "Send mail through smtps://HOST:465, smtp://HOST:587 (STARTTLS), or sendmail"}, \
        {.name = "from", .argument = "ADDRESS", .help = "The sender of mails"},              \
        {.name = "relay-user",                                                               \
         .argument = "USER",                                                                 \
         .help = "Log in at the relay as this user, and ask for the password"},              \
        {.name = "relay-login",                                                              \
         .argument = "FILE",                                                                 \
         .help = "Or log in with USER:PASSWORD of this file (-: standard input; default: "   \
                 "CONCLAVE_RELAY_LOGIN)"},                                                   \
        {.name = "relay-ca",                                                                 \
         .argument = "FILE",                                                                 \
         .help = "Verify the relay with these certificates (default: those of the system)"}, \
        {.name = "reply-to", .argument = "ADDRESS", .help = "Where answers to mails go"},    \
        {.name = "zone",                                                                     \
         .argument = "ZONE",                                                                 \
         .help = "The time zone of mails to members who have none"},                         \
        {.name = "mail-texts",                                                               \
         .argument = "yes|no",                                                               \
         .help = "Whether mails carry the texts of proposals (asked at the founding)"},      \
    {                                                                                        \
        .name = "mail", .argument = "ADDRESS",                                               \
        .help = "Your address, for the test mail (default: --from) and all alerts; or none"  \
    }

#define ALSO_OPTION(help_)                                                      \
    {                                                                           \
        .name = "also", .argument = "HOST", .help = (help_), .repeatable = true \
    }

static const struct args_option found_options[] = {
    {.name = "name", .argument = "NAME", .help = "The assembly's name"},
    {.name = "officer", .argument = "ID", .help = "The member id of the first officer, a chair"},
    {.name = "officer-name", .argument = "NAME", .help = "The officer's name, shown to users"},
    {.name = "reads", .argument = "WHO", .help = "Who may read: members (default) or public"},
    {.name = "nodes", .argument = "N", .help = "How many nodes the token admits (default 2)"},
    {.name = "for", .argument = "DURATION", .help = "How long the token is valid (default 24h)"},
    ALSO_OPTION("Then let this machine join, by ssh"),
    {.name = "operator", .argument = "ID", .help = "Admit an operator, who manages only nodes"},
    {.name = "operator-key",
     .argument = "KEY",
     .help = "The operator's public key: ed25519:..., or a file with it"},
    {.name = "restore",
     .argument = "BACKUP",
     .help = "Continue from this backup or off-site copy, with --code or --key of a holder of the "
             "power nodes. Name the backups of several hosts if a sealed poll is open",
     .repeatable = true},
    {.name = "give-up-polls", .help = "Restore although a sealed poll has too few key shares"},
    RESTORE_CODE_OPTION,
    RESTORE_DESPITE_OPTION,
    CLUSTER_KEEP_OPERATORS_OPTION,
    OFFSITE_CONFIG_OPTION,
    {.name = "cluster",
     .argument = "ID",
     .help = "Restore only a backup of the cluster with this id"},
    MAIL_OPTIONS,
    SETTING_OPTIONS,
    ARGS_END};

static const struct args_option join_options[] = {
    {.name = "token-file",
     .argument = "FILE",
     .help = "Read the token from this file (default: CONCLAVE_JOIN_TOKEN, or standard input)"},
    {.name = "name",
     .argument = "NAME",
     .help = "The assembly's name on this machine (default: the cluster's name)"},
    {.name = "replace", .argument = "NODE", .help = "Replace this node, which is lost"},
    {.name = "standby", .help = "Keep a copy of the log, but do not vote"},
    SETTING_OPTIONS,
    ARGS_END};

static const struct args_option invitation_options[] = {DIR_OPTION, ARGS_END};

static const struct args_option mail_options[] = {
    MAIL_OPTIONS,
    {.name = "if-changed", .help = "Send the test mail only if the options change something"},
    {.name = "off", .help = "Send no more mail, and forget the relay's login"},
    DIR_OPTION,
    ARGS_END};

static const struct args_option backup_options[] = {
    {.name = "copy-to",
     .argument = "REMOTE:PATH",
     .help = "From now on, all hosts copy their backups to this remote of rclone; `off` ends that"},
    OFFSITE_CONFIG_OPTION,
    ARGS_END};

static const struct args_option upgrade_options[] = {
    ALSO_OPTION("Then do the same on this machine, by ssh"),
    {.name = "raise",
     .help = "At the end, raise the state machine version without waiting for trustees, backups "
             "or a hold; --key must have the power nodes"},
    CLUSTER_KEEP_OPERATORS_OPTION,
    ARGS_END};

static const struct args_option leave_options[] = {
    {.name = "delete", .help = "Also delete the keys, the log and the backups on this machine"},
    {.name = "force", .help = "Stop the node even if the cluster loses its quorum"},
    {.name = "give-up-polls",
     .help = "Stop or delete the trustee even if an undecided poll needs it"},
    ARGS_END};

static const struct command host_commands[] = {
    {.verb = "found",
     .summary = "Found an assembly, with this machine as its first host",
     .usage = "--name NAME --officer ID [--site URL] [--acme MAIL] [--relay URL --from ADDRESS]",
     .details = "Sets up a node, a gateway, a trustee, a mailer and a nightly backup. The site, "
                "--acme, --proxies and the mail options become settings of the assembly, which all "
                "hosts follow. Prints a link with "
                "which the first officer signs in, and the command with which other machines "
                "join. Until the officer has signed in, this machine has the officer's key. "
                "Repeating the command changes only this host's addresses, ports and gateway. The "
                "options for members, reads, mail and the token count only the first time.",
     .manual = "The link lasts 24 hours, and signing in ends the host's founding key. A repeated "
               "command prints the same link and token, and never founds the assembly a second "
               "time. --also passes the gateway's options on.\n\n"
               "With --restore, the host must be new, or its node's data directory empty. The "
               "command ends the backup's tokens, and prints a new one. It moves the host's "
               "earlier backup aside, because that belongs to the former cluster. See HOSTS.",
     .examples = "sudo conclave host found --name hive --officer alice --site "
                 "https://vote.example.org --acme admin@example.org\n",
     .options = found_options,
     .run = host_run_found},
    {.verb = "join",
     .summary = "Make this machine a host of an assembly, with a token",
     .usage = "[--token-file FILE] [--replace NODE] [--dir DIR]",
     .details =
         "Sets up a node, a gateway, a trustee, a mailer and a nightly backup, with the assembly's "
         "site, certificate and mail. Options hold only for this host. The token comes from "
         "`conclave host found` or `conclave cluster token`. The command waits for the "
         "cluster until --timeout (default 5m), and --endpoint overrides the addresses in "
         "the token. Repeating the command needs no token, and changes only the settings "
         "that its options change. If the node's data is lost, the host joins as a new "
         "node and replaces its old one. That needs a token only if the node's key is lost "
         "too.",
     .manual = "Without --replace, the new node replaces a node that has its address, once that "
               "node is unreachable. A host that has its node needs no network. If it gets a "
               "token, it fails if the cluster has removed the node. See HOSTS.",
     .examples = "sudo conclave host join --token-file token\n",
     .options = join_options,
     .run = host_run_join},
    {.verb = "mail",
     .summary = "Set up, change or test the assembly's mail",
     .usage = "[NAME | --dir DIR] [--relay URL --from ADDRESS] [--relay-user USER] [--key FILE]",
     .details =
         "Sends a test mail first, and changes nothing if that fails. Options that are left "
         "out keep their values. "
         "The relay, --from and --reply-to are settings of the assembly, so changing them needs "
         "a --key with the power nodes. "
         "The relay's login needs no key. It never enters the log, and the mailers copy it "
         "from this host.",
     .manual = "An empty value removes --reply-to or --zone. A login "
               "counts only for the relay that it was given for. "
               "--mail becomes the address of the key's member, if that has none. "
               "If this machine runs conclave-mail.service for the assembly, the command takes "
               "over its addresses and disables it. See HOSTS.",
     .examples = "sudo conclave host mail --relay smtps://smtp.example.org:465 --relay-user vote "
                 "--from vote@example.org --key alice.key\n"
                 "sudo conclave host mail --relay-user vote\n",
     .options = mail_options,
     .words_max = 1,
     .run = host_run_mail},
    {.verb = "invitation",
     .summary = "Print a new link for the first officer, who has not signed in yet",
     .usage = "[NAME | --dir DIR]",
     .details = "Works only on the host that founded the assembly.",
     .manual = "The earlier link ends. After the sign-in, the command fails and deletes the "
               "founding key.",
     .examples = "sudo conclave host invitation\n",
     .options = invitation_options,
     .words_max = 1,
     .run = host_run_invitation},
    {.verb = "list",
     .summary = "List this machine's assemblies, with their ports, health and last backup",
     .examples = "conclave host list\n",
     .run = host_run_list},
    {.verb = "env",
     .summary = "Print the variables with which commands reach an assembly",
     .usage = "[NAME]",
     .details = "A machine with one assembly needs none, because commands without endpoints use "
                "that assembly. Without a key of its own, root reads with the host's reader key.",
     .manual = "The variables are CONCLAVE_ENDPOINTS, CONCLAVE_CA and CONCLAVE_CLUSTER.",
     .examples = "eval \"$(conclave host env hive)\"\n",
     .words_max = 1,
     .run = host_run_env},
    {.verb = "backup",
     .summary = "Run the nightly backup now, for all assemblies or for one",
     .usage = "[NAME] [--copy-to REMOTE:PATH [--rclone-config FILE]]",
     .details =
         "A backup that fails does not stop the others, but the exit status is then not 0.\n\n"
         "Give --copy-to once, on any host. It tries the remote first. Its type must be s3, b2 "
         "or webdav, or crypt on one of these, with the login in the configuration itself. "
         "Keep that login with your recovery code, because a restore needs it.",
     .examples =
         "sudo conclave host backup\n"
         "sudo conclave host backup --copy-to store:backups/hive --rclone-config rclone.conf\n",
     .options = backup_options,
     .words_max = 1,
     .run = host_run_backup},
    {.verb = "upgrade",
     .summary = "Restart the services of all assemblies after a new package was installed",
     .usage = "[--also HOST]... [--raise --key FILE]",
     .details =
         "Restarts a node only when its cluster keeps a quorum without it, and waits until it has "
         "caught up, each until --timeout (default 5m). A cluster of one or two voting nodes "
         "pauses meanwhile. Services that run the installed programs are left alone. Writes the "
         "files and starts the services that the new release adds. Also restarts the nodes of "
         "clusters from `conclave init`. Upgrade one machine at a time, as --also does.",
     .manual = "A cluster raises its state machine version by itself once all hosts are upgraded, "
               "which cannot be undone. So the command first makes a backup of each assembly that "
               "is behind, and ends with what the raise still waits for.",
     .examples = "sudo conclave host upgrade --also admin@host2 --also admin@host3\n",
     .options = upgrade_options,
     .run = host_run_upgrade},
    {.verb = "leave",
     .summary = "Stop and disable an assembly's services on this machine",
     .usage = "NAME [--delete] [--force] [--give-up-polls]",
     .details = "Keeps all files unless --delete is given. The node stays in its cluster until "
                "`conclave cluster remove` removes it, which is best done first. If no other node "
                "answers, --delete asks at a terminal. In a script it then keeps the backups, "
                "makes a last one, and says where that is. While a sealed or secret poll needs "
                "this host's trustee, the trustee goes on running, and --delete is refused.",
     .examples = "sudo conclave host leave hive\n",
     .options = leave_options,
     .words_min = 1,
     .words_max = 1,
     .run = host_run_leave},
    {.verb = "heal",
     .summary = "Join again if the node's data is lost; the node's service runs this",
     .usage = "NAME",
     .details = "Does nothing if the node has its data. Otherwise a new node replaces the old one, "
                "which needs a quorum of the other nodes.",
     .examples = "sudo conclave host heal hive\n",
     .words_min = 1,
     .words_max = 1,
     .run = host_run_heal},
};

const struct command_group cli_group_host = {"host", "Run an assembly's services on this machine",
                                             host_commands, COUNT_OF(host_commands)};
