/* See revision.h. */
#include "governance/workflow/revision.h"

#include <sodium.h>

#include "governance/effect/effect_store.h"
#include "governance/proposal/proposal_record.h"
#include "governance/workflow/workflow.h"

/* Sets the hash of a revision from that of its body. No body has the same hash as a revision with
 * effects, because UTF-8 has no byte 0xff. */
static void hash_revision(struct proposal_revision *revision, struct slice effects)
{
    static const char prefix[] = "\xff"
                                 "conclave effects";
    crypto_hash_sha256_state state;
    if (effects.size == 0) {
        memcpy(revision->sha256, revision->body_sha256, PROPOSAL_SHA256_BYTES);
        return;
    }
    crypto_hash_sha256_init(&state);
    crypto_hash_sha256_update(&state, (const uint8_t *)prefix, sizeof prefix - 1);
    crypto_hash_sha256_update(&state, revision->body_sha256, PROPOSAL_SHA256_BYTES);
    crypto_hash_sha256_update(&state, effects.data, effects.size);
    crypto_hash_sha256_final(&state, revision->sha256);
}

enum conclave_code proposal_save_newest(struct machine_context *context,
                                        const struct replaces *replaces,
                                        const struct placement *placement,
                                        struct proposal *proposal,
                                        struct proposal_revision *revision)
{
    struct slice effects = buffer_slice(&placement->effects);
    if (has_constitution(context)) {
        proposal->category = slice_of_text(placement->category);
    }
    revision->title = proposal->title;
    revision->category = proposal->category;
    revision->member = slice_of_text(placement->member);
    revision->index = context->index;
    revision->time_ms = context->head.time_ms;
    hash_revision(revision, effects);
    memcpy(proposal->sha256, revision->sha256, PROPOSAL_SHA256_BYTES);
    TRY(proposal_revision_save(context, proposal->number, proposal->revision, revision));
    TRY(replaces_save(context, proposal->id, proposal->revision, replaces));
    return has_constitution(context)
               ? effects_save(context, proposal->id, proposal->revision, effects)
               : CONCLAVE_OK;
}

struct proposal proposal_new(struct machine_context *context, struct slice id, struct slice title)
{
    return (struct proposal){.number = ++context->head.proposals,
                             .id = id,
                             .title = title,
                             .stage = PROPOSAL_SUBMITTED,
                             .stage_before = PROPOSAL_SUBMITTED,
                             .revision = 1,
                             .index = context->index,
                             .time_ms = context->head.time_ms};
}

enum conclave_code proposal_insert_own(struct machine_context *context, struct proposal *proposal,
                                       const struct placement *placement)
{
    const struct slice none = slice_of("", 0);
    struct proposal_revision revision = {.author = none};
    *proposal = proposal_new(context, proposal->id, proposal->title);
    proposal->author = none;
    crypto_hash_sha256(revision.body_sha256, none.data, 0);
    TRY(proposal_save_newest(context, &(struct replaces){0}, placement, proposal, &revision));
    return proposal_save(context, proposal, 0);
}

enum conclave_code proposal_amend(struct machine_context *context, struct proposal *proposal,
                                  const struct proposal *amendment,
                                  const struct placement *placement)
{
    struct proposal_revision revision;
    struct replaces replaces;
    enum conclave_code code =
        replaces_load(context->transaction, proposal->id, proposal->revision, &replaces);
    if (code == CONCLAVE_OK) {
        code = proposal_revision_load(context->transaction, amendment->number, amendment->revision,
                                      &revision);
    }
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    revision.author = amendment->author;
    proposal->revision++;
    TRY(proposal_save_newest(context, &replaces, placement, proposal, &revision));
    TRY(proposal_save(context, proposal, proposal->stage));
    return workflow_revised_placed(context, proposal, placement, false);
}
