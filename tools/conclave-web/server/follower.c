/* See follower.h. */
#include "server/follower.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "client/library/identity.h"
#include "client/view/client_source.h"
#include "common/base/bounded_file.h"
#include "common/base/clock.h"
#include "common/base/memory.h"
#include "common/base/whole_file.h"
#include "server/moved.h"
#include "server/removal.h"
#include "server/sites.h"

#define ASK_EVERY_S 2
#define ASK_MS      3000u
/* The pause after a gateway could not be opened, because each attempt interrupts the pages. */
#define REOPEN_AFTER_MS (5u * 60u * 1000u)

struct follower {
    struct upstream_job job;
    /* These four belong to the job's thread while it runs. */
    struct scope job_scope;
    struct answer answer; /* of cluster.get */
    bool is_stale;
    bool is_removed;

    const struct web_config *own;
    struct web_config config, candidate;
    json_t *newest; /* the assembly's settings, as far as they are known */
    json_t *chosen; /* those from which `config` is made */
    json_t *served; /* the last ones that worked */
    json_t *place;  /* `cluster` and `index` of the last answer; empty: there was none */
    bool has_asked_at_start;
    uint64_t paused_until_ms;
    struct settings_error trouble; /* "": the newest settings are in force */
    struct settings_error moved;   /* of moved_site_problem */

    struct gateway *gateway;
    struct event *timer; /* NULL: stopped */
    void (*changed)(struct gateway *gateway);
};

/* `remembered` is the gateway's own: see keep_former_site. */
static const char *const setting_names[] = {"site",    "former_sites", "acme", "acme_server",
                                            "proxies", "remembered",   NULL};
static const char *const place_names[] = {"cluster", "index", NULL};

/* Returns a new object with these fields of `from`. */
static json_t *pick(const json_t *from, const char *const *names)
{
    json_t *picked = json_object();
    ASSERT(picked != NULL);
    for (; *names != NULL; names++) {
        (void)json_object_set(picked, *names, json_object_get(from, *names));
    }
    return picked;
}

static void replace(json_t **place, json_t *value)
{
    json_incref(value);
    json_decref(*place);
    *place = value;
}

/* --- The stored settings --- */

static const char *stored_path(const struct follower *follower, struct scope *scope)
{
    const char *directory = settings_text(&follower->own->settings, WEB_STATE_DIR);
    return directory[0] == '\0' ? "" : scope_format(scope, "%s/assembly.json", directory);
}

/* Returns NULL if the file is missing or damaged. */
static json_t *load(struct scope *scope, const char *path)
{
    char why[FILE_OWNER_TEXT_BYTES];
    enum conclave_code code;
    if (access(path, F_OK) != 0) {
        return NULL;
    }
    FILE *file = bounded_file_open(path, BOUNDED_FILE_SETTINGS_BYTES, NULL, &code, why);
    json_t *json = file == NULL ? NULL : json_loadf(file, 0, NULL);
    if (file != NULL) {
        (void)fclose(file);
    }
    if (json == NULL) {
        LOG_WARN("ignoring the assembly's settings in a file", FIELD_TEXT("file", path),
                 FIELD_TEXT("reason", file == NULL ? why : "it is not JSON"));
    }
    return json == NULL ? NULL : scope_json(scope, json);
}

static void store(const struct follower *follower)
{
    struct scope scope = {0};
    const char *path = stored_path(follower, &scope);
    json_t *all = scope_json(&scope, json_copy(follower->served));
    const char *text = json_object_update(all, follower->place) == 0
                           ? scope_own(&scope, json_dumps(all, JSON_INDENT(2)), free)
                           : NULL;
    (void)mkdir(settings_text(&follower->own->settings, WEB_STATE_DIR), 0700);
    if (path[0] != '\0' &&
        (text == NULL || !whole_file_write(path, slice_of_text(text), 0600, WHOLE_FILE_REPLACE))) {
        LOG_WARN("cannot store the assembly's settings", FIELD_TEXT("file", path),
                 FIELD_TEXT("reason", strerror(errno)));
    }
    scope_clear(&scope);
}

/* --- Asking --- */

static void ask_settings(struct follower *follower, struct conclave_client *client)
{
    struct source source = client_source(client, &follower->job_scope);
    conclave_set_timeout(client, ASK_MS);
    follower->answer = source_ask(&source, "cluster.get");
    follower->is_stale = source.is_stale = follower->answer.json == NULL;
    if (follower->is_stale) {
        follower->answer = source_ask(&source, "cluster.get");
    }
}

static void ask(struct upstream_job *job, struct conclave_client *client)
{
    struct follower *follower = (struct follower *)job;
    const struct gateway *gateway = follower->gateway;
    ask_settings(follower, client);
    if (answer_is(follower->answer, "reads", "public")) { /* then only this query shows the key */
        struct source source = client_source(client, &follower->job_scope);
        struct answer reports = source_ask(&source, "host.reports");
        (void)reports;
    }
    follower->is_removed = client_key_is_refused(client) &&
                           removal_is_proven(gateway->cluster, gateway->nodes);
}

/* Returns true if the answer is not older than what is known. Settings from `first_settings` have
 * no index, so only an answer of the quorum replaces them. */
static bool is_current(const struct follower *follower, struct answer answer)
{
    struct answer place = answer_borrow(answer.scope, follower->place);
    return !follower->is_stale || json_object_size(follower->newest) == 0 ||
           (answer_is(place, "cluster", answer_text(answer, "cluster")) &&
            answer_u64(answer, "index") >= answer_u64(place, "index"));
}

/* Under state machine version 5, the cluster forgot a site that was replaced, and the gateway
 * stored it instead. Keeps that site until the present one changes. */
static void keep_former_site(json_t *settings, struct answer known, struct answer answer)
{
    if (answer_has(known, "remembered") && answer_is(known, "site", answer_text(answer, "site"))) {
        (void)json_object_set(settings, "former_sites", answer_at(known, "former_sites").json);
        (void)json_object_set_new(settings, "remembered", json_true());
    }
}

static void take_answer(struct follower *follower)
{
    struct answer answer = follower->answer;
    struct scope *scope = &follower->job_scope;
    struct answer known = answer_borrow(scope, follower->newest);
    /* A cluster that is being founded has no site yet. */
    bool lacks_site = answer_has(known, "site") && !answer_has(answer, "site") &&
                      !answer_has(answer, "former_sites");
    if (answer.json != NULL && !is_current(follower, answer)) {
        LOG_DEBUG("ignoring the settings of a node that may lag");
    } else if (answer.json != NULL && !lacks_site) {
        json_t *settings = pick(answer.json, setting_names);
        keep_former_site(settings, known, answer);
        if (!json_equal(settings, follower->newest)) {
            replace(&follower->newest, settings);
            follower->paused_until_ms = 0;
        }
        json_decref(settings);
        json_decref(follower->place);
        follower->place = pick(answer.json, place_names);
        settings_error_set(&follower->moved, "%s", moved_site_problem(answer));
    }
    scope_clear(scope);
    follower->answer.json = NULL;
}

static void ask_at_start(struct follower *follower)
{
    struct conclave_client *client = NULL;
    follower->has_asked_at_start = true;
    if (conclave_open(&follower->own->cluster, &client) == CONCLAVE_OK) {
        ask_settings(follower, client);
        take_answer(follower);
    }
    conclave_close(client);
    replace(&follower->chosen, follower->newest);
}

/* --- Changing --- */

/* Sets the reason why the newest settings are not fully in force. "": they are. */
static void set_trouble(struct follower *follower, const char *reason)
{
    if (reason[0] != '\0' && strcmp(reason, follower->trouble.text) != 0) {
        LOG_ERROR("cannot apply the assembly's settings", FIELD_TEXT("reason", reason));
    }
    settings_error_set(&follower->trouble, "%s", reason);
}

/* Returns true if the gateway should be opened again, with the newest settings. */
static bool choose_newest(struct follower *follower)
{
    struct settings_error error;
    if (json_equal(follower->newest, follower->served)) {
        set_trouble(follower, follower->config.unserved == NULL ? follower->moved.text
                                                                : follower->config.unserved);
        return false;
    }
    if (monotonic_now_ms() < follower->paused_until_ms) {
        return false;
    }
    enum conclave_code code = sites_configure(&follower->candidate, follower->own,
                                              answer_borrow(NULL, follower->newest),
                                              &follower->config, &error);
    sites_clear(&follower->candidate);
    if (code != CONCLAVE_OK) {
        set_trouble(follower, error.text);
        return false;
    }
    replace(&follower->chosen, follower->newest);
    return true;
}

static void ask_later(struct follower *follower, long seconds)
{
    (void)evtimer_add(follower->timer, &(const struct timeval){.tv_sec = seconds});
}

static void ask_done(struct upstream_job *job)
{
    struct follower *follower = (struct follower *)job;
    take_answer(follower);
    if (follower->timer == NULL) {
        return;
    }
    if (follower->is_removed) {
        follower->changed(follower->gateway);
    } else if (choose_newest(follower)) {
        LOG_INFO("the assembly's settings have changed: opening again");
        follower->changed(follower->gateway);
    } else {
        ask_later(follower, ASK_EVERY_S);
    }
}

static void on_timer(evutil_socket_t none, short what, void *context)
{
    struct follower *follower = context;
    (void)none;
    (void)what;
    if (!upstream_start(follower->gateway->upstream, UPSTREAM_WAITS, &follower->job)) {
        ask_later(follower, ASK_EVERY_S);
    }
}

/* --- The interface --- */

struct follower *follower_open(const struct web_config *own)
{
    struct scope scope = {0};
    struct follower *follower = memory_allocate_zeroed(1, sizeof *follower);
    ASSERT(follower != NULL);
    follower->job = (struct upstream_job){.run = ask, .done = ask_done};
    follower->own = own;
    const json_t *stored = load(&scope, stored_path(follower, &scope));
    follower->place = pick(stored, place_names);
    if (stored == NULL) {
        stored = load(&scope, settings_text(&own->settings, WEB_FIRST_SETTINGS));
    }
    follower->newest = pick(stored, setting_names);
    replace(&follower->chosen, follower->newest);
    replace(&follower->served, follower->newest);
    if (stored == NULL) {
        ask_at_start(follower);
    }
    scope_clear(&scope);
    return follower;
}

void follower_close(struct follower *follower)
{
    sites_clear(&follower->config);
    json_decref(follower->newest);
    json_decref(follower->chosen);
    json_decref(follower->served);
    json_decref(follower->place);
    memory_free(follower);
}

enum conclave_code follower_configure(struct follower *follower, struct web_config **config,
                                      struct settings_error *error)
{
    sites_clear(&follower->config);
    *config = &follower->config;
    return sites_configure(*config, follower->own, answer_borrow(NULL, follower->chosen), NULL,
                           error);
}

bool follower_recover(struct follower *follower, const char *reason)
{
    if (!json_equal(follower->chosen, follower->served)) {
        set_trouble(follower, reason);
        replace(&follower->chosen, follower->served);
        follower->paused_until_ms = monotonic_now_ms() + REOPEN_AFTER_MS;
        return true;
    }
    if (follower->has_asked_at_start) {
        return false;
    }
    ask_at_start(follower);
    return !json_equal(follower->chosen, follower->served);
}

void follower_start(struct follower *follower, struct gateway *gateway,
                    void (*changed)(struct gateway *gateway))
{
    if (!json_equal(follower->chosen, follower->served)) {
        replace(&follower->served, follower->chosen);
        store(follower);
    }
    gateway->settings_trouble = follower->trouble.text;
    follower->is_removed = false;
    follower->gateway = gateway;
    follower->changed = changed;
    follower->timer = evtimer_new(gateway->base, on_timer, follower);
    ASSERT(follower->timer != NULL);
    ask_later(follower, 0);
}

bool follower_is_removed(const struct follower *follower)
{
    return follower->is_removed;
}

void follower_stop(struct follower *follower)
{
    event_free(follower->timer);
    follower->timer = NULL;
}
