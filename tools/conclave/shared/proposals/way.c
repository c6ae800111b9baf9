/* See way.h. */
#include "shared/proposals/way.h"

#include "client/words/route.h"
#include "shared/session/session.h"

#define STEPS_SHOWN 12u

struct answer way_of(struct source *source, struct answer proposal)
{
    struct answer last = words_list(proposal.scope);
    if (!answer_has(proposal, "constitution")) {
        return last;
    }
    struct pager steps = pager_open(source, "id", "proposal.steps",
                                    PARAMS(param_text("id", answer_text(proposal, "id"))),
                                    .is_quiet = true);
    pager_foreach (past, &steps) {
        (void)json_array_append(last.json, past.json);
        if (answer_count(last, "") > STEPS_SHOWN) {
            (void)json_array_remove(last.json, 0);
        }
    }
    return steps.code == CONCLAVE_OK ? words_way(last) : words_list(proposal.scope);
}
