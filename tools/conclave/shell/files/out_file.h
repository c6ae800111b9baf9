/* Writes the files that users name with --out or --metrics. */
#ifndef CONCLAVE_OUT_FILE_H
#define CONCLAVE_OUT_FILE_H

#include "shell/frame/cli.h"

/* Replaces the file as a whole. An existing file keeps its mode, because it may be private. If
 * `changed` is not NULL, a file that has these contents already is not written, and `changed` is
 * set to whether it was. Returns 0 or the exit status. */
int out_file_write(struct cli *cli, const char *path, struct slice text, bool *changed) MUST_USE;

/* Like out_file_write, for contents that need not fit into memory. `write` writes them to the
 * stream, and returns false if it could not make them. */
int out_file_stream(struct cli *cli, const char *path, bool (*write)(FILE *stream, void *context),
                    void *context) MUST_USE;

#endif
