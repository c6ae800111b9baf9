/* Tests the plan of a constitution against a source with generated members. */
#include "unit/client/constitution/planner_node.h"

/* A council of three expels members, and all members recall it in 10 days. */
#define COUNCIL(enact_)                                                                           \
    "{'groups':{'council':{'seats':3,'initial':['m1','m2',{'id':'m3'}]}},'policies':{" MAJORITY   \
    "},'tracks':{" AMEND ",'recall':{'may':['group:council'],'steps':[" VOTE(                     \
        "members", DAY "0") "]},'expel':{'effects':[{'member.revoke':{'id':'$member'}}],'steps':" \
                            "[" VOTE("council", DAY) enact_ "]}}}"

static void a_council_that_expels_faster_than_a_recall_is_a_warning(void **state)
{
    (void)state;
    struct answer plan = first_plan(COUNCIL(""));
    assert_says(plan, "warnings",
                "council can remove those who could recall it in 1 day (track expel), and a recall "
                "takes 10 days (track recall)");
    assert_says(plan, "detours",
                "2 members can remove members on the track expel. That takes fewer members than "
                "passing amend and recall.");
    plan = first_plan(COUNCIL(",{'name':'wait','kind':'enact','after':" DAY "0}"));
    assert_false(says(plan, "warnings", "recall"));
    assert_says(plan, "detours", "on the track expel");
}

static void an_expulsion_that_no_amendment_can_stop_is_a_warning(void **state)
{
    (void)state;
    struct answer plan = first_plan(
        "{'groups':{'council':{'initial':['m1']}},'policies':{" MAJORITY "},'tracks':{"
        "'amend':{'may':['rules'],'steps':[" VOTE(
            "members", DAY "0") "]},"
                                "'recall':{'may':['group:council'],'steps':[" VOTE(
                                    "members",
                                    DAY) "]},"
                                         "'expel':{'may':['membership'],'steps':[" VOTE(
                                             "council",
                                             DAY) ",{'name':'wait','kind':'enact','after':" DAY
                                                  "}]}}}");
    assert_says(plan, "warnings",
                "on the track expel. Only an amendment does, which takes 10 days.");
}

static void a_concern_that_nobody_can_resolve_is_a_warning(void **state)
{
    (void)state;
    struct answer plan = first_plan(
        "{'policies':{" MAJORITY "},'tracks':{" AMEND ",'motion':{'categories':['motion'],'steps':["
        "{'name':'talk','kind':'discussion','at_most':" DAY "}," VOTE("members", DAY) "]}}}");
    assert_says(plan, "warnings", "On the track motion, anybody can stop any proposal");
}

static void a_group_with_half_of_its_seats_empty_passes_nothing(void **state)
{
    (void)state;
    struct answer plan = first_plan(
        "{'groups':{'board':{'seats':2,'initial':['m1']}},'policies':{" MAJORITY "},'tracks':{"
        "'amend':{'may':['rules'],'from':['board'],'steps':[" VOTE(
            "board", DAY) "]},"
                          "'order':{'categories':['order'],'steps':[" VOTE("board", DAY) "]}}}");
    assert_string_equal(answer_text(plan, "tracks.0.pass"), "5");
    assert_false(answer_has(plan, "tracks.1.pass"));
    assert_says(plan, "warnings", "board has 1 holder for 2 seats");
    assert_says(plan, "warnings", "No proposal can pass on the track order: nobody can vote.");
    assert_says(plan, "warnings", "so all members decide amendments");
}

static void an_amendment_needs_no_invitee_as_sponsor(void **state)
{
    (void)state;
    const char *file = "{'policies':{" MAJORITY "},'tracks':{'amend':{'may':['rules'],'steps':["
                       "{'name':'sponsors','kind':'review','by':['members'],'approvals':8,"
                       "'objections':'ignore'}," VOTE("members", DAY) "]}}}";
    assert_string_equal(answer_text(first_plan(file), "tracks.0.pass"), "9");
    node.invitees = 2;
    assert_string_equal(answer_text(first_plan(file), "tracks.0.pass"), "7");
}

static void all_members_sponsor_if_no_voter_has_joined(void **state)
{
    (void)state;
    node.invitees = 1;
    struct answer plan = first_plan(
        "{'groups':{'board':{'initial':['m0']}},'policies':{" MAJORITY "},'tracks':{'amend':{"
        "'may':['rules'],'from':['board'],'steps':[{'name':'sponsors','kind':'review',"
        "'by':['board'],'approvals':3,'objections':'ignore'}," VOTE("board", DAY) "]}}}");
    assert_string_equal(answer_text(plan, "tracks.0.pass"), "4"); /* m0 and three sponsors */
}

static void a_manager_cannot_block_a_change_of_the_own_group(void **state)
{
    (void)state;
    struct answer plan = first_plan(
        "{'groups':{'lead':{'initial':['m1']}},'powers':{'rules':['lead']},'policies':{" MAJORITY
        "},'tracks':{" AMEND ",'offices':{'may':['group:lead'],'managers':['lead'],'steps':[" VOTE(
            "members", DAY) "]}}}");
    assert_string_equal(answer_text(plan, "tracks.1.block"), "5");
    assert_string_equal(
        answer_format(plan, "{powers.2.powers:list} {powers.2.pass} {powers.2.block}"),
        "group:lead 5 5");
    assert_says(plan, "detours", "m1 can replace the whole file alone, by hand");
    assert_says(plan, "warnings", "The rules do not bind m1");
    assert_says(plan, "warnings", "On the track offices, an author can shut out a manager");
}

static void a_manager_cannot_block_a_fixed_effect_on_the_own_person(void **state)
{
    (void)state;
    struct answer plan = first_plan(
        "{'groups':{'lead':{'initial':['m1']}},'policies':{" MAJORITY "},'tracks':{" AMEND
        ",'oust':{'effects':[{'member.revoke':{'id':'m1'}}],'managers':['lead'],'steps':[" VOTE(
            "members", DAY) "]}}}");
    assert_string_equal(answer_text(plan, "tracks.1.block"), "5");
}

static void the_heaviest_member_can_pass_alone(void **state)
{
    (void)state;
    node.member_count = 2;
    node.has_weights = true;
    assert_says(first_plan("{'policies':{" MAJORITY "},'tracks':{" AMEND "}}"), "alone",
                "m1 can: pass any proposal on amend.");
}

#define TRACK(name_, ms_) \
    "'" name_ "':{'categories':['" name_ "'],'steps':[" VOTE("members", ms_) "]}"
#define PROPOSAL(id_, track_, stage_) \
    "{'id':'" id_ "','track':'" track_ "','stage':'" stage_ "','constitution':1}"

static void an_amendment_says_what_happens_to_proposals_and_labels(void **state)
{
    (void)state;
    node.proposals = "{'items':[" PROPOSAL("A", "same", "submitted") "," PROPOSAL(
        "B", "slow",
        "submitted") "," PROPOSAL("C", "slow",
                                  "voting") "," PROPOSAL("D", "gone",
                                                         "revision") "," PROPOSAL("E", "gone",
                                                                                  "accepted") "]}";
    struct answer plan = planner_make(
        &node.source,
        file_of("{'groups':{'g2':{}},'policies':{" MAJORITY "},'tracks':{" AMEND
                "," TRACK("same", DAY) "," TRACK("slow", DAY) "," TRACK("gone", DAY) "}}"),
        file_of("{'reads':'public','groups':{'g1':{'initial':['m5']},'g2':{'initial':['m6']}},'"
                "policies':{" MAJORITY "},'tracks':{" AMEND
                "," TRACK("same", DAY) "," TRACK("slow", DAY "0") "}}"),
        "");
    assert_string_equal(answer_text(plan, "dangers.0.code"), "opens");
    assert_string_equal(
        words_list_join(answer_at(plan, "consequences"), "\n"),
        "The vote on C goes on under the old rules.\n"
        "The proposal B starts again, or returns to its author if it no longer fits.\n"
        "The proposal D is withdrawn, because the file lacks its track.\n"
        "The group g1 starts with m5.\n"
        "The old label g1 does not count: the new group has only the members in `initial`.");
    assert_says(plan, "warnings", "The group g2 exists, so its new `initial` changes nothing.");
}

#define LAZY(ms_)                                                                   \
    "{'name':'lazy','kind':'review','by':['members'],'approvals':0,'at_least':" ms_ \
    ",'routes':{'done':'enact','objected':'vote'}}," VOTE("members", DAY)

/* Expects "PASS UNOPPOSED BLOCK" of the first track. */
static void expect_figures(const char *file, const char *expected)
{
    assert_string_equal(
        answer_format(answer_at(first_plan(file), "tracks.0"), "{pass} {unopposed} {block}"),
        expected);
}

static void the_figures_follow_routes_and_conditions(void **state)
{
    (void)state;
    /* One objection of nine members only forces the vote. */
    expect_figures(BOARD("", LAZY("259200000")), "5 1 5");
    /* Five win the first vote, and two of them sit on the board. Two of the board stop it. */
    expect_figures(BOARD("", VOTE("members", DAY) ",{'name':'second','kind':'vote','by':['board'],"
                                                  "'policy':'majority','open_for':1}"),
                   "5 1 2");
    /* A review in place of a vote. The author can be one of the two who approve. */
    expect_figures(BOARD("", "{'name':'r','kind':'review','by':['board'],'self_review':true,"
                             "'conditions':['approve > 1/2 of seats'],'within':1}"),
                   "2 2 2");
    /* Four yes, and more than the noes. Two on the board can refuse their consent. */
    expect_figures(
        BOARD(",'own':{'method':'yesno','conditions':['yes >= 4','yes > no','yes in board >= 2']}",
              "{'name':'vote','kind':'vote','policy':'own','open_for':1}"),
        "5 4 2");
}

/* Two bodies, an officer, and a track `t` for applicants, so that no author is among them. */
#define BODIES(policies_, steps_)                                                   \
    "{'groups':{'a':{'initial':['m1','m2','m3']},'b':{'initial':['m4','m5','m6']}," \
    "'ab':{'initial':['m3','m4','m5']},'four':{'initial':['m1','m2','m3','m4']},"   \
    "'head':{'initial':['m7']}},'policies':{" MAJORITY policies_                    \
    "},'tracks':{'t':{'from':['applicants'],'steps':[" steps_ "]}," AMEND "}}"
#define REVIEW_OF_A(rest_) STEP("r", "a", "'kind':'review','within':1," rest_) ","
#define OWN(rest_)         ",'own':{'method':'yesno','pass':[1,2,'>']" rest_ "}"

static void expect_block(const char *file, const char *expected)
{
    assert_string_equal(
        answer_format(answer_at(first_plan(file), "tracks.0"), "{words.block}: {words.blocked_by}"),
        expected);
}

static void blockers_must_close_every_path(void **state)
{
    (void)state;
#define ANY_TROUBLE "'approvals':2,'routes':{'done':'enact','objected':'vote','late':'vote'}"
    /* One of a objects, and two of b win the vote that follows. */
    expect_block(BODIES("", REVIEW_OF_A(ANY_TROUBLE) VOTE("b", DAY)), "3: voting no");
    /* m3 objects, and also votes no. */
    expect_block(BODIES("", REVIEW_OF_A(ANY_TROUBLE) VOTE("ab", DAY)), "2: voting no");
    /* If two of a are silent, the third objects and so gets a vote. All three must be silent. */
    expect_block(BODIES("", REVIEW_OF_A("'approvals':2,'routes':{'done':'enact','objected':'vote'}")
                                VOTE("members", DAY)),
                 "3: reviewing");
    /* Three voters cannot give four yes, so one objection is final. */
    expect_block(BODIES(OWN(",'conditions':['yes >= 4']"),
                        REVIEW_OF_A(ANY_TROUBLE)
                            STEP("vote", "b", "'kind':'vote','policy':'own','open_for':1")),
                 "1: reviewing");
    /* b can override a, so two of each must vote no. */
    expect_block(BODIES(OWN(""), FIRST_VOTE("a", "'failed':'vote'") VOTE("b", DAY)),
                 "4: voting no");
    /* With a quorum of all, one of a stays away, and the vote never fails. */
    expect_block(
        BODIES(OWN(",'quorum':[1,1,'heads']"), FIRST_VOTE("a", "'failed':'vote'") VOTE("b", DAY)),
        "1: staying away");
}

static void an_outcome_with_a_route_does_not_block(void **state)
{
    (void)state;
    /* Staying away only moves the vote to all nine members. Two of a can still vote no. */
    expect_block(BODIES(OWN(",'quorum':[1,1,'heads']"),
                        FIRST_VOTE("a", "'no_quorum':'vote'") VOTE("members", DAY)),
                 "2: voting no");
    /* One veto only moves the vote to all members. Two vetoes reject, and so do five noes. */
    expect_block(BODIES(OWN(",'veto':{'class':'a','revise':[1,3],'reject':[2,3]}"),
                        FIRST_VOTE("members", "'to_revision':'vote'") VOTE("members", DAY)),
                 "2: a veto");
    /* Two of four tie with a rival, and then the head decides: three members either way. */
#define CASTING \
    BODIES(",'own':{'method':'ranked'}", FIRST_VOTE("four", "'tied':'vote'") VOTE("head", DAY))
    expect_figures(CASTING, "3 1 3");
}

/* The second vote has the weights 5, 6 and 7, so any two win it, and no single member blocks. */
static void unequal_weights_of_a_second_body_give_no_figure(void **state)
{
    (void)state;
    node.has_weights = true;
    expect_block(BODIES(OWN(""), FIRST_VOTE("head", "'failed':'vote'") VOTE("b", DAY)),
                 "?: voting no");
}

static void a_silence_of_less_than_72_hours_is_a_warning(void **state)
{
    (void)state;
    assert_says(first_plan(BOARD("", LAZY("255600000"))), "warnings",
                "On the track t, a proposal passes the step lazy after only 71 hours of silence");
    assert_false(says(first_plan(BOARD("", LAZY("259200000"))), "warnings", "silence"));
}

#define CHECK "{'name':'check','kind':'review','by':['board'],'approvals':1,'within':1}"
#define ENACT "{'name':'enact','kind':'enact'}"

static void a_review_after_an_unwritten_enact_is_a_warning(void **state)
{
    (void)state;
    assert_says(first_plan(BOARD("", VOTE("members", DAY) "," CHECK)), "warnings",
                "On the track t, a proposal is enacted before the review check");
    assert_false(says(first_plan(BOARD("", VOTE("members", DAY) "," ENACT "," CHECK)), "warnings",
                      "is enacted before"));
}

/* The proposal passes if the board is silent. If the board objects, m4 overrides it alone. */
static void an_override_of_objections_needs_no_reviewer(void **state)
{
    (void)state;
    struct answer plan = first_plan(
        "{'groups':{'board':{'initial':['m1','m2','m3']},'head':{'initial':['m4']}},"
        "'policies':{" MAJORITY "},'tracks':{'t':{'categories':['t'],'steps':["
        "{'name':'r','kind':'review','by':['board'],'at_least':1,'conditions':['object < 2'],"
        "'routes':{'done':'enact','objected':'vote'}}," VOTE("head", DAY) "]}," AMEND "}}");
    assert_int_equal(answer_u64(plan, "tracks.0.pass"), 1);
}

static void a_further_call_takes_90_days_by_default(void **state)
{
    (void)state;
    assert_says(first_plan("{'policies':{'majority':{'method':'yesno','pass':[1,2,'>'],"
                           "'quorum':[1,2,'heads']}},'tracks':{" AMEND "}}"),
                "detours", "each further call takes at least 90 days");
}

/* A board that votes at its meetings. */
#define SITTING(more_)                                                                          \
    "{" more_ "'groups':{'board':{'initial':['m1','m2']}},'policies':{" MAJORITY                \
    "},'tracks':{'t':{'categories':['t'],'steps':[{'name':'vote','kind':'vote','by':['board']," \
    "'policy':'majority','open_for':1,'meeting':{}}]}," AMEND "}}"

static void a_meeting_that_nobody_can_call_is_a_warning(void **state)
{
    (void)state;
    const char *warning = "the step vote waits for a meeting of the group board, but none";
    assert_says(first_plan(SITTING("")), "warnings", warning);
    assert_says(first_plan(SITTING("'meetings':{'all':{'at':1}},")), "warnings", warning);
    assert_false(says(first_plan(SITTING("'meetings':{'own':{'at':1,'group':'board'}},")),
                      "warnings", warning));
    assert_false(
        says(first_plan(SITTING("'powers':{'meetings:board':['board']},")), "warnings", warning));
}

static void a_track_is_drawn_within_its_columns(void **state)
{
    (void)state;
    struct answer plan = first_plan(BOARD("", LAZY("259200000")));
    assert_string_equal(words_list_join(drawing_lines(answer_at(plan, "flows.0.steps"), 60), "\n"),
                        "     [lazy] Needs no approval from members, and passes after\n"
                        "         3 days without an objection.\n"
                        "+--------- if it passed the review, it goes to “enact”\n"
                        "| +------- if reviewers objected, it goes to “vote”\n"
                        "| +->[vote] A vote of 1 day by the rule “Majority”. All\n"
                        "|     |  members vote.\n"
                        "|     |  - if the vote failed, it is rejected\n"
                        "|     v\n"
                        "+--->[enact] It is enacted at once.");
}

static void voters_read_the_steps_of_a_changed_track(void **state)
{
    (void)state;
    struct answer plan = planner_make(&node.source, file_of(BOARD("", LAZY("259200000"))),
                                      file_of(BOARD("", LAZY("345600000"))), "");
    assert_says(plan, "changes", "at_least was 3 days, and becomes 4 days");
    assert_says(planner_summary(plan), "",
                "The track t, step lazy: Needs no approval from members, and passes after 4 days "
                "without an objection. If it passed the review, it goes to “enact”. If reviewers "
                "objected, it goes to “vote”.");
    assert_false(says(planner_summary(plan), "", "The track amend, step"));
}

static void no_difference_is_hidden(void **state)
{
    (void)state;
    struct answer changes = planner_differences(
        file_of("{'text':'a\\nb b\\nc','tracks':{'t':{'steps':[{'name':'x'}]}}}"),
        file_of("{'text':'a\\nc\\nc','odd':{'k':[true]},'tracks':{'t':{'steps':[{'name':'x','new':'"
                "\\n- Fine.'}]}}}"));
    assert_int_equal(answer_count(changes, ""), 4);
    assert_says(changes, "", "The text loses the line “b b”.\nThe text gains the line c.");
    assert_says(changes, "", "The file: odd is set to {k: [true]}.");
    assert_says(changes, "", "The track t, step x: new is set to “");
    assert_false(says(changes, "", "\n- Fine"));
    assert_says(planner_differences(file_of("{'text':'a\\nb'}"), file_of("{'text':'b\\na'}")), "",
                "rearranged");
}

static void voters_get_the_changes_and_the_figures(void **state)
{
    (void)state;
    node.in_force = "{'version':1,'sha256':'aa','file':{'title':'A'}}";
    struct answer lines =
        planner_lines(&node.source,
                      file_of("{'replaces':'aa','file':{'title':'B','policies':{" MAJORITY
                              "},'tracks':{" AMEND "}}}"),
                      true);
    assert_string_equal(answer_text(lines, "0"), "The file: title was A, and becomes B.");
    assert_says(lines, "",
                "The track amend: voters 9, fewest who can pass 5 if all others vote no, "
                "and at least 1 if few take part; fewest who can block 5.");
    assert_says(lines, "", "Warning: Nobody holds the power `nodes`");
}

static void a_failed_query_gives_no_plan(void **state)
{
    (void)state;
    static const char *const methods[] = {"member.list", "cluster.get", "proposal.list",
                                          "policy.list", "track.list"};
    for (size_t i = 0; i < sizeof methods / sizeof methods[0]; i++) {
        node.fails = methods[i];
        assert_null(first_plan(COUNCIL("")).json);
        assert_false(node.scope.failed);
    }
}

static void the_plan_of_a_large_assembly_is_exact_and_short(void **state)
{
    (void)state;
    struct builder groups = builder_begin(&node.scope);
    struct builder powers = builder_begin(&node.scope);
    for (unsigned i = 0; i < 256; i++) {
        builder_add_item(&groups, ",", scope_format(&node.scope, "'g%u':{}", i));
        builder_add_item(&powers, ",", scope_format(&node.scope, "'group:g%u':['g%u']", i, i % 8));
    }
    node.member_count = 100000;
    node.has_weights = true;
    struct answer plan = first_plan(scope_format(
        &node.scope,
        "{'groups':{%s},'powers':{%s},'policies':{" MAJORITY "},'tracks':{" AMEND
        ",'t':{'categories':['t'],'steps':["
        "{'name':'a','kind':'review','by':['g1'],'approvals':3,'objections':6},"
        "{'name':'b','kind':'review','by':['g2','g3'],'approvals':2,'objections':8}," VOTE(
            "members", DAY) "]}}}",
        groups.text, powers.text));
    /* The weights 1 to 70,710 add up to 2,499,987,405, just below half of 5,000,050,000. */
    assert_string_equal(answer_format(plan, "{tracks.0.pass} {tracks.0.block}"), "29290 29290");
    assert_string_equal(
        answer_format(plan, "{tracks.1.pass} {tracks.1.unopposed} {tracks.1.block}"), "29290 4 7");
    assert_true(answer_has(plan, "tracks.1.exact"));
    assert_int_equal(answer_count(plan, "alone"), 8);
    assert_int_equal(answer_count(plan, "powers"), 9);
}

/* Returns the plan of a first file, whose amendments are secret and have these further keys. */
static struct answer plan_secret(const char *file_keys, const char *step_keys)
{
    const char *text = scope_format(
        &node.scope,
        "{'title':'T',%s'policies':{" MAJORITY "},'tracks':{'amend':{'may':['rules'],'steps':["
        "{%s'name':'vote','kind':'vote','policy':'majority','open_for':9,'hidden':'secret'}]}}}",
        file_keys, step_keys);
    return planner_make(&node.source, answer_borrow(&node.scope, NULL), file_of(text), "");
}

static bool has_line(struct answer plan, const char *part, const char *text)
{
    return strstr(words_list_join(answer_at(plan, part), "\n"), text) != NULL;
}

static void the_plan_says_who_could_read_hidden_ballots(void **state)
{
    (void)state;
    node.member_count = 4;
    struct answer plan = plan_secret("", "");
    assert_true(has_line(plan, "consequences", "Any 2 of these trustees together"));
    assert_true(has_line(plan, "consequences", "tr2 (run by m0) and tr3 (run by m1)."));
    assert_true(has_line(plan, "warnings", "m0 runs enough trustees"));
    assert_true(has_line(plan, "warnings", "the next one has open ballots"));
    assert_false(has_line(plan, "warnings", "cannot begin"));
    plan = plan_secret("'trustees':['tr2','tr3','tr4'],", "");
    assert_true(has_line(plan, "consequences", "tr4 (run by m2)"));
    assert_false(has_line(plan, "warnings", "runs enough trustees"));
    assert_false(has_line(plan, "warnings", "those of the nodes"));
    plan = plan_secret("'trustees':['nodes'],", "");
    assert_true(has_line(plan, "warnings", "The trustees are those of the nodes."));
    node.fails = "trustee.list";
    assert_null(plan_secret("", "").json);
}

static void a_secret_vote_that_cannot_begin_is_a_warning(void **state)
{
    (void)state;
    node.member_count = 4;
    assert_false(has_line(plan_secret("", "'least':4,"), "warnings", "cannot begin"));
    assert_true(has_line(plan_secret("", "'least':5,"), "warnings", "fewer than 5 voters"));
    node.has_weights = true;
    assert_true(has_line(plan_secret("", ""), "warnings", "unequal weights"));
    node.member_count = 10001;
    assert_true(has_line(plan_secret("", ""), "warnings", "it has more than 10"));
}

#define ELECTING(keys_)                                                                            \
    "{'title':'T','groups':{'board':{'seats':1,'term':9,'initial':['m1']}},'policies':{" MAJORITY  \
    ",'choice':{" keys_ "'method':'approval'}},'tracks':{" AMEND ",'election':{'elects':{'group':" \
    "'board'},'steps':[{'name':'vote','kind':'vote','policy':'choice','open_for':9}]}}}"

static void the_plan_says_when_elections_become_secret(void **state)
{
    (void)state;
    const struct answer with_key = file_of(ELECTING("'hidden':'secret-if-possible',"));
    const struct answer without = file_of(ELECTING(""));
    node.member_count = 2;
    struct answer plan = planner_make(&node.source, without, with_key, "");
    assert_true(has_line(plan, "consequences", "public until the group first has trustees"));
    assert_false(has_line(plan, "warnings", "cannot begin"));
    node.member_count = 3;
    plan = planner_make(&node.source, answer_borrow(&node.scope, NULL), with_key, "");
    assert_true(has_line(plan, "consequences", "These elections are secret"));
    plan = planner_make(&node.source, without, without, "");
    assert_true(has_line(plan, "consequences", "add `hidden: secret-if-possible`"));
}

/* Of nine voters, six must vote. So six are needed to pass, and four block by staying away. */
static void the_least_ballots_of_a_secret_vote_act_as_a_quorum(void **state)
{
    (void)state;
    node.member_count = 9;
    struct answer plan = plan_secret("", "'least':6,");
    assert_int_equal(answer_u64(plan, "tracks.0.unopposed"), 6);
    assert_int_equal(answer_u64(plan, "tracks.0.block"), 4);
    assert_int_equal(answer_u64(plan_secret("", ""), "tracks.0.unopposed"), 3);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_council_that_expels_faster_than_a_recall_is_a_warning),
        TEST(an_expulsion_that_no_amendment_can_stop_is_a_warning),
        TEST(a_concern_that_nobody_can_resolve_is_a_warning),
        TEST(a_group_with_half_of_its_seats_empty_passes_nothing),
        TEST(an_amendment_needs_no_invitee_as_sponsor),
        TEST(all_members_sponsor_if_no_voter_has_joined),
        TEST(a_manager_cannot_block_a_change_of_the_own_group),
        TEST(a_manager_cannot_block_a_fixed_effect_on_the_own_person),
        TEST(the_heaviest_member_can_pass_alone),
        TEST(an_amendment_says_what_happens_to_proposals_and_labels),
        TEST(the_plan_says_who_could_read_hidden_ballots),
        TEST(a_secret_vote_that_cannot_begin_is_a_warning),
        TEST(the_plan_says_when_elections_become_secret),
        TEST(the_least_ballots_of_a_secret_vote_act_as_a_quorum),
        TEST(the_figures_follow_routes_and_conditions),
        TEST(blockers_must_close_every_path),
        TEST(an_outcome_with_a_route_does_not_block),
        TEST(unequal_weights_of_a_second_body_give_no_figure),
        TEST(a_silence_of_less_than_72_hours_is_a_warning),
        TEST(a_review_after_an_unwritten_enact_is_a_warning),
        TEST(an_override_of_objections_needs_no_reviewer),
        TEST(a_further_call_takes_90_days_by_default),
        TEST(a_meeting_that_nobody_can_call_is_a_warning),
        TEST(a_track_is_drawn_within_its_columns),
        TEST(voters_read_the_steps_of_a_changed_track),
        TEST(no_difference_is_hidden),
        TEST(voters_get_the_changes_and_the_figures),
        TEST(a_failed_query_gives_no_plan),
        TEST(the_plan_of_a_large_assembly_is_exact_and_short),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
