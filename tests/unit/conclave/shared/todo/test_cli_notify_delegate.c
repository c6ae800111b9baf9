/* Tests which delegate messages name to a member who has not voted. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tools/conclave/shared/todo/delegate.h"
#include "unit/support/machine_json.h"

static void expect(const char *delegations, const char *poll, const char *delegate)
{
    struct scope scope = {0};
    struct answer items = answer_own(&scope, machine_json("%s", delegations));
    struct answer about = answer_own(&scope, machine_json("%s", poll));
    assert_string_equal(delegate_in(items, about), delegate);
    scope_clear(&scope);
}

/* The examples follow the rule of scopes in docs/reference/SEMANTICS.md: the narrowest scope holds
 * alone. */
static void the_narrowest_scope_holds_alone(void **state)
{
    (void)state;
    static const char *const all = "[{'to': 'd', 'poll': 'trip'}, {'to': 'b'}, {'to': 'c', "
                                   "'category': 'events'}]";
    expect(all, "{'id': 'trip', 'category': 'events', 'delegation': {}}", "d");
    expect(all, "{'id': 'dinner', 'category': 'events', 'delegation': {}}", "c");
    expect(all, "{'id': 'rules', 'category': 'law', 'delegation': {}}", "b");
    expect(all, "{'id': 'rules', 'category': null, 'delegation': {}}", "b");
    expect(all, "{'id': 'trip', 'category': 'events', 'delegation': null}", "");
    expect("[{'to': 'b'}, {'to': null, 'poll': 'trip'}]", "{'id': 'trip', 'delegation': {}}", "");
    expect("[{'to': 'c', 'category': 'events'}]", "{'id': 'rules', 'delegation': {}}", "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_narrowest_scope_holds_alone)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
