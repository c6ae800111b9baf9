/* Writes the map of a constitution as YAML, for a version that the cluster has without its text. */
#ifndef CONCLAVE_REWRITE_H
#define CONCLAVE_REWRITE_H

#include "client/answer/answer.h"

/* Returns a text from which rules_file_parse reads the same map, or NULL if memory runs out. */
const char *rewrite_as_yaml(struct answer file) MUST_USE;

#endif
