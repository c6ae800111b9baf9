/* Describes the votes that delegates cast on behalf of other members ("carried"), and why other
 * delegations did not count. */
#ifndef WORDS_DELEGATION_H
#define WORDS_DELEGATION_H

#include "client/words/words.h"

/* Returns a list of texts about the `delegation` of a poll or a decision. The list is empty if
 * delegations do not count in the poll. `is_final` means that the poll has ended. */
struct answer words_delegation(struct answer delegation, bool is_final);

/* Like words_delegation for a closed poll, but the list is empty unless somebody had a delegate. */
struct answer words_proxies(struct answer delegation, bool names_carriers);

/* Says why a delegation did not count: "the delegate did not vote" for `no_ballot`. Returns an
 * unknown reason as it is. */
const char *words_not_carried(struct scope *scope, const char *reason);

/* Says how many votes one delegate can carry in a step or a poll. Returns "" without a cap. */
const char *words_proxy_cap(struct answer delegation);

#endif
