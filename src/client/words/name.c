/* See name.h. */
#include "client/words/name.h"

#include <conclave/limits.h>
#include <ctype.h>
#include <string.h>

#include "client/answer/fields.h"
#include "client/words/time.h"

/* A search for namesakes reads thousands of members, and a report can name as many. */
#define SEARCHES_MAX 100u

/* A document remembers this many names, to find namesakes in bounded memory. */
static constexpr size_t BEARERS_MAX = 10'000;

/* After asking for this many single members, a document reads a whole page of them. */
static constexpr unsigned MISSES_FOR_A_PAGE = 10;

struct names {
    struct source *source;
    json_t *known; /* by kind of object and id, so that a list asks once for each object */
    struct names *outer;
    unsigned searches;
    bool is_plain;    /* words_use_names is in force */
    bool is_document; /* words_begin_document is in force */
    struct scope *scope;
    const char *last_member; /* of the pages that were read; nullptr before the first */
    bool has_all_members;
    unsigned misses; /* single members that were asked for since the last page */
    json_t *bearers; /* by folded name: the id of the member who has it, or "" if several do */
};

static thread_local struct names *current;

static const struct lookup {
    const char *method;
    const char *param;
    const char *field;
    bool is_quoted;
    const char *section; /* of a constitution */
} lookups[] = {
    [WORDS_MEMBER] = {"member.get", "id", "name", false, NULL},
    [WORDS_SUBJECT] = {"member.get", "id", "name", false, NULL},
    [WORDS_GROUP] = {"group.get", "group", "title", false, "groups"},
    [WORDS_PROPOSAL] = {"proposal.get", "id", "title", true, NULL},
    [WORDS_POLL] = {"poll.get", "id", "title", true, NULL},
    [WORDS_MEETING] = {"meeting.get", "id", "title", true, "meetings"},
    [WORDS_TRACK] = {"track.get", "id", "track.title", true, "tracks"},
    [WORDS_POLICY] = {"policy.get", "id", "policy.title", true, "policies"},
};

static void release(void *data)
{
    const struct names *names = data;
    current = names->outer;
}

static void begin(struct scope *scope, struct source *source, bool is_plain)
{
    struct names *names = scope_allocate(scope, 1, sizeof *names);
    json_t *known = scope_json(scope, json_object());
    json_t *bearers = scope_json(scope, json_object());
    if (names != NULL && known != NULL && bearers != nullptr) {
        *names = (struct names){.source = source,
                                .known = known,
                                .outer = current,
                                .is_plain = is_plain,
                                .scope = scope,
                                .bearers = bearers};
        current = names;
        (void)scope_own(scope, names, release);
    }
}

void words_use_names(struct scope *scope, struct source *source)
{
    begin(scope, source, true);
}

void words_begin_document(struct scope *scope, struct source *source)
{
    if (current == nullptr) {
        begin(scope, source, false);
    }
    if (current != nullptr) {
        current->is_document = true;
    }
}

static const char *key_of(struct scope *scope, size_t object, const char *id)
{
    return scope_format(scope, "%zu %s", object, id);
}

/* A part that repeats the title of another one also shows its id, so that voters tell them apart.
 */
static void learn_title(struct scope *scope, size_t object, const char *id, const char *title)
{
    const char *key = key_of(scope, object, id);
    const char *shown = title[0] != '\0' ? title : words_of_name(scope, id);
    const char *taken = scope_format(scope, "title %zu %s", object, words_folded(scope, shown));
    if (json_object_get(current->known, key) != NULL) {
        return;
    }
    title = json_object_get(current->known, taken) == NULL ? title : words_note(scope, shown, id);
    if (json_object_update_new(current->known, json_pack("{s:s, s:n}", key, title, taken)) != 0) {
        scope_fail(scope);
    }
}

void words_learn_titles(struct answer file)
{
    for (size_t i = 0; words_have_names() && i < sizeof lookups / sizeof lookups[0]; i++) {
        if (lookups[i].section == NULL) {
            continue;
        }
        answer_foreach_field (id, part, file, lookups[i].section) {
            learn_title(file.scope, i, id, scope_safe(file.scope, answer_text(part, "title")));
        }
    }
}

bool words_have_names(void)
{
    return current != NULL && current->is_plain;
}

struct source *words_source(void)
{
    return words_have_names() ? current->source : NULL;
}

/* Returns the size of the random id that begins at `at` in `text`, or 0. Members get "m-" and 12
 * digits of Crockford's base 32. The pages give polls "v-", and attached proposals "a-", and 8. */
static size_t random_id_size(const char *text, const char *at)
{
    if (strchr("amv", at[0]) == nullptr || at[1] != '-' ||
        (at > text && isalnum((unsigned char)at[-1]))) {
        return 0;
    }
    size_t digits = strspn(at + 2, "0123456789abcdefghjkmnpqrstvwxyz");
    bool is_whole = !isalnum((unsigned char)at[2 + digits]);
    return is_whole && digits == (at[0] == 'm' ? 12 : 8) ? 2 + digits : 0;
}

bool words_has_random_id(const char *text)
{
    for (const char *at = text; *at != '\0'; at++) {
        if (random_id_size(text, at) > 0) {
            return true;
        }
    }
    return false;
}

static const char *replace_ids(struct scope *scope, const char *text, bool only_mentions)
{
    struct builder named = builder_begin(scope);
    const char *rest = text;
    for (const char *at = text; *at != '\0'; at++) {
        bool is_wanted = !only_mentions || (at > text && at[-1] == '@');
        size_t size = *at == 'm' && is_wanted ? random_id_size(text, at) : 0;
        if (size > 0) {
            builder_add_slice(&named, slice_of(rest, (size_t)(at - rest)));
            builder_add(&named,
                        words_name(scope, WORDS_MEMBER, scope_copy(scope, slice_of(at, size))));
            rest = at + size;
        }
    }
    builder_add(&named, rest);
    return named.text;
}

const char *words_with_names(struct scope *scope, const char *text)
{
    return replace_ids(scope, text, false);
}

const char *words_with_mentions(struct scope *scope, const char *text)
{
    return replace_ids(scope, text, true);
}

static const char *with_distinction(struct answer member, const char *name)
{
    return words_say(member.scope, "text.namesake", "name", name, "date",
                     words_day(member.scope, answer_u64(member, "time"), 0, false), "number",
                     answer_text(member, "number"));
}

static const char *name_or_id(struct answer member)
{
    return answer_text(member, answer_is(member, "name", "") ? "id" : "name");
}

/* Remembers who has a name. Returns whether another member is known to have it too. */
static bool add_bearer(struct answer member)
{
    const char *key = words_folded(member.scope, name_or_id(member));
    const char *bearer = json_string_value(json_object_get(current->bearers, key));
    bool is_shared = bearer != nullptr && !answer_is(member, "id", bearer);
    if ((is_shared || json_object_size(current->bearers) < BEARERS_MAX) &&
        json_object_set_new_nocheck(current->bearers, key,
                                    json_string(is_shared ? "" : answer_text(member, "id"))) != 0) {
        scope_fail(member.scope);
    }
    return is_shared;
}

static const char *with_any_distinction(struct answer member)
{
    return add_bearer(member) ? with_distinction(member, name_or_id(member)) : name_or_id(member);
}

/* Learns the names on the next page of members. The first page is all of most groups. In a larger
 * group, the first member of a name may go unmarked. */
static void read_members(struct scope *scope)
{
    struct scope round = {.parent = scope};
    enum conclave_code before = current->source->code;
    struct answer page = source_ask(current->source, "member.list",
                                    PARAMS(param_number("limit", LIMIT_PAGE_ITEMS),
                                           param_if(current->last_member != nullptr,
                                                    param_text("after", current->last_member))),
                                    .scope = &round, .is_quiet = true);
    const char *last = "";
    answer_foreach (member, page, "items") {
        (void)add_bearer(member);
        last = answer_text(member, "id");
    }
    answer_foreach (member, page, "items") {
        const char *key = key_of(&round, WORDS_MEMBER, answer_text(member, "id"));
        /* Callers still point to the names that are known. */
        if (json_object_get(current->known, key) == nullptr &&
            json_object_set_new(current->known, key,
                                json_string(scope_safe(&round, with_any_distinction(member)))) !=
                0) {
            scope_fail(scope);
        }
    }
    current->last_member = scope_copy(current->scope, slice_of_text(last));
    current->has_all_members = !answer_has(page, "more");
    current->misses = 0;
    current->source->code = before;
    scope_clear(&round);
}

const char *words_member(struct answer member)
{
    if (current == nullptr || !current->is_document || member.json == nullptr) {
        return name_or_id(member);
    }
    if (current->last_member == nullptr ||
        (current->misses >= MISSES_FOR_A_PAGE && !current->has_all_members)) {
        read_members(member.scope);
    }
    return with_any_distinction(member);
}

/* Returns true if a search has shown that only one member has this name. */
static bool is_unique(struct scope *scope, const char *name)
{
    if (current->searches == SEARCHES_MAX) {
        return false;
    }
    current->searches++;
    struct answer bearers = source_ask(current->source, "member.list",
                                       PARAMS(param_text("named", name), param_number("limit", 2)),
                                       .scope = scope, .is_quiet = true);
    return answer_count(bearers, "items") == 1 && !answer_has(bearers, "more");
}

/* Returns the name of a member. If it might also mean another one, adds what tells them apart. */
static const char *distinct_name(struct answer member)
{
    const char *name = answer_text(member, "name");
    return name[0] == '\0' || is_unique(member.scope, name) ? name : with_distinction(member, name);
}

/* Returns "" if the object has no name. A name is an ornament, so a failed query fails nothing. */
static const char *ask(struct scope *scope, const struct lookup *lookup, const char *id)
{
    struct scope round = {.parent = scope};
    enum conclave_code before = current->source->code;
    struct answer found = source_ask(current->source, lookup->method,
                                     PARAMS(param_text(lookup->param, id)), .scope = &round,
                                     .is_quiet = true);
    const char *name = scope_safe(scope, lookup == &lookups[WORDS_SUBJECT] ? distinct_name(found)
                                         : lookup == &lookups[WORDS_MEMBER]
                                             ? words_member(found)
                                             : answer_text(found, lookup->field));
    current->source->code = before;
    scope_clear(&round);
    return name;
}

const char *words_of_part(struct scope *scope, const char *name, const char *title)
{
    struct builder key = builder_begin(scope);
    for (const char *at = words_folded(scope, title); *at != '\0'; at++) {
        builder_add_slice(&key, slice_of(*at == ' ' ? "-" : at, *at == ':' ? 0 : 1));
    }
    const char *named = words_lookup(scope, "builtin.name.", name, NULL);
    if (strcmp(words_say(scope, "language"), "en") == 0) {
        return title;
    }
    return named != NULL && strcmp(key.text, name) == 0
               ? words_capital(scope, named)
               : words_lookup(scope, "builtin.title.", key.text, title);
}

const char *words_name(struct scope *scope, enum words_object object, const char *id)
{
    if (current == NULL || id[0] == '\0') {
        return words_label(id);
    }
    if (!current->is_plain && object == WORDS_SUBJECT) { /* nobody votes on a document */
        object = WORDS_MEMBER;
    }
    if (!current->is_plain && object != WORDS_MEMBER && !words_has_random_id(id)) {
        return words_label(id);
    }
    const struct lookup *lookup = &lookups[object];
    const char *key = key_of(scope, object, id);
    const char *name = json_string_value(json_object_get(current->known, key));
    if (name == NULL) {
        current->misses += object == WORDS_MEMBER;
        name = ask(scope, lookup, id);
        if (json_object_set_new(current->known, key, json_string(name)) != 0) {
            scope_fail(scope);
        }
    }
    if (name[0] == '\0' && (object == WORDS_TRACK || object == WORDS_POLICY)) {
        name = words_capital(scope, words_of_name(scope, words_label(id)));
    }
    if (name[0] == '\0' && object == WORDS_GROUP) {
        name = words_capital(scope, words_lookup(scope, "builtin.name.", id, ""));
    }
    if (name[0] == '\0') {
        return words_label(id);
    }
    if (object == WORDS_GROUP || object == WORDS_MEETING || object == WORDS_TRACK ||
        object == WORDS_POLICY) {
        name = words_of_part(scope, id, name);
    }
    return lookup->is_quoted ? words_say(scope, "text.title", "title", words_of_title(scope, name))
                             : name;
}

const char *words_of_title(struct scope *scope, const char *title)
{
    static const char election[] = "Election: ";
    static const char nomination[] = "Nomination of ";
    if (strncmp(title, election, strlen(election)) == 0) {
        const char *group = title + strlen(election);
        return words_say(scope, "text.election", "group",
                         words_of_part(scope, words_folded(scope, group), group));
    }
    return strncmp(title, nomination, strlen(nomination)) == 0
               ? words_say(scope, "text.nomination", "name", title + strlen(nomination))
               : title;
}

const char *words_of_name(struct scope *scope, const char *name)
{
    struct builder spaced = builder_begin(scope);
    for (const char *at = name; *at != '\0'; at++) {
        builder_add_slice(&spaced, slice_of(*at == '-' || *at == '_' ? " " : at, 1));
    }
    return words_lookup(scope, "builtin.name.", name, spaced.text);
}

const char *words_subject(struct scope *scope, const char *subject)
{
    static const struct {
        const char *prefix;
        enum words_object object;
    } kinds[] = {{"proposal/", WORDS_PROPOSAL}, {"poll/", WORDS_POLL}, {"meeting/", WORDS_MEETING}};
    if (current == NULL || strcmp(words_label(subject), subject) != 0 ||
        (!current->is_plain && !words_has_random_id(subject))) {
        return NULL;
    }
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        size_t size = strlen(kinds[i].prefix);
        if (strncmp(subject, kinds[i].prefix, size) == 0 && subject[size] != '\0') {
            return words_name(scope, kinds[i].object, subject + size);
        }
    }
    const char *poll = strncmp(subject, "decision/", strlen("decision/")) == 0
                           ? subject + strlen("decision/")
                           : "";
    size_t size = strcspn(poll, "/");
    return size == 0 ? NULL
                     : words_name(scope, WORDS_POLL, scope_copy(scope, slice_of(poll, size)));
}
