/* See input_file.h. */
#include "shell/files/input_file.h"

#include <errno.h>
#include <string.h>

#include "client/list/encodings.h"
#include "common/codec/saved_text.h"

int input_file_check(struct cli *cli, const char *path, size_t limit, struct buffer *contents,
                     input_file_checker *check, void *context)
{
    ASSERT(cli != NULL && path != NULL && contents != NULL);
    bool standard = strcmp(path, "-") == 0;
    FILE *file = standard ? stdin : fopen(path, "rbe");
    if (file == NULL) {
        return cli_error(cli, errno == ENOENT ? CONCLAVE_NOT_FOUND : CONCLAVE_IO, "",
                         "%s cannot be read: %s", path, strerror(errno));
    }
    struct bounded_file input;
    bounded_file_begin(&input, file, limit, contents);
    bool passed = check == NULL || check(&input, context);
    enum conclave_code code = passed ? bounded_file_finish(&input) : input.status;
    const char *why = strerror(errno);
    bounded_file_close(&input);
    if (!standard) {
        (void)fclose(file);
    }
    char size[BOUNDED_FILE_SIZE_BYTES];
    switch (code) {
    case CONCLAVE_OK:
        return 0;
    case CONCLAVE_TOO_LARGE:
        return cli_error(cli, code, "", "%s has more than %zu bytes: the limit is %s", path, limit,
                         bounded_file_size_text(limit, size));
    case CONCLAVE_IO:
        return cli_error(cli, code, "", "%s cannot be read: %s", path, why);
    default:
        return cli_error(cli, code, NULL, "%s", conclave_code_text(code));
    }
}

int input_file_read(struct cli *cli, const char *path, size_t limit, struct buffer *contents)
{
    return input_file_check(cli, path, limit, contents, NULL, NULL);
}

int input_file_problem(struct cli *cli, const char *name, const struct saved_text_problem *problem)
{
    return problem->line == 0 ? cli_error(cli, CONCLAVE_USAGE, "", "%s: %s", name, problem->text)
                              : cli_error(cli, CONCLAVE_USAGE, "", "%s:%d: %s", name, problem->line,
                                          problem->text);
}

static bool has_encoding_option(const struct command *command)
{
    const struct args_option *option = command == nullptr ? nullptr : command->options;
    while (option != nullptr && option->name != nullptr && strcmp(option->name, "encoding") != 0) {
        option++;
    }
    return option != nullptr && option->name != nullptr;
}

int input_file_decode(struct cli *cli, const char *name, struct buffer *contents)
{
    ASSERT(cli != NULL && name != NULL && contents != NULL);
    struct saved_text_problem problem;
    if (saved_text_decode(contents, args_text(&cli->args, "encoding"), &problem)) {
        return 0;
    }
    if (!problem.needs_encoding || !has_encoding_option(cli->command)) {
        return input_file_problem(cli, name, &problem);
    }
    struct answer readings = encodings_offer(&cli->scope, buffer_slice(contents));
    struct builder choices = builder_begin(&cli->scope);
    answer_foreach (reading, readings, "") {
        builder_add_item(&choices, ", ",
                         answer_format(reading, "--encoding {encoding} for \"{sample}\""));
    }
    return cli_error(cli, CONCLAVE_USAGE,
                     scope_format(&cli->scope, "or name its encoding: %s",
                                  choices.size > 0 ? choices.text : "--encoding UTF-16LE"),
                     "%s:%d: %s", name, problem.line, problem.text);
}

int input_file_read_text(struct cli *cli, const char *path, size_t limit, struct buffer *contents)
{
    TRY(input_file_read(cli, path, limit, contents));
    return input_file_decode(cli, strcmp(path, "-") == 0 ? "standard input" : path, contents);
}
