/* Measures clocks and computes the cluster's time. See the header. */
#include "node/consensus/propose/clocks.h"

#include "common/base/logger.h"
#include "common/base/mutant.h"
#include "node/consensus/core.h"
#include "node/consensus/membership/membership.h"
#include "node/consensus/propose/upgrade.h"

#define ASK_PERIOD_MS 1000u
#define ASK_AGAIN_MS  100u   /* interval between requests to a node that has not answered yet */
#define KEEP_MS       60000u /* a clock is forgotten this long after its node's last answer */
#define FRESH_MS      3000u
#define DRIFT_PART    1000u /* two clocks drift apart by at most one part in this many */

/* A clock that is this far behind log time belongs to a machine that has lost its date. */
#define LOST_DATE_MS 10000u

/* Answers with a longer round trip are ignored, because the measurement could be off by half of
 * it. */
#define ROUND_TRIP_MAX_US (2000u * LIMIT_CLOCK_OFFSET_MS)

#define AWAIT_MS 1000u
/* How long a leader's clock must be off before it transfers leadership. A shorter difference may
 * just mean that somebody is setting the clocks. */
#define YIELD_AFTER_MS    2000u
#define YIELD_WAIT_MAX_MS 60000u

/* --- Estimates --- */

/* Returns the node's index in `known`, or LIMIT_NODES if it has none. */
static unsigned find(const struct clocks *clocks, uint64_t node_id)
{
    unsigned place = 0;
    while (place < LIMIT_NODES && clocks->known[place].node_id != node_id) {
        place++;
    }
    return place;
}

static struct clock_known *find_or_add(struct clocks *clocks, uint64_t node_id)
{
    unsigned place = find(clocks, node_id);
    if (place < LIMIT_NODES) {
        return &clocks->known[place];
    }
    struct clock_known *known = &clocks->known[0];
    for (unsigned i = 1; i < LIMIT_NODES && known->node_id != 0; i++) {
        struct clock_known *other = &clocks->known[i];
        known = other->node_id == 0 || other->answered_ms < known->answered_ms ? other : known;
    }
    *known = (struct clock_known){.node_id = node_id};
    return known;
}

void clocks_expect(struct clocks *clocks, uint64_t node_id)
{
    ASSERT(clocks != NULL && node_id != 0);
    find_or_add(clocks, node_id)->due_ms = 0;
    clocks->due_ms = 0;
}

static uint64_t distance(int64_t a, int64_t b)
{
    return (uint64_t)(a > b ? a - b : b - a);
}

bool clocks_note_answer(struct clocks *clocks, uint64_t node_id, uint64_t asked_us,
                        uint64_t time_ms, uint64_t now_us)
{
    ASSERT(clocks != NULL && node_id != 0);
    unsigned place = find(clocks, node_id);
    if (place == LIMIT_NODES || asked_us > now_us || now_us - asked_us > ROUND_TRIP_MAX_US ||
        time_ms > CLOCKS_TIME_MAX_MS) {
        return false;
    }
    struct clock_known *known = &clocks->known[place];
    uint64_t now_ms = now_us / 1000;
    uint64_t half_us = (now_us - asked_us) / 2;
    uint64_t error_ms = half_us / 1000 + 1;
    int64_t wall_ms = (int64_t)time_ms - (int64_t)((now_us - half_us) / 1000);
    uint64_t aged_ms = known->error_ms + (now_ms - known->measured_ms) / DRIFT_PART;
    /* Keep the most exact measurement, unless the clock has been set since. */
    if (known->answered_ms == 0 || error_ms <= aged_ms ||
        distance(wall_ms, known->wall_ms) > error_ms + aged_ms) {
        known->measured_ms = now_ms;
        known->error_ms = error_ms;
        known->wall_ms = wall_ms;
    }
    known->answered_ms = now_ms;
    known->stale = false;
    return true;
}

static bool is_known(const struct clock_known *known, uint64_t now_ms)
{
    return known->answered_ms != 0 && now_ms - known->answered_ms < KEEP_MS;
}

static uint64_t at(int64_t wall_ms, uint64_t now_ms)
{
    int64_t time_ms = wall_ms + (int64_t)now_ms;
    return time_ms > 0 ? (uint64_t)time_ms : 0;
}

bool clocks_find(const struct clocks *clocks, uint64_t node_id, uint64_t now_ms, uint64_t *wall_ms)
{
    ASSERT(clocks != NULL && wall_ms != NULL);
    unsigned place = find(clocks, node_id);
    if (node_id == 0 || place == LIMIT_NODES || !is_known(&clocks->known[place], now_ms)) {
        return false;
    }
    *wall_ms = at(clocks->known[place].wall_ms, now_ms);
    return true;
}

struct clocks_view clocks_look(const struct clocks *clocks, uint64_t now_ms, uint64_t own_ms,
                               uint64_t log_time_ms)
{
    struct clocks_view view = {.time_ms = own_ms, .own_ms = own_ms};
    unsigned count = clocks->other_count + clocks->votes;
    if (2 * count <= clocks->voters) {
        return view;
    }
    /* The other clocks are sorted: insert this node's clock. */
    uint64_t times[LIMIT_NODES + 1];
    unsigned filled = 0;
    bool placed = !clocks->votes;
    for (unsigned i = 0; i < clocks->other_count; i++) {
        uint64_t time_ms = at(clocks->others[i], now_ms);
        if (!placed && own_ms < time_ms) {
            times[filled++] = own_ms;
            placed = true;
        }
        times[filled++] = time_ms;
    }
    if (!placed) {
        times[filled++] = own_ms;
    }
    ASSERT(filled == count);
    unsigned middle = (count - 1) / 2;
    if (count % 2 == 0 && times[middle] + LOST_DATE_MS < log_time_ms) {
        middle++;
    }
    view.known = true;
    view.time_ms = times[middle];
    return view;
}

/* --- Clocks of a replica --- */

/* Returns true if the node has answered since this node last became leader. */
static bool has_answered(const struct replica *replica, uint64_t node_id)
{
    unsigned place = find(&replica->clocks, node_id);
    return place < LIMIT_NODES && is_known(&replica->clocks.known[place], replica->now_ms) &&
           !replica->clocks.known[place].stale;
}

/* Returns true if a majority of the voters, including this node, has answered since this node last
 * became leader. */
static bool majority_answered(const struct replica *replica)
{
    const struct raft_configuration *configuration = &replica->raft.configuration;
    unsigned voters = 0;
    unsigned answered = 0;
    for (unsigned i = 0; i < configuration->n; i++) {
        const struct raft_server *server = &configuration->servers[i];
        if (server->role == RAFT_VOTER) {
            voters++;
            answered += server->id == replica->config.node_id || has_answered(replica, server->id);
        }
    }
    return 2 * answered > voters;
}

/* Sorts the known clocks of the other voters. */
static void sort_others(struct replica *replica)
{
    struct clocks *clocks = &replica->clocks;
    const struct raft_configuration *configuration = &replica->raft.configuration;
    clocks->other_count = 0;
    clocks->voters = 0;
    clocks->votes = false;
    for (unsigned i = 0; i < configuration->n && i < LIMIT_NODES; i++) {
        const struct raft_server *server = &configuration->servers[i];
        bool self = server->id == replica->config.node_id;
        if (server->role != RAFT_VOTER) {
            continue;
        }
        clocks->voters++;
        clocks->votes = clocks->votes || self;
        unsigned known = self ? LIMIT_NODES : find(clocks, server->id);
        if (known == LIMIT_NODES || !is_known(&clocks->known[known], replica->now_ms)) {
            continue;
        }
        int64_t wall_ms = clocks->known[known].wall_ms;
        unsigned place = clocks->other_count++;
        for (; place > 0 && clocks->others[place - 1] > wall_ms; place--) {
            clocks->others[place] = clocks->others[place - 1];
        }
        clocks->others[place] = wall_ms;
    }
}

struct clocks_view clocks_view(const struct replica *replica)
{
    const struct clock *clock = replica->config.clock;
    return clocks_look(&replica->clocks, clock_monotonic_ms(clock), clock_wall_ms(clock),
                       replica->times.time_ms);
}

uint64_t clocks_now(const struct replica *replica)
{
    const struct clocks_view view = clocks_view(replica);
    if (!MUTANT(leader_trusts_own_clock) && view.own_ms > view.time_ms + LIMIT_CLOCK_OFFSET_MS) {
        return view.time_ms + LIMIT_CLOCK_OFFSET_MS;
    }
    return view.own_ms + LIMIT_CLOCK_OFFSET_MS < view.time_ms ? view.time_ms - LIMIT_CLOCK_OFFSET_MS
                                                              : view.own_ms;
}

static bool answers(const struct replica *replica, uint64_t node_id)
{
    return node_id != replica->config.node_id && upgrade_runs(replica, node_id) != 0;
}

void clocks_reset(struct replica *replica)
{
    struct clocks *clocks = &replica->clocks;
    for (unsigned i = 0; i < LIMIT_NODES; i++) {
        clocks->known[i].stale = true;
        clocks->known[i].due_ms = 0;
    }
    clocks->due_ms = 0;
    clocks->led_ms = replica->now_ms;
}

bool clocks_awaited(const struct replica *replica)
{
    if (replica->now_ms - replica->clocks.led_ms >= AWAIT_MS || majority_answered(replica)) {
        return false;
    }
    const struct raft_configuration *configuration = &replica->raft.configuration;
    for (unsigned i = 0; i < configuration->n; i++) {
        const struct raft_server *server = &configuration->servers[i];
        if (server->role == RAFT_VOTER && answers(replica, server->id) &&
            contact_within(replica, server->id, replica->config.election_ms) &&
            !has_answered(replica, server->id)) {
            return true;
        }
    }
    return false;
}

static bool is_off(uint64_t clock_ms, uint64_t time_ms)
{
    return distance((int64_t)clock_ms, (int64_t)time_ms) > LIMIT_CLOCK_OFFSET_MS;
}

/* Returns true if the node has answered recently. An older answer may be wrong by now. */
static bool is_fresh(const struct replica *replica, uint64_t node_id)
{
    unsigned place = find(&replica->clocks, node_id);
    if (place == LIMIT_NODES) {
        return false;
    }
    uint64_t answered_ms = replica->clocks.known[place].answered_ms;
    return answered_ms != 0 && replica->now_ms - answered_ms < FRESH_MS;
}

/* Returns the next reachable voter after `last_id` whose clock is right, and which has all
 * committed entries as far as this node knows (only the leader does). */
static uint64_t find_transfer_target(const struct replica *replica, uint64_t time_ms,
                                     uint64_t last_id)
{
    uint64_t transfer_target_id = last_id;
    for (unsigned i = 0; i < replica->raft.configuration.n; i++) {
        uint64_t wall_ms;
        raft_index match_index;
        transfer_target_id = membership_transfer_target(replica, transfer_target_id);
        if (transfer_target_id == 0 ||
            (is_fresh(replica, transfer_target_id) &&
             clocks_find(&replica->clocks, transfer_target_id, replica->now_ms, &wall_ms) &&
             !is_off(wall_ms, time_ms) &&
             (raft_match_index(&replica->raft, transfer_target_id, &match_index) != 0 ||
              match_index >= replica->commit_index))) {
            return transfer_target_id;
        }
    }
    return 0;
}

bool clocks_should_yield(const struct replica *replica)
{
    const struct clocks_view view = clocks_view(replica);
    return view.known && is_off(view.own_ms, view.time_ms) &&
           find_transfer_target(replica, view.time_ms, 0) != 0;
}

void clocks_asked(struct replica *replica, uint64_t node_id, uint64_t ask)
{
    const struct message_clock answer = {.ask = ask,
                                         .time_ms = clock_wall_ms(replica->config.clock)};
    message_write_clock(&replica->message, MESSAGE_CLOCK_ANSWER, &answer);
    replica_send(replica, node_id);
}

void clocks_answered(struct replica *replica, uint64_t node_id, uint64_t asked_us, uint64_t time_ms)
{
    bool asked_since = asked_us / 1000 >= replica->clocks.led_ms; /* see clocks_reset */
    if (!asked_since || !clocks_note_answer(&replica->clocks, node_id, asked_us, time_ms,
                                            clock_monotonic_us(replica->config.clock))) {
        return;
    }
    sort_others(replica);
    /* When all clocks jump together, this one seems off until the next answers. Several such jumps
     * must not add up to a transfer, because the next leader would take them for an outage. */
    const struct clocks_view view = clocks_view(replica);
    if (!is_off(view.own_ms, view.time_ms)) {
        replica->clocks.off_ms = 0;
    }
}

static void ask_others(struct replica *replica)
{
    struct clocks *clocks = &replica->clocks;
    const struct raft_configuration *configuration = &replica->raft.configuration;
    clocks->due_ms = replica->now_ms + ASK_PERIOD_MS;
    for (unsigned i = 0; i < configuration->n; i++) {
        uint64_t node_id = configuration->servers[i].id;
        if (!answers(replica, node_id)) {
            continue;
        }
        struct clock_known *known = find_or_add(clocks, node_id);
        if (replica->now_ms >= known->due_ms) {
            const struct message_clock ask = {.ask = clock_monotonic_us(replica->config.clock)};
            known->due_ms = replica->now_ms + (known->answered_ms == 0 || known->stale
                                                   ? ASK_AGAIN_MS
                                                   : ASK_PERIOD_MS);
            message_write_clock(&replica->message, MESSAGE_CLOCK_ASK, &ask);
            replica_send(replica, node_id);
        }
        clocks->due_ms = known->due_ms < clocks->due_ms ? known->due_ms : clocks->due_ms;
    }
}

/* Logs once that this node's clock is off, and once that it is right again. */
static void log_offset(struct replica *replica, const struct clocks_view *view, bool off)
{
    struct clocks *clocks = &replica->clocks;
    if (off == clocks->off_logged) {
        return;
    }
    clocks->off_logged = off;
    int64_t offset_ms = (int64_t)view->own_ms - (int64_t)view->time_ms;
    if (off) {
        LOG_WARN("this node's clock is off: leaving leadership to other nodes; set the clock, and "
                 "check that NTP runs",
                 FIELD_I64("offset_ms", offset_ms), FIELD_U64("bound_ms", LIMIT_CLOCK_OFFSET_MS));
    } else {
        LOG_INFO("this node's clock is right again", FIELD_I64("offset_ms", offset_ms));
    }
}

static void yield(struct replica *replica, uint64_t time_ms)
{
    struct clocks *clocks = &replica->clocks;
    if (!replica_can_propose(replica) || !replica_leads_ready(replica) ||
        replica->now_ms < clocks->yield_ms) {
        return;
    }
    uint64_t transfer_target_id =
        find_transfer_target(replica, time_ms, clocks->transfer_target_id);
    if (transfer_target_id == 0) {
        return;
    }
    /* The core accepts no commands during a transfer, so each attempt waits longer than the
     * last. */
    clocks->yield_wait_ms = clocks->yield_wait_ms == 0                  ? ASK_PERIOD_MS
                            : clocks->yield_wait_ms < YIELD_WAIT_MAX_MS ? 2 * clocks->yield_wait_ms
                                                                        : clocks->yield_wait_ms;
    clocks->yield_ms = replica->now_ms + replica->config.election_ms + clocks->yield_wait_ms;
    clocks->transfer_target_id = transfer_target_id;
    LOG_INFO("transferring leadership to a node whose clock is right",
             FIELD_U64("to", transfer_target_id));
    membership_transfer(replica, transfer_target_id);
}

void clocks_run(struct replica *replica)
{
    struct clocks *clocks = &replica->clocks;
    if (replica->now_ms < clocks->due_ms) {
        return;
    }
    ask_others(replica);
    sort_others(replica);
    const struct clocks_view view = clocks_view(replica);
    /* A clock that was off counts as right only when its offset is well below the bound, so that
     * small changes do not switch it back and forth. */
    uint64_t bound_ms = clocks->off_logged ? LIMIT_CLOCK_OFFSET_MS / 2 : LIMIT_CLOCK_OFFSET_MS;
    bool off = view.known && distance((int64_t)view.own_ms, (int64_t)view.time_ms) > bound_ms;
    if (!off) {
        clocks->off_ms = 0;
        clocks->yield_wait_ms = 0;
        log_offset(replica, &view, false);
        return;
    }
    clocks->off_ms = clocks->off_ms == 0 ? replica->now_ms : clocks->off_ms;
    if (replica->now_ms - clocks->off_ms >= YIELD_AFTER_MS) {
        log_offset(replica, &view, true);
        yield(replica, view.time_ms);
    }
}

uint64_t clocks_deadline_ms(const struct replica *replica)
{
    /* A node without peers has nobody to ask, so it needs no timer. */
    return replica->raft.configuration.n > 1 ? replica->clocks.due_ms : UINT64_MAX;
}
