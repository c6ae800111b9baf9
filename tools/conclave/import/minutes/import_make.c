/* Creates the members, policies, proposals and the poll of imported minutes. Each is created only
 * if it does not exist yet. */
#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "common/auth/auth.h"
#include "common/base/state_version.h"
#include "common/codec/utf8.h"
#include "common/codec/writer.h"
#include "common/json/convert.h"
#include "people/key.h"
#include "import/minutes/import.h"

json_t *import_find(struct import *import, const char *method, struct body *params, int *status)
{
    struct buffer packed;
    buffer_init(&packed, LIMIT_FRAME_BYTES);
    enum conclave_code code = body_finish(params, &packed);
    struct conclave_bytes result = {0};
    json_t *found = NULL;
    *status = 0;
    if (code != CONCLAVE_OK) {
        *status = cli_error(import->cli, code, NULL, "%s", conclave_code_text(code));
        goto done;
    }
    code = conclave_query(import->cli->client, method, packed.data, packed.size, &result);
    if (code == CONCLAVE_OK) {
        found = convert_packed_to_json(slice_of(result.data, result.size));
        if (found == NULL) {
            *status = cli_error(import->cli, CONCLAVE_INTERNAL, "",
                                "the node's answer to %s is not understood", method);
        }
    } else if (conclave_code_exit_status(code) != conclave_code_exit_status(CONCLAVE_NOT_FOUND)) {
        *status = cli_failure(import->cli, NULL);
    }
done:
    buffer_close(&packed);
    body_close(params);
    return found;
}

json_t *import_find_by_id(struct import *import, const char *method, const char *id, int *status)
{
    struct body params;
    body_init(&params);
    body_text(&params, "id", id);
    return import_find(import, method, &params, status);
}

int import_submit(struct import *import, const char *kind, struct body *body, uint64_t *counter,
                  json_t **result)
{
    json_t *reply;
    int status = session_submit(import->cli, kind, body, &reply);
    if (status == 0) {
        (*counter)++;
        if (result != NULL) {
            *result = json_incref(json_object_get(reply, "result"));
        }
        json_decref(reply);
    }
    return status;
}

/* --- Members --- */

int import_load_key(struct import *import, const char *model, bool make, struct auth_key *key)
{
    char path[CLI_PATH_BYTES + LIMIT_ID_BYTES + 8];
    char id[LIMIT_ID_BYTES + 1];
    snprintf(path, sizeof path, "%s/%s.key", import->keys_directory, model);
    enum conclave_code code = auth_key_load(path, id, key);
    if (code == CONCLAVE_NOT_FOUND && make) {
        if (!key_make_parents(path)) {
            return cli_error(import->cli, CONCLAVE_IO, NULL, "%s: %s", path, strerror(errno));
        }
        return key_create(import->cli, path, model, key, NULL);
    }
    if (code != CONCLAVE_OK) {
        return cli_error(import->cli, code,
                         "the key was made when the member was imported; name its directory with "
                         "--keys",
                         "the key of %s cannot be taken from %s", model, path);
    }
    return 0;
}

/* Writes the member's classes and those of this import. A member can have few classes. If there are
 * too many, drops those of earlier imports, because the rolls of their polls are frozen. */
static void write_classes(struct import *import, struct body *body,
                          const struct minutes_ballot *ballot, const json_t *present)
{
    struct buffer labels;
    buffer_init(&labels, LIMIT_FRAME_BYTES);
    uint32_t count = 1;
    codec_write_text(&labels, import->voters_class);
    if (ballot->general) {
        codec_write_text(&labels, import->general_class);
        count++;
    }
    bool full = json_array_size(present) + count > LIMIT_CLASSES;
    size_t i;
    const json_t *label;
    json_array_foreach(present, i, label)
    {
        const char *text = json_string_value(label);
        bool imported = text != NULL && strncmp(text, "minutes:", 8) == 0;
        bool ours = text != NULL && (strcmp(text, import->voters_class) == 0 ||
                                     strcmp(text, import->general_class) == 0);
        if (text != NULL && !ours && !(imported && full)) {
            codec_write_text(&labels, text);
            count++;
        }
    }
    body_key(body, "classes");
    codec_write_array(&body->pairs, count);
    codec_write_raw(&body->pairs, buffer_slice(&labels));
    if (labels.status != CONCLAVE_OK) {
        body->pairs.status = labels.status;
    }
    buffer_close(&labels);
}

/* Returns the status for a new member; NULL: active. Voters from old minutes become historic
 * members, which keeps them off the rolls of later polls. They can vote in imported polls since
 * state machine version 4. Under earlier versions the voters must be active until the roll is
 * frozen, and retire_voters retires them afterwards. */
static const char *status_wanted(const struct import *import)
{
    bool active = import->rules < STATE_VERSION_4 || args_given(&import->cli->args, "active");
    return active ? NULL : "historic";
}

static int admit(struct import *import, const struct minutes_ballot *ballot)
{
    struct auth_key key;
    int status = import_load_key(import, ballot->voter, true, &key);
    if (status != 0) {
        return status;
    }
    struct body body;
    char name[LIMIT_NAME_BYTES + 1];
    minutes_copy_line(ballot->name, name, sizeof name);
    body_init(&body);
    body_text(&body, "id", ballot->voter);
    body_text(&body, "name", name);
    body_bytes(&body, "key", slice_of(key.public_key, sizeof key.public_key));
    body_text(&body, "status", status_wanted(import));
    write_classes(import, &body, ballot, NULL);
    auth_key_wipe(&key);
    return import_submit(import, "member.admit", &body, &import->members_made, NULL);
}

/* Adds the classes of these minutes to a member. Before state machine version 4 it also reactivates
 * a member that an earlier import has retired, until the roll is frozen. */
static int update(struct import *import, const struct minutes_ballot *ballot, const json_t *member)
{
    const json_t *classes = json_object_get(member, "classes");
    bool active = strcmp(convert_text(member, "status"), "active") == 0;
    bool wake = import->rules < STATE_VERSION_4 && !active && import_is_historic(member);
    if (!wake && convert_has_text(classes, import->voters_class) &&
        convert_has_text(classes, import->general_class) == ballot->general) {
        return 0;
    }
    struct body body;
    body_init(&body);
    body_text(&body, "id", ballot->voter);
    body_text(&body, "status", wake ? "active" : NULL);
    write_classes(import, &body, ballot, classes);
    uint64_t unused = 0;
    return import_submit(import, "member.update", &body, &unused, NULL);
}

int import_make_members(struct import *import)
{
    int status = 0;
    for (size_t i = 0; i < import->minutes.ballot_count && status == 0; i++) {
        const struct minutes_ballot *ballot = &import->minutes.ballots[i];
        const json_t *member = json_object_get(import->members, ballot->voter);
        status = json_is_object(member) ? update(import, ballot, member) : admit(import, ballot);
    }
    return status;
}

/* Retires the voters to keep them off the rolls of later polls. Only needed before state machine
 * version 4. */
static int retire_voters(struct import *import)
{
    int status = 0;
    if (import->rules >= STATE_VERSION_4 || args_given(&import->cli->args, "active")) {
        return 0;
    }
    for (size_t i = 0; i < import->minutes.ballot_count && status == 0; i++) {
        const char *id = import->minutes.ballots[i].voter;
        json_t *member = import_find_by_id(import, "member.get", id, &status);
        if (status == 0 && import_is_historic(member) &&
            strcmp(convert_text(member, "status"), "active") == 0) {
            struct body body;
            uint64_t unused = 0;
            body_init(&body);
            body_text(&body, "id", id);
            body_text(&body, "status", "retired");
            status = import_submit(import, "member.update", &body, &unused, NULL);
        }
        json_decref(member);
    }
    return status;
}

/* --- Policies --- */

void import_policy_id(const struct import *import, const struct minutes_question *question,
                      char id[LIMIT_ID_BYTES + 1])
{
    struct minutes_share pass = question->pass;
    if (pass.denominator == 0) {
        snprintf(id, LIMIT_ID_BYTES + 1, "minutes-%s-majority", import->name);
    } else if (pass.denominator == 100) {
        snprintf(id, LIMIT_ID_BYTES + 1, "minutes-%s-%u", import->name, pass.numerator);
    } else {
        snprintf(id, LIMIT_ID_BYTES + 1, "minutes-%s-%u:%u", import->name, pass.numerator,
                 pass.denominator);
    }
}

static json_t *veto_map(const struct import *import, const struct tally_rule *rule)
{
    json_t *trigger = rule->trigger == TALLY_TRIGGER_SCORE
                          ? json_pack("[s, i]", "score", (int)rule->trigger_score)
                          : json_string("explicit");
    return json_pack("{s:s, s:o, s:s, s:[i, i], s:[i, i]}", "class", import->general_class,
                     "trigger", trigger, "share_of", "roll", "reject",
                     (int)rule->veto_reject.numerator, (int)rule->veto_reject.denominator, "revise",
                     (int)rule->veto_revise.numerator, (int)rule->veto_revise.denominator);
}

static json_t *policy_map(const struct import *import, const struct minutes_question *question)
{
    const struct tally_rule rule = import_rule(import, question);
    json_t *policy = json_pack("{s:s, s:[i, i, s], s:s, s:s}", "for", "minutes kept by hand",
                               "pass", (int)rule.pass.numerator, (int)rule.pass.denominator,
                               rule.comparison == TALLY_GREATER ? ">" : ">=", "revote", "final",
                               "method", rule.method == TALLY_SCORE ? "score" : "yesno");
    if (rule.method == TALLY_SCORE) {
        (void)json_object_set_new(policy, "min", json_integer(rule.score_min));
        (void)json_object_set_new(policy, "max", json_integer(rule.score_max));
    }
    if (rule.has_veto) {
        (void)json_object_set_new(policy, "veto", veto_map(import, &rule));
    }
    return policy;
}

static int make_policy(struct import *import, const struct minutes_question *question)
{
    char id[LIMIT_ID_BYTES + 1];
    import_policy_id(import, question, id);
    int status;
    json_t *found = import_find_by_id(import, "policy.get", id, &status);
    bool exists = found != NULL;
    json_decref(found);
    if (status != 0 || exists) {
        return status;
    }
    struct body body;
    body_init(&body);
    body_text(&body, "id", id);
    json_t *policy = policy_map(import, question);
    body_json(&body, "policy", policy);
    json_decref(policy);
    return import_submit(import, "policy.put", &body, &import->policies_made, NULL);
}

/* --- Proposals --- */

/* Writes the id of a question's proposal. All versions of the minutes have the same proposals. */
static void proposal_id(const struct import *import, const struct minutes_question *question,
                        char id[LIMIT_ID_BYTES + 1])
{
    snprintf(id, LIMIT_ID_BYTES + 1, "%s.%s", import->minutes.id, question->id);
}

/* Returns the proposal's JSON as text, truncated to the largest size that a proposal may have. */
static char *proposal_text(const struct minutes_question *question)
{
    char *text = json_dumps(question->proposal, MINUTES_PROPOSAL_FORMAT);
    if (text != NULL && strlen(text) > LIMIT_PROPOSAL_BODY_BYTES) {
        struct slice whole = codec_utf8_whole(slice_of(text, LIMIT_PROPOSAL_BODY_BYTES));
        text[whole.size] = '\0';
    }
    return text;
}

/* Returns whether the proposal in the cluster has another text and can still be revised. */
static bool is_outdated(const json_t *found, const char *text)
{
    uint8_t stored[AUTH_SHA256_BYTES];
    uint8_t wanted[AUTH_SHA256_BYTES];
    const char *stage = convert_text(found, "stage");
    auth_sha256(slice_of_text(text), wanted);
    return (strcmp(stage, "submitted") == 0 || strcmp(stage, "revision") == 0) &&
           convert_hex_parse(convert_text(found, "sha256"), stored, sizeof stored) &&
           memcmp(stored, wanted, sizeof stored) != 0;
}

static int make_proposal(struct import *import, const struct minutes_question *question)
{
    char id[LIMIT_ID_BYTES + 1];
    proposal_id(import, question, id);
    int status;
    json_t *found = import_find_by_id(import, "proposal.get", id, &status);
    if (status != 0) {
        return status;
    }
    char *text = proposal_text(question);
    if (text == NULL) {
        json_decref(found);
        return cli_error(import->cli, CONCLAVE_NO_MEMORY, NULL, "out of memory");
    }
    if (found == NULL || is_outdated(found, text)) {
        struct body body;
        body_init(&body);
        body_text(&body, "id", id);
        body_text(&body, "title", question->title);
        body_text(&body, "category", question->category[0] == '\0' ? NULL : question->category);
        body_text(&body, "body", text);
        status = import_submit(import, found == NULL ? "proposal.submit" : "proposal.revise", &body,
                               &import->proposals_made, NULL);
    }
    free(text);
    json_decref(found);
    return status;
}

/* --- The poll --- */

/* Adds the questions to `list` in the format of poll.open. Returns 0, or the exit status. */
static int add_questions(struct import *import, json_t *list)
{
    int status = 0;
    for (uint32_t i = 0; i < import->minutes.question_count && status == 0; i++) {
        const struct minutes_question *question = &import->minutes.questions[i];
        char proposal[LIMIT_ID_BYTES + 1];
        char policy[LIMIT_ID_BYTES + 1];
        char corrected[2 * LIMIT_ID_BYTES + 2];
        status = import_corrected(import, question->id, corrected);
        proposal_id(import, question, proposal);
        import_policy_id(import, question, policy);
        json_t *entry = json_pack("{s:s, s:s, s:s, s:s}", "id", question->id, "title",
                                  question->title, "proposal", proposal, "policy", policy);
        if (corrected[0] != '\0') {
            (void)json_object_set_new(entry, "supersedes", json_string(corrected));
        }
        (void)json_array_append_new(list, entry);
    }
    return status;
}

static int cancel_poll(struct import *import, const char *id, const char *reason)
{
    struct body body;
    uint64_t unused = 0;
    body_init(&body);
    body_text(&body, "id", id);
    body_text(&body, "reason", reason);
    return import_submit(import, "poll.cancel", &body, &unused, NULL);
}

/* Cancels the poll of the previous version if an interrupted import has left it open. */
static int end_version_before(struct import *import)
{
    if (import->version == 1) {
        return 0;
    }
    int status;
    char id[LIMIT_ID_BYTES + 1];
    import_poll_id(import, import->version - 1, id);
    json_t *poll = import_find_by_id(import, "poll.get", id, &status);
    bool open = strcmp(convert_text(poll, "state"), "open") == 0;
    json_decref(poll);
    return status == 0 && open ? cancel_poll(import, id, "corrected minutes are imported") : status;
}

/* Checks that every member on the roll has a ballot, and cancels the poll otherwise. An interrupted
 * import of other files may have left other members in the class. They would count towards the size
 * of the veto class without voting. */
static int check_roll(struct import *import, uint64_t heads)
{
    if (heads == import->minutes.ballot_count) {
        return 0;
    }
    int status = cancel_poll(import, import->poll, "others than the voters are on its roll");
    return status != 0 ? status
                       : cli_error(import->cli, CONCLAVE_DUPLICATE_ID,
                                   "import them again with --new-version, which has a roll of its "
                                   "own",
                                   "%s was cancelled: members without a ballot in these minutes "
                                   "have the class %s",
                                   import->poll, import->voters_class);
}

static int open_poll(struct import *import)
{
    int status = end_version_before(import);
    for (uint32_t i = 0; i < import->minutes.question_count && status == 0; i++) {
        status = make_policy(import, &import->minutes.questions[i]);
        if (status == 0) {
            status = make_proposal(import, &import->minutes.questions[i]);
        }
    }
    json_t *list = json_array();
    if (status == 0) {
        status = add_questions(import, list);
    }
    if (status != 0) {
        json_decref(list);
        return status;
    }
    char title[LIMIT_TITLE_BYTES + 1];
    snprintf(title, sizeof title, "Minutes %s, imported", import->name);
    struct body body;
    body_init(&body);
    body_text(&body, "id", import->poll);
    body_text(&body, "title", title);
    body_json(&body, "questions", list);
    json_decref(list);
    /* The import closes the poll itself. The deadline is as late as possible, so that an
     * interrupted import can be run again before half of the ballots decide the poll. */
    body_u64(&body, "open_for_ms", LIMIT_POLL_DURATION_MS);
    body_key(&body, "classes");
    codec_write_array(&body.pairs, 1);
    codec_write_text(&body.pairs, import->voters_class);
    body_key(&body, "imported");
    codec_write_map(&body.pairs, 2);
    codec_write_text(&body.pairs, "source");
    codec_write_text(&body.pairs, import->minutes.id);
    codec_write_text(&body.pairs, "sha256");
    codec_write_bytes(&body.pairs, slice_of(import->minutes.sha256, sizeof import->minutes.sha256));
    json_t *result = NULL;
    status = import_submit(import, "poll.open", &body, &import->polls_made, &result);
    if (status == 0) {
        status = check_roll(import, convert_u64(result, "roll"));
    }
    json_decref(result);
    return status;
}

static int close_poll(struct import *import)
{
    struct body body;
    body_init(&body);
    body_text(&body, "id", import->poll);
    uint64_t unused = 0;
    return import_submit(import, "poll.close", &body, &unused, NULL);
}

int import_make_poll(struct import *import, const json_t *poll)
{
    if (poll != NULL && strcmp(convert_text(poll, "state"), "open") != 0) {
        return 0; /* decided by an earlier run */
    }
    int status = poll == NULL ? open_poll(import) : 0;
    if (status == 0) {
        status = retire_voters(import);
    }
    if (status == 0) {
        status = import_cast_ballots(import);
    }
    return status == 0 ? close_poll(import) : status;
}
