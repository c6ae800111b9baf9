/* See contest_record.h. */
#include "governance/decision/contest_record.h"

static void encode_ties(struct buffer *buffer, const struct contest_result *result)
{
    encode_u8(buffer, result->tie_count);
    for (uint32_t i = 0; i < result->tie_count; i++) {
        const struct contest_tie *tie = &result->ties[i];
        encode_u8(buffer, tie->stage);
        encode_u8(buffer, tie->seats);
        encode_u8(buffer, tie->by);
        encode_u8(buffer, tie->out ? 1 : 0);
        encode_u32(buffer, tie->options);
        encode_u32(buffer, tie->chosen);
    }
}

static void decode_ties(struct decoder *decoder, struct contest_result *result)
{
    result->tie_count = decode_u8(decoder);
    if (result->tie_count > CONTEST_TIES_MAX) {
        result->tie_count = 0;
        decoder->failed = true;
    }
    for (uint32_t i = 0; i < result->tie_count; i++) {
        struct contest_tie *tie = &result->ties[i];
        tie->stage = decode_u8(decoder);
        tie->seats = decode_u8(decoder);
        tie->by = decode_u8(decoder);
        tie->out = decode_u8(decoder) != 0;
        tie->options = decode_u32(decoder);
        tie->chosen = decode_u32(decoder);
    }
}

static void encode_stages(struct buffer *buffer, const struct contest *contest,
                          const struct contest_result *result)
{
    encode_u64(buffer, result->quota);
    encode_u8(buffer, result->stage_count);
    for (uint32_t i = 0; i < result->stage_count; i++) {
        const struct contest_stage *stage = &result->stages[i];
        encode_u8(buffer, stage->kind);
        encode_u8(buffer, stage->option);
        encode_u32(buffer, stage->elected);
        encode_u64(buffer, stage->spent);
        encode_u64(buffer, stage->lost);
        for (uint32_t j = 0; j < contest->options; j++) {
            encode_u64(buffer, stage->votes[j]);
        }
    }
}

static void decode_stages(struct decoder *decoder, const struct contest *contest,
                          struct contest_result *result)
{
    result->quota = decode_u64(decoder);
    result->stage_count = decode_u8(decoder);
    if (result->stage_count > CONTEST_STAGES_MAX) {
        result->stage_count = 0;
        decoder->failed = true;
    }
    for (uint32_t i = 0; i < result->stage_count; i++) {
        struct contest_stage *stage = &result->stages[i];
        stage->kind = decode_u8(decoder);
        stage->option = decode_u8(decoder);
        stage->elected = decode_u32(decoder);
        stage->spent = decode_u64(decoder);
        stage->lost = decode_u64(decoder);
        for (uint32_t j = 0; j < contest->options; j++) {
            stage->votes[j] = decode_u64(decoder);
        }
    }
}

void contest_result_encode(struct buffer *buffer, const struct contest *contest,
                           const struct contest_result *result)
{
    encode_u64(buffer, result->of);
    encode_u32(buffer, result->passes);
    encode_ties(buffer, result);
    if (contest->rule->method == TALLY_STV) {
        encode_stages(buffer, contest, result);
    }
    for (uint32_t x = 0; contest->rule->method == TALLY_RANKED && x < contest->options; x++) {
        encode_u8(buffer, result->order[x]);
        for (uint32_t y = 0; y < contest->options; y++) {
            encode_u64(buffer, result->paths[x][y]);
        }
    }
}

/* Returns whether the result names only options that the contest has. */
static bool has_valid_options(const struct contest *contest, const struct contest_result *result)
{
    uint32_t others = contest->options == 32 ? 0 : UINT32_MAX << contest->options;
    bool valid = (result->passes & others) == 0;
    for (uint32_t i = 0; i < result->leader_count; i++) {
        valid = valid && result->leaders[i] < contest->options;
    }
    for (uint32_t i = 0; i < result->tie_count; i++) {
        const struct contest_tie *tie = &result->ties[i];
        valid = valid && tie->by <= CONTEST_BY_EARLIER &&
                ((tie->options | tie->chosen) & others) == 0;
    }
    for (uint32_t i = 0; i < result->stage_count; i++) {
        const struct contest_stage *stage = &result->stages[i];
        valid = valid && stage->kind <= CONTEST_EXCLUSION && stage->option < contest->options;
    }
    return valid;
}

void contest_result_decode(struct decoder *decoder, const struct contest *contest,
                           struct contest_result *result)
{
    result->of = decode_u64(decoder);
    result->passes = decode_u32(decoder);
    decode_ties(decoder, result);
    if (contest->rule->method == TALLY_STV) {
        decode_stages(decoder, contest, result);
    }
    for (uint32_t x = 0; contest->rule->method == TALLY_RANKED && x < contest->options; x++) {
        result->order[x] = decode_u8(decoder);
        for (uint32_t y = 0; y < contest->options; y++) {
            result->paths[x][y] = decode_u64(decoder);
        }
    }
    decoder->failed = decoder->failed || !has_valid_options(contest, result);
}
