/* Encodes and decodes the handshake between nodes. */
#include "common/net/handshake.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "common/base/state_version.h"
#include "common/codec/reader.h"
#include "common/codec/utf8.h"
#include "common/codec/writer.h"
#include "common/net/endpoint.h"

#define HANDSHAKE_ITEMS        9u
#define HANDSHAKE_ANSWER_ITEMS 3u

static void copy_text(struct slice from, char *to, size_t size_max)
{
    size_t size = from.size < size_max ? from.size : size_max;
    size = codec_utf8_whole(slice_of(from.data, size)).size;
    if (size > 0) {
        memcpy(to, from.data, size);
    }
    to[size] = '\0';
}

/* --- The state machine version, after the program's version --- */

#define RULES_MARK       "+rules."
#define RULES_DIGITS_MAX 9u
#define LOG_MARK         "+log."
#define LOG_BYTES        (sizeof LOG_MARK + 3u * 20u + 2u)
#define AT_MARK          "+at."
#define TAIL_BYTES       (LOG_BYTES + sizeof AT_MARK + LIMIT_ADDRESS_BYTES)

/* Writes the version text. Older releases read only its first HANDSHAKE_VERSION_BYTES. */
static void write_version(struct buffer *buffer, const struct handshake *handshake)
{
    const struct disk_shown *disk = &handshake->disk;
    char rules[sizeof RULES_MARK + 10] = "";
    char text[HANDSHAKE_VERSION_BYTES + TAIL_BYTES + 1];
    bool has_tail = disk->log_term != 0 || handshake->address[0] != '\0';
    if (handshake->rules > STATE_VERSION_2) {
        (void)snprintf(rules, sizeof rules, RULES_MARK "%u", handshake->rules);
    }
    size_t room = HANDSHAKE_VERSION_BYTES - strlen(rules);
    copy_text(slice_of_text(handshake->program_version), text, room);
    size_t size = strlen(text);
    if (has_tail) {
        memset(text + size, ' ', room - size);
        size = room;
    }
    memcpy(text + size, rules, strlen(rules) + 1);
    size += strlen(rules);
    if (disk->log_term != 0) {
        size += (size_t)snprintf(text + size, sizeof text - size, LOG_MARK "%" PRIu64 ".%" PRIu64,
                                 disk->log_term, disk->log_index);
    }
    if (disk->log_term != 0 && disk->votes_after != 0) {
        size += (size_t)snprintf(text + size, sizeof text - size, ".%" PRIu64, disk->votes_after);
    }
    if (handshake->address[0] != '\0') {
        (void)snprintf(text + size, sizeof text - size, AT_MARK "%s", handshake->address);
    }
    codec_write_text(buffer, text);
}

/* Reads a number at *at and the character `end` after it. */
static bool read_number(const char **at, char end, uint64_t *number)
{
    char *after;
    if (**at < '0' || **at > '9') {
        return false;
    }
    errno = 0;
    *number = strtoull(*at, &after, 10);
    bool read = errno == 0 && *after == end;
    *at = after + (end != '\0');
    return read;
}

/* Reads the caller's announced address. Drops an invalid one, because it would otherwise be
 * dialled, logged and stored. */
static void read_address(const char *text, char address[LIMIT_ADDRESS_BYTES + 1])
{
    struct net_endpoint endpoint;
    struct codec_error why;
    if (net_endpoint_parse(text, &endpoint, &why) != CONCLAVE_OK) {
        return;
    }
    if (endpoint.kind == NET_HOST_IP) {
        net_address_text(&endpoint.address, address);
    } else if (endpoint.kind != NET_HOST_AUTO) {
        (void)snprintf(address, LIMIT_ADDRESS_BYTES + 1, "%s", text);
    }
}

/* Reads the fields that follow the padded version text. The address comes last, and is split off
 * first. */
static void read_tail(struct slice version, struct handshake *handshake)
{
    char text[TAIL_BYTES + 1] = "";
    uint64_t term, index, votes_after = 0;
    struct disk_shown *disk = &handshake->disk;
    disk->log_term = disk->log_index = disk->votes_after = 0;
    handshake->address[0] = '\0';
    if (version.size <= HANDSHAKE_VERSION_BYTES) {
        return;
    }
    copy_text(
        slice_of(version.data + HANDSHAKE_VERSION_BYTES, version.size - HANDSHAKE_VERSION_BYTES),
        text, TAIL_BYTES);
    char *address = strstr(text, AT_MARK);
    if (address != NULL) {
        *address = '\0';
        read_address(address + sizeof AT_MARK - 1, handshake->address);
    }
    const char *at = text + sizeof LOG_MARK - 1;
    if (strncmp(text, LOG_MARK, sizeof LOG_MARK - 1) != 0 || !read_number(&at, '.', &term) ||
        term == 0) {
        return;
    }
    bool is_again = strchr(at, '.') != NULL;
    if (read_number(&at, is_again ? '.' : '\0', &index) &&
        (!is_again || read_number(&at, '\0', &votes_after))) {
        disk->log_term = term;
        disk->log_index = index;
        disk->votes_after = votes_after;
    }
}

/* Removes the state machine version, if there is one, from the end of the program's version. */
static void split_version(struct handshake *handshake)
{
    char *mark = strstr(handshake->program_version, RULES_MARK);
    uint32_t rules = 0;
    handshake->rules = STATE_VERSION_2;
    if (mark == NULL) {
        return;
    }
    const char *digits = mark + sizeof RULES_MARK - 1;
    size_t count = strspn(digits, "0123456789");
    if (count < 1 || count > RULES_DIGITS_MAX || digits[count] != '\0') {
        return;
    }
    for (size_t i = 0; i < count; i++) {
        rules = rules * 10 + (uint32_t)(digits[i] - '0');
    }
    handshake->rules = rules > STATE_VERSION_2 ? rules : STATE_VERSION_2;
    *mark = '\0';
}

static void cut_spaces(char *text)
{
    size_t size = strlen(text);
    while (size > 0 && text[size - 1] == ' ') {
        text[--size] = '\0';
    }
}

void handshake_write(struct buffer *buffer, const struct handshake *handshake)
{
    ASSERT(buffer != NULL && handshake != NULL);
    codec_write_array(buffer, HANDSHAKE_ITEMS);
    codec_write_u64(buffer, HANDSHAKE_VERSION);
    codec_write_bytes(buffer, slice_of(handshake->cluster_id, HANDSHAKE_ID_BYTES));
    codec_write_u64(buffer, handshake->from);
    codec_write_u64(buffer, handshake->to);
    const struct disk_shown *disk = &handshake->disk;
    codec_write_bytes(buffer, slice_of(disk->id, DISK_ID_BYTES));
    codec_write_u64(buffer, disk->generation);
    codec_write_bytes(buffer, slice_of(disk->starts, (size_t)disk->start_count * DISK_START_BYTES));
    write_version(buffer, handshake);
    codec_write_bytes(buffer, slice_of(handshake->token, handshake->token_size));
}

void handshake_answer_write(struct buffer *buffer, const char *code, const char *sentence)
{
    ASSERT(buffer != NULL && code != NULL && sentence != NULL);
    codec_write_array(buffer, HANDSHAKE_ANSWER_ITEMS);
    codec_write_u64(buffer, HANDSHAKE_VERSION);
    codec_write_text(buffer, code);
    codec_write_text(buffer, sentence);
}

size_t handshake_name_node(char names[HANDSHAKE_SENTENCE_BYTES + 1], size_t size, uint64_t node_id,
                           const char *address)
{
    ASSERT(names != NULL && size <= HANDSHAKE_SENTENCE_BYTES && address != NULL);
    int added = snprintf(names + size, HANDSHAKE_SENTENCE_BYTES + 1 - size, "%s%" PRIu64 "=%s",
                         size == 0 ? "" : " ", node_id, address);
    if (added < 0 || size + (size_t)added > HANDSHAKE_SENTENCE_BYTES) {
        names[size] = '\0';
        return size;
    }
    return size + (size_t)added;
}

bool handshake_next_node(const char **names, uint64_t *node_id,
                         char address[LIMIT_ADDRESS_BYTES + 1])
{
    ASSERT(names != NULL && node_id != NULL && address != NULL);
    char text[LIMIT_ADDRESS_BYTES + 1];
    const char *at = *names;
    if (!read_number(&at, '=', node_id) || *node_id == 0) {
        return false;
    }
    size_t size = strcspn(at, " ");
    if (size > LIMIT_ADDRESS_BYTES) {
        return false;
    }
    memcpy(text, at, size);
    text[size] = '\0';
    address[0] = '\0';
    read_address(text, address);
    *names = at + size + (at[size] == ' ');
    return address[0] != '\0';
}

/* Checks the version first, because later versions may have another number of items. */
static enum conclave_code get_items(const msgpack_object *message, uint32_t expected,
                                    const msgpack_object **items)
{
    uint64_t version;
    uint32_t count;
    TRY(codec_get_array(message, 1, HANDSHAKE_BYTES_MAX, items, &count));
    TRY(codec_get_u64(*items, &version));
    if (version != HANDSHAKE_VERSION) {
        return CONCLAVE_BAD_VERSION;
    }
    return count == expected ? CONCLAVE_OK : CONCLAVE_BAD_REQUEST;
}

/* Parses a message that begins with its version. After OK, the caller closes the tree. */
static enum conclave_code read_items(struct codec_tree *tree, struct slice bytes, uint32_t expected,
                                     const msgpack_object **items)
{
    TRY(codec_parse(tree, bytes));
    enum conclave_code code = get_items(&tree->root, expected, items);
    if (code != CONCLAVE_OK) {
        codec_tree_close(tree);
    }
    return code;
}

static enum conclave_code read_id(const msgpack_object *item, uint8_t id[HANDSHAKE_ID_BYTES])
{
    struct slice bytes;
    TRY(codec_get_bytes(item, &bytes));
    if (bytes.size != HANDSHAKE_ID_BYTES) {
        return CONCLAVE_BAD_REQUEST;
    }
    memcpy(id, bytes.data, HANDSHAKE_ID_BYTES);
    return CONCLAVE_OK;
}

/* Reads the disk identity. It has one start number for each generation, but at most DISK_STARTS. */
static enum conclave_code read_disk(const msgpack_object *items, struct disk_shown *disk)
{
    struct slice starts;
    enum conclave_code code;
    if ((code = read_id(&items[0], disk->id)) != CONCLAVE_OK ||
        (code = codec_get_u64(&items[1], &disk->generation)) != CONCLAVE_OK ||
        (code = codec_get_bytes(&items[2], &starts)) != CONCLAVE_OK) {
        return code;
    }
    uint64_t count = disk->generation < DISK_STARTS ? disk->generation : DISK_STARTS;
    if (count == 0 || starts.size != count * DISK_START_BYTES) {
        return CONCLAVE_BAD_REQUEST;
    }
    disk->start_count = (unsigned)count;
    memcpy(disk->starts, starts.data, starts.size);
    return CONCLAVE_OK;
}

static enum conclave_code read_token(const msgpack_object *item, struct handshake *handshake)
{
    struct slice token;
    TRY(codec_get_bytes(item, &token));
    if (token.size > HANDSHAKE_TOKEN_BYTES) {
        return CONCLAVE_BAD_REQUEST;
    }
    handshake->token_size = token.size;
    if (token.size > 0) {
        memcpy(handshake->token, token.data, token.size);
    }
    return CONCLAVE_OK;
}

static enum conclave_code read_fields(const msgpack_object *items, struct handshake *handshake)
{
    enum conclave_code code;
    struct slice version;
    if ((code = read_id(&items[1], handshake->cluster_id)) != CONCLAVE_OK ||
        (code = codec_get_u64(&items[2], &handshake->from)) != CONCLAVE_OK ||
        (code = codec_get_u64(&items[3], &handshake->to)) != CONCLAVE_OK ||
        (code = read_disk(&items[4], &handshake->disk)) != CONCLAVE_OK ||
        (code = codec_get_string(&items[7], &version)) != CONCLAVE_OK ||
        (code = read_token(&items[8], handshake)) != CONCLAVE_OK) {
        return code;
    }
    copy_text(version, handshake->program_version, HANDSHAKE_VERSION_BYTES);
    read_tail(version, handshake);
    cut_spaces(handshake->program_version); /* removes the padding after "+rules.N" */
    split_version(handshake);
    cut_spaces(handshake->program_version); /* removes the padding before "+rules.N" */
    return CONCLAVE_OK;
}

enum conclave_code handshake_read(struct slice bytes, struct handshake *handshake)
{
    ASSERT(handshake != NULL);
    struct codec_tree tree;
    const msgpack_object *items;
    TRY(read_items(&tree, bytes, HANDSHAKE_ITEMS, &items));
    enum conclave_code code = read_fields(items, handshake);
    codec_tree_close(&tree);
    return code;
}

enum conclave_code handshake_answer_read(struct slice bytes, struct handshake_answer *answer)
{
    ASSERT(answer != NULL);
    struct codec_tree tree;
    const msgpack_object *items;
    TRY(read_items(&tree, bytes, HANDSHAKE_ANSWER_ITEMS, &items));
    struct slice name, sentence;
    enum conclave_code code = codec_get_string(&items[1], &name);
    if (code == CONCLAVE_OK) {
        code = codec_get_string(&items[2], &sentence);
    }
    if (code == CONCLAVE_OK) {
        copy_text(name, answer->code, HANDSHAKE_CODE_BYTES);
        copy_text(sentence, answer->sentence, HANDSHAKE_SENTENCE_BYTES);
    }
    codec_tree_close(&tree);
    return code;
}
