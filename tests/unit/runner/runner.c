/* The `main` of every program of unit tests. `PROGRAM test_NAME` runs the tests of the file
 * test_NAME.c. Each file runs in a process of its own, so files cannot disturb each other. */
#include <stdio.h>
#include <string.h>

#include "unit/runner/entry.h"

static struct test_file *files; /* sorted by name */

void test_file_register(struct test_file *file)
{
    struct test_file **place = &files;
    while (*place != NULL && strcmp((*place)->name, file->name) < 0) {
        place = &(*place)->next;
    }
    file->next = *place;
    *place = file;
}

int main(int count, char **arguments)
{
    if (count == 1 && files != NULL && files->next == NULL) {
        return files->run(); /* a program with one file needs no name */
    }
    for (const struct test_file *file = files; count == 2 && file != NULL; file = file->next) {
        if (strcmp(file->name, arguments[1]) == 0) {
            return file->run();
        }
    }
    fprintf(stderr, "usage: %s TEST\nThe tests of this program:\n", arguments[0]);
    for (const struct test_file *file = files; file != NULL; file = file->next) {
        fprintf(stderr, "  %s\n", file->name);
    }
    return 2;
}
