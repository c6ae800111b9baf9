/* See hidden.h. */
#include "hidden.h"

#include <inttypes.h>
#include <stdio.h>
#include <unistd.h>

#include "common/codec/writer.h"
#include "common/hidden/sealed_ballot.h"
#include "common/hidden/secret_ballot.h"
#include "common/json/convert.h"
#include "load.h"

#define STAGE_MS_MAX (900u * 1000u) /* a stage that takes longer has failed */
#define ASK_EVERY_US 10000u

struct measurement {
    struct cluster *cluster;
    const char *endpoints[OPTIONS_ENDPOINTS];
    unsigned endpoint_count;
    const char *hiding; /* "sealed", "secret", or NULL for an ordinary poll to compare with */
    char poll[CLUSTER_POLL_BYTES];
    uint8_t packed_terms[TERMS_BYTES_MAX];
    struct terms terms;
    struct secret_election election;
    struct request_set ballots;
    json_t *figures;

    bool (*stage)(struct measurement *measurement); /* runs beside the ordinary ballots */
    bool stage_succeeded;
    uint64_t stage_us;
};

static bool fail(const char *what, const char *detail)
{
    (void)fprintf(stderr, "conclave-bench: %s%s\n", what, detail);
    return false;
}

static void begin_body(struct buffer *body, uint32_t fields, const char *key, const char *poll)
{
    buffer_init(body, LIMIT_COMMAND_BYTES);
    codec_write_map(body, fields);
    codec_write_text(body, key);
    codec_write_text(body, poll);
}

/* Returns the answer to a query about the poll as a new reference, or NULL. */
static json_t *ask(struct measurement *measurement, const char *method, const char *key)
{
    struct buffer params;
    struct conclave_bytes answer;
    begin_body(&params, 1, key, measurement->poll);
    ASSERT(params.status == CONCLAVE_OK);
    enum conclave_code code =
        conclave_query(measurement->cluster->client, method, params.data, params.size, &answer);
    buffer_close(&params);
    if (code != CONCLAVE_OK) {
        (void)cluster_failed(measurement->cluster, method);
        return NULL;
    }
    return convert_packed_to_json(slice_of(answer.data, answer.size));
}

static bool await_phase(struct measurement *measurement, const char *phase)
{
    if (measurement->hiding == NULL) {
        return true;
    }
    uint64_t until_us = load_now_us() + STAGE_MS_MAX * UINT64_C(1000);
    while (load_now_us() < until_us) {
        json_t *poll = ask(measurement, "poll.get", "id");
        if (poll == NULL) {
            return false;
        }
        bool reached = strcmp(convert_text(json_object_get(poll, "hidden"), "phase"), phase) == 0;
        json_decref(poll);
        if (reached) {
            return true;
        }
        (void)usleep(ASK_EVERY_US);
    }
    return fail("the poll did not reach this phase in time: ", phase);
}

/* Opens the polls, and cancels all but the last. */
static bool open_polls(struct measurement *measurement)
{
    struct cluster *cluster = measurement->cluster;
    json_t *times = json_array();
    json_object_set_new(measurement->figures, "open_us", times);
    for (unsigned i = 0; i < cluster->options->repeat; i++) {
        if (i > 0) {
            struct buffer body;
            begin_body(&body, 2, "id", measurement->poll);
            codec_write_text(&body, "reason");
            codec_write_text(&body, "measured");
            if (!cluster_submit(cluster, "poll.cancel", &body)) {
                return false;
            }
        }
        uint64_t start_us = load_now_us();
        if (!cluster_open_poll(cluster, measurement->hiding, measurement->poll) ||
            !await_phase(measurement, "open")) {
            return false;
        }
        json_array_append_new(times, json_integer((json_int_t)(load_now_us() - start_us)));
    }
    return true;
}

static bool read_terms(struct measurement *measurement)
{
    json_t *key = ask(measurement, "poll.key", "id");
    const char *hex = convert_text(key, "terms");
    struct slice packed = slice_of(measurement->packed_terms, strlen(hex) / 2);
    bool valid = packed.size <= TERMS_BYTES_MAX &&
                 convert_hex_parse(hex, measurement->packed_terms, packed.size) &&
                 terms_read(&measurement->terms, packed) == CONCLAVE_OK;
    json_decref(key);
    if (valid && measurement->terms.secret) {
        secret_election_init(&measurement->election, &measurement->terms);
    }
    return valid || fail("the terms of the poll cannot be read", "");
}

static void encrypt(const struct measurement *measurement, struct slice member,
                    struct slice answers, struct buffer *ballot)
{
    const struct terms *terms = &measurement->terms;
    if (!terms->secret) {
        const struct sealed_ballot_owner owner = {terms->poll, member, terms->round};
        enum conclave_code code =
            sealed_ballot_make(ballot, terms->key, &owner, answers, slice_of(NULL, 0));
        ASSERT(code == CONCLAVE_OK);
        return;
    }
    struct codec_tree tree;
    struct codec_error error;
    struct secret_choices choices;
    uint8_t *words = buffer_reserve(ballot, measurement->election.ballot_bytes);
    bool ready = words != NULL && codec_parse(&tree, answers) == CONCLAVE_OK &&
                 secret_choices_read(&choices, terms, &tree.root, &error) == CONCLAVE_OK;
    ASSERT(ready);
    codec_tree_close(&tree);
    secret_ballot_make(words, &measurement->election, member, &choices);
    ballot->size = measurement->election.ballot_bytes;
}

/* Approves as many options as there are seats, which follow each other in a ring. */
static void write_approvals(struct buffer *answers, const struct options *options, uint32_t number)
{
    codec_write_array(answers, 1);
    codec_write_map(answers, 2);
    codec_write_text(answers, "q");
    codec_write_text(answers, "q1");
    codec_write_text(answers, "a");
    codec_write_array(answers, options->seats);
    for (unsigned i = 0; i < options->seats; i++) {
        char id[16];
        unsigned first = number % 2 == 0 ? 0 : number / 2; /* so that there is no tie */
        (void)snprintf(id, sizeof id, "o%u", (first + i) % options->options + 1);
        codec_write_text(answers, id);
    }
}

static void write_ballot(void *context, const char *member, uint32_t number, struct buffer *body)
{
    const struct measurement *measurement = context;
    struct buffer answers, ballot;
    buffer_init(&answers, LIMIT_BALLOT_BYTES);
    buffer_init(&ballot, LIMIT_BALLOT_BYTES);
    if (measurement->terms.secret && measurement->terms.questions[0].method == TERMS_APPROVAL) {
        write_approvals(&answers, measurement->cluster->options, number);
    } else {
        requests_write_answers(&answers, measurement->cluster->options->options, number);
    }
    codec_write_map(body, measurement->hiding != NULL ? 4 : 2);
    codec_write_text(body, "poll");
    codec_write_text(body, measurement->poll);
    if (measurement->hiding != NULL) {
        encrypt(measurement, slice_of_text(member), buffer_slice(&answers), &ballot);
        codec_write_text(body, "number");
        codec_write_u64(body, 1);
        codec_write_text(body, "key");
        codec_write_bytes(body, slice_of(&measurement->terms.key, sizeof(struct point)));
        codec_write_text(body, "hidden");
        codec_write_bytes(body, buffer_slice(&ballot));
    } else {
        codec_write_text(body, "answers");
        buffer_append(body, answers.data, answers.size);
    }
    buffer_close(&answers);
    buffer_close(&ballot);
}

/* --- The stages --- */

static struct load_config load_of(const struct measurement *measurement,
                                  const struct request_set *requests, unsigned connections)
{
    return (struct load_config){.endpoints = measurement->endpoints,
                                .endpoint_count = measurement->endpoint_count,
                                .connections = connections,
                                .pipeline = 1,
                                .threads = 1,
                                .ca_path = measurement->cluster->options->ca_path,
                                .requests = requests};
}

static bool rest(struct measurement *measurement)
{
    unsigned seconds = measurement->cluster->options->measure_ms / 1000;
    return sleep(seconds) == 0 || fail("interrupted", "");
}

static bool cast(struct measurement *measurement)
{
    static struct load_result result;
    const struct options *options = measurement->cluster->options;
    struct load_config config =
        load_of(measurement, &measurement->ballots, options->connections[0]);
    if (options->cast_seconds > 0) {
        config.rate = measurement->ballots.count;
        config.rate_seconds = options->cast_seconds;
    }
    load_run(&config, &result, NULL, NULL, NULL);
    return result.accepted == measurement->ballots.count ||
           fail("not all ballots were accepted: ",
                result.failure[0] != '\0' ? result.failure : result.refusal);
}

static bool decide(struct measurement *measurement)
{
    struct buffer body;
    begin_body(&body, 1, "id", measurement->poll);
    return cluster_submit(measurement->cluster, "poll.close", &body) &&
           await_phase(measurement, "ended");
}

static void run_stage(void *context)
{
    struct measurement *measurement = context;
    uint64_t start_us = load_now_us();
    measurement->stage_succeeded = measurement->stage(measurement);
    measurement->stage_us = load_now_us() - start_us;
}

/* Runs a stage while voters cast ballots in the ordinary poll, and adds its figures. */
static bool measure_stage(struct measurement *measurement, const char *name,
                          bool (*stage)(struct measurement *measurement))
{
    const struct cluster *cluster = measurement->cluster;
    const struct options *options = cluster->options;
    const struct ballot_plan plan = {.cluster = cluster->id,
                                     .polls = cluster->polls,
                                     .poll_count = 1,
                                     .questions = 1,
                                     .options = options->options,
                                     .voters = &cluster->voters};
    struct request_set requests;
    requests_make_ballots(&requests, &plan, options->rate * (STAGE_MS_MAX / 1000), 2);
    struct load_config config = load_of(measurement, &requests, 16);
    config.rate = options->rate;
    config.warm_ms = options->warm_ms;
    config.ends_early = true;
    static struct load_result result;
    measurement->stage = stage;
    measurement->stage_succeeded = false;
    load_run(&config, &result, run_stage, NULL, measurement);
    requests_close(&requests);
    if (result.failure[0] != '\0' || result.stalled || result.refused > 0) {
        return fail("the ordinary ballots failed or stalled: ",
                    result.failure[0] != '\0' ? result.failure : result.refusal);
    }
    json_object_set_new(measurement->figures, name,
                        json_pack("{s:I, s:I, s:I, s:I}", "us", (json_int_t)measurement->stage_us,
                                  "others", (json_int_t)result.accepted, "median_us",
                                  (json_int_t)latency_quantile_us(&result.latency, 1, 2), "p99_us",
                                  (json_int_t)latency_quantile_us(&result.latency, 99, 100)));
    return measurement->stage_succeeded;
}

/* Runs a stage without other ballots, and adds its time. */
static bool measure_alone(struct measurement *measurement, const char *name,
                          bool (*stage)(struct measurement *measurement))
{
    measurement->stage = stage;
    run_stage(measurement);
    json_object_set_new(measurement->figures, name,
                        json_pack("{s:I}", "us", (json_int_t)measurement->stage_us));
    return measurement->stage_succeeded;
}

/* Every second voter of a yes or no says yes (requests_write_answers). */
static bool check_result(struct measurement *measurement)
{
    json_t *tally = ask(measurement, "tally", "poll");
    const json_t *question = json_array_get(json_object_get(tally, "questions"), 0);
    uint32_t count = measurement->ballots.count;
    bool right = convert_u64(question, "answers") == count &&
                 (measurement->cluster->options->options > 0 ||
                  convert_item_u64(json_object_get(question, "yes"), 0) == (count + 1) / 2);
    json_decref(tally);
    return right || fail("the result is not that of the ballots, in poll ", measurement->poll);
}

static bool measure(struct measurement *measurement)
{
    struct cluster *cluster = measurement->cluster;
    measurement->endpoint_count = cluster_targets(cluster, measurement->endpoints);
    if (measurement->endpoint_count == 0 || !cluster_open_poll(cluster, NULL, cluster->polls[0]) ||
        !open_polls(measurement) || (measurement->hiding != NULL && !read_terms(measurement))) {
        return false;
    }
    json_object_set_new(measurement->figures, "poll", json_string(measurement->poll));
    const struct roll_plan plan = {cluster->id,         &cluster->voters, cluster->chair,
                                   &cluster->chair_key, write_ballot,     measurement};
    requests_make_for_roll(&measurement->ballots, &plan);
    if (cluster->options->rate == 0) {
        return measure_alone(measurement, "cast", cast) &&
               measure_alone(measurement, "decide", decide) && check_result(measurement);
    }
    return measure_stage(measurement, "before", rest) && measure_stage(measurement, "cast", cast) &&
           measure_stage(measurement, "decide", decide) && check_result(measurement);
}

bool hidden_measure(struct cluster *cluster)
{
    if (cluster->options->rate > 1000 || cluster->options->questions != 1) {
        return fail("--hidden needs a --rate of at most 1000, and one question", "");
    }
    static struct measurement measurement;
    const char *hidden = cluster->options->hidden;
    measurement.cluster = cluster;
    measurement.hiding = strcmp(hidden, "no") != 0 ? hidden : NULL;
    measurement.figures = json_object();
    bool measured = measure(&measurement) &&
                    json_dumpf(measurement.figures, stdout, JSON_COMPACT) == 0 && puts("") >= 0;
    json_decref(measurement.figures);
    requests_close(&measurement.ballots);
    return measured;
}
