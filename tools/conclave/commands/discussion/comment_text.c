/* See comment_text.h. */
#include "commands/discussion/comment_text.h"

#include <string.h>
#include <unistd.h>

#include "common/codec/utf8.h"
#include "shell/files/editor.h"
#include "common/codec/saved_text.h"
#include "shared/session/session.h"

static const char scissors[] = "------------------------ >8 ------------------------\n";

/* Opens the editor. The text ends at the scissors line, as in git. */
static int edit(struct cli *cli, const char *before, const char *about, struct buffer *text)
{
    static const char note[] = "Write your text above this line. The line and everything below "
                               "it are ignored.\n";
    const char *problem;
    if (isatty(STDIN_FILENO) != 1) {
        return cli_usage(cli, "give the text, or --file FILE (- for standard input)");
    }
    buffer_append(text, before, strlen(before));
    buffer_append(text, "\n", 1);
    buffer_append(text, scissors, sizeof scissors - 1);
    buffer_append(text, note, sizeof note - 1);
    buffer_append(text, about, strlen(about));
    buffer_append(text, "\n", 1);
    if (text->status != CONCLAVE_OK) {
        return cli_error(cli, text->status, NULL, "%s", conclave_code_text(text->status));
    }
    if (!editor_edit(&cli->scope, text, &problem)) {
        return cli_error(cli, CONCLAVE_IO, "", "%s", problem);
    }
    const uint8_t *cut =
        text->size == 0 ? NULL : memmem(text->data, text->size, scissors, sizeof scissors - 1);
    text->size = cut == NULL ? text->size : (size_t)(cut - text->data);
    return 0;
}

/* Removes white space at the end. */
static void trim(struct buffer *text)
{
    while (text->size > 0 && text->data[text->size - 1] != '\0' &&
           strchr(" \t\r\n", text->data[text->size - 1]) != NULL) {
        text->size--;
    }
}

static int check(struct cli *cli, const struct text_kind *kind, const struct buffer *text)
{
    if (text->size == 0) {
        return cli_usage(cli, "the %s is empty", kind->name);
    }
    if (text->size > kind->most_bytes) {
        return cli_error(cli, CONCLAVE_TOO_LARGE, "",
                         "the %s has %zu bytes, at most %u are allowed", kind->name, text->size,
                         kind->most_bytes);
    }
    if (!codec_utf8_valid(buffer_slice(text))) {
        return cli_usage(cli, "the %s is not valid UTF-8", kind->name);
    }
    if (memchr(text->data, '\0', text->size) != NULL) {
        return cli_usage(cli, "the %s has a NUL character, which is not allowed", kind->name);
    }
    return 0;
}

int comment_text_read_as(struct cli *cli, const struct text_kind *kind, const char *before,
                         const char *about, const char **text)
{
    ASSERT(cli != NULL && before != NULL && about != NULL && text != NULL);
    const char *word = args_word(&cli->args, 1);
    const char *file = args_text(&cli->args, "file");
    struct buffer *contents = scope_buffer(&cli->scope, LIMIT_FRAME_BYTES);
    if (word != NULL && file != NULL) {
        return cli_usage(cli, "use either a text or --file, not both");
    }
    if (contents == NULL) {
        return cli_no_memory(cli);
    }
    if (word != NULL) {
        buffer_append(contents, word, strlen(word));
    } else if (file != NULL) {
        TRY(input_file_read(cli, file, kind->most_bytes, contents));
        TRY(input_file_decode(cli, file, contents));
        saved_text_use_line_feeds(contents);
    } else {
        TRY(edit(cli, before, about, contents));
    }
    trim(contents);
    int status = check(cli, kind, contents);
    if (status != 0) {
        comment_text_keep(cli, buffer_slice(contents));
        return status;
    }
    *text = scope_copy(&cli->scope, buffer_slice(contents));
    return contents->status == CONCLAVE_OK && !cli->scope.failed ? 0 : cli_no_memory(cli);
}

int comment_text_read(struct cli *cli, const char *before, const char *about, const char **text)
{
    static const struct text_kind comment = {"comment", LIMIT_COMMENT_BYTES};
    return comment_text_read_as(cli, &comment, before, about, text);
}

void comment_text_keep(const struct cli *cli, struct slice text)
{
    if (args_word(&cli->args, 1) == NULL && !args_given(&cli->args, "file") && text.size > 0) {
        editor_keep(&cli->output, "comments", text);
    }
}
