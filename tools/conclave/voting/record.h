/* Decision records: one Markdown file for each decision, after MADR 4.0.0 (Markdown Architectural
 * Decision Records, https://adr.github.io/madr/).
 *
 * record.c           writes a record, with libcmark and libyaml
 * record_options.c   writes the options, and which of them was chosen
 * record_context.c   finds what a proposal says about its context
 * record_export.c    queries the cluster, and keeps a directory of records up to date
 *
 * The same decision always gives the same bytes. Texts of members stay text: libcmark escapes
 * them.
 */
#ifndef CONCLAVE_RECORD_H
#define CONCLAVE_RECORD_H

#include <cmark.h>

#include "frame/session.h"

/* The answers that a record is made of. */
struct record {
    struct answer decision; /* with its tasks (proposals/task_print.h) */
    struct answer proposal; /* missing if the question is not about a proposal */
    struct answer ballots;  /* the first page of the poll's ballots */
};

#define RECORD_BYTES (4u * LIMIT_FRAME_BYTES)

/* Appends the record to `markdown`, whose limit should be RECORD_BYTES. Returns the error of the
 * buffer. */
enum conclave_code record_write(const struct record *record, struct buffer *markdown) MUST_USE;

/* Returns the name of the record's file: "lunch~pizza.md" for lunch/pizza. Every decision has its
 * own name, which needs no escaping in links, and is valid on all systems. */
const char *record_name(struct scope *scope, const char *decision) MUST_USE;

/* Appends the blocks of the proposal's text that describe its context to `parent`. These are the
 * sections with names such as "Abstract" and "Motivation", or the first section. HTML becomes
 * text. */
void record_add_context(cmark_node *parent, const char *body);

/* Adds the section "Considered Options" of a question. */
void record_add_options(cmark_node *document, struct answer tally);

/* Adds the winners of a question with several options: "Chosen option: "fox", because ". */
void record_add_winners(cmark_node *line, struct answer tally);

/* Adds who won and why, for a question with several options. */
void record_add_count(cmark_node *document, struct answer tally);

/* Runs `decision show --format madr`. */
int record_show(struct cli *cli, struct answer decision) MUST_USE;

/* Runs `decision export DIR`. */
int record_run_export(struct cli *cli) MUST_USE;

#endif
