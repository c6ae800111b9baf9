/* One generated history: a log of commands by all kinds of members, and the state that it leads to.
 * docs/internals/HACKING.md, "The generator of histories", says how to run it.
 *
 * history.c plays the leader: it stamps batches, closes polls, runs timers and reports outages.
 * commands.c chooses commands and authors, and draft.h writes their bodies. At the end records.c
 * reads the whole state, marked.c withholds all texts on trial, and backup.c verifies the export
 * and restores the backup.
 *
 * The seed chooses the state machine version: 4, the latest, or upgrades in between. Some histories
 * continue after a restore, and some have ids of the greatest length. Some commands and queries
 * have one value at or beyond its limit (edges.h). Each command is drafted several times and
 * decided on trial. The generator prefers a draft that is accepted, or refused for a new reason.
 * cluster.set-aside is never accepted, because no history halts.
 *
 * Some histories adopt a constitution (files.h). In them, campaign.h carries proposals through
 * their tracks, and at the end an amendment. progress.h checks that no proposal is forgotten.
 * Entries under version 4 are also tried under the latest version (upgraded.h).
 *
 * Half of the histories that reach version 5 name trustees, and have hidden polls (hidden.h).
 *
 * A replica starts on the restored log, and must reach the same root. The logs have no checkpoints,
 * and their signatures are those of the simulator. The generator must find each of its seeded bugs
 * in tests/cmake/Mutants.cmake, most of which a release had.
 *
 * Each history has a process of its own. So a fault ends the process with a message, and so does a
 * failed assertion of the product.
 */
#ifndef TESTS_GENERATOR_HISTORY_H
#define TESTS_GENERATOR_HISTORY_H

#include <stdio.h>

#include "proof/audit/replay.h"
#include "proof/audit/value.h"
#include "generator/counts.h"
#include "generator/files.h"
#include "generator/names.h"
#include "generator/people.h"
#include "governance/machine.h"
#include "sim/sim_random.h"

#define HISTORY_BATCH_COMMANDS 24u
#define HISTORY_PATH_BYTES     512u
#define HISTORY_NODES          3u

struct history_options {
    uint64_t seed;
    uint32_t commands;
    bool verbose;          /* print each command with its result */
    const char *directory; /* an empty one for the export, the backup and the restored cluster */
};

struct pending;

struct history {
    struct history_options options;
    struct sim_random random;
    struct counts *counts;
    uint32_t played_edges[COUNTS_FIELDS];  /* by field, in this history alone */
    uint32_t offered_edges[COUNTS_FIELDS]; /* how often each could have been moved to an edge */
    uint32_t weights[COUNTS_NAMES];        /* how often each kind of command is chosen */
    bool refusals[COUNTS_NAMES][REFUSAL_COUNT]; /* the reasons that each kind has met */
    uint64_t serial;                            /* makes ids, addresses and nonces unique */
    /* The poll in which the first `voters_left` members vote next, so that it reaches its quorum.
     */
    const struct name *rally;
    uint32_t voters_left;
    struct people people;
    struct names names;
    struct files_seeds file; /* the latest constitution that was drafted */
    uint64_t adoption_at;    /* the first one is adopted after this many drafted commands */
    uint64_t rule_changes;   /* adoptions and enactments so far */
    bool hides;              /* it names trustees, so that it can have sealed and secret polls */
    bool hides_by_nodes;     /* its trustees are those that the nodes announce */
    size_t hidden_bytes;     /* of commands with costly cryptography so far */
    struct buffer sealed;    /* the packed bodies from which its hidden ballots were made */

    struct audit_replay replay; /* has the state */
    uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES];
    uint64_t index;             /* of the last entry */
    uint64_t now_ms;            /* log time of the batch that is being made */
    struct machine_times times; /* after the last entry */
    uint32_t version;           /* the state machine version in force */
    uint32_t version_most;      /* the latest one to which the leader allows an upgrade */
    struct buffer *batches;     /* owned; by log index */
    size_t batch_capacity;
    struct pending *pending; /* the batch that is being made */
    uint64_t command_total;
    uint64_t drafted; /* the commands among them that commands_make has made */
    FILE *entries;    /* the lines of the export that have the entries */

    struct kv_transaction *reading; /* queries use it if it is not NULL */
    struct world *restored;         /* queries go to its node if it is not NULL */
};

/* Returns whether the history of this seed adopts a constitution. */
bool history_adopts(uint64_t seed);

/* Plays a history, checks it, and adds to `counts`. Returns only if there was no fault. */
void history_play(const struct history_options *options, struct counts *counts);

/* Adds a command to an entry at the present log time. history_flush applies that entry. */
void history_submit(struct history *history, struct slice command);
void history_flush(struct history *history);

/* Lets log time pass until `time_ms`, if that is later. Applies one entry if anything is due. */
void history_wait(struct history *history, uint64_t time_ms);

/* How a command was decided. Versions before 4 give no reason. */
struct outcome {
    enum conclave_code code;
    enum refusal_reason reason;
};

struct outcome history_outcome(const struct machine_decided *decided);

/* Applies a batch in a transaction that the caller aborts. */
void history_apply(const struct history *history, struct kv_transaction *transaction,
                   uint64_t index, const struct batch_parts *parts,
                   const struct machine_sink *sink);

/* Does the same, and returns the outcome of the last command. */
struct outcome history_try(const struct history *history, struct kv_transaction *transaction,
                           uint64_t index, const struct batch_parts *parts);

/* Prints the seed, the entry and the text, and ends the process with status 1. */
[[noreturn]] void history_fail(const struct history *history, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Does the same unless `code` is OK. `what` is the action that failed. */
void history_expect(const struct history *history, enum conclave_code code, const char *what);

/* Prints a packed value as JSON after `label`. */
void history_show(const char *label, struct slice packed);

static inline bool chance(struct sim_random *random, unsigned percent)
{
    return sim_random_below(random, 100) < percent;
}

static inline bool same(const char *a, const char *b)
{
    return strcmp(a, b) == 0;
}

#endif
