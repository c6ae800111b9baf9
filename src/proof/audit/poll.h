/* The auditor's own record of polls. It freezes rolls from its own register of members, reads
 * ballots from the accepted commands, and counts each question itself.
 *
 * If a node accepted something that the rules do not allow (such as a ballot after closing, by a
 * member who is not on the roll, or with a score out of range), the result is BAD_REQUEST, and
 * `error` names the rule. Functions that return a code can also return NO_MEMORY and the errors of
 * the store. */
#ifndef AUDIT_POLL_H
#define AUDIT_POLL_H

#include "proof/audit/carry.h"
#include "proof/audit/constitution/groups.h"
#include "proof/audit/contest.h"
#include "proof/audit/people.h"
#include "proof/audit/ranking.h"
#include "common/base/buffer.h"
#include "common/kv/kv.h"

/* Expands to the two arguments that "%.*s" needs for a slice. Prints at most 80 bytes. */
#define SHOWN(text) (int)((text).size < 80 ? (text).size : 80), (const char *)(text).data

struct audit_authorship;
struct audit_circles;
struct audit_hidden;

struct audit_option {
    char id[LIMIT_ID_BYTES + 1];
    char proposal[LIMIT_ID_BYTES + 1];    /* "": none */
    const struct audit_person *candidate; /* or NULL */
    const msgpack_object *conditions;     /* from its track in the file, or NULL */
};

struct audit_question {
    char id[LIMIT_ID_BYTES + 1];
    char policy[LIMIT_ID_BYTES + 1];
    uint64_t policy_version;
    struct audit_rule rule;
    struct audit_contest contest;
    struct audit_option *options; /* owned, in the listed order; NULL: the question has none */
    const char *outcome;          /* the outcome's name, a static string; set when the poll ends */
    uint32_t winners; /* bit mask of the options that lead before quorum, vetoes and reviews */
    struct audit_ranking ranking; /* set when the poll ends */
    bool published;               /* the published decision has been compared with this count */
};

enum audit_poll_state {
    AUDIT_POLL_OPEN,
    AUDIT_POLL_CLOSED,
    AUDIT_POLL_CANCELLED
};

/* Whether a vote under a constitution has failed only because members did not vote. */
enum audit_absence {
    AUDIT_ABSENCE_NONE,
    AUDIT_ABSENCE_DECISIVE, /* it would have passed among those who voted */
    AUDIT_ABSENCE_TOTAL     /* nobody voted */
};

struct audit_poll {
    char id[LIMIT_ID_BYTES + 1];
    uint32_t number; /* in the order of opening, from 0 */
    enum audit_poll_state state;
    uint64_t opened_ms, closes_ms;
    uint64_t rules;   /* the state machine version at its opening */
    uint64_t cast_ms; /* log time of the last ballot or extension */
    uint64_t
        held_ms; /* after a restore or an outage: it does not close by itself before this time */
    uint64_t closed_index, closed_ms; /* set when the poll is no longer open */
    bool waits;                       /* its closing was set aside, so only a chair can end it */
    bool imported;
    bool asks_time_back;
    bool was_restored;
    uint32_t extensions;                      /* how often poll.extend has moved `closes_ms` */
    uint32_t outages;                         /* to which it has lost time */
    struct audit_period period, least_period; /* of `closes_ms` and of `held_ms` */
    /* The chair who closed or cancelled the poll early. Empty if nobody did, and if the state
     * machine version does not record it. */
    char ended_by[LIMIT_ID_BYTES + 1];
    uint64_t ended_ms; /* when; a hidden poll is decided later */
    struct audit_question *questions;
    unsigned question_count;
    unsigned contest_count; /* number of questions with options */
    char category[LIMIT_LABEL_BYTES + 1];
    uint64_t delegation_steps; /* 0: delegations do not count */
    bool carried_in_quorum;    /* votes carried by delegates count for the quorum */
    uint64_t delegation_most;  /* the most votes that a delegate carries; 0: no limit */
    uint32_t roll;             /* number of its roll (roll.h) */
    size_t voter_count;        /* number of members on the roll */
    uint64_t cast_count;       /* number of ballots, including those that a revote replaced */
    uint8_t asked[32];         /* hash of the questions; set by audit_record_asked */
    struct audit_poll *next;   /* in the order of opening */

    /* Only for a sealed or secret poll, which is open until it is decided: */
    struct audit_hidden *hidden; /* owned (hidden/hidden.h); NULL: the ballots are public */
    const char *uncounted;       /* its outcome, if it has ended without a count */

    /* Only for a poll that opened under a constitution: */
    uint32_t constitution; /* the version in force then; 0: there was none */
    bool straw;
    uint64_t extend_ms;                      /* what its track lets a manager add, once */
    const struct audit_authorship *proposal; /* of a track's vote */
    bool amends;                             /* it is a vote of the amending track */
    const struct audit_person *opener;       /* of a straw poll */
    struct audit_labels groups;              /* those that vote; none: all members */
    uint64_t roll_heads, roll_weight;        /* of the electors */
    bool keeps_vetoes;             /* it opened under rules that cannot overrule a group */
    bool may_overrule;             /* it has closed under rules that can overrule a group */
    uint32_t call;                 /* from 2 on, a further call of an amendment */
    struct audit_circles *circles; /* owned (measures.h) */
    enum audit_absence absence;    /* set when a vote closes */

    /* Only for a vote that opened during a meeting (attendance.h): */
    struct audit_sitting *sitting;
    uint64_t sitting_changes; /* the arrivals and departures that count in it */
    struct audit_poll *next_of_sitting;
    bool ends_with_room;   /* from `held_ms` on it closes if all who attend have voted */
    bool presider_extends; /* `extend_ms` is for the presiding member */
};

/* Returns how many times a further call halves the absent members in its quorum (count.h). */
static inline uint32_t audit_poll_halvings(const struct audit_poll *poll)
{
    return poll->call > 1 ? poll->call - 1 : 0;
}

/* Who votes in a poll that opens under a constitution. */
struct audit_electorate {
    uint32_t constitution;
    const struct audit_policies *policies;
    const struct audit_groups *groups;
    uint64_t now_ms;
    const msgpack_object *body;         /* the groups that the step or the opener names, or NULL */
    struct audit_labels voting;         /* the groups that vote; none: all active members */
    const struct audit_person *opener;  /* NULL: it is the vote of a track */
    const struct audit_person *recused; /* or NULL */
    uint32_t call;
    bool amends;
    bool open_ballots; /* the ballots are public, whatever the policy says */
};

struct audit_polls {
    struct kv *store;   /* stores rolls, ballots and counts (notes.h) */
    struct paged *heap; /* allocator of the polls, shared with the members */
    const struct audit_people *people;
    size_t sheet_bytes; /* memory budget for the answers of a poll while it is counted */
    struct audit_index by_id;
    struct audit_poll *first, **last;
    size_t count;
    struct audit_delegations delegations;
    struct audit_poll *first_undecided; /* the hidden polls that have not ended */
};

void audit_polls_open(struct audit_polls *polls, struct kv *store,
                      const struct audit_people *people);
void audit_polls_close(struct audit_polls *polls);

struct audit_poll *audit_polls_find(const struct audit_polls *polls, struct slice id);

/* Where and when a command was decided. */
struct audit_moment {
    uint64_t index;
    uint64_t time_ms;
    uint64_t rules; /* state machine version */
};

/* Opens a poll from a poll.open, and freezes its roll. */
enum conclave_code audit_polls_begin(struct audit_polls *polls,
                                     const struct audit_policies *policies,
                                     struct audit_moment moment, const msgpack_object *body,
                                     struct codec_error *error) MUST_USE;

/* Likewise under a constitution. The electorate takes the place of the body's `classes`. */
enum conclave_code audit_polls_begin_bound(struct audit_polls *polls,
                                           const struct audit_electorate *electorate,
                                           struct audit_moment moment, const msgpack_object *body,
                                           struct codec_error *error) MUST_USE;

/* Applies a ballot.cast. */
enum conclave_code audit_polls_cast(struct audit_polls *polls, const struct audit_person *author,
                                    struct audit_moment moment, const msgpack_object *body,
                                    struct codec_error *error) MUST_USE;

/* Ends a poll by poll.close or poll.cancel. `author` is the chair, or empty if the state machine
 * version does not record early closing. The close of a hidden poll is left to
 * audit_hidden_close. */
enum conclave_code audit_polls_end(struct audit_polls *polls, struct audit_moment moment,
                                   const msgpack_object *body, bool cancel, struct slice author,
                                   struct codec_error *error) MUST_USE;

/* Counts the ballots of a poll, and ends it. */
enum conclave_code audit_polls_decide(struct audit_polls *polls, struct audit_poll *poll,
                                      struct audit_moment moment, enum audit_poll_state state)
    MUST_USE;

/* Counts the first of two rounds, and keeps the count in the store. */
enum conclave_code audit_polls_count_first(const struct audit_polls *polls, struct audit_poll *poll)
    MUST_USE;

/* Returns what decides about delegations if the poll closes now, at `time_ms`. */
struct audit_closing audit_polls_closing(const struct audit_polls *polls,
                                         const struct audit_poll *poll, uint64_t time_ms);

/* Cancels the open poll of a proposal that a manager rejects. */
enum conclave_code audit_polls_cancel(struct audit_polls *polls, struct audit_poll *poll,
                                      struct audit_moment moment, const struct audit_person *by)
    MUST_USE;

/* Reads the count of a question of a poll that is no longer open: its figures, and the map of
 * audit_figures_write, which is written to the empty buffer `written`. */
enum conclave_code audit_polls_counted(const struct audit_polls *polls,
                                       const struct audit_poll *poll, unsigned question,
                                       struct audit_figures *figures, struct buffer *written)
    MUST_USE;

/* Closes a poll that the leader has found due. As on the nodes, this has an effect only if the poll
 * is open, and is past its deadline or settled. */
enum conclave_code audit_polls_close_due(struct audit_polls *polls, struct audit_moment moment,
                                         struct slice id) MUST_USE;

#endif
