/* Collects the answers of a ballot from the command line, a file or the terminal. The draft's scope
 * owns its texts and JSON values. */
#ifndef CONCLAVE_BALLOT_DRAFT_H
#define CONCLAVE_BALLOT_DRAFT_H

#include <jansson.h>

#include "common/base/sha256.h"
#include "client/answer/body.h"
#include "shell/frame/cli.h"
#include "shared/ballots/option_answer.h"

struct draft_answer {
    const char *question;
    const char *why; /* the rationale; NULL: none */
    bool veto;
    bool withdraws_veto; /* the voter has said that the answer has no veto */
    const char *typed;   /* a plain choice as it was typed, which may name an option; NULL: none */

    /* "yes", "no", "abstain", the digits of a score, or an answer about options as people type it
     * ("fox,owl"); "": no answer */
    const char *choice;
    const char *review; /* "approve", "object", "fox:approve", or "": none */

    /* For a question with options: the answer, the vetoes and the reviews, in the format of
     * ballot.cast. Each is NULL if not given. */
    json_t *options;
    json_t *vetoes;
    json_t *reviews;
};

/* Which model voted, and the hashes of its prompt and of the questions. */
struct draft_by {
    const char *model;   /* "": the ballot does not say which model voted (no field `by`) */
    const char *version; /* the model's version; "": none */
    uint8_t prompt[SHA256_BYTES];
    uint8_t question[SHA256_BYTES]; /* hash of the questions: the field `asked` of the poll */
};

struct draft {
    struct scope *scope;
    const char *poll;
    struct draft_answer answers[LIMIT_QUESTIONS];
    size_t answer_count;
    struct draft_by by;
    bool is_private;     /* the poll is or may be hidden, so no file may keep the answers */
    const char *problem; /* the error message */
    /* After an error of draft_read_json: the faulty object, and the faulty key in it or NULL. */
    const json_t *problem_in;
    const char *problem_key;
};

void draft_init(struct draft *draft, struct scope *scope, const char *poll);

/* Returns the answer to a question, and adds it if it is missing. Returns NULL with `problem` set
 * for an invalid id or too many questions. */
struct draft_answer *draft_answer(struct draft *draft, struct slice question);

/* These functions add "QUESTION=ANSWER", "QUESTION=TEXT" (a rationale), a question to veto
 * ("QUESTION=none" withdraws a veto), or "QUESTION=approve" (a review). Return false with `problem`
 * set if the text is invalid. */
bool draft_add_answer(struct draft *draft, const char *text) MUST_USE;
bool draft_add_why(struct draft *draft, const char *text) MUST_USE;
bool draft_add_veto(struct draft *draft, const char *text) MUST_USE;
bool draft_add_review(struct draft *draft, const char *text) MUST_USE;

/* Set the answer ("yes", "No", "8", "8.0") or the review. Return false with `problem` set if the
 * value is invalid. */
bool draft_set_choice(struct draft *draft, struct draft_answer *answer, const char *choice)
    MUST_USE;
bool draft_set_review(struct draft *draft, struct draft_answer *answer, const char *review)
    MUST_USE;

/* Set the answer, vetoes or reviews about options from the text that people type. option_answer.h
 * explains `question`, `shown` and `problem`. The question must have the scope of the draft. Return
 * false with `problem` set if the text is invalid. */
typedef bool draft_setter(struct draft_answer *answer, struct answer question, const json_t *shown,
                          const char *text, const char **problem);
bool draft_set_options(struct draft_answer *answer, struct answer question, const json_t *shown,
                       const char *text, const char **problem) MUST_USE;
bool draft_set_vetoes(struct draft_answer *answer, struct answer question, const json_t *shown,
                      const char *text, const char **problem) MUST_USE;
bool draft_set_reviews(struct draft_answer *answer, struct answer question, const json_t *shown,
                       const char *text, const char **problem) MUST_USE;

/* Returns the ballot and its poll as JSON, in the form of ballot.cast. Returns NULL if memory runs
 * out or a text is not UTF-8. */
json_t *draft_json(const struct draft *draft) MUST_USE;

/* Stores a copy of the rationale. */
void draft_set_why(struct draft *draft, struct draft_answer *answer, const char *why);

/* Writes the body of ballot.cast. `claimed_ms` is the time on the voter's machine. `replaces` is
 * from revote_field, or NULL. The body fails if the draft's scope has run out of memory, because a
 * text may then be missing. */
void draft_write(const struct draft *draft, uint64_t claimed_ms, const uint64_t *replaces,
                 struct body *body);

#endif
