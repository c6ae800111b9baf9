/* Lets many test files share one program. The build includes this header before each test_*.c, and
 * defines TEST_FILE as the name of that file. The file's `main` becomes a static function, which
 * registers itself with the runner (runner.c) when the program starts. */
#ifndef TESTS_UNIT_RUNNER_ENTRY_H
#define TESTS_UNIT_RUNNER_ENTRY_H

struct test_file {
    const char *name;
    int (*run)(void);
    struct test_file *next;
};

/* Adds `file` to the files that this program can run. It must live as long as the program. */
void test_file_register(struct test_file *file);

#ifdef TEST_FILE
static int test_file_main(void);

__attribute__((constructor)) static void test_file_start(void)
{
    static struct test_file file = {.name = TEST_FILE, .run = test_file_main};
    test_file_register(&file);
}

#define main test_file_main
#endif

#endif
