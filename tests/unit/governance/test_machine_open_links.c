/* Tests open links and requests to join against docs/guides/INVITATIONS.md. The auditor follows
 * every test. A stranger's key has their id as its seed. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "proof/audit/core.h"
#include "unit/support/key_steps.h"
#include "unit/support/tracks.h"

#define ONE   "m-000000000001"
#define TWO   "m-000000000002"
#define THREE "m-000000000003"

#define OPEN(outcome_, officer_, seed_, most_, for_ms_)                            \
    EXPECT(outcome_, officer_, "link.open", "{'key':'%s','most':%u,'until':%llu}", \
           machine_real_key(seed_), most_, (unsigned long long)(audited.time_ms + (for_ms_)))
#define CLOSE(outcome_, officer_, refuse_)                                         \
    EXPECT(outcome_, officer_, "link.close", "{'key':'%s','refuse':" #refuse_ "}", \
           machine_real_key("poster"))
#define ANSWER(outcome_, officer_, id_, status_) \
    EXPECT(outcome_, officer_, "member.answer", "{'id':'" id_ "','status':'" status_ "'}")
#define ASK(outcome_, ...) assert_string_equal(ask(__VA_ARGS__), outcome_)

#define OFFICES                                 \
    "'groups':{'registry':{'initial':['cy']}}," \
    "'powers':{'register':['registry'],'membership':['clerk'],'group:registry':['clerk']}"

static const char *ask(const char *officer, const char *link, const char *id, const char *seed)
{
    machine_sign_with(&audited, officer, link);
    const json_t *reply =
        machine_submit(&audited, officer, "member.ask",
                       "{'by':'%s','id':'%s','name':'Mira','key':'%s','proof':'%s'}",
                       machine_real_key(link), id, machine_real_key(seed), keys_proof(id, seed));
    machine_sign_with(&audited, officer, officer);
    return keys_outcome(reply);
}

static void pass(uint64_t ms)
{
    audited.time_ms += ms;
    (void)machine_submit(&audited, "dee", "delegation.end", "{}");
}

static void a_stranger_has_no_rights_until_an_officer_answers(void **state)
{
    (void)state;
    EXPECT("ok", "chair", "poll.open",
           "{'id':'p','title':'Secret','open_for_ms':1000,"
           "'questions':[{'id':'q','title':'Q','policy':'simple-majority'}]}");
    OPEN("author_not_chair", "ann", "poster", 2u, DAY);
    OPEN("ok", "chair", "poster", 2u, DAY);
    keys_expect_whose("poster", "purpose", "'open'");
    keys_expect_whose("poster", "member", "'chair'");
    keys_expect_whose("poster", "poll", "null");
    ASK("ok", "chair", "poster", ONE, ONE);
    keys_expect_whose(ONE, "state", "'waiting'");
    keys_expect_whose(ONE, "status", "'stranger'");
    keys_expect("ask.list", "{}", "items.0.name", "'Mira'");
    keys_expect("cluster.get", "{}", "counts.members", "5");
    tracks_expect_todo(&audited, "chair", "vote p, asks " ONE);
    tracks_expect_todo(&audited, "ann", "vote p");
    machine_sign_with(&audited, ONE, ONE);
    EXPECT("author_unknown", ONE, "delegation.set", "{'to':'ann'}");
    ANSWER("author_not_chair", "ann", ONE, "active");
    ANSWER("ask_answer", "chair", ONE, "historic");
    ANSWER("ok", "chair", ONE, "active");
    ANSWER("ask_unknown", "chair", ONE, "refused");
    EXPECT("ok", ONE, "delegation.set", "{'to':'ann'}");
    keys_expect("member.get", "{'id':'" ONE "'}", "kind", "'person'");
    keys_expect_whose(ONE, "state", "'valid'");
    keys_expect("ask.list", "{}", "items", "[]");
}

static void a_link_signs_only_requests(void **state)
{
    (void)state;
    OPEN("ok", "chair", "poster", 2u, DAY);
    EXPECT("ok", "chair", "member.update", "{'id':'ann','add_roles':['chair']}");
    EXPECT("member_had_key", "ann", "member.recover", "{'id':'chair','key':'%s','proof':'%s'}",
           machine_real_key("poster"), keys_proof("chair", "poster"));
    EXPECT("ok", "ann", "member.recover", "{'id':'chair','key':'%s','proof':'%s'}",
           machine_real_key("new"), keys_proof("chair", "new"));
    ASK("signer_unknown", "ann", "poster", ONE, ONE);
    ASK("link_unknown", "chair", "chair", ONE, ONE);
    JOIN("signer_purpose", "chair", "poster", "thief");
    SIGN_IN("signer_purpose", "chair", "poster", "thief");
    machine_sign_with(&audited, "chair", "poster");
    EXPECT("command_forged", "chair", "delegation.set", "{'to':'ann'}");
    EXPECT("recovery_key_cannot_stop", "chair", "member.stop", "{'by':'%s'}",
           machine_real_key("poster"));
}

static void ids_and_keys_are_used_once(void **state)
{
    (void)state;
    OPEN("member_has_key", "chair", "ann", 2u, DAY);
    OPEN("ok", "chair", "poster", 2u, DAY);
    ASK("ask_id", "chair", "poster", "president", ONE);
    ASK("member_has_key", "chair", "poster", ONE, "ann");
    ASK("ok", "chair", "poster", ONE, ONE);
    ASK("ask_id_taken", "chair", "poster", ONE, TWO);
    ASK("link_key_taken", "chair", "poster", TWO, ONE);
    EXPECT("ok", "chair", "member.admit", "{'id':'" ONE "','key':'%s'}", machine_real_key("other"));
    ANSWER("member_exists", "chair", ONE, "active");
    ANSWER("ok", "chair", ONE, "refused");
    keys_expect_whose(ONE, "state", "'ended'");
}

static void links_fill_up_and_expire_and_requests_lapse(void **state)
{
    (void)state;
    OPEN("link_until", "chair", "poster", 1u, 366 * DAY + 1);
    OPEN("ok", "chair", "poster", 1u, 366 * DAY);
    OPEN("ok", "chair", "flyer", 5u, DAY);
    for (unsigned i = 2; i <= 8; i++) {
        const char seed[] = {'k', (char)('a' + i), '\0'};
        OPEN(i < 8 ? "ok" : "link_day_full", "chair", seed, 1u, DAY);
    }
    ASK("ok", "chair", "poster", ONE, ONE);
    ASK("link_ended", "chair", "poster", TWO, TWO);
    keys_expect("link.list", "{'after':'2'}", "items.0.state", "'full'");
    pass(DAY);
    ASK("ok", "chair", "flyer", TWO, TWO);
    keys_expect("ask.list", "{'after':'" ONE "'}", "items.0.id", "'" TWO "'");
    pass(1);
    ASK("link_ended", "chair", "flyer", THREE, THREE);
    pass(29 * DAY);
    keys_expect_whose(ONE, "state", "'expired'");
    keys_expect("ask.list", "{}", "items.0.id", "'" TWO "'");
    ANSWER("ask_unknown", "chair", ONE, "active");
    ANSWER("ok", "chair", TWO, "applicant");
}

static void closing_can_refuse_all_who_wait(void **state)
{
    (void)state;
    CLOSE("link_unknown", "chair", false);
    OPEN("ok", "chair", "poster", 5u, DAY);
    ASK("ok", "chair", "poster", ONE, ONE);
    ASK("ok", "chair", "poster", TWO, TWO);
    CLOSE("ok", "chair", false);
    ASK("link_ended", "chair", "poster", THREE, THREE);
    ANSWER("ok", "chair", ONE, "active");
    CLOSE("ok", "chair", true);
    CLOSE("link_ended", "chair", true);
    ANSWER("ask_unknown", "chair", TWO, "active");
    keys_expect_whose(ONE, "state", "'valid'");
    keys_expect_whose(TWO, "state", "'ended'");
}

static void register_gives_no_vote_and_links_end_with_the_office(void **state)
{
    (void)state;
    audited_adopt(OFFICES);
    OPEN("power_missing", "ann", "poster", 5u, DAY);
    OPEN("ok", "cy", "poster", 5u, DAY);
    ASK("ok", "cy", "poster", ONE, ONE);
    ASK("ok", "cy", "poster", TWO, TWO);
    ANSWER("power_missing", "cy", ONE, "active");
    ANSWER("ok", "cy", ONE, "applicant");
    EXPECT("ok", "chair", "group.remove", "{'group':'registry','members':['cy']}");
    ASK("link_ended", "cy", "poster", THREE, THREE);
    keys_expect("link.list", "{}", "items.0.state", "'powerless'");
    ANSWER("ok", "chair", TWO, "active");
    CLOSE("ok", "chair", true);
    tracks_expect_notices(&audited, "act group.remove, act member.answer");
}

/* Without a second opinion, the auditor must still know the key, which the answer does not name. */
static void the_new_member_signs_in_the_entry_of_the_answer(void **state)
{
    (void)state;
    OPEN("ok", "chair", "poster", 5u, DAY);
    ASK("ok", "chair", "poster", ONE, ONE);
    auditor->proof_only = true;
    machine_sign_with(&audited, ONE, ONE);
    machine_add(&audited, "chair", "member.answer", "{'id':'" ONE "','status':'active'}");
    machine_add(&audited, ONE, "delegation.set", "{'to':'ann'}");
    machine_apply_batch(&audited, NULL);
    machine_expect_at(audited.replies, "1.code", "'ok'");
}

static void turn_away(const char *id)
{
    ASK("ok", "chair", "poster", id, id);
    EXPECT("ok", "chair", "member.answer", "{'id':'%s','status':'applicant'}", id);
    EXPECT("ok", "chair", "member.update", "{'id':'%s','status':'retired'}", id);
}

static void an_applicant_who_is_turned_away_stops_reading(void **state)
{
    (void)state;
    EXPECT("ok", "chair", "cluster.set", "{'reads':'members'}");
    OPEN("ok", "chair", "poster", 2u, DAY);
    turn_away(ONE);
    EXPECT("ok", "chair", "cluster.upgrade", "{'rules':8}");
    turn_away(TWO);
    keys_expect("member.get", "{'id':'" TWO "'}", "reading_ended", "true");
    keys_expect("member.get", "{'id':'" ONE "'}", "reading_ended", "true");
}

static void version_4_knows_none_of_it(void **state)
{
    (void)state;
    machine_audit_open(&audited, NULL, 4);
    OPEN("kind_unknown", "chair", "poster", 1u, DAY);
    CLOSE("kind_unknown", "chair", false);
    ASK("kind_unknown", "chair", "chair", ONE, ONE);
    ANSWER("kind_unknown", "chair", ONE, "active");
    machine_audit_finish(&audited);
    machine_close(&audited);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        KEYS_TEST(a_stranger_has_no_rights_until_an_officer_answers),
        KEYS_TEST(a_link_signs_only_requests),
        KEYS_TEST(ids_and_keys_are_used_once),
        KEYS_TEST(links_fill_up_and_expire_and_requests_lapse),
        KEYS_TEST(closing_can_refuse_all_who_wait),
        KEYS_TEST(register_gives_no_vote_and_links_end_with_the_office),
        KEYS_TEST(an_applicant_who_is_turned_away_stops_reading),
        AUDITED_TEST(the_new_member_signs_in_the_entry_of_the_answer),
        cmocka_unit_test(version_4_knows_none_of_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
