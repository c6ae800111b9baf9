/* See first_count.h. */
#include "governance/closing/first_count.h"

#include "governance/closing/closing.h"
#include "governance/decision/contest_record.h"
#include "governance/poll/meter_store.h"
#include "governance/poll/poll_contest.h"
#include "governance/poll/poll_meter.h"
#include "governance/poll/tally_record.h"

#define FIRST_COUNT_VERSION 1u

static void count_key(struct key *key, const struct poll *poll, uint32_t question)
{
    key_of_u32(key, KEY_FIRST_COUNT, poll->number);
    key_u8(key, (uint8_t)question);
}

static void encode_options(struct buffer *record, struct poll *poll, uint32_t question,
                           const struct contest_result *result)
{
    struct contest contest = poll_contest(poll, question);
    struct poll_sums *sums = &poll->sums[poll->questions[question].contest];
    encode_u32(record, contest.withdrawn);
    poll_encode_sums(record, &contest, &sums->cast);
    poll_encode_sums(record, &contest, &sums->carried);
    encode_u8(record, result->leader_count);
    encode_bytes(record, result->leaders, result->leader_count);
    contest_result_encode(record, &contest, result);
}

static enum conclave_code save_question(struct machine_context *context, struct poll *poll,
                                        uint32_t question, struct closing *closing)
{
    struct tally_verdict verdict;
    TRY(closing_decide(closing, poll, question, &verdict));
    if (poll->metered) {
        TRY(meter_save_first(context, poll, question));
    }
    struct buffer *record = record_begin(context, FIRST_COUNT_VERSION);
    tally_encode(record, &poll->counts[question].tally);
    tally_encode(record, &poll->carried.tallies[question]);
    verdict_encode(record, &verdict);
    if (poll->questions[question].option_count > 0) {
        encode_options(record, poll, question, closing->result);
    }
    struct key key;
    count_key(&key, poll, question);
    return store_put(context->transaction, &key, record);
}

enum conclave_code first_count_save(struct machine_context *context, struct poll *poll)
{
    struct closing closing;
    enum conclave_code code = closing_open(context, poll, true, &closing);
    for (uint32_t i = 0; code == CONCLAVE_OK && i < poll->question_count; i++) {
        code = save_question(context, poll, i, &closing);
    }
    closing_close(&closing, poll);
    /* The poll stays open, and its next count begins without carried votes. */
    poll->carried = (struct poll_carried){0};
    poll_meter_clear_carried(poll);
    for (uint32_t i = 0; i < poll->contest_count; i++) {
        poll->sums[i].carried = (struct contest_sums){0};
    }
    return code;
}

static void decode_options(struct decoder *decoder, const struct poll *poll, uint32_t question,
                           struct first_count *count)
{
    struct contest contest = poll_contest(poll, question);
    struct contest_result *result = &count->result;
    count->withdrawn = contest.withdrawn = decode_u32(decoder);
    poll_decode_sums(decoder, &contest, &count->sums.cast);
    poll_decode_sums(decoder, &contest, &count->sums.carried);
    result->leader_count = decode_u8(decoder);
    if (result->leader_count > contest.options) {
        decoder->failed = true;
        return;
    }
    decode_bytes(decoder, result->leaders, result->leader_count);
    contest_result_decode(decoder, &contest, result);
}

enum conclave_code first_count_load(struct kv_transaction *transaction, const struct poll *poll,
                                    uint32_t question, struct first_count *count)
{
    struct key key;
    struct slice value;
    count_key(&key, poll, question);
    TRY(store_get_known(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    tally_decode(&decoder, &count->cast);
    tally_decode(&decoder, &count->carried);
    verdict_decode(&decoder, &count->result.verdict);
    if (poll->questions[question].option_count > 0) {
        decode_options(&decoder, poll, question, count);
    }
    if (!decoder_done(&decoder) || version != FIRST_COUNT_VERSION) {
        return CONCLAVE_CORRUPT;
    }
    return poll->metered ? meter_load_first(transaction, poll, question, &count->meter)
                         : CONCLAVE_OK;
}
