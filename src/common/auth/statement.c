/* See statement.h. All parts except the last, the member's id, have a fixed length. */
#include "common/auth/statement.h"

static const char ROTATION_LINE[] = "conclave member.rotate-key v1\n";
static const char NEW_KEY_LINE[] = "conclave member.add-key v1\n";
static const char SESSION_LINE[] = "conclave session v1\n";
static const char WHOSE_LINE[] = "conclave whose v1\n";
static const char WEB_LINE[] = "conclave web v1\n";

static void append_u64(struct buffer *text, uint64_t number)
{
    uint8_t bytes[8];
    for (unsigned i = 0; i < 8; i++) {
        bytes[i] = (uint8_t)(number >> (56u - 8u * i));
    }
    buffer_append(text, bytes, sizeof bytes);
}

void statement_rotation(struct buffer *text, const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                        struct slice member, const uint8_t old_key[AUTH_PUBLIC_KEY_BYTES],
                        const uint8_t new_key[AUTH_PUBLIC_KEY_BYTES])
{
    ASSERT(text != NULL && cluster_id != NULL && old_key != NULL && new_key != NULL);
    ASSERT(member.size > 0);
    buffer_append(text, ROTATION_LINE, sizeof ROTATION_LINE - 1);
    buffer_append(text, cluster_id, AUTH_CLUSTER_ID_BYTES);
    buffer_append(text, old_key, AUTH_PUBLIC_KEY_BYTES);
    buffer_append(text, new_key, AUTH_PUBLIC_KEY_BYTES);
    buffer_append(text, member.data, member.size);
}

void statement_new_key(struct buffer *text, const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                       struct slice member, const uint8_t new_key[AUTH_PUBLIC_KEY_BYTES])
{
    ASSERT(text != NULL && cluster_id != NULL && new_key != NULL);
    ASSERT(member.size > 0);
    buffer_append(text, NEW_KEY_LINE, sizeof NEW_KEY_LINE - 1);
    buffer_append(text, cluster_id, AUTH_CLUSTER_ID_BYTES);
    buffer_append(text, new_key, AUTH_PUBLIC_KEY_BYTES);
    buffer_append(text, member.data, member.size);
}

void statement_session(struct buffer *text, const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                       uint64_t node_id, const uint8_t challenge[STATEMENT_CHALLENGE_BYTES],
                       struct slice binding, struct slice member)
{
    ASSERT(text != NULL && cluster_id != NULL && challenge != NULL);
    ASSERT(binding.size == 0 || binding.size == STATEMENT_BINDING_BYTES);
    ASSERT(member.size > 0);
    uint8_t binding_size = (uint8_t)binding.size;
    buffer_append(text, SESSION_LINE, sizeof SESSION_LINE - 1);
    buffer_append(text, cluster_id, AUTH_CLUSTER_ID_BYTES);
    append_u64(text, node_id);
    buffer_append(text, challenge, STATEMENT_CHALLENGE_BYTES);
    buffer_append(text, &binding_size, 1);
    if (binding.size > 0) {
        buffer_append(text, binding.data, binding.size);
    }
    buffer_append(text, member.data, member.size);
}

void statement_whose(struct buffer *text, const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                     uint64_t not_after_ms, const uint8_t key[AUTH_PUBLIC_KEY_BYTES])
{
    ASSERT(text != NULL && cluster_id != NULL && key != NULL);
    buffer_append(text, WHOSE_LINE, sizeof WHOSE_LINE - 1);
    buffer_append(text, cluster_id, AUTH_CLUSTER_ID_BYTES);
    append_u64(text, not_after_ms);
    buffer_append(text, key, AUTH_PUBLIC_KEY_BYTES);
}

void statement_web(struct buffer *text, const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                   uint64_t not_after_ms, struct slice member)
{
    ASSERT(text != NULL && cluster_id != NULL && member.size > 0);
    buffer_append(text, WEB_LINE, sizeof WEB_LINE - 1);
    buffer_append(text, cluster_id, AUTH_CLUSTER_ID_BYTES);
    append_u64(text, not_after_ms);
    buffer_append(text, member.data, member.size);
}

bool statement_web_read(struct slice text, uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                        uint64_t *not_after_ms, struct slice *member)
{
    const size_t line_size = sizeof WEB_LINE - 1;
    const size_t head_size = line_size + AUTH_CLUSTER_ID_BYTES + sizeof *not_after_ms;
    if (text.size <= head_size || memcmp(text.data, WEB_LINE, line_size) != 0) {
        return false;
    }
    memcpy(cluster_id, text.data + line_size, AUTH_CLUSTER_ID_BYTES);
    *not_after_ms = 0;
    for (size_t i = line_size + AUTH_CLUSTER_ID_BYTES; i < head_size; i++) {
        *not_after_ms = *not_after_ms << 8u | text.data[i];
    }
    *member = slice_of(text.data + head_size, text.size - head_size);
    return true;
}
