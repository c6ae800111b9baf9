/* Tests that state machine versions 2 and 3 store the sentences of refusals as the first release
 * does. The expected texts were made with the printf formats in that release's sources. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "common/base/state_version.h"
#include "governance/state/replies.h"
#include "unit/support/machine_fixture.h"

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
    };
}

/* Returns the reply to a command that is refused for this reason under this state machine
 * version. */
static json_t *reply_under(uint32_t version, enum refusal_reason reason,
                           const struct refusal_details *details)
{
    struct machine_context context = {.head = {.state_version = version, .time_ms = 1000},
                                      .index = 9};
    buffer_init(&context.reply, 4096);
    buffer_init(&context.result, 4096);
    enum conclave_code code = refuse_with(&context, reason, details);
    assert_int_equal(reply_pack(&context, code), CONCLAVE_OK);
    json_t *reply = machine_unpack(buffer_slice(&context.reply));
    buffer_close(&context.reply);
    buffer_close(&context.result);
    return reply;
}

static const struct {
    enum refusal_reason reason;
    const char *sentence;
} cases[] = {
    {REFUSAL_COMMAND_TOO_LARGE, "the command has 7 bytes, at most 64 are allowed"},
    {REFUSAL_COMMAND_MALFORMED, "the command is not one MessagePack value"},
    {REFUSAL_COMMAND_FORM, "the command is not [envelope: bin, signature: bin]"},
    {REFUSAL_SIGNATURE_SIZE, "the signature has 7 bytes, not 2"},
    {REFUSAL_ENVELOPE_TOO_LARGE, "the envelope has 7 bytes, at most 64 are allowed"},
    {REFUSAL_ENVELOPE_MALFORMED, "the envelope is not one MessagePack value"},
    {REFUSAL_ENVELOPE_FORM, "the envelope's bytes are not an array that starts with a version"},
    {REFUSAL_ENVELOPE_VERSION_UNKNOWN, "the envelope has version 7, only 2 is known here"},
    {REFUSAL_ENVELOPE_ELEMENTS, "the envelope's array does not have 7 elements"},
    {REFUSAL_ENVELOPE_CLUSTER, "the envelope's cluster id is not a bin of 16 bytes"},
    {REFUSAL_ENVELOPE_AUTHOR, "the envelope's author is not an id"},
    {REFUSAL_ENVELOPE_NONCE, "the envelope's nonce is not a bin of 16 bytes"},
    {REFUSAL_ENVELOPE_NOT_AFTER, "the envelope's not_after is not an unsigned integer"},
    {REFUSAL_ENVELOPE_KIND, "the envelope's kind is not a string"},
    {REFUSAL_ENVELOPE_BODY, "the envelope's body is not a map"},
    {REFUSAL_FIELD_NOT_NUMBER, "field \"title\": expected an unsigned integer"},
    {REFUSAL_FIELD_NOT_INTEGER, "field \"title\": expected an integer"},
    {REFUSAL_FIELD_NOT_BOOLEAN, "field \"title\": expected true or false"},
    {REFUSAL_FIELD_NOT_TEXT, "field \"title\": expected a string of valid UTF-8"},
    {REFUSAL_FIELD_NOT_BYTES, "field \"title\": expected bytes"},
    {REFUSAL_FIELD_NOT_MAP, "field \"title\": expected a map"},
    {REFUSAL_FIELD_LOW, "field \"title\": 7, at least 3 are needed"},
    {REFUSAL_FIELD_SHORT, "field \"title\": 7 bytes, at least 3 are needed"},
    {REFUSAL_FIELD_FEW, "field \"title\": 7 items, at least 3 are needed"},
    {REFUSAL_FIELD_HIGH, "field \"title\": 7, at most 64 are allowed"},
    {REFUSAL_FIELD_LONG, "field \"title\": 7 bytes, at most 64 are allowed"},
    {REFUSAL_FIELD_MANY, "field \"title\": 7 items, at most 64 are allowed"},
    {REFUSAL_FIELD_NAME_FORM, "a key is not a string of valid UTF-8"},
    {REFUSAL_FIELD_UNKNOWN, "unknown field \"title\""},
    {REFUSAL_FIELD_TWICE, "field \"title\": given twice"},
    {REFUSAL_FIELD_MISSING, "field \"title\": missing"},
    {REFUSAL_NOT_A_MAP, "expected a map"},
    {REFUSAL_AUTHOR_NOT_ACTIVE, "member \"ann\" is not active"},
    {REFUSAL_AUTHOR_NOT_CHAIR, "poll.open: member \"ann\" is not a chair"},
    {REFUSAL_NOT_AFTER_TOO_FAR,
     "not_after 1790000000000 is more than 24 hours after log time 1790000060000"},
    {REFUSAL_GENESIS_AGAIN, "the cluster has had its genesis"},
    {REFUSAL_KIND_UNKNOWN, "there is no kind of command \"poll.open\""},
    {REFUSAL_NONCE_REUSED, "another command of \"ann\" had this nonce"},
    {REFUSAL_GENESIS_MISSING,
     "there is no cluster yet: the first command must be genesis, with a cluster id of zeros"},
    {REFUSAL_CLUSTER_OTHER, "the command is signed for another cluster"},
    {REFUSAL_AUTHOR_UNKNOWN, "there is no member \"ann\""},
    {REFUSAL_COMMAND_EXPIRED, "not_after 1790000000000 has passed: it is 1790000060000"},
    {REFUSAL_KEY_WAS_REVOKED, "the key of \"ann\" was revoked"},
    {REFUSAL_KEY_IS_OLD, "the command is not signed with the key that \"ann\" has since entry 88"},
    {REFUSAL_ID_FORM, "title \"mauve\" is not an id: 1 to 64 letters, digits and . _ - : +, a "
                      "letter or digit first"},
    {REFUSAL_TEXT_SIZE, "title has 7 bytes, 3 to 64 are allowed"},
    {REFUSAL_TEXT_LONG, "title has 7 bytes, at most 64 are allowed"},
    {REFUSAL_TEXT_CONTROL, "title has a control character (0x07) at byte 7"},
    {REFUSAL_FIELD_NOT_ARRAY, "field \"title\": expected an array"},
    {REFUSAL_FIELD_NOT_TEXTS, "field \"title\": expected strings"},
    {REFUSAL_LABELS_TOO_MANY, "title has 7 labels, at most 64 are allowed"},
    {REFUSAL_LABEL_FORM, "title: \"red\" is not a label: 1 to 64 letters, digits and _ - . :"},
    {REFUSAL_LABEL_TWICE, "title: \"red\" comes twice"},
    {REFUSAL_MEMBER_UNKNOWN, "there is no member \"ann\""},
    {REFUSAL_MEMBERS_FULL, "the cluster has 64 members, the most it may"},
    {REFUSAL_MEMBER_KIND, "kind \"mauve\" is not model, person or service"},
    {REFUSAL_MEMBER_STATUS, "status \"mauve\" is not active, suspended or retired"},
    {REFUSAL_MEMBER_WEIGHT, "weight 7 is outside 1..64"},
    {REFUSAL_MEMBER_HAS_KEY, "member \"ann\" has this key already"},
    {REFUSAL_MEMBER_HAD_KEY, "member \"ann\" has had this key already"},
    {REFUSAL_MEMBER_EXISTS, "there is a member \"ann\" already"},
    {REFUSAL_KEY_SIZE, "key has 7 bytes, an Ed25519 public key has 32"},
    {REFUSAL_CHAIR_LAST, "\"ann\" is the last active chair: make another member chair first"},
    {REFUSAL_KEY_REVOKED_FOR_GOOD, "the key of \"ann\" was revoked, for good: admit a new member"},
    {REFUSAL_KEY_REVOKED_ALREADY, "the key of \"ann\" was revoked already"},
    {REFUSAL_PROOF_WRONG, "the proof does not verify with the new key"},
    {REFUSAL_PROOF_SIZE, "proof has 7 bytes, a signature has 64"},
    {REFUSAL_KEYS_FULL, "\"ann\" has had 64 keys, the most a member may"},
    {REFUSAL_READS_UNKNOWN, "reads \"mauve\" is not public or members"},
    {REFUSAL_NODES_FORM, "nodes is not an array of 1 to 64 nodes"},
    {REFUSAL_NODE_FORM, "node 1 is not [id from 1, peer address, client address, key of 64 bytes]"},
    {REFUSAL_NODE_ID_TWICE, "node id 21 comes twice"},
    {REFUSAL_CHAIR_NAME_SIZE, "chair.name has 7 bytes, at most 64 are allowed"},
    {REFUSAL_CHAIR_KEY_SIZE, "chair.key has 7 bytes, not 32"},
    {REFUSAL_CHAIR_NOT_AUTHOR, "the author \"ann\" is not the chair \"bob\""},
    {REFUSAL_CLUSTER_NAME_SIZE, "name has 7 bytes, 1 to 64 are allowed"},
    {REFUSAL_VERSION_NOT_LATER, "rules 7 are not later than rules 4, which are in force"},
    {REFUSAL_ARCHIVE_AHEAD, "entry 7 is not in the log yet: this is entry 88"},
    {REFUSAL_ARCHIVE_BEHIND, "entries before 88 may be archived already"},
    {REFUSAL_SETTING_MISSING, "nothing is to be set: neither reads nor auto_replace_s"},
    {REFUSAL_AUTO_REPLACE_RANGE, "auto_replace_s 7 is not 0 (never) or 3 to 64 seconds"},
    {REFUSAL_NODE_ROLE, "role \"mauve\" is not voter or standby"},
    {REFUSAL_NODE_UNKNOWN, "there is no node 21 in the cluster"},
    {REFUSAL_NODE_ADDRESS_TAKEN, "node 21 has one of these addresses"},
    {REFUSAL_NODE_ADDRESSES_ALIKE, "a node needs an address for peers and another one for clients"},
    {REFUSAL_NODE_WAS_REMOVED, "there was a node 21: the id of a removed node is not used again"},
    {REFUSAL_NODE_EXISTS, "there is a node 21 already"},
    {REFUSAL_NODES_FULL, "at most 64 nodes at a time, and 1024 ever"},
    {REFUSAL_REPLACES_NOT_VOTER, "only a voter replaces another node"},
    {REFUSAL_VOTER_ONLY, "node 21 is the only voter: it can be removed when there are 3 others"},
    {REFUSAL_VOTERS_TOO_FEW, "without node 21 the cluster would have 7 voters, 3 are needed"},
    {REFUSAL_SPARE_NOT_STANDBY, "only a standby is a spare"},
    {REFUSAL_STANDBY_CANNOT_LEAD, "node 21 is a standby: it cannot lead"},
    {REFUSAL_POLICY_VALUE, "policy: title \"mauve\" is not known"},
    {REFUSAL_POLICY_NUMBER, "policy: title 7 is more than 64"},
    {REFUSAL_POLICY_SHARE_FORM,
     "policy: title is not an array of 64 that starts with numerator and denominator"},
    {REFUSAL_POLICY_SHARE,
     "policy: title 5/6 is not a share: 0 <= numerator <= denominator, 1 <= denominator <= 64"},
    {REFUSAL_POLICY_SHARE_THIRD, "policy: the third part of title is not a string"},
    {REFUSAL_POLICY_LABEL,
     "policy: title \"red\" is not a label: 1 to 64 letters, digits and _ - . :"},
    {REFUSAL_POLICY_TRIGGER, "policy: veto.trigger is neither \"explicit\" nor [\"score\", k]"},
    {REFUSAL_POLICY_TRIGGER_METHOD, "policy: veto.trigger by score needs the method score"},
    {REFUSAL_POLICY_VETO_ZERO,
     "policy: veto.reject and veto.revise need a numerator of at least 1"},
    {REFUSAL_POLICY_SECTIONS_TOO_MANY, "policy: rationale.sections has more than 64 sections"},
    {REFUSAL_POLICY_SECTIONS_FORM, "policy: rationale.sections: expected strings"},
    {REFUSAL_POLICY_RATIONALE_RANGE, "policy: rationale.min 7 is above rationale.max 64"},
    {REFUSAL_POLICY_RANGE_METHOD, "policy: min and max belong to the method score"},
    {REFUSAL_POLICY_BASE_METHOD, "policy: base belongs to the method yesno"},
    {REFUSAL_POLICY_RANGE_MISSING, "policy: the method score needs min and max"},
    {REFUSAL_POLICY_RANGE, "policy: the range 10..9 is not within 0 <= min < max <= 64"},
    {REFUSAL_POLICY_EARLY_REVOTE, "policy: early_close needs revote \"final\""},
    {REFUSAL_POLICY_EARLY_LATE, "policy: early_close.min_open_ms 7200000 is more than 3600000"},
    {REFUSAL_POLICY_JUSTIFICATION, "policy: veto.justification 7 is above rationale.max 64"},
    {REFUSAL_POLICY_TRIGGER_RANGE,
     "policy: the score that triggers a veto is outside the range of scores"},
    {REFUSAL_POLICY_VETO_ORDER,
     "policy: the veto's threshold for revision is above the one for rejection"},
    {REFUSAL_POLICY_VERSIONS_FULL, "policy \"simple\" has too many versions"},
    {REFUSAL_POLL_IS_OVER, "poll \"tea\" is closed already"},
    {REFUSAL_POLL_UNKNOWN, "there is no poll \"tea\""},
    {REFUSAL_POLL_PAST_CANCEL, "poll \"tea\" closed at 1790000000000: what was voted stands"},
    {REFUSAL_CLOSING_TIME_MISSING, "exactly one of closes_at and open_for_ms must be given"},
    {REFUSAL_CLOSING_TIME_PAST, "closes_at 1790000000000 is not after log time 1790000060000"},
    {REFUSAL_POLL_LENGTH, "the poll would be open for 7200000 ms, 1 to 3600000 are allowed"},
    {REFUSAL_IMPORTED_SHA256_SIZE, "imported.sha256 has 7 bytes, not 32"},
    {REFUSAL_QUESTION_POLICY_UNKNOWN, "question \"q1\": there is no policy \"simple\""},
    {REFUSAL_QUESTION_PROPOSAL_UNKNOWN, "question \"q1\": there is no proposal \"P-7\""},
    {REFUSAL_QUESTION_PROPOSAL_STAGE,
     "question \"q1\": proposal \"P-7\" has stage closed: submitted or revision is needed"},
    {REFUSAL_QUESTION_TWICE, "question \"q1\" comes twice"},
    {REFUSAL_PROPOSAL_TWICE, "proposal \"P-7\" stands in two questions"},
    {REFUSAL_DECISION_TWICE, "decision \"tea/q2\" is superseded by two questions"},
    {REFUSAL_QUESTION_EMPTY, "question \"q1\" has neither a proposal nor a title"},
    {REFUSAL_QUESTIONS_MISSING, "a poll needs at least one question"},
    {REFUSAL_QUESTIONS_TOO_MANY, "the poll has 7 questions, at most 64 are allowed"},
    {REFUSAL_CLASSES_EMPTY, "classes is empty: leave it out for all active members"},
    {REFUSAL_ROLL_EMPTY, "no active member has one of the classes"},
    {REFUSAL_POLLS_FULL, "64 polls are open, the most there may be"},
    {REFUSAL_POLL_EXISTS, "there is a poll \"tea\" already"},
    {REFUSAL_IMPORTED_SHA256_WRONG, "imported.sha256 is not the SHA-256 of imported.bytes"},
    {REFUSAL_POLL_NOT_OPEN, "poll \"tea\" is closed"},
    {REFUSAL_POLL_PAST_CLOSING, "poll \"tea\" closed at 1790000000000, it is 1790000060000"},
    {REFUSAL_POLL_IMPORTED, "poll \"tea\" is imported: it takes imported ballots only"},
    {REFUSAL_POLL_NOT_IMPORTED, "poll \"tea\" is not imported: it takes no imported ballot"},
    {REFUSAL_BALLOT_FINAL,
     "question \"q1\" takes one ballot a member: the one of log index 88 stands"},
    {REFUSAL_BALLOT_TOO_LARGE, "the ballot's envelope has 7 bytes, at most 64 are allowed"},
    {REFUSAL_MEMBER_NOT_ON_ROLL, "member \"ann\" is not on the roll of poll \"tea\""},
    {REFUSAL_ANSWER_UNKNOWN, "answer \"mauve\" to question \"q1\" is not yes, no or abstain"},
    {REFUSAL_ANSWER_NOT_YES_NO,
     "the answer to question \"q1\" is not \"yes\", \"no\" or \"abstain\""},
    {REFUSAL_SCORE_NEGATIVE, "score -5 is outside 3..64 for question \"q1\""},
    {REFUSAL_ANSWER_NOT_SCORE,
     "the answer to question \"q1\" is neither an integer in 3..64 nor \"abstain\""},
    {REFUSAL_SCORE_RANGE, "score 7 is outside 3..64 for question \"q1\""},
    {REFUSAL_EXPERT_ONLY,
     "question \"q1\": the member is on the roll as an expert only, who reviews and does not vote"},
    {REFUSAL_NOT_EXPERT, "question \"q1\": the member is no expert of its domain"},
    {REFUSAL_NO_REVIEW, "question \"q1\" has no expert review"},
    {REFUSAL_REVIEW_UNKNOWN, "review \"mauve\" of question \"q1\" is not approve or object"},
    {REFUSAL_VETO_NOT_TAKEN, "question \"q1\" takes no explicit veto"},
    {REFUSAL_VETO_CLASS, "question \"q1\": only members of class \"red\" have a veto"},
    {REFUSAL_VETO_WITH_YES, "question \"q1\": a veto needs an answer, and not yes"},
    {REFUSAL_JUSTIFICATION_SHORT,
     "question \"q1\": the veto's justification has 7 bytes, at least 3 are needed"},
    {REFUSAL_RATIONALE_MISSING, "question \"q1\" requires a rationale"},
    {REFUSAL_RATIONALE_LONG, "question \"q1\": the rationale has 7 bytes, at most 64 are allowed"},
    {REFUSAL_RATIONALE_NOT_WANTED, "question \"q1\" takes no rationale"},
    {REFUSAL_RATIONALE_SIZE, "question \"q1\": the rationale has 7 bytes, 3 to 64 are allowed"},
    {REFUSAL_RATIONALE_SECTION, "question \"q1\": the rationale lacks the section \"mauve\""},
    {REFUSAL_QUESTION_UNANSWERED, "question \"q1\" is named, but neither answered nor reviewed"},
    {REFUSAL_QUESTION_UNKNOWN, "poll \"tea\" has no question \"q1\""},
    {REFUSAL_QUESTION_ANSWERED_TWICE, "question \"q1\" is answered twice"},
    {REFUSAL_BALLOT_EMPTY, "the ballot answers no question"},
    {REFUSAL_PROPOSAL_TOO_LARGE, "body has 7 bytes, at most 64 are allowed"},
    {REFUSAL_PROPOSAL_EXISTS, "there is a proposal \"P-7\" already"},
    {REFUSAL_PROPOSAL_UNKNOWN, "there is no proposal \"P-7\""},
    {REFUSAL_PROPOSAL_BY_OTHER, "proposal \"P-7\" is by \"ann\": only they or a chair may do this"},
    {REFUSAL_PROPOSAL_STAGE, "proposal \"P-7\" has stage closed: submitted or revision is needed"},
    {REFUSAL_REVISIONS_FULL, "proposal \"P-7\" has 64 revisions, the most it may"},
    {REFUSAL_REVISION_EMPTY, "title, category or body must be given"},
    {REFUSAL_SUPERSEDES_FORM, "supersedes \"tea/q2\" is not \"poll/question\""},
    {REFUSAL_SUPERSEDES_POLL_UNKNOWN, "supersedes: there is no poll \"tea\""},
    {REFUSAL_SUPERSEDES_POLL_OPEN, "supersedes: poll \"tea\" is open and has no decisions yet"},
    {REFUSAL_SUPERSEDES_QUESTION_UNKNOWN, "supersedes: poll \"tea\" has no question \"q1\""},
    {REFUSAL_SUPERSEDED_ALREADY, "\"tea/q2\" is superseded by \"bob\" already"},
    {REFUSAL_RESTORE_PLACE, "it restores the record up to 7, and stands at 88, position 1"},
    {REFUSAL_RESTORE_CLUSTERS, "it names other former clusters than this record was of"},
    {REFUSAL_RESTORE_NOT_CHAIR, "cluster.restore: member \"ann\" is not a chair"},
    {REFUSAL_RESTORE_KEY, "member \"ann\" has another key"},
};

static void sentences_are_those_of_the_release(void **state)
{
    (void)state;
    const struct refusal_details details = sample();
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        for (uint32_t version = 2; version <= 3; version++) {
            json_t *reply = reply_under(version, cases[i].reason, &details);
            assert_string_equal(json_string_value(json_object_get(reply, "message")),
                                cases[i].sentence);
            assert_string_equal(json_string_value(json_object_get(reply, "code")),
                                conclave_code_name(refusal_code(cases[i].reason)));
            assert_int_equal(json_object_size(reply), 6); /* neither reason nor details */
            json_decref(reply);
        }
    }
}

/* The first release truncated texts to 64 bytes and sentences to 191 bytes, and ended a text at a
 * NUL. */
static void texts_are_cut(void **state)
{
    (void)state;
    char wide[3 * 30 + 1] = "";
    struct refusal_details details = sample();
    for (size_t i = 0; i < 30; i++) {
        memcpy(wide + 3 * i, "\xe2\x82\xac", 4); /* the euro sign, 3 bytes */
    }
    details.question = slice_of_text(wide);
    details.value = slice_of("a\0b", 3);
    json_t *reply = reply_under(3, REFUSAL_RATIONALE_SECTION, &details);
    char expected[256];
    (void)snprintf(expected, sizeof expected,
                   "question \"%.63s\": the rationale lacks the section \"a\"", wide);
    assert_string_equal(json_string_value(json_object_get(reply, "message")), expected);
    json_decref(reply);

    details.member = details.proposal = details.question;
    details.state = details.question;
    reply = reply_under(3, REFUSAL_QUESTION_PROPOSAL_STAGE, &details);
    /* 'question "' and 63 bytes, '": proposal "' and 63 bytes, '" has stage ': 161 bytes. The last
     * text starts there, and 30 bytes of it fit. */
    (void)snprintf(expected, sizeof expected,
                   "question \"%.63s\": proposal \"%.63s\" has stage %.30s", wide, wide, wide);
    assert_int_equal(strlen(expected), 191);
    assert_string_equal(json_string_value(json_object_get(reply, "message")), expected);
    json_decref(reply);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(sentences_are_those_of_the_release),
        cmocka_unit_test(texts_are_cut),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
