/* Questions with several options in the simulator: approval, score, ranked and stv. Random
 * policies, questions and answers, and an independent implementation of their checks. sim_contest.c
 * counts them. */
#ifndef TESTS_SIM_OPTIONS_H
#define TESTS_SIM_OPTIONS_H

#include "sim/sim_model.h"
#include "sim/sim_proposals.h"

#define SIM_OPTIONS_FROM 4u /* the first state machine version with such questions */
/* Number of the chair's policies for such questions. Only policy 0 permits an early close. */
#define SIM_CONTESTS 2u

/* --- Random commands (sim_option_commands.c) --- */

/* Replaces `body` with a policy.put for the policy with this number, from 0 to SIM_CONTESTS - 1. */
const char *sim_command_options_policy(struct sim *sim, struct buffer *body, unsigned number);

/* Sometimes writes a question with options, for a poll that closes early or not. Its options are
 * often proposals, which it adds to the agenda. Returns false if it wrote nothing. */
bool sim_command_options(struct sim *sim, struct buffer *body, const char *id, bool early,
                         struct sim_agenda *agenda);

/* Writes the answer to a question with options. `voter` is NULL if the author is not on the roll.
 */
void sim_command_options_answer(struct sim *sim, struct buffer *body, const struct sim_poll *poll,
                                const struct sim_voter *voter, unsigned question);

/* --- The model --- */

/* Adds the presets that a cluster has from SIM_OPTIONS_FROM on. */
void sim_options_begin(struct sim_model *model);

/* Returns whether a policy is only for questions with options. */
bool sim_options_needed(const struct sim_rule *rule);

/* Reads the parts of a policy that only such questions have. */
void sim_options_rule(const msgpack_object *policy, struct sim_rule *rule);

/* Reads the options of a new poll's question, if it has any. Returns false if its policy does not
 * permit them. */
bool sim_options_open(struct sim_poll *poll, unsigned question, const msgpack_object *map);

/* Reads the answer to a question with options. Returns false if it must be refused. */
bool sim_options_take(const struct sim_poll *poll, const struct sim_voter *voter, unsigned question,
                      const msgpack_object *map, struct sim_answer *given);

/* Counts what happened in a question of a closed poll, for the report. */
void sim_options_note(struct sim *sim, const struct sim_poll *poll, unsigned question,
                      const struct sim_contest *result);

#endif
