/* Tests that the auditor would find a state machine that gives a poll more or less time than the
 * outages allow. Each history is true until its last entry. Before the auditor judges that, its own
 * notes are changed, so that the replayed state machine seems to have broken a rule. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "proof/audit/core.h"
#include "unit/support/audited.h"

constexpr uint64_t OPEN_MS = 600000;
static const char WRONG_TIME[] = "has not got the time that outages give it";

static void report(uint64_t silent_ms)
{
    machine_add_internal_command(&audited, "[7,false,0,%llu]", (unsigned long long)silent_ms);
    machine_apply_batch(&audited, nullptr);
}

static void open_poll(void)
{
    machine_ok(&audited, "chair", "policy.put",
               "{'id':'simple','policy':{'method':'yesno','pass':[1,2,'>']}}");
    machine_ok(&audited, "chair", "poll.open",
               "{'id':'p','title':'T','open_for_ms':%llu,"
               "'questions':[{'id':'q','title':'Q','policy':'simple'}]}",
               (unsigned long long)OPEN_MS);
}

/* Holds back an entry that gives the poll half of its length. */
static void hold_back_outage(void)
{
    report(0);
    open_poll();
    audited_hold_back();
    audited.time_ms += OPEN_MS / 2;
    report(OPEN_MS / 2);
}

static void forget_the_gateway(struct audit_events *)
{
    auditor->times.gateways.exist = false;
}

static void an_extension_needs_a_gateway_that_has_reported(void **)
{
    hold_back_outage();
    audited_expect_fault(forget_the_gateway, WRONG_TIME);
}

static void use_up_the_limit(struct audit_events *)
{
    auditor->polls.first->period.gateways_ms = OPEN_MS - 1;
}

static void a_poll_gains_at_most_its_own_length(void **)
{
    hold_back_outage();
    audited_expect_fault(use_up_the_limit, WRONG_TIME);
}

static void begin_earlier(struct audit_events *)
{
    auditor->times.gateways.down_ms = auditor->polls.first->opened_ms;
}

static void a_poll_gets_all_the_time_that_it_lost(void **)
{
    report(0);
    open_poll();
    audited_hold_back();
    audited.time_ms += OPEN_MS / 2;
    report(OPEN_MS / 4);
    audited_expect_fault(begin_earlier, WRONG_TIME);
}

static void drop_events(struct audit_events *events)
{
    events->count = 0;
}

static void members_are_told_when_the_gateways_are_back(void **)
{
    audited_adopt("");
    report(0);
    machine_ok(&audited, "chair", "proposal.submit", SUBMIT("a", ""));
    audited.time_ms += 43200000; /* half of its vote */
    report(43200000);
    audited_hold_back();
    report(0);
    audited_expect_fault(drop_events, "outage");
}

/* The auditor once read this number as 0, and so as the end of the outage. */
static void the_greatest_silence_continues_an_outage(void **)
{
    report(0);
    open_poll();
    audited.time_ms += OPEN_MS / 4;
    report(OPEN_MS / 4);
    machine_add_internal_command(&audited, "[7,false,0,'u64:18446744073709551615']");
    machine_apply_batch(&audited, nullptr);
    audited.time_ms += OPEN_MS / 4;
    report(0);
    assert_int_equal(auditor->polls.first->closes_ms - auditor->polls.first->opened_ms,
                     OPEN_MS + OPEN_MS / 2);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_TEST(an_extension_needs_a_gateway_that_has_reported),
        AUDITED_TEST(a_poll_gains_at_most_its_own_length),
        AUDITED_TEST(a_poll_gets_all_the_time_that_it_lost),
        AUDITED_TEST(members_are_told_when_the_gateways_are_back),
        AUDITED_TEST(the_greatest_silence_continues_an_outage),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
