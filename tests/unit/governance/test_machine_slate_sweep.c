/* Tests options that are on a slate while the constitution is amended. */
#include "unit/support/assembly.h"

#define TALK                                                                                   \
    "{'name':'talk','kind':'discussion','at_least':86400000,'at_most':86400000,'late':'next'," \
    "'takes':['rival']}"
#define VOTE "{'name':'vote','kind':'vote','policy':'choice','open_for':86400000}"

/* The quorum is in quarters. `rival` has more keys for the track of the options. */
static json_t *file_with(unsigned quorum, const char *rival)
{
    return constitution_file("{'policies':{'choice':{'method':'approval','pass':[1,2,'>'],"
                             "'quorum':[%u,4,'heads']}},'tracks':{'motion':{'steps':[%s]},"
                             "'rival':{'effects':[{'option.add':{}}],%s'steps':[]}}}",
                             quorum, TALK "," VOTE, rival);
}

/* The sweep skips the option "a", which is on a slate. Then it restarts "b", and so frees "a". */
static void an_option_that_the_sweep_frees_follows_the_amendment(void **state)
{
    (void)state;
    constitution_put(&assembly, "chair", file_with(1, ""));
    assembly_submit("bob", "b", "'category':'motion'");
    assembly_submit("cy", "a", "'main':'b','track':'rival'");
    assembly_pass(DAY + 1);
    assembly_expect("b", "stage", "'voting'");
    assembly_propose("ada", "stricter", file_with(2, "'conditions':['yes >= 4'],"));
    assembly_carry("stricter"); /* meanwhile the vote on "b" ends without a quorum */
    assembly_pass(1000);
    assembly_pass(1000);
    assembly_expect("b", "step.name", "'talk'");
    assembly_expect("a", "step.version", "2");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_ASSEMBLY_TEST(an_option_that_the_sweep_frees_follows_the_amendment),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
