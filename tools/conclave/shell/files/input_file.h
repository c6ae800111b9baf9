/* Reads the files that the user names, and reports what is wrong with them. */
#ifndef CONCLAVE_INPUT_FILE_H
#define CONCLAVE_INPUT_FILE_H

#include "common/base/bounded_file.h"
#include "shell/frame/cli.h"

/* Prints a problem of the text file `name`, with its line. Returns the exit status. */
struct saved_text_problem;
int input_file_problem(struct cli *cli, const char *name, const struct saved_text_problem *problem);

#define INPUT_FILE_ENCODING_OPTION                                                                 \
    {                                                                                              \
        .name = "encoding", .argument = "NAME", .help = "The encoding of files that are not UTF-8" \
    }

/* Converts the contents of the text file `name` with saved_text_decode. If the command has
 * INPUT_FILE_ENCODING_OPTION, applies it, or else shows how the file reads in common encodings.
 * Returns 0, or the exit status after an error message with the file's name and the line. */
int input_file_decode(struct cli *cli, const char *name, struct buffer *contents) MUST_USE;

/* Reads a file of at most `limit` bytes, or standard input for "-". Returns 0 or the exit
 * status. */
int input_file_read(struct cli *cli, const char *path, size_t limit, struct buffer *contents)
    MUST_USE;

/* Calls input_file_read and input_file_decode. */
[[nodiscard]] int input_file_read_text(struct cli *cli, const char *path, size_t limit,
                                       struct buffer *contents);

/* Like input_file_read, but first lets `check` read pieces of the file, with little memory. If
 * `check` returns false, stops and leaves `contents` incomplete. The caller then reports why. */
typedef bool input_file_checker(struct bounded_file *input, void *context);
int input_file_check(struct cli *cli, const char *path, size_t limit, struct buffer *contents,
                     input_file_checker *check, void *context) MUST_USE;

#endif
