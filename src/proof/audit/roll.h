/* The rolls and ballots of the auditor's polls. They are kept in the auditor's store (notes.h). To
 * count a poll, they are loaded into an array, called a sheet. All functions can return NO_MEMORY
 * and the errors of the store. */
#ifndef AUDIT_ROLL_H
#define AUDIT_ROLL_H

#include "proof/audit/poll.h"

/* Freezes the roll of a new poll from the present members. `body` is that of its poll.open, and
 * `rules` the state machine version. Polls with equal rolls share one. */
enum conclave_code audit_roll_freeze(const struct audit_polls *polls, struct audit_poll *poll,
                                     const msgpack_object *body, uint64_t rules) MUST_USE;

/* Likewise under a constitution. Also sets the size of the roll. */
enum conclave_code audit_roll_freeze_groups(const struct audit_polls *polls,
                                            struct audit_poll *poll,
                                            const struct audit_electorate *electorate) MUST_USE;

/* Returns true if the person is in one of the groups that vote. */
bool audit_roll_elects(const struct audit_electorate *electorate,
                       const struct audit_person *person);

/* Reads a member's entry on the roll, without the ballot. Returns NOT_FOUND if the member is not on
 * the roll. */
enum conclave_code audit_roll_voter(const struct audit_polls *polls, const struct audit_poll *poll,
                                    uint32_t member, struct audit_voter *voter) MUST_USE;

/* --- Ballots --- */

struct audit_ballot {
    struct audit_answer answers[LIMIT_QUESTIONS];
    struct audit_marks marks[LIMIT_QUESTIONS]; /* one for each question with options */
    uint64_t index;                            /* of its log entry; only for a public ballot */
};

/* Stores a member's ballot, in place of an earlier one. */
enum conclave_code audit_roll_put_ballot(const struct audit_polls *polls, struct audit_poll *poll,
                                         uint32_t member, const struct audit_ballot *ballot)
    MUST_USE;

/* Reads a member's ballot. Returns NOT_FOUND if the member has cast none. */
enum conclave_code audit_roll_ballot(const struct audit_polls *polls, const struct audit_poll *poll,
                                     uint32_t member, struct audit_ballot *ballot) MUST_USE;

/* The fields of a ballot, and what is known of its author. */
struct audit_offer {
    const msgpack_object *answers, *by;
    bool is_model;
    const char *model; /* the name of the author's model, or NULL */
};

/* Reads a ballot by the rules of the poll (ballot.c). Returns BAD_REQUEST if they refuse it. */
enum conclave_code audit_ballot_read(const struct audit_poll *poll, const struct audit_voter *voter,
                                     const struct audit_offer *offer, struct audit_ballot *ballot,
                                     struct codec_error *error) MUST_USE;

/* --- Counting --- */

/* A sheet: a roll loaded as an array, with each voter's answers to the questions from `first` up to
 * `end`. Within the sheet, these questions and their marks are numbered from 0. The sheet of a
 * large roll is in polls->heap. A struct of zeros is an empty sheet. */
struct audit_sheet {
    struct audit_roll roll;
    unsigned first, end;
    unsigned first_contest; /* number of questions with options before `first` */
    struct audit_answer *answers;
    struct audit_marks *marks;
    struct audit_standing *standings; /* one for each voter; NULL without conditions */
};

/* Loads a sheet with this question, unless `sheet` has it already, and with as many of the
 * following questions as fit into polls->sheet_bytes. If the poll is closed, resolves the current
 * delegations. The caller closes the sheet, also after an error. */
enum conclave_code audit_sheet_load(struct audit_sheet *sheet, const struct audit_polls *polls,
                                    const struct audit_poll *poll, unsigned question) MUST_USE;
void audit_sheet_close(struct audit_sheet *sheet);

/* Counts a question on the sheet. Without options, only result->figures is set. */
void audit_sheet_count(const struct audit_sheet *sheet, const struct audit_poll *poll,
                       unsigned question, struct audit_result *result);

/* Returns true if no further ballot can change the outcome of a question on the sheet, or if its
 * `close_when` ends it. */
bool audit_sheet_settled(const struct audit_sheet *sheet, const struct audit_poll *poll,
                         unsigned question);

#endif
