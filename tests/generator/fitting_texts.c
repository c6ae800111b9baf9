/* Chooses ids, texts, words and bytes. See fitting.h. */
#include <ctype.h>
#include <inttypes.h>
#include <stdarg.h>

#include "common/auth/statement.h"
#include "generator/fitting.h"
#include "generator/fitting_access.h"
#include "generator/fitting_bound.h"
#include "generator/fitting_conditions.h"
#include "generator/fitting_hidden.h"
#include "generator/fitting_nodes.h"
#include "generator/fitting_recovery.h"
#include "generator/fitting_reviews.h"
#include "generator/marked.h"
#include "generator/queries.h"

#define PICK(array_) (array_)[sim_random_below(&draft->random, sizeof(array_) / sizeof(*(array_)))]
#define TRIES        4u
#define MINUTES      "the bytes of imported minutes"

void fitting_append(struct buffer *text, const char *format, ...)
{
    char line[512];
    va_list arguments;
    va_start(arguments, format);
    int size = vsnprintf(line, sizeof line, format, arguments);
    va_end(arguments);
    ASSERT(size >= 0 && (size_t)size < sizeof line);
    buffer_append(text, line, (size_t)size);
}

void fitting_label(const struct schema_field *field, uint32_t number,
                   char label[LIMIT_LABEL_BYTES + 1])
{
    static const char *const classes[] = {"council", "general"};
    static const char *const roles[] = {"chair", "expert:technical", "operator"};
    bool is_role = strstr(field->name, "roles") != NULL;
    if (number < (is_role ? 3u : 2u)) {
        (void)snprintf(label, LIMIT_LABEL_BYTES + 1, "%s", (is_role ? roles : classes)[number]);
    } else {
        int digits = number < 3 ? 1 : (int)LIMIT_LABEL_BYTES - 1;
        (void)snprintf(label, LIMIT_LABEL_BYTES + 1, "l%0*" PRIu32, digits, number);
    }
}

/* --- Ids --- */

static bool has_field(const struct schema_field *field, const char *name)
{
    while (field->name != NULL && !same(field->name, name)) {
        field++;
    }
    return field->name != NULL;
}

/* Returns whether a command is likely to be accepted for this object. */
static bool suits(struct draft *draft, const char *topic, const struct name *name)
{
    char method[2 * LIMIT_ID_BYTES];
    struct query_answer answer;
    (void)snprintf(method, sizeof method, "%.*s.get", (int)strcspn(topic, "."), topic);
    bool is_poll = same(method, "poll.get");
    bool is_policy = same(method, "policy.get");
    bool is_series = draft->history->times.has_constitution &&
                     same(topic, "meeting.set-occurrence");
    if (!is_poll && !is_policy && !is_series && !same(method, "proposal.get")) {
        return true;
    }
    const msgpack_object *object = queries_get(draft->history, method, name->id, &answer);
    const msgpack_object *counting = value_get(value_get(object, "policy"), "method");
    bool suitable;
    if (is_poll) {
        const msgpack_object *first = value_item(value_get(object, "questions"), 0);
        suitable = value_is(value_get(object, "state"), "open") !=
                       same(draft->name, "decision.state") &&
                   (!same(draft->name, "poll.withdraw") || value_get(first, "options") != NULL);
    } else if (is_series) {
        suitable = value_bytes(value_get(object, "repeat")).size > 0 &&
                   value_is(value_get(object, "status"), "called") &&
                   !value_is(value_get(object, "origin"), "constitution");
    } else if (is_policy) {
        suitable = has_field(draft->fields, "options")
                       ? !value_is(counting, "yesno")
                       : value_is(counting, "yesno") || value_is(counting, "score");
    } else if (same(draft->name, "proposal.review")) {
        suitable = value_is(value_get(value_get(object, "step"), "kind"), "review");
    } else {
        suitable = value_is(value_get(object, "stage"),
                            same(draft->owner, "replaces") ? "accepted" : "submitted");
    }
    queries_close(&answer);
    return suitable;
}

static const char *pick_id(struct draft *draft, const char *topic, bool suitable)
{
    if (draft->subject == NULL && draft->given != NULL) {
        draft->subject = draft->given;
        return draft->given->id;
    }
    const struct name *name = names_pick(&draft->history->names, topic, &draft->random);
    for (unsigned i = 0; name != NULL && suitable && i < TRIES && !suits(draft, topic, name); i++) {
        name = names_pick(&draft->history->names, topic, &draft->random);
    }
    draft->subject = draft->subject == NULL ? name : draft->subject;
    return name == NULL ? "none" : name->id;
}

/* Appends a step of the track of the draft's proposal, or "done". */
static void append_step(struct draft *draft, struct buffer *text)
{
    struct query_answer proposal;
    struct query_answer track;
    char id[LIMIT_ID_BYTES + 1] = "";
    const msgpack_object *object = queries_get(draft->history, "proposal.get",
                                               draft->subject == NULL ? "" : draft->subject->id,
                                               &proposal);
    (void)value_copy_id(id, value_bytes(value_get(object, "track"))); /* none: no steps */
    object = queries_get(draft->history, "track.get", id, &track);
    const msgpack_object *steps = value_get(value_get(object, "track"), "steps");
    uint32_t place = (uint32_t)sim_random_below(&draft->random, value_count(steps) + 1);
    struct slice name = place == value_count(steps)
                            ? slice_of_text("done")
                            : value_bytes(value_get(value_item(steps, place), "name"));
    buffer_append(text, name.data, name.size);
    queries_close(&track);
    queries_close(&proposal);
}

static void append_id(struct draft *draft, const struct schema_field *field, struct buffer *text)
{
    if (same(field->name, "q") || same(field->name, "question") || same(field->name, "option")) {
        fitting_append(text, "%c%" PRIu32, field->name[0], draft->position);
    } else if (same(draft->name, "proposal.move") && same(field->name, "to")) {
        append_step(draft, text);
    } else {
        bool suitable = !draft->is_query && chance(&draft->random, 92);
        fitting_append(text, "%s",
                       pick_id(draft,
                               names_topic_in(&draft->history->names, draft->name, field->name),
                               suitable));
    }
}

/* Appends an unused id. Sometimes it is a used one, or that of the poll of a track's vote. Items of
 * a list are named by their position: q0 and q1 are the first questions. */
static void append_new_id(struct draft *draft, struct buffer *text)
{
    if (draft->owner != draft->name) {
        fitting_append(text, "%c%" PRIu32, draft->owner[0], draft->position);
    } else if (chance(&draft->random, 12)) {
        fitting_append(
            text, "%s",
            pick_id(draft, chance(&draft->random, 80) ? draft->name : "proposal", false));
    } else {
        fitting_append(text, "%.3s-%" PRIu64, draft->name, draft->history->serial);
    }
}

/* --- Texts --- */

static void append_subject(struct draft *draft, struct buffer *text)
{
    static const char *const topics[] = {"proposal", "proposal", "proposal",
                                         "poll",     "decision", "meeting"};
    const char *topic = PICK(topics);
    if (same(topic, "decision")) {
        fitting_append(text, "decision/%s/q0", pick_id(draft, "poll", false));
    } else {
        fitting_append(text, "%s/%s", topic, pick_id(draft, topic, false));
    }
}

/* Appends the `after` of a query whose places have a form of their own. */
static void append_place(struct draft *draft, struct buffer *text)
{
    const struct name *place = names_pick(&draft->history->names, "place", &draft->random);
    uint64_t form = sim_random_below(&draft->random, 5);
    if (form == 0) {
        append_subject(draft, text);
    } else if (form == 1) {
        fitting_append(text, "%s/q0", pick_id(draft, "poll", false));
    } else if (form == 2) {
        fitting_append(text, "1/%s", pick_id(draft, "member", false));
    } else {
        fitting_append(text, "%s", place == NULL ? "1" : place->id);
    }
}

/* Appends the day of a coming occurrence of the draft's meeting. Under a constitution it is often a
 * late one, which has not ended yet when an effect runs. */
static void append_day(struct draft *draft, struct buffer *text)
{
    struct query_answer answer;
    const msgpack_object *items =
        value_get(queries_get(draft->history, "meeting.occurrences",
                              draft->subject == NULL ? "" : draft->subject->id, &answer),
                  "items");
    bool may_be_late = draft->history->times.has_constitution && value_count(items) > 0;
    uint64_t place = sim_random_below(&draft->random, may_be_late ? value_count(items) : 4);
    const msgpack_object *item = value_item(items, (uint32_t)place);
    struct slice day = item == NULL ? slice_of_text("2026-01-08")
                                    : value_bytes(value_get(item, "day"));
    buffer_append(text, day.data, day.size);
    queries_close(&answer);
}

static void append_text(struct draft *draft, const struct schema_field *field, struct buffer *text)
{
    static const char *const categories[] = {"technical", "docs", "Process"};
    static const char *const affiliations[] = {"Acme", "ACME", "Initech", ""};
    static const char *const reviewers[] = {"general", "general", "chair", "expert:technical"};
    static const char *const constants[][2] = {
        {"class", "council"}, {"domain", "technical"}, {"model", "m1"}, {"section", "Because"}};
    const char *name = field->name;
    for (size_t i = 0; i < sizeof constants / sizeof constants[0]; i++) {
        if (same(name, constants[i][0])) {
            fitting_append(text, "%s", constants[i][1]);
            return;
        }
    }
    if (same(name, "on") || (same(name, "topic") && chance(&draft->random, 40))) {
        append_subject(draft, text);
    } else if (same(name, "day") ||
               (same(name, "after") && same(draft->name, "meeting.occurrences"))) {
        append_day(draft, text);
    } else if (same(draft->owner, "zone")) {
        fitting_append(text, "Zone/%" PRIu64, sim_random_below(&draft->random, 2));
    } else if (same(name, "after")) {
        append_place(draft, text);
    } else if (same(name, "affiliation")) {
        fitting_append(text, "%s", PICK(affiliations));
    } else if (same(draft->owner, "cap")) {
        fitting_append(text, "1/%" PRIu64, 2 + sim_random_below(&draft->random, 3));
    } else if (same(name, "supersedes")) {
        fitting_append(text, "%s/q0", pick_id(draft, "poll", false));
    } else if (same(name, "category") && draft->plain) {
        fitting_append(text, "c%" PRIu32, draft->position);
    } else if (same(name, "category") || same(name, "search")) {
        fitting_append(text, "%s", PICK(categories));
    } else if (same(draft->name, "text.search") || same(draft->name, "text.find") ||
               same(name, "named")) {
        fitting_append(text, "%s", chance(&draft->random, 50) ? "because SO" : "te");
    } else if (same(name, "by")) {
        fitting_append(text, "%s", PICK(reviewers));
    } else if (same(name, "peer") || same(name, "client")) {
        fitting_append(text, "127.0.0.1:%" PRIu64,
                       1024 + draft->history->serial % 30000 * 2 + (*name == 'p'));
    } else if (field->type == SCHEMA_PROSE) {
        const struct person *person =
            people_pick(&draft->history->people, ROLES_ALL, &draft->random);
        bool capital = sim_random_below(&draft->random, 2) == 0;
        fitting_append(text, "Because @%c%s" MARKED_PROSE ".\n",
                       capital ? toupper((unsigned char)person->id[0]) : person->id[0],
                       person->id + 1);
    } else {
        fitting_append(text, MARKED_LINE "%" PRIu64, sim_random_below(&draft->random, 100));
    }
}

/* Appends one of the allowed words, most often the first. */
static void append_word(struct draft *draft, const char *help, struct buffer *text)
{
    struct slice word;
    uint32_t count = names_word(help, 0, &word);
    if (chance(&draft->random, 75)) {
        (void)names_word(help, (uint32_t)sim_random_below(&draft->random, count), &word);
    }
    buffer_append(text, word.data, word.size);
}

/* --- Bytes --- */

static void append_proof(struct draft *draft, struct buffer *bytes)
{
    uint8_t proof[AUTH_SIGNATURE_BYTES];
    const struct auth_key *key = draft->new_key == NULL ? draft->signer : draft->new_key;
    struct slice member = slice_of_text(draft->author->id);
    if (same(draft->name, "member.rotate-key")) {
        statement_rotation(bytes, draft->history->cluster_id, member, draft->signer->public_key,
                           key->public_key);
    } else {
        statement_new_key(bytes, draft->history->cluster_id, member, key->public_key);
    }
    auth_sign(key, buffer_slice(bytes), proof);
    buffer_clear(bytes);
    buffer_append(bytes, proof, sizeof proof);
}

/* Appends the hash of the questions of the draft's poll. */
static void append_asked(struct draft *draft, struct buffer *bytes)
{
    struct query_answer answer;
    const msgpack_object *poll = queries_get(
        draft->history, "poll.get", draft->subject == NULL ? "" : draft->subject->id, &answer);
    struct slice asked = value_bytes(value_get(poll, "asked"));
    buffer_append(bytes, asked.data, asked.size);
    queries_close(&answer);
}

static void append_bytes(struct draft *draft, const struct schema_field *field,
                         struct buffer *bytes)
{
    uint8_t hash[AUTH_SHA256_BYTES];
    if (same(field->name, "key")) {
        bool is_new = !same(draft->name, "member.remove-key") && chance(&draft->random, 95);
        uint64_t own = sim_random_below(&draft->random, draft->author->key_count);
        draft->new_key = is_new ? people_new_key(draft->history, draft->key_count++)
                                : draft->author->keys[own];
        buffer_append(bytes, draft->new_key->public_key, AUTH_PUBLIC_KEY_BYTES);
    } else if (same(field->name, "proof")) {
        append_proof(draft, bytes);
    } else if (same(field->name, "question")) {
        append_asked(draft, bytes);
    } else if (same(field->name, "logo")) {
        fitting_append(bytes, "%s", chance(&draft->random, 80) ? "\x89PNG\r\n\x1a\n" : "");
    } else if (same(field->name, "bytes")) {
        fitting_append(bytes, MINUTES);
    } else if (same(field->name, "digests")) { /* of a fifth of the titles and names */
        for (unsigned i = 0; i < 20; i++) {
            char line[sizeof MARKED_LINE "99"];
            (void)snprintf(line, sizeof line, MARKED_LINE "%u",
                           (unsigned)sim_random_below(&draft->random, 100) % 100);
            auth_sha256(slice_of_text(line), hash);
            buffer_append(bytes, hash, sizeof hash);
        }
    } else if (same(field->name, "sha256")) {
        auth_sha256(slice_of_text(MINUTES), hash);
        buffer_append(bytes, hash, sizeof hash);
    } else {
        while (bytes->size < field->min) {
            uint8_t byte = (uint8_t)sim_random_next(&draft->random);
            buffer_append(bytes, &byte, 1);
        }
    }
}

void fitting_slice(struct draft *draft, const struct schema_field *field, struct buffer *text)
{
    if (conditions_slice(draft, field, text) || hiding_slice(draft, field, text) ||
        reviewing_slice(draft, field, text) || recovery_slice(draft, field, text) ||
        nodes_slice(draft, field, text) || access_slice(draft, field, text) ||
        bound_slice(draft, field, text)) {
        return;
    }
    if (field->type == SCHEMA_ID) {
        append_id(draft, field, text);
    } else if (field->type == SCHEMA_NEW_ID) {
        append_new_id(draft, text);
    } else if (field->type == SCHEMA_WORD) {
        append_word(draft, field->help, text);
    } else if (field->type == SCHEMA_BYTES) {
        append_bytes(draft, field, text);
    } else {
        append_text(draft, field, text);
    }
}
