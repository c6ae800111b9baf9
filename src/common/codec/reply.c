/* See reply.h. */
#include "common/codec/reply.h"

#include <stdio.h>

#include "common/codec/utf8.h"
#include "common/codec/writer.h"

/* MessagePack fixmap: the first byte of a map with up to 15 pairs. The low four bits are the number
 * of pairs. */
#define MAP_HEAD      0x80u
#define MAP_PAIRS_MAX 15u

/* Returns the code in a packed reply, which is its first pair. */
static enum conclave_code find_code(struct slice reply)
{
    static const char key[] = "\xa4"
                              "code";
    const size_t head_bytes = 1 + sizeof key - 1 + 1;
    if (reply.size < head_bytes || (reply.data[0] & 0xf0u) != MAP_HEAD ||
        memcmp(reply.data + 1, key, sizeof key - 1) != 0 ||
        (reply.data[head_bytes - 1] & 0xe0u) != 0xa0u) {
        return CONCLAVE_INTERNAL;
    }
    size_t size = reply.data[head_bytes - 1] & 0x1fu;
    if (size == 2 && reply.size >= head_bytes + 2 &&
        memcmp(reply.data + head_bytes, "ok", 2) == 0) {
        return CONCLAVE_OK; /* the usual case */
    }
    enum conclave_code code = CONCLAVE_CODE_COUNT;
    if (size <= reply.size - head_bytes) {
        code = conclave_code_from_name((const char *)reply.data + head_bytes, size);
    }
    return code == CONCLAVE_CODE_COUNT ? CONCLAVE_INTERNAL : code;
}

struct reply_head {
    struct slice code;
    struct slice message;
    struct slice reason;
    const msgpack_object *details;
};

static const struct codec_field head_fields[] = {
    {"code", CODEC_STRING, true, offsetof(struct reply_head, code), 0, 0},
    {"message", CODEC_STRING, false, offsetof(struct reply_head, message), 0, 0},
    {"reason", CODEC_STRING, false, offsetof(struct reply_head, reason), 0, 0},
    {"details", CODEC_MAP, false, offsetof(struct reply_head, details), 0, 0},
};

static bool read_head(const msgpack_object *reply, struct reply_head *head)
{
    struct codec_error error;
    *head = (struct reply_head){.details = NULL};
    return codec_decode_map(reply, head_fields, sizeof head_fields / sizeof head_fields[0], false,
                            head, &error) == CONCLAVE_OK;
}

static void write_sentence(const struct reply_head *head, char text[REFUSAL_SENTENCE_BYTES])
{
    struct refusal_details details;
    enum refusal_reason reason = refusal_from_name(head->reason);
    if (reason != REFUSAL_NONE && head->details != NULL &&
        refusal_unpack(head->details, &details) == CONCLAVE_OK) {
        refusal_write_sentence(text, REFUSAL_SENTENCE_BYTES, reason, &details);
        return;
    }
    /* The reason is from a later release, or the refusal has only a code. */
    enum conclave_code code =
        conclave_code_from_name((const char *)head->code.data, head->code.size);
    (void)snprintf(text, REFUSAL_SENTENCE_BYTES, "%s",
                   code == CONCLAVE_OK           ? ""
                   : code == CONCLAVE_CODE_COUNT ? conclave_code_text(CONCLAVE_INTERNAL)
                                                 : conclave_code_text(code));
}

void reply_sentence(const msgpack_object *reply, char text[REFUSAL_SENTENCE_BYTES])
{
    ASSERT(reply != NULL && text != NULL);
    struct reply_head head;
    text[0] = '\0';
    if (!read_head(reply, &head)) {
        return;
    }
    if (head.message.data != NULL) {
        (void)snprintf(text, REFUSAL_SENTENCE_BYTES, "%.*s", (int)head.message.size,
                       (const char *)head.message.data);
        text[codec_utf8_whole(slice_of_text(text)).size] = '\0';
        return;
    }
    write_sentence(&head, text);
}

bool reply_is_provisional(struct slice reply)
{
    static const struct codec_field field = {"index", CODEC_U64, true, 0, 0, 0};
    struct codec_tree tree;
    struct codec_error error;
    uint64_t index = 0;
    enum conclave_code code = find_code(reply);
    if (code == CONCLAVE_OK || code == CONCLAVE_EXPIRED || code == CONCLAVE_NONCE_REUSED) {
        return false;
    }
    enum conclave_code rv = codec_parse(&tree, reply);
    if (rv != CONCLAVE_OK) {
        return true; /* an unreadable reply is not a final outcome */
    }
    rv = codec_decode_map(&tree.root, &field, 1, false, &index, &error);
    codec_tree_close(&tree);
    return rv == CONCLAVE_OK && index == 0;
}

/* Appends a refusal, and adds its `message` if that is missing. */
static void write_refusal(struct buffer *answer, struct slice reply)
{
    struct codec_tree tree = {.zone = NULL};
    struct reply_head head;
    char text[REFUSAL_SENTENCE_BYTES];
    enum conclave_code rv = codec_parse(&tree, reply);
    if (rv == CONCLAVE_NO_MEMORY) {
        answer->status = rv;
        return;
    }
    bool lacks_message = rv == CONCLAVE_OK && read_head(&tree.root, &head) &&
                         head.message.data == NULL && reply.data[0] >= MAP_HEAD &&
                         reply.data[0] < MAP_HEAD + MAP_PAIRS_MAX;
    if (lacks_message) {
        uint8_t pairs = (uint8_t)(reply.data[0] + 1);
        write_sentence(&head, text);
        buffer_append(answer, &pairs, 1);
        buffer_append(answer, reply.data + 1, reply.size - 1);
        codec_write_text(answer, "message");
        codec_write_text(answer, text);
    } else {
        codec_write_raw(answer, reply);
    }
    codec_tree_close(&tree);
}

enum conclave_code reply_write_answer(struct buffer *answer, struct slice reply)
{
    ASSERT(answer != NULL && reply.size > 0);
    enum conclave_code code = find_code(reply);
    if (code == CONCLAVE_OK) { /* an accepted command already has an empty `message` */
        codec_write_raw(answer, reply);
    } else {
        write_refusal(answer, reply);
    }
    return code;
}
