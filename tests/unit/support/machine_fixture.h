/* A fixture for tests of the state machine: commands and queries as JSON, and batches that are
 * applied to two stores.
 *
 * The replies, events and digests of both stores must be the same, so that each test also tests
 * determinism. The stored events of a batch must be those that it emitted. Signatures are zeros,
 * which pass as genuine, unless machine_sign_with sets a key.
 *
 * JSON texts are printf formats in which ' stands for ". A text "hex:..." stands for bytes, in both
 * directions.
 */
#ifndef TESTS_UNIT_SUPPORT_MACHINE_FIXTURE_H
#define TESTS_UNIT_SUPPORT_MACHINE_FIXTURE_H

#include <conclave/limits.h>
#include <jansson.h>

#include "common/base/numbers.h"
#include "governance/machine.h"
#include "common/kv/kv_digest.h"
#include "unit/support/machine_json.h"

#define MACHINE_START_MS UINT64_C(1000000)

struct machine_fixture {
    struct kv *stores[2];
    uint8_t digests[2][KV_DIGEST_BYTES];
    uint64_t index;   /* index of the last batch */
    uint64_t time_ms; /* timestamp of the next batch */
    uint8_t cluster[16];
    uint64_t back_ms;   /* how far machine_set_back has set log time behind the timestamps */
    uint8_t epoch[6];   /* the last bytes of each nonce, if back_ms is not 0 */
    uint64_t nonces;    /* nonces used so far */
    json_t *replies;    /* replies of the last batch, by position */
    json_t *events;     /* events of the last batch, without `position` */
    struct buffer raw;  /* the packed replies of the last batch in a row */
    struct buffer *log; /* batches by index; index 0 is unused */
    size_t log_count;
    struct buffer commands[1024]; /* commands of the next batch */
    uint32_t command_count;
    /* internal commands of the next batch, packed */
    struct buffer internal_commands[LIMIT_BATCH_NOTICES];
    uint32_t internal_count;
    bool later_batches;      /* use batches of version 2, also without internal commands */
    bool upgrading_restores; /* restores are those of version 6, with one node */
    char query_error[CODEC_ERROR_BYTES];
    struct {
        const char *author;
        uint8_t secret_key[64];
    } signers[16];
    unsigned signer_count;
    struct audit *auditor; /* checks each batch (machine_audit.h); NULL: there is none */
};

/* Opens two empty stores without a genesis. Both are in memory, or the second is an LMDB
 * environment in `directory`. */
void machine_open_empty(struct machine_fixture *fixture, const char *directory);
void machine_close(struct machine_fixture *fixture);

/* machine_open also founds a cluster "test" of three nodes, whose chair is "chair", under state
 * machine version 2. The other function does so under a later version, with batches of the later
 * format. */
void machine_open(struct machine_fixture *fixture, const char *directory);
void machine_open_rules(struct machine_fixture *fixture, const char *directory, unsigned rules);

/* Founds the cluster of machine_open_rules in empty stores. `chair_key` is the chair's public key.
 */
void machine_found(struct machine_fixture *fixture, unsigned rules, const char *chair_key);

/* For cmocka: a test with its own fixture, under this state machine version. */
struct machine_setup {
    struct machine_fixture *fixture;
    unsigned rules;
};
int machine_set_up(void **state);
int machine_tear_down(void **state);
#define MACHINE_TEST(name_, fixture_, rules_)                                          \
    cmocka_unit_test_prestate_setup_teardown(name_, machine_set_up, machine_tear_down, \
                                             (&(struct machine_setup){(fixture_), (rules_)}))

/* machine_set_back sets log time back by `ms` with a cluster.time command by "chair". machine_now
 * returns the log time of the next batch. */
void machine_set_back(struct machine_fixture *fixture, uint64_t ms);
void machine_set_back_as(struct machine_fixture *fixture, const char *author, uint64_t ms);
uint64_t machine_now(const struct machine_fixture *fixture);

/* Returns the key of a test member as "hex:...": the id, padded with zeros. The last four results
 * stay valid. */
const char *machine_key(const char *id);

/* Returns the public key for the seed `seed`, padded with zeros, as "hex:...". The second function
 * returns a signature by this key in the same form. The last four results stay valid. */
const char *machine_real_key(const char *seed);
const char *machine_signature(const char *seed, struct slice message);

/* Signs all further commands of `author` with this key. */
void machine_sign_with(struct machine_fixture *fixture, const char *author, const char *seed);

/* Makes a command in `command` (initialised by the caller). not_after_ms 0 stands for an hour from
 * now, and nonce NULL for a new one. */
void machine_command(struct machine_fixture *fixture, struct buffer *command, const char *author,
                     const uint8_t nonce[16], uint64_t not_after_ms, const char *kind,
                     json_t *body);

/* Adds a command to the next batch. machine_apply_batch applies the batch and closes the polls in
 * `closes` (a JSON array or NULL). */
void machine_add(struct machine_fixture *fixture, const char *author, const char *kind,
                 const char *format, ...) __attribute__((format(printf, 4, 5)));
void machine_add_bytes(struct machine_fixture *fixture, struct slice command);
void machine_apply_batch(struct machine_fixture *fixture, const char *closes);

/* Adds an internal command, a JSON array, to the next batch, which then has version 2. */
void machine_add_internal_command(struct machine_fixture *fixture, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Applies one command in its own batch. Returns the reply, which is valid until the next batch. */
json_t *machine_submit(struct machine_fixture *fixture, const char *author, const char *kind,
                       const char *format, ...) __attribute__((format(printf, 4, 5)));

/* Applies one command and expects its code to be `ok`. Returns the result. */
json_t *machine_ok(struct machine_fixture *fixture, const char *author, const char *kind,
                   const char *format, ...) __attribute__((format(printf, 4, 5)));

/* Applies one command and expects it to be refused with this code. Only the table of replies and
 * the counters may change. Returns the message. */
const char *machine_refused(struct machine_fixture *fixture, const char *code, const char *author,
                            const char *kind, const char *format, ...)
    __attribute__((format(printf, 5, 6)));

/* Sends a query. The first function expects an answer and returns a new reference to it. The second
 * one expects a refusal with this code. */
json_t *machine_ask(struct machine_fixture *fixture, const char *method, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void machine_ask_refused(struct machine_fixture *fixture, enum conclave_code code,
                         const char *method, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

/* Appends the answer to a query with packed params. Returns its code. */
enum conclave_code machine_ask_packed(struct machine_fixture *fixture, struct slice method,
                                      struct slice params, struct buffer *answer);

/* Closes the polls that are due at fixture->time_ms, as a leader does. Returns their number. */
uint32_t machine_close_due(struct machine_fixture *fixture);

/* Returns the content of a store as hex, one line for each key and value, without the keys whose
 * first byte is in `but` (may be NULL). The caller frees the text. */
char *machine_dump(struct kv *kv, const char *but);

#endif
