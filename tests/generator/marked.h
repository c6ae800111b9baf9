/* Shows that a withholding reaches every copy of every text.
 *
 * Each text that the generator invents has a mark, whatever its command and field. At the end of a
 * history, all values of the log with a mark are withheld on trial. Then no answer and no masked
 * command may have a mark, or a part of a text with one. Texts are found by the mark alone, so the
 * check does not rely on the descriptions as the filter does. */
#ifndef TESTS_GENERATOR_MARKED_H
#define TESTS_GENERATOR_MARKED_H

#include "generator/history.h"

#define MARKED_LINE  "Text "
#define MARKED_PROSE " says *so*"

void marked_check(struct history *history);

/* Fails if marked_check is running, and the answer has a mark. */
void marked_check_answer(const struct history *history, const char *method,
                         const msgpack_object *answer, struct slice packed);

#endif
