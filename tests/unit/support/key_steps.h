/* Steps that the tests of invitations, recoveries and open links share. They act on the cluster of
 * audited.h, and name keys by their seeds. Statements are built from PROTOCOL.md, "Statements". */
#ifndef TESTS_UNIT_SUPPORT_KEY_STEPS_H
#define TESTS_UNIT_SUPPORT_KEY_STEPS_H

#include "unit/support/audited.h"

/* Return signatures by the key, for a new key of the member and for key.whose. */
const char *keys_proof(const char *member, const char *seed);
const char *keys_whose_signature(const char *seed, uint64_t not_after_ms);

#define WHOSE(key_, signer_, time_)                                                        \
    "key.whose", "{'key':'%s','not_after':%llu,'signature':'%s'}", machine_real_key(key_), \
        (unsigned long long)(time_), keys_whose_signature(signer_, time_)

/* Expect a JSON value in the answer to key.whose, or to another query. */
void keys_expect_whose(const char *seed, const char *path, const char *value);
void keys_expect(const char *method, const char *params, const char *path, const char *value);

/* Returns the reason of a refusal, or "ok". */
const char *keys_outcome(const json_t *reply);

#define EXPECT(outcome_, ...) \
    assert_string_equal(keys_outcome(machine_submit(&audited, __VA_ARGS__)), outcome_)

/* Adds the device key `device` with the key `by`. Afterwards `device` signs for the member. */
const char *keys_enter(const char *kind, const char *member, const char *by, const char *device);

#define JOIN(outcome_, ...) assert_string_equal(keys_enter("member.join", __VA_ARGS__), outcome_)
#define SIGN_IN(outcome_, ...) \
    assert_string_equal(keys_enter("member.sign-in", __VA_ARGS__), outcome_)

const char *keys_add_spare(const char *member, const char *purpose, const char *seed);

/* Says with the link that somebody else has used it. Returns the outcome. */
const char *keys_dispute(const char *member, const char *link);

/* Opens a poll for a day. KEYS_BALLOT is a ballot for the poll "p". */
void keys_open_poll(const char *id);
#define KEYS_BALLOT "ballot.cast", "{'poll':'p','answers':[{'q':'q','a':'yes'}]}"

/* Advances the clock. The state machine sees the new time only with the next log entry. */
void keys_wait(uint64_t ms);

/* For cmocka: a test whose whole log the auditor must accept. */
int keys_finish(void **state);
#define KEYS_TEST(name_) cmocka_unit_test_setup_teardown(name_, audited_set_up, keys_finish)

#endif
