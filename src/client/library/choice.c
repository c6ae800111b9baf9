/* See choice.h. */
#include "client/library/choice.h"

#include <string.h>

#include "common/codec/writer.h"

/* Parses an unsigned decimal number. */
static bool parse_number(struct slice text, uint64_t *number)
{
    *number = 0;
    for (size_t i = 0; i < text.size; i++) {
        if (text.data[i] < '0' || text.data[i] > '9' || *number > UINT32_MAX) {
            return false;
        }
        *number = *number * 10 + (uint64_t)(text.data[i] - '0');
    }
    return text.size > 0;
}

/* --- Typed lists --- */

static uint32_t count_parts(struct slice text, char separator)
{
    uint32_t count = 1;
    for (size_t i = 0; i < text.size; i++) {
        count += text.data[i] == (uint8_t)separator;
    }
    return count;
}

/* Returns the text before the next separator, without spaces around it, and removes it from `rest`.
 */
static struct slice consume_part(struct slice *rest, char separator)
{
    size_t size = 0;
    while (size < rest->size && rest->data[size] != (uint8_t)separator) {
        size++;
    }
    struct slice part = slice_of(rest->data, size);
    size += size < rest->size; /* the separator */
    *rest = slice_of(rest->data + size, rest->size - size);
    while (part.size > 0 && part.data[0] == ' ') {
        part = slice_of(part.data + 1, part.size - 1);
    }
    while (part.size > 0 && part.data[part.size - 1] == ' ') {
        part.size--;
    }
    return part;
}

/* An answer about options while it is written. */
struct writing {
    struct choice_names names;
    struct buffer *body;
    char *problem;
};

/* Writes the id that a word means. An unknown word stays, so the cluster refuses it with a reason.
 */
static void write_name(struct writing *writing, struct slice word)
{
    const struct choice_word found = choice_word_resolve(&writing->names, word);
    if (found.meaning == CHOICE_AMBIGUOUS) {
        memcpy(writing->problem, found.problem, sizeof found.problem);
    }
    codec_write_string(writing->body, found.meaning == CHOICE_OPTION
                                          ? writing->names.ids[found.option]
                                      : found.meaning == CHOICE_NONE ? slice_of_text("none")
                                                                     : word);
}

/* Writes "fox=owl,cat" as [["fox", "owl"], "cat"]. */
static void write_list(struct writing *writing, struct slice text)
{
    struct buffer *body = writing->body;
    uint32_t ranks = count_parts(text, ',');
    codec_write_array(body, ranks);
    for (uint32_t i = 0; i < ranks; i++) {
        struct slice rank = consume_part(&text, ',');
        uint32_t equal = count_parts(rank, '=');
        if (equal > 1) {
            codec_write_array(body, equal);
        }
        for (uint32_t j = 0; j < equal; j++) {
            write_name(writing, consume_part(&rank, '='));
        }
    }
}

/* Writes "fox:7,owl:3" as {"fox": 7, "owl": 3}. Ids may contain colons, so the last colon separates
 * the score. */
static void write_pairs(struct writing *writing, struct slice text)
{
    struct buffer *body = writing->body;
    uint32_t count = count_parts(text, ',');
    codec_write_map(body, count);
    for (uint32_t i = 0; i < count; i++) {
        struct slice value = consume_part(&text, ',');
        struct slice pair = value;
        uint64_t score;
        for (uint32_t colons = count_parts(pair, ':'); colons > 1; colons--) {
            (void)consume_part(&value, ':');
        }
        size_t size = (size_t)(value.data - pair.data);
        write_name(writing, slice_of(pair.data, size > 0 ? size - 1 : pair.size));
        value = consume_part(&value, ','); /* without spaces */
        if (parse_number(value, &score)) {
            codec_write_u64(body, score);
        } else {
            codec_write_string(body, value);
        }
    }
}

/* --- A whole answer --- */

/* Returns the question with this id if it has options, or else nullptr. */
static const msgpack_object *find_question(const msgpack_object *poll, const char *id)
{
    for (uint32_t i = 0; i < peek_count(poll, "questions"); i++) {
        const msgpack_object *question = peek_item(poll, "questions", i);
        if (peek_is(question, "question", id) && peek_count(question, "options") > 0) {
            return question;
        }
    }
    return nullptr;
}

static void read_names(const msgpack_object *question, struct choice_names *names)
{
    names->has_none = peek_is(question, "method", "approval") ||
                      peek_at(question, "none") != nullptr;
    names->none_title = peek_text(question, "none");
    while (names->count < LIMIT_OPTIONS && names->count < peek_count(question, "options")) {
        const msgpack_object *option = peek_item(question, "options", (uint32_t)names->count);
        names->ids[names->count] = peek_text(option, "id");
        names->titles[names->count++] = peek_text(option, "title");
    }
}

static void write_options(struct writing *writing, const msgpack_object *question,
                          struct slice text)
{
    read_names(question, &writing->names);
    const enum choice_meaning whole = choice_word_resolve(&writing->names, text).meaning;
    if (whole == CHOICE_ABSTAIN) {
        codec_write_text(writing->body, "abstain");
    } else if (peek_is(question, "method", "score") && whole != CHOICE_AMBIGUOUS) {
        write_pairs(writing, text);
    } else if (whole == CHOICE_NONE && peek_is(question, "method", "approval")) {
        codec_write_array(writing->body, 0);
    } else if (whole != CHOICE_UNKNOWN) { /* one name, which may contain separators */
        codec_write_array(writing->body, 1);
        write_name(writing, text);
    } else {
        write_list(writing, text);
    }
}

bool choice_is_plain(const char *choice)
{
    uint64_t score;
    return parse_number(slice_of_text(choice), &score) || strcmp(choice, "yes") == 0 ||
           strcmp(choice, "no") == 0 || strcmp(choice, "abstain") == 0;
}

bool choice_has_options(const msgpack_object *poll)
{
    for (uint32_t i = 0; i < peek_count(poll, "questions"); i++) {
        if (peek_count(peek_item(poll, "questions", i), "options") > 0) {
            return true;
        }
    }
    return false;
}

void choice_write(const msgpack_object *poll, const char *id, const char *choice,
                  struct buffer *body, char problem[CHOICE_PROBLEM_BYTES])
{
    ASSERT(id != NULL && choice != NULL && body != NULL);
    const msgpack_object *question = find_question(poll, id);
    struct writing writing = {.body = body, .problem = problem};
    uint64_t score;
    if (question != nullptr) {
        write_options(&writing, question, slice_of_text(choice));
    } else if (parse_number(slice_of_text(choice), &score)) {
        codec_write_u64(body, score);
    } else {
        codec_write_text(body, choice); /* if it is invalid, the cluster gives the reason */
    }
}

void choice_write_review(const msgpack_object *poll, const char *id, const char *review,
                         struct buffer *body, char problem[CHOICE_PROBLEM_BYTES])
{
    ASSERT(id != NULL && review != NULL && body != NULL);
    struct writing writing = {.body = body, .problem = problem};
    if (strchr(review, ':') == NULL) {
        codec_write_text(body, review);
        return;
    }
    read_names(find_question(poll, id), &writing.names);
    write_pairs(&writing, slice_of_text(review));
}
