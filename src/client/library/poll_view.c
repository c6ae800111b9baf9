/* See poll_view.h. */
#include "client/library/poll_view.h"

#include <stdio.h>

#include "client/library/client.h"
#include "common/codec/writer.h"

/* How long to wait for each other node. An ordinary vote must hardly be delayed by a dead node. */
#define WAIT_ORDINARY_MS 400u
#define WAIT_HIDDEN_MS   2000u
#define WAITS_MAX        2u /* all other nodes together get this many waits */

enum opinion {
    OPINION_NONE,
    OPINION_AGREES,
    OPINION_CONTRADICTS
};

const char *poll_mode_name(enum poll_mode mode)
{
    return mode == POLL_MODE_ORDINARY ? "ordinary" : mode == POLL_MODE_SEALED ? "sealed" : "secret";
}

struct poll_view poll_view_of(const msgpack_object *poll)
{
    struct poll_view view = {POLL_MODE_ORDINARY, 0};
    if (peek_at(poll, "hidden") != NULL) {
        view.mode = peek_is(poll, "hidden.mode", "sealed") ? POLL_MODE_SEALED : POLL_MODE_SECRET;
        view.round = (uint32_t)peek_number(poll, "hidden.round");
    }
    return view;
}

/* --- Memory --- */

/* Returns the place of a poll, or POLL_VIEWS_KEPT. */
static size_t find(const struct poll_views *views, const char *poll)
{
    size_t place = poll[0] == '\0' ? POLL_VIEWS_KEPT : 0;
    while (place < POLL_VIEWS_KEPT && strcmp(views->kept[place].poll, poll) != 0) {
        place++;
    }
    return place;
}

const struct poll_view *poll_view_recall(const struct conclave_client *client, const char *poll)
{
    size_t place = find(&client->views, poll);
    return place == POLL_VIEWS_KEPT ? NULL : &client->views.kept[place].view;
}

void poll_view_remember(struct conclave_client *client, const char *poll, struct poll_view view)
{
    struct poll_views *views = &client->views;
    size_t place = find(views, poll);
    if (strlen(poll) > LIMIT_ID_BYTES) {
        return;
    }
    if (place == POLL_VIEWS_KEPT) {
        place = views->next++ % POLL_VIEWS_KEPT;
    }
    memcpy(views->kept[place].poll, poll, strlen(poll) + 1);
    views->kept[place].view = view;
}

/* --- Queries --- */

/* Asks the endpoint with this index once, or with SIZE_MAX any endpoint as conclave_query does. */
static enum conclave_code ask(struct conclave_client *client, size_t endpoint, uint64_t wait_ms,
                              const struct poll_query *query, struct peek *answer)
{
    struct buffer params;
    struct conclave_bytes bytes = {0};
    buffer_init(&params, LIMIT_QUERY_BYTES);
    struct codec_map map = codec_map_begin(&params);
    if (query->first != NULL) {
        codec_write_text(&params, query->first);
        codec_write_text(&params, query->first_value);
    }
    if (query->second != NULL) {
        codec_write_text(&params, query->second);
        codec_write_text(&params, query->second_value);
    }
    if (query->is_stale) {
        codec_write_text(&params, "stale");
        codec_write_bool(&params, true);
    }
    codec_map_end(map);
    enum conclave_code code = params.status;
    if (code != CONCLAVE_OK) {
        (void)client_fail(client, code, NULL, conclave_code_text(code));
    } else if (endpoint == SIZE_MAX) {
        code = conclave_query(client, query->method, params.data, params.size, &bytes);
    } else {
        code = conclave_ask(client, endpoint, query->method, params.data, params.size, wait_ms,
                            &bytes);
    }
    buffer_close(&params);
    TRY(code);
    code = peek_set(answer, slice_of(bytes.data, bytes.size));
    return code == CONCLAVE_OK ? code : client_fail(client, code, NULL, conclave_code_text(code));
}

enum conclave_code poll_view_ask(struct conclave_client *client, const struct poll_query *query,
                                 struct peek *answer)
{
    return ask(client, SIZE_MAX, 0, query, answer);
}

/* --- A second opinion --- */

/* What the current node has said: the view and the key, or the number of a member's next ballot. */
struct claim {
    const char *poll;
    struct poll_view view;
    struct slice key;
    const char *member; /* NULL: the claim is not about a number */
    uint64_t number;
};

/* Whether a poll is ordinary never changes, so a stale answer proves it. */
static enum opinion ask_about_view(struct conclave_client *client, size_t endpoint,
                                   uint64_t wait_ms, const struct claim *claim)
{
    const struct poll_view view = claim->view;
    struct peek answer = {.tree.zone = NULL};
    struct poll_query query = {"poll.get", "id", claim->poll,
                               .is_stale = view.mode == POLL_MODE_ORDINARY};
    enum conclave_code code = ask(client, endpoint, wait_ms, &query, &answer);
    if (code == CONCLAVE_UNKNOWN_POLL && query.is_stale) {
        query.is_stale = false;
        code = ask(client, endpoint, wait_ms, &query, &answer);
    }
    struct poll_view other = poll_view_of(&answer.tree.root);
    bool agrees = other.mode == view.mode && other.round == view.round &&
                  slice_equal(peek_bytes(&answer.tree.root, "hidden.key"), claim->key);
    peek_close(&answer);
    if (code != CONCLAVE_OK) {
        /* A liar could play a cluster of its own, which the honest nodes do not belong to. */
        bool denies = code == CONCLAVE_WRONG_CLUSTER ||
                      (code == CONCLAVE_UNKNOWN_POLL && view.mode != POLL_MODE_ORDINARY);
        return denies ? OPINION_CONTRADICTS : OPINION_NONE;
    }
    /* If the poll is ordinary after all, its ballots are public anyway. */
    return agrees                             ? OPINION_AGREES
           : other.mode == POLL_MODE_ORDINARY ? OPINION_NONE
                                              : OPINION_CONTRADICTS;
}

/* A number that is too low does no harm, because the cluster refuses its ballot. */
static enum opinion ask_about_number(struct conclave_client *client, size_t endpoint,
                                     uint64_t wait_ms, const struct claim *claim)
{
    const struct poll_query query = {"ballot.get", "poll",        claim->poll,
                                     "member",     claim->member, false};
    struct peek answer = {.tree.zone = NULL};
    enum conclave_code code = ask(client, endpoint, wait_ms, &query, &answer);
    bool agrees = peek_number(&answer.tree.root, "next_number") >= claim->number;
    peek_close(&answer);
    if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
        return OPINION_NONE;
    }
    return agrees ? OPINION_AGREES : OPINION_CONTRADICTS;
}

static enum conclave_code check_least(struct conclave_client *client, const char *poll,
                                      struct poll_view view, struct poll_view least)
{
    char message[sizeof client->failure.message];
    if (view.mode < least.mode) {
        (void)snprintf(
            message, sizeof message,
            "no ballot was sent: the poll %.64s must be %s, but the node says that it is %s", poll,
            poll_mode_name(least.mode), poll_mode_name(view.mode));
    } else if (view.round < least.round) {
        (void)snprintf(message, sizeof message,
                       "no ballot was sent: the poll %.64s has reached its second round, but the "
                       "node shows the first one, whose key is public",
                       poll);
    } else {
        return CONCLAVE_OK;
    }
    return client_fail(client, CONCLAVE_NOT_PROVEN, client->endpoints[client->current].address.text,
                       message);
}

static enum conclave_code ask_others(struct conclave_client *client, const struct claim *claim)
{
    bool is_number = claim->member != NULL;
    uint64_t wait_ms = claim->view.mode == POLL_MODE_ORDINARY ? WAIT_ORDINARY_MS : WAIT_HIDDEN_MS;
    wait_ms = wait_ms < client->timeout_ms / 4 ? wait_ms : client->timeout_ms / 4 + 1;
    uint64_t deadline_ms = client_now_ms() + WAITS_MAX * wait_ms;
    size_t first = client->current;
    size_t against = first;
    enum opinion opinion = OPINION_NONE;
    for (size_t i = 1;
         i < client->endpoint_count && opinion != OPINION_AGREES && client_now_ms() < deadline_ms;
         i++) {
        size_t endpoint = (first + i) % client->endpoint_count;
        opinion = (is_number ? ask_about_number : ask_about_view)(client, endpoint, wait_ms, claim);
        against = opinion == OPINION_CONTRADICTS ? endpoint : against;
    }
    client_clear_failure(client);
    if (opinion == OPINION_AGREES || against == first) {
        return CONCLAVE_OK;
    }
    char message[sizeof client->failure.message];
    (void)snprintf(
        message, sizeof message,
        "no ballot was sent: the nodes at %.96s and %.96s disagree on %s the poll %.64s%s",
        client->endpoints[first].address.text, client->endpoints[against].address.text,
        is_number ? "your earlier ballots in" : "whether", claim->poll,
        is_number ? "" : " is hidden, or on its key");
    client->current = against;
    return client_fail(client, CONCLAVE_NOT_PROVEN, client->endpoints[first].address.text, message);
}

enum conclave_code poll_view_confirm(struct conclave_client *client, const char *poll,
                                     struct poll_view view, struct poll_view least,
                                     struct slice key)
{
    ASSERT(client != NULL && poll != NULL);
    const struct poll_view *known = poll_view_recall(client, poll);
    TRY(check_least(client, poll, view, least));
    if (known != NULL) {
        TRY(check_least(client, poll, view, *known));
    }
    bool is_settled = known != NULL && view.mode == POLL_MODE_ORDINARY;
    const struct claim claim = {.poll = poll, .view = view, .key = key};
    return is_settled ? CONCLAVE_OK : ask_others(client, &claim);
}

enum conclave_code poll_view_confirm_number(struct conclave_client *client, const char *poll,
                                            struct poll_view view, const char *member,
                                            uint64_t number)
{
    const struct claim claim = {.poll = poll, .view = view, .member = member, .number = number};
    return number > 1 ? ask_others(client, &claim) : CONCLAVE_OK;
}

enum conclave_code poll_view_confirm_ordinary(struct conclave_client *client, const char *poll,
                                              struct poll_view least)
{
    const struct poll_view ordinary = {POLL_MODE_ORDINARY, 0};
    TRY(poll_view_confirm(client, poll, ordinary, least, slice_of("", 0)));
    poll_view_remember(client, poll, ordinary);
    return CONCLAVE_OK;
}
