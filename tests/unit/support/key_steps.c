/* See key_steps.h. */
#include "unit/support/key_steps.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>
#include <sodium.h>

/* Returns the signature by `seed` over a statement: line, cluster id, `head`, the key, `tail`. */
static const char *sign(const char *line, struct slice head, const char *seed, const char *tail)
{
    struct buffer text;
    uint8_t key[32];
    assert_int_equal(sodium_hex2bin(key, 32, machine_real_key(seed) + 4, 64, NULL, NULL, NULL), 0);
    buffer_init(&text, 256);
    buffer_append(&text, line, strlen(line));
    buffer_append(&text, audited.cluster, 16);
    buffer_append(&text, head.data, head.size);
    buffer_append(&text, key, sizeof key);
    buffer_append(&text, tail, strlen(tail));
    const char *signature = machine_signature(seed, buffer_slice(&text));
    buffer_close(&text);
    return signature;
}

const char *keys_proof(const char *member, const char *seed)
{
    return sign("conclave member.add-key v1\n", slice_of("", 0), seed, member);
}

const char *keys_whose_signature(const char *seed, uint64_t not_after_ms)
{
    uint8_t time[8];
    for (unsigned i = 0; i < 8; i++) {
        time[i] = (uint8_t)(not_after_ms >> (56 - 8 * i));
    }
    return sign("conclave whose v1\n", slice_of(time, sizeof time), seed, "");
}

void keys_expect_whose(const char *seed, const char *path, const char *value)
{
    json_t *answer = machine_ask(&audited, WHOSE(seed, seed, machine_now(&audited) + 1000));
    machine_expect_at(answer, path, "%s", value);
    json_decref(answer);
}

void keys_expect(const char *method, const char *params, const char *path, const char *value)
{
    json_t *answer = machine_ask(&audited, method, "%s", params);
    machine_expect_at(answer, path, "%s", value);
    json_decref(answer);
}

const char *keys_outcome(const json_t *reply)
{
    const char *reason = json_string_value(json_object_get(reply, "reason"));
    return reason != NULL ? reason : json_string_value(json_object_get(reply, "code"));
}

const char *keys_enter(const char *kind, const char *member, const char *by, const char *device)
{
    machine_sign_with(&audited, member, by);
    const json_t *reply =
        machine_submit(&audited, member, kind, "{'by':'%s','key':'%s','proof':'%s'}",
                       machine_real_key(by), machine_real_key(device), keys_proof(member, device));
    machine_sign_with(&audited, member, device);
    return keys_outcome(reply);
}

const char *keys_add_spare(const char *member, const char *purpose, const char *seed)
{
    return keys_outcome(machine_submit(&audited, member, "member.add-key",
                                       "{'key':'%s','proof':'%s','spare':'%s'}",
                                       machine_real_key(seed), keys_proof(member, seed), purpose));
}

const char *keys_dispute(const char *member, const char *link)
{
    machine_sign_with(&audited, member, link);
    return keys_outcome(
        machine_submit(&audited, member, "member.dispute", "{'by':'%s'}", machine_real_key(link)));
}

void keys_open_poll(const char *id)
{
    machine_ok(&audited, "chair", "poll.open",
               "{'id':'%s','title':'Lunch','closes_at':%llu,"
               "'questions':[{'id':'q','title':'Q','policy':'simple-majority'}]}",
               id, (unsigned long long)(audited.time_ms + 24 * HOUR_MS));
}

void keys_wait(uint64_t ms)
{
    audited.time_ms += ms;
    (void)machine_submit(&audited, "dee", "notice.acknowledge", "{'through':1}");
}

int keys_finish(void **state)
{
    machine_audit_finish(&audited);
    return audited_tear_down(state);
}
