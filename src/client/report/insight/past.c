/* See past.h. */
#include "client/report/insight/past.h"

#include "client/answer/pager.h"

/* Polls requested at a time. More than PAST_POLLS_MAX, because some of them are left out. */
#define PAGE_POLLS 100

bool past_read_poll(struct past_poll *poll, struct source *source, struct scope *scope,
                    const char *id)
{
    *poll = (struct past_poll){
        .poll = source_ask(source, "poll.get", PARAMS(param_text("id", id)), .scope = scope)};
    if (poll->poll.json == NULL) {
        return false;
    }
    bool good = poll_ballots_read(&poll->ballots, source, scope, id);
    poll->is_archived = !good && source->code == CONCLAVE_ARCHIVED;
    return good || poll->is_archived;
}

/* Returns whether a closed poll can be compared with the first poll of `past`. It must have closed
 * at `since_ms` or later, and no later than the first poll. Either both polls are imported, or none
 * of them is. Its ballots must be public. */
static bool is_earlier(const struct past *past, struct answer poll, uint64_t since_ms)
{
    struct answer first = past->polls[0].poll;
    uint64_t closed_ms = answer_u64(poll, "closed_at");
    return !answer_is(poll, "id", answer_text(first, "id")) && poll_ballots_are_public(poll) &&
           answer_has(poll, "imported") == answer_has(first, "imported") && closed_ms >= since_ms &&
           (answer_is(first, "state", "open") || closed_ms <= answer_u64(first, "closed_at"));
}

bool past_read_earlier(struct past *past, struct source *source, struct scope *scope,
                       uint64_t since_ms)
{
    struct answer first = past->polls[0].poll;
    /* `newest` is for nodes that ignore `recent`. */
    struct pager polls =
        pager_open(source, "id", "poll.list",
                   PARAMS(param_text("state", "closed"), param_flag("newest", true),
                          param_flag("recent", true), param_number("since", since_ms),
                          param_if(!answer_is(first, "state", "open"),
                                   param_number("until", answer_u64(first, "closed_at") + 1))),
                   .scope = scope);
    uint64_t ballots = 0;
    struct answer poll;
    past->count = 1;
    while (past->count <= PAST_POLLS_MAX && ballots < PAST_BALLOTS_MAX) {
        polls.page_items = PAGE_POLLS;
        if (!pager_next_item(&polls, &poll)) {
            break;
        }
        if (is_earlier(past, poll, since_ms)) {
            if (!past_read_poll(&past->polls[past->count++], source, scope,
                                answer_text(poll, "id"))) {
                return false;
            }
            ballots += answer_u64(poll, "ballots");
        }
    }
    return polls.code == CONCLAVE_OK;
}

bool past_read(struct past *past, struct source *source, struct scope *scope, const char *id,
               uint64_t since_ms)
{
    ASSERT(past != NULL && source != NULL && id != NULL);
    return past_read_poll(&past->polls[0], source, scope, id) &&
           past_read_earlier(past, source, scope, since_ms);
}
