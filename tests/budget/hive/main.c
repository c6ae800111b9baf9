/* The operations of mail, hidden polls, invitations and constitutions, whose instructions
 * `bench/run budget` counts:
 *
 *     conclave-budget-hive EMPTY_DIRECTORY SIZE [AREA]
 *
 * SIZE is the number of hives, up to 100, because a hidden poll has at most 10,000 voters. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "budget/hive/hive.h"
#include "support/hidden_play.h"

static const struct {
    const char *name;
    void (*count)(void);
} steps[] = {{"mail", count_mail},
             {NULL, hive_add_present},
             {"hidden", count_hidden},
             {"invitations", count_invitations},
             {"constitution", count_constitution}};

#define STEPS (sizeof steps / sizeof *steps)

static bool is_area(size_t step, const char *area)
{
    return steps[step].name != NULL && strcmp(steps[step].name, area) == 0;
}

int main(int argc, char **argv)
{
    unsigned long size = argc == 3 || argc == 4 ? strtoul(argv[2], NULL, 10) : 0;
    bool is_known = argc != 4;
    for (size_t i = 0; i < STEPS && !is_known; i++) {
        is_known = is_area(i, argv[3]);
    }
    if (size == 0 || size > LIMIT_HIDDEN_ROLL / HIVE_MEMBERS || !is_known) {
        (void)fprintf(stderr, "usage: conclave-budget-hive EMPTY_DIRECTORY 1..100 "
                              "[mail|hidden|invitations|constitution]\n");
        return 2;
    }
    json_object_seed(1); /* by default, jansson draws a seed for its hash tables */
    hidden_play_seed(1);
    hive_open(argv[1], (unsigned)size);
    for (size_t i = 0; i < STEPS; i++) {
        if (argc == 3 || steps[i].name == NULL || is_area(i, argv[3])) {
            steps[i].count();
        }
    }
    return 0;
}
