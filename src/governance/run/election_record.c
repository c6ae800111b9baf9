/* See election_record.h. */
#include "governance/run/election_record.h"

#include "common/base/state_version.h"
#include "governance/state/timer.h"

#define ELECTION_VERSION 1u

#define ELECTION(FIELD)        \
    FIELD(BYTES, group)        \
    FIELD(U32, group_number)   \
    FIELD(U32, seats)          \
    FIELD(U8, stake.vacant)    \
    FIELD(U64, stake.until_ms) \
    FIELD(U32, skipped)        \
    FIELD(U32, seated)
RECORD_FUNCTIONS(election, ELECTION)

enum conclave_code election_load(struct kv_transaction *transaction, uint32_t proposal,
                                 struct election *election)
{
    struct key key;
    struct slice value;
    key_of_u32(&key, KEY_ELECTION, proposal);
    *election = (struct election){0};
    TRY(store_get(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    election_decode(&decoder, election);
    for (uint32_t bits = election->seated | election->skipped; bits != 0; bits &= bits - 1) {
        election->members[__builtin_ctz(bits)] = decode_u32(&decoder);
    }
    if (!decoder_done(&decoder)) {
        election->is_called = decode_u8(&decoder) != 0;
        election->stake.rest = decode_u8(&decoder) != 0;
        election->stake.seats = decode_u32(&decoder);
        election->stake.after_index = decode_u64(&decoder);
        election->stake.called_index = decode_u64(&decoder);
        for (uint32_t bits = election->skipped; bits != 0; bits &= bits - 1) {
            election->reasons[__builtin_ctz(bits)] = refusal_from_name(decode_slice(&decoder));
        }
    }
    bool is_valid = version == ELECTION_VERSION && election->group[LIMIT_LABEL_BYTES] == '\0';
    return decoder_done(&decoder) && is_valid ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code election_save(struct machine_context *context, uint32_t proposal,
                                 const struct election *election)
{
    struct key key;
    key_of_u32(&key, KEY_ELECTION, proposal);
    struct buffer *record = record_begin(context, ELECTION_VERSION);
    election_encode(record, election);
    for (uint32_t bits = election->seated | election->skipped; bits != 0; bits &= bits - 1) {
        encode_u32(record, election->members[__builtin_ctz(bits)]);
    }
    if (context->head.state_version >= STATE_VERSION_6) {
        encode_u8(record, election->is_called);
        encode_u8(record, election->stake.rest);
        encode_u32(record, election->stake.seats);
        encode_u64(record, election->stake.after_index);
        encode_u64(record, election->stake.called_index);
        for (uint32_t bits = election->skipped; bits != 0; bits &= bits - 1) {
            encode_slice(record,
                         slice_of_text(refusal_name(election->reasons[__builtin_ctz(bits)])));
        }
    }
    return store_put(context->transaction, &key, record);
}

enum conclave_code election_seats(struct kv_transaction *transaction, uint32_t proposal,
                                  uint32_t *seats)
{
    struct election election;
    enum conclave_code code = election_load(transaction, proposal, &election);
    *seats = code == CONCLAVE_OK ? election.seats : 1;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

bool election_is_stalled(const struct workflow_run *run)
{
    return run->state != RUN_ACTIVE || run->stuck != STUCK_NOT ||
           (run->late != 0 && run->kind != STEP_DISCUSSION);
}

enum conclave_code election_follow(struct machine_context *context, const struct workflow_run *run)
{
    struct election election;
    if (!workflow_run_is_election(run) || !election_is_stalled(run)) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = election_load(context->transaction, run->number, &election);
    if (code == CONCLAVE_OK) {
        code = timer_set(context, context->head.time_ms, TIMER_ELECTION, election.group_number);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}
