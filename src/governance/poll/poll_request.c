/* See poll_request.h. */
#include "governance/poll/poll_request.h"

#include <stdio.h>

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "governance/poll/poll_draft.h"
#include "governance/poll/poll_possible.h"
#include "governance/poll/replace.h"

#define ID_TRIES 1000u /* limit for N in the poll id PROPOSAL-vote-N */

/* Finds the first free id of the form PROPOSAL-vote, PROPOSAL-vote-2 and so on. The end of a long
 * proposal id is left out. */
static enum conclave_code choose_id(struct machine_context *context, struct slice proposal,
                                    uint8_t id[LIMIT_ID_BYTES], size_t *id_size)
{
    ASSERT(proposal.size > 0);
    enum conclave_code code = CONCLAVE_OK;
    for (unsigned number = 1; number <= ID_TRIES; number++) {
        char end[sizeof "-vote-" + 10];
        int end_size = number == 1 ? snprintf(end, sizeof end, "-vote")
                                   : snprintf(end, sizeof end, "-vote-%u", number);
        size_t most = LIMIT_ID_BYTES - (size_t)end_size;
        size_t size = proposal.size < most ? proposal.size : most;
        memcpy(id, proposal.data, size);
        memcpy(id + size, end, (size_t)end_size);
        *id_size = size + (size_t)end_size;
        code = poll_draft_place(context, slice_of(id, *id_size));
        if (code != CONCLAVE_DUPLICATE_ID) {
            break;
        }
    }
    return code;
}

static enum conclave_code draft(struct machine_context *context, const struct poll_request *request,
                                struct slice id, struct poll *poll, struct roll_draft *roll)
{
    const struct poll_draft_question question = {.id = request->proposal,
                                                 .proposal = request->proposal,
                                                 .policy = request->policy,
                                                 .winners = UINT64_MAX};
    enum conclave_code code = poll_draft_times(context, poll, request->open_for_ms);
    if (code == CONCLAVE_OK) {
        code = poll_draft_question(context, poll, &question);
    }
    if (code == CONCLAVE_OK) {
        code = replace_check(context, poll);
    }
    if (code != CONCLAVE_OK) {
        return code;
    }
    if (request->classes != NULL && !MUTANT(track_classes_ignored)) {
        poll->electorate = *request->classes;
    }
    if (envelope_label_valid(request->category)) {
        poll->category = request->category;
    }
    poll->delegation_steps = request->delegation_steps;
    poll->delegation_quorum = request->delegation_quorum && !MUTANT(carried_never_in_track_quorum);
    poll->id = id;
    poll->title = poll->questions[0].title;
    code = poll_draft_roll(context, poll, roll);
    return code == CONCLAVE_OK ? possible_poll(context, poll) : code;
}

/* Opens the poll as context->poll, which is empty. */
static enum conclave_code open_current(struct machine_context *context,
                                       const struct poll_request *request, struct slice id)
{
    struct roll_draft roll;
    roll_draft_open(&roll);
    enum conclave_code code = draft(context, request, id, context->poll, &roll);
    if (code == CONCLAVE_OK) {
        code = poll_draft_write(context, context->poll, &roll);
    }
    roll_draft_close(&roll);
    return code == CONCLAVE_OK ? poll_flush(context) : code;
}

enum conclave_code poll_open_requested(struct machine_context *context,
                                       const struct poll_request *request,
                                       uint8_t id[LIMIT_ID_BYTES], size_t *id_size)
{
    ASSERT(context->head.state_version >= STATE_VERSION_4);
    if (context->head.state_version >= STATE_VERSION_5 && !request->by_chair &&
        context->head.open_polls >= LIMIT_OPEN_POLLS - LIMIT_CHAIRS_OPEN_POLLS) {
        return refuse(context, REFUSAL_SHARE_POLLS, .limit = context->head.open_polls);
    }
    enum conclave_code code = choose_id(context, request->proposal, id, id_size);
    if (code != CONCLAVE_OK) {
        return code;
    }
    /* The caller may be in the middle of closing context->poll, so open the new poll in a temporary
     * struct. */
    struct poll *current = context->poll;
    context->poll = poll_new();
    if (context->poll == NULL) {
        context->poll = current;
        return CONCLAVE_NO_MEMORY;
    }
    code = open_current(context, request, slice_of(id, *id_size));
    poll_free(context->poll);
    context->poll = current;
    return code;
}

/* --- Delegations --- */

struct delegation_body {
    uint64_t steps;
    bool quorum;
};

enum conclave_code poll_read_delegation(struct machine_context *context, const msgpack_object *map,
                                        uint32_t *steps, bool *quorum)
{
    static const struct codec_field fields[] = {
        {"steps", CODEC_U64, false, offsetof(struct delegation_body, steps), 0, 0},
        {"quorum", CODEC_BOOL, false, offsetof(struct delegation_body, quorum), 0, 0},
    };
    struct delegation_body body = {.steps = 1};
    enum conclave_code code = codec_decode_map(map, fields, sizeof fields / sizeof fields[0], true,
                                               &body, &context->error);
    if (code == CONCLAVE_OK && (body.steps < 1 || body.steps > LIMIT_DELEGATION_STEPS)) {
        return refuse(context, REFUSAL_DELEGATION_STEPS, .got = body.steps,
                      .limit = LIMIT_DELEGATION_STEPS);
    }
    *steps = (uint32_t)body.steps;
    *quorum = body.quorum;
    return code;
}
