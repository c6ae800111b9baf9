/* See campaign.h. */
#include "generator/campaign.h"

#include <inttypes.h>

#include "common/base/numbers.h"
#include "common/codec/object.h"
#include "common/codec/writer.h"
#include "generator/ballots.h"
#include "generator/commands.h"
#include "generator/debates.h"
#include "generator/hidden.h"
#include "generator/queries.h"

#define WAIT_MAX_MS   (LIMIT_SECOND_CALL_MOST_MS + MINUTE_MS) /* within a history */
#define LOOKS         8u   /* at proposals, to find an undecided one */
#define ROUNDS_MAX    400u /* of the last amendment; each runs at least one due timer */
#define DEBATE_ROUNDS 8u   /* enough for a discussion and two votes */
#define ATTEMPTS_MAX  16u

struct campaign {
    struct history *history;
    const char *id;        /* of the proposal */
    unsigned turnout;      /* in percent */
    bool objects;          /* a reviewer objects */
    uint64_t wait_most_ms; /* longer waits are left out */
    struct buffer body, command;
    enum refusal_reason refusal; /* of the last command that was not sent */
};

static void open_campaign(struct campaign *campaign, struct history *history)
{
    *campaign = (struct campaign){.history = history, .turnout = 100, .wait_most_ms = UINT64_MAX};
    buffer_init(&campaign->body, 2 * LIMIT_COMMAND_BYTES);
    buffer_init(&campaign->command, 2 * LIMIT_COMMAND_BYTES);
}

static void close_campaign(struct campaign *campaign)
{
    campaign->history->now_ms = campaign->history->times.time_ms; /* a wait may have no entry */
    buffer_close(&campaign->body);
    buffer_close(&campaign->command);
}

static bool is_active(const struct person *person)
{
    return (person->roles & ROLES_MEMBERS) != 0;
}

static void begin_body(struct campaign *campaign, uint32_t pairs, const char *id)
{
    buffer_clear(&campaign->body);
    codec_write_map(&campaign->body, pairs);
    codec_pair_text(&campaign->body, "id", id);
}

static void begin_pair(struct campaign *campaign, const char *key, const char *text)
{
    buffer_clear(&campaign->body);
    codec_write_map(&campaign->body, 1);
    codec_pair_text(&campaign->body, key, text);
}

/* Sends the body if the present state would accept it. */
static bool send_as(struct campaign *campaign, const struct person *person, const char *kind)
{
    commands_sign(campaign->history, person, kind, buffer_slice(&campaign->body),
                  &campaign->command);
    struct outcome outcome = commands_try(campaign->history, &campaign->command);
    if (outcome.code == CONCLAVE_OK) {
        history_submit(campaign->history, buffer_slice(&campaign->command));
    } else {
        campaign->refusal = outcome.reason;
    }
    return outcome.code == CONCLAVE_OK;
}

/* Sends the body as each active member who may send it, but at most `most` times. */
static bool send_as_members(struct campaign *campaign, const char *kind, uint32_t most)
{
    const struct people *people = &campaign->history->people;
    uint32_t sent = 0;
    for (uint32_t i = 0; i < people->count && sent < most; i++) {
        sent += is_active(&people->all[i]) && send_as(campaign, &people->all[i], kind);
    }
    history_flush(campaign->history);
    return sent > 0;
}

static void wait_until(struct campaign *campaign, uint64_t time_ms)
{
    uint64_t now_ms = campaign->history->now_ms;
    bool is_far = time_ms > now_ms && time_ms - now_ms > campaign->wait_most_ms;
    history_wait(campaign->history, is_far ? now_ms : time_ms);
}

/* --- Steps --- */

static void cast_ballots(struct campaign *campaign, const char *poll_id,
                         const msgpack_object *object)
{
    struct history *history = campaign->history;
    const bool is_hidden = value_get(object, "hidden") != NULL;
    for (uint32_t i = 0; i < history->people.count; i++) {
        const struct person *voter = &history->people.all[i];
        bool is_done = !is_active(voter) || !chance(&history->random, campaign->turnout);
        for (unsigned form = 0; !is_done && form < BALLOTS_FORMS; form++) {
            is_done = (!is_hidden || form == ballots_right_form(history, object, voter)) &&
                      ballots_write_support(history, object, voter, form, &campaign->body) &&
                      (!is_hidden || hidden_encrypt(history, poll_id, voter, &campaign->body)) &&
                      send_as(campaign, voter, "ballot.cast");
        }
    }
}

static void close_if_settled(struct campaign *campaign, const char *poll_id)
{
    struct query_answer answer;
    wait_until(campaign, campaign->history->now_ms + 1);
    const msgpack_object *poll = queries_get(campaign->history, "poll.get", poll_id, &answer);
    const msgpack_object *rule = value_get(value_item(value_get(poll, "questions"), 0), "rule");
    campaign->history->counts->milestones[MILESTONE_CLOSING_CONDITION] +=
        value_is(value_get(poll, "closed_by"), "settled") && value_get(rule, "close_when") != NULL;
    queries_close(&answer);
}

/* Sends a command of the presiding member about the proposal, and sometimes closes the meeting. */
static void preside(struct campaign *campaign, const char *meeting, const char *kind)
{
    struct history *history = campaign->history;
    begin_body(campaign, 2, meeting);
    codec_pair_text(&campaign->body, "proposal", campaign->id);
    if (send_as_members(campaign, kind, 1) && sim_random_below(&history->random, 3) == 0) {
        bool adjourns = sim_random_below(&history->random, 2) == 0;
        begin_body(campaign, adjourns ? 2 : 1, meeting);
        if (adjourns) {
            codec_write_text(&campaign->body, "resume_at");
            codec_write_u64(&campaign->body, history->now_ms + 90 * MINUTE_MS);
        }
        (void)send_as_members(campaign, "meeting.close", 1);
    }
}

/* Waits for a meeting, which some members then attend. */
static void meet(struct campaign *campaign, const msgpack_object *next)
{
    char id[LIMIT_ID_BYTES + 1];
    ASSERT(value_copy_id(id, value_bytes(value_get(next, "id"))));
    wait_until(campaign, value_u64(value_get(next, "at"), 0) + 1);
    begin_body(campaign, 1, id);
    (void)send_as_members(campaign, "meeting.attend", 3);
    preside(campaign, id, "meeting.take-up");
}

/* Does what the present phase of a poll needs. */
static void vote(struct campaign *campaign, const char *poll_id)
{
    struct history *history = campaign->history;
    struct query_answer answer;
    const msgpack_object *poll = queries_get(history, "poll.get", poll_id, &answer);
    const msgpack_object *phase = value_get(value_get(poll, "hidden"), "phase");
    if (phase == NULL || value_is(phase, "open")) {
        cast_ballots(campaign, poll_id, poll);
        close_if_settled(campaign, poll_id);
        wait_until(campaign, value_u64(value_get(poll, "closes_at"), 0) + 1);
    } else {
        uint64_t index = history->index;
        history->counts->milestones[MILESTONE_BOUND_OPENING] += hidden_serve(history, poll_id) &&
                                                                value_is(phase, "opening");
        wait_until(campaign, history->now_ms + 1);
        if (history->index == index) { /* it waits in vain */
            uint64_t closes_ms = value_u64(value_get(poll, "closes_at"), 0);
            wait_until(campaign,
                       value_u64(value_get(value_get(poll, "hidden"), "open_by"), closes_ms) + 1);
        }
    }
    queries_close(&answer);
}

static bool advance(struct campaign *campaign);

/* Does what the step needs. Returns false if the members can do nothing for it. */
static bool work_on(struct campaign *campaign, const msgpack_object *step)
{
    const msgpack_object *kind = value_get(step, "kind");
    uint64_t now_ms = campaign->history->now_ms;
    uint64_t over_ms = value_u64(value_get(step, "due"), 0) + 1;
    const msgpack_object *meeting = value_get(value_get(step, "meeting"), "next");
    char poll_id[LIMIT_ID_BYTES + 1];
    if (value_bytes(value_get(step, "stuck")).size > 0 && !value_is(kind, "review")) {
        begin_body(campaign, 1, campaign->id);
        return send_as_members(campaign, "proposal.repeat", 1);
    }
    char first[LIMIT_ID_BYTES + 1]; /* the amendment whose turn it is */
    if (value_copy_id(first, value_bytes(value_get(step, "waits_for")))) {
        const char *own = campaign->id;
        campaign->id = first;
        bool advanced = advance(campaign);
        campaign->id = own;
        return advanced;
    }
    if (value_u64(value_get(value_get(step, "ready"), "said"), 1) == 0) {
        begin_body(campaign, 2, campaign->id);
        codec_pair_text(&campaign->body, "verdict", "ready");
        if (send_as_members(campaign, "proposal.review", UINT32_MAX)) {
            return true;
        }
    }
    char presided[LIMIT_ID_BYTES + 1];
    if (value_copy_id(presided, value_bytes(value_get(step, "floor"))) &&
        value_bytes(value_get(step, "poll")).size == 0) {
        wait_until(campaign, now_ms + (value_is(kind, "vote") ? 1 : 21 * MINUTE_MS));
        preside(campaign, presided, "meeting.open-vote");
    } else if (value_get(meeting, "id") != NULL) {
        meet(campaign, meeting);
    } else if (value_is(kind, "review")) {
        begin_body(campaign, 3, campaign->id);
        codec_pair_text(&campaign->body, "verdict", campaign->objects ? "object" : "approve");
        codec_pair_text(&campaign->body, "reason", "I have read it.");
        bool waits = !send_as_members(campaign, "proposal.review", UINT32_MAX) ||
                     value_u64(value_get(step, "approvals"), 0) > 0;
        /* A review that needs no approval, or lacks approvals, ends only by a timer. */
        wait_until(campaign, value_u64(value_get(step, "earliest"), now_ms) + 1);
        wait_until(campaign, waits ? over_ms : 0);
    } else if (value_is(kind, "discussion")) { /* it is often over long before it is due */
        uint64_t soon_ms = value_u64(value_get(step, "since"), 0) + MINUTE_MS + 1;
        wait_until(campaign, now_ms < soon_ms ? soon_ms : over_ms);
    } else if (!value_is(kind, "vote")) {
        wait_until(campaign, over_ms);
    } else if (value_true(value_get(step, "waits")) ||
               !value_copy_id(poll_id, value_bytes(value_get(step, "poll")))) {
        wait_until(campaign, now_ms + 1);
    } else {
        vote(campaign, poll_id);
    }
    return true;
}

static bool is_undecided(const msgpack_object *proposal)
{
    const msgpack_object *stage = value_get(proposal, "stage");
    return (value_is(stage, "submitted") || value_is(stage, "voting")) &&
           value_is(value_get(value_get(proposal, "step"), "state"), "active");
}

/* Works on the present step of the proposal. Returns false if there is nothing more to do. */
static bool advance(struct campaign *campaign)
{
    struct query_answer answer;
    const msgpack_object *proposal =
        queries_get(campaign->history, "proposal.get", campaign->id, &answer);
    bool advanced = is_undecided(proposal) && work_on(campaign, value_get(proposal, "step"));
    queries_close(&answer);
    return advanced;
}

/* --- Debates --- */

static const msgpack_object *amending_track(const msgpack_object *file)
{
    const msgpack_object_map *tracks = &value_get(file, "tracks")->via.map;
    for (uint32_t i = 0; i < tracks->size; i++) {
        const msgpack_object *may = value_get(&tracks->ptr[i].val, "may");
        for (uint32_t j = 0; j < value_count(may); j++) {
            if (value_is(value_item(may, j), "rules")) {
                return &tracks->ptr[i].val;
            }
        }
    }
    return NULL;
}

/* Writes an amendment that adopts the file in force again. That keeps the groups for the checks of
 * the final state. */
static void write_amendment(struct campaign *campaign, const char *id)
{
    struct query_answer answer;
    struct buffer *body = &campaign->body;
    const msgpack_object *in_force =
        queries_get(campaign->history, "constitution.get", NULL, &answer);
    const msgpack_object *category =
        value_item(value_get(amending_track(value_get(in_force, "file")), "categories"), 0);
    begin_body(campaign, 4u + (category != NULL), id);
    if (category != NULL) {
        codec_write_text(body, "category");
        codec_write_object(body, category);
    }
    codec_pair_text(body, "title", "An amendment");
    codec_pair_text(body, "body", "");
    codec_write_text(body, "effects");
    codec_write_array(body, 1);
    codec_write_map(body, 1);
    codec_write_text(body, "constitution.apply");
    bool has_base = campaign->history->version >= STATE_VERSION_6;
    codec_write_map(body, 2u + has_base);
    if (has_base) {
        codec_write_text(body, "base");
        codec_write_object(body, value_get(in_force, "version"));
    }
    codec_write_text(body, "file");
    codec_write_object(body, value_get(in_force, "file"));
    codec_write_text(body, "replaces");
    codec_write_object(body, value_get(in_force, "sha256"));
    queries_close(&answer);
}

/* Submits the body in the name of some active member. */
static bool submit_as_anyone(struct campaign *campaign)
{
    struct history *history = campaign->history;
    bool sent = send_as(campaign, people_pick(&history->people, ROLES_MEMBERS, &history->random),
                        "proposal.submit");
    history_flush(history);
    return sent;
}

static void carry_through(struct campaign *campaign, const char *id)
{
    campaign->id = id;
    uint64_t rounds = chance(&campaign->history->random, 80) ? DEBATE_ROUNDS : 1;
    while (rounds > 0 && advance(campaign)) {
        rounds--;
    }
    campaign->id = NULL;
}

/* Offers the proposal to a second owner, who mostly accepts. */
static void share(struct campaign *campaign, const char *id)
{
    struct history *history = campaign->history;
    const struct person *partner = people_pick(&history->people, ROLES_MEMBERS, &history->random);
    begin_body(campaign, 2, id);
    codec_pair_text(&campaign->body, "to", partner->id);
    if (send_as_members(campaign, "proposal.share", 1)) {
        begin_body(campaign, 1, id);
        (void)send_as_members(
            campaign, chance(&history->random, 70) ? "proposal.join" : "proposal.decline", 1);
    }
}

/* Attaches some proposals to a main proposal, and brings it to a decision. */
static void debate(struct campaign *campaign, const char *main_id)
{
    struct history *history = campaign->history;
    if (history->version >= STATE_VERSION_6 && chance(&history->random, 50)) {
        share(campaign, main_id);
    }
    for (uint64_t left = sim_random_below(&history->random, 6); left > 0; left--) {
        struct query_answer answer;
        char id[LIMIT_ID_BYTES + 1];
        const msgpack_object *takes = value_get(
            value_get(queries_get(history, "proposal.get", main_id, &answer), "debate"), "takes");
        if (value_count(takes) == 0) { /* it may wait for a meeting */
            campaign->id = main_id;
            (void)advance(campaign);
        } else {
            (void)snprintf(id, sizeof id, "attached-%" PRIu64, ++history->serial);
            debates_write_attached(history, id, main_id, takes, &campaign->body);
            if (submit_as_anyone(campaign)) {
                carry_through(campaign, id);
            }
        }
        queries_close(&answer);
    }
    carry_through(campaign, main_id);
}

/* Sets `id` to the running election. If there is none, waits for the next election, and returns
 * false. */
static bool find_election(struct campaign *campaign, char id[LIMIT_ID_BYTES + 1])
{
    struct query_answer answer;
    begin_pair(campaign, "group", "elected");
    const msgpack_object *election = value_get(
        queries_ask(campaign->history, "group.get", buffer_slice(&campaign->body), &answer),
        "election");
    const struct slice running = value_bytes(value_get(election, "proposal"));
    const bool found = running.size > 0 && value_copy_id(id, running);
    wait_until(campaign, value_u64(value_get(election, "next"), 0));
    queries_close(&answer);
    return found;
}

/* Lets the members declare one employer, so that caps apply, and then holds the election. */
static void elect(struct campaign *campaign, const char *id)
{
    struct query_answer answer;
    uint64_t *milestones = campaign->history->counts->milestones;
    begin_pair(campaign, "affiliation", "Acme");
    (void)send_as_members(campaign, "member.affiliate", UINT32_MAX);
    debate(campaign, id);
    const msgpack_object *election =
        value_get(queries_get(campaign->history, "proposal.get", id, &answer), "election");
    milestones[MILESTONE_SEATED_WINNER] += value_count(value_get(election, "seated")) > 0;
    milestones[MILESTONE_SKIPPED_WINNER] += value_count(value_get(election, "skipped")) > 0;
    queries_close(&answer);
}

/* Takes part in an election, or debates a new proposal, which may be an amendment. */
static void hold_debate(struct campaign *campaign)
{
    struct history *history = campaign->history;
    char id[LIMIT_ID_BYTES + 1];
    for (unsigned looks = chance(&history->random, 50) ? 2 : 0; looks > 0; looks--) {
        if (find_election(campaign, id)) {
            elect(campaign, id);
            return;
        }
    }
    (void)snprintf(id, sizeof id, "main-%" PRIu64, ++history->serial);
    if (chance(&history->random, 20)) {
        write_amendment(campaign, id);
    } else {
        debates_write_main(history, id, &campaign->body);
    }
    if (submit_as_anyone(campaign)) {
        debate(campaign, id);
    }
}

/* Brings a new item through the next meeting. */
static void hold_meeting(struct campaign *campaign)
{
    char id[LIMIT_ID_BYTES + 1];
    (void)snprintf(id, sizeof id, "item-%" PRIu64, ++campaign->history->serial);
    begin_body(campaign, 4, id);
    codec_pair_text(&campaign->body, "title", id);
    codec_pair_text(&campaign->body, "body", id);
    codec_pair_text(&campaign->body, "category", "item");
    if (send_as_members(campaign, "proposal.submit", 1)) {
        carry_through(campaign, id);
    }
}

void campaign_play(struct history *history)
{
    static const unsigned turnouts[] = {100, 100, 100, 100, 100, 100, 60, 0};
    struct campaign campaign;
    open_campaign(&campaign, history);
    campaign.turnout =
        turnouts[sim_random_below(&history->random, sizeof turnouts / sizeof turnouts[0])];
    campaign.objects = chance(&history->random, 10);
    campaign.wait_most_ms = chance(&history->random, 70) ? WAIT_MAX_MS : 0;
    if (debates_are_held(history) && chance(&history->random, 15)) {
        hold_debate(&campaign);
    }
    if (debates_are_held(history) && history->version >= STATE_VERSION_6 &&
        campaign.wait_most_ms != 0 && chance(&history->random, 25)) {
        hold_meeting(&campaign);
    }
    for (unsigned i = 0; i < LOOKS; i++) {
        const struct name *name = names_pick(&history->names, "proposal", &history->random);
        campaign.id = name == NULL ? NULL : name->id;
        if (name == NULL || advance(&campaign)) {
            break;
        }
    }
    close_campaign(&campaign);
}

/* --- The last amendment --- */

static void resign_from(struct campaign *campaign, const msgpack_object *group)
{
    const struct people *people = &campaign->history->people;
    struct buffer *body = &campaign->body;
    for (uint32_t i = 0; i < people->count; i++) {
        buffer_clear(body);
        codec_write_map(body, 2);
        codec_write_text(body, "group");
        codec_write_object(body, group);
        codec_write_text(body, "members");
        codec_write_array(body, 1);
        codec_write_text(body, people->all[i].id);
        (void)send_as(campaign, &people->all[i], "group.remove");
    }
    history_flush(campaign->history);
}

/* Empties the groups that may submit amendments. Random commands seldom get that far. */
static void let_authors_resign(struct campaign *campaign)
{
    struct query_answer answer;
    const msgpack_object *in_force =
        queries_get(campaign->history, "constitution.get", NULL, &answer);
    const msgpack_object *from = value_get(amending_track(value_get(in_force, "file")), "from");
    for (uint32_t i = 0; i < value_count(from); i++) {
        resign_from(campaign, value_item(from, i));
    }
    queries_close(&answer);
}

/* Withdraws what can be withdrawn, because each member may have only a few undecided proposals. */
static void make_room(struct campaign *campaign)
{
    const struct names_topic *known = names_of(&campaign->history->names, "proposal");
    for (uint32_t i = 0; known != NULL && i < known->count; i++) {
        begin_body(campaign, 1, known->all[i].id);
        (void)send_as_members(campaign, "proposal.withdraw", 1);
    }
}

/* Lets time pass until the next deadline, but at least for `least_ms`. Returns false if there is no
 * deadline. */
static bool wait_for_next(struct history *history, uint64_t least_ms)
{
    struct kv_transaction *transaction;
    uint64_t due_ms;
    history_expect(history, kv_begin(history->replay.kv, false, &transaction), "reading the state");
    enum conclave_code code = machine_next_due(transaction, &due_ms);
    kv_abort(transaction);
    if (code != CONCLAVE_NOT_FOUND) {
        history_expect(history, code, "reading the next deadline");
        uint64_t soonest_ms = history->now_ms + least_ms;
        history_wait(history, due_ms > soonest_ms ? due_ms : soonest_ms);
    }
    return code == CONCLAVE_OK;
}

/* Submits the amendment. This can take several rounds, because an earlier proposal that is in the
 * way cannot be withdrawn until its vote has ended. The waits grow, or frequent reminders would use
 * up the rounds. */
static bool submit(struct campaign *campaign)
{
    for (unsigned round = 0; round < ROUNDS_MAX; round++) {
        write_amendment(campaign, campaign->id);
        if (send_as_members(campaign, "proposal.submit", 1)) {
            return true;
        }
        uint64_t index = campaign->history->index;
        enum refusal_reason refusal = campaign->refusal;
        make_room(campaign);
        campaign->refusal = refusal;
        if (index == campaign->history->index &&
            !wait_for_next(campaign->history, 10 * MINUTE_MS * round)) {
            break;
        }
    }
    return false;
}

static bool is_accepted(struct campaign *campaign)
{
    struct query_answer answer;
    const msgpack_object *proposal =
        queries_get(campaign->history, "proposal.get", campaign->id, &answer);
    bool accepted = value_is(value_get(proposal, "stage"), "accepted");
    if (!accepted && campaign->history->options.verbose) {
        history_show(campaign->id, buffer_slice(&answer.bytes));
    }
    queries_close(&answer);
    return accepted;
}

/* Calls the vote again if members who have not joined may have kept it from passing. */
static bool call_again(struct campaign *campaign)
{
    const struct people *people = &campaign->history->people;
    bool has_invitees = false;
    for (uint32_t i = 0; i < people->count; i++) {
        has_invitees = has_invitees || people->all[i].is_invited;
    }
    begin_body(campaign, 1, campaign->id);
    return has_invitees && send_as_members(campaign, "proposal.repeat", 1);
}

void campaign_amend(struct history *history)
{
    struct campaign campaign;
    char id[LIMIT_ID_BYTES + 1];
    open_campaign(&campaign, history);
    campaign.id = id;
    if (chance(&history->random, 70)) {
        let_authors_resign(&campaign);
    }
    for (unsigned attempt = 1;
         is_active(people_pick(&history->people, ROLES_MEMBERS, &history->random)); attempt++) {
        uint64_t rule_changes = history->rule_changes;
        (void)snprintf(id, sizeof id, "last-%u", attempt);
        bool goes_on = submit(&campaign);
        for (unsigned round = 0; goes_on && round < ROUNDS_MAX; round++) {
            goes_on = advance(&campaign) || call_again(&campaign);
        }
        if (is_accepted(&campaign)) {
            history->counts->milestones[MILESTONE_FINAL_AMENDMENT]++;
            break;
        }
        /* The only excuse is another proposal that was enacted in the meantime. */
        if (history->rule_changes == rule_changes || attempt == ATTEMPTS_MAX) {
            history_fail(history,
                         "the active members together cannot enact an amendment (last refusal: %s)",
                         refusal_name(campaign.refusal));
        }
    }
    close_campaign(&campaign);
}
