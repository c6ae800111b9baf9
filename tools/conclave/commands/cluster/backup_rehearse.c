/* conclave backup rehearse: fetches, replays and decrypts a backup as a restore would, and says
 * what would come back. It signs nothing, and the decrypted records stay in memory. */
#include "client/words/words.h"
#include "commands/cluster/backup.h"
#include "commands/cluster/offsite.h"
#include "commands/cluster/restore.h"
#include "services/mailer/records.h"

static void print(struct cli *cli, const struct audit_summary *summary,
                  const struct backup_access *access, struct answer records)
{
    static const char *const lines[][2] = {
        {"cluster", "{cluster}"},
        {"up to", "entry {to}, at {time:time}"},
        {"addresses", "{addresses}"},
        {"relay", "[the login for {relay}]"},
        {"copies to", "{remote}"},
        {"lacks", "all that happened later, and the ballots of open secret polls"},
        {"rehearsed", "you could restore this backup. Nothing was signed or started"}};
    struct answer login = answer_field(records, MIRROR_LOGIN);
    struct answer result = offsite_facts(&cli->scope, summary);
    json_t *more = json_pack(
        "{s:s, s:b, s:s, s:s?, s:O?}", "member", cli->author, "decrypted", records.json != NULL,
        "addresses", scope_number(&cli->scope, records_count_addresses(records)), "relay",
        answer_has(login, "login") ? answer_text(login, "relay") : NULL, "remote",
        answer_at(answer_field(records, MIRROR_OFFSITE), "remote").json);
    if (json_object_update_new(result.json, more) != 0) {
        scope_fail(&cli->scope);
    } else if (cli->output.json) {
        backup_access_print(cli, access, result.json);
        output_json(&cli->output, "rehearsed", json_incref(result.json));
    } else if (!cli->output.quiet) {
        backup_access_print(cli, access, NULL);
        for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
            output_field(&cli->output, lines[i][0], answer_format(result, lines[i][1]));
        }
    }
}

int backup_run_rehearse(struct cli *cli)
{
    struct answer sources = words_list(&cli->scope);
    for (size_t i = 0; i < cli->args.word_count; i++) {
        words_add(sources, args_word(&cli->args, i));
    }
    struct restore_shares shares = {.refuses_loss = false};
    const char *backup = NULL;
    struct audit_summary summary;
    struct backup_access access;
    struct answer records;
    TRY(restore_load_signer(cli));
    TRY(cli->args.word_count > 0 ? offsite_fetch(cli, sources, &backup, &shares.backups)
                                 : offsite_fetch_own(cli, &backup, &shares.backups));
    TRY(restore_rehearse(cli, backup, &summary, &access, &records, &shares));
    if (records.json == NULL && (access.has_mail || access.state != PRIVATE_MISSING)) {
        return cli_error(cli, CONCLAVE_NOT_PROVEN, "back up on a host, and rehearse again",
                         "%s could restore the log, but not the addresses and logins", cli->author);
    }
    print(cli, &summary, &access, records);
    return 0;
}
