/* See crowd.h. */
#include "unit/support/crowd.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "unit/support/machine_audit.h"

#define BATCH 250u

void crowd_open(struct machine_fixture *fixture, unsigned rules, bool audited)
{
    static const char *const ids[] = {"ann", "bob", "new"};
    (audited ? machine_audit_open : machine_open_rules)(fixture, NULL, rules);
    for (size_t i = 0; i < 3; i++) {
        machine_ok(fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s', 'status': '%s'}",
                   ids[i], machine_real_key(ids[i]), i == 2 ? "applicant" : "active");
        if (audited) {
            machine_sign_with(fixture, ids[i], ids[i]);
        }
    }
    machine_ok(fixture, "chair", "track.put",
               "{'id': 'open', 'track': {'steps': [{'name': 'vote', 'kind': 'vote', "
               "'policy': 'simple-majority', 'open_for': 604800000}]}}");
    machine_ok(fixture, "ann", "proposal.submit", "{'id': 'P', 'title': 'P', 'body': 'b'}");
    machine_ok(fixture, "bob", "proposal.submit", "{'id': 'Q', 'title': 'Q', 'body': 'b'}");
}

static void add_numbered(struct machine_fixture *fixture, const char *author, const char *kind,
                         unsigned number, const char *body)
{
    char text[1024];
    size_t size = 0;
    for (; *body != '\0'; body++) {
        assert_true(size + 16 < sizeof text);
        size += (size_t)(*body == '#' ? snprintf(text + size, 16, "%u", number)
                                      : snprintf(text + size, 16, "%c", *body));
    }
    machine_add(fixture, author, kind, "%s", text);
}

unsigned crowd_send(struct machine_fixture *fixture, const char *author, const char *kind,
                    unsigned first, unsigned count, const char *body)
{
    unsigned accepted = 0;
    for (unsigned sent = 1; sent <= count; sent++) {
        add_numbered(fixture, author, kind, first + sent - 1, body);
        if (sent % BATCH != 0 && sent != count) {
            continue;
        }
        machine_apply_batch(fixture, NULL);
        for (size_t i = 0; i < json_array_size(fixture->replies); i++) {
            const json_t *reply = json_array_get(fixture->replies, i);
            const char *code = json_string_value(json_object_get(reply, "code"));
            if (strcmp(code, "ok") == 0) {
                accepted++;
            } else {
                assert_string_equal(code, "limit_reached");
            }
        }
    }
    return accepted;
}

size_t crowd_count_todo(struct machine_fixture *fixture, const char *member, unsigned limit,
                        const char *field, const char *text)
{
    json_t *answer =
        limit == 0 ? machine_ask(fixture, "todo", "{'member': '%s'}", member)
                   : machine_ask(fixture, "todo", "{'member': '%s', 'limit': %u}", member, limit);
    const json_t *items = json_object_get(answer, "items");
    size_t count = 0;
    for (size_t i = 0; i < json_array_size(items); i++) {
        const char *value = json_string_value(json_object_get(json_array_get(items, i), field));
        count += strcmp(value, text) == 0 ? 1 : 0;
    }
    json_decref(answer);
    return count;
}
