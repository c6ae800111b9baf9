/* See bound_votes.h. */
#include "unit/support/bound_votes.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define SUBMIT "{'id':'%s','title':'T','body':'B','track':'%s'%s}"

void bound_admit(struct machine_fixture *fixture)
{
    static const char *const ids[] = {"ann", "bob", "cy", "dee"};
    for (size_t i = 0; i < sizeof ids / sizeof ids[0]; i++) {
        machine_ok(fixture, "chair", "member.admit", "{'id':'%s','key':'%s'}", ids[i],
                   machine_key(ids[i]));
    }
}

void bound_submit(struct machine_fixture *fixture, const char *author, const char *id,
                  const char *track, const char *more)
{
    machine_ok(fixture, author, "proposal.submit", SUBMIT, id, track, more);
}

void bound_submit_refused(struct machine_fixture *fixture, const char *code, const char *reason,
                          const char *track, const char *more)
{
    machine_refused(fixture, code, "ann", "proposal.submit", SUBMIT, "refused", track, more);
    bound_expect_reason(fixture, reason);
}

void bound_vote(struct machine_fixture *fixture, const char *poll, const char *question,
                const char *answer, const char *members)
{
    while (*members != '\0') {
        char id[LIMIT_ID_BYTES + 1];
        size_t size = strcspn(members, " ");
        snprintf(id, sizeof id, "%.*s", (int)size, members);
        machine_ok(fixture, id, "ballot.cast", "{'poll':'%s','answers':[{'q':'%s','a':'%s'}]}",
                   poll, question, answer);
        members += size + strspn(members + size, " ");
    }
}

void bound_expect_reason(struct machine_fixture *fixture, const char *reason)
{
    machine_expect_at(fixture->replies, "0.reason", "'%s'", reason);
}

void bound_expect(struct machine_fixture *fixture, const char *method, const char *params,
                  const char *path, const char *expected)
{
    json_t *answer = machine_ask(fixture, method, "%s", params);
    machine_expect_at(answer, path, "%s", expected);
    json_decref(answer);
}

size_t bound_count_events(const struct machine_fixture *fixture, const char *type)
{
    size_t count = 0;
    size_t i;
    const json_t *event;
    json_array_foreach(fixture->events, i, event)
    {
        count += strcmp(json_string_value(json_object_get(event, "type")), type) == 0;
    }
    return count;
}
