/* See fitting_hidden.h. */
#include "generator/fitting_hidden.h"

#include <inttypes.h>

#include "common/auth/node_trustee.h"
#include "generator/fitting.h"
#include "governance/trustee/trustee.h"
#include "governance/policy/hiding.h"

#define FIRST_TRUSTEES 4u

static bool has_named(const struct history *history)
{
    struct kv_transaction *transaction;
    struct trustee_list list;
    history_expect(history, kv_begin(history->replay.kv, false, &transaction), "reading the state");
    history_expect(history, trustees_named(transaction, &list), "reading the trustees");
    kv_abort(transaction);
    return list.count > 0;
}

static uint32_t count_added(const struct history *history)
{
    const struct names_topic *known = names_of(&history->names, "trustee");
    return known == NULL ? 0 : known->count;
}

const char *hiding_wanted_kind(struct history *history)
{
    if (!history->hides || history->version < STATE_VERSION_5 || !chance(&history->random, 30)) {
        return NULL;
    }
    if (history->hides_by_nodes && !has_named(history) && chance(&history->random, 70)) {
        return "node.announce";
    }
    return count_added(history) < FIRST_TRUSTEES                     ? "trustee.add"
           : !history->times.has_constitution && !has_named(history) ? "cluster.set"
                                                                     : NULL;
}

/* Returns how a poll or a vote is meant to hide its ballots. The answer is the same for all fields
 * of one poll, and for all tries of one draft. */
static enum hiding_mode mode_of(const struct draft *draft)
{
    const struct history *history = draft->history;
    struct sim_random random = {
        draft->place.in_file
            ? history->file.entries[FILES_TRACKS][draft->place.entry % FILES_ENTRIES] + 1
            : draft->aim};
    bool is_possible = history->hides && count_added(history) >= FIRST_TRUSTEES;
    uint64_t choice = sim_random_below(&random, same(draft->owner, "poll.open") ? 4 : 6);
    return !is_possible || choice > 1 ? HIDING_NONE : choice == 0 ? HIDING_SEALED : HIDING_SECRET;
}

bool hiding_presence(struct draft *draft, const struct schema_field *field, unsigned *percent)
{
    const char *name = field->name;
    const enum hiding_mode mode = mode_of(draft);
    /* A few commands have a field that does not fit. A file with many votes would be refused. */
    const unsigned stray = !draft->rich ? 0 : draft->place.in_file ? 2 : 20;
    if (same(draft->owner, "ballot.cast")) {
        bool is_needed = same(name, "answers");
        *percent = is_needed ? 99 : stray;
        return is_needed || same(name, "number") || same(name, "key") || same(name, "hidden");
    }
    if (same(name, "trustees")) {
        bool is_first = draft->history->hides && !has_named(draft->history);
        *percent = count_added(draft->history) < FIRST_TRUSTEES ? stray : is_first ? 90 : 25;
    } else if (same(draft->owner, "node.announce") && same(name, "trustee")) {
        *percent = draft->history->hides_by_nodes && !has_named(draft->history) ? 95 : 30;
    } else if (same(name, "hidden") && field->type == SCHEMA_WORD && !draft->is_query) {
        bool is_policy = strstr(draft->owner, "policy") != NULL;
        *percent = is_policy             ? (draft->history->hides ? 4 : stray)
                   : mode != HIDING_NONE ? 99
                                         : stray;
    } else if (same(name, "second") || same(name, "least")) {
        *percent = mode == (same(name, "least") ? HIDING_SECRET : HIDING_SEALED) ? 45 : stray;
    } else if (same(name, "open_within") || same(name, "open_within_ms")) {
        *percent = mode != HIDING_NONE ? 40 : stray;
    } else {
        *percent = stray;
        return mode == HIDING_SECRET && same(name, "delegation");
    }
    return true;
}

bool hiding_list_size(struct draft *draft, uint32_t *size)
{
    if (!same(draft->owner, "trustees")) {
        return false;
    }
    const uint32_t usual = draft->history->hides_by_nodes ? 1 : LIMIT_TRUSTEES_LEAST;
    *size = chance(&draft->random, 80) ? usual : (uint32_t)sim_random_below(&draft->random, 6);
    return true;
}

bool hiding_number(struct draft *draft, const struct schema_field *field, uint64_t *number)
{
    *number = same(field->name, "least") ? LIMIT_SECRET_LEAST + chance(&draft->random, 20) : 1;
    if (same(field->name, "open_within")) {
        *number = sim_random_between(&draft->random, 60000, 6000000);
        return true;
    }
    /* Secret polls need equal weights. */
    return same(field->name, "least") || (draft->history->hides && same(field->name, "weight"));
}

bool hiding_slice(struct draft *draft, const struct schema_field *field, struct buffer *text)
{
    const struct history *history = draft->history;
    const struct names_topic *trustees = names_of(&history->names, "trustee");
    if (same(draft->name, "trustee.add") && same(field->name, "id") && chance(&draft->random, 90)) {
        fitting_append(text, "%s%" PRIu64, chance(&draft->random, 50) ? "tr" : "trustee-",
                       history->serial);
    } else if (same(draft->owner, "trustees") && history->hides_by_nodes && draft->position == 0) {
        fitting_append(text, "%s", TRUSTEES_OF_NODES);
    } else if (same(draft->owner, "trustees") && trustees != NULL) {
        uint64_t first = history->drafted / 200; /* so that the list changes now and then */
        fitting_append(text, "%s", trustees->all[(first + draft->position) % trustees->count].id);
    } else if (same(field->name, "hidden") && field->type == SCHEMA_WORD &&
               mode_of(draft) != HIDING_NONE) {
        const bool is_conditional = mode_of(draft) == HIDING_SECRET &&
                                    !same(draft->owner, "poll.open") && chance(&draft->random, 30);
        fitting_append(text, "%s",
                       hiding_name(is_conditional ? HIDING_IF_POSSIBLE : mode_of(draft)));
    } else if (field->type == SCHEMA_ID && names_of(&history->names, "hidden") != NULL &&
               strncmp(draft->name, "trustee.", 8) == 0 && same(field->name, "poll")) {
        fitting_append(text, "%s", names_pick(&history->names, "hidden", &draft->random)->id);
    } else {
        return false;
    }
    return true;
}
