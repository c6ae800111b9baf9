/* Scottish STV (The Scottish Local Government Elections Order 2007, rules 45 to 52).
 *
 * The count keeps no piles of ballot papers. At each stage it follows every ballot from its first
 * preference through all transfers so far, and adds up where the ballots are. */
#include "proof/audit/contest.h"

#define UNITS  UINT64_C(100000) /* units in one vote */
#define NOBODY UINT32_MAX

/* A transfer of the papers of one option to the continuing options. */
struct transfer {
    uint32_t option;
    uint32_t in;
    /* After a transfer, each paper is worth value * surplus / votes. `surplus` and `votes` are 1 if
     * the option was excluded. */
    uint64_t surplus, votes;
};

struct count {
    const struct audit_roll *roll;
    const struct audit_contest *contest;
    unsigned question;
    struct audit_choices *choices;
    struct audit_result *result;
    uint32_t in;    /* the options that can still receive papers */
    uint32_t moved; /* elected options whose surplus was transferred */
    uint32_t elected;
    struct transfer transfers[AUDIT_STAGES_MAX];
    uint32_t transfer_count;
};

/* Returns the option of the set that the ballot ranks first, or NOBODY. */
static uint32_t first_of(const struct audit_marks *marks, uint32_t set)
{
    uint32_t first = NOBODY;
    for (uint32_t i = 0; i < LIMIT_OPTIONS; i++) {
        if (audit_set_has(set, i) && marks->values[i] != 0 &&
            (first == NOBODY || marks->values[i] < marks->values[first])) {
            first = i;
        }
    }
    return first;
}

/* Follows a ballot through all transfers. Returns the option that holds it, and sets its value in
 * units. */
static uint32_t follow(const struct count *count, const struct audit_marks *marks, uint64_t *value)
{
    __extension__ typedef unsigned __int128 wide;
    uint32_t at = first_of(marks, count->result->passes);
    *value = UNITS;
    for (uint32_t i = 0; i < count->transfer_count; i++) {
        const struct transfer *transfer = &count->transfers[i];
        if (at == transfer->option) {
            *value = (uint64_t)((wide)*value * transfer->surplus / transfer->votes);
            at = first_of(marks, transfer->in);
        }
    }
    return at;
}

/* Adds up the votes that each option holds after the last transfer. */
static void add_up(const struct count *count, struct audit_stage *stage)
{
    uint64_t held = 0;
    for (size_t i = 0; i < count->roll->count; i++) {
        const struct audit_voter *voter = audit_roll_at(count->roll, i);
        const struct audit_marks *marks = audit_marks_for(voter, count->contest, count->question);
        uint64_t value;
        uint32_t at = marks == NULL ? NOBODY : follow(count, marks, &value);
        if (at != NOBODY) {
            stage->votes[at] += value * voter->weight;
        } else if (marks != NULL && first_of(marks, count->result->passes) != NOBODY) {
            stage->spent += value * voter->weight;
        }
    }
    for (uint32_t i = 0; i < count->contest->options; i++) {
        if (audit_set_has(count->moved, i)) {
            ASSERT(stage->votes[i] == 0);
            stage->votes[i] = count->result->quota * UNITS;
        }
        held += stage->votes[i];
    }
    stage->lost = count->result->of * UNITS - held - stage->spent;
}

/* --- Choosing an option --- */

/* Returns the options of the set with the most votes, or the fewest, at this stage. */
static uint32_t extreme(const struct audit_stage *stage, uint32_t set, bool most)
{
    uint32_t found = 0;
    uint64_t votes = 0;
    for (uint32_t i = 0; i < LIMIT_OPTIONS; i++) {
        if (!audit_set_has(set, i)) {
            continue;
        }
        if (found == 0 || (most ? stage->votes[i] > votes : stage->votes[i] < votes)) {
            found = 0;
            votes = stage->votes[i];
        }
        found |= stage->votes[i] == votes ? 1u << i : 0;
    }
    return found;
}

/* Returns the option with the most or the fewest votes, for the next stage. The latest earlier
 * stage at which tied options differ resolves a tie. If there is none, `choices` does.
 * Records the tie. */
static uint32_t choose(struct audit_result *result, struct audit_choices *choices, uint32_t set,
                       bool most)
{
    uint32_t stage = result->stage_count - 1;
    uint32_t equal = extreme(&result->stages[stage], set, most);
    struct audit_tie tie = {.stage = result->stage_count + 1, .options = equal, .out = !most};
    while (audit_set_count(equal) > 1 && stage > 0) {
        equal = extreme(&result->stages[--stage], equal, most);
    }
    tie.by = audit_set_count(equal) > 1 ? AUDIT_TIE_BY_LISTED : AUDIT_TIE_BY_EARLIER;
    if (audit_set_count(tie.options) == 1) {
        return (uint32_t)__builtin_ctz(equal);
    }
    ASSERT(result->tie_count < AUDIT_TIES_MAX);
    choices->possible[result->tie_count] = audit_set_count(equal);
    uint32_t option = 0;
    for (uint32_t i = 0; i <= choices->taken[result->tie_count]; i++) {
        option = (uint32_t)(most ? __builtin_ctz(equal) : 31 - __builtin_clz(equal));
        equal &= ~(1u << option);
    }
    tie.chosen = 1u << option;
    result->ties[result->tie_count++] = tie;
    return option;
}

/* --- Stages --- */

/* Elects the options of the set in descending order of votes. Options with equal votes keep their
 * listed order. */
static void elect(struct count *count, uint32_t set)
{
    struct audit_result *result = count->result;
    struct audit_stage *stage = &result->stages[result->stage_count - 1];
    while (set != 0) {
        uint32_t option = (uint32_t)__builtin_ctz(extreme(stage, set, true));
        set &= ~(1u << option);
        count->in &= ~(1u << option);
        count->elected |= 1u << option;
        stage->elected[stage->elected_count++] = option;
        result->leaders[result->leader_count++] = option;
    }
}

/* Finishes a stage: adds up the votes, and elects the options that reach the quota. If there are
 * enough seats for all continuing options, elects all of them. */
static void finish_stage(struct count *count, struct audit_stage stage)
{
    struct audit_result *result = count->result;
    uint32_t reached = 0;
    ASSERT(result->stage_count < AUDIT_STAGES_MAX);
    add_up(count, &stage);
    result->stages[result->stage_count++] = stage;
    for (uint32_t i = 0; i < count->contest->options; i++) {
        bool has_quota = stage.votes[i] >= result->quota * UNITS;
        reached |= audit_set_has(count->in, i) && has_quota ? 1u << i : 0;
    }
    bool all = audit_set_count(count->in | count->elected) <= count->contest->seats;
    elect(count, all ? count->in : reached);
}

/* Returns the elected options that have more than the quota. */
static uint32_t with_surplus(const struct count *count)
{
    const struct audit_result *result = count->result;
    const struct audit_stage *stage = &result->stages[result->stage_count - 1];
    uint32_t found = 0;
    for (uint32_t i = 0; i < count->contest->options; i++) {
        bool more = stage->votes[i] > result->quota * UNITS;
        found |= audit_set_has(count->elected, i) && more ? 1u << i : 0;
    }
    return found;
}

/* Transfers the greatest surplus. If there is none, excludes the option with the fewest votes. */
static void transfer(struct count *count)
{
    struct audit_result *result = count->result;
    const struct audit_stage *last = &result->stages[result->stage_count - 1];
    uint32_t surpluses = with_surplus(count);
    bool surplus = surpluses != 0;
    uint32_t option = choose(result, count->choices, surplus ? surpluses : count->in, surplus);
    struct transfer *next = &count->transfers[count->transfer_count++];
    if (surplus) {
        count->moved |= 1u << option;
    } else {
        count->in &= ~(1u << option);
    }
    *next = (struct transfer){.option = option, .in = count->in, .surplus = 1, .votes = 1};
    if (surplus) {
        next->surplus = last->votes[option] - result->quota * UNITS;
        next->votes = last->votes[option];
    }
    finish_stage(count, (struct audit_stage){.surplus = surplus, .option = option});
}

void audit_stv(const struct audit_roll *roll, const struct audit_contest *contest,
               unsigned question, struct audit_choices *choices, struct audit_result *result)
{
    struct count count = {.roll = roll,
                          .choices = choices,
                          .contest = contest,
                          .question = question,
                          .result = result,
                          .in = result->passes};
    for (size_t i = 0; contest->withdrawn != 0 && i < roll->count; i++) {
        const struct audit_voter *voter = audit_roll_at(roll, i);
        const struct audit_marks *marks = audit_marks_for(voter, contest, question);
        if (marks != NULL && first_of(marks, result->passes) == NOBODY) {
            result->of -= voter->weight; /* the paper ranks only withdrawn options */
        }
    }
    result->quota = result->of / (contest->seats + 1) + 1;
    if (result->passes == 0) {
        return;
    }
    finish_stage(&count, (struct audit_stage){.first = true});
    while (count.in != 0 && audit_set_count(count.elected) < contest->seats) {
        transfer(&count);
    }
}
