/* Saves and restores the files of a log with a journal, to simulate crashes and damage. */
#ifndef TESTS_SUPPORT_JOURNAL_FILES_H
#define TESTS_SUPPORT_JOURNAL_FILES_H

#include "common/base/slice.h"

struct journal_files {
    uint8_t *tree; /* data.mdb */
    size_t tree_size;
    uint8_t *journal;
    size_t journal_size;
};

/* Reads the files. The log must not be moving entries from the journal to LMDB. */
void journal_files_load(struct journal_files *files, const char *directory);
/* Overwrites the files with the saved ones. The log must be closed. */
void journal_files_store(const struct journal_files *files, const char *directory);
void journal_files_free(struct journal_files *files);

/* Flips a bit in every copy of `data` in the tree. Returns the number of copies. */
unsigned journal_files_flip(struct journal_files *files, struct slice data, size_t bit);

/* Returns true if the tree has a run of `size` bytes of this value. */
bool journal_files_tree_has(const struct journal_files *files, size_t size, uint8_t value);

#endif
