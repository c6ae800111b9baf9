/* See todo_watch.h.
 *
 * The happy path is: start a watch -> read and print the list -> wait for an event that can have
 * changed it -> read it again, and print the differences. The list is read at most once a second,
 * and at least once a minute, because some items appear by time alone.
 *
 * If the node dies, another one is asked, until one answers. Nothing is missed by this, because the
 * whole list is compared. */
#include "commands/voting/todo_watch.h"

#include <inttypes.h>
#include <poll.h>
#include <string.h>

#include "client/words/time.h"
#include "client/words/todo.h"
#include "common/base/clock.h"
#include "shared/session/own_clock.h"
#include "shared/session/session.h"
#include "common/json/convert.h"
#include "shared/todo/delegate.h"
#include "shared/todo/notices.h"
#include "commands/voting/todo.h"
#include "shared/todo/todo_item.h"
#include "shared/session/restored.h"

#define READ_GAP_MS   1000u  /* least time between two queries for the list */
#define REMIND_GAP_MS 1000u  /* least time between two checks for reminders */
#define READ_MAX_MS   60000u /* query the list at least this often, even without an event */
#define RETRY_MS      500u

#define CHANGE_COLUMN 17u /* column of an item's text, after "17:00  reminder  " */

struct following {
    struct restored_news news;
    const char *member;
    uint64_t changes_left;
    uint64_t until_ms;    /* when to stop watching, on the monotonic clock */
    uint64_t read_ms;     /* monotonic time of the last query for the list */
    uint64_t reminded_ms; /* monotonic time of the last check for reminders */
    bool dirty;           /* an event since the last query may have changed the list */
    bool lost;            /* no node answers, and the user was told */
    /* The current list, as by_key returns it. Each item also has `left`: the time until its
     * deadline when it was last shown. */
    json_t *items;
    struct scope list;  /* owns `items` */
    struct scope round; /* owns the answers and texts of one round of the loop */
};

static bool is_over(const struct cli *cli, const struct following *following)
{
    return following->changes_left == 0 || monotonic_now_ms() >= following->until_ms ||
           ferror(cli->output.file) != 0;
}

/* --- The list --- */

/* Returns the items of an answer as an object, in the same order. The keys identify the items
 * across answers. */
static struct answer by_key(struct answer answer)
{
    struct answer items = answer_own(answer.scope, json_object());
    answer_foreach (item, answer, "items") {
        (void)json_object_set(items.json, answer_format(item, "{kind} {on} {id}"), item.json);
    }
    return items;
}

static void keep_items(struct following *following, struct answer items)
{
    scope_clear(&following->list);
    following->items = answer_keep(&following->list, items).json;
}

static uint64_t time_left(struct answer item, uint64_t now_ms)
{
    uint64_t due_ms = answer_u64(item, "due");
    return due_ms == 0 ? UINT64_MAX : due_ms > now_ms ? due_ms - now_ms : 0;
}

/* Remembers how much time was left when the item was last shown. */
static void set_shown(struct answer item, uint64_t left_ms)
{
    (void)json_object_set_new(item.json, "left", json_sprintf("%" PRIu64, left_ms));
}

/* --- Output --- */

static void print_json(const struct cli *cli, const char *change, struct answer item)
{
    json_t *object = json_copy(item.json);
    (void)json_object_del(object, "left");
    (void)json_object_set_new(object, "change", json_string(change));
    todo_set_command(cli, answer_borrow(item.scope, object));
    output_json_line(&cli->output, "todo.change", object);
}

static void print_change(struct cli *cli, struct following *following, const char *change,
                         struct answer item)
{
    const struct output *output = &cli->output;
    uint64_t now_ms = own_clock_cluster_ms(cli);
    if (following->changes_left == 0) {
        return;
    }
    following->changes_left--;
    if (output->json) {
        print_json(cli, change, item);
        return;
    }
    output_print(output, OUTPUT_DIM, "%s  ", words_clock(item.scope, now_ms));
    if (strcmp(change, "settled") == 0 || strcmp(change, "over") == 0) {
        output_print(output, change[0] == 's' ? OUTPUT_GOOD : OUTPUT_DIM, "%-9s ", change);
        output_safe(output, OUTPUT_PLAIN, words_todo_short(item));
        output_print(output, OUTPUT_PLAIN, "  ");
        output_safe(output, OUTPUT_PLAIN, answer_text(item, "title"));
        output_print(output, OUTPUT_PLAIN, "\n");
    } else {
        output_print(output, OUTPUT_NOTICE, "%-9s ", change);
        todo_print(cli, item, true, now_ms, CHANGE_COLUMN, 0, 0);
    }
    (void)fflush(output->file);
}

/* Prints reminders for the items whose deadline has come near since they were last shown. */
static void remind(struct cli *cli, struct following *following)
{
    uint64_t now_ms = own_clock_cluster_ms(cli);
    const char *key;
    json_t *json;
    if (monotonic_now_ms() - following->reminded_ms < REMIND_GAP_MS) {
        return;
    }
    following->reminded_ms = monotonic_now_ms();
    json_object_foreach(following->items, key, json)
    {
        struct answer item = answer_borrow(&following->round, json);
        uint64_t left_ms = time_left(item, now_ms);
        if (todo_is_reminded(item) && todo_is_near(left_ms, answer_u64(item, "left"))) {
            print_change(cli, following, "reminder", item);
            set_shown(item, left_ms);
        }
    }
}

/* Adds the details that need further queries. Call this before `items` replace the list. */
static void complete(struct cli *cli, const struct following *following, struct answer items)
{
    if (answer_count(items, "") > 0) {
        delegate_add(cli, following->member, items);
        notices_add(cli, following->member, items,
                    notices_told(answer_borrow(items.scope, following->items)));
    }
}

/* Returns whether an item is new. A meeting at another time is. */
static bool is_new(struct answer item, struct answer former)
{
    return former.json == NULL ||
           (todo_is_meeting(item) && answer_u64(former, "due") != answer_u64(item, "due"));
}

/* Returns whether an item left the list only because another one says more about the same. */
static bool is_replaced(struct answer former, struct answer items)
{
    if (answer_is(former, "kind", "notices")) {
        return notices_told(items) != 0;
    }
    return answer_is(former, "kind", "meeting") &&
           (answer_field(items, answer_format(former, "moved {on} {id}")).json != NULL ||
            answer_field(items, answer_format(former, "cancelled {on} {id}")).json != NULL);
}

/* Prints how the list differs from the former one, and replaces the former one. */
static void print_differences(struct cli *cli, struct following *following, struct answer items)
{
    uint64_t now_ms = own_clock_cluster_ms(cli);
    struct answer formers = answer_borrow(items.scope, following->items);
    struct answer news = answer_own(items.scope, json_array());
    const char *key;
    json_t *json;
    json_object_foreach(formers.json, key, json)
    {
        struct answer item = answer_borrow(items.scope, json);
        if (answer_field(items, key).json == NULL && !is_replaced(item, items)) {
            print_change(cli, following, time_left(item, now_ms) > 0 ? "settled" : "over", item);
        }
    }
    json_object_foreach(items.json, key, json)
    {
        struct answer item = answer_borrow(items.scope, json);
        struct answer former = answer_field(formers, key);
        bool is_known = former.json != NULL && answer_u64(former, "due") == answer_u64(item, "due");
        set_shown(item, is_known ? answer_u64(former, "left") : time_left(item, now_ms));
        if (is_new(item, former)) {
            (void)json_array_append(news.json, json);
        }
    }
    complete(cli, following, news);
    answer_foreach (item, news, "") {
        print_change(cli, following, "new", item);
    }
    keep_items(following, items);
}

/* Prints the whole list at the start. */
static void print_first(struct cli *cli, struct following *following, struct answer answer)
{
    const struct output *output = &cli->output;
    uint64_t now_ms = own_clock_cluster_ms(cli);
    complete(cli, following, answer_at(answer, "items"));
    keep_items(following, by_key(answer));
    answer_foreach (item, answer, "items") {
        set_shown(item, time_left(item, now_ms));
        if (output->json) {
            print_json(cli, "waits", item);
        }
    }
    if (!output->json) {
        todo_print_list(cli, following->member, answer, true, now_ms);
        if (output->terminal && !output->quiet) {
            output_print(output, OUTPUT_DIM, "following; press Ctrl-C to stop\n");
        }
    }
    (void)fflush(output->file);
}

/* --- Reading --- */

/* Returns whether an event can have changed the list. Ballots of other members change only a
 * chair's list, which shows missing quorums. */
static bool can_change(const struct following *following, struct answer event)
{
    if (todo_can_change(event, following->member)) {
        return true;
    }
    return answer_is(event, "type", "ballot.in") &&
           json_object_get(following->items, answer_format(event, "quorum  {poll}")) != NULL;
}

/* Returns whether it is worth asking again after this failure: no node answered, or not in time. */
static bool may_pass(enum conclave_code code)
{
    return conclave_code_exit_status(code) == conclave_code_exit_status(CONCLAVE_UNREACHABLE) ||
           code == CONCLAVE_UNKNOWN_OUTCOME;
}

static void tell_lost(struct cli *cli, struct following *following)
{
    if (!following->lost && !cli->output.quiet) {
        (void)fflush(cli->output.file);
        fprintf(cli->output.error, "conclave: connection lost, reconnecting\n");
    }
    following->lost = true;
}

/* Starts a watch if `connect`, and reads the list. Tries again until a node answers or the time is
 * over. Returns 0 or the exit status. */
static int read_list(struct cli *cli, struct following *following, bool connect)
{
    uint64_t give_up_ms = following->items == NULL ? monotonic_now_ms() + cli->timeout_ms
                                                   : following->until_ms;
    for (;;) {
        uint64_t index;
        struct answer answer = {0};
        enum conclave_code code = connect ? conclave_watch(cli->client, &index) : CONCLAVE_OK;
        if (code == CONCLAVE_OK) {
            connect = false;
            answer = todo_ask(cli, &following->round, following->member, &code);
        }
        if (answer.json != NULL) {
            following->read_ms = monotonic_now_ms();
            following->dirty = false;
            following->lost = false;
            if (following->items == NULL) {
                print_first(cli, following, answer);
            } else {
                print_differences(cli, following, by_key(answer));
            }
            return 0;
        }
        enum restored_step step = following->items == NULL ? RESTORED_NO
                                                           : restored_follow(cli, &following->news);
        if (step == RESTORED_MOVED) {
            connect = true;
        } else if ((step == RESTORED_NO && !may_pass(code)) || monotonic_now_ms() >= give_up_ms) {
            return cli_failure(cli, NULL);
        }
        tell_lost(cli, following);
        (void)poll(NULL, 0, (int)RETRY_MS);
    }
}

/* Waits for an event, at most until the list may be read again. Returns false if the connection is
 * lost. */
static bool wait_for_event(struct cli *cli, struct following *following)
{
    uint64_t now_ms = monotonic_now_ms();
    uint64_t wait_ms = following->until_ms > now_ms ? following->until_ms - now_ms : 0;
    uint64_t read_ms = following->read_ms + READ_GAP_MS;
    uint64_t most_ms = following->dirty ? (read_ms > now_ms ? read_ms - now_ms : 0) : READ_GAP_MS;
    struct conclave_bytes packed;
    enum conclave_code code =
        conclave_next_event(cli->client, wait_ms < most_ms ? wait_ms : most_ms, &packed);
    if (code == CONCLAVE_OK) {
        struct answer event = answer_own(
            &following->round, convert_packed_to_json(slice_of(packed.data, packed.size)));
        following->dirty = following->dirty || can_change(following, event);
    }
    return code == CONCLAVE_OK || code == CONCLAVE_UNKNOWN_OUTCOME;
}

int todo_watch(struct cli *cli, uint64_t changes_left, uint64_t until_ms)
{
    struct following following = {.changes_left = changes_left,
                                  .until_ms = until_ms,
                                  .news.file = cli->output.error,
                                  .list.parent = &cli->scope,
                                  .round.parent = &cli->scope};
    if (args_given(&cli->args, "poll")) {
        return cli_usage(cli, "--mine shows what waits for you in all polls: leave out --poll");
    }
    if (args_given(&cli->args, "from")) {
        return cli_usage(cli, "--mine starts with your whole to-do list: leave out --from");
    }
    TRY(session_own_id(cli, &following.member));
    TRY(session_connect(cli));
    int status = read_list(cli, &following, true);
    while (status == 0 && !is_over(cli, &following)) {
        scope_clear(&following.round);
        bool connected = wait_for_event(cli, &following);
        uint64_t age_ms = monotonic_now_ms() - following.read_ms;
        if (!connected) {
            tell_lost(cli, &following);
        }
        if (!connected || age_ms >= (following.dirty ? READ_GAP_MS : READ_MAX_MS)) {
            status = read_list(cli, &following, !connected);
        }
        if (status == 0) {
            remind(cli, &following);
        }
    }
    scope_clear(&following.round);
    scope_clear(&following.list);
    return status;
}
