/* See poll_text_hash.h. */
#include "governance/poll/poll_text_hash.h"

#include "common/auth/auth.h"
#include "common/base/state_version.h"
#include "governance/proposal/proposal.h"

/* Writes the hash of the proposal's body, or nil if there is no proposal. */
static enum conclave_code write_revision(struct machine_context *context, struct slice id,
                                         struct buffer *buffer)
{
    struct proposal proposal;
    if (id.size == 0) {
        codec_write_nil(buffer);
        return CONCLAVE_OK;
    }
    enum conclave_code code = proposal_load(context->transaction, id, &proposal);
    if (code == CONCLAVE_OK) {
        codec_write_bytes(buffer, slice_of(proposal.sha256, PROPOSAL_SHA256_BYTES));
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* Writes the first elements of the array for a question or an option: id, title and revision. */
static enum conclave_code write_asked(struct machine_context *context, struct slice id,
                                      struct slice title, struct slice proposal,
                                      struct buffer *buffer)
{
    codec_write_string(buffer, id);
    codec_write_string(buffer, title);
    return write_revision(context, proposal, buffer);
}

static enum conclave_code write_question(struct machine_context *context, const struct poll *poll,
                                         const struct poll_question *question,
                                         struct buffer *buffer)
{
    codec_write_array(buffer, 4);
    enum conclave_code code =
        write_asked(context, question->id, question->title, question->proposal, buffer);
    codec_write_array(buffer, question->option_count);
    for (uint32_t i = 0; code == CONCLAVE_OK && i < question->option_count; i++) {
        const struct poll_option *option = &poll_options(poll, question)[i];
        codec_write_array(buffer, 3);
        code = write_asked(context, option->id, option->title, option->proposal, buffer);
    }
    return code;
}

enum conclave_code poll_set_text_hash(struct machine_context *context, struct poll *poll)
{
    if (context->head.state_version < STATE_VERSION_4) {
        return CONCLAVE_OK;
    }
    struct buffer *buffer = &context->record;
    buffer_clear(buffer);
    codec_write_array(buffer, 3);
    codec_write_bytes(buffer, slice_of(context->cluster_id, ENVELOPE_CLUSTER_BYTES));
    codec_write_string(buffer, poll->id);
    codec_write_array(buffer, poll->question_count);
    for (uint32_t i = 0; i < poll->question_count; i++) {
        TRY(write_question(context, poll, &poll->questions[i], buffer));
    }
    if (buffer->status == CONCLAVE_OK) {
        auth_sha256(buffer_slice(buffer), poll->asked);
        poll->has_asked = true;
    }
    return buffer->status;
}
