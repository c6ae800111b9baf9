/* Tests refusals from state machine version 4 on: the stored data, and the sentences that nodes
 * add.
 */
#include <ctype.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/state_version.h"
#include "codec/reply.h"
#include "governance/state/replies.h"
#include "unit/support/model_fixture.h"

/* Returns a value for every detail. So every refusal can use these details. */
static struct refusal_details sample(void)
{
    return (struct refusal_details){
        .field = slice_of_text("title"),
        .kind = slice_of_text("poll.open"),
        .member = slice_of_text("ann"),
        .poll = slice_of_text("tea"),
        .question = slice_of_text("q1"),
        .proposal = slice_of_text("P-7"),
        .policy = slice_of_text("simple"),
        .decision = slice_of_text("tea/q2"),
        .label = slice_of_text("red"),
        .value = slice_of_text("mauve"),
        .other = slice_of_text("bob"),
        .state = slice_of_text("closed"),
        .score = -5,
        .got = 7,
        .least = 3,
        .limit = 64,
        .expected = 2,
        .current = 4,
        .min = 10,
        .max = 9,
        .numerator = 5,
        .denominator = 6,
        .count = 12,
        .total = 1024,
        .position = 1,
        .entry = 88,
        .node = 21,
        .byte = 7,
        .time = 1790000000000,
        .now = 1790000060000,
        .got_ms = 7200000,
        .limit_ms = 3600000,
        .comment = 31,
        .task = 14,
        .track = slice_of_text("charter"),
        .step = slice_of_text("vote"),
        .meeting = slice_of_text("weekly"),
    };
}

/* Returns the reply to a command that is refused for this reason under this state machine
 * version. */
static json_t *reply_under(uint32_t version, enum refusal_reason reason,
                           const struct refusal_details *details)
{
    struct model_context context = {.head = {.state_version = version, .time_ms = 1000},
                                    .index = 9};
    buffer_init(&context.reply, 4096);
    buffer_init(&context.result, 4096);
    enum conclave_code code = refuse_with(&context, reason, details);
    assert_int_equal(reply_pack(&context, code), CONCLAVE_OK);
    json_t *reply = model_unpack(buffer_slice(&context.reply));
    buffer_close(&context.reply);
    buffer_close(&context.result);
    return reply;
}

/* The stored codes, names and details. They must not change after the first release with state
 * machine version 4. */
static const struct {
    enum refusal_reason reason;
    const char *code;
    const char *name;
    const char *details;
} cases[] = {
    {REFUSAL_COMMAND_TOO_LARGE, "too_large", "command_too_large", "{'got':7,'limit':64}"},
    {REFUSAL_COMMAND_MALFORMED, "bad_request", "command_malformed", "{}"},
    {REFUSAL_COMMAND_FORM, "bad_request", "command_form", "{}"},
    {REFUSAL_SIGNATURE_SIZE, "bad_request", "signature_size", "{'got':7,'expected':2}"},
    {REFUSAL_ENVELOPE_TOO_LARGE, "too_large", "envelope_too_large", "{'got':7,'limit':64}"},
    {REFUSAL_ENVELOPE_MALFORMED, "bad_request", "envelope_malformed", "{}"},
    {REFUSAL_ENVELOPE_FORM, "bad_request", "envelope_form", "{}"},
    {REFUSAL_ENVELOPE_VERSION_UNKNOWN, "bad_version", "envelope_version_unknown",
     "{'got':7,'expected':2}"},
    {REFUSAL_ENVELOPE_ELEMENTS, "bad_request", "envelope_elements", "{}"},
    {REFUSAL_ENVELOPE_CLUSTER, "bad_request", "envelope_cluster", "{}"},
    {REFUSAL_ENVELOPE_AUTHOR, "bad_request", "envelope_author", "{}"},
    {REFUSAL_ENVELOPE_NONCE, "bad_request", "envelope_nonce", "{}"},
    {REFUSAL_ENVELOPE_NOT_AFTER, "bad_request", "envelope_not_after", "{}"},
    {REFUSAL_ENVELOPE_KIND, "bad_request", "envelope_kind", "{}"},
    {REFUSAL_ENVELOPE_BODY, "bad_request", "envelope_body", "{}"},
    {REFUSAL_FIELD_NOT_NUMBER, "bad_request", "field_not_number", "{'field':'title'}"},
    {REFUSAL_FIELD_NOT_INTEGER, "bad_request", "field_not_integer", "{'field':'title'}"},
    {REFUSAL_FIELD_NOT_BOOLEAN, "bad_request", "field_not_boolean", "{'field':'title'}"},
    {REFUSAL_FIELD_NOT_TEXT, "bad_request", "field_not_text", "{'field':'title'}"},
    {REFUSAL_FIELD_NOT_BYTES, "bad_request", "field_not_bytes", "{'field':'title'}"},
    {REFUSAL_FIELD_NOT_MAP, "bad_request", "field_not_map", "{'field':'title'}"},
    {REFUSAL_FIELD_LOW, "bad_request", "field_low", "{'field':'title','got':7,'least':3}"},
    {REFUSAL_FIELD_SHORT, "bad_request", "field_short", "{'field':'title','got':7,'least':3}"},
    {REFUSAL_FIELD_FEW, "bad_request", "field_few", "{'field':'title','got':7,'least':3}"},
    {REFUSAL_FIELD_HIGH, "bad_request", "field_high", "{'field':'title','got':7,'limit':64}"},
    {REFUSAL_FIELD_LONG, "bad_request", "field_long", "{'field':'title','got':7,'limit':64}"},
    {REFUSAL_FIELD_MANY, "bad_request", "field_many", "{'field':'title','got':7,'limit':64}"},
    {REFUSAL_FIELD_NAME_FORM, "bad_request", "field_name_form", "{}"},
    {REFUSAL_FIELD_UNKNOWN, "bad_request", "field_unknown", "{'field':'title'}"},
    {REFUSAL_FIELD_TWICE, "bad_request", "field_twice", "{'field':'title'}"},
    {REFUSAL_FIELD_MISSING, "bad_request", "field_missing", "{'field':'title'}"},
    {REFUSAL_NOT_A_MAP, "bad_request", "not_a_map", "{}"},
    {REFUSAL_AUTHOR_NOT_ACTIVE, "not_active", "author_not_active", "{'member':'ann'}"},
    {REFUSAL_AUTHOR_APPLICANT, "not_active", "author_applicant",
     "{'kind':'poll.open','member':'ann'}"},
    {REFUSAL_AUTHOR_NOT_CHAIR, "not_chair", "author_not_chair",
     "{'kind':'poll.open','member':'ann'}"},
    {REFUSAL_NOT_AFTER_TOO_FAR, "not_after_too_far", "not_after_too_far",
     "{'time':1790000000000,'now':1790000060000}"},
    {REFUSAL_GENESIS_AGAIN, "duplicate_id", "genesis_again", "{}"},
    {REFUSAL_KIND_UNKNOWN, "unknown_kind", "kind_unknown", "{'kind':'poll.open'}"},
    {REFUSAL_NONCE_REUSED, "nonce_reused", "nonce_reused", "{'member':'ann'}"},
    {REFUSAL_GENESIS_MISSING, "wrong_cluster", "genesis_missing", "{}"},
    {REFUSAL_CLUSTER_OTHER, "wrong_cluster", "cluster_other", "{}"},
    {REFUSAL_AUTHOR_UNKNOWN, "unknown_author", "author_unknown", "{'member':'ann'}"},
    {REFUSAL_COMMAND_FORGED, "bad_signature", "command_forged", "{'member':'ann'}"},
    {REFUSAL_COMMAND_EXPIRED, "expired", "command_expired",
     "{'time':1790000000000,'now':1790000060000}"},
    {REFUSAL_COMMAND_BEFORE_TIME_SET, "expired", "command_before_time_set", "{}"},
    {REFUSAL_KEY_WAS_REVOKED, "key_revoked", "key_was_revoked", "{'member':'ann'}"},
    {REFUSAL_KEY_IS_OLD, "key_revoked", "key_is_old", "{'member':'ann','entry':88}"},
    {REFUSAL_KEY_ENDED, "key_revoked", "key_ended", "{'member':'ann'}"},
    {REFUSAL_ID_FORM, "bad_value", "id_form", "{'field':'title','value':'mauve','limit':64}"},
    {REFUSAL_TEXT_SIZE, "bad_value", "text_size", "{'field':'title','got':7,'least':3,'limit':64}"},
    {REFUSAL_TEXT_LONG, "bad_value", "text_long", "{'field':'title','got':7,'limit':64}"},
    {REFUSAL_NUMBER_RANGE, "bad_value", "number_range",
     "{'field':'title','got':7,'least':3,'limit':64}"},
    {REFUSAL_TEXT_CONTROL, "bad_value", "text_control", "{'field':'title','got':7,'byte':7}"},
    {REFUSAL_FIELD_NOT_ARRAY, "bad_request", "field_not_array", "{'field':'title'}"},
    {REFUSAL_FIELD_NOT_TEXTS, "bad_request", "field_not_texts", "{'field':'title'}"},
    {REFUSAL_LABELS_TOO_MANY, "limit_reached", "labels_too_many",
     "{'field':'title','got':7,'limit':64}"},
    {REFUSAL_LABEL_FORM, "bad_value", "label_form", "{'field':'title','label':'red','limit':64}"},
    {REFUSAL_LABEL_TWICE, "bad_value", "label_twice", "{'field':'title','label':'red'}"},
    {REFUSAL_LABEL_MISSING, "bad_value", "label_missing",
     "{'field':'title','member':'ann','label':'red'}"},
    {REFUSAL_LABELS_FULL, "limit_reached", "labels_full",
     "{'field':'title','member':'ann','limit':64}"},
    {REFUSAL_LABEL_BOTH_WAYS, "bad_value", "label_both_ways", "{'field':'title','label':'red'}"},
    {REFUSAL_LABELS_REPLACED_AND_CHANGED, "bad_value", "labels_replaced_and_changed",
     "{'field':'title'}"},
    {REFUSAL_MEMBER_UNKNOWN, "unknown_member", "member_unknown", "{'member':'ann'}"},
    {REFUSAL_MEMBERS_FULL, "limit_reached", "members_full", "{'limit':64}"},
    {REFUSAL_MEMBER_KIND, "bad_value", "member_kind", "{'value':'mauve'}"},
    {REFUSAL_MEMBER_STATUS, "bad_value", "member_status", "{'value':'mauve'}"},
    {REFUSAL_APPLICANT_CHAIR, "bad_value", "applicant_chair", "{'member':'ann'}"},
    {REFUSAL_MEMBER_WEIGHT, "bad_value", "member_weight", "{'got':7,'limit':64}"},
    {REFUSAL_MEMBER_HAS_KEY, "duplicate_key", "member_has_key", "{'member':'ann'}"},
    {REFUSAL_MEMBER_HAD_KEY, "duplicate_key", "member_had_key", "{'member':'ann'}"},
    {REFUSAL_MEMBER_EXISTS, "duplicate_id", "member_exists", "{'member':'ann'}"},
    {REFUSAL_KEY_SIZE, "bad_value", "key_size", "{'got':7}"},
    {REFUSAL_CHAIR_LAST, "last_chair", "chair_last", "{'member':'ann'}"},
    {REFUSAL_KEY_REVOKED_FOR_GOOD, "key_revoked", "key_revoked_for_good", "{'member':'ann'}"},
    {REFUSAL_KEY_REVOKED_ALREADY, "key_revoked", "key_revoked_already", "{'member':'ann'}"},
    {REFUSAL_PROOF_WRONG, "bad_signature", "proof_wrong", "{}"},
    {REFUSAL_PROOF_SIZE, "bad_value", "proof_size", "{'got':7}"},
    {REFUSAL_KEYS_FULL, "limit_reached", "keys_full", "{'member':'ann','limit':64}"},
    {REFUSAL_KEYS_IN_FORCE_FULL, "limit_reached", "keys_in_force_full",
     "{'member':'ann','limit':64}"},
    {REFUSAL_KEY_NOT_IN_FORCE, "bad_value", "key_not_in_force", "{'member':'ann'}"},
    {REFUSAL_KEY_OF_OTHER, "not_chair", "key_of_other", "{'member':'ann','other':'bob'}"},
    {REFUSAL_KEY_LAST, "bad_value", "key_last", "{'member':'ann'}"},
    {REFUSAL_READS_UNKNOWN, "bad_value", "reads_unknown", "{'value':'mauve'}"},
    {REFUSAL_NODES_FORM, "bad_value", "nodes_form", "{'limit':64}"},
    {REFUSAL_NODE_FORM, "bad_value", "node_form", "{'limit':64,'position':1}"},
    {REFUSAL_NODE_ID_TWICE, "duplicate_id", "node_id_twice", "{'node':21}"},
    {REFUSAL_CHAIR_NAME_SIZE, "bad_value", "chair_name_size", "{'got':7,'limit':64}"},
    {REFUSAL_CHAIR_KEY_SIZE, "bad_value", "chair_key_size", "{'got':7}"},
    {REFUSAL_CHAIR_NOT_AUTHOR, "bad_value", "chair_not_author", "{'member':'ann','other':'bob'}"},
    {REFUSAL_CLUSTER_NAME_SIZE, "bad_value", "cluster_name_size", "{'got':7,'limit':64}"},
    {REFUSAL_VERSION_NOT_LATER, "bad_value", "version_not_later", "{'got':7,'current':4}"},
    {REFUSAL_ARCHIVE_AHEAD, "bad_value", "archive_ahead", "{'got':7,'entry':88}"},
    {REFUSAL_ARCHIVE_BEHIND, "bad_value", "archive_behind", "{'entry':88}"},
    {REFUSAL_BALLOT_CHECKS_UNKNOWN, "bad_value", "ballot_checks_unknown", "{'value':'mauve'}"},
    {REFUSAL_SETTING_MISSING, "bad_request", "setting_missing", "{}"},
    {REFUSAL_TIME_NOT_BEFORE, "bad_value", "time_not_before",
     "{'time':1790000000000,'now':1790000060000}"},
    {REFUSAL_AUTO_REPLACE_RANGE, "bad_value", "auto_replace_range",
     "{'got':7,'least':3,'limit':64}"},
    {REFUSAL_SIGNERS_FORM, "bad_request", "signers_form", "{}"},
    {REFUSAL_SIGNERS_TOO_LARGE, "bad_request", "signers_too_large", "{}"},
    {REFUSAL_SIGNERS_NUMBER, "bad_value", "signers_number", "{'got':7,'expected':2}"},
    {REFUSAL_SIGNERS_OTHER, "bad_value", "signers_other", "{}"},
    {REFUSAL_NODE_ROLE, "bad_value", "node_role", "{'value':'mauve'}"},
    {REFUSAL_NODE_UNKNOWN, "unknown_node", "node_unknown", "{'node':21}"},
    {REFUSAL_NODE_ADDRESS_TAKEN, "bad_value", "node_address_taken", "{'node':21}"},
    {REFUSAL_NODE_ADDRESSES_ALIKE, "bad_value", "node_addresses_alike", "{}"},
    {REFUSAL_NODE_WAS_REMOVED, "duplicate_id", "node_was_removed", "{'node':21}"},
    {REFUSAL_NODE_EXISTS, "duplicate_id", "node_exists", "{'node':21}"},
    {REFUSAL_NODES_FULL, "limit_reached", "nodes_full", "{'limit':64,'total':1024}"},
    {REFUSAL_REPLACES_NOT_VOTER, "bad_value", "replaces_not_voter", "{}"},
    {REFUSAL_VOTER_ONLY, "last_voter", "voter_only", "{'least':3,'node':21}"},
    {REFUSAL_VOTERS_TOO_FEW, "last_voter", "voters_too_few", "{'got':7,'least':3,'node':21}"},
    {REFUSAL_SPARE_NOT_STANDBY, "bad_value", "spare_not_standby", "{}"},
    {REFUSAL_ROLE_MISSING, "bad_value", "role_missing", "{}"},
    {REFUSAL_STANDBY_CANNOT_LEAD, "bad_value", "standby_cannot_lead", "{'node':21}"},
    {REFUSAL_POLICY_VALUE, "bad_value", "policy_value", "{'field':'title','value':'mauve'}"},
    {REFUSAL_POLICY_NUMBER, "bad_value", "policy_number", "{'field':'title','got':7,'limit':64}"},
    {REFUSAL_POLICY_SHARE_FORM, "bad_request", "policy_share_form", "{'field':'title','limit':64}"},
    {REFUSAL_POLICY_SHARE, "bad_value", "policy_share",
     "{'field':'title','limit':64,'numerator':5,'denominator':6}"},
    {REFUSAL_POLICY_SHARE_THIRD, "bad_request", "policy_share_third", "{'field':'title'}"},
    {REFUSAL_POLICY_LABEL, "bad_value", "policy_label",
     "{'field':'title','label':'red','limit':64}"},
    {REFUSAL_POLICY_TRIGGER, "bad_value", "policy_trigger", "{}"},
    {REFUSAL_POLICY_TRIGGER_METHOD, "bad_value", "policy_trigger_method", "{}"},
    {REFUSAL_POLICY_VETO_ZERO, "bad_value", "policy_veto_zero", "{}"},
    {REFUSAL_POLICY_SECTIONS_TOO_MANY, "limit_reached", "policy_sections_too_many", "{'limit':64}"},
    {REFUSAL_POLICY_SECTIONS_FORM, "bad_request", "policy_sections_form", "{}"},
    {REFUSAL_POLICY_RATIONALE_RANGE, "bad_value", "policy_rationale_range", "{'got':7,'limit':64}"},
    {REFUSAL_POLICY_RANGE_METHOD, "bad_value", "policy_range_method", "{}"},
    {REFUSAL_POLICY_BASE_METHOD, "bad_value", "policy_base_method", "{}"},
    {REFUSAL_POLICY_RANGE_MISSING, "bad_value", "policy_range_missing", "{}"},
    {REFUSAL_POLICY_RANGE, "bad_value", "policy_range", "{'limit':64,'min':10,'max':9}"},
    {REFUSAL_POLICY_EARLY_REVOTE, "bad_value", "policy_early_revote", "{}"},
    {REFUSAL_POLICY_EARLY_LATE, "bad_value", "policy_early_late",
     "{'got_ms':7200000,'limit_ms':3600000}"},
    {REFUSAL_POLICY_JUSTIFICATION, "bad_value", "policy_justification", "{'got':7,'limit':64}"},
    {REFUSAL_POLICY_TRIGGER_RANGE, "bad_value", "policy_trigger_range",
     "{'got':7,'least':3,'limit':64}"},
    {REFUSAL_POLICY_VETO_ORDER, "bad_value", "policy_veto_order", "{}"},
    {REFUSAL_POLICY_NEVER_PASSES, "bad_value", "policy_never_passes",
     "{'policy':'simple','numerator':5,'denominator':6}"},
    {REFUSAL_POLICY_RATIONALE_MAX, "bad_value", "policy_rationale_max", "{'policy':'simple'}"},
    {REFUSAL_POLICY_SECTIONS_LONG, "bad_value", "policy_sections_long",
     "{'policy':'simple','got':7,'limit':64}"},
    {REFUSAL_POLICY_ALWAYS_VETO, "bad_value", "policy_always_veto",
     "{'policy':'simple','got':7,'limit':64}"},
    {REFUSAL_POLICY_DOMAIN_LONG, "bad_value", "policy_domain_long",
     "{'policy':'simple','got':7,'limit':64}"},
    {REFUSAL_POLICY_VERSIONS_FULL, "limit_reached", "policy_versions_full", "{'policy':'simple'}"},
    {REFUSAL_POLL_IS_OVER, "poll_closed", "poll_is_over", "{'poll':'tea','state':'closed'}"},
    {REFUSAL_POLL_UNKNOWN, "unknown_poll", "poll_unknown", "{'poll':'tea'}"},
    {REFUSAL_POLL_PAST_CANCEL, "poll_closed", "poll_past_cancel",
     "{'poll':'tea','time':1790000000000}"},
    {REFUSAL_CLOSING_TIME_MISSING, "bad_value", "closing_time_missing", "{}"},
    {REFUSAL_CLOSING_TIME_PAST, "bad_value", "closing_time_past",
     "{'time':1790000000000,'now':1790000060000}"},
    {REFUSAL_POLL_LENGTH, "bad_value", "poll_length", "{'got_ms':7200000,'limit_ms':3600000}"},
    {REFUSAL_IMPORTED_SHA256_SIZE, "bad_value", "imported_sha256_size", "{'got':7}"},
    {REFUSAL_QUESTION_POLICY_UNKNOWN, "unknown_policy", "question_policy_unknown",
     "{'question':'q1','policy':'simple'}"},
    {REFUSAL_QUESTION_PROPOSAL_UNKNOWN, "unknown_proposal", "question_proposal_unknown",
     "{'question':'q1','proposal':'P-7'}"},
    {REFUSAL_QUESTION_PROPOSAL_DECIDED, "wrong_stage", "question_proposal_decided",
     "{'question':'q1','proposal':'P-7','state':'closed'}"},
    {REFUSAL_QUESTION_PROPOSAL_STAGE, "wrong_stage", "question_proposal_stage",
     "{'question':'q1','proposal':'P-7','state':'closed'}"},
    {REFUSAL_QUESTION_TWICE, "duplicate_id", "question_twice", "{'question':'q1'}"},
    {REFUSAL_PROPOSAL_TWICE, "duplicate_id", "proposal_twice", "{'proposal':'P-7'}"},
    {REFUSAL_DECISION_TWICE, "duplicate_id", "decision_twice", "{'decision':'tea/q2'}"},
    {REFUSAL_QUESTION_EMPTY, "bad_value", "question_empty", "{'question':'q1'}"},
    {REFUSAL_QUESTIONS_MISSING, "bad_value", "questions_missing", "{}"},
    {REFUSAL_QUESTIONS_TOO_MANY, "limit_reached", "questions_too_many", "{'got':7,'limit':64}"},
    {REFUSAL_CLASSES_EMPTY, "bad_value", "classes_empty", "{}"},
    {REFUSAL_ROLL_EMPTY, "empty_roll", "roll_empty", "{}"},
    {REFUSAL_POLLS_FULL, "limit_reached", "polls_full", "{'limit':64}"},
    {REFUSAL_POLL_EXISTS, "duplicate_id", "poll_exists", "{'poll':'tea'}"},
    {REFUSAL_EXPERTS_TOO_FEW, "bad_value", "experts_too_few",
     "{'question':'q1','label':'red','got':7,'least':3}"},
    {REFUSAL_BALLOT_WOULD_BE_LARGE, "limit_reached", "ballot_would_be_large",
     "{'got':7,'limit':64,'count':12}"},
    {REFUSAL_IMPORTED_SHA256_WRONG, "bad_value", "imported_sha256_wrong", "{}"},
    {REFUSAL_POLL_NOT_OPEN, "poll_closed", "poll_not_open", "{'poll':'tea','state':'closed'}"},
    {REFUSAL_POLL_PAST_CLOSING, "poll_closed", "poll_past_closing",
     "{'poll':'tea','time':1790000000000,'now':1790000060000}"},
    {REFUSAL_POLL_IMPORTED, "not_imported", "poll_imported", "{'poll':'tea'}"},
    {REFUSAL_POLL_NOT_IMPORTED, "not_imported", "poll_not_imported", "{'poll':'tea'}"},
    {REFUSAL_BALLOT_FINAL, "ballot_final", "ballot_final", "{'question':'q1','entry':88}"},
    {REFUSAL_BALLOT_TOO_LARGE, "too_large", "ballot_too_large", "{'got':7,'limit':64}"},
    {REFUSAL_MEMBER_NOT_ON_ROLL, "not_on_roll", "member_not_on_roll",
     "{'member':'ann','poll':'tea'}"},
    {REFUSAL_ANSWER_UNKNOWN, "bad_answer", "answer_unknown", "{'question':'q1','value':'mauve'}"},
    {REFUSAL_ANSWER_NOT_YES_NO, "bad_answer", "answer_not_yes_no", "{'question':'q1'}"},
    {REFUSAL_SCORE_NEGATIVE, "score_out_of_range", "score_negative",
     "{'question':'q1','score':-5,'least':3,'limit':64}"},
    {REFUSAL_ANSWER_NOT_SCORE, "bad_answer", "answer_not_score",
     "{'question':'q1','least':3,'limit':64}"},
    {REFUSAL_SCORE_RANGE, "score_out_of_range", "score_range",
     "{'question':'q1','got':7,'least':3,'limit':64}"},
    {REFUSAL_EXPERT_ONLY, "not_on_roll", "expert_only", "{'question':'q1'}"},
    {REFUSAL_NOT_EXPERT, "not_expert", "not_expert", "{'question':'q1'}"},
    {REFUSAL_NO_REVIEW, "not_expert", "no_review", "{'question':'q1'}"},
    {REFUSAL_REVIEW_UNKNOWN, "bad_answer", "review_unknown", "{'question':'q1','value':'mauve'}"},
    {REFUSAL_VETO_NOT_TAKEN, "veto_not_allowed", "veto_not_taken", "{'question':'q1'}"},
    {REFUSAL_VETO_CLASS, "veto_not_allowed", "veto_class", "{'question':'q1','label':'red'}"},
    {REFUSAL_VETO_WITH_YES, "bad_answer", "veto_with_yes", "{'question':'q1'}"},
    {REFUSAL_JUSTIFICATION_SHORT, "justification_length", "justification_short",
     "{'question':'q1','got':7,'least':3}"},
    {REFUSAL_RATIONALE_MISSING, "rationale_missing", "rationale_missing", "{'question':'q1'}"},
    {REFUSAL_RATIONALE_LONG, "rationale_length", "rationale_long",
     "{'question':'q1','got':7,'limit':64}"},
    {REFUSAL_RATIONALE_NOT_WANTED, "rationale_not_wanted", "rationale_not_wanted",
     "{'question':'q1'}"},
    {REFUSAL_RATIONALE_SIZE, "rationale_length", "rationale_size",
     "{'question':'q1','got':7,'least':3,'limit':64}"},
    {REFUSAL_RATIONALE_SECTION, "rationale_section", "rationale_section",
     "{'question':'q1','value':'mauve'}"},
    {REFUSAL_QUESTION_UNANSWERED, "bad_answer", "question_unanswered", "{'question':'q1'}"},
    {REFUSAL_QUESTION_UNKNOWN, "unknown_question", "question_unknown",
     "{'poll':'tea','question':'q1'}"},
    {REFUSAL_QUESTION_ANSWERED_TWICE, "duplicate_answer", "question_answered_twice",
     "{'question':'q1'}"},
    {REFUSAL_BALLOT_EMPTY, "ballot_empty", "ballot_empty", "{}"},
    {REFUSAL_PROPOSAL_TOO_LARGE, "too_large", "proposal_too_large", "{'got':7,'limit':64}"},
    {REFUSAL_PROPOSAL_EXISTS, "duplicate_id", "proposal_exists", "{'proposal':'P-7'}"},
    {REFUSAL_SUBJECT_FORM, "bad_value", "subject_form", "{'field':'title','value':'mauve'}"},
    {REFUSAL_DECISION_UNKNOWN, "not_found", "decision_unknown", "{'decision':'tea/q2'}"},
    {REFUSAL_PROPOSAL_UNKNOWN, "unknown_proposal", "proposal_unknown", "{'proposal':'P-7'}"},
    {REFUSAL_PROPOSAL_BY_OTHER, "not_author", "proposal_by_other",
     "{'member':'ann','proposal':'P-7'}"},
    {REFUSAL_NEW_AUTHOR_NOT_ACTIVE, "not_active", "new_author_not_active",
     "{'member':'ann','state':'closed'}"},
    {REFUSAL_PROPOSAL_STAGE, "wrong_stage", "proposal_stage",
     "{'proposal':'P-7','state':'closed'}"},
    {REFUSAL_CATEGORY_BY_OTHER, "not_chair", "category_by_other", "{'proposal':'P-7'}"},
    {REFUSAL_REVISIONS_FULL, "limit_reached", "revisions_full", "{'proposal':'P-7','limit':64}"},
    {REFUSAL_REVISION_EMPTY, "bad_value", "revision_empty", "{}"},
    {REFUSAL_TEXT_BLANK, "bad_value", "text_blank", "{'field':'title'}"},
    {REFUSAL_COMMENT_UNKNOWN, "not_found", "comment_unknown", "{'comment':31}"},
    {REFUSAL_COMMENT_KIND, "bad_value", "comment_kind", "{'value':'mauve'}"},
    {REFUSAL_COMMENT_REPLY_SUBJECT, "bad_value", "comment_reply_subject",
     "{'value':'mauve','comment':31}"},
    {REFUSAL_COMMENT_VOTER_SUBJECT, "bad_value", "comment_voter_subject", "{}"},
    {REFUSAL_COMMENT_VOTER_ABSENT, "bad_value", "comment_voter_absent",
     "{'member':'ann','poll':'tea'}"},
    {REFUSAL_COMMENT_EDIT_BY_OTHER, "not_author", "comment_edit_by_other",
     "{'member':'ann','comment':31}"},
    {REFUSAL_COMMENT_BY_OTHER, "not_author", "comment_by_other", "{'member':'ann','comment':31}"},
    {REFUSAL_COMMENT_VERSIONS_FULL, "limit_reached", "comment_versions_full",
     "{'limit':64,'comment':31}"},
    {REFUSAL_COMMENT_NEVER_OPEN, "bad_value", "comment_never_open",
     "{'state':'closed','comment':31}"},
    {REFUSAL_COMMENT_STATE, "bad_value", "comment_state", "{'state':'closed','comment':31}"},
    {REFUSAL_TRACK_UNKNOWN, "unknown_track", "track_unknown", "{'track':'charter'}"},
    {REFUSAL_TRACK_DIRECT, "bad_value", "track_direct", "{}"},
    {REFUSAL_TRACK_ADMITS, "bad_value", "track_admits", "{}"},
    {REFUSAL_TRACK_FOR_APPLICANTS, "bad_value", "track_for_applicants", "{'track':'charter'}"},
    {REFUSAL_APPLICATION_OPEN, "limit_reached", "application_open", "{'proposal':'P-7'}"},
    {REFUSAL_APPLICATION_TRANSFER, "wrong_stage", "application_transfer", "{'proposal':'P-7'}"},
    {REFUSAL_TRACK_VERSIONS_FULL, "limit_reached", "track_versions_full", "{'track':'charter'}"},
    {REFUSAL_TRACK_CATEGORY_TAKEN, "duplicate_id", "track_category_taken",
     "{'value':'mauve','track':'charter'}"},
    {REFUSAL_STEP_KIND, "bad_value", "step_kind", "{'value':'mauve','step':'vote'}"},
    {REFUSAL_STEP_LATE, "bad_value", "step_late", "{'value':'mauve','step':'vote'}"},
    {REFUSAL_STEP_NAME, "bad_value", "step_name", "{'step':'vote'}"},
    {REFUSAL_STEP_NUMBER, "bad_value", "step_number",
     "{'field':'title','got':7,'least':3,'limit':64,'step':'vote'}"},
    {REFUSAL_STEP_TIME, "bad_value", "step_time",
     "{'field':'title','got_ms':7200000,'limit_ms':3600000,'step':'vote'}"},
    {REFUSAL_STEP_TIMES, "bad_value", "step_times",
     "{'got_ms':7200000,'limit_ms':3600000,'step':'vote'}"},
    {REFUSAL_STEP_LABEL, "bad_value", "step_label", "{'label':'red','limit':64,'step':'vote'}"},
    {REFUSAL_STEP_POLICY, "unknown_policy", "step_policy", "{'policy':'simple','step':'vote'}"},
    {REFUSAL_STEP_POLICIES, "bad_value", "step_policies", "{'limit':64,'step':'vote'}"},
    {REFUSAL_STEP_SECOND_VOTE, "bad_value", "step_second_vote", "{'step':'vote'}"},
    {REFUSAL_PROPOSAL_WITHOUT_STEPS, "wrong_stage", "proposal_without_steps", "{'proposal':'P-7'}"},
    {REFUSAL_PROPOSAL_NOT_IN_REVIEW, "wrong_stage", "proposal_not_in_review",
     "{'proposal':'P-7','state':'closed','step':'vote'}"},
    {REFUSAL_REVIEW_RETURNED, "wrong_stage", "review_returned", "{'proposal':'P-7'}"},
    {REFUSAL_REVIEW_VERDICT, "bad_value", "review_verdict", "{'value':'mauve'}"},
    {REFUSAL_REVIEW_OWN, "not_reviewer", "review_own", "{'proposal':'P-7'}"},
    {REFUSAL_REVIEW_FORMER, "not_reviewer", "review_former", "{'proposal':'P-7'}"},
    {REFUSAL_REVIEW_BY_OTHER, "not_reviewer", "review_by_other",
     "{'member':'ann','label':'red','step':'vote'}"},
    {REFUSAL_REVIEW_OUTDATED, "wrong_stage", "review_outdated",
     "{'proposal':'P-7','got':7,'current':4}"},
    {REFUSAL_MOVE_STEP_UNKNOWN, "bad_value", "move_step_unknown",
     "{'track':'charter','step':'vote'}"},
    {REFUSAL_MOVE_UNDER_VOTE, "poll_open", "move_under_vote", "{'poll':'tea','proposal':'P-7'}"},
    {REFUSAL_MOVE_WITHDRAWN, "wrong_stage", "move_withdrawn", "{'proposal':'P-7'}"},
    {REFUSAL_SUPERSEDES_FORM, "bad_value", "supersedes_form", "{'decision':'tea/q2'}"},
    {REFUSAL_SUPERSEDES_POLL_UNKNOWN, "unknown_poll", "supersedes_poll_unknown", "{'poll':'tea'}"},
    {REFUSAL_SUPERSEDES_POLL_OPEN, "poll_open", "supersedes_poll_open", "{'poll':'tea'}"},
    {REFUSAL_SUPERSEDES_QUESTION_UNKNOWN, "unknown_question", "supersedes_question_unknown",
     "{'poll':'tea','question':'q1'}"},
    {REFUSAL_SUPERSEDED_ALREADY, "bad_value", "superseded_already",
     "{'decision':'tea/q2','other':'bob'}"},
    {REFUSAL_SUPERSEDES_NOT_PASSED, "bad_value", "supersedes_not_passed",
     "{'decision':'tea/q2','other':'bob'}"},
    {REFUSAL_SUPERSEDES_STAGE, "wrong_stage", "supersedes_stage",
     "{'proposal':'P-7','decision':'tea/q2','state':'closed'}"},
    {REFUSAL_SUPERSEDES_UNDER_VOTE, "bad_value", "supersedes_under_vote",
     "{'decision':'tea/q2','other':'bob'}"},
    {REFUSAL_SUPERSEDES_ABOUT_PROPOSAL, "bad_value", "supersedes_about_proposal",
     "{'proposal':'P-7','decision':'tea/q2'}"},
    {REFUSAL_SUPERSEDES_OTHER_PROPOSAL, "bad_value", "supersedes_other_proposal",
     "{'proposal':'P-7','decision':'tea/q2'}"},
    {REFUSAL_SUPERSEDES_NOT_IN_FORCE, "bad_value", "supersedes_not_in_force",
     "{'decision':'tea/q2','state':'closed'}"},
    {REFUSAL_SUPERSEDES_VOTED_HERE, "bad_value", "supersedes_voted_here", "{'decision':'tea/q2'}"},
    {REFUSAL_SUPERSEDES_UPHELD_HERE, "bad_value", "supersedes_upheld_here",
     "{'decision':'tea/q2','other':'bob'}"},
    {REFUSAL_TASK_ON_POLL, "bad_value", "task_on_poll", "{'poll':'tea'}"},
    {REFUSAL_TASK_NOT_PASSED, "wrong_stage", "task_not_passed",
     "{'decision':'tea/q2','state':'closed'}"},
    {REFUSAL_TASK_FOR_OTHER, "not_author", "task_for_other", "{'member':'ann'}"},
    {REFUSAL_TASK_OWNER_NOT_ACTIVE, "not_active", "task_owner_not_active",
     "{'member':'ann','state':'closed'}"},
    {REFUSAL_TASK_DUE_PAST, "bad_value", "task_due_past",
     "{'time':1790000000000,'now':1790000060000}"},
    {REFUSAL_TASK_UNKNOWN, "not_found", "task_unknown", "{'task':14}"},
    {REFUSAL_TASK_BY_OTHER, "not_author", "task_by_other", "{'member':'ann','task':14}"},
    {REFUSAL_TASK_EMPTY, "bad_value", "task_empty", "{}"},
    {REFUSAL_TASK_STATUS, "bad_value", "task_status", "{'value':'mauve'}"},
    {REFUSAL_TASK_FINISHED, "wrong_stage", "task_finished", "{'state':'closed','task':14}"},
    {REFUSAL_TASKS_FULL, "limit_reached", "tasks_full", "{'limit':64}"},
    {REFUSAL_TASK_CHANGES_FULL, "limit_reached", "task_changes_full", "{'limit':64,'task':14}"},
    {REFUSAL_MEETING_UNKNOWN, "not_found", "meeting_unknown", "{'meeting':'weekly'}"},
    {REFUSAL_MEETING_EXISTS, "duplicate_id", "meeting_exists", "{'meeting':'weekly'}"},
    {REFUSAL_MEETING_ENDED, "wrong_stage", "meeting_ended",
     "{'state':'closed','meeting':'weekly'}"},
    {REFUSAL_MEETING_REPEAT, "bad_value", "meeting_repeat", "{'value':'mauve'}"},
    {REFUSAL_MEETING_PAST, "bad_value", "meeting_past",
     "{'time':1790000000000,'now':1790000060000}"},
    {REFUSAL_MEETING_FAR, "bad_value", "meeting_far", "{'time':1790000000000,'now':1790000060000}"},
    {REFUSAL_MEETING_DAY, "bad_value", "meeting_day", "{'got':7,'limit':64}"},
    {REFUSAL_MEETINGS_FULL, "limit_reached", "meetings_full", "{'limit':64}"},
    {REFUSAL_MEETING_EMPTY, "bad_value", "meeting_empty", "{}"},
    {REFUSAL_REPLACES_FORM, "bad_value", "replaces_form", "{'position':1}"},
    {REFUSAL_REPLACES_TWICE, "bad_value", "replaces_twice", "{'proposal':'P-7'}"},
    {REFUSAL_REPLACES_UNKNOWN, "unknown_proposal", "replaces_unknown", "{'proposal':'P-7'}"},
    {REFUSAL_REPLACES_NOT_ACCEPTED, "wrong_stage", "replaces_not_accepted",
     "{'proposal':'P-7','state':'closed'}"},
    {REFUSAL_REPLACES_REPLACED, "wrong_stage", "replaces_replaced",
     "{'proposal':'P-7','other':'bob'}"},
    {REFUSAL_REPLACES_UNDER_VOTE, "wrong_stage", "replaces_under_vote",
     "{'proposal':'P-7','other':'bob'}"},
    {REFUSAL_PROPOSAL_REPLACED, "wrong_stage", "proposal_replaced",
     "{'proposal':'P-7','other':'bob'}"},
    {REFUSAL_RESTORE_PLACE, "bad_value", "restore_place", "{'got':7,'position':1,'entry':88}"},
    {REFUSAL_RESTORE_CLUSTERS, "bad_value", "restore_clusters", "{}"},
    {REFUSAL_RESTORE_NOT_CHAIR, "not_chair", "restore_not_chair", "{'member':'ann'}"},
    {REFUSAL_RESTORE_KEY, "key_revoked", "restore_key", "{'member':'ann'}"},
    {REFUSAL_SHARE_PROPOSALS, "limit_reached", "share_proposals", "{'member':'ann','limit':64}"},
    {REFUSAL_SHARE_POLLS, "limit_reached", "share_polls", "{'limit':64}"},
    {REFUSAL_SHARE_GIVEN_TASKS, "limit_reached", "share_given_tasks",
     "{'member':'ann','limit':64}"},
    {REFUSAL_SHARE_SUBJECT_TASKS, "limit_reached", "share_subject_tasks",
     "{'member':'ann','limit':64}"},
    {REFUSAL_SHARE_TASK_CHANGES, "limit_reached", "share_task_changes",
     "{'member':'ann','limit':64,'task':14}"},
    {REFUSAL_COMMAND_SET_ASIDE, "set_aside", "command_set_aside", "{'entry':88}"},
    {REFUSAL_NOT_HALTED, "bad_value", "not_halted", "{'entry':88}"},
    {REFUSAL_POLICY_FIELD_METHOD, "bad_value", "policy_field_method",
     "{'field':'title','value':'mauve'}"},
    {REFUSAL_POLICY_UNRANKED_MISSING, "bad_value", "policy_unranked_missing", "{}"},
    {REFUSAL_POLICY_STV_TIE, "bad_value", "policy_stv_tie", "{}"},
    {REFUSAL_POLICY_RANKED_PASS, "bad_value", "policy_ranked_pass", "{}"},
    {REFUSAL_OPTIONS_MISSING, "bad_value", "options_missing", "{'question':'q1','value':'mauve'}"},
    {REFUSAL_OPTIONS_YESNO, "bad_value", "options_yesno", "{'question':'q1','policy':'simple'}"},
    {REFUSAL_OPTIONS_AND_PROPOSAL, "bad_value", "options_and_proposal", "{'question':'q1'}"},
    {REFUSAL_OPTIONS_COUNT, "bad_value", "options_count",
     "{'question':'q1','got':7,'least':3,'limit':64}"},
    {REFUSAL_POLL_OPTIONS_FULL, "limit_reached", "poll_options_full", "{'limit':64}"},
    {REFUSAL_OPTION_RESERVED, "bad_value", "option_reserved", "{'question':'q1','value':'mauve'}"},
    {REFUSAL_OPTION_ID_TWICE, "duplicate_id", "option_id_twice",
     "{'question':'q1','value':'mauve'}"},
    {REFUSAL_OPTION_UNTITLED, "bad_value", "option_untitled", "{'question':'q1','value':'mauve'}"},
    {REFUSAL_OPTIONS_IMPORTED, "bad_value", "options_imported", "{'question':'q1'}"},
    {REFUSAL_OPTIONS_SUPERSEDE, "bad_value", "options_supersede", "{'question':'q1'}"},
    {REFUSAL_OPTIONS_TRIGGER, "bad_value", "options_trigger",
     "{'question':'q1','policy':'simple'}"},
    {REFUSAL_PROPOSALS_TOO_MANY, "limit_reached", "proposals_too_many", "{'got':7,'limit':64}"},
    {REFUSAL_WINNERS_COUNT, "bad_value", "winners_count", "{'question':'q1','got':7,'limit':64}"},
    {REFUSAL_WINNERS_GATES, "bad_value", "winners_gates", "{'question':'q1','policy':'simple'}"},
    {REFUSAL_NONE_METHOD, "bad_value", "none_method", "{'question':'q1','policy':'simple'}"},
    {REFUSAL_ORDER_UNKNOWN, "bad_value", "order_unknown", "{'question':'q1','value':'mauve'}"},
    {REFUSAL_ROLL_TOO_LARGE, "limit_reached", "roll_too_large", "{'got':7,'limit':64}"},
    {REFUSAL_ROLL_TOO_HEAVY, "limit_reached", "roll_too_heavy", "{'got':7,'limit':64}"},
    {REFUSAL_SUPERSEDES_OPTIONS, "bad_value", "supersedes_options", "{'decision':'tea/q2'}"},
    {REFUSAL_DELEGATION_SCOPES, "bad_value", "delegation_scopes", "{}"},
    {REFUSAL_DELEGATION_PAST, "bad_value", "delegation_past",
     "{'time':1790000000000,'now':1790000060000}"},
    {REFUSAL_DELEGATION_LATE, "poll_closed", "delegation_late", "{'poll':'tea'}"},
    {REFUSAL_DELEGATION_MISSING, "not_found", "delegation_missing", "{'member':'ann'}"},
    {REFUSAL_DELEGATIONS_FULL, "limit_reached", "delegations_full", "{'limit':64}"},
    {REFUSAL_DELEGATE_SELF, "bad_value", "delegate_self", "{'member':'ann'}"},
    {REFUSAL_DELEGATE_NOT_ACTIVE, "bad_value", "delegate_not_active",
     "{'member':'ann','state':'closed'}"},
    {REFUSAL_DELEGATION_IMPORTED, "bad_value", "delegation_imported", "{}"},
    {REFUSAL_STEP_POLICY_OPTIONS, "bad_value", "step_policy_options",
     "{'policy':'simple','step':'vote'}"},
    {REFUSAL_DELEGATION_STEPS, "bad_value", "delegation_steps", "{'got':7,'limit':64}"},
    {REFUSAL_ANSWER_NOT_OPTIONS, "bad_answer", "answer_not_options", "{'question':'q1'}"},
    {REFUSAL_ANSWER_NOT_SCORES, "bad_answer", "answer_not_scores", "{'question':'q1'}"},
    {REFUSAL_OPTION_UNKNOWN, "bad_answer", "option_unknown", "{'question':'q1','value':'mauve'}"},
    {REFUSAL_OPTION_TWICE, "bad_answer", "option_twice", "{'question':'q1','value':'mauve'}"},
    {REFUSAL_OPTIONS_OVER_MOST, "bad_answer", "options_over_most",
     "{'question':'q1','got':7,'limit':64}"},
    {REFUSAL_OPTION_SCORE, "bad_answer", "option_score",
     "{'question':'q1','value':'mauve','least':3,'limit':64}"},
    {REFUSAL_OPTION_UNSCORED, "bad_answer", "option_unscored", "{'question':'q1','value':'mauve'}"},
    {REFUSAL_RANKING_EMPTY, "bad_answer", "ranking_empty", "{'question':'q1'}"},
    {REFUSAL_RANKING_SHORT, "bad_answer", "ranking_short", "{'question':'q1'}"},
    {REFUSAL_RANKS_EQUAL, "bad_answer", "ranks_equal", "{'question':'q1'}"},
    {REFUSAL_VETO_NOT_OPTIONS, "bad_answer", "veto_not_options", "{'question':'q1'}"},
    {REFUSAL_VETO_OF_OPTION, "veto_not_allowed", "veto_of_option",
     "{'question':'q1','value':'mauve'}"},
    {REFUSAL_VETO_WITHOUT_ANSWER, "bad_answer", "veto_without_answer", "{'question':'q1'}"},
    {REFUSAL_REVIEW_NOT_OPTIONS, "bad_answer", "review_not_options", "{'question':'q1'}"},
    {REFUSAL_BY_MISSING, "by_missing", "by_missing", "{'member':'ann','question':'q1'}"},
    {REFUSAL_BY_MODEL_UNKNOWN, "wrong_model", "by_model_unknown", "{'member':'ann'}"},
    {REFUSAL_BY_MODEL, "wrong_model", "by_model", "{'member':'ann','value':'mauve','other':'bob'}"},
    {REFUSAL_BY_HASH_SIZE, "bad_value", "by_hash_size", "{'field':'title','got':7}"},
    {REFUSAL_BY_QUESTION, "wrong_question", "by_question", "{'poll':'tea'}"},
};

static void every_refusal_is_stored_as_data(void **state)
{
    (void)state;
    const struct refusal_details details = sample();
    assert_int_equal(sizeof cases / sizeof cases[0], REFUSAL_COUNT - 1);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_int_equal(cases[i].reason, i + 1);
        json_t *reply = reply_under(STATE_VERSION_4, cases[i].reason, &details);
        model_expect(reply,
                     "{'code': '%s', 'reason': '%s', 'details': %s, 'index': 9, 'position': 0, "
                     "'time': 1000, 'result': {}}",
                     cases[i].code, cases[i].name, cases[i].details);
        json_decref(reply);
        assert_int_equal(refusal_from_name(slice_of_text(cases[i].name)), cases[i].reason);
    }
}

/* Expects the longest details of every refusal to fit. */
static void the_longest_details_fit(void **state)
{
    (void)state;
    char text[100];
    struct refusal refusal;
    memset(text, 'x', sizeof text);
    struct slice longest = slice_of(text, sizeof text);
    const struct refusal_details details = {.field = longest,
                                            .kind = longest,
                                            .member = longest,
                                            .poll = longest,
                                            .question = longest,
                                            .proposal = longest,
                                            .policy = longest,
                                            .decision = longest,
                                            .label = longest,
                                            .value = longest,
                                            .other = longest,
                                            .state = longest,
                                            .score = INT64_MIN,
                                            .got = UINT64_MAX,
                                            .least = UINT64_MAX,
                                            .limit = UINT64_MAX,
                                            .expected = UINT64_MAX,
                                            .current = UINT64_MAX,
                                            .min = UINT64_MAX,
                                            .max = UINT64_MAX,
                                            .numerator = UINT64_MAX,
                                            .denominator = UINT64_MAX,
                                            .count = UINT64_MAX,
                                            .total = UINT64_MAX,
                                            .position = UINT64_MAX,
                                            .entry = UINT64_MAX,
                                            .node = UINT64_MAX,
                                            .byte = UINT64_MAX,
                                            .time = UINT64_MAX,
                                            .now = UINT64_MAX,
                                            .got_ms = UINT64_MAX,
                                            .limit_ms = UINT64_MAX,
                                            .task = UINT64_MAX};
    for (enum refusal_reason reason = 1; reason < REFUSAL_COUNT; reason++) {
        refusal_pack(&refusal, reason, &details); /* asserts that it fits */
        assert_true(refusal.size <= REFUSAL_DETAILS_BYTES);
    }
}

/* Returns a stored reply as a node answers it. */
static json_t *answer_to(struct slice stored, struct buffer *answer)
{
    buffer_init(answer, 4096);
    (void)reply_write_answer(answer, stored);
    assert_int_equal(answer->status, CONCLAVE_OK);
    return model_unpack(buffer_slice(answer));
}

static void every_sentence_is_for_people(void **state)
{
    (void)state;
    const struct refusal_details details = sample();
    for (enum refusal_reason reason = 1; reason < REFUSAL_COUNT; reason++) {
        char text[REFUSAL_SENTENCE_BYTES];
        refusal_write_sentence(text, sizeof text, reason, &details);
        size_t size = strlen(text);
        assert_true(size > 8 && size < 300);
        assert_null(strpbrk(text, "{}"));
        assert_null(strstr(text, "1790000"));
        assert_false(isupper((unsigned char)text[0]));
        assert_true(text[size - 1] != '.');
    }
}

static void times_are_dates(void **state)
{
    (void)state;
    const struct refusal_details details = sample();
    char text[REFUSAL_SENTENCE_BYTES];
    refusal_write_sentence(text, sizeof text, REFUSAL_POLL_PAST_CLOSING, &details);
    assert_string_equal(
        text, "poll \"tea\" closed at 2026-09-21 14:13:20Z, and it is 2026-09-21 14:14:20Z");
    refusal_write_sentence(text, sizeof text, REFUSAL_POLICY_EARLY_LATE, &details);
    assert_string_equal(text, "policy: early_close.min_open_ms 2 h is longer than 1 h");
}

/* The answer is the stored reply with one more pair at its end. So a client can restore the bytes
 * that the transparency log hashes. */
static void answers_have_the_sentence(void **state)
{
    (void)state;
    struct buffer stored;
    struct buffer answer;
    const struct refusal_details details = sample();
    json_t *reply = reply_under(STATE_VERSION_4, REFUSAL_POLL_NOT_OPEN, &details);
    buffer_init(&stored, 4096);
    model_pack(&stored, reply);
    json_decref(reply);
    json_t *answered = answer_to(buffer_slice(&stored), &answer);
    model_expect(answered,
                 "{'code': 'poll_closed', 'reason': 'poll_not_open', "
                 "'details': {'poll': 'tea', 'state': 'closed'}, 'index': 9, 'position': 0, "
                 "'time': 1000, 'result': {}, 'message': 'poll \\\"tea\\\" is closed'}");
    assert_int_equal(answer.data[0], stored.data[0] + 1);
    assert_memory_equal(answer.data + 1, stored.data + 1, stored.size - 1);
    json_decref(answered);

    /* A reply that already has `message` is answered unchanged. */
    struct buffer again;
    answered = answer_to(buffer_slice(&answer), &again);
    assert_int_equal(again.size, answer.size);
    assert_memory_equal(again.data, answer.data, answer.size);
    json_decref(answered);
    buffer_close(&again);
    buffer_close(&answer);
    buffer_close(&stored);
}

/* A client may know fewer refusals than the node that sent the reply. */
static void an_unknown_refusal_has_the_sentence_of_its_code(void **state)
{
    (void)state;
    struct buffer stored;
    struct buffer answer;
    buffer_init(&stored, 4096);
    codec_write_map(&stored, 3);
    codec_write_text(&stored, "code");
    codec_write_text(&stored, "poll_closed");
    codec_write_text(&stored, "reason");
    codec_write_text(&stored, "poll_on_the_moon");
    codec_write_text(&stored, "details");
    codec_write_map(&stored, 0);
    json_t *answered = answer_to(buffer_slice(&stored), &answer);
    assert_string_equal(json_string_value(json_object_get(answered, "message")),
                        "the poll is closed");
    json_decref(answered);
    buffer_close(&answer);
    buffer_close(&stored);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_refusal_is_stored_as_data),
        cmocka_unit_test(the_longest_details_fit),
        cmocka_unit_test(every_sentence_is_for_people),
        cmocka_unit_test(times_are_dates),
        cmocka_unit_test(answers_have_the_sentence),
        cmocka_unit_test(an_unknown_refusal_has_the_sentence_of_its_code),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
