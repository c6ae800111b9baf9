/* Describes effects: the commands that run when a proposal is enacted.
 *
 * Voters rely on these texts, so they leave nothing out. Every field of a body is shown, also one
 * that this release does not know, and no list or text is cut. The one exception is the file of
 * constitution.apply, whose differences the plan shows (client/constitution).
 *
 * An effect is an object with one pair: {"group.remove": {"group": "leader", "members": ["ada"]}}.
 * Numbers can be decimal texts, as in answers, or integers. */
#ifndef WORDS_EFFECT_H
#define WORDS_EFFECT_H

#include "client/words/words.h"

/* Returns one line: "removes ada from the group leader". Texts of members are in quotes, and cannot
 * end these quotes. */
const char *words_effect(struct answer effect);

/* Returns a list with the line of each effect in an array. */
struct answer words_effects(struct answer effects);

/* Like words_effect, but the line contains nothing that a member wrote, except ids. Each such text
 * is appended to the list `texts`, and the line refers to it by its position: "text 1". */
const char *words_effect_for_agent(struct answer effect, struct answer texts);

/* Like words_effects, with a line of words_effect_for_agent for each effect. */
struct answer words_effects_for_agent(struct answer effects, struct answer texts);

/* Describes all fields of a body, as words_effect does after its headline: "voting weight: 2". */
const char *words_effect_fields(struct answer body);

/* Returns the body of the first constitution.apply in an array of effects. It may be missing. */
struct answer words_amendment(struct answer effects);

/* Returns a text of a member as words_effect does, or as words_effect_for_agent does if `texts` is
 * not missing. */
const char *words_member_text(struct answer texts, const char *text);

#endif
