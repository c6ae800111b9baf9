/* Constitutions for tests of the state machine. Files are JSON in the notation of
 * unit/support/machine_json.h, with durations in milliseconds. */
#ifndef TESTS_SUPPORT_CONSTITUTION_H
#define TESTS_SUPPORT_CONSTITUTION_H

#include "common/base/numbers.h"
#include "unit/support/machine_fixture.h"

/* A step: all members vote for one day under the policy `majority`. */
#define CONSTITUTION_VOTE "{'name':'vote','kind':'vote','policy':'majority','open_for':86400000}"

/* Returns a small valid file with these changes. The caller owns it.
 *
 * The file has the policy `majority` (more yes than no) and two tracks whose only step is
 * CONSTITUTION_VOTE: `amend`, and `motion` for the default category `motion`. It has no groups and
 * no powers.
 *
 * The changes are a JSON merge patch (RFC 7386): maps are merged, null removes a key, and any other
 * value replaces the old one. For example: "{'groups':{'board':{'initial':['ann']}}}". */
json_t *constitution_file(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* Returns the charter of an infrastructure team with these changes. It seats ada, bob, cy and
 * dee, who must be active members. */
json_t *constitution_team(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* Returns the body of a constitution.apply that replaces the file in force, as JSON text for the
 * format "%s". Takes the reference to `file`. The text is valid until the next call. */
const char *constitution_body(struct machine_fixture *fixture, json_t *file);

/* Adopts a file by hand, and expects success. Takes the reference to `file`. For example:
 *     constitution_put(&fixture, "chair", constitution_file("{}")); */
void constitution_put(struct machine_fixture *fixture, const char *author, json_t *file);

#endif
