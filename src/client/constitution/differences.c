/* Compares two files. Voters rely on the result, so it covers every key, also one that this release
 * does not know, and cuts nothing but the offsets of time zones. See planner.h. */
#include <string.h>

#include "client/answer/fields.h"
#include "client/constitution/planner.h"
#include "client/words/effect.h"
#include "client/words/group.h"
#include "client/words/meeting.h"
#include "client/words/name.h"
#include "client/words/rule.h"
#include "client/words/step.h"
#include "client/words/time.h"
#include "client/words/track.h"

static bool is_one_of(const char *key, const char *const *keys)
{
    while (*keys != NULL && strcmp(*keys, key) != 0) {
        keys++;
    }
    return *keys != NULL;
}

/* --- Values --- */

static const char *scalar_text(const char *key, struct answer value)
{
    static const char *const durations[] = {
        "second_call", "term",        "holdover",    "within",      "at_least",        "at_most",
        "open_for",    "after",       "for_ms",      "min_open_ms", "report_every",    "extend",
        "wait",        "open_within", "second",      "quiet",       "notice",          "before",
        "member_for",  "movable",     "early_close", "overtime",    "special_meeting", NULL};
    static const char letters[] =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_.:$>=";
    const char *text = answer_text(value, "");
    uint64_t number = answer_u64(value, "");
    if (!json_is_string(value.json)) {
        return json_is_true(value.json) ? "true" : json_is_false(value.json) ? "false" : "null";
    }
    if (number > 0 && is_one_of(key, durations)) {
        return words_length(value.scope, number);
    }
    if (number > 0 && (strcmp(key, "at") == 0 || strcmp(key, "until") == 0)) {
        return scope_time(value.scope, number);
    }
    return text[0] != '\0' && text[strspn(text, letters)] == '\0'
               ? text
               : words_member_text(answer_borrow(value.scope, NULL), text);
}

/* Returns a key as people write it. */
static const char *key_text(struct scope *scope, const char *key)
{
    return strcmp(key, "for_ms") == 0        ? "for"
           : strcmp(key, "min_open_ms") == 0 ? "min_open"
                                             : scalar_text("", answer_own(scope, json_string(key)));
}

/* Returns a value in the notation of a file. */
static const char *value_text(const char *key, struct answer value)
{
    struct builder text = builder_begin(value.scope);
    if (json_is_array(value.json) && strcmp(key, "changes") == 0) { /* of a time zone */
        return words_count(value.scope, "plan.offsets", answer_count(value, ""));
    }
    if (json_is_array(value.json)) {
        answer_foreach (item, value, "") {
            builder_add_item(&text, ", ", value_text(key, item));
        }
        return scope_format(value.scope, "[%s]", text.text);
    }
    if (!json_is_object(value.json)) {
        return scalar_text(key, value);
    }
    answer_foreach_field (name, inner, value, "") {
        builder_add_item(&text, ", ",
                         scope_format(value.scope, "%s: %s", key_text(value.scope, name),
                                      value_text(name, inner)));
    }
    return scope_format(value.scope, "{%s}", text.text);
}

/* --- Things that both files have --- */

static void compare_map(struct answer list, const char *place, struct answer before,
                        struct answer after);

static struct answer step_named(struct answer steps, const char *name)
{
    answer_foreach (step, steps, "") {
        if (answer_is(step, "name", name)) {
            return step;
        }
    }
    return answer_borrow(steps.scope, NULL);
}

static const char *step_order(struct answer steps)
{
    struct builder names = builder_begin(steps.scope);
    answer_foreach (step, steps, "") {
        builder_add_item(&names, " > ", answer_text(step, "name"));
    }
    return names.text;
}

static void compare_steps(struct answer list, const char *place, struct answer before,
                          struct answer after)
{
    struct scope *scope = list.scope;
    if (strcmp(step_order(before), step_order(after)) != 0) {
        words_add(list, words_say(scope, "plan.key.changed", "place", place, "key", "steps", "old",
                                  step_order(before), "new", step_order(after)));
    }
    answer_foreach (step, after, "") {
        const char *name = answer_text(step, "name");
        const char *inner = words_say(scope, "plan.place.step", "place", place, "name", name);
        struct answer old = step_named(before, name);
        if (old.json == NULL) {
            words_add(list,
                      words_say(scope, "plan.added", "place", inner, "what", value_text("", step)));
        } else {
            compare_map(list, inner, old, step);
        }
    }
}

static void compare_value(struct answer list, const char *place, const char *key,
                          struct answer before, struct answer after)
{
    struct scope *scope = list.scope;
    const char *name = key_text(scope, key);
    if (json_equal(before.json, after.json)) {
        return;
    }
    if (json_is_object(before.json) && json_is_object(after.json)) {
        compare_map(list, words_commas(scope, place, name), before, after);
    } else if (strcmp(key, "steps") == 0 && json_is_array(after.json)) {
        compare_steps(list, place, before, after);
    } else if (before.json == NULL) {
        words_add(list, words_say(scope, "plan.key.added", "place", place, "key", name, "new",
                                  value_text(key, after)));
    } else if (after.json == NULL) {
        words_add(list, words_say(scope, "plan.key.removed", "place", place, "key", name, "old",
                                  value_text(key, before)));
    } else {
        words_add(list, words_say(scope, "plan.key.changed", "place", place, "key", name, "old",
                                  value_text(key, before), "new", value_text(key, after)));
    }
}

/* Returns an object with the keys of both maps. */
static struct answer all_keys(struct answer before, struct answer after)
{
    struct answer keys = answer_own(after.scope, json_object());
    (void)json_object_update(keys.json, after.json);
    (void)json_object_update_missing(keys.json, before.json);
    return keys;
}

static void compare_map(struct answer list, const char *place, struct answer before,
                        struct answer after)
{
    answer_foreach_field (key, value, all_keys(before, after), "") {
        compare_value(list, place, key, answer_field(before, key), answer_field(after, key));
    }
}

/* --- The prose --- */

static struct answer lines_of(struct answer text)
{
    struct answer lines = words_list(text.scope);
    for (const char *rest = answer_text(text, ""); *rest != '\0';) {
        size_t size = strcspn(rest, "\n");
        words_add(lines, scope_copy(text.scope, slice_of(rest, size)));
        rest += size + (rest[size] != '\0');
    }
    return lines;
}

/* Adds the lines of `lines` that `others` lacks, or has less often. */
static void add_own_lines(struct answer list, const char *id, struct answer lines,
                          struct answer others)
{
    json_t *counts = scope_json(list.scope, json_object());
    answer_foreach (line, others, "") {
        const char *text = answer_text(line, "");
        json_int_t count = json_integer_value(json_object_get(counts, text));
        (void)json_object_set_new(counts, text, json_integer(count + 1));
    }
    answer_foreach (line, lines, "") {
        const char *text = answer_text(line, "");
        json_int_t count = json_integer_value(json_object_get(counts, text));
        (void)json_object_set_new(counts, text, json_integer(count - 1));
        if (count <= 0) {
            words_add(list, words_say(list.scope, id, "line", scalar_text("", line)));
        }
    }
}

static void compare_text(struct answer list, struct answer before, struct answer after)
{
    size_t count = answer_count(list, "");
    add_own_lines(list, "plan.text.removed", lines_of(before), lines_of(after));
    add_own_lines(list, "plan.text.added", lines_of(after), lines_of(before));
    if (answer_count(list, "") == count &&
        strcmp(answer_text(before, ""), answer_text(after, "")) != 0) {
        words_add(list,
                  words_say(list.scope, "plan.text.rearranged", "text", scalar_text("", after)));
    }
}

/* --- The sections --- */

static const char *describe_plainly(struct answer item)
{
    return value_text("", item);
}

/* The sentences about a policy or a track leave out details, so the notation follows them. */
static const char *with_notation(struct answer sentences, struct answer item)
{
    words_add(sentences, words_say(item.scope, "plan.written", "value", value_text("", item)));
    return words_list_join(sentences, " ");
}

static const char *describe_policy(struct answer policy)
{
    return with_notation(words_policy(policy, WORDS_IDS), policy);
}

static const char *describe_track(struct answer track)
{
    struct answer sentences = words_track(track);
    answer_foreach (step, track, "steps") {
        words_add(sentences, words_say(track.scope, "plan.step", "name", answer_text(step, "name"),
                                       "what", words_track_step(step, true)));
    }
    return with_notation(sentences, track);
}

static const struct section {
    const char *key;
    const char *place_id; /* the message that names one item */
    const char *first_id; /* the message that lists all items of a first constitution */
    const char *(*describe)(struct answer item);
    enum words_object object;
} sections[] = {
    {"groups", "plan.place.group", "plan.first.groups", describe_plainly, WORDS_GROUP},
    {"policies", "plan.place.policy", "plan.first.policies", describe_policy, WORDS_POLICY},
    {"tracks", "plan.place.track", "plan.first.tracks", describe_track, WORDS_TRACK},
    {"meetings", "plan.place.meeting", "plan.first.meetings", describe_plainly, WORDS_MEETING},
};

#define SECTION_COUNT (sizeof sections / sizeof sections[0])

static void compare_section(struct answer list, const struct section *section, struct answer before,
                            struct answer after)
{
    struct scope *scope = list.scope;
    answer_foreach_field (name, value, all_keys(before, after), "") {
        const char *place = words_say(scope, section->place_id, "name", name);
        struct answer old = answer_field(before, name);
        struct answer new = answer_field(after, name);
        if (old.json == NULL) {
            words_add(list, words_say(scope, "plan.added", "place", place, "what",
                                      section->describe(new)));
        } else if (new.json == NULL) {
            words_add(list, words_say(scope, "plan.removed", "place", place));
        } else {
            compare_map(list, place, old, new);
        }
    }
}

static void compare_powers(struct answer list, struct answer before, struct answer after)
{
    struct scope *scope = list.scope;
    answer_foreach_field (power, value, all_keys(before, after), "") {
        struct answer old = answer_field(before, power);
        struct answer new = answer_field(after, power);
        if (!json_equal(old.json, new.json)) {
            words_add(list, words_say(scope, "plan.power.changed", "power", power, "what",
                                      words_power(scope, power), "old", words_holders(old), "new",
                                      words_holders(new)));
        }
    }
}

static void list_first(struct answer list, struct answer file)
{
    for (size_t i = 0; i < SECTION_COUNT; i++) {
        struct answer names = words_list(list.scope);
        answer_foreach_field (name, value, file, sections[i].key) {
            words_add(names, name);
        }
        if (answer_count(names, "") > 0) {
            words_add(list, words_count(list.scope, sections[i].first_id, answer_count(names, ""),
                                        "names", words_and(names)));
        }
    }
    words_add_all(list, words_file_rules(file));
}

static void compare_files(struct answer list, struct answer before, struct answer after)
{
    answer_foreach_field (key, value, all_keys(before, after), "") {
        struct answer old = answer_field(before, key);
        struct answer new = answer_field(after, key);
        size_t i = 0;
        while (i < SECTION_COUNT && strcmp(sections[i].key, key) != 0) {
            i++;
        }
        if (i < SECTION_COUNT) {
            compare_section(list, &sections[i], old, new);
        } else if (strcmp(key, "powers") == 0) {
            compare_powers(list, old, new);
        } else if (strcmp(key, "text") == 0) {
            compare_text(list, old, new);
        } else {
            compare_value(list, words_say(list.scope, "plan.place.file"), key, old, new);
        }
    }
}

struct answer planner_differences(struct answer before, struct answer after)
{
    ASSERT(after.scope != NULL);
    struct answer phrases = words_list(after.scope);
    struct answer sentences = words_list(after.scope);
    if (before.json == NULL) {
        list_first(phrases, after);
    } else {
        compare_files(phrases, before, after);
    }
    answer_foreach (phrase, phrases, "") {
        const char *text = answer_text(phrase, "");
        words_add(sentences, text[strlen(text) - 1] == '.' ? words_capital(after.scope, text)
                                                           : words_sentence(after.scope, text));
    }
    return sentences;
}

/* --- The old and the new sentence --- */

/* Returns the sentences that `others` lacks, as one text. */
static const char *own_sentences(struct answer sentences, struct answer others)
{
    struct answer own = words_list(sentences.scope);
    answer_foreach (sentence, sentences, "") {
        const char *text = answer_text(sentence, "");
        words_add(own, answer_contains(others, "", text) ? "" : text);
    }
    return words_list_join(own, " ");
}

static void add_rewording(struct answer list, const char *place, const char *old, const char *new)
{
    const char *none = words_say(list.scope, "plan.line.no_rule");
    if (strcmp(old, new) != 0) {
        words_add_all(list, answer_own(list.scope, json_pack("[{s:s, s:s, s:s}]", "place",
                                                             words_capital(list.scope, place),
                                                             "old", old[0] == '\0' ? none : old,
                                                             "new", new[0] == '\0' ? none : new)));
    }
}

/* Describes a part of a file. `kind` is its section, "step" or "file". */
static struct answer sentences_of(const char *kind, struct answer part)
{
    struct answer sentences = words_list(part.scope);
    if (part.json == NULL) {
        return sentences;
    }
    if (strcmp(kind, "file") == 0) {
        return words_file_rules(part);
    }
    if (strcmp(kind, "groups") == 0) {
        words_add(sentences, words_sentence(part.scope, words_group(part)));
    } else if (strcmp(kind, "step") == 0) {
        words_add(sentences, words_track_step(part, true));
    }
    return strcmp(kind, "policies") == 0
               ? words_policy(part, words_have_names() ? WORDS_TITLES : WORDS_IDS)
           : strcmp(kind, "tracks") == 0 ? words_track(part)
                                         : sentences;
}

static const char *setting_value(const char *key, struct answer value)
{
    struct answer items = words_list(value.scope);
    if (json_is_boolean(value.json)) {
        return words_say(value.scope, json_is_true(value.json) ? "effect.yes" : "effect.no");
    }
    if (strcmp(key, "local") == 0) {
        return scope_time(value.scope, answer_u64(value, ""));
    }
    if (strcmp(key, "initial") == 0 && json_is_string(value.json)) {
        return words_name(value.scope, WORDS_SUBJECT, answer_text(value, ""));
    }
    if (!json_is_array(value.json) || strcmp(key, "changes") == 0) {
        return value_text(key, value);
    }
    answer_foreach (item, value, "") {
        words_add(items,
                  strcmp(key, "steps") == 0 ? words_step_name(item) : setting_value(key, item));
    }
    return answer_count(items, "") == 0 ? words_say(value.scope, "effect.none")
                                        : words_list_join(items, words_comma());
}

/* One side of a changed part, with the sentences that are being collected for it. */
struct side {
    const char *kind;
    struct answer part; /* a copy, which is_said changes for a moment */
    struct answer sentences;
};

/* Returns whether the sentences of a side would differ if `map`, which is within its part, had
 * another value at `key`. */
static bool is_said(const struct side *side, json_t *map, const char *key, json_t *other)
{
    struct scope scope = {.parent = side->part.scope};
    struct answer part = answer_borrow(&scope, side->part.json);
    struct answer with_own = sentences_of(side->kind, part);
    json_t *own = json_incref(json_object_get(map, key));
    (void)json_object_set(map, key, other != NULL ? other : json_null());
    bool differs = !json_equal(with_own.json, sentences_of(side->kind, part).json);
    (void)json_object_set_new(map, key, own);
    scope_clear(&scope);
    return differs;
}

/* Adds "Name: value." for each setting of `map` that differs from `others` although no sentence
 * shows it. So an amendment cannot hide a change from those who read only the sentences. */
static void add_unsaid(const struct side *side, const char *path, struct answer map,
                       struct answer others)
{
    struct scope *scope = side->part.scope;
    answer_foreach_field (key, value, map, "") {
        struct answer other = answer_field(others, key);
        const char *name = words_commas(
            scope, path,
            words_lookup(scope, "effect.field.", key, words_of_name(scope, key_text(scope, key))));
        if (json_object_size(value.json) > 0) {
            add_unsaid(side, name, value, other);
        } else if (!json_equal(value.json, other.json) &&
                   !is_said(side, map.json, key, other.json)) {
            words_add(side->sentences,
                      words_sentence(scope, words_say(scope, "effect.pair", "name", name, "value",
                                                      setting_value(key, value))));
        }
    }
}

static struct answer describe_side(const char *kind, struct answer part, struct answer other)
{
    struct side side = {.kind = kind, .sentences = sentences_of(kind, part)};
    if (words_have_names() && part.json != NULL) {
        side.part = answer_own(part.scope, json_deep_copy(part.json));
        if (strcmp(kind, "step") == 0) { /* its place names it */
            (void)json_object_del(side.part.json, "name");
        }
        add_unsaid(&side, "", side.part, other);
    }
    return side.sentences;
}

static void reword(struct answer list, const char *place, const char *kind, struct answer before,
                   struct answer after)
{
    if (json_equal(before.json, after.json)) {
        return;
    }
    struct answer old = after.json == NULL ? sentences_of(kind, before)
                                           : describe_side(kind, before, after);
    struct answer new = describe_side(kind, after, before);
    /* A part that comes or goes needs a row even if no sentence describes it. */
    if ((before.json == NULL || after.json == NULL) && json_equal(old.json, new.json)) {
        words_add(before.json == NULL ? new : old, words_sentence(list.scope, place));
    }
    add_rewording(list, place, own_sentences(old, new), own_sentences(new, old));
    answer_foreach (step, after, "steps") {
        const char *name = answer_text(step, "name");
        reword(list,
               words_say(list.scope, "plan.place.step", "place", place, "name",
                         words_have_names() ? words_step_name(step) : name),
               "step", step_named(answer_at(before, "steps"), name), step);
    }
}

/* Returns the settings of a file that belong to no section, power or text. */
static struct answer general_settings(struct answer file)
{
    struct answer rest = answer_own(file.scope, json_copy(file.json));
    for (size_t i = 0; i < SECTION_COUNT; i++) {
        (void)json_object_del(rest.json, sections[i].key);
    }
    (void)json_object_del(rest.json, "powers");
    (void)json_object_del(rest.json, "text");
    return rest;
}

static void reword_rest(struct answer list, struct answer before, struct answer after)
{
    struct scope *scope = list.scope;
    const char *file = words_say(scope, "plan.place.file");
    struct answer old = answer_at(before, "powers");
    struct answer new = answer_at(after, "powers");
    struct answer prose = words_list(scope);
    answer_foreach_field (power, value, all_keys(old, new), "") {
        add_rewording(list,
                      words_say(scope, "plan.place.power", "power", words_power(scope, power)),
                      words_sentence(scope, words_holders(answer_field(old, power))),
                      words_sentence(scope, words_holders(answer_field(new, power))));
    }
    reword(list, file, "file", general_settings(before), general_settings(after));
    compare_text(prose, answer_at(before, "text"), answer_at(after, "text"));
    add_rewording(list, file, "", words_sentence(scope, words_list_join(prose, "; ")));
}

struct answer planner_rewordings(struct answer before, struct answer after)
{
    struct answer list = words_list(after.scope);
    words_learn_titles(before);
    words_learn_titles(after);
    for (const struct section *section = sections; section < sections + SECTION_COUNT; section++) {
        struct answer olds = answer_at(before, section->key);
        struct answer news = answer_at(after, section->key);
        answer_foreach_field (name, value, all_keys(olds, news), "") {
            struct answer old = answer_field(olds, name);
            struct answer new = answer_field(news, name);
            if (words_have_names() || (old.json != NULL && new.json != NULL)) {
                reword(list,
                       words_say(list.scope, section->place_id, "name",
                                 words_name(list.scope, section->object, name)),
                       section->key, old, new);
            }
        }
    }
    if (words_have_names()) {
        reword_rest(list, before, after);
    }
    return list;
}
