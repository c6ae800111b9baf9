/* See template.h. */
#include "commands/constitution/template.h"

#include <errno.h>
#include <string.h>

#include "common/base/whole_file.h"

static int write_new(struct cli *cli, const char *path, const char *text)
{
    if (whole_file_write(path, slice_of_text(text), 0666, WHOLE_FILE_NEW)) {
        return 0;
    }
    return errno == EEXIST ? cli_error(cli, CONCLAVE_USAGE, "name another file",
                                       "%s exists, and was not changed", path)
                           : cli_error(cli, errno == ENOSPC ? CONCLAVE_DISK_FULL : CONCLAVE_IO, "",
                                       "%s cannot be written: %s", path, strerror(errno));
}

const char *template_text(const char *name)
{
    const struct template_file *file = template_files;
    while (file->name != NULL && strcmp(file->name, name) != 0) {
        file++;
    }
    return file->text;
}

int template_run(struct cli *cli)
{
    const struct output *output = &cli->output;
    const char *name = args_given(&cli->args, "template") ? args_text(&cli->args, "template")
                                                          : "team";
    const char *path = cli->args.word_count > 0 ? args_word(&cli->args, 0) : "constitution.yaml";
    const char *text = template_text(name);
    if (text == NULL) {
        return cli_usage(cli, "--template %s: choose " TEMPLATES_IN_WORDS, name);
    }
    size_t size = strlen(path);
    if (size > 5 && strcmp(path + size - 5, ".json") == 0) {
        return cli_usage(cli, "%s: templates are YAML, so choose a name that ends in .yaml", path);
    }
    bool is_output = strcmp(path, "-") == 0;
    if (!is_output) {
        TRY(write_new(cli, path, text));
    }
    const char *shown = scope_safe(&cli->scope, path);
    if (output->json) {
        output_json(output, "template",
                    json_pack("{s:s, s:s, s:s}", "template", name, "file", shown, "text", text));
    } else if (is_output) {
        output_print(output, OUTPUT_PLAIN, "%s", text);
    } else if (!output->quiet) {
        output_print(output, OUTPUT_PLAIN,
                     "wrote %s from the template %s\n"
                     "Edit it, and see what it would do: conclave constitution plan %s\n",
                     shown, name, shown);
    }
    return 0;
}
