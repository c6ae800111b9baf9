/* See service.h. */
#include "services/trustee/service.h"

#include <errno.h>
#include <signal.h>
#include <sodium.h>
#include <sys/resource.h>
#include <unistd.h>

#include "common/base/clock.h"
#include "common/base/logger.h"
#include "common/base/memory.h"
#include "common/base/portable.h"
#include "shell/files/kept_file.h"
#include "proof/audit/value.h"
#include "services/trustee/enrolment.h"
#include "services/trustee/shares.h"
#include "services/trustee/survey.h"

#define NICE           5     /* a node on the same machine goes first */
#define SEND_MS        3000u /* after this, the command is made again and sent to the next node */
#define SURVEY_LOOK_MS 10u
#define CLOCK_LOOK_MS  1000u /* the clock may be set while a poll waits for it */
#define PAUSE_MIN_MS   1000u /* after a failed step; doubles, because the log keeps refusals */
#define PAUSE_MAX_MS   600000u
#define REST_MAX_MS    10000u
#define REST_FACTOR    20u /* the rest after a pass through a box, relative to its `reread_ms` */
#define NEVER          UINT64_MAX

/* A poll that has a task or notes. */
struct job {
    struct job *next;
    struct trustee_task task;
    bool listed; /* false: the poll has ended, and only its notes are left */
    struct trustee_counting counting;
    uint64_t due_leaves; /* size of the replay when this task was first seen */
    uint64_t sent_index; /* log index of its last command, which must be replayed first */
    uint64_t turn_ms;    /* monotonic time of its next turn; NEVER: until wake_jobs */
    uint64_t pause_ms;
    enum trustee_outcome outcome; /* of its last turn */

    /* About the last pass through the box of an open poll: */
    uint64_t pass_leaves; /* size of the replay when it began */
    size_t pass_verdicts; /* their number when it began */
    uint64_t reread_ms;   /* the time of its turns that found no new ballot */
};

struct service {
    const struct home *home;
    struct follower follower;
    struct survey survey;
    struct shares shares;
    struct job *jobs;
    uint64_t listed_leaves; /* size of the replay when the jobs were listed */
    bool is_named;          /* the log has named this trustee, as far as is known */
};

static struct follower *volatile running_follower; /* for the signal handler */

static void on_signal(int number)
{
    (void)number;
    int error = errno;
    if (running_follower != NULL) {
        follower_stop(running_follower);
    }
    errno = error;
}

static enum conclave_code query_replay(void *context, const char *method, struct slice params,
                                       struct buffer *answer)
{
    const struct replay *replay = context;
    ASSERT(replay->covered);
    return audit_query(replay->audit, method, params, answer);
}

/* --- Jobs --- */

/* Returns the job of a poll, which is added if necessary, or NULL if there is no memory. `former`
 * is that of struct trustee_task. */
static struct job *job_of(struct service *service, const char *poll, const char *former)
{
    struct job **link = &service->jobs;
    while (*link != NULL &&
           (strcmp((*link)->task.poll, poll) != 0 || strcmp((*link)->task.former, former) != 0)) {
        link = &(*link)->next;
    }
    if (*link == NULL && (*link = memory_allocate_zeroed(1, sizeof **link)) != NULL) {
        (void)snprintf((*link)->task.poll, sizeof(*link)->task.poll, "%s", poll);
        (void)snprintf((*link)->task.former, sizeof(*link)->task.former, "%s", former);
    }
    return *link;
}

static void remove_job(struct job **link)
{
    struct job *job = *link;
    *link = job->next;
    trustee_counting_close(&job->counting);
    memory_free(job);
}

/* Gives a turn to the jobs that wait for something else than a time. */
static void wake_jobs(const struct service *service)
{
    for (struct job *job = service->jobs; job != NULL; job = job->next) {
        job->turn_ms = job->turn_ms == NEVER ? monotonic_now_ms() : job->turn_ms;
    }
}

static enum conclave_code list_task(void *context, const struct trustee_task *task)
{
    struct service *service = context;
    struct job *job = job_of(service, task->poll, task->former);
    if (job == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    if (task->due != job->task.due || task->attempt != job->task.attempt) {
        trustee_counting_restart(&job->counting);
        *job = (struct job){.next = job->next,
                            .counting = job->counting,
                            .due_leaves = service->follower.replay.leaves};
    }
    job->task = *task;
    job->listed = true;
    return CONCLAVE_OK;
}

/* Says once whether the cluster knows this trustee, because it would otherwise idle in silence. */
static void check_named(struct service *service, const struct trustee_state *state)
{
    static const uint8_t no_params[] = {0x80};
    const uint8_t *key = service->home->secrets->key.secret_key + crypto_sign_SEEDBYTES;
    struct buffer answer;
    struct codec_tree list = {.zone = NULL};
    bool is_named = false;
    buffer_init(&answer, LIMIT_ANSWER_BYTES);
    if (state->query(state->context, "trustee.list", slice_of(no_params, 1), &answer) ==
            CONCLAVE_OK &&
        codec_parse(&list, buffer_slice(&answer)) == CONCLAVE_OK) {
        const msgpack_object *trustees = value_get(&list.root, "trustees");
        for (uint32_t i = 0; i < value_count(trustees); i++) {
            const msgpack_object *item = value_item(trustees, i);
            is_named = is_named || (value_true(value_get(item, "named")) &&
                                    value_is(value_get(item, "id"), service->home->id) &&
                                    slice_equal(value_bytes(value_get(item, "key")),
                                                slice_of(key, AUTH_PUBLIC_KEY_BYTES)));
        }
    }
    if (is_named != service->is_named || service->listed_leaves == 0) {
        LOG_INFO(is_named ? "in service"
                          : "not a trustee of new polls: see `conclave trustee list`",
                 FIELD_U64("index", service->follower.replay.index));
    }
    service->is_named = is_named;
    codec_tree_close(&list);
    buffer_close(&answer);
}

/* Brings the jobs up to the replay. Returns false if they cannot be listed. */
static bool list_jobs(struct service *service)
{
    const struct trustee_state state = {&service->follower.replay, query_replay};
    if (service->listed_leaves == service->follower.replay.leaves) {
        return true;
    }
    for (struct job *job = service->jobs; job != NULL; job = job->next) {
        job->listed = false;
    }
    wake_jobs(service);
    enum conclave_code code = shares_each_task(&service->shares, &state, list_task, service);
    if (code != CONCLAVE_OK && code != CONCLAVE_UNKNOWN_MEMBER) { /* it is not added yet */
        LOG_ERROR("the polls cannot be listed", FIELD_TEXT("code", conclave_code_name(code)));
        return false;
    }
    for (struct job *job = service->jobs; job != NULL; job = job->next) {
        job->turn_ms = job->listed ? job->turn_ms : 0;
    }
    check_named(service, &state);
    service->listed_leaves = service->follower.replay.leaves;
    return true;
}

/* --- Turns --- */

static void pause_job(struct job *job, const char *what, const char *why)
{
    job->pause_ms = job->pause_ms == 0                 ? PAUSE_MIN_MS
                    : 2 * job->pause_ms < PAUSE_MAX_MS ? 2 * job->pause_ms
                                                       : PAUSE_MAX_MS;
    job->turn_ms = monotonic_now_ms() + job->pause_ms;
    LOG_WARN(what, FIELD_TEXT("poll", job->task.poll), FIELD_TEXT("why", why));
}

/* Returns whether the replay continues the log in which the loaded notes were written. A node
 * could otherwise show an old log after a restart, or another one. */
static bool continues_notes(struct service *service, struct job *job)
{
    const struct home_notes *noted = &service->home->secrets->poll;
    const struct replay_head head = {noted->leaves, noted->root};
    if (follower_compare(&service->follower, &head, slice_of("", 0), TRUST_FORK) == REPLAY_SAME) {
        return true;
    }
    follower_await(&service->follower, 0, head.leaves);
    job->turn_ms = NEVER;
    return false;
}

static uint64_t index_of(struct conclave_bytes reply)
{
    struct codec_tree tree = {.zone = NULL};
    uint64_t index = codec_parse(&tree, slice_of(reply.data, reply.size)) == CONCLAVE_OK
                         ? value_u64(value_get(&tree.root, "index"), 0)
                         : 0;
    codec_tree_close(&tree);
    return index;
}

static void send_command(struct service *service, struct job *job, const struct trustee_turn *turn)
{
    const struct home *home = service->home;
    struct follower *follower = &service->follower;
    uint8_t nonce[CONCLAVE_NONCE_BYTES];
    struct conclave_bytes reply;
    conclave_set_timeout(follower->client,
                         turn->body->size < LIMIT_BALLOT_BYTES ? SEND_MS : home->timeout_ms);
    enum conclave_code code = conclave_submit(follower->client, home->id,
                                              home->secrets->key.secret_key, turn->kind,
                                              turn->body->data, turn->body->size, nonce, &reply);
    const char *why = conclave_last_failure(follower->client)->message;
    job->sent_index = reply.size > 0 ? index_of(reply) : 0;
    follower_await(follower, job->sent_index, 0);
    if (code == CONCLAVE_OK) {
        LOG_INFO("sent", FIELD_TEXT("poll", job->task.poll), FIELD_TEXT("kind", turn->kind),
                 FIELD_U64("index", job->sent_index));
        job->pause_ms = 0;
        job->turn_ms = NEVER;
    } else if ((code == CONCLAVE_WRONG_STAGE || code == CONCLAVE_POLL_CLOSED) &&
               job->pause_ms == 0) {
        job->pause_ms = PAUSE_MIN_MS / 2; /* usually the others have finished without this one */
        job->turn_ms = monotonic_now_ms() + job->pause_ms;
    } else if (code == CONCLAVE_UNKNOWN_OUTCOME ||
               conclave_code_exit_status(code) == conclave_code_exit_status(CONCLAVE_UNREACHABLE)) {
        follower_fail(follower, code, why);
        job->turn_ms = monotonic_now_ms() + PAUSE_MIN_MS;
    } else {
        /* Another node may accept it, if this one lies. */
        pause_job(job, "a command was refused", why);
        follower_fail(follower, code, why);
    }
}

/* Syncs the notes with the present head of the log, and then sends the command. */
static void commit_turn(struct service *service, struct job *job, const struct trustee_turn *turn)
{
    struct home_notes *noted = &service->home->secrets->poll;
    struct replay_head head;
    replay_head(&service->follower.replay, &head);
    noted->leaves = head.leaves;
    noted->root = head.root;
    if (home_write_notes(service->home, job->task.poll) == CONCLAVE_OK) {
        send_command(service, job, turn);
    } else {
        pause_job(job, "the notes cannot be written, so nothing is sent", strerror(errno));
    }
}

static void ask_nodes(struct service *service, struct job *job)
{
    enum conclave_code code = survey_begin(&service->survey, &service->follower);
    if (code != CONCLAVE_OK) {
        pause_job(job, "the nodes cannot be asked", conclave_code_text(code));
    }
}

static void settle_turn(struct service *service, struct job *job, const struct trustee_turn *turn)
{
    const struct logger_field poll = FIELD_TEXT("poll", job->task.poll);
    bool is_new = turn->outcome != job->outcome;
    job->outcome = turn->outcome;
    job->turn_ms = NEVER;
    if (turn->liar[0] != '\0') {
        LOG_WARN("ignoring a false step", poll, FIELD_TEXT("trustee", turn->liar));
    }
    if (turn->outcome == TRUSTEE_SENDS) {
        commit_turn(service, job, turn);
    } else if (turn->outcome == TRUSTEE_BUSY || turn->outcome == TRUSTEE_ASKS_NODES) {
        job->turn_ms = turn->outcome == TRUSTEE_BUSY ? 0 : NEVER;
        if (!turn->nodes_agree) {
            ask_nodes(service, job);
        }
    } else if (turn->outcome == TRUSTEE_TOO_EARLY) {
        uint64_t early_ms = job->task.closes_at_ms - turn->now_ms;
        job->turn_ms = monotonic_now_ms() + (early_ms < CLOCK_LOOK_MS ? early_ms : CLOCK_LOOK_MS);
        if (is_new && early_ms > CLOCK_LOOK_MS) {
            LOG_WARN("the poll has closed too early by this machine's clock; waiting", poll,
                     FIELD_U64("early_ms", early_ms));
        }
    } else if (is_new && turn->outcome == TRUSTEE_HAS_NO_SEED) {
        LOG_WARN("the seed of this poll is lost; the other trustees must do without it", poll);
    } else if (is_new && turn->outcome == TRUSTEE_REFUSES) {
        LOG_ERROR("refusing to repeat a step with other inputs", poll);
    }
}

static void take_turn(struct service *service, struct job *job)
{
    struct home_secrets *secrets = service->home->secrets;
    const struct trustee_state state = {&service->follower.replay, query_replay};
    struct buffer body;
    struct trustee_turn turn = {.state = &state,
                                .trustee = service->home->id,
                                .secret = secrets->for_seeds,
                                .random = secrets->random,
                                .task = &job->task,
                                .now_ms = clock_wall_ms(&clock_system),
                                .nodes_agree = service->survey.agreed_leaves >= job->due_leaves,
                                .threads = portable_processors(),
                                .notes = &secrets->poll.notes,
                                .counting = &job->counting,
                                .body = &body};
    randombytes_buf(secrets->random, sizeof secrets->random);
    buffer_init(&body, LIMIT_COMMAND_BYTES);
    /* A buffer that grows would leave copies of a share. */
    enum conclave_code code =
        buffer_reserve(&body, LIMIT_COMMAND_BYTES) == NULL ? body.status : trustee_take_turn(&turn);
    if (code == CONCLAVE_OK) {
        settle_turn(service, job, &turn);
    } else {
        pause_job(job, "the next step cannot be made", conclave_code_text(code));
    }
    sodium_memzero(body.data, body.size);
    buffer_close(&body);
    sodium_memzero(secrets->random, sizeof secrets->random);
}

/* Checks the next ballots of an open poll, without loading any secret. A new pass through the box
 * begins only when the log has grown, and after a rest, so that a large box costs little. */
static void check_ballots(struct service *service, struct job *job)
{
    const struct trustee_state state = {&service->follower.replay, query_replay};
    if (job->outcome != TRUSTEE_BUSY) {
        if (job->pass_leaves == service->follower.replay.leaves) {
            job->turn_ms = NEVER;
            return;
        }
        job->pass_leaves = service->follower.replay.leaves;
        job->pass_verdicts = job->counting.verdicts.count;
        job->reread_ms = 0;
    }
    struct buffer body;
    buffer_init(&body, LIMIT_COMMAND_BYTES); /* stays empty, so it needs no memory */
    struct trustee_turn turn = {.state = &state,
                                .trustee = service->home->id,
                                .task = &job->task,
                                .counting = &job->counting,
                                .body = &body};
    size_t known = job->counting.verdicts.count;
    uint64_t begun_ms = monotonic_now_ms();
    enum conclave_code code = trustee_take_turn(&turn);
    job->outcome = turn.outcome;
    if (job->counting.verdicts.count == known) {
        job->reread_ms += monotonic_now_ms() - begun_ms;
    }
    if (code != CONCLAVE_OK) {
        job->pass_leaves = 0;
        pause_job(job, "the ballots cannot be checked before the close", conclave_code_text(code));
        return;
    }
    if (turn.outcome != TRUSTEE_BUSY && job->counting.verdicts.count > job->pass_verdicts) {
        LOG_INFO("checked the ballots so far", FIELD_TEXT("poll", job->task.poll),
                 FIELD_U64("ballots", job->counting.verdicts.count));
    }
    uint64_t rest_ms = turn.outcome == TRUSTEE_BUSY ? 0 : REST_FACTOR * job->reread_ms;
    job->turn_ms = monotonic_now_ms() + (rest_ms < REST_MAX_MS ? rest_ms : REST_MAX_MS);
    job->pause_ms = 0;
}

/* Erases the notes of a poll that has ended in the covered replay. Returns whether they are gone.
 */
static bool erase_notes(const struct service *service, struct job *job)
{
    enum conclave_code code = home_erase_notes(service->home, job->task.poll);
    if (code == CONCLAVE_OK) {
        LOG_INFO("the poll has ended; its notes are erased", FIELD_TEXT("poll", job->task.poll));
    } else if (code != CONCLAVE_NOT_FOUND) {
        pause_job(job, "the notes cannot be erased", strerror(errno));
    }
    return code != CONCLAVE_IO;
}

static bool is_poll_listed(const struct service *service, const char *poll)
{
    for (const struct job *job = service->jobs; job != nullptr; job = job->next) {
        if (job->listed && strcmp(job->task.poll, poll) == 0) {
            return true;
        }
    }
    return false;
}

/* Does the next piece of a job. Returns false if the job has ended. */
static bool run_job(struct service *service, struct job *job)
{
    const struct home *home = service->home;
    bool remains = true;
    if (job->listed && (job->task.due == TRUSTEE_DUE_NOTHING ||
                        job->sent_index > service->follower.replay.index)) {
        job->turn_ms = NEVER;
        return remains;
    }
    if (!job->listed && is_poll_listed(service, job->task.poll)) {
        return false; /* a poll's jobs share its notes, so the last one erases them */
    }
    enum conclave_code code = home_read_notes(home, job->task.poll);
    /* Damaged notes count as lost: no step that needs their seed can be taken. */
    if (code == CONCLAVE_IO) {
        pause_job(job, "the notes cannot be read", strerror(errno));
    } else if (continues_notes(service, job)) {
        if (job->listed) {
            take_turn(service, job);
        } else {
            remains = !erase_notes(service, job);
        }
    }
    sodium_memzero(&home->secrets->poll, sizeof home->secrets->poll);
    curve_wipe_stack();
    return remains;
}

static bool may_act(const struct service *service)
{
    const struct follower *follower = &service->follower;
    /* The log of a lone signer must first be compared with those of the other endpoints. */
    return !trust_is_in_doubt(&follower->trust) &&
           (follower->trust.signers.count > 1 || service->survey.agreed_leaves > 0) &&
           follower->client != NULL && follower->fork.size == 0 && !follower->stopped;
}

/* Gives each job that is due one turn. Returns the time of the next one. Open polls come last,
 * because nobody waits for them yet: the one that has waited longest gets a turn if nothing else is
 * due. */
static uint64_t run_jobs(struct service *service)
{
    uint64_t agreed_leaves = service->survey.agreed_leaves;
    uint64_t next_ms = NEVER;
    struct job *open = NULL;
    survey_settle(&service->survey, &service->follower);
    if (service->survey.agreed_leaves != agreed_leaves) {
        wake_jobs(service);
    }
    for (struct job **link = &service->jobs; *link != NULL && may_act(service);) {
        struct job *job = *link;
        if (job->listed && job->task.due == TRUSTEE_DUE_CHECK) {
            open = open == NULL || job->turn_ms < open->turn_ms ? job : open;
            link = &job->next;
        } else if (job->turn_ms <= monotonic_now_ms() && !run_job(service, job)) {
            remove_job(link);
        } else {
            next_ms = job->turn_ms < next_ms ? job->turn_ms : next_ms;
            link = &job->next;
        }
    }
    if (open != NULL && may_act(service)) {
        uint64_t open_ms = open->turn_ms;
        if (open_ms <= monotonic_now_ms() && next_ms > monotonic_now_ms()) {
            check_ballots(service, open);
        }
        /* If this poll was due, the caller returns here at once, because others may be due too. */
        next_ms = open_ms < next_ms ? open_ms : next_ms;
    }
    if (may_act(service)) {
        const struct trustee_state state = {&service->follower.replay, query_replay};
        shares_tend(&service->shares, &service->follower, &state);
    }
    uint64_t survey_ms = service->survey.count > 0 ? monotonic_now_ms() + SURVEY_LOOK_MS : NEVER;
    return survey_ms < next_ms ? survey_ms : next_ms;
}

/* --- Running --- */

static bool add_noted_job(const char *poll, void *context)
{
    return job_of(context, poll, "") != NULL;
}

static int report_fork(struct cli *cli, const char *path)
{
    return cli_error(cli, CONCLAVE_FORK,
                     "publish the file, and remove it only when the cause is known: see \"Forks\" "
                     "in docs/reference/RECORD.md",
                     "the nodes have signed two different logs, so this trustee opens nothing; the "
                     "evidence is in %s",
                     path);
}

/* Forgets everything that came from a false log. */
static void start_again(struct service *service)
{
    survey_close(&service->survey);
    service->survey.agreed_leaves = service->survey.routine_ms = service->listed_leaves = 0;
    for (struct job *job = service->jobs; job != NULL; job = job->next) {
        job->task.due = TRUSTEE_DUE_NOTHING; /* so that list_task resets the job */
    }
    follower_forget(&service->follower);
}

static void serve(struct service *service)
{
    const struct home *home = service->home;
    struct follower *follower = &service->follower;
    bool enrolled = false;
    while (!follower->stopped && follower->fork.size == 0) {
        enrolled = enrolled ||
                   enrolment_submit(home, follower->trust.endpoints[follower->endpoint]);
        uint64_t next_ms = follower_look(follower) && list_jobs(service) ? run_jobs(service)
                                                                         : NEVER;
        if (follower->replay.audit == NULL) {
            service->listed_leaves = 0; /* wakes the jobs when the replay has been rebuilt */
        }
        if (follower->is_misled || survey_is_overdue(&service->survey, follower)) {
            start_again(service);
        } else if (!follower->stopped && follower->fork.size == 0) {
            follower_wait(follower, next_ms);
        }
    }
}

int trustee_serve(struct cli *cli, const struct home *home)
{
    ASSERT(cli != NULL && home != NULL);
    const char *fork_path = scope_format(&cli->scope, "%s/fork", home->directory);
    struct service *service = scope_allocate(&cli->scope, 1, sizeof *service);
    if (cli->scope.failed) {
        return cli_no_memory(cli);
    }
    if (access(fork_path, F_OK) == 0) {
        return report_fork(cli, fork_path);
    }
    const struct sigaction stop = {.sa_handler = on_signal};
    logger_configure(cli->output.quiet ? LOGGER_WARN : LOGGER_INFO,
                     cli->output.json ? LOGGER_JSON : LOGGER_LOGFMT, 0);
    service->home = home;
    follower_open(&service->follower, home);
    shares_open(&service->shares, home);
    running_follower = &service->follower;
    (void)sigaction(SIGTERM, &stop, NULL);
    (void)sigaction(SIGINT, &stop, NULL);
    (void)setpriority(PRIO_PROCESS, 0, NICE); /* fails if the priority is already lower */
    LOG_INFO("started", FIELD_TEXT("trustee", home->id),
             FIELD_TEXT("cluster",
                        scope_hex(&cli->scope, slice_of(home->cluster, sizeof home->cluster))));
    enum conclave_code code = home_each_poll(home, add_noted_job, service);
    int status = code == CONCLAVE_OK
                     ? 0
                     : cli_error(cli, code, "", "%s/polls cannot be read", home->directory);
    if (status == 0) {
        serve(service);
    }
    if (service->follower.fork.size > 0) {
        if (kept_file_write(fork_path, buffer_slice(&service->follower.fork)) != CONCLAVE_OK) {
            LOG_ERROR("the evidence cannot be written", FIELD_TEXT("why", strerror(errno)));
        }
        status = report_fork(cli, fork_path);
    }
    running_follower = NULL;
    shares_close(&service->shares);
    survey_close(&service->survey);
    follower_close(&service->follower);
    while (service->jobs != NULL) {
        remove_job(&service->jobs);
    }
    return status;
}
