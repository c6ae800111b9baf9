/* The parts that read_blt.c (the ballots of a BLT file) and read_blt_names.c share. */
#ifndef CONCLAVE_ELECTION_BLT_H
#define CONCLAVE_ELECTION_BLT_H

#include "import/election/scan.h"

/* A place in a BLT file, where words may follow each other on a line or on separate lines. */
struct blt_place {
    struct scan scan;
    struct slice rest; /* the unread part of the current line */
    bool is_padded;    /* a spreadsheet has put commas at the ends of the lines */
};

/* Skips spaces, line ends and comments. Returns false at the end of the file. */
bool blt_skip(struct blt_place *place) MUST_USE;

/* Returns whether --format names this dialect. */
bool blt_is_form(const struct election *election, const char *form);

/* Reads the names of the candidates and the title from `place` on. `text` is the whole file, whose
 * comments may have the names instead. */
void blt_read_names(struct blt_place place, struct slice text);

#endif
