/* `conclave verify` reported a fault in a valid log: "a ballot of a model was accepted that does
 * not say `by`".
 *
 * A model without a registered name may vote on an amendment although the policy requires `by`. The
 * auditor did not know this exception. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "unit/support/audited.h"
#include "unit/support/tracks.h"

static void a_model_without_a_name_votes_on_an_amendment(void **state)
{
    (void)state;
    machine_sign_with(&audited, "bot", "bot");
    machine_ok(&audited, "chair", "member.admit", "{'id':'bot','key':'%s','kind':'model'}",
               machine_real_key("bot"));
    audited_adopt("'policies':{'majority':{'by':'required'}}");
    machine_ok(&audited, "ann", "proposal.submit",
               SUBMIT("p", ",'effects':[{'constitution.apply':%s}]"),
               constitution_body(&audited, audited_file_with("")));
    machine_ok(&audited, "bot", "ballot.cast", "{'poll':'p-vote','answers':[{'q':'p','a':'yes'}]}");
    tracks_pass(&audited, DAY + 1);
    machine_audit_finish(&audited);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_TEST(a_model_without_a_name_votes_on_an_amendment),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
