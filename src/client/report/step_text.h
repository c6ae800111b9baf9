/* Describes in one sentence where a proposal is on its track. */
#ifndef REPORT_STEP_TEXT_H
#define REPORT_STEP_TEXT_H

#include <jansson.h>

#define STEP_TEXT_BYTES 512u

/* Writes the state of a proposal's step (docs/reference/PROTOCOL.md, "step"), such as "in technical
 * review since Monday, 1 of 2 approvals, due Friday". `since` is the part " since Monday", and
 * `due` the part ", due Friday". Both may be empty. Writes "" if the proposal has no step. */
void step_text(const json_t *step, const char *since, const char *due, char text[STEP_TEXT_BYTES]);

/* Writes the name of a step as words: "technical review". */
#define STEP_NAME_BYTES 80u
void step_name(const json_t *step, char text[STEP_NAME_BYTES]);

/* Returns why the proposal waits for a chair, such as "its poll had no quorum". */
const char *step_stuck_text(const char *stuck);

/* Appends to a text, which is truncated if it is full. */
void step_text_append(char text[STEP_TEXT_BYTES], const char *format, ...)
    __attribute__((format(printf, 2, 3)));

#endif
