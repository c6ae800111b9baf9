/* Tests effects: their form, what a track allows, and how they run. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "common/schema/schema.h"
#include "governance/effect/effect_kind.h"
#include "common/schema/shape.h"
#include "unit/support/bound_votes.h"

static struct machine_fixture fixture;

#define STEPS       "'steps':[" CONSTITUTION_VOTE "]"
#define ADD(g_, m_) "{'group.add':{'group':'" g_ "','members':['" m_ "']}}"
#define EFFECTS(e_) ",'effects':[" e_ "]"
#define STRAW                                                     \
    "{'poll.open':{'id':'s','title':'S','open_for_ms':864000000," \
    "'questions':[{'id':'q','title':'Q','policy':'majority'}]}}"

/* Adopts a file in which ann holds nearly all powers, to show that they help no effect. */
static void adopt(const char *tracks)
{
    constitution_put(
        &fixture, "chair",
        constitution_file(
            "{'groups':{'boss':{'initial':['ann']},'root':{'initial':['chair']},"
            "'board':{'seats':2},'staff':{'initial':['bob']}},'powers':{'rules':['root'],"
            "'group:board':['boss'],'group:staff':['boss'],'nodes':['boss'],"
            "'moderate':['boss'],'polls':['boss'],'register':['boss']},'tracks':{%s}}",
            tracks));
}

static void prepare(const char *tracks)
{
    bound_admit(&fixture);
    adopt(tracks);
}

/* Lets bob vote for a proposal that has its first poll. */
static void support(const char *id)
{
    char poll[LIMIT_ID_BYTES];
    snprintf(poll, sizeof poll, "%s-vote", id);
    bound_vote(&fixture, poll, id, "yes", "bob");
}

/* Closes the polls in an entry that has no command for timers. */
static void close_polls(void)
{
    fixture.time_ms += DAY + 1;
    fixture.later_batches = true;
    assert_true(machine_close_due(&fixture) > 0);
}

static void enact(const char *id, const char *track, const char *more)
{
    bound_submit(&fixture, "ann", id, track, more);
    support(id);
    close_polls();
    assert_int_equal(bound_count_events(&fixture, "proposal.enacted"), 1);
}

static void effects_run_in_order_with_a_notice_each(void **state)
{
    (void)state;
    prepare("'t':{'may':['membership','group:board']," STEPS "}");
    char more[400];
    snprintf(more, sizeof more,
             EFFECTS("{'member.admit':{'id':'eve','key':'%s'}},{'group.add':{'group':'board',"
                     "'members':['eve'],'reason':'Able'}}"),
             machine_key("eve"));
    bound_submit(&fixture, "ann", "P", "t", more);
    assert_int_equal(bound_count_events(&fixture, "member.changed"), 0);
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_MEMBER, "member.get", "{'id':'eve'}");
    bound_expect(&fixture, "poll.get", "{'id':'P-vote'}", "questions.0.effects.1",
                 "{'group.add':{'group':'board','members':['eve'],'reason':'Able'}}");
    support("P");
    close_polls();
    assert_int_equal(bound_count_events(&fixture, "notice.added"), 2);
    bound_expect(&fixture, "group.holders", "{'group':'board'}", "items.0.id", "'eve'");
    json_t *notices = machine_ask(&fixture, "notice.list", "{}");
    assert_int_equal(json_array_size(machine_at(notices, "items")), 3);
    machine_expect_at(notices, "items.2.kind", "'effect'");
    machine_expect_at(notices, "items.2.by", "'ann'");
    machine_expect_at(notices, "items.2.proposal", "'P'");
    machine_expect_at(notices, "items.2.reason", "'Able'");
    json_decref(notices);
    tracks_pass(&fixture, DAY);
    assert_int_equal(json_array_size(fixture.events), 0);
}

/* Two proposals race for the last seat. The first effect of the later one must not stay. */
static void all_or_none(void **state)
{
    (void)state;
    prepare("'t':{'may':['group:board','group:staff']," STEPS "}");
    bound_submit(&fixture, "ann", "first", "t",
                 EFFECTS(ADD("board", "bob") "," ADD("board", "cy")));
    bound_submit(&fixture, "ann", "a-later", "t",
                 EFFECTS(ADD("staff", "dee") "," ADD("board", "dee")));
    support("first");
    support("a-later");
    close_polls();
    assert_int_equal(bound_count_events(&fixture, "notice.added"), 2);
    assert_int_equal(bound_count_events(&fixture, "group.changed"), 2);
    bound_expect(&fixture, "proposal.get", "{'id':'first'}", "stage", "'accepted'");
    bound_expect(&fixture, "proposal.get", "{'id':'a-later'}", "stage", "'revision'");
    bound_expect(&fixture, "group.get", "{'group':'staff'}", "holders", "1");
    bound_expect(&fixture, "decision.get", "{'poll':'a-later-vote','question':'a-later'}",
                 "in_force", "false");
}

static void a_reached_aim_succeeds(void **state)
{
    (void)state;
    prepare("'t':{'may':['group:staff','polls']," STEPS "}");
    enact("open", "t", EFFECTS(STRAW));
    bound_submit(&fixture, "ann", "P", "t",
                 EFFECTS("{'group.remove':{'group':'staff','members':['bob']}},"
                         "{'poll.close':{'id':'s'}}"));
    machine_ok(&fixture, "bob", "group.remove", "{'group':'staff','members':['bob']}");
    machine_ok(&fixture, "ann", "poll.cancel", "{'id':'s','reason':'Enough'}");
    support("P");
    close_polls();
    assert_int_equal(bound_count_events(&fixture, "notice.added"), 2);
    bound_expect(&fixture, "proposal.get", "{'id':'P'}", "stage", "'accepted'");
    bound_expect(&fixture, "poll.get", "{'id':'s'}", "state", "'cancelled'");
}

static void no_right_of_the_author_helps(void **state)
{
    (void)state;
    prepare("'t':{'may':['group:board']," STEPS "},'add':{'may':['group.add']," STEPS "}");
    static const char *const beyond[] = {
        EFFECTS(ADD("staff", "cy")),
        EFFECTS("{'group.remove':{'group':'boss','members':['ann']}}"),
        EFFECTS("{'node.lead':{'id':2}}"),
        EFFECTS("{'member.revoke':{'id':'ann'}}"),
        EFFECTS("{'comment.unhide':{'comment':1}}"),
        EFFECTS(ADD("board", "cy") "," STRAW),
    };
    for (size_t i = 0; i < sizeof beyond / sizeof beyond[0]; i++) {
        bound_submit_refused(&fixture, "not_chair", "effect_not_allowed", "t", beyond[i]);
    }
    bound_submit_refused(&fixture, "not_chair", "power_not_of_track", "t",
                         EFFECTS("{'member.update':{'id':'ann','weight':1000000000}}"));
    bound_submit_refused(&fixture, "not_chair", "power_not_of_track", "t",
                         EFFECTS("{'member.update':{'id':'ann','name':'Queen'}}"));
    bound_submit_refused(&fixture, "not_chair", "power_not_of_track", "t",
                         EFFECTS("{'member.update':{'id':'cy','add_classes':['staff']}}"));
    bound_submit_refused(&fixture, "not_chair", "effect_not_allowed", "add",
                         EFFECTS("{'group.remove':{'group':'staff','all':true}}"));
    enact("update", "t", EFFECTS("{'member.update':{'id':'cy','add_classes':['board']}}"));
    enact("command", "add", EFFECTS(ADD("staff", "cy")));
    enact("rules", "amend", EFFECTS("{'node.lead':{'id':2}}," ADD("boss", "cy")));
}

static void malformed_effects_are_refused(void **state)
{
    (void)state;
    prepare("");
    static const char *const cases[][3] = {
        {"bad_value", "effect_form", EFFECTS("'group.add'")},
        {"bad_value", "effect_form", EFFECTS("{}")},
        {"bad_value", "effect_form", EFFECTS("{'node.lead':2}")},
        {"bad_value", "effect_form", EFFECTS("{'node.lead':{'id':2},'node.remove':{'id':2}}")},
        {"bad_value", "effect_kind", EFFECTS("{'ballot.cast':{}}")},
        {"bad_value", "effect_kind", EFFECTS("{'proposal.submit':{}}")},
        {"bad_value", "effect_kind", EFFECTS("{'member.add-key':{}}")},
        {"bad_value", "effect_kind", EFFECTS("{'cluster.time':{'time':1}}")},
        {"bad_value", "effect_kind", EFFECTS("{'policy.put':{}}")},
        {"bad_value", "effect_only_fixed",
         EFFECTS("{'group.elect':{'group':'board','members':['cy']}}")},
        {"bad_value", "effect_field", EFFECTS("{'cluster.set':{'ballot_checks':'receiver'}}")},
        {"bad_value", "effect_values", EFFECTS("{'node.lead':{'id':[[[[[[[[1]]]]]]]]}}")},
        {"limit_reached", "effect_twice", EFFECTS(STRAW "," STRAW)},
        {"unknown_member", "member_unknown", EFFECTS(ADD("board", "nobody"))},
        {"bad_value", "effect_member_unused", EFFECTS(ADD("board", "cy")) ",'member':'cy'"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        bound_submit_refused(&fixture, cases[i][0], cases[i][1], "amend", cases[i][2]);
    }
    bound_submit_refused(&fixture, "bad_value", "effects_none", "motion",
                         EFFECTS(ADD("board", "cy")));
}

/* Returns `count` copies of an item between `head` and `tail`. A # in the item is its number. */
static const char *repeated(const char *head, const char *item, unsigned count, const char *tail)
{
    static char text[20000];
    size_t size = (size_t)snprintf(text, sizeof text, "%s", head);
    for (unsigned i = 0; i < count; i++) {
        const char *mark = strchr(item, '#');
        size +=
            (size_t)(mark == NULL
                         ? snprintf(text + size, sizeof text - size, "%s%s", i > 0 ? "," : "", item)
                         : snprintf(text + size, sizeof text - size, "%s%.*s%u%s", i > 0 ? "," : "",
                                    (int)(mark - item), item, i, mark + 1));
    }
    snprintf(text + size, sizeof text - size, "%s", tail);
    return text;
}

static void the_limits_hold(void **state)
{
    (void)state;
    for (unsigned i = 0; i < 1000; i++) {
        char id[16];
        snprintf(id, sizeof id, "m%u", i);
        machine_add(&fixture, "chair", "member.admit", "{'id':'%s','key':'%s'}", id,
                    machine_key(id));
    }
    machine_apply_batch(&fixture, NULL);
    prepare("");
    const char *add = ",'effects':[{'group.add':{'group':'staff','members':[";
    bound_submit_refused(&fixture, "limit_reached", "effects_too_many", "amend",
                         repeated(",'effects':[", ADD("staff", "m#"), 65, "]"));
    bound_submit_refused(&fixture, "limit_reached", "effects_name_too_many", "amend",
                         repeated(add, "'m#'", 1000, "]}},{'member.revoke':{'id':'cy'}}]"));
    enact("many", "amend", repeated(",'effects':[", ADD("boss", "m#"), 64, "]"));
    assert_int_equal(bound_count_events(&fixture, "notice.added"), 64);

    /* The work of an entry's timers is bounded, so the second proposal waits for the next one. */
    bound_submit(&fixture, "ann", "large", "amend", repeated(add, "'m#'", 1000, "]}}]"));
    bound_submit(&fixture, "ann", "small", "amend", EFFECTS(ADD("board", "cy")));
    support("large");
    support("small");
    close_polls();
    assert_int_equal(bound_count_events(&fixture, "proposal.enacted"), 1);
    bound_expect(&fixture, "group.get", "{'group':'staff'}", "holders", "1001");
    tracks_pass(&fixture, 0);
    assert_int_equal(bound_count_events(&fixture, "proposal.enacted"), 1);
    bound_submit_refused(&fixture, "limit_reached", "effects_name_too_many", "amend",
                         EFFECTS("{'group.remove':{'group':'staff','all':true}}"));
}

static void fixed_effects_allow_nothing_else(void **state)
{
    (void)state;
    /* clang-format off */
    prepare("'swap':{'effects':[" ADD( "board", "$author") ",{'group.remove':{'group':'staff',"
            "'members':['$member']}}]," STEPS "}");
    /* clang-format on */
    bound_submit_refused(&fixture, "bad_value", "effect_member_missing", "swap", "");
    bound_submit_refused(&fixture, "unknown_member", "member_unknown", "swap", ",'member':'x'");
    bound_submit_refused(
        &fixture, "bad_value", "effects_fixed", "swap",
        ",'member':'bob'" EFFECTS("{'member.update':{'id':'ann','weight':1000000000}}"));
    enact("P", "swap", ",'member':'bob'");
    bound_expect(&fixture, "decision.get", "{'poll':'P-vote','question':'P'}", "tally.effects",
                 "[" ADD("board", "ann") ",{'group.remove':{'group':'staff','members':['bob']}}]");
    bound_expect(&fixture, "group.get", "{'group':'staff'}", "holders", "0");
}

static void a_file_needs_sound_fixed_effects(void **state)
{
    (void)state;
    static const char *const cases[][2] = {
        {"effect_variable", ADD("g", "$autor")},
        {"effect_group_unknown", ADD("h", "$author")},
        {"effect_never_fixed", "{'constitution.apply':{'file':{}}}"},
        {"effect_never_fixed", STRAW},
        {"effect_kind", "{'track.put':{}}"},
        {"field_missing", "{'group.add':{'group':'g'}}"},
        {"effect_values", "{'group.add':{'group':'g','members':[['a']]}}"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        json_t *file = constitution_file(
            "{'groups':{'g':{}},'tracks':{'t':{'effects':[" ADD("g", "$member") ",%s]," STEPS "}}}",
            cases[i][1]);
        json_t *answer =
            machine_ask(&fixture, "constitution.check", "%s", constitution_body(&fixture, file));
        machine_expect_at(answer, "refusal.reason", "'%s'", cases[i][0]);
        machine_expect_at(answer, "refusal.place.2", "'effects'");
        machine_expect_at(answer, "refusal.place.3", "1");
        json_decref(answer);
    }
}

static void the_track_must_still_allow_the_effects(void **state)
{
    (void)state;
    prepare("'same':{'effects':[" ADD("staff", "$member") "]," STEPS "},'fixed':{'effects':[" ADD(
        "board", "$member") "]," STEPS "},'may':{'may':['group:board']," STEPS "}");
    bound_submit(&fixture, "ann", "same", "same", ",'member':'cy'");
    bound_submit(&fixture, "ann", "fixed", "fixed", ",'member':'cy'");
    bound_submit(&fixture, "ann", "may", "may", EFFECTS(ADD("board", "dee")));
    /* clang-format off */
    adopt("'same':{'title':'New','effects':[" ADD( "staff", "$member") "]," STEPS "},"
            "'fixed':{'effects':[" ADD( "board", "$author") "]," STEPS "},"
            "'may':{'may':['group:staff']," STEPS "}");
    /* clang-format on */
    support("same");
    support("fixed");
    support("may");
    close_polls();
    tracks_pass(&fixture, 1);
    bound_expect(&fixture, "group.get", "{'group':'staff'}", "holders", "2");
    bound_expect(&fixture, "group.get", "{'group':'board'}", "holders", "0");
    bound_expect(&fixture, "proposal.get", "{'id':'fixed'}", "stage", "'revision'");
    bound_expect(&fixture, "proposal.get", "{'id':'may'}", "stage", "'revision'");
}

static void the_texts_of_effects_can_be_read(void **state)
{
    (void)state;
    prepare("'t':{'may':['moderate']," STEPS "}");
    bound_submit(&fixture, "bob", "M", "motion", "");
    machine_ok(&fixture, "cy", "comment.add", "{'on':'proposal/M','body':'Rude'}");
    machine_ok(&fixture, "bob", "task.add", "{'on':'proposal/M','title':'Do','owner':'bob'}");
    enact("P", "t",
          EFFECTS("{'comment.hide':{'comment':1,'reason':'An insult'}},"
                  "{'task.update':{'task':1,'note':'By vote'}}"));
    bound_expect(&fixture, "comment.get", "{'comment':1}", "hidden.reason", "'An insult'");
    bound_expect(&fixture, "task.history", "{'task':1}", "items.1.note", "'By vote'");
}

/* Opening the other vote at once would check its effects in the middle of these. */
static void a_vote_that_an_effect_causes_waits(void **state)
{
    (void)state;
    prepare("'t':{'may':['moderate'],'steps':[{'name':'work','kind':'work','within':864000000}"
            "," CONSTITUTION_VOTE "]}");
    bound_submit(&fixture, "bob", "O", "motion", "");
    machine_ok(&fixture, "bob", "task.add", "{'on':'proposal/O','title':'Do','owner':'bob'}");
    bound_submit(&fixture, "bob", "M", "t", EFFECTS("{'task.update':{'task':1,'status':'done'}}"));
    machine_ok(&fixture, "bob", "task.add", "{'on':'proposal/M','title':'Do','owner':'bob'}");
    enact("P", "amend", EFFECTS("{'task.update':{'task':2,'status':'done'}}"));
    assert_int_equal(bound_count_events(&fixture, "poll.opened"), 0);
    tracks_pass(&fixture, 1);
    bound_expect(&fixture, "poll.get", "{'id':'M-vote'}", "state", "'open'");
}

static void only_ids_and_groups_name_a_manager(void **state)
{
    (void)state;
    prepare("'t':{'may':['group:board','group:staff'],'managers':['staff']," STEPS "}");
    bound_submit(&fixture, "ann", "id", "t", EFFECTS(ADD("board", "bob")));
    bound_submit(&fixture, "ann", "group", "t", EFFECTS(ADD("staff", "cy")));
    bound_submit(&fixture, "ann", "label", "t",
                 EFFECTS("{'member.update':{'id':'cy','add_classes':['staff']}}"));
    bound_submit(&fixture, "ann", "text", "t",
                 EFFECTS("{'group.add':{'group':'board','members':['cy'],'reason':'bob'}}"));
    machine_refused(&fixture, "not_chair", "bob", "proposal.reject", "{'id':'id','reason':'No'}");
    machine_refused(&fixture, "not_chair", "bob", "proposal.reject",
                    "{'id':'group','reason':'No'}");
    machine_refused(&fixture, "not_chair", "bob", "proposal.reject",
                    "{'id':'label','reason':'No'}");
    machine_ok(&fixture, "bob", "proposal.reject", "{'id':'text','reason':'No'}");
}

static void the_shapes_list_the_kinds_of_effects(void **state)
{
    (void)state;
    size_t count;
    const struct schema_command *commands = schema_commands(&count);
    for (size_t i = 0; i < count; i++) {
        const char *name = commands[i].rule.name;
        const struct effect_kind *kind = effect_kind_find(slice_of_text(name));
        bool only_written = kind != NULL && (kind->flags & EFFECT_ONLY_WRITTEN) != 0;
        bool attaches = kind != NULL && (kind->flags & EFFECT_ATTACHES) != 0;
        assert_int_equal(shape_find_field(shape_named("effect_command"), name) != NULL,
                         only_written);
        assert_int_equal(shape_find_field(shape_named("fixed_command"), name) != NULL,
                         kind != NULL && !only_written && !attaches);
        assert_int_equal(shape_find_field(shape_named("attaching_effect"), name) != NULL, attaches);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MACHINE_TEST(effects_run_in_order_with_a_notice_each, &fixture, 5),
        MACHINE_TEST(all_or_none, &fixture, 5),
        MACHINE_TEST(a_reached_aim_succeeds, &fixture, 5),
        MACHINE_TEST(no_right_of_the_author_helps, &fixture, 5),
        MACHINE_TEST(malformed_effects_are_refused, &fixture, 5),
        MACHINE_TEST(the_limits_hold, &fixture, 5),
        MACHINE_TEST(fixed_effects_allow_nothing_else, &fixture, 5),
        MACHINE_TEST(a_file_needs_sound_fixed_effects, &fixture, 5),
        MACHINE_TEST(the_track_must_still_allow_the_effects, &fixture, 5),
        MACHINE_TEST(the_texts_of_effects_can_be_read, &fixture, 5),
        MACHINE_TEST(a_vote_that_an_effect_causes_waits, &fixture, 5),
        MACHINE_TEST(only_ids_and_groups_name_a_manager, &fixture, 5),
        cmocka_unit_test(the_shapes_list_the_kinds_of_effects),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
