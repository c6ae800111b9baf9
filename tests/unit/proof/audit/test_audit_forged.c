/* Tests that the auditor's own rules would find a state machine that errs about invitations, keys,
 * recoveries, open links or withheld texts. Each history is true until its last entry. There the
 * replayed state machine seems to accept a command that it has refused, or its timer seems to have
 * decided otherwise. The rules are from the guides INVITATIONS, RECOVERY, OPEN_LINKS and
 * TAKING_DOWN. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "common/base/memory.h"
#include "governance/timer_command.h"
#include "proof/audit/core.h"
#include "unit/support/key_steps.h"
#include "unit/support/tracks.h"

#define SEND(...) machine_submit(&audited, __VA_ARGS__)
#define OK(call_) assert_string_equal(keys_outcome(call_), "ok")

#define POWERS                                                                           \
    "'powers':{'register':['board'],'membership':['clerk'],'recover':['clerk','board']," \
    "'moderate':['clerk']},'tracks':{'office':{'may':['group:board','moderate']}}"

/* Lets time pass. The command makes log time follow even if no timer is due. */
static void pass(uint64_t ms)
{
    tracks_pass(&audited, ms);
    (void)SEND("cy", "delegation.end", "{}");
}

static void appoint_ann(void)
{
    OK(SEND("chair", "member.update", "{'id':'ann','add_roles':['chair']}"));
}

/* --- Invitations --- */

static json_t *invite(const char *officer, const char *id, const char *link, const char *status)
{
    return SEND(officer, "member.invite", "{'people':[{'id':'%s','link':'%s','status':'%s'}]}", id,
                machine_real_key(link), status);
}

static void invite_mira(const char *link)
{
    OK(invite("chair", "mira", link, "active"));
}

static const char *join(const char *link, const char *device)
{
    return keys_enter("member.join", "mira", link, device);
}

static json_t *confirm_join(const char *officer, const char *device)
{
    return SEND(officer, "member.confirm", "{'id':'mira','key':'%s'}", machine_real_key(device));
}

static void an_invitation_needs_its_power(void **state)
{
    (void)state;
    FORGE("the author was no chair", invite("ann", "mira", "link", "active"));

    audited_adopt(POWERS);
    FORGE("did not hold the power `register`", invite("cy", "mira", "link", "applicant"));

    audited_adopt(POWERS);
    FORGE("did not hold the power `membership`", invite("ann", "mira", "link", "active"));

    audited_adopt(POWERS);
    invite_mira("link");
    FORGE("did not hold the power `membership`", invite("ann", "mira", "second", "applicant"));

    FORGE("a member who has joined", invite("chair", "dee", "link", "active"));

    FORGE("longer than 90 days",
          SEND("chair", "member.invite", "{'people':[{'id':'mira','link':'%s'}],'until':%llu}",
               machine_real_key("link"), (unsigned long long)(audited.time_ms + 90 * DAY + 1)));
}

static void a_link_works_once_and_until_it_ends(void **state)
{
    (void)state;
    invite_mira("link");
    invite_mira("second");
    FORGE("its key had ended", join("link", "thief"));

    invite_mira("link");
    JOIN("ok", "mira", "link", "phone");
    FORGE("its key had ended", join("link", "thief"));

    invite_mira("link");
    pass(30 * DAY + 1);
    FORGE("its key had ended", join("link", "phone"));

    invite_mira("link");
    audited_adopt(POWERS);
    pass(30 * DAY + 1);
    FORGE("its key had ended", join("link", "phone"));

    invite_mira("link");
    audited_adopt("'powers':{'recover':['board']}");
    pass(30 * DAY + 1);
    JOIN("ok", "mira", "link", "phone");
    FORGE("did not hold the power `recover`", confirm_join("cy", "phone"));

    invite_mira("link");
    OK(SEND("chair", "member.update", "{'id':'mira','status':'suspended'}"));
    FORGE("neither active nor an applicant", join("link", "phone"));

    invite_mira("link");
    machine_sign_with(&audited, "mira", "link");
    FORGE("no used, replaced or expired link",
          SEND("mira", "member.dispute", "{'by':'%s'}", machine_real_key("link")));
}

static void an_invitee_gets_no_office(void **state)
{
    (void)state;
    invite_mira("link");
    FORGE("had not joined", SEND("chair", "member.update", "{'id':'mira','add_roles':['chair']}"));

    invite_mira("link");
    FORGE("had not joined", SEND("cy", "delegation.set", "{'to':'mira'}"));

    audited_adopt(POWERS);
    invite_mira("link");
    FORGE("had not joined", SEND("chair", "group.add", "{'group':'board','members':['mira']}"));

    audited_adopt(POWERS);
    invite_mira("link");
    FORGE("had not joined",
          SEND("chair", "member.update", "{'id':'mira','add_classes':['board']}"));
}

static void begin_strict_join(void)
{
    appoint_ann();
    OK(SEND("chair", "cluster.set", "{'confirm_joins':true}"));
    invite_mira("link");
    JOIN("ok", "mira", "link", "phone");
}

static void a_strict_join_needs_a_second_officer(void **state)
{
    (void)state;
    begin_strict_join();
    FORGE("its author was the inviter", confirm_join("chair", "phone"));

    begin_strict_join();
    FORGE("the author was no chair", confirm_join("bob", "phone"));

    begin_strict_join();
    FORGE("no join with this key was waiting", confirm_join("ann", "thief"));

    begin_strict_join();
    invite_mira("second");
    FORGE("no join with this key was waiting", confirm_join("ann", "phone"));

    begin_strict_join();
    OK(SEND("chair", "member.update", "{'id':'mira','status':'retired'}"));
    FORGE("neither active nor an applicant", confirm_join("ann", "phone"));

    /* Only the nodes have seen the confirmation, so for the auditor the key still waits. */
    begin_strict_join();
    auditor->proof_only = true;
    OK(confirm_join("ann", "phone"));
    auditor->proof_only = false;
    audited_hold_back();
    OK(SEND("mira", "delegation.set", "{'to':'ann'}"));
    audited_expect_fault(NULL, "not by the key of its author");
}

/* --- Spare keys --- */

static void add_spare(const char *purpose, const char *seed)
{
    assert_string_equal(keys_add_spare("dee", purpose, seed), "ok");
}

static json_t *remove_key(const char *seed)
{
    return SEND("dee", "member.remove-key", "{'key':'%s'}", machine_real_key(seed));
}

static void a_spare_key_works_for_its_owner_until_it_ends(void **state)
{
    (void)state;
    add_spare("code", "code");
    add_spare("code", "second");
    FORGE("its key had ended", keys_enter("member.sign-in", "dee", "code", "thief"));

    add_spare("passkey", "passkey");
    OK(remove_key("passkey"));
    FORGE("its key had ended", keys_enter("member.sign-in", "dee", "passkey", "thief"));

    add_spare("link", "link");
    pass(DAY + 1);
    FORGE("its key had ended", keys_enter("member.join", "dee", "link", "thief"));

    add_spare("link", "link");
    FORGE("another purpose", keys_enter("member.sign-in", "dee", "link", "thief"));
}

/* --- Recoveries --- */

static json_t *confirm_key(const char *officer, const char *member, const char *seed)
{
    return SEND(officer, "member.recover", "{'id':'%s','key':'%s','proof':'%s'}", member,
                machine_real_key(seed), keys_proof(member, seed));
}

static json_t *stop_by(const char *seed)
{
    machine_sign_with(&audited, "dee", seed);
    return SEND("dee", "member.stop", "{'by':'%s'}", machine_real_key(seed));
}

static void begin_wait(void)
{
    appoint_ann();
    OK(confirm_key("chair", "dee", "new"));
    OK(confirm_key("ann", "dee", "new"));
}

/* Afterwards the recovered key signs for dee. */
static void recover(void)
{
    begin_wait();
    pass(7 * DAY + 1);
    machine_sign_with(&audited, "dee", "new");
}

static void only_officers_confirm_keys(void **state)
{
    (void)state;
    FORGE("the author was no chair", confirm_key("cy", "dee", "new"));

    audited_adopt(POWERS);
    FORGE("did not hold the power `recover`", confirm_key("cy", "dee", "new"));

    FORGE("a key of its own author", confirm_key("chair", "chair", "new"));

    begin_wait();
    FORGE("another key was waiting", confirm_key("ann", "dee", "false"));

    begin_wait();
    OK(stop_by("dee"));
    pass(30 * DAY);
    FORGE("less than 30 days before", confirm_key("ann", "dee", "next"));

    OK(SEND("chair", "member.update", "{'id':'dee','add_roles':['chair']}"));
    recover();
    FORGE("own recovery could still be stopped", confirm_key("dee", "cy", "next"));

    FORGE("only a vote replaces all keys",
          SEND("chair", "member.replace-keys", "{'id':'dee','key':'%s','proof':'%s'}",
               machine_real_key("new"), keys_proof("dee", "new")));
}

static void only_older_keys_stop_a_recovery_and_they_stay(void **state)
{
    (void)state;
    add_spare("code", "code");
    OK(remove_key("code"));
    begin_wait();
    FORGE("its key had ended", stop_by("code"));

    recover();
    FORGE("not older than the recovered one", stop_by("new"));

    recover();
    pass(30 * DAY + 1);
    FORGE("no recovery to stop", stop_by("dee"));

    recover();
    FORGE("could still stop a recovery", remove_key("dee"));
}

static const char *claimed_change;

/* Makes the entry's only event say that a timer has changed dee's recovery or departure. */
static void claim_change(struct audit_events *events)
{
    static struct audit_event claim = {.member = "dee", .part.kind = PART_TIMER};
    claim.type = strcmp(claimed_change, "departed") == 0 ? AUDIT_EVENT_DEPART
                                                         : AUDIT_EVENT_RECOVERY;
    (void)snprintf(claim.word, sizeof claim.word, "%s", claimed_change);
    assert_int_equal(sodium_hex2bin(claim.key, sizeof claim.key, machine_real_key("new") + 4,
                                    2 * sizeof claim.key, NULL, NULL, NULL),
                     0);
    assert_true(events->count <= 1);
    if (events->capacity == 0) {
        events->all = memory_allocate(sizeof claim);
        events->capacity = 1;
    }
    events->all[0] = claim;
    events->count = 1;
}

/* Lets time pass, and claims that the next entry has changed the recovery in this way. */
static void forge_timer(uint64_t after_ms, const char *change, const char *text)
{
    claimed_change = change;
    audited_hold_back();
    audited.time_ms += after_ms;
    machine_add_internal_command(&audited, "[%u,1]", TIMER_INTERNAL_TYPE);
    machine_apply_batch(&audited, NULL);
    audited_expect_fault(claim_change, text);
}

static void a_key_needs_enough_officers_and_the_whole_wait(void **state)
{
    (void)state;
    begin_wait();
    forge_timer(7 * DAY, "granted", "before the end of its wait");

    appoint_ann();
    OK(confirm_key("chair", "dee", "new"));
    OK(confirm_key("ann", "dee", "false"));
    forge_timer(7 * DAY + 1, "granted", "without enough officers");

    begin_wait();
    OK(stop_by("dee"));
    forge_timer(7 * DAY + 1, "granted", "without enough officers");

    begin_wait();
    OK(SEND("chair", "member.update", "{'id':'bob','add_roles':['chair']}"));
    OK(SEND("chair", "member.update", "{'id':'ann','remove_roles':['chair']}"));
    forge_timer(7 * DAY + 1, "granted", "without enough officers");

    begin_wait();
    forge_timer(7 * DAY + HOUR + 1, "granted", "right after an outage or a restore");
}

static void a_recovery_is_not_denied(void **state)
{
    (void)state;
    begin_wait();
    forge_timer(7 * DAY + 1, "lapsed", "although enough officers had confirmed it");

    begin_wait();
    forge_timer(7 * DAY + HOUR, "waiting", "waited again without an outage");
}

/* --- Departures --- */

#define RECORD(officer_) SEND(officer_, "departure.record", "{'id':'dee','reason':'Gone'}")

static void begin_departure(void)
{
    audited_adopt("'powers':{'depart':['board']}");
    OK(RECORD("ann"));
}

static void a_departure_needs_two_officers_the_wait_and_no_objection(void **state)
{
    (void)state;
    begin_departure();
    FORGE("could not record this departure", RECORD("cy"));

    begin_departure();
    FORGE("recorded already", RECORD("ann"));

    begin_departure();
    OK(SEND("cy", "departure.object", "{'id':'dee'}"));
    FORGE("had objected", RECORD("bob"));

    begin_departure();
    forge_timer(14 * DAY + 1, "departed", "its wait rule out");

    begin_departure();
    OK(RECORD("bob"));
    tracks_run_until(&audited, audited.time_ms + 14 * DAY);
    forge_timer(0, "departed", "its wait rule out");

    begin_departure();
    OK(RECORD("bob"));
    tracks_run_until(&audited, audited.time_ms + 14 * DAY);
    forge_timer(HOUR + 1, "departed", "its wait rule out");

    begin_departure();
    OK(RECORD("bob"));
    forge_timer(14 * DAY + 1, "departed", "its wait rule out"); /* the cluster was down */
}

static void departures_have_a_quota_and_somebody_stays(void **state)
{
    static const char *const others[] = {"bob", "cy", "dee", "ann"};
    (void)state;
    audited_adopt("'powers':{'depart':['board']}");
    for (size_t i = 0; i < 3; i++) {
        OK(SEND("ann", "departure.record", "{'id':'%s','reason':'Gone'}", others[i]));
    }
    pass(60 * DAY - 1);
    FORGE("too many departures", RECORD("ann"));

    FORGE("nobody else could run", SEND("chair", "member.leave", "{}"));

    OK(SEND("cy", "member.leave", "{}"));
    FORGE("had left already", SEND("cy", "member.leave", "{}"));

    invite_mira("link");
    audited_adopt(POWERS);
    for (size_t i = 0; i < 4; i++) {
        OK(SEND(others[i], "member.leave", "{}"));
    }
    FORGE("nobody else could run", SEND("chair", "member.leave", "{}"));
}

/* --- Open links --- */

#define FIRST  "m-000000000001"
#define SECOND "m-000000000002"

static json_t *open_link(const char *officer, unsigned most, uint64_t for_ms)
{
    return SEND(officer, "link.open", "{'key':'%s','most':%u,'until':%llu}",
                machine_real_key("poster"), most, (unsigned long long)(audited.time_ms + for_ms));
}

static json_t *ask(const char *officer, const char *id)
{
    machine_sign_with(&audited, officer, "poster");
    json_t *reply = SEND(officer, "member.ask",
                         "{'by':'%s','id':'%s','name':'N','key':'%s','proof':'%s'}",
                         machine_real_key("poster"), id, machine_real_key(id), keys_proof(id, id));
    machine_sign_with(&audited, officer, officer);
    return reply;
}

static json_t *answer(const char *officer, const char *status)
{
    return SEND(officer, "member.answer", "{'id':'" FIRST "','status':'%s'}", status);
}

static void an_open_link_keeps_its_limits(void **state)
{
    (void)state;
    FORGE("lasts too long", open_link("chair", 1, 366 * DAY + 1));

    FORGE("too many requests", open_link("chair", 1001, DAY));

    OK(open_link("chair", 1, DAY));
    OK(ask("chair", FIRST));
    FORGE("no link that was open", ask("chair", SECOND));

    OK(open_link("chair", 1, DAY));
    pass(DAY + 1);
    FORGE("no link that was open", ask("chair", FIRST));

    OK(open_link("chair", 1, DAY));
    OK(SEND("chair", "link.close", "{'key':'%s'}", machine_real_key("poster")));
    FORGE("no link that was open", ask("chair", FIRST));

    audited_adopt(POWERS);
    OK(open_link("ann", 1, DAY));
    OK(SEND("ann", "group.remove", "{'group':'board','members':['ann']}"));
    FORGE("no link that was open", ask("ann", FIRST));
}

static void an_answer_needs_a_request_and_its_power(void **state)
{
    (void)state;
    audited_adopt(POWERS);
    FORGE("did not hold the power `register`", open_link("cy", 1, DAY));

    audited_adopt(POWERS);
    OK(open_link("ann", 1, DAY));
    OK(ask("ann", FIRST));
    FORGE("did not hold the power `membership`", answer("ann", "active"));

    OK(open_link("chair", 1, DAY));
    OK(ask("chair", FIRST));
    OK(answer("chair", "refused"));
    FORGE("no such request was waiting", answer("chair", "active"));

    OK(open_link("chair", 1, DAY));
    OK(ask("chair", FIRST));
    pass(30 * DAY + 1);
    FORGE("no such request was waiting", answer("chair", "active"));
}

/* --- Withheld texts --- */

#define DIGEST(digit_)     "000000000000000000000000000000000000000000000000000000000000000" #digit_
#define WITHHOLD(digests_) "{'ground':'other','digests':'hex:" digests_ "'}"

static void enact(const char *kind, const char *body)
{
    OK(SEND("ann", "proposal.submit", SUBMIT("p", ",'effects':[{'%s':%s}]"), kind, body));
    audited_vote("p-vote", "p", 3);
    pass(DAY + 1);
    keys_expect("proposal.get", "{'id':'p'}", "stage", "'accepted'");
}

static void a_vote_on_texts_outranks_officers(void **state)
{
    (void)state;
    FORGE("the author was no chair", SEND("cy", "text.withhold", WITHHOLD(DIGEST(1))));

    audited_adopt(POWERS);
    FORGE("did not hold the power `moderate`", SEND("cy", "text.withhold", WITHHOLD(DIGEST(1))));

    audited_adopt(POWERS);
    enact("text.withhold", WITHHOLD(DIGEST(1)));
    FORGE("a vote had withheld the texts", SEND("chair", "text.restore", "{'withholding':1}"));

    audited_adopt(POWERS);
    OK(SEND("chair", "text.withhold", WITHHOLD(DIGEST(1) DIGEST(2))));
    enact("text.restore", "{'withholding':1}");
    OK(SEND("chair", "text.withhold", WITHHOLD(DIGEST(3))));
    FORGE("a vote had restored", SEND("chair", "text.withhold", WITHHOLD(DIGEST(3) DIGEST(2))));
}

/* --- Names --- */

static void names_change_only_by_those_entitled(void **state)
{
    (void)state;
    FORGE("the author was no chair", SEND("cy", "cluster.describe", "{'name':'Mine'}"));

    audited_adopt(POWERS);
    FORGE("did not hold the power `nodes`", SEND("cy", "cluster.describe", "{'name':'Mine'}"));

    OK(SEND("chair", "member.update", "{'id':'cy','status':'suspended'}"));
    FORGE("not an active member", SEND("cy", "member.rename", "{'name':'The chair'}"));
}

static void offer_to_ann(void)
{
    audited_adopt("'tracks':{'read':{'categories':['read'],'steps':["
                  "{'name':'review','kind':'review','by':['members'],'approvals':2,"
                  "'within':86400000}," CONSTITUTION_VOTE "]}}");
    OK(SEND("cy", "proposal.submit", "{'id':'p','title':'T','body':'B','category':'read'}"));
    OK(SEND("cy", "proposal.share", "{'id':'p','to':'ann'}"));
}

static void a_second_owner_needs_the_offer_and_does_not_review(void **state)
{
    (void)state;
    offer_to_ann();
    FORGE("was not offered", SEND("bob", "proposal.join", "{'id':'p'}"));

    offer_to_ann();
    FORGE("somebody else's", SEND("ann", "proposal.withdraw", "{'id':'p'}"));

    offer_to_ann();
    OK(SEND("ann", "proposal.decline", "{'id':'p'}"));
    FORGE("could not offer", SEND("ann", "proposal.share", "{'id':'p','to':'ann'}"));

    offer_to_ann();
    OK(SEND("ann", "proposal.review", "{'id':'p','verdict':'approve'}"));
    FORGE("one of its reviewers", SEND("ann", "proposal.join", "{'id':'p'}"));

    offer_to_ann();
    OK(SEND("ann", "proposal.join", "{'id':'p'}"));
    FORGE("is or was", SEND("ann", "proposal.review", "{'id':'p','verdict':'approve'}"));
}

static void a_quick_question_decides_no_proposal(void **state)
{
    static const char *const asked[][2] = {
        {"does not exist", "'policy':'yes-or-no','proposal':'p'"},
        {"do not fit", "'policy':'choose-one','title':'Q','options':[{'id':'a','proposal':'p'}]"}};
    (void)state;
    for (size_t i = 0; i < sizeof asked / sizeof asked[0]; i++) {
        (void)SEND("chair", "cluster.upgrade", "{'rules':6}");
        OK(SEND("ann", "proposal.submit", SUBMIT("p", "")));
        FORGE(asked[i][0],
              SEND("chair", "poll.open",
                   "{'id':'v','title':'V','open_for_ms':1000,'questions':[{'id':'q',%s}]}",
                   asked[i][1]));
    }
}

static void an_applicant_cannot_change_the_plan(void **state)
{
    static const char *const changes[][2] = {{"doing", "'status':'dropped'"},
                                             {"doing", "'title':'Less'"},
                                             {"doing", "'due':0"},
                                             {"done", "'status':'open'"}};
    (void)state;
    for (size_t i = 0; i < sizeof changes / sizeof changes[0]; i++) {
        machine_ok(&audited, "chair", "member.update", "{'id':'dee','status':'applicant'}");
        audited_adopt("'tracks':{'join':{'from':['applicants'],'managers':['board'],"
                      "'effects':[{'member.update':{'id':'$author','status':'active'}}],"
                      "'steps':[{'name':'work','kind':'work','within':86400000}," CONSTITUTION_VOTE
                      "]}}");
        machine_ok(&audited, "dee", "proposal.submit", SUBMIT("a", ",'track':'join'"));
        machine_ok(&audited, "ann", "task.add", "{'on':'proposal/a','title':'T','owner':'dee'}");
        machine_ok(&audited, "dee", "task.update", "{'task':1,'status':'%s'}", changes[i][0]);
        FORGE("only a manager could", SEND("dee", "task.update", "{'task':1,%s}", changes[i][1]));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_TEST(an_invitation_needs_its_power),
        AUDITED_TEST(a_link_works_once_and_until_it_ends),
        AUDITED_TEST(an_invitee_gets_no_office),
        AUDITED_TEST(a_strict_join_needs_a_second_officer),
        AUDITED_TEST(a_spare_key_works_for_its_owner_until_it_ends),
        AUDITED_TEST(only_officers_confirm_keys),
        AUDITED_TEST(only_older_keys_stop_a_recovery_and_they_stay),
        AUDITED_TEST(a_key_needs_enough_officers_and_the_whole_wait),
        AUDITED_TEST(a_recovery_is_not_denied),
        AUDITED_TEST(a_departure_needs_two_officers_the_wait_and_no_objection),
        AUDITED_TEST(departures_have_a_quota_and_somebody_stays),
        AUDITED_TEST(an_open_link_keeps_its_limits),
        AUDITED_TEST(an_answer_needs_a_request_and_its_power),
        AUDITED_TEST(a_vote_on_texts_outranks_officers),
        AUDITED_TEST(names_change_only_by_those_entitled),
        AUDITED_TEST(a_second_owner_needs_the_offer_and_does_not_review),
        AUDITED_TEST(a_quick_question_decides_no_proposal),
        AUDITED_TEST(an_applicant_cannot_change_the_plan),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
