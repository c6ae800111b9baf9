/* Normalises the kinds, roles and classes that users type: "Person" becomes person, "Chair" becomes
 * chair. */
#ifndef CONCLAVE_MEMBER_WORDS_H
#define CONCLAVE_MEMBER_WORDS_H

#include <conclave/limits.h>
#include <jansson.h>

#include "common/base/slice.h"

#define MEMBER_WORDS_REMARK_BYTES 256u

enum member_word {
    MEMBER_WORD_KNOWN,
    MEMBER_WORD_FREE, /* a valid role without powers; `remark` is a warning */
    MEMBER_WORD_NEAR, /* a role without powers that resembles the one in `remark` */
    MEMBER_WORD_WRONG /* not valid; `remark` has the reason and the correction */
};

/* Copy a kind or a role to `word` in the cluster's spelling, without surrounding spaces. `remark`
 * is "" for a known word. */
enum member_word member_words_kind(struct slice text, char word[LIMIT_LABEL_BYTES + 1],
                                   char remark[MEMBER_WORDS_REMARK_BYTES]);
enum member_word member_words_role(struct slice text, char word[LIMIT_LABEL_BYTES + 1],
                                   char remark[MEMBER_WORDS_REMARK_BYTES]);

/* Copies the name of a role to remove to `word`. If `stored`, the array of the member's roles, has
 * the role exactly as typed, keeps that spelling, because earlier releases stored roles such as
 * "CHAIR". Otherwise normalises the name as member_words_role does. Returns MEMBER_WORD_KNOWN for
 * any valid label, else MEMBER_WORD_WRONG. */
enum member_word member_words_removed_role(struct slice text, const json_t *stored,
                                           char word[LIMIT_LABEL_BYTES + 1],
                                           char remark[MEMBER_WORDS_REMARK_BYTES]);

/* Copies a class to `word`. Returns MEMBER_WORD_KNOWN for any valid label, else
 * MEMBER_WORD_WRONG. */
enum member_word member_words_class(struct slice text, char word[LIMIT_LABEL_BYTES + 1],
                                    char remark[MEMBER_WORDS_REMARK_BYTES]);

#endif
