/* Finds the effects that a proposal will have, before its author signs it.
 *
 * Authors can write effects, but they can also get them from a track, which the category may
 * choose. So the preview needs the constitution in force. */
#ifndef CONSTITUTION_EFFECT_PREVIEW_H
#define CONSTITUTION_EFFECT_PREVIEW_H

#include "client/answer/source.h"

/* Returns the file of the constitution in force. It is missing if the cluster has none, or if the
 * user may not read. Then `source->code` is OK. Reports a cluster that does not answer. */
struct answer effect_preview_file(struct source *source) MUST_USE;

/* Returns the array of effects that `command`, the body of proposal.submit or proposal.revise, will
 * give a proposal of `author`. `present` is the proposal (proposal.get) that is revised, or that
 * `main` names. Otherwise it is missing. */
struct answer effect_preview(struct answer file, struct answer command, struct answer present,
                             const char *author) MUST_USE;

#endif
