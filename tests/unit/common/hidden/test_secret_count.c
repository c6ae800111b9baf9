/* Counts secret polls with every set of trustees, and with trustees that lie or come late. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <sodium.h>

#include "common/hidden/secret_ballot.h"
#include "common/hidden/secret_count.h"
#include "common/hidden/secret_result.h"
#include "support/keyholders.h"

#define VOTERS 5u

/* Yes or no, a ranking of two, and a score from 1 to 3. */
static const struct secret_choices chosen[VOTERS] = {
    {{0, 1, 0, 0, 1, 1}, {1, 2}}, /* yes, 3 */
    {{0, 0, 3, 0, 0, 0}, {2, 1}}, /* void: three times no */
    {{0, 1, 0, 0, 1, 0}, {0, 1}}, /* yes, 2 */
    {{1, 0, 0, 1, 0, 0}, {0, 0}}, /* abstains */
    {{0, 1, 0, 0, 0, 0}, {9, 9}}, /* yes, 1; encrypts a ranking of three */
};
static const char *const members[VOTERS] = {"ada", "bob", "cy", "dee", "eve"};

static struct keyholders holders;
static struct terms terms;
static struct secret_election election;
static uint8_t ballots[VOTERS][2048];
static struct secret_count *count;
static struct secret_result result;
static uint8_t box_hash[CURVE_WORD_BYTES];

static void vote(uint32_t size, uint32_t need, bool ranked)
{
    keyholders_meet(&holders, size, need, PEDERSEN_DONE);
    keyholders_terms(&holders, &terms);
    keyholders_ask(&terms, "y", (struct terms_question){.method = TERMS_YESNO});
    if (ranked) {
        keyholders_ask(&terms, "r",
                       (struct terms_question){.method = TERMS_STV, .option_count = 2});
    }
    keyholders_ask(&terms, "s", (struct terms_question){.method = TERMS_SCORE, .min = 1, .max = 3});
    secret_election_init(&election, &terms);
    assert_true(election.ballot_bytes <= sizeof ballots[0]);
    for (uint32_t i = 0; i < VOTERS; i++) {
        struct secret_election own = election;
        own.places += i == 4;
        secret_ballot_make(ballots[i], &own, slice_of_text(members[i]), &chosen[i]);
    }
}

static enum conclave_code open_count(const struct pedersen *ceremony)
{
    struct buffer packed;
    buffer_init(&packed, TERMS_BYTES_MAX);
    terms_write(&packed, &terms);
    enum conclave_code code = secret_count_open(&count, buffer_slice(&packed), ceremony);
    buffer_close(&packed);
    return code;
}

static void fill_box(uint32_t voters)
{
    assert_int_equal(open_count(&holders.ceremony), CONCLAVE_OK);
    for (uint32_t i = 0; i < voters; i++) {
        struct slice member = slice_of_text(members[i]);
        struct slice ballot = slice_of(ballots[i], election.ballot_bytes);
        assert_int_equal(secret_count_add_ballot(count, member, ballot,
                                                 secret_ballot_valid(ballot, &election, member)),
                         CONCLAVE_OK);
    }
    assert_int_equal(secret_count_end_ballots(count, box_hash), CONCLAVE_OK);
}

struct made {
    struct secret_step step;
    struct buffer data;
};

static struct made make(uint32_t seat, enum secret_step_kind kind)
{
    struct made made = {.step = secret_count_due(count, seat)};
    assert_int_equal(made.step.kind, kind);
    buffer_init(&made.data, LIMIT_COMMAND_BYTES);
    assert_int_equal(secret_count_make(count, seat, &holders.shares[seat], &made.data),
                     CONCLAVE_OK);
    return made;
}

static void add(struct made made, enum secret_step_verdict expected)
{
    enum secret_step_verdict verdict;
    assert_int_equal(secret_count_add_step(count, made.step, buffer_slice(&made.data), &verdict),
                     CONCLAVE_OK);
    buffer_close(&made.data);
    assert_int_equal(verdict, expected);
}

static void all_send(uint32_t seats, enum secret_step_kind kind)
{
    for (uint32_t seat = LIMIT_TRUSTEES; seat-- > 0;) {
        if ((seats >> seat & 1) != 0) {
            add(make(seat, kind), SECRET_STEP_COUNTS);
        }
    }
}

static void expect_result_and_close(void)
{
    static const uint32_t counts[] = {1, 3, 0, 1, 2, 1};
    assert_int_equal(secret_result_read(&result, &terms, VOTERS, secret_count_result(count)),
                     CONCLAVE_OK);
    assert_memory_equal(result.box_hash, box_hash, sizeof box_hash);
    assert_true(result.decrypted && result.valid == 4 && secret_result_is_void(&result, 1));
    assert_memory_equal(result.counts, counts, sizeof counts);
    const struct slice expected[] = {slice_of("\1\2", 2), slice_of("\0\1", 2), slice_of("\0\0", 2),
                                     slice_of("", 0)};
    assert_int_equal(result.ranking_count, election.places > 0 ? 4 : 0);
    for (uint32_t wanted = 0; wanted < result.ranking_count; wanted++) {
        uint32_t found = 0;
        for (uint32_t i = 0; i < result.ranking_count; i++) {
            found += slice_equal(result.rankings[i], expected[wanted]);
        }
        assert_int_equal(found, 1);
    }
    secret_count_close(count);
}

static void every_majority_gets_the_result_of_a_hand_count(void **state)
{
    (void)state;
    static const uint32_t shapes[][2] = {{2, 2}, {3, 2}, {4, 3}, {5, 3}, {7, 4}};
    for (size_t i = 0; i < sizeof shapes / sizeof shapes[0]; i++) {
        bool ranked = shapes[i][0] < 7; /* to save time */
        vote(shapes[i][0], shapes[i][1], ranked);
        for (uint32_t seats = 0; seats < 1u << shapes[i][0]; seats++) {
            if (__builtin_popcount(seats) != (int)shapes[i][1]) {
                continue;
            }
            fill_box(VOTERS);
            all_send(ranked ? seats : 0, SECRET_STEP_MIX);
            all_send(seats & (seats - 1), SECRET_STEP_PART);
            assert_int_equal(secret_count_result(count).size, 0);
            all_send(seats & (0u - seats), SECRET_STEP_PART);
            all_send(seats, SECRET_STEP_RESULT);
            expect_result_and_close();
        }
    }
}

static struct made spoiled(struct made made)
{
    made.data.data[made.data.size - 32] ^= 1;
    return made;
}

static void a_liar_neither_stops_nor_changes_the_count(void **state)
{
    (void)state;
    vote(3, 2, true);
    fill_box(VOTERS);
    add(spoiled(make(0, SECRET_STEP_MIX)), SECRET_STEP_WRONG);
    assert_int_equal(secret_count_due(count, 0).kind, SECRET_STEP_NONE);
    struct made late = make(2, SECRET_STEP_MIX);
    add(make(1, SECRET_STEP_MIX), SECRET_STEP_COUNTS);
    add(late, SECRET_STEP_LATE);
    assert_int_equal(secret_count_due(count, 1).kind, SECRET_STEP_NONE);
    struct made second = make(2, SECRET_STEP_MIX);
    second.step.seat = 1; /* one seat would know the whole permutation */
    add(second, SECRET_STEP_WRONG);
    add(make(2, SECRET_STEP_MIX), SECRET_STEP_COUNTS);
    add(spoiled(make(0, SECRET_STEP_PART)), SECRET_STEP_WRONG);
    struct made again = make(1, SECRET_STEP_PART);
    add(make(1, SECRET_STEP_PART), SECRET_STEP_COUNTS);
    add(again, SECRET_STEP_WRONG);
    add(make(2, SECRET_STEP_PART), SECRET_STEP_COUNTS);
    add(spoiled(make(0, SECRET_STEP_RESULT)), SECRET_STEP_WRONG);
    all_send(6, SECRET_STEP_RESULT);
    assert_int_equal(secret_count_due(count, 1).kind, SECRET_STEP_NONE);
    expect_result_and_close();
}

static void steps_out_of_order_are_wrong(void **state)
{
    (void)state;
    vote(3, 2, true);
    fill_box(VOTERS);
    static const struct secret_step steps[] = {
        {SECRET_STEP_MIX, 0, 1},  {SECRET_STEP_MIX, 0, UINT32_MAX}, {SECRET_STEP_MIX, 3, 0},
        {SECRET_STEP_PART, 0, 0}, {SECRET_STEP_RESULT, 0, 0},       {SECRET_STEP_NONE, 0, 0}};
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        struct made made = make(1, SECRET_STEP_MIX);
        made.step = steps[i];
        add(made, SECRET_STEP_WRONG);
    }
    all_send(6, SECRET_STEP_MIX);
    all_send(6, SECRET_STEP_PART);
    expect_result_and_close();
}

static void a_part_needs_the_share_of_its_seat_and_may_be_late(void **state)
{
    (void)state;
    vote(3, 2, false);
    fill_box(VOTERS);
    struct made late = make(0, SECRET_STEP_PART);
    assert_int_equal(secret_count_make(count, 0, &holders.shares[1], &late.data),
                     CONCLAVE_BAD_VALUE);
    all_send(6, SECRET_STEP_PART);
    add(late, SECRET_STEP_LATE);
    expect_result_and_close();
}

static void too_few_valid_ballots_are_never_decrypted(void **state)
{
    (void)state;
    vote(3, 2, true);
    fill_box(3);
    all_send(3, SECRET_STEP_RESULT);
    assert_int_equal(secret_result_read(&result, &terms, 3, secret_count_result(count)),
                     CONCLAVE_OK);
    assert_true(!result.decrypted && result.valid == 2 && result.ranking_count == 0);
    secret_count_close(count);

    uint8_t first_hash[sizeof box_hash];
    memcpy(first_hash, box_hash, sizeof box_hash);
    ballots[1][0] ^= 1; /* the hash also covers void ballots */
    fill_box(3);
    assert_memory_not_equal(first_hash, box_hash, sizeof box_hash);
    secret_count_close(count);
}

static void the_ceremony_must_be_that_of_the_terms(void **state)
{
    (void)state;
    vote(3, 2, false);
    struct pedersen ceremony = holders.ceremony;
    ceremony.seats[2].next = PEDERSEN_CONFIRM;
    assert_int_equal(open_count(&ceremony), CONCLAVE_BAD_VALUE);
    terms.key = curve_base(scalar_of(42));
    assert_int_equal(open_count(&holders.ceremony), CONCLAVE_BAD_VALUE);
    assert_null(count);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_majority_gets_the_result_of_a_hand_count),
        cmocka_unit_test(a_liar_neither_stops_nor_changes_the_count),
        cmocka_unit_test(steps_out_of_order_are_wrong),
        cmocka_unit_test(a_part_needs_the_share_of_its_seat_and_may_be_late),
        cmocka_unit_test(too_few_valid_ballots_are_never_decrypted),
        cmocka_unit_test(the_ceremony_must_be_that_of_the_terms),
    };
    return sodium_init() >= 0 ? cmocka_run_group_tests(tests, NULL, NULL) : 1;
}
