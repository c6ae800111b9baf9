/* Expectation 3: nobody loses a vote through what another member does, short of a decision. Open
 * polls keep their rolls and each member's own ballot. Beyond that, whoever has left or is
 * suspended neither blocks nor acts for others. The expelled read nothing new. */
#include "life/checks.h"

void check_votes_of_roll(const struct matter *matter)
{
    member_set missing = matter->body & ~matter->roll & ~world.unjoined;
    member_set absent = matter->roll & ~world.before.active & ~world.roster.active;
    EXPECT(missing == 0, LEFT_OFF_ROLL, "the roll of %s has %s, but not their colleagues %s",
           matter->poll, names_of(matter->roll), names_of(missing));
    EXPECT(absent == 0, ABSENT_BLOCKS, "%s opened with %s on its roll", matter->poll,
           names_of(absent));
}

void check_votes_of_ballots(const struct matter *matter, member_set voters, member_set refused)
{
    /* No hidden vote is played, but its voters would have to read the poll's key. */
    members_foreach (voter, voters & world.roster.suspended) {
        EXPECT(cluster_shows_poll(voter, matter->poll), POLL_UNREADABLE,
               "m%u is on the roll of %s, but may not read it while suspended", voter,
               matter->poll);
    }
    EXPECT(refused == 0, BALLOT_LOST, "%s refused the ballots of %s: %s", matter->poll,
           names_of(refused), cluster_last_refusal());
}

void check_votes_of_count(const struct matter *matter, const msgpack_object *tally,
                          const msgpack_object *roll)
{
    const struct sides *cast = &matter->cast;
    member_set electors = 0, voted = 0, delegates = 0;
    items_foreach (voter, roll) {
        member_set member = member_at(voter, "member");
        electors |= value_true(at(voter, "elector")) ? member : 0;
        voted |= value_true(at(voter, "voted")) ? member : 0;
        delegates |= member_at(voter, "carried_by");
    }
    bool is_counted = !is_at(tally, "method", "yesno") ||
                      (number_at(tally, "yes.0") == count_of(cast->pro) &&
                       number_at(tally, "no.0") == count_of(cast->contra));
    EXPECT(electors == matter->roll && voted == (cast->pro | cast->contra | cast->abstaining) &&
               is_counted,
           BALLOT_LOST, "%s closed with another roll, or other ballots than were cast",
           matter->poll);
    if (delegates != 0) {
        member_set absent = delegates & ~world.before.active;
        EXPECT(absent == 0, ABSENT_CARRIES, "%s, suspended or gone, voted for others in %s",
               names_of(absent), matter->poll);
    }
}

void check_votes_of_act(const char *act, member_set senders, member_set accepted)
{
    if ((senders & ~world.roster.active) != 0) {
        member_set absent = accepted & ~world.before.active;
        EXPECT(absent == 0, ABSENT_ACTS, "%s, suspended or gone, sent %s", names_of(absent), act);
    }
}

void check_votes_of_concern(const struct matter *matter)
{
    if (matter->id[0] == '\0') {
        return;
    }
    const msgpack_object *step = at(cluster_proposal(matter->id), "step");
    if (is_at(step, "kind", "discussion") && is_at(step, "state", "active")) {
        EXPECT(number_at(step, "concerns") == 0, ABSENT_BLOCKS,
               "the concern of %s, suspended or gone, holds up %s", names_of(matter->critic),
               matter->id);
    }
}

void check_votes_of_late_review(const struct matter *matter)
{
    member_set remaining = matter->body & world.roster.active;
    if (matter->is_counted_review && matter->wish.aim != AIM_NOMINATION && remaining != 0 &&
        remaining != matter->body) {
        EXPECT((remaining & ~matter->cast.pro) != 0, ABSENT_BLOCKS,
               "all remaining reviewers approved %s, but it waited for %s", matter->id,
               names_of(matter->body & ~remaining));
    }
}

void check_votes_of_rival(const struct matter *rival, bool is_withdrawn)
{
    if (rival->is_qualified && !rival->is_called_off) {
        const msgpack_object *main_text = cluster_proposal(rival->main);
        EXPECT(!is_withdrawn || at(main_text, "poll") != NULL ||
                   !is_at(main_text, "stage", "withdrawn"),
               RIVAL_LOST, "%s had qualified, and was withdrawn with %s", rival->id, rival->main);
    }
}

void check_votes_of_expulsion(const struct matter *matter)
{
    if (!cluster_lets_read(NOBODY)) {
        EXPECT(!cluster_lets_read(matter->wish.subject), EXPELLED_READS,
               "%s expelled m%u on %s, who still reads", matter->id, matter->wish.subject,
               matter->track);
    }
}

void check_votes_by_hand(unsigned group, member_set holder)
{
    if (world.has_voted[group]) {
        EXPECT((world.roster.groups[group].holders & holder) != 0, VOTE_TAKEN_BY_HAND,
               "one officer removed %s from %s, which votes", names_of(holder),
               world.group_names[group]);
    }
}
