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

/* Writes "fox=owl,cat" as [["fox", "owl"], "cat"]. */
static void write_list(struct slice text, struct buffer *body)
{
    uint32_t ranks = count_parts(text, ',');
    codec_write_array(body, ranks);
    for (uint32_t i = 0; i < ranks; i++) {
        struct slice rank = consume_part(&text, ',');
        uint32_t equal = count_parts(rank, '=');
        if (equal > 1) {
            codec_write_array(body, equal);
        }
        for (uint32_t j = 0; j < equal; j++) {
            codec_write_string(body, consume_part(&rank, '='));
        }
    }
}

/* Writes "fox:7,owl:3" as {"fox": 7, "owl": 3}. Ids may contain colons, so the last colon separates
 * the score. */
static void write_pairs(struct slice text, struct buffer *body)
{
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
        codec_write_string(body, slice_of(pair.data, size > 0 ? size - 1 : pair.size));
        value = consume_part(&value, ','); /* without spaces */
        if (parse_number(value, &score)) {
            codec_write_u64(body, score);
        } else {
            codec_write_string(body, value);
        }
    }
}

/* --- The method of a question --- */

/* Returns the method of a question with options, and nothing for any other question. */
static struct slice find_method(const msgpack_object *poll, const char *question)
{
    for (uint32_t i = 0; i < peek_count(poll, "questions"); i++) {
        const msgpack_object *tally = peek_item(poll, "questions", i);
        if (peek_is(tally, "question", question) && peek_count(tally, "options") > 0) {
            return peek_text(tally, "method");
        }
    }
    return slice_of("", 0);
}

/* Writes a choice other than "yes", "no", "abstain" or a number. */
static void write_typed(struct slice method, const char *choice, struct buffer *body)
{
    if (method.size == 0) {
        codec_write_text(body, choice); /* invalid: let the cluster refuse it with a reason */
    } else if (slice_is_text(method, "score")) {
        write_pairs(slice_of_text(choice), body);
    } else if (slice_is_text(method, "approval") && strcmp(choice, "none") == 0) {
        codec_write_array(body, 0);
    } else {
        write_list(slice_of_text(choice), body);
    }
}

bool choice_is_plain(const char *choice)
{
    uint64_t score;
    return parse_number(slice_of_text(choice), &score) || strcmp(choice, "yes") == 0 ||
           strcmp(choice, "no") == 0 || strcmp(choice, "abstain") == 0;
}

void choice_write(const msgpack_object *poll, const char *question, const char *choice,
                  struct buffer *body)
{
    ASSERT(question != NULL && choice != NULL && body != NULL);
    uint64_t score;
    if (parse_number(slice_of_text(choice), &score)) {
        codec_write_u64(body, score);
    } else if (choice_is_plain(choice)) {
        codec_write_text(body, choice);
    } else {
        write_typed(find_method(poll, question), choice, body);
    }
}

void choice_write_review(const char *review, struct buffer *body)
{
    ASSERT(review != NULL && body != NULL);
    if (strchr(review, ':') == NULL) {
        codec_write_text(body, review);
    } else {
        write_pairs(slice_of_text(review), body);
    }
}
