/* Collects the answers of a ballot from the command line, a file or the terminal. */
#ifndef CONCLAVE_BALLOT_DRAFT_H
#define CONCLAVE_BALLOT_DRAFT_H

#include <jansson.h>

#include "common/base/sha256.h"
#include "client/answer/body.h"
#include "frame/cli.h"
#include "voting/option_answer.h"

struct draft_answer {
    char question[LIMIT_ID_BYTES + 1];
    char *why; /* the rationale; owned; NULL: none */
    bool veto;

    /* "yes", "no", "abstain", the digits of a score, or an answer about options as people type it
     * ("fox,owl"); "": no answer */
    char choice[OPTION_ANSWER_BYTES];
    char review[OPTION_ANSWER_BYTES]; /* "approve", "object", "fox:approve", or "": none */

    /* The answer, vetoes and reviews about options, as in ballot.cast; owned; NULL: none. */
    json_t *options; /* the answer */
    json_t *vetoes;
    json_t *reviews;
};

/* Which model voted, and the hashes of its prompt and of the questions. */
struct draft_by {
    char model[LIMIT_MODEL_BYTES + 1]; /* "": the ballot has no `by` */
    char version[LIMIT_MODEL_BYTES + 1];
    uint8_t prompt[SHA256_BYTES];
    uint8_t question[SHA256_BYTES]; /* the field `asked` of the poll */
};

struct draft {
    const char *poll;
    struct draft_answer answers[LIMIT_QUESTIONS];
    size_t answer_count;
    struct draft_by by;
    char problem[OPTION_PROBLEM_BYTES + LIMIT_ID_BYTES + 2]; /* the error message */
    /* After an error of draft_take_json: the object that has it, and its key or NULL. */
    const json_t *problem_in;
    const char *problem_key;
};

void draft_init(struct draft *draft, const char *poll);
void draft_close(struct draft *draft);

/* Returns the answer to a question, and adds it if it is missing. Returns NULL with `problem` set
 * for an invalid id or too many questions. */
struct draft_answer *draft_answer(struct draft *draft, struct slice question);

/* Add "QUESTION=ANSWER", "QUESTION=TEXT" (a rationale), a question to veto, or "QUESTION=approve"
 * (a review). Return false with `problem` set if the text is invalid. */
bool draft_take_answer(struct draft *draft, const char *text) MUST_USE;
bool draft_take_why(struct draft *draft, const char *text) MUST_USE;
bool draft_take_veto(struct draft *draft, const char *text) MUST_USE;
bool draft_take_review(struct draft *draft, const char *text) MUST_USE;

/* Set the answer ("yes", "No", "8", "8.0") or the review. Return false with `problem` set if the
 * value is invalid. */
bool draft_set_choice(struct draft *draft, struct draft_answer *answer, const char *choice)
    MUST_USE;
bool draft_set_review(struct draft *draft, struct draft_answer *answer, const char *review)
    MUST_USE;

/* Set the answer, vetoes or reviews about options from the text that people type. option_answer.h
 * explains `question`, `shown` and `problem`. Return false with `problem` set if the text is
 * invalid. */
bool draft_set_options(struct draft_answer *answer, const json_t *question, const json_t *shown,
                       const char *text, char problem[OPTION_PROBLEM_BYTES]) MUST_USE;
bool draft_set_vetoes(struct draft_answer *answer, const json_t *question, const json_t *shown,
                      const char *text, char problem[OPTION_PROBLEM_BYTES]) MUST_USE;
bool draft_set_reviews(struct draft_answer *answer, const json_t *question, const json_t *shown,
                       const char *text, char problem[OPTION_PROBLEM_BYTES]) MUST_USE;

/* Frees the texts and JSON values that an answer owns. */
void draft_answer_close(struct draft_answer *answer);

/* Reads a ballot {"answers": [{q, a?, why?, veto?, review?}], "by"?}, in the form of ballot.cast or
 * of `conclave ballot show --json` (ballot_json.c). Hashes are hexadecimal. `veto` may be the
 * justification itself instead of true. Returns false with `problem` set if any value is invalid;
 * no value is skipped. */
bool draft_take_json(struct draft *draft, const json_t *ballot) MUST_USE;

/* Returns the ballot and its poll as JSON in the same format, as a new reference. Returns NULL if
 * memory runs out or a text is not UTF-8. */
json_t *draft_json(const struct draft *draft) MUST_USE;

bool draft_set_why(struct draft *draft, struct draft_answer *answer, const char *why) MUST_USE;

/* Writes the body of ballot.cast. `claimed_ms` is the time on the voter's machine. */
void draft_write(const struct draft *draft, uint64_t claimed_ms, struct body *body);

#endif
