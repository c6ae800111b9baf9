/* Fuzzes the two parsers of conditions: that of the state machine, and that of the auditor. They
 * must accept the same texts, and judge them alike. The input is the text.
 *
 * fuzz: -max_len=300
 */
#include "fuzz/harness.h"
#include "governance/tally/condition.h"
#include "proof/audit/condition.h"

void fuzz_open(void)
{
}

/* Returns a value that depends on the measure, its group and its unit. The context is a modulus. */
static uint64_t value_of(const void *context, struct slice name, struct slice group, unsigned unit)
{
    uint64_t value = unit;
    for (size_t i = 0; i < name.size + group.size; i++) {
        value = value * 1099511628211u + (i < name.size ? name.data[i] : group.data[i - name.size]);
    }
    return value % *(const uint64_t *)context;
}

static uint64_t measure(const void *context, const struct condition_term *term,
                        enum condition_unit unit)
{
    return value_of(context, slice_of_text(condition_measure_name(term->measure)), term->group,
                    unit);
}

static uint64_t measure_audited(const void *context, const struct audit_term *term,
                                enum audit_unit unit)
{
    return value_of(context, term->measure, term->group, unit);
}

static void compare(const struct condition *condition, const struct audit_condition *audited)
{
    static const uint64_t moduli[] = {1, 3, 100, CONDITION_NUMBER_MAX + 1};
    ASSERT(strcmp(tally_outcome_name(condition->outcome), audited->outcome) == 0);
    for (size_t i = 0; i < sizeof moduli / sizeof moduli[0]; i++) {
        struct condition_figures figures;
        uint64_t sums[2];
        condition_test(condition, measure, &moduli[i], &figures);
        ASSERT(figures.met == audit_condition_met(audited, measure_audited, &moduli[i], sums));
        ASSERT(figures.have == sums[0] && figures.of == sums[1]);
        ASSERT(!figures.met ||
               (audited->less ? figures.have <= figures.needs : figures.have >= figures.needs));
    }
}

static void check(struct slice text, enum condition_scope scope)
{
    struct condition condition;
    struct condition_fault fault;
    struct audit_condition audited;
    bool is_valid = condition_parse(text, scope, &condition, &fault);
    ASSERT(is_valid == audit_condition_parse(text, scope == CONDITION_OF_REVIEW, &audited));
    if (is_valid) {
        compare(&condition, &audited);
    } else {
        ASSERT(fault.position >= 1 && fault.position <= text.size + 1 && strlen(fault.cause) <= 64);
    }
}

void fuzz_run(struct slice input)
{
    check(input, CONDITION_OF_VOTE);
    check(input, CONDITION_OF_REVIEW);
}

void fuzz_seeds(void)
{
    fuzz_seed_text("number", "yes >= 3");
    fuzz_seed_text("quorum", "yes + abstain >= 4/100 of roll by weight else no_quorum");
    fuzz_seed_text("veto", "veto <= 1/2 of seats in council else rejected_by_veto");
    fuzz_seed_text("score", "score>max_score+missing+present else to_revision");
    fuzz_seed_text("review", "approve in expert:law > object by affiliation");
}
