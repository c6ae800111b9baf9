/* See deliver.h.
 *
 * The happy path is: read the list -> plan -> store the message and what the member was told, in
 * one write -> send the message -> store that it was delivered. After a crash in between, the
 * stored message is sent again with the same id.
 *
 * The failure modes are: the receiver does not accept the message now (it stays stored, and is
 * tried again later), or never (it becomes an undelivered message). If there are new items before
 * the next attempt, a new message with all items replaces the stored one, and is sent soon. A
 * stored message is dropped when none of its items waits any more. */
#include "notify/deliver.h"

#include <string.h>

#include "common/base/clock.h"
#include "frame/own_clock.h"
#include "common/json/convert.h"
#include "notify/delegate.h"
#include "notify/message.h"
#include "notify/send.h"
#include "voting/todo.h"

#define NEWS_RETRY_MS 60000u /* the longest wait of a message with new items */
#define NEWS_ATTEMPTS 6u     /* new items lower the number of attempts to this */

uint64_t delivery_now_ms(const struct delivery *delivery)
{
    return clock_wall_ms(&clock_system) + (uint64_t)delivery->clock_ahead_ms;
}

/* --- Reports to the user --- */

static void say_sent(const struct delivery *delivery, struct served *member)
{
    const struct output *output = &delivery->cli->output;
    const json_t *message = member->stored.message;
    size_t count = json_array_size(message_items(message));
    if (output->json) {
        output_json_line(output, "notify.sent",
                         json_pack("{s:s, s:s, s:o}", "member", member->recipient->member,
                                   "message", message_id(message), "items",
                                   json_sprintf("%zu", count)));
    } else if (!output->quiet) {
        output_print(output, OUTPUT_PLAIN, "told %s of %zu thing%s (%s)\n",
                     member->recipient->member, count, count == 1 ? "" : "s", message_id(message));
    }
    if (member->failing) {
        fprintf(output->error, "conclave: messages to %s arrive again\n",
                member->recipient->member);
    }
    member->failing = false;
    (void)fflush(output->file);
}

static void say_failed(const struct delivery *delivery, struct served *member, const char *problem,
                       bool is_final)
{
    FILE *error = delivery->cli->output.error;
    if (is_final) {
        fprintf(error,
                "conclave: a message to %s could not be delivered: %s; see "
                "`conclave notify --undelivered`\n",
                member->recipient->member, problem);
    } else if (!member->failing) {
        fprintf(error, "conclave: cannot notify %s: %s; it will be tried again\n",
                member->recipient->member, problem);
    }
    member->failing = !is_final;
}

/* --- Delivery --- */

static int save(struct delivery *delivery, const struct served *member)
{
    return state_write_member(delivery->cli, delivery->state, member->recipient->member,
                              &member->stored);
}

static void drop_message(struct served *member)
{
    json_decref(member->stored.message);
    member->stored.message = NULL;
    member->stored.attempts = 0;
    member->stored.retry_ms = 0;
    member->stored.pause_ms = 0;
}

/* Delays the messages to all members with webhooks at the same server, because each attempt would
 * wait for the timeout. */
static void delay_others(struct delivery *delivery, const struct served *member)
{
    for (size_t i = 0; i < delivery->count; i++) {
        struct served *other = &delivery->members[i];
        if (send_same_server(other->recipient, member->recipient) &&
            other->stored.retry_ms < member->stored.retry_ms) {
            other->stored.retry_ms = member->stored.retry_ms;
        }
    }
}

/* Sends the stored message once, and stores the outcome. */
static int send_stored(struct delivery *delivery, struct served *member)
{
    struct state_member *stored = &member->stored;
    struct send_result result;
    uint64_t now_ms = delivery_now_ms(delivery);
    send_message(member->recipient, stored->message, now_ms, &result);
    if (result.outcome == SEND_DONE) {
        say_sent(delivery, member);
        /* After a crash the message may also be among the undelivered ones. */
        int status = state_forget_undelivered(delivery->cli, delivery->state, stored->message);
        drop_message(member);
        return status == 0 ? save(delivery, member) : status;
    }
    delivery->failed++;
    stored->attempts++;
    now_ms = delivery_now_ms(delivery);
    stored->pause_ms = result.wait_ms > 0 ? now_ms + result.wait_ms : 0;
    recipient_mark(member->recipient, stored->receiver);
    uint64_t wait_ms =
        result.outcome == SEND_REFUSED
            ? 0
            : send_retry_ms(stored->attempts, result.wait_ms, random_next(&random_system));
    say_failed(delivery, member, result.problem, wait_ms == 0);
    if (wait_ms == 0) {
        int status = state_keep_undelivered(delivery->cli, delivery->state, stored->message,
                                            result.problem, now_ms);
        if (status != 0) {
            return status;
        }
        drop_message(member);
    } else {
        stored->retry_ms = now_ms + wait_ms;
        if (result.silent) {
            delay_others(delivery, member);
        }
    }
    return save(delivery, member);
}

/* Returns the item of an array that is about the same thing as `wanted`, or NULL. */
static const json_t *find_item(const json_t *items, const json_t *wanted)
{
    size_t i;
    const json_t *item;
    json_array_foreach(items, i, item)
    {
        if (strcmp(convert_text(item, "kind"), convert_text(wanted, "kind")) == 0 &&
            strcmp(convert_text(item, "id"), convert_text(wanted, "id")) == 0 &&
            strcmp(convert_text(item, "on"), convert_text(wanted, "on")) == 0) {
            return item;
        }
    }
    return NULL;
}

/* Returns whether an item of the stored message is still in the list. */
static bool still_waits(const struct served *member, const json_t *answer)
{
    const json_t *sent = message_items(member->stored.message);
    for (size_t i = 0; i < json_array_size(sent); i++) {
        if (find_item(json_object_get(answer, "items"), json_array_get(sent, i)) != NULL) {
            return true;
        }
    }
    return convert_bool(answer, "more");
}

/* Adds the items of the stored message that still wait to `items`, unless it has them already.
 * Returns false if there is no memory. */
static bool join_stored(const struct served *member, const json_t *answer, json_t *items)
{
    const json_t *sent = message_items(member->stored.message);
    bool done = true;
    for (size_t i = 0; i < json_array_size(sent) && done; i++) {
        json_t *item = json_array_get(sent, i);
        bool waits = convert_bool(answer, "more") ||
                     find_item(json_object_get(answer, "items"), item) != NULL;
        done = !waits || find_item(items, item) != NULL || json_array_append(items, item) == 0;
    }
    return done;
}

/* Makes the message with the planned items, which replaces the stored one. Returns false if there
 * is no memory. */
static bool renew_message(struct delivery *delivery, struct served *member, const json_t *answer,
                          json_t *items, uint64_t now_ms)
{
    struct state_member *stored = &member->stored;
    json_t *message =
        !join_stored(member, answer, items)
            ? NULL
            : message_make(delivery->cluster, member->recipient->member, items, now_ms);
    if (message == NULL) {
        return false;
    }
    json_decref(stored->message);
    stored->message = message;
    stored->attempts = stored->attempts < NEWS_ATTEMPTS ? stored->attempts : NEWS_ATTEMPTS;
    if (stored->retry_ms > now_ms + NEWS_RETRY_MS) {
        stored->retry_ms = now_ms + NEWS_RETRY_MS;
    }
    if (stored->retry_ms < stored->pause_ms) {
        stored->retry_ms = stored->pause_ms;
    }
    return true;
}

/* Plans the next message. Stores it, and what the member was told, if they changed. */
static int plan_next(struct delivery *delivery, struct served *member, const json_t *answer)
{
    struct state_member *stored = &member->stored;
    uint64_t now_ms = delivery_now_ms(delivery);
    struct plan plan;
    int status = 0;
    bool done = plan_make(member->recipient, answer, &stored->told, now_ms, &plan);
    bool has_news = done && json_array_size(plan.items) > 0;
    if (has_news) {
        delegate_add(delivery->cli, member->recipient->member, plan.items);
        done = renew_message(delivery, member, answer, plan.items, now_ms);
    }
    if (!done) {
        status = cli_error(delivery->cli, CONCLAVE_NO_MEMORY, NULL, "out of memory");
    } else if (has_news || stored->wake_ms != plan.wake_ms ||
               stored->told.digest_ms != plan.told.digest_ms ||
               json_equal(stored->told.items, plan.told.items) == 0) {
        json_decref(stored->told.items);
        stored->told = plan.told;
        stored->wake_ms = plan.wake_ms;
        plan.told.items = NULL;
        status = save(delivery, member);
    }
    plan_close(&plan);
    return status;
}

/* Reads the to-do list of a member. On failure returns NULL, and sets `code` to the client's
 * code. */
static json_t *read_list(struct delivery *delivery, struct served *member, enum conclave_code *code)
{
    struct cli *cli = delivery->cli;
    json_t *answer = todo_ask(cli, member->recipient->member, code);
    if (answer == NULL) {
        return NULL;
    }
    member->read_at_ms = clock_monotonic_ms(&clock_system);
    delivery->clock_ahead_ms = (int64_t)(own_clock_cluster_ms(cli) - clock_wall_ms(&clock_system));
    return answer;
}

/* Returns whether a message is stored whose next attempt is due. */
static bool is_ready(const struct delivery *delivery, const struct served *member)
{
    return member->stored.message != NULL && member->stored.retry_ms <= delivery_now_ms(delivery);
}

int deliver_to(struct delivery *delivery, struct served *member, enum conclave_code *code)
{
    ASSERT(delivery != NULL && member != NULL && code != NULL);
    struct state_member *stored = &member->stored;
    json_t *answer = read_list(delivery, member, code);
    if (answer == NULL) {
        return 0;
    }
    int status = 0;
    member->concerned_at_ms = 0;
    member->missing = false;
    if (!hours_use_zone(member->recipient->zone)) {
        status = cli_error(delivery->cli, CONCLAVE_CONFIG, "", "the time zone %s is unknown",
                           member->recipient->zone);
    }
    if (status == 0 && stored->message != NULL && !still_waits(member, answer)) {
        drop_message(member);
        status = save(delivery, member);
    }
    /* After a crash the stored message may have arrived. So it is sent as it is, with its id. */
    if (status == 0 && is_ready(delivery, member)) {
        status = send_stored(delivery, member);
    }
    if (status == 0) {
        status = plan_next(delivery, member, answer);
    }
    if (status == 0 && is_ready(delivery, member)) {
        status = send_stored(delivery, member);
    }
    json_decref(answer);
    return status;
}

uint64_t deliver_next_ms(const struct served *member)
{
    const struct state_member *stored = &member->stored;
    return stored->message != NULL && stored->retry_ms < stored->wake_ms ? stored->retry_ms
                                                                         : stored->wake_ms;
}
