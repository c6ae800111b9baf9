/* The stored versions of the constitution: the file that says who belongs to which group, who may
 * do what, and how proposals are decided (docs/reference/CONSTITUTION.md). Its groups, powers,
 * policies, tracks and meetings are stored by their own areas. constitution/adopt.h checks and
 * adopts a file. */
#ifndef GOVERNANCE_CONSTITUTION_H
#define GOVERNANCE_CONSTITUTION_H

#include "governance/state/context.h"

#define CONSTITUTION_SHA256_BYTES 32u

/* The key `room`: how meetings go. 0 means that the file lacks the key. From STATE_VERSION_7 on. */
struct room_rules {
    uint64_t early_close_ms; /* the least time of an open vote that ends when the room has voted */
    uint64_t extend_ms;      /* what the presiding member can add to a vote, once */
    uint64_t overtime_ms;    /* how long after a meeting's end its last item keeps the floor */
    uint64_t special_ms;     /* the longest duration of a meeting that a proposal calls */
};

/* What other areas need of one version. The slices point into the store. */
struct constitution {
    uint32_t version; /* from 1 */
    uint8_t sha256[CONSTITUTION_SHA256_BYTES];
    struct slice title;
    struct slice default_category; /* empty: none */
    struct slice amending_track;
    uint64_t second_call_ms;
    uint32_t recovery_officers;
    uint64_t recovery_wait_ms;
    struct slice by;       /* the member who applied it by hand, or empty */
    struct slice proposal; /* the proposal that enacted it, or empty */
    struct slice decision; /* "poll/question" of that proposal, or empty */
    uint64_t index;        /* of the log entry that adopted it */
    uint64_t time_ms;
    struct room_rules room;
    uint8_t revokes_leavers; /* 1: `leavers_read: false`; only STATE_VERSION_7 revokes them */
};

/* The texts of a version. They are stored apart from it, because they are large. */
enum constitution_part {
    CONSTITUTION_FILE = 1, /* the packed map */
    CONSTITUTION_SOURCE    /* the file as it was written; may be empty */
};

/* Loads a version, or the one in force if `version` is 0. Returns NOT_FOUND if there is none. */
enum conclave_code constitution_load(struct kv_transaction *transaction, uint32_t version,
                                     struct constitution *constitution) MUST_USE;

/* Loads the rules of the room that are in force. Without a constitution they are zeros. */
enum conclave_code constitution_load_room(struct kv_transaction *transaction,
                                          struct room_rules *rules) MUST_USE;

/* Loads a text of a version that exists. It points into the store. */
enum conclave_code constitution_load_part(struct kv_transaction *transaction, uint32_t version,
                                          enum constitution_part part, struct slice *text) MUST_USE;

/* Stores a version as the one in force. No argument may point into the store. */
enum conclave_code constitution_save(struct machine_context *context,
                                     const struct constitution *constitution, struct slice file,
                                     struct slice source) MUST_USE;

#endif
