/* Polls under a constitution: their rolls, and what their results do. See constitution.h. */
#include "proof/audit/constitution/attached.h"
#include "proof/audit/constitution/floor.h"
#include "proof/audit/constitution/slate.h"
#include "proof/audit/core.h"
#include "proof/audit/measures.h"
#include "proof/audit/poll_change.h"
#include "proof/audit/roll.h"
#include "proof/audit/route.h"
#include "proof/audit/trustees.h"

/* --- Rolls --- */

/* Chooses those of the groups that can vote. Returns false if none can. */
static bool choose_voters(struct audit_electorate *electorate, const msgpack_object *groups)
{
    struct audit_labels *voting = &electorate->voting;
    electorate->body = groups;
    if (value_names(groups) == 0 || value_lists_text(groups, AUDIT_MEMBERS)) {
        return true;
    }
    for (uint32_t i = 0; i < value_names(groups) && voting->count < LIMIT_CLASSES; i++) {
        struct slice name = value_name(groups, i);
        if (audit_groups_vote_in(electorate->groups, name, groups, electorate->now_ms)) {
            memset(voting->items[voting->count], 0, sizeof voting->items[0]);
            memcpy(voting->items[voting->count++], name.data, name.size);
        }
    }
    return voting->count > 0;
}

static struct audit_electorate electorate_of(const struct audit *audit,
                                             char (*names)[LIMIT_LABEL_BYTES + 1])
{
    return (struct audit_electorate){.constitution = audit->constitution.file->version,
                                     .policies = &audit->constitution.file->policies,
                                     .groups = &audit->constitution.groups,
                                     .now_ms = audit->times.now_ms,
                                     .voting.items = names};
}

/* Compares a new poll with `shown`, the answer to poll.get. */
static enum conclave_code compare_poll(struct audit *audit, const struct audit_poll *poll,
                                       const msgpack_object *shown)
{
    TRY(audit_rolls_compare(audit, poll, shown));
    return value_true(value_get(shown, "straw")) == poll->straw
               ? CONCLAVE_OK
               : audit_break(audit, AUDIT_INVARIANT_NO_FORCE, "poll \"%s\" is %s as a straw poll",
                             poll->id, poll->straw ? "not shown" : "shown");
}

/* --- Straw polls --- */

static bool would_bind(const msgpack_object *body)
{
    const msgpack_object *questions = value_get(body, "questions");
    bool binds = value_get(body, "imported") != NULL;
    for (uint32_t i = 0; i < value_count(questions); i++) {
        const msgpack_object *question = value_item(questions, i);
        const msgpack_object *options = value_get(question, "options");
        binds = binds || value_bytes(value_get(question, "proposal")).size > 0 ||
                value_bytes(value_get(question, "supersedes")).size > 0;
        for (uint32_t j = 0; j < value_count(options); j++) {
            binds = binds || value_bytes(value_get(value_item(options, j), "proposal")).size > 0;
        }
    }
    return binds;
}

enum conclave_code audit_votes_open_straw(struct audit_case *command)
{
    struct audit *audit = command->audit;
    const msgpack_object *body = command->envelope->body;
    struct slice id = value_bytes(value_get(body, "id"));
    char names[LIMIT_CLASSES][LIMIT_LABEL_BYTES + 1];
    struct audit_electorate electorate = electorate_of(audit, names);
    electorate.opener = command->author;
    if (would_bind(body)) {
        return audit_break(audit, AUDIT_INVARIANT_NO_FORCE,
                           "straw poll \"%.*s\" is about a proposal or a decision, or is imported",
                           SHOWN(id));
    }
    if (!choose_voters(&electorate, value_get(body, "classes"))) {
        return audit_break(audit, AUDIT_INVARIANT_ROLL, "no group of poll \"%.*s\" could vote",
                           SHOWN(id));
    }
    return audit_record_poll(audit, body, &electorate, &command->error);
}

/* --- The votes of tracks --- */

const struct audit_rule *audit_votes_rule(const struct audit_file *file,
                                          const struct audit_authorship *proposal,
                                          const msgpack_object *step)
{
    const struct audit_policy *policy = audit_policies_find(
        &file->policies,
        audit_policy_of(step, slice_of(proposal->category, proposal->category_size)));
    return policy == NULL ? NULL : &policy->rule;
}

/* Returns how the vote of the proposal's step is hidden, by the step and by its policy. */
static struct audit_hiding hiding_of(const struct audit *audit,
                                     const struct audit_authorship *proposal)
{
    const msgpack_object *step = proposal->run.step.map;
    const struct audit_rule *rule = audit_votes_rule(audit->constitution.file, proposal, step);
    return audit_hiding_read(step, rule == NULL ? AUDIT_PUBLIC : rule->mode,
                             audit_secrecy_has_begun(audit));
}

bool audit_votes_cannot_hide(const struct audit *audit, const struct audit_authorship *proposal)
{
    const struct audit_workflow_run *run = &proposal->run;
    if (run->file == NULL || run->step.kind != AUDIT_STEP_VOTE ||
        !audit_file_amends(audit_steps_track(proposal))) {
        return false;
    }
    const struct audit_hiding hiding = hiding_of(audit, proposal);
    const struct audit_person *recused = audit_steps_recused(audit, proposal);
    char names[LIMIT_CLASSES][LIMIT_LABEL_BYTES + 1];
    struct audit_electorate electorate = electorate_of(audit, names);
    uint64_t heads = 0;
    uint64_t weight = 0; /* of the last voter */
    bool is_unequal = false;
    if (!run->everybody) {
        (void)choose_voters(&electorate, audit_file_by(&run->step)); /* or else all members vote */
    }
    for (size_t i = 0; i < audit->people.count; i++) {
        const struct audit_person *person = audit->people.all[i];
        paged_enforce_limit(audit->people.heap);
        if (person->active && person != recused && audit_roll_elects(&electorate, person)) {
            is_unequal = is_unequal || (heads > 0 && person->weight != weight);
            weight = person->weight;
            heads++;
        }
    }
    return audit->people.trustees.count == 0 || heads > LIMIT_HIDDEN_ROLL ||
           (hiding.mode == AUDIT_SECRET && (heads < hiding.least || is_unequal));
}

/* Returns what is wrong with the poll that the cluster opened for this vote, or NULL. */
static const char *object_to_poll(const struct audit *audit,
                                  const struct audit_authorship *proposal,
                                  const msgpack_object *shown)
{
    const struct audit_workflow_run *run = &proposal->run;
    const msgpack_object *questions = value_get(shown, "questions");
    const msgpack_object *delegation = value_get(shown, "delegation");
    struct slice category = slice_of(proposal->category, proposal->category_size);
    uint64_t open_for_ms = run->call > 1 ? audit_file_second_call_ms(audit->constitution.file)
                                         : value_u64(value_get(run->step.map, "open_for"), 0);
    /* An amendment must be possible, even if its roll is too large for delegations. */
    bool too_large = audit_file_amends(audit_steps_track(proposal)) &&
                     value_u64(value_get(value_get(shown, "roll"), "heads"), 0) > LIMIT_READ_ROLL;
    if (run->file == NULL || run->state != AUDIT_RUN_ACTIVE || run->step.kind != AUDIT_STEP_VOTE ||
        run->poll != NULL || run->lack != AUDIT_LACK_POLL || value_count(questions) != 1) {
        return "the proposal had not come to its vote";
    }
    if (audit_place_is_outdated(audit, proposal)) {
        return "an amendment had changed the proposal's track or policy";
    }
    if (!slice_equal(value_bytes(value_get(value_item(questions, 0), "policy")),
                     audit_policy_of(run->step.map, category))) {
        return "it does not have the policy of the proposal's category";
    }
    if (audit_first_deadline(shown) != audit->times.now_ms + open_for_ms) {
        return "it is not open for as long as the track says";
    }
    if (!slice_equal(value_bytes(value_get(shown, "category")),
                     envelope_label_valid(category) ? category : slice_of("", 0)) ||
        !(audit_same_delegation(value_get(run->step.map, "delegation"), delegation) ||
          (too_large && audit_same_delegation(NULL, delegation)))) {
        return "it counts other delegations than the track says";
    }
    const struct audit_hiding hiding = audit_hiding_shown(value_get(shown, "hidden"));
    return audit_hiding_equal(hiding, hiding_of(audit, proposal)) ||
                   (run->open_ballots && hiding.mode == AUDIT_PUBLIC)
               ? NULL
               : "it is not sealed or secret in the way that the track says";
}

/* Returns true if an effect removes a holder, a member or a key, calls an election, or changes a
 * member in any other way than by making them active. */
static bool harms_member(const msgpack_object *effects)
{
    static const char *const kinds[] = {"group.remove", "group.call-election", "member.revoke",
                                        "member.remove-key", "member.replace-keys"};
    bool harms = false;
    for (uint32_t i = 0; i < value_count(effects); i++) {
        const msgpack_object *effect = value_item(effects, i);
        const msgpack_object *update = value_get(effect, "member.update");
        for (size_t j = 0; j < sizeof kinds / sizeof kinds[0]; j++) {
            harms = harms || value_get(effect, kinds[j]) != NULL;
        }
        if (update != NULL && update->type == MSGPACK_OBJECT_MAP) {
            harms = harms || update->via.map.size > 2 ||
                    !value_is(value_get(update, "status"), "active");
        }
    }
    return harms;
}

static enum conclave_code open_vote(struct audit *audit, struct audit_authorship *proposal,
                                    struct slice id, const msgpack_object *shown)
{
    struct audit_workflow_run *run = &proposal->run;
    char names[LIMIT_CLASSES][LIMIT_LABEL_BYTES + 1];
    struct audit_electorate electorate = electorate_of(audit, names);
    electorate.call = run->call;
    electorate.amends = audit_file_amends(audit_steps_track(proposal));
    electorate.open_ballots = value_get(shown, "hidden") == NULL;
    electorate.recused = audit_steps_recused(audit, proposal);
    if (!run->everybody && !choose_voters(&electorate, audit_file_by(&run->step)) &&
        !electorate.amends) {
        return audit_break(audit, AUDIT_INVARIANT_ROLL, "no group of poll \"%.*s\" could vote",
                           SHOWN(id));
    }
    if (!audit_slate_shows_only_rivals(audit, proposal,
                                       value_item(value_get(shown, "questions"), 0))) {
        TRY(audit_place_check_replaces(audit, proposal, run->track));
    }
    if (electorate.amends) {
        TRY(audit_turns_vote(audit, proposal));
    }
    TRY(audit_record_shown(audit, shown, &electorate));
    run->poll = audit_polls_find(&audit->polls, id);
    run->poll->proposal = proposal;
    struct audit_rule *rule = &run->poll->questions[0].rule;
    if (rule->both_ways && harms_member(proposal->effects)) {
        rule->both_ways = false;
        rule->min_open_ms = 0;
    }
    run->poll->keeps_vetoes = audit->people.rules < AUDIT_RULES_LIFE;
    audit_links_find(&audit->links, id, slice_of_text(run->poll->questions[0].id))->opened_index =
        audit->summary.last_index;
    run->poll->extend_ms = value_u64(value_get(run->step.map, "extend"), 0);
    run->poll->delegation_most = value_u64(value_get(value_get(shown, "delegation"), "most"), 0);
    run->stuck = false;
    audit_touch_proposal(audit, proposal);
    TRY(audit_reviews_note_experts(audit, proposal));
    TRY(audit_convening_vote(audit, proposal));
    return electorate.recused == NULL || run->poll->roll_heads >= 2
               ? CONCLAVE_OK
               : audit_break(audit, AUDIT_INVARIANT_ROLL,
                             "fewer than two voters remain in poll \"%.*s\"", SHOWN(id));
}

/* Applies the file's key `room` to a vote that has opened at a meeting. */
static void follow_room(const struct audit_file *file, struct audit_poll *poll)
{
    const uint64_t least_ms = audit_file_room_ms(file, "early_close");
    if (least_ms > 0 && poll->hidden == NULL && !poll->questions[0].rule.early &&
        audit_measures_count_present(&poll->questions[0])) {
        poll->ends_with_room = true;
        poll->held_ms = poll->opened_ms + least_ms;
    }
    if (poll->extend_ms == 0) {
        poll->extend_ms = audit_file_room_ms(file, "extend");
        poll->presider_extends = poll->extend_ms > 0;
    }
}

/* Opens the auditor's record of a poll that no command has opened. */
static enum conclave_code follow_vote(struct audit *audit, struct slice id,
                                      const msgpack_object *shown)
{
    struct audit_events *events = &audit->replay.events;
    struct audit_authorship *proposal = audit_authorship_find(
        &audit->rights,
        value_bytes(value_get(value_item(value_get(shown, "questions"), 0), "proposal")));
    /* The event that the vote has begun comes after those of its poll and of the new stage. */
    const struct audit_event *begun =
        proposal == NULL ? NULL : audit_part_find(audit, AUDIT_EVENT_STEP, proposal->id);
    while (begun != NULL && &events->all[events->taken] <= begun &&
           strcmp(events->all[events->taken].subject, proposal->id) == 0) {
        TRY(audit_steps_follow(audit, &events->all[events->taken++]));
    }
    const char *objection = proposal == NULL ? "it is about no proposal"
                                             : object_to_poll(audit, proposal, shown);
    if (objection != NULL) {
        return audit_break(audit, AUDIT_INVARIANT_STEPS, "the cluster opened poll \"%.*s\", but %s",
                           SHOWN(id), objection);
    }
    TRY(open_vote(audit, proposal, id, shown));
    TRY(audit_slate_open(audit, proposal, value_item(value_get(shown, "questions"), 0)));
    if (proposal->run.poll->sitting != NULL) {
        follow_room(audit->constitution.file, proposal->run.poll);
    }
    return audit_attached_vote(audit, proposal);
}

enum conclave_code audit_votes_opened(struct audit *audit, const struct audit_event *event)
{
    struct slice id = slice_of_text(event->subject);
    struct audit_reply reply;
    enum conclave_code code = audit_ask(audit, "poll.get", id, &reply);
    if (!audit_is_failure(code) && audit_polls_find(&audit->polls, id) == NULL) {
        code = follow_vote(audit, id, &reply.tree.root);
    }
    if (code == CONCLAVE_OK) {
        code = compare_poll(audit, audit_polls_find(&audit->polls, id), &reply.tree.root);
    }
    audit_reply_close(&reply);
    return code;
}

/* --- Results --- */

/* Returns whether an election votes again on its candidates, because nobody could count. */
static bool is_uncounted_election(const struct audit *audit,
                                  const struct audit_authorship *proposal, const char *outcome)
{
    return audit->links.rules >= AUDIT_RULES_FAILURES && proposal->election.group != NULL &&
           strcmp(outcome, "not_opened") == 0 &&
           proposal->run.begun[proposal->run.place] < audit_route_attempts(&proposal->run.step) &&
           value_get(value_get(proposal->run.step.map, "routes"), outcome) == NULL;
}

/* Handles the result of a vote that did not pass. */
static void settle_failed(struct audit *audit, struct audit_authorship *proposal,
                          const struct audit_poll *poll, struct audit_matter *matter)
{
    struct audit_workflow_run *run = &proposal->run;
    const char *outcome = poll->questions[0].outcome;
    bool amends = audit_file_amends(audit_steps_track(proposal));
    if (amends && strcmp(outcome, "not_opened") == 0) {
        /* Trustees must not be able to prevent every amendment, or to lower its quorum. */
        run->lack = AUDIT_LACK_POLL;
        bool is_restoring = audit->times.lost_from_ms != 0;
        run->open_ballots = run->open_ballots || !is_restoring;
        matter->in_force = false;
    } else if (amends && poll->absence != AUDIT_ABSENCE_NONE) {
        run->lack = AUDIT_LACK_VOTERS;
        run->everybody = run->everybody || (run->call > 1 && poll->absence == AUDIT_ABSENCE_TOTAL);
        /* Voters who stay away must not be able to prevent every amendment either. */
        run->open_ballots = run->open_ballots || (poll->hidden != NULL && poll->cast_count > 0 &&
                                                  poll->cast_count < poll->hidden->settings.least);
        matter->in_force = false;
    } else if (is_uncounted_election(audit, proposal, outcome)) {
        const struct audit_slate *slate = proposal->slate;
        const msgpack_object *routes = value_get(run->step.map, "routes");
        if (slate != NULL && !slate->is_casting && !slate->is_runoff && !slate->is_decided &&
            value_get(routes, "unopposed") == NULL) {
            audit_slate_release(audit, proposal);
        }
        run->begun[run->place]++;
        audit_steps_turn(audit, proposal, AUDIT_TURN_REPEAT);
        matter->in_force = false;
    } else if (audit_floor_votes_again(proposal, poll)) {
        (void)audit_floor_step_back(proposal);
        audit_steps_turn(audit, proposal, AUDIT_TURN_REPEAT);
        matter->in_force = false;
    } else {
        bool is_absent = strcmp(outcome, "no_quorum") == 0 || strcmp(outcome, "not_opened") == 0;
        uint32_t target = audit_steps_leave(audit, proposal, outcome);
        run->lack = is_absent || strcmp(outcome, "tied") == 0 ? AUDIT_LACK_QUORUM
                                                              : AUDIT_LACK_RESULT;
        run->voted = target != AUDIT_TO_NOWHERE;
        matter->in_force = matter->in_force && target == AUDIT_TO_REJECT;
    }
}

void audit_votes_settle(struct audit *audit, const struct audit_poll *poll)
{
    struct audit_constitution *constitution = &audit->constitution;
    if (poll->straw) {
        /* A straw poll binds nobody. A timer that closes one may still run binding effects. */
        constitution->powerless = constitution->part.kind != PART_TIMER;
        return;
    }
    struct audit_matter *matter = audit_links_find(&audit->links, slice_of_text(poll->id),
                                                   slice_of_text(poll->questions[0].id));
    struct audit_authorship *proposal =
        audit_authorship_find(&audit->rights, slice_of_text(matter->proposal));
    proposal->run.poll = NULL;
    audit_touch_proposal(audit, proposal);
    if (audit_slate_run_off(audit, proposal, poll)) {
        if (poll->questions[0].ranking.seated > 0) {
            proposal->slate->won_in = matter;
        }
        matter->in_force = false;
        proposal->run.voted = true;
        (void)audit_steps_leave(audit, proposal, "runoff");
        return;
    }
    audit_slate_count(proposal, poll);
    if (audit_slate_has_winners(audit, proposal) &&
        strcmp(poll->questions[0].outcome, "tied") == 0 && poll->questions[0].ranking.seated > 0) {
        proposal->slate->won_in = matter;
    }
    if (matter->passed) {
        proposal->run.passed = matter;
        proposal->run.voted = true;
        (void)audit_steps_leave(audit, proposal, "passed");
    } else {
        settle_failed(audit, proposal, poll, matter);
    }
}
