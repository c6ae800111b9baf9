/* Checks the count of a secret poll. See hidden.h.
 *
 * The state machine checks no proofs here, and believes a majority of the trustees. The auditor
 * checks the proofs of all ballots, mixes and parts, and decrypts the result itself. If a false
 * result decides the poll, that is no fault of the nodes. So the auditor records who signed it, and
 * goes on with that result, as the cluster has. */
#include "common/base/sha256.h"
#include "common/hidden/secret_batch.h"
#include "common/hidden/secret_result.h"
#include "proof/audit/core.h"
#include "proof/audit/measures.h"

/* --- Rules for the poll --- */

enum conclave_code audit_secret_check(const struct audit *audit, const struct audit_poll *poll,
                                      struct codec_error *error)
{
    struct audit_sheet sheet = {0};
    bool betrays = poll->delegation_steps > 0 || poll->hidden->settings.second_ms > 0;
    for (unsigned q = 0; q < poll->question_count; q++) {
        const struct audit_rule *rule = &poll->questions[q].rule;
        betrays = betrays || rule->veto || rule->experts || rule->wants_provenance ||
                  rule->rationale.required || audit_measures_name_voters(rule);
    }
    enum conclave_code code = audit_sheet_load(&sheet, &audit->polls, poll, 0);
    for (size_t i = 0; code == CONCLAVE_OK && i < sheet.roll.count; i++) {
        betrays = betrays || audit_roll_at(&sheet.roll, i)->weight != sheet.roll.voters[0].weight;
        poll->hidden->weight = sheet.roll.voters[0].weight;
    }
    audit_sheet_close(&sheet);
    if (code == CONCLAVE_OK && (betrays || poll->hidden->settings.least < LIMIT_SECRET_LEAST ||
                                poll->voter_count < poll->hidden->settings.least)) {
        codec_error_set(error,
                        "poll \"%s\" is secret, but its roll or its rules would betray voters",
                        poll->id);
        return CONCLAVE_BAD_REQUEST;
    }
    return code;
}

/* Loads a sheet, and marks each member who has cast an encrypted ballot as present. */
static enum conclave_code load_turnout(struct audit *audit, const struct audit_poll *poll,
                                       unsigned question, struct audit_sheet *sheet)
{
    enum conclave_code code = audit_sheet_load(sheet, &audit->polls, poll, question);
    for (size_t i = 0; code == CONCLAVE_OK && i < sheet->roll.count; i++) {
        struct audit_standing *standing = &sheet->standings[i];
        code = audit_hidden_find(audit, poll, audit_roll_at(&sheet->roll, standing->place)->member);
        standing->attends = standing->attends || code == CONCLAVE_OK;
        code = code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    return code;
}

enum conclave_code audit_secret_is_counted(struct audit *audit, const struct audit_poll *poll,
                                           bool *counted)
{
    struct audit_sheet sheet = {0};
    enum conclave_code code = CONCLAVE_OK;
    bool quorate = false;
    for (unsigned q = 0; code == CONCLAVE_OK && !quorate && q < poll->question_count; q++) {
        uint64_t quorum[2];
        quorate = audit_secret_quorate(poll, q, poll->hidden->voters, quorum);
        if (quorate && audit_measures_needed(poll)) {
            code = load_turnout(audit, poll, q, &sheet);
            quorate = code == CONCLAVE_OK && audit_measures_may_be_quorate(&sheet, poll, q);
        }
    }
    audit_sheet_close(&sheet);
    *counted = quorate && poll->hidden->voters >= poll->hidden->settings.least;
    return code;
}

bool audit_secret_quorate(const struct audit_poll *poll, unsigned question, uint64_t ballots,
                          uint64_t quorum[2])
{
    const uint64_t weight = poll->hidden->weight;
    const struct audit_roll roll = {.halvings = audit_poll_halvings(poll)};
    struct audit_figures figures = {.roll_heads = poll->voter_count,
                                    .roll_weight = poll->voter_count * weight,
                                    .abstain = {ballots, ballots * weight}};
    bool quorate = audit_count_quorate(&roll, &poll->questions[question].rule, &figures);
    memcpy(quorum, figures.quorum, sizeof figures.quorum);
    return quorate;
}

/* --- The box --- */

/* Checks the proofs of these ballots, adds up the valid ones, and empties the batch. */
static enum conclave_code add_batch(struct audit *audit, struct secret_count *count,
                                    struct secret_batch *batch)
{
    enum conclave_code code = CONCLAVE_OK;
    secret_batch_check(batch, secret_count_election(count), audit->threads);
    for (size_t i = 0; code == CONCLAVE_OK && i < batch->count; i++) {
        const struct secret_check *check = &batch->checks[i];
        audit->summary.proven_ballots++;
        audit->summary.void_ballots += !check->valid;
        code = secret_count_add_ballot(count, check->member, check->ballot, check->valid);
    }
    secret_batch_clear(batch);
    return code;
}

/* Counts the last ballot of each member. */
static enum conclave_code fill_box(struct audit *audit, const struct audit_poll *poll)
{
    struct audit_work_of_trustees *work = poll->hidden->work;
    uint8_t hash[CURVE_WORD_BYTES];
    struct secret_batch batch = {.count = 0};
    struct buffer members;
    struct buffer note;
    buffer_init(&members, LIMIT_HIDDEN_ROLL * sizeof(uint32_t));
    buffer_init(&note, KV_VALUE_BYTES);
    enum conclave_code code =
        secret_count_open(&work->count, buffer_slice(&work->terms), &work->ceremony);
    code = code == CONCLAVE_OK ? audit_hidden_voters(audit, poll, &members) : code;
    for (size_t i = 0; code == CONCLAVE_OK && i < members.size / sizeof(uint32_t); i++) {
        struct slice id = slice_of_text(audit->people.all[audit_number_at(&members, i)]->id);
        struct audit_hidden_ballot cast;
        struct slice ballot;
        code = audit_hidden_read(audit, poll, audit_number_at(&members, i), &cast, &note, &ballot);
        code = code == CONCLAVE_OK ? secret_batch_add(&batch, id, ballot) : code;
        if (code == CONCLAVE_OK && batch.count == SECRET_BATCH_BALLOTS) {
            code = add_batch(audit, work->count, &batch);
        }
    }
    code = code == CONCLAVE_OK ? add_batch(audit, work->count, &batch) : code;
    secret_batch_clear(&batch);
    buffer_close(&note);
    buffer_close(&members);
    return code == CONCLAVE_OK ? secret_count_end_ballots(work->count, hash) : code;
}

/* --- Counting a result --- */

/* The result does not say who answered what. Any ballots with the same sums give the same count, so
 * the auditor makes some up: the first voters abstain, and of the others the first have a 1 in each
 * cell. */
struct invention {
    const struct audit_question *question;
    const uint32_t *counts; /* of the question's cells; the first one means abstain */
    uint32_t voter;         /* from 0 */
    struct audit_answer *answer;
    struct audit_marks *marks;
};

static bool has_cell(const struct invention *invention, uint32_t cell)
{
    return invention->voter - invention->counts[0] < invention->counts[cell];
}

/* Returns the score in the cells from `*cell` on, and moves that behind them. Its digits are worth
 * 1, 2, 4, ... and a last one that completes the range. */
static uint16_t invent_score(const struct invention *invention, uint32_t *cell)
{
    const struct audit_rule *rule = &invention->question->rule;
    uint64_t score = rule->min;
    for (uint64_t left = rule->max - rule->min, worth = 1; left > 0; worth *= 2) {
        uint64_t digit = worth < left ? worth : left;
        score += has_cell(invention, (*cell)++) ? digit : 0;
        left -= digit;
    }
    return (uint16_t)score;
}

/* Returns the number of the question's cells. */
static uint32_t invent_sums(const struct invention *invention)
{
    const struct audit_question *question = invention->question;
    struct audit_answer *answer = invention->answer;
    uint32_t cell = 1;
    if (question->rule.method == AUDIT_METHOD_YESNO) {
        answer->choice = has_cell(invention, cell) ? AUDIT_YES : AUDIT_NO;
        cell += 2;
    } else if (question->contest.options == 0) {
        answer->choice = AUDIT_SCORE;
        answer->score = invent_score(invention, &cell);
    } else {
        answer->choice = AUDIT_CHOSEN;
        for (uint32_t i = 0; i < question->contest.options; i++) {
            invention->marks->values[i] = question->rule.method == AUDIT_METHOD_SCORE
                                              ? invent_score(invention, &cell)
                                              : has_cell(invention, cell++);
        }
    }
    if (invention->voter < invention->counts[0]) {
        *answer = (struct audit_answer){.choice = AUDIT_ABSTAIN};
    }
    return cell;
}

/* Reads a decrypted ranking. Returns false if it is illegal. Then it abstains. */
static bool read_ranking(const struct invention *invention, struct slice ranks)
{
    const struct audit_rule *rule = &invention->question->rule;
    uint32_t ranked = 0;
    uint32_t last = 0;
    uint64_t used = 0; /* the set of ranks */
    invention->answer->choice = AUDIT_ABSTAIN;
    if (ranks.size != invention->question->contest.options + (rule->none ? 1u : 0u)) {
        return false;
    }
    for (size_t i = 0; i < ranks.size; i++) {
        if (ranks.data[i] > ranks.size) {
            return false;
        }
        ranked += ranks.data[i] > 0;
        last = ranks.data[i] > last ? ranks.data[i] : last;
        used |= UINT64_C(1) << ranks.data[i];
        invention->marks->values[i] = ranks.data[i];
    }
    bool has_gap = (used | 1u) != (UINT64_C(2) << last) - 1;
    if (has_gap || (rule->method == AUDIT_METHOD_STV && ranked != last) ||
        (rule->method == AUDIT_METHOD_RANKED && rule->skips_unranked && ranked == 1)) {
        return false;
    }
    invention->answer->choice = ranked == 0 ? AUDIT_ABSTAIN : AUDIT_CHOSEN;
    return true;
}

static void invent_ballot(const struct audit_poll *poll, const struct secret_result *result,
                          uint32_t voter, struct audit_ballot *ballot)
{
    const uint32_t *counts = result->counts;
    memset(ballot, 0, sizeof *ballot);
    for (unsigned q = 0; q < poll->question_count; q++) {
        const struct audit_question *question = &poll->questions[q];
        const struct invention invention = {question, counts, voter, &ballot->answers[q],
                                            &ballot->marks[question->contest.number]};
        if (question->rule.method >= AUDIT_METHOD_RANKED) {
            poll->hidden->illegal += !read_ranking(&invention, result->rankings[voter]);
        } else {
            counts += invent_sums(&invention);
        }
    }
}

static enum conclave_code count_result(struct audit *audit, struct audit_poll *poll,
                                       const struct secret_result *result)
{
    poll->hidden->voids = poll->hidden->voters - result->valid;
    if (!result->decrypted) {
        return audit_hidden_end_uncounted(audit, poll, "no_quorum", result->void_bits);
    }
    struct audit_ballot ballot;
    struct buffer members;
    uint32_t voter = 0;
    buffer_init(&members, LIMIT_HIDDEN_ROLL * sizeof(uint32_t));
    enum conclave_code code = audit_hidden_voters(audit, poll, &members);
    for (size_t i = 0; code == CONCLAVE_OK && i < members.size / sizeof(uint32_t); i++) {
        if (!audit_bit_is_set(result->void_bits, i)) {
            invent_ballot(poll, result, voter++, &ballot);
            code =
                audit_roll_put_ballot(&audit->polls, poll, audit_number_at(&members, i), &ballot);
        }
    }
    buffer_close(&members);
    return code == CONCLAVE_OK ? audit_hidden_decide(audit, poll) : code;
}

/* --- Steps --- */

/* Decides the poll if this result is the last of `need` equal ones. */
static enum conclave_code add_result(struct audit_case *command, struct audit_poll *poll,
                                     uint32_t trustee, struct slice packed)
{
    const struct audit_action action = audit_case_action(command);
    struct audit_hidden *hidden = poll->hidden;
    struct audit_work_of_trustees *work = hidden->work;
    struct secret_result result;
    uint32_t agreeing = 0;
    enum conclave_code code =
        secret_result_read(&result, secret_count_terms(work->count), hidden->voters, packed);
    if (code != CONCLAVE_OK) {
        return audit_is_failure(code) ? code
                                      : audit_action_wrong(&action, "no ballots have this result");
    }
    sha256(packed, work->results[trustee]);
    for (uint32_t i = 0; i < hidden->trustees.count; i++) {
        if (audit_set_has(work->resulted, i) &&
            memcmp(work->results[i], work->results[trustee], sizeof work->results[i]) == 0) {
            agreeing |= 1u << i;
        }
    }
    if (audit_set_count(agreeing) < audit_hidden_need(hidden)) {
        return CONCLAVE_OK;
    }
    if (!slice_equal(packed, secret_count_result(work->count))) {
        hidden->forgers = agreeing;
        command->audit->summary.false_results++;
    }
    return count_result(command->audit, poll, &result);
}

enum conclave_code audit_secret_step(struct audit_case *command, struct audit_poll *poll,
                                     uint32_t trustee)
{
    const struct audit_action action = audit_case_action(command);
    struct audit_hidden *hidden = poll->hidden;
    struct audit_work_of_trustees *work = hidden->work;
    uint64_t number = value_u64(value_get(action.body, "step"), 0);
    struct secret_step step = {SECRET_STEP_RESULT, audit_ceremony_seat(hidden, trustee),
                               (uint32_t)number};
    uint32_t *senders = &work->resulted;
    if (number >= audit_hidden_need(hidden)) {
        return audit_action_wrong(&action, "the count has no such step");
    }
    if (audit_action_is(&action, "trustee.mix")) {
        step.kind = SECRET_STEP_MIX;
        senders = &work->mixed[number];
    } else if (audit_action_is(&action, "trustee.part")) {
        step.kind = SECRET_STEP_PART;
        senders = &work->parted;
    }
    if (audit_set_has(*senders, trustee)) {
        return audit_action_wrong(&action, "the author had sent it before");
    }
    *senders |= 1u << trustee;
    struct slice data =
        value_bytes(value_get(action.body, step.kind == SECRET_STEP_RESULT ? "result" : "words"));
    enum secret_step_verdict verdict = SECRET_STEP_LATE;
    enum conclave_code code = work->count == NULL ? fill_box(command->audit, poll) : CONCLAVE_OK;
    code = code == CONCLAVE_OK ? secret_count_add_step(work->count, step, data, &verdict) : code;
    if (code != CONCLAVE_OK) {
        return audit_is_failure(code) ? code
                                      : audit_action_wrong(&action, "the poll cannot be counted");
    }
    hidden->liars |= verdict == SECRET_STEP_WRONG ? 1u << trustee : 0;
    if (step.kind != SECRET_STEP_RESULT) {
        command->audit->summary.proven_steps += verdict != SECRET_STEP_LATE;
        return CONCLAVE_OK;
    }
    return add_result(command, poll, trustee, data);
}
