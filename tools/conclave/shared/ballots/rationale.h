/* Checks a rationale against the rules of the question's policy, before the ballot is sent. The
 * cluster applies the same rules (src/governance/poll/ballot_check.c; docs/reference/SEMANTICS.md,
 * "Rationale"). */
#ifndef CONCLAVE_RATIONALE_H
#define CONCLAVE_RATIONALE_H

#include "client/answer/answer.h"

struct rationale {
    bool is_allowed;   /* false: the policy accepts no rationale */
    bool required;     /* false: the rationale may be empty */
    uint64_t min, max; /* the limits of its size in bytes */
    /* Headings that the rationale must contain; its scope also owns the returned texts. */
    struct answer sections;
};

/* Returns the rules for a question of poll.get. `voted` means that the ballot answers the
 * question, not only reviews it. `vetoed` means an explicit veto, which the rationale must
 * justify. */
struct rationale rationale_of(struct answer question, bool voted, bool vetoed);

/* Returns a description such as `20 to 400 bytes, with the sections "Risk:" and "Cost:"`, or
 * "" if any text is allowed. The sections are unescaped text from the policy. */
const char *rationale_describe(const struct rationale *rationale) MUST_USE;

/* Returns why the cluster would refuse the rationale, or "". */
const char *rationale_problem(const struct rationale *rationale, const char *why) MUST_USE;

/* Returns the text for the editor: `why`, or the headings of the sections if `why` is empty. The
 * rules follow below a scissors line, as in git's commit messages. `about` describes the
 * question and the answer: "a, First?: yes". */
const char *rationale_template(const struct rationale *rationale, const char *why,
                               const char *about) MUST_USE;

/* Removes the scissors line, everything below it, and white space at the end. Adds a terminating
 * zero. A text with only the headings becomes empty. */
void rationale_read_template(const struct rationale *rationale, struct buffer *text);

#endif
