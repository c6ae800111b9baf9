/* Adds open polls to a member's to-do list: those without the member's ballot, and for chairs those
 * that will probably miss a quorum (docs/reference/SEMANTICS.md, "Quorum"). */
#include <inttypes.h>
#include <stdio.h>

#include "governance/proposal/proposal.h"
#include "governance/query/poll/open_polls.h"
#include "governance/query/todo/todo.h"
#include "governance/run/manager.h"

#define DETAIL_BYTES (LIMIT_ID_BYTES + 128u)

/* Returns the time from which chairs are warned that the poll lacks a quorum: when three quarters
 * of its duration have passed. */
static uint64_t warn_from_ms(const struct poll *poll)
{
    ASSERT(poll->closes_at_ms >= poll->opened_at_ms);
    return poll->closes_at_ms - (poll->closes_at_ms - poll->opened_at_ms) / 4;
}

/* Returns the number of questions without a quorum. Sets `first` to the first of them, and
 * `missing` to the answers or weight that it lacks. */
static uint32_t count_short(const struct poll *poll, uint32_t *first, uint64_t *missing)
{
    uint32_t least = poll->hidden.hiding.least; /* a secret poll with fewer is not counted */
    uint64_t ballots = poll->voters < least ? least - poll->voters : 0;
    uint32_t count = 0;
    *first = 0;
    *missing = 0;
    for (uint32_t i = 0; i < poll->question_count; i++) {
        uint64_t more = poll_quorum_missing(poll, i);
        more = more > ballots ? more : ballots;
        if (more > 0 && count++ == 0) {
            *first = i;
            *missing = more;
        }
    }
    return count;
}

/* Describes what is missing: "pizza: 2 answers are missing, and 1 more question has no quorum". */
static void write_detail(const struct poll *poll, uint32_t count, uint32_t first, uint64_t missing,
                         char text[DETAIL_BYTES])
{
    const struct poll_question *question = &poll->questions[first];
    bool by_weight = question->policy.rule.quorum == TALLY_QUORUM_WEIGHT &&
                     missing == poll_quorum_missing(poll, first);
    bool one = missing == 1 && !by_weight;
    int size = poll->question_count == 1
                   ? 0
                   : snprintf(text, DETAIL_BYTES, "%.*s: ", (int)question->id.size,
                              (const char *)question->id.data);
    size += snprintf(text + size, DETAIL_BYTES - (size_t)size, "%s%" PRIu64 "%s missing",
                     by_weight ? "answers with a weight of " : "", missing,
                     by_weight ? " are"
                     : one     ? " answer is"
                               : " answers are");
    if (count > 1) {
        size += snprintf(text + size, DETAIL_BYTES - (size_t)size,
                         ", and %" PRIu32 " more question%s no quorum", count - 1,
                         count == 2 ? " has" : "s have");
    }
    ASSERT(size > 0 && (size_t)size < DETAIL_BYTES);
}

/* Sets `warned` to whether the member is told of a missing quorum. Under a constitution these are
 * the member who opened the poll, and the author and the managers of its proposal. */
static enum conclave_code is_warned(const struct todo *todo, const struct poll *poll, bool *warned)
{
    struct slice id = poll->questions[0].proposal;
    struct proposal proposal;
    *warned = todo->is_chair || slice_equal(poll->author, todo->member->id);
    if (*warned || id.size == 0) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = proposal_load(todo->query->transaction, id, &proposal);
    *warned = code == CONCLAVE_OK && proposal_is_owner(&proposal, todo->member->id);
    if (code != CONCLAVE_OK || *warned) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    return manager_is(todo->query->transaction, id, todo->member, todo->now_ms, warned);
}

/* Adds the poll if a question has no quorum yet, and the member is warned of that. */
static enum conclave_code add_if_short(const struct todo *todo, const struct poll *poll)
{
    char detail[DETAIL_BYTES];
    uint32_t first;
    uint64_t missing;
    bool warned = false;
    uint32_t count = count_short(poll, &first, &missing);
    if (count > 0) {
        TRY(is_warned(todo, poll, &warned));
    }
    if (!warned) {
        return CONCLAVE_OK;
    }
    write_detail(poll, count, first, missing, detail);
    return todo_add(todo, &(struct todo_waiting){.kind = "quorum",
                                                 .id = poll->id,
                                                 .title = poll->title,
                                                 .detail = detail,
                                                 .poll = poll,
                                                 .since_ms = warn_from_ms(poll),
                                                 .due_ms = poll->closes_at_ms});
}

/* Checks the quorum in the last quarter of the poll's time. `head` has only the first fields. */
static enum conclave_code add_quorum(const struct todo *todo, const struct poll *head)
{
    if (todo->now_ms < warn_from_ms(head)) {
        return CONCLAVE_OK;
    }
    struct poll *whole = poll_new();
    if (whole == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    enum conclave_code code = poll_load(todo->query->transaction, head->number, whole);
    if (code == CONCLAVE_OK) {
        code = add_if_short(todo, whole);
    }
    poll_free(whole);
    return code;
}

static enum conclave_code add_poll(const struct todo *todo, struct open_polls *polls)
{
    const struct poll *poll = polls->poll;
    bool revises = poll->hidden.round > 1;
    bool waits;
    if (todo->now_ms > poll->closes_at_ms) {
        /* the poll accepts no ballots, but stays open if its closing was set aside */
        return CONCLAVE_OK;
    }
    TRY(open_polls_waits(polls, &waits));
    /* The head says neither whether the poll binds, nor which proposal it is about. */
    if (waits && (todo->has_constitution || poll->author.size == 0)) {
        TRY(poll_load(todo->query->transaction, poll->number, polls->poll));
    }
    if (waits) {
        TRY(todo_add(todo, &(struct todo_waiting){.kind = revises ? "reconsider" : "vote",
                                                  .id = poll->id,
                                                  .title = poll->title,
                                                  .poll = poll,
                                                  .since_ms = revises ? poll->hidden.ready_at_ms
                                                                      : poll->opened_at_ms,
                                                  .due_ms = poll->closes_at_ms}));
    }
    bool may_be_warned = todo->has_constitution ? todo->member->status == MEMBER_ACTIVE
                                                : todo->is_chair;
    /* No further member can vote in a second round. */
    return may_be_warned && !revises ? add_quorum(todo, poll) : CONCLAVE_OK;
}

enum conclave_code todo_polls(const struct todo *todo)
{
    struct open_polls polls;
    enum conclave_code code = open_polls_begin(&polls, todo->query->transaction, todo->member);
    while (code == CONCLAVE_OK) {
        code = open_polls_next(&polls);
        if (code == CONCLAVE_NOT_FOUND) {
            code = CONCLAVE_OK;
            break;
        }
        if (code == CONCLAVE_OK) {
            code = add_poll(todo, &polls);
        }
    }
    poll_free(polls.poll);
    return code;
}
