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

/* Nominates each candidate by a proposal with the id CANDIDATE.ELECTION. If `author` is NULL, the
 * candidates nominate themselves. */
static inline void nominate_by(const char *author, const char *candidates, const char *election)
{
    answer_foreach (name, stage_names(candidates), "") {
        const char *id = answer_text(name, "");
        propose(author == NULL ? id : author, TEXT("%s.%s", id, election),
                TRACK("nominate") ABOUT("%s") MAIN("%s"), id, election);
    }
}

static inline void stand(const char *candidates, const char *election)
{
    nominate_by(NULL, candidates, election);
}

/* Expects a JSON value in the field `election` of an election's proposal. */
static inline void expect_election(const char *id, const char *key, const char *expected)
{
    expect_proposal(id, TEXT("election.%s", key), expected);
}

/* Expects the id of the running election of a group in JSON, or null. */
static inline void expect_running(const char *group, const char *expected)
{
    expect_answer("group.get", TEXT("{'group':'%s'}", group), "election.proposal", "%s", expected);
}

#endif
