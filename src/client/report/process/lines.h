/* Lists the acts of a report twice: each of them whole, and as short lines for people. Acts that
 * differ only in their subjects share a line, such as 50 admissions by one chair. An admission with
 * another weight or another group gets a line of its own, so that it cannot hide among them. */
#ifndef REPORT_LINES_H
#define REPORT_LINES_H

#include "client/report/tables/tables.h"

/* Says how acts of one kind share a line. */
struct batch_rule {
    const char *message; /* the last word of the id of its message, after "process.many." */
    const char *subject; /* the field of the body that has one subject, or a list of them */
    /* Further fields that may differ, each between spaces. The line shows all other fields. NULL:
     * all fields may differ. */
    const char *ignored;
};

struct act {
    uint64_t index;
    uint64_t time_ms;
    const char *topic;
    const char *by;      /* "" if nobody acted */
    const char *command; /* its kind, or "" */
    struct answer body;  /* its scope takes the texts that lines_add makes */
    struct answer notice;
    const char *text;
    const char *short_text;         /* for its line */
    uint64_t weight;                /* see `weight` of a line in the report */
    const struct batch_rule *batch; /* NULL: it shares a line only with acts of the same text */
};

struct lines {
    struct answer acts;     /* `acts` of the report, a long list */
    struct names *keys;     /* numbers the lines by what their acts have in common */
    struct spill *drafts;   /* for each line, what its acts add up to */
    struct answer firsts;   /* a long list with the fields of each line's first act */
    struct names *subjects; /* "LINE/SUBJECT" for the subjects of each line */
};

void lines_open(struct lines *lines, struct scope *scope);
void lines_add(struct lines *lines, const struct act *act);

/* Returns `lines` of the report as a long list, in the order of their first acts. */
struct answer lines_finish(const struct lines *lines) MUST_USE;

#endif
