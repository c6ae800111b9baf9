/* Computes the hash of a poll's questions (docs/reference/SEMANTICS.md, "Votes of models"). */
#include "proof/audit/rights.h"
#include "common/auth/auth.h"
#include "common/codec/writer.h"

/* Writes the first elements of the array for a question or an option: id, title and the proposal's
 * revision. Without a title of its own, a question about a proposal has the proposal's title. */
static void write_one(const struct audit_rights *rights, const msgpack_object *one,
                      struct buffer *buffer)
{
    const struct audit_authorship *proposal =
        audit_authorship_find(rights, value_bytes(value_get(one, "proposal")));
    struct slice title = value_bytes(value_get(one, "title"));
    if (title.size == 0 && proposal != NULL && proposal->title != NULL) {
        title = slice_of_text(proposal->title);
    }
    codec_write_string(buffer, value_bytes(value_get(one, "id")));
    codec_write_string(buffer, title);
    if (proposal == NULL) {
        codec_write_nil(buffer);
    } else {
        codec_write_bytes(buffer, slice_of(proposal->sha256, sizeof proposal->sha256));
    }
}

enum conclave_code audit_rights_hash_asked(const struct audit_rights *rights, struct slice cluster,
                                           const msgpack_object *body, uint8_t sha256[32])
{
    const msgpack_object *questions = value_get(body, "questions");
    struct buffer buffer;
    buffer_init(&buffer, LIMIT_ANSWER_BYTES);
    codec_write_array(&buffer, 3);
    codec_write_bytes(&buffer, cluster);
    codec_write_string(&buffer, value_bytes(value_get(body, "id")));
    codec_write_array(&buffer, value_count(questions));
    for (uint32_t i = 0; i < value_count(questions); i++) {
        const msgpack_object *options = value_get(value_item(questions, i), "options");
        codec_write_array(&buffer, 4);
        write_one(rights, value_item(questions, i), &buffer);
        codec_write_array(&buffer, value_count(options));
        for (uint32_t j = 0; j < value_count(options); j++) {
            codec_write_array(&buffer, 3);
            write_one(rights, value_item(options, j), &buffer);
        }
    }
    enum conclave_code code = buffer.status;
    if (code == CONCLAVE_OK) {
        auth_sha256(buffer_slice(&buffer), sha256);
    }
    buffer_close(&buffer);
    return code;
}
