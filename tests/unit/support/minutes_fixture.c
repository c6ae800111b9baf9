/* See minutes_fixture.h. */
#include "unit/support/minutes_fixture.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

char minutes_fixture_directory[] = "/tmp/conclave-minutes-XXXXXX";

static const char *const names[] = {"proposals.json",     "results.json",   "voting_chain.json",
                                    "votes/ada.json",     "votes/bob.json", "votes/TEMPLATE.json",
                                    "votes/bob.json.txt", "README.md"};

#define PROPOSALS                                                                        \
    "[{'id': 'P-021', 'category': 'Security'}, {'id': 'P-022', 'category': 'Process'}, " \
    "{'id': 'P-023', 'threshold': '2/3'}]"

void minutes_fixture_put(const char *name, const char *text)
{
    char path[128];
    snprintf(path, sizeof path, "%s/%s", minutes_fixture_directory, name);
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    for (; *text != '\0'; text++) {
        assert_true(fputc(*text == '\'' ? '"' : *text, file) != EOF);
    }
    assert_int_equal(fclose(file), 0);
}

int minutes_fixture_set_up(void **state)
{
    char votes[64];
    (void)state;
    memcpy(minutes_fixture_directory + sizeof minutes_fixture_directory - 7, "XXXXXX", 6);
    assert_non_null(mkdtemp(minutes_fixture_directory));
    snprintf(votes, sizeof votes, "%s/votes", minutes_fixture_directory);
    assert_int_equal(mkdir(votes, 0700), 0);
    minutes_fixture_put("proposals.json", PROPOSALS);
    minutes_fixture_put("votes/ada.json", MINUTES_FIXTURE_ADA);
    return 0;
}

int minutes_fixture_tear_down(void **state)
{
    char path[128];
    (void)state;
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        snprintf(path, sizeof path, "%s/%s", minutes_fixture_directory, names[i]);
        (void)unlink(path);
    }
    snprintf(path, sizeof path, "%s/votes", minutes_fixture_directory);
    return rmdir(path) == 0 && rmdir(minutes_fixture_directory) == 0 ? 0 : -1;
}

void minutes_fixture_read(struct minutes *minutes, struct minutes_option *options, size_t count,
                          const char *problems)
{
    char found[1024] = "";
    size_t i;
    const json_t *problem;
    assert_int_equal(minutes_open(minutes, minutes_fixture_directory, NULL, options, count),
                     CONCLAVE_OK);
    json_array_foreach(minutes->problems, i, problem)
    {
        if (!json_is_true(json_object_get(problem, "skipped"))) {
            size_t used = strlen(found);
            snprintf(found + used, sizeof found - used, "%s ",
                     json_string_value(json_object_get(problem, "name")));
        }
    }
    assert_string_equal(found, problems);
}

void minutes_fixture_expect_rules(const struct minutes *minutes, const char *expected)
{
    char text[256] = "";
    for (uint32_t i = 0; i < minutes->question_count; i++) {
        const struct minutes_share *pass = &minutes->questions[i].pass;
        snprintf(text + strlen(text), sizeof text - strlen(text), "%u/%u ", pass->numerator,
                 pass->denominator);
    }
    assert_string_equal(text, expected);
}
