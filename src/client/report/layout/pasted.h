/* Turns cells that were pasted from a spreadsheet into a table of Markdown. The pages have the same
 * rules in lib/pasted.ts (docs/guides/DOCUMENTS.md, "Tables"). */
#ifndef REPORT_PASTED_H
#define REPORT_PASTED_H

#include "client/answer/scope.h"

/* Returns the text, in which each run of lines with tabs has become a table. */
const char *pasted_to_tables(struct scope *scope, const char *markdown) MUST_USE;

#endif
