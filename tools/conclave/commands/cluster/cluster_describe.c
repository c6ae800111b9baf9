/* See cluster_describe.h. */
#include "commands/cluster/cluster_describe.h"

#include "shared/session/session.h"

const struct args_option cluster_describe_options[] = {
    {.name = "name", .argument = "NAME", .help = "The group's name"},
    {.name = "logo", .argument = "FILE", .help = "A PNG, JPEG or WebP picture of at most 32 KiB"},
    {.name = "no-logo", .help = "Remove the logo"},
    {.name = "site", .argument = "URL", .help = "The address of the group's pages; empty: none"},
    ARGS_END};

int cluster_run_describe(struct cli *cli)
{
    const char *name = args_text(&cli->args, "name");
    const char *path = args_text(&cli->args, "logo");
    const char *site = args_text(&cli->args, "site");
    bool removes = args_given(&cli->args, "no-logo");
    struct buffer *logo = scope_buffer(&cli->scope, LIMIT_COMMAND_BYTES);
    if (path != NULL ? removes : name == NULL && site == NULL && !removes) {
        return cli_usage(cli, "give --name, --site, or one of --logo and --no-logo");
    }
    if (logo == NULL) {
        return cli_no_memory(cli);
    }
    if (path != NULL) {
        TRY(input_file_read(cli, path, LIMIT_LOGO_BYTES, logo));
    }
    if (path != NULL && logo->size == 0) {
        return cli_usage(cli, "--logo %s: the file is empty", path);
    }
    struct slice picture = removes ? slice_of("", 0) : buffer_slice(logo);
    struct answer reply =
        cli_submit(cli, "cluster.describe",
                   PARAMS(param_text("name", name), param_text("site", site),
                          param_if(path != NULL || removes, param_bytes("logo", picture))));
    const char *renamed = name == NULL ? "" : scope_format(&cli->scope, "the name is now %s", name);
    return cli_done(cli, reply,
                    scope_join(&cli->scope, "; ", scope_safe(&cli->scope, renamed),
                               site != NULL ? "set the site" : "",
                               removes        ? "removed the logo"
                               : path != NULL ? "set the logo"
                                              : ""));
}
