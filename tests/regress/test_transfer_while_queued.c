/* An amendment that was transferred while it waited for its turn halted every node, because its key
 * in the queue had the former author. The generator of histories found it. */
#include "unit/support/assembly.h"

static void the_amendment_gets_its_turn(void **)
{
    constitution_put(&assembly, "chair", constitution_file("{}"));
    assembly_propose("ada", "first", constitution_file("{'title': 'One'}"));
    assembly_propose("bob", "second", constitution_file("{'title': 'Two'}"));
    assembly_pass(1);
    assembly_expect("second", "stage", "'submitted'");
    machine_ok(&assembly, "bob", "proposal.transfer", "{'id': 'second', 'to': 'cy'}");
    assembly_vote("first", ASSEMBLY_ALL, "no");
    assembly_pass(DAY_MS);
    assembly_pass(1);
    assembly_expect("second", "stage", "'voting'");
}

int main(void)
{
    const struct CMUnitTest tests[] = {AUDITED_ASSEMBLY_TEST(the_amendment_gets_its_turn)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
