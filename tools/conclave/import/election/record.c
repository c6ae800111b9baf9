/* Imports an election into the cluster.
 *
 * The happy path is: look for the poll -> put the policy -> admit a historic member for each
 * different ballot -> open the poll for them -> cast the ballots -> close the poll. The members
 * only vote here, so their keys are derived from the key of the chair who imports, and no file
 * keeps them. The failure modes are: the poll is from other files or was read by other rules; the
 * connection ends, and the next run continues with what is missing.
 */
#include <inttypes.h>
#include <stdio.h>

#include "common/base/state_version.h"
#include "common/codec/writer.h"
#include "frame/session.h"
#include "frame/submit_many.h"
#include "common/json/convert.h"
#include "import/election/record.h"
#include "import/minutes/minutes_id.h"
#include "voting/count.h"

#define PREFIX "election-"
/* The largest original ballot that fits in a command, beside its answer and signature. */
#define SOURCE_BYTES (LIMIT_BALLOT_BYTES - 4096u)

/* Finds the id of the poll: --id, or the name of the first file. Returns 0, or the exit status. */
static int name_poll(struct recording *recording)
{
    struct cli *cli = recording->cli;
    const char *path = args_word(&cli->args, 0);
    const char *slash = strrchr(path, '/');
    const char *name = slash == NULL ? path : slash + 1;
    const char *dot = strrchr(name, '.');
    snprintf(recording->file, sizeof recording->file, "%s", name);
    char made[LIMIT_ID_BYTES + 1];
    char stem[LIMIT_TITLE_BYTES + 1];
    snprintf(stem, sizeof stem, "%.*s", dot == NULL ? (int)strlen(name) : (int)(dot - name), name);
    const char *id = args_text(&cli->args, "id");
    if (id == NULL && !minutes_id(stem, made, sizeof made)) {
        return cli_usage(cli, "%s: no id can be made from this name: give one with --id", name);
    }
    int size = id != NULL ? snprintf(recording->id, sizeof recording->id, "%s", id)
                          : snprintf(recording->id, sizeof recording->id, PREFIX "%s", made);
    if (size < 0 || (size_t)size >= sizeof recording->id) {
        return cli_usage(cli, "the id %s is too long: give one of at most %zu bytes with --id",
                         id != NULL ? id : made, sizeof recording->id - 1);
    }
    return 0;
}

/* --- Before anything is written --- */

/* Checks that the candidates and the original ballots fit. Returns 0, or the exit status. */
static int check_sizes(const struct recording *recording)
{
    const struct bag *papers = &recording->recount->papers;
    if (recording->recount->contest.options > LIMIT_OPTIONS) {
        return cli_error(recording->cli, CONCLAVE_LIMIT_REACHED,
                         "--check counts them on this machine; --without NAME leaves one out",
                         "%u candidates, but a question in a cluster has at most %u options",
                         recording->recount->contest.options, LIMIT_OPTIONS);
    }
    if (recording->recount->rules.rule.method == TALLY_STV && bag_count(papers) > LIMIT_READ_ROLL) {
        return cli_error(recording->cli, CONCLAVE_LIMIT_REACHED,
                         "--check counts them on this machine",
                         "%zu different ballots, but an stv poll has at most %u members",
                         bag_count(papers), LIMIT_READ_ROLL);
    }
    for (size_t i = 0; i < bag_count(papers); i++) {
        const struct bag_item *paper = bag_at(papers, i);
        if (paper->source.size > SOURCE_BYTES) {
            return cli_error(recording->cli, CONCLAVE_TOO_LARGE,
                             "leave out the other contests of the ballots",
                             "a ballot has %zu bytes, of which the cluster keeps at most %u",
                             paper->source.size, SOURCE_BYTES);
        }
    }
    return 0;
}

/* Queries an object that may be missing. Returns NULL with `*status` 0 if it is. */
static json_t *find(struct recording *recording, const char *method, const char *key, int *status)
{
    struct body params;
    enum conclave_code code;
    body_init(&params);
    body_text(&params, key, recording->id);
    json_t *found = session_try(recording->cli, method, &params, &code);
    bool missing = found == NULL &&
                   conclave_code_exit_status(code) == conclave_code_exit_status(CONCLAVE_NOT_FOUND);
    *status = found != NULL || missing ? 0 : cli_failure(recording->cli, NULL);
    return found;
}

/* Returns whether the poll has the same question: method, seats and candidates. */
static bool is_same_question(const struct recording *recording, const json_t *poll)
{
    static const char *const keys[] = {"title", "method", "options", "seats", "none"};
    const json_t *asked = json_array_get(json_object_get(poll, "questions"), 0);
    const json_t *rule = json_object_get(asked, "rule");
    const json_t *ours = recording->import->question;
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        if (!json_equal(json_object_get(asked, keys[i]), json_object_get(ours, keys[i]))) {
            return false;
        }
    }
    return strcmp(convert_text(rule, "unranked"),
                  convert_text(json_object_get(ours, "rule"), "unranked")) == 0;
}

static int check_poll(const struct recording *recording, const json_t *poll)
{
    uint8_t stored[AUTH_SHA256_BYTES];
    const json_t *imported = json_object_get(poll, "imported");
    if (strcmp(convert_text(poll, "state"), "cancelled") != 0 &&
        convert_hex_parse(convert_text(imported, "sha256"), stored, sizeof stored) &&
        memcmp(stored, recording->import->sha256, sizeof stored) == 0 &&
        strcmp(convert_text(imported, "source"), recording->import->source) == 0 &&
        is_same_question(recording, poll)) {
        return 0;
    }
    return cli_error(recording->cli, CONCLAVE_DUPLICATE_ID, "import this one with another --id",
                     "the poll %s is there already, from other files, with other options or "
                     "cancelled",
                     recording->id);
}

static int check_version(struct recording *recording)
{
    struct body params;
    int status;
    body_init(&params);
    json_t *cluster = session_query(recording->cli, "cluster.get", &params, &status);
    if (cluster != NULL && convert_u64(cluster, "rules") < STATE_VERSION_4) {
        status =
            cli_error(recording->cli, CONCLAVE_UNKNOWN_KIND,
                      "see `conclave cluster upgrade --help`; --check counts without a cluster",
                      "this cluster has state machine version %s; elections need version %u",
                      convert_text(cluster, "rules"), STATE_VERSION_4);
    }
    json_decref(cluster);
    return status;
}

/* --- Policy and members --- */

static int submit(struct recording *recording, const char *kind, struct body *body, json_t **reply)
{
    json_t *answer;
    int status = session_submit(recording->cli, kind, body, &answer);
    if (reply != NULL) {
        *reply = json_incref(json_object_get(answer, "result"));
    }
    json_decref(answer);
    return status;
}

static int put_policy(struct recording *recording)
{
    int status;
    json_t *found = find(recording, "policy.get", "id", &status);
    json_decref(found);
    if (status != 0 || found != NULL) {
        return status;
    }
    struct body body;
    json_t *policy = recount_policy(recording->recount);
    body_init(&body);
    body_text(&body, "id", recording->id);
    body_json(&body, "policy", policy);
    json_decref(policy);
    return submit(recording, "policy.put", &body, NULL);
}

static const char *name_of_poll(const void *context, size_t i)
{
    (void)i;
    return ((const struct recording *)context)->id;
}

/* Accepts what an interrupted run has submitted. open_poll checks the members' weights. */
static int accept_repeated(void *context, size_t i)
{
    (void)context;
    (void)i;
    return 0;
}

static int submit_all(struct recording *recording, const char *kind)
{
    bool casts = strcmp(kind, "ballot.cast") == 0;
    const struct submit_many commands = {.kind = kind,
                                         .count = bag_count(&recording->recount->papers),
                                         .context = recording,
                                         .write = casts ? record_write_ballot : record_write_member,
                                         .sign = casts ? record_sign_ballot : NULL,
                                         .repeated = casts ? CONCLAVE_BALLOT_FINAL : CONCLAVE_OK,
                                         .name = name_of_poll,
                                         .taken = accept_repeated};
    size_t accepted;
    return submit_many(recording->cli, &commands, &accepted);
}

/* --- The poll --- */

static json_t *question_of(const struct recording *recording)
{
    const struct recount *recount = recording->recount;
    json_t *options = json_array();
    for (uint32_t i = 0; i < recount->contest.options; i++) {
        (void)json_array_append_new(options, json_pack("{s:s, s:s}", "id", recount->options[i].id,
                                                       "title", recount->options[i].title));
    }
    json_t *question = json_pack("{s:s, s:s, s:s, s:s, s:i, s:o}", "id", RECORD_QUESTION, "title",
                                 recount->title, "policy", recording->id, "order", "fixed",
                                 "winners", (int)recount->contest.seats, "options", options);
    if (recount->contest.rule->has_none) {
        (void)json_object_set_new(question, "none",
                                  json_string(recount->options[recount->contest.options].title));
    }
    return question;
}

static int cancel(struct recording *recording)
{
    struct body body;
    body_init(&body);
    body_text(&body, "id", recording->id);
    body_text(&body, "reason", "its members are not those of the imported ballots");
    int status = submit(recording, "poll.cancel", &body, NULL);
    return status != 0 ? status
                       : cli_error(recording->cli, CONCLAVE_DUPLICATE_ID,
                                   "import the election with another --id",
                                   "%s was cancelled: other members have the class %s",
                                   recording->id, recording->id);
}

static int open_poll(struct recording *recording)
{
    const struct recount *recount = recording->recount;
    const struct election_import *import = recording->import;
    json_t *result;
    struct body body;
    json_t *questions = json_pack("[o]", question_of(recording));
    body_init(&body);
    body_text(&body, "id", recording->id);
    body_text(&body, "title", recount->title);
    body_json(&body, "questions", questions);
    json_decref(questions);
    body_u64(&body, "open_for_ms", LIMIT_POLL_DURATION_MS); /* the import closes the poll itself */
    body_key(&body, "classes");
    codec_write_array(&body.pairs, 1);
    codec_write_text(&body.pairs, recording->id);
    body_key(&body, "imported");
    codec_write_map(&body.pairs, 2);
    codec_write_text(&body.pairs, "source");
    codec_write_text(&body.pairs, import->source);
    codec_write_text(&body.pairs, "sha256");
    codec_write_bytes(&body.pairs, slice_of(import->sha256, sizeof import->sha256));
    int status = submit(recording, "poll.open", &body, &result);
    bool same = convert_u64(result, "roll") == bag_count(&recount->papers) &&
                convert_u64(result, "weight") == recount->weight;
    json_decref(result);
    return status == 0 && !same ? cancel(recording) : status;
}

static int close_poll(struct recording *recording)
{
    struct body body;
    body_init(&body);
    body_text(&body, "id", recording->id);
    return submit(recording, "poll.close", &body, NULL);
}

/* Shows the cluster's count. Returns 1 if it differs from the count on this machine. */
static int show(struct recording *recording, bool recorded)
{
    struct body params;
    int status;
    struct cli *cli = recording->cli;
    body_init(&params);
    body_text(&params, "poll", recording->id);
    json_t *answer = session_query(cli, "tally", &params, &status);
    if (answer == NULL) {
        return status;
    }
    const json_t *question = json_array_get(json_object_get(answer, "questions"), 0);
    if (!json_equal(json_object_get(question, "result"),
                    json_object_get(recording->import->question, "result"))) {
        json_decref(answer);
        return cli_error(cli, CONCLAVE_INTERNAL, "compare `conclave tally` with --check",
                         "%s: the cluster's count differs from the count on this machine",
                         recording->id);
    }
    if (cli->output.json) {
        (void)json_object_set_new(answer, "recorded", json_boolean(recorded));
        (void)json_object_set(answer, "understood", recording->import->understood);
        output_json(&cli->output, "tally", answer);
        return 0;
    }
    output_print(&cli->output, OUTPUT_PLAIN, "%s %s, with %" PRIu64 " ballots of %zu members\n\n",
                 recorded ? "imported as poll" : "nothing to do: this is already poll",
                 recording->id, recording->recount->weight, bag_count(&recording->recount->papers));
    count_print(&cli->output, answer_borrow(&cli->scope, question), true);
    json_decref(answer);
    return 0;
}

/* Submits the commands that no earlier run has submitted. */
static int record(struct recording *recording, const json_t *poll)
{
    int status = 0;
    if (poll == NULL) {
        status = put_policy(recording);
        if (status == 0) {
            status = submit_all(recording, "member.admit");
        }
        if (status == 0) {
            status = open_poll(recording);
        }
    }
    if (status == 0) {
        status = submit_all(recording, "ballot.cast");
    }
    return status == 0 ? close_poll(recording) : status;
}

int election_record(struct election_import *import)
{
    ASSERT(import != NULL && import->question != NULL);
    struct recording recording = {
        .import = import, .cli = import->cli, .recount = &import->recount};
    int status = name_poll(&recording);
    if (status == 0) {
        status = check_sizes(&recording);
    }
    if (status == 0) {
        status = session_load_key(import->cli);
    }
    if (status == 0) {
        status = session_connect(import->cli);
    }
    if (status == 0) {
        status = check_version(&recording);
    }
    if (status != 0) {
        return status;
    }
    json_t *poll = find(&recording, "poll.get", "id", &status);
    if (status == 0 && poll != NULL) {
        status = check_poll(&recording, poll);
    }
    bool closed = strcmp(convert_text(poll, "state"), "closed") == 0;
    if (status == 0 && !closed) {
        status = record(&recording, poll);
    }
    json_decref(poll);
    return status == 0 ? show(&recording, !closed) : status;
}
