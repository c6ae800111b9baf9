/* The events of one log entry under a constitution, in order.
 *
 * Timers change the state without a command, so the auditor cannot learn from the log alone when a
 * term ended or a proposal was enacted. It takes the events of the replayed state machine as
 * claims, and requires a cause for each in its own records (constitution/constitution.h). */
#ifndef AUDIT_EVENTS_H
#define AUDIT_EVENTS_H

#include <conclave/codes.h>
#include <conclave/limits.h>

#include "common/base/slice.h"
#include "common/codec/part.h"

enum audit_event_type {
    AUDIT_EVENT_ADOPTED,  /* constitution.adopted */
    AUDIT_EVENT_GROUP,    /* group.changed */
    AUDIT_EVENT_NOTICE,   /* notice.added */
    AUDIT_EVENT_MEMBER,   /* member.changed */
    AUDIT_EVENT_OPENED,   /* poll.opened */
    AUDIT_EVENT_CLOSED,   /* poll.closed */
    AUDIT_EVENT_STAGE,    /* proposal.changed */
    AUDIT_EVENT_STEP,     /* proposal.step */
    AUDIT_EVENT_LATE,     /* proposal.late */
    AUDIT_EVENT_STUCK,    /* proposal.stuck */
    AUDIT_EVENT_FLOOR,    /* meeting.floor */
    AUDIT_EVENT_ENACTED,  /* proposal.enacted */
    AUDIT_EVENT_REPLACED, /* proposal.replaced */
    AUDIT_EVENT_DEPART,   /* departure.changed, if a timer has sent it */
    AUDIT_EVENT_RECOVERY  /* recovery.changed, if a timer has sent it */
};

/* The table in events.c says which field of each type of event is kept where. */
struct audit_event {
    enum audit_event_type type;
    struct part part; /* the part of the entry that sent it */
    char subject[LIMIT_ID_BYTES + 1];
    char member[LIMIT_ID_BYTES + 1];
    char word[LIMIT_ID_BYTES + 1];
    char name[LIMIT_ID_BYTES + 1];
    uint64_t number;
    char track[LIMIT_ID_BYTES + 1]; /* only of a step */
    uint8_t sha256[32];             /* only of a constitution */
    uint8_t key[32];                /* only of a recovery */
};

/* A struct of zeros is an empty list. */
struct audit_events {
    bool bound;              /* a constitution has been adopted; earlier events are not kept */
    struct audit_event *all; /* owned */
    size_t count, capacity;
    size_t taken;             /* number of events that the auditor has handled */
    uint64_t earlier_notices; /* notices from before the first constitution */
};

void audit_events_close(struct audit_events *events);

/* Keeps a packed event if it has one of the types above, and the cluster has a constitution.
 * Recoveries need none. Errors: NO_MEMORY. */
enum conclave_code audit_events_add(struct audit_events *events, struct part part,
                                    struct slice packed) MUST_USE;

/* Returns true if the packed event has this type. Does not decode the event. */
bool audit_event_is(struct slice packed, const char *type);

#endif
