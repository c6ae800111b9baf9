/* The operations on nodes whose instructions `bench/run budget` counts:
 *
 *     conclave-budget EMPTY_DIRECTORY [--bound]
 *
 * With --bound, it adopts a constitution and only casts ballots.
 *
 * To add one, write a function that sends its n-th request, and a row in `operations`. */
#include <jansson.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>

#include "budget/count.h"
#include "budget/nodes.h"
#include "common/base/numbers.h"

#define MEMBERS   256u
#define PROPOSALS 16u
#define OPTIONS   10u
#define TURN      64u /* requests that arrive together, as under load */

#define SENTENCE  "This sentence is as long as those that members usually write. "
#define VOTE_STEP "{'name': 'vote', 'kind': 'vote', 'policy': 'most', 'open_for': %u}"

static struct actor chair, members[MEMBERS];

static struct actor *member(unsigned n)
{
    return &members[n % MEMBERS];
}

/* --- The cluster's data --- */

static void admit_members(void)
{
    for (unsigned i = 0; i < MEMBERS; i++) {
        char id[32];
        char key[2 * AUTH_PUBLIC_KEY_BYTES + 1];
        (void)snprintf(id, sizeof id, "voter-%04u", i);
        actor_init(&members[i], id);
        sodium_bin2hex(key, sizeof key, members[i].key.public_key, AUTH_PUBLIC_KEY_BYTES);
        nodes_submit(&chair, "member.admit",
                     "{'id': '%s', 'key': 'hex:%s', 'classes': ['general']}", id, key);
    }
    nodes_wait();
}

/* Opens a poll with the question "q". `question` has its further fields. */
static void open_poll(const char *id, const char *question)
{
    nodes_submit(&chair, "poll.open",
                 "{'id': '%s', 'title': 'A poll', 'open_for_ms': %u, "
                 "'questions': [{'id': 'q', 'title': 'Shall we?', %s}]}",
                 id, (unsigned)DAY_MS, question);
    nodes_wait();
}

static void open_polls(void)
{
    char ranked[512];
    int size = snprintf(ranked, sizeof ranked, "'policy': 'ranked', 'options': [");
    for (unsigned i = 0; i < OPTIONS; i++) {
        size += snprintf(ranked + size, sizeof ranked - (size_t)size,
                         "{'id': 'o%u', 'title': 'Option %u'}%c", i, i,
                         i + 1 < OPTIONS ? ',' : ']');
    }
    open_poll("ranked", ranked);
    open_poll("measured", "'policy': 'simple-majority'");
    open_poll("waiting", "'policy': 'simple-majority'");
}

/* Submits proposals that stay in review, because they need the approval of so many members. */
static void submit_proposals(void)
{
    nodes_submit(&chair, "track.put",
                 "{'id': 'broad', 'track': {'steps': [{'name': 'check', 'kind': 'review', "
                 "'by': 'general', 'approvals': 64, 'within': %u}]}}",
                 (unsigned)DAY_MS);
    nodes_wait();
    for (unsigned i = 0; i < PROPOSALS; i++) {
        nodes_submit(
            &chair, "proposal.submit",
            "{'id': 'P-%u', 'title': 'A proposal', 'track': 'broad', 'body': '" SENTENCE "'}", i);
    }
    nodes_wait();
}

/* Adopts a constitution, and opens the vote of a proposal. It is counted like the poll "measured".
 */
static void open_bound_vote(void)
{
    nodes_submit(&chair, "constitution.apply",
                 "{'file': {'title': 'Rules', 'groups': {'general': {}}, 'policies': {'most': "
                 "{'method': 'yesno', 'pass': [1, 2, '>'], 'quorum': [1, 2, 'heads']}}, 'tracks': {"
                 "'amend': {'may': ['rules'], 'steps': [" VOTE_STEP "]}, "
                 "'motion': {'categories': ['motion'], 'steps': [" VOTE_STEP "]}}}}",
                 (unsigned)DAY_MS, (unsigned)DAY_MS);
    nodes_wait();
    nodes_submit(&chair, "proposal.submit",
                 "{'id': 'q', 'title': 'Shall we?', 'category': 'motion', 'body': '" SENTENCE "'}");
    nodes_wait();
}

/* --- The operations --- */

static void cast_ballot(unsigned n)
{
    nodes_submit(member(n), "ballot.cast",
                 "{'poll': 'measured', 'answers': [{'q': 'q', 'a': '%s'}]}",
                 n % 3 == 0 ? "no" : "yes");
}

static void cast_bound_ballot(unsigned n)
{
    nodes_submit(member(n), "ballot.cast", "{'poll': 'q-vote', 'answers': [{'q': 'q', 'a': '%s'}]}",
                 n % 3 == 0 ? "no" : "yes");
}

static void cast_ranked_ballot(unsigned n)
{
    static const unsigned strides[] = {1, 3, 7, 9}; /* coprime to OPTIONS: each option comes once */
    char ranking[8 * OPTIONS];
    int size = 0;
    for (unsigned i = 0; i < OPTIONS; i++) {
        size += snprintf(ranking + size, sizeof ranking - (size_t)size, "%s'o%u'", i > 0 ? "," : "",
                         (n / 4 + i * strides[n % 4]) % OPTIONS);
    }
    nodes_submit(member(n), "ballot.cast", "{'poll': 'ranked', 'answers': [{'q': 'q', 'a': [%s]}]}",
                 ranking);
}

/* Every eighth comment is a question to another member. */
static void add_comment(unsigned n)
{
    bool asks = n % 8 == 0;
    nodes_submit(
        member(n), "comment.add",
        "{'on': 'proposal/P-%u', 'kind': '%s', 'body': '%s%s, " SENTENCE SENTENCE SENTENCE "'}",
        n / 8 % PROPOSALS, asks ? "question" : "comment", asks ? "@" : "", member(n / 8 + 1)->id);
}

static void review_proposal(unsigned n)
{
    nodes_submit(member(n / PROPOSALS), "proposal.review",
                 "{'id': 'P-%u', 'verdict': 'approve', 'reason': '" SENTENCE "'}", n % PROPOSALS);
}

/* These members have not reviewed. So their lists have PROPOSALS reviews, a poll, and a question.
 */
static void read_todo(unsigned n)
{
    nodes_ask("todo", "{'member': '%s'}", member(33 + n % 32)->id);
}

static void read_thread(unsigned n)
{
    nodes_ask("comment.list", "{'on': 'proposal/P-%u', 'last': 25}", n % PROPOSALS);
}

static const struct operation {
    const char *name;
    void (*send)(unsigned n);
    unsigned warm_turns; /* turns before the counted ones */
    unsigned turns;
} operations[] = {
    {"ballot", cast_ballot, 4, 16}, {"ranked-ballot", cast_ranked_ballot, 1, 3},
    {"comment", add_comment, 2, 6}, {"review", review_proposal, 2, 6},
    {"todo", read_todo, 1, 1},      {"thread", read_thread, 1, 1},
};

/* It has a cluster of its own, because a ballot costs more in the larger state that the others
 * leave. */
static const struct operation bound_ballot = {"bound-ballot", cast_bound_ballot, 4, 16};

static void measure(const struct operation *operation)
{
    for (unsigned turn = 0; turn < operation->warm_turns + operation->turns; turn++) {
        if (turn == operation->warm_turns) {
            count_begin();
        }
        for (unsigned i = 0; i < TURN; i++) {
            operation->send(turn * TURN + i);
        }
        nodes_wait();
    }
    count_end_constant(operation->name, operation->turns * TURN);
}

int main(int argc, char **argv)
{
    bool is_bound = argc == 3 && strcmp(argv[2], "--bound") == 0;
    if (argc != 2 && !is_bound) {
        (void)fprintf(stderr, "usage: conclave-budget EMPTY_DIRECTORY [--bound]\n");
        return 2;
    }
    json_object_seed(1); /* by default, jansson draws a seed for its hash tables */
    actor_init(&chair, "chair");
    nodes_open(argv[1], &chair, 3);
    admit_members();
    open_polls();
    submit_proposals();
    if (is_bound) {
        open_bound_vote();
        measure(&bound_ballot);
        return 0;
    }
    for (size_t i = 0; i < sizeof operations / sizeof *operations; i++) {
        measure(&operations[i]);
    }
    return 0;
}
