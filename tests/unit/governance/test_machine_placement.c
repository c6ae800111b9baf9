/* Tests how a constitution chooses the track and the effects of a proposal. */
#include <sodium.h>
#include <stdio.h>
#include <string.h>

#include "unit/support/assembly.h"

#define RECALL "'effects':[{'group.remove':{'group':'leader','members':['ada']}}]"

static void adopt_team(void)
{
    constitution_put(&assembly, "chair", constitution_team("{}"));
}

static void revise(const char *author, const char *id, const char *fields)
{
    machine_ok(&assembly, author, "proposal.revise", "{'id':'%s',%s}", id, fields);
}

static void the_category_chooses_the_track(void **state)
{
    (void)state;
    adopt_team();
    assembly_submit_refused("category_missing", "cy", "");
    assembly_submit_refused("category_unknown", "cy", "'category':'misc'");
    assembly_submit_refused("category_of_other_track", "cy",
                            "'category':'security','track':'offices'");
    assembly_submit_refused("category_of_other_track", "cy",
                            "'category':'security','track':'direct'");
    assembly_submit_refused("track_not_in_constitution", "cy", "'track':'direct'");
    assembly_submit_refused("track_needs_category", "cy", "'track':'charter'");
    assembly_submit_refused("track_needs_effects", "cy", "'track':'offices'");
    assembly_submit_refused("track_needs_effects", "cy", "'track':'offices','effects':[]");
    assembly_submit_refused("effects_none", "cy", "'category':'routine'," RECALL);
    assembly_submit("cy", "a", "'category':'Security'");
    assembly_expect("a", "track", "'charter'");
    assembly_expect("a", "constitution", "1");
    assembly_expect("a", "effects", "[]");
    assembly_expect("a", "step.groups", "['leader','reviewer']");
    assembly_review("ada", "a", "approve");
    assembly_review("bob", "a", "approve");
    assembly_review("dee", "a", "approve");
    assembly_pass(3 * DAY + 1);
    assembly_vote("a", "chair ada bob cy", "yes");
    assembly_vote("a", "dee", "no");
    assembly_pass(7 * DAY + 1);
    tracks_expect(&assembly, "a", "rejected: vote 4 rejected");
}

static void the_default_category_fills_a_gap(void **state)
{
    (void)state;
    constitution_put(&assembly, "chair", constitution_file("{}"));
    assembly_submit("cy", "a", "");
    assembly_submit("cy", "b", "'track':'motion'");
    assembly_expect("a", "category", "'motion'");
    assembly_expect("b", "history.0.category", "'motion'");
    tracks_expect(&assembly, "a", "voting: vote 1 active");
}

static void effects_choose_the_track(void **state)
{
    (void)state;
    adopt_team();
    assembly_submit("cy", "a", RECALL);
    assembly_expect("a", "track", "'offices'");
    assembly_submit("cy", "b",
                    "'effects':[{'group.add':{'group':'expert:technical','members':['ada']}}]");
    assembly_expect("b", "track", "'experts'");
    assembly_submit("cy", "c", "'effects':[{'member.update':{'id':'cy','weight':9}}]");
    assembly_expect("c", "track", "'amend'");
    assembly_expect_notices("amendment", "cy c");
    assembly_submit_refused("effect_not_allowed", "cy", "'track':'experts'," RECALL);
    assembly_submit_refused(
        "member_unknown", "cy",
        "'effects':[{'group.add':{'group':'expert:technical','members':['nobody']}}]");
    assembly_expect_holders("leader", "ada");
}

static void only_the_groups_in_from_submit(void **state)
{
    (void)state;
    adopt_team();
    assembly_submit_refused("track_not_for_author", "new", "'category':'routine'");
    assembly_submit_refused("track_not_for_author", "cy", "'track':'join'");
}

static void an_application_has_only_its_fixed_effects(void **state)
{
    (void)state;
    constitution_put(
        &assembly, "chair",
        constitution_file("{'tracks':{'join':{'admits':true,'steps':[" CONSTITUTION_VOTE "]}}}"));
    assembly_submit("cy", "law", "");
    assembly_carry("law");
    assembly_submit_refused("track_replaces_nothing", "new", "'track':'join','replaces':['law']");
    assembly_submit_refused(
        "effects_fixed", "new",
        "'track':'join','effects':[{'member.update':{'id':'new','weight':1000000000}}]");
    assembly_submit("new", "a", "'track':'join'");
    assembly_submit_refused("application_open", "new", "'track':'join'");
    assembly_expect("a", "effects", "[{'member.update':{'id':'new','status':'active'}}]");
    assembly_carry("a");
    assembly_expect_answer("member.get", "{'id':'new'}", "status", "'active'");
    assembly_submit("new", "b", "");
}

static void max_open_counts_undecided_proposals_of_a_track(void **state)
{
    (void)state;
    constitution_put(
        &assembly, "chair",
        constitution_file("{'tracks':{'motion':{'max_open':2,'steps':[" ASSEMBLY_REVIEW(
            "check") "}," CONSTITUTION_VOTE "," ASSEMBLY_WORK "]},"
                     "'other':{'categories':['other'],'steps':[" ASSEMBLY_TALK "," CONSTITUTION_VOTE
                     "]}}}"));
    assembly_submit("chair", "a", "");
    assembly_submit("chair", "b", "");
    assembly_review("bob", "b", "object");
    assembly_submit_refused("track_max_open", "chair", "");
    assembly_submit("cy", "c", "");
    assembly_submit("chair", "d", "'category':'other'");
    assembly_refused("track_max_open", "chair", "proposal.revise",
                     "{'id':'d','category':'motion'}");
    revise("chair", "b", "'body':'better'");
    revise("chair", "b", "'category':'other'");
    assembly_submit("chair", "e", "");
    assembly_review("bob", "a", "approve");
    assembly_submit_refused("track_max_open", "chair", "");
    assembly_carry("a");
    tracks_expect(&assembly, "a", "accepted: work 4 active");
    assembly_submit("chair", "f", "");
    machine_ok(&assembly, "chair", "proposal.withdraw", "{'id':'f'}");
    assembly_submit("chair", "g", "");
    assembly_submit_refused("track_max_open", "chair", "");
}

static void only_the_one_member_is_recused(void **state)
{
    (void)state;
    adopt_team();
    assembly_submit_refused("effect_member_missing", "cy", "'track':'remove-member'");
    assembly_submit_refused("effects_fixed", "cy",
                            "'track':'remove-member','member':'ada'," RECALL);
    assembly_submit("cy", "a", "'track':'remove-member','member':'dee'");
    assembly_expect("a", "member", "'dee'");
    machine_refused(&assembly, "not_on_roll", "dee", "ballot.cast",
                    "{'poll':'a-vote','answers':[{'q':'a','a':'no','why':'so'}]}");
    assembly_vote("a", "chair ada bob cy", "yes");
    assembly_pass(7 * DAY + 1);
    assembly_expect_answer("member.get", "{'id':'dee'}", "status", "'revoked'");
}

static void another_recused_member_starts_the_track_again(void **state)
{
    (void)state;
    constitution_put(
        &assembly, "chair",
        constitution_file(
            "{'tracks':{'expel':{'effects':[{'member.revoke':{'id':'$member'}}],'recuse':true,"
            "'steps':[" ASSEMBLY_REVIEW("check") ",'keep_reviews':true}," ASSEMBLY_TALK
                                                 "," CONSTITUTION_VOTE "]}}}"));
    assembly_submit("cy", "a", "'track':'expel','member':'dee'");
    assembly_review("bob", "a", "approve");
    revise("cy", "a", "'body':'better'");
    assembly_expect("a", "effects", "[{'member.revoke':{'id':'dee'}}]");
    revise("cy", "a", "'member':'bob'");
    assembly_expect("a", "effects", "[{'member.revoke':{'id':'bob'}}]");
    tracks_expect_steps(&assembly, "a", "check done, talk revised, talk restarted, check");
}

/* Expects the hash of this body with these effects, or with none if NULL. */
static void expect_hash(const char *id, const char *body, const char *effects)
{
    uint8_t sha256[crypto_hash_sha256_BYTES];
    char hex[2 * sizeof sha256 + 1];
    char expected[sizeof hex + 10];
    crypto_hash_sha256(sha256, (const uint8_t *)body, strlen(body));
    if (effects != NULL) {
        struct buffer hashed;
        json_t *array = machine_json("%s", effects);
        buffer_init(&hashed, 1000);
        buffer_append(&hashed, "\377conclave effects", 17);
        buffer_append(&hashed, sha256, sizeof sha256);
        machine_pack(&hashed, array);
        crypto_hash_sha256(sha256, hashed.data, hashed.size);
        buffer_close(&hashed);
        json_decref(array);
    }
    snprintf(expected, sizeof expected, "'hex:%s'",
             sodium_bin2hex(hex, sizeof hex, sha256, sizeof sha256));
    assembly_expect(id, "sha256", expected);
}

#define ADD(member_) "[{'group.add':{'group':'board','members':['" member_ "']}}]"

static void effects_are_part_of_the_revision(void **state)
{
    (void)state;
    constitution_put(
        &assembly, "chair",
        constitution_file("{'groups':{'board':{}},'tracks':{'motion':{'may':['group:board'],"
                          "'steps':[" ASSEMBLY_TALK "," CONSTITUTION_VOTE "]}}}"));
    assembly_submit("cy", "a", "'category':'motion','effects':" ADD("ada"));
    expect_hash("a", "B", ADD("ada"));
    revise("cy", "a", "'effects':" ADD("bob"));
    expect_hash("a", "B", ADD("bob"));
    revise("cy", "a", "'body':'C'");
    expect_hash("a", "C", ADD("bob"));
    revise("cy", "a", "'effects':[]");
    expect_hash("a", "C", NULL);
    assembly_refused("member_unknown", "cy", "proposal.revise",
                     "{'id':'a','effects':" ADD("nobody") "}");
    revise("cy", "a", "'effects':" ADD("dee"));
    assembly_expect_answer("proposal.get", "{'id':'a','revision':1}", "effects", ADD("ada"));
    assembly_expect_answer("proposal.list", "{}", "items.0.effects", ADD("dee"));
    assembly_pass(DAY + 1);
    assembly_carry("a");
    assembly_expect_holders("board", "dee");
}

static void nobody_edits_the_proposal_of_another(void **state)
{
    (void)state;
    adopt_team();
    assembly_submit("cy", "a", "'category':'security'");
    assembly_refused("proposal_not_own", "chair", "proposal.revise", "{'id':'a','body':'x'}");
    assembly_refused("proposal_not_own", "ada", "proposal.revise",
                     "{'id':'a','category':'routine'}");
    assembly_refused("proposal_not_own", "ada", "proposal.withdraw", "{'id':'a'}");
}

static void a_new_category_starts_the_track_again(void **state)
{
    (void)state;
    constitution_put(
        &assembly, "chair",
        constitution_file(
            "{'tracks':{'motion':{'categories':['motion','minor'],'steps':[" ASSEMBLY_REVIEW(
                "check") ",'keep_reviews':true}," ASSEMBLY_TALK "," CONSTITUTION_VOTE "]},"
                         "'other':{'categories':['other'],'steps':[" CONSTITUTION_VOTE "]}}}"));
    assembly_submit("cy", "a", "");
    assembly_review("bob", "a", "approve");
    revise("cy", "a", "'category':'minor'");
    tracks_expect(&assembly, "a", "submitted: check 1 active");
    assembly_expect("a", "step.approvals", "0");
    assembly_review("dee", "a", "approve");
    assembly_refused("category_unknown", "cy", "proposal.revise", "{'id':'a','category':'x'}");
    revise("cy", "a", "'category':'other'");
    assembly_expect("a", "track", "'other'");
    tracks_expect_steps(&assembly, "a",
                        "check done, talk restarted, check done, talk restarted, vote");
    assembly_expect_answer("proposal.reviews", "{'id':'a'}", "items.1.step", "'check'");
}

#define MORE_TRACKS                                                             \
    "'major':{'categories':['major','vital'],'steps':[" CONSTITUTION_VOTE "]}," \
    "'rescind':{'steps':[" CONSTITUTION_VOTE "]},'motion':{'repeal':['rescind']}"

static void replacing_needs_the_same_category_or_the_repeal_track(void **state)
{
    (void)state;
    assembly_submit("cy", "old", "'category':'gone'");
    machine_ok(&assembly, "chair", "poll.open",
               "{'id':'p','title':'P','open_for_ms':1000,'questions':[{'id':'old','proposal':'old',"
               "'policy':'simple-majority'}]}");
    assembly_vote("old", ASSEMBLY_ALL, "yes");
    assembly_pass(1001);
    constitution_put(&assembly, "chair", constitution_file("{'tracks':{" MORE_TRACKS "}}"));
    assembly_submit("cy", "law", "'category':'vital'");
    assembly_carry("law");
    assembly_submit("cy", "rule", "");
    assembly_carry("rule");

    assembly_submit_refused("replaces_needs_category", "cy", "'replaces':['law']");
    assembly_submit_refused("replaces_needs_category", "cy",
                            "'category':'major','replaces':['law']");
    assembly_submit_refused("replaces_needs_category", "cy",
                            "'track':'rescind','replaces':['law']");
    assembly_submit_refused("replaces_needs_track", "cy", "'replaces':['rule']");
    assembly_submit_refused("replaces_needs_track", "cy", "'category':'vital','replaces':['old']");
    assembly_submit("cy", "a", "'category':'vital','replaces':['law']");
    assembly_submit("cy", "b", "'track':'rescind','replaces':['rule']");
    assembly_submit("cy", "c", "'track':'amend','replaces':['old']");
    assembly_vote("a", ASSEMBLY_ALL, "yes");
    assembly_vote("b", ASSEMBLY_ALL, "yes");
    assembly_carry("c");
    assembly_expect("law", "standing.superseded_by", "'a'");
    assembly_expect("rule", "standing.superseded_by", "'b'");
    assembly_expect("old", "standing.superseded_by", "'c'");
}

static void effects_need_a_constitution_and_version_5(void **state)
{
    (void)state;
    assembly_submit_refused("effects_need_constitution", "cy", RECALL);
    assembly_submit_refused("effects_need_constitution", "cy", "'member':'ada'");
    machine_close(&assembly);
    machine_open_rules(&assembly, NULL, 4);
    assembly_submit_refused("field_unknown", "chair", RECALL);
    assembly_submit("chair", "a", "");
    assembly_refused("field_unknown", "chair", "proposal.revise", "{'id':'a','member':'ada'}");
    machine_refused(&assembly, "unknown_kind", "chair", "proposal.reject",
                    "{'id':'a','reason':'so'}");
    machine_refused(&assembly, "unknown_kind", "chair", "proposal.repeat", "{'id':'a'}");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        ASSEMBLY_TEST(the_category_chooses_the_track),
        ASSEMBLY_TEST(the_default_category_fills_a_gap),
        ASSEMBLY_TEST(effects_choose_the_track),
        ASSEMBLY_TEST(only_the_groups_in_from_submit),
        ASSEMBLY_TEST(an_application_has_only_its_fixed_effects),
        ASSEMBLY_TEST(max_open_counts_undecided_proposals_of_a_track),
        ASSEMBLY_TEST(only_the_one_member_is_recused),
        ASSEMBLY_TEST(another_recused_member_starts_the_track_again),
        ASSEMBLY_TEST(effects_are_part_of_the_revision),
        ASSEMBLY_TEST(nobody_edits_the_proposal_of_another),
        ASSEMBLY_TEST(a_new_category_starts_the_track_again),
        ASSEMBLY_TEST(replacing_needs_the_same_category_or_the_repeal_track),
        ASSEMBLY_TEST(effects_need_a_constitution_and_version_5),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
