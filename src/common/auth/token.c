/* See token.h. */
#include "common/auth/token.h"

#include <sodium.h>
#include <stdarg.h>
#include <stdio.h>

#define VARIANT         sodium_base64_VARIANT_URLSAFE_NO_PADDING
#define FAMILY          "conclave"
#define PREFIX          FAMILY "1_"
#define PREFIX_CHARS    (sizeof PREFIX - 1)
#define CHECKSUM_BYTES  4u
#define ADDRESSES_BYTES (LIMIT_NODES * (LIMIT_ADDRESS_BYTES + 1u) - 1u)
#define MISTYPED        "the token has a wrong character: copy it again"

/* The bytes of a token. The checksum follows the last address. */
struct packed {
    uint8_t addresses_size[2];
    uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES];
    uint8_t ca_hash[AUTH_SHA256_BYTES];
    uint8_t seed[TOKEN_SEED_BYTES];
    uint8_t addresses[ADDRESSES_BYTES + CHECKSUM_BYTES];
};
#define HEAD_BYTES offsetof(struct packed, addresses)

static_assert(PREFIX_CHARS + sodium_base64_ENCODED_LEN(sizeof(struct packed), VARIANT) <=
                  TOKEN_TEXT_BYTES,
              "the longest token fits into its text");

static void compute_checksum(const struct packed *packed, size_t addresses_size,
                             uint8_t checksum[CHECKSUM_BYTES])
{
    const size_t skipped = sizeof packed->addresses_size;
    uint8_t digest[AUTH_SHA256_BYTES];
    auth_sha256(slice_of((const uint8_t *)packed + skipped, HEAD_BYTES - skipped + addresses_size),
                digest);
    memcpy(checksum, digest, CHECKSUM_BYTES);
}

static bool is_address(struct slice address)
{
    for (size_t i = 0; i < address.size; i++) {
        if (address.data[i] <= ' ' || address.data[i] > '~' || address.data[i] == ',') {
            return false;
        }
    }
    return address.size > 0 && address.size <= LIMIT_ADDRESS_BYTES;
}

/* --- Writing --- */

enum conclave_code token_write(const struct token *token, char text[TOKEN_TEXT_BYTES])
{
    ASSERT(token != NULL && text != NULL && token->address_count <= LIMIT_NODES);
    struct packed packed;
    size_t size = 0;
    for (unsigned i = 0; i < token->address_count; i++) {
        struct slice address = slice_of_text(token->addresses[i]);
        if (!is_address(address)) {
            return CONCLAVE_BAD_VALUE;
        }
        if (i > 0) {
            packed.addresses[size++] = ',';
        }
        memcpy(packed.addresses + size, address.data, address.size);
        size += address.size;
    }
    if (size == 0) {
        return CONCLAVE_BAD_VALUE;
    }
    packed.addresses_size[0] = (uint8_t)(size >> 8);
    packed.addresses_size[1] = (uint8_t)size;
    memcpy(packed.cluster_id, token->cluster_id, sizeof packed.cluster_id);
    memcpy(packed.ca_hash, token->ca_hash, sizeof packed.ca_hash);
    memcpy(packed.seed, token->seed, sizeof packed.seed);
    compute_checksum(&packed, size, packed.addresses + size);
    memcpy(text, PREFIX, sizeof PREFIX);
    sodium_bin2base64(text + PREFIX_CHARS, TOKEN_TEXT_BYTES - PREFIX_CHARS,
                      (const uint8_t *)&packed, HEAD_BYTES + size + CHECKSUM_BYTES, VARIANT);
    sodium_memzero(&packed, sizeof packed);
    return CONCLAVE_OK;
}

/* --- Parsing --- */

__attribute__((format(printf, 2, 3))) static bool refuse(char why[TOKEN_WHY_BYTES],
                                                         const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(why, TOKEN_WHY_BYTES, format, arguments);
    va_end(arguments);
    return false;
}

/* A text without its white space. `size` counts all characters, also those that do not fit. */
struct word {
    char text[TOKEN_TEXT_BYTES];
    size_t size;
};

static void read_word(struct slice text, struct word *word)
{
    *word = (struct word){.size = 0};
    for (size_t at = 0; at < text.size; at++) {
        uint8_t byte = text.data[at];
        if (byte == ' ' || (byte >= '\t' && byte <= '\r')) {
            continue;
        }
        if (word->size < sizeof word->text - 1) {
            word->text[word->size] = (char)byte;
        }
        word->size++;
    }
}

static bool check_characters(const struct word *word, char why[TOKEN_WHY_BYTES])
{
    static const char alphabet[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
                                   "0123456789-_";
    const char *version = word->text + sizeof FAMILY - 1;
    if (word->size == 0) {
        return refuse(why, "the token is empty");
    }
    if (strncmp(word->text, FAMILY, sizeof FAMILY - 1) == 0 && version[0] > '1' &&
        version[0] <= '9' && version[1] == '_') {
        return refuse(why, "the token is from a later release of Conclave: upgrade this host");
    }
    if (strncmp(word->text, PREFIX, PREFIX_CHARS) != 0) {
        return refuse(why, "this is not a join token: a token begins with \"" PREFIX "\"");
    }
    size_t valid = strspn(word->text, alphabet);
    if (valid < word->size && valid < sizeof word->text - 1) {
        return refuse(why, "character %zu cannot be part of a token: copy only the token",
                      valid + 1);
    }
    return true;
}

/* Decodes the word, and returns whether its checksum is right. Does not use the stored size. */
static bool decode(const struct word *word, struct packed *packed, size_t *addresses_size)
{
    uint8_t checksum[CHECKSUM_BYTES];
    size_t size;
    if (word->size >= sizeof word->text ||
        sodium_base642bin((uint8_t *)packed, sizeof *packed, word->text + PREFIX_CHARS,
                          word->size - PREFIX_CHARS, NULL, &size, NULL, VARIANT) != 0 ||
        size < HEAD_BYTES + CHECKSUM_BYTES) {
        return false;
    }
    *addresses_size = size - HEAD_BYTES - CHECKSUM_BYTES;
    compute_checksum(packed, *addresses_size, checksum);
    return memcmp(checksum, packed->addresses + *addresses_size, CHECKSUM_BYTES) == 0;
}

/* Returns the number of characters that the token should have according to its stored size, or 0
 * if the word ends before that field does. */
static size_t stated_characters(const struct word *word)
{
    uint8_t first[3]; /* four characters encode three bytes */
    if (sodium_base642bin(first, sizeof first, word->text + PREFIX_CHARS, 4, NULL, NULL, NULL,
                          VARIANT) != 0) {
        return 0;
    }
    size_t size = HEAD_BYTES + ((size_t)first[0] << 8 | first[1]) + CHECKSUM_BYTES;
    return PREFIX_CHARS + sodium_base64_encoded_len(size, VARIANT) - 1;
}

static bool unpack(const struct word *word, struct packed *packed, size_t *addresses_size,
                   char why[TOKEN_WHY_BYTES])
{
    size_t stated = stated_characters(word);
    bool intact = decode(word, packed, addresses_size);
    if (stated == 0) {
        return refuse(why, "the token is cut off after %zu characters: copy all of it", word->size);
    }
    if (intact && word->size == stated) {
        return true;
    }
    if (intact || word->size == stated) {
        return refuse(why, MISTYPED);
    }
    if (word->size < stated) {
        return refuse(why, "the token is cut off after %zu of %zu characters: copy all of it",
                      word->size, stated);
    }
    return refuse(why, "the token has %zu characters instead of %zu: copy only the token",
                  word->size, stated);
}

static bool split_addresses(struct slice list, struct token *token, char why[TOKEN_WHY_BYTES])
{
    for (size_t at = 0; at <= list.size;) {
        const uint8_t *comma = memchr(list.data + at, ',', list.size - at);
        size_t end = comma == NULL ? list.size : (size_t)(comma - list.data);
        struct slice address = slice_of(list.data + at, end - at);
        if (token->address_count == LIMIT_NODES || !is_address(address)) {
            return refuse(why, "the token has no valid list of addresses: make a new token");
        }
        memcpy(token->addresses[token->address_count++], address.data, address.size);
        at = end + 1;
    }
    return true;
}

enum conclave_code token_parse(struct slice text, struct token *token, char why[TOKEN_WHY_BYTES])
{
    ASSERT(token != NULL && why != NULL);
    struct word word;
    struct packed packed;
    size_t addresses_size = 0;
    token_wipe(token);
    read_word(text, &word);
    bool valid = check_characters(&word, why) && unpack(&word, &packed, &addresses_size, why) &&
                 split_addresses(slice_of(packed.addresses, addresses_size), token, why);
    if (valid) {
        memcpy(token->cluster_id, packed.cluster_id, sizeof token->cluster_id);
        memcpy(token->ca_hash, packed.ca_hash, sizeof token->ca_hash);
        memcpy(token->seed, packed.seed, sizeof token->seed);
    }
    sodium_memzero(&word, sizeof word);
    sodium_memzero(&packed, sizeof packed);
    return valid ? CONCLAVE_OK : CONCLAVE_BAD_VALUE;
}

void token_wipe(struct token *token)
{
    ASSERT(token != NULL);
    sodium_memzero(token, sizeof *token);
}
