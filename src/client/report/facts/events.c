/* See events.h. */
#include "client/report/facts/events.h"

struct events events_open(struct source *source, struct scope *scope, uint64_t since_ms,
                          uint64_t until_ms)
{
    const struct param *params =
        PARAMS(param_number("since", since_ms), param_number("until", until_ms));
    return (struct events){pager_open(source, "", "event.list", params, .scope = scope), until_ms};
}

bool events_next(struct events *events)
{
    struct pager *pager = &events->pager;
    if (answer_has(pager->page, "more")) {
        pager->is_last = false;
        body_close(pager->params);
        body_init(pager->params);
        body_u64(pager->params, "from", answer_u64(pager->page, "next.0"));
        body_u64(pager->params, "position", answer_u64(pager->page, "next.1"));
        body_u64(pager->params, "until", events->until_ms);
    }
    return pager_next(pager);
}
