/* Reads a file with one map, in JSON or YAML, such as a track, and gives errors their line.
 *
 * While the file is open, it is cli->source. An error then begins with "FILE:LINE: " if the command
 * has pointed at a value, or if the cluster has refused a command and its error names something in
 * the file. map_file_point does the pointing. */
#ifndef CONCLAVE_MAP_FILE_H
#define CONCLAVE_MAP_FILE_H

#include "shell/frame/cli.h"
#include "shell/files/tree.h"

/* Limits the file's size, and also that of its expanded aliases. */
#define MAP_FILE_BYTES  LIMIT_FRAME_BYTES
#define MAP_FILE_VALUES 100000u

struct map_file {
    const char *path;
    json_t *value; /* an object, which the command may change */
    struct tree tree;
    const json_t *at; /* the value that errors are about, set by map_file_point */
    const char *at_key;
};

/* Reads a file, or standard input for "-", in any encoding of saved_text.h. Booleans of YAML become
 * booleans, and integers become strings of decimal digits (see convert_restore_integers). Below the
 * keys in `text_keys`, a list that ends with NULL, both stay as they were typed. If `text_keys` is
 * NULL, the file must be JSON. Returns 0 or the exit status. Call map_file_close in any case. */
int map_file_open(struct cli *cli, struct map_file *file, const char *path,
                  const char *const *text_keys) MUST_USE;
void map_file_close(struct cli *cli, struct map_file *file);

/* Parses decoded text with one map or list into an empty tree, for a caller that walks the tree
 * itself. problems->file is the file's name. Returns false after a problem. */
bool map_file_read_tree(struct tree *tree, struct buffer *text, bool *is_json,
                        struct problems *problems) MUST_USE;

/* Says that the following errors are about `key` in `value`, or about `value` itself if it has no
 * such key or `key` is NULL. A `value` of NULL ends this. Does nothing if no file is open. */
void map_file_point(const struct cli *cli, const json_t *value, const char *key);

/* Points at the first number with a fraction or exponent. */
void map_file_point_at_real(const struct cli *cli);

/* Changes the quoted text "true" or "false" to a boolean, because earlier releases accept it. `map`
 * may be NULL. */
void map_file_flag(json_t *map, const char *key);

/* Returns the line of the file that an error is about, or 0 if it is unknown (map_file_line.c).
 * `reply` is the cluster's reply, or NULL. */
unsigned map_file_line(const struct map_file *file, enum conclave_code code, const char *message,
                       const json_t *reply);

#endif
