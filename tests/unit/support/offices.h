/* What the tests of groups, terms, powers and notices share. */
#ifndef TESTS_UNIT_SUPPORT_OFFICES_H
#define TESTS_UNIT_SUPPORT_OFFICES_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "support/constitution.h"
#include "unit/support/tracks.h"

/* Parts of a file: the group `root`, whose holder "chair" may amend the file and change members by
 * hand, and the steps of a track. */
#define OFFICES_ROOT   "'root':{'initial':['chair']}"
#define OFFICES_POWERS "'rules':['root'],'membership':['root']"
#define OFFICES_STEPS  "'steps':[" CONSTITUTION_VOTE "]"

/* For cmocka: a cluster of version 5 without a constitution, with the members chair, ann, bob, cy
 * and dee. The other functions use its fixture. */
int offices_set_up(void **state);
#define OFFICES_TEST(name_, fixture_)                                                  \
    cmocka_unit_test_prestate_setup_teardown(name_, offices_set_up, machine_tear_down, \
                                             (&(struct machine_setup){(fixture_), 5}))

/* Admits the members m0, m1 and so on as "chair". `fields` are more pairs, each after a comma. */
void offices_admit_many(unsigned count, const char *fields);

/* Returns "'m0','m1',..." for that many members. Valid until the next call. */
const char *offices_many_ids(unsigned count);

/* Expects a command to be refused for this reason, without any change. Returns the sentence. */
const char *offices_refused(const char *reason, const char *author, const char *kind,
                            const char *format, ...) __attribute__((format(printf, 4, 5)));

/* Expects that "chair" cannot adopt the file, for this reason. Takes over `file`. */
void offices_file_refused(const char *reason, json_t *file);

/* Sets log time, and does what a leader does until nothing is due. */
void offices_go_to(uint64_t time_ms);

/* ann submits a proposal with these pairs beside its id and texts, and votes for it. */
void offices_propose(const char *id, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* Ends the votes that have just opened, and expects the proposal to be enacted. */
void offices_expect_enacted(const char *id);

/* Does both, with a new id. */
void offices_enact(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* Expects a value in the answer to a query, at a path as for machine_expect_at. */
void offices_expect(const char *method, const char *params, const char *path, const char *format,
                    ...) __attribute__((format(printf, 4, 5)));

/* Expects the holders of a group, such as "ann, (bob), cy>dee": bob is suspended, and dee succeeds
 * cy. Also checks the group's counter, and the holders' own answers. */
void offices_expect_holders(const char *group, const char *expected);

/* Expects the notices since the last call, such as "act chair membership member.update; term
 * group.remove": kind, author, power and command, as far as they have them. NULL accepts any. */
void offices_expect_notices(const char *expected);

#endif
