/* See delegate.h. */
#include "notify/delegate.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "frame/session.h"
#include "common/json/convert.h"

/* Returns how narrow the scope of a delegation is: 3 for this poll, 2 for its category, 1 for all
 * polls, or 0 if the delegation is for other polls. */
static unsigned narrowness(const json_t *delegation, const json_t *poll)
{
    const char *id = convert_text(delegation, "poll");
    const char *category = convert_text(delegation, "category");
    if (id[0] != '\0') {
        return strcmp(id, convert_text(poll, "id")) == 0 ? 3 : 0;
    }
    if (category[0] != '\0') {
        return strcasecmp(category, convert_text(poll, "category")) == 0 ? 2 : 0;
    }
    return 1;
}

const char *delegate_in(const json_t *delegations, const json_t *poll)
{
    const char *delegate = "";
    unsigned narrowest = 0;
    for (size_t i = 0; i < json_array_size(delegations); i++) {
        const json_t *delegation = json_array_get(delegations, i);
        unsigned narrow = narrowness(delegation, poll);
        if (narrow > narrowest) {
            narrowest = narrow;
            delegate = convert_text(delegation, "to");
        }
    }
    return convert_is_null(poll, "delegation") ? "" : delegate;
}

/* Adds the delegate to the details of one vote. */
static void add_to_vote(struct cli *cli, const json_t *delegations, json_t *item)
{
    enum conclave_code code;
    struct body params;
    body_init(&params);
    body_text(&params, "id", convert_text(item, "id"));
    json_t *poll = session_try(cli, "poll.get", &params, &code);
    const char *delegate = poll == NULL ? "" : delegate_in(delegations, poll);
    if (delegate[0] != '\0') {
        (void)json_object_set_new(
            item, "detail",
            json_sprintf("the ballot of %s counts for you unless you vote", delegate));
    }
    json_decref(poll);
}

void delegate_add(struct cli *cli, const char *member, json_t *items)
{
    ASSERT(cli != NULL && member != NULL);
    enum conclave_code code;
    struct body params;
    body_init(&params);
    body_text(&params, "member", member);
    body_u64(&params, "limit", LIMIT_PAGE_ITEMS);
    json_t *answer = session_try(cli, "delegation.list", &params, &code);
    const json_t *delegations = json_object_get(answer, "items");
    /* With more delegations than a page has, a narrower one could be missing. */
    bool has_all = json_array_size(delegations) > 0 && !convert_bool(answer, "more");
    for (size_t i = 0; has_all && i < json_array_size(items); i++) {
        json_t *item = json_array_get(items, i);
        if (strcmp(convert_text(item, "kind"), "vote") == 0) {
            add_to_vote(cli, delegations, item);
        }
    }
    json_decref(answer);
}
