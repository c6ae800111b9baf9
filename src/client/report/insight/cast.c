/* See cast.h. The events `ballot.in` have the indexes of the log entries with replaced ballots. */
#include "client/report/insight/cast.h"

#include "common/json/convert.h"
#include "common/json/entry_json.h"
#include "client/report/facts/poll_ballots.h"
#include "client/report/compose.h"
#include "client/answer/pager.h"

uint64_t cast_valid_row(const struct cast *cast, const char *member)
{
    size_t number = names_find(cast->revisers, member);
    uint64_t row = 0;
    if (number != NAMES_NONE) {
        spill_get(cast->valid_rows, number, &row);
    }
    return row;
}

/* Returns whether an event is about a replaced ballot of a poll. */
static bool is_replaced(const struct cast *cast, struct answer event, const char *poll)
{
    if (!answer_is(event, "type", "ballot.in") || !answer_is(event, "poll", poll)) {
        return false;
    }
    uint64_t row = cast_valid_row(cast, answer_text(event, "member"));
    return row != 0 && answer_u64(event, "ballot") < poll_ballots_row(&cast->ballots, row).number;
}

/* Adds the events of the replaced ballots to the array `found`. Sets `missing` if some are not
 * found. Returns false if a query failed. */
static bool find_events(struct cast *cast, struct source *source, struct answer poll,
                        struct answer found)
{
    struct pager events = pager_open(
        source, "", "event.list", PARAMS(param_number("until", INT64_MAX)), .scope = found.scope);
    events.start = param_number("since", answer_u64(poll, "opened_at"));
    uint64_t seen = 0;
    while (pager_next(&events)) {
        answer_foreach (event, events.page, "items") {
            if (is_replaced(cast, event, answer_text(poll, "id"))) {
                compose_add_value(found, event);
            }
            if (answer_count(found, "") == cast->replaced) {
                return true;
            }
            if (++seen == CAST_EVENTS_MAX) {
                cast->missing = "many";
                return true;
            }
        }
    }
    cast->missing = "not_stored";
    return events.code == CONCLAVE_OK;
}

/* Returns whether a command of a log entry cast the ballot that the event reports. */
static bool is_ballot(struct answer command, struct answer event)
{
    return answer_is(command, "kind", "ballot.cast") && answer_is(command, "code", "ok") &&
           answer_is(command, "author", answer_text(event, "member")) &&
           answer_is(command, "body.poll", answer_text(event, "poll"));
}

/* Stores a ballot whose numbers are JSON integers, and adds it to `found`. */
static void add_packed(const struct poll_ballots *found, struct answer given)
{
    struct buffer *packed = scope_buffer(given.scope, SIZE_MAX);
    struct codec_tree tree;
    const char *problem;
    if (packed == NULL || !convert_to_msgpack(packed, given.json, &problem) ||
        codec_parse(&tree, buffer_slice(packed)) != CONCLAVE_OK) {
        scope_fail(given.scope);
        return;
    }
    struct ballot ballot = poll_ballots_store(found, &tree.root);
    poll_ballots_add(found, &ballot, ballot.place);
    codec_tree_close(&tree);
}

/* Finds the replaced ballot of an event in its log entry, stores it, and adds it to `found`.
 * Returns whether it was found. A member can have several ballots in one entry, with the events in
 * the same order. So a command that was used is marked by an empty `kind`. */
static bool add_replaced(const struct poll_ballots *found, struct answer entry, struct answer event)
{
    answer_foreach (command, entry, "commands") {
        if (is_ballot(command, event)) {
            compose_set(event,
                        PARAMS(compose_number_at("ballot", event, "ballot"),
                               compose_number_at("index", event, "index"),
                               compose_number_at("time", event, "time"),
                               param_number("position", command_index),
                               compose_value("answers", answer_at(command, "body.answers"))));
            add_packed(found, event);
            compose_set(command, PARAMS(param_text("kind", "")));
            return true;
        }
    }
    return false;
}

/* Reads the log entries of the events, each only once. Adds their replaced ballots to `cast` if all
 * can be read, and otherwise sets `missing`. Returns false if a query failed. */
static bool read_entries(struct cast *cast, struct source *source, struct answer events)
{
    struct poll_ballots replaced = poll_ballots_sharing(&cast->ballots, events.scope);
    struct scope *round = scope_child(events.scope);
    struct answer entry = answer_borrow(round, NULL);
    uint64_t index = 0;
    if (round == NULL) {
        return false;
    }
    answer_foreach (event, events, "") {
        if (answer_u64(event, "index") != index) {
            scope_clear(round);
            index = answer_u64(event, "index");
            struct answer page = source_ask(
                source, "log.read", PARAMS(param_number("from", index), param_number("limit", 1)),
                .scope = round, .may_be_archived = true);
            if (page.json == NULL) {
                cast->missing = "archived";
                return source->code == CONCLAVE_ARCHIVED;
            }
            entry = answer_at(page, "items.0");
            if (entry.json != NULL) {
                entry_json_expand(entry.json);
            }
        }
        if (!add_replaced(&replaced, entry, event)) {
            cast->missing = "not_stored";
            return true;
        }
    }
    for (size_t i = 0; i < poll_ballots_count(&replaced); i++) {
        struct ballot ballot = poll_ballots_at(&replaced, i);
        poll_ballots_add(&cast->ballots, &ballot, ballot.place);
    }
    return true;
}

/* Adds a valid ballot, and the first one if it was revised in a second round. The place of that one
 * in the log is not known, so it comes before all others. */
static void add_valid(struct cast *cast, const struct ballot *ballot, bool is_hidden)
{
    bool has_replaced = ballot->number > 1 && !is_hidden;
    poll_ballots_add(&cast->ballots, ballot, ballot->place);
    if (ballot->first != 0) {
        struct ballot first = poll_ballots_row(&cast->ballots, ballot->first);
        poll_ballots_add(&cast->ballots, &first, 1);
    }
    if (has_replaced || ballot->first != 0) {
        spill_set(cast->valid_rows, names_add(cast->revisers, ballot->member), &ballot->row);
    }
    cast->replaced += has_replaced ? ballot->number - 1 : 0;
}

bool cast_read(struct cast *cast, struct source *source, const struct past_poll *poll)
{
    ASSERT(cast != NULL && source != NULL && poll != NULL);
    struct scope *scope = poll->poll.scope;
    struct scope work = {.parent = scope};
    struct answer events = compose_array(&work);
    bool good = true;
    *cast = (struct cast){.ballots = poll_ballots_sharing(&poll->ballots, scope),
                          .revisers = names_new(scope),
                          .valid_rows = spill_new(scope)};
    for (size_t i = 0; i < poll_ballots_count(&poll->ballots); i++) {
        struct ballot ballot = poll_ballots_at(&poll->ballots, i);
        add_valid(cast, &ballot, answer_has(poll->poll, "hidden"));
    }
    if (cast->replaced > CAST_REPLACED_MAX) {
        cast->missing = "many";
    } else if (cast->replaced > 0) {
        good = find_events(cast, source, poll->poll, events) &&
               (cast->missing != NULL || read_entries(cast, source, events));
    }
    scope_clear(&work);
    poll_ballots_sort(&cast->ballots);
    return good;
}
