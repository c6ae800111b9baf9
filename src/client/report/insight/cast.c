/* See cast.h. The events `ballot.in` have the indexes of the log entries with replaced ballots. */
#include "client/report/insight/cast.h"

#include "common/json/entry_json.h"
#include "client/report/facts/poll_ballots.h"
#include "client/report/compose.h"
#include "client/answer/pager.h"

/* Returns whether an event is about a replaced ballot of a poll. `last` maps each member who
 * replaced a ballot to the number of their valid ballot. */
static bool is_replaced(struct answer event, const char *poll, struct answer last)
{
    return answer_is(event, "type", "ballot.in") && answer_is(event, "poll", poll) &&
           answer_u64(event, "ballot") <
               answer_u64(answer_field(last, answer_text(event, "member")), "");
}

/* Adds the events of the replaced ballots to the array `found`. Sets `missing` if some are not
 * found. Returns false if a query failed. */
static bool find_events(struct cast *cast, struct source *source, struct answer poll,
                        struct answer last, struct answer found)
{
    struct pager events = pager_open(
        source, "", "event.list", PARAMS(param_number("until", INT64_MAX)), .scope = found.scope);
    events.start = param_number("since", answer_u64(poll, "opened_at"));
    uint64_t seen = 0;
    while (pager_next(&events)) {
        answer_foreach (event, events.page, "items") {
            if (is_replaced(event, answer_text(poll, "id"), last)) {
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

/* Finds the replaced ballot of an event in its log entry, and adds it to `ballots`. Returns whether
 * it was found. A member can have several ballots in one entry, with the events in the same order.
 * So a command that was used is marked by an empty `kind`. */
static bool add_replaced(struct answer ballots, struct answer entry, struct answer event)
{
    answer_foreach (command, entry, "commands") {
        if (is_ballot(command, event)) {
            json_t *ballot = poll_ballots_pack(event.json, command_index,
                                               answer_at(command, "body.answers").json);
            compose_add_value(ballots, answer_own(entry.scope, ballot));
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
    struct answer replaced = compose_array(events.scope);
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
        if (!add_replaced(replaced, entry, event)) {
            cast->missing = "not_stored";
            return true;
        }
    }
    compose_extend(cast->ballots, replaced);
    return true;
}

/* Adds the first ballots of those who revised theirs. Their place in the log is not known, so they
 * come before all others. */
static void add_first_ballots(const struct cast *cast, const struct past_poll *poll)
{
    answer_foreach (ballot, poll->ballots, "") {
        if (answer_has(ballot, "first")) {
            compose_add(cast->ballots,
                        PARAMS(compose_text_at("member", ballot, "member"),
                               compose_value("answers", answer_at(ballot, "first.answers")),
                               param_number("place", 1)));
        }
    }
}

bool cast_read(struct cast *cast, struct source *source, const struct past_poll *poll)
{
    ASSERT(cast != NULL && source != NULL && poll != NULL);
    struct scope work = {.parent = poll->poll.scope};
    struct answer last = compose_object(&work, NULL);
    struct answer events = compose_array(&work);
    bool good = true;
    *cast = (struct cast){.ballots = compose_array(poll->poll.scope)};
    compose_extend(cast->ballots, poll->ballots);
    add_first_ballots(cast, poll);
    answer_foreach (ballot, poll->ballots, "") {
        uint64_t number = answer_u64(ballot, "ballot");
        if (number > 1 && !answer_has(poll->poll, "hidden")) {
            cast->replaced += number - 1;
            compose_set(last, PARAMS(param_number(answer_text(ballot, "member"), number)));
        }
    }
    if (cast->replaced > CAST_REPLACED_MAX) {
        cast->missing = "many";
    } else if (cast->replaced > 0) {
        good = find_events(cast, source, poll->poll, last, events) &&
               (cast->missing != NULL || read_entries(cast, source, events));
    }
    scope_clear(&work);
    compose_sort(cast->ballots, "place", "member");
    return good;
}
