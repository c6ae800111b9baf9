/* Checks a rationale against the rules of the question's policy, before the ballot is sent. The
 * cluster applies the same rules (src/governance/poll/ballot_check.c; docs/reference/SEMANTICS.md,
 * "Rationale"). */
#ifndef CONCLAVE_RATIONALE_H
#define CONCLAVE_RATIONALE_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#include "common/base/buffer.h"

struct rationale {
    bool taken;             /* false: the policy accepts no rationale */
    bool required;          /* false: the rationale may be empty */
    uint64_t min, max;      /* the limits of its size in bytes */
    const json_t *sections; /* texts that the rationale must contain; points into the question */
};

#define RATIONALE_PROBLEM_BYTES 256u

/* Returns the rules for a question of poll.get in JSON. `voted` means that the ballot answers the
 * question, not only reviews it. `vetoed` means an explicit veto, which the rationale must
 * justify. */
struct rationale rationale_of(const json_t *question, bool voted, bool vetoed);

/* Appends a description such as `20 to 400 bytes, with the sections "Risk:" and "Cost:"`, or
 * nothing if any text is allowed. The sections are unescaped text from the policy. */
void rationale_describe(const struct rationale *rationale, struct buffer *text);

/* Returns false with `problem` set if the cluster would refuse the rationale. */
bool rationale_check(const struct rationale *rationale, const char *why,
                     char problem[RATIONALE_PROBLEM_BYTES]) MUST_USE;

/* Writes the text for the editor: `why`, or the headings of the sections if `why` is empty. The
 * rules follow below a cutting line, which the editor's user leaves in place. `about` describes the
 * question and the answer: "a, First?: yes". */
void rationale_write_template(const struct rationale *rationale, const char *why, const char *about,
                              struct buffer *text);

/* Removes the cutting line, everything below it, and white space at the end. Adds a terminating
 * zero. A text with only the headings becomes empty. */
void rationale_read_template(const struct rationale *rationale, struct buffer *text);

#endif
