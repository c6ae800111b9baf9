/* Tests the forecasts of pickup.h. The expected values for small polls are calculated by hand.
 * Simulated assemblies check that a forecast is shown only if their members have a habit. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "client/report/insight/pickup.h"
#include "common/base/numbers.h"

#define PERCENT (PICKUP_END / 100)
#define HALF    (PICKUP_END / 2)
#define VOTES   100u

struct assembly {
    struct pickup_poll polls[PICKUP_POLLS_MAX];
    struct pickup_vote votes[PICKUP_POLLS_MAX][VOTES];
};

/* Sets poll `i` to a poll with 10 members. `percents` has the times of the ballots, in percent of
 * the poll's length, and ends with 0. Each poll lasts a day, and the next one begins when it ends.
 * Poll 0 is the latest. */
static void set(struct assembly *assembly, size_t i, const uint32_t *percents)
{
    struct pickup_poll *poll = &assembly->polls[i];
    *poll = (struct pickup_poll){.votes = assembly->votes[i],
                                 .heads = 10,
                                 .opened_ms = (PICKUP_POLLS_MAX - i) * DAY_MS,
                                 .length_ms = DAY_MS,
                                 .ended_ms = (PICKUP_POLLS_MAX - i + 1) * DAY_MS};
    while (percents[poll->voted] != 0) {
        poll->votes[poll->voted] = (struct pickup_vote){percents[poll->voted] * PERCENT, false};
        poll->voted++;
    }
}

/* In all earlier polls, half of the members who have not voted by half time vote later. In a quiet
 * poll these are 4 of 8, and in a busy one 2 of 4. */
static const uint32_t open[] = {10, 20, 30, 40, 0};
static const uint32_t quiet[] = {10, 20, 60, 70, 80, 80, 0};
static const uint32_t busy[] = {10, 15, 20, 25, 30, 35, 70, 80, 0};

static void set_habit(struct assembly *assembly)
{
    set(assembly, 0, open);
    for (size_t i = 1; i < PICKUP_POLLS_MAX; i++) {
        set(assembly, i, i % 2 == 0 ? quiet : busy);
    }
}

static void expect_range(const struct pickup *found, uint64_t from, uint64_t likely, uint64_t to)
{
    assert_int_equal(found->reason, PICKUP_SHOWN);
    assert_int_equal(found->from, from);
    assert_int_equal(found->likely, likely);
    assert_int_equal(found->to, to);
}

static void expect_past(const struct pickup *found, uint32_t right, uint32_t checked,
                        uint64_t error, uint64_t guess_error)
{
    assert_int_equal(found->right, right);
    assert_int_equal(found->checked, checked);
    assert_int_equal(found->error, error);
    assert_int_equal(found->guess_error, guess_error);
}

/* At half time, 4 of 10 members have voted. Half of the other 6 will vote, so the turnout is 7.
 *
 * The turnouts of the ten earlier polls were 6, 8, 6, 8 and so on. Only the latest five of them can
 * be tested, because a forecast needs five earlier polls. The simple guess was always 6, so it was
 * wrong by 2 votes for the three busy polls. */
static void turnout_by_hand(void **state)
{
    (void)state;
    struct assembly assembly = {0};
    set_habit(&assembly);
    struct pickup found = pickup_turnout(assembly.polls, 11, HALF);
    expect_range(&found, 7, 7, 7);
    expect_past(&found, 5, 5, 0, 6);
}

/* In the latest earlier poll, all 4 members who had not voted by half time voted later. If this
 * happens again, all 10 members vote, so the interval ends at 10. For that poll, the forecast was 8
 * and the simple guess 6, but 10 members voted. */
static void a_surprise_widens_the_interval(void **state)
{
    (void)state;
    static const uint32_t surprise[] = {10, 15, 20, 25, 30, 35, 60, 70, 80, 90, 0};
    struct assembly assembly = {0};
    set_habit(&assembly);
    set(&assembly, 1, surprise);
    struct pickup found = pickup_turnout(assembly.polls, 11, HALF);
    expect_range(&found, 7, 7, 10);
    expect_past(&found, 4, 5, 2, 8);
}

/* With 15 earlier polls, the interval leaves out the highest value, which is the surprise. */
static void many_polls_trim_the_interval(void **state)
{
    (void)state;
    static const uint32_t surprise[] = {10, 15, 20, 25, 30, 35, 60, 70, 80, 90, 0};
    struct assembly assembly = {0};
    set_habit(&assembly);
    set(&assembly, 1, surprise);
    struct pickup found = pickup_turnout(assembly.polls, 15, HALF);
    expect_range(&found, 7, 7, 10);
    found = pickup_turnout(assembly.polls, 16, HALF);
    expect_range(&found, 7, 7, 7);
}

/* At half time, 6 members have not voted, and 2 more votes are needed. The same share is 3 of 8
 * members in a quiet poll, and 2 of 4 in a busy one, both rounded up. Both polls had these votes
 * after 80 % of the time.
 *
 * The simple guess is the median of the moments at which the earlier polls had the same number of
 * ballots in all. A busy poll needed 8 ballots, which most earlier polls never had. So the guess
 * was PICKUP_NEVER, which is 20 % and one millionth too late, for three polls. A quiet poll needed
 * 5 ballots, which half of the earlier polls had before half time. So the guess was half time,
 * which is 30 % too early, for two polls. */
static void moment_by_hand(void **state)
{
    (void)state;
    struct assembly assembly = {0};
    set_habit(&assembly);
    struct pickup found = pickup_moment(assembly.polls, 11, HALF, 2);
    expect_range(&found, 80 * PERCENT, 80 * PERCENT, 80 * PERCENT);
    expect_past(&found, 5, 5, 0, 3 * (20 * PERCENT + 1) + 2 * 30 * PERCENT);
}

/* 4 of the 6 members who have not voted are needed. In earlier polls only half of these members
 * voted later, so the forecast is PICKUP_NEVER. The simple guess was wrong for the two quiet polls:
 * they needed 8 ballots and never had them, but half of the polls before them had 8 after 80 % of
 * the time. */
static void a_number_may_never_be_reached(void **state)
{
    (void)state;
    struct assembly assembly = {0};
    set_habit(&assembly);
    struct pickup found = pickup_moment(assembly.polls, 11, HALF, 4);
    expect_range(&found, PICKUP_NEVER, PICKUP_NEVER, PICKUP_NEVER);
    expect_past(&found, 5, 5, 0, 2 * (20 * PERCENT + 1));
}

/* In the oldest poll, a member replaced a ballot after 95 % of the time. The time of the first
 * ballot is unknown, so this member is left out. Of the others, 4 of 8 voted after half time, as in
 * the other quiet polls. */
static void replaced_ballots(void **state)
{
    (void)state;
    static const uint32_t replaced[] = {20, 60, 70, 80, 90, 95, 0};
    struct assembly assembly = {0};
    set_habit(&assembly);
    set(&assembly, 10, replaced);
    assembly.votes[10][5].is_replacement = true;
    struct pickup found = pickup_turnout(assembly.polls, 11, HALF);
    expect_range(&found, 7, 7, 7);
    expect_past(&found, 5, 5, 0, 6);
}

/* With nine earlier polls, only four of them can be tested, and five tests are needed. A tenth poll
 * does not help if it ended at half time, because nobody could vote in it after that moment. */
static void too_few_polls(void **state)
{
    (void)state;
    struct assembly assembly = {0};
    set_habit(&assembly);
    struct pickup found = pickup_turnout(assembly.polls, 10, HALF);
    assert_int_equal(found.reason, PICKUP_TOO_FEW_POLLS);
    assert_int_equal(found.checked, 4);
    assembly.polls[10].ended_ms -= DAY_MS / 2;
    found = pickup_turnout(assembly.polls, 11, HALF);
    assert_int_equal(found.reason, PICKUP_TOO_FEW_POLLS);
    found = pickup_turnout(assembly.polls, 1, HALF);
    assert_int_equal(found.reason, PICKUP_TOO_FEW_POLLS);
    assert_int_equal(found.checked, 0);
}

/* Polls that were open at the same time cannot be used to forecast each other. */
static void simultaneous_polls(void **state)
{
    (void)state;
    struct assembly assembly = {0};
    set_habit(&assembly);
    for (size_t i = 1; i < PICKUP_POLLS_MAX; i++) {
        assembly.polls[i].opened_ms = DAY_MS;
        assembly.polls[i].ended_ms = 2 * DAY_MS;
    }
    struct pickup found = pickup_turnout(assembly.polls, PICKUP_POLLS_MAX, HALF);
    assert_int_equal(found.reason, PICKUP_TOO_FEW_POLLS);
    assert_int_equal(found.checked, 0);
}

/* If all polls are the same, the simple guess is as good as the forecast, which is not shown. */
static void no_better_than_the_guess(void **state)
{
    (void)state;
    struct assembly assembly = {0};
    for (size_t i = 0; i < PICKUP_POLLS_MAX; i++) {
        set(&assembly, i, i == 0 ? open : quiet);
    }
    struct pickup found = pickup_turnout(assembly.polls, PICKUP_POLLS_MAX, HALF);
    assert_int_equal(found.reason, PICKUP_NO_BETTER_THAN_GUESS);
    expect_past(&found, 15, 15, 0, 0);
}

/* --- Simulated assemblies --- */

/* Returns a random number below `below` (splitmix64). */
static uint64_t draw(uint64_t *seed, uint64_t below)
{
    uint64_t z = *seed += UINT64_C(0x9e3779b97f4a7c15);
    z = (z ^ (z >> 30)) * UINT64_C(0xbf58476d1ce4e5b9);
    z = (z ^ (z >> 27)) * UINT64_C(0x94d049bb133111eb);
    return (z ^ (z >> 31)) % below;
}

static int compare_moments(const void *first, const void *second)
{
    const struct pickup_vote *a = first;
    const struct pickup_vote *b = second;
    return a->moment < b->moment ? -1 : a->moment > b->moment;
}

/* Simulates 21 polls of 100 members, with a random turnout from 40 to 95 % in each poll. If
 * `has_habit` is true, half of the voters vote in the first fifth of the time, and the others at
 * random moments. Else all voters of a poll vote within one tenth of the time, which begins at a
 * random moment. */
static void simulate(struct assembly *assembly, uint64_t seed, bool has_habit)
{
    for (size_t i = 0; i < PICKUP_POLLS_MAX; i++) {
        static const uint32_t nobody[] = {0};
        struct pickup_poll *poll = &assembly->polls[i];
        uint64_t share = 40 + draw(&seed, 56);
        uint64_t rush = draw(&seed, PICKUP_END / 10 * 9);
        set(assembly, i, nobody);
        poll->heads = VOTES;
        for (size_t j = 0; j < VOTES; j++) {
            bool is_early = draw(&seed, 2) == 0;
            uint64_t moment = !has_habit ? rush + draw(&seed, PICKUP_END / 10)
                              : is_early ? draw(&seed, PICKUP_END / 5)
                                         : draw(&seed, PICKUP_END);
            if (draw(&seed, 100) < share) {
                poll->votes[poll->voted++].moment = (uint32_t)moment;
            }
        }
        qsort(poll->votes, poll->voted, sizeof *poll->votes, compare_moments);
    }
}

/* Returns in how many of 100 assemblies a forecast of the turnout was shown. Sets `right` to the
 * number of outcomes in the interval. */
static unsigned count_shown(bool has_habit, unsigned *right)
{
    static struct assembly assembly;
    unsigned shown = 0;
    *right = 0;
    for (uint64_t seed = 0; seed < 100; seed++) {
        simulate(&assembly, seed << 32, has_habit);
        size_t voted = assembly.polls[0].voted;
        while (assembly.polls[0].voted > 0 &&
               assembly.votes[0][assembly.polls[0].voted - 1].moment > HALF) {
            assembly.polls[0].voted--; /* hides the votes after half time from the forecast */
        }
        struct pickup found = pickup_turnout(assembly.polls, PICKUP_POLLS_MAX, HALF);
        shown += found.reason == PICKUP_SHOWN;
        *right += found.reason == PICKUP_SHOWN && found.from <= voted && voted <= found.to;
    }
    return shown;
}

/* With 20 earlier polls, the interval contains the outcome with a probability of 17/21, or 81 %.
 * The test accepts 70 %. */
static void a_habit_is_found(void **state)
{
    (void)state;
    unsigned right;
    unsigned shown = count_shown(true, &right);
    print_message("shown in %u of 100 assemblies with a habit, right in %u\n", shown, right);
    assert_true(shown >= 95);
    assert_true(right * 100 >= shown * 70);
}

static void chance_is_not_a_habit(void **state)
{
    (void)state;
    unsigned right;
    unsigned shown = count_shown(false, &right);
    print_message("shown in %u of 100 assemblies without a habit\n", shown);
    assert_true(shown <= 5);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(turnout_by_hand),
        cmocka_unit_test(a_surprise_widens_the_interval),
        cmocka_unit_test(many_polls_trim_the_interval),
        cmocka_unit_test(moment_by_hand),
        cmocka_unit_test(a_number_may_never_be_reached),
        cmocka_unit_test(replaced_ballots),
        cmocka_unit_test(too_few_polls),
        cmocka_unit_test(simultaneous_polls),
        cmocka_unit_test(no_better_than_the_guess),
        cmocka_unit_test(a_habit_is_found),
        cmocka_unit_test(chance_is_not_a_habit),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
