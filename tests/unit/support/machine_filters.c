/* See machine_filters.h. */
#include "unit/support/machine_filters.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "common/json/convert.h"
#include "client/answer/pager.h"
#include "client/report/report.h"
#include "unit/support/json_source.h"
#include "unit/support/report_source.h"

struct asking {
    struct machine_fixture *fixture;
    bool ignores_filters; /* answers as a node without the indexes would */
    unsigned page_items;  /* replaces the limit of lists; 0: does not */
    unsigned brief_count; /* queries for a proposal without its text */
};

static json_t *ask(void *context, const char *method, json_t *params)
{
    struct asking *asking = context;
    struct buffer packed, answer;
    if (strcmp(method, "log.read") == 0) {
        return report_source_ask_machine(asking->fixture, method, params);
    }
    if (asking->ignores_filters) {
        (void)json_object_del(params, "recent");
        (void)json_object_del(params, "underway");
        (void)json_object_del(params, "until");
        if (strcmp(method, "proposal.list") == 0) {
            (void)json_object_del(params, "since");
        }
    }
    if (asking->page_items > 0) {
        assert_int_equal(json_object_set_new(params, "limit", json_integer(asking->page_items)), 0);
    }
    asking->brief_count += strcmp(method, "proposal.get") == 0 && convert_bool(params, "brief");
    buffer_init(&packed, LIMIT_QUERY_BYTES);
    buffer_init(&answer, LIMIT_ANSWER_BYTES);
    machine_pack(&packed, params);
    assert_int_equal(
        machine_ask_packed(asking->fixture, slice_of_text(method), buffer_slice(&packed), &answer),
        CONCLAVE_OK);
    json_t *json = machine_unpack(buffer_slice(&answer));
    buffer_close(&packed);
    buffer_close(&answer);
    return json;
}

/* --- Lists --- */

/* Returns all items of a list. Takes the reference to `params`. */
static json_t *read_list(struct machine_fixture *fixture, const char *method, json_t *params,
                         unsigned page_items)
{
    struct asking asking = {.fixture = fixture, .page_items = page_items};
    struct json_source fake;
    struct pager pages = pager_open(json_source_open(&fake, ask, &asking), "id", method,
                                    PARAMS(param_fields(params)));
    struct answer items = answer_own(&fake.scope, json_array());
    pager_foreach (item, &pages) {
        assert_int_equal(json_array_append(items.json, item.json), 0);
    }
    assert_int_equal(pages.code, CONCLAVE_OK);
    json_decref(params);
    return json_source_close(&fake, items);
}

static bool is_underway(const json_t *proposal)
{
    const char *stage = convert_text(proposal, "stage");
    const char *state = convert_text(json_object_get(proposal, "step"), "state");
    return strcmp(stage, "submitted") == 0 || strcmp(stage, "voting") == 0 ||
           strcmp(stage, "revision") == 0 || strcmp(state, "active") == 0 ||
           strcmp(state, "returned") == 0;
}

static bool is_applicant(const json_t *member)
{
    return strcmp(convert_text(member, "status"), "applicant") == 0;
}

/* Expects the list with the flag `filter` to have each wanted item once. Reads small pages. */
static void check_filter(struct machine_fixture *fixture, const char *method, const char *filter,
                         bool (*is_wanted)(const json_t *item))
{
    json_t *all = read_list(fixture, method, json_object(), 0);
    json_t *filtered = read_list(fixture, method, json_pack("{s:b}", filter, 1), 3);
    json_t *by_id = json_object();
    size_t i;
    size_t wanted = 0;
    json_t *item;
    json_array_foreach(filtered, i, item)
    {
        assert_int_equal(json_object_set(by_id, convert_text(item, "id"), item), 0);
    }
    json_array_foreach(all, i, item)
    {
        wanted += is_wanted(item);
        assert_int_equal(json_equal(json_object_get(by_id, convert_text(item, "id")), item),
                         is_wanted(item));
    }
    assert_int_equal(json_array_size(filtered), wanted);
    json_decref(by_id);
    json_decref(filtered);
    json_decref(all);
}

void machine_check_filters(struct machine_fixture *fixture)
{
    check_filter(fixture, "proposal.list", "underway", is_underway);
    check_filter(fixture, "member.list", "applicants", is_applicant);
}

static bool is_vote(const json_t *item)
{
    return strcmp(convert_text(item, "kind"), "vote") == 0;
}

/* Returns what a list with a limit of at most ten keeps: votes, and then the soonest other items.
 */
static json_t *shorten(const json_t *whole, size_t limit)
{
    json_t *kept = json_array();
    size_t votes = 0;
    for (size_t i = 0; i < json_array_size(whole); i++) {
        votes += is_vote(json_array_get(whole, i)) && votes < limit ? 1 : 0;
    }
    size_t others = limit - votes;
    for (size_t i = 0; i < json_array_size(whole); i++) {
        size_t *left = is_vote(json_array_get(whole, i)) ? &votes : &others;
        if (*left > 0) {
            (*left)--;
            assert_int_equal(json_array_append(kept, json_array_get(whole, i)), 0);
        }
    }
    return kept;
}

void machine_check_short_todo(struct machine_fixture *fixture, const char *member)
{
    json_t *whole = machine_ask(fixture, "todo", "{'member': '%s', 'limit': 1000}", member);
    size_t count = json_array_size(machine_at(whole, "items"));
    for (size_t limit = 1; limit <= 3; limit++) {
        json_t *part =
            machine_ask(fixture, "todo", "{'member': '%s', 'limit': %zu}", member, limit);
        const json_t *items = machine_at(part, "items");
        assert_int_equal(json_array_size(items), count < limit ? count : limit);
        assert_int_equal(json_is_true(machine_at(part, "more")), count > limit);
        json_t *expected = shorten(machine_at(whole, "items"), limit);
        assert_true(json_equal(items, expected));
        json_decref(expected);
        json_decref(part);
    }
    json_decref(whole);
}

/* --- Reports --- */

static json_t *make_report(struct asking *asking, const struct report_period *period)
{
    struct json_source fake;
    json_t *report =
        json_source_close(&fake, report_make(json_source_open(&fake, ask, asking), period));
    assert_non_null(report);
    return report;
}

unsigned machine_check_report(struct machine_fixture *fixture, uint64_t ago_ms, uint64_t length_ms)
{
    uint64_t now_ms = machine_now(fixture);
    uint64_t until_ms = (now_ms > ago_ms ? now_ms - ago_ms : 0) + 1;
    const struct report_period period = {"", until_ms > length_ms ? until_ms - length_ms : 0,
                                         until_ms, NULL, 0};
    struct asking usual = {.fixture = fixture};
    struct asking whole = {.fixture = fixture, .ignores_filters = true};
    json_t *report = make_report(&usual, &period);
    json_t *expected = make_report(&whole, &period);
    assert_true(json_equal(report, expected));
    assert_int_equal(whole.brief_count, 0);
    json_decref(report);
    json_decref(expected);
    return usual.brief_count;
}
