/* See query_standing.h. */
#include "governance/query/proposal/query_standing.h"

#include "governance/proposal/replaces.h"
#include "governance/proposal/standing.h"

enum conclave_code query_write_replaces(const struct query *query, struct buffer *buffer,
                                        struct slice proposal, uint32_t revision)
{
    struct replaces replaces = {0};
    enum conclave_code code = CONCLAVE_OK;
    if (proposal.size > 0) {
        code = replaces_load(query->transaction, proposal, revision, &replaces);
    }
    codec_write_text(buffer, "replaces");
    codec_write_array(buffer, replaces.count);
    for (uint32_t i = 0; i < replaces.count; i++) {
        codec_write_text(buffer, replaces.ids[i]);
    }
    return code;
}

enum conclave_code query_write_standing(const struct query *query, struct buffer *buffer,
                                        const struct proposal *proposal)
{
    struct standing standing;
    enum conclave_code code = query_write_replaces(query, buffer, proposal->id, proposal->revision);
    if (code == CONCLAVE_OK) {
        codec_write_text(buffer, "standing");
        code = standing_load(query->transaction, proposal->id, &standing);
    }
    if (code != CONCLAVE_OK) {
        codec_write_nil(buffer);
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct codec_map map = codec_map_begin(buffer);
    pair_text(buffer, "state", standing.replaced_by[0] == '\0' ? "in_force" : "superseded");
    pair_text(buffer, "decision", standing.decision);
    pair_string_or_nil(buffer, "superseded_by", slice_of_text(standing.replaced_by));
    pair_string_or_nil(buffer, "upheld_by", slice_of_text(standing.upheld_by));
    pair_u64(buffer, "upheld", standing.upheld);
    if (!standing_has_decision(&standing)) {
        pair_u64(buffer, "enacted", standing.enacted_ms);
        pair_u64(buffer, "enacted_index", standing.enacted_index);
    } else if (standing.enacted_index != 0) {
        pair_u64(buffer, "since", standing.enacted_ms);
    }
    codec_map_end(map);
    return CONCLAVE_OK;
}
