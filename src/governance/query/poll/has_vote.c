/* See has_vote.h. */
#include "governance/query/poll/has_vote.h"

#include <stdio.h>

#include "common/auth/voter_reads.h"
#include "common/base/decimal.h"
#include "common/base/state_version.h"
#include "common/schema/texts.h"
#include "governance/member/reading.h"
#include "governance/poll/roll.h"
#include "governance/proposal/proposal.h"
#include "governance/query/poll/open_polls.h"
#include "governance/run/workflow_run.h"
#include "governance/state/head.h"
#include "governance/state/replies.h"
#include "governance/state/subject.h"

/* Returns NOT_FOUND unless the member is on the roll of the open poll `id`, or of any if NULL. */
static enum conclave_code check_poll(const struct query *query, const struct member *member,
                                     const struct slice *id, bool by_cluster)
{
    struct open_polls polls;
    struct roll_voter voter;
    enum conclave_code found = CONCLAVE_NOT_FOUND;
    enum conclave_code code = open_polls_begin(&polls, query->transaction, member);
    while (code == CONCLAVE_OK && found == CONCLAVE_NOT_FOUND &&
           (code = open_polls_next(&polls)) == CONCLAVE_OK) {
        if (polls.may_vote && !(by_cluster && polls.poll->author.size > 0) &&
            (id == NULL || slice_equal(polls.poll->id, *id))) {
            found = roll_find(query->transaction, polls.poll->roll, member->number, &voter);
        }
    }
    poll_free(polls.poll);
    return code == CONCLAVE_OK ? found : code;
}

/* Checks the poll that decides a proposal. For an option, that is its main proposal's. */
static enum conclave_code check_proposal(const struct query *query, const struct member *member,
                                         struct slice id)
{
    struct proposal proposal;
    struct workflow_run run;
    TRY(proposal_load(query->transaction, id, &proposal));
    if (proposal.stage == PROPOSAL_VOTING) {
        return check_poll(query, member, &proposal.poll, false);
    }
    TRY(workflow_run_load(query->transaction, proposal.number, NULL, &run));
    TRY(workflow_run_load(query->transaction, run.main, NULL, &run));
    return check_poll(query, member, &run.poll, false);
}

/* Reads INDEX.POSITION. Returns NOT_FOUND unless the log has a command there. */
static enum conclave_code find_place(const struct query *query, struct slice subject,
                                     uint64_t *index, uint64_t *position)
{
    char text[VOTER_SUBJECT_BYTES];
    enum conclave_code codes[LIMIT_BATCH_COMMANDS];
    uint32_t count = 0;
    (void)snprintf(text, sizeof text, "%.*s", (int)subject.size, (const char *)subject.data);
    char *dot = strchr(text, '.');
    if (dot == NULL) {
        return CONCLAVE_NOT_FOUND;
    }
    *dot = '\0';
    if (!decimal_parse_u64(text, index) || !decimal_parse_u64(dot + 1, position)) {
        return CONCLAVE_NOT_FOUND;
    }
    TRY(batch_codes(query->transaction, *index, codes, LIMIT_BATCH_COMMANDS, &count));
    return *position < count && codes[*position] == CONCLAVE_OK ? CONCLAVE_OK : CONCLAVE_NOT_FOUND;
}

/* Checks the poll of the member's own command, or of a trustee's confirmation, whose receipt proves
 * the poll's key. A former member may have the receipts of all their own commands. */
static enum conclave_code check_command(const struct query *query, const struct member *member,
                                        struct slice subject, bool is_former)
{
    uint64_t index = 0;
    uint64_t position = 0;
    struct buffer bytes;
    struct envelope envelope;
    TRY(find_place(query, subject, &index, &position));
    buffer_init(&bytes, LIMIT_FRAME_BYTES);
    enum conclave_code code = query_command(query, index, (uint32_t)position, &bytes, &envelope);
    if (code == CONCLAVE_OK) {
        struct slice poll = texts_bytes(texts_field(envelope.body, "poll"));
        const bool is_own = slice_equal(envelope.author, member->id);
        if (!is_own && !slice_is_text(envelope.kind, "trustee.confirm")) {
            code = CONCLAVE_NOT_FOUND;
        } else if (!is_own || !is_former) {
            code = check_poll(query, member, &poll, false);
        }
        envelope_close(&envelope);
    }
    buffer_close(&bytes);
    return code;
}

/* Returns NOT_FOUND unless the subject is the proposal that has made the member a former one, or
 * the poll that has decided it. */
static enum conclave_code check_result(const struct query *query, const struct member *member,
                                       const struct subject *subject)
{
    bool is_former = false;
    uint32_t number = 0;
    struct workflow_run run;
    struct proposal proposal;
    TRY(reading_is_former(query->transaction, member, &is_former, &number));
    TRY(workflow_run_load(query->transaction, number, nullptr, &run));
    TRY(proposal_load(query->transaction, run.id, &proposal));
    const struct slice id = subject->kind == SUBJECT_PROPOSAL ? proposal.id : proposal.poll;
    return slice_equal(id, subject->id) ? CONCLAVE_OK : CONCLAVE_NOT_FOUND;
}

static enum conclave_code check_subject(const struct query *query, const struct member *member,
                                        struct slice subject)
{
    bool is_former = false;
    TRY(reading_has_ended(query->transaction, member, &is_former));
    const bool is_own = slice_is_text(subject, VOTER_SUBJECT_OWN);
    if (is_own && is_former) {
        return CONCLAVE_OK;
    }
    const bool by_cluster = slice_is_text(subject, VOTER_SUBJECT_RULES);
    if (is_own || by_cluster || slice_is_text(subject, VOTER_SUBJECT_ANY)) {
        return check_poll(query, member, nullptr, by_cluster);
    }
    struct subject parsed;
    if (!subject_parse(subject, &parsed)) {
        return check_command(query, member, subject, is_former);
    }
    const enum conclave_code code = parsed.kind == SUBJECT_PROPOSAL
                                        ? check_proposal(query, member, parsed.id)
                                        : check_poll(query, member, &parsed.id, false);
    return code == CONCLAVE_NOT_FOUND && is_former ? check_result(query, member, &parsed) : code;
}

enum conclave_code has_vote_write(const struct query *query, const struct member *member,
                                  struct slice subject)
{
    struct machine_head head;
    TRY(head_load(query->transaction, &head));
    if (head.state_version < STATE_VERSION_6) {
        return CONCLAVE_OK;
    }
    const enum conclave_code code = check_subject(query, member, subject);
    pair_bool(query->answer, "has_vote", code == CONCLAVE_OK);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
