/* Reads lists in CSV, YAML or JSON into rows of fields.
 *
 * list_read detects the format, decodes the file and calls the reader of the format. The reader
 * finds the fields by a table of column names, and reports every value that is invalid or ambiguous
 * as a problem. A field may have several values in a row, such as the classes of a member. A
 * missing or empty field has none.
 */
#ifndef CONCLAVE_LIST_H
#define CONCLAVE_LIST_H

#include "client/list/table.h"
#include "shell/files/problems.h"
#include "shell/files/tree.h"

#define LIST_FILE_BYTES  (256u * 1024u * 1024u)
#define LIST_VALUE_BYTES (8u * 1024u * 1024u)     /* limit of one value; in CSV, of one row */
#define LIST_VALUES_MAX  (20u * LIST_ENTRIES_MAX) /* most values in JSON or YAML */
#define LIST_ALIAS_BYTES (32u * 1024u * 1024u)

/* Reads a file into `contents` as UTF-8, for list_read. Checks the limits while it reads,
 * and stops at the first one that is passed. Returns 0, or the exit status after it has printed an
 * error. `nothing_done` is as for problems_report. */
int list_load(struct cli *cli, const char *path, struct buffer *contents, const char *nothing_done)
    MUST_USE;

/* Reads `contents` into rows, and modifies `contents` while decoding it. Adds errors to `problems`
 * and keeps the rows without errors. `fields` must outlive the list. Call list_close in any
 * case. */
void list_read(struct list *list, const struct list_field *fields, size_t field_count,
               struct buffer *contents, struct problems *problems);

/* Returns how a spreadsheet has damaged `text` and how to repair it, or NULL if the text is intact.
 * Damage is a long number that became 1.2E+5, an error such as #NAME?, or #### from a narrow
 * column. */
const char *list_spreadsheet_damage(const char *text);

/* --- For the readers of the formats --- */

/* Adds an unknown column to list->unused. If the name resembles a field's main name, reports a
 * problem instead. */
void list_note_unused(struct list *list, struct slice name, uint32_t line,
                      struct problems *problems);

/* Adds a name to list->unused. */
void list_add_unused(struct list *list, struct slice name);

enum list_format {
    LIST_CSV,
    LIST_JSON,
    LIST_YAML,
    LIST_JSON_OR_YAML /* YAML only if it is not valid JSON */
};

/* Returns the format of a file by its name and the start of its text. */
enum list_format list_format_of(const char *file, struct slice start);

extern const struct bounds_limits list_limits;
extern const struct tree_limits list_yaml_limits;

/* Adds the fault of a table that has been read, if it has one. */
void list_report_fault(const struct list_table *table, struct problems *problems);

/* The readers for each format. The text must be UTF-8. */
void list_read_csv(struct list *list, struct slice text, struct problems *problems);
void list_read_tree(struct list *list, enum list_format format, struct buffer *contents,
                    struct problems *problems);

#endif
