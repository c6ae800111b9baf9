/* Finds out whether a decision or a proposal is in force (docs/reference/SEMANTICS.md, "What holds
 * today"), and which text was decided. */
#ifndef CONCLAVE_FORCE_H
#define CONCLAVE_FORCE_H

#include "client/answer/source.h"

enum force_state {
    FORCE_IN_FORCE,
    FORCE_FAILED,     /* it is not in force, and will not be */
    FORCE_SUPERSEDED, /* it was in force */
    FORCE_OPEN,       /* it may still come into force */
    FORCE_DIFFERENT   /* it is in force, but not as the wish requires */
};

struct force_wish {
    const char *id;       /* "POLL/QUESTION", or a proposal's id */
    const char *sha256;   /* of the text, in lower case; NULL: any text */
    const char *track;    /* NULL: any track */
    const char *category; /* NULL: any category */
    /* The option that must have won. A question with options needs this or `sha256`, unless it is
     * named after one of them. */
    const char *winner;
};

/* The texts belong to the source's scope, contain no text of members except ids and the category,
 * and are "" if they do not apply. */
struct force {
    enum force_state state;
    const char *reason; /* completes a sentence that begins with the id: "is in force" */
    const char *decision, *outcome, *proposal, *track, *category, *policy;
    uint64_t revision;     /* of the proposal, if it was accepted */
    struct answer winners; /* the ids of the options that won, or missing */
    uint64_t since_ms;     /* the log time at which it came into force, if it is in force */
};

/* Sets `in_force` for an answer of decision.get. Returns the error of a query, or OK. */
enum conclave_code force_of_decision(struct source *source, struct answer decision, bool *in_force)
    MUST_USE;

/* Returns a verdict that has failed, and is about nothing. */
struct force force_blank(struct scope *scope);

/* Returns UNKNOWN_PROPOSAL, UNKNOWN_POLL or NOT_FOUND (the question) if nothing has the id, and
 * NOT_SUPPORTED before state machine version 4. */
enum conclave_code force_find(struct source *source, const struct force_wish *wish,
                              struct force *force) MUST_USE;

#endif
