/* The operations of the web gateway whose instructions `bench/run budget` counts:
 *
 *     conclave-budget-web
 *
 * To add one, write a function that sends its requests, and a row in `operations`. */
#include <stdio.h>

#include "common/base/state_version.h"
#include "budget/count.h"
#include "budget/gateway.h"

#define MEMBERS     10u
#define COMMENTS    25u
#define REPETITIONS 8u

#define SENTENCE "This sentence is as long as those that members usually write. "

static struct machine_fixture cluster;

/* Makes a proposal in its second step, with a review, a discussion and a task. */
static void fill(void)
{
    char id[32];
    machine_open_rules(&cluster, NULL, STATE_VERSION_MAX);
    for (unsigned i = 0; i < MEMBERS; i++) {
        (void)snprintf(id, sizeof id, "member-%u", i);
        machine_ok(&cluster, "chair", "member.admit",
                   "{'id': '%s', 'key': '%s', 'roles': ['expert:technical']}", id, machine_key(id));
    }
    machine_ok(
        &cluster, "member-0", "proposal.submit",
        "{'id': 'P-1', 'title': 'A proposal', 'track': 'charter', 'body': '" SENTENCE SENTENCE
            SENTENCE SENTENCE SENTENCE SENTENCE SENTENCE SENTENCE "'}");
    machine_ok(&cluster, "chair", "proposal.review", "{'id': 'P-1', 'verdict': 'approve'}");
    machine_ok(&cluster, "chair", "task.add",
               "{'on': 'proposal/P-1', 'title': 'Ask for an offer', 'owner': 'member-1'}");
    for (unsigned i = 0; i < COMMENTS; i++) {
        (void)snprintf(id, sizeof id, "member-%u", i % MEMBERS);
        machine_ok(&cluster, id, "comment.add",
                   "{'on': 'proposal/P-1', 'kind': '%s', 'body': '" SENTENCE SENTENCE SENTENCE "'}",
                   i % 8 == 1 ? "question" : "comment");
    }
}

/* Sends the requests of the page /proposals/P-1, for a member who is signed in. */
static void get_page(void)
{
    static const char *const targets[] = {
        "",
        "members/member-1",
        "todo?member=member-1",
        "proposals/P-1",
        "proposals/P-1/reviews?limit=1000",
        "proposals/P-1/steps?limit=1000",
        "tracks/charter?version=1",
        "tasks?on=proposal%2FP-1&limit=1000",
        "comments/count?on=proposal%2FP-1",
        "comments?on=proposal%2FP-1&open=true&limit=20",
        "comments?on=proposal%2FP-1&limit=50&last=50",
    };
    for (size_t i = 0; i < sizeof targets / sizeof *targets; i++) {
        gateway_get(targets[i]);
    }
}

static void get_page_uncached(void)
{
    gateway_forget();
    get_page();
}

static void cast_ballot(void)
{
    static struct buffer ballot, reply;
    if (ballot.size == 0) {
        json_t *accepted =
            machine_json("{'code': 'ok', 'message': '', 'index': 812, 'position': 3, "
                         "'time': 1790000060000, 'result': {}}");
        buffer_init(&ballot, LIMIT_COMMAND_BYTES);
        buffer_init(&reply, LIMIT_FRAME_BYTES);
        machine_command(&cluster, &ballot, "member-1", NULL, 0, "ballot.cast",
                        machine_json("{'poll': 'lunch', 'answers': [{'q': 'q', 'a': 'yes'}]}"));
        machine_pack(&reply, accepted);
        json_decref(accepted);
    }
    gateway_cast(buffer_slice(&ballot), buffer_slice(&reply));
}

static const struct operation {
    const char *name;
    void (*send)(void);
} operations[] = {
    {"page", get_page_uncached}, {"cached-page", get_page}, {"gateway-ballot", cast_ballot}};

int main(int argc, char **argv)
{
    (void)argv;
    if (argc != 1) {
        (void)fprintf(stderr, "usage: conclave-budget-web\n");
        return 2;
    }
    json_object_seed(1); /* by default, jansson draws a seed for its hash tables */
    fill();
    gateway_open(&cluster);
    for (size_t i = 0; i < sizeof operations / sizeof *operations; i++) {
        operations[i].send(); /* warms the caches */
        count_begin();
        for (unsigned j = 0; j < REPETITIONS; j++) {
            operations[i].send();
        }
        count_end_constant(operations[i].name, REPETITIONS);
    }
    return 0;
}
