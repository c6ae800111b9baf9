/* The queries command.check and constitution.check. They run the real handlers in a trial, so they
 * find exactly what the command would be refused for now. */
#include "common/schema/constitution.h"
#include "common/schema/record.h"
#include "governance/command.h"
#include "governance/constitution/adopt.h"
#include "governance/member/member.h"
#include "governance/text/withheld.h"
#include "governance/trial/trial.h"

/* Every reader can ask in any member's name. So a kind belongs here only if its refusals reveal
 * nothing that other queries hide, and its handler does not look at the signature. */
static const char KINDS[] =
    "ballot.cast, cluster.time, comment.hide, comment.resolve, constitution.apply, delegation.end, "
    "delegation.set, departure.record, member.add-key, member.admit, member.invite, member.leave, "
    "poll.cancel, poll.close, proposal.reject, proposal.review, proposal.revise, proposal.submit, "
    "proposal.withdraw, task.update or text.withhold";

static void write_place(struct buffer *buffer, const struct place *place)
{
    codec_write_array(buffer, place->depth);
    for (uint32_t i = 0; i < place->depth; i++) {
        if (place->parts[i].key.data != NULL) {
            codec_write_string(buffer, place->parts[i].key);
        } else {
            codec_write_u64(buffer, place->parts[i].index);
        }
    }
}

/* A member's model is the only text that a refusal quotes from the state and that can be withheld.
 * The filter for answers cannot find it, because the refusal may have cut it. */
static enum conclave_code withhold_model(const struct query *query, struct slice id,
                                         struct refusal *refusal)
{
    struct member author;
    uint32_t number;
    bool key_ended;
    bool withheld;
    TRY(member_find(query->transaction, id, &number, &key_ended));
    TRY(member_load(query->transaction, number, &author));
    TRY(query_withheld(query, author.model, id, &withheld));
    if (withheld) {
        refusal_pack(refusal, REFUSAL_BY_MODEL_UNKNOWN, &(struct refusal_details){.member = id});
    }
    return CONCLAVE_OK;
}

/* Writes the pair `refusal` for the code of a trial. It has the `place` in a file, or the refusal's
 * details if `place` is NULL. */
static enum conclave_code write_refusal(const struct query *query, enum conclave_code decided,
                                        const struct refusal *refusal, const struct place *place)
{
    struct buffer *buffer = query->answer;
    char sentence[REFUSAL_SENTENCE_BYTES];
    struct refusal_details details;
    struct codec_tree tree;
    codec_write_text(buffer, "refusal");
    if (decided == CONCLAVE_OK || store_failed(decided)) {
        codec_write_nil(buffer);
        return decided;
    }
    if (refusal->reason == REFUSAL_NONE) {
        return query_refuse(query, decided, "the %s cannot be checked: %s",
                            place != NULL ? "file" : "command", conclave_code_text(decided));
    }
    TRY(codec_parse(&tree, slice_of(refusal->details, refusal->size)));
    enum conclave_code code = refusal_unpack(&tree.root, &details);
    ASSERT(code == CONCLAVE_OK); /* refusal_pack has packed the details */
    refusal_write_sentence(sentence, sizeof sentence, refusal->reason, &details);
    codec_tree_close(&tree);
    struct codec_map map = codec_map_begin(buffer);
    codec_write_text(buffer, place != NULL ? "place" : "details");
    if (place != NULL) {
        write_place(buffer, place);
    } else {
        codec_write_raw(buffer, slice_of(refusal->details, refusal->size));
    }
    pair_text(buffer, "code", conclave_code_name(refusal_code(refusal->reason)));
    pair_text(buffer, "reason", refusal_name(refusal->reason));
    pair_text(buffer, "message", sentence);
    codec_map_end(map);
    return CONCLAVE_OK;
}

enum conclave_code query_constitution_check(const struct query *query)
{
    struct constitution_check_params params;
    struct codec_error error = {.text = ""};
    TRY(query_decode(query, &params));
    struct adoption adoption = {.map = params.file, .author = slice_of_text("")};
    enum conclave_code code = trial_of_query(query, constitution_adopt, &adoption, &error);
    query_begin(query);
    pair_bytes(query->answer, "sha256",
               slice_of(adoption.constitution.sha256, sizeof adoption.constitution.sha256));
    return write_refusal(query, code, &error.refusal, &adoption.file.place);
}

static enum conclave_code decide(struct machine_context *context, const struct envelope *envelope)
{
    /* Verifying the proofs of an encrypted ballot is too much work for a query, and a spare key can
     * depend on the signature. */
    if (envelope->body->type != MSGPACK_OBJECT_MAP ||
        query_map_value(envelope->body,
                        slice_is_text(envelope->kind, "ballot.cast") ? "hidden" : "spare") !=
            NULL) {
        return CONCLAVE_BAD_REQUEST;
    }
    struct command command = {.envelope = envelope};
    const struct slice author = command.envelope->author;
    enum conclave_code code =
        member_find(context->transaction, author, &command.author, &command.author_key_ended);
    if (code == CONCLAVE_NOT_FOUND) {
        return refuse(context, REFUSAL_AUTHOR_UNKNOWN, .member = author);
    }
    return code == CONCLAVE_OK ? command_decide(context, &command) : code;
}

struct series {
    struct envelope envelope;
    uint32_t tried;
};

/* Decides one body, or a list of bodies in order. Leaves the rest of a list untried if that could
 * be more work than one roll of the largest cluster. */
static enum conclave_code decide_all(struct machine_context *context, void *argument)
{
    struct series *series = argument;
    struct envelope envelope = series->envelope;
    if (envelope.body->type != MSGPACK_OBJECT_ARRAY) {
        series->tried = 1;
        return decide(context, &envelope);
    }
    const msgpack_object_array bodies = envelope.body->via.array;
    bool is_light = slice_is_text(envelope.kind, "member.admit") ||
                    slice_is_text(envelope.kind, "proposal.submit");
    uint32_t most = is_light                                        ? COMMAND_CHECK_SERIES
                    : slice_is_text(envelope.kind, "member.invite") ? 2
                                                                    : 1;
    for (uint32_t i = 0;
         i < bodies.size && i < most && (uint64_t)i * context->head.members < LIMIT_MEMBERS; i++) {
        envelope.body = &bodies.ptr[i];
        series->tried++;
        buffer_clear(&context->result);
        TRY(decide(context, &envelope));
        most = query_map_value(envelope.body, "effects") != NULL ? 0 : most;
    }
    return CONCLAVE_OK;
}

static bool can_check(struct slice kind)
{
    struct slice word;
    for (const char *rest = KINDS; schema_next_word(&rest, &word);) {
        if (slice_equal(word, kind)) {
            return true;
        }
    }
    return false;
}

enum conclave_code query_command_check(const struct query *query)
{
    static const uint8_t zeros[ENVELOPE_SIGNATURE_BYTES];
    struct command_check_params params;
    struct codec_error error = {.text = ""};
    struct codec_tree body;
    TRY(query_decode(query, &params));
    if (!can_check(params.kind)) {
        return query_refuse(query, CONCLAVE_BAD_REQUEST, "this kind of command cannot be checked");
    }
    enum conclave_code code = codec_parse(&body, params.body);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NO_MEMORY
                   ? code
                   : query_refuse(query, CONCLAVE_BAD_REQUEST, "the body is not MessagePack");
    }
    struct envelope envelope = {.bytes = params.body,
                                .author = params.author,
                                .signature = slice_of(zeros, ENVELOPE_SIGNATURE_BYTES),
                                .cluster = slice_of(zeros, ENVELOPE_CLUSTER_BYTES),
                                .nonce = slice_of(zeros, ENVELOPE_NONCE_BYTES),
                                .kind = params.kind,
                                .body = &body.root};
    struct series series = {.envelope = envelope};
    code = trial_of_query(query, decide_all, &series, &error);
    codec_tree_close(&body);
    if (error.refusal.reason == REFUSAL_BY_MODEL) {
        TRY(withhold_model(query, params.author, &error.refusal));
    }
    query_begin(query);
    pair_u64(query->answer, "tried", series.tried);
    return write_refusal(query, code, &error.refusal, NULL);
}
