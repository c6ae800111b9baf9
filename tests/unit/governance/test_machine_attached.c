/* Tests amendments and motions that are attached to a proposal.  */
#include <stdio.h>

#include "unit/support/assembly.h"

#define SECOND      ASSEMBLY_REVIEW("second") ",'objections':'ignore'"
#define KEPT_SECOND SECOND ",'keep_reviews':true}"
#define ON_TRACK(effect_) \
    "{'effects':[" effect_ "],'max_open':200,'steps':[" SECOND "}," CONSTITUTION_VOTE "]}"
#define TAKES "'takes':['change','rest','close','drop']"

/* The discussion lasts from two to five days. */
#define TALK                                                                             \
    "{'name':'talk','kind':'discussion','at_least':172800000,'at_most':432000000," TAKES \
    ",'late':'next'}"

#define SEAT(member_) "'effects':[{'group.add':{'group':'board','members':['" member_ "']}}]"

/* clang-format off */
/* The chair is the clerk, who manages motions and can replace the file. */
static json_t *file_with(const char *steps)
{
    return constitution_file(
        "{'groups':{'board':{'seats':1},'clerk':{'initial':['chair']}},"
        "'powers':{'rules':['clerk'],'group:board':['clerk']},"
        "'policies':{'majority':{'quorum':[1,2,'heads']}},'tracks':{"
        "'motion':{'managers':['clerk'],'may':['group:board'],'steps':[%s]},"
        "'expel':{'recuse':true,'steps':[" KEPT_SECOND "," TALK "," CONSTITUTION_VOTE "],"
        "'effects':[{'member.update':{'id':'$member','status':'retired'}}]},"
        "'change':" ON_TRACK("{'proposal.amend':{}}") ","
        "'rest':" ON_TRACK("{'proposal.move':{'to':'postpone'}}") ","
        "'close':" ON_TRACK("{'proposal.move':{'to':'vote'}}") ","
        "'drop':" ON_TRACK("{'proposal.move':{'to':'reject'}}") "}}",
        steps);
}

static json_t *amendable_file(const char *title)
{
    return constitution_file(
        "{'title':'%s','tracks':{'change':" ON_TRACK("{'proposal.amend':{}}") ","
        "'amend':{'steps':[{'name':'talk','kind':'discussion','at_least':172800000,"
        "'at_most':172800000,'late':'next','takes':['change']}," CONSTITUTION_VOTE "]}}}",
        title);
}
/* clang-format on */

#define USUAL_STEPS KEPT_SECOND "," TALK "," CONSTITUTION_VOTE

/* Brings ada's proposal `main` to its discussion. */
static void begin_with(const char *steps, const char *fields)
{
    constitution_put(&assembly, "chair", file_with(steps));
    assembly_submit("ada", "main", fields);
    assembly_review("bob", "main", "approve");
    tracks_expect(&assembly, "main", "submitted: talk 2 active");
}

static void begin(void)
{
    begin_with(USUAL_STEPS, "");
}

/* The text of an attached proposal is its id. */
static void attach_with(const char *author, const char *id, const char *track, const char *fields)
{
    machine_ok(&assembly, author, "proposal.submit",
               "{'id':'%s','title':'T','body':'%s','main':'main','track':'%s'%s%s}", id, id, track,
               fields[0] == '\0' ? "" : ",", fields);
}

static void second(const char *id)
{
    assembly_review("chair", id, "approve");
    assembly_pass(0);
}

static void attach_seconded(const char *author, const char *id, const char *track)
{
    attach_with(author, id, track, "");
    second(id);
}

static void defeat(const char *id)
{
    assembly_vote(id, ASSEMBLY_ALL, "no");
    assembly_pass(DAY + 1);
}

static void expect_refused(const char *reason, const char *author, const char *fields)
{
    char all[512];
    snprintf(all, sizeof all, "'main':'main',%s", fields);
    assembly_submit_refused(reason, author, all);
}

/* --- Attaching --- */

static void only_a_discussion_takes_its_own_tracks(void **state)
{
    (void)state;
    assembly_submit_refused("effects_need_constitution", "bob", "'main':'main'");
    constitution_put(&assembly, "chair", file_with(USUAL_STEPS));
    expect_refused("proposal_unknown", "bob", "'track':'change'");
    assembly_submit("ada", "main", "");
    assembly_expect("main", "debate", "null");
    expect_refused("attached_not_now", "bob", "'track':'change'");
    assembly_review("bob", "main", "approve");
    assembly_expect("main", "debate.takes.1",
                    "{'track':'rest','title':'','from':['members'],'kind':'motion',"
                    "'to':'postpone'}");

    assembly_submit_refused("attached_needs_main", "bob", "'track':'change'");
    assembly_submit_refused("attached_track", "bob", "'main':'main'");
    expect_refused("attached_track", "bob", "'track':'amend'");
    expect_refused("attached_track", "bob", "'track':'change','category':'motion'");
    expect_refused("attached_carries_nothing", "bob", "'track':'rest'," SEAT("bob"));
    attach_with("bob", "a", "change", "");
    assembly_submit_refused("attached_not_now", "cy", "'main':'a','track':'change'");
}

static void a_track_has_one_attaching_effect_of_a_fixed_form(void **state)
{
    static const char *const wrong[] = {"{'proposal.amend':{'id':'main'}}", "{'proposal.move':{}}",
                                        "{'option.add':{'member':'ada'}}",
                                        "{'proposal.amend':{}},{'member.revoke':{'id':'$author'}}"};
    (void)state;
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        json_t *file = constitution_file("{'tracks':{'change':" ON_TRACK("%s") "}}", wrong[i]);
        assembly_refused("attached_effect_form", "chair", "constitution.apply",
                         constitution_body(&assembly, file));
    }
}

static void a_member_attaches_one_at_a_time(void **state)
{
    (void)state;
    begin();
    attach_with("bob", "a", "change", "");
    expect_refused("attached_already", "bob", "'track':'rest'");
    machine_ok(&assembly, "bob", "proposal.revise", "{'id':'a','body':'better'}");
    attach_with("cy", "b", "rest", "");
    machine_ok(&assembly, "bob", "proposal.withdraw", "{'id':'a'}");
    attach_with("bob", "c", "rest", "");
    assembly_expect_answer("proposal.list", "{'main':'main','limit':1,'after':'a'}", "items.0.id",
                           "'b'");
    assembly_expect_answer("proposal.list", "{'main':'main','stage':'submitted'}", "items.1.id",
                           "'c'");
}

/* --- Amendments --- */

static void an_amendment_becomes_the_next_revision(void **state)
{
    (void)state;
    begin_with(USUAL_STEPS, SEAT("ada"));
    attach_with("bob", "a", "change", SEAT("bob"));
    assembly_expect("a", "effects",
                    "[{'proposal.amend':{'id':'main','revision':1}},"
                    "{'group.add':{'group':'board','members':['bob']}}]");
    second("a");
    assembly_carry("a");
    tracks_expect(&assembly, "a", "accepted: enact 3 done");
    assembly_expect("a", "standing", "null");
    assembly_expect_holders("board", "");
    assembly_expect_notices("effect", "");

    assembly_expect("main", "body", "'a'");
    assembly_expect("main", "author", "'ada'");
    assembly_expect("main", "history.1.author", "'bob'");
    assembly_pass(2 * DAY - 10); /* the new text is discussed for the least time */
    tracks_expect(&assembly, "main", "submitted: talk 2 active");
    assembly_pass(11);
    assembly_carry("main");
    assembly_expect_holders("board", "bob");
    tracks_expect_steps(&assembly, "main", "second done, talk done, vote done, enact done");
}

static bool is_marked_as_amended(void)
{
    json_t *proposal = machine_ask(&assembly, "proposal.get", "{'id':'main'}");
    bool is_marked = json_is_true(json_object_get(proposal, "amended"));
    json_decref(proposal);
    return is_marked;
}

static void only_an_amendment_marks_a_text_as_amended(void **state)
{
    (void)state;
    json_t *file = file_with(USUAL_STEPS);
    json_t *change = json_object_get(json_object_get(file, "tracks"), "change");
    assert_int_equal(json_array_remove(json_object_get(change, "steps"), 1), 0); /* its vote */
    assert_int_equal(
        json_object_del(json_array_get(json_object_get(change, "steps"), 0), "objections"), 0);
    constitution_put(&assembly, "chair", file);
    assembly_submit("ada", "main", "");
    machine_ok(&assembly, "ada", "proposal.revise", "{'id':'main','body':'by a former owner'}");
    machine_ok(&assembly, "ada", "proposal.transfer", "{'id':'main','to':'cy'}");
    assembly_review("bob", "main", "approve");
    assert_false(is_marked_as_amended());

    machine_add(&assembly, "bob", "proposal.submit",
                "{'id':'a','title':'T','body':'a','main':'main','track':'change'}");
    machine_add(&assembly, "chair", "proposal.review", "{'id':'a','verdict':'approve'}");
    tracks_pass(&assembly, 0); /* no amendment can be quicker */
    assembly_expect("main", "revision", "2");
    assembly_pass(0);
    assembly_expect("main", "body", "'a'");
    assert_true(is_marked_as_amended());
    machine_ok(&assembly, "cy", "proposal.revise", "{'id':'main','title':'Another title'}");
    assert_true(is_marked_as_amended());
    machine_ok(&assembly, "cy", "proposal.revise", "{'id':'main','body':'by the owner'}");
    assert_false(is_marked_as_amended());
}

static void an_amendment_keeps_the_effects_unless_it_names_others(void **state)
{
    (void)state;
    begin_with(USUAL_STEPS, SEAT("ada"));
    expect_refused("effect_not_allowed", "bob",
                   "'track':'change','effects':[{'member.revoke':{'id':'cy'}}]");
    attach_seconded("bob", "words", "change");
    assembly_carry("words");
    assembly_expect("main", "effects", "[{'group.add':{'group':'board','members':['ada']}}]");
    attach_with("bob", "none", "change", "'effects':[]");
    machine_ok(&assembly, "bob", "proposal.revise", "{'id':'none','title':'None'}");
    second("none");
    assembly_carry("none");
    assembly_expect("main", "effects", "[]");
}

static void an_amendment_returns_if_its_effects_can_no_longer_run(void **state)
{
    (void)state;
    begin();
    attach_with("bob", "a", "change", SEAT("bob"));
    second("a");
    machine_ok(&assembly, "chair", "group.add", "{'group':'board','members':['dee']}");
    assembly_carry("a");
    tracks_expect(&assembly, "a", "revision: enact 3 returned");
    assembly_expect("main", "revision", "1");
}

static void fixed_effects_and_recusal_outlast_an_amendment(void **state)
{
    (void)state;
    begin_with(USUAL_STEPS, "'track':'expel','member':'dee'");
    expect_refused("effects_fixed", "dee", "'track':'change'," SEAT("dee"));
    attach_with("cy", "a", "change", "");
    assembly_refused("review_recused", "dee", "proposal.review", "{'id':'a','verdict':'approve'}");
    second("a");
    assembly_expect_poll("a", "roll.heads", "4");
    assembly_vote("a", "ada bob cy", "yes");
    assembly_pass(DAY + 1);
    assembly_expect("main", "body", "'a'");
    assembly_expect("main", "member", "'dee'");
    assembly_expect("main", "effects", "[{'member.update':{'id':'dee','status':'retired'}}]");
}

static void an_amendment_to_an_earlier_revision_returns(void **state)
{
    (void)state;
    begin();
    attach_with("dee", "early", "change", "");
    machine_ok(&assembly, "ada", "proposal.revise", "{'id':'main','body':'second'}");
    second("early"); /* before the timer has run */
    tracks_expect(&assembly, "early", "revision: second 1 returned");

    attach_seconded("bob", "a", "change");
    attach_seconded("cy", "b", "change");
    assembly_carry("a");
    tracks_expect(&assembly, "b", "revision: vote 2 returned");
    machine_ok(&assembly, "cy", "proposal.revise", "{'id':'b','body':'b on a'}");
    assembly_expect("b", "attachment.revision", "3");
    second("b");
    assembly_carry("b");
    assembly_expect("main", "body", "'b on a'");
}

static void an_amended_text_is_reviewed_again_unless_reviews_are_kept(void **state)
{
    (void)state;
    begin_with(SECOND "}," TALK "," CONSTITUTION_VOTE, "");
    attach_seconded("bob", "a", "change");
    attach_with("cy", "b", "rest", "");
    assembly_carry("a");
    tracks_expect(&assembly, "main", "submitted: second 1 active");
    tracks_expect(&assembly, "b", "withdrawn: second 1 withdrawn");
}

static void a_new_constitution_can_be_amended_before_its_vote(void **state)
{
    (void)state;
    constitution_put(&assembly, "chair", amendable_file("First"));
    assembly_propose("ada", "main", amendable_file("Second"));
    machine_ok(
        &assembly, "bob", "proposal.submit",
        "{'id':'a','title':'T','body':'B','main':'main','effects':[{'constitution.apply':%s}]}",
        constitution_body(&assembly, amendable_file("Third")));
    second("a");
    assembly_carry("a");
    assembly_expect_notices("amendment", "ada main, ada main");
    assembly_expect_answer("constitution.get", "{}", "file.title", "'First'");
    assembly_pass(DAY);
    assembly_carry("main");
    assembly_expect_answer("constitution.get", "{}", "file.title", "'Third'");
}

/* --- Motions --- */

static void motions_postpone_reject_and_close_the_debate(void **state)
{
    (void)state;
    begin();
    attach_seconded("bob", "a", "rest");
    assembly_carry("a");
    tracks_expect(&assembly, "main", "submitted: talk 2 postponed");

    machine_ok(&assembly, "ada", "proposal.repeat", "{'id':'main'}");
    assembly_review("bob", "main", "approve");
    attach_seconded("bob", "b", "close");
    assembly_carry("b"); /* after one of the two days */
    tracks_expect(&assembly, "main", "voting: vote 3 active");

    assembly_submit("ada", "other", "");
    assembly_review("bob", "other", "approve");
    assembly_submit("bob", "c", "'main':'other','track':'drop'");
    second("c");
    assembly_carry("c");
    tracks_expect(&assembly, "other", "rejected: talk 2 rejected");
}

/* --- The order of the debate --- */

static void votes_take_turns_with_motions_first_and_then_the_oldest(void **state)
{
    (void)state;
    begin();
    attach_with("ada", "old", "change", "");
    attach_seconded("bob", "first", "change");
    attach_seconded("cy", "young", "change");
    second("old");
    attach_seconded("dee", "motion", "rest");
    const char *const order[] = {"first", "motion", "old", "young"};
    for (size_t i = 0; i < 4; i++) {
        for (size_t later = i + 1; later < 4; later++) {
            assembly_expect(order[later], "attachment.queued", "true");
        }
        tracks_expect(&assembly, "main", "submitted: talk 2 active");
        defeat(order[i]);
        tracks_expect(&assembly, order[i], "rejected: vote 2 rejected");
    }
    tracks_expect_steps(&assembly, "main", "second done, talk done, vote");
}

static void a_second_locks_the_main_author(void **state)
{
    (void)state;
    begin();
    attach_with("bob", "a", "rest", "");
    machine_ok(&assembly, "ada", "proposal.revise", "{'id':'main','body':'second'}");
    second("a");
    assembly_expect("main", "debate.waits_for", "'a'");
    assembly_refused("attached_locks", "ada", "proposal.revise", "{'id':'main','body':'third'}");
    assembly_refused("attached_locks", "ada", "proposal.withdraw", "{'id':'main'}");
    defeat("a");
    assembly_expect("main", "debate.locked", "false");
    machine_ok(&assembly, "ada", "proposal.withdraw", "{'id':'main'}");
}

static void a_vote_without_a_quorum_holds_up_nothing(void **state)
{
    (void)state;
    begin();
    attach_seconded("bob", "a", "change");
    attach_seconded("cy", "b", "change");
    assembly_pass(DAY + 1);
    tracks_expect_field(&assembly, "a", "stuck", "'no_quorum'");
    machine_ok(&assembly, "bob", "proposal.repeat", "{'id':'a'}");
    assembly_pass(0);
    assembly_expect("a", "attachment.queued", "true");
    assembly_pass(DAY + 1);
    assembly_pass(DAY + 1);
    tracks_expect(&assembly, "main", "voting: vote 3 active");
    tracks_expect(&assembly, "a", "withdrawn: vote 2 withdrawn");
    tracks_expect(&assembly, "b", "withdrawn: vote 2 withdrawn");
}

static void at_the_deadline_only_the_open_vote_is_finished(void **state)
{
    (void)state;
    begin();
    for (unsigned day = 1; day <= 4; day++) {
        char id[8];
        snprintf(id, sizeof id, "a%u", day);
        attach_seconded("bob", id, "change");
        assembly_carry(id);
    }
    attach_seconded("bob", "last", "change");
    attach_seconded("cy", "waiting", "rest");
    assembly_pass(DAY - 5); /* the fifth day is over, and the vote has a few milliseconds left */
    tracks_expect(&assembly, "waiting", "withdrawn: vote 2 withdrawn");
    tracks_expect(&assembly, "main", "submitted: talk 2 active");
    expect_refused("attached_not_now", "dee", "'track':'change'");
    assembly_pass(10);
    tracks_expect_steps(&assembly, "main", "second done, talk late, vote");
}

static void the_amendment_under_vote_at_the_deadline_still_counts(void **state)
{
    (void)state;
    constitution_put(&assembly, "chair",
                     file_with(KEPT_SECOND ",{'name':'talk','kind':'discussion','at_least':1000,"
                                           "'at_most':2000,'late':'next'," TAKES
                                           "}," CONSTITUTION_VOTE));
    assembly_submit("ada", "main", "");
    assembly_review("bob", "main", "approve");
    attach_seconded("bob", "a", "change");
    assembly_pass(HOUR);
    assembly_carry("a");
    assembly_expect("main", "body", "'a'");
    tracks_expect(&assembly, "main", "voting: vote 3 active");
}

/* --- The end of the discussion --- */

static void a_rejection_withdraws_all_after_the_open_vote(void **state)
{
    (void)state;
    begin();
    attach_seconded("bob", "a", "change");
    attach_with("cy", "b", "rest", "");
    machine_ok(&assembly, "chair", "proposal.reject", "{'id':'main','reason':'so'}");
    second("b"); /* before the timer has run */
    tracks_expect(&assembly, "b", "withdrawn: second 1 withdrawn");
    assembly_carry("a");
    tracks_expect(&assembly, "a", "withdrawn: enact 3 withdrawn");
    assembly_expect("main", "revision", "1");
}

static void a_new_main_track_withdraws_what_is_attached(void **state)
{
    (void)state;
    begin();
    attach_with("bob", "a", "change", "");
    constitution_put(&assembly, "chair", file_with(TALK "," CONSTITUTION_VOTE));
    expect_refused("attached_not_now", "cy", "'track':'change'"); /* before the sweep */
    assembly_pass(0);
    tracks_expect(&assembly, "main", "submitted: talk 1 active");
    tracks_expect(&assembly, "a", "withdrawn: second 1 withdrawn");
    attach_seconded("bob", "b", "change");
    tracks_expect(&assembly, "b", "voting: vote 2 active");
}

static void a_new_attached_track_starts_its_proposals_again(void **state)
{
    (void)state;
    begin_with(USUAL_STEPS, SEAT("ada"));
    attach_seconded("bob", "a", "rest");
    attach_seconded("cy", "b", "change");
    json_t *file = file_with(USUAL_STEPS);
    json_t *steps = json_object_get(machine_at(file, "tracks.change"), "steps");
    json_object_set_new(json_array_get(steps, 0), "approvals", json_integer(2));
    constitution_put(&assembly, "chair", file);
    assembly_pass(0);
    tracks_expect_steps(&assembly, "b", "second done, vote restarted, second");
    tracks_expect_steps(&assembly, "main", "second done, talk");
    assembly_carry("a");
    tracks_expect(&assembly, "b", "withdrawn: second 1 withdrawn");
}

static void an_amendment_can_name_the_revision_that_its_author_read(void **state)
{
    (void)state;
    begin();
    machine_ok(&assembly, "ada", "proposal.revise", "{'id':'main','body':'Newer'}");
    expect_refused("attached_outdated", "bob", "'track':'change','main_revision':1");
    assembly_submit_refused("not_attached", "bob", "'main_revision':2");
    attach_with("bob", "a", "change", "'main_revision':2");
    machine_ok(&assembly, "ada", "proposal.revise", "{'id':'main','body':'Newest'}");
    assembly_refused("attached_outdated", "bob", "proposal.revise",
                     "{'id':'a','body':'For the newer text','main_revision':2}");
    machine_ok(&assembly, "bob", "proposal.revise", "{'id':'a','body':'A','main_revision':3}");
    assembly_expect("a", "attachment.revision", "3");
    assembly_refused("not_attached", "ada", "proposal.revise",
                     "{'id':'main','body':'Not attached','main_revision':1}");
}

static void raise_to_8(void)
{
    machine_ok(&assembly, "chair", "cluster.upgrade", "{'rules':8}");
}

static void an_amendment_can_give_a_new_title(void **state)
{
    (void)state;
    raise_to_8();
    begin();
    expect_refused("not_amendment", "bob", "'track':'rest','main_title':'New'");
    assembly_submit_refused("not_amendment", "bob", "'main_title':'New'");
    assembly_refused("not_amendment", "ada", "proposal.revise", "{'id':'main','main_title':'N'}");
    attach_with("bob", "a", "change", "'main_title':'First'");
    machine_ok(&assembly, "bob", "proposal.revise", "{'id':'a','main_title':''}");
    assembly_expect("a", "effects", "[{'proposal.amend':{'id':'main','revision':1}}]");
    machine_ok(&assembly, "bob", "proposal.revise", "{'id':'a','main_title':'New'}");
    machine_ok(&assembly, "bob", "proposal.revise", "{'id':'a','body':'Other'}");
    assembly_expect("a", "effects",
                    "[{'proposal.amend':{'id':'main','revision':1,'title':'New'}}]");
    assembly_expect("main", "title", "'T'");
    second("a");
    assembly_carry("a");
    assembly_expect("main", "title", "'New'");
    assembly_expect("main", "history.0.title", "'T'");
    attach_seconded("cy", "b", "change");
    assembly_carry("b");
    assembly_expect("main", "body", "'b'");
    assembly_expect("main", "title", "'New'");
}

static void a_returned_amendment_undoes_nothing_by_itself(void **state)
{
    (void)state;
    raise_to_8();
    begin_with(USUAL_STEPS, SEAT("ada"));
    attach_with("bob", "a", "change", SEAT("bob"));
    attach_with("cy", "words", "change", "");
    attach_with("ada", "seat", "change", SEAT("cy"));
    second("a");
    assembly_carry("a");
    assembly_expect("words", "attachment.next_effects",
                    "[{'group.add':{'group':'board','members':['bob']}}]");
    assembly_refused("attached_outdated", "cy", "proposal.revise", "{'id':'words','title':'U'}");
    machine_ok(&assembly, "cy", "proposal.revise", "{'id':'words','body':'Both'}");
    machine_ok(&assembly, "ada", "proposal.revise", "{'id':'seat','body':'Both'}");
    assembly_expect("words", "effects.1", "{'group.add':{'group':'board','members':['bob']}}");
    assembly_expect("seat", "effects.1", "{'group.add':{'group':'board','members':['cy']}}");
}

static void a_withheld_amendment_stays_withheld_as_the_main_text(void **state)
{
    (void)state;
    json_t *file = file_with(USUAL_STEPS);
    json_object_set_new(json_object_get(file, "powers"), "moderate", json_pack("[s]", "clerk"));
    constitution_put(&assembly, "chair", file);
    assembly_submit("ada", "main", "");
    assembly_review("bob", "main", "approve");
    attach_seconded("bob", "a", "change");
    assembly_carry("a");
    machine_ok(&assembly, "chair", "text.withhold", /* the SHA-256 of "a" */
               "{'ground':'other','digests':"
               "'hex:ca978112ca1bbdcafac231b39a23dc4da786eff8147c4e72b9807785afee48bb'}");
    assembly_expect("main", "body", "'[withheld #1]'");
}

/* Returns how many of the attached proposals have this stage, up to one page of them. */
static size_t count_attached(const char *stage)
{
    json_t *page =
        machine_ask(&assembly, "proposal.list", "{'main':'main','stage':'%s','limit':1000}", stage);
    size_t count = json_array_size(json_object_get(page, "items"));
    json_decref(page);
    return count;
}

static void ten_thousand_are_withdrawn_in_bounded_work(void **state)
{
    (void)state;
    for (unsigned i = 1; i <= 10000; i++) {
        char id[8];
        snprintf(id, sizeof id, "m%u", i);
        machine_add(&assembly, "chair", "member.admit", "{'id':'%s','key':'%s'}", id,
                    machine_key(id));
        if (i % 250 == 0) {
            machine_apply_batch(&assembly, NULL);
        }
    }
    begin();
    for (unsigned i = 1; i <= 10000; i++) {
        char id[8];
        snprintf(id, sizeof id, "m%u", i);
        machine_add(&assembly, id, "proposal.submit",
                    "{'id':'%s','title':'T','body':'B','main':'main','track':'change'}", id);
        if (i % 250 == 0) {
            machine_apply_batch(&assembly, NULL);
        }
    }
    assembly_pass(1);
    machine_ok(&assembly, "ada", "proposal.withdraw", "{'id':'main'}");
    assert_int_equal(count_attached("withdrawn"), 0);
    tracks_pass(&assembly, 1);
    assert_int_equal(count_attached("withdrawn"), 64);
    assembly_review("bob", "m10000", "approve"); /* this withdraws it before the timer does */
    tracks_expect(&assembly, "m10000", "withdrawn: second 1 withdrawn");
    assembly_pass(1);
    tracks_expect(&assembly, "m9999", "withdrawn: second 1 withdrawn");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_ASSEMBLY_TEST(only_a_discussion_takes_its_own_tracks),
        AUDITED_ASSEMBLY_TEST(a_track_has_one_attaching_effect_of_a_fixed_form),
        AUDITED_ASSEMBLY_TEST(a_member_attaches_one_at_a_time),
        AUDITED_ASSEMBLY_TEST(an_amendment_becomes_the_next_revision),
        AUDITED_ASSEMBLY_TEST(only_an_amendment_marks_a_text_as_amended),
        AUDITED_ASSEMBLY_TEST(an_amendment_keeps_the_effects_unless_it_names_others),
        AUDITED_ASSEMBLY_TEST(an_amendment_returns_if_its_effects_can_no_longer_run),
        AUDITED_ASSEMBLY_TEST(fixed_effects_and_recusal_outlast_an_amendment),
        AUDITED_ASSEMBLY_TEST(an_amendment_to_an_earlier_revision_returns),
        AUDITED_ASSEMBLY_TEST(an_amended_text_is_reviewed_again_unless_reviews_are_kept),
        AUDITED_ASSEMBLY_TEST(a_new_constitution_can_be_amended_before_its_vote),
        AUDITED_ASSEMBLY_TEST(motions_postpone_reject_and_close_the_debate),
        AUDITED_ASSEMBLY_TEST(votes_take_turns_with_motions_first_and_then_the_oldest),
        AUDITED_ASSEMBLY_TEST(a_second_locks_the_main_author),
        AUDITED_ASSEMBLY_TEST(a_vote_without_a_quorum_holds_up_nothing),
        AUDITED_ASSEMBLY_TEST(at_the_deadline_only_the_open_vote_is_finished),
        AUDITED_ASSEMBLY_TEST(the_amendment_under_vote_at_the_deadline_still_counts),
        AUDITED_ASSEMBLY_TEST(a_rejection_withdraws_all_after_the_open_vote),
        AUDITED_ASSEMBLY_TEST(a_new_main_track_withdraws_what_is_attached),
        AUDITED_ASSEMBLY_TEST(a_new_attached_track_starts_its_proposals_again),
        AUDITED_ASSEMBLY_TEST(an_amendment_can_name_the_revision_that_its_author_read),
        AUDITED_ASSEMBLY_TEST(a_withheld_amendment_stays_withheld_as_the_main_text),
        AUDITED_ASSEMBLY_TEST(an_amendment_can_give_a_new_title),
        AUDITED_ASSEMBLY_TEST(a_returned_amendment_undoes_nothing_by_itself),
        ASSEMBLY_TEST(ten_thousand_are_withdrawn_in_bounded_work),
        PROOF_ONLY_ASSEMBLY_TEST(an_amendment_becomes_the_next_revision),
        PROOF_ONLY_ASSEMBLY_TEST(motions_postpone_reject_and_close_the_debate),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
