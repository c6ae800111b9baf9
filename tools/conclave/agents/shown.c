/* See shown.h. */
#include "agents/shown.h"

#include <inttypes.h>
#include <string.h>

#include "agents/reading.h"
#include "common/base/memory.h"
#include "common/json/convert.h"
#include "voting/option_answer.h"
#include "voting/option_order.h"

#define ITEM_BYTES 512u /* assumed size of a question or an option without its proposal's text */
#define WORD_BYTES 128u /* longer words can be split between two parts */

/* --- Reading --- */

json_t *shown_proposal(struct agent *agent, const json_t *question, uint64_t index,
                       struct mcp_result *result)
{
    struct body params;
    body_init(&params);
    body_text(&params, "id", convert_text(question, "proposal"));
    body_u64(&params, "revision", convert_u64(question, "proposal_revision"));
    json_t *proposal = reading_ask(agent, "proposal.get", &params, index, result);
    json_t *shown =
        proposal == NULL
            ? NULL
            : json_pack("{s:s, s:s, s:s, s:s}", "author", reading_writer(proposal, "sha256"),
                        "titled_by", reading_writer(proposal, "title"), "title",
                        convert_text(proposal, "title"), "body", convert_text(proposal, "body"));
    json_decref(proposal);
    return shown;
}

/* Adds the proposal of a question or an option as its field `about`, if it has one. Uses the cache
 * agent->texts to avoid a query. Adds the proposal to `texts`, which becomes the next cache. */
static bool add_proposal(struct agent *agent, json_t *question, uint64_t index, json_t *texts,
                         struct mcp_result *result)
{
    char revision[LIMIT_ID_BYTES + 32];
    if (convert_is_null(question, "proposal")) {
        return true;
    }
    (void)snprintf(revision, sizeof revision, "%s/%" PRIu64, convert_text(question, "proposal"),
                   convert_u64(question, "proposal_revision"));
    json_t *about = json_incref(json_object_get(agent->texts, revision));
    about = about == NULL ? shown_proposal(agent, question, index, result) : about;
    return about != NULL && json_object_set(texts, revision, about) == 0 &&
           json_object_set_new(question, "about", about) == 0;
}

/* Adds the options of a question in the order for the agent's member, as its field `shown`. */
static bool add_options(struct agent *agent, const char *poll, json_t *question,
                        struct mcp_result *result)
{
    uint8_t cluster_id[CONCLAVE_CLUSTER_ID_BYTES];
    if (!option_question(answer_borrow(NULL, question))) {
        return true;
    }
    if (conclave_cluster_id(agent->cli->client, cluster_id) != CONCLAVE_OK) {
        agent_fail_client(agent, NULL, result);
        return false;
    }
    json_t *shown = option_order(cluster_id, poll, answer_borrow(&agent->scope, question),
                                 reading_member(agent))
                        .json;
    if (json_object_set(question, "shown", shown) != 0) {
        agent_fail(result, "out of memory");
        return false;
    }
    return true;
}

/* Adds the options of a question, and the proposals that it and its options are about. */
static bool complete_question(struct agent *agent, const json_t *poll, json_t *question,
                              json_t *texts, struct mcp_result *result)
{
    uint64_t index = convert_u64(poll, "applied");
    bool good = add_options(agent, convert_text(poll, "id"), question, result) &&
                add_proposal(agent, question, index, texts, result);
    const json_t *options = json_object_get(question, "shown");
    for (size_t i = 0; good && i < json_array_size(options); i++) {
        good = add_proposal(agent, json_array_get(options, i), index, texts, result);
    }
    return good;
}

json_t *shown_read(struct agent *agent, const char *id, struct mcp_result *result)
{
    if (!reading_may_see(agent, id, result)) {
        return NULL;
    }
    struct body params;
    body_init(&params);
    body_text(&params, "id", id);
    json_t *poll = reading_ask(agent, "poll.get", &params, 0, result);
    json_t *questions = json_object_get(poll, "questions");
    /* Cache the proposals, because an agent reads a long poll by many calls. This is safe, because
     * a revision never changes. */
    json_t *texts = json_object();
    bool good = poll != NULL;
    for (size_t i = 0; good && i < json_array_size(questions); i++) {
        good = complete_question(agent, poll, json_array_get(questions, i), texts, result);
    }
    json_decref(agent->texts);
    agent->texts = texts;
    if (!good) {
        json_decref(poll);
        return NULL;
    }
    return poll;
}

/* --- Parts --- */

/* Moves to the next question or option. Sets `item` to it, with its whole text, and `begin` to the
 * offset at which it begins. Returns false at the end of the poll. */
static bool next_item(struct shown_walk *walk, struct shown_item *item, size_t *begin)
{
    const json_t *question =
        json_array_get(json_object_get(walk->poll, "questions"), walk->question);
    const json_t *options = json_object_get(question, "shown");
    if (question == NULL) {
        return false;
    }
    *item = (struct shown_item){.question = walk->question};
    if (walk->option > 0) {
        item->option = json_array_get(options, walk->option - 1);
    }
    const json_t *about = json_object_get(item->option == NULL ? question : item->option, "about");
    item->text = slice_of_text(convert_text(about, "body"));
    *begin = walk->offset;
    walk->offset += ITEM_BYTES + item->text.size;
    if (walk->option++ == json_array_size(options)) {
        walk->option = 0;
        walk->question++;
    }
    return true;
}

unsigned shown_part_count(const json_t *poll)
{
    struct shown_walk walk = {.poll = poll};
    struct shown_item item;
    size_t begin;
    while (next_item(&walk, &item, &begin)) {
    }
    return walk.offset == 0 ? 1
                            : (unsigned)((walk.offset + SHOWN_PART_BYTES - 1) / SHOWN_PART_BYTES);
}

/* Returns an offset near `at` where the text can be split: the beginning of the word there, or of
 * the character if the word is long. Does not split sequences of characters that are displayed as
 * one, such as some emojis. */
static size_t align(struct slice text, size_t at)
{
    if (at >= text.size) {
        return text.size;
    }
    while (at > 0 && (text.data[at] & 0xc0u) == 0x80u) {
        at--;
    }
    for (size_t begin = at; at - begin < WORD_BYTES; begin--) {
        if (begin == 0 || text.data[begin - 1] == ' ' || text.data[begin - 1] == '\n') {
            return begin;
        }
    }
    return at;
}

struct slice shown_piece(struct slice text, size_t from, size_t size)
{
    size_t begin = align(text, from);
    size_t end = from + size < text.size ? align(text, from + size) : text.size;
    return slice_of(text.data + begin, end - begin);
}

bool shown_next(struct shown_walk *walk, unsigned part, struct shown_item *item)
{
    ASSERT(walk != NULL && item != NULL && part > 0);
    size_t part_begin = (size_t)(part - 1) * SHOWN_PART_BYTES;
    size_t part_end = part_begin + SHOWN_PART_BYTES;
    size_t begin;
    while (walk->offset < part_end && next_item(walk, item, &begin)) {
        struct slice whole = item->text;
        size_t text_begin = begin + ITEM_BYTES;
        size_t from = part_begin > text_begin ? part_begin - text_begin : 0;
        size_t until = part_end > text_begin ? part_end - text_begin : 0;
        item->begins = begin >= part_begin;
        item->text = from < until && from < whole.size ? shown_piece(whole, from, until - from)
                                                       : slice_of(whole.data, 0);
        if (item->begins || item->text.size > 0) {
            return true;
        }
    }
    return false;
}

/* --- Hashes --- */

/* Returns the fields of a question that determine what an answer to it means. */
static json_t *meaning_of(const json_t *question)
{
    static const char *const fields[] = {
        "question", "title",      "proposal", "proposal_revision",
        "rule",     "supersedes", "replaces", "about",
        "options",  "shown",      "seats",    "none",
    };
    json_t *meaning = json_object();
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++) {
        json_t *value = json_object_get(question, fields[i]);
        if (value != NULL) {
            (void)json_object_set(meaning, fields[i], value);
        }
    }
    return meaning;
}

void shown_digest(const json_t *poll, uint8_t digest[SHA256_BYTES])
{
    json_t *shown = json_array();
    const json_t *questions = json_object_get(poll, "questions");
    for (size_t i = 0; i < json_array_size(questions); i++) {
        (void)json_array_append_new(shown, meaning_of(json_array_get(questions, i)));
    }
    json_t *all =
        json_pack("[s, s, o]", convert_text(poll, "id"), convert_text(poll, "title"), shown);
    char *text = json_dumps(all, JSON_COMPACT | JSON_SORT_KEYS);
    ASSERT(text != NULL);
    sha256(slice_of_text(text), digest);
    free(text);
    json_decref(all);
}

/* Writes the hash of a part. It depends on the part's number and the digest of the whole poll. */
static void name_part(const uint8_t digest[SHA256_BYTES], unsigned part, char name[SHOWN_BYTES])
{
    uint8_t bytes[SHA256_BYTES + 2];
    uint8_t hash[SHA256_BYTES];
    memcpy(bytes, digest, SHA256_BYTES);
    bytes[SHA256_BYTES] = (uint8_t)(part >> 8u);
    bytes[SHA256_BYTES + 1] = (uint8_t)part;
    sha256(slice_of(bytes, sizeof bytes), hash);
    char *hex = convert_hex(slice_of(hash, (SHOWN_BYTES - 1) / 2));
    ASSERT(hex != NULL);
    (void)snprintf(name, SHOWN_BYTES, "%s", hex);
    memory_free(hex);
}

void shown_part_name(const json_t *poll, unsigned part, char name[SHOWN_BYTES])
{
    uint8_t digest[SHA256_BYTES];
    shown_digest(poll, digest);
    name_part(digest, part, name);
}

void shown_name(const json_t *poll, char name[SHOWN_BYTES])
{
    shown_part_name(poll, shown_part_count(poll), name);
}

unsigned shown_part_after(const json_t *poll, const char *name)
{
    unsigned count = shown_part_count(poll);
    uint8_t digest[SHA256_BYTES];
    char expected[SHOWN_BYTES];
    if (name[0] == '\0') {
        return 1;
    }
    shown_digest(poll, digest);
    for (unsigned part = 1; part < count; part++) {
        name_part(digest, part, expected);
        if (strcmp(expected, name) == 0) {
            return part + 1;
        }
    }
    return 0;
}
