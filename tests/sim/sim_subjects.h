/* The subjects that members discuss and carry out: proposals, polls, decisions and meetings, with
 * the numbers of their comments and tasks over time. An independent implementation of the rules in
 * docs/reference/PROTOCOL.md ("Kinds of commands"), docs/reference/PROCEDURE.md
 * and docs/reference/PROCEDURE.md.
 *
 * Members send these commands at random, even if they have no right to. The model predicts each
 * reply. Every node must show the same numbers as the model for the same log index (I9). */
#ifndef TESTS_SIM_SUBJECTS_H
#define TESTS_SIM_SUBJECTS_H

#include <msgpack.h>

#include "sim/sim.h"
#include "sim/sim_model.h"

#define SIM_MEETINGS  4u
#define SIM_SUBJECTS  (SIM_MEETINGS + SIM_PROPOSALS + SIM_ALL_POLLS * (1u + SIM_QUESTIONS))
#define SIM_REFERENCE (3u * SIM_NAME)

/* The text of a new comment, and that of an edited one. */
#define SIM_FIRST_TEXT "Who pays, @member-1 or @Member-2?"
#define SIM_LATER_TEXT "On second thoughts"

enum sim_number {
    SIM_COMMENTS, /* visible ones */
    SIM_HIDDEN,
    SIM_QUESTIONS_OPEN,
    SIM_CONCERNS_OPEN,
    SIM_TASKS_UNFINISHED,
    SIM_MEETING_AT,         /* the start time in ms */
    SIM_MEETING_EXCEPTIONS, /* the sum of the times of the exceptions */
    SIM_MEETING_CHANGES,    /* the field `sequence` */
    SIM_NUMBERS
};

struct sim_subject_moment {
    uint64_t index; /* the first log index with these numbers */
    uint64_t numbers[SIM_NUMBERS];
};

struct sim_subject {
    char on[SIM_REFERENCE];
    struct sim_subject_moment *moments; /* owned */
    size_t moment_count, moment_capacity;
};

struct sim_comment {
    struct sim_subject *subject;
    unsigned author;
    bool question, concern;
    bool resolved, hidden;
    unsigned texts;
};

struct sim_withholding {
    uint64_t from, until; /* the log indexes at which it began and ended */
    bool is_first_text;
    char of[SIM_NAME]; /* "": of any member */
};

struct sim_task {
    struct sim_subject *subject;
    unsigned owner;
    bool finished; /* done or dropped */
    bool planned;  /* work steps count it */
};

enum sim_repeat {
    SIM_NEVER,
    SIM_WEEKLY,
    SIM_MONTHLY,
    SIM_FORTNIGHTLY,
    SIM_WEEKDAY,
    SIM_LAST_WEEKDAY,
    SIM_REPEATS
};

/* A time zone with one change of its offset. All zeros: none. */
struct sim_zone {
    uint8_t name; /* the only letter of its name */
    int64_t before_ms, after_ms;
    uint64_t change_ms;
};

#define SIM_ZONES_FROM   5u   /* the first state machine version with zones and exceptions */
#define SIM_MEETING_DAYS 128u /* only occurrences in the first days of a run get exceptions */

struct sim_meeting {
    bool called, cancelled;
    uint64_t at_ms, for_ms;
    uint64_t local_ms;
    enum sim_repeat repeat;
    struct sim_zone zone;
    uint64_t exceptions[SIM_MEETING_DAYS]; /* by day; 0: none, 1: cancelled, else the new time */
    uint64_t changes;
};

struct sim_subjects {
    struct sim_subject all[SIM_SUBJECTS];
    unsigned count;
    struct sim_comment *comments; /* owned; comment 1 is the first */
    size_t comment_count, comment_capacity;
    struct sim_task *tasks; /* owned; task 1 is the first */
    size_t task_count, task_capacity;
    struct sim_withholding *withholdings; /* owned; withholding 1 is the first */
    size_t withholding_count, withholding_capacity;
    struct sim_meeting meetings[SIM_MEETINGS]; /* "meeting-0" is the first */
};

void sim_subjects_open(struct sim *sim);
void sim_subjects_close(struct sim *sim);

/* Writes a random command of a member (by the model's number). Returns its kind. */
const char *sim_subjects_command(struct sim *sim, struct buffer *body, unsigned member);

/* Returns true if the model's state machine version has comments. */
bool sim_subjects_can_discuss(const struct sim *sim);

/* Returns whether the cluster knows text.withhold, and has a comment for it. */
bool sim_subjects_can_withhold(const struct sim *sim);

/* Returns true if these files decide commands of this kind. */
bool sim_subjects_decide_kind(const msgpack_object *kind);

/* Returns true if the kind exists under the model's state machine version. */
bool sim_subjects_known(const struct sim *sim, const msgpack_object *kind);

/* Decides a command by an active member. Returns its result code, or "?" for any refusal. */
const char *sim_subjects_decide(struct sim *sim, unsigned author, const msgpack_object *kind,
                                const msgpack_object *body);

/* Compares the numbers that a node shows of one subject, or of all. */
void sim_subjects_compare_any(struct sim *sim, unsigned node);
void sim_subjects_compare_all(struct sim *sim, unsigned node);

/* --- Shared by sim_subjects.c, sim_discussion.c, sim_tasks.c and sim_meetings.c --- */

/* Returns the subject with this reference, or NULL if the cluster has none. */
struct sim_subject *sim_subject_of(struct sim *sim, const msgpack_object *reference);
struct sim_subject *sim_subject_named(struct sim *sim, const char *on);

/* Returns the meeting that a reference such as "meeting/meeting-2" names. It may not have been
 * called yet. */
struct sim_meeting *sim_meeting_named(const struct sim *sim, const char *on);

/* Returns the numbers of the subject, to be changed by the current entry. */
uint64_t *sim_subject_numbers(struct sim *sim, struct sim_subject *subject);

/* Returns the subject's numbers after the entry `index`, or NULL if nothing was on it then. */
const struct sim_subject_moment *sim_subject_moment(const struct sim_subject *subject,
                                                    uint64_t index);

/* Returns true if the subject is the proposal, or the decision that accepted it. */
bool sim_subject_is_about(const struct sim_subject *subject, const struct sim_proposal *proposal);

/* Returns the number of open concerns on the proposal. */
uint64_t sim_subjects_concerns(const struct sim *sim, const struct sim_proposal *proposal);

bool sim_subjects_is_chair(const struct sim *sim, unsigned member);

/* Writes the reference of a random subject. Some do not exist. */
void sim_discussion_subject(struct sim *sim, char on[SIM_REFERENCE]);

const char *sim_discussion_command(struct sim *sim, struct buffer *body, unsigned member);
const char *sim_discussion_decide(struct sim *sim, unsigned author, const msgpack_object *kind,
                                  const msgpack_object *body);

const char *sim_text_command(struct sim *sim, struct buffer *body);
const char *sim_text_decide(struct sim *sim, unsigned author, const msgpack_object *kind,
                            const msgpack_object *body);
void sim_text_compare(struct sim *sim, unsigned node, const struct sim_subject *subject);

const char *sim_task_command(struct sim *sim, struct buffer *body, unsigned member);
const char *sim_task_decide(struct sim *sim, unsigned author, const msgpack_object *kind,
                            const msgpack_object *body);
/* Returns true if a task that work steps count is unfinished, on the proposal or its decision. */
bool sim_task_waits(const struct sim *sim, const struct sim_proposal *proposal);
void sim_task_compare(struct sim *sim, unsigned node, const struct sim_subject *subject);

const char *sim_meeting_command(struct sim *sim, struct buffer *body);
const char *sim_meeting_decide(struct sim *sim, unsigned author, const msgpack_object *kind,
                               const msgpack_object *body);
void sim_meeting_compare(struct sim *sim, unsigned node, const struct sim_subject *subject);

#endif
