/* The settings, ballots and phases of sealed and secret polls. See hidden.h. */
#include "common/hidden/sealed_ballot.h"
#include "proof/audit/trustees.h"
#include "proof/audit/core.h"
#include "proof/audit/roll.h"

#define FIRST_KEY_MIN_MS (UINT64_C(10) * 60 * 1000)

static const char NOT_OPENED[] = "not_opened";

static enum conclave_code wrong(struct codec_error *error, const struct audit_poll *poll,
                                const char *text)
{
    codec_error_set(error, "poll \"%s\" %s", poll->id, text);
    return CONCLAVE_BAD_REQUEST;
}

static void enter(struct audit *audit, struct audit_hidden *hidden, enum audit_phase phase)
{
    hidden->phase = phase;
    hidden->since_ms = audit->times.now_ms;
    hidden->period = (struct audit_period){0};
}

/* --- Opening and ending --- */

static enum conclave_code check_settings(const struct audit *audit, const struct audit_poll *poll,
                                         struct codec_error *error)
{
    const struct audit_hidden *hidden = poll->hidden;
    bool closes_early = false;
    for (unsigned q = 0; q < poll->question_count; q++) {
        closes_early = closes_early || poll->questions[q].rule.early;
    }
    if (hidden->trustees.count == 0) {
        return wrong(error, poll, "is hidden, but no trustees were named");
    }
    if (poll->imported || closes_early || poll->voter_count > LIMIT_HIDDEN_ROLL) {
        return wrong(error, poll, "is hidden, but is imported, closes early, or is too large");
    }
    return hidden->settings.mode == AUDIT_SECRET ? audit_secret_check(audit, poll, error)
                                                 : CONCLAVE_OK;
}

enum conclave_code audit_hidden_begin(struct audit *audit, struct audit_poll *poll,
                                      const msgpack_object *body, struct codec_error *error)
{
    const bool is_possible = audit_secrecy_has_begun(audit);
    enum audit_mode mode = AUDIT_PUBLIC;
    for (unsigned q = 0; q < poll->question_count; q++) {
        const enum audit_mode own = audit_mode_settle(poll->questions[q].rule.mode, is_possible);
        mode = own > mode ? own : mode;
    }
    const struct audit_hiding settings = audit_hiding_read(body, mode, is_possible);
    if (settings.mode == AUDIT_PUBLIC) {
        return CONCLAVE_OK;
    }
    for (unsigned q = 0; poll->rules >= AUDIT_RULES_LIFE && q < poll->question_count; q++) {
        struct audit_rule *rule = &poll->questions[q].rule;
        rule->early = rule->early && rule->close_when == NULL;
        rule->both_ways = false;
        rule->close_when = NULL;
    }
    struct audit_hidden *hidden = paged_allocate(audit->polls.heap, 1, sizeof *hidden);
    if (hidden == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    *hidden =
        (struct audit_hidden){.settings = settings,
                              .trustees = audit->people.trustees,
                              .round = 1,
                              .since_ms = audit->times.now_ms,
                              .work = paged_allocate(audit->polls.heap, 1, sizeof *hidden->work),
                              .next_undecided = audit->polls.first_undecided};
    poll->hidden = hidden;
    audit->polls.first_undecided = poll;
    if (hidden->work == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    buffer_init(&hidden->work->terms, TERMS_BYTES_MAX);
    audit_ceremony_begin(hidden, audit->times.now_ms);
    *(settings.mode == AUDIT_SECRET ? &audit->summary.secret_polls
                                    : &audit->summary.sealed_polls) += 1;
    return check_settings(audit, poll, error);
}

static void free_work(struct paged *heap, struct audit_hidden *hidden)
{
    if (hidden->work != NULL) {
        secret_count_close(hidden->work->count);
        buffer_close(&hidden->work->terms);
        audit_delegations_close(&hidden->work->delegations);
        paged_free(heap, hidden->work);
        hidden->work = NULL;
    }
}

void audit_hidden_end(struct audit_polls *polls, struct audit_poll *poll)
{
    struct audit_poll **link = &polls->first_undecided;
    while (*link != poll) {
        link = &(*link)->hidden->next_undecided;
    }
    *link = poll->hidden->next_undecided;
    poll->hidden->phase = AUDIT_PHASE_ENDED;
    free_work(polls->heap, poll->hidden);
}

void audit_hidden_free(struct paged *heap, struct audit_hidden *hidden)
{
    if (hidden != NULL) {
        free_work(heap, hidden);
        paged_free(heap, hidden);
    }
}

/* --- Ballots --- */

static uint32_t box_of(const struct audit_poll *poll)
{
    return 2 * poll->number + poll->hidden->round - 1;
}

struct audit_note_key audit_hidden_key(const struct audit_poll *poll, uint32_t member)
{
    return audit_note_key(AUDIT_SPACE_HIDDEN, box_of(poll), member);
}

static void add_voter(void *context, uint32_t member, struct slice note)
{
    (void)note;
    buffer_append(context, &member, sizeof member);
}

enum conclave_code audit_hidden_voters(const struct audit *audit, const struct audit_poll *poll,
                                       struct buffer *members)
{
    TRY(audit_notes_each(audit->polls.store, AUDIT_SPACE_HIDDEN, box_of(poll), add_voter, members));
    return members->status;
}

enum conclave_code audit_hidden_find(const struct audit *audit, const struct audit_poll *poll,
                                     uint32_t member)
{
    enum conclave_code code = CONCLAVE_NOT_FOUND;
    for (uint32_t back = 0; code == CONCLAVE_NOT_FOUND && back < poll->hidden->round; back++) {
        code = audit_note_read(audit->polls.store,
                               audit_note_key(AUDIT_SPACE_HIDDEN, box_of(poll) - back, member),
                               NULL);
    }
    return code;
}

enum conclave_code audit_hidden_read(const struct audit *audit, const struct audit_poll *poll,
                                     uint32_t member, struct audit_hidden_ballot *ballot,
                                     struct buffer *note, struct slice *bytes)
{
    buffer_clear(note);
    TRY(audit_note_read(audit->polls.store, audit_hidden_key(poll, member), note));
    ASSERT(note->size > sizeof *ballot);
    memcpy(ballot, note->data, sizeof *ballot);
    *bytes = slice_of(note->data + sizeof *ballot, note->size - sizeof *ballot);
    return CONCLAVE_OK;
}

/* Returns why the poll cannot take the ballot, or NULL. `last` is the number of its author's last
 * one in this round, or 0. */
static const char *object_to_ballot(const struct audit_poll *poll, const msgpack_object *body,
                                    uint64_t last)
{
    const struct audit_hidden *hidden = poll->hidden;
    uint64_t number = value_u64(value_get(body, "number"), 0);
    size_t size = value_bytes(value_get(body, "hidden")).size;
    if (size == 0 || value_get(body, "answers") != NULL || value_get(body, "by") != NULL) {
        return "it is not encrypted";
    }
    if (!slice_equal(value_bytes(value_get(body, "key")),
                     slice_of(&hidden->work->key, sizeof hidden->work->key))) {
        return "it is for another key";
    }
    if (number <= last || number > LIMIT_HIDDEN_BALLOTS) {
        return "its number is out of order";
    }
    for (unsigned q = 0; last > 0 && q < poll->question_count; q++) {
        if (poll->questions[q].rule.final) {
            return "the first ballot is final";
        }
    }
    return hidden->settings.mode == AUDIT_SEALED && !sealed_ballot_size_valid(size)
               ? "no sealed ballot has its size"
               : NULL;
}

static enum conclave_code store_ballot(struct audit_case *command, struct audit_poll *poll,
                                       struct buffer *note)
{
    const struct audit_person *author = command->author;
    const msgpack_object *body = command->envelope->body;
    const struct audit_action action = audit_case_action(command);
    struct audit_hidden_ballot ballot = {.number = 0};
    struct slice bytes;
    enum conclave_code code =
        audit_hidden_read(command->audit, poll, author->number, &ballot, note, &bytes);
    if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    const char *objection = object_to_ballot(poll, body, ballot.number);
    if (objection != NULL) {
        return audit_action_wrong(&action, "%s", objection);
    }
    poll->hidden->voters += ballot.number == 0;
    memset(&ballot, 0, sizeof ballot);
    ballot.number = value_u64(value_get(body, "number"), 0);
    ballot.is_model = author->is_model;
    if (author->model != NULL) {
        memcpy(ballot.model, author->model, strnlen(author->model, LIMIT_MODEL_BYTES));
    }
    bytes = value_bytes(value_get(body, "hidden"));
    buffer_clear(note);
    buffer_append(note, &ballot, sizeof ballot);
    buffer_append(note, bytes.data, bytes.size);
    return note->status != CONCLAVE_OK
               ? note->status
               : audit_note_write(command->audit->polls.store,
                                  audit_hidden_key(poll, author->number), buffer_slice(note));
}

enum conclave_code audit_hidden_cast(struct audit_case *command, struct audit_poll *poll)
{
    const struct audit_polls *polls = &command->audit->polls;
    const struct audit_action action = audit_case_action(command);
    struct audit_voter voter;
    struct audit_ballot first;
    if (poll->hidden->phase != AUDIT_PHASE_OPEN || action.time_ms > poll->closes_ms) {
        return audit_action_wrong(&action, "the poll had no key yet, or had closed");
    }
    enum conclave_code code = audit_roll_voter(polls, poll, command->author->number, &voter);
    if (code == CONCLAVE_NOT_FOUND) {
        return audit_action_wrong(&action, "the author was not on the roll");
    }
    if (code == CONCLAVE_OK && poll->hidden->round > 1) {
        code = audit_roll_ballot(polls, poll, voter.member, &first);
    }
    if (code == CONCLAVE_NOT_FOUND) {
        return audit_action_wrong(&action, "the author had no valid first ballot to revise");
    }
    struct buffer note;
    buffer_init(&note, KV_VALUE_BYTES);
    code = code == CONCLAVE_OK ? store_ballot(command, poll, &note) : code;
    buffer_close(&note);
    return code;
}

/* --- Deciding --- */

static struct audit_moment moment_of(const struct audit *audit)
{
    return (struct audit_moment){audit->summary.last_index, audit->times.now_ms,
                                 audit->links.rules};
}

enum conclave_code audit_hidden_decide(struct audit *audit, struct audit_poll *poll)
{
    return audit_polls_decide(&audit->polls, poll, moment_of(audit), AUDIT_POLL_CLOSED);
}

/* Gives each voter a ballot without answers, so that the count has the turnout. */
static enum conclave_code add_turnout(struct audit *audit, struct audit_poll *poll,
                                      struct slice void_bits)
{
    struct audit_ballot empty;
    struct buffer members;
    memset(&empty, 0, sizeof empty);
    buffer_init(&members, LIMIT_HIDDEN_ROLL * sizeof(uint32_t));
    enum conclave_code code = audit_hidden_voters(audit, poll, &members);
    for (size_t i = 0; code == CONCLAVE_OK && i < members.size / sizeof(uint32_t); i++) {
        if (!audit_bit_is_set(void_bits, i)) {
            code = audit_roll_put_ballot(&audit->polls, poll, audit_number_at(&members, i), &empty);
        }
    }
    buffer_close(&members);
    return code;
}

enum conclave_code audit_hidden_end_uncounted(struct audit *audit, struct audit_poll *poll,
                                              const char *outcome, struct slice void_bits)
{
    enum conclave_code code = add_turnout(audit, poll, void_bits);
    poll->uncounted = outcome;
    return code == CONCLAVE_OK ? audit_hidden_decide(audit, poll) : code;
}

enum conclave_code audit_hidden_cancel(struct audit *audit, struct audit_poll *poll,
                                       struct codec_error *error)
{
    if (audit_poll_has_closed(poll) && !poll->waits) {
        return wrong(error, poll, "was cancelled after its close");
    }
    if (poll->hidden->round > 1) {
        return CONCLAVE_OK; /* it has the first ballots */
    }
    poll->uncounted = "cancelled";
    return add_turnout(audit, poll, slice_of("", 0));
}

/* Ends a poll whose trustees have not done their work in time. */
static enum conclave_code give_up(struct audit *audit, struct audit_poll *poll)
{
    return poll->hidden->round > 1
               ? audit_hidden_decide(audit, poll)
               : audit_hidden_end_uncounted(audit, poll, NOT_OPENED, slice_of("", 0));
}

/* --- Closings --- */

/* Stops taking ballots. */
static enum conclave_code close_round(struct audit *audit, struct audit_poll *poll)
{
    struct audit_hidden *hidden = poll->hidden;
    const struct audit_closing closing =
        audit_polls_closing(&audit->polls, poll, audit->times.now_ms);
    enum conclave_code code = CONCLAVE_OK;
    if (poll->delegation_steps > 0) {
        audit_delegations_close(&hidden->work->delegations);
        code =
            audit_delegations_copy(&hidden->work->delegations, &audit->polls.delegations, &closing);
        hidden->revocations = closing.revocations;
    }
    enter(audit, hidden, AUDIT_PHASE_OPENING);
    hidden->closed_ms = audit->times.now_ms;
    TRY(code);
    if (hidden->settings.mode == AUDIT_SEALED) {
        return hidden->voters == 0 ? audit_hidden_decide(audit, poll) : CONCLAVE_OK;
    }
    bool is_counted = false;
    TRY(audit_secret_is_counted(audit, poll, &is_counted));
    return is_counted ? CONCLAVE_OK
                      : audit_hidden_end_uncounted(audit, poll, "no_quorum", slice_of("", 0));
}

/* Opens a sealed round, and then decides the poll or begins its second round. */
static enum conclave_code reveal(struct audit *audit, struct audit_poll *poll)
{
    struct audit_hidden *hidden = poll->hidden;
    TRY(audit_sealed_open(audit, poll));
    if (hidden->round > 1 || hidden->settings.second_ms == 0 || poll->cast_count == 0) {
        return audit_hidden_decide(audit, poll);
    }
    hidden->round++;
    hidden->voters = 0;
    hidden->work->shared = 0;
    enter(audit, hidden, AUDIT_PHASE_PREPARING);
    audit_ceremony_begin(hidden, audit->times.now_ms);
    return audit_polls_count_first(&audit->polls, poll);
}

uint64_t audit_hidden_limit_ms(const struct audit_poll *poll)
{
    if (audit_poll_is_paused(poll)) {
        return poll->hidden->since_ms + poll->hidden->settings.open_within_ms;
    }
    if (poll->hidden->phase != AUDIT_PHASE_PREPARING) {
        return poll->closes_ms;
    }
    /* The first key has half of the poll's time, or FIRST_KEY_MIN_MS of a shorter poll. */
    uint64_t whole_ms = poll->closes_ms - poll->opened_ms;
    uint64_t least_ms = whole_ms < FIRST_KEY_MIN_MS ? whole_ms : FIRST_KEY_MIN_MS;
    uint64_t limit_ms = poll->opened_ms + (whole_ms / 2 > least_ms ? whole_ms / 2 : least_ms);
    if (poll->held_ms > limit_ms) {
        limit_ms = poll->held_ms;
    }
    return limit_ms < poll->closes_ms ? limit_ms : poll->closes_ms;
}

enum conclave_code audit_hidden_close(struct audit *audit, struct audit_poll *poll, bool by_hand,
                                      struct codec_error *error)
{
    struct audit_hidden *hidden = poll->hidden;
    bool is_late = audit->times.now_ms > audit_hidden_limit_ms(poll);
    if (audit_set_count(hidden->work->shared) >= audit_hidden_need(hidden)) {
        /* The nodes open the ballots by timers that leave no trace, and only then are ready. */
        return audit_replay_has_ended(&audit->replay, audit->constitution.part)
                   ? reveal(audit, poll)
                   : CONCLAVE_OK;
    }
    if (!is_late && !by_hand) {
        return CONCLAVE_OK;
    }
    if (hidden->phase == AUDIT_PHASE_PREPARING) {
        return is_late || poll->waits || hidden->round == 1
                   ? give_up(audit, poll)
                   : wrong(error, poll, "was closed before its second round had begun");
    }
    if (hidden->phase == AUDIT_PHASE_OPENING) {
        return is_late || poll->waits ? give_up(audit, poll)
                                      : wrong(error, poll, "was closed while it was being opened");
    }
    if (!is_late && hidden->settings.mode == AUDIT_SECRET && hidden->voters < poll->voter_count) {
        return wrong(error, poll, "is secret, and was closed before all had voted");
    }
    return close_round(audit, poll);
}

enum conclave_code audit_hidden_restored(struct audit *audit)
{
    enum conclave_code code = CONCLAVE_OK;
    bool has_ended_vote = false;
    for (struct audit_poll *poll = audit->polls.first_undecided, *next;
         code == CONCLAVE_OK && poll != NULL; poll = next) {
        next = poll->hidden->next_undecided;
        if (poll->hidden->settings.mode == AUDIT_SECRET) {
            has_ended_vote = has_ended_vote || poll->proposal != NULL;
            code = give_up(audit, poll);
            code = code == CONCLAVE_OK ? audit_settle(audit, poll) : code;
        } else {
            poll->hidden->since_ms = audit->times.now_ms;
            poll->hidden->work->restored = true;
        }
    }
    if (has_ended_vote) { /* its proposal now waits for somebody to repeat the vote */
        audit->constitution.powerless = false;
    }
    return code;
}

enum conclave_code audit_hidden_check_timers(struct audit *audit)
{
    const struct audit_times *times = &audit->times;
    if (times->timers_lost || times->was_set) {
        return CONCLAVE_OK;
    }
    for (const struct audit_poll *poll = audit->polls.first_undecided; poll != NULL;
         poll = poll->hidden->next_undecided) {
        uint64_t limit_ms = audit_hidden_limit_ms(poll) > times->now_ms
                                ? audit_hidden_limit_ms(poll)
                                : times->now_ms;
        if (audit->replay.next_due_ms > limit_ms + 1) {
            return audit_fault_at(audit, audit->summary.last_index,
                                  "nothing ends poll \"%s\" if its trustees stay silent", poll->id);
        }
    }
    return CONCLAVE_OK;
}

/* --- Trustees --- */

static enum conclave_code make_key(struct audit_case *command, struct audit_poll *poll,
                                   uint32_t trustee)
{
    struct audit *audit = command->audit;
    struct audit_hidden *hidden = poll->hidden;
    bool is_ready = false;
    enum conclave_code code = audit_ceremony_apply(command, poll, trustee, &is_ready);
    if (is_ready) {
        enter(audit, hidden, AUDIT_PHASE_OPEN);
        audit->summary.keys++;
    }
    if (is_ready && hidden->round > 1) {
        poll->closes_ms = audit->times.now_ms + hidden->settings.second_ms;
        poll->period = (struct audit_period){0};
        poll->ended_by[0] = '\0';
    }
    return code;
}

enum conclave_code audit_hidden_trustee(struct audit_case *command)
{
    const struct audit_action action = audit_case_action(command);
    struct audit_poll *poll =
        audit_polls_find(&command->audit->polls, value_bytes(value_get(action.body, "poll")));
    if (poll == NULL || poll->hidden == NULL || poll->state != AUDIT_POLL_OPEN) {
        return audit_action_wrong(&action, "it names no hidden poll that is undecided");
    }
    const struct audit_hidden *hidden = poll->hidden;
    uint32_t trustee = 0;
    while (trustee < hidden->trustees.count && hidden->trustees.all[trustee] != command->author) {
        trustee++;
    }
    audit_sealed_find_owner(command, poll, &trustee);
    if (trustee == hidden->trustees.count) {
        return audit_action_wrong(&action, "the author was no trustee of this poll");
    }
    if (value_get(action.body, "attempt") != NULL) {
        return hidden->phase == AUDIT_PHASE_PREPARING
                   ? make_key(command, poll, trustee)
                   : audit_action_wrong(&action, "the poll had its key");
    }
    if (hidden->phase != AUDIT_PHASE_OPENING) {
        return audit_action_wrong(&action, "the poll was not being opened");
    }
    if (!audit_set_has(hidden->work->seated, trustee)) {
        return audit_action_wrong(&action, "the author had no key share");
    }
    if (audit_action_is(&action, "trustee.share") != (hidden->settings.mode == AUDIT_SEALED)) {
        return audit_action_wrong(&action, "it does not fit the way in which the poll is hidden");
    }
    if (hidden->settings.mode == AUDIT_SEALED) {
        return audit_sealed_share(command, poll, trustee);
    }
    TRY(audit_secret_step(command, poll, trustee));
    return poll->state != AUDIT_POLL_OPEN ? audit_settle(command->audit, poll) : CONCLAVE_OK;
}
