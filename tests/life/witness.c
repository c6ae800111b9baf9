/* See witness.h. */
#include "life/witness.h"

#include "life/checks.h"

#define DELAY_MAX_MS (6 * DAY) /* until members attend to a step */

/* --- Members and groups --- */

static void put(member_set *set, member_set member, bool is_in)
{
    *set = is_in ? *set | member : *set & ~member;
}

static void member_changed(const msgpack_object *event)
{
    struct roster *roster = &world.roster;
    member_set member = member_at(event, "member");
    put(&roster->active, member, is_at(event, "status", "active"));
    put(&roster->suspended, member, is_at(event, "status", "suspended"));
    put(&roster->applicants, member, is_at(event, "status", "applicant"));
    put(&roster->retired, member, is_at(event, "status", "retired"));
    put(&roster->revoked, member, is_at(event, "status", "revoked"));
}

static void group_changed(const msgpack_object *event)
{
    unsigned number = world_group(text_at(event, "group"));
    struct group *group = &world.roster.groups[number];
    member_set member = member_at(event, "member");
    bool is_elected = is_at(event, "change", "elected");
    *group = (struct group){.successors = group->successors & ~member};
    const msgpack_object *page =
        cluster_ask("group.holders", "{'group':'%s','limit':1000}", world.group_names[number]);
    items_foreach (holder, at(page, "items")) {
        group->holders |= member_at(holder, "id");
        put(&group->inactive, member_at(holder, "id"), at(holder, "inactive_since") != NULL);
    }
    group->successors |= is_elected ? member & ~group->holders : 0;
    if (is_elected || is_at(event, "change", "added") || is_at(event, "change", "seated")) {
        world.drill.seated[number] |= member;
        matters_foreach (matter) {
            if (matter->wish.group == number) {
                matter->seated |= member;
                matter->appointed |= is_at(event, "change", "added") ? member : 0;
            }
        }
    }
}

static void recovery_changed(const msgpack_object *event)
{
    member_set member = member_at(event, "member");
    if (is_at(event, "change", "granted") || is_at(event, "change", "replaced")) {
        findings_note("key recovered");
        world.keyless &= ~member;
        cluster_use_next_key(first_of(member));
    }
}

/* --- Steps --- */

static void call_members(struct matter *matter, uint64_t due_ms)
{
    uint64_t left_ms = due_ms > cluster_now() ? due_ms - cluster_now() : DELAY_MAX_MS;
    uint64_t most_ms = left_ms < DELAY_MAX_MS ? left_ms : DELAY_MAX_MS;
    matter->look_ms = cluster_now() + (world.drill.is_running ? 0 : draw(most_ms));
}

static void begin_deciding(struct matter *matter, const msgpack_object *groups)
{
    matter->body = world_body(&world.before, groups) & world_body(&world.roster, groups);
    matter->in_office = world.before.groups[matter->wish.group].holders |
                        world.roster.groups[matter->wish.group].holders;
    matter->cast = (struct sides){0};
    matter->was_unreadable = false;
    matter->is_deciding = true;
}

static void step_began(struct matter *matter, const msgpack_object *event)
{
    matter->is_deciding = matter->poll[0] != '\0';
    if (is_at(event, "kind", "enact")) {
        matter->is_qualified = true;
        return;
    }
    if (is_at(event, "kind", "review")) {
        const msgpack_object *step = at(cluster_proposal(matter->id), "step");
        begin_deciding(matter, at(step, "groups"));
        matter->is_counted_review = at(step, "conditions") != NULL;
    }
    if (!is_at(event, "kind", "")) { /* so a passed vote was not the last word */
        matter->is_adopted = false;
        matter->is_qualified = false;
    }
    call_members(matter, number_at(event, "due"));
}

/* --- Polls --- */

static const msgpack_object *ask_roll(const char *poll)
{
    return at(cluster_ask("poll.roll", "{'id':'%s','limit':1000}", poll), "items");
}

static void poll_opened(const msgpack_object *event)
{
    const msgpack_object *poll = cluster_ask("poll.get", "{'id':'%s'}", text_at(event, "poll"));
    struct matter *matter = world_find_matter(text_at(poll, "questions.0.question"));
    ASSERT(matter != NULL);
    value_copy_id(matter->poll, value_bytes(at(event, "poll")));
    const msgpack_object *groups =
        at(poll, "electorate.0") == NULL ? NULL : at(cluster_proposal(matter->id), "step.groups");
    begin_deciding(matter, groups);
    for (unsigned i = 0; i < world.group_count; i++) {
        world.has_voted[i] |= value_lists_text(groups, world.group_names[i]);
    }
    matter->body &= ~(member_at(poll, "recused") & only(matter->wish.subject));
    matter->call = number_at(poll, "call");
    matter->roll = 0;
    items_foreach (voter, ask_roll(matter->poll)) {
        put(&matter->roll, member_at(voter, "member"), value_true(at(voter, "elector")));
    }
    check_votes_of_roll(matter);
    call_members(matter, number_at(event, "closes_at"));
}

static void poll_counted(struct matter *matter, const msgpack_object *decision)
{
    const msgpack_object *roll = ask_roll(matter->poll);
    struct sides counted = matter->cast;
    items_foreach (voter, roll) {
        member_set delegate = member_at(voter, "carried_by");
        counted.pro |= (delegate & matter->cast.pro) != 0 ? member_at(voter, "member") : 0;
        counted.contra |= (delegate & matter->cast.contra) != 0 ? member_at(voter, "member") : 0;
    }
    matter->supporters |= counted.pro;
    findings_note(text_of("vote %s", text_at(decision, "outcome")));
    check_effects_of_count(matter, at(decision, "tally"));
    if (matter->is_adopted) {
        check_majority_of_count(matter, counted, roll);
    }
    check_votes_of_count(matter, at(decision, "tally"), roll);
    check_remedies_of_count(matter);
}

static void poll_closed(const msgpack_object *event)
{
    struct matter *matter = world_find_matter(text_at(event, "decisions.0.0"));
    if (matter == NULL) {
        return;
    }
    if (!is_at(event, "by", "cancelled")) {
        poll_counted(matter, cluster_ask("decision.get", "{'poll':'%s','question':'%s'}",
                                         matter->poll, matter->id));
    }
    matter->poll[0] = '\0';
    matter->is_deciding = false;
}

/* --- Proposals --- */

static void enacted(const struct matter *matter)
{
    findings_note(text_of("enacted: %s", world_aim_name(matter->wish.aim)));
    check_effects_of_enactment(matter);
    check_majority_of_enactment(matter);
    if (matter->wish.aim == AIM_EXPEL) {
        check_votes_of_expulsion(matter);
    } else if (matter->wish.aim == AIM_WEIGH) {
        world.weights[matter->wish.subject] = matter->wish.weight;
    }
    if (matter->is_drill && matter->wish.aim < AIM_ELECTION) {
        world.drill.has_passed = true;
        world.drill.call = matter->call;
        world.drill.supporters = matter->supporters;
    }
}

static void stage_changed(struct matter *matter, const msgpack_object *event)
{
    if (is_at(event, "stage", "submitted") || is_at(event, "stage", "voting")) {
        return;
    }
    if (is_at(event, "stage", "accepted")) {
        enacted(matter);
    } else {
        check_effects_of_failure(matter);
    }
    if (matter->wish.aim == AIM_ELECTION) {
        unsigned *vain = &world.vain_elections[matter->wish.group];
        *vain = matter->elected != 0 ? 0 : *vain + 1;
        check_effects_of_election(matter);
    } else if (matter->wish.aim == AIM_RIVAL) {
        check_votes_of_rival(matter, is_at(event, "stage", "withdrawn"));
    }
    matter->is_adopted = false;
    if (is_at(event, "stage", "revision")) {
        call_members(matter, 0);
    } else {
        findings_count_check(NEVER_ENDS);
        matter->id[0] = '\0';
    }
}

static void election_began(const char *id)
{
    unsigned group = world_group(text_at(cluster_proposal(id), "election.group"));
    struct matter *matter =
        world_add_matter(id, (struct wish){.aim = AIM_ELECTION, .subject = NOBODY, .group = group});
    call_members(matter, 0);
}

static void proposal_event(const msgpack_object *event)
{
    const char *id = text_at(event, "proposal");
    struct matter *matter = world_find_matter(id);
    if (matter == NULL) {
        if (is_at(event, "stage", "submitted")) {
            election_began(id);
        }
    } else if (is_at(event, "type", "proposal.changed")) {
        stage_changed(matter, event);
    } else if (is_at(event, "type", "proposal.step")) {
        step_began(matter, event);
    } else if (is_at(event, "type", "proposal.stuck")) {
        call_members(matter, 0);
    } else if (is_at(event, "type", "proposal.late") && is_at(event, "kind", "review")) {
        check_votes_of_late_review(matter);
    } else if (is_at(event, "type", "proposal.reviewed")) {
        put(&matter->cast.pro, member_at(event, "member"), is_at(event, "verdict", "approve"));
        put(&matter->cast.contra, member_at(event, "member"), is_at(event, "verdict", "object"));
        matter->supporters |= matter->cast.pro;
    }
}

/* Queries see the state after the whole entry. So the roster is brought up to date first, and polls
 * are closed before their consequences are judged. */
void witness_entry(const msgpack_object *events)
{
    bool has_changed = false;
    world.before = world.roster;
    items_foreach (event, events) {
        const msgpack_object *type = value_get(event, "type");
        if (value_is(type, "member.changed")) {
            member_changed(event);
            has_changed = true;
        } else if (value_is(type, "group.changed")) {
            group_changed(event);
            has_changed = true;
        } else if (value_is(type, "recovery.changed")) {
            recovery_changed(event);
        } else if (value_is(type, "poll.closed")) {
            poll_closed(event);
        }
    }
    items_foreach (event, events) {
        if (value_is(value_get(event, "type"), "poll.opened")) {
            poll_opened(event);
        } else if (value_get(event, "proposal") != NULL) {
            proposal_event(event);
        }
    }
    world.roster_changes += has_changed;
    world.is_unsettled |= has_changed;
}

void witness_pause(void)
{
    if (world.is_unsettled) {
        check_effects_for_successors();
    }
    world.is_unsettled = false;
    matters_foreach (matter) {
        check_majority_can_read(matter);
    }
}
