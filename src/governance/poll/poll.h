/* Polls. A poll has a part that is frozen when it opens (questions, policies, sums of the roll),
 * and its progress (state, counts, tallies). Only poll_save_changed changes the first part.
 *
 * The frozen part is the record POLL, and the progress is the record PROGRESS. While a batch is
 * applied, the context keeps the current poll decoded. So a batch of ballots for one poll reads and
 * writes it only once (poll_hold, poll_flush).
 */
#ifndef GOVERNANCE_POLL_H
#define GOVERNANCE_POLL_H

#include "governance/policy/policy.h"
#include "governance/poll/poll_hidden.h"
#include "governance/state/labels.h"
#include "governance/tally/carry.h"
#include "governance/tally/contest.h"

static_assert(CONTEST_OPTIONS_MAX == LIMIT_OPTIONS, "polls have no wide contests");

#define POLL_SHA256_BYTES 32u
/* `veto_label` or `expert_label` of a question without such a rule. */
#define POLL_NO_LABEL    0xffu
#define POLL_CHANGES_ALL UINT32_MAX

#define POLL_NONE_TITLE "None of these" /* unless a question has its own */

#define VOTERS_BESIDE_RECUSED 2u /* so that nobody decides alone about the recused member */

enum poll_state {
    POLL_STATE_OPEN = 1,
    POLL_STATE_CLOSED = 2,
    POLL_STATE_CANCELLED = 3
};

enum poll_closed_by {
    POLL_BY_NOBODY = 0, /* the poll is open */
    POLL_BY_DEADLINE,
    POLL_BY_SETTLED,
    POLL_BY_CHAIR,
    POLL_BY_CANCEL
};

/* The places that a poll can use under a constitution (poll_pool.h). */
enum poll_pool {
    POLL_POOL_COMMON = 0,
    POLL_POOL_AMENDMENT,
    POLL_POOL_ELECTION,
    POLL_POOL_STRAW,      /* opened by hand */
    POLL_POOL_APPLICATION /* stays last, for poll_pool_votes_wait */
};

/* An option of a question. */
struct poll_option {
    struct slice id;
    struct slice title;
    struct slice proposal; /* empty: none */
    uint32_t proposal_revision;
    struct condition_list conditions; /* from the option's track; the policy's apply too */
};

/* A question as it was fixed when the poll opened. All slices point into poll.bytes. */
struct poll_question {
    struct slice id;
    struct slice title;
    struct slice proposal; /* empty: none */
    uint32_t proposal_revision;
    struct slice policy_id;
    uint32_t policy_version;
    struct slice supersedes; /* the decision to supersede, as "poll/question"; empty: none */
    /* The next six fields are for a question with several options (governance/tally/contest.h).
     * Otherwise they are zeros. */
    uint32_t option_count;
    uint32_t first_option; /* index into poll.options */
    uint32_t seats;
    struct slice none; /* the title of "none of these", or empty */
    bool fixed_order;  /* clients show the options in the listed order */
    uint32_t contest;  /* index into poll.sums: the number of earlier questions with options */
    struct policy policy;
    contest_set withdrawn; /* options that cannot win any more (workflow/command/poll_change.c) */
    contest_set removed;   /* candidates whose seats stay empty (closing/leavers.h) */
    uint8_t veto_label;    /* index into poll.veto_classes, or POLL_NO_LABEL */
    uint8_t expert_label;  /* index into poll.domains, or POLL_NO_LABEL */
};

/* The sums of one question, which change with each ballot. */
struct poll_count {
    struct tally tally;
    /* How many members of the question's veto class, and how many of its experts, have a ballot in
     * the poll, even if that ballot omits this question. */
    uint64_t veto_heads;
    uint64_t expert_heads;
};

/* The sums of the options of one question: from the voters' own ballots, and from the votes that
 * delegates carried for absent voters. */
struct poll_sums {
    struct contest_sums cast;
    struct contest_sums carried;
};

/* How votes were delegated in a poll that has ended. */
struct poll_carried {
    uint64_t heads, weight; /* number and weight of the voters for whom a delegate voted */
    /* Number of delegated votes that were lost, by enum carry_result. */
    uint64_t lost[CARRY_RESULTS];
    struct tally tallies[LIMIT_QUESTIONS];
};

struct meter;

struct poll {
    /* Frozen when the poll opens. */
    uint32_t number;
    struct slice id;
    struct slice title;
    struct slice author;
    uint64_t index;
    uint64_t opened_at_ms;
    uint64_t closes_at_ms; /* ballots at this time still count */
    bool imported;
    struct slice imported_source;
    uint8_t imported_sha256[POLL_SHA256_BYTES];
    struct labels electorate; /* classes that may vote; empty: all active members */
    /* Distinct veto classes, and groups that conditions name. Each is one bit in a voter's
     * veto_mask. */
    uint32_t veto_class_count;
    struct slice veto_classes[LIMIT_QUESTIONS];
    uint32_t domain_count; /* distinct expert domains; each is one bit in expert_mask */
    struct slice domains[LIMIT_QUESTIONS];
    uint32_t question_count;
    struct poll_question questions[LIMIT_QUESTIONS];
    uint32_t option_count;  /* number of options in all questions together */
    uint32_t contest_count; /* number of questions with options */
    struct slice category;  /* selects the delegations by category that apply; empty: none */
    /* Longest chain of delegates that counts; 0: delegations do not count. */
    uint32_t delegation_steps;
    bool delegation_quorum;   /* votes by delegates count for the quorum */
    uint32_t delegation_most; /* the most votes that one delegate carries; 0: no limit */
    /* `asked` is set; false if the poll opened under state machine version 2 or 3. */
    bool has_asked;
    uint8_t asked[POLL_SHA256_BYTES]; /* hash of the questions (poll_text_hash.c) */
    /* The poll may close once it is settled: all its questions' policies allow that, by
     * `early_close` or `close_when`. */
    bool early_close;
    bool ends_when_complete; /* it has `early_close`, and opened under STATE_VERSION_6 */
    uint64_t min_open_ms;
    uint32_t
        constitution; /* its version when the poll opened; if 0, so are the next three fields */
    enum poll_pool pool;
    uint32_t recused; /* number of a member who is left off the roll; 0: none */
    uint32_t call;    /* 2 or more for a further call (call.h); otherwise 0 */
    /* How much later a manager may set the deadline of a binding vote; 0: not at all. */
    uint64_t extend_ms;
    uint32_t extensions; /* how often `closes_at_ms` was moved by poll.extend */
    /* From STATE_VERSION_7 on (state/period.h): */
    bool asks_time_back; /* it was opened by hand, but its deadline moves after an outage */
    bool has_lost_time;  /* it has a record PERIOD_VOTE */
    bool was_restored; /* it was open in a restored backup, so it keeps `min_open_ms` in any case */
    /* From STATE_VERSION_7 on, for a vote at a meeting (struct room_rules): */
    bool ends_with_room;   /* it is settled once all who are present have voted */
    bool presider_extends; /* `extend_ms` is for the presiding member, and not for a manager */
    /* It opened under STATE_VERSION_8 or later. So "none of these" can win, and the count takes
     * account of candidates who are no longer members. */
    bool has_rules_8;

    /* The roll (the list of voters) and its totals, also frozen when the poll opens. */
    uint32_t roll; /* number of the poll that froze the roll: an earlier poll if it is shared */
    uint64_t roll_heads; /* number of members who may vote */
    uint64_t roll_weight;
    uint64_t veto_heads[LIMIT_QUESTIONS];   /* number of voters in each of `veto_classes` */
    uint64_t expert_heads[LIMIT_QUESTIONS]; /* number of experts in each of `domains` */

    /* Progress. */
    enum poll_state state;
    enum poll_closed_by closed_by;
    uint64_t closed_at_ms;
    uint64_t closed_index;
    struct slice reason;   /* why the poll was cancelled; otherwise empty */
    struct slice ended_by; /* the chair who closed or cancelled it early; otherwise empty */
    uint64_t due_ms;       /* for an open poll: a batch at this log time or later closes it */
    bool settled;
    /* How many of the roll's recorded changes (roll_change.h) happened before the poll ended;
     * POLL_CHANGES_ALL: all of them. */
    uint32_t roll_changes;
    bool can_overrule;    /* it is a further call that opened under STATE_VERSION_6 */
    uint32_t overruled;   /* as in struct tally_roll; 0 while the poll is open */
    uint32_t voters;      /* number of members with a valid ballot */
    uint64_t cast_heads;  /* how many of `voters` are in the electorate */
    uint64_t cast_weight; /* total weight of the voters in `cast_heads` */
    struct poll_count counts[LIMIT_QUESTIONS];
    struct poll_sums *sums;      /* one for each question with options */
    struct poll_carried carried; /* zeros while the poll is open */
    struct meter *meters;        /* one for each question, if `metered` (poll_meter.h) */

    struct poll_hidden hidden; /* all zeros unless the poll is sealed or secret */

    /* Only in memory, not stored. */
    bool metered;      /* a policy or an option has conditions */
    uint32_t isolated; /* while it closes: the options on which a further call could overrule */
    bool is_postal;    /* a ballot has found that it belongs to no sitting */
    uint32_t meter_capacity;
    const struct meter *first_meter; /* replaces `meters` in a copy that shows a first round */
    uint32_t sums_capacity;
    uint64_t sums_dirty; /* bit i: sums[i] must be written */
    bool held;           /* the struct holds a loaded poll; false: it is empty */
    bool dirty;          /* the progress has changed, so the record PROGRESS must be written */
    struct buffer bytes; /* the record into which the frozen slices point */
    struct buffer progress_bytes; /* the record into which `reason` and `ended_by` point */

    /* The options of all questions, which are frozen and stored. Only the first `option_count` are
     * set. This must be the last field, because poll_clear does not clear it. */
    struct poll_option options[LIMIT_POLL_OPTIONS];
};

/* Returns whether poll.open opened the poll under a constitution (straw.h). */
static inline bool poll_is_straw(const struct poll *poll)
{
    return poll->constitution > 0 && poll->author.size > 0;
}

/* Returns whether the poll is the vote of a constitution's track. */
static inline bool poll_is_binding(const struct poll *poll)
{
    return poll->constitution > 0 && !poll_is_straw(poll);
}

static inline bool poll_is_hidden(const struct poll *poll)
{
    return poll->hidden.hiding.mode != HIDING_NONE;
}

/* Returns whether a hidden poll is past a close, and waits for its opening or for the key of its
 * second round. `closes_at_ms` means nothing then. */
static inline bool poll_awaits_trustees(const struct poll *poll)
{
    return poll->hidden.open_by_ms != 0 && poll->hidden.phase != PHASE_ENDED;
}

/* Returns when a poll is due that does not wait for its trustees after a close. That is just after
 * its deadline. But the first key of a hidden poll must be ready within half of its time, or the
 * trustees could leave the voters only a moment. Only a restore or an outage gives such a poll a
 * `min_open_ms`.
 */
static inline uint64_t poll_regular_due(const struct poll *poll)
{
    uint64_t half_ms = (poll->closes_at_ms - poll->opened_at_ms) / 2;
    uint64_t least_ms = poll->min_open_ms > HIDDEN_KEY_MS ? poll->min_open_ms : HIDDEN_KEY_MS;
    uint64_t key_by_ms = poll->opened_at_ms + (half_ms > least_ms ? half_ms : least_ms);
    bool lacks_key = poll->hidden.phase == PHASE_PREPARING && poll->hidden.round == 1;
    return (lacks_key && key_by_ms < poll->closes_at_ms ? key_by_ms : poll->closes_at_ms) + 1;
}

/* Returns whether the tallies lack the answers, because those are hidden. */
static inline bool poll_hides_answers(const struct poll *poll)
{
    return poll_is_hidden(poll) && !poll->hidden.counted;
}

/* Returns when a poll that has ended stopped taking ballots. */
static inline uint64_t poll_close_time(const struct poll *poll)
{
    return poll_is_hidden(poll) ? poll->hidden.closed_at_ms : poll->closed_at_ms;
}

/* Returns whether the count of a question tells how many voters approve no option. A secret count
 * has only the sum of each option, from which that follows if a voter approves at most one. */
static inline bool poll_reveals_none(const struct poll *poll, const struct poll_question *question)
{
    return question->policy.rule.method == TALLY_APPROVAL &&
           (poll->hidden.hiding.mode != HIDING_SECRET || question->policy.rule.most == 1 ||
            question->option_count == 1);
}

/* Returns the weight that each voter of a secret poll has. */
static inline uint64_t poll_equal_weight(const struct poll *poll)
{
    return poll->roll_weight / poll->roll_heads;
}

/* Returns how many values of enum carry_result the poll can have. */
static inline uint32_t poll_carry_results(const struct poll *poll)
{
    return poll->delegation_most > 0 ? CARRY_RESULTS : CARRY_TOO_MANY;
}

/* Returns the latest deadline that poll.extend can give the poll. */
static inline uint64_t poll_latest_deadline(const struct poll *poll)
{
    return poll->extend_ms > 0 ? poll->closes_at_ms + poll->extend_ms
                               : poll->opened_at_ms + LIMIT_POLL_DURATION_MS;
}

const char *poll_state_name(enum poll_state state);
const char *poll_closed_by_name(enum poll_closed_by by); /* NULL for POLL_BY_NOBODY */

/* Allocates an empty poll. Returns NULL if memory runs out. */
struct poll *poll_new(void);
void poll_free(struct poll *poll); /* NULL is allowed */

/* Empties the poll, but keeps its buffers. */
void poll_clear(struct poll *poll);

/* Finds the number of the poll with this id, or returns NOT_FOUND. */
enum conclave_code poll_find(struct kv_transaction *transaction, struct slice id, uint32_t *number)
    MUST_USE;

/* Reads both records into `poll`, which owns the bytes. Returns CORRUPT if they do not exist. */
enum conclave_code poll_load(struct kv_transaction *transaction, uint32_t number, struct poll *poll)
    MUST_USE;

/* Reads only the frozen fields up to `imported`, and `hidden`, which is much faster. The slices
 * point into the store. */
enum conclave_code poll_load_head(struct kv_transaction *transaction, uint32_t number,
                                  struct poll *poll) MUST_USE;

/* Encode and decode the record POLL. Decoding copies the record into poll->bytes. */
void poll_encode(struct buffer *buffer, const struct poll *poll);
enum conclave_code poll_decode(struct poll *poll, struct slice record) MUST_USE;

/* Makes the poll with this id the current one. Writes the changes of the previous poll first.
 * Refuses an unknown id with UNKNOWN_POLL. */
enum conclave_code poll_hold(struct machine_context *context, struct slice id, struct poll **poll)
    MUST_USE;

/* Likewise, for a poll that must exist. */
enum conclave_code poll_hold_number(struct machine_context *context, uint32_t number,
                                    struct poll **poll) MUST_USE;

/* Stores a change of the current poll's frozen part. It is then due at poll_regular_due. */
enum conclave_code poll_save_changed(struct machine_context *context, struct poll *poll) MUST_USE;

/* Writes the progress of the current poll if it has changed. Also checks whether the poll is
 * settled, and when it is due. */
enum conclave_code poll_flush(struct machine_context *context) MUST_USE;

/* Writes the unsaved progress of `poll`, if it has any, and leaves it marked as unsaved. For a
 * trial that will be discarded. */
enum conclave_code poll_save_copy(struct machine_context *context, struct poll *poll) MUST_USE;

/* Return the totals of the roll for one question, and the totals of the members who can still
 * answer it. poll_question_outstanding counts only members without a ballot, so it is valid only
 * for polls without revotes. */
struct tally_roll poll_question_roll(const struct poll *poll, uint32_t question);
struct tally_outstanding poll_question_outstanding(const struct poll *poll, uint32_t question);

/* Returns the votes on a question: those cast, and those that delegates carried. */
struct tally_parts poll_question_parts(const struct poll *poll, uint32_t question);

/* Sets the figures for the quorum in a verdict, from the direct votes. While the answers are
 * hidden, it assumes that every ballot answers the question. */
void poll_judge_quorum(const struct poll *poll, uint32_t question, struct tally_verdict *verdict);

/* Returns how many answers are missing for the quorum of a question, or how much weight if its
 * policy counts weight. Returns 0 if the quorum is met or there is none. A condition such as
 * "present >= 5 else no_quorum" counts as a quorum, unless the policy counts weight. */
uint64_t poll_quorum_missing(const struct poll *poll, uint32_t question);

/* Computes the verdict that the question would get if the poll closed now. `result` is the outcome
 * of a question with options, and may be NULL. */
void poll_verdict_now(const struct poll *poll, uint32_t question, struct tally_verdict *verdict,
                      struct contest_result *result);

/* Like poll_verdict_now, but halves the absent voters this many times (struct tally_roll). */
void poll_verdict_if(const struct poll *poll, uint32_t question, uint32_t absent_halvings,
                     struct tally_verdict *verdict, struct contest_result *result);

/* Writes the calculation behind a verdict. Only a question with options needs `result`, and has
 * several wordings. */
void poll_explain(const struct poll *poll, uint32_t question, const struct tally_verdict *verdict,
                  const struct contest_result *result, enum contest_wording wording,
                  char text[CONTEST_TEXT_BYTES]);

/* Returns the rule, the number of options and the seats of a question with options, as the counting
 * code needs them. The result points into `poll`. */
struct contest poll_contest(const struct poll *poll, uint32_t question);

/* Returns the options of a question. */
static inline const struct poll_option *poll_options(const struct poll *poll,
                                                     const struct poll_question *question)
{
    return &poll->options[question->first_option];
}

/* Returns the index of the question's option with this id, or UINT32_MAX. */
uint32_t poll_option_find(const struct poll *poll, const struct poll_question *question,
                          struct slice id);

/* Returns the index of the question with this id, or UINT32_MAX. */
uint32_t poll_question_find(const struct poll *poll, struct slice id);

/* Write, move and remove the poll's keys in the indexes by state (POLL_STATE) and by due time
 * (DUE). */
enum conclave_code poll_put_state(struct kv_transaction *transaction, const struct poll *poll)
    MUST_USE;
enum conclave_code poll_move_state(struct kv_transaction *transaction, const struct poll *poll,
                                   enum poll_state was) MUST_USE;
enum conclave_code poll_put_due(struct kv_transaction *transaction, const struct poll *poll)
    MUST_USE;
enum conclave_code poll_remove_due(struct kv_transaction *transaction, const struct poll *poll)
    MUST_USE;

/* Makes the current poll due at another time. */
enum conclave_code poll_move_due(struct kv_transaction *transaction, struct poll *poll,
                                 uint64_t due_ms) MUST_USE;

/* The due time of an open poll whose closing a chair has set aside (set_aside.h). Such a
 * poll stays open until a chair ends it. Its stored record can still have the old due time, so
 * poll_hold also reads its key in the index DUE. */
#define POLL_DUE_NEVER UINT64_MAX

static inline bool poll_waits(const struct poll *poll)
{
    return poll->due_ms == POLL_DUE_NEVER;
}

/* Finds out the same without loading the poll. */
enum conclave_code poll_find_waiting(struct kv_transaction *transaction, uint32_t number,
                                     bool *waits) MUST_USE;

/* Runs instead of a closing that was set aside, and ensures that the poll is never due again. Does
 * not load or save the poll, because the fault may be there. Returns only failures. */
enum conclave_code poll_let_wait(struct machine_context *context, struct slice id) MUST_USE;

#endif
