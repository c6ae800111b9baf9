/* Helpers for scenarios with affiliations and elections. See scenario.h. */
#ifndef TESTS_CLAUSES_ELECTIONS_H
#define TESTS_CLAUSES_ELECTIONS_H

#include "clauses/scenario.h"

/* The id of an election in the template `steering-council`. */
#define COUNCIL_ELECTION(number_) "election.council." #number_

static inline void affiliate(const char *who, const char *affiliation)
{
    act(who, "member.affiliate", "{'affiliation':'%s'}", affiliation);
}

/* Nominates the candidates, each with a proposal whose id is "CANDIDATE.ELECTION". */
static inline void nominate_by(const char *author, const char *candidates, const char *election)
{
    answer_foreach (name, stage_names(candidates), "") {
        const char *id = answer_text(name, "");
        propose(author == NULL ? id : author, scope_format(&stage.scope, "%s.%s", id, election),
                TRACK("nominate") ABOUT("%s") ",'main':'%s'", id, election);
    }
}

/* Lets each candidate nominate themself. */
static inline void stand(const char *candidates, const char *election)
{
    nominate_by(NULL, candidates, election);
}

/* Waits until the present step of a proposal has reached its deadline. */
static inline void wait_for_step(const char *id)
{
    stage_run_until(answer_u64(stage_ask("proposal.get", "{'id':'%s'}", id), "step.due") + 2);
}

/* Expects a JSON value in what the record of an election says about it. */
static inline void expect_election(const char *id, const char *key, const char *expected)
{
    expect_answer("proposal.get", scope_format(&stage.scope, "{'id':'%s'}", id),
                  scope_format(&stage.scope, "election.%s", key), "%s", expected);
}

/* Expects the id of the running election of a group in JSON, or null. */
static inline void expect_running(const char *group, const char *expected)
{
    expect_answer("group.get", scope_format(&stage.scope, "{'group':'%s'}", group),
                  "election.proposal", "%s", expected);
}

#endif
