/* The auditor's polls: opening, ballots and closing. */
#include "proof/audit/poll.h"

#include "proof/audit/attendance.h"
#include "proof/audit/figures.h"
#include "proof/audit/hidden/hidden.h"
#include "proof/audit/links.h"
#include "proof/audit/measures.h"
#include "proof/audit/notes.h"
#include "proof/audit/roll.h"

#define SHEET_BYTES (16u * 1024u * 1024u)

static void poll_free(struct paged *heap, struct audit_poll *poll)
{
    for (unsigned q = 0; poll->questions != NULL && q < poll->question_count; q++) {
        paged_free(heap, poll->questions[q].options);
    }
    audit_hidden_free(heap, poll->hidden);
    paged_free(heap, poll->circles);
    paged_free(heap, poll->questions);
    paged_free(heap, poll->groups.items);
    paged_free(heap, poll);
}

void audit_polls_open(struct audit_polls *polls, struct kv *store,
                      const struct audit_people *people)
{
    *polls = (struct audit_polls){.store = store,
                                  .heap = people->heap,
                                  .delegations = {.heap = people->heap},
                                  .people = people,
                                  .sheet_bytes = SHEET_BYTES};
    polls->last = &polls->first;
}

void audit_polls_close(struct audit_polls *polls)
{
    audit_index_close(&polls->by_id, polls->heap);
    for (struct audit_poll *poll = polls->first; poll != NULL;) {
        struct audit_poll *next = poll->next;
        poll_free(polls->heap, poll);
        poll = next;
    }
    audit_delegations_close(&polls->delegations);
    *polls = (struct audit_polls){0};
}

struct audit_poll *audit_polls_find(const struct audit_polls *polls, struct slice id)
{
    return audit_index_find(&polls->by_id, id);
}

/* --- Opening --- */

/* Returns false if the question's policy does not allow these options and seats. The vote of a
 * track can have as many seats as options under any method. */
static bool fits_rule(const struct audit_rule *rule, uint32_t options, uint64_t seats,
                      bool of_track)
{
    bool gates = rule->veto || rule->experts;
    uint32_t most = rule->method == AUDIT_METHOD_STV && !of_track ? options - 1 : options;
    return rule->method != AUDIT_METHOD_YESNO && options >= 1 && options <= LIMIT_OPTIONS &&
           seats >= 1 && seats <= most && (seats == 1 || !gates);
}

/* Reads the options and the seats of a question. */
static enum conclave_code read_options(struct paged *heap, struct audit_poll *poll,
                                       struct audit_question *question, const msgpack_object *map)
{
    const msgpack_object *options = value_get(map, "options");
    uint32_t count = value_count(options);
    uint64_t seats = value_u64(value_get(map, "winners"), 1);
    if (options == NULL) {
        return question->rule.method > AUDIT_METHOD_SCORE ? CONCLAVE_BAD_REQUEST : CONCLAVE_OK;
    }
    if (!fits_rule(&question->rule, count, seats,
                   value_bytes(value_get(map, "proposal")).size > 0)) {
        return CONCLAVE_BAD_REQUEST;
    }
    question->options = paged_allocate(heap, count, sizeof *question->options);
    if (question->options == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    question->contest = (struct audit_contest){
        .options = count,
        .seats = (uint32_t)seats,
        .number = poll->contest_count++,
        .counts_none = poll->rules >= AUDIT_RULES_BALLOTS && !poll->imported &&
                       question->rule.method == AUDIT_METHOD_APPROVAL};
    for (uint32_t i = 0; i < count; i++) {
        struct audit_option *option = &question->options[i];
        struct slice proposal = value_bytes(value_get(value_item(options, i), "proposal"));
        if (!value_copy_id(option->id, value_bytes(value_get(value_item(options, i), "id"))) ||
            (proposal.size > 0 && !value_copy_id(option->proposal, proposal))) {
            return CONCLAVE_BAD_REQUEST;
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code read_questions(struct paged *heap, struct audit_poll *poll,
                                         const struct audit_policies *policies,
                                         const msgpack_object *questions, struct codec_error *error)
{
    poll->question_count = value_count(questions);
    if (poll->question_count == 0 || poll->question_count > LIMIT_QUESTIONS) {
        codec_error_set(error, "the poll has %u questions", poll->question_count);
        return CONCLAVE_BAD_REQUEST;
    }
    poll->questions = paged_allocate(heap, poll->question_count, sizeof *poll->questions);
    if (poll->questions == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    for (unsigned i = 0; i < poll->question_count; i++) {
        const msgpack_object *map = value_item(questions, i);
        struct audit_question *question = &poll->questions[i];
        struct slice id = value_bytes(value_get(map, "policy"));
        const struct audit_policy *policy = audit_policies_find(policies, id);
        bool is_quick = policy == NULL && poll->rules >= AUDIT_RULES_LIFE;
        if (is_quick && value_bytes(value_get(map, "proposal")).size == 0 &&
            value_get(map, "supersedes") == NULL) {
            policy = audit_quick_policy(id);
        }
        if (policy == NULL || !value_copy_id(question->id, value_bytes(value_get(map, "id")))) {
            codec_error_set(error, "a question has no id, or its policy \"%.*s\" does not exist",
                            SHOWN(id));
            return CONCLAVE_BAD_REQUEST;
        }
        memcpy(question->policy, policy->id, sizeof question->policy);
        question->policy_version = policy->version;
        question->rule = policy->rule;
        enum conclave_code code = read_options(heap, poll, question, map);
        for (uint32_t j = 0; is_quick && code == CONCLAVE_OK && j < question->contest.options;
             j++) {
            code = question->options[j].proposal[0] == '\0' ? code : CONCLAVE_BAD_REQUEST;
        }
        if (code != CONCLAVE_OK) {
            codec_error_set(error, "the options of question \"%s\" do not fit its policy",
                            question->id);
            return code;
        }
    }
    return CONCLAVE_OK;
}

/* Reads the poll's settings for delegation. Returns false if the poll's category is too long. */
static bool read_delegation(struct audit_poll *poll, const msgpack_object *body)
{
    const msgpack_object *delegation = value_get(body, "delegation");
    struct slice category = value_bytes(value_get(body, "category"));
    if (category.size > LIMIT_LABEL_BYTES) {
        return false;
    }
    memcpy(poll->category, category.data, category.size);
    if (delegation != NULL) {
        poll->delegation_steps = value_u64(value_get(delegation, "steps"), 1);
        poll->carried_in_quorum = value_true(value_get(delegation, "quorum"));
    }
    return poll->delegation_steps <= LIMIT_DELEGATION_STEPS;
}

static enum conclave_code read_poll(struct paged *heap, struct audit_poll *poll,
                                    const struct audit_policies *policies,
                                    struct audit_moment moment, const msgpack_object *body,
                                    struct codec_error *error)
{
    uint64_t open_for_ms = value_u64(value_get(body, "open_for_ms"), 0);
    poll->opened_ms = moment.time_ms;
    poll->rules = moment.rules;
    poll->imported = value_get(body, "imported") != NULL;
    poll->asks_time_back = value_true(value_get(body, "time_back"));
    poll->closes_ms = value_u64(value_get(body, "closes_at"), moment.time_ms + open_for_ms);
    if (!value_copy_id(poll->id, value_bytes(value_get(body, "id")))) {
        codec_error_set(error, "the poll has no id");
        return CONCLAVE_BAD_REQUEST;
    }
    if (!read_delegation(poll, body)) {
        codec_error_set(error, "the poll has no valid category or delegation");
        return CONCLAVE_BAD_REQUEST;
    }
    return read_questions(heap, poll, policies, value_get(body, "questions"), error);
}

static enum conclave_code take_electorate(struct paged *heap, struct audit_poll *poll,
                                          const struct audit_electorate *electorate)
{
    const struct audit_labels *voting = &electorate->voting;
    poll->constitution = electorate->constitution;
    poll->straw = electorate->opener != NULL;
    poll->opener = electorate->opener;
    poll->call = electorate->call;
    poll->amends = electorate->amends;
    poll->questions[0].rule.early &= poll->call < 2; /* a further call never closes early */
    if (electorate->open_ballots) {
        poll->questions[0].rule.mode = AUDIT_PUBLIC;
    }
    poll->groups.items = paged_allocate(heap, voting->count + 1u, sizeof voting->items[0]);
    if (poll->groups.items == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    poll->groups.count = voting->count;
    memcpy(poll->groups.items, voting->items, voting->count * sizeof voting->items[0]);
    return CONCLAVE_OK;
}

static void find_candidates(const struct audit_people *people, struct audit_poll *poll,
                            const msgpack_object *questions)
{
    for (unsigned q = 0; q < poll->question_count; q++) {
        const msgpack_object *options = value_get(value_item(questions, q), "options");
        for (uint32_t i = 0; i < poll->questions[q].contest.options; i++) {
            poll->questions[q].options[i].candidate =
                audit_people_find(people, value_bytes(value_get(value_item(options, i), "member")));
        }
    }
}

/* `electorate` is NULL without a constitution. */
static enum conclave_code begin(struct audit_polls *polls, const struct audit_policies *policies,
                                const struct audit_electorate *electorate,
                                struct audit_moment moment, const msgpack_object *body,
                                struct codec_error *error)
{
    struct slice id = value_bytes(value_get(body, "id"));
    if (audit_polls_find(polls, id) != NULL) {
        codec_error_set(error, "poll \"%.*s\" is opened a second time", SHOWN(id));
        return CONCLAVE_BAD_REQUEST;
    }
    struct audit_poll *poll = paged_allocate(polls->heap, 1, sizeof *poll);
    if (poll == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    poll->number = (uint32_t)polls->count;
    enum conclave_code code = read_poll(polls->heap, poll, policies, moment, body, error);
    if (code == CONCLAVE_OK && electorate != NULL) {
        code = take_electorate(polls->heap, poll, electorate);
        code = code == CONCLAVE_OK ? audit_circles_freeze(polls, poll, electorate) : code;
        code = code == CONCLAVE_OK ? audit_roll_freeze_groups(polls, poll, electorate) : code;
    } else if (code == CONCLAVE_OK) {
        code = audit_roll_freeze(polls, poll, body, moment.rules);
    }
    if (code == CONCLAVE_OK) {
        code = audit_index_put(&polls->by_id, polls->heap, poll, slice_of_text(poll->id));
    }
    if (code != CONCLAVE_OK) {
        poll_free(polls->heap, poll);
        return code;
    }
    find_candidates(polls->people, poll, value_get(body, "questions"));
    *polls->last = poll;
    polls->last = &poll->next;
    polls->count++;
    return CONCLAVE_OK;
}

enum conclave_code audit_polls_begin(struct audit_polls *polls,
                                     const struct audit_policies *policies,
                                     struct audit_moment moment, const msgpack_object *body,
                                     struct codec_error *error)
{
    return begin(polls, policies, NULL, moment, body, error);
}

enum conclave_code audit_polls_begin_bound(struct audit_polls *polls,
                                           const struct audit_electorate *electorate,
                                           struct audit_moment moment, const msgpack_object *body,
                                           struct codec_error *error)
{
    return begin(polls, electorate->policies, electorate, moment, body, error);
}

/* --- Closing --- */

/* Finds out whether the absent members, or one group alone, have decided the one question of a
 * vote. */
static enum audit_absence find_absence(const struct audit_poll *poll,
                                       const struct audit_sheet *sheet)
{
    struct audit_sheet present = *sheet;
    struct audit_result result = {.leader_count = 0};
    if (poll->state == AUDIT_POLL_CANCELLED || strcmp(poll->questions[0].outcome, "passed") == 0) {
        return AUDIT_ABSENCE_NONE;
    }
    if (poll->uncounted != NULL) { /* nobody knows whether it would have passed */
        return poll->cast_count == 0 && strcmp(poll->uncounted, "no_quorum") == 0
                   ? AUDIT_ABSENCE_TOTAL
                   : AUDIT_ABSENCE_DECISIVE;
    }
    present.roll.halvings = AUDIT_HALVINGS_ALL;
    if (poll->hidden == NULL && poll->closed_ms <= poll->closes_ms && poll->ended_by[0] == '\0' &&
        audit_measures_overruled(&present, poll, true) != 0) {
        return AUDIT_ABSENCE_DECISIVE;
    }
    present.roll.overruled = audit_measures_overruled(&present, poll, false);
    audit_sheet_count(&present, poll, 0, &result);
    return result.figures.answers == 0                     ? AUDIT_ABSENCE_TOTAL
           : strcmp(result.figures.outcome, "passed") == 0 ? AUDIT_ABSENCE_DECISIVE
                                                           : AUDIT_ABSENCE_NONE;
}

/* Sets how a question with options is counted, which depends on the rest of its poll. */
static void prepare_contest(const struct audit_poll *poll, struct audit_question *question)
{
    struct audit_contest *contest = &question->contest;
    contest->has_only_sums = poll->hidden != nullptr && poll->hidden->settings.mode == AUDIT_SECRET;
    contest->counts_none &= !contest->has_only_sums || question->rule.most == 1 ||
                            contest->options == 1;
    contest->other_stv = 0;
    for (unsigned q = 0; q < poll->question_count; q++) {
        const struct audit_question *other = &poll->questions[q];
        contest->other_stv += other != question && other->rule.method == AUDIT_METHOD_STV;
    }
}

/* Withdraws the candidates who have left. Returns true if there were any. In a `final` count, also
 * marks those of a poll that was opened by hand whom officers have removed. */
static bool follow_leavers(struct audit_poll *poll, bool final)
{
    bool has_leavers = false;
    if (poll->rules < AUDIT_RULES_BALLOTS || poll->imported) {
        return false;
    }
    for (unsigned q = 0; q < poll->question_count; q++) {
        struct audit_contest *contest = &poll->questions[q].contest;
        for (uint32_t i = 0; i < contest->options; i++) {
            const struct audit_person *candidate = poll->questions[q].options[i].candidate;
            if (candidate == nullptr || audit_set_has(contest->withdrawn, i)) {
                continue;
            }
            if (audit_person_has_left(candidate, poll->number)) {
                contest->withdrawn |= 1u << i;
                poll->questions[q].rule.early = false;
                has_leavers = true;
            } else if (final && (poll->constitution == 0 || poll->straw) &&
                       audit_person_was_removed(candidate, poll->number)) {
                contest->removed |= 1u << i;
            }
        }
    }
    return has_leavers;
}

/* Counts a question, and stores the count in `space` until its published decision is compared. */
static enum conclave_code decide(const struct audit_polls *polls, const struct audit_poll *poll,
                                 const struct audit_sheet *sheet, unsigned q,
                                 enum audit_space space)
{
    struct audit_question *question = &poll->questions[q];
    struct audit_result result = {.leader_count = 0};
    struct buffer note;
    prepare_contest(poll, question);
    audit_sheet_count(sheet, poll, q, &result);
    if (poll->uncounted != NULL) {
        result.figures.outcome = poll->uncounted;
        result.figures.left_out = 0;
        if (strcmp(poll->uncounted, "no_quorum") == 0) {
            (void)audit_secret_quorate(poll, q, poll->cast_count, result.figures.quorum);
        }
    }
    question->outcome = result.figures.outcome;
    question->ranking = audit_rank(&question->rule, &question->contest, &result);
    question->winners = audit_leaders(&result);
    buffer_init(&note, KV_VALUE_BYTES);
    buffer_append(&note, &result.figures, sizeof result.figures);
    enum conclave_code code = audit_figures_write(&note, polls->people, poll, sheet, q, &result);
    if (code == CONCLAVE_OK) {
        code = audit_note_write(polls->store, audit_note_key(space, poll->number, q),
                                buffer_slice(&note));
    }
    buffer_close(&note);
    return code;
}

enum conclave_code audit_polls_counted(const struct audit_polls *polls,
                                       const struct audit_poll *poll, unsigned question,
                                       struct audit_figures *figures, struct buffer *written)
{
    ASSERT(poll->state != AUDIT_POLL_OPEN && question < poll->question_count);
    ASSERT(written->size == 0);
    TRY(audit_note_read(polls->store, audit_note_key(AUDIT_SPACE_COUNT, poll->number, question),
                        written));
    ASSERT(written->size > sizeof *figures);
    memcpy(figures, written->data, sizeof *figures);
    buffer_consume(written, sizeof *figures);
    return CONCLAVE_OK;
}

struct audit_closing audit_polls_closing(const struct audit_polls *polls,
                                         const struct audit_poll *poll, uint64_t time_ms)
{
    return (struct audit_closing){.poll = poll->id,
                                  .category = poll->category,
                                  .steps = poll->delegation_steps,
                                  .most = poll->delegation_most,
                                  .time_ms = time_ms > poll->closes_ms ? poll->closes_ms : time_ms,
                                  .revocations = polls->people->revocations};
}

enum conclave_code audit_polls_count_first(const struct audit_polls *polls, struct audit_poll *poll)
{
    struct audit_sheet sheet = {0};
    enum conclave_code code = CONCLAVE_OK;
    poll->state = AUDIT_POLL_CLOSED; /* so that delegations count */
    for (unsigned q = 0; code == CONCLAVE_OK && q < poll->question_count; q++) {
        code = audit_sheet_load(&sheet, polls, poll, q);
        code = code == CONCLAVE_OK ? decide(polls, poll, &sheet, q, AUDIT_SPACE_FIRST) : code;
    }
    poll->state = AUDIT_POLL_OPEN;
    audit_sheet_close(&sheet);
    return code;
}

enum conclave_code audit_polls_decide(struct audit_polls *polls, struct audit_poll *poll,
                                      struct audit_moment moment, enum audit_poll_state state)
{
    struct audit_sheet sheet = {0};
    enum conclave_code code = CONCLAVE_OK;
    if (state == AUDIT_POLL_CLOSED) {
        (void)follow_leavers(poll, true);
    }
    poll->state = state;
    poll->closed_index = moment.index;
    poll->closed_ms = moment.time_ms;
    poll->may_overrule = poll->amends && polls->people->rules >= AUDIT_RULES_LIFE &&
                         state == AUDIT_POLL_CLOSED && poll->uncounted == NULL &&
                         poll->roll_heads <= LIMIT_READ_ROLL;
    for (unsigned q = 0; code == CONCLAVE_OK && q < poll->question_count; q++) {
        code = audit_sheet_load(&sheet, polls, poll, q);
        code = code == CONCLAVE_OK ? decide(polls, poll, &sheet, q, AUDIT_SPACE_COUNT) : code;
    }
    if (code == CONCLAVE_OK && poll->constitution > 0 && !poll->straw) {
        poll->absence = find_absence(poll, &sheet);
    }
    if (poll->hidden != NULL) {
        audit_hidden_end(polls, poll);
    }
    audit_sheet_close(&sheet);
    return code;
}

enum conclave_code audit_polls_end(struct audit_polls *polls, struct audit_moment moment,
                                   const msgpack_object *body, bool cancel, struct slice author,
                                   struct codec_error *error)
{
    struct slice id = value_bytes(value_get(body, "id"));
    struct audit_poll *poll = audit_polls_find(polls, id);
    if (poll == NULL || poll->state != AUDIT_POLL_OPEN ||
        (cancel && moment.time_ms > poll->closes_ms && !poll->waits)) {
        codec_error_set(error, "poll \"%.*s\" was closed or cancelled, but is not open", SHOWN(id));
        return CONCLAVE_BAD_REQUEST;
    }
    bool is_early = !poll->imported && moment.time_ms <= poll->closes_ms && author.size > 0 &&
                    !audit_poll_is_paused(poll);
    poll->ended_ms = is_early ? moment.time_ms : poll->ended_ms;
    /* Whoever cancels a hidden poll after an early close takes the place of its closer. */
    bool is_named = is_early || (cancel && poll->ended_by[0] != '\0');
    if (is_named && !value_copy_id(poll->ended_by, author)) {
        codec_error_set(error, "the author of the end of poll \"%.*s\" has no id", SHOWN(id));
        return CONCLAVE_BAD_REQUEST;
    }
    if (poll->hidden != NULL && !cancel) {
        return CONCLAVE_OK;
    }
    return audit_polls_decide(polls, poll, moment,
                              cancel ? AUDIT_POLL_CANCELLED : AUDIT_POLL_CLOSED);
}

enum conclave_code audit_polls_cancel(struct audit_polls *polls, struct audit_poll *poll,
                                      struct audit_moment moment, const struct audit_person *by)
{
    ASSERT(poll->state == AUDIT_POLL_OPEN);
    memcpy(poll->ended_by, by->id, sizeof poll->ended_by);
    poll->ended_ms = moment.time_ms;
    return audit_polls_decide(polls, poll, moment, AUDIT_POLL_CANCELLED);
}

/* Finds out whether all voters who attend have voted, and the poll has its quorum. */
static enum conclave_code find_room_voted(const struct audit_polls *polls,
                                          const struct audit_poll *poll, bool *has_voted)
{
    struct audit_sheet sheet = {0};
    struct audit_result result = {.leader_count = 0};
    enum conclave_code code = audit_sheet_load(&sheet, polls, poll, 0);
    bool has_ballot = false;
    *has_voted = code == CONCLAVE_OK;
    for (size_t i = 0; *has_voted && i < sheet.roll.count; i++) {
        const struct audit_voter *voter = audit_roll_at(&sheet.roll, i);
        if (voter->elector && voter->answers != NULL) {
            has_ballot = true;
        } else if (voter->elector && audit_poll_attends(poll, voter->member)) {
            *has_voted = false;
        }
    }
    if (*has_voted) {
        audit_sheet_count(&sheet, poll, 0, &result);
        *has_voted = has_ballot && strcmp(result.figures.outcome, "no_quorum") != 0;
    }
    audit_sheet_close(&sheet);
    return code;
}

/* Finds out whether the outcome is settled. If log time was set back, the poll is not due until log
 * time has reached the time of its last ballot again. */
static enum conclave_code find_settled(const struct audit_polls *polls,
                                       const struct audit_poll *poll, uint64_t time_ms,
                                       bool *settled)
{
    struct audit_sheet sheet = {0};
    enum conclave_code code = CONCLAVE_OK;
    bool has_waited = time_ms >= poll->held_ms;
    bool has_both_ways = false;
    bool must_wait = poll->was_restored;
    *settled = time_ms >= poll->cast_ms;
    if (poll->ends_with_room) {
        *settled = *settled && has_waited;
        return *settled ? find_room_voted(polls, poll, settled) : CONCLAVE_OK;
    }
    for (unsigned q = 0; *settled && q < poll->question_count; q++) {
        const struct audit_rule *rule = &poll->questions[q].rule;
        *settled = rule->early && (rule->final || rule->close_when != NULL);
        if (*settled) {
            code = audit_sheet_load(&sheet, polls, poll, q);
            *settled = code == CONCLAVE_OK && audit_sheet_settled(&sheet, poll, q);
        }
        has_waited = has_waited && time_ms >= poll->opened_ms + rule->min_open_ms;
        if (*settled && rule->both_ways) {
            has_both_ways = true;
            must_wait = must_wait || !audit_measures_close(&sheet, poll, q);
        } else {
            must_wait = must_wait || rule->min_open_ms > 0;
        }
    }
    *settled = *settled && (has_waited || (has_both_ways && !must_wait));
    audit_sheet_close(&sheet);
    return code;
}

enum conclave_code audit_polls_close_due(struct audit_polls *polls, struct audit_moment moment,
                                         struct slice id)
{
    struct audit_poll *poll = audit_polls_find(polls, id);
    if (poll == NULL || poll->state != AUDIT_POLL_OPEN) {
        return CONCLAVE_OK;
    }
    bool due = moment.time_ms > poll->closes_ms;
    enum conclave_code code = due ? CONCLAVE_OK : find_settled(polls, poll, moment.time_ms, &due);
    bool is_early = due && moment.time_ms <= poll->closes_ms && !poll->ends_with_room;
    if (is_early && follow_leavers(poll, false)) {
        return code; /* the missing ballots may matter again */
    }
    return due ? audit_polls_decide(polls, poll, moment, AUDIT_POLL_CLOSED) : code;
}
