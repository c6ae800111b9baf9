/* The auditor's own record of the tracks: those in the log (src/common/schema/track.h describes the
 * map), and the presets `charter` and `membership`. With it the auditor checks the steps of
 * proposals, and the polls that the cluster opened itself. Shares no code with src/governance. */
#ifndef AUDIT_TRACKS_H
#define AUDIT_TRACKS_H

#include <conclave/limits.h>

#include "proof/audit/index.h"
#include "proof/audit/rule.h"
#include "common/codec/envelope.h"

/* The known tracks. A struct of zeros has only the presets. */
struct audit_tracks {
    struct paged *heap; /* allocator of the records; NULL: ordinary memory */
    struct audit_index by_id;
    struct audit_track *first;
};

void audit_tracks_close(struct audit_tracks *tracks);

/* Adds the next version of a track from an accepted track.put. Ignores other commands. Errors:
 * BAD_REQUEST, NO_MEMORY. */
enum conclave_code audit_tracks_apply(struct audit_tracks *tracks, const struct envelope *envelope)
    MUST_USE;

enum audit_step_kind {
    AUDIT_STEP_REVIEW,
    AUDIT_STEP_DISCUSSION,
    AUDIT_STEP_VOTE,
    AUDIT_STEP_WORK,
    AUDIT_STEP_ENACT /* only under a constitution */
};

/* What happens to a proposal whose step is late. */
enum audit_late {
    AUDIT_LATE_STAYS, /* it stays in the step (`remind` and `escalate`) */
    AUDIT_LATE_RETURNS,
    AUDIT_LATE_GOES_ON, /* the next step begins (`next`) */
    AUDIT_LATE_REJECTS
};

struct audit_step {
    char name[LIMIT_ID_BYTES + 1];
    enum audit_step_kind kind;
    uint64_t at_least_ms; /* least time of a discussion or review, or the wait of `enact` */
    uint64_t within_ms;   /* time limit: `within`, or `at_most` of a discussion; 0 for a vote */
    uint64_t report_ms;   /* time between reports on the work; 0: none */
    enum audit_late late;
    char by[LIMIT_LABEL_BYTES + 1]; /* the class or role that reviews; "": the step is no review */
    uint64_t approvals;             /* approvals that a review step needs */
    uint64_t objections;            /* objections that a review step allows */
    bool keeps_reviews;
    bool ready;     /* a discussion or work has this key */
    bool is_notice; /* a discussion has the key `notice` */
    bool self_review;
    bool sponsors;             /* the review ignores objections */
    const msgpack_object *map; /* the step in a file (constitution/file.h); otherwise NULL */
};

struct audit_track_steps {
    struct audit_step all[LIMIT_STEPS + 1]; /* one more for an implied `enact` */
    uint32_t count;
    bool admits; /* a proposal that passes the vote makes its author an active member */
};

/* Reads the steps of a version of a track. There are none if the track is unknown. Errors:
 * BAD_REQUEST, NO_MEMORY. */
enum conclave_code audit_tracks_steps(const struct audit_tracks *tracks, struct slice id,
                                      uint64_t version, struct audit_track_steps *steps) MUST_USE;

/* Appends the array `steps` of a track. Each step points to its map. Errors: BAD_REQUEST. */
enum conclave_code audit_steps_read(const msgpack_object *items, struct audit_track_steps *steps)
    MUST_USE;

/* Return the index of the first step of this kind or with this name, or `count`. */
uint32_t audit_steps_find(const struct audit_track_steps *steps, enum audit_step_kind kind);
uint32_t audit_steps_named(const struct audit_track_steps *steps, const char *name);

/* Compares two categories, ignoring the case of ASCII letters. */
bool audit_same_category(struct slice one, struct slice other);

/* Returns true if a vote step and a poll have the same settings for delegation, or neither allows
 * it. Each argument is the value of `delegation`, or NULL. */
bool audit_same_delegation(const msgpack_object *step, const msgpack_object *poll);

/* Returns the policy that the map of a vote step has for proposals of this category. */
struct slice audit_policy_of(const msgpack_object *step, struct slice category);

/* A poll that the cluster itself opened, for the vote step of a track. */
struct audit_asked {
    struct slice track; /* id of the track of the poll's proposal */
    uint64_t version;
    struct slice category; /* category of the poll's proposal; empty: none */
    struct slice policy;
    uint64_t open_for_ms;
    const msgpack_object *classes;    /* array of the classes in its electorate */
    const msgpack_object *delegation; /* {steps, quorum}; NULL or nil: delegations do not count */
    struct audit_hiding hiding;
    enum audit_mode of_policy; /* how its policy hides ballots */
    bool can_be_secret;        /* see audit_secrecy_has_begun */
};

/* Sets `asked` to whether the track, in the poll's version, has a vote step that matches the poll:
 * the same duration, electorate, delegation and hiding, and the same policy for the category.
 * Errors: NO_MEMORY. */
enum conclave_code audit_tracks_ask(const struct audit_tracks *tracks,
                                    const struct audit_asked *poll, bool *asked) MUST_USE;

#endif
