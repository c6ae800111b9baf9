/* The queries poll.ceremony and poll.key. See trustee/ceremony.h. */
#include "common/schema/hidden.h"
#include "governance/poll/poll.h"
#include "governance/state/query.h"
#include "governance/trustee/ceremony.h"

static enum conclave_code find_ceremony(const struct query *query, struct slice id, uint32_t round,
                                        struct ceremony *ceremony)
{
    uint32_t number;
    *ceremony = (struct ceremony){0};
    enum conclave_code code = poll_find(query->transaction, id, &number);
    if (code == CONCLAVE_NOT_FOUND) {
        return query_refuse(query, CONCLAVE_UNKNOWN_POLL, "there is no poll \"%.*s\"",
                            TEXT_ARGUMENTS(id));
    }
    code = code == CONCLAVE_OK ? ceremony_load(query->transaction, number, round, ceremony) : code;
    return code == CONCLAVE_NOT_FOUND
               ? query_refuse(query, CONCLAVE_NOT_FOUND, "poll \"%.*s\" %s", TEXT_ARGUMENTS(id),
                              round > 1 ? "has no second round" : "is neither sealed nor secret")
               : code;
}

static void pair_bytes_or_nil(struct buffer *buffer, const char *key, struct slice value)
{
    codec_write_text(buffer, key);
    if (value.size > 0) {
        codec_write_bytes(buffer, value);
    } else {
        codec_write_nil(buffer);
    }
}

typedef enum conclave_code write_seat(const struct query *query, uint32_t trustee,
                                      const struct ceremony_seat *seat);

static enum conclave_code write_seats(const struct query *query, const struct ceremony *ceremony,
                                      const char *key, write_seat *write)
{
    codec_write_text(query->answer, key);
    codec_write_array(query->answer, ceremony_count(ceremony->seated));
    for (uint32_t place = 0; place < ceremony->trustees.count; place++) {
        struct ceremony_seat seat;
        if ((ceremony->seated >> place & 1u) != 0) {
            TRY(ceremony_load_seat(query->transaction, ceremony, place, &seat));
            TRY(write(query, ceremony->trustees.members[place], &seat));
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code write_words(const struct query *query, uint32_t trustee,
                                      const struct ceremony_seat *seat)
{
    struct member member;
    TRY(member_load(query->transaction, trustee, &member));
    struct codec_map map = codec_map_begin(query->answer);
    pair_string(query->answer, "trustee", member.id);
    pair_bytes_or_nil(query->answer, "salt", seat->salt);
    for (enum ceremony_stage stage = CEREMONY_JOIN; stage < CEREMONY_DONE; stage++) {
        pair_bytes_or_nil(query->answer, ceremony_stage_name(stage), seat->words[stage]);
    }
    codec_map_end(map);
    return CONCLAVE_OK;
}

enum conclave_code query_poll_ceremony(const struct query *query)
{
    struct poll_ceremony_params params;
    struct ceremony ceremony;
    struct slice terms = {0};
    TRY(query_decode(query, &params));
    TRY(find_ceremony(query, params.id, (uint32_t)params.round, &ceremony));
    if (ceremony.stage == CEREMONY_CONFIRM || ceremony.stage == CEREMONY_DONE) {
        TRY(ceremony_terms(query->transaction, &ceremony, &terms));
    }
    query_begin(query);
    pair_text(query->answer, "mode", ceremony.secret ? "secret" : "sealed");
    pair_u64(query->answer, "need", trustees_need(ceremony.trustees.count));
    pair_u64(query->answer, "round", ceremony.round);
    pair_u64(query->answer, "attempt", ceremony.attempt);
    pair_text(query->answer, "stage", ceremony_stage_name(ceremony.stage));
    pair_bytes_or_nil(query->answer, "terms", terms);
    return write_seats(query, &ceremony, "seats", write_words);
}

static enum conclave_code write_confirm(const struct query *query, uint32_t trustee,
                                        const struct ceremony_seat *seat)
{
    (void)trustee;
    struct codec_map map = codec_map_begin(query->answer);
    pair_bytes(query->answer, "command", seat->confirm);
    pair_u64(query->answer, "index", seat->confirm_index);
    pair_u64(query->answer, "position", seat->confirm_position);
    codec_map_end(map);
    return CONCLAVE_OK;
}

enum conclave_code query_poll_key(const struct query *query)
{
    struct poll_key_params params;
    struct ceremony ceremony;
    struct slice terms;
    TRY(query_decode(query, &params));
    TRY(find_ceremony(query, params.id, 0, &ceremony));
    if (ceremony.stage == CEREMONY_STOPPED) {
        return query_refuse(query, CONCLAVE_POLL_CLOSED,
                            "the trustees of poll \"%.*s\" have made no key, and will make none",
                            TEXT_ARGUMENTS(params.id));
    }
    if (ceremony.stage != CEREMONY_DONE) {
        return query_refuse(query, CONCLAVE_PREPARING,
                            "the trustees of poll \"%.*s\" are still making its key: try again",
                            TEXT_ARGUMENTS(params.id));
    }
    TRY(ceremony_terms(query->transaction, &ceremony, &terms));
    query_begin(query);
    pair_bytes(query->answer, "terms", terms);
    return write_seats(query, &ceremony, "confirms", write_confirm);
}
