/* The stored tracks with all their versions, and the command track.put. */
#ifndef GOVERNANCE_TRACK_STORE_H
#define GOVERNANCE_TRACK_STORE_H

#include "governance/track/track.h"

struct track_version {
    uint32_t version; /* from 1 */
    struct slice author;
    uint64_t index;
    uint64_t time_ms;
    struct track track;
};

/* Loads a version of a track, or the one in force if `version` is 0. Returns NOT_FOUND if there is
 * none. The slices point into the store, or into `copy` if it is not NULL, so that they stay valid
 * after writes. */
enum conclave_code track_load(struct kv_transaction *transaction, struct slice id, uint32_t version,
                              struct buffer *copy, struct track_version *out) MUST_USE;

/* Finds the track that lists a category, or returns NOT_FOUND. `id` points into the store. */
enum conclave_code track_of_category(struct kv_transaction *transaction, struct slice category,
                                     struct slice *id) MUST_USE;

/* A constitution replaces all tracks. tracks_begin_file takes them out of force. track_adopt puts
 * one into force, with a new version if it has changed. It refuses a category that an earlier track
 * of the file lists. No argument may point into the store. */
enum conclave_code tracks_begin_file(struct machine_context *context) MUST_USE;
enum conclave_code track_adopt(struct machine_context *context, struct slice id,
                               struct slice author, const struct track *track) MUST_USE;

/* Stores the presets when STATE_VERSION_4 comes into force. */
enum conclave_code track_begin_presets(struct machine_context *context, struct slice author)
    MUST_USE;

#endif
