/* See effect.h. A headline names the command and its main fields. All other fields follow it. */
#include "client/words/effect.h"

#include <string.h>
#include <utf8proc.h>

#include "client/answer/fields.h"
#include "client/words/attached.h"
#include "client/words/catalogue.h"
#include "client/words/name.h"
#include "client/words/time.h"
#include "common/base/decimal.h"
#include "common/base/memory.h"
#include "common/json/convert.h"

#define HEADLINE_FIELDS 3u
#define KEY_BYTES       32u
#define APPLY           "constitution.apply"
#define DIGEST_DIGITS   64u /* of a SHA-256 in hexadecimal */

/* The first row of a command whose fields are all in the body applies. */
static const struct headline {
    const char *kind;
    const char *id;
    const char *fields[HEADLINE_FIELDS];
} headlines[] = {
    {"cluster.archive", "effect.archive", {"before"}},
    {"cluster.describe", "effect.logo", {NULL}},
    {"cluster.set", "effect.settings", {NULL}},
    {"cluster.set-aside", "effect.set_aside", {"part", "entry"}},
    {"cluster.signers", "effect.signers", {"nodes"}},
    {"cluster.time", "effect.time", {"time"}},
    {"cluster.upgrade", "effect.upgrade", {"rules"}},
    {"comment.hide", "effect.hide", {"comment"}},
    {"comment.reopen", "effect.reopen", {"comment"}},
    {"comment.resolve", "effect.resolve", {"comment"}},
    {"comment.unhide", "effect.unhide", {"comment"}},
    {APPLY, "effect.amend_rules", {"file", "base"}},
    {APPLY, "effect.constitution", {"file"}},
    {"decision.state", "effect.statement", {"poll"}},
    {"departure.object", "effect.object_departure", {"id"}},
    {"departure.record", "effect.record_departure", {"id"}},
    {"group.add", "effect.add", {"members", "group"}},
    {"group.call-election", "effect.call_election", {"group", "seats", "term"}},
    {"group.elect", "effect.elect", {"members", "group"}},
    {"group.remove", "effect.remove_all", {"all", "group"}},
    {"group.remove", "effect.remove", {"members", "group"}},
    {"link.close", "effect.close_link", {"key"}},
    {"link.open", "effect.open_link", {"key"}},
    {"meeting.call", "effect.call", {"id", "at"}},
    {"meeting.cancel", "effect.cancel_meeting", {"id"}},
    {"meeting.close", "effect.adjourn", {"id", "resume_at"}},
    {"meeting.close", "effect.close_meeting", {"id"}},
    {"meeting.set-occurrence", "effect.occurrence", {"id", "day"}},
    {"meeting.update", "effect.change_meeting", {"id"}},
    {"meeting.write-minutes", "effect.minutes", {"id", "at"}},
    {"member.admit", "effect.admit", {"id"}},
    {"member.affiliate", "effect.affiliate", {"id", "affiliation"}},
    {"member.affiliate", "effect.change_affiliation", {NULL}},
    {"member.answer", "effect.answer", {"id", "status"}},
    {"member.confirm", "effect.confirm_join", {"id"}},
    {"member.invite", "effect.invite", {"people"}},
    {"member.leave", "effect.leave", {NULL}},
    {"member.recover", "effect.recover", {"id", "key"}},
    {"member.replace-keys", "effect.replace_keys", {"id", "key"}},
    {"member.remove-key", "effect.remove_key", {"id", "key"}},
    {"member.revoke", "effect.revoke", {"id"}},
    {"member.stop", "effect.stop", {NULL}},
    {"member.update", "effect.status", {"id", "status"}},
    {"member.update", "effect.weight", {"id", "weight"}},
    {"member.update", "effect.change_member", {"id"}},
    {"node.add", "effect.add_node", {"id"}},
    {"node.invite", "effect.invite_nodes", {"nodes", "expires"}},
    {"node.join", "effect.join_node", {"peer"}},
    {"node.lead", "effect.lead", {"id"}},
    {"node.remove", "effect.remove_node", {"id"}},
    {"node.uninvite", "effect.end_token", {NULL}},
    {"node.update", "effect.change_node", {"id"}},
    {"option.add", "effect.nominate", {"member", "id"}},
    {"option.add", "effect.nominate_main", {"member"}},
    {"option.add", "effect.rival", {"id"}},
    {"option.add", "effect.rival_main", {NULL}},
    {"poll.cancel", "effect.cancel_poll", {"id"}},
    {"poll.close", "effect.close_poll", {"id"}},
    {"poll.extend", "effect.extend_poll", {"id", "closes_at"}},
    {"poll.open", "effect.open_poll", {"id"}},
    {"poll.withdraw", "effect.withdraw_option", {"id", "option"}},
    {"proposal.amend", "effect.retitle", {"id", "revision", "title"}},
    {"proposal.amend", "effect.amend", {"id", "revision"}},
    {"proposal.amend", "effect.retitle_main", {"title"}},
    {"proposal.amend", "effect.amend_main", {NULL}},
    {"proposal.move", "effect.move", {"id", "to"}},
    {"proposal.move", "effect.move_main", {"to"}},
    {"proposal.reject", "effect.reject", {"id"}},
    {"proposal.repeat", "effect.repeat", {"id"}},
    {"proposal.transfer", "effect.transfer", {"id", "to"}},
    {"recovery.withdraw", "effect.withdraw_confirmation", {"id"}},
    {"task.add", "effect.add_task", {"owner", "on"}},
    {"task.update", "effect.change_task", {"task"}},
    {"text.restore", "effect.restore_texts", {"withholding"}},
    {"text.withhold", "effect.withhold", {"digests", "ground"}},
};

/* Fields by the form of their values. Each name stands between spaces. A string in any other field
 * is a text of a member. */
#define NAME_FIELDS                                                                       \
    " add_classes add_roles auto_replace_s ballot_checks before category classes client"  \
    " member option poll question"                                                        \
    " comment day entry group id kind members nodes number of on order owner part peer"   \
    " policy proposal reads remove_classes remove_roles repeat replaces role roles rules" \
    " status supersedes task to token winners "
#define TIME_FIELDS     " at claimed_at closes_at created due expires local resume_at time until "
#define DURATION_FIELDS " for_ms open_for_ms "
#define MEMBER_FIELDS   " member members of owner "
#define SUBJECT_FIELDS  " agenda on "
#define KEYWORD_FIELDS  " kind reads repeat status "
#define AMOUNT_FIELDS   " weight "

static bool is_listed(struct scope *scope, const char *names, const char *key)
{
    return strchr(key, ' ') == NULL && strstr(names, scope_format(scope, " %s ", key)) != NULL;
}

static bool is_label(const char *text)
{
    return text[0] != '\0' && strcmp(words_label(text), text) == 0;
}

/* Returns whether a text begins with a mark that could end its quotation, or open another one.
 * These are the English marks, and the characters of the language's "text.title" outside ASCII. */
static bool begins_with_quotation_mark(const char *text)
{
    utf8proc_int32_t point;
    char mark[sizeof point + 1] = {0};
    utf8proc_ssize_t size = utf8proc_iterate((const utf8proc_uint8_t *)text, -1, &point);
    if (size < 2) {
        return false;
    }
    memcpy(mark, text, (size_t)size);
    return strstr("“”", mark) != NULL || strstr(catalogue_find("text.title"), mark) != NULL;
}

const char *words_member_text(struct answer texts, const char *text)
{
    struct scope *scope = texts.scope;
    if (texts.json != NULL && text[0] != '\0') {
        words_add(texts, text);
        return words_say(scope, "effect.text", "number",
                         scope_number(scope, answer_count(texts, "")));
    }
    struct builder escaped = builder_begin(scope);
    for (const char *at = text; *at != '\0'; at++) {
        if (*at == '\\' || begins_with_quotation_mark(at)) {
            builder_add(&escaped, "\\");
        }
        builder_add_slice(&escaped, slice_of(at, 1));
    }
    return words_say(scope, "text.title", "title", scope_safe(scope, escaped.text));
}

static const char *name_words(struct answer texts, const char *name)
{
    return is_label(name) ? name : words_member_text(texts, name);
}

/* Returns a key as `conclave key show` prints it, so that voters can compare the two. */
static const char *key_words(struct answer texts, const char *hex)
{
    uint8_t key[KEY_BYTES];
    if (!convert_hex_parse(hex, key, sizeof key)) {
        return name_words(texts, hex);
    }
    const char *base64 =
        scope_own(texts.scope, convert_base64(slice_of(key, sizeof key)), memory_free);
    return base64 == NULL ? "" : scope_format(texts.scope, "ed25519:%s", base64);
}

/* The field `local` is a reading of the clock in a meeting's zone, so no zone may shift it. */
static const char *time_words(struct scope *scope, const char *key, uint64_t time_ms)
{
    if (time_ms == 0) {
        return words_say(scope, "effect.none");
    }
    return words_have_names() && strcmp(key, "local") != 0 ? words_date(scope, time_ms)
                                                           : scope_time(scope, time_ms);
}

/* Returns a name, a subject's title, or a step or keyword as pages show it, or else NULL. */
static const char *known_words(struct scope *scope, const char *key, const char *text)
{
    if (!is_label(text)) {
        return NULL;
    }
    if (is_listed(scope, SUBJECT_FIELDS, key)) {
        return words_subject(scope, text);
    }
    bool is_random_member = text[0] == 'm' && words_has_random_id(text);
    if (is_listed(scope, MEMBER_FIELDS, key) ||
        (is_random_member && is_listed(scope, NAME_FIELDS, key))) {
        return words_name(scope, WORDS_SUBJECT, text);
    }
    if (!words_have_names()) {
        return NULL;
    }
    if (strcmp(key, "to") == 0) {
        return words_lookup(scope, "builtin.name.", text, NULL);
    }
    return is_listed(scope, KEYWORD_FIELDS, key) ? words_lookup(scope, "effect.word.", text, NULL)
                                                 : NULL;
}

static const char *scalar_words(struct answer texts, const char *key, struct answer value)
{
    struct scope *scope = value.scope;
    const char *text = json_is_string(value.json) ? answer_text(value, "")
                                                  : answer_format(value, "{}");
    uint64_t number;
    if (strcmp(key, "key") == 0 || strcmp(key, "by") == 0) {
        return key_words(texts, text);
    }
    if (strcmp(key, "digests") == 0 && strlen(text) % DIGEST_DIGITS == 0) {
        return scope_number(scope, strlen(text) / DIGEST_DIGITS);
    }
    if (strcmp(key, "ground") == 0 && is_label(text)) {
        return words_lookup(scope, "effect.ground.", text, text);
    }
    if (decimal_parse_u64(text, &number)) {
        if (is_listed(scope, TIME_FIELDS, key)) {
            return time_words(scope, key, number);
        }
        if (is_listed(scope, DURATION_FIELDS, key)) {
            return words_length(scope, number);
        }
        return is_listed(scope, AMOUNT_FIELDS, key) ? words_figure(scope, number) : text;
    }
    if (json_is_integer(value.json)) {
        return text;
    }
    const char *known = known_words(scope, key, text);
    if (known != NULL) {
        return known;
    }
    if (!is_listed(scope, NAME_FIELDS, key)) {
        return words_member_text(texts, text);
    }
    if (strcmp(text, "$author") == 0 || strcmp(text, "$member") == 0) {
        return words_lookup(scope, "effect.placeholder.", text + 1, text);
    }
    return name_words(texts, text);
}

static const char *fields_words(struct answer texts, struct answer body,
                                const struct headline *shown);

/* The JSON parsers and the decoder of MessagePack limit the depth of this recursion. */
static const char *value_words(struct answer texts, const char *key, struct answer value)
{
    struct scope *scope = value.scope;
    if (json_is_boolean(value.json)) {
        return words_say(scope, json_is_true(value.json) ? "effect.yes" : "effect.no");
    }
    if (json_is_string(value.json) || json_is_integer(value.json)) {
        return scalar_words(texts, key, value);
    }
    if (answer_count(value, "") == 0) {
        return words_say(scope, "effect.none");
    }
    if (json_is_object(value.json)) {
        return scope_format(scope, "[%s]", fields_words(texts, value, NULL));
    }
    struct answer items = words_list(scope);
    answer_foreach (item, value, "") {
        const char *words = value_words(texts, key, item);
        words_add(items, json_is_array(item.json) ? scope_format(scope, "[%s]", words) : words);
    }
    return words_and_all(items);
}

static bool is_shown(const struct headline *shown, const char *key)
{
    for (size_t i = 0; shown != NULL && i < HEADLINE_FIELDS; i++) {
        if (shown->fields[i] != NULL && strcmp(shown->fields[i], key) == 0) {
            return true;
        }
    }
    /* The cluster only stores `source`. It has no force, and could differ from the file. The
     * whole plan has the hash. */
    return shown != NULL && strcmp(shown->kind, APPLY) == 0 &&
           (strcmp(key, "source") == 0 || strcmp(key, "replaces") == 0);
}

/* Describes all fields that the headline `shown` (NULL: none) does not have. */
static const char *fields_words(struct answer texts, struct answer body,
                                const struct headline *shown)
{
    struct scope *scope = body.scope;
    struct builder fields = builder_begin(scope);
    answer_foreach_field (key, value, body, "") {
        /* The cluster has verified a proof, and it tells a reader nothing. */
        if (!is_shown(shown, key) && (shown == NULL || strcmp(key, "proof") != 0)) {
            const char *name = words_lookup(scope, "effect.field.", key, NULL);
            name = name != NULL ? name : name_words(texts, key);
            builder_add_item(&fields, "; ",
                             words_say(scope, "effect.pair", "name", name, "value",
                                       value_words(texts, key, value)));
        }
    }
    return fields.text;
}

static const struct headline *find_headline(const char *kind, struct answer body)
{
    for (size_t i = 0; i < sizeof headlines / sizeof headlines[0]; i++) {
        bool fits = strcmp(headlines[i].kind, kind) == 0 && json_is_object(body.json);
        for (size_t j = 0; j < HEADLINE_FIELDS && headlines[i].fields[j] != NULL; j++) {
            fits = fits && answer_has(body, headlines[i].fields[j]);
        }
        if (fits) {
            return &headlines[i];
        }
    }
    return NULL;
}

/* The fields of headlines that are ids. `kinds` is the beginning of the kinds of commands. */
static const struct named_field {
    const char *kinds;
    const char *key;
    enum words_object object;
} named_fields[] = {
    {"decision.", "poll", WORDS_POLL},         {"member.", "id", WORDS_SUBJECT},
    {"group.", "members", WORDS_SUBJECT},      {"group.", "group", WORDS_GROUP},
    {"meeting.", "id", WORDS_MEETING},         {"poll.", "id", WORDS_POLL},
    {"proposal.", "id", WORDS_PROPOSAL},       {"task.", "owner", WORDS_MEMBER},
    {"proposal.transfer", "to", WORDS_MEMBER}, {"option.", "id", WORDS_PROPOSAL},
    {"departure.", "id", WORDS_SUBJECT},       {"recovery.", "id", WORDS_SUBJECT},
    {"option.", "member", WORDS_SUBJECT},      {"text.", "of", WORDS_MEMBER},
};

static const char *named_words(struct answer texts, const struct named_field *field,
                               struct answer value)
{
    if (json_is_string(value.json) && is_label(answer_text(value, ""))) {
        return words_name(value.scope, field->object, answer_text(value, ""));
    }
    if (!json_is_array(value.json) || answer_count(value, "") == 0) {
        return value_words(texts, field->key, value);
    }
    struct answer names = words_list(value.scope);
    answer_foreach (item, value, "") {
        words_add(names, named_words(texts, field, item));
    }
    return words_and_all(names);
}

/* Lists the members of a member.invite. Their ids say who they are, because the name in the command
 * does not count for a member who is invited again. */
static const char *invitees_words(struct answer texts, struct answer people)
{
    struct answer names = words_list(people.scope);
    answer_foreach (person, people, "") {
        const char *id = answer_text(person, "id");
        words_add(names, is_label(id) ? words_name(people.scope, WORDS_MEMBER, id)
                                      : name_words(texts, id));
    }
    return words_and_all(names);
}

static const char *headline_value(struct answer texts, const char *kind, const char *key,
                                  struct answer value)
{
    if (strcmp(kind, "group.call-election") == 0 && strcmp(key, "group") != 0) {
        const char *id = words_id(value.scope, "effect.called.", answer_text(value, ""));
        return id != NULL ? words_say(value.scope, id) : value_words(texts, key, value);
    }
    if (strcmp(kind, "member.invite") == 0 && json_is_array(value.json)) {
        return invitees_words(texts, value);
    }
    for (size_t i = 0; i < sizeof named_fields / sizeof named_fields[0]; i++) {
        const struct named_field *field = &named_fields[i];
        if (strcmp(key, field->key) == 0 &&
            strncmp(kind, field->kinds, strlen(field->kinds)) == 0) {
            return named_words(texts, field, value);
        }
    }
    return value_words(texts, key, value);
}

/* Returns the id of the headline's message. */
static const char *message_of(const struct headline *headline, struct answer body)
{
    if (words_have_names() && strcmp(headline->id, "effect.status") == 0) {
        const char *id = words_id(body.scope, "effect.makes.", answer_text(body, "status"));
        return id != NULL ? id : headline->id;
    }
    /* A motion can move to `postpone` or `reject`, which are not steps. A move by a chair or a
     * manager has `why`, and its target is always a step. */
    if (strcmp(headline->kind, "proposal.move") == 0 && !answer_has(body, "why")) {
        bool has_id = answer_has(body, "id");
        if (answer_is(body, "to", "postpone")) {
            return has_id ? "effect.postpone" : "effect.postpone_main";
        }
        if (answer_is(body, "to", "reject")) {
            return has_id ? "effect.reject" : "effect.reject_main";
        }
    }
    return headline->id;
}

static const char *headline_words(struct answer texts, const struct headline *headline,
                                  struct answer body)
{
    const char *id_and_values[2 + 2 * HEADLINE_FIELDS] = {message_of(headline, body)};
    for (size_t i = 0; i < HEADLINE_FIELDS && headline->fields[i] != NULL; i++) {
        const char *key = headline->fields[i];
        id_and_values[1 + 2 * i] = key;
        id_and_values[2 + 2 * i] =
            strcmp(key, "file") == 0
                ? words_member_text(texts, answer_text(body, "file.title"))
                : headline_value(texts, headline->kind, key, answer_field(body, key));
    }
    return words_fill(body.scope, NULL, id_and_values);
}

/* Describes a cluster.describe, with a clause for each field. */
static const char *settings_words(struct answer texts, struct answer body)
{
    struct scope *scope = body.scope;
    struct answer clauses = words_list(scope);
    answer_foreach_field (key, value, body, "") {
        const char *id =
            words_id(scope, answer_is(value, "", "") ? "effect.unset." : "effect.set.", key);
        const char *words = value_words(texts, key, value);
        words_add(clauses, id != NULL ? words_say(scope, id, "value", words)
                                      : words_say(scope, "effect.pair", "name",
                                                  name_words(texts, key), "value", words));
    }
    return words_and_all(clauses);
}

static const char *command_words(struct answer texts, const char *kind, struct answer body)
{
    struct scope *scope = body.scope;
    if (strcmp(kind, "cluster.describe") == 0 && json_object_size(body.json) > 0 &&
        answer_field(body, "logo").json == NULL) {
        return settings_words(texts, body);
    }
    const struct headline *headline = find_headline(kind, body);
    const char *first = headline != NULL
                            ? headline_words(texts, headline, body)
                            : words_say(scope, "effect.command", "kind", name_words(texts, kind));
    return words_note(scope, first,
                      json_is_object(body.json) ? fields_words(texts, body, headline)
                                                : value_words(texts, "", body));
}

const char *words_effect_for_agent(struct answer effect, struct answer texts)
{
    if (!json_is_object(effect.json) || answer_count(effect, "") == 0) {
        return words_say(effect.scope, "effect.command", "kind", value_words(texts, "", effect));
    }
    struct answer commands = words_list(effect.scope);
    answer_foreach_field (kind, body, effect, "") {
        words_add(commands, command_words(texts, kind, body));
    }
    return words_and_all(commands);
}

const char *words_effect(struct answer effect)
{
    return words_effect_for_agent(effect, answer_borrow(effect.scope, NULL));
}

const char *words_effect_fields(struct answer body)
{
    return fields_words(answer_borrow(body.scope, NULL), body, NULL);
}

struct answer words_effects_for_agent(struct answer effects, struct answer texts)
{
    struct answer lines = words_list(effects.scope);
    answer_foreach (effect, effects, "") {
        const char *line = words_effect_for_agent(effect, texts);
        words_add(lines, effect_index > 0 && words_effects_attach(effects)
                             ? words_say(effects.scope, "effect.carried", "effect", line)
                             : line);
    }
    return lines;
}

struct answer words_effects(struct answer effects)
{
    return words_effects_for_agent(effects, answer_borrow(effects.scope, NULL));
}

struct answer words_amendment(struct answer effects)
{
    answer_foreach (effect, effects, "") {
        if (answer_field(effect, APPLY).json != NULL) {
            return answer_field(effect, APPLY);
        }
    }
    return answer_borrow(effects.scope, NULL);
}
