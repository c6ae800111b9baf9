/* Tests further calls of amendments, and what a new constitution does to undecided proposals. */
#include "unit/support/assembly.h"

#define UNANIMOUS "'unanimous':{'method':'yesno','base':'eligible','pass':[1,1,'>=']}"

/* Returns a file that these groups amend unanimously. The board has three seats. */
static json_t *strict_file(const char *title, const char *voters)
{
    return constitution_file(
        "{'title':'%s','second_call':2592000000,'policies':{" UNANIMOUS "},"
        "'groups':{'board':{'seats':3,'initial':['ada','bob']}},"
        "'tracks':{'amend':{'from':['%s'],'steps':[{'name':'vote','kind':'vote','by':['%s'],"
        "'policy':'unanimous','open_for':86400000}]}}}",
        title, voters, voters);
}

static void propose_strict(const char *author, const char *voters)
{
    assembly_propose(author, "a", strict_file("Second", voters));
}

static void call_again(const char *author)
{
    tracks_expect(&assembly, "a", "submitted: vote 1 active absent");
    machine_ok(&assembly, author, "proposal.repeat", "{'id':'a'}");
}

static void expect_version(const char *version)
{
    assembly_expect_answer("constitution.get", "{}", "version", version);
}

/* --- Further calls --- */

/* Of four absent members, the calls count two, one and none. */
static void each_call_halves_the_absent(void **state)
{
    (void)state;
    constitution_put(&assembly, "chair", strict_file("First", "members"));
    propose_strict("cy", "members");
    for (unsigned call = 1; call <= 3; call++) {
        assembly_vote("a", "cy", "yes");
        assembly_pass(30 * DAY + 1);
        call_again("cy");
    }
    assembly_vote("a", "cy", "yes");
    assembly_pass(30 * DAY + 1);
    expect_version("2");
    assembly_expect_notices("call", "cy a, cy a, cy a");
}

static void models_without_a_name_can_amend(void **state)
{
    (void)state;
    machine_ok(&assembly, "chair", "member.admit", "{'id':'nameless','key':'%s','kind':'model'}",
               machine_key("nameless"));
    machine_ok(&assembly, "chair", "member.admit",
               "{'id':'named','key':'%s','kind':'model','model':'m-1'}", machine_key("named"));
    constitution_put(&assembly, "chair",
                     constitution_file("{'policies':{'majority':{'by':'required'}}}"));
    assembly_propose("cy", "a", constitution_file("{'title':'Second'}"));
    assembly_refused("by_missing", "named", "ballot.cast",
                     "{'poll':'a-vote','answers':[{'q':'a','a':'yes'}]}");
    assembly_vote("a", "nameless", "yes");
    assembly_pass(DAY + 1);
    expect_version("2");
}

static void a_no_earns_no_further_call(void **state)
{
    (void)state;
    constitution_put(&assembly, "chair", strict_file("First", "members"));
    propose_strict("cy", "members");
    assembly_vote("a", "ada bob cy", "yes");
    assembly_vote("a", "dee", "no");
    assembly_pass(DAY + 1);
    tracks_expect(&assembly, "a", "rejected: vote 1 rejected");
    assembly_refused("repeat_not_stuck", "cy", "proposal.repeat", "{'id':'a'}");
}

static void other_tracks_have_no_further_call(void **state)
{
    (void)state;
    constitution_put(&assembly, "chair",
                     constitution_file("{'policies':{'majority':{'base':'eligible'}}}"));
    assembly_submit("cy", "a", "");
    assembly_vote("a", "cy", "yes");
    assembly_pass(DAY + 1);
    tracks_expect(&assembly, "a", "rejected: vote 1 rejected");
}

static void a_revision_begins_with_the_first_call(void **state)
{
    (void)state;
    constitution_put(&assembly, "chair", strict_file("First", "members"));
    propose_strict("cy", "members");
    assembly_pass(DAY + 1);
    call_again("cy");
    assembly_pass(30 * DAY + 1);
    machine_ok(&assembly, "cy", "proposal.revise",
               "{'id':'a','effects':[{'constitution.apply':%s}]}",
               constitution_body(&assembly, strict_file("Third", "members")));
    assembly_expect("a", "step.call", "0");
    assembly_vote("a", "chair ada bob cy", "yes");
    assembly_pass(DAY + 1);
    tracks_expect(&assembly, "a", "submitted: vote 1 active absent");
    assembly_expect_notices("amendment", "cy a, cy a");
}

static void all_members_replace_voters_who_ignore_a_second_call(void **state)
{
    (void)state;
    constitution_put(&assembly, "chair", strict_file("First", "board"));
    assembly_submit_refused("track_not_for_author", "cy", "'track':'amend'");
    propose_strict("ada", "members");
    assembly_pass(DAY + 1);
    call_again("ada");
    assembly_expect("a", "step.groups", "['board']");
    assembly_pass(30 * DAY + 1);
    call_again("ada");
    assembly_expect("a", "step.groups", "['members']");
    assembly_vote("a", "chair cy dee", "yes");
    assembly_pass(30 * DAY + 1);
    expect_version("2");
}

static void all_members_replace_voters_who_cannot_vote(void **state)
{
    (void)state;
    constitution_put(&assembly, "chair", strict_file("First", "board"));
    machine_ok(&assembly, "bob", "group.remove", "{'group':'board','members':['bob']}");
    assembly_submit_refused("track_not_for_author", "new", "'track':'amend'");
    propose_strict("cy", "members");
    assembly_carry("a");
    expect_version("2");
}

/* --- Proposals under a new constitution --- */

#define CHECKED \
    "'steps':[" ASSEMBLY_REVIEW("check") "}," ASSEMBLY_REVIEW("again") "}," CONSTITUTION_VOTE "]"
#define SEAT "'track':'seats','effects':[{'group.add':{'group':'board','members':['bob']}}]"

/* Adopts a file that the clerk ada can replace by hand, with these changes. */
static void adopt(const char *author, const char *changes)
{
    json_t *file = constitution_file(
        "{'groups':{'clerk':{'initial':['ada']},'board':{}},'powers':{'rules':['clerk']},"
        "'policies':{'other':{'method':'yesno','pass':[1,2,'>'],'quorum':[1,2,'heads']}},"
        "'tracks':{'motion':{'managers':['clerk']," CHECKED "},"
        "'minor':{'categories':['minor','small'],'steps':[" ASSEMBLY_REVIEW(
            "check") "},"
                     "{'name':'vote','kind':'vote','policy':'other','open_for':86400000}]},"
                     "'seats':{'may':['group:board'],'steps':[" CONSTITUTION_VOTE "]},"
                     "'expel':{'effects':[{'member.revoke':{'id':'$member'}}]," CHECKED "}}}");
    json_t *patch = machine_json("%s", changes);
    assert_int_equal(json_object_update_recursive(file, patch), 0);
    json_decref(patch);
    for (void *i = json_object_iter(json_object_get(file, "tracks")); i != NULL;) {
        json_t *tracks = json_object_get(file, "tracks");
        void *next = json_object_iter_next(tracks, i);
        if (json_is_null(json_object_iter_value(i))) {
            json_object_del(tracks, json_object_iter_key(i));
        }
        i = next;
    }
    constitution_put(&assembly, author, file);
}

#define STRICTER "{'policies':{'majority':{'pass':[4,5,'>=']}}}"

static void a_stricter_policy_restarts_stored_up_proposals(void **state)
{
    (void)state;
    adopt("chair", "{}");
    assembly_submit("cy", "stored", "");
    assembly_review("bob", "stored", "approve");
    assembly_submit("cy", "open", "");
    assembly_review("bob", "open", "approve");
    assembly_review("bob", "open", "approve");
    assembly_submit("cy", "other", "'category':'minor'");
    adopt("ada", STRICTER);
    assembly_pass(0);
    tracks_expect_steps(&assembly, "stored", "check done, again restarted, check");
    tracks_expect_steps(&assembly, "other", "check");
    assembly_expect("other", "constitution", "2");
    assembly_vote("open", "ada bob", "yes");
    assembly_vote("open", "cy", "no");
    assembly_pass(DAY + 1);
    assembly_expect("open", "stage", "'accepted'");
    assembly_expect("open", "constitution", "1");
}

static void no_proposal_outruns_the_sweep(void **state)
{
    (void)state;
    adopt("chair", "{}");
    assembly_submit("cy", "a", "");
    assembly_review("bob", "a", "approve");
    adopt("ada", STRICTER);
    assembly_review("bob", "a", "approve");
    tracks_expect_steps(&assembly, "a", "check done, again restarted, check");
    assembly_pass(0);
    tracks_expect_steps(&assembly, "a", "check done, again restarted, check");
}

static void a_vote_without_quorum_is_not_repeated_under_the_old_rule(void **state)
{
    (void)state;
    adopt("chair", "{}");
    assembly_submit("cy", "a", "'category':'minor'");
    assembly_review("bob", "a", "approve");
    adopt("ada", "{'policies':{'other':{'pass':[4,5,'>=']}}}");
    assembly_pass(0);
    tracks_expect(&assembly, "a", "voting: vote 2 active");
    assembly_pass(DAY + 1);
    tracks_expect_steps(&assembly, "a", "check done, vote restarted, check");
}

static void proposals_follow_their_category_or_stop(void **state)
{
    (void)state;
    adopt("chair", "{}");
    assembly_submit("cy", "moved", "'category':'small'");
    assembly_submit("cy", "lost", "'category':'minor'");
    assembly_submit("cy", "expel", "'track':'expel','member':'dee'");
    adopt("ada",
          "{'tracks':{'minor':{'categories':['tiny']},'motion':{'categories':['motion','small']},"
          "'expel':{'effects':[{'member.update':{'id':'$member','status':'retired'}}]}}}");
    assembly_pass(0);
    assembly_expect("moved", "track", "'motion'");
    tracks_expect(&assembly, "lost", "revision: check 1 returned");
    tracks_expect(&assembly, "expel", "revision: check 1 returned");
    machine_ok(&assembly, "cy", "proposal.revise", "{'id':'expel','title':'Retire'}");
    assembly_expect("expel", "effects", "[{'member.update':{'id':'dee','status':'retired'}}]");

    adopt("ada", "{'tracks':{'minor':null,'expel':null}}");
    assembly_pass(0);
    tracks_expect(&assembly, "lost", "withdrawn: check 1 withdrawn");
    assembly_expect("expel", "step.why", "'the constitution in force has no track \\\"expel\\\"'");
}

static void the_track_must_still_allow_the_effects(void **state)
{
    (void)state;
    adopt("chair", "{}");
    assembly_submit("cy", "a", SEAT);
    adopt("ada", "{'tracks':{'seats':{'may':['meetings']}}}");
    assembly_carry("a");
    tracks_expect(&assembly, "a", "revision: enact 2 returned");

    adopt("ada", "{}");
    assembly_submit("cy", "b", SEAT);
    assembly_submit("cy", "text", "'category':'minor'");
    assembly_review("bob", "text", "approve");
    adopt("ada", "{'tracks':{'seats':null,'minor':null}}");
    assembly_vote("text", ASSEMBLY_ALL, "yes");
    assembly_carry("b");
    tracks_expect(&assembly, "b", "revision: enact 2 returned");
    assembly_expect_holders("board", "");
    assembly_expect("text", "stage", "'accepted'");
}

static void an_amendment_ends_the_office_of_a_manager_at_once(void **state)
{
    (void)state;
    adopt("chair", "{}");
    assembly_submit("cy", "a", "");
    assembly_review("bob", "a", "approve");
    assembly_review("bob", "a", "approve");
    adopt("ada",
          "{'groups':{'judge':{'initial':['dee']}},'tracks':{'motion':{'managers':['judge']}}}");
    assembly_refused("not_manager", "ada", "proposal.reject", "{'id':'a','reason':'so'}");
    assembly_refused("not_manager", "dee", "proposal.reject", "{'id':'a','reason':'so'}");
}

static void open_poll_about(const char *id)
{
    machine_ok(&assembly, "chair", "poll.open",
               "{'id':'%s','title':'P','open_for_ms':86400000,"
               "'questions':[{'id':'%s','proposal':'%s','policy':'simple-majority'}]}",
               id, id, id);
}

static void the_first_adoption_restarts_or_withdraws(void **state)
{
    (void)state;
    machine_ok(&assembly, "chair", "track.put",
               "{'id':'motion','track':{'categories':['motion'],'steps':[" ASSEMBLY_TALK "]}}");
    assembly_submit("cy", "direct", "");
    assembly_submit("cy", "preset", "'track':'charter'");
    assembly_submit("cy", "kept", "'category':'motion'");
    assembly_submit("cy", "bare", "'track':'motion'");
    assembly_submit("cy", "passes", "'category':'motion'");
    assembly_submit("cy", "ignored", "");
    open_poll_about("passes");
    open_poll_about("ignored");
    adopt("chair", "{}");
    assembly_refused("proposal_without_track", "cy", "proposal.revise",
                     "{'id':'direct','body':'x'}");
    assembly_refused("reject_earlier_poll", "ada", "proposal.reject",
                     "{'id':'passes','reason':'so'}");
    assembly_pass(0);
    assembly_expect("direct", "stage", "'withdrawn'");
    assembly_expect("preset", "stage", "'withdrawn'");
    tracks_expect_steps(&assembly, "kept", "talk restarted, check");
    tracks_expect(&assembly, "bare", "revision: talk 1 returned");
    machine_ok(&assembly, "cy", "proposal.revise", "{'id':'bare','title':'Again'}");
    assembly_expect("bare", "category", "'motion'");
    tracks_expect_steps(&assembly, "bare", "talk returned, check");
    assembly_vote("passes", ASSEMBLY_ALL, "yes");
    assembly_pass(DAY + 1);
    assembly_expect("passes", "standing.state", "'in_force'");
    assembly_expect("ignored", "stage", "'withdrawn'");
}

static void the_sweep_takes_several_entries(void **state)
{
    (void)state;
    for (unsigned i = 0; i < 300; i++) {
        machine_add(&assembly, "chair", "proposal.submit", "{'id':'p%03u','title':'T','body':''}",
                    i);
    }
    machine_apply_batch(&assembly, NULL);
    adopt("chair", "{}");
    tracks_pass(&assembly, 1);
    assembly_expect("p000", "stage", "'withdrawn'");
    assembly_expect("p299", "stage", "'submitted'");
    assembly_pass(0);
    assembly_expect_answer("proposal.list", "{'underway':true}", "items", "[]");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        ASSEMBLY_TEST(each_call_halves_the_absent),
        ASSEMBLY_TEST(models_without_a_name_can_amend),
        ASSEMBLY_TEST(a_no_earns_no_further_call),
        ASSEMBLY_TEST(other_tracks_have_no_further_call),
        ASSEMBLY_TEST(a_revision_begins_with_the_first_call),
        ASSEMBLY_TEST(all_members_replace_voters_who_ignore_a_second_call),
        ASSEMBLY_TEST(all_members_replace_voters_who_cannot_vote),
        ASSEMBLY_TEST(a_stricter_policy_restarts_stored_up_proposals),
        ASSEMBLY_TEST(no_proposal_outruns_the_sweep),
        ASSEMBLY_TEST(a_vote_without_quorum_is_not_repeated_under_the_old_rule),
        ASSEMBLY_TEST(proposals_follow_their_category_or_stop),
        ASSEMBLY_TEST(the_track_must_still_allow_the_effects),
        ASSEMBLY_TEST(an_amendment_ends_the_office_of_a_manager_at_once),
        ASSEMBLY_TEST(the_first_adoption_restarts_or_withdraws),
        ASSEMBLY_TEST(the_sweep_takes_several_entries),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
