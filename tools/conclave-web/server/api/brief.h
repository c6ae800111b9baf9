/* Shortens a report for the parameter `brief`, because a page shows only a part of the lists that
 * grow with the number of members. */
#ifndef WEB_API_BRIEF_H
#define WEB_API_BRIEF_H

#include "client/answer/answer.h"

/* Empties `process.acts` and `rationales.copies`, keeps the most active of `people` in their order,
 * and adds `more_people`. Likewise keeps the first of `silent`. Keeps the soonest of `open`,
 * without proposals that a poll stands for, and adds `open.more`. Sets `failed` in the report's
 * scope if memory runs out. */
void brief_report(struct answer report);

#endif
