/* Internal interface of `conclave import`, which records minutes kept by hand in the cluster.
 *
 * import.c         the command: its options, and the order of the steps
 * import_count.c   the counting rule, and the count before anything is recorded
 * import_doubts.c  asks for the rules that the minutes do not state, if an outcome depends on them
 * import_check.c   finds existing members and earlier versions of the same minutes
 * import_join.c    finds the proposals and decisions that the questions are about, for --join
 * import_make.c    creates members, policies, proposals and the poll, each only if it is missing,
 *                  so that the import can be run again
 * import_ballot.c  casts the ballots, each signed with its member's key, marked as imported, and
 *                  with the original file in it
 * import_report.c  builds the report: the minutes as read, the count and the published results
 * import_print.c   prints the report as text
 */
#ifndef CONCLAVE_IMPORT_H
#define CONCLAVE_IMPORT_H

#include "import/requests.h"
#include "import/minutes/minutes.h"
#include "governance/tally/tally.h"

#define IMPORT_VETO_SCORE   2u
#define IMPORT_VERSIONS_MAX 100u

/* What a question is about. */
struct import_subject {
    const char *proposal;
    const char *supersedes; /* a decision, "poll/question", or NULL */
    bool is_shared;         /* the proposal has come from a folder or from other minutes */
};

struct import {
    struct cli *cli;
    struct minutes minutes;
    struct import_subject subjects[LIMIT_QUESTIONS]; /* one for each question */
    const char *date;                                /* the day of the vote; NULL: unknown */
    const char *keys_directory;
    unsigned version;          /* version of the minutes, from 1; each corrects the one before */
    const char *name;          /* name of the version: "0003", "0003-v2" */
    const char *poll;          /* id of the poll: "minutes-0003" */
    const char *voters_class;  /* "minutes:0003": the members on the roll */
    const char *general_class; /* "minutes:0003:general": the members who may veto */
    /* The rules that only --map can give. Without it they are provisional, and no outcome may
     * depend on them. */
    enum tally_base base;
    struct tally_fraction veto_reject, veto_revise;
    bool has_base, has_veto_shares;
    bool lacks_threshold;  /* a missing threshold was reported */
    struct answer counted; /* tallies by import_count, in the query's format */
    /* Maps the id of each voter who was already a member to the member's record. */
    struct answer members;
    bool recorded; /* the cluster has these minutes */
    uint64_t members_made, proposals_made, policies_made, ballots_made, polls_made;
};

/* Sets the version and the names made from it. Returns false if the id is too long for them. */
bool import_name_version(struct import *import, unsigned version) MUST_USE;

const char *import_poll_id(const struct import *import, unsigned version);

/* Reads the rules in --map, and counts every question into `counted`. Returns 0, or the exit
 * status. */
[[nodiscard]] int import_count(struct import *import);

/* Reports a problem if the outcome of a question depends on a rule that nobody has stated. */
void import_doubt_outcome(struct import *import, uint32_t question,
                          const struct tally_verdict *verdict);

/* Returns an outcome in the words of results.json: "approved", "rejected" or "vetoed". */
const char *import_status_of(const char *outcome);

/* The names of enum tally_base in a policy. */
extern const char *const import_base_names[TALLY_ELIGIBLE + 1];

struct tally_rule import_rule(const struct import *import, const struct minutes_question *question);

/* Returns whether an answer counts as a veto under the rule. */
bool import_is_veto(const struct tally_rule *rule, const struct minutes_ballot *ballot,
                    const struct minutes_answer *answer);

/* Returns the threshold of a question, such as ">= 60/100" or "> 1/2". */
const char *import_pass_text(const struct import *import, const struct minutes_question *question);

/* Returns the path of an imported member's key file. */
const char *import_key_path(const struct import *import, const char *member);

/* Returns the id of a proposal that belongs to these minutes alone, in all their versions. */
const char *import_own_proposal(const struct import *import,
                                const struct minutes_question *question);

/* Returns whether a decision has accepted or rejected its proposal. */
bool import_decides(struct answer decision);

/* Sets the proposals that the user names with --map QUESTION/proposal=ID. */
void import_read_joins(struct import *import);

/* The functions below that return an int return 0, or the exit status of an error that they have
 * reported. */

/* Looks up the voters among the members. Fails, before anything is recorded, if a member's key is
 * not available or its weight is not 1. */
int import_check_members(struct import *import) MUST_USE;

/* Finds the version with these files and sets `*poll` to its poll. For new files it uses the next
 * version number, which needs --new-version after the first one, and `*poll` is missing. */
int import_find_version(struct import *import, struct answer *poll) MUST_USE;

/* Fill in `subjects`: with the minutes' own proposals and the decisions that this version corrects,
 * or with shared proposals and the decisions in force on them. The second adds a problem for each
 * question that it cannot join. */
int import_find_subjects(struct import *import) MUST_USE;
int import_join(struct import *import) MUST_USE;

/* Returns whether a class is that of the voters of some minutes. */
bool import_is_class(const char *label);

int import_make_members(struct import *import) MUST_USE;
int import_make_poll(struct import *import, struct answer poll) MUST_USE;

/* Reports a problem for each ballot that is too large to be cast. */
void import_check_ballots(struct import *import);
int import_cast_ballots(struct import *import) MUST_USE;

/* Loads the key that was made for an imported member. With `make`, makes the key if it does not
 * exist. */
int import_load_key(struct import *import, const char *member, bool make, struct auth_key *key)
    MUST_USE;

/* Prints the report. Returns the exit status, which is 1 if a problem remains that neither --skip
 * nor --map resolves. */
int import_report(struct import *import) MUST_USE;

/* Prints the report as text (import_print.c). */
void import_print(const struct import *import, struct answer report);

#endif
