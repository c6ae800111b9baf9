/* Tests which routes, attached tracks and elections a constitution can have. The auditor must
 * accept each valid file, and must object to each file whose reason begins with "!". */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "common/base/state_version.h"
#include "support/constitution.h"
#include "support/file_cases.h"

static struct machine_fixture fixture;

/* clang-format off */
/* `more_` is empty, or keys that each begin with a comma. */
#define BALLOT(name_, policy_, more_) \
    "{'name':'" name_ "','kind':'vote','policy':'" policy_ "','open_for':9" more_ "}"
#define VOTE(name_, more_)   BALLOT(name_, "majority", more_)
#define CHOICE(name_, more_) BALLOT(name_, "choice", more_)
#define CHECK(name_, more_)  "{'name':'" name_ "','kind':'review','by':['members']" more_ "}"
#define REVIEW(name_, more_) CHECK(name_, ",'approvals':1,'within':3600000" more_)
#define SECOND(more_)        REVIEW("second", ",'objections':'ignore'" more_)
#define LAZY(more_)          CHECK("lazy", ",'approvals':0,'at_least':9" more_)
#define TALK(more_) \
    "{'name':'talk','kind':'discussion','at_least':1,'at_most':9,'late':'next'" more_ "}"
#define WORK(name_, more_)   "{'name':'" name_ "','kind':'work','within':9" more_ "}"
#define ENACT                "{'name':'enact','kind':'enact'}"
#define ROUTE(end_, to_)     ",'routes':{'" end_ "':'" to_ "'}"
#define TAKES                ",'takes':['side']"

#define FILE_OF(tracks_) \
    "{'groups':{'board':{},'clerk':{'seats':1},'jury':{'seats':3,'term':400}}," \
    "'policies':{'choice':{'method':'approval','pass':[1,2,'>']}," \
    "'third':{'method':'yesno','pass':[1,3,'>']}},'tracks':{" tracks_ "}}"
#define TRACK(id_, keys_, steps_) "'" id_ "':{" keys_ "'steps':[" steps_ "]}"
#define MOTION(steps_)            FILE_OF(TRACK("motion", "", steps_))
#define AMEND(steps_)             FILE_OF(TRACK("amend", "", steps_))

/* The track `side` has these keys and steps. */
#define WITH_SIDE(main_, steps_, keys_, side_steps_) \
    FILE_OF(TRACK(main_, "", steps_) "," TRACK("side", keys_, side_steps_))
#define MOVES(to_)  "'effects':[{'proposal.move':{'to':'" to_ "'}}],"
#define REWRITES    "'effects':[{'proposal.amend':{}}],"
#define ADDS_TEXT   "'effects':[{'option.add':{}}],"
#define NOMINATES   "'effects':[{'option.add':{'member':'$member'}}],"
#define MOVED(to_, steps_) WITH_SIDE("motion", steps_, MOVES(to_), VOTE("v", ""))
#define RIVALS(steps_)     WITH_SIDE("motion", steps_, ADDS_TEXT, "")

#define M "tracks.motion.steps."
#define A "tracks.amend.steps."

static void routes_name_real_ends_and_steps(void **state)
{
    static const struct file_case cases[] = {
        {NULL, NULL, MOTION(VOTE("v", ROUTE("failed", "v")))},
        {NULL, NULL, MOTION(VOTE("v", ROUTE("no_quorum", "postpone") ",'attempts':20"))},
        {NULL, NULL, MOTION(VOTE("v", ROUTE("passed", "enact")))},
        {"file_route_outcome", M "0.routes.done", MOTION(VOTE("v", ROUTE("done", "enact")))},
        {"file_route_outcome", M "0.routes.cancelled", MOTION(VOTE("v", ROUTE("cancelled", "v")))},
        {"file_route_end", M "0.routes.passed", MOTION(REVIEW("r", ROUTE("passed", "enact")))},
        {"file_route_end", M "0.routes.objected",
         MOTION(TALK(ROUTE("objected", "v")) "," VOTE("v", ""))},
        {"!file_route_target", M "0.routes.failed", MOTION(VOTE("v", ROUTE("failed", "w")))},
        {"file_route_late", M "0.routes.late", MOTION(TALK(ROUTE("late", "v")) "," VOTE("v", ""))},
        {"file_route_never", M "0.routes.objected",
         MOTION(SECOND(ROUTE("objected", "v")) "," VOTE("v", ""))},
        {"file_route_never", M "0.routes.tied", MOTION(VOTE("v", ROUTE("tied", "v")))},
        {"file_step_reserved", M "0.name", MOTION(VOTE("reject", ""))},
        {"field_high", M "0.attempts", MOTION(VOTE("v", ",'attempts':21"))},
        {"field_low", M "0.attempts", MOTION(VOTE("v", ",'attempts':0"))},
        {"field_unknown", M "0.takes", MOTION(VOTE("v", TAKES))},
    };
    (void)state;
    EXPECT_CASES(cases);
}

static void no_route_crosses_enact(void **state)
{
    static const struct file_case cases[] = {
        {"!file_route_past_enact", M "0.routes.failed",
         MOTION(VOTE("v", ROUTE("failed", "w")) "," WORK("w", ""))},
        {"!file_route_back", M "1.routes.late",
         MOTION(VOTE("v", "") "," WORK("w", ROUTE("late", "v")))},
        {"!file_route_back", M "1.routes.done",
         MOTION(VOTE("v", "") "," WORK("w", ROUTE("done", "enact")))},
        {"!file_route_back", M "1.routes.late",
         MOTION(VOTE("v", "") "," WORK("w", ROUTE("late", "reject")))},
        {"!file_route_back", M "1.routes.late",
         MOTION(VOTE("v", "") "," WORK("w", ROUTE("late", "author")))},
        {"!file_route_back", M "1.late", MOTION(VOTE("v", "") "," WORK("w", ",'late':'return'"))},
        {"file_route_back", M "1.routes.late",
         MOTION(VOTE("v", "") "," WORK("w", ROUTE("late", "w")))},
        {NULL, NULL,
         MOTION(VOTE("v", "") "," WORK("w", ROUTE("late", "y")) "," WORK("x", "") ","
                WORK("y", ""))},
        {"file_enact_place", M "1", MOTION(VOTE("v", "") "," ENACT "," VOTE("w", ""))},
    };
    (void)state;
    EXPECT_CASES(cases);
}

static void every_way_to_enact_has_support(void **state)
{
    static const struct file_case cases[] = {
        {NULL, NULL, MOTION(REVIEW("r", ""))},
        {NULL, NULL, MOTION(LAZY(",'routes':{'done':'enact','objected':'v'}") "," VOTE("v", ""))},
        {"!file_way_undecided", M "0.late", MOTION(REVIEW("r", ",'late':'next'"))},
        {"!file_way_undecided", M "0.late", MOTION(LAZY(",'late':'next'"))},
        {"!file_way_undecided", M "0.routes.objected", MOTION(LAZY(ROUTE("objected", "enact")))},
        {"!file_way_undecided", M "0.routes.done",
         MOTION(TALK(ROUTE("done", "enact")) "," VOTE("v", ""))},
        {"!file_way_undecided", M "0.routes.no_quorum",
         MOTION(VOTE("v", ROUTE("no_quorum", "enact")))},
        /* A sponsor's approval cannot replace a vote that failed or had no quorum. */
        {"!file_way_undecided", M "1.routes.failed",
         MOTION(SECOND("") "," VOTE("v", ROUTE("failed", "enact")))},
        {"file_way_undecided", M "1.routes.no_quorum",
         MOTION(SECOND("") "," VOTE("v", ROUTE("no_quorum", "enact")))},
        {"file_way_undecided", M "1.late", MOTION(SECOND("") "," REVIEW("r", ",'late':'next'"))},
        /* A passed vote stands if a later vote has no quorum, or if a later review is late. */
        {NULL, NULL, MOTION(VOTE("v", "") "," VOTE("w", ROUTE("no_quorum", "enact")))},
        {NULL, NULL, MOTION(VOTE("v", "") "," REVIEW("r", ",'late':'next'") "," ENACT)},
        /* The refusal names the route of the failed vote, and not the last step. */
        {"!file_way_undecided", M "0.routes.failed",
         MOTION(VOTE("v", ROUTE("failed", "talk")) "," TALK("") "," ENACT)},
        {"!file_way_kept", M "0.keep_reviews", MOTION(REVIEW("r", ",'keep_reviews':true"))},
        {"!file_no_vote", "tracks.motion.steps", MOTION("")},
        {"!file_step_unreached", M "1", MOTION(LAZY(ROUTE("done", "enact")) "," VOTE("v", ""))},
        {"!file_step_unreached", "tracks.motion.steps", MOTION(VOTE("v", ROUTE("passed", "v")))},
    };
    (void)state;
    EXPECT_CASES(cases);
}

#define CONDITION(text_) ",'within':9,'conditions':['" text_ "']"

static void the_keys_of_reviews_and_discussions(void **state)
{
    static const struct file_case cases[] = {
        {NULL, NULL, MOTION(CHECK("r", CONDITION("approve in jury > 1/2 of roll in jury")))},
        {"condition_form", M "0.conditions.0", MOTION(CHECK("r", CONDITION("yes > no")))},
        {"file_group_unknown", M "0.conditions.0",
         MOTION(CHECK("r", CONDITION("object in x < 1")))},
        {"file_review_numbers", M "0.approvals",
         MOTION(CHECK("r", CONDITION("approve > 1") ",'approvals':1"))},
        {"field_missing", M "0", MOTION(CHECK("r", ",'within':9"))},
        {"field_missing", M "0", MOTION(CHECK("r", ",'approvals':1"))},
        {"!file_lazy_time", M "0.approvals", MOTION(CHECK("r", ",'approvals':0,'within':9"))},
        {"!file_lazy_sponsors", M "0.approvals", MOTION(LAZY(",'objections':'ignore'"))},
        {"file_lazy_kept", M "0.keep_reviews", MOTION(LAZY(",'keep_reviews':true"))},
        {"file_step_longer", M "0.at_least", MOTION(LAZY(",'within':8"))},
        {"file_step_longer", M "0.quiet", MOTION(TALK(",'quiet':10") "," VOTE("v", ""))},
        {"!file_group_unknown", M "0.concerns.0",
         MOTION(TALK(",'concerns':['x']") "," VOTE("v", ""))},
        {"field_unknown", M "0.meeting.days", MOTION(VOTE("v", ",'meeting':{'days':1}"))},
    };
    (void)state;
    EXPECT_CASES(cases);
}

#define DEBATE TALK(TAKES) "," VOTE("v", "")

static void attached_tracks_serve_nothing_else(void **state)
{
    static const struct file_case cases[] = {
        {NULL, NULL, WITH_SIDE("motion", DEBATE, REWRITES, VOTE("v", ""))},
        {"!file_track_unknown", M "0.takes.0", MOTION(DEBATE)},
        {"!file_takes_plain", M "0.takes.0",
         WITH_SIDE("motion", DEBATE, "'may':['polls'],", VOTE("v", ""))},
        {"file_attached_untaken", "tracks.side",
         WITH_SIDE("motion", VOTE("v", ""), REWRITES, VOTE("v", ""))},
        {"!file_attached_key", "tracks.side.categories",
         WITH_SIDE("motion", DEBATE, REWRITES "'categories':['x'],", VOTE("v", ""))},
        {"file_attached_key", "tracks.side.steps.0.takes",
         WITH_SIDE("motion", DEBATE, REWRITES, DEBATE)},
        {"!file_takes_enacted", M "1.takes",
         WITH_SIDE("motion", VOTE("v", "") "," TALK(TAKES), REWRITES, VOTE("v", ""))},
        {"file_attached_voters", M "0.takes.0",
         WITH_SIDE("motion", DEBATE, REWRITES, VOTE("v", ",'by':['jury']"))},
        {"file_attached_repeal", "tracks.motion.repeal.0",
         FILE_OF(TRACK("motion", "'repeal':['side'],", DEBATE) ","
                 TRACK("side", REWRITES, VOTE("v", "")))},
    };
    (void)state;
    EXPECT_CASES(cases);
}

static void a_move_skips_no_review_or_vote(void **state)
{
    static const struct file_case cases[] = {
        {NULL, NULL, MOVED("v", DEBATE)},
        {NULL, NULL, MOVED("postpone", DEBATE)},
        {"!file_move_skips", M "0.takes.0", MOVED("enact", DEBATE)},
        {"!file_move_skips", M "0.takes.0",
         MOVED("v", TALK(TAKES) "," REVIEW("r", "") "," VOTE("v", ""))},
        {"!file_move_target", M "0.takes.0", MOVED("w", DEBATE)},
        {"!file_move_target", M "0.takes.0", MOVED("w", DEBATE "," WORK("w", ""))},
        /* Only the move reaches the committee. It must report back. */
        {NULL, NULL,
         MOVED("r", TALK(TAKES) "," VOTE("v", ROUTE("passed", "enact")) ","
               REVIEW("r", ROUTE("done", "talk")) "," ENACT)},
        {"!file_move_skips", M "0.takes.0",
         MOVED("r", TALK(TAKES) "," VOTE("v", ROUTE("passed", "enact")) "," REVIEW("r", "") ","
               ENACT)},
        /* Every path to `enact` passes the review or the vote, but this motion would skip both. */
        {"!file_move_skips", M "0.takes.0",
         MOVED("enact", TALK(TAKES ROUTE("done", "v")) "," REVIEW("r", ROUTE("done", "enact")) ","
               VOTE("v", ""))},
        {"!file_move_skips", M "1.takes.0",
         MOVED("enact", SECOND("") "," TALK(TAKES ROUTE("done", "w")) ","
               VOTE("v", ROUTE("passed", "enact")) "," VOTE("w", ""))},
    };
    (void)state;
    EXPECT_CASES(cases);
}

static void policies_fit_the_options(void **state)
{
    static const struct file_case cases[] = {
        {NULL, NULL, RIVALS(TALK(TAKES) "," CHOICE("v", ""))},
        {"file_policy_single", M "1.policy", RIVALS(DEBATE)},
        {"file_policy_single", M "3.policy", /* a rival may have won the first vote */
         RIVALS(TALK(TAKES) "," CHOICE("u", "") "," CHOICE(
             "v", ",'routes':{'passed':'enact','unopposed':'w'}") "," VOTE("w", ""))},
        {"file_policy_options", M "0.policy",
         RIVALS(CHOICE("u", "") "," TALK(TAKES) "," CHOICE("v", ""))},
        {"file_way_unchosen", M "0.takes", RIVALS(TALK(TAKES) "," REVIEW("r", ""))},
        {"!file_way_undecided", M "1.routes.unopposed",
         RIVALS(TALK(TAKES) "," CHOICE("v", ROUTE("unopposed", "enact")))},
        {NULL, NULL,
         RIVALS(TALK(TAKES) "," CHOICE("v", ",'routes':{'passed':'enact','unopposed':'w'}") ","
                VOTE("w", ""))},
        {"track_option_step", "tracks.side.steps.0",
         WITH_SIDE("motion", TALK(TAKES) "," CHOICE("v", ""), ADDS_TEXT, VOTE("v", ""))},
        {"file_takes_kind", M "0.takes.0",
         WITH_SIDE("motion", TALK(TAKES) "," CHOICE("v", ""), NOMINATES, "")},
        {"condition_never", M "0.policy",
         "{'groups':{'jury':{'seats':3}},'policies':{'four':{'method':'yesno','conditions':"
         "['yes >= 4']}},'tracks':{" TRACK("motion", "",
               BALLOT("v", "four", ",'by':['jury']")) "}}"},
        {"file_option_conditions", "tracks.motion.conditions",
         FILE_OF(TRACK("motion", "'conditions':['yes > no'],", VOTE("v", "")))},
        {"condition_of_option", "tracks.side.conditions.0",
         WITH_SIDE("motion", TALK(TAKES) "," CHOICE("v", ""),
                   ADDS_TEXT "'conditions':['yes in jury > 1'],", "")},
    };
    (void)state;
    EXPECT_CASES(cases);
}

#define ELECTS(group_, before_) "'elects':{'group':'" group_ "','before':" before_ "},"
#define ELECTION(keys_, steps_) \
    FILE_OF(TRACK("elect", keys_, steps_) "," TRACK("side", NOMINATES, ""))
#define CONTEST TALK(TAKES) "," CHOICE("v", "")

static void an_election_has_no_author(void **state)
{
    static const struct file_case cases[] = {
        {NULL, NULL, ELECTION(ELECTS("jury", "100"), CONTEST)},
        {NULL, NULL,
         ELECTION(ELECTS("clerk", "0"), TALK(TAKES) "," CHOICE("v", ROUTE("unopposed", "enact")))},
        {"file_election_early", "tracks.elect.elects.before",
         ELECTION(ELECTS("jury", "101"), CONTEST)},
        {"!file_election_key", "tracks.elect.managers",
         ELECTION(ELECTS("jury", "1") "'managers':['clerk'],", CONTEST)},
        {"!file_election_key", "tracks.elect.from",
         ELECTION(ELECTS("jury", "1") "'from':['clerk'],", CONTEST)},
        {"file_election_seats", "tracks.elect.elects.group",
         ELECTION(ELECTS("board", "1"), CONTEST)},
        {"!file_group_unknown", "tracks.elect.elects.group", ELECTION(ELECTS("x", "1"), CONTEST)},
        {"file_election_late", "tracks.elect.steps.1",
         ELECTION(ELECTS("jury", "1"), TALK(TAKES) "," REVIEW("r", "") "," CHOICE("v", ""))},
        {"file_election_candidates", "tracks.elect.steps",
         ELECTION(ELECTS("jury", "1"), CHOICE("v", ""))},
        {"file_takes_kind", "tracks.elect.steps.0.takes.0",
         FILE_OF(TRACK("elect", ELECTS("jury", "1"), CONTEST) "," TRACK("side", ADDS_TEXT, ""))},
        {"file_election_twice", "tracks.more.elects.group",
         FILE_OF(TRACK("elect", ELECTS("jury", "1"), CONTEST) "," TRACK("side", NOMINATES, "") ","
                 TRACK("more", ELECTS("jury", "1"), CONTEST))},
    };
    (void)state;
    EXPECT_CASES(cases);
}

#define TO_VOTE ",'routes':{'done':'enact','objected':'v','late':'v'}"

static void no_step_blocks_amendments(void **state)
{
    static const struct file_case cases[] = {
        {NULL, NULL, AMEND(LAZY(TO_VOTE) "," VOTE("v", ""))},
        {"!amending_objections", A "0", AMEND(LAZY(",'late':'next'") "," VOTE("v", ""))},
        {"!amending_route", A "0", AMEND(LAZY(ROUTE("objected", "v")) "," VOTE("v", ""))},
        {"!amending_route", A "0",
         AMEND(CHECK("r", CONDITION("approve > 1/2 of roll")) "," VOTE("v", ""))},
        {NULL, NULL,
         AMEND(CHECK("r", CONDITION("approve > 1/2 of roll") ",'late':'next'") "," VOTE("v", ""))},
        /* One objection after each vote would use up its attempts. */
        {"!amending_objections", A "1",
         AMEND(VOTE("v", "") "," LAZY(",'late':'next'" ROUTE("objected", "v")) "," ENACT)},
        {"!amending_route", A "0.routes.passed",
         AMEND(VOTE("v", ",'routes':{'passed':'reject','failed':'w'}") "," VOTE("w", ""))},
        {"!amending_route_call", A "0.routes.no_quorum",
         AMEND(VOTE("v", ROUTE("no_quorum", "reject")))},
        {"!amending_no_vote", "tracks.amend.steps", AMEND(SECOND(""))},
        {"!amending_key", A "0.meeting", AMEND(VOTE("v", ",'meeting':{}"))},
        {"amending_key", A "0.attempts", AMEND(VOTE("v", ",'attempts':2"))},
        {"!amending_key", "tracks.amend.min_weight",
         FILE_OF(TRACK("amend", "'min_weight':2,", VOTE("v", "")))},
        {"amending_review_short", A "0.within",
         AMEND(CHECK("r", ",'approvals':1,'objections':'ignore','within':9"
               ROUTE("late", "postpone"))
               "," VOTE("v", ""))},
    };
    (void)state;
    EXPECT_CASES(cases);
}

static void a_second_body_can_ratify_amendments(void **state)
{
    static const struct file_case cases[] = {
        {NULL, NULL, AMEND(VOTE("v", "") "," VOTE("w", ",'by':['jury']"))},
        {"amending_voters", A "1.by", AMEND(VOTE("v", "") "," VOTE("w", ",'by':['clerk']"))},
        {NULL, NULL,
         WITH_SIDE("amend", TALK(TAKES) "," CHOICE("v", ",'routes':{'passed':'enact','tied':'w'}")
                   "," CHOICE("w", ",'by':['clerk']"), ADDS_TEXT, "")},
        {"!amending_power_voters", "powers.group:jury.0",
         "{'groups':{'clerk':{},'jury':{}},'powers':{'group:jury':['clerk']},'tracks':{"
         TRACK("amend", "", VOTE("v", "") "," VOTE("w", ",'by':['jury']")) "}}"},
    };
    (void)state;
    EXPECT_CASES(cases);
}

#define REWRITTEN_UNDER(condition_) \
    "{'policies':{'own':{'method':'yesno','conditions':['" condition_ "']}},'tracks':{" \
    TRACK("amend", "", DEBATE) "," TRACK("side", REWRITES, BALLOT("v", "own", "")) "}}"

static void no_minority_stops_or_rewrites_amendments(void **state)
{
    static const struct file_case cases[] = {
        {NULL, NULL, WITH_SIDE("amend", DEBATE, MOVES("v"), VOTE("v", ""))},
        {"!amending_move", A "0.takes.0", WITH_SIDE("amend", DEBATE, MOVES("reject"), SECOND(""))},
        {"!amending_move", A "0.takes.0", WITH_SIDE("amend", DEBATE, MOVES("talk"), SECOND(""))},
        {NULL, NULL, WITH_SIDE("amend", DEBATE, REWRITES, SECOND("") "," VOTE("v", ""))},
        {"!amending_rewritten", A "0.takes.0", WITH_SIDE("amend", DEBATE, REWRITES, SECOND(""))},
        {"amending_rewritten", A "0.takes.0",
         WITH_SIDE("amend", DEBATE, REWRITES, BALLOT("v", "third", ""))},
        {"amending_rewritten", A "0.takes.0",
         WITH_SIDE("amend", DEBATE, REWRITES, LAZY(TO_VOTE) "," VOTE("v", ""))},
        {NULL, NULL, REWRITTEN_UNDER("yes > no")},
        {"amending_rewritten", A "0.takes.0", REWRITTEN_UNDER("yes >= 3")},
    };
    (void)state;
    EXPECT_CASES(cases);
}
/* clang-format on */

/* Returns a track with ten steps of one form and a vote. Takes over `step`. */
static json_t *long_track(json_t *step, const char *keys)
{
    json_t *track = machine_json("{%s'steps':[" VOTE("v", "") "]}", keys);
    for (unsigned i = 0; i < LIMIT_STEPS - 2; i++) {
        json_t *copy = json_deep_copy(step);
        json_object_set_new(copy, "name", json_sprintf("%u", i));
        json_array_insert_new(json_object_get(track, "steps"), i, copy);
    }
    json_decref(step);
    return track;
}

/* Returns the file whose tracks have the most links: each discussion takes `count` long tracks. */
static json_t *most_linked(unsigned count)
{
    json_t *file = constitution_file("{}");
    json_t *tracks = json_object_get(file, "tracks");
    json_t *talk = machine_json(TALK(",'takes':[]"));
    for (unsigned i = 0; i < count; i++) {
        json_array_append_new(json_object_get(talk, "takes"), json_sprintf("%c", 'a' + i));
    }
    for (unsigned i = 0; i < 54; i++) {
        char id[8];
        (void)snprintf(id, sizeof id, "t%u", i);
        json_object_set_new(tracks, id, long_track(json_incref(talk), "'may':['polls'],"));
    }
    for (unsigned i = 0; i < count; i++) {
        const char id[] = {(char)('a' + i), '\0'};
        char keys[80];
        (void)snprintf(keys, sizeof keys, MOVES("%u"), i % 10);
        json_object_set_new(tracks, id, long_track(machine_json(VOTE("v", "")), keys));
    }
    json_decref(talk);
    return file;
}

static void a_discussion_takes_16_tracks(void **state)
{
    (void)state;
    assert_true(file_is_refused_as(&fixture, most_linked(16), NULL, NULL));
    assert_true(
        file_is_refused_as(&fixture, most_linked(17), "field_many", "tracks.t0.steps.0.takes"));
}

/* The refusal quotes the end, and must still be a text that every client can read. */
static void the_end_of_a_route_is_not_utf8(void **state)
{
    (void)state;
    struct buffer params, answer;
    buffer_init(&params, KV_VALUE_BYTES);
    buffer_init(&answer, KV_VALUE_BYTES);
    json_t *file = constitution_file(MOTION(VOTE("v", ROUTE("QQ", "v"))));
    json_t *body = machine_json("%s", constitution_body(&fixture, file));
    machine_pack(&params, body);
    uint8_t *end = memmem(params.data, params.size, "QQ", 2);
    assert_non_null(end);
    *end = 0xff;
    assert_int_equal(machine_ask_packed(&fixture, slice_of_text("constitution.check"),
                                        buffer_slice(&params), &answer),
                     CONCLAVE_OK);
    json_t *checked = machine_unpack(buffer_slice(&answer));
    machine_expect_at(checked, "refusal.reason", "'file_route_outcome'");
    json_decref(checked);
    json_decref(body);
    buffer_close(&params);
    buffer_close(&answer);
}

#define TEST(name_) MACHINE_TEST(name_, &fixture, STATE_VERSION_5)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(routes_name_real_ends_and_steps),
        TEST(the_end_of_a_route_is_not_utf8),
        TEST(no_route_crosses_enact),
        TEST(every_way_to_enact_has_support),
        TEST(the_keys_of_reviews_and_discussions),
        TEST(attached_tracks_serve_nothing_else),
        TEST(a_move_skips_no_review_or_vote),
        TEST(policies_fit_the_options),
        TEST(an_election_has_no_author),
        TEST(no_step_blocks_amendments),
        TEST(a_second_body_can_ratify_amendments),
        TEST(no_minority_stops_or_rewrites_amendments),
        TEST(a_discussion_takes_16_tracks),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
