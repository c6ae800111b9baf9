/* Parses verifier keys, the inverse of note_key_write. The product only writes them. */
#ifndef TESTS_SUPPORT_NOTE_KEY_H
#define TESTS_SUPPORT_NOTE_KEY_H

#include "proof/tlog/note.h"

/* Returns BAD_REQUEST if the text is not a verifier key. */
enum conclave_code note_key_parse(struct note_key *key, struct slice text) MUST_USE;

#endif
