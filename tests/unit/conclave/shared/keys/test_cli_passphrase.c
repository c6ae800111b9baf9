/* Tests the passphrase prompt at a terminal. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <pty.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tools/conclave/shared/keys/passphrase.h"

/* Reads the terminal until the program has printed the prompt. */
static void await_question(int terminal)
{
    char seen[1024] = "";
    size_t size = 0;
    while (strstr(seen, "KEY: ") == NULL) {
        ssize_t got = read(terminal, seen + size, sizeof seen - 1 - size);
        assert_true(got > 0);
        size += (size_t)got;
        seen[size] = '\0';
    }
}

/* Expects the prompt to be repeated after Ctrl-Z. The child continues at once, because the kernel
 * does not stop an orphaned process group. */
static void the_prompt_is_repeated_after_a_stop(void **state)
{
    (void)state;
    int terminal;
    pid_t child = forkpty(&terminal, NULL, NULL, NULL);
    assert_true(child >= 0);
    if (child == 0) {
        (void)alarm(60); /* a missing prompt fails the test */
        struct cli cli = {.output = {.file = stdout, .error = stderr}};
        struct passphrase passphrase;
        bool right = passphrase_get(&cli, "KEY", &passphrase) == 0 &&
                     slice_is_text(passphrase_slice(&passphrase), "correct horse");
        _exit(right ? 0 : 1);
    }
    await_question(terminal);
    assert_int_equal(write(terminal, "corr\032", 5), 5);
    await_question(terminal);
    assert_int_equal(write(terminal, "correct horse\n", 14), 14);
    int status;
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_int_equal(status, 0);
    (void)close(terminal);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_prompt_is_repeated_after_a_stop),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
