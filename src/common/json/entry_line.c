/* See entry_line.h. The conversion rules are those of entry_json.c. A line that needs one of their
 * special cases, such as invalid UTF-8, is not recognised. */
#include "common/json/entry_line.h"

#include <sodium.h>
#include <yajl/yajl_gen.h>

#include "common/base/decimal.h"
#include "common/codec/envelope.h"
#include "common/codec/utf8.h"
#include "common/json/base64url.h"
#include "common/json/entry_json.h"

/* Larger maps are not recognised, because the search for repeated keys takes quadratic time. */
#define MAP_PAIRS_MAX  LIMIT_QUESTIONS
#define KEY_BYTES_MAX  LIMIT_ID_BYTES
#define HEX_BYTES_MAX  64u /* the longest hexadecimal value is a signature */
#define U64_TEXT_BYTES sizeof "18446744073709551615"

/* Compares the output of the generator with a line. */
struct comparison {
    yajl_gen generator;
    struct slice rest; /* the part of the line that was not compared yet */
    bool differs;
};

static void compare_output(void *context, const char *text, size_t size)
{
    struct comparison *comparison = context;
    struct slice rest = comparison->rest;
    /* Most pieces are one byte of punctuation, which is not worth a call of memcmp. */
    if (size <= rest.size &&
        (size == 1 ? rest.data[0] == (uint8_t)text[0] : memcmp(rest.data, text, size) == 0)) {
        comparison->rest = slice_of(rest.data + size, rest.size - size);
    } else {
        comparison->differs = true;
    }
}

static void require(struct comparison *comparison, bool condition)
{
    comparison->differs = comparison->differs || !condition;
}

/* --- Expecting values --- */

/* Expects a bracket, or null. */
static void expect_token(struct comparison *comparison, yajl_gen_status (*write)(yajl_gen))
{
    require(comparison, write(comparison->generator) == yajl_gen_status_ok);
}

/* Expects a text that is known to be valid UTF-8. */
static void expect_text(struct comparison *comparison, struct slice text)
{
    require(comparison,
            yajl_gen_string(comparison->generator, text.data, text.size) == yajl_gen_status_ok);
}

static void expect_word(struct comparison *comparison, const char *word)
{
    expect_text(comparison, slice_of_text(word));
}

static void expect_number(struct comparison *comparison, uint64_t number)
{
    char text[U64_TEXT_BYTES];
    char *end = text + sizeof text;
    char *at = end;
    do {
        *--at = (char)('0' + number % 10);
        number /= 10;
    } while (number > 0);
    expect_text(comparison, slice_of(at, (size_t)(end - at)));
}

static void expect_hex(struct comparison *comparison, struct slice bytes)
{
    char text[2 * HEX_BYTES_MAX + 1];
    require(comparison, bytes.size <= HEX_BYTES_MAX);
    if (!comparison->differs) {
        expect_word(comparison, sodium_bin2hex(text, sizeof text, bytes.data, bytes.size));
    }
}

static void expect_value(struct comparison *comparison, const msgpack_object *value,
                         struct slice key);

static void expect_map(struct comparison *comparison, const msgpack_object_map *map)
{
    struct slice keys[MAP_PAIRS_MAX];
    require(comparison, map->size <= MAP_PAIRS_MAX);
    expect_token(comparison, yajl_gen_map_open);
    for (uint32_t i = 0; !comparison->differs && i < map->size; i++) {
        if (codec_get_string(&map->ptr[i].key, &keys[i]) != CONCLAVE_OK ||
            keys[i].size > KEY_BYTES_MAX || memchr(keys[i].data, 0, keys[i].size) != NULL) {
            comparison->differs = true;
            return;
        }
        for (uint32_t earlier = 0; earlier < i; earlier++) {
            require(comparison, !slice_equal(keys[earlier], keys[i]));
        }
        expect_text(comparison, keys[i]);
        expect_value(comparison, &map->ptr[i].val, keys[i]);
    }
    expect_token(comparison, yajl_gen_map_close);
}

static void expect_array(struct comparison *comparison, const msgpack_object_array *array,
                         struct slice key)
{
    expect_token(comparison, yajl_gen_array_open);
    for (uint32_t i = 0; !comparison->differs && i < array->size; i++) {
        expect_value(comparison, &array->ptr[i], key);
    }
    expect_token(comparison, yajl_gen_array_close);
}

/* The recursion is bounded, because codec_parse refuses a nesting deeper than LIMIT_NESTING. */
static void expect_value(struct comparison *comparison, const msgpack_object *value,
                         struct slice key)
{
    struct slice bytes;
    if (codec_get_string(value, &bytes) == CONCLAVE_OK) {
        expect_text(comparison, bytes);
    } else if (value->type == MSGPACK_OBJECT_MAP) {
        expect_map(comparison, &value->via.map);
    } else if (value->type == MSGPACK_OBJECT_ARRAY) {
        expect_array(comparison, &value->via.array, key);
    } else if (value->type == MSGPACK_OBJECT_POSITIVE_INTEGER) {
        expect_number(comparison, value->via.u64);
    } else if (value->type == MSGPACK_OBJECT_BOOLEAN) {
        require(comparison,
                yajl_gen_bool(comparison->generator, value->via.boolean) == yajl_gen_status_ok);
    } else if (value->type == MSGPACK_OBJECT_NIL) {
        expect_token(comparison, yajl_gen_null);
    } else if (codec_get_bytes(value, &bytes) == CONCLAVE_OK && !entry_json_is_base64(key)) {
        expect_hex(comparison, bytes);
    } else {
        comparison->differs = true;
    }
}

/* --- Guessing values --- */

/* Returns true if the line continues with these bytes. */
static bool comes_next(const struct comparison *comparison, const char *text)
{
    size_t size = strlen(text);
    return comparison->rest.size >= size && memcmp(comparison->rest.data, text, size) == 0;
}

/* Expects a key, and guesses that its value is the bytes up to the next quote. The caller must then
 * expect that value, which confirms the guess. */
static struct slice guess_value(struct comparison *comparison, const char *key)
{
    expect_word(comparison, key);
    if (!comes_next(comparison, ":\"")) {
        return slice_of_text("");
    }
    const uint8_t *start = comparison->rest.data + 2;
    const uint8_t *end = memchr(start, '"', comparison->rest.size - 2);
    return slice_of(start, end == NULL ? 0 : (size_t)(end - start));
}

/* Like expect_text, for a result of guess_value that is not empty and needs no escapes. The text
 * and its quotes are passed to yajl as a number, because yajl copies a number without searching it
 * for characters to escape. */
static void expect_guess(struct comparison *comparison, struct slice guess)
{
    const char *quoted = (const char *)guess.data - 1;
    require(comparison,
            yajl_gen_number(comparison->generator, quoted, guess.size + 2) == yajl_gen_status_ok);
}

static uint64_t consume_number(struct comparison *comparison, const char *key)
{
    char text[U64_TEXT_BYTES] = "";
    uint64_t number = 0;
    struct slice guess = guess_value(comparison, key);
    memcpy(text, guess.data, guess.size < sizeof text ? guess.size : 0);
    require(comparison, decimal_parse_u64(text, &number));
    expect_number(comparison, number);
    return number;
}

/* --- Lines --- */

/* Expects the JSON fields that entry_json_expand adds to a command. */
static void expect_envelope(struct comparison *comparison, const struct envelope *envelope)
{
    char request[LIMIT_ID_BYTES + 1 + 2 * ENVELOPE_NONCE_BYTES + 1];
    char *nonce = request + envelope->author.size + 1;
    ASSERT(envelope->author.size <= LIMIT_ID_BYTES);
    memcpy(request, envelope->author.data, envelope->author.size);
    request[envelope->author.size] = ':';
    sodium_bin2hex(nonce, 2 * ENVELOPE_NONCE_BYTES + 1, envelope->nonce.data, envelope->nonce.size);
    expect_word(comparison, "request");
    expect_word(comparison, request);
    expect_word(comparison, "author");
    expect_text(comparison, envelope->author);
    expect_word(comparison, "nonce");
    expect_word(comparison, nonce);
    expect_word(comparison, "not_after");
    expect_number(comparison, envelope->not_after_ms);
    expect_word(comparison, "kind");
    expect_text(comparison, envelope->kind);
    expect_word(comparison, "body");
    expect_value(comparison, envelope->body, slice_of_text(""));
}

static void consume_command(struct comparison *comparison, struct entry_line *line)
{
    struct envelope envelope;
    struct codec_error error;
    size_t offset = line->bytes.size;
    expect_token(comparison, yajl_gen_map_open);
    struct slice text = guess_value(comparison, "command");
    if (line->command_count == LIMIT_BATCH_COMMANDS || text.size == 0 ||
        !base64url_decode(text, &line->bytes)) {
        comparison->differs = true;
        return;
    }
    expect_guess(comparison, text);
    struct slice command = slice_of(line->bytes.data + offset, line->bytes.size - offset);
    struct slice name = guess_value(comparison, "code");
    enum conclave_code code = conclave_code_from_name((const char *)name.data, name.size);
    if (code == CONCLAVE_CODE_COUNT || envelope_decode(&envelope, command, &error) != CONCLAVE_OK) {
        comparison->differs = true;
        return;
    }
    expect_word(comparison, conclave_code_name(code));
    expect_envelope(comparison, &envelope);
    expect_token(comparison, yajl_gen_map_close);
    envelope_close(&envelope);
    line->commands[line->command_count].size = command.size;
    line->codes[line->command_count++] = code;
}

static void expect_empty_list(struct comparison *comparison, const char *key)
{
    expect_word(comparison, key);
    expect_token(comparison, yajl_gen_array_open);
    expect_token(comparison, yajl_gen_array_close);
}

static void consume_entry(struct comparison *comparison, struct entry_line *line)
{
    expect_token(comparison, yajl_gen_map_open);
    expect_word(comparison, "schema");
    expect_word(comparison, "conclave.entry.v1");
    line->index = consume_number(comparison, "index");
    line->term = consume_number(comparison, "term");
    expect_word(comparison, "type");
    expect_word(comparison, "batch");
    line->time_ms = consume_number(comparison, "time");
    line->has_log_time = comes_next(comparison, ",\"log_time\"");
    line->log_time_ms = line->has_log_time ? consume_number(comparison, "log_time") : 0;
    expect_empty_list(comparison, "closes");
    expect_word(comparison, "commands");
    expect_token(comparison, yajl_gen_array_open);
    while (!comparison->differs && !comes_next(comparison, "]")) {
        consume_command(comparison, line);
    }
    expect_token(comparison, yajl_gen_array_close);
    line->with_internal_commands = comes_next(comparison, ",");
    if (line->with_internal_commands) {
        expect_empty_list(comparison, "notices");
    }
    expect_token(comparison, yajl_gen_map_close);
    require(comparison, slice_is_text(comparison->rest, "\n"));
}

void entry_line_open(struct entry_line *line)
{
    buffer_init(&line->bytes, LIMIT_BATCH_BYTES);
}

void entry_line_close(struct entry_line *line)
{
    buffer_close(&line->bytes);
}

bool entry_line_recognise(struct entry_line *line, struct slice text)
{
    ASSERT(line != NULL && text.data != NULL);
    struct comparison comparison = {.generator = yajl_gen_alloc(NULL), .rest = text};
    if (comparison.generator == NULL) {
        return false;
    }
    int configured =
        yajl_gen_config(comparison.generator, yajl_gen_print_callback, compare_output, &comparison);
    ASSERT(configured != 0);
    buffer_clear(&line->bytes);
    line->command_count = 0;
    consume_entry(&comparison, line);
    yajl_gen_free(comparison.generator);
    /* Set the addresses last, because the buffer may move while it grows. */
    for (size_t i = 0, offset = 0; i < line->command_count; offset += line->commands[i++].size) {
        line->commands[i].data = line->bytes.data + offset;
    }
    return !comparison.differs;
}
