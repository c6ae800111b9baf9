/* See poll_feasibility.h. */
#include "governance/voting/poll_feasibility.h"

#include "common/base/state_version.h"
#include "common/hidden/sealed_ballot.h"
#include "governance/policy/policy_feasibility.h"

/* Checks the policies again, because those from before state machine version 4 were not checked
 * when they were stored. */
static enum conclave_code check_policies(struct machine_context *context, const struct poll *poll)
{
    for (uint32_t i = 0; i < poll->question_count; i++) {
        const struct poll_question *question = &poll->questions[i];
        TRY(policy_check_feasibility(context, question->policy_id, &question->policy));
    }
    return CONCLAVE_OK;
}

/* --- Experts --- */

static enum conclave_code check_experts(struct machine_context *context, const struct poll *poll)
{
    for (uint32_t i = 0; i < poll->question_count; i++) {
        const struct poll_question *question = &poll->questions[i];
        uint32_t needed = question->policy.rule.expert_approvals;
        uint64_t found = question->expert_label == POLL_NO_LABEL
                             ? 0
                             : poll->expert_heads[question->expert_label];
        if (question->expert_label != POLL_NO_LABEL && found < needed) {
            return refuse(context, REFUSAL_EXPERTS_TOO_FEW, .question = question->id,
                          .least = needed, .label = question->policy.expert_domain, .got = found);
        }
    }
    return CONCLAVE_OK;
}

/* --- Ballots --- */

/* The most that sealing adds to a ballot: padding, the box, two ids, the key and some small fields.
 */
#define SEALING_BYTES \
    (SEALED_BALLOT_BLOCK_BYTES + SEALED_BOX_EXTRA_BYTES + 2u * LIMIT_ID_BYTES + 80u)

/* Returns how many bytes a voter must at least write to answer the question, with a veto if the
 * policy has one. */
static uint32_t least_rationale_bytes(const struct policy *policy)
{
    uint32_t justification = policy->rule.has_veto ? policy->justification_min : 0;
    if (policy->rationale == RATIONALE_NONE ||
        (policy->rationale == RATIONALE_OPTIONAL && justification == 0)) {
        return justification;
    }
    uint32_t least = policy->rationale_min > 0 ? policy->rationale_min : 1;
    uint32_t sections = policy_sections_bytes(policy);
    least = sections > least ? sections : least;
    return justification > least ? justification : least;
}

/* Writes an array of all options, or a map from each of them to the number or text `value`. */
static void write_options(struct buffer *ballot, const struct poll *poll,
                          const struct poll_question *question, const char *key, const char *value,
                          uint64_t number)
{
    bool is_map = value != NULL || number > 0;
    codec_write_text(ballot, key);
    (is_map ? codec_write_map : codec_write_array)(ballot, question->option_count);
    for (uint32_t i = 0; i < question->option_count; i++) {
        codec_write_string(ballot, poll_options(poll, question)[i].id);
        if (value != NULL) {
            codec_write_text(ballot, value);
        } else if (is_map) {
            codec_write_u64(ballot, number);
        }
    }
}

/* Writes an answer with a value for every option. Adds a veto and a review for every option if the
 * policy has vetoes and reviews. */
static void write_option_answer(struct buffer *ballot, const struct poll *poll,
                                const struct poll_question *question)
{
    const struct tally_rule *rule = &question->policy.rule;
    write_options(ballot, poll, question, "a", NULL, rule->score_max);
    if (rule->has_veto) {
        write_options(ballot, poll, question, "veto", NULL, 0);
    }
    if (rule->has_experts) {
        write_options(ballot, poll, question, "review", "approve", 0);
    }
}

/* Writes the shortest answer with every part that a member may need: rationale, veto and review. */
static void write_answer(struct buffer *ballot, const struct poll *poll,
                         const struct poll_question *question)
{
    static const uint8_t text[LIMIT_RATIONALE_BYTES];
    const struct tally_rule *rule = &question->policy.rule;
    uint32_t why_bytes = least_rationale_bytes(&question->policy);
    bool has_veto = rule->has_veto && rule->trigger == TALLY_TRIGGER_EXPLICIT;
    struct codec_map map = codec_map_begin(ballot);
    codec_write_text(ballot, "q");
    codec_write_string(ballot, question->id);
    if (why_bytes > 0) {
        codec_write_text(ballot, "why");
        codec_write_string(ballot, slice_of(text, why_bytes));
    }
    if (question->option_count > 0) {
        write_option_answer(ballot, poll, question);
    } else {
        codec_write_text(ballot, "a");
        codec_write_text(ballot, "abstain");
        if (has_veto) {
            codec_write_text(ballot, "veto");
            codec_write_bool(ballot, true);
        }
        if (rule->has_experts) {
            codec_write_text(ballot, "review");
            codec_write_text(ballot, "approve");
        }
    }
    codec_map_end(map);
}

/* Writes the envelope of a ballot that answers every question, by a member with the longest id. */
static void write_ballot(struct buffer *ballot, const struct poll *poll)
{
    static const uint8_t zeros[LIMIT_ID_BYTES];
    const struct envelope head = {.cluster = slice_of(zeros, ENVELOPE_CLUSTER_BYTES),
                                  .author = slice_of(zeros, LIMIT_ID_BYTES),
                                  .nonce = slice_of(zeros, ENVELOPE_NONCE_BYTES),
                                  .not_after_ms = UINT64_MAX,
                                  .kind = slice_of_text("ballot.cast")};
    envelope_write_head(ballot, &head);
    struct codec_map map = codec_map_begin(ballot);
    codec_write_text(ballot, "poll");
    codec_write_string(ballot, poll->id);
    codec_write_text(ballot, "claimed_at");
    codec_write_u64(ballot, UINT64_MAX);
    codec_write_text(ballot, "answers");
    codec_write_array(ballot, poll->question_count);
    for (uint32_t i = 0; i < poll->question_count; i++) {
        write_answer(ballot, poll, &poll->questions[i]);
    }
    codec_map_end(map);
}

static enum conclave_code check_ballot(struct machine_context *context, const struct poll *poll)
{
    struct buffer ballot;
    buffer_init(&ballot, LIMIT_QUESTIONS * 2 * LIMIT_RATIONALE_BYTES);
    write_ballot(&ballot, poll);
    enum conclave_code code = ballot.status;
    size_t size = ballot.size + (poll->hidden.hiding.mode == HIDING_SEALED ? SEALING_BYTES : 0);
    if (code == CONCLAVE_OK && size > LIMIT_BALLOT_BYTES) {
        code = refuse(context, REFUSAL_BALLOT_WOULD_BE_LARGE, .count = poll->question_count,
                      .got = size, .limit = LIMIT_BALLOT_BYTES);
    }
    buffer_close(&ballot);
    return code;
}

enum conclave_code poll_check_feasibility(struct machine_context *context, const struct poll *poll)
{
    if (context->head.state_version < STATE_VERSION_4) {
        return CONCLAVE_OK;
    }
    TRY(check_policies(context, poll));
    TRY(check_experts(context, poll));
    return check_ballot(context, poll);
}
