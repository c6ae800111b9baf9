/* See delegate.h. */
#include "shared/todo/delegate.h"

#include <string.h>
#include <strings.h>

#include "client/words/name.h"
#include "client/words/words.h"
#include "shared/session/session.h"

/* Returns how narrow the scope of a delegation is: 3 for this poll, 2 for its category, 1 for all
 * polls, or 0 if the delegation is for other polls. */
static unsigned narrowness(struct answer delegation, struct answer poll)
{
    const char *id = answer_text(delegation, "poll");
    const char *category = answer_text(delegation, "category");
    if (id[0] != '\0') {
        return strcmp(id, answer_text(poll, "id")) == 0 ? 3 : 0;
    }
    if (category[0] != '\0') {
        return strcasecmp(category, answer_text(poll, "category")) == 0 ? 2 : 0;
    }
    return 1;
}

const char *delegate_in(struct answer delegations, struct answer poll)
{
    const char *delegate = "";
    unsigned narrowest = 0;
    answer_foreach (delegation, delegations, "") {
        unsigned narrow = narrowness(delegation, poll);
        if (narrow > narrowest) {
            narrowest = narrow;
            delegate = answer_text(delegation, "to");
        }
    }
    return answer_has(poll, "delegation") ? delegate : "";
}

/* Returns the message that says whether the delegate's ballot can count, or NULL if a query
 * fails. */
static const char *message_about(struct cli *cli, struct answer poll, const char *delegate)
{
    struct answer roll =
        cli_ask(cli, "poll.roll",
                PARAMS(param_text("id", answer_text(poll, "id")), param_text("member", delegate)),
                .scope = poll.scope, .is_fresh = true, .is_quiet = true);
    struct answer member = cli_ask(cli, "member.get", PARAMS(param_text("id", delegate)),
                                   .scope = poll.scope, .is_fresh = true, .is_quiet = true);
    if (roll.json == NULL || member.json == NULL) {
        return NULL;
    }
    return answer_has(roll, "items.0.elector") && !answer_is(member, "status", "revoked") &&
                   !answer_has(member, "out")
               ? "delegation.stands_in"
               : "delegation.cannot_vote";
}

/* Adds the delegate to the details of one vote. */
static void add_to_vote(struct cli *cli, struct answer delegations, struct answer item)
{
    struct scope scope = {.parent = item.scope};
    struct answer poll = cli_ask(cli, "poll.get", PARAMS(param_text("id", answer_text(item, "id"))),
                                 .scope = &scope, .is_fresh = true, .is_quiet = true);
    const char *delegate = delegate_in(delegations, poll);
    const char *message = delegate[0] == '\0' ? NULL : message_about(cli, poll, delegate);
    if (message != NULL) {
        const char *name = words_name(&scope, WORDS_MEMBER, delegate);
        (void)json_object_set_new(item.json, "detail",
                                  json_string(words_say(&scope, message, "member", name)));
    }
    scope_clear(&scope);
}

void delegate_add(struct cli *cli, const char *member, struct answer items)
{
    ASSERT(cli != NULL && member != NULL);
    struct answer page =
        cli_ask(cli, "delegation.list",
                PARAMS(param_text("member", member), param_number("limit", LIMIT_PAGE_ITEMS)),
                .scope = items.scope, .is_fresh = true, .is_quiet = true);
    /* Add nothing if the delegations exceed one page, because a narrower one could be missing. */
    if (answer_count(page, "items") == 0 || answer_has(page, "more")) {
        return;
    }
    answer_foreach (item, items, "") {
        if (answer_is(item, "kind", "vote")) {
            add_to_vote(cli, answer_at(page, "items"), item);
        }
    }
}
