/* See sim_joining.h. */
#include "sim/sim_joining.h"

#include <stdio.h>

#include "sim/sim_constitution.h"
#include "sim/sim_keys.h"
#include "sim/sim_op.h"
#include "sim/sim_policy.h"
#include "sim/sim_unpack.h"
#include "sim/sim_write.h"

#define JOINING_FROM 5u /* the first state machine version with invitations and spare keys */

struct auth_key sim_joining_key(const char *id, unsigned number)
{
    return sim_keys_make(id, SIM_FIRST_ACCESS_KEY + number);
}

bool sim_joining_names_signer(struct slice kind)
{
    return slice_is_text(kind, "member.join") || slice_is_text(kind, "member.sign-in") ||
           slice_is_text(kind, "member.dispute") || slice_is_text(kind, "member.stop") ||
           slice_is_text(kind, "member.ask") || slice_is_text(kind, "node.join") ||
           slice_is_text(kind, "node.announce");
}

struct sim_access *sim_joining_find(struct sim_member *member, struct slice bytes)
{
    for (unsigned i = 0; i < member->access_count; i++) {
        if (slice_equal(bytes, slice_of(member->access[i].bytes, AUTH_PUBLIC_KEY_BYTES))) {
            return &member->access[i];
        }
    }
    return NULL;
}

struct auth_key sim_joining_signer(const struct sim *sim, struct slice body)
{
    msgpack_unpacked map;
    struct sim_member *member = sim->model->members;
    msgpack_unpacked_init(&map);
    ASSERT(msgpack_unpack_next(&map, (const char *)body.data, body.size, NULL) ==
           MSGPACK_UNPACK_SUCCESS);
    const struct slice by = unpack_bytes(unpack_get(&map.data, "by"));
    while (sim_joining_find(member, by) == NULL && sim_keys_find(member, by) == NULL) {
        member++;
        ASSERT(member < sim->model->members + sim->model->member_count);
    }
    const struct sim_access *key = sim_joining_find(member, by);
    const struct sim_key *device = sim_keys_find(member, by);
    msgpack_unpacked_destroy(&map);
    return key != NULL ? sim_joining_key(member->id, (unsigned)(key - member->access))
                       : sim_keys_make(member->id, device->number);
}

/* --- The rules --- */

/* Adds a key. It ends the earlier ones of its purpose, unless it is a passkey or they can stop a
 * granted recovery. */
static void append(const struct sim *sim, struct sim_member *member, struct slice bytes,
                   enum sim_purpose purpose, uint64_t until_ms)
{
    for (unsigned i = 0; purpose != SIM_PASSKEY && i < member->access_count; i++) {
        struct sim_access *earlier = &member->access[i];
        bool stays = earlier->is_older && sim_keys_guarded(sim, member);
        earlier->ended = earlier->ended || (earlier->purpose == purpose && !stays);
    }
    ASSERT(member->access_count < SIM_ACCESS_KEYS && bytes.size == AUTH_PUBLIC_KEY_BYTES);
    struct sim_access *key = &member->access[member->access_count++];
    *key = (struct sim_access){.purpose = purpose, .until_ms = until_ms};
    memcpy(key->bytes, bytes.data, bytes.size);
}

static uint64_t until_of(const struct sim *sim, const msgpack_object *body)
{
    return unpack_u64(unpack_get(body, "until"), sim->model->time_ms + 30 * DAY_MS);
}

static const char *judge_invitation(struct sim *sim, const msgpack_object *body)
{
    struct sim_model *model = sim->model;
    const msgpack_object *invitee = unpack_item(unpack_get(body, "people"), 0);
    unsigned number = sim_model_member(model, unpack_get(invitee, "id"));
    if (number != SIM_NOBODY && model->members[number].key_count > 0) {
        sim_count(sim, SIM_invitee_had_joined);
        return "duplicate_id";
    }
    if (number != SIM_NOBODY && !model->members[number].active && !model->members[number].applies) {
        return "not_active";
    }
    if (until_of(sim, body) <= model->time_ms) {
        return "bad_value";
    }
    return sim_keys_is_used(model, unpack_bytes(unpack_get(invitee, "link"))) ? "duplicate_key"
                                                                              : "ok";
}

static const char *invite(struct sim *sim, const msgpack_object *body)
{
    struct sim_model *model = sim->model;
    const msgpack_object *invitee = unpack_item(unpack_get(body, "people"), 0);
    unsigned number = sim_model_member(model, unpack_get(invitee, "id"));
    const char *code = sim_is_bound(sim) ? sim_constitution_code(sim) : judge_invitation(sim, body);
    if (strcmp(code, "ok") != 0) {
        return code;
    }
    sim_count(sim, number == SIM_NOBODY ? SIM_member_invited : SIM_member_invited_again);
    if (number == SIM_NOBODY) {
        bool applies = unpack_is(unpack_get(invitee, "status"), "applicant");
        ASSERT(model->member_count < SIM_MEMBERS);
        number = model->member_count++;
        model->members[number] =
            (struct sim_member){.weight = 1, .active = !applies, .applies = applies};
        sim_model_name(model->members[number].id, unpack_get(invitee, "id"));
    }
    model->members[number].join_waits = false;
    append(sim, &model->members[number], unpack_bytes(unpack_get(invitee, "link")), SIM_INVITATION,
           until_of(sim, body));
    return code;
}

static const char *add_spare(struct sim *sim, struct sim_member *member, const msgpack_object *body)
{
    const msgpack_object *spare = unpack_get(body, "spare");
    struct slice bytes = unpack_bytes(unpack_get(body, "key"));
    if (member->historic) {
        return "not_active";
    }
    if (sim_keys_is_used(sim->model, bytes)) {
        return "duplicate_key";
    }
    if (unpack_is(spare, "link")) {
        append(sim, member, bytes, SIM_SIGN_IN_LINK, sim->model->time_ms + DAY_MS);
    } else {
        append(sim, member, bytes, unpack_is(spare, "code") ? SIM_CODE : SIM_PASSKEY, UINT64_MAX);
    }
    sim_count(sim, SIM_spare_added);
    return "ok";
}

static bool is_link(const struct sim_access *key)
{
    return key->purpose == SIM_INVITATION || key->purpose == SIM_SIGN_IN_LINK;
}

static bool is_valid(const struct sim *sim, const struct sim_access *key)
{
    return !key->ended && sim->model->time_ms <= key->until_ms;
}

static const char *dispute(struct sim *sim, const struct sim_member *member, struct sim_access *key)
{
    if (key->purpose != SIM_INVITATION) {
        return "unauthorised";
    }
    if (member->revoked) {
        return "not_active";
    }
    if (is_valid(sim, key) || key->disputed) {
        return "wrong_stage";
    }
    key->disputed = true;
    sim_count(sim, SIM_invitation_disputed);
    return "ok";
}

static const char *enter(struct sim *sim, struct sim_member *member, struct sim_access *key,
                         struct slice device)
{
    /* The powers of the constitution decide whether a voter may join late. The auditor checks it.
     */
    bool may_be_late = key->purpose == SIM_INVITATION && !key->ended && member->active &&
                       sim_is_bound(sim) && sim->model->rules > JOINING_FROM &&
                       strcmp(sim_constitution_code(sim), "key_revoked") != 0;
    if (!is_valid(sim, key) && !may_be_late) {
        sim_count(sim, key->ended ? SIM_access_key_ended : SIM_link_expired);
        return "key_revoked";
    }
    if (key->purpose == SIM_INVITATION ? !member->active && !member->applies : member->historic) {
        return "not_active";
    }
    if (sim_keys_is_used(sim->model, device)) {
        return "duplicate_key";
    }
    if (key->purpose != SIM_INVITATION || !sim_is_bound(sim)) { /* else see sim_joining_follow */
        sim_keys_append(member, device);
    }
    key->ended = is_link(key);
    sim_count(sim, key->purpose == SIM_INVITATION ? SIM_member_joined : SIM_member_signed_in);
    return "ok";
}

void sim_joining_follow(struct sim *sim, const msgpack_object *event)
{
    struct sim_member *member =
        &sim->model->members[sim_model_member(sim->model, unpack_get(event, "member"))];
    bool waits = unpack_true(unpack_get(event, "waits"));
    SOMETIMES(sim, waits, join_waited);
    SOMETIMES(sim, member->join_waits, join_confirmed);
    member->join_waits = waits;
    if (!waits) {
        sim_keys_append(member, unpack_bytes(unpack_get(event, "key")));
    }
}

const char *sim_joining_decide(struct sim *sim, unsigned author, const msgpack_object *kind,
                               const msgpack_object *body)
{
    struct sim_member *member = &sim->model->members[author];
    if (unpack_is(kind, "member.invite")) {
        return invite(sim, body);
    }
    if (unpack_is(kind, "member.add-key") && unpack_get(body, "spare") != NULL) {
        return add_spare(sim, member, body);
    }
    if (!unpack_is(kind, "member.join") && !unpack_is(kind, "member.sign-in") &&
        !unpack_is(kind, "member.dispute")) {
        return NULL;
    }
    struct sim_access *key = sim_joining_find(member, unpack_bytes(unpack_get(body, "by")));
    ASSERT(key != NULL); /* sim_keys_check has found it */
    if (unpack_is(kind, "member.dispute")) {
        return dispute(sim, member, key);
    }
    return key->purpose <= SIM_CODE && is_link(key) == unpack_is(kind, "member.join")
               ? enter(sim, member, key, unpack_bytes(unpack_get(body, "key")))
               : "unauthorised";
}

/* --- Commands --- */

static const char *write_invitation(struct sim *sim, struct buffer *body, const char *id,
                                    unsigned number)
{
    bool applies = sim_is_bound(sim) && sim_draw(sim, 4) != 0; /* for that, `register` is enough */
    const struct auth_key link = sim_joining_key(id, number);
    bool is_brief = sim_draw(sim, 3) == 0;
    buffer_clear(body);
    codec_write_map(body, 1u + is_brief);
    codec_write_text(body, "people");
    codec_write_array(body, 1);
    codec_write_map(body, 2u + applies);
    pair(body, "id", id);
    if (applies) {
        pair(body, "status", "applicant");
    }
    pair_key(body, "link", link.public_key);
    if (is_brief) {
        pair_number(body, "until", sim->model->time_ms + sim_draw(sim, 1500));
    }
    return "member.invite";
}

static bool can_invite(const struct sim *sim)
{
    return sim->model->rules >= JOINING_FROM;
}

const char *sim_joining_invite(struct sim *sim, struct buffer *body, const char *id)
{
    return can_invite(sim) && sim_draw(sim, 10) == 0 ? write_invitation(sim, body, id, 0) : NULL;
}

const char *sim_joining_command_of_chair(struct sim *sim, struct buffer *body)
{
    const struct sim_model *model = sim->model;
    if (!can_invite(sim)) {
        return NULL;
    }
    const struct sim_member *member = &model->members[model->member_count - 1];
    return sim_draw(sim, member->key_count == 0 ? 4 : 30) == 0 &&
                   member->access_count < SIM_ACCESS_KEYS
               ? write_invitation(sim, body, member->id, member->access_count)
               : NULL;
}

/* Writes the confirmation of a join. Some name the key of another link than the latest. */
static const char *write_confirmation(struct sim *sim, struct buffer *body,
                                      const struct sim_member *member)
{
    unsigned place = sim_draw(sim, 4) == 0 ? (unsigned)sim_draw(sim, member->access_count)
                                           : member->access_count - 1;
    const struct auth_key device = sim_keys_make(member->id, SIM_FIRST_JOIN_KEY + place);
    buffer_clear(body);
    codec_write_map(body, 2);
    pair(body, "id", member->id);
    pair_key(body, "key", device.public_key);
    return "member.confirm";
}

const char *sim_joining_command_of_officer(struct sim *sim, struct buffer *body)
{
    const struct sim_model *model = sim->model;
    const struct sim_member *named = NULL;
    const char *id = sim_op_actor(sim, 1 + SIM_PEOPLE + (unsigned)sim_draw(sim, SIM_LATECOMER))->id;
    for (unsigned i = 0; i < model->member_count; i++) {
        if (model->members[i].join_waits && sim_draw(sim, 2) == 0) {
            return write_confirmation(sim, body, &model->members[i]);
        }
        named = strcmp(model->members[i].id, id) == 0 ? &model->members[i] : named;
    }
    if (named == NULL) {
        return write_invitation(sim, body, id, 0);
    }
    return sim_draw(sim, named->key_count == 0 ? 2 : 10) == 0 &&
                   named->access_count < SIM_ACCESS_KEYS
               ? write_invitation(sim, body, id, named->access_count)
               : NULL;
}

static const char *write_spare(struct sim *sim, struct buffer *body,
                               const struct sim_member *member)
{
    static const char *const purposes[] = {"passkey", "code", "code", "link"};
    const struct auth_key key = sim_joining_key(member->id, member->access_count);
    buffer_clear(body);
    codec_write_map(body, 3);
    sim_keys_pair_new(sim, body, member->id, &key, NULL);
    pair(body, "spare", purposes[sim_draw(sim, 4)]);
    return "member.add-key";
}

/* Writes a command that a link or spare key of `owner` signs for `member`. Prefers the latest key,
 * and the kind of command that fits it. */
static const char *write_use(struct sim *sim, struct buffer *body, const struct sim_member *member,
                             const struct sim_member *owner)
{
    uint64_t place = sim_draw(sim, 2) == 0 ? owner->access_count - 1
                                           : sim_draw(sim, owner->access_count);
    const struct sim_access *key = &owner->access[place];
    bool disputes = sim_draw(sim, key->purpose == SIM_INVITATION ? 4 : 20) == 0 ||
                    !sim_keys_have_room(member);
    buffer_clear(body);
    codec_write_map(body, disputes ? 1 : 3);
    pair_key(body, "by", key->bytes);
    if (disputes) {
        return "member.dispute";
    }
    /* A key whose join has waited in vain is used up, so each link brings its own. */
    const struct auth_key device =
        sim_keys_make(member->id, member->key_count == 0 ? SIM_FIRST_JOIN_KEY + (unsigned)place
                                                         : member->key_count);
    sim_keys_pair_new(sim, body, member->id, &device, NULL);
    return is_link(key) == (sim_draw(sim, 12) != 0) ? "member.join" : "member.sign-in";
}

const char *sim_joining_command(struct sim *sim, struct buffer *body, unsigned number)
{
    const struct sim_model *model = sim->model;
    const struct sim_member *member = &model->members[number];
    if (model->rules < JOINING_FROM || (member->key_count > 0 && sim_draw(sim, 14) != 0)) {
        return NULL;
    }
    const struct sim_member *other = &model->members[sim_draw(sim, model->member_count)];
    if (other->access_count > 0 && sim_draw(sim, 8) == 0) {
        return write_use(sim, body, member, other);
    }
    if (member->key_count == 0 || (member->access_count > 0 && sim_draw(sim, 3) != 0)) {
        return write_use(sim, body, member, member);
    }
    return member->access_count < SIM_ACCESS_KEYS ? write_spare(sim, body, member) : NULL;
}
