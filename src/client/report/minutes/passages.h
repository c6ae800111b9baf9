/* Finds the passage in which two versions of a text differ. */
#ifndef REPORT_PASSAGES_H
#define REPORT_PASSAGES_H

#include "client/answer/scope.h"

struct passages {
    const char *before, *after; /* one is "" if the change only inserts or only removes */
};

/* Leaves out the whole lines and sentences with which both texts begin and end. */
struct passages passages_that_differ(struct scope *scope, const char *before, const char *after);

#endif
