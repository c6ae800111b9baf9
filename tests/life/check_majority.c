/* Expectation 2: nothing passes with more against than for, or on a text that its deciders could
 * not read. No small minority changes members, weights or rules while the others take part.
 *
 * The deciders are those holders of the groups announced for a step who still take part, whether or
 * not they answer this time. A small minority is less than a tenth of them, or one among four or
 * more. A body may count weights, so a tenth of the weight is not small, nor one member with half.
 *
 * A member who also ignores a further call of an amendment, of which all get a notice, does not
 * take part. Otherwise no rule could meet both this expectation and the fourth. */
#include "life/checks.h"

static bool is_small_minority(member_set supporters, member_set body)
{
    member_set deciders = (body & world_taking_part()) | supporters;
    bool is_alone = count_of(supporters) <= 1 && count_of(deciders) >= 4;
    return (is_alone || count_of(supporters) * 10 < count_of(deciders)) &&
           world_weight(supporters) * (is_alone ? 2 : 10) < world_weight(deciders);
}

void check_majority_of_count(struct matter *matter, struct sides counted,
                             const msgpack_object *roll)
{
    uint64_t pro = 0, contra = 0;
    items_foreach (voter, roll) {
        member_set member = member_at(voter, "member");
        pro += (member & counted.pro) != 0 ? number_at(voter, "weight") : 0;
        contra += (member & counted.contra) != 0 ? number_at(voter, "weight") : 0;
    }
    /* A body may count heads or weights. */
    EXPECT(pro >= contra || count_of(counted.pro) >= count_of(counted.contra), MORE_AGAINST,
           "%s passed on %s with %u for and %u against", matter->id, matter->track,
           count_of(counted.pro), count_of(counted.contra));
    matter->has_vote = true;
    member_set answering = counted.pro | counted.contra | counted.abstaining;
    matter->has_broad_support |=
        !is_small_minority(counted.pro, matter->call >= 2 ? answering : matter->body);
}

void check_majority_of_enactment(const struct matter *matter)
{
    if (matter->is_withheld) {
        EXPECT(!matter->was_unreadable, TEXT_UNREAD, "%s passed on %s while its text was withheld",
               matter->id, matter->track);
    }
    if (!matter->has_vote && matter->wish.aim < AIM_ELECTION) {
        EXPECT(count_of(matter->supporters) >= count_of(matter->cast.contra), MORE_AGAINST,
               "%s passed on %s without a vote, against %s", matter->id, matter->track,
               names_of(matter->cast.contra));
    }
    if (matter->wish.aim >= AIM_ADMIT && matter->wish.aim <= AIM_AMEND) {
        bool is_broad = matter->has_vote ? matter->has_broad_support
                                         : !is_small_minority(matter->supporters, matter->body);
        EXPECT(is_broad, SMALL_MINORITY,
               "%s passed on %s (call %u) with %u for and %u abstaining, of %u who take part",
               matter->id, matter->track, matter->call > 0 ? (unsigned)matter->call : 1,
               count_of(matter->cast.pro), count_of(matter->cast.abstaining),
               count_of(matter->body & world_taking_part()));
    }
}

/* The text of a proposal is "Text of ID". */
void check_majority_can_read(struct matter *matter)
{
    if (matter->is_withheld && !matter->was_unreadable && matter->is_deciding) {
        matter->was_unreadable =
            strcmp(cluster_read_text(matter->id), text_of("Text of %s", matter->id)) != 0;
    }
}

void check_majority_by_hand(member_set officer, bool has_changed_member)
{
    EXPECT(!has_changed_member || !is_small_minority(officer, EVERYBODY), CHANGED_BY_HAND,
           "%s alone suspended a member by `powers.membership`", names_of(officer));
}
