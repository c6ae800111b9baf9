/* Proposals: random commands, and an independent implementation of their stages. It follows
 * docs/reference/SEMANTICS.md ("The gates", "Outcomes", "Replacing a proposal") and
 * docs/reference/PROCEDURE.md
 * ("Admitting members"). A poll asks about a proposal by a question, or by one of its options.
 *
 * The model predicts each reply, and every node must show each proposal as the model has it
 * (I9). */
#ifndef TESTS_SIM_PROPOSALS_H
#define TESTS_SIM_PROPOSALS_H

#include <msgpack.h>

#include "sim/sim_model.h"

/* --- Random commands (sim_proposal_commands.c) --- */

/* Returns false if further commands about proposals could exceed the limits of the model. */
bool sim_proposals_have_room(const struct sim *sim);

/* Returns a random proposal that `fits`, and rarely any. Returns NULL if it finds none. */
const struct sim_proposal *sim_proposal_choose(struct sim *sim,
                                               bool (*fits)(const struct sim_proposal *proposal));

/* The first state machine version in which chairs can import proposals. */
#define SIM_IMPORTED_FROM 7u

/* Writes a random proposal.submit of a member. It is often on a track, replaces an earlier proposal
 * or is an application. */
const char *sim_command_propose(struct sim *sim, struct buffer *body, unsigned member);

/* Writes a proposal.submit, or a change of a proposal. Returns its kind. */
const char *sim_proposal_command(struct sim *sim, struct buffer *body, unsigned member);

/* The proposals that a poll.open names so far. */
struct sim_agenda {
    const struct sim_proposal *items[SIM_QUESTIONS * SIM_OPTIONS];
    unsigned count;
};

/* Chooses a proposal for a question or an option. It can mostly be put to the vote, and is mostly
 * not on the agenda yet. Returns NULL if it finds none. */
const struct sim_proposal *sim_agenda_add(struct sim *sim, struct sim_agenda *agenda);

/* --- The model (sim_proposals.c) --- */

bool sim_proposal_in_force(const struct sim_proposal *proposal);

/* Returns true if a poll that supersedes nothing may ask about the proposal. */
bool sim_proposal_may_be_asked(const struct sim_proposal *proposal);

/* Returns true if applicants may send commands of this kind. */
bool sim_proposals_for_applicants(const msgpack_object *kind);

/* Decides a command whose kind begins with "proposal.". Returns "?" for any refusal. */
const char *sim_proposal_decide(struct sim *sim, unsigned author, const msgpack_object *kind,
                                const msgpack_object *body);

/* Reads the proposals of a new poll's question, or of its options. Returns false if one of them
 * does not exist. */
bool sim_proposals_take(struct sim_model *model, struct sim_poll *poll, unsigned question,
                        const msgpack_object *map);

/* Begins the votes on the proposals of a new poll. Returns false, and changes nothing, if one of
 * them cannot be put to the vote. */
bool sim_proposals_open(struct sim *sim, const struct sim_poll *poll);

/* Decides about the proposals of a poll that has ended. */
void sim_proposals_end(struct sim *sim, const struct sim_poll *poll);

/* --- Comparing (sim_proposal_query.c) --- */

/* Compares one random proposal if the node is at the model's index. */
void sim_proposals_compare_any(struct sim *sim, unsigned node);

/* Compares all proposals. The node has applied all entries. */
void sim_proposals_compare_all(struct sim *sim, unsigned node);

#endif
