/* track.get and track.list. */
#include "common/schema/track.h"
#include "governance/state/in_file.h"
#include "governance/state/query.h"
#include "governance/track/track_store.h"

static void write_pairs(struct buffer *buffer, struct slice id, const struct track_version *version)
{
    pair_string(buffer, "id", id);
    pair_u64(buffer, "version", version->version);
    pair_string(buffer, "author", version->author);
    pair_u64(buffer, "index", version->index);
    pair_u64(buffer, "time", version->time_ms);
    codec_write_text(buffer, "track");
    track_write(buffer, &version->track);
}

enum conclave_code query_track_get(const struct query *query)
{
    struct track_get_params params;
    struct track_version version;
    TRY(query_decode(query, &params));
    uint32_t number = params.version > UINT32_MAX ? UINT32_MAX : (uint32_t)params.version;
    enum conclave_code code = track_load(query->transaction, params.id, number, NULL, &version);
    if (code == CONCLAVE_NOT_FOUND && number > 0) {
        return query_refuse(query, CONCLAVE_UNKNOWN_TRACK,
                            "there is no track \"%.*s\" with a version %llu",
                            TEXT_ARGUMENTS(params.id), (unsigned long long)params.version);
    }
    if (code == CONCLAVE_NOT_FOUND) {
        return query_refuse(query, CONCLAVE_UNKNOWN_TRACK, "there is no track \"%.*s\"",
                            TEXT_ARGUMENTS(params.id));
    }
    TRY(code);
    query_begin_shape(query);
    write_pairs(query->answer, params.id, &version);
    return CONCLAVE_OK;
}

static enum conclave_code write_track(const struct query *query, void *context, struct slice id,
                                      struct slice value, struct buffer *item)
{
    (void)context;
    (void)value;
    struct track_version version;
    TRY(track_load(query->transaction, id, 0, NULL, &version));
    write_pairs(item, id, &version);
    return CONCLAVE_OK;
}

enum conclave_code query_track_list(const struct query *query)
{
    struct track_list_params params;
    TRY(query_decode(query, &params));
    struct scan scan;
    TRY(in_file_scan(query->transaction, KEY_TRACK_ID, &scan));
    TRY(query_scan_after(query, &scan, params.after));
    return query_list(query, params.limit, &scan, write_track, NULL);
}
