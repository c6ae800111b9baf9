/* Which polls can be sealed or secret, and that earlier state machine versions have neither. */
#include <stdio.h>

#include "unit/support/hidden_scene.h"

#define SEALED "'hidden':'sealed'"
#define SECRET "'hidden':'secret'"
#define OWN    "{'id':'own','title':'T','policy':'own'}"
#define ZEROS  "'hex:0000000000000000000000000000000000000000000000000000000000000000'"

static void expect_refused(const char *reason, const char *fields, const char *questions)
{
    scene_refused(reason, "chair", "poll.open", scene_body("p", fields, questions));
}

static void put_policy(const char *fields)
{
    machine_ok(&scene, "chair", "policy.put",
               "{'id':'own','policy':{'method':'yesno','pass':[1,2,'>'],%s}}", fields);
}

/* Returns a question with so many options. It is valid until the next call. */
static const char *with_options(const char *policy, unsigned count)
{
    static char text[2048];
    int size =
        snprintf(text, sizeof text, "{'id':'o','title':'T','policy':'%s','options':[", policy);
    for (unsigned i = 0; i < count; i++) {
        size += snprintf(text + size, sizeof text - (size_t)size, "{'id':'o%u','title':'T'}%s", i,
                         i + 1 < count ? "," : "]}");
    }
    return text;
}

static void fields_must_fit_the_mode(void **state)
{
    (void)state;
    expect_refused("hidden_mode", "'hidden':'blind'", SCENE_YESNO);
    expect_refused("hidden_field", "'open_within_ms':1000", SCENE_YESNO);
    expect_refused("hidden_field", SEALED ",'least':3", SCENE_YESNO);
    expect_refused("hidden_field", SECRET ",'second':{'for_ms':1}", SCENE_YESNO);
    expect_refused("hidden_field", "'second':{'for_ms':1}", SCENE_YESNO);
    expect_refused("number_range", SEALED ",'open_within_ms':999", SCENE_YESNO);
    expect_refused("number_range", SEALED ",'open_within_ms':7776000001", SCENE_YESNO);
    expect_refused("number_range", SEALED ",'second':{'for_ms':0}", SCENE_YESNO);
    expect_refused("field_missing", SEALED ",'second':{}", SCENE_YESNO);
    expect_refused("number_range", SECRET ",'least':2", SCENE_YESNO);
    expect_refused("secret_roll_small", SECRET ",'least':6", SCENE_YESNO);
    expect_refused("hidden_excludes", SECRET ",'delegation':{}", SCENE_YESNO);
    expect_refused("hidden_excludes", SEALED ",'imported':{'source':'S','sha256':" ZEROS "}",
                   SCENE_YESNO);
    scene_open(SECRET ",'least':5,'open_within_ms':7776000000", SCENE_YESNO);
}

static void policies_must_fit_the_mode(void **state)
{
    static const char *const betraying[] = {
        ("'veto':{'class':'red','trigger':'explicit','share_of':'roll','reject':[1,1],"
         "'revise':[1,2]}"),
        "'experts':{'domain':'law','approvals':0,'objections':0}",
        "'rationale':{'mode':'required'}", "'by':'required'"};
    (void)state;
    put_policy("'revote':'final','early_close':{'min_open_ms':0}");
    expect_refused("hidden_policy", SEALED, SCENE_YESNO "," OWN);
    for (size_t i = 0; i < sizeof betraying / sizeof betraying[0]; i++) {
        put_policy(betraying[i]);
        expect_refused("hidden_policy", SECRET, SCENE_YESNO "," OWN);
    }
    scene_open(SEALED, SCENE_YESNO "," OWN);
}

static void the_strictest_mode_applies(void **state)
{
    (void)state;
    put_policy(SEALED);
    scene_open("'second':{'for_ms':1}", SCENE_YESNO "," OWN);
    scene_expect_poll("{'hidden.mode':'sealed','hidden.second_for_ms':1}");
    put_policy(SECRET);
    machine_ok(&scene, "chair", "poll.open", "%s", scene_body("q", SEALED, OWN "," SCENE_YESNO));
    machine_ok(&scene, "chair", "poll.open", "%s", scene_body("r", "", SCENE_YESNO));
    json_t *list = machine_play_ask(&scene, "poll.list", "{}");
    machine_expect_at(list, "items.1.hidden.mode", "'secret'");
    assert_null(json_object_get(machine_at(list, "items.2"), "hidden"));
    json_decref(list);
}

static void a_secret_poll_needs_equal_weights(void **state)
{
    (void)state;
    machine_ok(&scene, "chair", "member.update", "{'id':'ada','weight':2}");
    expect_refused("secret_weights", SECRET, SCENE_YESNO);
    machine_ok(&scene, "chair", "poll.open", "%s", scene_body("plain", "", SCENE_YESNO));
    expect_refused("secret_weights", SECRET, SCENE_YESNO); /* with the roll of `plain` */
    scene_open(SEALED, SCENE_YESNO);
}

/* A score from 1 to 11 has four digits, so 31 options have 125 cells with abstain. */
static void a_secret_ballot_has_128_cells_and_one_ranking(void **state)
{
    char both[2200];
    (void)state;
    expect_refused("secret_cells", SECRET, with_options("score", 32));
    machine_expect_at(scene.replies, "0.details", "{'got':129,'limit':128}");
    expect_refused("secret_ranked_options", SECRET, with_options("ranked", 30));
    (void)snprintf(both, sizeof both, "%s,{'id':'s','title':'T','policy':'seats'," SCENE_ABC "}",
                   with_options("ranked", 2));
    expect_refused("secret_ranked_twice", SECRET, both);
    (void)snprintf(both, sizeof both, "%s," SCENE_YESNO, with_options("score", 31));
    scene_open(SECRET, both);
    machine_ok(&scene, "chair", "poll.open", "%s",
               scene_body("q", SECRET, with_options("seats", 30)));
}

static void a_secret_ranking_has_at_most_400_voters(void **state)
{
    (void)state;
    scene_admit(395);
    machine_ok(&scene, "chair", "poll.open", "%s",
               scene_body("q", SECRET, with_options("seats", 2)));
    tracks_admit(&scene, "more");
    expect_refused("secret_ranked_roll", SECRET, with_options("seats", 2));
    scene_open(SECRET, with_options("approval", 2));
}

static void a_hidden_poll_has_at_most_10000_voters(void **state)
{
    (void)state;
    scene_admit(9995);
    machine_ok(&scene, "chair", "poll.open", "%s", scene_body("q", SEALED, SCENE_YESNO));
    tracks_admit(&scene, "more");
    machine_submit(&scene, "chair", "poll.open", "%s", scene_body("p", SEALED, SCENE_YESNO));
    tracks_expect_reason(&scene, "hidden_roll_large");
}

static void versions_up_to_4_know_nothing_of_it(void **state)
{
    static const char *const fields[] = {SEALED, "'open_within_ms':1000", "'least':3",
                                         "'second':{'for_ms':1}"};
    static const char *const kinds[] = {"trustee.share", "trustee.mix", "trustee.part",
                                        "trustee.result"};
    for (unsigned version = 2; version <= 4; version++) {
        machine_close(&scene);
        machine_open_rules(&scene, NULL, version == 2 ? 0 : version);
        for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++) {
            assert_non_null(strstr(machine_refused(&scene, "bad_request", "chair", "poll.open",
                                                   "%s", scene_body("p", fields[i], SCENE_YESNO)),
                                   "known"));
            machine_refused(&scene, "unknown_kind", "chair", kinds[i], "{'poll':'p'}");
        }
        scene_open("", SCENE_YESNO);
        assert_non_null(strstr(machine_refused(&scene, "bad_request", "chair", "ballot.cast",
                                               "{'poll':'p','hidden':'hex:00','answers':[]}"),
                               "hidden"));
        assert_non_null(
            strstr(machine_refused(&scene, "bad_request", "chair", "ballot.cast", "{'poll':'p'}"),
                   "answers"));
    }
    (void)state;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        SCENE_TEST(fields_must_fit_the_mode),
        SCENE_TEST(policies_must_fit_the_mode),
        SCENE_TEST(the_strictest_mode_applies),
        SCENE_TEST(a_secret_poll_needs_equal_weights),
        SCENE_TEST(a_secret_ballot_has_128_cells_and_one_ranking),
        SCENE_TEST(a_secret_ranking_has_at_most_400_voters),
        SCENE_TEST(a_hidden_poll_has_at_most_10000_voters),
        SCENE_TEST(versions_up_to_4_know_nothing_of_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
