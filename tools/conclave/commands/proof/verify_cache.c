/* Lets `backup verify --cache` continue after the parts that it has verified before.
 *
 * The caller has compared every part with its checksum, and each part names the checksum of the one
 * before. So the checksum of the last verified part proves that all up to it are unchanged.
 *
 * The second opinion cannot be continued. So everything is verified again if that is cheap or due,
 * and whenever a continued verification fails. */
#include "commands/proof/verify_lines.h"
#include "shell/frame/warnings.h"

#define FEW_COMMANDS 10000u            /* they take about half a second */
#define DUE_MS       (156u * 3600000u) /* six days and a half, so every seventh night */
#define GROWTH_SHARE 4u                /* the backup may grow by a quarter */

static bool may_continue(const struct verify *verify)
{
    const struct verify_kept *kept = &verify->kept;
    const struct backup_source *source = &verify->input.source;
    uint64_t now_ms = clock_wall_ms(&clock_system);
    if (kept->progress.summary.commands < FEW_COMMANDS || now_ms < kept->whole_ms ||
        now_ms - kept->whole_ms > DUE_MS || kept->parts > source->parts ||
        source->size_bytes > kept->whole_bytes + kept->whole_bytes / GROWTH_SHARE) {
        return false;
    }
    struct backup_parts parts;
    struct codec_error error;
    const char *last =
        scope_format(&verify->cli->scope, "%s/" BACKUP_PART_NAME, verify->path, kept->parts);
    bool is_same = backup_parts_open(&parts, last, &error) == CONCLAVE_OK &&
                   strcmp(parts.sha256, kept->sha256) == 0;
    backup_parts_close(&parts);
    return is_same;
}

static void warn(const struct verify *verify, const char *problem)
{
    warnings_now(verify->cli, "the cache in %s cannot be used: %s", verify->wish->cache, problem);
}

bool verify_cache_open(struct verify *verify)
{
    struct verify_kept *kept = &verify->kept;
    const struct replay_cache_wish wish = {
        .directory = scope_format(&verify->cli->scope, "%s/verified", verify->wish->cache),
        .subject = slice_of_text("backup"),
        .is_service = true,
        .starts_anew = verify->use == VERIFY_CACHE_FILL};
    const char *problem =
        verify->cli->scope.failed
            ? conclave_code_text(CONCLAVE_NO_MEMORY)
            : replay_cache_open(&verify->cache, &wish, &verify->scratch.limit, kept, sizeof *kept);
    if (wish.starts_anew && problem != NULL) {
        warn(verify, problem);
    }
    if (wish.starts_anew || !verify->cache.is_saved || !may_continue(verify)) {
        return wish.starts_anew;
    }
    verify->input.source.skipped = kept->parts;
    verify->last_term = kept->last_term;
    verify->last_stamp_ms = kept->last_stamp_ms;
    verify->last_index_before_5 = kept->last_index_before_5;
    if (kept->doubt_count > 0) {
        verify_doubt(verify, "values in earlier parts, which a run without --cache names");
        verify->doubt_count = kept->doubt_count;
    }
    return true;
}

void verify_cache_save(struct verify *verify)
{
    struct verify_kept kept = verify->kept;
    const struct audit_summary *summary = &kept.progress.summary;
    audit_suspend(verify->audit, &kept.progress);
    if (summary->final_size != summary->leaves || summary->false_results > 0 ||
        verify->has_later_signers) {
        return;
    }
    if (verify->use == VERIFY_CACHE_FILL) {
        kept.whole_ms = clock_wall_ms(&clock_system);
        kept.whole_bytes = verify->input.source.size_bytes;
        kept.whole_index = summary->last_index;
    }
    kept.parts = verify->input.source.parts;
    memcpy(kept.sha256, verify->input.source.sha256, sizeof kept.sha256);
    kept.last_term = verify->last_term;
    kept.last_stamp_ms = verify->last_stamp_ms;
    kept.last_index_before_5 = verify->last_index_before_5;
    kept.doubt_count = verify->doubt_count;
    enum conclave_code code = replay_cache_save(&verify->cache, slice_of(&kept, sizeof kept));
    if (code != CONCLAVE_OK) {
        warn(verify, conclave_code_text(code));
    }
}
