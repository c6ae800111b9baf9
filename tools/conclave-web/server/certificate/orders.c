/* See orders.h. */
#include "server/certificate/orders.h"

#include <stdio.h>

#include "common/base/clock.h"
#include "common/base/numbers.h"

#define CHECK_EVERY_MS (12u * HOUR_MS)
#define RETRY_FIRST_MS 120000u
#define RETRY_MAX_MS   (2u * HOUR_MS)
/* What is left of a certificate when other gateways step in. certbot renews at 30 days or a third.
 */
#define LATE_PERCENT 30u
#define LATE_DAYS    27u

static void take_result(struct scope *scope, struct orders *orders, size_t name)
{
    struct order *order = &orders->of[name];
    credential_free(order->own);
    order->own = certbot_read(scope, &orders->certbot, orders->ring->names[name]);
    keyring_offer(orders->ring, order->own, true, clock_wall_ms(&clock_system));
}

void orders_open(struct scope *scope, struct orders *orders)
{
    for (size_t name = 0; name < orders->ring->name_count; name++) {
        take_result(scope, orders, name);
    }
}

void orders_close(struct orders *orders)
{
    certbot_stop(&orders->certbot);
    for (size_t name = 0; name < WEB_HOSTS_MAX; name++) {
        credential_free(orders->of[name].own);
    }
}

static void retry_later(struct orders *orders, const char *reason)
{
    struct order *order = &orders->of[orders->running];
    uint64_t longest_ms = orders->running == 0 ? RETRY_MAX_MS : DAY_MS;
    order->retry_ms = order->retry_ms == 0 ? RETRY_FIRST_MS : 2 * order->retry_ms;
    order->retry_ms = order->retry_ms < longest_ms ? order->retry_ms : longest_ms;
    order->next_ms = monotonic_now_ms() + order->retry_ms;
    (void)snprintf(order->reason, sizeof order->reason, "%s", reason);
    LOG_ERROR("cannot get a certificate by ACME",
              FIELD_TEXT("name", orders->ring->names[orders->running]),
              FIELD_TEXT("reason", order->reason), FIELD_TEXT("logs", orders->certbot.directory),
              FIELD_U64("retry_s", order->retry_ms / 1000u));
}

/* Returns true if the keyring has a certificate of the ACME server that need not be renewed yet. */
static bool is_served(const struct orders *orders, size_t name)
{
    const struct credential *held = orders->ring->issued[name];
    return keyring_is_wanted(orders->ring, held) &&
           !credential_ends_soon(held, clock_wall_ms(&clock_system), LATE_PERCENT, LATE_DAYS);
}

static bool is_ours(const struct orders *orders, size_t name)
{
    const struct credential *own = orders->of[name].own;
    return own != NULL && credential_has_pem(orders->ring->issued[name], buffer_slice(&own->pem));
}

bool orders_poll(struct scope *scope, struct orders *orders)
{
    uint64_t now_ms = monotonic_now_ms();
    const char *reason;
    if (orders->certbot.child != 0 && certbot_has_ended(scope, &orders->certbot, now_ms, &reason)) {
        struct order *order = &orders->of[orders->running];
        take_result(scope, orders, orders->running);
        if (reason != NULL || order->own == NULL) {
            retry_later(orders, reason != NULL ? reason : "certbot's files cannot be read");
        } else {
            *order = (struct order){.own = order->own, .next_ms = now_ms + CHECK_EVERY_MS};
        }
    }
    for (size_t name = 0; name < orders->ring->name_count; name++) {
        if (is_served(orders, name) && !is_ours(orders, name)) { /* another gateway has succeeded */
            orders->of[name] = (struct order){.own = orders->of[name].own};
        }
    }
    return orders->certbot.child != 0;
}

bool orders_is_due(const struct orders *orders, size_t name)
{
    return monotonic_now_ms() >= orders->of[name].next_ms &&
           (is_ours(orders, name) || !is_served(orders, name)) &&
           !credential_is_address(orders->ring->names[name]);
}

void orders_start(struct scope *scope, struct orders *orders, size_t name)
{
    orders->running = name;
    const char *reason =
        certbot_start(scope, &orders->certbot, orders->ring->names[name], monotonic_now_ms());
    if (reason != NULL) {
        retry_later(orders, reason);
    }
}

void orders_hurry(struct orders *orders)
{
    for (size_t name = 0; name < orders->ring->name_count; name++) {
        orders->of[name].next_ms = 0;
    }
}
