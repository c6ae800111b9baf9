/* The parts of the documentation that are made from src/common/schema and the table of the command
 * line.
 */
#ifndef REFERENCE_REFERENCE_H
#define REFERENCE_REFERENCE_H

#include <jansson.h>
#include <stdio.h>

#define TYPES_NAME_BYTES 128u

/* Prints a table of docs/reference/PROTOCOL.md: "commands", "methods", "shapes", "events" or
 * "roles". */
void protocol_print(FILE *file, const char *table);

/* Prints the table "routes" of docs/reference/HTTP.md. */
void http_print(FILE *file, const char *table);

/* Prints tools/clients/typescript/src/answers.ts. */
void types_print(FILE *file, const char *name);

/* Prints tools/clients/python/src/conclave/answers.py. */
void python_print(FILE *file, const char *name);

/* Returns the alternatives of a union, which are schemas or words, or NULL. */
const json_t *types_alternatives(const json_t *schema);

/* Returns whether the schema of an object requires this field. */
bool types_is_required(const json_t *object, const char *name);

/* Writes a name in Pascal case: "poll.get" becomes PollGet. */
void types_pascal_case(char *text, size_t capacity, const char *name);

/* Prints tools/conclave-web/pages/lib/templates.json. */
void templates_print(FILE *file, const char *name);

/* Prints the tables "tools" and "prompts" of docs/guides/AGENTS.md. */
void agents_print(FILE *file, const char *table);

#endif
