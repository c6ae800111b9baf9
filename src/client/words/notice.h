/* Describes notices (docs/reference/PROTOCOL.md, "notice"). */
#ifndef WORDS_NOTICE_H
#define WORDS_NOTICE_H

#include "client/words/words.h"

/* Returns one line that says who did what, and why: "P-7 was enacted: it removes ada from the group
 * leader". Texts of members are in quotes. */
const char *words_notice(struct answer notice);

/* Like words_notice, with the texts of members in `texts`: see words_effect_for_agent. */
const char *words_notice_for_agent(struct answer notice, struct answer texts);

/* Puts before `effect`, such as "admits 50 members", who caused the notice, and by which right. */
const char *words_notice_act(struct answer notice, const char *effect);

/* Returns whether the notice is of a group.remove by which its author has resigned. */
bool words_notice_is_resignation(struct answer notice);

/* Returns the kind of a notice, or of an event `notice.added`, in a few words: "act by hand". */
const char *words_notice_kind(struct answer notice);

#endif
