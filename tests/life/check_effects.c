/* Expectation 1: what is announced as adopted takes effect. Whoever is announced as elected gets
 * the seat, as soon as it is free.
 *
 * A proposal is adopted if it has passed a vote that no other review or vote follows. Nobody
 * expects an effect on a member who has left since, or after its author or a manager has called the
 * proposal off. */
#include "life/checks.h"

static member_set departed(void)
{
    return world.roster.retired | world.roster.revoked;
}

void check_effects_of_count(struct matter *matter, const msgpack_object *tally)
{
    bool has_passed = is_at(tally, "verdict.outcome", "passed");
    if (matter->wish.aim == AIM_ELECTION) {
        if (has_passed || is_at(tally, "verdict.outcome", "tied")) {
            items_foreach (winner, at(tally, has_passed ? "result.winners" : "result.sure")) {
                matter->elected |= member_at(winner, "");
            }
        }
    } else if (has_passed) {
        struct matter *winner = world_find_matter(text_at(tally, "result.winners.0"));
        (winner != NULL ? winner : matter)->is_adopted = true;
        matter->was_unenacted = at(tally, "unenacted") != NULL;
    }
}

/* An amendment sets a title to its own id. */
static bool has_title(const msgpack_object *file, const char *track, const char *title)
{
    return is_at(track == NULL ? file : value_get(at(file, "tracks"), track), "title", title);
}

static void check_amendment(const struct matter *matter)
{
    const msgpack_object *file = at(cluster_ask("constitution.get", "{}"), "file");
    bool keeps_previous = world.amendment[0] == '\0' || world.retitled == matter->wish.retitled ||
                          has_title(file, world.retitled, world.amendment);
    EXPECT(keeps_previous && has_title(file, matter->wish.retitled, matter->id), AMENDMENT_LOST,
           "the file lacks the change of %s", keeps_previous ? matter->id : world.amendment);
    memcpy(world.amendment, matter->id, sizeof world.amendment);
    world.retitled = matter->wish.retitled;
}

static bool has_come_true(const struct matter *matter)
{
    const struct wish *wish = &matter->wish;
    const member_set subject = only(wish->subject);
    const member_set holders = world.roster.groups[wish->group].holders;
    switch (wish->aim) {
    case AIM_ADMIT:
    case AIM_REINSTATE:
        return (subject & world.roster.active) != 0;
    case AIM_SUSPEND:
        return (subject & world.roster.suspended) != 0;
    case AIM_EXPEL:
        return (subject & departed()) != 0;
    case AIM_WEIGH:
        return number_at(cluster_ask("member.get", "{'id':'m%u'}", wish->subject), "weight") ==
               wish->weight;
    case AIM_RECOVER:
        return (subject & world.keyless) == 0;
    case AIM_APPOINT:
    case AIM_REPLACE:
        return (subject & holders) != 0;
    case AIM_RECALL:
        return (subject & holders) == 0;
    case AIM_DISSOLVE:
        return (matter->in_office & ~matter->seated & holders) == 0;
    default:
        return is_at(cluster_proposal(matter->id), "standing.state", "in_force");
    }
}

void check_effects_of_enactment(const struct matter *matter)
{
    const struct wish *wish = &matter->wish;
    if (wish->aim == AIM_AMEND) {
        check_amendment(matter);
    } else if (wish->aim < AIM_ELECTION) {
        findings_count_check(ADOPTED_IN_VAIN);
        EXPECT(has_come_true(matter) || (only(wish->subject) & departed()) != 0, EFFECT_MISSING,
               "%s was enacted, but has not come true", matter->id);
    }
    if (wish->aim == AIM_DISSOLVE) {
        member_set removed = world.before.groups[wish->group].holders &
                             ~world.roster.groups[wish->group].holders & ~matter->in_office &
                             ~matter->appointed;
        EXPECT(removed == 0, SUCCESSOR_REMOVED, "%s removed %s, elected since its vote opened",
               matter->id, names_of(removed));
    }
}

/* Returns whether an appointment was never announced as in force, and has failed because the last
 * seat was filled, its term has ended, or the cap was reached. */
static bool is_overtaken(const struct matter *matter)
{
    const msgpack_object *reason = at(cluster_proposal(matter->id), "step.reason");
    return matter->was_unenacted &&
           (matter->wish.aim == AIM_APPOINT || matter->wish.aim == AIM_REPLACE) &&
           (value_is(reason, "group_full") || value_is(reason, "group_cap_reached") ||
            value_is(reason, "group_needs_election"));
}

void check_effects_of_failure(const struct matter *matter)
{
    if (!matter->is_adopted || matter->is_called_off) {
        return;
    }
    if (matter->wish.aim == AIM_EXPEL) {
        check_votes_of_expulsion(matter);
    }
    if ((only(matter->wish.subject) & departed()) == 0) {
        enum finding finding = matter->wish.aim == AIM_AMEND ? AMENDMENT_LOST : ADOPTED_IN_VAIN;
        EXPECT(has_come_true(matter), is_overtaken(matter) ? APPOINTMENT_OVERTAKEN : finding,
               "%s passed on %s, but: %s", matter->id, matter->track,
               text_at(cluster_proposal(matter->id), "step.why"));
    }
}

void check_effects_of_election(const struct matter *matter)
{
    if (matter->elected == 0) {
        return;
    }
    const msgpack_object *proposal = cluster_proposal(matter->id);
    member_set unseated = matter->elected & ~matter->seated & ~departed();
    member_set skipped = 0;
    items_foreach (candidate, at(proposal, "election.skipped")) {
        skipped |= member_at(candidate, "") & unseated;
    }
    EXPECT(skipped == 0, WINNER_SKIPPED, "%s skipped its winners %s", matter->id,
           names_of(skipped));
    EXPECT(unseated == skipped, WINNER_UNSEATED, "%s was %s, without a seat for its winners %s",
           matter->id, text_at(proposal, "stage"), names_of(unseated & ~skipped));
}

/* A winner may wait only behind a holder whose term still runs. */
void check_effects_for_successors(void)
{
    for (unsigned i = 0; i < world.group_count; i++) {
        struct group *group = &world.roster.groups[i];
        member_set waiting = group->successors & ~group->holders & ~departed();
        if (waiting == 0) {
            continue;
        }
        const char *name = world.group_names[i];
        items_foreach (holder, at(cluster_ask("group.holders", "{'group':'%s'}", name), "items")) {
            if (number_at(holder, "until") >= cluster_now()) {
                waiting &= ~member_at(holder, "successor");
            }
        }
        EXPECT(waiting == 0, WINNER_WAITS,
               "%s was elected to %s, and waits for a seat that is free", names_of(waiting), name);
        group->successors &= ~waiting;
    }
}
