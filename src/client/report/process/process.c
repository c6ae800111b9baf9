/* Finds the acts of a period in the log and in the notices. See process.h. */
#include "client/report/process/process.h"

#include <string.h>

#include "client/answer/pager.h"
#include "client/report/compose.h"
#include "client/report/process/acts.h"
#include "common/codec/envelope.h"
#include "common/json/entry_json.h"

/* One query reads on to the next wanted entry if that is at most this many entries further. */
#define RUN_GAP_MAX 4u

/* The events that an act can cause, by the beginning of their types. */
static const struct trace {
    const char *prefix;
    const char *subject; /* if not NULL, the event is kept, and found again by this field */
} traces[] = {
    {"archive.", NULL},
    {"ask.", NULL},
    {"checks.", NULL},
    {"cluster.", NULL},
    {"comment.changed", "comment"},
    {"decision.stated", NULL},
    {"departure.", NULL},
    {"group.", NULL},
    {"link.", NULL},
    {"meeting.called", NULL},
    {"meeting.cancelled", NULL},
    {"meeting.changed", NULL},
    {"meeting.closed", NULL},
    {"meeting.minutes", NULL},
    {"meeting.occurrence", NULL},
    {"member.", "member"},
    {"node.", NULL},
    {"option.", NULL},
    {"policy.", "policy"},
    {"poll.", NULL},
    {"proposal.changed", NULL},
    {"proposal.step", NULL},
    {"proposal.stuck", NULL},
    {"proposal.transferred", NULL},
    {"recovery.", NULL},
    {"task.added", NULL},
    {"task.changed", "task"},
    {"text.", NULL},
    {"time.", NULL},
    {"token.", NULL},
    {"track.", "track"},
    {"trustees.", NULL},
};

/* The entries to read, as log indexes in ascending order. */
struct wanted {
    struct spill *indexes;
    size_t next;
};

struct walk {
    const struct facts *facts;
    struct acts acts;
    struct long_list_walk notices; /* those of the period, in order */
    struct answer notice;          /* the next of them; missing after the last one */
    struct names *seen;            /* the set of commands so far, because the log can hold copies */
    uint64_t first_bound; /* the entry that adopted the first constitution, or UINT64_MAX */
    uint64_t archived;    /* wanted entries that the node cannot read */
};

static size_t count_indexes(const struct spill *indexes)
{
    return spill_size(indexes) / sizeof(uint64_t);
}

/* Returns 0 after the last index. */
static uint64_t index_at(const struct spill *indexes, size_t place)
{
    uint64_t index;
    spill_get(indexes, place, &index);
    return index;
}

static void add_index(struct spill *indexes, uint64_t index)
{
    size_t count = count_indexes(indexes);
    if (count == 0 || index_at(indexes, count - 1) < index) {
        spill_append(indexes, &index, sizeof index);
    }
}

/* --- Events --- */

static void keep_event(const struct facts *facts, struct answer event, const char *subject)
{
    shelf_add(&facts->traces.events,
              acts_event_key(event.scope, answer_u64(event, "index"), subject,
                             answer_text(event, subject)),
              event);
}

void process_note_event(struct facts *facts, struct answer event)
{
    const char *type = answer_text(event, "type");
    uint64_t index = answer_u64(event, "index");
    if (strcmp(type, "notice.added") == 0) {
        facts->traces.last_notice = answer_u64(event, "notice");
        if (facts->traces.first_notice == 0) {
            facts->traces.first_notice = facts->traces.last_notice;
        }
    } else if (strcmp(type, "proposal.transferred") == 0) {
        compose_set(facts->traces.transfers,
                    PARAMS(param_number(answer_format(event, "{proposal}/{from}"), index)));
    } else if (strcmp(type, "proposal.changed") == 0 && answer_is(event, "stage", "accepted")) {
        shelf_add(&facts->traces.accepted, answer_format(event, "{index}"), event);
    } else if ((strcmp(type, "recovery.changed") == 0 && answer_is(event, "change", "granted")) ||
               answer_is(event, "change", "departed")) {
        shelf_add(&facts->traces.granted, answer_format(event, "{index}"), event);
    }
    for (size_t i = 0; i < sizeof traces / sizeof traces[0]; i++) {
        if (strncmp(type, traces[i].prefix, strlen(traces[i].prefix)) == 0) {
            add_index(facts->traces.indexes, index);
            if (traces[i].subject != NULL) {
                keep_event(facts, event, traces[i].subject);
            }
        }
    }
}

/* --- Notices --- */

/* Adds the notices of the period to a long list. Returns false if a query failed. */
static bool load_notices(const struct facts *facts, struct answer list)
{
    if (facts->traces.first_notice == 0) {
        return true;
    }
    struct scope pages = {.parent = list.scope};
    struct pager notices = pager_open(facts->source, "id", "notice.list", .scope = &pages);
    notices.after = scope_number(&pages, facts->traces.first_notice - 1);
    notices.wanted = facts->traces.last_notice - facts->traces.first_notice + 1;
    pager_foreach (notice, &notices) {
        if (counts_has(&facts->periods[PERIOD_NOW], answer_u64(notice, "time"))) {
            long_list_add(list, notice.json);
        }
    }
    scope_clear(&pages);
    return notices.code == CONCLAVE_OK;
}

static void read_next_notice(struct walk *walk)
{
    if (walk->notices.round == NULL || !long_list_next(&walk->notices, &walk->notice)) {
        walk->notice.json = NULL;
    }
}

static void add_next_notice(struct walk *walk)
{
    acts_add_notice(&walk->acts, walk->notice);
    read_next_notice(walk);
}

static bool is_of_command(struct answer notice)
{
    return answer_is(notice, "kind", "act") || answer_is(notice, "kind", "manager");
}

/* Adds the notices before this log entry, and then those in it, up to the next notice that reports
 * a command. */
static void add_notices(struct walk *walk, uint64_t index)
{
    while (walk->notice.json != NULL) {
        uint64_t own = answer_u64(walk->notice, "index");
        if (own > index || (own == index && is_of_command(walk->notice))) {
            return;
        }
        add_next_notice(walk);
    }
}

static bool reports(struct answer notice, uint64_t index, struct answer command)
{
    if (answer_is(notice, "kind", "restore")) { /* a restore is alone in its entry */
        return answer_u64(notice, "index") == index;
    }
    struct answer body = answer_field(answer_at(notice, "effect"), answer_text(command, "kind"));
    /* The hashes of a withholding become zeros, perhaps between the queries for the two. */
    bool is_same = answer_is(command, "kind", "text.withhold")
                       ? body.json != NULL
                       : json_equal(body.json, answer_at(command, "body").json);
    return answer_u64(notice, "index") == index &&
           answer_is(notice, "by", answer_text(command, "author")) && is_same;
}

/* --- Log entries --- */

/* Returns an item of an entry's `commands` as JSON, with its decoded envelope. Returns a missing
 * answer if it is a ballot, was refused, or is a copy. */
static struct answer read_command(const struct walk *walk, const msgpack_object *item,
                                  struct scope *scope)
{
    struct slice bytes = peek_bytes(item, "command");
    if (!peek_is(item, "code", "ok") || slice_is_text(envelope_kind(bytes), "ballot.cast")) {
        return answer_borrow(scope, NULL);
    }
    struct answer command = compose_object(scope, NULL);
    entry_json_expand_command(command.json, bytes);
    /* An accepted command can be decoded, unless memory runs out. */
    if (!answer_has(command, "kind") || !answer_has(command, "author") ||
        !answer_has(command, "body")) {
        scope_fail(scope);
    }
    /* A nonce can be used again once its command has expired, so the expiry is part of the key. */
    bool is_new = names_add_new(walk->seen, answer_format(command, "{request}/{not_after}"));
    return is_new ? command : answer_borrow(scope, NULL);
}

/* Returns false if a query failed. */
static bool add_command(struct walk *walk, struct act_place *place, struct answer command)
{
    /* Neither a line nor a notice has the bytes of a picture. Fails harmlessly without one. */
    (void)json_object_del(answer_at(command, "body").json, "logo");
    place->is_bound |= answer_is(command, "kind", "constitution.apply");
    add_notices(walk, place->is_bound ? place->index : place->index - 1);
    if (reports(walk->notice, place->index, command)) {
        add_next_notice(walk);
        return true;
    }
    return acts_add_command(&walk->acts, place, command);
}

static bool add_entry(struct walk *walk, const msgpack_object *entry, struct scope *scope)
{
    struct act_place place = {
        .index = peek_number(entry, "index"),
        .time_ms = peek_number(entry, peek_at(entry, "log_time") != NULL ? "log_time" : "time")};
    place.is_bound = place.index > walk->first_bound;
    if (!counts_has(&walk->facts->periods[PERIOD_NOW], place.time_ms)) {
        return true;
    }
    const msgpack_object *commands = peek_at(entry, "commands");
    bool good = true;
    for (uint32_t i = 0; good && i < peek_count(commands, ""); i++) {
        struct scope round = {.parent = scope};
        struct answer command = read_command(walk, &commands->via.array.ptr[i], &round);
        good = command.json == NULL || add_command(walk, &place, command);
        scope_clear(&round);
    }
    acts_add_recoveries(&walk->acts, &place, scope);
    return good && acts_add_admissions(&walk->acts, &place, scope);
}

/* Reads the next wanted entry, and those that follow it closely. Returns false if a query
 * failed. */
static bool read_run(struct walk *walk, struct wanted *wanted, struct scope *scope)
{
    struct source *source = walk->facts->source;
    uint64_t first = index_at(wanted->indexes, wanted->next);
    uint64_t last = first;
    for (size_t i = wanted->next + 1; i < count_indexes(wanted->indexes); i++) {
        uint64_t index = index_at(wanted->indexes, i);
        if (index - last > RUN_GAP_MAX || index - first >= LIMIT_PAGE_ITEMS) {
            break;
        }
        last = index;
    }
    struct source_packed entries = {.count = 0};
    struct answer page =
        source_ask(source, "log.read",
                   PARAMS(param_number("from", first), param_number("limit", last - first + 1)),
                   .scope = scope, .packed = &entries, .may_be_archived = true);
    if (page.json == NULL || entries.count == 0) {
        walk->archived++;
        wanted->next++;
        return page.json != NULL || source->code == CONCLAVE_ARCHIVED;
    }
    bool good = true;
    for (uint32_t i = 0; good && i < entries.count; i++) {
        if (first + i == index_at(wanted->indexes, wanted->next)) {
            struct scope round = {.parent = scope};
            wanted->next++;
            good = add_entry(walk, &entries.items[i], &round);
            scope_clear(&round);
        }
    }
    return good;
}

/* Returns the entries that events point to, and that of the last restore, which has no event before
 * state machine version 5. */
static struct spill *find_wanted(const struct facts *facts, struct scope *scope)
{
    struct spill *indexes = spill_new(scope);
    uint64_t restored = answer_u64(facts->cluster, "restored.index");
    for (size_t i = 0; i < count_indexes(facts->traces.indexes); i++) {
        uint64_t index = index_at(facts->traces.indexes, i);
        if (restored != 0 && restored < index) {
            add_index(indexes, restored);
        }
        add_index(indexes, index);
    }
    if (restored != 0) {
        add_index(indexes, restored);
    }
    return indexes;
}

static bool find_first_constitution(struct walk *walk, struct scope *scope)
{
    if (!answer_has(walk->facts->cluster, "constitution")) {
        return true;
    }
    struct answer page = source_ask(walk->facts->source, "constitution.list",
                                    PARAMS(param_number("limit", 1)), .scope = scope);
    walk->first_bound = answer_u64(page, "items.0.index");
    return page.json != NULL;
}

struct answer process_make(const struct facts *facts)
{
    struct scope work = {.parent = facts->scope};
    struct answer notices = compose_array(&work);
    struct walk walk = {.facts = facts,
                        .notices = long_list_begin(notices),
                        .seen = names_new(&work),
                        .first_bound = UINT64_MAX};
    struct wanted wanted = {.indexes = find_wanted(facts, &work)};
    acts_open(&walk.acts, facts);
    bool good = find_first_constitution(&walk, &work) && load_notices(facts, notices);
    read_next_notice(&walk);
    while (good && !facts->scope->failed && wanted.next < count_indexes(wanted.indexes)) {
        struct scope round = {.parent = &work};
        good = read_run(&walk, &wanted, &round);
        scope_clear(&round);
    }
    add_notices(&walk, UINT64_MAX);
    scope_clear(&work);
    if (!good) {
        return answer_borrow(facts->scope, NULL);
    }
    const struct counts *counts = &facts->periods[PERIOD_NOW];
    /* A restored cluster has a history before its creation. */
    bool is_empty = !counts->exists && !answer_has(facts->cluster, "restored");
    return compose_object(facts->scope,
                          PARAMS(param_flag("has_events", counts->has_all_events || is_empty),
                                 param_flag("has_repairs", facts->traces.has_repairs || is_empty),
                                 param_number("archived", walk.archived),
                                 compose_value("lines", lines_finish(&walk.acts.lines)),
                                 compose_value("acts", walk.acts.lines.acts)));
}
