/* Resolves a scalar of YAML by its tag, or by the core schema (YAML 1.2.2, section 10.3). */
#ifndef CONCLAVE_YAML_SCALAR_H
#define CONCLAVE_YAML_SCALAR_H

#include <yaml.h>

#include "shell/files/tree.h"

struct yaml_scalar {
    enum tree_kind kind; /* TREE_TEXT or TREE_EMPTY */
    enum tree_type type;
    struct slice text; /* points into the event */
    bool merges;       /* the scalar is the merge key (<<), if it is used as a key */
};

/* If the scalar is invalid, as in `!!int abc`, adds a problem for `line` and returns false. */
bool yaml_scalar_resolve(struct yaml_scalar *scalar, const yaml_event_t *event, uint32_t line,
                         struct problems *problems) MUST_USE;

#endif
