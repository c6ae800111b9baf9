/* The cluster's state as this program derives it itself, so that no node or gateway can lie about
 * it. Decisions are in no leaf, so no receipt can prove one: only a replay of the log can.
 *
 * The happy path is: ask all endpoints for their checkpoints -> verify the newest one with the
 * trust anchor -> replay the log up to its size -> compare the roots -> answer queries from the
 * replay. The failure modes are: no checkpoint covers the newest entry in time (NOT_FINAL), a
 * checkpoint or a log that is not valid (NOT_PROVEN), a log that contradicts a checkpoint of this
 * machine or of another endpoint (FORK), and the errors of the client.
 *
 * The replay continues from the user's cache. If that does not lead to the checkpoint, it starts
 * again from the first entry, so the cache never changes a verdict.
 *
 * An old checkpoint is as valid as the newest. A remembered one rules out those before it, and
 * proven_state_challenge rules out all of them. */
#ifndef CONCLAVE_PROVEN_STATE_H
#define CONCLAVE_PROVEN_STATE_H

#include "commands/proof/endpoint_heads.h"
#include "shared/receipts/anchor_file.h"
#include "shared/receipts/tlog_ask.h"

#define PROVEN_STATE_KNOWN 3u

/* What a command trusts besides its options, which take precedence. */
struct proven_trust {
    const char *cluster; /* its id, in hexadecimal; NULL: any */
    struct slice anchor; /* a receipt; `data` is NULL if there is none */
    const char *anchor_name;
};

struct proven_state {
    struct cli *cli;
    uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES];
    bool is_pinned; /* the id comes from the user, and not from the endpoint */
    /* The checkpoints of --anchor, of this machine's memory, and of its newest receipt. */
    struct known known[PROVEN_STATE_KNOWN];
    struct audit_signers anchor; /* the signers of the newest of these, or else the founders */
    struct endpoint_heads heads;
    struct tlog_checkpoint checkpoint; /* the one that covers the replay */
    struct replay replay;
    struct replay_cache_wish cache;
    struct replay_head proven; /* by the last advance */
    struct buffer challenge;   /* a signed command that the log must have; empty: none */
    bool has_challenge;        /* the replay has passed that command */
    struct buffer answer;
    const struct audit *exported; /* the verified export that answers instead of the replay */
    json_t *change_texts;         /* of that export, by their SHA-256 */
    struct codec_error error;     /* why the last advance failed; "": the client has the reason */
    const char *hint;
};

/* Connects, finds the trust anchor, and asks all endpoints. Returns 0, or the exit status. Call
 * proven_state_close in any case. */
int proven_state_open(struct proven_state *state, struct cli *cli, const struct proven_trust *trust)
    MUST_USE;

/* Instead verifies the export of --export, all of which the nodes must have signed. Then calls
 * `use`, in which the state can be queried but not advanced. Returns the exit status. */
int proven_state_use_export(struct proven_state *state, struct cli *cli,
                            const struct proven_trust *trust, int (*use)(void *context),
                            void *context) MUST_USE;

void proven_state_close(struct proven_state *state);

/* Advances the replay to a final checkpoint that covers all that the endpoint has. Prints nothing.
 * After an error with the exit status 5 it may be called again. */
enum conclave_code proven_state_advance(struct proven_state *state) MUST_USE;

/* Saves the replay, and leaves the cache to other processes until the next advance. */
void proven_state_rest(struct proven_state *state);

/* Remembers the cluster's checkpoint beside the receipts, so that no later run accepts an older
 * one. Returns 0, or the exit status. */
int proven_state_remember(struct proven_state *state) MUST_USE;

/* Prints why proven_state_advance has failed. Returns the exit status. */
int proven_state_failure(struct proven_state *state, enum conclave_code code);

/* Submits a command with random bytes, which the cluster refuses and logs. Later advances succeed
 * only with a checkpoint that covers it, and so is newer than this call. Returns 0, or the exit
 * status. */
int proven_state_challenge(struct proven_state *state) MUST_USE;

const struct audit *proven_state_audit(const struct proven_state *state);

/* Returns a source that answers from the replay, after a successful advance. It reports no
 * failures. */
struct source proven_state_source(struct proven_state *state, struct scope *scope);

/* Sets `text` to the text of a change in git, given an answer of proposal.get from such a source.
 * The state has only its hash, so the text comes from the endpoint or the export. It is NULL unless
 * it has that hash, which it lacks if it was taken down, or if the proposal has effects. Returns 0,
 * or the exit status. */
int proven_state_change_text(struct source *source, struct answer proposal, const char **text)
    MUST_USE;

#endif
