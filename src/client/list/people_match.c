/* Compares the people of a list with the members, so that nobody gets a second seat.
 *
 * Each member is paired with at most one row, by the best evidence first: the id, then name and
 * address, then the name alone. So a couple or two namesakes need to be confirmed only once. A row
 * that is left is new, unless it has something in common with a member or another row. */
#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

#include "client/answer/fields.h"
#include "client/answer/pager.h"
#include "client/fetch/mime_address.h"
#include "client/list/people.h"
#include "common/json/convert.h"
#include "common/json/entry_json.h"

#define WORDS_MAX     64u
#define NAMESAKES_MAX 100u
#define ENTRIES_MAX   200u /* most log entries that are read for earlier names */

struct matching {
    struct source *source;
    struct listed *people;
    size_t count;
    struct scope scope;    /* of one row or member */
    struct answer members; /* by id */
    struct answer index;   /* by key: lists of members */
    struct answer rows;    /* by key: the position of the first row */
};

/* Texts under which equal values meet. A key is "" if its value is missing. */
struct keys {
    const char *id, *address;
    const char *name;    /* whatever its letter case, accents, punctuation and order of words */
    const char *similar; /* the same for Flo May and Florence J. May */
    const char *given;   /* "flo" and "florence j" */
};

const char *people_fold(struct scope *scope, const char *prefix, const char *text)
{
    uint8_t *plain = NULL;
    (void)utf8proc_map((const uint8_t *)text, (ssize_t)strnlen(text, PEOPLE_VALUE_BYTES), &plain,
                       UTF8PROC_COMPAT | UTF8PROC_COMPOSE | UTF8PROC_CASEFOLD | UTF8PROC_IGNORE |
                           UTF8PROC_STRIPMARK | UTF8PROC_LUMP);
    const char *key = text[0] == '\0' ? ""
                                      : scope_format(scope, "%s%s", prefix,
                                                     plain == NULL ? text : (const char *)plain);
    free(plain);
    return key;
}

static int compare_words(const void *left, const void *right)
{
    return strcmp(*(const char *const *)left, *(const char *const *)right);
}

static struct keys keys_of(struct scope *scope, const char *id, const char *name,
                           const char *address)
{
    static const char between[] = " ,.-'\"()";
    struct keys keys = {people_fold(scope, "id ", id),
                        people_fold(scope, "address ", mime_ascii_address(scope, address)), "", "",
                        ""};
    const char *words[WORDS_MAX + 2] = {"name"};
    size_t count = 0;
    for (name = people_fold(scope, "", name);
         *(name += strspn(name, between)) != '\0' && count < WORDS_MAX;
         name += strcspn(name, between)) {
        words[++count] = scope_copy(scope, slice_of(name, strcspn(name, between)));
    }
    if (count > 1) {
        int start = (uint8_t)words[1][0] < 0x80 ? 3 : 6;
        keys.similar = scope_safe(
            scope, scope_format(scope, "similar %.*s %s", start, words[1], words[count]));
        keys.given = scope_join(scope, " ", words[1], count > 2 ? words[2] : "");
    }
    qsort(words + 1, count, sizeof *words, compare_words);
    keys.name = count == 0 ? "" : scope_join_array(scope, " ", words);
    return keys;
}

static void index_member(struct matching *matching, json_t *member, const char *name)
{
    struct keys keys = keys_of(&matching->scope, convert_text(member, "id"), name, "");
    for (const char *const *key = (const char *const[]){keys.id, keys.name, keys.similar, NULL};
         *key != NULL; key++) {
        json_t *found = (*key)[0] == '\0' ? NULL : answer_field_array(matching->index, *key).json;
        if (found != NULL && json_array_size(found) < NAMESAKES_MAX &&
            json_array_append(found, member) != 0) {
            scope_fail(&matching->scope);
        }
    }
    scope_clear(&matching->scope);
}

static enum conclave_code read_members(struct matching *matching)
{
    struct pager members = pager_open(matching->source, "id", "member.list");
    pager_foreach (member, &members) {
        bool was_invited = answer_u64(member, "joined_at") != answer_u64(member, "time");
        json_t *brief = json_pack(
            "{s:s, s:s, s:s, s:b, s:b, s:s*, s:I}", "id", answer_text(member, "id"), "name",
            answer_text(member, "name"), "status", answer_text(member, "status"), "invited",
            answer_has(member, "invitation"), "person", answer_is(member, "kind", "person"),
            "invited_in", was_invited ? answer_text(member, "index") : NULL, "weight",
            (json_int_t)answer_u64(member, "weight"));
        if (json_object_set_new(matching->members.json, answer_text(member, "id"), brief) != 0) {
            scope_fail(&matching->scope);
            break;
        }
        index_member(matching, brief, answer_text(member, "name"));
    }
    return members.code;
}

/* Adds the names under which a log entry has invited people, who may have changed them since. */
static enum conclave_code read_invitations(struct matching *matching, uint64_t index)
{
    struct scope scope = {.parent = &matching->scope};
    struct answer page = source_ask(matching->source, "log.read",
                                    PARAMS(param_number("from", index), param_number("limit", 1)),
                                    .scope = &scope, .may_be_archived = true);
    answer_foreach (entry, page, "items") {
        entry_json_expand(entry.json);
    }
    answer_foreach (command, page, "items.0.commands") {
        answer_foreach (person, command, "body.people") {
            struct answer member = answer_field(matching->members, answer_text(person, "id"));
            if (answer_is(command, "code", "ok") && answer_u64(member, "invited_in") == index &&
                !answer_is(member, "name", answer_text(person, "name"))) {
                index_member(matching, member.json, answer_text(person, "name"));
            }
        }
    }
    scope_clear(&scope);
    return matching->source->code == CONCLAVE_ARCHIVED ? CONCLAVE_OK : matching->source->code;
}

static enum conclave_code read_earlier_names(struct matching *matching)
{
    struct answer read = answer_own(matching->source->scope, json_object());
    answer_foreach_field (id, member, matching->members, "") {
        const char *index = answer_text(member, "invited_in");
        if (index[0] != '\0' && !answer_has(member, "paired") && !answer_has(member, "invited") &&
            answer_field(read, index).json == NULL && answer_count(read, "") < ENTRIES_MAX) {
            (void)answer_field_array(read, index);
            TRY(read_invitations(matching, answer_u64(member, "invited_in")));
        }
    }
    return CONCLAVE_OK;
}

/* --- Pairs --- */

enum evidence {
    BY_ID,
    BY_ADDRESS,
    BY_NAME,
    BY_NAME_OF_FORMER,
    EVIDENCES
};

static bool has_left(struct answer member)
{
    return list_is_word(answer_text(member, "status"), "retired revoked historic");
}

static bool agrees(const struct listed *person, struct answer member, struct answer namesakes,
                   enum evidence evidence)
{
    const char *id = answer_text(member, "id");
    bool has_address = convert_has_text(person->owners, id);
    if (evidence != BY_ID) {
        return evidence == BY_ADDRESS ? has_address
                                      : has_left(member) == (evidence == BY_NAME_OF_FORMER);
    }
    answer_foreach (namesake, namesakes, "") {
        if (namesake.json == member.json) {
            return true;
        }
    }
    return has_address || person->name[0] == '\0' || answer_is(member, "name", id);
}

static void pair(struct matching *matching, struct listed *person, enum evidence evidence)
{
    if ((evidence == BY_ID && person->id[0] == '\0') ||
        (evidence == BY_ADDRESS && json_array_size(person->owners) == 0)) {
        return;
    }
    struct keys keys = keys_of(&matching->scope, person->id, person->name, "");
    struct answer namesakes = answer_field(matching->index, keys.name);
    struct answer found = answer_borrow(&matching->scope, NULL);
    struct answer holders = answer_field(matching->index, keys.id);
    /* A new id and a member's name disagree. */
    bool is_enough = evidence < BY_NAME || person->id[0] == '\0' || holders.json != NULL;
    size_t count = 0;
    answer_foreach (member, evidence == BY_ID ? holders : namesakes, "") {
        if (is_enough && member.json != found.json && agrees(person, member, namesakes, evidence)) {
            count++;
            bool is_better = found.json == NULL || answer_is(member, "id", person->id);
            found = is_better && !answer_has(member, "paired") ? member : found;
        }
    }
    if (found.json != NULL) {
        if (json_object_set_new(found.json, "paired", json_true()) != 0) {
            scope_fail(&matching->scope);
        }
        person->member = found.json;
        person->is_by_name = evidence >= BY_NAME;
        bool is_elsewhere =
            (evidence == BY_ID ? json_array_size(person->owners) > 0 : person->owners != NULL) &&
            !convert_has_text(person->owners, answer_text(found, "id"));
        person->verdict = has_left(found)                    ? PEOPLE_FORMER
                          : evidence == BY_NAME && count > 1 ? PEOPLE_SEVERAL
                          : is_elsewhere                     ? PEOPLE_OTHER_ADDRESS
                                                             : PEOPLE_MEMBER;
    }
    scope_clear(&matching->scope);
}

/* Returns whether rows are left without a member. */
static bool pair_all(struct matching *matching)
{
    bool has_rest = false;
    for (enum evidence evidence = BY_ID; evidence < EVIDENCES; evidence++) {
        has_rest = false;
        for (size_t i = 0; i < matching->count; i++) {
            if (matching->people[i].verdict == PEOPLE_NEW) {
                pair(matching, &matching->people[i], evidence);
            }
            has_rest = has_rest || matching->people[i].verdict == PEOPLE_NEW;
        }
    }
    return has_rest;
}

/* --- Conflicts --- */

/* Returns the first row with this key, or NULL if that is this row. */
static const struct listed *earlier(struct matching *matching, const struct listed *person,
                                    const char *key)
{
    const json_t *first = json_object_get(matching->rows.json, key);
    if (first == NULL && key[0] != '\0' &&
        json_object_set_new(matching->rows.json, key, json_integer(person - matching->people)) !=
            0) {
        scope_fail(&matching->scope);
    }
    return first == NULL ? NULL : &matching->people[json_integer_value(first)];
}

/* With `is_weak`, finds only people who are not on the list. */
static const json_t *member_with(const struct matching *matching, const char *key, bool is_weak)
{
    answer_foreach (member, answer_field(matching->index, key), "") {
        if (!is_weak || (answer_has(member, "person") && !answer_has(member, "paired"))) {
            return member.json;
        }
    }
    return NULL;
}

static void conflict(struct listed *person, enum people_verdict verdict, const json_t *member,
                     const struct listed *other)
{
    if (person->verdict == PEOPLE_NEW && (member != NULL || other != NULL)) {
        person->verdict = verdict;
        person->member = member;
        person->other = other;
    }
}

static void find_conflicts(struct matching *matching, struct listed *person, const json_t *owner)
{
    struct scope *scope = &matching->scope;
    struct keys keys = keys_of(scope, person->id, person->name, person->address);
    const char *both =
        keys.address[0] == '\0' ? "" : scope_format(scope, "both %s %s", keys.name, keys.address);
    const struct listed *same_both = earlier(matching, person, both);
    const struct listed *same_id = earlier(matching, person, keys.id);
    const struct listed *same_address = earlier(matching, person, keys.address);
    const struct listed *same_name = earlier(matching, person, keys.name);
    const struct listed *similar = earlier(matching, person, keys.similar);
    /* Maria and Marcos Silva in one list are two people. Flo and Florence May may be one. */
    const char *given = similar == NULL ? "" : keys_of(scope, "", similar->name, "").given;
    bool is_shortened = strncmp(given, keys.given, strnlen(given, strlen(keys.given))) == 0;
    const json_t *has_id = member_with(matching, keys.id, false);
    /* An id of its own tells a row apart from others with only its name. */
    bool is_apart = person->id[0] != '\0';
    conflict(person, PEOPLE_SAME_ID, same_id == NULL ? has_id : NULL, same_id);
    /* An owner of two flats may have a row for each, and their weights must not get lost. */
    conflict(person, is_apart || person->weight > 0 ? PEOPLE_SAME_ADDRESS : PEOPLE_TWICE, NULL,
             same_both);
    if (!list_is_word(person->kind, PEOPLE_PROGRAMS)) {
        conflict(person, PEOPLE_SAME_ADDRESS, owner, same_address);
    }
    conflict(person, PEOPLE_SAME_NAME, member_with(matching, keys.name, is_apart),
             is_apart ? NULL : same_name);
    conflict(person, PEOPLE_SAME_NAME, is_apart ? NULL : member_with(matching, keys.similar, true),
             is_apart || !is_shortened ? NULL : similar);
    person->cause = person->name[0] != '\0' ? person->name : person->id;
    person->id = has_id != NULL || same_id != NULL ? "" : person->id;
    scope_clear(scope);
}

enum conclave_code people_match(struct source *source, struct listed *people, size_t count,
                                size_t *unlisted)
{
    struct matching matching = {.source = source,
                                .people = people,
                                .count = count,
                                .scope = {.parent = source->scope},
                                .members = answer_own(source->scope, json_object()),
                                .index = answer_own(source->scope, json_object()),
                                .rows = answer_own(source->scope, json_object())};
    TRY(read_members(&matching));
    if (pair_all(&matching)) {
        TRY(read_earlier_names(&matching));
        (void)pair_all(&matching);
    }
    for (struct listed *person = people; person < people + count; person++) {
        if (person->member != NULL) { /* these count as earlier than all other rows */
            find_conflicts(&matching, person, NULL);
        }
    }
    for (struct listed *person = people; person < people + count; person++) {
        const json_t *owner =
            answer_field(matching.members, convert_item_text(person->owners, 0)).json;
        if (person->verdict == PEOPLE_NO_NAME && owner != NULL) {
            person->verdict = json_array_size(person->owners) > 1 ? PEOPLE_SEVERAL : PEOPLE_MEMBER;
            person->member = owner;
        } else if (person->verdict == PEOPLE_NEW) {
            find_conflicts(&matching, person, owner);
        }
    }
    *unlisted = 0;
    answer_foreach_field (id, member, matching.members, "") {
        *unlisted += answer_has(member, "invited_in") && !answer_has(member, "paired");
        (void)json_object_del(member.json, "invited_in");
        (void)json_object_del(member.json, "paired");
        (void)json_object_del(member.json, "person");
    }
    return CONCLAVE_OK;
}
