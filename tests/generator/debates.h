/* Adds tracks that refer to each other: a discussion that takes rival texts, amendments and
 * motions, and an election with its nominations. A file of independent random entries would hardly
 * ever have such tracks in a valid form. So half of the histories add a fixed set of tracks to each
 * file. The voting method and the number of seats depend on the file's seeds. */
#ifndef TESTS_GENERATOR_DEBATES_H
#define TESTS_GENERATOR_DEBATES_H

#include "generator/draft.h"

/* Returns whether the files of this history have these tracks. */
bool debates_are_held(const struct history *history);

/* If the draft is at the groups, policies or tracks of such a file, appends the added entries to
 * `pairs`. Returns their number. */
uint32_t debates_write_entries(const struct draft *draft, struct buffer *pairs);

/* If the draft is at the first track of such a file, sometimes appends the pair of an amending
 * track with routes, conditions, options or two votes. Returns false if it has appended nothing. */
bool debates_write_amending(const struct draft *draft, struct buffer *pairs);

/* These functions replace `body` with that of a proposal.submit. The first writes a main proposal.
 * The second attaches a proposal to `main_id`, on one of the tracks in `takes`, which is the main
 * proposal's `debate.takes`. */
void debates_write_main(struct history *history, const char *id, struct buffer *body);
void debates_write_attached(struct history *history, const char *id, const char *main_id,
                            const msgpack_object *takes, struct buffer *body);

#endif
