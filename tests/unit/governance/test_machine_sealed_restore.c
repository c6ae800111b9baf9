/* Tests who may publish the key shares of a sealed poll, with and without a restore. */
#include "unit/support/hidden_scene.h"
#include "unit/support/machine_audit.h"

#define SEALED "'hidden':'sealed'"
#define ZEROS  "'hex:0000000000000000000000000000000000000000000000000000000000000000'"

/* Returns the reason of the refusal, or "" if the share is accepted. */
static const char *send_share_of(const char *trustee, const char *author)
{
    const struct hidden_play play = machine_play(&scene, "p");
    struct hidden_step step;
    struct buffer body;
    buffer_init(&body, LIMIT_COMMAND_BYTES);
    assert_true(hidden_play_hasty(&play, trustee, &body, &step));
    machine_play_add(&scene, author, step.kind, buffer_slice(&body));
    buffer_close(&body);
    machine_apply_batch(&scene, NULL);
    json_t *reason = json_object_get(machine_at(scene.replies, "0"), "reason");
    return reason == nullptr ? "" : json_string_value(reason);
}

/* Opens "p" under these rules, lets the chair vote, and names a further trustee `tr4`. */
static void start_with_further_trustee(unsigned rules)
{
    machine_close(&scene);
    machine_audit_open(&scene, nullptr, rules);
    machine_play_name_trustees(&scene);
    scene_start(SEALED, SCENE_YESNO);
    scene_vote("chair", SCENE_YES);
    machine_ok(&scene, "chair", "trustee.add", "{'id':'tr4','key':'%s'}", machine_real_key("tr4"));
    machine_sign_with(&scene, "tr4", "tr4");
    machine_ok(&scene, "chair", "cluster.set", "{'trustees':['tr1','tr2','tr4']}");
}

static void another_trustee_publishes_shares_from_before_a_restore(void **)
{
    start_with_further_trustee(8);
    scene_restore();
    assert_string_equal(send_share_of("tr1", "tr4"), "opening_early");
    machine_ok(&scene, "chair", "poll.close", "{'id':'p'}");
    scene_refused("opening_no_seat", "tr4", "trustee.share",
                  "{'poll':'p','round':1,'share':" ZEROS "}");
    assert_string_equal(send_share_of("tr3", "tr4"), "");
    assert_string_equal(send_share_of("tr3", "tr4"), "opening_twice");
    assert_string_equal(send_share_of("tr3", "tr3"), "opening_twice");
    assert_string_equal(send_share_of("tr1", "tr2"), "");
    scene_pass(1, "");
    scene_expect_decision("q", "{'tally.yes':[1,1]}");
}

static void without_a_restore_a_share_comes_only_from_its_trustee(void **)
{
    start_with_further_trustee(8);
    machine_ok(&scene, "chair", "poll.close", "{'id':'p'}");
    assert_string_equal(send_share_of("tr1", "tr4"), "opening_no_seat");
    assert_string_equal(send_share_of("tr1", "tr2"), "opening_share");
}

static void under_version_7_a_share_comes_only_from_its_trustee(void **)
{
    start_with_further_trustee(7);
    scene_restore();
    machine_ok(&scene, "chair", "poll.close", "{'id':'p'}");
    assert_string_equal(send_share_of("tr1", "tr4"), "opening_no_seat");
    assert_string_equal(send_share_of("tr1", "tr2"), "opening_share");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        SCENE_TEST(another_trustee_publishes_shares_from_before_a_restore),
        SCENE_TEST(without_a_restore_a_share_comes_only_from_its_trustee),
        SCENE_TEST(under_version_7_a_share_comes_only_from_its_trustee),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
