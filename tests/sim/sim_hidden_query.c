/* Checks what nodes show of hidden polls (H1 and H3). See sim_hidden.h. */
#include <inttypes.h>

#include "sim/sim_hidden.h"
#include "sim/sim_query.h"
#include "sim/sim_unpack.h"

struct view {
    struct sim *sim;
    unsigned node;
    const struct sim_hidden_poll *hidden;
    uint64_t index; /* that the node has applied */
};

static void expect(const struct view *view, bool holds, const char *fault)
{
    if (!holds) {
        sim_break(view->sim, "%s: poll %s at node %u, entry %" PRIu64, fault, view->hidden->poll.id,
                  view->node, view->index);
    }
}

static bool has_reached(const struct view *view, uint64_t index)
{
    return index != 0 && view->index >= index;
}

/* Returns true if the value has no number but 0, at any depth. */
static bool is_zero(const msgpack_object *value)
{
    bool zero = unpack_u64(value, 0) == 0;
    for (uint32_t i = 0; i < unpack_size(value); i++) {
        zero = zero && is_zero(unpack_item(value, i));
    }
    for (uint32_t i = 0;
         value != NULL && value->type == MSGPACK_OBJECT_MAP && i < value->via.map.size; i++) {
        zero = zero && is_zero(&value->via.map.ptr[i].val);
    }
    return zero;
}

static void check_no_figures(const struct view *view, const msgpack_object *tally)
{
    static const char *const sums[] = {"yes", "no", "abstain", "scored", "score_sum", "carried"};
    static const char *const results[] = {"approvals", "sums", "first", "pairs", "paths", "stages"};
    const struct sim_hidden_poll *hidden = view->hidden;
    const msgpack_object *verdict = unpack_get(tally, "verdict");
    bool zero = is_zero(unpack_item(unpack_get(verdict, "support"), 0)) &&
                is_zero(unpack_item(unpack_get(verdict, "veto"), 0));
    for (size_t i = 0; i < sizeof sums / sizeof sums[0]; i++) {
        zero = zero && is_zero(unpack_get(tally, sums[i]));
    }
    for (size_t i = 0; i < sizeof results / sizeof results[0]; i++) {
        zero = zero && is_zero(unpack_get(unpack_get(tally, "result"), results[i]));
    }
    expect(view, zero, "H3: the tally has figures of ballots that were not opened");
    expect(view,
           unpack_is(unpack_get(verdict, "outcome"),
                     has_reached(view, hidden->ended_index) ? hidden->uncounted : "hidden"),
           "H2: a poll without a count has the wrong outcome");
}

static void check_tally(const struct view *view)
{
    struct sim_answered answer;
    if (!sim_query_open(view->sim, view->node, "tally", "poll", view->hidden->poll.id, &answer)) {
        return;
    }
    const msgpack_object *questions = unpack_get(&answer.unpacked.data, "questions");
    if (has_reached(view, view->hidden->public_index)) {
        sim_query_compare_tally(view->sim, view->node, &view->hidden->poll, &answer.unpacked.data);
        sim_count(view->sim, SIM_hidden_count_compared);
    } else {
        for (uint32_t i = 0; i < unpack_size(questions); i++) {
            check_no_figures(view, unpack_item(questions, i));
        }
    }
    sim_query_close(&answer);
}

static void check_ballots(const struct view *view)
{
    const struct sim_hidden_poll *hidden = view->hidden;
    struct sim_answered answer;
    if (!sim_query_open(view->sim, view->node, "ballot.list", "poll", hidden->poll.id, &answer)) {
        return;
    }
    const msgpack_object *items = unpack_get(&answer.unpacked.data, "items");
    bool may_show = !hidden->is_secret && has_reached(view, hidden->opened_index);
    bool must_show = !hidden->is_secret && has_reached(view, hidden->ended_index) &&
                     hidden->uncounted == NULL;
    unsigned counted = 0;
    for (uint32_t i = 0; i < unpack_size(items); i++) {
        bool shows = unpack_size(unpack_get(unpack_item(items, i), "answers")) > 0;
        expect(view, may_show || !shows, "H3: a ballot shows its answers");
        expect(view, shows || !must_show, "H1: a counted ballot is still sealed");
    }
    for (unsigned i = 0; i < hidden->poll.voter_count; i++) {
        counted += hidden->poll.voters[i].ballots > 0;
    }
    expect(view, !must_show || unpack_size(items) == counted, "H1: other ballots are listed");
    sim_query_close(&answer);
}

static void check_keys(const struct view *view)
{
    const struct sim_hidden_poll *hidden = view->hidden;
    struct sim_answered answer;
    if (sim_query_open(view->sim, view->node, "poll.get", "id", hidden->poll.id, &answer)) {
        const msgpack_object *map = unpack_get(&answer.unpacked.data, "hidden");
        expect(view,
               unpack_size(unpack_get(map, "secret_keys")) == 0 ||
                   (!hidden->is_secret && has_reached(view, hidden->opened_index)),
               "H3: a secret key is shown too early");
        expect(view, unpack_u64(unpack_get(map, "need"), 0) == view->sim->hidden->need,
               "H5: `need` is not a majority of the trustees");
        sim_query_close(&answer);
    }
}

void sim_hidden_check_node(struct sim *sim, unsigned node, const struct sim_hidden_poll *hidden)
{
    const struct view view = {sim, node, hidden, sim_query_applied(sim, node)};
    if (view.index >= hidden->first_index) {
        check_tally(&view);
        check_ballots(&view);
        check_keys(&view);
    }
}
