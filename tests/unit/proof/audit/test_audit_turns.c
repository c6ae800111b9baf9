/* Tests that the auditor finds a cluster that lets an amendment jump the queue, or changes the file
 * behind its voters (docs/reference/CONSTITUTION.md, "Turns"). */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "proof/audit/core.h"
#include "unit/support/audited.h"
#include "unit/support/tracks.h"

/* Submits an amendment of version 1, and returns the auditor's record of it. */
static struct audit_authorship *amend(const char *author, const char *id)
{
    machine_ok(&audited, author, "proposal.submit",
               SUBMIT("%s", ",'effects':[{'constitution.apply':{'base':1,%s}]"), id,
               constitution_body(&audited, audited_file_with("'title':'New'")) + 1);
    tracks_pass(&audited, 1);
    return audit_authorship_find(&auditor->rights, slice_of_text(id));
}

static void begin(void)
{
    audited_adopt("");
    tracks_pass(&audited, 1);
}

static void no_author_gets_two_turns_while_another_waits(void **state)
{
    (void)state;
    begin();
    (void)amend("ann", "first");
    const struct audit_authorship *second = amend("bob", "second");
    struct audit_authorship *third = amend("cy", "third");
    (void)amend("dee", "fourth");
    tracks_pass(&audited, DAY + 1);
    third->author = second->author; /* so the cluster seems to serve bob twice */
    audited_hold_back();
    tracks_pass(&audited, DAY + 1);
    audited_expect_fault(NULL, "the turn of the amendment \"fourth\"");
}

static void no_file_is_replaced_under_an_open_vote(void **state)
{
    (void)state;
    begin();
    (void)amend("ann", "first");
    FORGE("was replaced during the turn",
          machine_submit(&audited, "chair", "constitution.apply", "{'base':1,%s",
                         constitution_body(&audited, audited_file_with("")) + 1));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_TEST(no_author_gets_two_turns_while_another_waits),
        AUDITED_TEST(no_file_is_replaced_under_an_open_vote),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
