/* conclave member: shows, admits and changes members. */
#include <string.h>

#include "client/constitution/effect_preview.h"
#include "client/constitution/removal.h"
#include "client/words/group.h"
#include "client/words/name.h"
#include "common/base/commas.h"
#include "common/base/state_version.h"
#include "common/json/convert.h"
#include "shared/proposals/consent.h"
#include "shared/session/listing.h"
#include "shared/session/member_id.h"
#include "shared/session/session.h"
#include "shell/frame/warnings.h"
#include "shared/keys/key.h"
#include "commands/people/letters.h"
#include "commands/people/member_clean_up.h"
#include "commands/people/member_key.h"
#include "commands/people/member_list.h"
#include "commands/people/member_words.h"

/* The fields of a command, and the warnings about them, while they are collected. */
struct change {
    struct body *body;
    json_t *warnings; /* belongs to cli->scope */
};

/* A repeatable option and the field for its labels. Each value is one label (a class or a role), or
 * a comma-separated list of labels. */
struct label_option {
    const char *name, *key;
    struct member_word (*parse)(struct scope *scope, struct slice text);
    struct answer roles; /* if `parse` is NULL: the member's roles, for --remove-role */
};

/* Adds the labels in one value of an option to `labels`. Returns 0, or the exit status. */
static int add_labels(struct cli *cli, const struct label_option *option, const char *text,
                      json_t *labels, struct change *change)
{
    for (struct slice label; commas_next(&text, &label);) {
        struct member_word word = option->parse != NULL
                                      ? option->parse(&cli->scope, label)
                                      : member_words_removed_role(option->roles, label);
        if (word.kind == MEMBER_WORD_WRONG) {
            return cli_usage(cli, "--%s: %s", option->name, word.remark);
        }
        if (word.kind != MEMBER_WORD_KNOWN) {
            warnings_add(&change->warnings, "%s", word.remark);
        }
        if (json_array_append_new(labels, json_string(word.text)) != 0) {
            return cli_no_memory(cli);
        }
    }
    return 0;
}

/* Writes the labels of an option if the option was given. With `always`, writes an empty array
 * otherwise. Returns 0, or the exit status. */
static int write_labels(struct cli *cli, const struct label_option *option, bool always,
                        struct change *change)
{
    size_t given = args_count(&cli->args, option->name);
    if (given == 0 && !always) {
        return 0;
    }
    json_t *labels = scope_json(&cli->scope, json_array());
    int status = labels == NULL ? cli_no_memory(cli) : 0;
    for (size_t i = 0; i < given && status == 0; i++) {
        status = add_labels(cli, option, args_nth(&cli->args, option->name, i), labels, change);
    }
    body_json(change->body, option->key, labels);
    return status;
}

/* Writes the groups of --group, --add-group or --remove-group as the fields for classes and roles,
 * whose names begin with `prefix`. `member` may be missing. Returns 0, or the exit status. */
static int write_groups(struct cli *cli, const char *name, const char *prefix, struct answer member,
                        struct change *change)
{
    struct scope *scope = &cli->scope;
    const struct label_option option = {name, NULL, member_words_group};
    struct answer groups = words_list(scope);
    struct answer classes = words_list(scope);
    struct answer roles = words_list(scope);
    int status = 0;
    for (size_t i = 0; i < args_count(&cli->args, name) && status == 0; i++) {
        status = add_labels(cli, &option, args_nth(&cli->args, name, i), groups.json, change);
    }
    answer_foreach (group, groups, "") {
        const char *label = answer_text(group, "");
        words_add(member_words_is_role(member, label) ? roles : classes, label);
    }
    bool replaces = prefix[0] == '\0' && args_given(&cli->args, name);
    params_write(
        PARAMS(param_if(replaces || answer_count(classes, "") > 0,
                        param_json(scope_format(scope, "%sclasses", prefix), classes.json)),
               param_if(replaces || answer_count(roles, "") > 0,
                        param_json(scope_format(scope, "%sroles", prefix), roles.json))),
        change->body);
    return status;
}

/* Refuses options for groups together with the older ones, which fill the same fields. */
static int check_one_form(struct cli *cli)
{
    static const char *const older[] = {"class",     "role",     "no-classes",   "no-roles",
                                        "add-class", "add-role", "remove-class", "remove-role"};
    bool has_groups = args_given(&cli->args, "group") || args_given(&cli->args, "add-group") ||
                      args_given(&cli->args, "remove-group");
    for (size_t i = 0; has_groups && i < sizeof older / sizeof older[0]; i++) {
        if (args_given(&cli->args, older[i])) {
            return cli_usage(
                cli, "classes and roles are groups: use the options for groups without --%s",
                older[i]);
        }
    }
    return 0;
}

/* Starts a change with the options that admit and update share. Returns 0 or the exit status. */
static int begin_change(struct cli *cli, struct change *change)
{
    static const struct label_option classes = {"class", "classes", member_words_class};
    static const struct label_option roles = {"role", "roles", member_words_role};
    uint64_t weight;
    *change = (struct change){body_new(&cli->scope), scope_json(&cli->scope, json_array())};
    if (change->body == NULL || change->warnings == NULL) {
        return cli_no_memory(cli);
    }
    TRY(cli_number(cli, "weight", 1, LIMIT_WEIGHT, 0, &weight));
    TRY(check_one_form(cli));
    TRY(write_groups(cli, "group", "", answer_borrow(&cli->scope, NULL), change));
    params_write(PARAMS(param_text("name", args_text(&cli->args, "name")),
                        param_text("model", args_text(&cli->args, "model")),
                        param_if(weight > 0, param_number("weight", weight))),
                 change->body);
    TRY(write_labels(cli, &classes, args_given(&cli->args, "no-classes"), change));
    return write_labels(cli, &roles, args_given(&cli->args, "no-roles"), change);
}

/* Submits a change, and gives its warnings if it was accepted. */
static struct answer submit(struct cli *cli, const char *kind, const struct change *change)
{
    struct answer reply = cli_submit(cli, kind, PARAMS(param_body(change->body)));
    /* The warnings are about roles without powers, but a constitution can give powers to any. */
    if (reply.json != NULL && json_array_size(change->warnings) > 0 &&
        !answer_has(cli_ask(cli, "cluster.get", .is_quiet = true), "constitution")) {
        warnings_give(cli, json_incref(change->warnings), reply.json);
    }
    return reply;
}

/* Returns the value of --kind in lower case. Returns an unknown kind unchanged, so that the cluster
 * decides about it. */
static const char *kind_option(struct cli *cli)
{
    const char *kind = args_text(&cli->args, "kind");
    if (kind == NULL) {
        return NULL;
    }
    struct member_word word = member_words_kind(&cli->scope, slice_of_text(kind));
    return word.kind == MEMBER_WORD_KNOWN ? word.text : kind;
}

static int run_admit(struct cli *cli)
{
    const char *id = args_word(&cli->args, 0);
    if (args_given(&cli->args, "file")) {
        return member_list_admit(cli);
    }
    if (args_given(&cli->args, "check") || args_given(&cli->args, "make-keys")) {
        return cli_usage(cli, "--check and --make-keys need a list of members: --file LIST");
    }
    if (id == NULL) {
        return cli_usage(cli, "name the member, or a list of members with --file LIST");
    }
    const char *key_text = args_text(&cli->args, "public-key");
    uint8_t key[AUTH_PUBLIC_KEY_BYTES];
    if (key_text == NULL) {
        return cli_usage(
            cli, "--public-key is needed: the member makes a key with `conclave key new %s`", id);
    }
    struct change change;
    TRY(key_read_public(cli, key_text, key));
    TRY(begin_change(cli, &change));
    const char *given = args_text(&cli->args, "status");
    const bool only_reads = given != nullptr && strcmp(given, "reader") == 0;
    if (only_reads && args_given(&cli->args, "kind")) {
        return cli_usage(cli, "a reader is always of the kind service: leave out --kind");
    }
    body_text(change.body, "status", only_reads ? "applicant" : given);
    TRY(member_id_check_new(cli, id));
    body_text(change.body, "id", id);
    body_bytes(change.body, "key", slice_of(key, sizeof key));
    body_text(change.body, "kind", only_reads ? "service" : kind_option(cli));
    struct answer reply = submit(cli, "member.admit", &change);
    if (only_reads) {
        return cli_done(cli, reply,
                        scope_format(&cli->scope, "admitted %s as a reader without a vote", id));
    }
    bool applies = given != NULL && strcmp(given, "applicant") == 0;
    return cli_done(
        cli, reply,
        scope_format(&cli->scope,
                     applies ? "registered %s as applicant, number %s" : "admitted %s as member %s",
                     id, answer_text(reply, "result.number")));
}

static const struct label_option changes[] = {
    {"add-class", "add_classes", member_words_class},
    {"remove-class", "remove_classes", member_words_class},
    {"add-role", "add_roles", member_words_role}};

/* Queries the member that the first argument names. Sets cli->status after a failure. */
static struct answer ask_member(struct cli *cli)
{
    cli->status = member_id_word(cli, 0);
    return cli->status != 0
               ? answer_borrow(&cli->scope, NULL)
               : cli_ask(cli, "member.get", PARAMS(param_text("id", args_word(&cli->args, 0))));
}

/* Writes the roles that are left without those of --remove-role. Below version 4, a command can
 * only replace all roles, and an operator must be able to remove the role that holds the raise. */
static int write_remaining_roles(struct cli *cli, const struct label_option *option,
                                 struct change *change)
{
    struct answer removed = words_list(&cli->scope);
    struct answer remaining = words_list(&cli->scope);
    for (size_t i = 0; i < args_count(&cli->args, option->name); i++) {
        TRY(add_labels(cli, option, args_nth(&cli->args, option->name, i), removed.json, change));
    }
    answer_foreach (role, option->roles, "") {
        if (!answer_contains(removed, "", answer_text(role, ""))) {
            words_add(remaining, answer_text(role, ""));
        }
    }
    body_json(change->body, "roles", remaining.json);
    return 0;
}

/* Writes the roles and groups to remove, as they are stored. Asks the cluster for the member. */
static int write_removed_roles(struct cli *cli, struct change *change)
{
    if (!args_given(&cli->args, "remove-role") && !args_given(&cli->args, "remove-group")) {
        return 0;
    }
    struct answer member = ask_member(cli);
    const struct label_option option = {"remove-role", "remove_roles", NULL,
                                        answer_at(member, "roles")};
    struct answer cluster = member.json == nullptr ? member : cli_ask(cli, "cluster.get");
    if (cluster.json == nullptr) {
        return cli->status;
    }
    if (answer_u64(cluster, "rules") < STATE_VERSION_4 && args_given(&cli->args, "remove-role")) {
        return write_remaining_roles(cli, &option, change);
    }
    TRY(write_labels(cli, &option, false, change));
    return write_groups(cli, "remove-group", "remove_", member, change);
}

/* Writes the classes and roles to add and to remove. */
static int write_changes(struct cli *cli, struct change *change)
{
    TRY(write_groups(cli, "add-group", "add_", answer_borrow(&cli->scope, NULL), change));
    for (size_t i = 0; i < sizeof changes / sizeof changes[0]; i++) {
        TRY(write_labels(cli, &changes[i], false, change));
    }
    return write_removed_roles(cli, change);
}

static int run_update(struct cli *cli)
{
    const char *id = args_word(&cli->args, 0);
    struct change change;
    TRY(begin_change(cli, &change));
    TRY(write_changes(cli, &change));
    body_text(change.body, "status", args_text(&cli->args, "status"));
    body_text(change.body, "kind", kind_option(cli));
    if (change.body->count == 0) {
        return cli_usage(cli, "nothing to change: give --name, --model, --weight, --group, "
                              "--add-group, --remove-group or --status");
    }
    TRY(member_id_resolve_to_sign(cli, &id));
    body_text(change.body, "id", id);
    body_text(change.body, "reason", args_text(&cli->args, "reason"));
    const char *status = args_given(&cli->args, "status") ? args_text(&cli->args, "status") : "";
    struct answer warnings =
        removal_warnings_of(cli_source(cli), "member.update",
                            json_pack("{s:s, s:s}", "id", scope_safe(&cli->scope, id), "status",
                                      scope_safe(&cli->scope, status)));
    struct answer reply = submit(cli, "member.update", &change);
    if (reply.json != NULL && answer_count(warnings, "") > 0) {
        warnings_now(cli, "%s", words_list_join(warnings, " "));
    }
    return cli_done(cli, reply, scope_format(&cli->scope, "updated %s", id));
}

/* The officer types the letters that the invitee reads out. No command shows those of the waiting
 * key, because an officer who copied them would confirm a thief. */
static int run_confirm(struct cli *cli)
{
    uint8_t key[AUTH_PUBLIC_KEY_BYTES];
    struct answer member = ask_member(cli);
    if (member.json == NULL) {
        return cli->status;
    }
    const char *id = answer_text(member, "id");
    if (!convert_hex_parse(answer_text(member, "invitation.waiting"), key, sizeof key)) {
        return cli_error(cli, CONCLAVE_WRONG_STAGE, "`conclave todo` lists the joins that wait",
                         "no join of %s waits for confirmation", id);
    }
    if (!letters_match(args_word(&cli->args, 1), key)) {
        return cli_error(cli, CONCLAVE_BAD_VALUE,
                         "ask for the letters again. If they still differ, somebody else has used "
                         "the link: invite the member again",
                         "these are not the 16 check letters of the key that waits");
    }
    struct answer reply =
        cli_submit(cli, "member.confirm",
                   PARAMS(param_text("id", id), param_bytes("key", slice_of(key, sizeof key))));
    return cli_done(cli, reply, scope_format(&cli->scope, "%s has joined", id));
}

static int print_leaving(struct cli *cli, const struct output *output, struct answer lines)
{
    (void)cli;
    answer_foreach (line, lines, "") {
        output_words(output, 0, answer_text(line, ""));
    }
    return 0;
}

static int run_leave(struct cli *cli)
{
    TRY(session_load_key(cli));
    const struct consent consent = {.subject = words_list(&cli->scope),
                                    .print = print_leaving,
                                    .question = "Leave the group?",
                                    .flags = "--yes",
                                    .why = "you cannot undo this",
                                    .what = "the consequences"};
    words_add(consent.subject, words_leaving(effect_preview_file(cli_source(cli)), cli->author));
    TRY(cli->status);
    const struct param *fields = PARAMS(param_text("reason", args_text(&cli->args, "reason")));
    TRY(consent_check(cli, "member.leave", fields));
    words_add_all(consent.subject, removal_warnings_of(cli_source(cli), "member.revoke",
                                                       json_pack("{s:s}", "id", cli->author)));
    TRY(consent_obtain(cli, &consent));
    struct answer reply = cli_submit(cli, "member.leave", fields);
    return cli_done(cli, reply, "you have left the group");
}

static const char *name_text(struct answer member, void *context)
{
    (void)context;
    return answer_is(member, "name", "") ? "" : words_member(member);
}

static const char *status_text(struct answer member, void *context)
{
    (void)context;
    return answer_format(member,
                         answer_has(member, "invitation") ? "{status}, invited" : "{status}");
}

static enum output_style status_style(struct answer member)
{
    bool is_pending = answer_is(member, "status", "suspended") ||
                      answer_is(member, "status", "applicant");
    return answer_is(member, "status", "active") ? OUTPUT_GOOD
           : is_pending                          ? OUTPUT_NOTICE
                                                 : OUTPUT_DIM;
}

static const struct listing_column columns[] = {
    {"ID", OUTPUT_LEFT, "{id}"},
    {"NAME", OUTPUT_SHRINK, .text = name_text},
    {"KIND", OUTPUT_LEFT, "{kind}"},
    {"WEIGHT", OUTPUT_RIGHT, "{weight}"},
    {"STATUS", OUTPUT_LEFT, .text = status_text, .style = status_style},
    {"MODEL", OUTPUT_RARE | OUTPUT_SPARE, "{model}"},
    {"AFFILIATION", OUTPUT_RARE | OUTPUT_SPARE, "{affiliation}"},
    {"HOURS", OUTPUT_RARE | OUTPUT_SPARE | OUTPUT_RIGHT, "{hours}"},
    {"SPECIALIZATION", OUTPUT_RARE | OUTPUT_SPARE | OUTPUT_SHRINK, "{specialization}"},
    {"GROUPS", OUTPUT_WRAP, .text = member_words_groups},
    {NULL},
};

static int run_list(struct cli *cli)
{
    struct source *source = cli_source(cli);
    struct answer file = cli->output.json ? answer_borrow(&cli->scope, NULL)
                                          : effect_preview_file(source);
    if (!cli->output.json && file.json == NULL && source->code != CONCLAVE_OK) {
        return cli->status;
    }
    words_begin_document(&cli->scope, source); /* so that namesakes read as on the pages */
    const struct listing listing = {.method = "member.list",
                                    .cursor = "id",
                                    .schema = "members",
                                    .nothing = "no members",
                                    .columns = columns,
                                    .context = file.json};
    return listing_show(
        cli, &listing,
        PARAMS(param_if(args_given(&cli->args, "invited"), param_flag("invited", true))));
}

/* Prints the member's keys, including ended ones, except the key that is shown as "public key". */
static void print_other_keys(const struct output *output, struct answer member)
{
    answer_foreach (key, member, "keys") {
        bool has_ended = answer_has(key, "ended");
        const char *about =
            answer_format(key, has_ended ? "[{name}, ]log {from} to {until}, {ended}[: {reason}]"
                                         : "[{name}, ]since log {from}");
        if (has_ended || !answer_is(key, "key", answer_text(member, "key"))) {
            output_field(output, has_ended ? "old key" : "another key",
                         scope_join(key.scope, ", ", key_answer_text(key), about));
        }
    }
}

static void print_groups(const struct output *output, struct answer member)
{
    output_field(output, "affiliation", answer_text(member, "affiliation"));
    output_field(output, "specialty", answer_text(member, "specialization"));
    output_field(output, "hours", answer_format(member, "[{hours} a week]"));
    output_field(output, "groups",
                 answer_has(member, "powers") ? answer_format(member, "{groups:list|none}")
                                              : member_words_groups(member, NULL));
    output_field(output, "inactive in", answer_format(member, "{inactive_in:list}"));
    answer_foreach (power, member, "powers") {
        output_field(output, power_index == 0 ? "can alone" : "",
                     words_named_power(power.scope, answer_text(power, "")));
    }
}

static void print_joining(const struct output *output, struct answer member)
{
    if (answer_has(member, "invitation")) {
        output_field(
            output, "invited",
            answer_format(member, answer_has(member, "invitation.waiting")
                                      ? "by {invitation.by}; the join waits for confirmation"
                                      : "by {invitation.by}, until {invitation.until:time}"));
    } else if (answer_has(member, "joined_at") &&
               answer_u64(member, "joined_at") != answer_u64(member, "time")) {
        output_field(output, "joined", answer_format(member, "{joined_at:time}"));
    }
    if (answer_has(member, "disputed")) {
        output_field(output, "disputed", "the holder of a link says that somebody else used it");
    }
}

static int run_show(struct cli *cli)
{
    static const char *const fields[] = {"id",    "number", "name",  "kind",
                                         "model", "status", "weight"};
    const struct output *output = &cli->output;
    struct answer member = ask_member(cli);
    const char *key = key_answer_text(member);
    (void)json_object_set_new(member.json, "public_key",
                              key[0] == '\0' ? json_null() : json_string(key));
    if (cli_printed(cli, "member", member)) {
        return cli->status;
    }
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++) {
        output_field(output, fields[i], answer_text(member, fields[i]));
    }
    print_groups(output, member);
    output_field(output, "public key", key);
    output_field(output, "admitted", answer_format(member, "{time:time|-} (log {index})"));
    print_joining(output, member);
    print_other_keys(output, member);
    return 0;
}

#define MEMBER_OPTIONS                                                                         \
    {.name = "name", .argument = "NAME", .help = "The member's name, shown to users"},         \
        {.name = "model",                                                                      \
         .argument = "NAME",                                                                   \
         .help = "Which AI model the member is, such as claude-opus-4-5"},                     \
        {.name = "weight",                                                                     \
         .argument = "N",                                                                      \
         .help = "The weight of the member's vote (default 1)"},                               \
        {.name = "group",                                                                      \
         .argument = "GROUP",                                                                  \
         .help = "A group, such as general, chair or expert:DOMAIN; repeat the option or use " \
                 "commas for several",                                                         \
         .repeatable = true},                                                                  \
        {.name = "class",                                                                      \
         .argument = "GROUP",                                                                  \
         .help = "Like --group, for the groups in `classes`",                                  \
         .repeatable = true},                                                                  \
    {                                                                                          \
        .name = "role", .argument = "GROUP",                                                   \
        .help = "Like --group, for the groups in `roles`: chair, operator, expert:DOMAIN",     \
        .repeatable = true                                                                     \
    }

static const struct args_option admit_options[] = {
    {.name = "public-key",
     .argument = "KEY",
     .help = "The member's public key (ed25519:...), or a key file"},
    {.name = "kind", .argument = "KIND", .help = "model (default), person or service"},
    {.name = "status",
     .argument = "STATUS",
     .help = "active (default), applicant, reader, suspended, retired or historic"},
    {.name = "file", .argument = "LIST", .help = "Admit all members of a CSV, YAML or JSON list"},
    {.name = "make-keys",
     .argument = "DIR",
     .help = "With --file: make the key file DIR/ID.key for each member without a key"},
    {.name = "check", .help = "With --file: show who would be admitted, without admitting anybody"},
    PEOPLE_FILE_OPTIONS,
    MEMBER_OPTIONS,
    ARGS_END};

static const struct args_option update_options[] = {
    {.name = "status",
     .argument = "STATUS",
     .help = "active, applicant, suspended, retired or historic"},
    {.name = "kind", .argument = "KIND", .help = "person, service, or model (needs --model)"},
    {.name = "reason", .argument = "TEXT", .help = "The reason, for the notice of a constitution"},
    {.name = "add-group",
     .argument = "GROUP",
     .help = "Add the member to a group",
     .repeatable = true},
    {.name = "remove-group",
     .argument = "GROUP",
     .help = "Remove the member from a group",
     .repeatable = true},
    {.name = "no-classes", .help = "Remove all groups in `classes`"},
    {.name = "no-roles", .help = "Remove all groups in `roles`"},
    {.name = "add-class",
     .argument = "GROUP",
     .help = "Like --add-group, for `classes`",
     .repeatable = true},
    {.name = "remove-class",
     .argument = "GROUP",
     .help = "Like --remove-group, for `classes`",
     .repeatable = true},
    {.name = "add-role",
     .argument = "GROUP",
     .help = "Like --add-group, for `roles`",
     .repeatable = true},
    {.name = "remove-role",
     .argument = "GROUP",
     .help = "Like --remove-group, for `roles`",
     .repeatable = true},
    MEMBER_OPTIONS,
    ARGS_END};

static const struct args_option leave_options[] = {
    {.name = "reason", .argument = "TEXT", .help = "The reason, which all members can read"},
    CONSENT_OPTION,
    ARGS_END};

static const struct args_option list_options[] = {
    {.name = "invited", .help = "Only the members who have not joined"},
    LISTING_PAGE_OPTIONS,
    ARGS_END};

static const struct command member_commands[] = {
    {.verb = "admit",
     .summary = "Admit a member (chair, or power membership or register)",
     .usage = "(ID --public-key KEY [OPTIONS] | --file LIST [--make-keys DIR] [--check])",
     .details = "LIST is a CSV, YAML or JSON file (- for standard input) with the fields id, key, "
                "name, kind, model, classes, roles, weight and status. It is read as by "
                "`conclave invite`, and --kind applies where it has none. A key is a public key, "
                "or the path of a "
                "key file relative to the list. The command first checks the whole list. If there "
                "are errors, it reports all of them and admits nobody. Existing members only "
                "get the list's weights, so you can repeat an interrupted command.\n\n"
                "An applicant may submit proposals and comment, but not vote. A vote admits them: "
                "on the track "
                "`membership`, or on the track that a constitution has for applicants. A reader, "
                "such as an auditor or a CI job, reads everything and has no vote. It is stored as "
                "an applicant of the kind service.",
     .manual = "The columns of CSV may have usual synonyms, in any case and order. Without a "
               "constitution, the groups chair and expert:DOMAIN have powers. --role accepts them "
               "in any letter case, and warns of other names. An officer can also make an "
               "applicant active.",
     .examples = "conclave member admit bob --public-key ed25519:...\n"
                 "conclave member admit bob --public-key ed25519:... --status applicant\n"
                 "conclave member admit gpt-5 --public-key gpt-5.key --group general --weight 2\n"
                 "conclave member admit dora --public-key dora.key --kind person "
                 "--group expert:technical\n"
                 "conclave member admit --file people.csv --make-keys keys\n",
     .options = admit_options,
     .words_min = 0,
     .words_max = 1,
     .run = run_admit},
    {.verb = "update",
     .summary = "Change a member's name, weight, groups or status (chair, or power membership)",
     .usage = "ID [OPTIONS]",
     .details = "--add-group and --remove-group change single groups. Classes and roles are the "
                "older names of groups, and have options of their own. Every other option replaces "
                "the old value. Polls that are already open do not change. Under a constitution, a "
                "change of the group G needs the power group:G.",
     .manual = "With the options that change single groups, other groups "
               "stay as they are, even if another chair changes them at the same time.",
     .examples = "conclave member update bob --status suspended\n"
                 "conclave member update bob --add-group chair --remove-group trial\n"
                 "conclave member update bob --group general --weight 3\n"
                 "conclave member update bob --no-classes\n",
     .options = update_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_update},
    {.verb = "confirm",
     .summary = "Confirm a join that waits (chair, or power membership or register)",
     .usage = "ID LETTERS",
     .details = "Call or meet the member, who reads out the 16 check letters from the page or from "
                "`conclave join`. The officer who invited the member cannot confirm the join.",
     .examples = "conclave member confirm mira 7Q2M-XK4D-90TB-HE3W\n",
     .words_min = 2,
     .words_max = 2,
     .run = run_confirm},
    {.verb = "clean-up",
     .summary = "Remove what a member has added to everybody's lists (chair, or manager)",
     .usage = "ID --since TIME (--reason TEXT | --check)",
     .details =
         "Withdraws the undecided proposals that the member has submitted since TIME, and "
         "cancels the polls that their tracks opened. Drops the unfinished tasks that the "
         "member has added since then, and hides their comments. Nothing is erased from the "
         "log. If the command is interrupted, run it again. Under a constitution, it rejects "
         "the proposals that you manage, resolves the concerns that you may resolve, and "
         "needs the power moderate for the rest.\n\n"
         "The member can still add more. A chair, or a holder of the power membership, stops "
         "that by suspending them. Otherwise ask the member's owner, or propose the removal: "
         "`conclave track list` shows the track.",
     .examples = "conclave member clean-up bob --since 2h --check\n"
                 "conclave member clean-up bob --since 2h --reason 'A script ran wild'\n",
     .options = member_clean_up_options,
     .words_min = 1,
     .words_max = 1,
     .run = member_clean_up},
    {.verb = "leave",
     .summary = "End your own membership",
     .usage = "[--reason TEXT] [--yes]",
     .details = "Shows the consequences, and asks. Transfer your proposals first. Your open links "
                "and tokens for hosts end. Hosts and trustees have their own keys and go on, but a "
                "gateway or backup job that you gave your key needs another. The last chair or "
                "active member needs a successor first.",
     .examples = "conclave member leave --reason 'Moving abroad'\n",
     .options = leave_options,
     .run = run_leave},
    {.verb = "rotate-key",
     .summary = "Replace your own key with a new one",
     .usage = "[--new-key FILE]",
     .details = "Makes a new key file with the same passphrase, and replaces your key file with it "
                "when the cluster has accepted the new key. The old key can then no longer sign. "
                "Commands that it signed earlier stay valid. If the outcome is unknown, both files "
                "are kept: run the command again.",
     .examples = "conclave member rotate-key\n"
                 "conclave member rotate-key --new-key ./alice-2026.key\n",
     .options = member_rotate_key_options,
     .run = member_rotate_key},
    {.verb = "list",
     .summary = "List the members",
     .examples = "conclave member list\nconclave member list --limit 10 --after bob --json\n",
     .options = list_options,
     .run = run_list},
    {.verb = "show",
     .summary = "Show one member",
     .usage = "ID",
     .examples = "conclave member show bob\n",
     .words_min = 1,
     .words_max = 1,
     .run = run_show},
};

const struct command_group cli_group_member = {"member", "Admit, change and list members",
                                               member_commands, COUNT_OF(member_commands)};

/* All its commands are generated (commands/plain.h). */
const struct command_group cli_group_departure = {
    "departure", "Record that a member has left, or object", member_commands, 0};
