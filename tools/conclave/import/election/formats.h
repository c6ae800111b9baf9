/* The formats of files with ballots, and their readers.
 *
 * Each format except CSV has a signature that no other format has, so the name of a file is never
 * needed. A function election_is_FORMAT looks for it in the start of a file, which may end within a
 * line and need not be valid UTF-8. Readers refuse every line that they do not understand. */
#ifndef CONCLAVE_ELECTION_FORMATS_H
#define CONCLAVE_ELECTION_FORMATS_H

#include "common/base/bounded_file.h"
#include "import/election/election.h"

/* The values of --format, which election->form has. The last one is NULL. */
extern const char *const election_forms[];

/* The two dialects of BLT. They differ only for ambiguous files (read_blt.c). */
#define ELECTION_FORM_OPENSTV "blt-openstv"
#define ELECTION_FORM_DROOP   "blt-droop"

/* Ends the message about a file whose start does not fit the format that it resembles. */
#define ELECTION_OTHER_FORMAT "; if the file has another format, name it with --format"

bool election_is_blt(struct slice start);
bool election_is_preflib(struct slice start);
bool election_is_debian(struct slice start);
bool election_is_abif(struct slice start);

/* See the readers in election.h. */
void election_read_preflib(struct election *election, struct slice text);
void election_read_debian(struct election *election, struct slice text);
void election_read_abif(struct election *election, struct slice text);

/* Reads a file, or standard input for "-", into `contents`, which it initialises. Leaves `contents`
 * incomplete and adds a problem if election_check fails. Returns 0, or the exit status after an
 * error message. */
int election_open(struct cli *cli, struct election *election, const char *path,
                  struct buffer *contents) MUST_USE;

/* Reads the input to its end. Adds a problem and returns false as soon as the input exceeds a limit
 * of its format (file_limits.h). */
bool election_check(struct election *election, struct bounded_file *input) MUST_USE;

#endif
