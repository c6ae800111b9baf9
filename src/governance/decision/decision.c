/* See decision.h. */
#include "governance/decision/decision.h"

#include "governance/decision/contest_record.h"
#include "governance/poll/tally_record.h"
#include "governance/state/query.h"

/* Record version 2 adds the result of a question with options. */
#define DECISION_VERSION 2u

bool decision_id_split(struct slice id, struct slice *poll, struct slice *question)
{
    const uint8_t *slash = id.size == 0 ? NULL : memchr(id.data, '/', id.size);
    if (slash == NULL) {
        return false;
    }
    *poll = slice_of(id.data, (size_t)(slash - id.data));
    *question = slice_of(slash + 1, id.size - poll->size - 1);
    return envelope_id_valid(*poll) && envelope_id_valid(*question);
}

static void decision_key(struct key *key, struct slice poll, struct slice question)
{
    key_of_id(key, KEY_DECISION, poll);
    key_u8(key, '/');
    key_bytes(key, question);
}

enum conclave_code decision_decode(struct slice record, struct decision *decision)
{
    struct decoder decoder = decoder_of(record);
    uint8_t version = decode_u8(&decoder);
    decision->poll = decode_u32(&decoder);
    decision->question = decode_u8(&decoder);
    decision->index = decode_u64(&decoder);
    decision->time_ms = decode_u64(&decoder);
    verdict_decode(&decoder, &decision->verdict);
    decision->text = decode_slice(&decoder);
    decision->leader_count = version > 1 ? decode_u8(&decoder) : 0;
    decision->figures = slice_of("", 0);
    if (decision->leader_count > LIMIT_OPTIONS) {
        return CONCLAVE_CORRUPT;
    }
    for (uint32_t i = 0; i < decision->leader_count; i++) {
        decision->leaders[i] = decode_u8(&decoder);
    }
    if (version > 1 && !decoder.failed) {
        decision->figures = slice_of(record.data + decoder.offset, record.size - decoder.offset);
        decoder.offset = record.size;
    }
    bool whole = decoder_done(&decoder) && version >= 1 && version <= DECISION_VERSION;
    return whole ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code decision_load(struct kv_transaction *transaction, struct slice poll,
                                 struct slice question, struct decision *decision)
{
    struct key key;
    decision_key(&key, poll, question);
    struct slice value;
    TRY(store_get(transaction, &key, &value));
    return decision_decode(value, decision);
}

enum conclave_code decision_result(const struct decision *decision, const struct poll *poll,
                                   struct contest_result *result)
{
    struct contest contest = poll_contest(poll, decision->question);
    struct decoder decoder = decoder_of(decision->figures);
    result->verdict = decision->verdict;
    result->leader_count = decision->leader_count;
    memcpy(result->leaders, decision->leaders, decision->leader_count);
    contest_result_decode(&decoder, &contest, result);
    return decoder_done(&decoder) ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code decision_write_text(struct buffer *buffer, const struct decision *decision,
                                       const struct poll *poll, enum contest_wording wording)
{
    if (decision->question >= poll->question_count) {
        return CONCLAVE_CORRUPT;
    }
    if (poll->questions[decision->question].option_count == 0) {
        pair_string(buffer, "text", decision->text);
        return CONCLAVE_OK;
    }
    struct contest_result result = {0};
    char text[CONTEST_TEXT_BYTES];
    TRY(decision_result(decision, poll, &result));
    poll_explain(poll, decision->question, &result.verdict, &result, wording, text);
    pair_text(buffer, "text", text);
    return CONCLAVE_OK;
}

enum conclave_code decision_save(struct machine_context *context, const struct poll *poll,
                                 uint32_t i, const struct contest_result *result,
                                 const struct tally_verdict *verdict)
{
    const struct poll_question *question = &poll->questions[i];
    bool has_options = question->option_count > 0;
    char text[CONTEST_TEXT_BYTES];
    poll_explain(poll, i, verdict, result, CONTEST_WORDING_STORED, text);
    struct buffer *record = record_begin(context, has_options ? DECISION_VERSION : 1);
    encode_u32(record, poll->number);
    encode_u8(record, (uint8_t)i);
    encode_u64(record, context->index);
    encode_u64(record, context->head.time_ms);
    verdict_encode(record, verdict);
    encode_slice(record, slice_of_text(text));
    if (has_options) {
        struct contest contest = poll_contest(poll, i);
        encode_u8(record, result->leader_count);
        for (uint32_t j = 0; j < result->leader_count; j++) {
            encode_u8(record, result->leaders[j]);
        }
        contest_result_encode(record, &contest, result);
    }
    struct key key;
    decision_key(&key, poll->id, question->id);
    return store_put(context->transaction, &key, record);
}
