/* The order in which a voter sees the options of a question. People and models favour the first
 * option, so the order differs from voter to voter. It depends only on public ids, so that anybody
 * can work it out afterwards. */
#ifndef CONCLAVE_OPTION_ORDER_H
#define CONCLAVE_OPTION_ORDER_H

#include "client/answer/answer.h"

/* Returns the options of a question (an item of `questions` in the answer of poll.get) as this
 * member sees them: an array of {id, title, ...}. Its last item is `none`, if voters can approve or
 * rank it. The array is missing if memory runs out.
 *
 * The order is the ascending SHA-256 of "conclave order v1\n", the cluster's id (16 bytes), poll,
 * 0, question, 0, member, 0, option, where 0 is a zero byte. Options of a question with the order
 * "fixed" stay as listed. */
struct answer option_order(const uint8_t cluster_id[16], const char *poll, struct answer question,
                           const char *member) MUST_USE;

#endif
