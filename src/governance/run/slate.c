/* See slate.h. */
#include "governance/run/slate.h"

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "governance/member/member.h"
#include "governance/run/workflow_run.h"

#define SLATE_VERSION 1u

#define SLATE_HEAD(FIELD)    \
    FIELD(U32, constitution) \
    FIELD(U64, moment)       \
    FIELD(U8, count)         \
    FIELD(U8, ranked)        \
    FIELD(U8, from)          \
    FIELD(U8, to)            \
    FIELD(U8, seats)         \
    FIELD(U8, casting)       \
    FIELD(U8, decided)       \
    FIELD(U32, chosen)
RECORD_FUNCTIONS(slate, SLATE_HEAD)

static void decode_id(struct decoder *decoder, char id[LIMIT_ID_BYTES + 1])
{
    struct slice text = decode_slice(decoder);
    decoder->failed = decoder->failed || text.size > LIMIT_ID_BYTES;
    if (!decoder->failed && text.size > 0) {
        memcpy(id, text.data, text.size);
    }
}

enum conclave_code slate_load(struct kv_transaction *transaction, uint32_t proposal,
                              struct slate *slate)
{
    struct key key;
    struct slice value;
    *slate = (struct slate){0};
    key_of_u32(&key, KEY_SLATE, proposal);
    TRY(store_get(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    slate_decode(&decoder, slate);
    if (slate->count > LIMIT_OPTIONS || slate->ranked > slate->count || slate->to > slate->ranked ||
        slate->from >= slate->to) {
        return CONCLAVE_CORRUPT;
    }
    for (uint32_t i = 0; i < slate->count; i++) {
        decode_id(&decoder, slate->options[i].proposal);
        decode_id(&decoder, slate->options[i].candidate);
    }
    if (!decoder_done(&decoder)) {
        decode_id(&decoder, slate->won_in);
    }
    if (!decoder_done(&decoder)) {
        slate->runoff_after = decode_u32(&decoder);
    }
    for (uint32_t i = 0; i < slate->count && !decoder_done(&decoder); i++) {
        slate->options[i].poll = decode_u32(&decoder);
        slate->options[i].equals = decode_u8(&decoder);
    }
    return decoder_done(&decoder) && version == SLATE_VERSION ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code slate_save(struct machine_context *context, uint32_t proposal,
                              const struct slate *slate)
{
    ASSERT(slate->from < slate->to && slate->to <= slate->ranked && slate->ranked <= slate->count);
    struct key key;
    struct buffer *record = record_begin(context, SLATE_VERSION);
    slate_encode(record, slate);
    for (uint32_t i = 0; i < slate->count; i++) {
        encode_slice(record, slice_of_text(slate->options[i].proposal));
        encode_slice(record, slice_of_text(slate->options[i].candidate));
    }
    bool has_polls = false;
    for (uint32_t i = 0; i < slate->count; i++) {
        has_polls = has_polls || slate->options[i].poll != 0;
    }
    if (slate->won_in[0] != '\0' || slate->runoff_after != 0 || has_polls) {
        encode_slice(record, slice_of_text(slate->won_in));
    }
    if (slate->runoff_after != 0 || has_polls) {
        encode_u32(record, slate->runoff_after);
    }
    for (uint32_t i = 0; has_polls && i < slate->count; i++) {
        encode_u32(record, slate->options[i].poll);
        encode_u8(record, slate->options[i].equals);
    }
    key_of_u32(&key, KEY_SLATE, proposal);
    return store_put(context->transaction, &key, record);
}

enum conclave_code slate_remove(struct machine_context *context, uint32_t proposal)
{
    struct key key;
    key_of_u32(&key, KEY_SLATE, proposal);
    return store_remove_if_present(context->transaction, &key);
}

enum conclave_code slate_load_winner(struct kv_transaction *transaction, uint32_t number,
                                     struct slice id, struct buffer *copy, struct proposal *winner)
{
    struct slate slate;
    enum conclave_code code = slate_load(transaction, number, &slate);
    if (store_failed(code)) {
        return code;
    }
    if (slate.decided != 0 && slate.options[0].candidate[0] == '\0' && !MUTANT(main_text_enacted)) {
        id = slice_of_text(slate.options[0].proposal);
    }
    code = copy == NULL ? proposal_load(transaction, id, winner)
                        : proposal_load_copy(transaction, id, copy, winner);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

uint32_t slate_find(const struct slate *slate, struct slice proposal)
{
    uint32_t place = 0;
    while (place < slate->count && !slice_is_text(proposal, slate->options[place].proposal)) {
        place++;
    }
    return place;
}

void slate_decide(struct slate *slate, uint32_t winners)
{
    ASSERT(slate->from + winners > 0 && slate->from + winners <= slate->to);
    slate->to = slate->seats = (uint8_t)(slate->from + winners);
    slate->from = 0;
    slate->casting = 0;
    slate->runoff_after = 0;
    slate->decided = 1;
    slate->chosen = UINT32_MAX >> (32u - slate->to);
}

/* --- A count --- */

/* A poll with its result. */
struct counted {
    const struct poll *poll;
    const struct contest_result *result;
};

/* Returns whether one option did better than another in an stv count, by their votes in the last
 * stage in which they differed. */
static bool lasted_longer(const struct contest_result *result, uint32_t one, uint32_t other)
{
    for (uint32_t stage = result->stage_count; stage-- > 0;) {
        const uint64_t *votes = result->stages[stage].votes;
        if (votes[one] != votes[other]) {
            return votes[one] > votes[other];
        }
    }
    return false;
}

/* Returns whether one option did better than another. Both passed, and neither has a seat. */
static bool did_better(const struct counted *counted, uint32_t one, uint32_t other)
{
    const struct poll_sums *sums = &counted->poll->sums[0];
    enum tally_method method = counted->poll->questions[0].policy.rule.method;
    if (method == TALLY_STV) {
        return lasted_longer(counted->result, one, other);
    }
    if (method == TALLY_RANKED) {
        return counted->result->order[one] < counted->result->order[other];
    }
    return sums->cast.votes[one] + sums->carried.votes[one] >
           sums->cast.votes[other] + sums->carried.votes[other];
}

/* Returns the option of the set that did best. Among equals, that is the first listed. */
static uint32_t best_of(const struct counted *counted, contest_set options)
{
    uint32_t best = contest_set_next(&options, 0);
    CONTEST_SET_EACH (i, &options) {
        best = did_better(counted, i, best) ? i : best;
    }
    return best;
}

/* Returns whether only the listed order could put one of two options before the other. In an stv
 * count, it may have decided in which order the losers went out. */
static bool are_tied(const struct counted *counted, uint32_t one, uint32_t other)
{
    const struct tally_rule *rule = &counted->poll->questions[0].policy.rule;
    const contest_set leaders = contest_leaders(counted->result);
    const bool leads = contest_set_has(&leaders, one);
    if (rule->tie == TALLY_TIE_LISTED || leads != contest_set_has(&leaders, other)) {
        return false;
    }
    return (rule->method == TALLY_STV && !leads) ||
           (!did_better(counted, one, other) && !did_better(counted, other, one));
}

/* Records which options of the ballot are tied, for the case that a winner cannot be seated. */
static void note_ties(struct slate *slate, const struct counted *counted)
{
    for (uint32_t i = 0; counted->poll->has_rules_8 && slate->from + i < slate->to; i++) {
        uint8_t first = 0;
        while (first < i && !are_tied(counted, first, i)) {
            first++;
        }
        slate->options[slate->from + i].poll = counted->poll->number;
        slate->options[slate->from + i].equals = first;
    }
}

/* Sorts the options of the ballot: first the winners, then those that tie for a seat, then the
 * others that passed, best first, and then the rest. */
static void sort_ballot(struct slate *slate, const struct counted *counted)
{
    const struct contest_result *result = counted->result;
    const struct contest_tie *tie = contest_open_tie(result);
    const struct slate before = *slate;
    uint32_t count = (uint32_t)(slate->to - slate->from);
    contest_set left = UINT32_MAX >> (32u - count);
    for (uint32_t place = 0; place < count; place++) {
        contest_set passed = left & result->passes;
        if (tie != nullptr && (left & tie->options) != 0) {
            passed = left & tie->options;
        }
        uint32_t next = place < result->leader_count ? result->leaders[place]
                        : passed != 0                ? best_of(counted, passed)
                                                     : contest_set_next(&left, 0);
        slate->options[slate->from + place] = before.options[before.from + next];
        contest_set_remove(&left, next);
    }
}

static void apply_count(struct slate *slate, const struct counted *counted)
{
    const struct contest_result *result = counted->result;
    sort_ballot(slate, counted);
    if (slate->casting == 0) { /* all options of a casting vote passed in an earlier vote */
        slate->ranked = (uint8_t)(slate->from + contest_set_count(&result->passes));
    }
    if (result->verdict.outcome == TALLY_PASSED) {
        slate_decide(slate, result->leader_count);
        return;
    }
    const struct contest_tie *tie = &result->ties[result->tie_count - 1];
    slate->from = (uint8_t)(slate->from + result->leader_count);
    slate->to = MUTANT(casting_vote_among_all)
                    ? slate->ranked
                    : (uint8_t)(slate->from + contest_set_count(&tie->options));
    slate->seats = tie->seats;
    slate->casting = 1;
    slate->runoff_after = 0;
}

/* --- Candidates who have left --- */

static enum conclave_code find_has_left(struct kv_transaction *transaction,
                                        const struct slate_option *option, bool *has_left)
{
    struct member member;
    uint32_t number;
    bool key_ended;
    TRY(member_find(transaction, slice_of_text(option->candidate), &number, &key_ended));
    TRY(member_load(transaction, number, &member));
    *has_left = member.status == MEMBER_RETIRED || member.status == MEMBER_REVOKED;
    return CONCLAVE_OK;
}

enum conclave_code slate_drop_leavers(struct kv_transaction *transaction, struct slate *slate)
{
    struct slate_option leavers[LIMIT_OPTIONS] = {0};
    uint8_t left = 0;
    uint8_t to = slate->from;
    for (uint32_t i = slate->from; i < slate->to; i++) {
        bool has_left;
        TRY(find_has_left(transaction, &slate->options[i], &has_left));
        if (has_left) {
            leavers[left++] = slate->options[i];
        } else {
            slate->options[to++] = slate->options[i];
        }
    }
    memcpy(&slate->options[to], leavers, left * sizeof leavers[0]);
    if (to == slate->from) { /* a ballot needs an option, and such a winner is skipped anyway */
        return CONCLAVE_OK;
    }
    slate->to = to;
    if (slate->seats > to - slate->from) {
        slate->seats = (uint8_t)(to - slate->from);
    }
    return CONCLAVE_OK;
}

/* --- A runoff --- */

#define RUNOFF_CANDIDATES_A_SEAT 2u

static uint64_t votes_of(const struct poll *poll, uint32_t option)
{
    uint64_t votes = poll->sums[0].cast.votes[option];
    return poll->carried.heads > 0 ? votes + poll->sums[0].carried.votes[option] : votes;
}

/* Finds the candidates on the ballot who have neither won nor left. */
static enum conclave_code find_contenders(struct kv_transaction *transaction,
                                          const struct slate *slate, const struct counted *counted,
                                          contest_set *contenders)
{
    *contenders = CONTEST_SET_EMPTY;
    for (uint32_t i = 0; slate->from + i < slate->to; i++) {
        bool has_left;
        TRY(find_has_left(transaction, &slate->options[slate->from + i], &has_left));
        if (!contest_set_has(&counted->result->passes, i) && !has_left) {
            contest_set_add(contenders, i);
        }
    }
    return CONCLAVE_OK;
}

/* Returns the contenders with the most votes for these seats, and all who equal the last of them.
 */
static contest_set choose_finalists(const struct poll *poll, contest_set contenders, uint32_t seats)
{
    contest_set finalists = CONTEST_SET_EMPTY;
    CONTEST_SET_EACH (i, &contenders) {
        uint32_t ahead = 0;
        CONTEST_SET_EACH (other, &contenders) {
            ahead += votes_of(poll, other) > votes_of(poll, i);
        }
        if (ahead < RUNOFF_CANDIDATES_A_SEAT * seats) {
            contest_set_add(&finalists, i);
        }
    }
    return finalists;
}

/* Narrows the ballot to a runoff if seats stay open, and more candidates than that are left. With
 * no more candidates than seats, the voters have refused them. Sets `is_runoff` to whether it has.
 */
static enum conclave_code draw_runoff(struct kv_transaction *transaction, struct slate *slate,
                                      const struct counted *counted, bool *is_runoff)
{
    const struct contest_result *result = counted->result;
    const uint32_t seats = slate->seats - result->leader_count;
    contest_set contenders;
    TRY(find_contenders(transaction, slate, counted, &contenders));
    *is_runoff = seats > 0 && contest_set_count(&contenders) > seats;
    if (!*is_runoff) {
        return CONCLAVE_OK;
    }
    const struct slate before = *slate;
    const contest_set finalists = choose_finalists(counted->poll, contenders, seats);
    uint8_t place = before.from;
    for (uint32_t i = 0; i < result->leader_count; i++) {
        slate->options[place++] = before.options[before.from + result->leaders[i]];
    }
    slate->from = place;
    CONTEST_SET_EACH (i, &finalists) {
        slate->options[place++] = before.options[before.from + i];
    }
    slate->ranked = slate->to = place;
    for (uint32_t i = 0; before.from + i < before.to; i++) {
        if (!contest_set_has(&result->passes, i) && !contest_set_has(&finalists, i)) {
            slate->options[place++] = before.options[before.from + i];
        }
    }
    ASSERT(place == before.to);
    slate->seats = (uint8_t)seats;
    slate->casting = 0;
    slate->runoff_after = counted->poll->number;
    return CONCLAVE_OK;
}

/* Sets `may` to whether the count of the proposal's present vote can lead to a runoff. */
static enum conclave_code may_run_off(struct kv_transaction *transaction, uint32_t proposal,
                                      const struct counted *counted, bool *may)
{
    const enum tally_outcome outcome = counted->result->verdict.outcome;
    struct workflow_view view;
    TRY(workflow_view_load(transaction, proposal, &view));
    *may = (outcome == TALLY_PASSED || outcome == TALLY_FAILED) && counted->poll->cast_heads > 0 &&
           view.run.state == RUN_ACTIVE &&
           step_route_written(&view.version.track.steps[view.run.step], ROUTE_RUNOFF) !=
               ROUTE_DEFAULT;
    return CONCLAVE_OK;
}

enum conclave_code slate_counted(struct machine_context *context, const struct poll *poll,
                                 const struct contest_result *result)
{
    const struct counted counted = {.poll = poll, .result = result};
    const enum tally_outcome outcome = result->verdict.outcome;
    struct proposal proposal;
    struct slate slate;
    bool is_runoff = false;
    enum conclave_code code =
        proposal_load(context->transaction, poll->questions[0].proposal, &proposal);
    if (code == CONCLAVE_OK) {
        code = may_run_off(context->transaction, proposal.number, &counted, &is_runoff);
    }
    if (code == CONCLAVE_OK && !is_runoff && outcome != TALLY_PASSED && outcome != TALLY_TIED) {
        return CONCLAVE_OK;
    }
    if (code == CONCLAVE_OK) {
        code = slate_load(context->transaction, proposal.number, &slate);
    }
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    ASSERT(poll->questions[0].option_count == (uint32_t)(slate.to - slate.from));
    note_ties(&slate, &counted);
    if (is_runoff && slate.decided == 0) {
        TRY(draw_runoff(context->transaction, &slate, &counted, &is_runoff));
    } else {
        is_runoff = false;
    }
    if (!is_runoff && outcome == TALLY_FAILED) {
        return CONCLAVE_OK;
    }
    if (!is_runoff) {
        apply_count(&slate, &counted);
    }
    if ((slate.casting != 0 || is_runoff) && result->leader_count > 0 &&
        context->head.state_version >= STATE_VERSION_6) {
        ASSERT(poll->id.size < sizeof slate.won_in);
        memcpy(slate.won_in, poll->id.data, poll->id.size);
        slate.won_in[poll->id.size] = '\0';
    }
    return slate_save(context, proposal.number, &slate);
}
