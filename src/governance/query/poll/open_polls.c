/* See open_polls.h. */
#include "governance/query/poll/open_polls.h"

#include "governance/poll/roll.h"

enum conclave_code open_polls_begin(struct open_polls *polls, struct kv_transaction *transaction,
                                    const struct member *member)
{
    struct key prefix;
    key_begin(&prefix, KEY_POLL_STATE);
    key_u8(&prefix, POLL_STATE_OPEN);
    *polls = (struct open_polls){.transaction = transaction,
                                 .member = member->number,
                                 .may_vote = member->status != MEMBER_REVOKED,
                                 .poll = poll_new()};
    scan_begin(&polls->scan, &prefix);
    return polls->poll == NULL ? CONCLAVE_NO_MEMORY : CONCLAVE_OK;
}

enum conclave_code open_polls_next(struct open_polls *polls)
{
    struct slice value;
    enum conclave_code code;
    do {
        code = scan_next(polls->transaction, &polls->scan, NULL, &value);
        if (code != CONCLAVE_OK) {
            return code;
        }
        if (value.size != sizeof(uint32_t)) {
            return CONCLAVE_CORRUPT;
        }
        code = poll_load_head(polls->transaction, load_be32(value.data), polls->poll);
    } while (code == CONCLAVE_OK && (polls->poll->imported || poll_awaits_trustees(polls->poll)));
    return code;
}

static enum conclave_code find_on_roll(struct open_polls *polls)
{
    struct roll_voter voter;
    if (polls->roll == polls->poll->roll) {
        return CONCLAVE_OK;
    }
    enum conclave_code code =
        roll_find(polls->transaction, polls->poll->roll, polls->member, &voter);
    polls->on_roll = code == CONCLAVE_OK;
    polls->roll = polls->poll->roll;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code open_polls_waits(struct open_polls *polls, bool *waits)
{
    struct key key;
    bool has_voted = false;
    bool has_revised = false;
    *waits = false;
    if (polls->may_vote) {
        TRY(find_on_roll(polls));
    }
    if (!polls->may_vote || !polls->on_roll) {
        return CONCLAVE_OK;
    }
    key_of_u32_u32(&key, KEY_BALLOT, polls->poll->number, polls->member);
    enum conclave_code code = store_has(polls->transaction, &key, &has_voted);
    if (code != CONCLAVE_OK || polls->poll->hidden.round < 2) {
        *waits = !has_voted;
        return code;
    }
    key_of_u32_u32(&key, KEY_HIDDEN_BOX, polls->poll->number, polls->member);
    code = store_has(polls->transaction, &key, &has_revised);
    *waits = has_voted && !has_revised;
    return code;
}
