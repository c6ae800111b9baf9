/* Three-way merges: apply the changes that `ours` makes to `base` to `theirs`, which also comes
 * from `base`. Nodes use them to enact an amendment, and clients to show it, so the results are
 * part of the state machine. */
#ifndef CODEC_MERGE_H
#define CODEC_MERGE_H

#include "common/codec/object.h"

/* Appends the merged text. Returns false if both sides change one line differently, or if one has
 * rewritten too much. An insertion counts as a change of the line after it. No text may be NULL. */
bool codec_merge_lines(struct buffer *merged, struct slice base, struct slice ours,
                       struct slice theirs);

/* Appends the merged value. Maps are merged by key, in the order of `theirs` and then of `ours`.
 * Lists are merged by item if all three have the same `name`s in the same order, and texts by line.
 * If both sides change one setting (a scalar other than `text`, or a fraction), `ours` wins. Any
 * other conflict returns false, and sets `key` to its key. */
bool codec_merge(struct buffer *merged, const msgpack_object *base, const msgpack_object *ours,
                 const msgpack_object *theirs, struct slice *key);

#endif
