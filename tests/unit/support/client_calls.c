/* See client_calls.h. */
#include "unit/support/client_calls.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <sodium.h>

#include "common/base/assert.h"
#include "common/base/clock.h"

struct conclave_client *client_of(const char *const *endpoints, size_t count, uint64_t timeout_ms)
{
    const struct conclave_options options = {
        .endpoints = endpoints, .endpoint_count = count, .timeout_ms = timeout_ms};
    struct conclave_client *client;
    assert_int_equal(conclave_open(&options, &client), CONCLAVE_OK);
    return client;
}

struct conclave_client *client_of_one(const struct fake_node *node, uint64_t timeout_ms)
{
    const char *endpoint = fake_node_address(node);
    return client_of(&endpoint, 1, timeout_ms);
}

uint64_t client_clock_ms(void)
{
    return monotonic_now_ms();
}

enum conclave_code client_submit(struct conclave_client *client, uint8_t nonce[16],
                                 struct conclave_bytes *reply)
{
    static const uint8_t body[] = {0x80};
    static const uint8_t seed[32] = {1, 2, 3};
    uint8_t public_key[32];
    uint8_t secret_key[64];
    /* evaluated in several threads */
    ASSERT(crypto_sign_seed_keypair(public_key, secret_key, seed) == 0);
    return conclave_submit(client, "alice", secret_key, "poll.close", body, sizeof body, nonce,
                           reply);
}

static void *make_attempt(void *argument)
{
    struct client_attempt *attempt = argument;
    uint64_t start_ms = client_clock_ms();
    attempt->code = attempt->submits
                        ? client_submit(attempt->client, attempt->nonce, &attempt->result)
                        : conclave_query(attempt->client, "tally", NULL, 0, &attempt->result);
    attempt->took_ms = client_clock_ms() - start_ms;
    return NULL;
}

void client_attempt_start(struct client_attempt *attempt, const struct fake_script *script,
                          size_t size, bool submits)
{
    attempt->script = script;
    attempt->script_size = size;
    attempt->submits = submits;
    attempt->node = fake_node_start(script, size);
    attempt->client = client_of_one(attempt->node, PATIENCE_MS);
    assert_int_equal(pthread_create(&attempt->thread, NULL, make_attempt, attempt), 0);
}

void client_attempt_end(struct client_attempt *attempt)
{
    conclave_close(attempt->client);
    fake_node_stop(attempt->node);
}

/* Returns whether the call had another outcome because a request was not answered in time. */
static bool was_late(const struct client_attempt *attempt, enum conclave_code code)
{
    const char *message = conclave_last_failure(attempt->client)->message;
    bool greeted = !attempt->submits ||
                   (fake_node_request_count(attempt->node) > 1 &&
                    slice_is_text(fake_node_method(attempt->node, 1), "submit"));
    bool waited = strstr(message, "no answer in time") != NULL ||
                  strstr(message, "timed out") != NULL;
    return !greeted || (attempt->code != code && waited);
}

void client_attempt_expect(struct client_attempt *attempt, enum conclave_code code)
{
    assert_int_equal(pthread_join(attempt->thread, NULL), 0);
    for (unsigned tries = 1; was_late(attempt, code) && tries < 10; tries++) {
        client_attempt_end(attempt);
        client_attempt_start(attempt, attempt->script, attempt->script_size, attempt->submits);
        assert_int_equal(pthread_join(attempt->thread, NULL), 0);
    }
    assert_int_equal(attempt->code, code);
}
