/* See name.h. */
#include "client/words/name.h"

#include <string.h>

#include "client/answer/fields.h"
#include "client/words/time.h"

/* A search for namesakes reads thousands of members, and a report can name as many. */
#define SEARCHES_MAX 100u

struct names {
    struct source *source;
    json_t *known; /* by kind of object and id, so that a list asks once for each object */
    struct names *outer;
    unsigned searches;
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

void words_use_names(struct scope *scope, struct source *source)
{
    struct names *names = scope_allocate(scope, 1, sizeof *names);
    json_t *known = scope_json(scope, json_object());
    if (names != NULL && known != NULL) {
        *names = (struct names){.source = source, .known = known, .outer = current};
        current = names;
        (void)scope_own(scope, names, release);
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
    for (size_t i = 0; current != NULL && i < sizeof lookups / sizeof lookups[0]; i++) {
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
    return current != NULL;
}

struct source *words_source(void)
{
    return current == NULL ? NULL : current->source;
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
    if (name[0] == '\0' || is_unique(member.scope, name)) {
        return name;
    }
    return words_say(member.scope, "text.namesake", "name", name, "date",
                     words_day(member.scope, answer_u64(member, "time"), 0, false), "number",
                     answer_text(member, "number"));
}

/* Returns "" if the object has no name. A name is an ornament, so a failed query fails nothing. */
static const char *ask(struct scope *scope, const struct lookup *lookup, const char *id)
{
    struct scope round = {.parent = scope};
    enum conclave_code before = current->source->code;
    struct answer found = source_ask(current->source, lookup->method,
                                     PARAMS(param_text(lookup->param, id)), .scope = &round,
                                     .is_quiet = true);
    const char *name = scope_safe(scope, lookup == &lookups[WORDS_SUBJECT]
                                             ? distinct_name(found)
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
    const struct lookup *lookup = &lookups[object];
    const char *key = key_of(scope, object, id);
    const char *name = json_string_value(json_object_get(current->known, key));
    if (name == NULL) {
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
    if (current == NULL || strcmp(words_label(subject), subject) != 0) {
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
