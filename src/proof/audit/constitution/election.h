/* Checks the elections that the cluster itself submits (docs/reference/PROCEDURE.md). Functions
 * that return a code behave as in constitution.h. */
#ifndef AUDIT_ELECTION_H
#define AUDIT_ELECTION_H

#include "proof/audit/constitution/groups.h"
#include "proof/audit/events.h"

/* The author of an election. No person has this number. */
#define AUDIT_NO_AUTHOR UINT32_MAX

struct audit;
struct audit_authorship;

/* The seats that an election fills. It is all zeros for a proposal that is no election. */
struct audit_election {
    struct audit_group *group;
    struct audit_stake stake;
    uint32_t seats;
    const struct audit_call *call; /* that it serves, or NULL */
    uint64_t since_ms;
    uint32_t file_version; /* of the file that was in force when the election began */
};

/* Checks that an election is due, and adds its proposal. `event` is the first event about a
 * proposal that no command has submitted. */
enum conclave_code audit_election_begin(struct audit *audit, const struct audit_event *event)
    MUST_USE;

/* Returns true if this track of the file in force elects the group of the election. */
bool audit_election_fits(const struct audit *audit, const struct audit_authorship *election,
                         const char *track);

/* Returns true if only an author or a manager could move the election on. It has neither, so the
 * cluster must reject it. */
bool audit_election_is_stalled(const struct audit *audit, const struct audit_authorship *election);

/* Seats the winners of an election that is enacted, and compares them with the replayed state. */
enum conclave_code audit_election_enact(struct audit *audit, struct audit_authorship *election)
    MUST_USE;

/* Returns the track of the file that elects the group, or NULL. */
const msgpack_object *audit_election_track(const struct audit_file *file,
                                           const struct audit_group *group);

/* Counts the winners that the running election could seat. Returns 0 before version 6. */
uint64_t audit_election_contested(const struct audit *audit, struct audit_group *group);

/* Records the effect group.call-election. */
enum conclave_code audit_election_call(struct audit *audit, struct audit_group *group,
                                       const msgpack_object *body) MUST_USE;

/* Calls audit_seats_settle, and notes the calls for which no seat is left. */
void audit_election_settle(struct audit *audit, struct audit_group *group);

/* Returns true if the file in force lets the election seat its winners. */
bool audit_election_can_seat(const struct audit *audit, const struct audit_authorship *election);

/* Records that a member has joined the group, was elected to it, or quits it (terms.c). */
enum audit_mandate_news {
    AUDIT_JOINS,
    AUDIT_IS_ELECTED,
    AUDIT_QUITS
};
enum conclave_code audit_mandate_note(struct audit *audit, struct audit_group *group,
                                      const struct audit_person *person,
                                      enum audit_mandate_news news) MUST_USE;

/* Checks that timers will begin the next election of each group, end each stalled election, and
 * give each vacant seat to its successor. */
enum conclave_code audit_elections_check_timers(struct audit *audit) MUST_USE;

#endif
