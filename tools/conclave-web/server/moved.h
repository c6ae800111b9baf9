/* Notices that a single server has lost the IP address that is also its site.
 *
 * The node follows its machine to a new address by itself. The site cannot, because only an officer
 * may change it, and members' browsers keep their keys for the old one. */
#ifndef WEB_MOVED_H
#define WEB_MOVED_H

#include "client/answer/answer.h"

/* Returns what is wrong and what to do, or "". `cluster` is an answer to cluster.get. */
const char *moved_site_problem(struct answer cluster);

#endif
