/* Random commands of the simulated members: mostly valid, sometimes not. */
#ifndef TESTS_SIM_COMMANDS_H
#define TESTS_SIM_COMMANDS_H

#include "sim/sim.h"

#define SIM_POLICIES 4u

/* Each of these functions replaces `body` with the packed body of a command, and returns the
 * command's kind. */
const char *sim_command_admit(struct sim *sim, struct buffer *body, const struct actor *who);
const char *sim_command_policy(struct sim *sim, struct buffer *body, unsigned number);
const char *sim_command_open(struct sim *sim, struct buffer *body, unsigned number);
const char *sim_command_update(struct sim *sim, struct buffer *body, unsigned member);
const char *sim_command_archive(struct sim *sim, struct buffer *body);
const char *sim_command_end(struct sim *sim, struct buffer *body, const char *poll, bool cancel);

/* Writes a ballot of a member (by its number in the model) in a poll that is in the log. */
const char *sim_command_ballot(struct sim *sim, struct buffer *body, unsigned member,
                               const char *poll);
struct sim_poll;
const char *sim_command_ballot_in(struct sim *sim, struct buffer *body, unsigned member,
                                  const struct sim_poll *poll);

/* Write a random part of a policy. `score`: the veto may have a score as its trigger. */
void sim_write_pass(struct sim *sim, struct buffer *body);
void sim_write_quorum(struct sim *sim, struct buffer *body);
void sim_write_veto(struct sim *sim, struct buffer *body, bool score);
void sim_write_experts(struct sim *sim, struct buffer *body);
void sim_write_early_close(struct sim *sim, struct buffer *body);

#endif
