/* What the tests of sealed and secret polls in the state machine share: a cluster with the members
 * chair, ada, bob, cy and dee and three trustees, and short forms for its poll "p", which is open
 * for an hour. */
#ifndef TESTS_UNIT_SUPPORT_HIDDEN_SCENE_H
#define TESTS_UNIT_SUPPORT_HIDDEN_SCENE_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "unit/support/machine_play.h"
#include "unit/support/tracks.h"

#define SCENE_YESNO "{'id':'q','title':'Q','policy':'simple-majority'}"
#define SCENE_YES   "[{'q':'q','a':'yes'}]"
#define SCENE_NO    "[{'q':'q','a':'no'}]"

#define SCENE_ABC "'options':[{'id':'a','title':'A'},{'id':'b','title':'B'},{'id':'c','title':'C'}]"

/* One question of each method. The last argument is the policy of the ranking. */
#define SCENE_METHODS(ranking_, winners_)                                               \
    SCENE_YESNO ",{'id':'one','title':'T','policy':'score'},"                           \
                "{'id':'each','title':'T','policy':'score'," SCENE_ABC "},"             \
                "{'id':'some','title':'T','policy':'approval'," SCENE_ABC "},"          \
                "{'id':'rank','title':'T','policy':'" ranking_ "','winners':" #winners_ \
                "," SCENE_ABC "}"

extern struct machine_fixture scene;

/* For cmocka: a test with a new cluster, which also has the policy `score` for 1 to 11. The auditor
 * must agree with every batch, and with all decisions at the end. */
int scene_set_up(void **state);
int scene_tear_down(void **state);
#define SCENE_TEST(name_) cmocka_unit_test_setup_teardown(name_, scene_set_up, scene_tear_down)

/* Goes on without the auditor, for a test in which further members send unsigned commands. */
void scene_stop_auditing(void);

/* Returns the body of a poll.open with these further fields. It is valid until the next call. */
const char *scene_body(const char *id, const char *fields, const char *questions);

/* Opens "p". scene_start also lets all trustees make its key. */
void scene_open(const char *fields, const char *questions);
void scene_start(const char *fields, const char *questions);

/* Expects a command to be refused for this reason, and to change nothing. */
void scene_refused(const char *reason, const char *author, const char *kind, const char *body);

void scene_vote(const char *member, const char *answers);
const char *scene_cast(const char *member, uint64_t number, enum hidden_flaw flaw,
                       const char *answers);

/* Lets time pass, and then the leader and these trustees work. */
void scene_pass(uint64_t ms, const char *trustees);

/* Admits the members m0, m1 and so on, and stops auditing. */
void scene_admit(unsigned count);

/* Lets the five members answer SCENE_METHODS in "p", and alike in a poll with open ballots. Closes
 * both, and expects the same tallies. */
void scene_compare_methods(const char *fields, const char *questions);

/* Continues the log as that of a restored cluster. */
void scene_restore(void);

/* Expect values in answers about "p", as machine_play_expect does. */
void scene_expect_poll(const char *expected);
void scene_expect_decision(const char *question, const char *expected);
void scene_expect_ballot(const char *member, const char *expected);
void scene_expect_voter(const char *member, const char *expected);

#endif
