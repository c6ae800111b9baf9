/* Reads the result of a question with several options from its tally (docs/reference/PROTOCOL.md,
 * "tally").
 *
 * words.h explains the result in sentences. The command line also draws it. Options are named by
 * their ids, and "none of these" by the id `none`. */
#ifndef REPORT_RESULT_RESULT_H
#define REPORT_RESULT_RESULT_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#include "common/base/assert.h"

/* client/words/count.h has functions with these names, which take answers. */
#define result_has_options json_result_has_options
#define result_is          json_result_is
#define result_title       json_result_title
#define result_order       json_result_order
#define result_votes       json_result_votes
#define result_carried     json_result_carried
#define result_needed      json_result_needed
#define result_pair        json_result_pair
#define result_open_tie    json_result_open_tie
#define result_tiebreaks   json_result_tiebreaks
#define result_lacks_quota json_result_lacks_quota

#define RESULT_NONE    "none"
#define RESULT_IDS_MAX 513u /* the options of the largest recount, and `none` */

/* The ids of options, the best one first. They belong to the tally. */
struct result_ids {
    size_t count;
    const char *ids[RESULT_IDS_MAX];
};

/* Returns whether the question has several options. */
bool result_has_options(const json_t *tally);

/* Returns whether the method of the question has this name: approval, score, ranked or stv. */
bool result_is(const json_t *tally, const char *method);

/* Returns the title of an option, or of `none`. */
const char *result_title(const json_t *tally, const char *id);

/* Sorts all options by the result, those that cannot win last. Leaves out `none`. */
void result_order(const json_t *tally, struct result_ids *ids);

/* Returns the figure by which options are compared: approvals, sum of scores, or first
 * preferences. */
uint64_t result_votes(const json_t *tally, const char *id);

/* Returns the part of result_votes that delegates carried. */
uint64_t result_carried(const json_t *tally, const char *id);

/* Returns the number of votes that an option needs to pass (approval and score). */
uint64_t result_needed(const json_t *tally);

/* Returns the weight of the ballots that prefer the first option to the second (ranked). */
uint64_t result_pair(const json_t *tally, const char *first, const char *second);

/* Returns what an option has achieved, in a word or two: "won", "leads", "tied". Returns "" for
 * options that lost. `final` means that the poll is closed. */
const char *result_mark(const json_t *tally, const char *id, bool final);

/* Returns the tie for seats that no rule resolved, or NULL. */
const json_t *result_open_tie(const json_t *tally);

/* Returns the ties that a rule resolved and that may have decided a seat, or NULL if memory runs
 * out. The caller releases the array. */
json_t *result_tiebreaks(const json_t *tally) MUST_USE;

/* Returns a few words to follow the outcome if a rule for ties took part in it, such as "tie broken
 * by the listed order". Otherwise returns "". */
const char *result_tie_note(const json_t *tally);

/* Returns whether an option is among the leading ones of an stv count without having the quota. */
bool result_lacks_quota(const json_t *tally, const char *id);

#endif
