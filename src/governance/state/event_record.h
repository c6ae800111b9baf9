/* The events of a log entry in the state, so that every node can repeat them (`event.list`).
 *
 * From state machine version 4 on, the record BATCH of an entry ends with its events, in order.
 * Most events are `ballot.in`. A ballot in the same poll as the one before takes 5 bytes, with the
 * member's number, or 9 bytes if the member has voted before. Other events are stored as watchers
 * got them.
 *
 * Closing a poll makes large events, and an entry can close a thousand polls. So events that do not
 * fit into the record BATCH follow in more records of the same form, without commands. The key of
 * such a record ends with the position of its first event.
 */
#ifndef GOVERNANCE_EVENT_RECORD_H
#define GOVERNANCE_EVENT_RECORD_H

#include "governance/state/encoding.h"

/* The event `ballot.in`. */
struct event_ballot {
    struct slice poll;
    struct slice member;    /* the member's id; not set in a stored event */
    uint32_t member_number; /* stored instead of the id; watchers do not receive it */
    uint32_t ballot;  /* 1 for the member's first ballot in this poll, 2 for the next, and so on */
    uint32_t ballots; /* number of members with a ballot in this poll */
};

#define EVENT_RECORD_BYTES (1024u * 1024u) /* once a record has this size, another one begins */
#define EVENT_RECORDS_MAX  64u             /* most records for the events of one log entry */
#define EVENT_LIST_BYTES   ((EVENT_RECORDS_MAX - 1u) * EVENT_RECORD_BYTES)

/* The events of the current batch. */
struct event_list {
    struct buffer stored;
    uint32_t count;
    /* Where the events of each record begin in `stored`, and the position of the first one. */
    struct event_start {
        size_t offset;
        uint32_t position;
    } records[EVENT_RECORDS_MAX];
    uint32_t last_record; /* index of the last used item of `records`; item 0 is the record BATCH */
    size_t poll_offset;   /* offset in `stored` of the poll id of the latest ballot */
    size_t poll_size;     /* size of that poll id; 0: the current record has no ballot yet */
    uint32_t ballots;     /* the field `ballots` of the last ballot's event */
};

void event_list_add(struct event_list *list, struct slice packed);
void event_list_add_ballot(struct event_list *list, const struct event_ballot *ballot);

/* Appends the log time and the events of one record to `record`. `number` is the record's index in
 * list->records, from 0 to last_record. */
void event_list_encode(struct buffer *record, const struct event_list *list, uint32_t number,
                       uint64_t time_ms);

/* Reads stored events, one after the other. */
struct event_reader {
    struct decoder decoder;
    uint64_t time_ms;  /* log time of the entry */
    uint32_t position; /* position of the next event among the events of its entry */
    struct event_ballot last;
};

struct stored_event {
    uint32_t position;
    struct slice packed; /* the packed event; without data for a ballot.in, which is in `ballot` */
    struct event_ballot ballot;
};

/* Starts to read the events at the end of a record. `position` is that of the first one. */
struct event_reader event_reader_of(struct decoder decoder, uint32_t position);

/* Reads the next event. Returns NOT_FOUND after the last one, or CORRUPT. The slices point into the
 * record. */
enum conclave_code event_reader_next(struct event_reader *reader, struct stored_event *event)
    MUST_USE;

#endif
