/* The origin of an imported text: its number, its author and its date, as its files state them.
 * Such files come from templates, so any of these can be a placeholder. Pure functions. */
#ifndef CONCLAVE_IMPORT_ORIGIN_H
#define CONCLAVE_IMPORT_ORIGIN_H

#include "client/answer/answer.h"

/* Returns a value without a remark in parentheses: "039" for "039 (a draft)". */
const char *origin_without_remark(struct scope *scope, const char *value);

/* Returns whether a value stands for none: "N/A (not yet)", "TBD", "[Your name]", "YYYY-MM-DD". */
bool origin_is_placeholder(const char *value);

/* Returns the number of a proposal, or "" if its file's name has none. That is the number in a
 * heading such as "012: Votes" if the name has it too, and otherwise the start of the name. */
const char *origin_number(struct scope *scope, const char *file_name, const char *heading);

/* Returns the day of a time such as "2025-09-07T10:00:00Z", or NULL for any other text. */
const char *origin_day(struct scope *scope, const char *time);

/* Returns the field `imported` of a proposal, which the scope owns. Leaves out values that are NULL
 * or placeholders. A date in an unknown form stays as it was written. */
json_t *origin_field(struct scope *scope, const char *author, const char *date);

#endif
