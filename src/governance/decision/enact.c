/* See enact.h. */
#include "governance/decision/enact.h"

#include "governance/decision/in_force.h"
#include "governance/decision/replace.h"
#include "governance/proposal/replaces.h"
#include "governance/proposal/unvoted.h"

struct slice decision_id_of(struct slice poll, struct slice question,
                            uint8_t bytes[STANDING_ID_BYTES])
{
    return supersede_id(poll, question, bytes);
}

enum conclave_code decision_check_enact(struct machine_context *context, struct slice proposal,
                                        uint32_t revision)
{
    struct replaces replaces = {0};
    TRY(replaces_load(context->transaction, proposal, revision, &replaces));
    for (uint32_t i = 0; i < replaces.count; i++) {
        TRY(standing_check_in_force(context, slice_of_text(replaces.ids[i])));
    }
    return CONCLAVE_OK;
}

static enum conclave_code note_enactment(struct machine_context *context, struct slice proposal)
{
    struct standing standing;
    TRY(standing_load(context->transaction, proposal, &standing));
    standing.enacted_index = context->index;
    standing.enacted_ms = context->head.time_ms;
    return standing_save(context, proposal, &standing);
}

static enum conclave_code enact_without_vote(struct machine_context *context, struct slice proposal,
                                             uint32_t revision)
{
    const struct standing standing = {.enacted_index = context->index,
                                      .enacted_ms = context->head.time_ms};
    TRY(standing_save(context, proposal, &standing));
    TRY(unvoted_add(context, proposal));
    return replace_without_vote(context, proposal, revision);
}

/* Puts in force the proposal that the poll `id` has passed. Loads the poll into `poll`. */
static enum conclave_code enact_voted(struct machine_context *context, struct slice id,
                                      struct slice proposal, uint32_t revision, struct poll *poll)
{
    uint32_t number;
    TRY(poll_find(context->transaction, id, &number));
    TRY(poll_load(context->transaction, number, poll));
    ASSERT(poll->constitution > 0 && !poll_is_straw(poll) && poll->question_count == 1);
    poll->questions[0].proposal = proposal; /* a rival text may have won */
    poll->questions[0].proposal_revision = revision;
    TRY(in_force_decided(context, poll, &poll->questions[0], TALLY_PASSED));
    TRY(note_enactment(context, poll->questions[0].proposal));
    return replace_settle(context, poll, &poll->questions[0], TALLY_PASSED);
}

enum conclave_code decision_enact(struct machine_context *context, struct slice id,
                                  struct slice proposal, uint32_t revision)
{
    if (id.size == 0) {
        return enact_without_vote(context, proposal, revision);
    }
    struct poll *poll = poll_new();
    enum conclave_code code = poll == NULL ? CONCLAVE_NO_MEMORY
                                           : enact_voted(context, id, proposal, revision, poll);
    poll_free(poll);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}
