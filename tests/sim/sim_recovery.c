/* See sim_recovery.h. Open links and confirmed keys are among their member's `access` keys. They
 * count as ended there, because they let nobody in. */
#include "sim/sim_recovery.h"

#include <stdio.h>
#include <stdlib.h>

#include "sim/sim_constitution.h"
#include "sim/sim_joining.h"
#include "sim/sim_keys.h"
#include "sim/sim_policy.h"
#include "sim/sim_unpack.h"
#include "sim/sim_write.h"

#define RECOVERY_FROM   5u /* the first state machine version with these commands */
#define CHAIR           0u
#define CONFIRMED_A_DAY 10u
#define LINKS_OF_A_RUN  3u
#define ASKS_OF_A_RUN   32u
#define ADMITTED_MAX    10u /* strangers, under a constitution */

static struct slice bytes_of(const msgpack_object *body, const char *field)
{
    return unpack_bytes(unpack_get(body, field));
}

static struct sim_access *reserve(struct sim_member *member, struct slice bytes,
                                  enum sim_purpose purpose)
{
    ASSERT(member->access_count < SIM_ACCESS_KEYS && bytes.size == AUTH_PUBLIC_KEY_BYTES);
    struct sim_access *key = &member->access[member->access_count++];
    *key = (struct sim_access){.purpose = purpose, .ended = true};
    memcpy(key->bytes, bytes.data, bytes.size);
    return key;
}

/* --- Recoveries --- */

static const char *confirm(struct sim *sim, struct sim_member *member, struct slice bytes)
{
    const struct sim_access *key = sim_joining_find(member, bytes);
    if (member == &sim->model->members[CHAIR] || member->revoked || member->historic) {
        return "bad_value";
    }
    if (key != NULL ? key->purpose != SIM_CONFIRMED : sim_keys_is_used(sim->model, bytes)) {
        return "duplicate_key";
    }
    if (member->recovery != SIM_NO_RECOVERY) {
        return "bad_value";
    }
    if (sim->model->confirmed == CONFIRMED_A_DAY) {
        return "limit_reached";
    }
    if (key == NULL) {
        (void)reserve(member, bytes, SIM_CONFIRMED);
    }
    member->recovery = SIM_RECOVERY_WAITS;
    sim->model->confirmed++;
    sim_count(sim, SIM_recovery_confirmed);
    return "ok";
}

static const char *withdraw(struct sim *sim, struct sim_member *member)
{
    if (member->revoked || member->recovery != SIM_RECOVERY_WAITS) {
        return "bad_value";
    }
    member->recovery = SIM_NO_RECOVERY;
    sim_count(sim, SIM_recovery_withdrawn);
    return "ok";
}

static const char *stop(struct sim *sim, struct sim_member *member, struct slice by)
{
    const struct sim_key *device = sim_keys_find(member, by);
    const struct sim_access *spare = sim_joining_find(member, by);
    if (member->revoked || member->recovery != SIM_RECOVERY_WAITS) {
        return "bad_value";
    }
    ASSERT(device != NULL || spare != NULL); /* sim_keys_check has found it */
    bool may = device != NULL ? device->in_force || device->was_taken
                              : spare->was_taken ||
                                    (!spare->ended &&
                                     (spare->purpose == SIM_PASSKEY || spare->purpose == SIM_CODE));
    sim_count(sim, may ? SIM_recovery_stopped : SIM_recovery_stop_refused);
    member->recovery = may ? SIM_RECOVERY_STOPPED : member->recovery;
    return may ? "ok" : "key_revoked";
}

/* --- Open links --- */

static void add_link(struct sim_member *officer, const msgpack_object *body)
{
    struct sim_access *link = reserve(officer, bytes_of(body, "key"), SIM_OPEN_LINK);
    link->until_ms = unpack_u64(unpack_get(body, "until"), 0);
    link->asks_left = unpack_u64(unpack_get(body, "most"), 0);
}

static const char *open_link(struct sim *sim, const msgpack_object *body)
{
    struct sim_model *model = sim->model;
    if (unpack_u64(unpack_get(body, "until"), 0) <= model->time_ms) {
        return "bad_value";
    }
    if (sim_keys_is_used(model, bytes_of(body, "key"))) {
        return "duplicate_key";
    }
    add_link(&model->members[CHAIR], body);
    return "ok";
}

static const char *close_link(struct sim *sim, struct slice bytes)
{
    struct sim_access *link = sim_joining_find(&sim->model->members[CHAIR], bytes);
    if (link->is_closed) {
        return "key_revoked";
    }
    link->is_closed = true;
    return "ok";
}

/* The n-th stranger has the number n in their id. */
static unsigned stranger_of(const msgpack_object *body)
{
    char id[SIM_NAME];
    sim_model_name(id, unpack_get(body, "id"));
    return (unsigned)strtoul(id + strlen("m-"), NULL, 10);
}

static const char *ask(struct sim *sim, const msgpack_object *body)
{
    struct sim_model *model = sim->model;
    struct sim_access *link = sim_joining_find(&model->members[CHAIR], bytes_of(body, "by"));
    if (link->is_closed || link->asks_left == 0 || model->time_ms > link->until_ms) {
        sim_count(sim, SIM_open_link_ended);
        return "key_revoked";
    }
    if (stranger_of(body) < model->strangers) {
        return "duplicate_id";
    }
    model->strangers_waiting |= 1u << model->strangers++;
    link->asks_left--;
    sim_count(sim, SIM_stranger_asked);
    return "ok";
}

/* The chair refuses all strangers, because no client could act for them. */
static const char *answer(struct sim *sim, const msgpack_object *body)
{
    const uint32_t stranger = 1u << stranger_of(body);
    const bool waits = (sim->model->strangers_waiting & stranger) != 0;
    sim->model->strangers_waiting &= ~stranger;
    return waits ? "ok" : "unknown_member";
}

/* --- Under a constitution --- */

/* Records what an accepted command about open links has changed. Always returns NULL, which leaves
 * the result to sim_constitution_decide. */
static const char *follow_command(struct sim *sim, unsigned author, const msgpack_object *kind,
                                  const msgpack_object *body)
{
    if (strcmp(sim_constitution_code(sim), "ok") != 0) {
        return NULL;
    }
    if (unpack_is(kind, "link.open")) {
        add_link(&sim->model->members[author], body);
    } else if (unpack_is(kind, "member.ask")) {
        sim->model->strangers++;
        sim_count(sim, SIM_stranger_asked);
    } else if (unpack_is(kind, "member.answer")) {
        SOMETIMES(sim, !unpack_is(unpack_get(body, "status"), "refused"), stranger_admitted);
    }
    return NULL;
}

/* Ends the member's keys of all purposes, but keeps the older ones if `keeps_older`. */
static void end_keys(struct sim_member *member, bool keeps_older)
{
    for (unsigned i = 0; i < member->key_count; i++) {
        member->keys[i].in_force &= keeps_older && member->keys[i].is_older;
    }
    for (unsigned i = 0; i < member->access_count; i++) {
        struct sim_access *key = &member->access[i];
        key->ended |= !keeps_older || i >= member->older_access;
    }
    member->join_waits = false;
    member->guarded_until_ms = 0;
}

static void grant(struct sim *sim, struct sim_member *member, struct slice bytes)
{
    if (member->key_count == 0) {
        end_keys(member, false); /* the invitation */
    }
    for (unsigned i = 0; i < member->key_count; i++) {
        member->keys[i].is_older = member->keys[i].in_force;
    }
    for (unsigned i = 0; i < member->access_count; i++) {
        struct sim_access *key = &member->access[i];
        key->is_older = !key->ended && (key->purpose == SIM_PASSKEY || key->purpose == SIM_CODE);
    }
    member->older_access = member->access_count;
    member->guarded_until_ms = sim->model->time_ms + 30 * DAY_MS;
    sim_keys_append(member, bytes);
    sim_count(sim, SIM_recovery_granted);
}

/* A vote may give the member a key again that has ended. */
static void replace_keys(struct sim *sim, struct sim_member *member, struct slice bytes)
{
    struct sim_key *known = sim_keys_find(member, bytes);
    end_keys(member, false);
    if (known != NULL) {
        known->in_force = true;
    } else {
        sim_keys_append(member, bytes);
    }
    sim_count(sim, SIM_keys_replaced_by_vote);
}

void sim_recovery_follow(struct sim *sim, const msgpack_object *event)
{
    const msgpack_object *change = unpack_get(event, "change");
    const struct slice key = bytes_of(event, "key");
    const uint64_t until_ms = unpack_u64(unpack_get(event, "until"), 0);
    struct sim_member *member =
        &sim->model->members[sim_model_member(sim->model, unpack_get(event, "member"))];
    bool is_open = until_ms != 0 && !unpack_is(change, "granted");
    member->recovery = unpack_is(change, "stopped") ? SIM_RECOVERY_STOPPED
                       : is_open                    ? SIM_RECOVERY_WAITS
                                                    : SIM_NO_RECOVERY;
    SOMETIMES(sim, unpack_is(change, "confirmed"), recovery_confirmed);
    SOMETIMES(sim, unpack_is(change, "withdrawn"), recovery_withdrawn);
    SOMETIMES(sim, unpack_is(change, "stopped"), recovery_stopped);
    if (unpack_is(change, "confirmed") && sim_joining_find(member, key) == NULL) {
        (void)reserve(member, key, SIM_CONFIRMED);
    } else if (unpack_is(change, "waiting")) {
        sim_constitution_plan_leap(sim, until_ms, UINT64_MAX);
    } else if (unpack_is(change, "granted")) {
        grant(sim, member, key);
    } else if (unpack_is(change, "replaced")) {
        replace_keys(sim, member, key);
    } else if (unpack_is(change, "stopped") && sim_keys_guarded(sim, member)) {
        end_keys(member, true);
        sim_count(sim, SIM_recovery_undone);
    }
}

void sim_recovery_follow_departure(struct sim *sim, const msgpack_object *event)
{
    const msgpack_object *change = unpack_get(event, "change");
    SOMETIMES(sim, unpack_is(change, "departed"), member_departed);
    if (unpack_is(change, "waiting")) {
        sim_constitution_plan_leap(sim, unpack_u64(unpack_get(event, "until"), 0),
                                   UINT64_C(47) * 3600 * 1000);
    }
}

/* --- Deciding --- */

const char *sim_recovery_decide(struct sim *sim, unsigned author, const msgpack_object *kind,
                                const msgpack_object *body)
{
    struct sim_model *model = sim->model;
    if (sim_is_bound(sim)) {
        return follow_command(sim, author, kind, body);
    }
    if (unpack_is(kind, "member.recover") || unpack_is(kind, "recovery.withdraw")) {
        struct sim_member *member =
            &model->members[sim_model_member(model, unpack_get(body, "id"))];
        return unpack_is(kind, "member.recover") ? confirm(sim, member, bytes_of(body, "key"))
                                                 : withdraw(sim, member);
    }
    if (unpack_is(kind, "member.stop")) {
        return stop(sim, &model->members[author], bytes_of(body, "by"));
    }
    return unpack_is(kind, "link.open")       ? open_link(sim, body)
           : unpack_is(kind, "link.close")    ? close_link(sim, bytes_of(body, "key"))
           : unpack_is(kind, "member.ask")    ? ask(sim, body)
           : unpack_is(kind, "member.answer") ? answer(sim, body)
                                              : NULL;
}

/* --- Commands --- */

/* Prefers keys that have ended, because the first valid stop ends the recovery. */
static const char *write_stop(struct sim *sim, struct buffer *body, const struct sim_member *member)
{
    uint64_t place = sim_draw(sim, member->key_count + member->access_count);
    if (place < member->key_count && member->keys[place].in_force) {
        place = sim_draw(sim, member->key_count + member->access_count);
    }
    buffer_clear(body);
    codec_write_map(body, 1);
    pair_key(body, "by",
             place < member->key_count ? member->keys[place].bytes
                                       : member->access[place - member->key_count].bytes);
    return "member.stop";
}

/* Returns the place of the latest key that an officer has confirmed for the member, or else the
 * place for a new one. */
static unsigned place_to_confirm(const struct sim_member *member)
{
    unsigned place = member->access_count;
    for (unsigned i = 0; member->recovery == SIM_RECOVERY_WAITS && i < member->access_count; i++) {
        place = member->access[i].purpose == SIM_CONFIRMED ? i : place;
    }
    return place;
}

/* Returns any member. Officers under a constitution must agree, so they mostly choose a member
 * whose recovery has begun. */
static const struct sim_member *choose_member(struct sim *sim)
{
    const struct sim_model *model = sim->model;
    for (unsigned i = 0; sim_is_bound(sim) && i < model->member_count; i++) {
        if (model->members[i].recovery == SIM_RECOVERY_WAITS && sim_draw(sim, 2) == 0) {
            return &model->members[i];
        }
    }
    return &model->members[sim_draw(sim, model->member_count)];
}

static const char *write_confirmation(struct sim *sim, struct buffer *body)
{
    const struct sim_member *member = choose_member(sim);
    const bool waits_alone = !sim_is_bound(sim) && member->recovery == SIM_RECOVERY_WAITS;
    const bool withdraws = member->access_count == SIM_ACCESS_KEYS ||
                           sim_draw(sim, waits_alone ? 2 : 12) == 0;
    const struct auth_key key = sim_joining_key(
        member->id, sim_draw(sim, 8) == 0 ? member->access_count : place_to_confirm(member));
    buffer_clear(body);
    codec_write_map(body, withdraws ? 1 : 3);
    pair(body, "id", member->id);
    if (!withdraws) {
        sim_keys_pair_new(sim, body, member->id, &key, NULL);
    }
    return withdraws ? "recovery.withdraw" : "member.recover";
}

static const char *write_opening(struct sim *sim, struct buffer *body,
                                 const struct sim_member *officer)
{
    const struct auth_key key = sim_joining_key(officer->id, officer->access_count);
    buffer_clear(body);
    codec_write_map(body, 3);
    pair_key(body, "key", key.public_key);
    pair_number(body, "most", 1 + sim_draw(sim, 3));
    pair_number(body, "until", sim->model->time_ms + (sim_draw(sim, 3) == 0 ? 1500 : DAY_MS));
    return "link.open";
}

static void pair_stranger(struct buffer *body, char id[SIM_NAME], unsigned number)
{
    (void)snprintf(id, SIM_NAME, "m-%012u", number);
    pair(body, "id", id);
}

/* Answers one of the latest two strangers, or the one who has not asked yet. */
static const char *write_answer(struct sim *sim, struct buffer *body)
{
    static const char *const answers[] = {"refused", "applicant", "applicant", "active"};
    const unsigned strangers = sim->model->strangers;
    char id[SIM_NAME];
    buffer_clear(body);
    codec_write_map(body, 2);
    pair_stranger(body, id, strangers - (unsigned)sim_draw(sim, strangers < 2 ? strangers + 1 : 3));
    pair(body, "status", answers[sim_is_bound(sim) ? sim_draw(sim, 4) : 0]);
    return "member.answer";
}

static const char *write_request(struct sim *sim, struct buffer *body,
                                 const struct sim_access *link)
{
    char id[SIM_NAME];
    ASSERT(sim->model->strangers < ASKS_OF_A_RUN);
    buffer_clear(body);
    codec_write_map(body, 5);
    pair_stranger(body, id, sim->model->strangers);
    const struct auth_key key = sim_keys_make(id, 0);
    pair_key(body, "by", link->bytes);
    pair(body, "name", "A stranger");
    sim_keys_pair_new(sim, body, id, &key, NULL);
    return "member.ask";
}

static const char *write_about_link(struct sim *sim, struct buffer *body,
                                    const struct sim_member *officer)
{
    const unsigned strangers = sim->model->strangers;
    if (sim_is_bound(sim) && strangers > 0 &&
        (strangers >= ADMITTED_MAX || sim_draw(sim, 2) == 0)) {
        return write_answer(sim, body);
    }
    const struct sim_access *link = NULL;
    unsigned links = 0;
    for (unsigned i = 0; i < officer->access_count; i++) {
        if (officer->access[i].purpose == SIM_OPEN_LINK && sim_draw(sim, ++links) == 0) {
            link = &officer->access[i];
        }
    }
    const uint64_t choice = sim_draw(sim, 8);
    if (link == NULL || (choice == 0 && links < LINKS_OF_A_RUN)) {
        return officer->access_count < SIM_ACCESS_KEYS ? write_opening(sim, body, officer) : NULL;
    }
    if (choice != 1) {
        return choice == 2 ? write_answer(sim, body) : write_request(sim, body, link);
    }
    buffer_clear(body);
    codec_write_map(body, 1);
    pair_key(body, "key", link->bytes);
    return "link.close";
}

/* Chooses among two members, so that officers agree. */
static const char *write_departure(struct sim *sim, struct buffer *body, unsigned author)
{
    const bool leaves = author != CHAIR && sim_draw(sim, 30) == 0;
    buffer_clear(body);
    codec_write_map(body, leaves ? 1 : 2);
    pair(body, "reason", "Moved away");
    if (leaves) {
        return "member.leave";
    }
    pair(body, "id", sim->model->members[1 + sim_draw(sim, 2)].id);
    return sim_draw(sim, 20) == 0 ? "departure.object" : "departure.record";
}

const char *sim_recovery_command_of_officer(struct sim *sim, struct buffer *body, unsigned number)
{
    switch (sim->options.seed % 3) {
    case 0:
        return write_confirmation(sim, body);
    case 1:
        return write_about_link(sim, body, &sim->model->members[number]);
    default:
        return sim->options.seed % 9 == 2 ? write_departure(sim, body, number) : NULL;
    }
}

const char *sim_recovery_command(struct sim *sim, struct buffer *body, unsigned number)
{
    const struct sim_member *member = &sim->model->members[number];
    if (sim->model->rules < RECOVERY_FROM || sim->options.seed % 3 != 0 ||
        sim->constitution->is_played != sim_is_bound(sim)) {
        return NULL;
    }
    if (sim_keys_guarded(sim, member) && sim_draw(sim, 3) == 0) {
        return sim_draw(sim, 3) == 0 ? write_stop(sim, body, member)
                                     : sim_keys_command(sim, body, number);
    }
    if (sim_is_bound(sim)) { /* few stop it at once, so that waits come to their end */
        return sim_draw(sim, member->recovery == SIM_RECOVERY_WAITS ? 40 : 200) == 0
                   ? write_stop(sim, body, member)
                   : NULL;
    }
    if (number != CHAIR) {
        return sim_draw(sim, member->recovery == SIM_RECOVERY_WAITS ? 4 : 200) == 0
                   ? write_stop(sim, body, member)
                   : NULL;
    }
    if (sim_draw(sim, 2) == 0) {
        return NULL;
    }
    return sim->options.seed % 2 == 0 ? write_confirmation(sim, body)
                                      : write_about_link(sim, body, member);
}
