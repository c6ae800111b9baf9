/* Compares the auditor's roll of a new poll with that in the replayed state, name by name. See
 * constitution.h. */
#include "proof/audit/core.h"
#include "proof/audit/notes.h"
#include "proof/audit/roll.h"
#include "common/codec/writer.h"

/* A comparison that goes through the pages of poll.roll. */
struct comparison {
    struct audit *audit;
    const struct audit_poll *poll;
    const struct audit_person *last; /* the last member so far, or NULL */
    uint64_t electors;               /* so far */
    bool more;
};

/* Checks an item of poll.roll. The items are in the order of admission, so none can count twice. */
static enum conclave_code compare_voter(struct comparison *comparison, const msgpack_object *item)
{
    struct audit *audit = comparison->audit;
    struct slice id = value_bytes(value_get(item, "member"));
    unsigned long long weight = value_u64(value_get(item, "weight"), 0);
    bool elector = value_true(value_get(item, "elector"));
    const struct audit_person *person = audit_people_find(&audit->people, id);
    struct audit_voter voter = {.elector = false};
    enum conclave_code code = CONCLAVE_OK;
    bool in_order = person != NULL &&
                    (comparison->last == NULL || person->number > comparison->last->number);
    if (in_order) {
        code = audit_roll_voter(&audit->polls, comparison->poll, person->number, &voter);
    }
    if (audit_is_failure(code)) {
        return code;
    }
    if (!in_order || (elector && (!voter.elector || voter.weight != weight))) {
        return audit_break(audit, AUDIT_INVARIANT_ROLL,
                           "the roll of poll \"%s\" has \"%.*s\" as a voter of weight %llu; its "
                           "groups did not",
                           comparison->poll->id, SHOWN(id), weight);
    }
    comparison->last = person;
    comparison->electors += elector;
    return CONCLAVE_OK;
}

/* The caller closes `reply`, also after an error. */
static enum conclave_code ask_page(const struct comparison *comparison, struct audit_reply *reply)
{
    struct buffer params;
    buffer_init(&params, 4 * LIMIT_ID_BYTES);
    struct codec_map map = codec_map_begin(&params);
    codec_write_text(&params, "id");
    codec_write_text(&params, comparison->poll->id);
    codec_write_text(&params, "limit");
    codec_write_u64(&params, LIMIT_PAGE_ITEMS);
    if (comparison->last != NULL) {
        codec_write_text(&params, "after");
        codec_write_text(&params, comparison->last->id);
    }
    codec_map_end(map);
    return audit_ask_with(comparison->audit, "poll.roll", &params, reply);
}

static enum conclave_code compare_page(struct comparison *comparison)
{
    struct audit_reply reply;
    enum conclave_code code = ask_page(comparison, &reply);
    const msgpack_object *items = value_get(&reply.tree.root, "items");
    for (uint32_t i = 0; code == CONCLAVE_OK && i < value_count(items); i++) {
        paged_enforce_limit(comparison->audit->people.heap);
        code = compare_voter(comparison, value_item(items, i));
    }
    comparison->more = value_count(items) > 0 && value_true(value_get(&reply.tree.root, "more"));
    audit_reply_close(&reply);
    return code;
}

static enum conclave_code compare_names(struct audit *audit, const struct audit_poll *poll)
{
    struct comparison comparison = {.audit = audit, .poll = poll, .more = true};
    while (comparison.more) {
        TRY(compare_page(&comparison));
    }
    return comparison.electors == poll->roll_heads
               ? CONCLAVE_OK
               : audit_break(audit, AUDIT_INVARIANT_ROLL,
                             "the roll of poll \"%s\" lacks a holder of its groups", poll->id);
}

enum conclave_code audit_rolls_compare(struct audit *audit, const struct audit_poll *poll,
                                       const msgpack_object *shown)
{
    unsigned long long heads = value_u64(value_get(value_get(shown, "roll"), "heads"), 0);
    unsigned long long weight = value_u64(value_get(value_get(shown, "roll"), "weight"), 0);
    if (heads != poll->roll_heads || weight != poll->roll_weight) {
        return audit_break(audit, AUDIT_INVARIANT_ROLL,
                           "the roll of poll \"%s\" has %llu voters of weight %llu; its groups had "
                           "%llu of weight %llu",
                           poll->id, heads, weight, (unsigned long long)poll->roll_heads,
                           (unsigned long long)poll->roll_weight);
    }
    /* Many polls share a roll, whose names are compared only once. */
    const struct audit_note_key key = audit_note_key(
        AUDIT_SPACE_COMPARED, poll->roll, (uint32_t)value_u64(value_get(shown, "roll_number"), 0));
    enum conclave_code code = audit_note_read(audit->replay.kv, key, NULL);
    if (code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    TRY(compare_names(audit, poll));
    return audit_note_write(audit->replay.kv, key, slice_of("", 0));
}
