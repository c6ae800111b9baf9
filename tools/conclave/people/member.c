/* conclave member: shows, admits and changes members. */
#include <inttypes.h>
#include <string.h>

#include "common/base/state_version.h"
#include "common/codec/writer.h"
#include "frame/commands.h"
#include "client/answer/format.h"
#include "frame/listing.h"
#include "frame/member_id.h"
#include "frame/session.h"
#include "frame/warnings.h"
#include "common/json/convert.h"
#include "people/key.h"
#include "people/member_clean_up.h"
#include "people/member_key.h"
#include "people/member_list.h"
#include "people/member_words.h"

typedef enum member_word read_word(struct slice text, char word[LIMIT_LABEL_BYTES + 1],
                                   char remark[MEMBER_WORDS_REMARK_BYTES]);

/* A repeatable option and the field for its labels. Each value is one label, or several with
 * commas. */
struct label_option {
    const char *name, *key;
    read_word *read;
    const json_t *roles; /* if `read` is NULL: the member's roles, for --remove-role */
};

/* Writes the labels in one value of an option and adds their number to `count`. Returns 0, or the
 * exit status. */
static int write_value(struct cli *cli, const struct label_option *option, const char *text,
                       struct buffer *labels, uint32_t *count, json_t **warnings)
{
    while (*text != '\0') {
        char word[LIMIT_LABEL_BYTES + 1];
        char remark[MEMBER_WORDS_REMARK_BYTES];
        size_t size = strcspn(text, ",");
        if (size > 0) {
            struct slice label = slice_of(text, size);
            enum member_word found;
            if (option->read != NULL) {
                found = option->read(label, word, remark);
            } else {
                found = member_words_removed_role(label, option->roles, word, remark);
            }
            if (found == MEMBER_WORD_WRONG) {
                return cli_usage(cli, "--%s: %s", option->name, remark);
            }
            if (found != MEMBER_WORD_KNOWN) {
                warnings_add(warnings, "%s", remark);
            }
            codec_write_text(labels, word);
            (*count)++;
        }
        text += size + (text[size] == ',');
    }
    return 0;
}

/* Writes the labels of an option if the option was given. With `always`, writes an empty array
 * otherwise. Returns 0, or the exit status. */
static int write_labels(struct cli *cli, const struct label_option *option, bool always,
                        struct body *body, json_t **warnings)
{
    size_t given = args_count(&cli->args, option->name);
    if (given == 0 && !always) {
        return 0;
    }
    struct buffer labels;
    uint32_t count = 0;
    int status = 0;
    buffer_init(&labels, LIMIT_FRAME_BYTES);
    for (size_t i = 0; i < given && status == 0; i++) {
        status = write_value(cli, option, args_nth(&cli->args, option->name, i), &labels, &count,
                             warnings);
    }
    body_key(body, option->key);
    codec_write_array(&body->pairs, count);
    if (count > 0) {
        codec_write_raw(&body->pairs, buffer_slice(&labels));
    }
    if (labels.status != CONCLAVE_OK) {
        body->pairs.status = labels.status;
    }
    buffer_close(&labels);
    return status;
}

static int write_common(struct cli *cli, struct body *body, json_t **warnings)
{
    static const struct label_option classes = {"class", "classes", member_words_class, NULL};
    static const struct label_option roles = {"role", "roles", member_words_role, NULL};
    body_text(body, "name", args_text(&cli->args, "name"));
    body_text(body, "model", args_text(&cli->args, "model"));
    int status = 0;
    if (args_given(&cli->args, "weight")) {
        uint64_t weight;
        status = session_number(cli, "weight", 1, LIMIT_WEIGHT, 1, &weight);
        if (status != 0) {
            return status;
        }
        body_u64(body, "weight", weight);
    }
    status = write_labels(cli, &classes, args_given(&cli->args, "no-classes"), body, warnings);
    return status != 0
               ? status
               : write_labels(cli, &roles, args_given(&cli->args, "no-roles"), body, warnings);
}

static int submit(struct cli *cli, const char *kind, struct body *body, json_t *warnings,
                  json_t **reply)
{
    int status = session_submit(cli, kind, body, reply);
    if (status == 0) {
        warnings_give(cli, warnings, *reply);
    } else {
        json_decref(warnings);
    }
    return status;
}

/* Returns the value of --kind in lower case. Returns an unknown kind unchanged, so that the cluster
 * decides about it. */
static const char *kind_option(const struct cli *cli, char word[LIMIT_LABEL_BYTES + 1])
{
    char remark[MEMBER_WORDS_REMARK_BYTES];
    const char *kind = args_text(&cli->args, "kind");
    return kind != NULL && member_words_kind(slice_of_text(kind), word, remark) == MEMBER_WORD_KNOWN
               ? word
               : kind;
}

/* Reports an error if the cluster runs a state machine version before 4. `what` is the feature that
 * needs version 4, and `hint` says what to do. Returns 0 or the exit status. */
static int check_version(struct cli *cli, const char *what, const char *hint)
{
    int status = 0;
    json_t *cluster = session_query(cli, "cluster.get", NULL, &status);
    if (cluster == NULL) {
        return status;
    }
    uint64_t rules = convert_u64(cluster, "rules");
    json_decref(cluster);
    return rules >= STATE_VERSION_4
               ? 0
               : cli_error(cli, CONCLAVE_NOT_SUPPORTED, hint,
                           "%s needs state machine version %u, and the cluster runs version "
                           "%" PRIu64,
                           what, STATE_VERSION_4, rules == 0 ? STATE_VERSION_2 : rules);
}

/* Writes the status of a new member, if --status is given. Returns 0 or the exit status. */
static int write_status(struct cli *cli, struct body *body)
{
    if (!args_given(&cli->args, "status")) {
        return 0;
    }
    body_text(body, "status", args_text(&cli->args, "status"));
    return check_version(cli, "admitting members with a status",
                         "upgrade the state machine with `conclave cluster upgrade`");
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
    int status = key_take_public(cli, key_text, key);
    if (status != 0) {
        return status;
    }
    struct body body;
    json_t *warnings = NULL;
    body_init(&body);
    status = write_common(cli, &body, &warnings);
    if (status == 0) {
        status = write_status(cli, &body);
    }
    if (status == 0) {
        status = member_id_check_new(cli, id);
    }
    if (status != 0) {
        body_close(&body);
        json_decref(warnings);
        return status;
    }
    char kind[LIMIT_LABEL_BYTES + 1];
    body_text(&body, "id", id);
    body_bytes(&body, "key", slice_of(key, sizeof key));
    body_text(&body, "kind", kind_option(cli, kind));
    json_t *reply;
    status = submit(cli, "member.admit", &body, warnings, &reply);
    if (status != 0) {
        return status;
    }
    const char *given = args_text(&cli->args, "status");
    bool applies = given != NULL && strcmp(given, "applicant") == 0;
    return session_done(
        cli, reply, applies ? "registered %s as applicant, number %s" : "admitted %s as member %s",
        id, convert_text(json_object_get(reply, "result"), "number"));
}

static const struct label_option changes[] = {
    {"add-class", "add_classes", member_words_class, NULL},
    {"remove-class", "remove_classes", member_words_class, NULL},
    {"add-role", "add_roles", member_words_role, NULL}};

/* Writes the roles to remove, in their stored spelling. Asks the cluster for the member's roles. */
static int write_removed_roles(struct cli *cli, struct body *body, json_t **warnings)
{
    struct body params;
    if (!args_given(&cli->args, "remove-role")) {
        return 0;
    }
    int status = member_id_word(cli, 0);
    if (status != 0) {
        return status;
    }
    body_init(&params);
    body_text(&params, "id", args_word(&cli->args, 0));
    json_t *member = session_query(cli, "member.get", &params, &status);
    if (member != NULL) {
        const struct label_option option = {"remove-role", "remove_roles", NULL,
                                            json_object_get(member, "roles")};
        status = write_labels(cli, &option, false, body, warnings);
        json_decref(member);
    }
    return status;
}

/* Writes the classes and roles to add and to remove. Returns an error before state machine version
 * 4, because earlier versions can only replace whole sets, which could undo another chair's
 * change. */
static int write_changes(struct cli *cli, struct body *body, json_t **warnings)
{
    int status = 0;
    uint32_t before = body->count;
    for (size_t i = 0; i < sizeof changes / sizeof changes[0] && status == 0; i++) {
        status = write_labels(cli, &changes[i], false, body, warnings);
    }
    if (status == 0) {
        status = write_removed_roles(cli, body, warnings);
    }
    return status != 0 || body->count == before
               ? status
               : check_version(cli, "changing single classes and roles",
                               "upgrade the state machine with `conclave cluster upgrade`, or "
                               "replace the whole set with --class or --role");
}

static int run_update(struct cli *cli)
{
    const char *id = args_word(&cli->args, 0);
    struct body body;
    json_t *warnings = NULL;
    body_init(&body);
    int status = write_common(cli, &body, &warnings);
    if (status == 0) {
        status = write_changes(cli, &body, &warnings);
    }
    if (status == 0) {
        body_text(&body, "status", args_text(&cli->args, "status"));
        if (body.count == 0) {
            status = cli_usage(cli, "nothing to change: give --name, --model, --weight, --class, "
                                    "--add-class, --role, --add-role or --status");
        }
    }
    if (status == 0) {
        status = member_id_resolve_to_sign(cli, &id);
    }
    if (status != 0) {
        body_close(&body);
        json_decref(warnings);
        return status;
    }
    json_t *reply;
    body_text(&body, "id", id);
    status = submit(cli, "member.update", &body, warnings, &reply);
    return status != 0 ? status : session_done(cli, reply, "updated %s", id);
}

/* Joins the items of an array: "general, expert:technical". */
static const char *join(const json_t *array, char *text, size_t size)
{
    size_t used = 0;
    text[0] = '\0';
    for (size_t i = 0; i < json_array_size(array) && used < size; i++) {
        int written = snprintf(text + used, size - used, "%s%s", i == 0 ? "" : ", ",
                               convert_item_text(array, i));
        used += written < 0 ? size : (size_t)written;
    }
    return text;
}

static enum output_style style_of_status(const char *status)
{
    bool waits = strcmp(status, "suspended") == 0 || strcmp(status, "applicant") == 0;
    return strcmp(status, "active") == 0 ? OUTPUT_GOOD : waits ? OUTPUT_NOTICE : OUTPUT_DIM;
}

static const struct listing_column columns[] = {
    {"ID", OUTPUT_LEFT},     {"NAME", OUTPUT_SHRINK},
    {"KIND", OUTPUT_LEFT},   {"WEIGHT", OUTPUT_RIGHT},
    {"STATUS", OUTPUT_LEFT}, {"CLASSES", OUTPUT_WRAP},
    {"ROLES", OUTPUT_WRAP},  {NULL, 0},
};

static void add_row(struct output_table *table, const json_t *member, void *context)
{
    (void)context;
    char text[LIMIT_CLASSES * (LIMIT_LABEL_BYTES + 2) + 1];
    output_table_cell(table, convert_text(member, "id"));
    output_table_cell(table, convert_text(member, "name"));
    output_table_cell(table, convert_text(member, "kind"));
    output_table_cell(table, convert_text(member, "weight"));
    output_table_styled(table, style_of_status(convert_text(member, "status")),
                        convert_text(member, "status"));
    output_table_cell(table, join(json_object_get(member, "classes"), text, sizeof text));
    output_table_cell(table, join(json_object_get(member, "roles"), text, sizeof text));
}

static int run_list(struct cli *cli)
{
    static const struct listing listing = {.method = "member.list",
                                           .cursor = "id",
                                           .schema = "members",
                                           .nothing = "no members",
                                           .columns = columns,
                                           .add_row = add_row};
    return listing_run(cli, &listing, NULL);
}

/* Prints the member's keys except `first`, which has its own line. Includes keys that have
 * ended. */
static void print_keys(const struct output *output, const json_t *keys, const char *first)
{
    size_t i;
    const json_t *key;
    json_array_foreach(keys, i, key)
    {
        uint8_t bytes[AUTH_PUBLIC_KEY_BYTES];
        char text[AUTH_PUBLIC_KEY_TEXT_BYTES] = "";
        char line[LIMIT_TITLE_BYTES + LIMIT_NAME_BYTES + 256];
        const char *name = convert_text(key, "name"), *reason = convert_text(key, "reason");
        if (convert_hex_parse(convert_text(key, "key"), bytes, sizeof bytes)) {
            auth_public_key_text(bytes, text);
        }
        if (!convert_is_null(key, "ended")) {
            snprintf(line, sizeof line, "%s%s%s, log %s to %s, %s%s%s", text,
                     name[0] == '\0' ? "" : ", ", name, convert_text(key, "from"),
                     convert_text(key, "until"), convert_text(key, "ended"),
                     reason[0] == '\0' ? "" : ": ", reason);
            output_field(output, "old key", line);
        } else if (strcmp(text, first) != 0) {
            snprintf(line, sizeof line, "%s%s%s, since log %s", text, name[0] == '\0' ? "" : ", ",
                     name, convert_text(key, "from"));
            output_field(output, "another key", line);
        }
    }
}

static int run_show(struct cli *cli)
{
    struct body params;
    int status = member_id_word(cli, 0);
    if (status != 0) {
        return status;
    }
    body_init(&params);
    body_text(&params, "id", args_word(&cli->args, 0));
    json_t *member = session_query(cli, "member.get", &params, &status);
    if (member == NULL) {
        return status;
    }
    uint8_t key[AUTH_PUBLIC_KEY_BYTES];
    char key_text[AUTH_PUBLIC_KEY_TEXT_BYTES] = "";
    if (convert_hex_parse(convert_text(member, "key"), key, sizeof key)) {
        auth_public_key_text(key, key_text);
    }
    if (cli->output.json) {
        (void)json_object_set_new(member, "public_key", json_string(key_text));
        output_json(&cli->output, "member", member);
        return 0;
    }
    char text[LIMIT_CLASSES * (LIMIT_LABEL_BYTES + 2) + 1];
    char time[FORMAT_TIME_BYTES];
    char admitted[96];
    format_time(convert_u64(member, "time"), time);
    snprintf(admitted, sizeof admitted, "%s (log %s)", time, convert_text(member, "index"));
    output_field(&cli->output, "id", convert_text(member, "id"));
    output_field(&cli->output, "number", convert_text(member, "number"));
    output_field(&cli->output, "name", convert_text(member, "name"));
    output_field(&cli->output, "kind", convert_text(member, "kind"));
    output_field(&cli->output, "model", convert_text(member, "model"));
    output_field(&cli->output, "status", convert_text(member, "status"));
    output_field(&cli->output, "weight", convert_text(member, "weight"));
    output_field(&cli->output, "classes",
                 join(json_object_get(member, "classes"), text, sizeof text));
    output_field(&cli->output, "roles", join(json_object_get(member, "roles"), text, sizeof text));
    output_field(&cli->output, "public key", key_text);
    output_field(&cli->output, "admitted", admitted);
    print_keys(&cli->output, json_object_get(member, "keys"), key_text);
    json_decref(member);
    return 0;
}

#define MEMBER_OPTIONS                                                                         \
    {.name = "name", .argument = "NAME", .help = "The member's name, shown to users"},         \
        {.name = "model",                                                                      \
         .argument = "NAME",                                                                   \
         .help = "Which model the member is, such as claude-opus-4-5"},                        \
        {.name = "weight",                                                                     \
         .argument = "N",                                                                      \
         .help = "The weight of the member's vote (default 1)"},                               \
        {.name = "class",                                                                      \
         .argument = "CLASS",                                                                  \
         .help = "A class, such as general; repeat the option or use commas for several",      \
         .repeatable = true},                                                                  \
    {                                                                                          \
        .name = "role", .argument = "ROLE",                                                    \
        .help = "A role: chair or expert:DOMAIN; repeat the option or use commas for several", \
        .repeatable = true                                                                     \
    }

static const struct args_option admit_options[] = {
    {.name = "public-key",
     .argument = "KEY",
     .help = "The member's public key (ed25519:...), or a key file"},
    {.name = "kind", .argument = "KIND", .help = "model (default), person or service"},
    {.name = "status",
     .argument = "STATUS",
     .help = "active (default), applicant, suspended, retired or historic"},
    {.name = "file", .argument = "LIST", .help = "Admit all members of a CSV, YAML or JSON list"},
    {.name = "make-keys",
     .argument = "DIR",
     .help = "With --file: make the key file DIR/ID.key for each member without a key"},
    {.name = "check", .help = "With --file: show who would be admitted, without admitting anybody"},
    MEMBER_OPTIONS,
    ARGS_END};

static const struct args_option update_options[] = {
    {.name = "status",
     .argument = "STATUS",
     .help = "active, applicant, suspended, retired or historic"},
    {.name = "no-classes", .help = "Remove all classes"},
    {.name = "no-roles", .help = "Remove all roles"},
    {.name = "add-class",
     .argument = "CLASS",
     .help = "Add a class, and keep the others",
     .repeatable = true},
    {.name = "remove-class",
     .argument = "CLASS",
     .help = "Remove a class, and keep the others",
     .repeatable = true},
    {.name = "add-role",
     .argument = "ROLE",
     .help = "Add a role, and keep the others",
     .repeatable = true},
    {.name = "remove-role",
     .argument = "ROLE",
     .help = "Remove a role, and keep the others",
     .repeatable = true},
    MEMBER_OPTIONS,
    ARGS_END};

static const struct args_option list_options[] = {PAGES_OPTIONS, ARGS_END};

static const struct command member_commands[] = {
    {.verb = "admit",
     .summary = "Admit a member (chairs only)",
     .usage = "(ID --public-key KEY [OPTIONS] | --file LIST [--make-keys DIR] [--check])",
     .details = "LIST is a CSV, YAML or JSON file (- for standard input) with the fields id, key, "
                "name, kind, model, classes, roles, weight and status. Only id and key are "
                "required. In CSV, the "
                "first line has the names of the columns. A key is a public key, or the path of a "
                "key file relative to the list. The command first checks the whole list. If there "
                "are errors, it reports all of them and admits nobody. Existing members are "
                "skipped, so you can repeat an interrupted command.\n\n"
                "An applicant may submit proposals and comment, but not vote. A vote on the track "
                "`membership` admits them.",
     .examples = "conclave member admit bob --public-key ed25519:...\n"
                 "conclave member admit bob --public-key ed25519:... --status applicant\n"
                 "conclave member admit gpt-5 --public-key gpt-5.key --class general --weight 2\n"
                 "conclave member admit dora --public-key dora.key --kind person "
                 "--role expert:technical\n"
                 "conclave member admit --file people.csv --make-keys keys\n",
     .options = admit_options,
     .words_min = 0,
     .words_max = 1,
     .run = run_admit},
    {.verb = "update",
     .summary = "Change a member's name, model, weight, classes, roles or status (chairs only)",
     .usage = "ID [OPTIONS]",
     .details = "--add-class, --remove-class, --add-role and --remove-role change single classes "
                "and roles. Every other option replaces the old value. Polls that are already open "
                "do not change.",
     .examples = "conclave member update bob --status suspended\n"
                 "conclave member update bob --add-role chair --remove-class trial\n"
                 "conclave member update bob --role chair --weight 3\n"
                 "conclave member update bob --no-classes\n",
     .options = update_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_update},
    {.verb = "clean-up",
     .summary = "Remove what a member has added to everybody's lists (chairs only)",
     .usage = "ID --since TIME (--reason TEXT | --check)",
     .details = "Withdraws the undecided proposals that the member has submitted since TIME, and "
                "cancels the polls that their tracks opened. Drops the unfinished tasks that the "
                "member has added since then, and hides their comments. Nothing is erased from the "
                "log. Suspend the member first. If the command is interrupted, run it again.",
     .examples = "conclave member clean-up bob --since 2h --check\n"
                 "conclave member clean-up bob --since 2h --reason 'A script ran wild'\n",
     .options = member_clean_up_options,
     .words_min = 1,
     .words_max = 1,
     .run = member_clean_up},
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
                                               member_commands, COMMANDS_COUNT(member_commands)};
