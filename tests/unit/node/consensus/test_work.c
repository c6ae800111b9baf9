/* Tests the estimated work of commands. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <conclave/limits.h>

#include "node/consensus/propose/work.h"
#include "support/actors.h"

/* To freeze a roll of 10,000 members takes 3 to 5 ms. These commands can begin the vote of a track,
 * and each of them needs a new roll if members change in between. A thousand of them in one entry
 * took 4 seconds, during which no node answered. */
static void commands_that_begin_a_vote_are_long(void **state)
{
    static const char *const kinds[] = {"proposal.submit",   "proposal.revise", "proposal.review",
                                        "proposal.transfer", "proposal.move",   "task.update",
                                        "comment.resolve"};
    const struct machine_times times = {.members = 10000};
    (void)state;
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        enum work_kind kind = work_kind(slice_of_text(kinds[i]));
        assert_in_range(work_us(kind, 300, &times), 3000, 6000);
        /* A long text opens no more polls. */
        assert_int_equal(work_us(kind, LIMIT_COMMAND_BYTES, &times), work_us(kind, 300, &times));
    }
    assert_in_range(work_us(work_kind(slice_of_text("ballot.cast")), 300, &times), 1, 20);
}

/* It takes 13 to 17 ms to check an amendment of 44 KB with 256 groups, policies and tracks. Any
 * member can submit such amendments without limit, because refused ones count for nothing. */
static void large_amendments_are_long(void **state)
{
    const struct machine_times times = {.members = 10, .has_constitution = true};
    (void)state;
    assert_in_range(work_us(work_kind(slice_of_text("proposal.submit")), 44000, &times), 17000,
                    30000);
    assert_in_range(work_us(work_kind(slice_of_text("proposal.revise")), 44000, &times), 17000,
                    30000);
}

/* A revision of the title checks the proposal's effects again. For 1,000 members that takes 20 ms.
 */
static void small_commands_can_check_large_effects(void **state)
{
    static const char *const kinds[] = {"proposal.revise", "proposal.review", "proposal.repeat"};
    const struct machine_times times = {.members = 10, .has_constitution = true};
    (void)state;
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        assert_int_equal(
            LIMIT_ENTRY_WORK_US / work_us(work_kind(slice_of_text(kinds[i])), 150, &times), 2);
    }
}

/* With 1,000 coming meetings, it takes 95 us to call another one. If calls were estimated like
 * ballots, an entry with 1,000 calls could take ten times as long as allowed. */
static void calls_of_meetings_are_longer_than_ballots(void **state)
{
    const struct machine_times times = {.members = 10};
    (void)state;
    assert_in_range(work_us(work_kind(slice_of_text("meeting.call")), 300, &times), 90, 200);
}

/* With 99 other delegations, it takes 100 to 200 us to add one. */
static void delegations_are_longer_than_ballots(void **state)
{
    const struct machine_times times = {.members = 10};
    (void)state;
    assert_in_range(work_us(work_kind(slice_of_text("delegation.set")), 300, &times), 90, 300);
}

/* A pause is noted in each open poll, like a removal. A new affiliation reads all groups. */
static void pauses_and_affiliations_are_longer_than_ballots(void **state)
{
    const struct machine_times times = {.members = 10, .open_polls = 1000};
    (void)state;
    assert_in_range(work_us(work_kind(slice_of_text("group.pause")), 150, &times), 4000, 8000);
    assert_in_range(work_us(work_kind(slice_of_text("group.return")), 150, &times), 4000, 8000);
    assert_in_range(work_us(work_kind(slice_of_text("member.affiliate")), 150, &times), 90, 300);
}

/* With 100,000 voters of whom half delegate, it takes 60 to 70 ms to close a poll. Fifty of them in
 * one entry would take 3 seconds. */
static void closings_that_may_read_all_ballots_are_long(void **state)
{
    const struct machine_times few = {.members = 10};
    const struct machine_times many = {.members = 100000};
    const struct machine_times more = {.members = 1000000}; /* such a roll is never read */
    enum work_kind kind = work_kind(slice_of_text("poll.close"));
    (void)state;
    assert_in_range(work_us(kind, 300, &few), 100, 1000);
    assert_in_range(work_us(kind, 300, &many), 40000, 80000);
    assert_int_equal(work_us(kind, 300, &more), work_us(kind, 300, &many));
    assert_in_range(work_closes_most(&few), 20, WORK_CLOSES_MAX);
    assert_int_equal(work_closes_most(&many), 1);
}

/* A vote of 16 groups with 1,000 holders each updates 16,000 counts of missed votes. */
static void closings_that_may_count_missed_votes_are_long(void **state)
{
    const struct machine_times few = {.members = 10, .has_constitution = true};
    const struct machine_times many = {.members = 1000, .has_constitution = true};
    const struct machine_times most = {.members = 100000, .has_constitution = true};
    (void)state;
    assert_in_range(work_closes_most(&few), 20, WORK_CLOSES_MAX);
    assert_int_equal(work_closes_most(&many), 1);
    assert_true(work_us(work_kind(slice_of_text("trustee.result")), 300, &many) >
                LIMIT_ENTRY_WORK_US);
    assert_in_range(work_close_us(&most), 120000, 200000); /* with delegations and conditions */
}

static uint32_t removal_us(const char *packed_body, const struct machine_times *times)
{
    static const uint8_t cluster[16] = {0};
    struct actor actor;
    struct buffer command;
    actor_init(&actor, "ann");
    buffer_init(&command, LIMIT_FRAME_BYTES);
    actor_command(&actor, &command, cluster, 1, "group.remove", slice_of_text(packed_body));
    uint32_t us = work_us(work_of(slice_of_text("group.remove"), buffer_slice(&command)),
                          command.size, times);
    buffer_close(&command);
    return us;
}

/* The command is as short as a resignation, but changes up to 1,000 members. */
static void emptying_a_group_is_long(void **state)
{
    static const char all[] = "\x82\xa5group\xa1g\xa3"
                              "all\xc3";
    static const char one[] = "\x82\xa5group\xa1g\xa7members\x91\xa3"
                              "ann";
    const struct machine_times few = {.members = 10};
    const struct machine_times many = {.members = 1000000, .open_polls = LIMIT_OPEN_POLLS};
    (void)state;
    assert_in_range(removal_us(all, &few), 100, 1000);
    assert_true(removal_us(all, &(struct machine_times){.members = 1000}) > LIMIT_ENTRY_WORK_US);
    assert_int_equal(removal_us(all, &many), LIMIT_NAMED_MEMBERS * removal_us(one, &many));
}

/* Each can verify 16 signatures, which take at least 44 microseconds each. */
static void searching_the_signing_key_is_not_small(void **state)
{
    (void)state;
    static const char *const kinds[] = {"member.add-key", "member.rotate-key", "member.subscribe"};
    const struct machine_times times = {.members = 100};
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
        assert_in_range(work_us(work_kind(slice_of_text(kinds[i])), 150, &times), 704, 2000);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(searching_the_signing_key_is_not_small),
        cmocka_unit_test(commands_that_begin_a_vote_are_long),
        cmocka_unit_test(large_amendments_are_long),
        cmocka_unit_test(small_commands_can_check_large_effects),
        cmocka_unit_test(emptying_a_group_is_long),
        cmocka_unit_test(calls_of_meetings_are_longer_than_ballots),
        cmocka_unit_test(delegations_are_longer_than_ballots),
        cmocka_unit_test(pauses_and_affiliations_are_longer_than_ballots),
        cmocka_unit_test(closings_that_may_read_all_ballots_are_long),
        cmocka_unit_test(closings_that_may_count_missed_votes_are_long),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
