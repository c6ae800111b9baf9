/* conclave context: lists, chooses, renames and removes the contexts that `login` has stored. */
#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "common/base/whole_file.h"
#include "shared/contexts/describe.h"
#include "shared/session/target.h"
#include "shell/terminal/shell_word.h"

static bool is_same(const char *name, const char *other)
{
    return other != NULL && strcmp(name, other) == 0;
}

/* Finds the context that the options, the environment or the user's choice name, or NULL. */
static int read_chosen(struct cli *cli, const char **name)
{
    *name = target_setting(cli, "context", "CONCLAVE_CONTEXT");
    return *name != NULL ? 0 : contexts_read_current(cli, name);
}

static int run_list(struct cli *cli)
{
    struct contexts all;
    const char *current = NULL;
    TRY(contexts_read_all(cli, &all));
    TRY(contexts_read_current(cli, &current));
    if (args_given(&cli->args, "names") && !cli->output.json) {
        for (size_t i = 0; i < all.count; i++) {
            output_print(&cli->output, OUTPUT_PLAIN, "%s\n", all.items[i].name);
        }
        return 0;
    }
    describe_warn_of_variables(cli, current);
    if (cli->output.json) {
        json_t *items = json_array();
        for (size_t i = 0; i < all.count; i++) {
            (void)json_array_append_new(
                items, describe_json(cli, &all.items[i], is_same(all.items[i].name, current)));
        }
        output_json(&cli->output, "contexts", json_pack("{s:o}", "items", items));
        return 0;
    }
    struct output_table table;
    output_table_init(&table);
    output_table_column(&table, "NAME", OUTPUT_LEFT);
    output_table_column(&table, "CURRENT", OUTPUT_LEFT);
    output_table_column(&table, "MEMBER", OUTPUT_LEFT);
    output_table_column(&table, "ASSEMBLY", OUTPUT_SHRINK);
    output_table_column(&table, "ADDRESS", OUTPUT_SHRINK);
    for (size_t i = 0; i < all.count; i++) {
        const struct saved_context *context = &all.items[i];
        const char *member = describe_member(&cli->scope, context);
        output_table_cell(&table, context->name);
        output_table_cell(&table, is_same(context->name, current) ? "*" : "");
        output_table_cell(&table, member == NULL ? "-" : member);
        output_table_cell(&table, context->assembly == NULL ? "-" : context->assembly);
        output_table_cell(&table, context->problem == NULL ? context->address : context->problem);
    }
    output_table_finish(&table, &cli->output, "no contexts: make one with `conclave login URL`");
    return 0;
}

static int run_show(struct cli *cli)
{
    const char *name = args_word(&cli->args, 0);
    const char *current = NULL;
    struct saved_context context;
    if (name == NULL) {
        TRY(read_chosen(cli, &name));
    }
    if (name == NULL) {
        return cli_error(cli, CONCLAVE_NOT_FOUND,
                         "`conclave context use NAME` chooses one, and `conclave login` makes one",
                         "there is no current context");
    }
    TRY(contexts_open(cli, name, &context));
    TRY(contexts_read_current(cli, &current));
    if (cli->args.word_count == 0) {
        describe_warn_of_variables(cli, name);
    }
    if (cli->output.json) {
        output_json(&cli->output, "context", describe_json(cli, &context, is_same(name, current)));
    } else {
        describe_print(cli, &context, is_same(name, current));
        output_field(&cli->output, "file", contexts_file(&cli->scope, name));
    }
    return 0;
}

/* Prints the result of a change to the context `name`, which may be NULL. */
static int done(struct cli *cli, const char *name, const char *line)
{
    if (cli->output.json) {
        output_json(&cli->output, "context_changed",
                    json_pack("{s:s, s:s?}", "change", cli->command->verb, "name", name));
    } else if (!cli->output.quiet) {
        output_print(&cli->output, OUTPUT_PLAIN, "%s\n", scope_safe(&cli->scope, line));
    }
    return 0;
}

static int run_use(struct cli *cli)
{
    const char *name = args_word(&cli->args, 0);
    struct saved_context context;
    if ((name == NULL) != args_given(&cli->args, "unset")) {
        return cli_usage(cli, "give either the name of a context or --unset");
    }
    TRY(contexts_lock(cli, &cli->scope));
    if (name != NULL) {
        TRY(contexts_open(cli, name, &context));
    }
    TRY(contexts_write_current(cli, name));
    describe_warn_of_variables(cli, name);
    return done(cli, name,
                name == NULL ? "no context is current"
                             : scope_format(&cli->scope, "the current context is %s, at %s", name,
                                            context.address));
}

/* Takes the lock for a change to the context `name`, and finds out whether it is the current one.
 */
static int begin_change(struct cli *cli, const char *name, bool *is_current)
{
    const char *current = NULL;
    int status = contexts_lock(cli, &cli->scope);
    status = status == 0 ? contexts_check_exists(cli, name) : status;
    status = status == 0 ? contexts_read_current(cli, &current) : status;
    *is_current = is_same(name, current);
    return status;
}

static int run_rename(struct cli *cli)
{
    const char *from = args_word(&cli->args, 0);
    const char *to = args_word(&cli->args, 1);
    bool is_current = false;
    TRY(contexts_check_name(cli, to));
    TRY(begin_change(cli, from, &is_current));
    const char *path = contexts_file(&cli->scope, to);
    if (access(path, F_OK) == 0) {
        return cli_error(cli, CONCLAVE_DUPLICATE_ID, "choose another name",
                         "there is a context %s already", to);
    }
    if (!whole_file_move(contexts_file(&cli->scope, from), path)) {
        return cli_error(cli, CONCLAVE_IO, "", "%s cannot be written: %s", path, strerror(errno));
    }
    if (is_current) {
        TRY(contexts_write_current(cli, to));
    }
    return done(cli, to, scope_format(&cli->scope, "renamed %s to %s", from, to));
}

/* Returns the line about a removed context, with the way back to its key. */
static const char *removed_line(struct scope *scope, const struct saved_context *context)
{
    if (context->problem != NULL || access(context->key, F_OK) != 0) {
        return scope_format(scope, "removed the context %s", context->name);
    }
    return scope_format(scope,
                        "removed the context %s. Its key stays, and works with `conclave login %s "
                        "--key %s`",
                        context->name, shell_word(scope, context->address),
                        shell_word(scope, context->key));
}

static int run_remove(struct cli *cli)
{
    const char *name = args_word(&cli->args, 0);
    struct saved_context context;
    bool is_current = false;
    TRY(begin_change(cli, name, &is_current));
    if (is_current) {
        TRY(contexts_write_current(cli, NULL));
    }
    const char *path = contexts_file(&cli->scope, name);
    contexts_read(&cli->settings, name, &context);
    return unlink(path) == 0
               ? done(cli, name, removed_line(&cli->scope, &context))
               : cli_error(cli, CONCLAVE_IO, "", "%s cannot be removed: %s", path, strerror(errno));
}

static const struct args_option list_options[] = {
    {.name = "names", .help = "Print only the names, one a line"}, ARGS_END};
static const struct args_option use_options[] = {
    {.name = "unset", .help = "Use no context unless a command names one"}, ARGS_END};

static const struct command commands[] = {
    {.verb = "list",
     .summary = "List the contexts",
     .examples = "conclave context list\n",
     .options = list_options,
     .run = run_list},
    {.verb = "show",
     .summary = "Show a context: its address, cluster and key file",
     .usage = "[NAME]",
     .examples = "conclave context show\n",
     .words_max = 1,
     .run = run_show},
    {.verb = "use",
     .summary = "Choose the context of later commands",
     .usage = "NAME|--unset",
     .details = "This holds for all your terminals. CONCLAVE_CONTEXT chooses a context for one "
                "terminal, and --context for one command.",
     .examples = "conclave context use garden-club\n",
     .options = use_options,
     .words_max = 1,
     .run = run_use},
    {.verb = "rename",
     .summary = "Give a context another name",
     .usage = "NAME NEW-NAME",
     .examples = "conclave context rename garden-club garden\n",
     .words_min = 2,
     .words_max = 2,
     .run = run_rename},
    {.verb = "remove",
     .summary = "Remove a context, but not its key file",
     .usage = "NAME",
     .details = "The key stays valid. To end it, run `conclave key remove` first.",
     .examples = "conclave context remove garden\n",
     .words_min = 1,
     .words_max = 1,
     .run = run_remove},
};

const struct command_group cli_group_context = {"context", "Switch between assemblies and keys",
                                                commands, COUNT_OF(commands)};
