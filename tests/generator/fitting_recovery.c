/* See fitting_recovery.h. */
#include "generator/fitting_recovery.h"

#include <inttypes.h>

#include "common/auth/statement.h"
#include "generator/fitting.h"
#include "generator/queries.h"

/* An item of recovery.list, departure.list, link.list or ask.list. */
struct item {
    char id[LIMIT_ID_BYTES + 1];
    const struct auth_key *key;
    const struct person *person; /* the member under recovery, or the link's officer, or NULL */
    uint32_t officer;            /* the place of the first who has confirmed, or people->count */
};

/* Picks one of the first items of a list. Returns false if there is none with a known key. */
static bool pick(struct draft *draft, const char *method, struct item *item)
{
    const struct people *people = &draft->history->people;
    struct query_answer answer;
    const msgpack_object *items =
        value_get(queries_get(draft->history, method, NULL, &answer), "items");
    uint64_t number = sim_random_next(&draft->random);
    uint32_t count = same(method, "link.list") && value_count(items) > 3 ? 3 : value_count(items);
    const msgpack_object *map = count == 0 ? NULL : value_item(items, (uint32_t)(number % count));
    const struct slice key = value_bytes(value_get(map, "key"));
    const uint32_t place =
        people_place(people, value_bytes(value_get(map, same(method, "link.list") ? "by" : "id")));
    *item = (struct item){.person = place < people->count ? &people->all[place] : NULL};
    item->officer = people_place(
        people, value_bytes(value_get(value_item(value_get(map, "confirmations"), 0), "by")));
    for (uint32_t i = 0; i < people->key_count; i++) {
        if (slice_equal(key, slice_of(people->keys[i].public_key, AUTH_PUBLIC_KEY_BYTES))) {
            item->key = &people->keys[i];
        }
    }
    bool found = (item->key != NULL || same(method, "departure.list")) &&
                 value_copy_id(item->id, value_bytes(value_get(map, "id")));
    queries_close(&answer);
    return found;
}

static bool append_key(struct buffer *text, const struct auth_key *key)
{
    buffer_append(text, key->public_key, AUTH_PUBLIC_KEY_BYTES);
    return true;
}

/* Chooses whom the command is about. For a recovery that has begun, also chooses its key. */
static void choose_id(struct draft *draft)
{
    const char *kind = draft->owner;
    const bool answers = same(kind, "member.answer");
    struct item item;
    draft->new_key = NULL;
    if (same(kind, "member.ask")) {
        (void)snprintf(draft->named, sizeof draft->named, "m-%012" PRIu64,
                       chance(&draft->random, 95) ? draft->history->serial % 1000000u : 0);
    } else if (chance(&draft->random, answers || same(kind, "recovery.withdraw") ? 90 : 60) &&
               pick(draft, answers ? "ask.list" : "recovery.list", &item)) {
        memcpy(draft->named, item.id, sizeof draft->named);
        draft->new_key = chance(&draft->random, 85) ? item.key : NULL;
        if (same(kind, "recovery.withdraw") && item.officer < draft->history->people.count) {
            draft->author = &draft->history->people.all[item.officer];
            draft->signer = draft->author->keys[0];
        }
    } else {
        memcpy(draft->named, people_pick(&draft->history->people, ROLES_ALL, &draft->random)->id,
               sizeof draft->named);
    }
}

static bool append_proof(const struct draft *draft, struct buffer *bytes)
{
    uint8_t proof[AUTH_SIGNATURE_BYTES];
    const struct auth_key *key = draft->new_key == NULL ? draft->signer : draft->new_key;
    statement_new_key(bytes, draft->history->cluster_id, slice_of_text(draft->named),
                      key->public_key);
    auth_sign(key, buffer_slice(bytes), proof);
    buffer_clear(bytes);
    buffer_append(bytes, proof, sizeof proof);
    return true;
}

static bool append_signer(struct draft *draft, struct buffer *text)
{
    const bool asks = same(draft->owner, "member.ask");
    struct item item;
    if (chance(&draft->random, asks ? 5 : 20) ||
        !pick(draft, asks ? "link.list" : "recovery.list", &item) || item.person == NULL) {
        return false; /* a link or a spare key */
    }
    const struct person *person = item.person;
    draft->author = person;
    draft->signer = asks || chance(&draft->random, 10) ? item.key
                    : person->ended_key != NULL && chance(&draft->random, 40)
                        ? person->ended_key
                        : person->keys[sim_random_below(&draft->random, person->key_count)];
    return append_key(text, draft->signer);
}

bool recovery_slice(struct draft *draft, const struct schema_field *field, struct buffer *text)
{
    const char *kind = draft->owner;
    const bool gives_key = same(kind, "member.recover") || same(kind, "member.replace-keys") ||
                           same(kind, "member.ask");
    struct item item;
    if (draft->place.in_file) {
        return false;
    }
    if (same(field->name, "by") && (same(kind, "member.ask") || same(kind, "member.stop"))) {
        return append_signer(draft, text);
    }
    if (same(field->name, "id") &&
        (gives_key || same(kind, "member.answer") || same(kind, "recovery.withdraw"))) {
        choose_id(draft);
        fitting_append(text, "%s", draft->named);
        return true;
    }
    if (same(field->name, "id") &&
        (same(kind, "departure.record") || same(kind, "departure.object"))) {
        bool is_begun = chance(&draft->random, 70) && pick(draft, "departure.list", &item);
        fitting_append(
            text, "%s",
            is_begun ? item.id
                     : people_pick(&draft->history->people, ROLES_MEMBERS, &draft->random)->id);
        return true;
    }
    if (same(field->name, "key") && same(kind, "link.close")) {
        return pick(draft, "link.list", &item) && append_key(text, item.key);
    }
    if (same(field->name, "key") && gives_key) {
        return draft->new_key != NULL && append_key(text, draft->new_key);
    }
    return same(field->name, "proof") && gives_key && append_proof(draft, text);
}
