/* libconclave: a client of a Conclave cluster. Calls block. Use one client object per thread.
 *
 * An endpoint is the address of a node, or the URL of a web gateway. Where these comments speak of
 * a node, a gateway can take its place. The client connects to one of several endpoints, and tries
 * another one, or another address of the same name, if a host fails, hangs or knows no leader. It
 * repeats a command with the same bytes until the timeout, because the cluster counts a repeated
 * command only once. If the outcome of a command stays unknown, the call returns
 * CONCLAVE_UNKNOWN_OUTCOME.
 *
 *   const char *endpoints[] = {"127.0.0.1:7201", "127.0.0.1:7202", "127.0.0.1:7203"};
 *   struct conclave_options options = {.endpoints = endpoints, .endpoint_count = 3};
 *   struct conclave_client *client;
 *   if (conclave_open(&options, &client) == CONCLAVE_OK) {
 *       struct conclave_bytes answer;
 *       enum conclave_code code = conclave_query(client, "poll.get", params, params_size, &answer);
 *       ...
 *       conclave_close(client);
 *   }
 *
 * Bodies, params and results are MessagePack, as defined in docs/reference/PROTOCOL.md. No function
 * raises a signal, such as SIGPIPE. No function blocks longer than its timeout, except while the
 * system resolves the host name of an endpoint. */
#ifndef CONCLAVE_CLIENT_H
#define CONCLAVE_CLIENT_H

#include <conclave/codes.h>
#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

#define CONCLAVE_CLUSTER_ID_BYTES 16u
#define CONCLAVE_NONCE_BYTES      16u
#define CONCLAVE_SECRET_KEY_BYTES 64u
#define CONCLAVE_MEMBER_BYTES     65u /* an id of 64 bytes and its NUL */

struct conclave_client;

/* The member that the client acts for. `secret_key` is in libsodium's format: the seed, then the
 * public key. The caller owns the key and keeps it until conclave_close. */
struct conclave_identity {
    const char *member;
    const uint8_t *secret_key; /* CONCLAVE_SECRET_KEY_BYTES */
};

/* Why a call failed: the code, a message, and the endpoint that reported the failure or was tried
 * last ("" if none). A URL is shown without its user and password, and ends with "..." if it is too
 * long. Valid until the next call. */
struct conclave_failure {
    enum conclave_code code;
    char message[512];
    char endpoint[96];
    uint64_t retry_after_ms; /* with RATE_LIMITED: how long the node asked to wait */
};

/* A member's id and key, read from a key file. */
struct conclave_key {
    char member[CONCLAVE_MEMBER_BYTES];            /* ends with NUL */
    uint8_t secret_key[CONCLAVE_SECRET_KEY_BYTES]; /* the seed, then the public key */
};

/* Reads a key file written by `conclave key new`. `passphrase` unlocks a locked file. For a plain
 * file it is ignored and may be NULL. Unlocking takes a fraction of a second and 64 MiB of memory,
 * to make it expensive to guess the passphrase.
 *
 * A plain file has two lines: "conclave-secret-key-v1 MEMBER-ID", and the 32-byte Ed25519 seed in
 * base64url without padding. "Key files" in docs/reference/PROTOCOL.md describes locked files.
 *
 * OK: `key` is filled in; wipe it with conclave_wipe_key when it is no longer needed. Otherwise
 * `key` is all zeros, `failure` (which may be NULL) gets the code and a sentence, and the code is:
 *   NOT_FOUND        the file does not exist
 *   UNAUTHORISED     other users have access to the file (chmod 600), or this process has none
 *   BAD_REQUEST      the file is not a key file
 *   KEY_LOCKED       the file is locked, and `passphrase` is NULL or empty
 *   BAD_PASSPHRASE   the passphrase is wrong, or the file was changed
 *   NO_MEMORY, IO, INTERNAL (libsodium does not start) */
[[nodiscard]] enum conclave_code conclave_read_key(const char *path, const char *passphrase,
                                                   struct conclave_key *key,
                                                   struct conclave_failure *failure);

/* Overwrites the key with zeros. The compiler cannot optimise this away. */
void conclave_wipe_key(struct conclave_key *key);

struct conclave_options {
    /* Nodes: "127.0.0.1:7201", "[::1]:7201", "name:7201". Gateways: "https://vote.example.org",
     * also with a port, a path, and "USER:PASSWORD@" for a reverse proxy. The texts are copied.
     *
     * A URL makes the client load libcurl (7.87 or later), which obeys https_proxy, all_proxy and
     * no_proxy. "http://" is accepted only for loopback, and uses no proxy. Redirects are not
     * followed. */
    const char *const *endpoints;
    size_t endpoint_count; /* 1 to LIMIT_ENDPOINTS */
    uint64_t timeout_ms;   /* for one call with its retries; 0: 10 s */
    /* The trusted CA certificates (PEM), or NULL.
     *
     * For a node, the client uses TLS 1.3 with them, and accepts a certificate of this CA that is a
     * node's or that names the endpoint's host. Without them, it uses no TLS, and connects only to
     * loopback addresses.
     *
     * For a gateway, they take the place of the system's CAs (or of SSL_CERT_FILE). If all
     * endpoints are gateways, the file may also have their self-signed certificates. If it has only
     * those, the client also accepts a successor that one of their keys has signed. */
    const char *ca_file;
    /* The client certificate, for clusters that require one; NULL: none. Only the owner may have
     * access to the key file. */
    const char *certificate_file, *certificate_key_file;
    /* Identifies the client to nodes that answer only members. Called at most once, when a node
     * first asks for a proof of identity. Fills in `identity` and returns true. If it returns
     * false, the call fails with PROOF_NEEDED. NULL: the client has no identity. */
    bool (*identify)(void *context, struct conclave_identity *identity);
    void *identify_context;
    struct conclave_failure *failure; /* set to the reason if conclave_open fails; may be NULL */
};

/* A ready-made callback for conclave_options.identify, which identifies the client as the member of
 * a key file. `key` is the `identify_context`, a struct conclave_key that must stay valid until
 * conclave_close. */
bool conclave_identify_key(void *key, struct conclave_identity *identity);

/* MessagePack bytes, owned by the client and valid until the next call on it. */
struct conclave_bytes {
    const uint8_t *data;
    size_t size;
};

/* Creates a client. Reads the TLS files once, and does not connect yet. On failure `*client` is
 * NULL, and the code is USAGE (an invalid endpoint, none, or too many), CONFIG (an invalid TLS
 * file, or a URL without libcurl), NO_MEMORY or INTERNAL (libsodium does not start). */
[[nodiscard]] enum conclave_code conclave_open(const struct conclave_options *options,
                                               struct conclave_client **client);
void conclave_close(struct conclave_client *client);
const struct conclave_failure *conclave_last_failure(const struct conclave_client *client);

/* Interrupts the running call and all later calls on the client. They no longer wait for a node,
 * and return as if their time limit had passed. This is the only function that another thread may
 * call while a call is running, for example to end the program. */
void conclave_interrupt(struct conclave_client *client);

/* Sets the timeout of later calls (0: 10 s). */
void conclave_set_timeout(struct conclave_client *client, uint64_t timeout_ms);

/* Returns the cluster's id. The first call asks a node (`hello`) and may fail as conclave_query
 * does; later calls use the stored id. */
[[nodiscard]] enum conclave_code conclave_cluster_id(struct conclave_client *client,
                                                     uint8_t cluster_id[CONCLAVE_CLUSTER_ID_BYTES]);

/* The cluster's time, by which commands expire and polls close, and the offset of the machine's
 * clock. */
struct conclave_time {
    bool known;      /* false: `now_ms` is the machine's own clock, and `offset_ms` 0 */
    uint64_t now_ms; /* since 1970 UTC */
    /* The machine's clock minus the nodes' clocks: negative if the machine's clock is behind. 0 if
     * the difference is within the measuring error of half a round trip. */
    int64_t offset_ms;
};

/* Returns the cluster's time without a request. conclave_submit and the first call of
 * conclave_cluster_id learn the time from `hello`. It stays known for ten minutes, unless the
 * machine's clock is set or the machine is suspended. Nodes of old releases do not report it. */
void conclave_time(const struct conclave_client *client, struct conclave_time *time);

/* Proves the client's identity (`identify`) to a node now. OK: a node accepted the proof.
 * PROOF_NEEDED: `identify` is not set or returned false. Otherwise the last node's reason, such as
 * BAD_SIGNATURE, KEY_REVOKED, NOT_ACTIVE or UNKNOWN_AUTHOR. A gateway gets a token, which the
 * client renews by itself. It answers BAD_SIGNATURE for a revoked key and an unknown member too. */
[[nodiscard]] enum conclave_code conclave_prove(struct conclave_client *client);

/* Sends a read request and returns its answer. Tries other endpoints until the timeout while nodes
 * fail or know no leader. `params` is a packed map, NULL for an empty one, without the key
 * `timeout_ms`, which the client adds.
 *
 *   UNREACHABLE   no node could be asked
 *   NO_LEADER     no node knew a leader, or no answer came in time (a leader without a quorum
 *                 cannot answer)
 *   BUSY, SHUTTING_DOWN   nodes answered, and none accepted the request
 *   UNAUTHORISED  a certificate is not trusted, or a proxy refuses
 *   CONFIG        no gateway answers at the URL, or its release is too old
 *   BAD_REQUEST   `params` is not a map
 *   INTERNAL      the answer was not understood
 *   any other     the code in the node's answer */
[[nodiscard]] enum conclave_code conclave_query(struct conclave_client *client, const char *method,
                                                const void *params, size_t params_size,
                                                struct conclave_bytes *result);

/* Sends one request to one endpoint, given by its index in the options, without retries.
 * UNREACHABLE: the endpoint could not be asked, and the failure's message has the reason
 * ("connection refused", "timed out", ...). UNKNOWN_OUTCOME: the request was sent, and no answer
 * came in time. BAD_REQUEST: `params` is not a map. Otherwise the node's code. */
[[nodiscard]] enum conclave_code conclave_ask(struct conclave_client *client, size_t endpoint,
                                              const char *method, const void *params,
                                              size_t params_size, uint64_t timeout_ms,
                                              struct conclave_bytes *result);

/* Signs a command of `kind` with `body` (a packed map) as `author`, and submits it until an answer
 * arrives or the timeout ends. The command has a new nonce, and expires after one hour or after the
 * timeout, if that is longer. `secret_key` is in libsodium's format: the seed, then the public key.
 * Sets `nonce` to the nonce, also if the outcome is unknown, or to zeros if no node reported the
 * cluster's id and nothing was signed.
 *
 * OK: the command was decided and accepted, and `reply` is the reply map. Another code with
 * reply->size > 0: refused by a rule. If the reply's `index` is 0, the refusal is not in the log,
 * and the same bytes may be accepted later. With reply->size 0, the code is one of:
 *
 *   UNKNOWN_OUTCOME  may be decided: query `request`, or send the same bytes again
 *   UNREACHABLE      not decided: the command reached no node
 *   NO_LEADER, BUSY, SHUTTING_DOWN  not decided: nodes answered, and none accepted the command
 *   any other        not decided: refused before it reached the log
 *
 * A proxy may repeat a request at another gateway. So if a gateway has received the command, its
 * temporary refusals (NO_LEADER, BUSY, RATE_LIMITED and so on) end as UNKNOWN_OUTCOME. */
[[nodiscard]] enum conclave_code conclave_submit(
    struct conclave_client *client, const char *author,
    const uint8_t secret_key[CONCLAVE_SECRET_KEY_BYTES], const char *kind, const void *body,
    size_t body_size, uint8_t nonce[CONCLAVE_NONCE_BYTES], struct conclave_bytes *reply);

/* Signs a command as conclave_submit does, but does not send it. So a program can store the signed
 * command, send it with conclave_submit_signed, and send the same bytes again after a crash.
 *
 * OK: `command` has the signed bytes, [envelope, signature], valid until the client signs another
 * command. TOO_LARGE: the command exceeds 96 KiB. If no node reports the cluster's id, the code is
 * that of conclave_submit. After a failure `command` is empty, and `nonce` may be all zeros. */
[[nodiscard]] enum conclave_code conclave_sign(struct conclave_client *client, const char *author,
                                               const uint8_t secret_key[CONCLAVE_SECRET_KEY_BYTES],
                                               const char *kind, const void *body, size_t body_size,
                                               uint8_t nonce[CONCLAVE_NONCE_BYTES],
                                               struct conclave_bytes *command);

/* Submits a command that is already signed (the bytes of [envelope, signature]), as conclave_submit
 * does. */
[[nodiscard]] enum conclave_code conclave_submit_signed(struct conclave_client *client,
                                                        const void *command, size_t command_size,
                                                        struct conclave_bytes *reply);

/* Returns the bytes of the last command that conclave_submit or conclave_sign signed (size 0:
 * none), for conclave_submit_signed. Valid until the next command is signed. */
struct conclave_bytes conclave_last_command(const struct conclave_client *client);

/* Starts `watch` on a separate connection, and ends an earlier watch. Sets `index` to the log index
 * after which the events begin. Fails as conclave_query does. A gateway answers NOT_FOUND if the
 * cluster stores no events, which it does from state machine version 4 on. */
[[nodiscard]] enum conclave_code conclave_watch(struct conclave_client *client, uint64_t *index);

/* Waits up to `timeout_ms` for an event, a packed map. UNKNOWN_OUTCOME: no event came. UNREACHABLE:
 * the connection is lost; call conclave_watch again, which misses the events in between
 * (conclave_follow does not). Other calls on the client are allowed between two events. The client
 * looks for a better host only while it waits, so with a timeout of 0 it leaves a lost host late,
 * and stays with a node that has no quorum. */
[[nodiscard]] enum conclave_code conclave_next_event(struct conclave_client *client,
                                                     uint64_t timeout_ms,
                                                     struct conclave_bytes *event);

/* --- Events without gap or repetition --- */

/* A place in the cluster's events: a log index, and a position among the events of that entry. The
 * place of an event is its id, and is the same at every node and at any time. */
struct conclave_place {
    uint64_t index;
    uint64_t position;
};

struct conclave_event {
    struct conclave_place place;
    /* True if the event comes from the log. False only for `leader.changed`, which a node reports
     * itself. */
    bool logged;
    struct conclave_bytes packed; /* a map; valid until the next call on the client */
};

/* Starts to follow the events of the log from `from` on, or from now on if `from` is NULL. Each
 * event arrives once and in order, also if connections break or nodes fail: the client then
 * continues at another node, and reads the events that it missed (`event.list`).
 *
 *     struct conclave_place place = ...; // the stored place, or {.index = 1} for all events
 *     code = conclave_follow(client, &place, false);
 *     while (code == CONCLAVE_OK) {
 *         struct conclave_event event;
 *         code = conclave_follow_next(client, 1000, &event);
 *         if (code == CONCLAVE_OK) {
 *             ... // process the event, and store conclave_follow_place(client) with the result
 *         } else if (code == CONCLAVE_UNKNOWN_OUTCOME || conclave_code_exit_status(code) == 5) {
 *             code = CONCLAVE_OK; // no event yet, or no node could continue yet
 *         }
 *     }
 *
 * With `leader_changes`, `leader.changed` arrives too. It is not in the log, so a change may be
 * missed while the client reconnects. A gateway does not report it.
 *
 * Ends an earlier watch, whose connection it uses. Fails as conclave_query does, and with:
 *
 *   NOT_FOUND     the cluster has not stored the events of `from`, because state machine version 4
 *                 was not in force yet. The message names the first index with stored events.
 *   BAD_REQUEST   `from` is after the end of the log, such as after a restore from a backup
 *   WRONG_CLUSTER only another cluster answers than the one that this client met first. After
 *                 a restore, the message has the lost period and the new id: open a new client. */
[[nodiscard]] enum conclave_code conclave_follow(struct conclave_client *client,
                                                 const struct conclave_place *from,
                                                 bool leader_changes);

/* Waits up to `timeout_ms` for the next event. If the connection is lost, this call and later ones
 * try to continue, each for at least a second. After an error the place stays the same.
 *
 *   UNKNOWN_OUTCOME   no event came
 *   UNREACHABLE, NO_LEADER, BUSY, ...   (exit status 5) no node could continue yet; call again
 *   NOT_FOUND         missed events are not stored, see conclave_follow
 *   any other         as conclave_follow */
[[nodiscard]] enum conclave_code conclave_follow_next(struct conclave_client *client,
                                                      uint64_t timeout_ms,
                                                      struct conclave_event *event);

/* Returns the place after the last event that conclave_follow_next returned. A program that stores
 * it continues there with conclave_follow. */
struct conclave_place conclave_follow_place(const struct conclave_client *client);

#ifdef __cplusplus
}
#endif

#endif
