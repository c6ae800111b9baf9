/* See supersede.h. */
#include "governance/decision/supersede.h"

#include "common/base/state_version.h"
#include "governance/decision/decision.h"
#include "governance/decision/poll_subjects.h"
#include "governance/proposal/proposal.h"

#define LINK_VERSION  1u /* record of state machine versions 2 and 3, with a single link */
#define LINKS_VERSION 2u

enum {
    LINK_CLAIMED = 0,
    LINK_SUPERSEDED = 1
};

/* --- The record SUPERSEDES --- */

static void decode_link(struct decoder *decoder, struct supersede_links *links)
{
    uint8_t state = decode_u8(decoder);
    struct slice by = decode_slice(decoder);
    if (state == LINK_SUPERSEDED) {
        links->superseded_by = by;
    } else {
        links->claimed_by = by;
    }
}

static void decode_links(struct decoder *decoder, struct supersede_links *links)
{
    links->superseded_by = decode_slice(decoder);
    links->claimed_by = decode_slice(decoder);
    links->upheld_count = decode_u8(decoder);
    if (links->upheld_count > SUPERSEDE_UPHELD_MAX) {
        decoder->failed = true;
        links->upheld_count = 0;
    }
    for (uint32_t i = 0; i < links->upheld_count; i++) {
        links->upheld_by[i] = decode_slice(decoder);
    }
}

enum conclave_code supersede_load(struct kv_transaction *transaction, struct slice id,
                                  struct supersede_links *links)
{
    *links = (struct supersede_links){0};
    struct key key;
    struct slice value;
    key_of_id(&key, KEY_SUPERSEDES, id);
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    if (version == LINK_VERSION) {
        links->any_matter = true;
        decode_link(&decoder, links);
    } else {
        decode_links(&decoder, links);
    }
    bool whole = decoder_done(&decoder) && version >= LINK_VERSION && version <= LINKS_VERSION;
    return whole ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code supersede_save(struct machine_context *context, struct slice id,
                                  const struct supersede_links *links)
{
    struct key key;
    key_of_id(&key, KEY_SUPERSEDES, id);
    if (links->superseded_by.size + links->claimed_by.size + links->upheld_count == 0) {
        /* The record may be gone already: if a poll replaces two winners of one decision, this runs
         * once for each of them. */
        return store_remove_if_present(context->transaction, &key);
    }
    struct buffer *record;
    if (context->head.state_version < STATE_VERSION_4) {
        bool claimed = links->claimed_by.size > 0;
        record = record_begin(context, LINK_VERSION);
        encode_u8(record, claimed ? LINK_CLAIMED : LINK_SUPERSEDED);
        encode_slice(record, claimed ? links->claimed_by : links->superseded_by);
        return store_put(context->transaction, &key, record);
    }
    record = record_begin(context, LINKS_VERSION);
    encode_slice(record, links->superseded_by);
    encode_slice(record, links->claimed_by);
    encode_u8(record, (uint8_t)links->upheld_count);
    for (uint32_t i = 0; i < links->upheld_count; i++) {
        encode_slice(record, links->upheld_by[i]);
    }
    return store_put(context->transaction, &key, record);
}

struct slice supersede_id(struct slice poll, struct slice question,
                          uint8_t bytes[SUPERSEDE_ID_BYTES])
{
    ASSERT(poll.size + 1 + question.size <= SUPERSEDE_ID_BYTES);
    memcpy(bytes, poll.data, poll.size);
    bytes[poll.size] = '/';
    memcpy(bytes + poll.size + 1, question.data, question.size);
    return slice_of(bytes, poll.size + 1 + question.size);
}

/* --- Decided questions --- */

/* A decided question. The slices point into `poll`. */
struct decided {
    enum tally_outcome outcome;
    struct slice proposal;
    struct slice supersedes;
    bool has_options; /* the question has options, and at least one of them is a proposal */
    struct poll *poll;
};

/* Loads the question that `id` names. Returns NOT_FOUND if there is no such decision. After OK the
 * caller frees decided->poll. */
static enum conclave_code load_decided(struct kv_transaction *transaction, struct slice id,
                                       struct decided *decided)
{
    struct slice poll_id;
    struct slice question_id;
    struct decision decision;
    if (!decision_id_split(id, &poll_id, &question_id)) {
        return CONCLAVE_NOT_FOUND;
    }
    TRY(decision_load(transaction, poll_id, question_id, &decision));
    struct poll *poll = poll_new();
    if (poll == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    enum conclave_code code = poll_load(transaction, decision.poll, poll);
    if (code == CONCLAVE_OK && decision.question >= poll->question_count) {
        code = CONCLAVE_CORRUPT;
    }
    if (code != CONCLAVE_OK) {
        poll_free(poll);
        return code;
    }
    const struct poll_question *question = &poll->questions[decision.question];
    struct poll_question subject;
    uint32_t option = 0;
    *decided = (struct decided){.outcome = decision.verdict.outcome,
                                .proposal = question->proposal,
                                .supersedes = question->supersedes,
                                .has_options = poll_next_option(poll, question, &option, &subject),
                                .poll = poll};
    return CONCLAVE_OK;
}

enum conclave_code supersede_is_about(struct kv_transaction *transaction, struct slice id,
                                      struct slice proposal, bool *same)
{
    struct decided decided;
    *same = false;
    enum conclave_code code = load_decided(transaction, id, &decided);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    *same = slice_equal(decided.proposal, proposal);
    poll_free(decided.poll);
    return CONCLAVE_OK;
}

/* --- Opening --- */

/* Refuses an id that does not name a decided question. */
static enum conclave_code check_decided(struct machine_context *context, struct slice id)
{
    struct slice poll;
    struct slice question;
    if (!decision_id_split(id, &poll, &question)) {
        return refuse(context, REFUSAL_SUPERSEDES_FORM, .decision = id);
    }
    uint32_t number;
    enum conclave_code code = poll_find(context->transaction, poll, &number);
    if (code == CONCLAVE_NOT_FOUND) {
        return refuse(context, REFUSAL_SUPERSEDES_POLL_UNKNOWN, .poll = poll);
    }
    TRY(code);
    struct decision decision;
    code = decision_load(context->transaction, poll, question, &decision);
    if (code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    struct key open;
    key_begin(&open, KEY_POLL_STATE);
    key_u8(&open, POLL_STATE_OPEN);
    key_bytes(&open, poll);
    bool is_open;
    TRY(store_has(context->transaction, &open, &is_open));
    return is_open ? refuse(context, REFUSAL_SUPERSEDES_POLL_OPEN, .poll = poll)
                   : refuse(context, REFUSAL_SUPERSEDES_QUESTION_UNKNOWN, .poll = poll,
                            .question = question);
}

static enum conclave_code refuse_superseded(struct machine_context *context, struct slice id,
                                            struct slice by)
{
    return refuse(context, REFUSAL_SUPERSEDED_ALREADY, .decision = id, .other = by);
}

/* Refuses to supersede a decision that was itself a failed attempt to supersede another one. */
static enum conclave_code check_took_over(struct machine_context *context, struct slice id,
                                          const struct decided *old)
{
    if (old->supersedes.size == 0) {
        return CONCLAVE_OK;
    }
    bool same;
    TRY(supersede_is_about(context->transaction, old->supersedes, old->proposal, &same));
    if (!same) {
        return CONCLAVE_OK;
    }
    struct supersede_links links;
    TRY(supersede_load(context->transaction, old->supersedes, &links));
    if (slice_equal(links.superseded_by, id)) {
        return CONCLAVE_OK;
    }
    return refuse(context, REFUSAL_SUPERSEDES_NOT_PASSED, .decision = id, .other = old->supersedes);
}

/* Refuses to supersede a decision whose outcome does not match the proposal's present stage. This
 * can happen only with decisions from before state machine version 4. */
static enum conclave_code check_stage(struct machine_context *context, struct slice id,
                                      const struct decided *old)
{
    if (old->proposal.size == 0) {
        return CONCLAVE_OK;
    }
    struct proposal proposal;
    enum conclave_code code = proposal_load(context->transaction, old->proposal, &proposal);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    if (proposal.stage == proposal_stage_after(old->outcome)) {
        return CONCLAVE_OK;
    }
    return refuse(context, REFUSAL_SUPERSEDES_STAGE, .proposal = old->proposal,
                  .state = slice_of_text(proposal_stage_name(proposal.stage)), .decision = id);
}

/* Refuses to supersede a decision that a question on the same matter has superseded, or that an
 * open poll may supersede. A link from another matter does not count. State machine versions 2 and
 * 3 allowed such links. */
static enum conclave_code check_free(struct machine_context *context, struct slice id,
                                     const struct decided *old)
{
    struct supersede_links links;
    TRY(supersede_load(context->transaction, id, &links));
    if (links.claimed_by.size > 0) {
        return refuse(context, REFUSAL_SUPERSEDES_UNDER_VOTE, .decision = id,
                      .other = links.claimed_by);
    }
    bool same = links.superseded_by.size > 0;
    if (same && links.any_matter) {
        TRY(supersede_is_about(context->transaction, links.superseded_by, old->proposal, &same));
    }
    return same ? refuse_superseded(context, id, links.superseded_by) : CONCLAVE_OK;
}

/* Refuses to supersede a decision that is not the one in force on the question's matter. */
static enum conclave_code check_in_force(struct machine_context *context, struct slice id,
                                         const struct poll_question *question,
                                         const struct decided *old)
{
    if (old->has_options) {
        return refuse(context, REFUSAL_SUPERSEDES_OPTIONS, .decision = id);
    }
    if (!slice_equal(old->proposal, question->proposal)) {
        bool about = old->proposal.size > 0;
        return refuse(context,
                      about ? REFUSAL_SUPERSEDES_ABOUT_PROPOSAL : REFUSAL_SUPERSEDES_OTHER_PROPOSAL,
                      .decision = id, .proposal = about ? old->proposal : question->proposal);
    }
    if (!proposal_stage_decided(proposal_stage_after(old->outcome))) {
        return refuse(context, REFUSAL_SUPERSEDES_NOT_IN_FORCE, .decision = id,
                      .state = slice_of_text(tally_outcome_name(old->outcome)));
    }
    TRY(check_free(context, id, old));
    TRY(check_took_over(context, id, old));
    return check_stage(context, id, old);
}

/* Refuses imported minutes that would supersede a decision that was voted on in this cluster, or
 * upheld by such a vote. */
static enum conclave_code check_correctable(struct machine_context *context, struct slice id,
                                            const struct decided *old)
{
    if (!old->poll->imported) {
        return refuse(context, REFUSAL_SUPERSEDES_VOTED_HERE, .decision = id);
    }
    struct supersede_links links;
    TRY(supersede_load(context->transaction, id, &links));
    for (uint32_t i = 0; i < links.upheld_count; i++) {
        struct decided by;
        enum conclave_code code = load_decided(context->transaction, links.upheld_by[i], &by);
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
        }
        bool imported = by.poll->imported;
        poll_free(by.poll);
        if (!imported) {
            return refuse(context, REFUSAL_SUPERSEDES_UPHELD_HERE, .decision = id,
                          .other = links.upheld_by[i]);
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code supersede_check_imported(struct machine_context *context, struct slice id)
{
    struct decided old;
    enum conclave_code code = load_decided(context->transaction, id, &old);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    code = check_correctable(context, id, &old);
    poll_free(old.poll);
    return code;
}

enum conclave_code supersede_check(struct machine_context *context, const struct poll *poll,
                                   const struct poll_question *question)
{
    struct slice id = question->supersedes;
    TRY(check_decided(context, id));
    if (context->head.state_version < STATE_VERSION_4) {
        struct supersede_links links;
        TRY(supersede_load(context->transaction, id, &links));
        struct slice by = links.claimed_by.size > 0 ? links.claimed_by : links.superseded_by;
        return by.size > 0 ? refuse_superseded(context, id, by) : CONCLAVE_OK;
    }
    struct decided old;
    TRY(load_decided(context->transaction, id, &old));
    enum conclave_code code = poll->imported ? check_correctable(context, id, &old) : CONCLAVE_OK;
    if (code == CONCLAVE_OK) {
        code = check_in_force(context, id, question, &old);
    }
    poll_free(old.poll);
    return code;
}

enum conclave_code supersede_claim(struct machine_context *context, struct slice poll,
                                   const struct poll_question *question)
{
    uint8_t bytes[SUPERSEDE_ID_BYTES];
    struct supersede_links links;
    TRY(supersede_load(context->transaction, question->supersedes, &links));
    links.superseded_by = slice_of("", 0); /* drop a link from an unrelated question */
    links.claimed_by = supersede_id(poll, question->id, bytes);
    return supersede_save(context, question->supersedes, &links);
}

/* --- Closing --- */

void supersede_uphold(struct supersede_links *links, struct slice by)
{
    uint32_t count = links->upheld_count;
    bool is_known = count > 0 && slice_equal(links->upheld_by[count - 1], by);
    if (!is_known && count < SUPERSEDE_UPHELD_MAX) {
        links->upheld_by[links->upheld_count++] = by;
    }
}

/* Sets `upheld` if a decision was in force on the question's matter before the vote. This is always
 * the case, unless the poll opened in state machine version 2 or 3. */
static enum conclave_code was_decided(struct machine_context *context,
                                      const struct poll_question *question,
                                      const struct decided *old, bool *upheld)
{
    struct proposal proposal;
    *upheld = proposal_stage_decided(proposal_stage_after(old->outcome));
    if (question->proposal.size == 0) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = proposal_load(context->transaction, question->proposal, &proposal);
    if (code == CONCLAVE_OK) {
        *upheld = proposal_stage_decided(proposal.stage_before);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* Links a decided question to the decision that it names in `supersedes`, if both are about the
 * same matter. Imported minutes correct earlier ones, so they supersede with any outcome. */
static enum conclave_code add_link(struct machine_context *context, const struct poll *poll,
                                   const struct poll_question *question, struct slice by,
                                   enum tally_outcome outcome, struct supersede_links *links)
{
    struct decided old;
    bool upheld;
    enum conclave_code code = load_decided(context->transaction, question->supersedes, &old);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    code = was_decided(context, question, &old, &upheld);
    bool same = slice_equal(old.proposal, question->proposal);
    poll_free(old.poll);
    if (code != CONCLAVE_OK || !same) {
        return code;
    }
    if (outcome == TALLY_PASSED || !upheld || poll->imported) {
        links->superseded_by = by;
    } else {
        supersede_uphold(links, by);
    }
    return CONCLAVE_OK;
}

enum conclave_code supersede_settle(struct machine_context *context, const struct poll *poll,
                                    const struct poll_question *question,
                                    enum tally_outcome outcome)
{
    uint8_t bytes[SUPERSEDE_ID_BYTES];
    struct supersede_links links;
    struct slice by = supersede_id(poll->id, question->id, bytes);
    TRY(supersede_load(context->transaction, question->supersedes, &links));
    links.claimed_by = slice_of("", 0);
    bool decided = tally_decides(outcome);
    if (decided && context->head.state_version < STATE_VERSION_4) {
        /* Versions 2 and 3 write the reservation again before the link. The state's digest covers
         * every write, so this must stay. */
        TRY(supersede_claim(context, poll->id, question));
        links.superseded_by = by;
    } else if (decided) {
        TRY(add_link(context, poll, question, by, outcome, &links));
    }
    return supersede_save(context, question->supersedes, &links);
}
