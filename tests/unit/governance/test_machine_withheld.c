/* Tests text.withhold and text.restore: what is withheld, who may do it, and what an officer
 * cannot hide. tests/generator/marked.h shows that every field of every answer obeys. */
#include <sodium.h>
#include <stdio.h>

#include "unit/support/assembly.h"

#define MARK(number_) "'[withheld #" #number_ "]'"
#define RECALL           \
    ",'track':'recall'," \
    "'effects':[{'group.remove':{'group':'mods','members':['ada']}}]"
#define RECALL_ALL(group_) \
    ",'track':'recall','effects':[{'group.remove':{'group':'" group_ "','all':true}}]"

/* Returns the fields of a text.withhold. The last two results stay valid. */
static const char *fields(const char *text)
{
    static char results[2][128];
    static unsigned next;
    uint8_t digest[crypto_hash_sha256_BYTES];
    char hex[2 * sizeof digest + 1];
    char *result = results[next++ % 2];
    (void)crypto_hash_sha256(digest, (const uint8_t *)text, strlen(text));
    (void)snprintf(result, sizeof results[0], "'ground':'secret','digests':'hex:%s'",
                   sodium_bin2hex(hex, sizeof hex, digest, sizeof digest));
    return result;
}

static void withhold(const char *officer, const char *text)
{
    machine_ok(&assembly, officer, "text.withhold", "{%s}", fields(text));
}

static void refuse_withholding(const char *reason, const char *officer, const char *text)
{
    char body[256];
    (void)snprintf(body, sizeof body, "{%s}", fields(text));
    assembly_refused(reason, officer, "text.withhold", body);
}

static void comment(const char *author, const char *text)
{
    machine_ok(&assembly, author, "comment.add", "{'on':'proposal/a','body':'%s'}", text);
}

static void expect_comment(unsigned number, const char *expected)
{
    char params[32];
    (void)snprintf(params, sizeof params, "{'comment':%u}", number);
    assembly_expect_answer("comment.get", params, "body", expected);
}

static void submit(const char *author, const char *id, const char *title, const char *more)
{
    machine_ok(&assembly, author, "proposal.submit", "{'id':'%s','title':'%s','body':'Body'%s}", id,
               title, more);
}

static void open_poll(const char *author, const char *policy)
{
    machine_ok(&assembly, author, "poll.open",
               "{'id':'p','title':'Poll','open_for_ms':86400000,"
               "'questions':[{'id':'q','title':'yes','policy':'%s'}]}",
               policy);
}

/* Adopts a file in which ada and cy hold `moderate`. */
static void adopt(void)
{
    constitution_put(&assembly, "chair",
                     constitution_file(
                         "{'title':'Charter','groups':{'mods':{'initial':['ada','cy']},'cooks':{}},"
                         "'powers':{'moderate':['mods'],'polls':['members']},'tracks':{"
                         "'talk':{'categories':['talk'],'steps':[" ASSEMBLY_TALK
                         "," CONSTITUTION_VOTE "]},"
                         "'recall':{'may':['group:mods','group:cooks'],"
                         "'steps':[" ASSEMBLY_TALK "," CONSTITUTION_VOTE "]},"
                         "'tidy':{'may':['moderate'],'steps':[" CONSTITUTION_VOTE "]}}}"));
}

static void enact(const char *id, const char *kind, const char *body_fields)
{
    char more[256];
    (void)snprintf(more, sizeof more, "'track':'tidy','effects':[{'%s':{%s}}]", kind, body_fields);
    assembly_submit("bob", id, more);
    assembly_carry(id);
    assembly_expect(id, "stage", "'accepted'");
}

/* --- Without a constitution --- */

static void a_text_is_withheld_and_restored(void **state)
{
    (void)state;
    submit("bob", "a", "Title", "");
    comment("bob", "hunter2");
    comment("bob", "hunter2 again");
    machine_expect(
        machine_ok(&assembly, "chair", "text.withhold", "{%s,'reason':'R'}", fields("hunter2")),
        "{'withholding':1}");
    machine_expect_at(assembly.events, "0.type", "'text.withheld'");
    expect_comment(1, MARK(1));
    expect_comment(2, "'hunter2 again'");
    comment("cy", "hunter2");
    expect_comment(3, MARK(1));
    assembly_expect_answer("text.withholdings", "{}", "items.0.by", "'chair'");
    assembly_expect_answer("text.withholdings", "{}", "items.0.restored", "0");

    withhold("chair", "hunter2");
    machine_ok(&assembly, "chair", "text.restore", "{'withholding':1}");
    expect_comment(1, MARK(2));
    machine_ok(&assembly, "chair", "text.restore", "{'withholding':2}");
    expect_comment(1, "'hunter2'");
    assembly_expect_answer("text.withholdings", "{'after':'2'}", "items.0.reason", "'R'");
    assembly_refused("withholding_ended", "chair", "text.restore", "{'withholding':1}");
    assembly_refused("withholding_unknown", "chair", "text.restore", "{'withholding':3}");
    assembly_refused("withholding_unknown", "chair", "text.restore", "{'withholding':0}");
}

static void a_namesake_keeps_her_name(void **state)
{
    (void)state;
    machine_ok(&assembly, "chair", "member.update", "{'id':'ada','name':'Anna Berg'}");
    machine_ok(&assembly, "chair", "member.update", "{'id':'bob','name':'Anna Berg'}");
    machine_ok(&assembly, "chair", "text.withhold", "{%s,'of':'ada'}", fields("Anna Berg"));
    assembly_expect_answer("member.get", "{'id':'ada'}", "name", MARK(1));
    assembly_expect_answer("member.get", "{'id':'bob'}", "name", "'Anna Berg'");
}

static void ids_words_and_the_ground_stay(void **state)
{
    (void)state;
    static const char *const words[] = {"yes", "open", "p", "bob", "secret", "poll/p", "chair"};
    open_poll("chair", "simple-majority");
    machine_ok(&assembly, "bob", "ballot.cast", "{'poll':'p','answers':[{'q':'q','a':'yes'}]}");
    machine_ok(&assembly, "bob", "comment.add", "{'on':'poll/p','body':'B'}");
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        withhold("chair", words[i]);
    }
    assembly_expect_answer("poll.get", "{'id':'p'}", "questions.0.title", MARK(1));
    assembly_expect_answer("poll.get", "{'id':'p'}", "state", "'open'");
    assembly_expect_answer("poll.get", "{'id':'p'}", "questions.0.yes", "[1,1]");
    assembly_expect_answer("ballot.list", "{'poll':'p'}", "items.0.answers.0.a", "'yes'");
    assembly_expect_answer("ballot.list", "{'poll':'p'}", "items.0.member", "'bob'");
    assembly_expect_answer("comment.get", "{'comment':1}", "on", "'poll/p'");
    assembly_expect_answer("member.get", "{'id':'chair'}", "roles", "['chair']");
    assembly_expect_answer("text.withholdings", "{}", "items.0.ground", "'secret'");
}

static void a_search_does_not_spell_it_out(void **state)
{
    (void)state;
    submit("bob", "a", "hunter2", "");
    assembly_expect_answer("proposal.list", "{'search':'hunt'}", "items.0.id", "'a'");
    withhold("chair", "hunter2");
    assembly_expect_answer("proposal.list", "{'search':'hunt'}", "items", "[]");
    assembly_expect_answer("text.search", "{'q':'hunt'}", "items", "[]");
    assembly_expect_answer("text.find", "{'q':'hunt'}", "items", "[]");
    submit("bob", "b", "Other", "");
    assembly_expect_answer("text.search", "{'q':'other'}", "items.0.excerpt", "'Body'");
    withhold("chair", "Body");
    assembly_expect_answer("text.search", "{'q':'other'}", "items.0.excerpt", "''");
    machine_ok(&assembly, "chair", "member.update", "{'id':'ada','name':'Anna Berg'}");
    assembly_expect_answer("member.list", "{'named':'berg'}", "items.0.id", "'ada'");
    machine_ok(&assembly, "chair", "text.withhold", "{%s,'of':'ada'}", fields("Anna Berg"));
    assembly_expect_answer("member.list", "{'named':'berg'}", "items", "[]");
    assembly_expect_answer("text.search", "{'q':'berg'}", "items", "[]");
    assembly_expect_answer("proposal.list", "{'search':'bob'}", "items.0.title", MARK(1));
}

static void bad_commands_are_refused(void **state)
{
    (void)state;
    refuse_withholding("author_not_chair", "bob", "x");
    machine_refused(&assembly, "bad_value", "chair", "text.withhold",
                    "{'ground':'secret','digests':'hex:%066d'}", 0);
    machine_refused(&assembly, "bad_value", "chair", "text.withhold",
                    "{'ground':'secret','digests':'hex:%06464d'}", 0);
    machine_refused(&assembly, "bad_value", "chair", "text.withhold",
                    "{'ground':'whim','digests':'hex:%064d'}", 0);
    machine_refused(&assembly, "bad_value", "chair", "text.withhold", "{%s,'of':'%0300d'}",
                    fields("x"), 0);
    /* The same digest a hundred times. */
    machine_ok(&assembly, "chair", "text.withhold", "{'ground':'other','digests':'hex:%06400d'}",
               0);
    machine_ok(&assembly, "chair", "text.restore", "{'withholding':1}");
}

static void version_4_does_not_know_it(void **state)
{
    (void)state;
    machine_open_rules(&assembly, NULL, 4);
    machine_refused(&assembly, "unknown_kind", "chair", "text.withhold", "{%s}", fields("x"));
    machine_refused(&assembly, "unknown_kind", "chair", "text.restore", "{'withholding':1}");
}

/* --- Under a constitution --- */

static void it_needs_the_power_and_tells_everybody(void **state)
{
    (void)state;
    adopt();
    machine_refused(&assembly, "not_chair", "chair", "text.withhold", "{%s}", fields("x"));
    withhold("ada", "x");
    assembly_expect_answer("notice.list", "{'recent':true}", "items.0.power", "'moderate'");
    json_t *notices = machine_ask(&assembly, "notice.list", "{'recent':true}");
    machine_expect(json_object_get(machine_at(notices, "items.0.effect"), "text.withhold"),
                   "{'ground':'secret','digests':'hex:%064d'}", 0);
    json_decref(notices);
    machine_refused(&assembly, "not_chair", "bob", "text.restore", "{'withholding':1}");
    machine_ok(&assembly, "cy", "text.restore", "{'withholding':1}");
    assembly_expect_answer("notice.list", "{'recent':true}", "items.0.by", "'cy'");
}

static void an_officer_has_a_hundred_a_day(void **state)
{
    (void)state;
    adopt();
    for (unsigned i = 0; i < 100; i++) {
        withhold("ada", "x");
    }
    refuse_withholding("withhold_day_full", "ada", "x");
    withhold("cy", "x");
    assembly_pass(DAY_MS);
    withhold("ada", "x");
}

static void an_open_vote_shows_what_it_asks(void **state)
{
    (void)state;
    adopt();
    withhold("ada", "Title"); /* before anybody has written it */
    submit("bob", "a", "Title", "");
    withhold("ada", "Body");
    assembly_expect("a", "title", "'Title'");
    assembly_expect("a", "body", "'Body'");
    assembly_expect_poll("a", "title", "'Title'");
    assembly_expect_poll("a", "questions.0.title", "'Title'");
    assembly_expect_answer("poll.waiting", "{'member':'dee'}", "items.0.title", "'Title'");
    assembly_expect_answer("todo", "{'member':'dee'}", "items.0.title", "'Title'");
    comment("bob", "Body");
    expect_comment(1, MARK(2));
    assembly_carry("a");
    assembly_expect("a", "stage", "'accepted'");
    assembly_expect("a", "body", MARK(2));
    assembly_expect_poll("a", "title", MARK(1));
}

static void a_straw_poll_is_not_protected(void **state)
{
    (void)state;
    adopt();
    open_poll("bob", "majority");
    withhold("ada", "Poll");
    assembly_expect_answer("poll.get", "{'id':'p'}", "title", MARK(1));
}

static void nobody_hides_their_own_recall(void **state)
{
    (void)state;
    adopt();
    submit("bob", "a", "Recall", RECALL);
    withhold("ada", "Recall");
    assembly_expect("a", "title", "'Recall'");
    withhold("cy", "Body");
    assembly_expect("a", "body", MARK(2));
}

static void another_officer_is_not_blocked_by_the_first(void **state)
{
    (void)state;
    adopt();
    submit("bob", "a", "Recall", RECALL);
    withhold("ada", "Body");
    withhold("ada", "Body");
    assembly_expect("a", "body", "'Body'");
    withhold("cy", "Body");
    assembly_expect("a", "body", MARK(3));
}

static void nobody_hides_the_recall_of_their_whole_group(void **state)
{
    (void)state;
    adopt();
    submit("bob", "a", "Recall", RECALL_ALL("mods"));
    withhold("ada", "Recall");
    assembly_expect("a", "title", "'Recall'");
    submit("bob", "b", "Other", RECALL_ALL("cooks"));
    withhold("ada", "Other");
    assembly_expect("b", "title", MARK(2));
}

static void expect_shown_after_recall(const char *effects)
{
    adopt();
    submit("bob", "a", "Recall", effects);
    withhold("ada", "Recall");
    withhold("ada", "Body");
    assembly_pass(DAY_MS);
    assembly_carry("a");
    assembly_expect("a", "stage", "'accepted'");
    assembly_expect("a", "title", "'Recall'");
    assembly_expect("a", "body", "'Body'");
    assembly_expect("a", "history.0.title", "'Recall'");
    assembly_expect_answer("poll.get", "{'id':'a-vote'}", "title", "'Recall'");
    assembly_expect_answer("poll.list", "{}", "items.0.title", "'Recall'");
    assembly_expect_answer("decision.list", "{}", "items.0.tally.title", "'Recall'");
}

static void the_decision_on_a_recall_keeps_its_title(void **state)
{
    (void)state;
    expect_shown_after_recall(RECALL);
    withhold("cy", "Recall");
    assembly_expect_answer("decision.list", "{}", "items.0.tally.title", MARK(3));
}

static void the_recall_of_a_whole_group_stays_after_its_holders_are_gone(void **state)
{
    (void)state;
    expect_shown_after_recall(RECALL_ALL("mods"));
}

static void nobody_hides_their_own_name(void **state)
{
    (void)state;
    machine_ok(&assembly, "chair", "member.update", "{'id':'ada','name':'Anna Berg'}");
    machine_ok(&assembly, "chair", "member.update", "{'id':'bob','name':'Anna Berg'}");
    adopt();
    withhold("ada", "Anna Berg");
    assembly_expect_answer("member.get", "{'id':'ada'}", "name", "'Anna Berg'");
    assembly_expect_answer("member.get", "{'id':'bob'}", "name", MARK(1));
    machine_ok(&assembly, "cy", "text.withhold", "{%s,'of':'ada'}", fields("Anna Berg"));
    assembly_expect_answer("member.get", "{'id':'ada'}", "name", MARK(2));
}

static void a_revision_removes_a_text_from_a_vote(void **state)
{
    (void)state;
    adopt();
    submit("bob", "a", "Leak", ",'category':'talk'");
    withhold("ada", "Leak");
    assembly_expect("a", "title", MARK(1));
    machine_ok(&assembly, "bob", "proposal.revise", "{'id':'a','title':'Clean'}");
    assembly_pass(DAY_MS);
    assembly_expect("a", "stage", "'voting'");
    assembly_expect("a", "history.0.title", MARK(1));
    assembly_expect_answer("proposal.get", "{'id':'a','revision':1}", "title", MARK(1));
}

static void the_constitution_stays(void **state)
{
    (void)state;
    adopt();
    enact("a", "text.withhold", fields("Charter"));
    assembly_expect_answer("constitution.get", "{}", "file.title", "'Charter'");
    assembly_expect_answer("cluster.get", "{}", "constitution.title", "'Charter'");
    assembly_propose("bob", "b", constitution_file("{}"));
    assembly_carry("b");
    assembly_expect_answer("constitution.get", "{'version':1}", "file.title", MARK(1));
}

static void a_vote_outranks_officers(void **state)
{
    (void)state;
    adopt();
    submit("bob", "a", "Title", ",'category':'talk'");
    comment("bob", "True");
    withhold("ada", "True");
    withhold("ada", "True");
    enact("b", "text.restore", "'withholding':1");
    expect_comment(1, "'True'");
    refuse_withholding("withhold_restored", "cy", "True");
    enact("c", "text.restore", "'withholding':1"); /* nothing is left to change */
    enact("d", "text.withhold", fields("True"));
    expect_comment(1, MARK(3));
    assembly_expect_answer("text.withholdings", "{}", "items.0.proposal", "'d'");
    assembly_refused("withholding_voted", "ada", "text.restore", "{'withholding':3}");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        ASSEMBLY_TEST(a_text_is_withheld_and_restored),
        ASSEMBLY_TEST(a_namesake_keeps_her_name),
        ASSEMBLY_TEST(ids_words_and_the_ground_stay),
        ASSEMBLY_TEST(a_search_does_not_spell_it_out),
        ASSEMBLY_TEST(bad_commands_are_refused),
        cmocka_unit_test_teardown(version_4_does_not_know_it, assembly_close),
        ASSEMBLY_TEST(it_needs_the_power_and_tells_everybody),
        ASSEMBLY_TEST(an_officer_has_a_hundred_a_day),
        ASSEMBLY_TEST(an_open_vote_shows_what_it_asks),
        ASSEMBLY_TEST(a_straw_poll_is_not_protected),
        ASSEMBLY_TEST(nobody_hides_their_own_recall),
        ASSEMBLY_TEST(another_officer_is_not_blocked_by_the_first),
        ASSEMBLY_TEST(nobody_hides_the_recall_of_their_whole_group),
        ASSEMBLY_TEST(the_decision_on_a_recall_keeps_its_title),
        ASSEMBLY_TEST(the_recall_of_a_whole_group_stays_after_its_holders_are_gone),
        ASSEMBLY_TEST(nobody_hides_their_own_name),
        ASSEMBLY_TEST(a_revision_removes_a_text_from_a_vote),
        ASSEMBLY_TEST(the_constitution_stays),
        ASSEMBLY_TEST(a_vote_outranks_officers),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
