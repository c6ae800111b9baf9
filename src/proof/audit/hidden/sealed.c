/* Opens sealed ballots, and compares what a decision says about hidden ballots. See hidden.h.
 *
 * Anybody on the roll can seal any bytes. The auditor does not repeat every rule about the form of
 * a ballot, and a voter must not be able to cause a dispute. So it decides by itself that a ballot
 * is void, or that a *plain* one is valid. For the rest it asks the replayed state. */
#include "common/hidden/sealed_ballot.h"
#include "proof/audit/core.h"
#include "proof/audit/figures.h"
#include "proof/audit/roll.h"
#include "common/codec/writer.h"

constexpr uint32_t RULES_RESTORED_SHARES = 8;

void audit_sealed_find_owner(struct audit_case *command, const struct audit_poll *poll,
                             uint32_t *trustee)
{
    const struct audit_action action = audit_case_action(command);
    const struct audit_hidden *hidden = poll->hidden;
    struct slice bytes = value_bytes(value_get(action.body, "share"));
    struct scalar share;
    if (command->audit->links.rules < RULES_RESTORED_SHARES || !hidden->work->restored ||
        hidden->phase != AUDIT_PHASE_OPENING || !audit_action_is(&action, "trustee.share") ||
        bytes.size != sizeof share.bytes) {
        return;
    }
    memcpy(share.bytes, bytes.data, bytes.size);
    for (uint32_t i = 0; i < hidden->trustees.count; i++) {
        if (audit_set_has(hidden->work->seated, i) &&
            pedersen_share_valid(&hidden->work->ceremony, audit_ceremony_seat(hidden, i), &share)) {
            *trustee = i;
            return;
        }
    }
}

enum conclave_code audit_sealed_share(struct audit_case *command, const struct audit_poll *poll,
                                      uint32_t trustee)
{
    const struct audit_action action = audit_case_action(command);
    const struct audit_hidden *hidden = poll->hidden;
    struct audit_work_of_trustees *work = hidden->work;
    struct slice share = value_bytes(value_get(action.body, "share"));
    uint32_t seat = audit_ceremony_seat(hidden, trustee);
    if (value_u64(value_get(action.body, "round"), 0) != hidden->round ||
        audit_set_has(work->shared, trustee) || share.size != sizeof work->shares[0]) {
        return audit_action_wrong(&action, "it is for another round, or came twice");
    }
    memcpy(&work->shares[seat], share.data, share.size);
    work->shared |= 1u << trustee;
    return pedersen_share_valid(&work->ceremony, seat, &work->shares[seat])
               ? CONCLAVE_OK
               : audit_action_wrong(&action,
                                    "it is not the key share that the author had confirmed");
}

/* --- Plain ballots --- */

static bool is_text(const msgpack_object *value)
{
    return value != NULL && value->type == MSGPACK_OBJECT_STR;
}

/* Returns true if the value has only texts, numbers, arrays and maps. The recursion is bounded,
 * because codec_parse refuses deep nesting. */
static bool has_plain_types(const msgpack_object *value)
{
    bool plain = is_text(value) || value->type == MSGPACK_OBJECT_POSITIVE_INTEGER ||
                 value->type == MSGPACK_OBJECT_ARRAY || value->type == MSGPACK_OBJECT_MAP;
    for (uint32_t i = 0; plain && i < value_count(value); i++) {
        plain = has_plain_types(value_item(value, i));
    }
    for (uint32_t i = 0; plain && i < value_pairs(value); i++) {
        plain = is_text(&value->via.map.ptr[i].key) && has_plain_types(value_at(value, i));
    }
    return plain;
}

/* Returns true if the answer has a choice, and at most a reason that its policy surely takes. */
static bool is_plain_answer(const struct audit_question *question, const msgpack_object *answer)
{
    const struct audit_rationale *rationale = &question->rule.rationale;
    const msgpack_object *why = value_get(answer, "why");
    size_t size = value_bytes(why).size;
    uint64_t most = rationale->max_bytes == 0 ? LIMIT_RATIONALE_BYTES : rationale->max_bytes;
    if (value_get(answer, "a") == NULL || value_pairs(answer) != (why == NULL ? 2u : 3u) ||
        question->contest.withdrawn != 0) {
        return false;
    }
    return why == NULL ? !rationale->required
                       : size > 0 && size >= rationale->min_bytes && size <= most &&
                             !rationale->refused && !rationale->has_sections;
}

static bool is_plain_by(const msgpack_object *by)
{
    const msgpack_object *prompt = value_get(by, "prompt");
    const msgpack_object *question = value_get(by, "question");
    return value_pairs(by) == 3 && is_text(value_get(by, "model")) && prompt != NULL &&
           prompt->type == MSGPACK_OBJECT_BIN && question != NULL &&
           question->type == MSGPACK_OBJECT_BIN;
}

/* Returns true if no rule about its form can refuse a ballot that the auditor's rules accept. */
static bool is_plain(const struct audit_poll *poll, const struct sealed_ballot *ballot)
{
    uint32_t found = 0;
    for (unsigned q = 0; q < poll->question_count; q++) {
        uint32_t at = 0;
        while (at < value_count(ballot->answers) &&
               !value_is(value_get(value_item(ballot->answers, at), "q"), poll->questions[q].id)) {
            at++;
        }
        /* The auditor knows only the kinds that commands name, so any voter may be a model. */
        bool lacks_by = ballot->by == NULL && poll->questions[q].rule.wants_provenance;
        found += !lacks_by && is_plain_answer(&poll->questions[q], value_item(ballot->answers, at));
    }
    return found > 0 && found == value_count(ballot->answers) && has_plain_types(ballot->answers) &&
           (ballot->by == NULL || is_plain_by(ballot->by));
}

/* Finds out whether the replayed state counts the member's ballot of the present round. */
static enum conclave_code ask_valid(const struct audit *audit, const struct audit_poll *poll,
                                    const struct audit_person *person, bool *valid)
{
    struct buffer params;
    struct audit_reply reply;
    buffer_init(&params, 4 * LIMIT_ID_BYTES);
    struct codec_map map = codec_map_begin(&params);
    codec_write_text(&params, "poll");
    codec_write_text(&params, poll->id);
    codec_write_text(&params, "member");
    codec_write_text(&params, person->id);
    codec_map_end(map);
    enum conclave_code code = audit_ask_with(audit, "ballot.get", &params, &reply);
    *valid = code == CONCLAVE_OK && value_get(&reply.tree.root, "void_revision") == NULL;
    audit_reply_close(&reply);
    return audit_is_failure(code) ? code : CONCLAVE_OK;
}

/* --- Opening --- */

static bool same_answer(const struct audit_question *question, unsigned q,
                        const struct audit_ballot *one, const struct audit_ballot *other)
{
    const struct audit_answer *a = &one->answers[q];
    const struct audit_answer *b = &other->answers[q];
    const struct audit_marks *x = &one->marks[question->contest.number];
    const struct audit_marks *y = &other->marks[question->contest.number];
    return a->choice == b->choice && a->score == b->score && a->veto == b->veto &&
           a->review == b->review &&
           (question->contest.options == 0 ||
            (memcmp(x->values, y->values, sizeof x->values) == 0 && x->vetoes == y->vetoes &&
             x->approvals == y->approvals && x->objections == y->objections));
}

static enum conclave_code count_changes(const struct audit *audit, const struct audit_poll *poll,
                                        uint32_t member, const struct audit_ballot *revised)
{
    struct audit_ballot first;
    TRY(audit_roll_ballot(&audit->polls, poll, member, &first));
    for (unsigned q = 0; q < poll->question_count; q++) {
        poll->hidden->changed[q] += !same_answer(&poll->questions[q], q, &first, revised);
    }
    return CONCLAVE_OK;
}

/* Records an opened ballot, unless it is void. Then returns BAD_REQUEST. */
static enum conclave_code take(struct audit *audit, struct audit_poll *poll,
                               const struct audit_person *person,
                               const struct audit_hidden_ballot *cast,
                               const struct sealed_ballot *opened)
{
    const struct audit_offer offer = {.answers = opened->answers,
                                      .by = opened->by,
                                      .is_model = cast->is_model,
                                      .model = cast->model[0] == '\0' ? NULL : cast->model};
    struct audit_voter voter;
    struct audit_ballot ballot;
    struct codec_error error;
    bool valid = true;
    enum conclave_code code = audit_roll_voter(&audit->polls, poll, person->number, &voter);
    if (code == CONCLAVE_OK) {
        code = audit_ballot_read(poll, &voter, &offer, &ballot, &error);
    }
    if (code == CONCLAVE_OK && !is_plain(poll, opened)) {
        code = ask_valid(audit, poll, person, &valid);
    }
    if (code != CONCLAVE_OK || !valid) {
        return valid || audit_is_failure(code) ? code : CONCLAVE_BAD_REQUEST;
    }
    if (poll->hidden->round > 1) {
        TRY(count_changes(audit, poll, person->number, &ballot));
    }
    return audit_roll_put_ballot(&audit->polls, poll, person->number, &ballot);
}

/* `key` is NULL if the secret key opens nothing. */
static enum conclave_code open_ballot(struct audit *audit, struct audit_poll *poll, uint32_t member,
                                      const struct sealed_box_key *key, struct buffer *note)
{
    const struct audit_person *person = audit->people.all[member];
    const struct sealed_ballot_owner owner = {slice_of_text(poll->id), slice_of_text(person->id),
                                              poll->hidden->round};
    struct audit_hidden_ballot cast;
    struct sealed_ballot opened = {.plain = NULL};
    struct slice box;
    enum conclave_code code = audit_hidden_read(audit, poll, member, &cast, note, &box);
    if (code == CONCLAVE_OK) {
        code = key == NULL ? CONCLAVE_BAD_VALUE : sealed_ballot_open(&opened, box, key, &owner);
    }
    code = code == CONCLAVE_OK ? take(audit, poll, person, &cast, &opened) : code;
    sealed_ballot_close(&opened);
    bool is_void = code == CONCLAVE_BAD_VALUE || code == CONCLAVE_BAD_REQUEST;
    poll->hidden->voids += is_void;
    audit->summary.void_ballots += is_void;
    audit->summary.opened_ballots++;
    return is_void ? CONCLAVE_OK : code;
}

enum conclave_code audit_sealed_open(struct audit *audit, struct audit_poll *poll)
{
    const struct audit_hidden *hidden = poll->hidden;
    struct sealed_box_key key; /* it follows from the log, so it is no secret */
    struct buffer members;
    struct buffer note;
    uint32_t seats = 0;
    for (uint32_t i = 0; i < hidden->trustees.count; i++) {
        seats |= audit_set_has(hidden->work->shared, i) ? 1u << audit_ceremony_seat(hidden, i) : 0;
    }
    const struct scalar secret = pedersen_combine(seats, hidden->work->shares);
    const struct sealed_box_key *usable = sealed_box_key_of(&key, &secret) ? &key : NULL;
    buffer_init(&members, LIMIT_HIDDEN_ROLL * sizeof(uint32_t));
    buffer_init(&note, KV_VALUE_BYTES);
    enum conclave_code code = audit_hidden_voters(audit, poll, &members);
    for (size_t i = 0; code == CONCLAVE_OK && i < members.size / sizeof(uint32_t); i++) {
        code = open_ballot(audit, poll, audit_number_at(&members, i), usable, &note);
    }
    buffer_close(&note);
    buffer_close(&members);
    return code;
}

/* --- Decisions --- */

/* Compares `first`, the tally of the first round, with the auditor's count. */
static enum conclave_code compare_first(struct audit *audit, const struct audit_poll *poll,
                                        unsigned question, const msgpack_object *first,
                                        struct audit_mismatch *mismatch)
{
    struct buffer written;
    buffer_init(&written, KV_VALUE_BYTES);
    enum conclave_code code = audit_note_read(
        audit->polls.store, audit_note_key(AUDIT_SPACE_FIRST, poll->number, question), &written);
    if (code == CONCLAVE_OK) {
        code = audit_figures_compare_tally(buffer_slice(&written), first, mismatch);
    }
    buffer_close(&written);
    return code;
}

enum conclave_code audit_hidden_compare(struct audit *audit, const struct audit_poll *poll,
                                        unsigned question, const msgpack_object *shown)
{
    const struct audit_hidden *hidden = poll->hidden;
    const char *id = poll->questions[question].id;
    const bool is_ranked = poll->questions[question].rule.method >= AUDIT_METHOD_RANKED;
    const struct {
        const char *name;
        unsigned long long count;
    } figures[] = {{"void", hidden->voids},
                   {"illegal", is_ranked ? hidden->illegal : 0},
                   {"changed", hidden->changed[question]}};
    if (!value_is(value_get(shown, "mode"), audit_mode_name(hidden->settings.mode))) {
        return audit_fault_at(audit, poll->closed_index,
                              "decision %s/%s does not say that it was %s", poll->id, id,
                              audit_mode_name(hidden->settings.mode));
    }
    for (size_t i = 0; i < sizeof figures / sizeof figures[0]; i++) {
        unsigned long long said = value_u64(value_get(shown, figures[i].name), 0);
        if (said != figures[i].count) {
            return audit_fault_at(audit, poll->closed_index,
                                  "decision %s/%s has hidden.%s = %llu; its ballots say %llu",
                                  poll->id, id, figures[i].name, said, figures[i].count);
        }
    }
    struct audit_mismatch mismatch = {.path = ""};
    if (hidden->round > 1) {
        TRY(compare_first(audit, poll, question, value_get(shown, "first"), &mismatch));
    }
    return mismatch.path[0] == '\0'
               ? CONCLAVE_OK
               : audit_fault_at(audit, poll->closed_index,
                                "decision %s/%s has hidden.first.%s = %s; its ballots say %s",
                                poll->id, id, mismatch.path, mismatch.said, mismatch.is);
}
