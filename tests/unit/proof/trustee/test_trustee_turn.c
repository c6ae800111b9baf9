/* A trustee's decisions (src/proof/trustee/turn.h), on the state of a real state machine. */
#include <sodium.h>

#include "proof/trustee/turn.h"
#include "unit/support/hidden_scene.h"

#define SEALED       "'hidden':'sealed'"
#define SECRET       "'hidden':'secret'"
#define TURNS_MAX    200u
#define PAGE_BALLOTS 7u

struct player {
    const char *id;
    uint8_t secret[PEDERSEN_SEED_BYTES];
    struct trustee_notes notes;
    struct trustee_counting counting;
    struct trustee_task task;
    uint64_t behind_ms; /* how far its clock is behind log time */
    bool has_not_asked; /* it has not asked the nodes for a fork */
    bool holds_back;    /* it makes its command, but is killed before it sends it */
    const char *kind;   /* of its last command */
    char liar[LIMIT_ID_BYTES + 1];
};

static struct player players[3];
static struct player *const first = &players[0];

static int set_up(void **state)
{
    static const char *const ids[] = {"tr1", "tr2", "tr3"};
    for (uint8_t i = 0; i < 3; i++) {
        players[i] = (struct player){.id = ids[i], .secret = {1, i}};
    }
    return scene_set_up(state);
}

static int tear_down(void **state)
{
    for (unsigned i = 0; i < 3; i++) {
        trustee_counting_close(&players[i].counting);
    }
    return scene_tear_down(state);
}

/* Begins another log, as after a fork. Only the first trustee keeps its notes. */
static void fork_log(void **state)
{
    struct trustee_notes notes = first->notes;
    assert_int_equal(tear_down(state), 0);
    assert_int_equal(set_up(state), 0);
    first->notes = notes;
}

static enum conclave_code query(void *context, const char *method, struct slice params,
                                struct buffer *answer)
{
    /* Lower the page size of poll.box, so that a few ballots fill several pages. The page size is
     * the last byte of the parameters. */
    uint8_t small[128];
    if (strcmp(method, "poll.box") == 0) {
        assert_in_range(params.size, 1, sizeof small);
        assert_int_equal(params.data[params.size - 1], 100);
        memcpy(small, params.data, params.size);
        small[params.size - 1] = PAGE_BALLOTS;
        params = slice_of(small, params.size);
    }
    return machine_ask_packed(context, slice_of_text(method), params, answer);
}

static enum conclave_code keep_task(void *context, const struct trustee_task *task)
{
    ((struct player *)context)->task = *task;
    return CONCLAVE_OK;
}

/* Takes turns until the trustee is no longer busy. A command must be accepted. */
static enum trustee_outcome play(struct player *player)
{
    const struct trustee_state state = {&scene, query};
    uint8_t random[PEDERSEN_SEED_BYTES];
    struct buffer body;
    struct trustee_turn turn = {.state = &state,
                                .trustee = player->id,
                                .secret = player->secret,
                                .random = random,
                                .task = &player->task,
                                .now_ms = machine_now(&scene) - player->behind_ms,
                                .nodes_agree = !player->has_not_asked,
                                .threads = 2,
                                .notes = &player->notes,
                                .counting = &player->counting,
                                .body = &body};
    buffer_init(&body, LIMIT_COMMAND_BYTES);
    player->task.due = TRUSTEE_DUE_NOTHING;
    assert_int_equal(trustee_tasks(&state, player->id, keep_task, player), CONCLAVE_OK);
    do {
        randombytes_buf(random, sizeof random);
        assert_int_equal(trustee_take_turn(&turn), CONCLAVE_OK);
        if (turn.liar[0] != '\0') {
            memcpy(player->liar, turn.liar, sizeof player->liar);
        }
    } while (turn.outcome == TRUSTEE_BUSY);
    assert_int_equal(body.size > 0, turn.outcome == TRUSTEE_SENDS);
    player->kind = turn.kind;
    if (turn.outcome == TRUSTEE_SENDS && !player->holds_back) {
        machine_play_add(&scene, player->id, turn.kind, buffer_slice(&body));
        machine_apply_batch(&scene, NULL);
        assert_string_equal(
            json_string_value(json_object_get(json_array_get(scene.replies, 0), "code")), "ok");
    }
    buffer_close(&body);
    return turn.outcome;
}

static void sends(struct player *player, const char *kind)
{
    assert_int_equal(play(player), TRUSTEE_SENDS);
    assert_string_equal(player->kind, kind);
}

static void all_send(const char *kind)
{
    for (unsigned i = 0; i < 3; i++) {
        sends(&players[i], kind);
    }
}

/* Lets the leader and the first `count` trustees work until nothing is left to do. */
static void play_on(unsigned count)
{
    bool moved = true;
    for (unsigned turn = 0; moved; turn++) {
        assert_true(turn < TURNS_MAX);
        moved = machine_play_lead(&scene);
        for (unsigned i = 0; i < count; i++) {
            moved = play(&players[i]) == TRUSTEE_SENDS || moved;
        }
    }
}

static void hold_poll(const char *fields, const char *cy)
{
    scene_open(fields, SCENE_YESNO);
    play_on(3);
    scene_vote("ada", SCENE_YES);
    scene_vote("bob", SCENE_NO);
    scene_vote("cy", cy);
}

static void reach_deadline(void)
{
    scene.time_ms += HOUR_MS + 1;
    assert_true(machine_play_lead(&scene));
}

static void two_of_three_open_a_poll(void **state)
{
    static const char *const modes[] = {SEALED, SECRET};
    for (unsigned i = 0; i < 2; i++) {
        hold_poll(modes[i], SCENE_YES);
        assert_int_equal(play(first), TRUSTEE_WAITS);
        reach_deadline();
        play_on(2);
        scene_expect_decision("q", "{'outcome':'passed','tally.yes':[2,2],'tally.no':[1,1]}");
        first->notes = (struct trustee_notes){.attempt = 0};
        fork_log(state);
    }
}

static void nothing_is_released_before_its_own_clock_and_the_nodes_agree(void **state)
{
    static const char *const modes[] = {SEALED, SECRET};
    static const char *const kinds[] = {"trustee.share", "trustee.part"};
    for (unsigned i = 0; i < 2; i++) {
        hold_poll(modes[i], SCENE_YES);
        reach_deadline();
        first->behind_ms = 1000;
        assert_int_equal(play(first), TRUSTEE_TOO_EARLY);
        first->behind_ms = 0;
        first->has_not_asked = true;
        assert_int_equal(play(first), TRUSTEE_ASKS_NODES);
        first->has_not_asked = false;
        sends(first, kinds[i]);
        first->notes = (struct trustee_notes){.attempt = 0};
        fork_log(state);
    }
}

static void a_chairs_close_needs_no_clock(void **state)
{
    (void)state;
    hold_poll(SEALED, SCENE_YES);
    machine_ok(&scene, "chair", "poll.close", "{'id':'p'}");
    sends(first, "trustee.share");
}

static void each_step_can_be_repeated_after_a_crash(void **state)
{
    (void)state;
    static const char *const kinds[] = {"trustee.join", "trustee.deal", "trustee.confirm"};
    scene_open(SECRET, SCENE_YESNO);
    for (unsigned i = 0; i < 3; i++) {
        first->holds_back = true;
        sends(first, kinds[i]);
        struct trustee_notes synced = first->notes;
        first->holds_back = false;
        all_send(kinds[i]);
        assert_memory_equal(&first->notes, &synced, sizeof synced);
    }
    scene_expect_poll("{'hidden.phase':'open','hidden.attempt':1}");
}

static void it_never_deals_twice_from_one_seed(void **state)
{
    scene_open(SEALED, SCENE_YESNO);
    all_send("trustee.join");
    sends(first, "trustee.deal");
    fork_log(state);
    scene_open(SEALED, SCENE_YESNO);
    all_send("trustee.join"); /* the others with new seeds */
    assert_int_equal(play(first), TRUSTEE_REFUSES);
}

static void it_does_not_deal_without_its_notes(void **state)
{
    (void)state;
    scene_open(SEALED, SCENE_YESNO);
    all_send("trustee.join");
    first->notes = (struct trustee_notes){.attempt = 0};
    assert_int_equal(play(first), TRUSTEE_HAS_NO_SEED);
}

static void it_complains_of_a_false_box_unless_it_has_judged_other_deals(void **state)
{
    (void)state;
    scene_open(SECRET, SCENE_YESNO);
    sends(first, "trustee.join");
    sends(&players[1], "trustee.join");
    assert_string_equal(machine_play_step(&scene, "p", "tr3", HIDDEN_HONEST), "");
    sends(first, "trustee.deal");
    sends(&players[1], "trustee.deal");
    assert_string_equal(machine_play_step(&scene, "p", "tr3", HIDDEN_LIE_BOX), "");
    struct player *cheated = NULL;
    for (unsigned i = 0; i < 2; i++) {
        players[i].holds_back = true;
        assert_int_equal(play(&players[i]), TRUSTEE_SENDS);
        cheated = strcmp(players[i].kind, "trustee.complain") == 0 ? &players[i] : cheated;
        players[i].holds_back = false;
    }
    assert_non_null(cheated);
    cheated->notes.deals[0] ^= 1; /* as if it had confirmed in another log */
    assert_int_equal(play(cheated), TRUSTEE_REFUSES);
    cheated->notes.deals[0] ^= 1;
    struct trustee_notes published = cheated->notes;
    sends(cheated, "trustee.complain");
    play_on(2);
    scene_expect_poll("{'hidden.phase':'open','hidden.attempt':2,'hidden.may_lose':0}");
    assert_memory_not_equal(cheated->notes.random, published.random, sizeof published.random);
}

static void it_never_counts_two_boxes(void **state)
{
    hold_poll(SECRET, SCENE_YES);
    reach_deadline();
    sends(first, "trustee.part");
    struct trustee_notes before = first->notes;
    first->notes = (struct trustee_notes){.attempt = 0};
    fork_log(state);
    hold_poll(SECRET, SCENE_NO);
    memcpy(first->notes.box, before.box, sizeof before.box);
    reach_deadline();
    assert_int_equal(play(first), TRUSTEE_REFUSES);
}

static void the_secret_alone_opens_a_sealed_poll_but_no_secret_one(void **state)
{
    hold_poll(SEALED, SCENE_YES);
    reach_deadline();
    first->notes = (struct trustee_notes){.attempt = 0};
    first->secret[0] ^= 1;
    assert_int_equal(play(first), TRUSTEE_HAS_NO_SEED);
    first->secret[0] ^= 1;
    sends(first, "trustee.share");
    fork_log(state);
    hold_poll(SECRET, SCENE_YES);
    reach_deadline();
    first->notes = (struct trustee_notes){.attempt = 0};
    assert_int_equal(play(first), TRUSTEE_HAS_NO_SEED);
}

static void a_false_shuffle_is_named_and_passed_over(void **state)
{
    (void)state;
    scene_open(SECRET, "{'id':'q','title':'Q','policy':'ranked'," SCENE_ABC "}");
    for (unsigned stage = 0; stage < 3; stage++) {
        assert_int_equal(play(first), TRUSTEE_SENDS);
        assert_int_equal(play(&players[1]), TRUSTEE_SENDS);
        assert_string_equal(machine_play_step(&scene, "p", "tr3", HIDDEN_HONEST), "");
    }
    scene_vote("ada", "[{'q':'q','a':['b','a']}]");
    scene_vote("bob", "[{'q':'q','a':['b','c']}]");
    scene_vote("cy", "[{'q':'q','a':['a','b']}]");
    reach_deadline();
    assert_string_equal(machine_play_step(&scene, "p", "tr3", HIDDEN_LIE_GARBLED), "");
    play_on(2);
    assert_string_equal(first->liar, "tr3");
    scene_expect_decision("q", "{'outcome':'passed','tally.result.winners':['b']}");
}

static void ballots_are_checked_once_and_before_the_close(void **state)
{
    (void)state;
    hold_poll(SECRET, SCENE_YES);
    assert_string_equal(scene_cast("dee", 1, HIDDEN_FLAW_GARBLED, SCENE_YES), "");
    const struct trustee_notes before = first->notes;
    for (unsigned pass = 0; pass < 2; pass++) {
        assert_int_equal(play(first), TRUSTEE_WAITS);
        assert_int_equal(first->counting.verdicts.count, 4);
    }
    assert_memory_equal(&first->notes, &before, sizeof before);
    reach_deadline();
    play_on(2); /* the second trustee has checked nothing ahead, and must get the same result */
    assert_int_equal(first->counting.verdicts.count, 4);
    scene_expect_decision("q", "{'tally.yes':[2,2],'tally.no':[1,1],'hidden.void':1}");
}

static void a_verdict_does_not_pass_to_another_ballot(void **state)
{
    (void)state;
    hold_poll(SECRET, SCENE_YES);
    assert_string_equal(scene_cast("dee", 1, HIDDEN_FLAW_GARBLED, SCENE_YES), "");
    play_on(3);
    assert_string_equal(scene_cast("dee", 2, HIDDEN_FLAWLESS, SCENE_NO), "");
    assert_string_equal(scene_cast("cy", 2, HIDDEN_FLAW_GARBLED, SCENE_YES), "");
    assert_string_equal(scene_cast("chair", 1, HIDDEN_FLAW_COPIED, SCENE_YES), "");
    reach_deadline();
    play_on(3);
    assert_int_equal(first->counting.verdicts.count, 7);
    scene_expect_decision("q", "{'tally.yes':[1,1],'tally.no':[2,2],'hidden.void':2}");
}

static void a_box_takes_many_turns_with_ballots_behind_and_ahead(void **state)
{
    (void)state;
    char member[16];
    scene_admit(60);
    scene_open(SECRET, SCENE_YESNO);
    play_on(3);
    for (unsigned half = 0; half < 2; half++) {
        for (unsigned i = half; i < 60; i += 2) {
            (void)snprintf(member, sizeof member, "m%u", i);
            scene_vote(member, i < 40 ? SCENE_YES : SCENE_NO);
        }
        assert_int_equal(play(first), TRUSTEE_WAITS);
        assert_int_equal(first->counting.verdicts.count, 30 * (half + 1));
    }
    reach_deadline();
    play_on(2);
    assert_int_equal(first->counting.verdicts.count, 60);
    scene_expect_decision("q", "{'tally.yes':[40,40],'tally.no':[20,20],'hidden.void':0}");
}

static void a_verdict_holds_only_for_its_election_member_and_bytes(void **state)
{
    (void)state;
    struct trustee_verdicts *verdicts = &first->counting.verdicts;
    const struct secret_election tea = {.fingerprint = "tea"}, coffee = {.fingerprint = "coffee"};
    const struct slice ada = slice_of_text("ada"), words = slice_of_text("words");
    assert_int_equal(trustee_verdicts_add(verdicts, &tea, ada, words, true), CONCLAVE_OK);
    assert_int_equal(trustee_verdicts_add(verdicts, &tea, words, ada, false), CONCLAVE_OK);
    assert_int_equal(trustee_verdicts_find(verdicts, &tea, ada, words), TRUSTEE_VALID);
    assert_int_equal(trustee_verdicts_find(verdicts, &tea, words, ada), TRUSTEE_VOID);
    assert_int_equal(trustee_verdicts_find(verdicts, &coffee, ada, words), TRUSTEE_UNCHECKED);
    assert_int_equal(trustee_verdicts_find(verdicts, &tea, slice_of_text("bob"), words),
                     TRUSTEE_UNCHECKED);
    assert_int_equal(trustee_verdicts_find(verdicts, &tea, ada, slice_of_text("sword")),
                     TRUSTEE_UNCHECKED);
    assert_int_equal(
        trustee_verdicts_find(verdicts, &tea, slice_of_text("ad"), slice_of_text("awords")),
        TRUSTEE_UNCHECKED);
}

#define TEST(name_) cmocka_unit_test_setup_teardown(name_, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(two_of_three_open_a_poll),
        TEST(nothing_is_released_before_its_own_clock_and_the_nodes_agree),
        TEST(a_chairs_close_needs_no_clock),
        TEST(each_step_can_be_repeated_after_a_crash),
        TEST(it_never_deals_twice_from_one_seed),
        TEST(it_does_not_deal_without_its_notes),
        TEST(it_complains_of_a_false_box_unless_it_has_judged_other_deals),
        TEST(it_never_counts_two_boxes),
        TEST(the_secret_alone_opens_a_sealed_poll_but_no_secret_one),
        TEST(a_false_shuffle_is_named_and_passed_over),
        TEST(ballots_are_checked_once_and_before_the_close),
        TEST(a_verdict_does_not_pass_to_another_ballot),
        TEST(a_box_takes_many_turns_with_ballots_behind_and_ahead),
        TEST(a_verdict_holds_only_for_its_election_member_and_bytes),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
