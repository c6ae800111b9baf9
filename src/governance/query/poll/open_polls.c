/* See open_polls.h. */
#include "governance/query/poll/open_polls.h"

#include "common/auth/voter_reads.h"
#include "governance/poll/roll.h"
#include "governance/proposal/proposal.h"
#include "governance/run/workflow_run.h"
#include "governance/state/subject.h"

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

/* Finds the id of the poll that decides a proposal. For an option, it is its main proposal's. */
static enum conclave_code find_poll_of(struct kv_transaction *transaction, struct slice id,
                                       struct slice *poll)
{
    struct proposal proposal;
    struct workflow_run run;
    TRY(proposal_load(transaction, id, &proposal));
    *poll = proposal.poll;
    if (proposal.stage == PROPOSAL_VOTING) {
        return CONCLAVE_OK;
    }
    TRY(workflow_run_load(transaction, proposal.number, NULL, &run));
    TRY(workflow_run_load(transaction, run.main, NULL, &run));
    *poll = run.poll;
    return CONCLAVE_OK;
}

enum conclave_code open_polls_have_voter(struct kv_transaction *transaction,
                                         const struct member *member, struct slice subject,
                                         bool *has_vote)
{
    struct open_polls polls;
    struct subject parsed = {0};
    bool is_any = slice_is_text(subject, VOTER_SUBJECT_ANY);
    enum conclave_code code = open_polls_begin(&polls, transaction, member);
    if (code == CONCLAVE_OK && subject_parse(subject, &parsed) && parsed.kind == SUBJECT_PROPOSAL) {
        code = find_poll_of(transaction, parsed.id, &parsed.id);
    }
    while (code == CONCLAVE_OK && !polls.on_roll &&
           (code = open_polls_next(&polls)) == CONCLAVE_OK) {
        code = is_any || slice_equal(polls.poll->id, parsed.id) ? find_on_roll(&polls)
                                                                : CONCLAVE_OK;
    }
    *has_vote = polls.on_roll && polls.may_vote;
    poll_free(polls.poll);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
