/* See service.h.
 *
 * The happy path is: start at the stored place in the log -> read an event -> mark the members
 * whose lists it may have changed -> read their lists and deliver -> store the place when no member
 * is marked. After a crash, the events since the stored place are handled again. This sends nothing
 * twice, because the state records what each member was told.
 *
 * schedule.h decides whose list is read next. */
#include "services/notify/service.h"

#include <poll.h>
#include <signal.h>
#include <sodium.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/clock.h"
#include "common/base/memory.h"
#include "shared/session/member_id.h"
#include "shared/session/session.h"
#include "common/json/convert.h"
#include "services/notify/concern.h"
#include "services/notify/deliver.h"
#include "services/notify/news.h"
#include "services/notify/schedule.h"
#include "shared/session/restored.h"

#define READ_GAP_MS  10u /* least time between two reads of any to-do lists */
#define RETRY_MS     1000u
#define WAIT_MAX_MS  500u /* longest wait for an event, so that a signal is noticed soon */
#define EVENTS_MS    100u /* the longest time for reading events before members are served */
#define WORK_MS      100u /* the longest wait of the hook `work`, which an event cannot end */
#define PLACE_GAP_MS 5000u

struct service {
    struct delivery delivery;
    const struct service_hooks *hooks; /* all NULL for service_run */
    struct schedule schedule;
    struct concern_memory concerns;
    struct conclave_place stored_place;
    char cluster[2 * CONCLAVE_CLUSTER_ID_BYTES + 1];
    struct restored_news news;
    bool has_moved;          /* the client is now that of a restored cluster: begin again */
    bool lost;               /* no node answers, and the user was told */
    uint64_t read_next_ms;   /* no list is read before this monotonic time */
    uint64_t events_next_ms; /* no events are read before this time */
    uint64_t events_gap_ms;  /* the last pause between two batches of events */
    uint64_t place_next_ms;  /* the position in the event stream is not stored before this time */
};

static atomic_bool stopping; /* the signal may arrive on any thread */

static void stop(int number)
{
    (void)number;
    stopping = true;
}

bool service_is_stopping(void)
{
    return stopping;
}

static bool goes_on(const struct service *service)
{
    const struct service_hooks *hooks = service->hooks;
    return !stopping && !service->has_moved &&
           (hooks->goes_on == NULL || hooks->goes_on(hooks->context));
}

bool service_is_outage(enum conclave_code code)
{
    return code == CONCLAVE_UNKNOWN_OUTCOME || code == CONCLAVE_WRONG_CLUSTER ||
           conclave_code_exit_status(code) == conclave_code_exit_status(CONCLAVE_UNREACHABLE);
}

/* Returns whether a failure is temporary. Reports only the first one until a node answers again. */
static bool is_temporary(struct service *service, enum conclave_code code)
{
    struct cli *cli = service->delivery.cli;
    if (service->hooks->outage != NULL) {
        service->hooks->outage(service->hooks->context);
    }
    service->news.file = cli->output.error;
    enum restored_step step =
        service->delivery.cluster == NULL ? RESTORED_NO : restored_follow(cli, &service->news);
    if (step != RESTORED_NO) {
        service->has_moved = step == RESTORED_MOVED;
        service->events_next_ms = monotonic_now_ms() + RETRY_MS;
        return true;
    }
    bool is_outage = service_is_outage(code) && code != CONCLAVE_WRONG_CLUSTER;
    if (is_outage && !service->lost) {
        fprintf(cli->output.error, "conclave: the cluster does not answer: %s; trying again\n",
                conclave_last_failure(cli->client)->message);
        service->lost = true;
    }
    return is_outage;
}

static void report_reachable(struct service *service)
{
    if (service->lost) {
        fprintf(service->delivery.cli->output.error, "conclave: the cluster answers again\n");
    }
    service->lost = false;
}

/* --- Events --- */

/* Marks a member as concerned by an event. */
static void mark(struct service *service, struct served *member)
{
    if (member->concerned_at_ms == 0) {
        member->concerned_at_ms = monotonic_now_ms();
        schedule_update(&service->schedule, member);
    }
}

/* Marks all chats, or all members. */
static void mark_each(struct service *service, bool chats)
{
    for (size_t i = 0; i < service->delivery.count; i++) {
        if (recipient_is_chat(service->delivery.members[i]->recipient) == chats) {
            mark(service, service->delivery.members[i]);
        }
    }
}

static void mark_all(struct service *service)
{
    mark_each(service, true);
    mark_each(service, false);
}

static int compare_id(const void *id, const void *member)
{
    return strcmp(id, (*(struct served *const *)member)->recipient->member);
}

/* Returns the place of a member in the list, or NULL. */
static struct served **find(const struct delivery *delivery, const char *id)
{
    return delivery->count == 0 ? NULL
                                : bsearch(id, delivery->members, delivery->count,
                                          sizeof(struct served *), compare_id);
}

/* Returns 0 or the exit status. */
static int handle_event(struct service *service, const struct conclave_event *event)
{
    struct delivery *delivery = &service->delivery;
    struct scope scope = {.parent = &delivery->cli->scope};
    struct answer object = answer_own(
        &scope, convert_packed_to_json(slice_of(event->packed.data, event->packed.size)));
    struct answer ids =
        object.json == NULL ? object : concern_members(delivery->cli, &service->concerns, object);
    if (ids.json == NULL) {
        mark_each(service, false);
    }
    if (object.json == NULL || news_is_event(object)) {
        mark_each(service, true);
    }
    answer_foreach (id, ids, "") {
        struct served **member = find(delivery, answer_text(id, ""));
        if (member != NULL) {
            mark(service, *member);
        }
    }
    int status = 0;
    if (service->hooks->event != NULL) {
        struct conclave_place after = conclave_follow_place(delivery->cli->client);
        status = object.json == NULL
                     ? cli_no_memory(delivery->cli)
                     : service->hooks->event(service->hooks->context, object, &after);
    }
    scope_clear(&scope);
    return status;
}

/* Starts to follow the events from `place` on. If the cluster no longer has them, or its log is
 * shorter because it was restored, starts with the next event, and reads all lists. */
static enum conclave_code follow_from(struct service *service, const struct conclave_place *place)
{
    struct conclave_client *client = service->delivery.cli->client;
    enum conclave_code code = CONCLAVE_NOT_FOUND;
    if (place->index > 0) {
        code = conclave_follow(client, place, false);
    }
    if (code == CONCLAVE_NOT_FOUND || code == CONCLAVE_BAD_REQUEST) {
        code = conclave_follow(client, NULL, false);
        concern_forget(&service->concerns);
        mark_all(service);
    }
    return code;
}

/* Delays the next read of events, with exponential backoff. The delay doubles while events keep
 * arriving, up to hooks->events_gap_ms, and is reset after a quiet period. */
static void pause_events(struct service *service)
{
    uint64_t now_ms = monotonic_now_ms();
    uint64_t most_ms = service->hooks->events_gap_ms;
    uint64_t gap_ms = now_ms < service->events_next_ms + most_ms ? 2 * service->events_gap_ms
                                                                 : SCHEDULE_JOIN_MS;
    service->events_gap_ms = gap_ms < most_ms ? gap_ms : most_ms;
    service->events_next_ms = now_ms + service->events_gap_ms;
}

/* Waits up to `wait_ms` for an event, and also handles those that follow it at once. Returns 0 or
 * the exit status. */
static int handle_events(struct service *service, uint64_t wait_ms)
{
    struct conclave_client *client = service->delivery.cli->client;
    uint64_t end_ms = monotonic_now_ms() + wait_ms + EVENTS_MS;
    enum conclave_code code = CONCLAVE_OK;
    bool has_events = false;
    if (service->has_moved || monotonic_now_ms() < service->events_next_ms) {
        (void)poll(NULL, 0, (int)wait_ms);
        return 0;
    }
    while (code == CONCLAVE_OK && !stopping && monotonic_now_ms() < end_ms) {
        struct conclave_event event;
        code = conclave_follow_next(client, wait_ms, &event);
        wait_ms = 0;
        if (code == CONCLAVE_OK) {
            has_events = true;
            report_reachable(service);
            TRY(handle_event(service, &event));
        } else if (code == CONCLAVE_NOT_FOUND || code == CONCLAVE_BAD_REQUEST) {
            code = follow_from(service, &(struct conclave_place){0});
        }
    }
    if (has_events && code == CONCLAVE_UNKNOWN_OUTCOME) { /* all are read */
        pause_events(service);
    }
    if (code == CONCLAVE_OK || code == CONCLAVE_UNKNOWN_OUTCOME || is_temporary(service, code)) {
        return 0;
    }
    return cli_failure(service->delivery.cli, NULL);
}

/* Stores the position in the event stream, if all events before it are handled. */
static int store_place(struct service *service)
{
    struct delivery *delivery = &service->delivery;
    struct conclave_place place = conclave_follow_place(delivery->cli->client);
    if (delivery->state == NULL || place.index == 0 ||
        (place.index == service->stored_place.index &&
         place.position == service->stored_place.position)) {
        return 0;
    }
    service->place_next_ms = monotonic_now_ms() +
                             SCHEDULE_JOIN_MS; /* because the loop below is slow */
    if (service->hooks->is_stored != NULL && !service->hooks->is_stored(service->hooks->context)) {
        return 0;
    }
    for (size_t i = 0; i < delivery->count; i++) {
        if (delivery->members[i]->concerned_at_ms != 0) {
            return 0;
        }
    }
    service->stored_place = place;
    service->place_next_ms = monotonic_now_ms() + PLACE_GAP_MS;
    return state_write_place(delivery->cli, delivery->state, delivery->cluster, &place);
}

/* --- Members --- */

static void report_missing(const struct service *service, struct served *member)
{
    if (!member->missing) {
        fprintf(service->delivery.cli->output.error,
                "conclave: there is no member %s, who gets messages once admitted; `conclave "
                "member list` shows all ids\n",
                member->recipient->member);
    }
    member->missing = true;
}

/* Serves a member. Returns 0 or the exit status. */
static int serve(struct service *service, struct served *member)
{
    struct cli *cli = service->delivery.cli;
    enum conclave_code code = CONCLAVE_OK;
    int status = deliver_to(&service->delivery, member, &code);
    service->read_next_ms = monotonic_now_ms() + READ_GAP_MS;
    if (code == CONCLAVE_OK) {
        report_reachable(service);
        return status;
    }
    if (code == CONCLAVE_UNKNOWN_MEMBER) {
        report_missing(service, member);
        /* No timer is needed, because the member's admission will arrive as an event. */
        member->stored.wake_ms = UINT64_MAX;
        member->concerned_at_ms = 0;
        member->read_at_ms = monotonic_now_ms();
        return 0;
    }
    service->read_next_ms = monotonic_now_ms() + RETRY_MS;
    return is_temporary(service, code) ? 0 : cli_query_failure(cli, code);
}

/* Waits until no message is under way. Returns 0 or the exit status. */
static int await_commands(struct delivery *delivery)
{
    TRY(deliver_collect(delivery));
    for (unsigned round = 0; delivery->running > 0; round++) {
        program_pause(round);
        TRY(deliver_collect(delivery));
    }
    return 0;
}

/* Serves the next member, if one is due, and then waits for events. */
static int follow_step(struct service *service)
{
    uint64_t now_ms = monotonic_now_ms();
    struct served *member = now_ms >= service->read_next_ms ? schedule_next(&service->schedule)
                                                            : NULL;
    if (member != NULL) {
        int status = serve(service, member);
        schedule_update(&service->schedule, member);
        TRY(status);
        now_ms = monotonic_now_ms();
    }
    uint64_t wait_ms = service->read_next_ms > now_ms ? service->read_next_ms - now_ms
                                                      : SCHEDULE_JOIN_MS;
    if (service->delivery.running > 0 && wait_ms > SCHEDULE_COMMANDS_MS) {
        wait_ms = SCHEDULE_COMMANDS_MS;
    }
    if (service->hooks->work != NULL) {
        TRY(service->hooks->work(service->hooks->context, wait_ms < WORK_MS ? wait_ms : WORK_MS));
        wait_ms = 0;
    }
    TRY(handle_events(service, wait_ms < WAIT_MAX_MS ? wait_ms : WAIT_MAX_MS));
    TRY(deliver_collect(&service->delivery));
    return monotonic_now_ms() >= service->place_next_ms ? store_place(service) : 0;
}

static int follow(struct service *service)
{
    int status = 0;
    schedule_update_all(&service->schedule);
    while (status == 0 && goes_on(service)) {
        status = follow_step(service);
    }
    int last = await_commands(&service->delivery);
    TRY(status);
    TRY(last);
    return store_place(service);
}

/* --- Start --- */

/* Asks for the cluster's id. A starting node does not know yet whether it was restored, so that
 * case needs a query which waits for its log. */
static enum conclave_code find_cluster(struct conclave_client *client,
                                       uint8_t id[CONCLAVE_CLUSTER_ID_BYTES])
{
    struct conclave_bytes answer;
    TRY(conclave_cluster_id(client, id));
    if (client_identity(client)->is_replaying) {
        TRY(conclave_query(client, "cluster.get", NULL, 0, &answer));
    }
    return conclave_cluster_id(client, id);
}

/* Finds out which cluster answers, reads the stored position, and starts to follow the events.
 * Tries again until a node answers, unless `once` is set. */
static int begin(struct service *service, bool once)
{
    struct delivery *delivery = &service->delivery;
    struct cli *cli = delivery->cli;
    uint8_t id[CONCLAVE_CLUSTER_ID_BYTES];
    for (service->has_moved = false; goes_on(service); service->has_moved = false) {
        enum conclave_code code = find_cluster(cli->client, id);
        if (code == CONCLAVE_OK) {
            TRY(restored_check_named(cli));
            delivery->cluster =
                sodium_bin2hex(service->cluster, sizeof service->cluster, id, sizeof id);
            if (delivery->state != NULL) {
                TRY(state_read_place(cli, delivery->state, delivery->cluster,
                                     &service->stored_place));
            }
            if (once) {
                return 0;
            }
            code = follow_from(service, &service->stored_place);
        }
        if (code == CONCLAVE_OK) {
            report_reachable(service);
            return 0;
        }
        if (once || !is_temporary(service, code)) {
            return cli_failure(cli, NULL);
        }
        if (service->hooks->goes_on != NULL) {
            TRY(service->hooks->work(service->hooks->context, WORK_MS));
        } else {
            (void)poll(NULL, 0, RETRY_MS);
        }
    }
    return 0;
}

/* Serves a member for serve_all. Returns 0 or the exit status. */
static int serve_once(struct service *service, struct served *member)
{
    struct delivery *delivery = &service->delivery;
    enum conclave_code code = CONCLAVE_OK;
    int status = deliver_to(delivery, member, &code);
    if (code == CONCLAVE_UNKNOWN_MEMBER) {
        report_missing(service, member);
        member->concerned_at_ms = 0;
        delivery->failed++;
    } else if (code != CONCLAVE_OK) {
        status = cli_query_failure(delivery->cli, code);
    }
    return status;
}

/* Serves each member once. A member whose command first gets a stored message stays marked, and is
 * served again when that command has ended. */
static int serve_all(struct service *service)
{
    struct delivery *delivery = &service->delivery;
    int status = 0;
    bool is_left = true;
    mark_all(service);
    for (unsigned round = 0; is_left && status == 0 && !stopping; round++) {
        is_left = false;
        for (size_t i = 0; i < delivery->count && status == 0 && !stopping; i++) {
            struct served *member = delivery->members[i];
            if (member->concerned_at_ms != 0 && deliver_is_possible(delivery, member)) {
                status = serve_once(service, member);
                status = status == 0 ? deliver_collect(delivery) : status;
                round = 0;
            }
            is_left = is_left || member->concerned_at_ms != 0;
        }
        if (is_left && status == 0) {
            program_pause(round);
            status = deliver_collect(delivery);
        }
    }
    int last = await_commands(delivery);
    TRY(status);
    TRY(last);
    return delivery->failed > 0 ? conclave_code_exit_status(CONCLAVE_UNREACHABLE) : 0;
}

void service_catch_signals(void)
{
    const struct sigaction action = {.sa_handler = stop, .sa_flags = (int)SA_RESETHAND};
    stopping = false;
    (void)sigaction(SIGTERM, &action, NULL);
    (void)sigaction(SIGINT, &action, NULL);
}

/* Makes the next attempt due at once if the settings of the recipient have changed since the last
 * one. */
static void forget_other_receiver(struct served *member)
{
    char mark[RECIPIENT_MARK_BYTES];
    recipient_mark(member->recipient, mark);
    if (member->stored.receiver[0] != '\0' && strcmp(member->stored.receiver, mark) != 0) {
        member->stored.attempts = 0;
        member->stored.retry_ms = 0;
        member->stored.pause_ms = 0;
    }
}

static int compare_members(const void *first, const void *second)
{
    return compare_id((*(struct served *const *)first)->recipient->member, second);
}

/* Changes a recipient's id to its spelling in the cluster, unless another recipient has that id.
 * Returns 0, or the exit status if the stored state of the member cannot be read. */
static int resolve_id(struct delivery *delivery, struct served *member, struct recipient *recipient)
{
    struct cli *cli = delivery->cli;
    const char *id = recipient->member;
    cli->stale = true; /* needs no leader */
    bool differs = member_id_resolve(cli, &id) == 0 && id != recipient->member;
    cli->stale = false;
    for (size_t i = 0; differs && i < delivery->count; i++) {
        differs = compare_id(id, &delivery->members[i]) != 0;
    }
    if (!differs) {
        return 0; /* an error was reported, and must not stop the other recipients */
    }
    (void)snprintf(recipient->member, sizeof recipient->member, "%s", id);
    state_member_close(&member->stored);
    int status = state_read_member(cli, delivery->state, id, &member->stored);
    forget_other_receiver(member);
    return status;
}

/* Appends a member to the list, and reads what is stored. Returns 0 or the exit status. */
static int append(struct service *service, const struct recipient *recipient)
{
    struct delivery *delivery = &service->delivery;
    size_t count = delivery->count + 1;
    struct served **members = memory_resize(delivery->members, count * sizeof(struct served *));
    delivery->members = members == NULL ? delivery->members : members;
    struct served *member = members == NULL || !schedule_reserve(&service->schedule, count)
                                ? NULL
                                : memory_allocate_zeroed(1, sizeof *member);
    if (member == NULL) {
        return cli_no_memory(delivery->cli);
    }
    member->recipient = recipient;
    members[delivery->count++] = member;
    return delivery->state == NULL ? 0
                                   : state_read_member(delivery->cli, delivery->state,
                                                       recipient->member, &member->stored);
}

static void free_member(struct served *member)
{
    state_member_close(&member->stored);
    memory_free(member);
}

static void close_service(struct service *service)
{
    for (size_t i = 0; i < service->delivery.count; i++) {
        free_member(service->delivery.members[i]);
    }
    memory_free(service->delivery.members);
    schedule_close(&service->schedule);
    concern_forget(&service->concerns);
}

static int serve_recipients(struct service *service, const struct config *config, bool once)
{
    struct delivery *delivery = &service->delivery;
    for (size_t i = 0; i < config->count; i++) {
        TRY(append(service, &config->recipients[i]));
        ASSERT(delivery->count == i + 1);
        forget_other_receiver(delivery->members[i]);
    }
    TRY(begin(service, once));
    for (size_t i = 0; i < config->count && !stopping; i++) {
        if (recipient_is_chat(&config->recipients[i])) {
            /* Its own place may be before that of the service. */
            mark(service, delivery->members[i]);
        } else {
            TRY(resolve_id(delivery, delivery->members[i], &config->recipients[i]));
        }
    }
    qsort(delivery->members, delivery->count, sizeof(struct served *), compare_members);
    TRY(once ? serve_all(service) : follow(service));
    while (service->has_moved) {
        concern_forget(&service->concerns);
        TRY(begin(service, false));
        mark_all(service);
        TRY(follow(service));
    }
    return 0;
}

int service_run(struct cli *cli, const struct state *state, const struct config *config,
                struct queue *queue, bool once)
{
    ASSERT(cli != NULL && cli->client != NULL && config->count > 0);
    static const struct service_hooks no_hooks = {.context = NULL};
    struct service service = {.delivery = {.cli = cli, .state = state, .queue = queue},
                              .hooks = &no_hooks,
                              .schedule = {.delivery = &service.delivery}};
    service_catch_signals();
    int status = queue_reserve(queue, config->count) ? serve_recipients(&service, config, once)
                                                     : cli_no_memory(cli);
    close_service(&service);
    return status;
}

/* --- Recipients that change --- */

int service_add(struct service *service, const struct recipient *recipient, json_t *told)
{
    struct delivery *delivery = &service->delivery;
    ASSERT(service->hooks->begin != NULL && find(delivery, recipient->member) == NULL);
    TRY(append(service, recipient));
    struct served **members = delivery->members;
    size_t at = delivery->count - 1;
    struct served *added = members[at];
    if (json_is_object(told)) {
        json_decref(added->stored.told.items);
        added->stored.told.items = json_incref(told);
    }
    for (; at > 0 && compare_id(recipient->member, &members[at - 1]) < 0; at--) {
        members[at] = members[at - 1];
    }
    members[at] = added;
    schedule_update(&service->schedule, added);
    return 0;
}

int service_remove(struct service *service, const char *member)
{
    struct delivery *delivery = &service->delivery;
    struct served **served = find(delivery, member);
    ASSERT(service->hooks->begin != NULL && served != NULL);
    schedule_remove(&service->schedule, *served);
    free_member(*served);
    delivery->count--;
    memmove(served, served + 1,
            (delivery->count - (size_t)(served - delivery->members)) * sizeof(struct served *));
    return state_delete_member(delivery->cli, delivery->state, member);
}

static int run_hooked(struct cli *cli, const struct state *state, const struct service_hooks *hooks,
                      bool *has_moved)
{
    ASSERT(cli != NULL && cli->client != NULL && hooks != NULL);
    ASSERT((state == NULL) == (hooks->take_list != NULL));
    struct service service = {
        .delivery = {.cli = cli,
                     .state = state,
                     .hand_over = hooks->hand_over,
                     .take_list = hooks->take_list,
                     .context = hooks->context},
        .hooks = hooks,
        .schedule = {.delivery = &service.delivery, .refresh_ms = hooks->refresh_ms},
        .concerns = {.gap_ms = hooks->events_gap_ms}};
    struct delivery *delivery = &service.delivery;
    int status = begin(&service, hooks->once);
    if (status == 0 && goes_on(&service)) {
        status = hooks->begin(hooks->context, &service,
                              scope_format(&cli->scope, "%s", delivery->cluster));
        mark_all(&service); /* the stored place may have been lost */
        if (status == 0) {
            status = hooks->once ? serve_all(&service) : follow(&service);
        }
    }
    *has_moved = service.has_moved;
    close_service(&service);
    return status;
}

int service_run_hooked(struct cli *cli, const struct state *state,
                       const struct service_hooks *hooks)
{
    bool has_moved;
    if (hooks->goes_on == NULL) {
        service_catch_signals();
    }
    do {
        TRY(run_hooked(cli, state, hooks, &has_moved));
    } while (has_moved && hooks->goes_on == NULL);
    return 0;
}
