/* See count.h. */
#include "budget/count.h"

#include <stdio.h>
#include <stdlib.h>

static bool counting;

void count_begin(void)
{
    counting = true;
}

bool count_is_on(void)
{
    return counting;
}

void count_end(const char *operation, unsigned repetitions)
{
    counting = false;
    (void)printf("%s %u\n", operation, repetitions);
}

void must(bool good, const char *what)
{
    if (!good) {
        (void)fprintf(stderr, "conclave-budget: %s\n", what);
        exit(1);
    }
}
