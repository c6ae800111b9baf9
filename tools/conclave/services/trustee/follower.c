/* See follower.h. */
#include "services/trustee/follower.h"

#include <inttypes.h>
#include <poll.h>

#include "client/library/identity.h"
#include "common/base/buffer.h"
#include "common/base/clock.h"
#include "common/base/logger.h"
#include "common/base/numbers.h"
#include "common/base/state_version.h"
#include "proof/audit/value.h"

#define URGENT_MS    20u   /* between looks while a hidden poll waits */
#define LAZY_MS      1000u /* between looks while other events wait */
#define IDLE_MS      3000u /* between checks that the node still follows a leader */
#define ASK_MS       2000u /* with IDLE_MS well below the 10 s of a stage in making a key */
#define HURRY_MS     500u
#define LAG_MAX_MS   4000u /* how long a node may owe what is awaited */
#define TURN_MS      5000u /* how long one node may feed a replay; doubles */
#define RETRY_MIN_MS 50u   /* after each round of failed nodes; doubles */
#define RETRY_MAX_MS 2000u
#define RESTART_MAX_MS                                                                         \
    600000u                   /* a replay from the start is expensive, so its pause grows more \
                               */
#define ALARM_MS       15000u /* without any node, until that is reported as an error */
#define ALARM_AGAIN_MS 600000u
#define SAVE_MS        10000u /* between syncs of the cache, unless SAVE_LEAVES are new */
#define SAVE_LEAVES    2000u
#define EVENTS_MAX     4096u /* events that are read after the time is up */

void follower_open(struct follower *follower, const struct home *home)
{
    ASSERT(follower != NULL && home != NULL && home->endpoint_count > 0);
    *follower = (struct follower){.home = home};
    trust_open(&follower->trust, home);
    buffer_init(&follower->fork, 3u * NOTE_BYTES_MAX);
}

static void disconnect(struct follower *follower)
{
    struct conclave_client *client = follower->client;
    follower->client = NULL;
    conclave_close(client);
}

static void drop_replay(struct follower *follower)
{
    follower->has_dropped_replay = true;
    enum conclave_code failure = replay_cache_failure(&follower->replay);
    follower->has_cache_failed = failure != CONCLAVE_OK && failure != CONCLAVE_CORRUPT;
    if (follower->replay.audit != NULL) {
        replay_close(&follower->replay);
    }
}

/* Saves the replay, if it is the verified log. */
static void save_replay(struct follower *follower)
{
    if (follower->replay.leaves != follower->trust.verified.leaves || follower->fork.size > 0) {
        return;
    }
    follower->save_ms = monotonic_now_ms() + SAVE_MS;
    enum conclave_code code = replay_save(&follower->replay);
    if (code != CONCLAVE_OK) {
        LOG_WARN("the replay cannot be saved", FIELD_TEXT("code", conclave_code_name(code)));
        drop_replay(follower);
    }
}

void follower_close(struct follower *follower)
{
    save_replay(follower);
    disconnect(follower);
    drop_replay(follower);
    trust_close(&follower->trust);
    buffer_close(&follower->fork);
}

void follower_stop(struct follower *follower)
{
    struct conclave_client *client = follower->client;
    follower->stopped = 1;
    if (client != NULL) {
        conclave_interrupt(client); /* only writes to a descriptor */
    }
}

/* --- Failures --- */

void follower_fail(struct follower *follower, enum conclave_code code, const char *why)
{
    if (follower->failures == 0) {
        follower->alarm_ms = monotonic_now_ms() + ALARM_MS;
    } else if (monotonic_now_ms() >= follower->alarm_ms) {
        /* A restored cluster may have other addresses or another CA, and then cannot say so. */
        LOG_ERROR("no node can be followed; if the cluster was restored, stop this trustee and run "
                  "`conclave trustee point`");
        follower->alarm_ms = monotonic_now_ms() + ALARM_AGAIN_MS;
    }
    bool ends_round = ++follower->failures % follower->trust.endpoint_count == 0;
    if (code != follower->reported[follower->endpoint] && !follower->stopped) {
        LOG_WARN("a node cannot be followed; trying the next",
                 FIELD_TEXT("node", follower->trust.endpoints[follower->endpoint]),
                 FIELD_TEXT("code", conclave_code_name(code)), FIELD_TEXT("why", why));
        follower->reported[follower->endpoint] = code;
    }
    uint64_t rounds = min_u64(follower->failures / follower->trust.endpoint_count, 16);
    follower->look_ms = monotonic_now_ms() +
                        (ends_round ? min_u64(RETRY_MIN_MS << rounds, RETRY_MAX_MS) : 0);
    follower->endpoint = (follower->endpoint + 1) % follower->trust.endpoint_count;
    follower->awaited_index = follower->awaited_leaves = follower->awaited_ms = 0;
    disconnect(follower);
}

static bool fail_request(struct follower *follower, enum conclave_code code)
{
    follower_fail(follower, code, conclave_last_failure(follower->client)->message);
    return false;
}

static bool restart(struct follower *follower, enum conclave_code code, const char *why)
{
    LOG_ERROR("the replay has failed; starting it again",
              FIELD_TEXT("node", follower->trust.endpoints[follower->endpoint]),
              FIELD_TEXT("why", why));
    follower_fail(follower, code, why);
    drop_replay(follower);
    follower->look_ms =
        monotonic_now_ms() +
        min_u64((uint64_t)RETRY_MIN_MS << min_u64(++follower->restarts, 16), RESTART_MAX_MS);
    return false;
}

void follower_forget(struct follower *follower)
{
    follower->restarts = follower->doubts++;
    (void)restart(follower, CONCLAVE_NOT_PROVEN,
                  "the nodes have not confirmed a log that the first node alone may have signed; "
                  "if this goes on, leave that host out of the trustee's endpoints");
    follower->trust.endpoint_count = follower->home->endpoint_count; /* others may be invented */
    follower->endpoint = follower->doubts % follower->trust.endpoint_count;
    follower->trust.verified.leaves = 0;
    follower->is_misled = follower->trust.is_backed = false;
}

enum replay_match follower_compare(struct follower *follower, const struct replay_head *head,
                                   struct slice note, enum trust_weight weight)
{
    ASSERT(follower->replay.covered && weight != TRUST_NOTHING);
    enum replay_match match = replay_compare(&follower->replay, head);
    if (match != REPLAY_DIFFERENT || follower->fork.size > 0) {
        return match;
    }
    if (weight == TRUST_MISLED) {
        follower->is_misled = true;
        disconnect(follower);
        return match;
    }
    struct scope scope = {0};
    buffer_append_text(&follower->fork,
                       "The nodes have signed two logs that contradict each other.\n");
    buffer_append_text(
        &follower->fork,
        scope_format(&scope, "One has the root %s at %" PRIu64 " leaves.\n\n",
                     scope_hex(&scope, slice_of(head->root.bytes, MERKLE_HASH_BYTES)),
                     head->leaves));
    buffer_append(&follower->fork, note.data, note.size);
    buffer_append_text(&follower->fork,
                       "\nThe other one has another root there, and this checkpoint:\n\n");
    buffer_append(&follower->fork, follower->trust.note.data, follower->trust.note.size);
    scope_clear(&scope);
    return match;
}

/* --- Looking --- */

/* Sends a query to the node. The caller closes `answer`, which is valid until the next request. */
static enum conclave_code ask(const struct follower *follower, const char *method,
                              const struct param *params, uint64_t timeout_ms,
                              struct codec_tree *answer)
{
    struct body body;
    struct buffer packed;
    struct conclave_bytes bytes = {.size = 0};
    *answer = (struct codec_tree){.zone = NULL};
    body_init(&body);
    buffer_init(&packed, LIMIT_FRAME_BYTES);
    params_write(params, &body);
    enum conclave_code code = body_finish(&body, &packed);
    if (code == CONCLAVE_OK) {
        code =
            conclave_ask(follower->client, 0, method, packed.data, packed.size, timeout_ms, &bytes);
    }
    buffer_close(&packed);
    body_close(&body);
    return code == CONCLAVE_OK ? codec_parse(answer, slice_of(bytes.data, bytes.size)) : code;
}

void follower_await(struct follower *follower, uint64_t index, uint64_t leaves)
{
    if (index <= follower->replay.index && leaves <= follower->replay.leaves) {
        return;
    }
    follower->awaited_index = index > follower->awaited_index ? index : follower->awaited_index;
    follower->awaited_leaves = leaves > follower->awaited_leaves ? leaves
                                                                 : follower->awaited_leaves;
    follower->awaited_ms = follower->awaited_ms == 0 ? monotonic_now_ms() : follower->awaited_ms;
    if (!follower->urgent && follower->client != NULL) {
        follower->look_ms = 0;
    }
    follower->urgent = true;
}

/* Makes the client prove its identity if it has not, because only then does the node know that this
 * trustee is alive. Where reads are public, no other request needs that. A trustee that is not in
 * service is refused, and follows the log all the same. The cluster raises its state machine
 * version only when its trustees have named that version here. */
static void show_presence(const struct follower *follower)
{
    struct codec_tree answer;
    (void)ask(follower, "host.reports", PARAMS(param_number("rules", STATE_VERSION_MAX)), ASK_MS,
              &answer);
    codec_tree_close(&answer);
}

static bool connect_node(struct follower *follower)
{
    const struct home *home = follower->home;
    struct conclave_client *client;
    struct conclave_failure failure;
    struct codec_tree answer;
    uint64_t index = 0;
    if (home_open_client(home, follower->trust.endpoints[follower->endpoint], &client, &failure) !=
        CONCLAVE_OK) {
        follower_fail(follower, failure.code, failure.message);
        return false;
    }
    follower->client = client;
    if (follower->stopped) { /* the signal came before it could interrupt this client */
        return false;
    }
    enum conclave_code code =
        ask(follower, "hello",
            PARAMS(param_bytes("cluster", slice_of(home->cluster, sizeof home->cluster))), ASK_MS,
            &answer);
    codec_tree_close(&answer);
    if (code == CONCLAVE_WRONG_CLUSTER) {
        follower_fail(follower, code,
                      "the node belongs to another cluster; after a restore, run `conclave trustee "
                      "point`");
        return false;
    }
    if (code != CONCLAVE_OK && client_has_distrust(client)) {
        struct scope scope = {0};
        follower_fail(
            follower, CONCLAVE_UNAUTHORISED,
            scope_format(
                &scope,
                "%s; if the cluster was restored with a new CA, run `conclave trustee point`",
                conclave_last_failure(client)->message));
        scope_clear(&scope);
        return false;
    }
    code = code == CONCLAVE_OK ? conclave_watch(client, &index) : code;
    if (code != CONCLAVE_OK) {
        return fail_request(follower, code);
    }
    show_presence(follower);
    follower_await(follower, index, 0); /* events may have been missed */
    return true;
}

/* Asks for the end of the log through the leader. This fails if the node is cut off from the
 * others, which its silent watch would not show. */
static bool check_node(struct follower *follower)
{
    struct codec_tree page;
    enum conclave_code code =
        ask(follower, "log.read", PARAMS(param_number("from", INT64_MAX)), ASK_MS, &page);
    codec_tree_close(&page);
    if (code != CONCLAVE_OK) {
        return fail_request(follower, code);
    }
    show_presence(follower);
    return true;
}

/* Makes the nodes sign the awaited entry now instead of within a second, by waiting for a receipt.
 * A failure only costs that second: an entry of timers, for example, has no receipt. */
static void hurry(const struct follower *follower)
{
    struct codec_tree receipt;
    (void)ask(follower, "record.receipt",
              PARAMS(param_number("index", follower->awaited_index), param_number("position", 0),
                     param_flag("stale", true)),
              HURRY_MS, &receipt);
    codec_tree_close(&receipt);
}

/* Goes on with the replay at the next node. A long log is no failure, but a node could invent
 * entries without end. The turns grow, so that an honest node can finish within one. */
static bool end_turn(struct follower *follower)
{
    LOG_INFO("the replay takes long; going on at the next node",
             FIELD_U64("index", follower->replay.index));
    follower->turns++;
    follower->endpoint = (follower->endpoint + 1) % follower->trust.endpoint_count;
    disconnect(follower);
    return false;
}

/* Replays the log until the tree has `leaves` leaves. */
static bool read_log(struct follower *follower, uint64_t leaves)
{
    struct replay *replay = &follower->replay;
    bool original = false;
    uint64_t end_ms = monotonic_now_ms() + ((uint64_t)TURN_MS << min_u64(follower->turns, 16));
    while (replay->leaves < leaves) {
        if (monotonic_now_ms() > end_ms) {
            return end_turn(follower);
        }
        struct codec_tree page;
        struct codec_error error = {.text = ""};
        uint64_t from = replay->index + 1;
        enum conclave_code code = ask(follower, original ? "log.original" : "log.read",
                                      PARAMS(param_number("from", from), param_flag("stale", true)),
                                      follower->home->timeout_ms, &page);
        if (code != CONCLAVE_OK) {
            return fail_request(follower, code);
        }
        code = replay_apply(replay, value_get(&page.root, "items"), leaves, &error);
        codec_tree_close(&page);
        if (code == CONCLAVE_UNAUTHORISED && !original) {
            original = true;
        } else if (code != CONCLAVE_OK) {
            return restart(follower, code, error.text);
        } else if (replay->index < from) {
            const char *why = "the node lacks entries that it has signed";
            if (!replay->covered) { /* invented entries may have led it past the end of the log */
                return restart(follower, CONCLAVE_NOT_FOUND, why);
            }
            follower_fail(follower, CONCLAVE_NOT_FOUND, why);
            return false;
        }
    }
    return true;
}

/* Verifies a checkpoint of the replay's size, and that it continues the last verified one. */
static bool cover(struct follower *follower, const struct replay_head *head, struct slice note,
                  enum trust_weight weight)
{
    struct replay *replay = &follower->replay;
    if (head->leaves != replay->leaves || replay_compare(replay, head) != REPLAY_SAME ||
        !replay_is_final(replay, follower->home->cluster, note)) {
        return restart(follower, CONCLAVE_NOT_PROVEN,
                       "no final checkpoint of this cluster covers the node's log");
    }
    /* A log that continues the verified one proves its own signers, also those of a chair. */
    bool continues = replay_compare(replay, &follower->trust.verified) == REPLAY_SAME;
    if (!continues && weight == TRUST_NOTHING) {
        return restart(follower, CONCLAVE_NOT_PROVEN, "its log " ANCHOR_NOT_FOLLOWED);
    }
    if (!continues && weight == TRUST_MISLED) {
        follower->is_misled = true; /* the verified log may be too long to ever be compared */
        disconnect(follower);
        return false;
    }
    replay->covered = true;
    follower->restarts = 0;
    if (continues) {
        trust_advance(&follower->trust, replay, note);
        follower->turns = trust_is_in_doubt(&follower->trust) ? follower->turns : 0;
        return true;
    }
    return follower_compare(follower, &follower->trust.verified, note, weight) != REPLAY_DIFFERENT;
}

/* Returns whether to wait for a checkpoint that reaches a replay which is not covered. */
static bool may_catch_up(struct follower *follower)
{
    if (follower->replay.index > follower->replay.resumed_index) {
        return follower->failures < 2 * follower->trust.endpoint_count;
    }
    /* After a power cut the nodes too are starting, so their failures so far mean nothing. */
    follower->patience_ms = follower->patience_ms == 0 ? monotonic_now_ms() + LAG_MAX_MS
                                                       : follower->patience_ms;
    return monotonic_now_ms() < follower->patience_ms;
}

/* Advances the replay to the checkpoint in an answer to record.checkpoint. */
static bool follow(struct follower *follower, const msgpack_object *answer)
{
    struct replay *replay = &follower->replay;
    struct replay_head head = {.leaves = 0};
    struct slice note = value_bytes(value_get(answer, "note"));
    if (!replay_read_note(note, &head)) {
        return true; /* a new cluster has no checkpoint yet */
    }
    if (replay->covered && slice_equal(note, buffer_slice(&follower->trust.note)) &&
        head.leaves == replay->leaves) {
        return true;
    }
    enum trust_weight weight = trust_weigh(&follower->trust, answer);
    if (weight == TRUST_NOTHING && head.leaves <= follower->trust.verified.leaves) {
        follower_fail(follower, CONCLAVE_NOT_PROVEN, "its checkpoint " ANCHOR_NOT_FOLLOWED);
        return false;
    }
    if (head.leaves <= replay->leaves && replay->covered) {
        return follower_compare(follower, &head, note, weight) != REPLAY_DIFFERENT;
    }
    if (head.leaves < replay->leaves && may_catch_up(follower)) {
        /* The node before this one failed in the middle of a replay, or has sent false entries. */
        follower_fail(follower, CONCLAVE_NOT_FINAL, "the node's checkpoint is behind the replay");
        return false;
    }
    size_t endpoint = follower->endpoint;
    bool has_unproven_entries = !replay->covered && replay->index > 0;
    struct buffer copy; /* the next request overwrites `note` */
    buffer_init(&copy, LIMIT_ANSWER_BYTES);
    buffer_append(&copy, note.data, note.size);
    bool done = read_log(follower, head.leaves) &&
                cover(follower, &head, buffer_slice(&copy), weight);
    buffer_close(&copy);
    if (has_unproven_entries && replay->audit == NULL) {
        follower->endpoint = endpoint; /* the node before this one may have spoiled the replay */
    }
    return done;
}

/* Sets the time of the next look. The node has applied `index`, and has `leaves` leaves. */
static void plan(struct follower *follower, uint64_t index, uint64_t leaves, bool advanced)
{
    const struct replay *replay = &follower->replay;
    /* The awaited entry may have no leaves, and is then never replayed. */
    bool has_index = replay->index >= follower->awaited_index ||
                     (index >= follower->awaited_index && replay->leaves >= leaves);
    if (has_index && replay->leaves >= follower->awaited_leaves) {
        follower->awaited_index = follower->awaited_leaves = 0;
        follower->urgent = false;
    }
    bool behind = follower->urgent || !replay->covered || replay->leaves < leaves ||
                  replay->leaves < follower->trust.verified.leaves;
    if (!behind || advanced || follower->awaited_ms == 0) {
        follower->awaited_ms = behind ? monotonic_now_ms() : 0;
    }
    if (behind && monotonic_now_ms() - follower->awaited_ms > LAG_MAX_MS) {
        follower_fail(follower, CONCLAVE_NOT_FINAL,
                      "the node has no checkpoint of the newest entry");
        return;
    }
    follower->look_ms = monotonic_now_ms() + (follower->urgent ? URGENT_MS
                                              : behind         ? LAZY_MS
                                                               : IDLE_MS);
    if (advanced || !behind) {
        if (follower->failures > 0) {
            LOG_INFO("following the log",
                     FIELD_TEXT("node", follower->trust.endpoints[follower->endpoint]));
        }
        follower->failures = 0;
        follower->reported[follower->endpoint] = CONCLAVE_OK;
    }
}

static bool open_replay(struct follower *follower)
{
    const struct home *home = follower->home;
    struct replay *replay = &follower->replay;
    struct scope scope = {0};
    const char *directory = scope_format(&scope, "%s/replay", home->directory);
    const struct replay_cache_wish cache = {
        .directory = follower->has_cache_failed || scope.failed ? NULL : directory,
        .subject = slice_of(home->cluster, sizeof home->cluster),
        .is_service = true,
        .starts_anew = follower->has_dropped_replay};
    enum conclave_code code = replay_open(replay, home->directory, &cache);
    scope_clear(&scope);
    if (code != CONCLAVE_OK) {
        replay_close(replay);
        return restart(follower, code, "its temporary file cannot be created");
    }
    if (replay->cache_problem != NULL) {
        LOG_WARN("the replay cannot be saved", FIELD_TEXT("why", replay->cache_problem));
    }
    LOG_INFO("replaying the log", FIELD_U64("from", replay->index + 1));
    return true;
}

static void look(struct follower *follower)
{
    const struct replay *replay = &follower->replay;
    if (replay_cache_failure(replay) != CONCLAVE_OK) {
        (void)restart(follower, replay_cache_failure(replay), "its file cannot be read");
        return;
    }
    if (replay->audit == NULL && !open_replay(follower)) {
        return;
    }
    if (follower->client == NULL && !connect_node(follower)) {
        return;
    }
    if (follower->urgent && follower->awaited_index > replay->index) {
        hurry(follower);
    } else if (!follower->urgent && !check_node(follower)) {
        return;
    }
    struct codec_tree answer;
    enum conclave_code code = ask(follower, "record.checkpoint", NULL, ASK_MS, &answer);
    if (code != CONCLAVE_OK) {
        (void)fail_request(follower, code);
        return;
    }
    uint64_t index = value_u64(value_get(&answer.root, "index"), 0);
    uint64_t leaves = value_u64(value_get(&answer.root, "size"), 0);
    uint64_t before = replay->leaves;
    if (follow(follower, &answer.root)) {
        plan(follower, index, leaves, replay->leaves > before);
    }
    codec_tree_close(&answer);
}

bool follower_look(struct follower *follower)
{
    ASSERT(follower != NULL);
    if (monotonic_now_ms() >= follower->look_ms) {
        look(follower);
    }
    uint64_t unsaved = follower->replay.leaves - follower->replay.saved_leaves;
    if (unsaved >= SAVE_LEAVES || (unsaved > 0 && monotonic_now_ms() >= follower->save_ms)) {
        save_replay(follower);
    }
    return follower->client != NULL && follower->replay.covered && follower->fork.size == 0 &&
           follower->replay.leaves >= follower->trust.verified.leaves;
}

/* --- Waiting --- */

static void note_event(struct follower *follower, struct conclave_bytes packed)
{
    struct codec_tree event;
    if (codec_parse(&event, slice_of(packed.data, packed.size)) != CONCLAVE_OK) {
        return;
    }
    const msgpack_object *type = value_get(&event.root, "type");
    if (value_is(type, "trustee.step") || value_is(type, "poll.opening") ||
        value_is(type, "poll.revealed")) {
        follower_await(follower, value_u64(value_get(&event.root, "index"), 0), 0);
    } else {
        follower->look_ms = min_u64(follower->look_ms, monotonic_now_ms() + LAZY_MS);
    }
    codec_tree_close(&event);
}

void follower_wait(struct follower *follower, uint64_t until_ms)
{
    ASSERT(follower != NULL);
    for (unsigned late = 0; late < EVENTS_MAX;) {
        uint64_t at_ms = monotonic_now_ms();
        uint64_t end_ms = min_u64(until_ms, follower->look_ms);
        uint64_t wait_ms = end_ms > at_ms ? end_ms - at_ms : 0;
        struct conclave_bytes event;
        if (follower->client == NULL) {
            (void)poll(NULL, 0, (int)min_u64(wait_ms, RETRY_MAX_MS));
            return;
        }
        enum conclave_code code = conclave_next_event(follower->client, wait_ms, &event);
        if (code == CONCLAVE_UNKNOWN_OUTCOME) {
            return;
        }
        if (code != CONCLAVE_OK) {
            (void)fail_request(follower, code);
            return;
        }
        note_event(follower, event);
        late += wait_ms == 0;
    }
}
