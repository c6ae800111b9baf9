/* The cluster in which a scenario runs: a state machine with an auditor, its clock, and a
 * transcript that is printed if the scenario fails. Scenarios use scenario.h instead. */
#ifndef TESTS_CLAUSES_STAGE_H
#define TESTS_CLAUSES_STAGE_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "client/answer/answer.h"
#include "unit/support/machine_fixture.h"

struct stage {
    struct machine_fixture machine;
    struct scope scope;
    struct builder transcript;
    json_t *initial;     /* by group: the holders to write into the template */
    json_t *additions;   /* [path, key, value]: further keys to write into the template */
    json_t *straw_polls; /* a set of ids */
    const char *refusal; /* the reason for which the next command must be refused, or NULL */
    bool is_finished;
};

extern struct stage stage;

/* For cmocka. The only active member of the new cluster is ada, who is a chair. */
int stage_open(void **state);
int stage_close(void **state);

/* Replaces the cluster with a new one of an earlier state machine version. */
void stage_restart_at(uint32_t version);

/* Ends a scenario: gives all decisions to the auditor. */
void stage_finish(void);

/* Adds a line to the transcript. */
void stage_note(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* Returns the list of the ids in a text such as "ada m1..m3". */
struct answer stage_names(const char *who);

/* Returns the map of a template, or of a file in this folder such as "further/nix", as
 * `conclave constitution` reads it. The stage owns it. */
json_t *stage_read_template(const char *name);

/* Returns the straw poll itself, or the latest poll of a proposal, or the id that its first poll
 * will have. The poll's question has the id `id`. */
const char *stage_poll_of(const char *id);

/* Lets the fixture sign with the key of this member. */
void stage_sign_as(const char *member);

/* Sends the same signed command from each member of `who`, in one log entry. */
void stage_send(const char *who, const char *kind, const char *body);

/* See REFUSED in scenario.h. */
void stage_expect_refusal(const char *reason);
void stage_expect_was_refused(void);

struct answer stage_ask(const char *method, const char *params, ...)
    __attribute__((format(printf, 2, 3)));

/* Advances the clock, and does what a leader does on the way. */
void stage_run_until(uint64_t time_ms);

#endif
