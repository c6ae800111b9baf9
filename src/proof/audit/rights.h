/* Authorization, checked by the auditor: who may do what, and in which order
 * (docs/reference/PROTOCOL.md, "Kinds of commands"; docs/guides/TRACKS.md;
 * docs/guides/MEETINGS.md). It keeps a short record of each proposal,
 * comment, task and meeting from the accepted commands in log order, without their texts. It shares
 * no code with src/governance.
 *
 * Rules about the form of a command (lengths, missing fields) are not repeated here. */
#ifndef AUDIT_RIGHTS_H
#define AUDIT_RIGHTS_H

#include "proof/audit/attendance.h"
#include "proof/audit/constitution/election.h"
#include "common/base/deadlines.h"
#include "proof/audit/meeting_series.h"
#include "proof/audit/links.h"
#include "proof/audit/tracks.h"

struct audit_slate;

/* The reviews that count in a proposal's present step (reviews.c). */
struct audit_reviews {
    uint32_t round;       /* a new number whenever the count of reviews restarts */
    uint32_t revocations; /* audit_people.revocations when they were counted */
    uint32_t approvals, objections;
    bool last_objects; /* the latest review is an objection */
    /* Only if the step has `conditions` (constitution/review_roll.h): */
    bool met;      /* all conditions are met */
    bool objected; /* a condition on `object` is not met */
    /* Only if the step has `at_least`: */
    bool deserted;       /* the step has had no reviewers at some time */
    uint64_t changed_ms; /* when the counts last changed */
};

enum audit_workflow_run_state {
    AUDIT_RUN_NONE, /* the proposal is on the track `direct` */
    AUDIT_RUN_ACTIVE,
    AUDIT_RUN_RETURNED,
    AUDIT_RUN_REJECTED,
    AUDIT_RUN_POSTPONED,
    AUDIT_RUN_OVER /* done or withdrawn */
};

/* Where a command, a vote or an enactment sends a proposal under a constitution. */
enum audit_turn {
    AUDIT_TURN_NONE,
    AUDIT_TURN_START,      /* to the first step of a track */
    AUDIT_TURN_GO_BACK,    /* to the first step that a revision must pass again */
    AUDIT_TURN_VOTE_AGAIN, /* by its author */
    AUDIT_TURN_REPEAT,     /* by a manager */
    AUDIT_TURN_PASS,       /* on from a poll that opened before the constitution */
    AUDIT_TURN_GO_ON,      /* a manager ends a work step */
    AUDIT_TURN_LEAVE,      /* by the step's route for the end in `turn_word` */
    AUDIT_TURN_SEND,       /* by an effect, to the target in `turn_word` */
    AUDIT_TURN_RETURN,
    AUDIT_TURN_REJECT,
    AUDIT_TURN_WITHDRAW
};

/* What a vote step lacks while no poll is open. */
enum audit_lack {
    AUDIT_LACK_POLL,   /* none has opened yet */
    AUDIT_LACK_QUORUM, /* also after a tie; the author can try again */
    AUDIT_LACK_VOTERS, /* an amendment has earned a further call */
    AUDIT_LACK_RESULT  /* anything else */
};

/* A proposal as an item of presided meetings (constitution/floor.h). */
struct audit_item {
    struct audit_sitting *floor; /* where it has the floor, unless it has stopped; or NULL */
    uint64_t floor_ms;
    uint64_t carried_ms; /* it comes first at meetings that begin from then on; 0: at none */
    struct slice name;   /* the meeting that its step names; points into the file */
    bool is_put;         /* its vote may open */
    bool is_queued;      /* it was carried over in its present step, and still waits */
    bool is_put_off;     /* a meeting at which it came first has been closed */
};

/* The progress of a proposal along its track (run.h). */
struct audit_workflow_run {
    enum audit_workflow_run_state state;
    char track[LIMIT_ID_BYTES + 1];
    uint64_t version;
    struct audit_step step; /* the present step, or the last one */
    uint32_t place;         /* index of the step in its track */
    uint32_t vote;          /* index of the track's vote step; UINT32_MAX: the track has none */
    struct audit_reviews reviews;
    uint32_t last_round;                  /* of its latest review step */
    const msgpack_object *last_reviewers; /* the groups of that step, or NULL */
    bool late;                            /* the step's deadline has passed and was handled */
    uint32_t
        restores; /* those before the step began; log time cannot tell, because it can go back */
    uint64_t since_ms;
    uint64_t report_ms;    /* when the next report on the work is due; 0: never */
    struct deadline timer; /* the next deadline of the step; its owner is the proposal */
    uint32_t done;         /* bit i: the proposal has finished step i */
    /* The index and the round of a review with `keep_reviews` that a revision has interrupted. The
     * round is 0 if there is none. */
    uint32_t kept_place, kept_round;

    /* Only under a constitution: */
    const struct audit_file *file; /* the version under which it began its track, or NULL */
    bool followed;                 /* constitution/steps.c has checked a change of its step */
    enum audit_turn turn;
    char turn_word[LIMIT_ID_BYTES + 1];
    bool stuck;
    uint64_t idle_ms;               /* when its step began, ended, or first became stuck or late */
    bool awaits_meeting;            /* its discussion has not begun, because it needs a meeting */
    uint64_t quiet_ms;              /* the end of the latest quiet time of its discussion, or 0 */
    uint64_t held_ms, moved_due_ms; /* the step's least time and deadline after an outage, or 0 */
    struct audit_period least_period, period; /* of these two */
    uint64_t review_moment;  /* audit_people.declarations when its latest round of reviews began */
    struct audit_poll *poll; /* the open poll of its vote, or NULL */
    struct audit_matter *passed;     /* the last question that this revision passed, or NULL */
    bool voted;                      /* its last vote has passed, or its poll is closing */
    bool had_poll;                   /* on the amending track: a poll on this revision has opened */
    uint32_t begun[LIMIT_STEPS + 1]; /* how often each step has begun for this revision */
    enum audit_lack lack;
    uint32_t call;  /* from 1 */
    bool everybody; /* all members vote, because nobody voted in a further call */
    /* The amendment's ballots may be public, because a hidden vote could not decide it. */
    bool open_ballots;
    struct audit_item item;
};

enum audit_attaches {
    AUDIT_ATTACHES_NOTHING,
    AUDIT_ATTACHES_OPTION,
    AUDIT_ATTACHES_AMENDMENT,
    AUDIT_ATTACHES_MOTION
};

/* How a proposal is attached to another one (constitution/attached.h). */
struct audit_attachment {
    struct audit_authorship *main; /* NULL: it is not attached */
    enum audit_attaches kind;
    uint32_t revision;   /* of the main proposal, at the latest revision of this one */
    bool keeps_effects;  /* it carries exactly the effects of that revision */
    uint64_t step_index; /* of the log entry in which its present step began */
    const struct audit_person *recused;  /* the main proposal's recused member, or NULL */
    uint32_t sponsors;                   /* of an option's newest revision */
    bool declined;                       /* the candidate has withdrawn this nomination */
    const struct audit_poll *counted_in; /* from version 8 on: its latest count, or NULL */
    uint8_t equals;                      /* in that count, as in struct audit_ranking */
    struct audit_authorship *earlier;    /* the next in the list audit_debate.newest */
};

/* The proposals that are attached to a main proposal. */
struct audit_debate {
    struct audit_authorship *newest;
    uint32_t closed_until; /* proposals up to this number belong to a step that has ended */
    const struct audit_authorship *spared; /* the one under vote at the deadline, or NULL */
    const struct audit_authorship *last_voted;
    const struct audit_poll *last_poll;
    uint64_t amended_ms; /* when an amendment last changed the text without ending the step */
    uint64_t rewrite_ms; /* the end of the latest time for rewriting outdated amendments */
};

/* A proposal, with its author, its reviews and its workflow run. */
struct audit_authorship {
    char id[LIMIT_ID_BYTES + 1];
    uint32_t author;  /* the author's member number, or AUDIT_NO_AUTHOR */
    uint32_t *former; /* owned; member numbers of its former authors and second owners */
    uint32_t former_count;
    const struct audit_person *co_owner;   /* its second owner, or NULL */
    const struct audit_person *offered_to; /* the member who is asked to be that, or NULL */
    char *title;                           /* owned; the title of the newest revision */
    uint32_t revision;
    uint8_t text_sha256[32];         /* hash of the newest revision's body */
    uint8_t sha256[32];              /* hash of that revision, with its effects */
    msgpack_object *effects;         /* owned; those of the newest revision, or NULL */
    char member[LIMIT_ID_BYTES + 1]; /* for whom `$member` stands, or "" */
    uint8_t category[LIMIT_NAME_BYTES];
    size_t category_size;
    uint8_t former_category[LIMIT_NAME_BYTES]; /* that of the revision before */
    size_t former_category_size;
    bool withdrawn;
    bool rejected; /* under a constitution, also without a vote */
    bool admits;   /* an application for membership that has not passed a vote yet */
    struct audit_authorship *next_application;
    uint64_t moves; /* how often chairs have moved the proposal to another step */
    struct audit_workflow_run run;
    struct audit_attachment attachment;
    struct audit_debate debate;
    struct audit_election election;
    uint64_t revised_index;    /* the log entry of its newest revision under a constitution */
    struct audit_slate *slate; /* owned (constitution/slate.h), or NULL */
    uint64_t concerns;         /* number of open concerns about the proposal */
    size_t last_concern;    /* the number of the latest comment that is a concern about it, or 0 */
    struct audit_work work; /* tasks on the proposal itself */
    const struct audit_matter *accepted_by; /* the decision that accepted it, or NULL */
    uint32_t number;                        /* number in the order of submission */
    bool touched; /* in the list audit_constitution.first_touched_proposal */
    struct audit_authorship *next_touched;
    struct audit_authorship *next;
};

enum audit_comment_state {
    AUDIT_COMMENT_PLAIN, /* neither a question nor a concern */
    AUDIT_COMMENT_OPEN,
    AUDIT_COMMENT_RESOLVED
};

struct audit_comment {
    const void *subject; /* the record of the comment's subject; only compared, never read */
    struct audit_authorship *concerned; /* the proposal, if this is a concern about one; or NULL */
    uint32_t author;
    uint8_t state;
    uint8_t texts; /* number of versions of the comment's text */
    bool hidden;
    bool stays_open; /* it was hidden under a constitution, which resolves no concern */
    /* Only for a concern about a proposal: */
    size_t earlier_concern;     /* the number of the previous concern, or 0 */
    struct audit_labels groups; /* owned; its author's groups when it was last raised */
};

static inline bool audit_comment_is_open(const struct audit_comment *comment)
{
    return comment->state == AUDIT_COMMENT_OPEN && (!comment->hidden || comment->stays_open);
}

struct audit_task {
    struct audit_authorship *proposal;   /* the proposal whose author manages the task, or NULL */
    const struct audit_matter *decision; /* only if the task is on a decision */
    struct audit_work *work;             /* counts of the subject; NULL: no step counts it */
    uint32_t owner;
    bool finished; /* done or dropped */
};

/* What has caused an action. What a later one has set, an earlier one cannot change. */
enum audit_origin {
    AUDIT_BY_HAND,
    AUDIT_BY_EFFECT,
    AUDIT_BY_FILE
};

struct audit_meeting {
    char id[LIMIT_ID_BYTES + 1];
    char group[LIMIT_ID_BYTES + 1]; /* the group that meets, or "" */
    enum audit_origin origin;       /* of its times */
    struct audit_series series;
    int64_t set_ms; /* when its regular times were last set */
    bool cancelled;
    bool skippable;     /* the key of the file */
    int64_t movable_ms; /* likewise */
    int64_t changed_ms; /* its latest change: `series` may lack occurrences before it */
    struct audit_meeting *next;
};

struct audit_rights {
    /* Other records of the auditor, which the checks read. */
    const struct audit_people *people;
    const struct audit_polls *polls;
    const struct audit_links *links;
    const struct audit_constitution *constitution; /* NULL: there is none */
    struct paged *heap; /* allocator of the records below, shared with the members */
    struct audit_index proposals;
    struct audit_authorship *first_proposal;
    struct audit_authorship *first_application;
    uint32_t proposal_count;
    uint32_t rounds; /* of reviews, of all proposals */
    struct deadlines deadlines;
    /* The proposal whose step the last command may have ended, by resolving a concern, finishing a
     * task or changing the reviews; or NULL. */
    struct audit_authorship *relieved;
    /* The decision on which the last command finished a task, or NULL. */
    const struct audit_matter *carried_out;
    /* The proposal as whose manager the author of the last command acted, or NULL. */
    const struct audit_authorship *managed;
    struct audit_comment *comments;
    size_t comment_count, comment_capacity;
    struct audit_task *tasks;
    size_t task_count, task_capacity;
    uint8_t *withholdings; /* the state of each (rights_text.c) */
    size_t withholding_count, withholding_capacity;
    struct audit_index meetings;
    struct audit_meeting *first_meeting;
    struct audit_sittings sittings;
};

void audit_rights_open(struct audit_rights *rights, const struct audit_people *people,
                       const struct audit_polls *polls, const struct audit_links *links);
void audit_rights_close(struct audit_rights *rights);

/* Checks an accepted command against everything before it, and then records it. Call it before the
 * other records change. Errors: BAD_REQUEST with the reason in `error`; NO_MEMORY; those of the
 * store. */
enum conclave_code audit_rights_apply(struct audit_rights *rights,
                                      const struct audit_person *author, uint64_t time_ms,
                                      const struct envelope *envelope, struct codec_error *error)
    MUST_USE;

/* Checks a refused command. If `code` says that the author was not allowed to send it, the
 * auditor's records must agree; under a constitution this is not checked. Fails as
 * audit_rights_apply does. After an error, the caller may only close `rights`. */
enum conclave_code audit_rights_refuse(struct audit_rights *rights,
                                       const struct audit_person *author, uint64_t time_ms,
                                       const struct envelope *envelope, enum conclave_code code,
                                       struct codec_error *error) MUST_USE;

/* --- Shared by the files that check one kind of object --- */

/* An accepted command. */
struct audit_action {
    struct audit_rights *rights;
    const struct audit_person *author;
    uint64_t time_ms; /* log time */
    struct slice kind;
    const msgpack_object *body;
    struct codec_error *error;
    enum audit_origin origin;
};

/* What a comment or a task is about. */
struct audit_subject {
    const void *identity; /* the subject's record, only for comparisons; NULL: it does not exist */
    /* The proposal that is the subject, or that the decision is about; or NULL. */
    struct audit_authorship *proposal;
    const struct audit_poll *poll; /* only if the subject is a poll */
    struct audit_matter *decision; /* only if the subject is a decision */
};

/* Writes to action->error why the command should have been refused. Returns BAD_REQUEST. */
enum conclave_code audit_action_wrong(const struct audit_action *action, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

bool audit_action_is(const struct audit_action *action, const char *kind);

/* Returns true if the author is a chair, in a cluster without a constitution. */
bool audit_action_by_chair(const struct audit_action *action);

/* Returns true if the author manages the proposal under a constitution. `proposal` may be NULL. */
bool audit_action_by_manager(const struct audit_action *action,
                             const struct audit_authorship *proposal);

/* Checks and records a command about comments, tasks, meetings, delegations or proposals, whose
 * sender has been checked. Fails as audit_rights_apply does. */
enum conclave_code audit_action_apply(const struct audit_action *action) MUST_USE;

/* Returns true if the person may own tasks, submit proposals and comment. */
bool audit_contributes(const struct audit_person *person);

/* Adds a proposal that the cluster itself submits, with no author and an empty text. The id must be
 * unused. Errors: NO_MEMORY. */
enum conclave_code audit_authorship_add_own(struct audit_rights *rights, struct slice id,
                                            struct audit_authorship **proposal) MUST_USE;
enum conclave_code audit_authorship_set_title(const struct audit_rights *rights,
                                              struct audit_authorship *proposal, struct slice title)
    MUST_USE;

/* Records that an accepted proposal.submit is an application, because of its track. Fails as
 * audit_rights_apply does if the author was not an applicant, or had another open application. */
enum conclave_code audit_rights_mark_application(struct audit_rights *rights,
                                                 const struct audit_person *author,
                                                 const struct envelope *envelope,
                                                 struct codec_error *error) MUST_USE;

/* Returns the hash of a poll's questions, which ballots have in `by.question`. `body` is the body
 * of an accepted poll.open, and `cluster` the id of the cluster. Errors: BAD_REQUEST, NO_MEMORY. */
enum conclave_code audit_rights_hash_asked(const struct audit_rights *rights, struct slice cluster,
                                           const msgpack_object *body, uint8_t sha256[32]) MUST_USE;

struct audit_authorship *audit_authorship_find(const struct audit_rights *rights, struct slice id);
/* Returns the id of the member whom the proposal nominates. It is empty for other proposals. */
struct slice audit_candidate(const struct audit_authorship *proposal);

bool audit_was_author(const struct audit_authorship *proposal, const struct audit_person *person);

/* Returns true for the present author, and for the second owner. */
bool audit_is_owner(const struct audit_authorship *proposal, const struct audit_person *person);

/* Returns true if the proposal is neither accepted, rejected nor withdrawn. */
bool audit_is_undecided(const struct audit_rights *rights, const struct audit_authorship *proposal);

struct audit_meeting *audit_meeting_find(const struct audit_rights *rights, struct slice id);
struct audit_subject audit_subject_find(const struct audit_rights *rights, struct slice reference);

/* Checks a delegation.set (docs/reference/SEMANTICS.md, "Delegation"). */
enum conclave_code audit_delegation_apply(const struct audit_action *action) MUST_USE;

/* Check and record a command about proposals, comments, tasks, withheld texts or meetings. */
enum conclave_code audit_proposal_apply(const struct audit_action *action) MUST_USE;
enum conclave_code audit_comment_apply(const struct audit_action *action) MUST_USE;
enum conclave_code audit_task_apply(const struct audit_action *action) MUST_USE;
enum conclave_code audit_text_apply(const struct audit_action *action) MUST_USE;
enum conclave_code audit_meeting_apply(const struct audit_action *action) MUST_USE;

/* Checks that the author of a command may complete the plan of a proposal. */
enum conclave_code audit_task_check_planner(const struct audit_action *action,
                                            const struct audit_authorship *proposal) MUST_USE;

/* Calls the meetings of a constitution, and cancels the others of earlier files, unless they are
 * over. `meetings` is the file's map, or NULL. */
enum conclave_code audit_meetings_adopt(const struct audit_action *adoption,
                                        const msgpack_object *meetings) MUST_USE;

/* Adds the meeting that an accepted meeting.close with `resume_at` has called. */
enum conclave_code audit_meeting_continue(const struct audit_action *action,
                                          const struct audit_meeting *adjourned, struct slice id)
    MUST_USE;

#endif
