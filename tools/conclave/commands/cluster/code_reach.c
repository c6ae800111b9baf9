/* See code_reach.h. */
#include "commands/cluster/code_reach.h"

static bool has_next_part(const struct code_reach *reach)
{
    return reach->next_part < reach->parts.count; /* the restore itself checks the final part */
}

static int advance(struct cli *cli, struct code_reach *reach)
{
    struct codec_error error = {.text = ""};
    reach->next_part++;
    enum conclave_code code =
        backup_parts_last_index(&reach->parts, reach->next_part, &reach->next_end_index, &error);
    if (code != CONCLAVE_OK) {
        return cli_error(cli, code, "", "%s: %s", reach->parts.directory, error.text);
    }
    return 0;
}

int code_reach_open(struct cli *cli, struct code_reach *reach, const char *path)
{
    struct codec_error error = {.text = ""};
    *reach = (struct code_reach){0};
    if (!backup_is_incremental(path)) {
        return 0;
    }
    enum conclave_code code = backup_parts_open(&reach->parts, path, &error);
    if (code != CONCLAVE_OK) {
        return cli_error(cli, code, "", "%s: %s", path, error.text);
    }
    return advance(cli, reach);
}

void code_reach_close(struct code_reach *reach)
{
    backup_parts_close(&reach->parts);
}

/* Notes the part that has just ended, if the code could restore it. */
static int try_part(struct cli *cli, struct code_reach *reach, struct audit *audit)
{
    bool may_restore;
    enum conclave_code code = audit_code_may_restore(audit, cli->key.public_key, &may_restore);
    if (code != CONCLAVE_OK) {
        return cli_error(cli, code, "", "cannot read who may restore the part " BACKUP_PART_NAME,
                         reach->next_part);
    }
    if (may_restore) {
        struct audit_summary summary;
        audit_summary(audit, &summary);
        reach->last_part = reach->next_part;
        reach->last_time_ms = summary.time_ms;
    }
    return 0;
}

int code_reach_follow(struct cli *cli, struct code_reach *reach, struct audit *audit,
                      uint64_t index)
{
    /* A part without entries ends where the one before it does. */
    while (has_next_part(reach) && reach->next_end_index == index) {
        TRY(try_part(cli, reach, audit));
        TRY(advance(cli, reach));
    }
    return 0;
}

const char *code_reach_advice(struct scope *scope, const struct code_reach *reach)
{
    if (reach->last_part == 0) {
        return "";
    }
    return scope_format(scope,
                        "As a last resort, this code can restore the log up to %s, and all later "
                        "acts are lost. For that, name the part " BACKUP_PART_NAME
                        " in the backup's directory. Download an off-site copy first",
                        scope_time(scope, reach->last_time_ms), reach->last_part);
}
