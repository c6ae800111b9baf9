/* A member could make `conclave verify` dispute a sealed poll, by leaving `by` out of the ballot.
 *
 * A member who is admitted without a kind is a model, so the ballot was void. The auditor knew only
 * of kinds that commands name, and counted it. conclave-generate found this. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "unit/support/audited_hidden.h"
#include "unit/support/machine_audit.h"

static void the_auditor_agrees_that_the_ballot_is_void(void **state)
{
    (void)state;
    machine_ok(&audited, "chair", "policy.put",
               "{'id':'said','policy':{'method':'yesno','pass':[1,2,'>'],'by':'required'}}");
    audited_open("'hidden':'sealed','questions':[{'id':'q','title':'Q','policy':'said'}]");
    audited_work("123");
    audited_say("chair", "yes");
    audited_say("ann", "yes");
    audited_pass(86400001);
    audited_work("123");
    audited_pass(1);
    audited_expect_decision("q", "hidden.void", "1");
    machine_audit_finish(&audited);
}

int main(void)
{
    const struct CMUnitTest tests[] = {AUDITED_TEST(the_auditor_agrees_that_the_ballot_is_void)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
