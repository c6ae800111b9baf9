/* Verifies the hash chain beside minutes kept by hand.
 *
 * A block is valid if three conditions hold. Its own hash is the SHA-256 of its fields joined by
 * "|" (index|timestamp|previous_hash|type|model|vote_file|vote_file_hash, with an empty string for
 * a null previous hash). Its previous_hash is the hash of the block before it. Its vote_file_hash
 * is the hash of the file. A file that matches only with the line ends of another system is
 * reported as such.
 */
#include <errno.h>
#include <string.h>

#include "common/json/convert.h"
#include "import/minutes/minutes_internal.h"

static bool hash_is(struct slice bytes, const char *expected_hex)
{
    uint8_t found[AUTH_SHA256_BYTES];
    uint8_t expected[AUTH_SHA256_BYTES];
    auth_sha256(bytes, found);
    return convert_hex_parse(expected_hex, expected, sizeof expected) &&
           memcmp(found, expected, sizeof found) == 0;
}

static bool block_hash_holds(struct minutes *minutes, const json_t *block)
{
    struct scope scope = {.parent = &minutes->scope};
    const char *joined =
        /* cppcheck-suppress unknownMacro ; it is in a header that cppcheck does not read */
        scope_format(&scope, "%" JSON_INTEGER_FORMAT "|%s|%s|%s|%s|%s|%s",
                     json_integer_value(json_object_get(block, "index")),
                     convert_text(block, "timestamp"), convert_text(block, "previous_hash"),
                     convert_text(block, "type"), convert_text(block, "model"),
                     convert_text(block, "vote_file"), convert_text(block, "vote_file_hash"));
    bool holds = hash_is(slice_of_text(joined), convert_text(block, "block_hash"));
    scope_clear(&scope);
    return holds;
}

/* Replaces each CR LF by LF. */
static void drop_carriage_returns(struct buffer *contents)
{
    size_t kept = 0;
    for (size_t i = 0; i < contents->size; i++) {
        bool drop = contents->data[i] == '\r' && i + 1 < contents->size &&
                    contents->data[i + 1] == '\n';
        if (!drop) {
            contents->data[kept++] = contents->data[i];
        }
    }
    contents->size = kept;
}

/* Appends the text with CR LF for each LF. */
static void add_carriage_returns(struct slice text, struct buffer *contents)
{
    for (size_t i = 0; i < text.size; i++) {
        if (text.data[i] == '\n' && (i == 0 || text.data[i - 1] != '\r')) {
            buffer_append(contents, "\r", 1);
        }
        buffer_append(contents, &text.data[i], 1);
    }
}

enum file_match {
    FILE_MATCHES,
    FILE_MATCHES_AS_LF,
    FILE_MATCHES_AS_CRLF,
    FILE_DIFFERS,
    FILE_MISSING
};

/* Returns whether a file name in the chain stays inside the directory. The name is untrusted
 * input. */
static bool name_is_inside(const char *file)
{
    return file[0] != '\0' && file[0] != '/' && strstr(file, "..") == NULL;
}

static enum file_match match_file(const struct minutes *minutes, const json_t *block)
{
    const char *file = convert_text(block, "vote_file");
    const char *expected = convert_text(block, "vote_file_hash");
    struct buffer contents;
    struct buffer windows;
    buffer_init(&contents, MINUTES_FILE_BYTES);
    buffer_init(&windows, 2 * MINUTES_FILE_BYTES);
    bool missing;
    enum file_match match = FILE_MISSING;
    if (name_is_inside(file) && minutes_read_file(minutes, file, &contents, &missing)) {
        if (hash_is(buffer_slice(&contents), expected)) {
            match = FILE_MATCHES;
        } else {
            add_carriage_returns(buffer_slice(&contents), &windows);
            drop_carriage_returns(&contents);
            match = hash_is(buffer_slice(&contents), expected)  ? FILE_MATCHES_AS_LF
                    : hash_is(buffer_slice(&windows), expected) ? FILE_MATCHES_AS_CRLF
                                                                : FILE_DIFFERS;
        }
    }
    buffer_close(&windows);
    buffer_close(&contents);
    return match;
}

static json_t *examine_block(struct minutes *minutes, const json_t *block,
                             const char *previous_hash)
{
    json_t *why = json_array();
    if (!block_hash_holds(minutes, block)) {
        (void)json_array_append_new(why, json_string("its hash is not that of its fields"));
    }
    if (strcmp(convert_text(block, "previous_hash"), previous_hash) != 0) {
        (void)json_array_append_new(
            why, json_string("it does not name the hash of the block before it"));
    }
    enum file_match match = match_file(minutes, block);
    if (match == FILE_DIFFERS) {
        (void)json_array_append_new(why, json_sprintf("%s has another hash than the block says",
                                                      convert_text(block, "vote_file")));
    } else if (match == FILE_MISSING) {
        (void)json_array_append_new(
            why, json_sprintf("there is no file %s", convert_text(block, "vote_file")));
    }
    const char *status = json_array_size(why) > 0        ? "unverifiable"
                         : match == FILE_MATCHES_AS_LF   ? "verified_after_crlf_to_lf"
                         : match == FILE_MATCHES_AS_CRLF ? "verified_after_lf_to_crlf"
                                                         : "verified";
    json_t *index = json_object_get(block, "index");
    return json_pack("{s:o, s:s, s:s, s:s, s:o}", "index",
                     json_is_integer(index)
                         ? json_sprintf("%" JSON_INTEGER_FORMAT, json_integer_value(index))
                         : json_null(),
                     "model", convert_text(block, "model"), "type", convert_text(block, "type"),
                     "status", status, "why", why);
}

/* Reports a problem if a block names a ballot that is missing, or withdraws one. */
static void examine_ballot(struct minutes *minutes, const json_t *block)
{
    const char *file = convert_text(block, "vote_file");
    struct buffer contents;
    bool missing = false;
    if (strncmp(file, "votes/", 6) != 0 || !name_is_inside(file)) {
        return;
    }
    buffer_init(&contents, MINUTES_FILE_BYTES);
    if (!minutes_read_file(minutes, file, &contents, &missing) && missing) {
        minutes_add_problem(minutes, "voting_chain.json", file, NULL,
                            "it names the ballot %s, which is missing: add the file, or leave the "
                            "ballot out with --skip '%s'",
                            file, file);
    } else if (minutes_key_has(convert_text(block, "type"),
                               "withdraw|revok|revoc|retract|replac|supersed|invalid")) {
        minutes_add_problem(minutes, "voting_chain.json", file, NULL,
                            "a block of the type \"%s\" takes back %s: leave it out with --skip "
                            "'%s', or remove the block if the ballot counts",
                            convert_text(block, "type"), file, file);
    }
    buffer_close(&contents);
}

void minutes_examine_chain(struct minutes *minutes)
{
    const json_t *blocks = json_is_object(minutes->chain_root)
                               ? json_object_get(minutes->chain_root, "chain")
                               : minutes->chain_root;
    if (minutes->chain_root != NULL && !json_is_array(blocks)) {
        minutes_note(minutes, "voting_chain.json", "there is no array of blocks in it");
        return;
    }
    const char *previous_hash = "";
    size_t i;
    const json_t *block;
    json_array_foreach(blocks, i, block)
    {
        examine_ballot(minutes, block);
        json_t *found = examine_block(minutes, block, previous_hash);
        if (found == NULL) {
            minutes_note(minutes, "voting_chain.json", "block %zu is not understood", i + 1);
        } else {
            (void)json_array_append_new(minutes->chain, found);
        }
        previous_hash = convert_text(block, "block_hash");
    }
}
