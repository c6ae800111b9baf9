/* Reads minutes kept by hand from a directory of JSON files. Does not use the cluster.
 *
 *   proposals.json     the questions: an array, or an object with one under "proposals"
 *   votes/NAME.json    ballots: scores {model, timestamp, weights: [{proposal_id, weight, comment?,
 *                      veto?}]}, or answers {model_id, timestamp, proposals: [{proposal_id, vote}]}
 *   voting_chain.json  blocks chained by hashes: an array, or an object with one under "chain"
 *   results.json       the published results
 *
 * The reader does not guess. Anything invalid or ambiguous that could change the count becomes a
 * problem with a name. The user answers the problem with an option: "skip" leaves the item out, and
 * "map" gives its value. `unread` is the number of problems that are not skipped. Minutes with such
 * problems must not be recorded.
 */
#ifndef CONCLAVE_MINUTES_H
#define CONCLAVE_MINUTES_H

#include <conclave/limits.h>
#include <jansson.h>

#include "client/answer/scope.h"
#include "common/auth/auth.h"
#include "common/json/saved_json.h"
#include "import/minutes_value.h"

#define MINUTES_FILE_BYTES (1024u * 1024u) /* the largest file that is read */
/* Limit of the id of the minutes, and of a proposal's id. Joined, the two form the proposal's id in
 * the cluster. */
#define MINUTES_ID_BYTES 31u
#define MINUTES_ITEMS    50000u /* most items of an array in a file */
#define MINUTES_BALLOTS  10000u

/* The jansson flags for a proposal's text in the cluster. */
#define MINUTES_PROPOSAL_FORMAT (JSON_INDENT(2) | JSON_PRESERVE_ORDER)

/* A --skip or --map option, with which the user resolves a problem. */
struct minutes_option {
    const char *text; /* "NAME" to skip, "NAME=VALUE" to map */
    bool map;
    bool used; /* set when the name matches an item */
};

enum minutes_method {
    MINUTES_SCORE,
    MINUTES_YESNO
};

struct minutes_question {
    char id[MINUTES_ID_BYTES + 1];
    char title[LIMIT_TITLE_BYTES + 1];
    char category[LIMIT_NAME_BYTES + 1];
    const json_t *proposal;    /* its JSON object in proposals.json */
    struct minutes_share pass; /* the threshold; 0/0: a simple majority, or none */
    const char *pass_name;     /* the threshold's name for --map; NULL: none, or mapped */
    const char *pass_file;     /* the file with the threshold; NULL: none */
};

struct minutes_answer {
    uint32_t question; /* index of the question */
    enum minutes_choice choice;
    uint32_t score;
    bool veto;
    bool veto_denied; /* the ballot denies a veto explicitly */
    const char *why;  /* a veto's justification, or a comment; borrowed; NULL: none */
};

struct minutes_ballot {
    struct scope *scope;            /* owns the other fields; its parent is minutes->scope */
    const char *file;               /* "votes/gpt-5.json" */
    const char *name;               /* the voter's name in the file */
    char voter[LIMIT_ID_BYTES + 1]; /* the id made from the name */
    size_t voter_size;              /* length of `voter` without a suffix such as "-revised" */
    bool general; /* the voter is in the class "general", which may veto; set by the caller */
    const char *timestamp; /* as in the file, or "" */
    struct slice bytes;    /* the file's original bytes */
    uint8_t sha256[AUTH_SHA256_BYTES];
    json_t *root;
    struct minutes_answer *answers; /* in the file's order, at most one for each question */
    uint32_t answer_count;
};

struct minutes {
    struct scope scope; /* owns the other fields, except `options` */
    const char *directory;
    const char *encoding;          /* of the files that are not UTF-8, or NULL; borrowed */
    char id[MINUTES_ID_BYTES + 1]; /* "0003": the directory's name */
    enum minutes_method method;
    bool vetoes; /* at least one ballot has a veto */
    struct minutes_question *questions;
    uint32_t question_count;
    struct minutes_ballot *ballots; /* in the order of their file names */
    size_t ballot_count;
    json_t *proposals_root, *chain_root, *results; /* the parsed files; NULL: missing */
    json_t *chain;        /* report of every block: [{index, model, status, why: [text]}] */
    json_t *published;    /* results.json: [{question: index or -1, id, status, entry}] */
    json_t *problems;     /* [{file, line?, column?, position?, text, name, skipped}] */
    json_t *notes;        /* [{file, text}]: remarks that need no action */
    json_t *unused_rules; /* [text]: those notes that name a threshold which does not count */
    struct minutes_share general;   /* the threshold of questions without a special one; or 0/0 */
    json_t *mapped;                 /* [{from, to, what, files: [file]}]: ids that were changed */
    json_t *not_on_poll;            /* answers to unknown questions: [{model, question, answer}] */
    size_t unread;                  /* number of problems that are not skipped */
    struct minutes_option *options; /* borrowed */
    size_t option_count;
    uint8_t sha256[AUTH_SHA256_BYTES]; /* hash of the files' names and hashes, and of the options */
};

/* Reads the minutes in a directory. Returns NOT_FOUND if it is not a directory, BAD_REQUEST if
 * there is nothing to vote on (the problems say why), or NO_MEMORY. Call minutes_close in any
 * case. */
enum conclave_code minutes_open(struct minutes *minutes, const char *directory,
                                const char *encoding, struct minutes_option *options,
                                size_t option_count) MUST_USE;
void minutes_close(struct minutes *minutes);

/* Copies a text as one line: without surrounding white space, and with spaces for control
 * characters. Truncates the line to `size` bytes, including the NUL, without splitting a
 * character. */
void minutes_copy_line(const char *text, char *line, size_t size);

/* Like minutes_copy_line, but returns a line of at most `most_bytes` that the scope owns. */
const char *minutes_line(struct scope *scope, const char *text, size_t most_bytes) MUST_USE;

/* Returns the index of the question with this id, or -1. */
int minutes_question_at(const struct minutes *minutes, const char *id);

/* Returns the index of the first question whose id may be another spelling of `id`, or -1. */
int minutes_question_like(const struct minutes *minutes, const char *id);

/* Returns the published entry for a question, or NULL. Sets `status` to "approved", "rejected" or
 * "vetoed" if the entry's status means one of them, else to the status as written, or "". */
const json_t *minutes_published(const struct minutes *minutes, uint32_t question,
                                const char **status);

/* Returns the entries in results.json for unknown questions, as a new array of {id, status,
 * score}. */
json_t *minutes_published_elsewhere(const struct minutes *minutes);

/* Returns the published figure in an entry, or NULL. Sets `percent` if the figure's key says
 * percent. */
const json_t *minutes_published_figure(const json_t *entry, bool *percent);

/* Reports a problem: the item `name` in `file` cannot be used. `name` is NULL for the file itself.
 * `place` is the position in the file, or NULL. Counts the problem as unread unless --skip names
 * the item. */
void minutes_add_problem(struct minutes *minutes, const char *file, const char *name,
                         const struct saved_text_problem *place, const char *format, ...)
    __attribute__((format(printf, 5, 6)));

#endif
