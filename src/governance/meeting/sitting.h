/* Sittings: the record of one occurrence of a meeting, from which its minutes are made. A sitting
 * exists only under a constitution, from the first arrival of a member or the first step of a
 * proposal that begins in it.
 *
 * Each key in the key space SITTING begins with the kind of record (enum sitting_part), the
 * meeting's id, a zero byte, and the occurrence's start time as u64. The rest depends on the kind.
 * Because the start time is in the key, an occurrence that is moved becomes a new sitting.
 */
#ifndef GOVERNANCE_SITTING_H
#define GOVERNANCE_SITTING_H

#include "governance/meeting/meeting.h"

enum sitting_part {
    SITTING_HEAD = 1, /* a struct sitting */
    SITTING_MEMBER,   /* member u32: a struct sitting_member */
    SITTING_ITEM,     /* number u32, from 1: a struct sitting_item */
    SITTING_POLL,     /* poll u32: empty; the poll may still count attendance */
    SITTING_SET,      /* a u64: when this single occurrence was moved or restored */
    SITTING_CLOSED,  /* after the kind only a group and 0: a u64, when its last closed sitting began
                      */
    SITTING_MINUTES, /* ~revision u32: a struct minutes_revision */
    SITTING_PRESIDER, /* member u32: empty; the member has presided */
    SITTING_CARRIED,  /* position u32, proposal u32: empty; it was left to the next meeting */
    SITTING_OF_POLL   /* after the kind only a poll u32: the start time u64 and the meeting's id */
};

struct sitting_id {
    uint8_t meeting[LIMIT_ID_BYTES];
    size_t meeting_size; /* 0: no sitting */
    uint64_t at_ms;
};

/* The texts are copied from the meeting, and follow its changes until the sitting ends. */
struct sitting {
    struct slice title;
    struct slice place;
    struct slice agenda;
    struct slice group;
    uint64_t until_ms;
    uint32_t invited;  /* holders of the group at the sitting's latest change */
    uint32_t attended; /* members who have arrived */
    uint32_t present;  /* members who have arrived and not left */
    uint32_t items;
    /* Only where somebody presides (workflow/floor.h). */
    uint32_t floor;            /* the number of the last proposal that got the floor, or 0 */
    uint64_t closed_ms;        /* when it was closed or adjourned, or 0 */
    uint64_t resume_ms;        /* when its continuation begins, or 0 */
    struct slice continuation; /* the id of that meeting */
};

struct sitting_member {
    uint64_t arrived_ms; /* the first arrival */
    uint64_t left_ms;    /* 0: the member is present */
};

/* A discussion that began in the sitting, or a vote whose poll opened in it. */
struct sitting_item {
    struct slice proposal;
    uint32_t revision;
    uint32_t step;     /* its number in the proposal's history */
    struct slice poll; /* empty for a discussion */
    uint64_t time_ms;
};

struct sitting_id sitting_id_of(struct slice meeting, uint64_t at_ms);

static inline struct slice sitting_meeting(const struct sitting_id *id)
{
    return slice_of(id->meeting, id->meeting_size);
}

/* Begin a key. sitting_prefix stops after the meeting's id, and sitting_key after the time. */
void sitting_prefix(struct key *key, enum sitting_part part, struct slice meeting);
void sitting_key(struct key *key, enum sitting_part part, const struct sitting_id *id);

/* Decode a stored value. The slices point into it. */
enum conclave_code sitting_read(struct slice value, struct sitting *sitting) MUST_USE;
enum conclave_code sitting_read_member(struct slice value, struct sitting_member *member) MUST_USE;
enum conclave_code sitting_read_item(struct slice value, struct sitting_item *item) MUST_USE;

/* Loads a sitting, or returns NOT_FOUND. The slices point into the store. */
enum conclave_code sitting_load(struct kv_transaction *transaction, const struct sitting_id *id,
                                struct sitting *sitting) MUST_USE;

/* Loads the sitting of an occurrence that has not ended, and copies the meeting's current texts
 * into it. Its counts are 0 if nothing is stored yet. The texts point into `meeting`. In overtime
 * the stored texts stay, because the meeting's are those of the next occurrence by then. */
enum conclave_code sitting_load_current(struct kv_transaction *transaction,
                                        const struct meeting *meeting, uint64_t at_ms,
                                        uint64_t now_ms, struct sitting *sitting) MUST_USE;

/* Load the sitting of an occurrence that has not ended, and store it after a change. The slices may
 * point into the store. */
enum conclave_code sitting_load_to_change(struct machine_context *context,
                                          const struct sitting_id *id, struct sitting *sitting)
    MUST_USE;
enum conclave_code sitting_save(struct machine_context *context, const struct sitting_id *id,
                                const struct sitting *sitting) MUST_USE;

/* Sets `closed` to whether the presiding member has closed or adjourned the occurrence. */
enum conclave_code sitting_is_closed(struct kv_transaction *transaction,
                                     const struct sitting_id *id, bool *closed) MUST_USE;

/* Loads a member's attendance, or returns NOT_FOUND if the member has never arrived. */
enum conclave_code sitting_load_member(struct kv_transaction *transaction,
                                       const struct sitting_id *id, uint32_t number,
                                       struct sitting_member *member) MUST_USE;

/* Records that an absent member arrives, or that a present member leaves. Sets `present` to the
 * number of members who are present afterwards. */
enum conclave_code sitting_note_member(struct machine_context *context, const struct sitting_id *id,
                                       uint32_t number, bool arrives, uint32_t *present) MUST_USE;

/* Records a member who has voted in a stored sitting, but has never arrived. The member is present
 * afterwards only if `stays`. Sets `present` as sitting_note_member does. */
[[nodiscard]] enum conclave_code sitting_note_voter(struct machine_context *context,
                                                    const struct sitting_id *id, uint32_t number,
                                                    bool stays, uint32_t *present);

/* Appends an item to the business of a running sitting. No slice may point into the store. */
enum conclave_code sitting_add_item(struct machine_context *context, const struct sitting_id *id,
                                    const struct sitting_item *item) MUST_USE;

/* Updates the current sitting after a change of its meeting, or ends it if the occurrence was moved
 * or cancelled. No slice may point into the store. */
enum conclave_code sitting_follow(struct machine_context *context, const struct meeting *was,
                                  const struct meeting *meeting) MUST_USE;

#endif
