/* Creates the members, policies, proposals and the poll of imported minutes. Each is created only
 * if it does not exist yet. */
#include <errno.h>
#include <string.h>

#include "client/words/words.h"
#include "common/auth/auth.h"
#include "common/codec/utf8.h"
#include "shared/keys/key.h"
#include "import/minutes/import.h"
#include "import/origin.h"
#include "shell/files/directory.h"

/* --- Members --- */

int import_load_key(struct import *import, const char *member, bool make, struct auth_key *key)
{
    const char *path = import_key_path(import, member);
    char id[LIMIT_ID_BYTES + 1];
    enum conclave_code code = auth_key_load(path, id, key);
    if (code == CONCLAVE_NOT_FOUND && make) {
        if (!directory_make_parents(path)) {
            return cli_error(import->cli, CONCLAVE_IO, NULL, "%s: %s", path, strerror(errno));
        }
        return key_create(import->cli, path, member, key, NULL);
    }
    if (code != CONCLAVE_OK) {
        return cli_error(import->cli, code,
                         "the key was made when the member was imported; name its directory with "
                         "--keys",
                         "the key of %s cannot be taken from %s", member, path);
    }
    return 0;
}

/* Returns the member's classes and those of this import. A member can have few classes. If there
 * are too many, drops those of earlier imports, because the rolls of their polls are frozen. */
static const json_t *classes_of(struct import *import, const struct minutes_ballot *ballot,
                                struct answer member)
{
    json_t *classes =
        json_pack("[s, s*]", import->voters_class, ballot->general ? import->general_class : NULL);
    bool full = answer_count(member, "classes") + json_array_size(classes) > LIMIT_CLASSES;
    answer_foreach (label, member, "classes") {
        bool imported = import_is_class(answer_text(label, ""));
        bool ours = answer_is(label, "", import->voters_class) ||
                    answer_is(label, "", import->general_class);
        if (!ours && !(imported && full) && json_array_append(classes, label.json) != 0) {
            scope_fail(&import->cli->scope);
        }
    }
    return scope_json(&import->cli->scope, classes);
}

/* Returns the status for a new member; NULL: active. Voters from old minutes become historic
 * members, which keeps them off the rolls of later polls. */
static const char *status_wanted(const struct import *import)
{
    return args_given(&import->cli->args, "active") ? NULL : "historic";
}

static int admit(struct import *import, const struct minutes_ballot *ballot, const json_t *classes)
{
    struct auth_key key;
    TRY(import_load_key(import, ballot->voter, true, &key));
    const char *name = minutes_line(ballot->scope, ballot->name, LIMIT_NAME_BYTES);
    int status = import_submit(
        import->cli, "member.admit",
        PARAMS(param_text("id", ballot->voter), param_text("name", name),
               param_bytes("key", slice_of(key.public_key, sizeof key.public_key)),
               param_text("status", status_wanted(import)), param_json("classes", classes)));
    auth_key_wipe(&key);
    import->members_made += status == 0;
    return status;
}

/* Adds the classes of these minutes to a member. */
static int update(struct import *import, const struct minutes_ballot *ballot, struct answer member,
                  const json_t *classes)
{
    if (answer_contains(member, "classes", import->voters_class) &&
        answer_contains(member, "classes", import->general_class) == ballot->general) {
        return 0;
    }
    return import_submit(import->cli, "member.update",
                         PARAMS(param_text("id", ballot->voter), param_json("classes", classes)));
}

int import_make_members(struct import *import)
{
    for (size_t i = 0; i < import->minutes.ballot_count; i++) {
        const struct minutes_ballot *ballot = &import->minutes.ballots[i];
        struct answer member = answer_field(import->members, ballot->voter);
        const json_t *classes = classes_of(import, ballot, member);
        if (import->cli->scope.failed) {
            return cli_no_memory(import->cli);
        }
        TRY(member.json != NULL ? update(import, ballot, member, classes)
                                : admit(import, ballot, classes));
    }
    return 0;
}

/* --- Policies --- */

static const char *policy_id(const struct import *import, const struct minutes_question *question)
{
    struct scope *scope = &import->cli->scope;
    struct minutes_share pass = question->pass;
    const char *share = pass.denominator == 0 ? "majority"
                        : pass.denominator == 100
                            ? scope_number(scope, pass.numerator)
                            : scope_format(scope, "%u:%u", pass.numerator, pass.denominator);
    return scope_format(scope, "minutes-%s-%s", import->name, share);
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
    if (rule.base != TALLY_DECISIVE) {
        (void)json_object_set_new(policy, "base", json_string(import_base_names[rule.base]));
    }
    if (rule.has_veto) {
        (void)json_object_set_new(policy, "veto", veto_map(import, &rule));
    }
    return policy;
}

static int make_policy(struct import *import, const struct minutes_question *question)
{
    struct cli *cli = import->cli;
    const char *id = policy_id(import, question);
    if (import_lookup_id(cli, "policy.get", id).json != NULL || cli->status != 0) {
        return cli->status;
    }
    const json_t *policy = scope_json(&cli->scope, policy_map(import, question));
    int status = import_submit(cli, "policy.put",
                               PARAMS(param_text("id", id), param_json("policy", policy)));
    import->policies_made += status == 0;
    return status;
}

/* --- Proposals --- */

/* Returns the field `imported` of a question's proposal. */
static const json_t *proposal_origin(const struct import *import, const json_t *proposal)
{
    struct scope *scope = &import->cli->scope;
    struct answer author =
        answer_borrow(scope, minutes_field(proposal, "author|authors|proposed_by|proposer|model"));
    return origin_field(scope,
                        json_is_array(author.json) ? words_list_join(author, ", ")
                                                   : json_string_value(author.json),
                        json_string_value(minutes_field(proposal, "created|created_at|date")));
}

/* Returns the proposal's JSON as text, truncated to the largest size that a proposal may have. */
static const char *proposal_text(struct scope *scope, const struct minutes_question *question)
{
    char *text = scope_own(scope, json_dumps(question->proposal, MINUTES_PROPOSAL_FORMAT), free);
    if (text != NULL && strlen(text) > LIMIT_PROPOSAL_BODY_BYTES) {
        struct slice whole = codec_utf8_whole(slice_of(text, LIMIT_PROPOSAL_BODY_BYTES));
        text[whole.size] = '\0';
    }
    return text;
}

/* Returns whether the proposal in the cluster has another text and can still be revised. */
static bool is_outdated(struct answer proposal, const char *text)
{
    uint8_t sha256[AUTH_SHA256_BYTES];
    auth_sha256(slice_of_text(text), sha256);
    return (answer_is(proposal, "stage", "submitted") ||
            answer_is(proposal, "stage", "revision")) &&
           answer_has(proposal, "sha256") &&
           !answer_is(proposal, "sha256",
                      scope_hex(proposal.scope, slice_of(sha256, sizeof sha256)));
}

static int make_proposal(struct import *import, const struct minutes_question *question,
                         const char *id)
{
    struct cli *cli = import->cli;
    struct answer found = import_lookup_id(cli, "proposal.get", id);
    if (cli->status != 0) {
        return cli->status;
    }
    const char *text = proposal_text(&cli->scope, question);
    if (text == NULL) {
        return cli_no_memory(cli);
    }
    if (found.json != NULL && !is_outdated(found, text)) {
        return 0;
    }
    int status = import_submit(
        cli, found.json == NULL ? "proposal.submit" : "proposal.revise",
        PARAMS(param_text("id", id), param_text("title", question->title),
               param_if(question->category[0] != '\0', param_text("category", question->category)),
               param_text("body", text),
               param_json("imported", proposal_origin(import, question->proposal))));
    import->proposals_made += status == 0;
    return status;
}

/* --- The poll --- */

/* Returns the questions in the format of poll.open. */
static const json_t *list_questions(const struct import *import)
{
    json_t *list = scope_json(&import->cli->scope, json_array());
    for (uint32_t i = 0; i < import->minutes.question_count; i++) {
        const struct minutes_question *question = &import->minutes.questions[i];
        const struct import_subject *subject = &import->subjects[i];
        (void)json_array_append_new(
            list, json_pack("{s:s, s:s, s:s, s:s, s:s*}", "id", question->id, "title",
                            question->title, "proposal", subject->proposal, "policy",
                            policy_id(import, question), "supersedes", subject->supersedes));
    }
    return list;
}

/* Returns the poll's description, or NULL. It keeps the thresholds that the count did not use, so
 * that readers of the decisions learn of them too. */
static const char *describe_poll(const struct import *import)
{
    struct builder text = builder_begin(&import->cli->scope);
    answer_foreach (line, answer_borrow(&import->cli->scope, import->minutes.unused_rules), "") {
        if (text.size + json_string_length(line.json) + sizeof "- \n" <= LIMIT_DESCRIPTION_BYTES) {
            builder_format(&text, "- %s\n", answer_text(line, ""));
        }
    }
    return text.size > 0 ? text.text : NULL;
}

static int cancel_poll(struct import *import, const char *id, const char *reason)
{
    return import_submit(import->cli, "poll.cancel",
                         PARAMS(param_text("id", id), param_text("reason", reason)));
}

/* Cancels the poll of the previous version if an interrupted import has left it open. */
static int cancel_previous_version(struct import *import)
{
    if (import->version == 1) {
        return 0;
    }
    const char *id = import_poll_id(import, import->version - 1);
    bool is_open = answer_is(import_lookup_id(import->cli, "poll.get", id), "state", "open");
    return is_open ? cancel_poll(import, id, "corrected minutes are imported")
                   : import->cli->status;
}

/* Checks that every member on the roll has a ballot, and cancels the poll otherwise. An interrupted
 * import of other files may have left other members in the class. They would count towards the size
 * of the veto class without voting. */
static int check_roll(struct import *import, uint64_t heads)
{
    if (heads == import->minutes.ballot_count) {
        return 0;
    }
    TRY(cancel_poll(import, import->poll, "others than the voters are on its roll"));
    return cli_error(import->cli, CONCLAVE_DUPLICATE_ID,
                     "import them again with --new-version, which has a roll of its "
                     "own",
                     "%s was cancelled: members without a ballot in these minutes "
                     "are in the group %s",
                     import->poll, import->voters_class);
}

static int open_poll(struct import *import)
{
    TRY(cancel_previous_version(import));
    for (uint32_t i = 0; i < import->minutes.question_count; i++) {
        TRY(make_policy(import, &import->minutes.questions[i]));
        if (!import->subjects[i].is_shared) {
            TRY(make_proposal(import, &import->minutes.questions[i], import->subjects[i].proposal));
        }
    }
    struct cli *cli = import->cli;
    const char *title = scope_format(&cli->scope, "Minutes %s, imported", import->name);
    const struct import_source source = {.name = import->minutes.id,
                                         .sha256 = import->minutes.sha256,
                                         .date = import->date,
                                         .description = describe_poll(import)};
    struct answer reply = import_poll_open(cli, import->poll, title, list_questions(import),
                                           import->voters_class, &source);
    if (reply.json == NULL) {
        return cli->status;
    }
    import->polls_made++;
    return check_roll(import, answer_u64(reply, "result.roll"));
}

int import_make_poll(struct import *import, struct answer poll)
{
    if (poll.json != NULL && !answer_is(poll, "state", "open")) {
        return 0; /* an earlier run has already closed the poll */
    }
    if (poll.json == NULL) {
        TRY(open_poll(import));
    }
    TRY(import_cast_ballots(import));
    return import_submit(import->cli, "poll.close", PARAMS(param_text("id", import->poll)));
}
