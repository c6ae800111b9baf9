/* Reads the ballots of a poll, and keeps what reports need of them in spills (spill.h), so that
 * memory does not grow with the voters, the questions or the rationales. */
#ifndef REPORT_POLL_BALLOTS_H
#define REPORT_POLL_BALLOTS_H

#include <conclave/limits.h>

#include "client/answer/spill.h"
#include "client/report/report.h"

/* A ballot without its answers, which ballot_choice and ballot_reason read. */
struct ballot {
    uint64_t row;    /* where it is stored; never 0 */
    uint64_t number; /* counts the ballots of the member from 1 */
    uint64_t index;
    uint64_t time_ms;
    uint64_t place; /* sorting by it gives the order of the commands */
    /* If it was revised in a second round: the row of the first ballot, which has only the member
     * and the answers. Otherwise 0. */
    uint64_t first;
    uint8_t questions; /* the size of the row's table of answers */
    bool is_hidden;    /* it is still sealed, or secret, so it has no answers */
    bool has_choice;   /* false if it has only reviews */
    bool has_reason;
    char member[LIMIT_ID_BYTES + 1];
};

struct ballot_rows;

/* Ballots of one poll in some order. Several lists can share their rows. A list of zeros is empty.
 */
struct poll_ballots {
    struct ballot_rows *rows; /* NULL if memory ran out */
    struct spill *order;
};

/* Return an empty list with new rows, or with those of another list. */
struct poll_ballots poll_ballots_new(struct scope *scope);
struct poll_ballots poll_ballots_sharing(const struct poll_ballots *other, struct scope *scope);

/* Reads the valid ballots, in the order of their log entries, and within one entry by member.
 * Returns false if a query failed, and the list is then empty. If the ballots are archived, the
 * source does not report that, and its code is CONCLAVE_ARCHIVED. */
bool poll_ballots_read(struct poll_ballots *ballots, struct source *source, struct scope *scope,
                       const char *poll) MUST_USE;

/* Stores a ballot in the form of ballot.list among the rows of a list, and returns it. */
struct ballot poll_ballots_store(const struct poll_ballots *ballots, const msgpack_object *given);

/* Appends a stored ballot to a list. poll_ballots_sort sorts by `key`, and then by member. */
void poll_ballots_add(const struct poll_ballots *ballots, const struct ballot *ballot,
                      uint64_t key);
void poll_ballots_sort(const struct poll_ballots *ballots);

size_t poll_ballots_count(const struct poll_ballots *ballots);

/* Return the ballot at an index of the list, or the one in a row. */
struct ballot poll_ballots_at(const struct poll_ballots *ballots, size_t index);
struct ballot poll_ballots_row(const struct poll_ballots *ballots, uint64_t row);

/* Returns whether any stored ballot has a rationale for a question. */
bool poll_ballots_have_reasons(const struct poll_ballots *ballots, const char *question);

/* Returns whether a ballot answers or reviews a question. */
bool ballot_has_answer(const struct poll_ballots *ballots, const struct ballot *ballot,
                       const char *question);

/* Return `a` or `why` of a ballot's answer to a question, in `scope`. Without one, they return NULL
 * or "". */
const json_t *ballot_choice(const struct poll_ballots *ballots, const struct ballot *ballot,
                            const char *question, struct scope *scope);
const char *ballot_reason(const struct poll_ballots *ballots, const struct ballot *ballot,
                          const char *question, struct scope *scope);

/* Returns true if anybody can read answers in the ballots of the poll: it is an ordinary one, or a
 * sealed one whose first round was opened. */
bool poll_ballots_are_public(struct answer poll);

/* Returns true if the poll is open for members who have not voted yet, or will be when its trustees
 * have made its key. */
bool poll_ballots_can_grow(struct answer poll);

#endif
