/* See cast.h. The events `ballot.in` have the indexes of the log entries with replaced ballots. */
#include "client/report/insight/cast.h"

#include <string.h>

#include "common/json/convert.h"
#include "common/json/entry_json.h"
#include "client/report/order.h"
#include "client/report/poll_ballots.h"
#include "client/report/source.h"

/* A search for the events of the replaced ballots. */
struct search {
    const char *poll;
    const json_t *last; /* member -> number of the valid ballot, if it replaced one */
    json_t *found;      /* events of replaced ballots */
    uint64_t wanted;    /* number of replaced ballots */
    uint64_t seen;      /* events that were read */
    bool is_over;       /* all replaced ballots were found, or CAST_EVENTS_MAX events were read */
};

/* Returns whether an event is about a replaced ballot of the poll. */
static bool is_replaced(const struct search *search, const json_t *event)
{
    return strcmp(convert_text(event, "type"), "ballot.in") == 0 &&
           strcmp(convert_text(event, "poll"), search->poll) == 0 &&
           convert_u64(event, "ballot") < convert_u64(search->last, convert_text(event, "member"));
}

static bool take_event(void *context, json_t *event)
{
    struct search *search = context;
    search->seen++;
    if (is_replaced(search, event) && json_array_append(search->found, event) != 0) {
        return false;
    }
    search->is_over = json_array_size(search->found) == search->wanted ||
                      search->seen == CAST_EVENTS_MAX;
    return !search->is_over;
}

/* Returns whether a command of a log entry cast the ballot that the event reports. */
static bool is_ballot(const json_t *command, const struct search *search, const json_t *event)
{
    return strcmp(convert_text(command, "kind"), "ballot.cast") == 0 &&
           strcmp(convert_text(command, "code"), "ok") == 0 &&
           strcmp(convert_text(command, "author"), convert_text(event, "member")) == 0 &&
           strcmp(convert_text(json_object_get(command, "body"), "poll"), search->poll) == 0;
}

/* Finds the replaced ballot of an event in its log entry, and adds it. A member can have several
 * ballots in one entry, with the events in the same order. So a command that was used is marked by
 * an empty `kind`. */
static bool add_replaced(struct cast *cast, const struct search *search, json_t *entry,
                         const json_t *event)
{
    const json_t *commands = json_object_get(entry, "commands");
    for (size_t i = 0; i < json_array_size(commands); i++) {
        json_t *command = json_array_get(commands, i);
        if (is_ballot(command, search, event)) {
            json_t *answers = json_object_get(json_object_get(command, "body"), "answers");
            return json_array_append_new(cast->ballots, poll_ballots_pack(event, i, answers)) ==
                       0 &&
                   json_object_set_new(command, "kind", json_string("")) == 0;
        }
    }
    cast->missing = "not_stored";
    return true;
}

/* Reads the log entries of the events, and adds their replaced ballots. Requests each entry only
 * once. */
static bool read_entries(struct cast *cast, const struct report_source *source,
                         const struct search *search)
{
    json_t *page = NULL;
    uint64_t index = 0;
    bool good = true;
    for (size_t i = 0; good && cast->missing == NULL && i < json_array_size(search->found); i++) {
        const json_t *event = json_array_get(search->found, i);
        if (convert_u64(event, "index") != index) {
            json_decref(page);
            index = convert_u64(event, "index");
            page = source->ask(source->context, "log.read",
                               json_pack("{s:I, s:i}", "from", (json_int_t)index, "limit", 1));
            if (page == NULL) {
                cast->missing = "archived";
                return source_is_archived(source);
            }
            json_t *first = json_array_get(json_object_get(page, "items"), 0);
            if (first != NULL) {
                entry_json_expand(first);
            }
        }
        good = add_replaced(cast, search, json_array_get(json_object_get(page, "items"), 0), event);
    }
    json_decref(page);
    return good;
}

/* Adds the replaced ballots, or sets `missing` if they cannot be read. Returns false after an
 * error. */
static bool read_replaced(struct cast *cast, const struct report_source *source,
                          const struct past_poll *poll, const json_t *last)
{
    uint64_t stored_ms;
    struct search search = {.poll = convert_text(poll->poll, "id"),
                            .last = last,
                            .found = json_array(),
                            .wanted = cast->replaced};
    bool good = search.found != NULL &&
                (source_events(source, convert_u64(poll->poll, "opened_at"), INT64_MAX, &stored_ms,
                               take_event, &search) ||
                 search.is_over);
    if (good && json_array_size(search.found) < search.wanted) {
        cast->missing = search.seen == CAST_EVENTS_MAX ? "many" : "not_stored";
    } else if (good) {
        good = read_entries(cast, source, &search);
    }
    json_decref(search.found);
    return good;
}

bool cast_read(struct cast *cast, const struct report_source *source, const struct past_poll *poll)
{
    ASSERT(cast != NULL && source != NULL && poll != NULL);
    *cast = (struct cast){.ballots = json_array()};
    json_t *last = json_object();
    bool good = cast->ballots != NULL && last != NULL;
    size_t valid = json_array_size(poll->ballots);
    for (size_t i = 0; good && i < valid; i++) {
        json_t *ballot = json_array_get(poll->ballots, i);
        uint64_t number = convert_u64(ballot, "ballot");
        cast->replaced += number > 1 ? number - 1 : 0;
        good = json_array_append(cast->ballots, ballot) == 0 &&
               (number <= 1 || json_object_set_new(last, convert_text(ballot, "member"),
                                                   json_integer((json_int_t)number)) == 0);
    }
    if (cast->replaced > CAST_REPLACED_MAX) {
        cast->missing = "many";
    } else if (good && cast->replaced > 0) {
        good = read_replaced(cast, source, poll, last);
    }
    while (good && cast->missing != NULL && json_array_size(cast->ballots) > valid) {
        good = json_array_remove(cast->ballots, json_array_size(cast->ballots) - 1) == 0;
    }
    json_decref(last);
    return good && order_in_place(&cast->ballots, "place", "member");
}

void cast_close(struct cast *cast)
{
    json_decref(cast->ballots);
}
