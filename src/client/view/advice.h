/* Tells an operator what is wrong with a cluster, and the command that helps.
 * docs/operating/OPERATIONS.md and docs/reference/OPERATING.md explain each problem. */
#ifndef VIEW_ADVICE_H
#define VIEW_ADVICE_H

#include "client/view/cluster_view.h"

/* Returns [{level, node, text, command, where}] as a new reference, the worst first, or NULL if
 * memory runs out. `level` is "critical", "warning" or "note", `node` an id or null, and `where`
 * says where to run the command: "on the machine of node 3". */
json_t *advice_list(const struct cluster_view *view) MUST_USE;

#endif
