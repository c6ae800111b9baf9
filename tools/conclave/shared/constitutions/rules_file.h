/* Reads a constitution that people wrote, in YAML or JSON, into the map of constitution.apply.
 *
 * The keys keep the order of the file. So the same file always has the same hash, whatever its
 * encoding, layout and comments. */
#ifndef CONCLAVE_RULES_FILE_H
#define CONCLAVE_RULES_FILE_H

#include "client/answer/body.h"
#include "shared/constitutions/form.h"
#include "shell/files/tree.h"

/* The text may be larger than the map, because of its comments. */
#define RULES_FILE_TEXT_BYTES (4u * LIMIT_CONSTITUTION_BYTES)

struct rules_file {
    const char *path;
    const struct form *form; /* of the whole file */
    struct buffer text;      /* in UTF-8, with line feeds */
    struct buffer packed;    /* the map */
    struct answer file;      /* the map, in the form of answers */
    struct tree tree;
    uint32_t root; /* the node of the map */
};

/* Prepares to read a constitution. For a file with effects, set `form` to &form_of_effects. */
void rules_file_init(struct rules_file *draft, const char *path);
void rules_file_close(struct rules_file *draft);

/* Parses draft->text. Returns false after adding all problems of its form. */
bool rules_file_parse(struct rules_file *draft, struct scope *scope, struct problems *problems)
    MUST_USE;

/* Appends `text` to draft->text, and parses it. Returns 0 or the exit status. */
int rules_file_take(struct cli *cli, struct rules_file *draft, const char *text) MUST_USE;

/* Reads and parses the file, or standard input for "-". Returns 0 or the exit status. */
int rules_file_read(struct cli *cli, struct rules_file *draft) MUST_USE;

/* Asks the node whether the file can be adopted, and reports a refusal with its line
 * (rules_file_check.c). Returns 0 or the exit status. */
int rules_file_check(struct cli *cli, const struct rules_file *draft) MUST_USE;

/* Writes the fields of a constitution.apply that replaces `in_force`, an answer of constitution.get
 * that may be missing. Returns false if it omits the file's text, because that does not fit into a
 * command beside `other_bytes`. */
bool rules_file_write(const struct rules_file *draft, struct answer in_force, size_t other_bytes,
                      struct body *apply);

/* Writes the field `effects` of a proposal whose only effect is `apply`. */
enum conclave_code rules_file_write_amendment(const struct body *apply, struct body *proposal)
    MUST_USE;

/* Returns the node at a `place` of constitution.check, or else the nearest one around it. */
const struct tree_node *rules_file_find(const struct rules_file *draft, struct answer place);

#endif
