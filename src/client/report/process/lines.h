/* Lists the acts of a report twice: each of them whole, and as short lines for people. Acts that
 * differ only in their subjects share a line, such as 50 admissions by one chair. An admission with
 * another weight or another group gets a line of its own, so that it cannot hide among them. */
#ifndef REPORT_LINES_H
#define REPORT_LINES_H

#include "client/answer/answer.h"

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
    struct answer acts;   /* `acts` of the report */
    struct answer drafts; /* the unfinished lines, by what their acts have in common */
};

void lines_open(struct lines *lines, struct scope *scope);
void lines_add(struct lines *lines, const struct act *act);

/* Returns `lines` of the report, in the order of their first acts. */
struct answer lines_finish(const struct lines *lines) MUST_USE;

#endif
