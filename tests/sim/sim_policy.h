/* The policies of the simulator's own model of governance (sim_model.h). */
#ifndef SIM_SIM_POLICY_H
#define SIM_SIM_POLICY_H

#include "sim/sim_model.h"

/* Copies a text from the log into a name, which must be large enough. */
void sim_model_name(char name[SIM_NAME], const msgpack_object *value);

/* Returns the policy with this id, or NULL. */
struct sim_policy *sim_policy_of(struct sim_model *model, struct slice id);

/* Like sim_policy_of, but also knows the policies of quick questions, which no track can name. */
const struct sim_policy *sim_policy_of_question(struct sim_model *model, struct slice id);

/* Applies policy.put. Returns the result code. */
const char *sim_policy_put(struct sim_model *model, const msgpack_object *body);

/* Returns true if each question of the poll can pass with the roll that the poll would get. State
 * machine versions without this check always give true. */
bool sim_policy_can_open(const struct sim_model *model, const struct sim_poll *poll);

/* Reads the map of a policy. */
struct sim_rule sim_policy_read(const msgpack_object *map);

#endif
