/* Chooses values for constitutions, and for commands under them. fitting.h asks these functions
 * first. Those that return a bool return false if they leave the choice to it. */
#ifndef TESTS_GENERATOR_FITTING_BOUND_H
#define TESTS_GENERATOR_FITTING_BOUND_H

#include "generator/draft.h"

/* Call these when a part or an item of a list begins. The file, its sections and their entries get
 * their seeds here (files.h). Returns whether the part has a seed of its own. */
bool bound_begin_part(struct draft *draft);
void bound_begin_item(struct draft *draft);

bool bound_presence(struct draft *draft, const struct schema_field *field, unsigned *percent);
bool bound_list_size(struct draft *draft, uint32_t *size);
bool bound_alternative(struct draft *draft, const char *part, size_t *chosen);
bool bound_slice(struct draft *draft, const struct schema_field *field, struct buffer *text);

/* Chooses the kind of an effect. */
const struct schema_command *bound_effect(struct draft *draft);

/* Returns whether the command is meant to adopt a file, by hand or as an amendment. */
bool bound_has_file(const struct draft *draft);

#endif
