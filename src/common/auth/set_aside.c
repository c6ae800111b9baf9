/* See set_aside.h. */
#include "common/auth/set_aside.h"

#include <stddef.h>

#include "common/codec/envelope.h"
#include "common/codec/writer.h"

struct body {
    uint64_t entry;
    struct slice part;
};

static const struct codec_field body_fields[] = {
    {"entry", CODEC_U64, true, offsetof(struct body, entry), 0, 0},
    {"part", CODEC_STRING, true, offsetof(struct body, part), 0, 0},
};

enum conclave_code warrant_read_command(struct warrant *warrant, struct slice command)
{
    ASSERT(warrant != NULL);
    struct envelope envelope;
    struct codec_error error;
    struct body body = {0};
    if (command.size > SET_ASIDE_COMMAND_BYTES) {
        return CONCLAVE_BAD_REQUEST;
    }
    enum conclave_code code = envelope_decode(&envelope, command, &error);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NO_MEMORY ? code : CONCLAVE_BAD_REQUEST;
    }
    *warrant = (struct warrant){.command = command,
                                .envelope = envelope.bytes,
                                .signature = envelope.signature,
                                .cluster = envelope.cluster,
                                .author = envelope.author,
                                .not_after_ms = envelope.not_after_ms};
    bool whole = slice_is_text(envelope.kind, SET_ASIDE_KIND) &&
                 codec_decode_map(envelope.body, body_fields, 2, true, &body, &error) ==
                     CONCLAVE_OK &&
                 part_parse(body.part, &warrant->part);
    warrant->entry = body.entry;
    envelope_close(&envelope);
    return whole ? CONCLAVE_OK : CONCLAVE_BAD_REQUEST;
}

static bool read_endorsements(struct warrant *warrant, const msgpack_object *array)
{
    const msgpack_object *items;
    uint32_t count;
    if (codec_get_array(array, 1, LIMIT_NODES, &items, &count) != CONCLAVE_OK) {
        return false;
    }
    for (uint32_t i = 0; i < count; i++) {
        struct signers_endorsement *endorsement = &warrant->endorsements[i];
        const msgpack_object *pair;
        uint32_t size;
        struct slice signature;
        if (codec_get_array(&items[i], 2, 2, &pair, &size) != CONCLAVE_OK ||
            codec_get_u64(&pair[0], &endorsement->node_id) != CONCLAVE_OK ||
            codec_get_bytes(&pair[1], &signature) != CONCLAVE_OK ||
            signature.size != AUTH_SIGNATURE_BYTES) {
            return false;
        }
        memcpy(endorsement->signature, signature.data, AUTH_SIGNATURE_BYTES);
    }
    warrant->endorsement_count = count;
    return true;
}

enum conclave_code warrant_read(struct warrant *warrant, struct slice internal_command)
{
    struct codec_tree tree;
    const msgpack_object *items;
    uint32_t count;
    struct slice command;
    enum conclave_code code = warrant_is(internal_command) ? codec_parse(&tree, internal_command)
                                                           : CONCLAVE_BAD_REQUEST;
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NO_MEMORY ? code : CONCLAVE_BAD_REQUEST;
    }
    code = codec_get_array(&tree.root, 3, 3, &items, &count) == CONCLAVE_OK &&
                   codec_get_bytes(&items[1], &command) == CONCLAVE_OK
               ? warrant_read_command(warrant, command)
               : CONCLAVE_BAD_REQUEST;
    if (code == CONCLAVE_OK && !read_endorsements(warrant, &items[2])) {
        code = CONCLAVE_BAD_REQUEST;
    }
    codec_tree_close(&tree);
    return code;
}

void warrant_write(struct buffer *buffer, const struct warrant *warrant)
{
    ASSERT(warrant->endorsement_count > 0 && warrant->endorsement_count <= LIMIT_NODES);
    codec_write_array(buffer, 3);
    codec_write_u64(buffer, SET_ASIDE_INTERNAL_TYPE);
    codec_write_bytes(buffer, warrant->command);
    codec_write_array(buffer, warrant->endorsement_count);
    for (unsigned i = 0; i < warrant->endorsement_count; i++) {
        const struct signers_endorsement *endorsement = &warrant->endorsements[i];
        codec_write_array(buffer, 2);
        codec_write_u64(buffer, endorsement->node_id);
        codec_write_bytes(buffer, slice_of(endorsement->signature, AUTH_SIGNATURE_BYTES));
    }
}

struct slice warrant_statement(const struct warrant *warrant,
                               uint8_t statement[WARRANT_STATEMENT_BYTES])
{
    memcpy(statement, WARRANT_LINE, sizeof WARRANT_LINE - 1);
    auth_sha256(warrant->envelope, statement + sizeof WARRANT_LINE - 1);
    return slice_of(statement, WARRANT_STATEMENT_BYTES);
}

static bool has_endorsed(const struct warrant *warrant, const struct signer *signer,
                         struct slice statement)
{
    for (unsigned i = 0; i < warrant->endorsement_count; i++) {
        if (warrant->endorsements[i].node_id == signer->node_id) {
            return auth_verify(signer->key, statement, warrant->endorsements[i].signature);
        }
    }
    return false;
}

unsigned warrant_endorsers(const struct warrant *warrant, const struct signer_set *set)
{
    uint8_t bytes[WARRANT_STATEMENT_BYTES];
    struct slice statement = warrant_statement(warrant, bytes);
    unsigned count = 0;
    for (unsigned i = 0; i < set->count; i++) {
        count += has_endorsed(warrant, &set->nodes[i], statement);
    }
    return count;
}
