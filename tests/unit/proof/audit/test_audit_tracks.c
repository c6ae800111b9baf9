/* Tests which polls the auditor accepts that no member opened. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "common/base/numbers.h"
#include "proof/audit/tracks.h"
#include "unit/support/machine_fixture.h"

/* Reads a command like the auditor, which gets its kind and its body from the envelope. */
static void take(struct audit_tracks *tracks, const char *kind, const char *body)
{
    static struct machine_fixture fixture; /* only for its time and nonces */
    struct buffer command;
    struct envelope envelope;
    struct codec_error error;
    buffer_init(&command, LIMIT_FRAME_BYTES);
    json_t *map = machine_json("%s", body);
    machine_command(&fixture, &command, "chair", NULL, 0, kind, map);
    assert_int_equal(envelope_decode(&envelope, buffer_slice(&command), &error), CONCLAVE_OK);
    assert_int_equal(audit_tracks_apply(tracks, &envelope), CONCLAVE_OK);
    envelope_close(&envelope);
    json_decref(map);
    buffer_close(&command);
}

static const char *category = ""; /* of the proposal */

static bool asked(const struct audit_tracks *tracks, const char *track, uint64_t version,
                  const char *policy, uint64_t open_for_ms, const char *classes)
{
    struct buffer packed;
    struct codec_tree tree;
    bool is_asked;
    buffer_init(&packed, 1000);
    json_t *list = machine_json("%s", classes);
    machine_pack(&packed, list);
    assert_int_equal(codec_parse(&tree, buffer_slice(&packed)), CONCLAVE_OK);
    const struct audit_asked poll = {.track = slice_of_text(track),
                                     .version = version,
                                     .category = slice_of_text(category),
                                     .policy = slice_of_text(policy),
                                     .open_for_ms = open_for_ms,
                                     .classes = &tree.root};
    assert_int_equal(audit_tracks_ask(tracks, &poll, &is_asked), CONCLAVE_OK);
    codec_tree_close(&tree);
    json_decref(list);
    buffer_close(&packed);
    return is_asked;
}

static void a_poll_needs_a_vote_of_its_track(void **state)
{
    (void)state;
    struct audit_tracks tracks = {0};
    take(&tracks, "track.put",
         "{'id': 'quick', 'track': {'steps': [{'name': 'a', 'kind': 'work', 'within': 5}, {'name': "
         "'b', 'kind': 'vote', 'policy': 'simple-majority', 'policies': {'law': 'unanimous'}, "
         "'open_for': 5000, 'classes': ['team']}]}}");
    take(&tracks, "policy.put", "{'id': 'quick', 'policy': {}}");
    take(&tracks, "track.put",
         "{'id': 'quick', 'track': {'steps': [{'name': 'a', 'kind': 'work', 'within': 5}]}}");
    assert_true(asked(&tracks, "quick", 1, "simple-majority", 5000, "['team']"));
    assert_false(asked(&tracks, "quick", 1, "unanimous", 5000, "['team']"));
    category = "LAW";
    assert_false(asked(&tracks, "quick", 1, "simple-majority", 5000, "['team']"));
    assert_true(asked(&tracks, "quick", 1, "unanimous", 5000, "['team']"));
    assert_false(asked(&tracks, "quick", 1, "expert-review", 5000, "['team']"));
    assert_false(asked(&tracks, "quick", 1, "unanimous", 4999, "['team']"));
    assert_false(asked(&tracks, "quick", 1, "unanimous", 5000, "[]"));
    assert_false(asked(&tracks, "quick", 1, "unanimous", 5000, "['friends']"));
    assert_false(asked(&tracks, "quick", 2, "unanimous", 5000, "['team']"));
    assert_false(asked(&tracks, "quick", 3, "unanimous", 5000, "['team']"));
    assert_false(asked(&tracks, "quick", 0, "unanimous", 5000, "['team']"));
    assert_false(asked(&tracks, "direct", 0, "unanimous", 5000, "['team']"));
    audit_tracks_close(&tracks);
}

static void the_presets_have_votes(void **state)
{
    (void)state;
    struct audit_tracks tracks = {0};
    static const char *const policies[][2] = {{"", "simple-majority"},
                                              {"docs", "simple-majority"},
                                              {"breaking", "unanimous"},
                                              {"security", "unanimous"},
                                              {"Technical", "expert-review"}};
    for (size_t i = 0; i < sizeof policies / sizeof policies[0]; i++) {
        category = policies[i][0];
        assert_true(asked(&tracks, "charter", 1, policies[i][1], 7 * DAY_MS, "[]"));
        assert_false(asked(&tracks, "charter", 1, "super-majority-80", 7 * DAY_MS, "[]"));
    }
    category = "architecture";
    assert_true(asked(&tracks, "charter", 1, "super-majority-80", 7 * DAY_MS, "[]"));
    assert_false(asked(&tracks, "charter", 1, "super-majority-80", 6 * DAY_MS, "[]"));
    assert_false(asked(&tracks, "charter", 2, "super-majority-80", 7 * DAY_MS, "[]"));
    assert_true(asked(&tracks, "membership", 1, "simple-majority", 7 * DAY_MS, "[]"));
    assert_false(asked(&tracks, "membership", 1, "unanimous", 7 * DAY_MS, "[]"));
    take(&tracks, "track.put",
         "{'id': 'charter', 'track': {'steps': [{'name': 'v', 'kind': 'vote', 'policy': 'own', "
         "'open_for': 9}]}}");
    assert_true(asked(&tracks, "charter", 2, "own", 9, "[]"));
    assert_true(asked(&tracks, "charter", 1, "super-majority-80", 7 * DAY_MS, "[]"));
    audit_tracks_close(&tracks);
}

/* Only the first version of the preset `membership` admits authors by default. Every other version
 * must say so itself. */
static void some_tracks_admit(void **state)
{
    (void)state;
    struct audit_tracks tracks = {0};
    struct audit_track_steps steps;
    take(&tracks, "track.put",
         "{'id': 'membership', 'track': {'steps': [{'name': 'v', 'kind': 'vote'}]}}");
    take(&tracks, "track.put",
         "{'id': 'join', 'track': {'admits': true, 'steps': [{'name': 'v', 'kind': 'vote'}]}}");
    static const struct {
        const char *id;
        uint64_t version;
        bool admits;
        uint32_t count;
    } cases[] = {{"charter", 1, false, 6},
                 {"membership", 1, true, 5},
                 {"membership", 2, false, 1},
                 {"join", 1, true, 1},
                 {"join", 2, false, 0}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_int_equal(
            audit_tracks_steps(&tracks, slice_of_text(cases[i].id), cases[i].version, &steps),
            CONCLAVE_OK);
        assert_int_equal(steps.admits, cases[i].admits);
        assert_int_equal(steps.count, cases[i].count);
    }
    audit_tracks_close(&tracks);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_poll_needs_a_vote_of_its_track),
        cmocka_unit_test(the_presets_have_votes),
        cmocka_unit_test(some_tracks_admit),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
