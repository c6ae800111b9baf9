/* Writes the body of the command ballot.cast (docs/reference/PROTOCOL.md).
 *
 * The library, the command line, the MCP server, the imports and the benchmarks all use this
 * writer. The simulator and the generator of test data do not, so that they can find its faults.
 * Nothing is validated here, because the cluster checks each ballot. */
#ifndef CLIENT_BALLOT_BODY_H
#define CLIENT_BALLOT_BODY_H

#include "common/base/buffer.h"
#include "common/base/sha256.h"

/* The answer to one question. Each buffer gets one MessagePack value, or stays empty to omit its
 * field. */
struct ballot_body_answer {
    const char *question;
    const char *why;      /* NULL: none */
    struct buffer choice; /* the field `a`: a word, a score, or a list or map of options */
    struct buffer veto;   /* true, or a list of options */
    struct buffer review; /* a word, or a map from options to words */
};

/* The file that an imported ballot was made from. */
struct ballot_body_imported {
    const char *file;
    const uint8_t *sha256; /* the SHA-256 of `bytes` */
    struct slice bytes;
    const char *timestamp; /* NULL or "": none */
};

/* The model that casts the ballot. */
struct ballot_body_by {
    const char *model;
    const char *version;     /* NULL or "": none */
    const uint8_t *prompt;   /* SHA-256 of the model's input */
    const uint8_t *question; /* the SHA-256 that the poll reports in its field `asked` */
};

struct ballot_body {
    const char *poll;
    size_t answer_count;
    /* Fills in `answer`, which is empty at the call. Called once for each index, in ascending
     * order. The texts must stay valid until the next call. A code other than OK ends the
     * writing. */
    enum conclave_code (*fill_answer)(void *context, size_t index,
                                      struct ballot_body_answer *answer);
    void *context;
    /* the time of the vote on the voter's clock; NULL: none */
    const uint64_t *claimed_ms;
    const uint64_t *replaces;                    /* see revote.h; NULL: none */
    const struct ballot_body_imported *imported; /* NULL: none */
    const struct ballot_body_by *by;             /* NULL: none */
    /* Writes `veto` after `review`, as conclave_vote does in all releases. The cluster ignores the
     * order, but it is part of the signed bytes. */
    bool is_veto_last;
    bool is_hidden; /* leave no copy of the answers in freed memory */
};

/* Appends the body as a map. A failure, also one of `fill_answer`, is stored in out->status. */
void ballot_body_write(const struct ballot_body *ballot, struct buffer *out);

/* Overwrites and closes a buffer that holds a readable ballot. */
void ballot_body_wipe(struct buffer *buffer);

/* Like ballot_body_write, but without the header of the map, for callers that write the header
 * themselves. Returns the number of fields, or 0 if the buffer has failed. */
uint32_t ballot_body_write_fields(const struct ballot_body *ballot, struct buffer *out) MUST_USE;

#endif
