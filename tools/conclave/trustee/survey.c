/* See survey.h. */
#include "trustee/survey.h"

#include <poll.h>
#include <signal.h>

#include "common/base/clock.h"
#include "proof/audit/value.h"

#define SILENCE_MS    10000u
#define REFUSAL_MS    1000u /* a connection that fails sooner was refused, and did not time out */
#define ASK_AGAIN_MS  200
#define QUESTIONS_MAX (sizeof((struct survey *)NULL)->questions / sizeof(struct survey_question))

static void *ask_node(void *context)
{
    struct survey_question *question = context;
    uint64_t at_ms = clock_monotonic_ms(&clock_system);
    uint64_t end_ms = at_ms + SILENCE_MS;
    while (at_ms < end_ms && !atomic_load(&question->cancelled)) {
        struct conclave_bytes answer = {.size = 0};
        enum conclave_code code = conclave_ask(question->client, 0, "record.checkpoint", NULL, 0,
                                               end_ms - at_ms, &answer);
        if (code == CONCLAVE_OK) {
            question->answer = answer;
            break;
        }
        if (code == CONCLAVE_UNREACHABLE &&
            clock_monotonic_ms(&clock_system) - at_ms < REFUSAL_MS) {
            break;
        }
        (void)poll(NULL, 0, ASK_AGAIN_MS);
        at_ms = clock_monotonic_ms(&clock_system);
    }
    atomic_store(&question->ended, true);
    return NULL;
}

static enum conclave_code add_question(struct survey *survey, const struct home *home,
                                       const char *endpoint)
{
    struct survey_question *question = &survey->questions[survey->count];
    struct conclave_failure failure;
    sigset_t all;
    sigset_t before;
    *question = (struct survey_question){.client = NULL};
    enum conclave_code code = home_open_client(home, endpoint, &question->client, &failure);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_USAGE ? CONCLAVE_OK : code; /* nobody can reach such an address */
    }
    /* Only the main thread handles signals. */
    (void)sigfillset(&all);
    (void)pthread_sigmask(SIG_SETMASK, &all, &before);
    int error = pthread_create(&question->thread, NULL, ask_node, question);
    (void)pthread_sigmask(SIG_SETMASK, &before, NULL);
    if (error != 0) {
        conclave_close(question->client);
        return CONCLAVE_NO_MEMORY;
    }
    survey->count++;
    return CONCLAVE_OK;
}

static bool is_endpoint(const struct home *home, const char *address)
{
    for (size_t i = 0; i < home->endpoint_count; i++) {
        if (strcmp(home->endpoints[i], address) == 0) {
            return true;
        }
    }
    return false;
}

/* Adds the nodes of the log that are not among the trustee's endpoints. */
static enum conclave_code add_nodes(struct survey *survey, const struct follower *follower)
{
    static const uint8_t no_params[] = {0x80};
    struct scope scope = {0};
    struct buffer answer;
    struct codec_tree tree = {.zone = NULL};
    buffer_init(&answer, LIMIT_ANSWER_BYTES);
    enum conclave_code code = audit_query(follower->replay.audit, "node.list",
                                          slice_of(no_params, sizeof no_params), &answer);
    code = code == CONCLAVE_OK ? codec_parse(&tree, buffer_slice(&answer)) : code;
    const msgpack_object *nodes = value_get(&tree.root, "items");
    for (uint32_t i = 0; code == CONCLAVE_OK && i < value_count(nodes); i++) {
        const msgpack_object *node = value_item(nodes, i);
        const char *address = scope_copy(&scope, value_bytes(value_get(node, "client")));
        if (scope.failed) {
            code = CONCLAVE_NO_MEMORY;
        } else if (!value_is(value_get(node, "role"), "removed") &&
                   !is_endpoint(follower->home, address)) {
            code = survey->count < QUESTIONS_MAX ? add_question(survey, follower->home, address)
                                                 : CONCLAVE_LIMIT_REACHED;
        }
    }
    codec_tree_close(&tree);
    buffer_close(&answer);
    scope_clear(&scope);
    return code;
}

enum conclave_code survey_begin(struct survey *survey, struct follower *follower)
{
    ASSERT(survey != NULL && follower->replay.covered);
    const struct home *home = follower->home;
    enum conclave_code code = CONCLAVE_OK;
    if (survey->count > 0) {
        return code;
    }
    survey->begun_leaves = follower->replay.leaves;
    for (size_t i = 0; code == CONCLAVE_OK && i < home->endpoint_count; i++) {
        code = add_question(survey, home, home->endpoints[i]);
    }
    code = code == CONCLAVE_OK ? add_nodes(survey, follower) : code;
    if (code != CONCLAVE_OK) {
        survey_close(survey);
    }
    return code;
}

/* Returns whether an answer agrees with the replay, or proves nothing. */
static bool agrees(struct follower *follower, struct conclave_bytes packed)
{
    struct codec_tree answer;
    struct replay_head head = {.leaves = 0};
    enum conclave_code code = codec_parse(&answer, slice_of(packed.data, packed.size));
    if (code != CONCLAVE_OK) {
        return code != CONCLAVE_NO_MEMORY;
    }
    struct slice note = value_bytes(value_get(&answer.root, "note"));
    enum replay_match match = REPLAY_SAME;
    if (replay_read_note(note, &head) && replay_compare(&follower->replay, &head) != REPLAY_SAME &&
        replay_is_signed(&follower->replay, &answer.root)) {
        match = follower_compare(follower, &head, note);
        follower_await(follower, 0, head.leaves);
    }
    codec_tree_close(&answer);
    return match == REPLAY_SAME;
}

void survey_settle(struct survey *survey, struct follower *follower)
{
    ASSERT(survey != NULL && follower->replay.covered);
    bool agreed = survey->count > 0;
    for (size_t i = 0; i < survey->count; i++) {
        const struct survey_question *question = &survey->questions[i];
        if (!atomic_load(&question->ended) ||
            (question->answer.size > 0 && !agrees(follower, question->answer))) {
            agreed = false;
        }
    }
    if (agreed) {
        survey->agreed_leaves = survey->begun_leaves;
        survey_close(survey);
    }
}

void survey_close(struct survey *survey)
{
    for (size_t i = 0; i < survey->count; i++) {
        atomic_store(&survey->questions[i].cancelled, true);
        conclave_interrupt(survey->questions[i].client);
    }
    for (size_t i = 0; i < survey->count; i++) {
        (void)pthread_join(survey->questions[i].thread, NULL);
        conclave_close(survey->questions[i].client);
    }
    survey->count = 0;
}
