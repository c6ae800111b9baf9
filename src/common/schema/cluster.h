/* The cluster as a whole: commands, queries and events. See schema.h. */
#ifndef SCHEMA_CLUSTER_H
#define SCHEMA_CLUSTER_H

#include "common/schema/schema.h"

#define CLUSTER_ARCHIVE(F) \
    F(before, INDEX, REQUIRED, 2, UINT64_MAX, "Entries before this one may be archived")

#define CLUSTER_DESCRIBE(F) \
    F(name, TEXT, OPTIONAL, 1, LIMIT_NAME_BYTES, "The group's name") \
    F(logo, BYTES, OPTIONAL, 0, LIMIT_LOGO_BYTES, "A PNG, JPEG or WebP picture; empty: no logo") \
    F(site, TEXT, OPTIONAL, 0, LIMIT_SITE_BYTES, "The address of the group's pages; empty: none") \
    F(forget_site, TEXT, OPTIONAL, 1, LIMIT_SITE_BYTES, "A former site that is no longer served") \
    F(acme, TEXT, OPTIONAL, 0, LIMIT_HOSTING_BYTES, \
      "Gateways get their certificate by ACME, with this mail address as the contact") \
    F(acme_server, TEXT, OPTIONAL, 0, LIMIT_HOSTING_BYTES, \
      "The https address of the ACME directory, instead of Let's Encrypt") \
    F(proxies, TEXT, OPTIONAL, 0, LIMIT_HOSTING_BYTES, \
      "Gateways serve plain HTTP to these IP addresses or networks, between commas or spaces") \
    F(mail_relay, TEXT, OPTIONAL, 0, LIMIT_HOSTING_BYTES, \
      "smtps://HOST:PORT, smtp://HOST:PORT or sendmail") \
    F(mail_from, TEXT, OPTIONAL, 0, LIMIT_HOSTING_BYTES, "The sender of mails") \
    F(mail_reply_to, TEXT, OPTIONAL, 0, LIMIT_HOSTING_BYTES, "Where answers to mails go") \
    F(mail_zone, TEXT, OPTIONAL, 0, LIMIT_ZONE_NAME_BYTES, \
      "The time zone of mails to members who have none") \
    F(mail_texts, TEXT, OPTIONAL, 0, LIMIT_HOSTING_BYTES, \
      "yes or no: mails carry the texts of proposals. Unless set, only if `reads` is public") \
    F(mail_defaults, TEXT, OPTIONAL, 0, LIMIT_HOSTING_BYTES, \
      "few or all: the mails of members who have not chosen. Unless set, all") \
    F(privacy, TEXT, OPTIONAL, 0, LIMIT_HOSTING_BYTES, \
      "The https address of the group's privacy notice. `hello` shows it to everybody")

#define CLUSTER_SET(F) \
    F(reads, WORD, OPTIONAL, 0, 0, "public or members") \
    F(auto_replace_s, NUMBER, OPTIONAL, 0, LIMIT_AUTO_REPLACE_MOST_S, \
      "Seconds without contact until a voting node is replaced; 0: never") \
    F(ballot_checks, WORD, OPTIONAL, 0, 0, "every_node or receiver") \
    F(confirm_joins, FLAG, OPTIONAL, 0, 0, "A second officer must confirm each join") \
    F(trustees, LIST, OPTIONAL, 0, 0, "The trustees of later sealed and secret polls") \
    F(if_no_trustees, FLAG, OPTIONAL, 0, 0, "From version 8 on: refuse if trustees are named")

#define CLUSTER_SET_ASIDE(F) \
    F(entry, INDEX, REQUIRED, 1, UINT64_MAX, "The entry at which the nodes are halted") \
    F(part, TEXT, REQUIRED, 1, 23, "Its faulty part, as `status` names it: command:0")

#define CLUSTER_SIGNERS(F) \
    F(number, NUMBER, REQUIRED, 0, 0, "The number of the signer set") \
    F(nodes, LIST, REQUIRED, 0, 0, "The signers")

#define CLUSTER_TIME(F) F(time, TIME, REQUIRED, 1, UINT64_MAX, "The new log time")

#define CLUSTER_UPGRADE(F) \
    F(rules, NUMBER, REQUIRED, STATE_VERSION_2, UINT32_MAX, "The state machine version")

#define GENESIS(F) \
    F(name, TEXT, REQUIRED, 1, LIMIT_NAME_BYTES, "The cluster's name") \
    F(nodes, LIST, REQUIRED, 0, 0, "The first nodes") \
    F(chair, MAP, REQUIRED, 0, 0, "The first chair") \
    F(created, TIME, REQUIRED, 0, UINT64_MAX, "The time of its creation") \
    F(reads, WORD, OPTIONAL, 0, 0, "public or members") \
    F(rules, NUMBER, OPTIONAL, STATE_VERSION_2, UINT32_MAX, "The first state machine version")

#define CLUSTER_COMMANDS(C) \
    C(cluster_archive, CLUSTER_ARCHIVE, "cluster.archive", STATE_VERSION_3, CHAIRS, \
      .summary = "Allow old log entries to be archived", \
      .details = "`before` must not be later than the command's own entry, and must be later " \
                 "than the former value (`bad_value`). This cannot be revoked.", \
      .example = "{'before': 3}") \
    C(cluster_describe, CLUSTER_DESCRIBE, "cluster.describe", STATE_VERSION_5, CHAIRS, \
      .summary = "Change the group's name, logo, site, certificate, mail or privacy notice", \
      .details = \
          "At least one field is needed. The cluster's id stays, and so do all receipts. The " \
          "fields after `site` need version 6, and an empty text removes a setting. They are " \
          "no place for secrets: a URL has no user or password. Mail addresses may have " \
          "international domains. `acme` and `proxies` exclude each other, and `mail_relay` " \
          "needs `mail_from`. From version 6 on, a site that is replaced or removed joins " \
          "`former_sites`. A fifth is refused (`limit_reached`) unless `forget_site` removes " \
          "one, which may be the site that this command replaces. A change of the site or of " \
          "these fields gives all members the notice `act`, also without a constitution, " \
          "except for the first values that a sole member sets. The last three fields need " \
          "version 7, under which a new cluster begins with `mail_defaults` few.", \
      .example = "{'name': 'Riverside Garden Club'}") \
    C(cluster_set, CLUSTER_SET, "cluster.set", STATE_VERSION_2, CHAIRS, \
      .summary = "Change the settings of the cluster", \
      .details = \
          "At least one field is needed. `auto_replace_s` is 0 (the default) or at least " \
          "10. `ballot_checks` says which nodes check a ballot's signature. A cluster " \
          "that is founded under version 5 or later begins with `every_node`, an older one " \
          "with `receiver`. Version 2 has only `reads`, and version 3 adds only " \
          "`auto_replace_s`. `trustees` has 3 to 7 ids, none, or only `nodes`. Then the trustees " \
          "of the " \
          "present nodes are named whenever they are at least 3. From version 6 on, 1 or 2 " \
          "are enough if 1 or 2 are named, or if none are and the cluster has at most 2 nodes.", \
      .example = "{'reads': 'members'}") \
    C(cluster_set_aside, CLUSTER_SET_ASIDE, "cluster.set-aside", STATE_VERSION_5, CHAIRS, \
      .summary = "Set aside what the nodes cannot apply", \
      .details = "Ends a halt, under any state machine version. `conclave status` names entry " \
                 "and part. A majority of the signers must be halted at this very part " \
                 "(`not_supported`), so nothing that has a receipt can be set aside.", \
      .example = "{'entry': 7, 'part': 'command:0'}", \
      .done = "{part} of entry {entry} was set aside: the cluster goes on") \
    C(cluster_signers, CLUSTER_SIGNERS, "cluster.signers", STATE_VERSION_4, CHAIRS, \
      .summary = "Put a signer set in force", \
      .details = "The former [signer set](RECORD.md#signers) need not sign it. `number` must be " \
                 "the next one, and `nodes` equal to `next` in `record.signers` (`bad_value`).", \
      .example = "{'number': 2, 'nodes': []}") \
    C(cluster_time, CLUSTER_TIME, "cluster.time", STATE_VERSION_4, CHAIRS, \
      .summary = "Set log time back", \
      .details = "Takes effect with the next entry ([log time](#log-time-opening-and-closing)). " \
                 "The time must be earlier than log time (`bad_value`), and within a minute of " \
                 "the nodes' clocks (else the RPC error `not_supported`).", \
      .example = "{'time': 5}") \
    C(cluster_upgrade, CLUSTER_UPGRADE, "cluster.upgrade", STATE_VERSION_3, CHAIRS, \
      .summary = "Upgrade the state machine", \
      .details = "Takes effect with the next command ([batches](#batches)). Under version 2 this " \
                 "command exists only in batches of version 2.", \
      .example = "{'rules': 5}") \
    C(genesis, GENESIS, "genesis", STATE_VERSION_2, NONE, .summary = "Found a cluster", \
      .details = "See [Founding a cluster](#founding-a-cluster). By default `reads` is public, " \
                 "and `rules` 2. A batch of version 1 does not know `rules`.", \
      .example = "{'name': 'hive', 'nodes': [], 'chair': {}, 'created': 1}")

#define CLUSTER_GET(F)

#define CLUSTER_RESTORERS(F) \
    F(after, ID, OPTIONAL, 0, 0, "Start after this member") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define CLUSTER_QUERIES(Q) \
    Q(cluster_get, CLUSTER_GET, "cluster.get", .path = "cluster", .example = "{}") \
    Q(cluster_logo, CLUSTER_GET, "cluster.logo", .example = "{}") \
    Q(cluster_restorers, CLUSTER_RESTORERS, "cluster.restorers", \
      .details = "Who could sign a restore now, in the order of admission.", .example = "{}")

#define CLUSTER_CHANGED(F) \
    F(reads, WORD, REQUIRED, 0, 0, "public or members") \
    F(auto_replace_s, NUMBER, REQUIRED, 0, 0, "Seconds; 0: never")

#define CHECKS_CHANGED(F) F(ballot_checks, WORD, REQUIRED, 0, 0, "every_node or receiver")

#define CLUSTER_DESCRIBED(F) \
    F(name, TEXT, REQUIRED, 0, 0, "The group's name") \
    F(by, ID, REQUIRED, 0, 0, "The member who made the change")

#define CLUSTER_REPAIRED(F) \
    F(command, WORD, REQUIRED, 0, 0, "cluster.restore, cluster.set-aside or cluster.signers") \
    F(by, ID, REQUIRED, 0, 0, "Its author")

#define CLUSTER_UPGRADED(F) F(rules, NUMBER, REQUIRED, 0, 0, "The state machine version in force")

#define ARCHIVE_ALLOWED(F) \
    F(before, INDEX, REQUIRED, 0, 0, "Entries before this one may be archived")

#define TIME_SET(F) F(back_to, TIME, REQUIRED, 0, 0, "Log time from the next entry on")

#define CLUSTER_EVENTS(E) \
    E(archive_allowed, ARCHIVE_ALLOWED, "archive.allowed", "entries may be archived") \
    E(checks_changed, CHECKS_CHANGED, "checks.changed", "`ballot_checks` was set") \
    E(cluster_changed, CLUSTER_CHANGED, "cluster.changed", "settings were changed") \
    E(cluster_described, CLUSTER_DESCRIBED, "cluster.described", \
      "name, logo, site, certificate or mail were set") \
    E(cluster_repaired, CLUSTER_REPAIRED, "cluster.repaired", \
      "a member has repaired the cluster by hand (from version 5 on)") \
    E(cluster_upgraded, CLUSTER_UPGRADED, "cluster.upgraded", \
      "a later state machine version is in force") \
    E(time_set, TIME_SET, "time.set", "log time was set back")

CLUSTER_COMMANDS(SCHEMA_BODY)
CLUSTER_QUERIES(SCHEMA_PARAMS)
CLUSTER_EVENTS(SCHEMA_EVENT)

#endif
