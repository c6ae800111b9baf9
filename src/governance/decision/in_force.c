/* See in_force.h. */
#include "governance/decision/in_force.h"

#include "common/base/state_version.h"
#include "governance/decision/decision.h"
#include "governance/proposal/proposal.h"
#include "governance/proposal/standing.h"

/* Makes a decision's key in the index. The numbers are bitwise inverted, so that the newest
 * decision sorts first. The poll's number tells decisions of the same log entry apart. */
static void index_key(struct key *key, uint64_t index, uint32_t poll, uint32_t question)
{
    ASSERT(question < LIMIT_QUESTIONS);
    key_of_u64(key, KEY_IN_FORCE, ~index);
    key_u32(key, ~poll);
    key_u8(key, (uint8_t)question);
}

bool in_force_decode(struct slice rest, uint32_t *poll, uint8_t *question)
{
    if (rest.size != 13) {
        return false;
    }
    *poll = ~load_be32(rest.data + 8);
    *question = rest.data[12];
    return true;
}

enum conclave_code in_force_key(struct kv_transaction *transaction, struct slice id,
                                struct key *key)
{
    struct slice poll;
    struct slice question;
    struct decision decision;
    if (!decision_id_split(id, &poll, &question)) {
        return CONCLAVE_NOT_FOUND;
    }
    TRY(decision_load(transaction, poll, question, &decision));
    index_key(key, decision.index, decision.poll, decision.question);
    return CONCLAVE_OK;
}

enum conclave_code in_force_add(struct machine_context *context, struct slice decision)
{
    struct key key;
    enum conclave_code code = in_force_key(context->transaction, decision, &key);
    return code == CONCLAVE_OK          ? store_put_empty(context->transaction, &key)
           : code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT
                                        : code;
}

enum conclave_code in_force_drop(struct machine_context *context, struct slice decision)
{
    struct key key;
    bool has = false;
    enum conclave_code code = in_force_key(context->transaction, decision, &key);
    if (code == CONCLAVE_OK) {
        code = store_has(context->transaction, &key, &has);
    }
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    return has ? store_remove(context->transaction, &key) : CONCLAVE_OK;
}

/* --- After a decision --- */

/* Records that the decision `id` accepted the proposal. An earlier decision that accepted it leaves
 * the index. */
static enum conclave_code set_accepted(struct machine_context *context, struct slice proposal,
                                       struct slice id)
{
    struct standing standing;
    enum conclave_code code = standing_load(context->transaction, proposal, &standing);
    if (code == CONCLAVE_OK) {
        code = in_force_drop(context, slice_of_text(standing.decision));
    }
    if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    standing = (struct standing){0};
    standing_set_text(standing.decision, SUPERSEDE_ID_BYTES, id);
    TRY(standing_save(context, proposal, &standing));
    return in_force_add(context, id);
}

/* Handles a failed vote on a proposal that was accepted earlier. Only imported minutes can revoke
 * the acceptance, because they correct earlier minutes. */
static enum conclave_code not_accepted(struct machine_context *context, struct slice id,
                                       struct slice by)
{
    struct standing standing;
    struct proposal proposal;
    enum conclave_code code = standing_load(context->transaction, id, &standing);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    code = proposal_load(context->transaction, id, &proposal);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    if (proposal.stage == PROPOSAL_ACCEPTED) {
        standing_uphold(&standing, by);
        return standing_save(context, id, &standing);
    }
    struct key key;
    TRY(in_force_drop(context, slice_of_text(standing.decision)));
    key_of_id(&key, KEY_STANDING, id);
    return store_remove(context->transaction, &key);
}

/* Handles a decided question without a proposal. */
static enum conclave_code decide_question(struct machine_context *context,
                                          const struct poll_question *question, struct slice id,
                                          bool passed)
{
    if (question->supersedes.size > 0) {
        struct supersede_links links;
        TRY(supersede_load(context->transaction, question->supersedes, &links));
        if (slice_equal(links.superseded_by, id)) {
            TRY(in_force_drop(context, question->supersedes));
        }
    }
    return passed ? in_force_add(context, id) : CONCLAVE_OK;
}

enum conclave_code in_force_decided(struct machine_context *context, const struct poll *poll,
                                    const struct poll_question *question,
                                    enum tally_outcome outcome)
{
    if (context->head.state_version < STATE_VERSION_4 || !tally_decides(outcome)) {
        return CONCLAVE_OK;
    }
    uint8_t bytes[SUPERSEDE_ID_BYTES];
    struct slice id = supersede_id(poll->id, question->id, bytes);
    bool passed = outcome == TALLY_PASSED;
    if (question->proposal.size == 0) {
        return decide_question(context, question, id, passed);
    }
    return passed ? set_accepted(context, question->proposal, id)
                  : not_accepted(context, question->proposal, id);
}

/* Sets `holds` if the winning option is still in force: it has no proposal, or this decision
 * accepted its proposal and no other proposal has replaced it. */
static enum conclave_code winner_holds(struct machine_context *context,
                                       const struct poll_option *option, struct slice decision,
                                       bool *holds)
{
    struct standing standing;
    *holds = option->proposal.size == 0;
    if (*holds) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = standing_load(context->transaction, option->proposal, &standing);
    *holds = code == CONCLAVE_OK && slice_is_text(decision, standing.decision) &&
             standing.replaced_by[0] == '\0';
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code in_force_has_others(struct machine_context *context, struct slice id,
                                       struct slice proposal, bool *others)
{
    struct slice poll_id;
    struct slice question_id;
    struct decision decision;
    *others = false;
    if (!decision_id_split(id, &poll_id, &question_id)) {
        return CONCLAVE_CORRUPT;
    }
    enum conclave_code code = decision_load(context->transaction, poll_id, question_id, &decision);
    if (code != CONCLAVE_OK || decision.leader_count == 0) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    uint8_t leaders[LIMIT_OPTIONS];
    memcpy(leaders, decision.leaders, decision.leader_count);
    struct poll *poll = poll_new();
    if (poll == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    code = poll_load(context->transaction, decision.poll, poll);
    if (code == CONCLAVE_OK && decision.question >= poll->question_count) {
        code = CONCLAVE_CORRUPT;
    }
    for (uint32_t i = 0; code == CONCLAVE_OK && !*others && i < decision.leader_count; i++) {
        const struct poll_question *question = &poll->questions[decision.question];
        const struct poll_option *option = &poll_options(poll, question)[leaders[i]];
        if (leaders[i] >= question->option_count) {
            code = CONCLAVE_CORRUPT;
        } else if (!slice_equal(option->proposal, proposal)) {
            code = winner_holds(context, option, id, others);
        }
    }
    poll_free(poll);
    return code;
}

/* --- The upgrade --- */

/* Sets `newer` unless the proposal's standing already names this decision or a later one as the one
 * that accepted it. */
static enum conclave_code is_newer(struct machine_context *context, struct slice proposal,
                                   const struct decision *decision, bool *newer)
{
    struct standing standing;
    struct key had;
    struct key key;
    *newer = true;
    enum conclave_code code = standing_load(context->transaction, proposal, &standing);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    code = in_force_key(context->transaction, slice_of_text(standing.decision), &had);
    index_key(&key, decision->index, decision->poll, decision->question);
    *newer = code == CONCLAVE_OK && memcmp(key.bytes, had.bytes, key.size) < 0;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

static enum conclave_code begin_proposal(struct machine_context *context, struct slice id,
                                         const struct decision *decision, struct slice decision_id)
{
    struct proposal proposal;
    bool newer;
    enum conclave_code code = proposal_load(context->transaction, id, &proposal);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    enum proposal_stage stage = proposal.stage == PROPOSAL_VOTING ? proposal.stage_before
                                                                  : proposal.stage;
    if (stage != PROPOSAL_ACCEPTED) {
        return CONCLAVE_OK;
    }
    TRY(is_newer(context, id, decision, &newer));
    return newer ? set_accepted(context, id, decision_id) : CONCLAVE_OK;
}

static enum conclave_code begin_question(struct machine_context *context, struct slice id)
{
    struct supersede_links links;
    bool superseded = false;
    TRY(supersede_load(context->transaction, id, &links));
    if (links.superseded_by.size > 0) {
        TRY(supersede_is_about(context->transaction, links.superseded_by, slice_of("", 0),
                               &superseded));
    }
    return superseded ? CONCLAVE_OK : in_force_add(context, id);
}

static enum conclave_code begin_decision(struct machine_context *context, struct slice record,
                                         struct poll *poll)
{
    struct decision decision;
    TRY(decision_decode(record, &decision));
    if (decision.verdict.outcome != TALLY_PASSED) {
        return CONCLAVE_OK;
    }
    if (poll->number != decision.poll) { /* consecutive decisions often share a poll */
        TRY(poll_load(context->transaction, decision.poll, poll));
    }
    if (decision.question >= poll->question_count) {
        return CONCLAVE_CORRUPT;
    }
    uint8_t bytes[SUPERSEDE_ID_BYTES];
    const struct poll_question *question = &poll->questions[decision.question];
    struct slice id = supersede_id(poll->id, question->id, bytes);
    return question->proposal.size == 0
               ? begin_question(context, id)
               : begin_proposal(context, question->proposal, &decision, id);
}

enum conclave_code in_force_begin(struct machine_context *context)
{
    struct key prefix;
    struct scan scan;
    struct slice record;
    struct poll *poll = poll_new();
    if (poll == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    key_begin(&prefix, KEY_DECISION);
    scan_begin(&scan, &prefix);
    enum conclave_code code;
    while ((code = scan_next(context->transaction, &scan, NULL, &record)) == CONCLAVE_OK) {
        code = begin_decision(context, record, poll);
        if (code != CONCLAVE_OK) {
            break;
        }
    }
    poll_free(poll);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
