/* Tests the role `operator`, which gives the power `nodes` and nothing else. The auditor checks the
 * logs. In each test ann is an operator who votes, and dee is an operator who does not. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "unit/support/key_steps.h"

#define ADD_NODE(id_)                                                         \
    "node.add",                                                               \
        "{'id':" #id_ ",'peer':'10.0.0." #id_ ":7101','client':'10.0.0." #id_ \
        ":7201','token':'%s','role':'standby'}",                              \
        machine_key("token")
#define SET "cluster.set", "{'auto_replace_s':600}"

static struct machine_fixture released;

static void appoint(void)
{
    EXPECT("ok", "chair", "member.update", "{'id':'ann','add_roles':['operator']}");
    EXPECT("ok", "chair", "member.update",
           "{'id':'dee','add_roles':['operator'],'status':'applicant'}");
}

static void an_operator_runs_the_nodes(void **state)
{
    (void)state;
    EXPECT("author_not_chair", "ann", SET);
    appoint();
    EXPECT("ok", "ann", ADD_NODE(8));
    EXPECT("ok", "dee", ADD_NODE(9));
    EXPECT("ok", "dee", "node.remove", "{'id':8}");
    EXPECT("ok", "dee", SET);
    EXPECT("ok", "ann", "cluster.describe", "{'name':'Hive'}");
    EXPECT("author_not_chair", "cy", SET);
}

static void an_operator_who_is_an_applicant_is_on_no_roll(void **state)
{
    (void)state;
    appoint();
    keys_open_poll("p");
    EXPECT("ok", "ann", KEYS_BALLOT);
    EXPECT("member_not_on_roll", "dee", KEYS_BALLOT);
}

static void an_operator_ends_a_poll_whose_closing_was_set_aside(void **state)
{
    (void)state;
    appoint();
    keys_open_poll("p");
    keys_wait(25 * HOUR_MS);
    machine_audit_add_set_aside(&audited, "dee", "closing:0");
    machine_apply_batch(&audited, "['p']");
    EXPECT("author_not_chair", "cy", "poll.cancel", "{'id':'p','reason':'A bug'}");
    EXPECT("ok", "dee", "poll.cancel", "{'id':'p','reason':'A bug'}");
    EXPECT("author_not_chair", "dee", "poll.close", "{'id':'p'}");
}

static void the_power_ends_with_the_role_or_the_status(void **state)
{
    (void)state;
    appoint();
    EXPECT("ok", "chair", "member.update", "{'id':'dee','remove_roles':['operator']}");
    EXPECT("author_applicant", "dee", SET);
    EXPECT("ok", "chair", "member.update", "{'id':'ann','status':'suspended'}");
    EXPECT("author_not_active", "ann", SET);
    EXPECT("ok", "chair", "member.update", "{'id':'ann','status':'retired'}");
    EXPECT("author_not_active", "ann", SET);
    EXPECT("ok", "chair", "member.update", "{'id':'cy','add_classes':['operator']}");
    EXPECT("author_not_chair", "cy", SET);
}

static const struct {
    const char *kind, *body;
} FOR_CHAIRS[] = {
    {"cluster.set", "{'reads':'members'}"},
    {"cluster.set", "{'auto_replace_s':600,'confirm_joins':true}"},
    {"cluster.set", "{'trustees':[]}"},
    {"member.update", "{'id':'ann','add_roles':['chair']}"},
    {"member.update", "{'id':'cy','add_roles':['operator']}"},
    {"member.update", "{'id':'dee','status':'active'}"},
    {"member.revoke", "{'id':'cy'}"},
    {"poll.close", "{'id':'p'}"},
    {"poll.cancel", "{'id':'p','reason':'No'}"},
};

static void an_operator_is_no_chair(void **state)
{
    (void)state;
    appoint();
    keys_open_poll("p");
    for (size_t i = 0; i < sizeof FOR_CHAIRS / sizeof FOR_CHAIRS[0]; i++) {
        EXPECT("author_not_chair", "ann", FOR_CHAIRS[i].kind, "%s", FOR_CHAIRS[i].body);
        assert_string_not_equal(keys_outcome(machine_submit(&audited, "dee", FOR_CHAIRS[i].kind,
                                                            "%s", FOR_CHAIRS[i].body)),
                                "ok");
    }
}

/* The author is checked before the body, so an empty body shows who may send a command. */
static void an_operator_sends_no_other_command_for_chairs(void **state)
{
    (void)state;
    static const char *const kinds[] = {
        "comment.hide",  "constitution.apply", "link.open",  "meeting.call", "member.admit",
        "member.invite", "member.recover",     "policy.put", "poll.extend",  "poll.open",
        "proposal.move", "text.withhold",      "track.put"};
    appoint();
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        EXPECT("author_not_chair", "ann", kinds[i], "{}");
        EXPECT("author_applicant", "dee", kinds[i], "{}");
    }
}

static void the_auditor_objects_if_an_operator_acts_as_a_chair(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof FOR_CHAIRS / sizeof FOR_CHAIRS[0]; i++) {
        appoint();
        keys_open_poll("p");
        FORGE("the author was no chair",
              machine_submit(&audited, "ann", FOR_CHAIRS[i].kind, "%s", FOR_CHAIRS[i].body));
    }
}

static void under_a_constitution_only_the_file_gives_the_power(void **state)
{
    (void)state;
    appoint();
    audited_adopt("");
    assert_string_not_equal(keys_outcome(machine_submit(&audited, "ann", SET)), "ok");
    EXPECT("author_applicant", "dee", SET);
}

static void a_constitution_keeps_the_operators_who_are_active(void **state)
{
    (void)state;
    appoint();
    audited_adopt("'groups':{'operator':{}},'powers':{'nodes':['operator']}");
    EXPECT("ok", "ann", SET);
    EXPECT("author_applicant", "dee", SET);
}

static void the_role_gives_nothing_before_version_5(void **state)
{
    (void)state;
    machine_ok(&released, "chair", "member.admit", "{'id':'ann','key':'%s','roles':['operator']}",
               machine_key("ann"));
    machine_refused(&released, "not_chair", "ann", SET);
    machine_add(&released, "chair", "cluster.upgrade", "{'rules':5}");
    machine_add(&released, "ann", SET);
    machine_apply_batch(&released, NULL);
    assert_string_equal(keys_outcome(json_array_get(released.replies, 1)), "ok");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        KEYS_TEST(an_operator_runs_the_nodes),
        KEYS_TEST(an_operator_who_is_an_applicant_is_on_no_roll),
        KEYS_TEST(an_operator_ends_a_poll_whose_closing_was_set_aside),
        KEYS_TEST(the_power_ends_with_the_role_or_the_status),
        KEYS_TEST(an_operator_is_no_chair),
        KEYS_TEST(an_operator_sends_no_other_command_for_chairs),
        AUDITED_TEST(the_auditor_objects_if_an_operator_acts_as_a_chair),
        KEYS_TEST(under_a_constitution_only_the_file_gives_the_power),
        KEYS_TEST(a_constitution_keeps_the_operators_who_are_active),
        MACHINE_TEST(the_role_gives_nothing_before_version_5, &released, 4),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
