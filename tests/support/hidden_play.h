/* Plays the trustees and voters of sealed and secret polls, honestly or not. The simulator, the
 * generator of histories, the fuzz harnesses and unit tests all use it.
 *
 * It keeps no state: each function asks a state machine how far the poll is, and writes the body of
 * one command. A trustee's seed follows from its id, the poll and the attempt. The cryptography is
 * that of the product (src/common/hidden). Aborts when memory runs out. */
#ifndef TESTS_SUPPORT_HIDDEN_PLAY_H
#define TESTS_SUPPORT_HIDDEN_PLAY_H

#include "common/base/buffer.h"

/* Makes libsodium's random numbers follow from `seed`, in the whole process. */
void hidden_play_seed(uint64_t seed);

struct hidden_play {
    void *context;
    /* Appends the answer to a query. Returns false if there is none. */
    bool (*ask)(void *context, const char *method, struct slice params, struct buffer *answer);
    const char *poll;
};

/* --- Trustees --- */

/* A lie that does not fit the step that is due has no effect. */
enum hidden_lie {
    HIDDEN_HONEST,
    HIDDEN_LIE_GARBLED,   /* any step: one word is changed */
    HIDDEN_LIE_SIZE,      /* any step: a word is missing, or there is one more */
    HIDDEN_LIE_BOX,       /* deal: another seat gets a false share */
    HIDDEN_LIE_COMPLAINT, /* confirm: it complains without a reason */
    HIDDEN_LIE_TERMS,     /* confirm: it signs other terms */
    HIDDEN_LIE_RESULT,    /* count: a false result that is well formed, the same from all liars */
    HIDDEN_LIE_FORGED,    /* count: a mix that repeats one ranking, or a part with a false factor */
    HIDDEN_LIES
};

struct hidden_step {
    const char *kind; /* of the command */
    uint64_t round, attempt;
    bool is_false; /* the lie had an effect */
};

/* Replaces `body` with the trustee's next command. Returns false if none is due. */
bool hidden_play_trustee(const struct hidden_play *play, const char *trustee, enum hidden_lie lie,
                         struct buffer *body, struct hidden_step *step) MUST_USE;

/* Replaces `body` with a command that helps to open the poll, whether or not that is due: the
 * trustee's true share, or random words as its part. Returns false if it has no share. */
bool hidden_play_hasty(const struct hidden_play *play, const char *trustee, struct buffer *body,
                       struct hidden_step *step) MUST_USE;

/* --- Voters --- */

/* Each flaw but HIDDEN_FLAW_KEY and HIDDEN_FLAW_SIZE leads to a ballot that the state machine
 * accepts, and that turns out void. */
enum hidden_flaw {
    HIDDEN_FLAWLESS,
    HIDDEN_FLAW_GARBLED, /* one word is changed */
    HIDDEN_FLAW_COPIED,  /* it is the valid ballot of another member */
    HIDDEN_FLAW_FOREIGN, /* sealed: it names the other round. Secret: a cell is 2 */
    HIDDEN_FLAW_KEY,     /* the command names another key */
    HIDDEN_FLAW_SIZE,    /* a word is missing, or there is one more */
    HIDDEN_FLAWS
};

struct hidden_vote {
    const char *member;
    uint64_t number;
    struct slice answers, by; /* packed, as in an ordinary ballot; `by` may be empty */
    enum hidden_flaw flaw;
    bool ranks_at_random; /* secret: the ranking has random bytes, which no proof rules out */
    uint64_t round;       /* set by hidden_play_ballot: the round whose key it used */
};

/* Replaces `body` with that of a ballot.cast. Returns false if the poll has no key, or the answers
 * cannot be encrypted: a sealed ballot takes any bytes, but a secret one only legal answers. */
bool hidden_play_ballot(const struct hidden_play *play, struct hidden_vote *vote,
                        struct buffer *body) MUST_USE;

#endif
