/* See pulse.h. */
#include "proof/audit/pulse.h"

#include "common/base/numbers.h"
#include "proof/audit/constitution/discussion.h"
#include "proof/audit/constitution/floor.h"
#include "proof/audit/hidden/hidden.h"
#include "proof/audit/run.h"
#include "proof/audit/value.h"

#define PULSE 7u /* the type of the internal command, and its first state machine version */

/* The first state machine version in which every period moves, also for the gateways. */
constexpr uint64_t RULES_ALL_PERIODS = 8;

struct moving {
    struct audit *audit;
    struct audit_gap gap;
    bool has_moved; /* a deadline of members has moved */
};

static uint64_t move(struct moving *moving, struct audit_period *period, uint64_t end_ms,
                     uint64_t notice_ms)
{
    uint64_t new_ms = audit_period_move(period, &moving->gap, end_ms, notice_ms);
    if (new_ms != end_ms) {
        moving->has_moved = true;
    }
    return new_ms;
}

static uint64_t notice_for(const struct audit *audit, const struct audit_authorship *proposal,
                           uint64_t length_ms)
{
    bool is_in_room = proposal != NULL && audit_floor_is_in_room(audit, proposal);
    return is_in_room && length_ms < AUDIT_NOTICE_MS ? length_ms : AUDIT_NOTICE_MS;
}

/* --- Polls --- */

/* Returns until when the poll cannot close early, or by when it must have its key. 0: no such time.
 */
static uint64_t least_of(const struct audit_poll *poll, bool corrects)
{
    uint64_t least_ms = poll->held_ms;
    if (poll->hidden != NULL) {
        if (poll->hidden->phase != AUDIT_PHASE_PREPARING) {
            return 0;
        }
        return corrects ? least_ms : audit_hidden_limit_ms(poll);
    }
    for (unsigned q = 0; q < poll->question_count; q++) {
        uint64_t own_ms = poll->opened_ms + poll->questions[q].rule.min_open_ms;
        if (own_ms > least_ms) {
            least_ms = own_ms;
        }
    }
    return least_ms;
}

static void move_poll(struct moving *moving, struct audit_poll *poll)
{
    if (audit_poll_is_paused(poll)) {
        struct audit_hidden *hidden = poll->hidden;
        const uint64_t within_ms = hidden->settings.open_within_ms;
        hidden->period.since_ms = hidden->since_ms - hidden->period.added_ms;
        hidden->since_ms = audit_period_move(&hidden->period, &moving->gap,
                                             hidden->since_ms + within_ms, AUDIT_NOTICE_MS) -
                           within_ms;
        return;
    }
    poll->period.since_ms = poll->least_period.since_ms = poll->opened_ms;
    if (poll->hidden != nullptr && poll->hidden->round > 1) {
        poll->period.since_ms = poll->closes_ms - poll->period.added_ms -
                                poll->hidden->settings.second_ms;
    }
    poll->outages += audit_gap_is_new(&moving->gap, &poll->period, poll->closes_ms) ? 1 : 0;
    if (poll->proposal == NULL && !poll->asks_time_back &&
        moving->audit->links.rules < RULES_ALL_PERIODS) {
        return;
    }
    const msgpack_object *step = poll->proposal == NULL ? NULL : poll->proposal->run.step.map;
    const uint64_t length_ms = value_u64(value_get(step, "open_for"), 0);
    const uint64_t notice_ms = notice_for(moving->audit, poll->proposal, length_ms);
    const uint64_t least_ms = least_of(poll, moving->gap.corrects);
    const uint64_t held_ms = move(moving, &poll->least_period, least_ms, notice_ms);
    if (held_ms != least_ms) {
        poll->held_ms = held_ms;
    }
    poll->closes_ms = move(moving, &poll->period, poll->closes_ms, notice_ms);
    if (poll->cast_ms > moving->gap.now_ms) { /* after a correction it may be due again at once */
        poll->cast_ms = moving->gap.now_ms;
    }
}

/* --- Steps and public waits --- */

/* Returns whether the proposal is in a discussion, a review or a wait whose time is running. */
static bool has_period(const struct audit *audit, const struct audit_authorship *proposal)
{
    const struct audit_workflow_run *run = &proposal->run;
    return (run->file != NULL || audit->links.rules >= RULES_ALL_PERIODS) &&
           run->state == AUDIT_RUN_ACTIVE && !run->late && run->step.kind != AUDIT_STEP_WORK &&
           run->timer.place != 0;
}

static void move_step(struct moving *moving, struct audit_authorship *proposal)
{
    struct audit_workflow_run *run = &proposal->run;
    const bool is_discussion = run->step.kind == AUDIT_STEP_DISCUSSION;
    const uint64_t was_ms = is_discussion ? audit_step_least_ms(run) : audit_step_wait_ms(run);
    run->period.since_ms = run->least_period.since_ms = run->since_ms;
    const bool is_least_hit = audit_gap_is_material(&moving->gap, &run->least_period, was_ms);
    const uint64_t least_ms = move(moving, &run->least_period, was_ms,
                                   notice_for(moving->audit, proposal, run->step.at_least_ms));
    if (least_ms != was_ms) {
        run->held_ms = least_ms;
        run->quiet_ms = 0;
    }
    if (run->step.kind != AUDIT_STEP_ENACT) {
        moving->gap.any_part = moving->gap.of_gateways && is_least_hit;
        uint64_t due_ms = move(moving, &run->period, audit_step_due_ms(run),
                               notice_for(moving->audit, proposal, run->step.within_ms));
        moving->gap.any_part = false;
        run->moved_due_ms = least_ms != was_ms && least_ms > due_ms ? least_ms : due_ms;
    }
    audit_run_set_timer(moving->audit, proposal);
}

static void move_waits(struct moving *moving, struct audit_person *person)
{
    struct audit_recovery *recovery = &person->recovery;
    struct audit_departure *departure = &person->departure;
    if (recovery->state == AUDIT_WAITING && !person->revoked) {
        recovery->until_ms = move(moving, &recovery->period, recovery->until_ms, AUDIT_NOTICE_MS);
    }
    if (departure->second != NULL && person->active) {
        departure->until_ms =
            move(moving, &departure->period, departure->until_ms, AUDIT_NOTICE_MS);
    }
}

/* --- The pulse --- */

/* Returns whether a deadline of members has moved. */
static bool move_all(struct audit *audit, struct audit_gap gap)
{
    struct moving moving = {.audit = audit, .gap = gap};
    audit->times.checks_deadlines = true;
    for (struct audit_poll *poll = audit->polls.first; poll != NULL; poll = poll->next) {
        paged_enforce_limit(audit->polls.heap);
        if (poll->state == AUDIT_POLL_OPEN && !poll->waits) {
            move_poll(&moving, poll);
        }
    }
    if (audit->constitution.file == NULL && audit->links.rules < RULES_ALL_PERIODS) {
        return moving.has_moved;
    }
    for (struct audit_authorship *proposal = audit->rights.first_proposal; proposal != NULL;
         proposal = proposal->next) {
        paged_enforce_limit(audit->rights.heap);
        if (has_period(audit, proposal)) {
            move_step(&moving, proposal);
        }
    }
    for (size_t i = 0; i < audit->people.count; i++) {
        paged_enforce_limit(audit->people.heap);
        move_waits(&moving, audit->people.all[i]);
    }
    return moving.has_moved;
}

/* Checks the events of the pulse. The auditor follows notices only under a constitution. */
static enum conclave_code end_pulse(struct audit *audit, bool tells_members)
{
    if (audit->constitution.file == nullptr) {
        return CONCLAVE_OK;
    }
    audit_part_begin(audit, PART_INTERNAL, 0);
    if (tells_members) {
        TRY(audit_expect_notice(audit, (struct audit_notice){.kind = "outage"}));
    }
    return audit_part_end(audit);
}

static enum conclave_code follow_gateways(struct audit *audit, uint64_t previous_ms,
                                          uint64_t silent_ms)
{
    struct audit_gateways *gateways = &audit->times.gateways;
    const uint64_t now_ms = audit->times.now_ms;
    audit->times.checks_deadlines = true; /* also that none has moved without an outage */
    if (gateways->down_ms == 0) {
        gateways->exist = gateways->exist || silent_ms == 0;
        if (!gateways->exist || silent_ms == 0 || silent_ms >= now_ms) {
            return CONCLAVE_OK;
        }
        gateways->down_ms = now_ms - silent_ms;
    }
    const struct audit_gap gap = {.from_ms = gateways->down_ms,
                                  .now_ms = now_ms,
                                  .of_gateways = true,
                                  .previous_ms = previous_ms};
    const bool has_moved = move_all(audit, gap) || gateways->has_moved;
    if (silent_ms != 0 && now_ms < gateways->down_ms + 30 * DAY_MS) {
        gateways->has_moved = has_moved;
        return end_pulse(audit, false);
    }
    *gateways = (struct audit_gateways){.exist = silent_ms == 0};
    return end_pulse(audit, has_moved);
}

struct pulse {
    bool is_valid, is_resumed, of_gateways;
    uint64_t silent_ms;
};

/* Reads an internal command, which is a valid pulse only with the present offset of log time. */
static enum conclave_code read_pulse(const struct audit *audit, struct slice bytes,
                                     struct pulse *pulse)
{
    struct codec_tree tree;
    TRY(codec_parse(&tree, bytes));
    const msgpack_object *flag = value_item(&tree.root, 1);
    const msgpack_object *silence = value_item(&tree.root, 3);
    pulse->is_resumed = value_true(flag);
    pulse->of_gateways = audit->links.rules >= RULES_ALL_PERIODS && value_count(&tree.root) == 4 &&
                         silence->type == MSGPACK_OBJECT_POSITIVE_INTEGER && !pulse->is_resumed;
    pulse->silent_ms = pulse->of_gateways ? silence->via.u64 : 0; /* value_u64 ignores 2^64-1 */
    pulse->is_valid = (value_count(&tree.root) == 3 || pulse->of_gateways) &&
                      value_u64(value_item(&tree.root, 0), 0) == PULSE && flag != NULL &&
                      flag->type == MSGPACK_OBJECT_BOOLEAN &&
                      value_u64(value_item(&tree.root, 2), UINT64_MAX) ==
                          audit->times.latest_ms - audit->times.now_ms;
    codec_tree_close(&tree);
    return CONCLAVE_OK;
}

enum conclave_code audit_pulse_follow(struct audit *audit, const struct audit_entry *entry,
                                      uint64_t from_ms)
{
    struct audit_times *times = &audit->times;
    const uint64_t now_ms = times->now_ms;
    struct pulse pulse;
    if (parts_is_aside(&audit->replay.parts, (struct part){PART_INTERNAL, 0})) {
        times->awaits_pulse = false;
        times->gateways = (struct audit_gateways){};
        return CONCLAVE_OK;
    }
    if (audit->links.rules < PULSE || entry->close_count > 0 || entry->internal_count == 0) {
        return CONCLAVE_OK;
    }
    TRY(read_pulse(audit, entry->internal_commands[0], &pulse));
    if (!pulse.is_valid) {
        return CONCLAVE_OK;
    }
    if (times->awaits_pulse) {
        times->awaits_pulse = false;
        times->gateways.down_ms = min_u64(times->gateways.down_ms, now_ms);
        (void)move_all(audit,
                       (struct audit_gap){.from_ms = now_ms, .now_ms = now_ms, .corrects = true});
        return end_pulse(audit, false);
    }
    if (pulse.of_gateways) {
        return follow_gateways(audit, from_ms, pulse.silent_ms);
    }
    return pulse.is_resumed ? audit_pulse_make_up(audit, from_ms) : CONCLAVE_OK;
}

enum conclave_code audit_pulse_make_up(struct audit *audit, uint64_t from_ms)
{
    struct audit_times *times = &audit->times;
    const struct audit_gap gap = {
        .from_ms = from_ms, .now_ms = times->now_ms, .gateways_down_ms = times->gateways.down_ms};
    if (!audit_gap_is_material(&gap, &(struct audit_period){}, from_ms + 1)) {
        return CONCLAVE_OK;
    }
    if (from_ms == times->before_ms) { /* waits get their time back, and need not begin again */
        times->woke_ms = times->woke_before_ms;
    }
    return end_pulse(audit, move_all(audit, gap));
}

/* --- Comparing --- */

static enum conclave_code check_poll(struct audit *audit, const struct audit_poll *poll)
{
    struct audit_reply reply;
    enum conclave_code code = audit_ask(audit, "poll.get", slice_of_text(poll->id), &reply);
    const msgpack_object *shown = &reply.tree.root;
    if (code == CONCLAVE_OK &&
        (value_u64(value_get(shown, "closes_at"), 0) != poll->closes_ms ||
         value_u64(value_get(value_get(shown, "outages"), "count"), 0) != poll->outages)) {
        code = audit_fault_at(audit, audit->summary.last_index,
                              "poll \"%s\" has not got the time that outages give it", poll->id);
    }
    audit_reply_close(&reply);
    return code;
}

static enum conclave_code check_step(struct audit *audit, const struct audit_authorship *proposal)
{
    const struct audit_workflow_run *run = &proposal->run;
    const uint64_t due_ms = run->step.kind == AUDIT_STEP_ENACT ? audit_step_wait_ms(run)
                                                               : audit_step_due_ms(run);
    struct audit_reply reply;
    enum conclave_code code = audit_ask(audit, "proposal.get", slice_of_text(proposal->id), &reply);
    if (code == CONCLAVE_OK &&
        value_u64(value_get(value_get(&reply.tree.root, "step"), "due"), 0) != due_ms) {
        code = audit_fault_at(audit, audit->summary.last_index,
                              "proposal \"%s\" has not got the time that outages give it",
                              proposal->id);
    }
    audit_reply_close(&reply);
    return code;
}

enum conclave_code audit_pulse_check(struct audit *audit)
{
    if (!audit->times.checks_deadlines) {
        return CONCLAVE_OK;
    }
    audit->times.checks_deadlines = false;
    for (const struct audit_poll *poll = audit->polls.first; poll != NULL; poll = poll->next) {
        paged_enforce_limit(audit->polls.heap);
        if (poll->state == AUDIT_POLL_OPEN && !poll->waits) {
            TRY(check_poll(audit, poll));
        }
    }
    for (const struct audit_authorship *proposal = audit->rights.first_proposal; proposal != NULL;
         proposal = proposal->next) {
        paged_enforce_limit(audit->rights.heap);
        if (has_period(audit, proposal)) {
            TRY(check_step(audit, proposal));
        }
    }
    return CONCLAVE_OK;
}
