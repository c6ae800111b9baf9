/* Counts the ballots of an election as a cluster would: see recount.h. */
#include "import/election/recount.h"

#include "common/base/memory.h"
#include "governance/tally/stv.h"

/* Adds up the distinct ballots (`papers` in recount.h), and collects them for a count by single
 * transferable vote. */
static enum conclave_code add_papers(const struct recount *recount, struct recount_result *counted,
                                     struct stv_papers *papers)
{
    const struct contest *contest = &recount->contest;
    for (size_t i = 0; i < bag_count(&recount->papers); i++) {
        const struct bag_item *paper = bag_at(&recount->papers, i);
        const struct tally_voter voter = {.weight = paper->weight, .in_electorate = true};
        bool abstains = recount_abstains(recount, paper);
        const struct tally_answer answer = {.choice = abstains ? TALLY_ABSTAIN : TALLY_CHOSEN};
        tally_add(&counted->tally, contest->rule, &voter, &answer);
        if (abstains) {
            continue;
        }
        struct contest_answer chosen;
        recount_answer(recount, paper, &chosen);
        contest_add(&counted->sums, contest, &chosen, paper->weight);
        if (contest->rule->method == TALLY_STV) {
            TRY(stv_papers_add(papers, &chosen, paper->weight));
        }
    }
    return CONCLAVE_OK;
}

json_t *recount_count(const struct recount *recount)
{
    struct stv_papers papers;
    struct recount_result *counted = memory_allocate_zeroed(1, sizeof *counted);
    if (counted == NULL) {
        return NULL;
    }
    stv_papers_open(&papers, recount->contest.options);
    enum conclave_code code = add_papers(recount, counted, &papers);
    if (code == CONCLAVE_OK && recount->contest.rule->method == TALLY_STV) {
        code = stv_count(&recount->contest, &papers, &counted->result);
    }
    stv_papers_close(&papers);
    json_t *question = NULL;
    if (code == CONCLAVE_OK) {
        const struct tally_roll roll = {.heads = bag_count(&recount->papers),
                                        .weight = recount->weight};
        const struct contest_parts parts = {.tally = {.cast = &counted->tally},
                                            .cast = &counted->sums};
        contest_decide(&parts, &recount->contest, &roll, &counted->result);
        question = recount_json(recount, counted);
    }
    memory_free(counted);
    return question;
}
