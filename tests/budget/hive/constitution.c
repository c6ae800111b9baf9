/* Counts the life of a constitution: its adoption, a motion on a track, an amendment, an election,
 * and terms that end. The panel has 9 holders in 10 seats for each hive, and the council has 5. */
#include "budget/hive/hive.h"
#include "client/answer/builder.h"
#include "client/constitution/planner.h"

#define PANEL      9u
#define COUNCIL    5u
#define CANDIDATES 8u
#define COUNTED    4u
#define GUEST      9998u

/* Days after the adoption. */
#define PANEL_ENDS    30u
#define ELECTION_DAY  50u
#define COUNCIL_ENDS  60u
#define VOTE          "{'name': 'vote', 'kind': 'vote', 'policy': 'usual', 'open_for': 86400000}"
#define REVIEW(more_) "{'name': 'review', 'kind': 'review', 'within': 604800000, " more_ "}"

static uint64_t adopted_ms;

static uint64_t day_ms(unsigned day)
{
    return adopted_ms + (uint64_t)day * DAY_MS;
}

/* Returns a group whose first holders are the first members. */
static const char *group(unsigned seats, unsigned holders, unsigned last_day)
{
    struct builder text = builder_begin(&hive.scope);
    builder_format(&text, "{'seats': %u, 'term': 31536000000, 'initial': [", seats);
    for (unsigned n = 0; n < holders; n++) {
        builder_format(&text, "%s{'id': '%s', 'until': %llu}", n > 0 ? ", " : "",
                       hive_member(n)->id, (unsigned long long)day_ms(last_day));
    }
    return scope_format(&hive.scope, "%s]}", text.text);
}

static const char *file(const char *title)
{
    const unsigned seats = hive.size * (PANEL + 1);
    /* clang-format off */
    return scope_format(&hive.scope,
        "{'title': '%s', 'groups': {'general': {}, 'staff': {}, 'panel': %s, 'council': %s, "
        "'chair': {}}, 'powers': {'membership': ['chair'], 'rules': ['chair']}, "
        "'policies': {'usual': {'method': 'yesno', 'pass': [1, 2, '>']}, "
        "'election': {'method': 'approval', 'pass': [0, 1, '>=']}}, "
        "'tracks': {'audit': {'categories': ['audit'], "
        "'steps': [" REVIEW("'by': ['panel'], 'approvals': %u") "]}, "
        "'amend': {'may': ['rules'], 'steps': [" VOTE "]}, "
        "'usual': {'categories': ['general'], 'may': ['group:staff'], "
        "'steps': [" REVIEW("'by': ['members'], 'approvals': 1000, 'late': 'next'") ", " VOTE "]}, "
        "'motion': {'categories': ['motion'], 'may': ['group:staff'], "
        "'steps': [" REVIEW("'by': ['general'], 'approvals': 90") ", " VOTE "]}, "
        "'nominate': {'effects': [{'option.add': {'member': '$member'}}], 'steps': []}, "
        "'election': {'elects': {'group': 'council', 'before': 864000000}, 'steps': ["
        "{'name': 'nominations', 'kind': 'discussion', 'at_least': 86400000, 'at_most': 86400000, "
        "'late': 'next', 'takes': ['nominate']}, "
        "{'name': 'vote', 'kind': 'vote', 'policy': 'election', 'open_for': 86400000}]}}}",
        title, group(seats, hive.size * PANEL, PANEL_ENDS), group(COUNCIL, COUNCIL, COUNCIL_ENDS),
        seats);
    /* clang-format on */
}

/* --- The file --- */

static void count_adoption(void)
{
    adopted_ms = nodes_now_ms();
    const char *first = file("Rules");
    hive_begin();
    nodes_ask("constitution.check", "{'file': %s}", first);
    nodes_wait();
    count_end_linear("rules-check");
    hive_begin();
    nodes_submit(hive.chair, "constitution.apply", "{'file': %s}", first);
    nodes_rest();
    count_end_linear("rules-adopt");
}

static void count_plan(void)
{
    struct source source = {.send = hive_answer_client, .scope = &hive.scope};
    struct answer in_force = answer_at(hive_get("constitution.get", "{}"), "file");
    hive_begin();
    count_client(true);
    struct answer plan = planner_make(&source, in_force, in_force, "");
    count_end_linear("rules-plan");
    must(answer_u64(plan, "members") >= hive.member_count, "the plan lacks members");
}

/* --- Tracks --- */

static void review(const char *proposal, unsigned first, unsigned end)
{
    for (unsigned n = first; n < end; n++) {
        nodes_submit(hive_member(n), "proposal.review", "{'id': '%s', 'verdict': 'approve'}",
                     proposal);
    }
    nodes_rest();
}

/* Lets half of the members give the same answer. */
static void vote(const char *proposal, const char *answer)
{
    for (unsigned n = 0; n < hive.member_count / 2; n++) {
        nodes_submit(hive_member(n), "ballot.cast",
                     "{'poll': '%s-vote', 'answers': [{'q': '%s', 'a': %s}]}", proposal, proposal,
                     answer);
    }
    nodes_rest();
}

static void count_motion(void)
{
    hive_begin();
    nodes_submit(hive.chair, "proposal.submit",
                 "{'id': 'hire', 'title': 'A motion', 'category': 'motion', 'body': '" SENTENCE
                 "', 'effects': [{'group.add': {'group': 'staff', 'members': ['%s']}}]}",
                 hive_member(0)->id);
    nodes_rest();
    count_end_constant("bound-proposal", 1);
    hive_begin();
    review("hire", 0, COUNTED);
    count_end_constant("bound-review", COUNTED);
    review("hire", COUNTED, 89);
    hive_begin();
    review("hire", 89, 90);
    count_end_linear("bound-vote");
    vote("hire", "'yes'");
}

/* The step needs an approval from each seat of the panel, so it is stuck. */
static void count_stuck_review(void)
{
    nodes_submit(hive.chair, "proposal.submit",
                 "{'id': 'books', 'title': 'An audit', 'category': 'audit', 'body': '" SENTENCE
                 "'}");
    nodes_rest();
    review("books", COUNTED, hive.size * PANEL);
    hive_begin();
    /* Each review gets its own log entry, because more of them would share one in a small hive. */
    for (unsigned n = 0; n < COUNTED; n++) {
        review("books", n, n + 1);
    }
    count_end_constant("stuck-review", COUNTED);
}

/* An invitee may be the missing reviewer. So each review counts its step again, and the join counts
 * all open reviews again. */
static void count_stuck_invitee(void)
{
    guests_invite(GUEST, 1);
    hive_begin();
    review("books", 0, 1);
    count_end_linear("stuck-invited");
    hive_begin();
    guests_join(GUEST, 1);
    count_end_linear("stuck-join");
}

static void count_enactment(void)
{
    hive_begin_at_close("hire-vote");
    count_end_linear("enact");
    hive_expect(hive_get("group.holders", "{'group': 'staff'}"), "items.0.id", hive_member(0)->id);
}

static void count_amendment(void)
{
    nodes_submit(hive.chair, "proposal.submit",
                 "{'id': 'better', 'title': 'An amendment', 'body': '" SENTENCE "', "
                 "'effects': [{'constitution.apply': {'file': %s, 'replaces': 'hex:%s'}}]}",
                 file("Better rules"),
                 answer_text(hive_get("cluster.get", "{}"), "constitution.sha256"));
    nodes_rest();
    vote("better", "'yes'");
    hive_begin_at_close("better-vote");
    count_end_linear("rules-amend");
    hive_expect(hive_get("cluster.get", "{}"), "constitution.title", "Better rules");
}

/* --- Terms --- */

static void count_terms(void)
{
    hive_begin_at(day_ms(PANEL_ENDS));
    count_end_linear("terms-end");
    hive_expect(hive_get("group.holders", "{'group': 'panel'}"), "items.0.id", "");
}

static void count_election(void)
{
    static const char election[] = "election.council.1";
    hive_begin_at(day_ms(ELECTION_DAY));
    count_end_constant("election-begin", 1);
    hive_begin();
    for (unsigned n = COUNCIL; n < COUNCIL + CANDIDATES; n++) {
        nodes_submit(hive_member(n), "proposal.submit",
                     "{'id': 'stand-%u', 'title': 'A candidate', 'track': 'nominate', "
                     "'body': '" SENTENCE "', 'main': '%s', 'member': '%s'}",
                     n, election, hive_member(n)->id);
    }
    nodes_rest();
    count_end_constant("nominate", CANDIDATES);
    nodes_leap(DAY_MS + HOUR_MS);
    vote(election, "['member-0005', 'member-0006', 'member-0007', 'member-0008', 'member-0009']");
    hive_begin_at_close("election.council.1-vote");
    count_end_linear("election-end");
    hive_expect(hive_get("proposal.get", "{'id': '%s'}", election), "stage", "accepted");
}

void count_constitution(void)
{
    count_adoption();
    count_plan();
    count_motion();
    count_stuck_review();
    count_stuck_invitee();
    count_enactment();
    count_amendment();
    count_terms();
    count_election();
}
