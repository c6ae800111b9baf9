/* See people.h. */
#include "generator/people.h"

#include "common/auth/dummy_key.h"
#include "common/codec/writer.h"
#include "generator/queries.h"

void people_found(struct history *history, const struct auth_key *key)
{
    history->people.keys[history->people.key_count++] = *key;
    auth_key_from_seed(&history->people.stranger, (const uint8_t[32]){[31] = 1});
    people_use_keys(&history->people, 1);
    people_refresh(history, slice_of_text("chair"));
}

const struct auth_key *people_new_key(struct history *history, uint32_t number)
{
    struct people *people = &history->people;
    uint32_t place = people->used_key_count + number;
    place = place < PEOPLE_KEYS ? place : PEOPLE_KEYS - 1;
    while (people->key_count <= place) {
        uint8_t seed[32] = {0};
        memcpy(seed, &people->key_count, sizeof people->key_count);
        auth_key_from_seed(&people->keys[people->key_count++], seed);
    }
    return &people->keys[place];
}

void people_use_keys(struct people *people, uint32_t count)
{
    people->used_key_count += count;
}

static bool is_key(const struct auth_key *key, const uint8_t *public_key)
{
    return memcmp(key->public_key, public_key, AUTH_PUBLIC_KEY_BYTES) == 0;
}

static const struct auth_key *find_key(const struct people *people, const uint8_t *public_key)
{
    for (uint32_t i = 0; i < people->key_count; i++) {
        if (is_key(&people->keys[i], public_key)) {
            return &people->keys[i];
        }
    }
    if (people->has_filler && is_key(&people->filler, public_key)) {
        return &people->filler;
    }
    return is_key(&people->stranger, public_key) ? &people->stranger : NULL;
}

void people_note_announced(struct people *people, const uint8_t *public_key)
{
    if (find_key(people, public_key) != NULL) {
        return;
    }
    ASSERT(!people->has_filler); /* edges_text fills an empty key in only one way */
    people->has_filler = true;
    memcpy(people->filler.public_key, public_key, AUTH_PUBLIC_KEY_BYTES);
    /* A secret key ends with its public key, and sim/sim_sign.c signs with that half alone. */
    memcpy(people->filler.secret_key + AUTH_SECRET_KEY_BYTES - AUTH_PUBLIC_KEY_BYTES, public_key,
           AUTH_PUBLIC_KEY_BYTES);
}

static const struct auth_key *secret_of(const struct history *history, const uint8_t *public_key)
{
    const struct auth_key *key = find_key(&history->people, public_key);
    if (key == NULL) {
        history_fail(history, "a member has a key that no command gave to anybody");
    }
    return key;
}

uint32_t people_place(const struct people *people, struct slice id)
{
    uint32_t place = 0;
    while (place < people->count && !slice_is_text(id, people->all[place].id)) {
        place++;
    }
    return place;
}

void people_refresh(struct history *history, struct slice id)
{
    struct people *people = &history->people;
    struct kv_transaction *transaction;
    struct machine_author author;
    uint32_t place = people_place(people, id);
    history_expect(history, kv_begin(history->replay.kv, false, &transaction), "reading the state");
    enum conclave_code code = machine_author(transaction, id, &author);
    kv_abort(transaction);
    if (code == CONCLAVE_UNKNOWN_AUTHOR || place == PEOPLE_MAX) {
        return;
    }
    history_expect(history, code, "reading a member");
    struct person *person = &people->all[place];
    people->count += place == people->count;
    ASSERT(value_copy_id(person->id, id));
    person->is_invited = memcmp(author.public_key, auth_dummy_key, AUTH_PUBLIC_KEY_BYTES) == 0;
    person->roles = person->is_invited ? 0 : author.roles;
    person->keys[0] = person->is_invited ? &people->stranger
                                         : secret_of(history, author.public_key);
    person->key_count = 1 + author.more_key_count;
    for (unsigned i = 0; i < author.more_key_count; i++) {
        person->keys[1 + i] = secret_of(history, author.more_keys[i]);
    }
    person->ended_key = author.old_key_count == 0 ? NULL : secret_of(history, author.old_keys[0]);
    names_note(&history->names, "member", id, place);
}

const struct person *people_pick(const struct people *people, role_set roles,
                                 struct sim_random *random)
{
    uint64_t first = sim_random_below(random, people->count);
    for (uint32_t i = 0; i < people->count; i++) {
        const struct person *person = &people->all[(first + i) % people->count];
        if ((person->roles & roles) != 0) {
            return person;
        }
    }
    return &people->all[first];
}

void people_refresh_all(struct history *history)
{
    static_assert(PEOPLE_MAX <= LIMIT_PAGE_ITEMS, "one page is enough");
    struct buffer params;
    struct query_answer answer;
    buffer_init(&params, LIMIT_QUERY_BYTES);
    codec_write_map(&params, 1);
    codec_write_text(&params, "limit");
    codec_write_u64(&params, PEOPLE_MAX);
    const msgpack_object *items =
        value_get(queries_ask(history, "member.list", buffer_slice(&params), &answer), "items");
    for (uint32_t i = 0; i < value_count(items); i++) {
        people_refresh(history, value_bytes(value_get(value_item(items, i), "id")));
    }
    queries_close(&answer);
    buffer_close(&params);
}

static bool holds_nodes(struct history *history, const struct person *person)
{
    struct query_answer answer;
    bool holds = false;
    const msgpack_object *powers =
        value_get(queries_get(history, "member.get", person->id, &answer), "powers");
    for (uint32_t i = 0; i < value_count(powers); i++) {
        holds |= value_is(value_item(powers, i), "nodes");
    }
    queries_close(&answer);
    return holds;
}

const struct person *people_restorer(struct history *history)
{
    const struct people *people = &history->people;
    if (!history->times.has_constitution) {
        return people_pick(people, ROLES_CHAIRS, &history->random);
    }
    for (uint32_t i = 0; i < people->count; i++) {
        if (!people->all[i].is_invited && holds_nodes(history, &people->all[i])) {
            return &people->all[i];
        }
    }
    const struct person *person = people_pick(people, ROLES_MEMBERS, &history->random);
    return (person->roles & ROLES_MEMBERS) != 0 ? person : NULL;
}
