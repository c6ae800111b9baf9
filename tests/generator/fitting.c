/* Chooses numbers, lists and optional fields. fitting_texts.c has the rest of fitting.h. */
#include "generator/fitting.h"

#include <stdlib.h>

#include "common/base/numbers.h"
#include "common/codec/writer.h"
#include "generator/ballots.h"
#include "generator/fitting_access.h"
#include "generator/fitting_bound.h"
#include "generator/fitting_conditions.h"
#include "generator/fitting_hidden.h"
#include "generator/fitting_reviews.h"
#include "generator/queries.h"
#include "governance/cluster/signers.h"

struct range {
    const char *owner; /* NULL: any */
    const char *field;
    uint64_t low, high;
};

/* Percentages for optional fields that exclude others, or that few states accept. */
static const struct range presences[] = {
    {"ballot.cast", "by", 6, 0},
    {"file", "default_category", 60, 0},
    {"file", "confirm_joins", 80, 0},
    {"file", "groups", 100, 0},
    {"file", "meetings", 90, 0},
    {"file", "powers", 97, 0},
    {"file_group", "seats", 65, 0},
    {"file_group", "term", 60, 0},
    {"file_group", "initial", 90, 0},
    {"file_group", "cap", 40, 0},
    {"file_group", "pause", 70, 0},
    {"member.affiliate", "id", 25, 0},
    {"invitee", "model", 6, 0},
    {"invitee", "affiliation", 6, 0},
    {"invitee", "specialization", 6, 0},
    {"invitee", "hours", 6, 0},
    {"file_track", "elects", 1, 0}, /* debates.c has valid tracks with these two keys */
    {"file_track", "conditions", 1, 0},
    {"file_step", "after", 70, 0},
    {"file_step", "classes", 3, 0},
    {"file_step", "late", 70, 0},
    {"group.remove", "members", 85, 0},
    {"group.remove", "all", 15, 0},
    {"member.update", "reason", 10, 0},
    {"meeting.call", "group", 10, 0},
    {"meeting.attend", "leave", 40, 0},
    {"meeting.attendance", "at", 10, 0},
    {"meeting.business", "at", 10, 0},
    {"meeting.sitting", "at", 10, 0},
    {"meeting.revisions", "at", 10, 0},
    {"meeting.write-minutes", "base", 30, 0},
    {"file_meeting", "movable", 5, 0},
    {"file_step meeting", "name", 2, 0},
    {"file_meeting", "group", 30, 0},
    {NULL, "effects", 2, 0},
    {"proposal.revise", "member", 2, 0},
    {"proposal.submit", "member", 2, 0},
    {NULL, "imported", 6, 0},
    {"poll.open", "closes_at", 12, 0},
    {"poll.open", "open_for_ms", 88, 0},
    {"poll.open", "classes", 15, 0},
    {NULL, "supersedes", 20, 0},
    {"option", "proposal", 12, 0},
    {"option", "member", 12, 0},
    {"file_step", "extend", 8, 0},
    {"member.update", "kind", 10, 0},
    {"question", "none", 10, 0},
    {"question", "proposal", 70, 0},
    {NULL, "replaces", 35, 0},
    {"proposal.submit", "track", 70, 0},
    {"comment.add", "kind", 80, 0},
    {"comment.add", "reply_to", 20, 0},
    {"comment.add", "voter", 8, 0},
    {"member.admit", "classes", 90, 0},
    {"member.admit", "roles", 50, 0},
    {"member.admit", "status", 50, 0},
    {"member.admit", "model", 60, 0},
    {"member.update", "classes", 8, 0},
    {"member.update", "roles", 8, 0},
    {NULL, "remove_classes", 8, 0},
    {NULL, "remove_roles", 8, 0},
    {"proposal.review", "reason", 80, 0},
    {"proposal.review", "revision", 15, 0},
    {"task.update", "status", 70, 0},
    {"track", "admits", 20, 0},
    {"track", "categories", 15, 0},
    {"step", "late", 70, 0},
    {NULL, "early_close", 20, 0},
    {NULL, "experts", 15, 0},
    {"policy", "by", 10, 0},
    {NULL, "after", 25, 0},
    {NULL, "local", 4, 0},
    {"meeting.call", "repeat", 70, 0},
    {"meeting.set-occurrence", "reason", 20, 0},
    {"cluster.set", "auto_replace_s", 70, 0},
};

/* Ranges for numbers that depend on each other. */
static const struct range ranges[] = {
    {"revise", "denominator", 4, 6},
    {"node.invite", "nodes", 1, 3},
    {NULL, "denominator", 2, 3},
    {NULL, "numerator", 1, 2},
    {"rationale", "max", 60, 200},
    {NULL, "max", 3, 10},
    {NULL, "min", 0, 2},
    {NULL, "at_least", 0, MINUTE_MS},
    {"file_step meeting", "notice", 0, 5 * MINUTE_MS},
    {"file_meeting", "for_ms", 10 * MINUTE_MS, LIMIT_MEETING_MS},
    {NULL, "min_open_ms", 0, 5000},
    {NULL, "weight", 1, 5},
    {"experts", "approvals", 0, 1},
    {NULL, "approvals", 1, 2},
    {NULL, "winners", 1, 2},
    {NULL, "auto_replace_s", 9, 60},
    {NULL, "revision", 1, 2},
    {NULL, "version", 1, 2},
    {"constitution.apply", "base", 1, 2},
    {NULL, "seats", 1, 6},
    {NULL, "term", 20 * MINUTE_MS, 5000 * MINUTE_MS},
    {NULL, "holdover", 0, 600 * MINUTE_MS},
    {"cap", "most", 1, 2},
    {NULL, "inactive_after", 1, 2},
    {NULL, "max_terms", 1, 2},
    {NULL, "member_for", MINUTE_MS, 600 * MINUTE_MS},
    {NULL, "max_open", 1, 8},
};

static const struct range *find(const struct range *table, size_t count, const struct draft *draft,
                                const struct schema_field *field)
{
    for (size_t i = 0; i < count; i++) {
        if (same(table[i].field, field->name) &&
            (table[i].owner == NULL || same(table[i].owner, draft->owner))) {
            return &table[i];
        }
    }
    return NULL;
}

unsigned fitting_presence(struct draft *draft, const struct schema_field *field)
{
    unsigned percent;
    if (conditions_presence(draft, field, &percent) || hiding_presence(draft, field, &percent) ||
        reviewing_presence(draft, field, &percent) || bound_presence(draft, field, &percent) ||
        access_presence(draft, field, &percent)) {
        return percent;
    }
    if (same(field->name, "local") && draft->local_ms != 0) {
        return 50;
    }
    const struct range *known = find(presences, COUNT_OF(presences), draft, field);
    percent = known == NULL ? 35 : (unsigned)known->low;
    return draft->rich && percent < 50 ? 2 * percent + 10 : percent;
}

uint32_t fitting_list_size(struct draft *draft)
{
    uint32_t size;
    if (hiding_list_size(draft, &size) || bound_list_size(draft, &size)) {
        return size;
    }
    if (draft->plain) {
        return 2;
    }
    bool is_long = same(draft->owner, "options") || same(draft->owner, "steps");
    return (uint32_t)(is_long ? sim_random_between(&draft->random, 2, 5)
                              : 1u + chance(&draft->random, 35));
}

size_t fitting_alternative(struct draft *draft, const struct schema_part *first, size_t count)
{
    size_t chosen;
    if (bound_alternative(draft, first->name, &chosen)) {
        ASSERT(chosen < count);
        return chosen;
    }
    return draft->plain ? 0 : sim_random_below(&draft->random, count);
}

bool fitting_is_full(const struct draft *draft, const struct schema_field *field)
{
    if (field->type == SCHEMA_NEW_ID) {
        return draft->full ||
               (draft->owner == draft->name && draft->history->options.seed % 7 == 0);
    }
    return draft->full && field->max >= LIMIT_NAME_BYTES &&
           (field->type == SCHEMA_TEXT || field->type == SCHEMA_PROSE);
}

/* --- Numbers --- */

static bool is_duration(const struct schema_field *field)
{
    const char *unit = strrchr(field->name, '_');
    return field->max == LIMIT_STEP_MS || (unit != NULL && same(unit, "_ms"));
}

static uint64_t duration(struct draft *draft)
{
    uint64_t most_ms = (chance(&draft->random, 80) ? 30 : 3000) * MINUTE_MS;
    return sim_random_between(&draft->random, MINUTE_MS, most_ms);
}

/* Returns the topic of the objects whose number the field has, or NULL. */
static const char *numbered_topic(const struct draft *draft, const struct schema_field *field)
{
    const char *topic = field->type == SCHEMA_NODE      ? "node"
                        : same(field->name, "reply_to") ? "comment"
                                                        : field->name;
    return names_of(&draft->history->names, topic) == NULL ? NULL : topic;
}

static void load_wanted_signers(const struct history *history, struct signer_set *set)
{
    struct kv_transaction *transaction;
    history_expect(history, kv_begin(history->replay.kv, false, &transaction), "reading the state");
    history_expect(history, signers_wanted(transaction, set), "reading the wanted signers");
    kv_abort(transaction);
}

static uint64_t choose_number(struct draft *draft, const struct schema_field *field)
{
    const struct history *history = draft->history;
    const struct range *range = find(ranges, COUNT_OF(ranges), draft, field);
    const char *topic = numbered_topic(draft, field);
    uint64_t number;
    if (hiding_number(draft, field, &number) || reviewing_number(draft, field, &number)) {
        return number;
    }
    if (range != NULL) {
        return sim_random_between(&draft->random, range->low, range->high);
    }
    if (same(draft->name, "node.add") && same(field->name, "id")) {
        return names_of(&history->names, "node")->count + 1;
    }
    if (topic != NULL) {
        const struct name *name = names_pick(&history->names, topic, &draft->random);
        draft->subject = draft->subject == NULL ? name : draft->subject;
        return strtoull(name->id, NULL, 10);
    }
    if (same(field->name, "rules")) {
        return history->version + (history->version < history->version_most);
    }
    if (same(draft->name, "cluster.signers")) {
        struct signer_set set;
        load_wanted_signers(history, &set);
        return set.number;
    }
    if (same(draft->name, "meeting.write-minutes") && field->type == SCHEMA_TIME &&
        draft->subject != NULL) {
        struct query_answer answer;
        const msgpack_object *meeting =
            queries_get(draft->history, "meeting.get", draft->subject->id, &answer);
        number = value_u64(value_get(meeting, "at"), 1);
        queries_close(&answer);
        return number;
    }
    if (field->type == SCHEMA_TIME) {
        bool is_past = draft->is_query ? chance(&draft->random, 70)
                                       : same(draft->name, "cluster.time");
        return is_past ? history->now_ms - duration(draft) : history->now_ms + duration(draft);
    }
    if (field->type == SCHEMA_INDEX) {
        return sim_random_between(&draft->random, (history->index + 1) / 2, history->index);
    }
    return is_duration(field) ? duration(draft) : field->min + sim_random_below(&draft->random, 4);
}

/* A meeting's `local` is accepted only if it agrees with `at` and the zone, which come before it.
 */
uint64_t fitting_number(struct draft *draft, const struct schema_field *field)
{
    uint64_t number = choose_number(draft, field);
    if (same(field->name, "at")) {
        draft->at_ms = number;
        draft->local_ms = 0;
    } else if (same(draft->owner, "zone") && draft->at_ms != 0) {
        draft->local_ms = draft->at_ms + 1000u * number;
    }
    return same(field->name, "local") && draft->local_ms != 0 ? draft->local_ms : number;
}

uint64_t fitting_limit(struct draft *draft, const struct schema_field *field)
{
    static const uint64_t horizons_ms[] = {0, LIMIT_POLL_DURATION_MS, LIMIT_MEETING_AHEAD_MS};
    static const uint64_t sizes[] = {LIMIT_ID_BYTES, 2 * LIMIT_ID_BYTES + 10, KV_KEY_BYTES, 3000};
    const struct history *history = draft->history;
    if (field->max != 0 && field->max != UINT64_MAX) {
        return field->max;
    }
    if (field->type == SCHEMA_ID || field->type == SCHEMA_NEW_ID) {
        return LIMIT_ID_BYTES;
    }
    if (schema_is_slice(field->type)) {
        return sizes[sim_random_below(&draft->random, COUNT_OF(sizes))];
    }
    if (field->type == SCHEMA_TIME) {
        return history->now_ms +
               horizons_ms[sim_random_below(&draft->random, COUNT_OF(horizons_ms))];
    }
    if (field->type == SCHEMA_INDEX) {
        return history->index + !draft->is_query;
    }
    if (is_duration(field)) {
        return LIMIT_POLL_DURATION_MS;
    }
    const char *topic = numbered_topic(draft, field);
    return topic == NULL ? UINT32_MAX : names_of(&history->names, topic)->count;
}

/* --- Whole lists --- */

static void write_wanted_signers(const struct history *history, struct buffer *out)
{
    struct signer_set set;
    load_wanted_signers(history, &set);
    codec_write_array(out, set.count);
    for (unsigned i = 0; i < set.count; i++) {
        codec_write_array(out, 2);
        codec_write_u64(out, set.nodes[i].node_id);
        codec_write_bytes(out, slice_of(set.nodes[i].key, sizeof set.nodes[i].key));
    }
}

/* Writes changes of a zone that come as fast as they may, with offsets up to their limits. */
static void write_zone_changes(struct draft *draft, struct buffer *out)
{
    uint32_t count = chance(&draft->random, 20) ? LIMIT_ZONE_CHANGES : 3;
    uint64_t time_ms = draft->history->now_ms / 1000u * 1000u;
    codec_write_array(out, count);
    for (uint32_t i = 0; i < count; i++) {
        codec_write_array(out, 2);
        codec_write_u64(out, time_ms + (uint64_t)(2 * DAY_S * 1000) * i);
        codec_write_i64(out, (int64_t)sim_random_between(&draft->random, 1, 2 * DAY_S - 1) - DAY_S);
    }
}

bool fitting_whole(struct draft *draft, const struct schema_field *field, struct buffer *out)
{
    if (field->type != SCHEMA_LIST || draft->rich) {
        return false;
    }
    if (same(draft->owner, "zone")) {
        write_zone_changes(draft, out);
        return true;
    }
    if (same(draft->owner, "cluster.signers")) {
        write_wanted_signers(draft->history, out);
        return true;
    }
    return same(field->name, "answers") && ballots_write_answers(draft, out);
}
