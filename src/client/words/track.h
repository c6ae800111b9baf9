/* Describes who uses a track of a constitution, and what its proposals can do. step.h describes the
 * steps. A `track` is a track map, from track.get or from a file. */
#ifndef WORDS_TRACK_H
#define WORDS_TRACK_H

#include "client/words/words.h"

/* Returns whether a track map from the cluster belongs to a constitution. */
bool words_track_is_bound(struct answer track);

/* Returns a list of sentences about a track of a constitution: who submits, which proposals it
 * takes, their effects, and its managers. */
struct answer words_track(struct answer track);

/* Returns only the sentences about the track's keys `effects`, `admits`, `conditions`, `elects` and
 * `min_weight`. */
struct answer words_track_effects(struct answer track);

/* Like words_track, with the texts of members in `texts`: see words_effect_for_agent. */
struct answer words_track_for_agent(struct answer track, struct answer texts);

#endif
