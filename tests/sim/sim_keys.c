/* See sim_keys.h. Each key is derived from its member's id and a number, so secret keys need not be
 * stored. */
#include "sim/sim_keys.h"

#include <stdio.h>

#include "sim/sim_delegation.h"
#include "sim/sim_joining.h"
#include "sim/sim_op.h"
#include "sim/sim_tracks.h"
#include "sim/sim_unpack.h"
#include "sim/sim_write.h"

#define KEYS_FROM     4u /* the first state machine version with several keys */
#define TAKEN_FROM    5u /* from here on, a key that the chair removes still stops recoveries */
#define SECRETS_FROM  6u /* the first with member.subscribe */
#define KEYS_AT_ONCE  16u
#define KEYS_OF_A_RUN 4u              /* members have at most this many keys in force */
#define KEYS_MADE     (SIM_KEYS - 8u) /* leaves room for keys from recoveries and votes */

struct auth_key sim_keys_make(const char *id, unsigned number)
{
    struct actor actor;
    char name[LIMIT_ID_BYTES + 16];
    (void)snprintf(name, sizeof name, number == 0 ? "%s" : "%s/%u", id, number);
    actor_init(&actor, name);
    return actor.key;
}

/* --- The rules --- */

static unsigned count_in_force(const struct sim_member *member)
{
    unsigned count = 0;
    for (unsigned i = 0; i < member->key_count; i++) {
        count += member->keys[i].in_force;
    }
    return count;
}

struct sim_key *sim_keys_find(struct sim_member *member, struct slice bytes)
{
    for (unsigned i = 0; i < member->key_count; i++) {
        if (slice_equal(bytes, slice_of(member->keys[i].bytes, sizeof member->keys[i].bytes))) {
            return &member->keys[i];
        }
    }
    return NULL;
}

static bool has_number(const struct sim_member *member, struct slice bytes, unsigned number)
{
    const struct auth_key key = sim_keys_make(member->id, number);
    return slice_equal(bytes, slice_of(key.public_key, sizeof key.public_key));
}

/* Searches for the number of a new key. Most often it is the key's place. */
static unsigned number_of(const struct sim_member *member, struct slice bytes)
{
    unsigned number = member->key_count;
    for (unsigned next = SIM_KEY_NUMBERS; !has_number(member, bytes, number); number = --next) {
        ASSERT(next > 0);
    }
    return number;
}

void sim_keys_append(struct sim_member *member, struct slice bytes)
{
    ASSERT(member->key_count < SIM_KEYS && bytes.size == sizeof member->keys[0].bytes);
    struct sim_key *key = &member->keys[member->key_count];
    *key = (struct sim_key){.number = number_of(member, bytes), .in_force = true};
    member->key_count++;
    memcpy(key->bytes, bytes.data, bytes.size);
}

void sim_keys_admit(struct sim_member *member, const msgpack_object *body)
{
    sim_keys_append(member, unpack_bytes(unpack_get(body, "key")));
}

void sim_keys_begin(struct sim_member *member)
{
    struct auth_key key = sim_keys_make(member->id, 0);
    sim_keys_append(member, slice_of(key.public_key, sizeof key.public_key));
}

const char *sim_keys_check(struct sim *sim, unsigned author, const msgpack_object *command,
                           const msgpack_object *envelope)
{
    struct sim_member *member = &sim->model->members[author];
    if (sim_joining_names_signer(unpack_bytes(unpack_item(envelope, 5)))) {
        struct slice by = unpack_bytes(unpack_get(unpack_item(envelope, 6), "by"));
        bool is_foreign = sim_joining_find(member, by) == NULL && sim_keys_find(member, by) == NULL;
        SOMETIMES(sim, is_foreign, access_key_foreign);
        return is_foreign ? "bad_signature" : NULL;
    }
    struct slice bytes = unpack_bytes(unpack_item(command, 0));
    struct slice signature = unpack_bytes(unpack_item(command, 1));
    ASSERT(signature.size == AUTH_SIGNATURE_BYTES);
    for (unsigned i = 0; i < member->key_count; i++) {
        if (member->keys[i].in_force && auth_verify(member->keys[i].bytes, bytes, signature.data)) {
            sim->model->signer = i;
            return NULL;
        }
    }
    sim_count(sim, SIM_key_ended);
    return "key_revoked";
}

bool sim_keys_is_used(struct sim_model *model, struct slice bytes)
{
    bool used = false;
    for (unsigned i = 0; i < model->member_count; i++) {
        used = used || sim_keys_find(&model->members[i], bytes) != NULL ||
               sim_joining_find(&model->members[i], bytes) != NULL;
    }
    return used;
}

bool sim_keys_guarded(const struct sim *sim, const struct sim_member *member)
{
    return sim->model->time_ms <= member->guarded_until_ms;
}

static const char *keep_older_key(struct sim *sim)
{
    sim_count(sim, SIM_older_key_kept);
    return "bad_value";
}

static const char *remove_key(struct sim *sim, unsigned author, const msgpack_object *body)
{
    struct sim_model *model = sim->model;
    const msgpack_object *id = unpack_get(body, "id");
    struct sim_member *owner = &model->members[author];
    for (unsigned i = 0; id != NULL && i < model->member_count; i++) {
        owner = unpack_is(id, model->members[i].id) ? &model->members[i] : owner;
    }
    struct sim_key *key = sim_keys_find(owner, unpack_bytes(unpack_get(body, "key")));
    struct sim_access *spare = sim_joining_find(owner, unpack_bytes(unpack_get(body, "key")));
    bool is_taken = owner != &model->members[author] && model->rules >= TAKEN_FROM;
    if (sim_keys_guarded(sim, owner) &&
        ((key != NULL && key->is_older) || (spare != NULL && spare->is_older))) {
        return keep_older_key(sim);
    }
    if (spare != NULL && !spare->ended && spare->purpose != SIM_INVITATION) {
        spare->ended = true;
        spare->was_taken = is_taken && spare->purpose != SIM_SIGN_IN_LINK;
        sim_count(sim, SIM_spare_removed);
        return "ok";
    }
    if (key == NULL || !key->in_force || count_in_force(owner) == 1) {
        return owner->revoked ? "key_revoked" : "bad_value";
    }
    key->in_force = false;
    key->was_taken = is_taken;
    sim_count(sim, SIM_key_removed);
    return "ok";
}

static const char *subscribe(struct sim *sim, const struct sim_member *member)
{
    if (sim->model->rules < SECRETS_FROM) {
        return "unknown_kind";
    }
    if (member->historic) {
        return "not_active";
    }
    sim_count(sim, SIM_subscribed);
    return "ok";
}

const char *sim_keys_decide(struct sim *sim, unsigned author, const msgpack_object *kind,
                            const msgpack_object *body)
{
    struct sim_model *model = sim->model;
    struct sim_member *member = &model->members[author];
    struct slice bytes = unpack_bytes(unpack_get(body, "key"));
    if (unpack_is(kind, "member.subscribe")) {
        return subscribe(sim, member);
    }
    bool rotates = unpack_is(kind, "member.rotate-key");
    if (!rotates && !unpack_is(kind, "member.add-key") && !unpack_is(kind, "member.remove-key")) {
        return NULL;
    }
    if (!rotates && !sim_keys_allowed(sim)) {
        return "unknown_kind";
    }
    if (member->historic) {
        return "not_active";
    }
    if (unpack_is(kind, "member.remove-key")) {
        return remove_key(sim, author, body);
    }
    if (!rotates && count_in_force(member) == KEYS_AT_ONCE) {
        return "limit_reached";
    }
    if (sim_keys_is_used(model, bytes)) {
        return "duplicate_key";
    }
    if (rotates && sim_keys_guarded(sim, member) && member->keys[model->signer].is_older) {
        return keep_older_key(sim);
    }
    sim_keys_append(member, bytes);
    member->keys[model->signer].in_force = !rotates;
    sim_count(sim, rotates ? SIM_key_replaced : SIM_key_added);
    return "ok";
}

const char *sim_keys_revoke(struct sim *sim, unsigned number)
{
    ASSERT(number != SIM_NOBODY);
    struct sim_member *member = &sim->model->members[number];
    if (member->revoked) {
        return "?";
    }
    member->revoked = true;
    member->out = false;
    member->active = member->applies = member->historic = false;
    for (unsigned i = 0; i < member->key_count; i++) {
        member->keys[i].in_force = false;
    }
    for (unsigned i = 0; i < member->access_count; i++) {
        member->access[i].ended = true;
    }
    sim_delegation_end_all(sim->model, number);
    sim_tracks_reviewers_changed(sim);
    sim_count(sim, SIM_member_revoked);
    return "ok";
}

/* --- Commands --- */

bool sim_keys_allowed(const struct sim *sim)
{
    return sim->model->rules >= KEYS_FROM;
}

static struct auth_key secret_of(const struct actor *actor, const struct sim_key *key)
{
    if (key->number == 0) {
        return actor->key; /* saves deriving the most frequent key */
    }
    return sim_keys_make(actor->id, key->number);
}

struct auth_key sim_keys_of(const struct sim *sim, const struct actor *actor)
{
    const struct sim_model *model = sim->model;
    unsigned number = 0;
    while (number < model->member_count && strcmp(model->members[number].id, actor->id) != 0) {
        number++;
    }
    if (number == model->member_count || model->members[number].key_count == 0) {
        return actor->key;
    }
    const struct sim_member *member = &model->members[number];
    unsigned in_force = count_in_force(member);
    if (in_force == 0) {
        ASSERT(member->revoked);
        return secret_of(actor, &member->keys[member->key_count - 1]);
    }
    uint64_t skipped = sim->now_ms % in_force;
    unsigned place = 0;
    while (!member->keys[place].in_force || skipped-- > 0) {
        place++;
    }
    return secret_of(actor, &member->keys[place]);
}

bool sim_keys_have_room(const struct sim_member *member)
{
    return member->key_count < KEYS_MADE && count_in_force(member) < KEYS_OF_A_RUN;
}

void sim_keys_prove(const struct sim *sim, const char *id, const struct auth_key *key,
                    const struct auth_key *old, uint8_t proof[AUTH_SIGNATURE_BYTES])
{
    struct buffer text;
    const char *line = old == NULL ? "conclave member.add-key v1\n"
                                   : "conclave member.rotate-key v1\n";
    buffer_init(&text, 256);
    buffer_append(&text, line, strlen(line));
    buffer_append(&text, sim->cluster_id, sizeof sim->cluster_id);
    if (old != NULL) {
        buffer_append(&text, old->public_key, sizeof old->public_key);
    }
    buffer_append(&text, key->public_key, sizeof key->public_key);
    buffer_append(&text, id, strlen(id));
    ASSERT(text.status == CONCLAVE_OK);
    auth_sign(key, buffer_slice(&text), proof);
    buffer_close(&text);
}

void sim_keys_pair_new(struct sim *sim, struct buffer *body, const char *id,
                       const struct auth_key *key, const struct auth_key *old)
{
    uint8_t proof[AUTH_SIGNATURE_BYTES];
    sim_keys_prove(sim, id, key, old, proof);
    pair_key(body, "key", key->public_key);
    codec_write_text(body, "proof");
    codec_write_bytes(body, slice_of(proof, sizeof proof));
}

static void write_new(struct sim *sim, struct buffer *body, const struct sim_member *member,
                      const struct auth_key *old)
{
    const struct auth_key key = sim_keys_make(member->id, member->key_count);
    buffer_clear(body);
    codec_write_map(body, 2);
    sim_keys_pair_new(sim, body, member->id, &key, old);
}

/* Writes a random key of the member, of any purpose. It may have ended, or be the member's only
 * device key in force. */
static void pair_any_key(struct sim *sim, struct buffer *body, const struct sim_member *member)
{
    uint64_t place = sim_draw(sim, member->key_count + member->access_count);
    pair_key(body, "key",
             place < member->key_count ? member->keys[place].bytes
                                       : member->access[place - member->key_count].bytes);
}

const char *sim_keys_command(struct sim *sim, struct buffer *body, unsigned number)
{
    const struct sim_member *member = &sim->model->members[number];
    if (sim->model->rules >= SECRETS_FROM && sim_draw(sim, 8) == 0) {
        const uint8_t hash[AUTH_SHA256_BYTES] = {(uint8_t)sim_draw(sim, 256)};
        buffer_clear(body);
        codec_write_map(body, 1);
        pair_key(body, "hash", hash);
        return "member.subscribe";
    }
    uint64_t choice = sim_draw(sim, count_in_force(member) > 1 ? 6 : 3);
    bool full = member->key_count >= KEYS_MADE;
    if (choice == 0 && !full) {
        struct actor actor = {.key = sim_keys_make(member->id, 0)};
        memcpy(actor.id, member->id, sizeof member->id);
        struct auth_key old = sim_keys_of(sim, &actor); /* this key also signs the command */
        write_new(sim, body, member, &old);
        return "member.rotate-key";
    }
    if (choice < 3 && sim_keys_have_room(member)) {
        write_new(sim, body, member, NULL);
        return "member.add-key";
    }
    buffer_clear(body);
    codec_write_map(body, 1);
    pair_any_key(sim, body, member);
    return "member.remove-key";
}

const char *sim_keys_command_of_chair(struct sim *sim, struct buffer *body, unsigned number)
{
    const struct sim_member *member = &sim->model->members[number];
    buffer_clear(body);
    codec_write_map(body, 2);
    codec_write_text(body, "id");
    codec_write_text(body, member->id);
    pair_any_key(sim, body, member);
    return "member.remove-key";
}
