/* A cluster for tests of proposals under a constitution. Its active members are chair, ada, bob, cy
 * and dee, and `new` is an applicant. JSON texts are as in machine_json.h. */
#ifndef TESTS_UNIT_SUPPORT_ASSEMBLY_H
#define TESTS_UNIT_SUPPORT_ASSEMBLY_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "support/constitution.h"
#include "unit/support/tracks.h"

#define ASSEMBLY_ALL "chair ada bob cy dee"

/* Steps for tracks, which last a day. ASSEMBLY_REVIEW lacks its closing brace. */
#define ASSEMBLY_REVIEW(name_) \
    "{'name':'" name_ "','kind':'review','by':'members','approvals':1,'within':86400000"
#define ASSEMBLY_TALK "{'name':'talk','kind':'discussion','at_least':86400000,'at_most':172800000}"
#define ASSEMBLY_WAIT "{'name':'enact','kind':'enact','after':86400000}"
#define ASSEMBLY_WORK "{'name':'work','kind':'work','within':86400000}"

extern struct machine_fixture assembly;

/* Opens the cluster, which has no constitution yet. `directory` is as in machine_open. */
void assembly_open_in(const char *directory);

/* For cmocka: a test with a new cluster. */
int assembly_found(void **state);
int assembly_close(void **state);
#define ASSEMBLY_TEST(name_) cmocka_unit_test_setup_teardown(name_, assembly_found, assembly_close)

/* The same with an auditor, which checks the whole log. This cluster has no applicant. */
int assembly_open_audited(void **state);
int assembly_close_audited(void **state);
#define AUDITED_ASSEMBLY_TEST(name_) \
    cmocka_unit_test_setup_teardown(name_, assembly_open_audited, assembly_close_audited)

/* The same with an auditor that only replays the log, as trustees and disputes do. */
int assembly_open_proof_only(void **state);
#define PROOF_ONLY_ASSEMBLY_TEST(name_)                                                            \
    {                                                                                              \
#name_ "_without_second_opinion", name_, assembly_open_proof_only, assembly_close_audited, \
            NULL                                                                                   \
    }

/* Lets time pass, and then a few milliseconds more, until no timer is due or about to be. */
void assembly_pass(uint64_t ms);

/* Submits a proposal with a title, a text and these further fields, which may be "". */
void assembly_submit(const char *author, const char *id, const char *fields);

/* Expects a submission with these fields to be refused for this reason. */
void assembly_submit_refused(const char *reason, const char *author, const char *fields);

/* Expects a command to be refused for this reason, and to change nothing. */
void assembly_refused(const char *reason, const char *author, const char *kind, const char *body);

/* Submits a file as an amendment on the track `amend`. Takes over `file`. */
void assembly_propose(const char *author, const char *id, json_t *file);

/* Casts ballots in the latest poll about a proposal. Spaces separate the voters. `answer` is yes,
 * no or abstain, or a JSON list or map of options. */
void assembly_vote(const char *id, const char *voters, const char *answer);

/* All members vote yes, and the poll runs to its end, which is at most 14 days away. */
void assembly_carry(const char *id);

void assembly_review(const char *member, const char *id, const char *verdict);

/* Expects a value at a path in the answer to a query, in a proposal, or in its latest poll. */
void assembly_expect_answer(const char *method, const char *params, const char *path,
                            const char *expected);
void assembly_expect(const char *id, const char *path, const char *expected);
void assembly_expect_poll(const char *id, const char *path, const char *expected);

/* Expects the holders of a group, or the notices of one kind: "ada, bob"; "ada a, bob b". */
void assembly_expect_holders(const char *group, const char *expected);
void assembly_expect_notices(const char *kind, const char *expected);

#endif
