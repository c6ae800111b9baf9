/* The replicated state that the harnesses work on, in memory and in LMDB. It is created once. Each
 * run changes it in a transaction that it aborts.
 *
 * The state has members and policies of every kind, and proposals and polls in every stage, which
 * were created under state machine version 2. It was then upgraded to version 4, and also has
 * comments, tasks, meetings, applicants, proposals in every kind of step, questions with options,
 * delegations, and stored events. */
#ifndef FUZZ_STATE_H
#define FUZZ_STATE_H

#include "fuzz/harness.h"
#include "unit/support/machine_fixture.h"

/* Returns the state. Store 0 is in memory, and store 1 is an LMDB environment in a directory that
 * is removed at the end. The state's time is that of its last batch. */
struct machine_fixture *fuzz_state(void);

/* Returns another state, which has what the first one had before its upgrade. It decides by state
 * machine version 2. */
struct machine_fixture *fuzz_state_before_upgrade(void);

/* Returns a third state, which has what the first one has, and then a constitution with groups,
 * powers, and proposals with effects. */
struct machine_fixture *fuzz_state_bound(void);

/* Returns a fourth state, which has only a few members, and hidden polls (state_hidden.h). */
struct machine_fixture *fuzz_state_hidden(void);

/* The authors of commands: chairs, voters, an expert, an inactive member, somebody who is not a
 * member, an applicant, and a model. */
#define FUZZ_AUTHORS 10u
extern const char *const fuzz_authors[FUZZ_AUTHORS];

/* Keys and values of bodies and params, for mutations: those that src/common/schema describes and
 * those inside of nested maps. Ends with NULL. */
const char *const *fuzz_words(void);

/* More bodies that are accepted in this state, besides the examples of src/common/schema. */
struct fuzz_body {
    unsigned author;
    const char *kind;
    const char *json; /* as machine_fixture.h has it */
};
extern const struct fuzz_body fuzz_bodies[];
extern const size_t fuzz_body_count;

/* The same for the state with a constitution. */
extern const struct fuzz_body fuzz_bound_bodies[];
extern const size_t fuzz_bound_body_count;

/* The params of a constitution.check with the file in force. */
extern const char fuzz_bound_check[];

/* Packs JSON in the notation of machine_fixture.h and appends it. */
void fuzz_pack(struct buffer *buffer, const char *json);

/* Gives queries the commands of the log of a state. */
struct machine_log fuzz_log(struct machine_fixture *state);

#endif
