/* See allowance.h. */
#include "services/mailer/allowance.h"

#include <ctype.h>
#include <string.h>

#include "client/answer/fields.h"
#include "services/mailer/index.h"
#include "services/mailer/mirror.h"
#include "services/mailer/siblings.h"

#define ADDRESS_PER_DAY 3u
#define HOUSEHOLD_MAX   10u
#define BLOCK_MS        (90u * DAY_MS)
#define HASH_BYTES      16u

uint64_t allowance_used(struct answer counts, const char *key, uint64_t now_ms)
{
    struct answer count = answer_field(counts, key);
    return answer_u64(count, "0") > now_ms ? answer_u64(count, "1") : 0;
}

void allowance_count(struct answer counts, const char *key, uint64_t period_ms, uint64_t now_ms)
{
    uint64_t used = allowance_used(counts, key, now_ms);
    uint64_t end_ms = used == 0 ? now_ms + period_ms : answer_u64(answer_field(counts, key), "0");
    mailer_set(counts, key, json_pack("[I, I]", (json_int_t)end_ms, (json_int_t)used + 1));
}

bool allowance_take(struct answer counts, const char *key, uint64_t most, uint64_t now_ms)
{
    if (allowance_used(counts, key, now_ms) >= most) {
        return false;
    }
    allowance_count(counts, key, DAY_MS, now_ms);
    return true;
}

bool allowance_tidy(struct answer counts, uint64_t now_ms)
{
    size_t before = json_object_size(counts.json);
    for (void *next = json_object_iter(counts.json); next != NULL;) {
        const char *key = json_object_iter_key(next);
        next = json_object_iter_next(counts.json, next);
        if (allowance_used(counts, key, now_ms) == 0) {
            (void)json_object_del(counts.json, key);
        }
    }
    return json_object_size(counts.json) < before;
}

/* Returns the key of an address. Letter case, the spelling of an international domain and a "+tag"
 * do not make another address. */
static const char *key_of(struct scope *scope, const char *prefix, const char *purpose,
                          const char *address)
{
    char plain[MIME_ADDRESS_BYTES];
    uint8_t hash[AUTH_SHA256_BYTES];
    size_t size = 0;
    bool in_tag = false;
    for (const char *at = mime_ascii_address(scope, address); *at != '\0' && size < sizeof plain;
         at++) {
        in_tag = *at == '+' || (in_tag && *at != '@');
        if (!in_tag) {
            plain[size++] = (char)tolower((unsigned char)*at);
        }
    }
    auth_sha256(slice_of(size == 0 ? "" : plain, size), hash);
    return scope_format(scope, "%s %s %s", prefix, purpose,
                        scope_hex(scope, slice_of(hash, HASH_BYTES)));
}

bool allowance_is_blocked(const struct mailer *mailer, struct scope *scope, const char *purpose,
                          const char *address)
{
    return allowance_used(answer_borrow(scope, mailer->limits),
                          key_of(scope, "blocked", purpose, address), mailer_now_ms(mailer)) > 0;
}

const char *allowance_take_stranger(struct mailer *mailer, struct scope *scope, const char *purpose,
                                    const char *address)
{
    struct answer limits = answer_borrow(scope, mailer->limits);
    uint64_t now_ms = mailer_now_ms(mailer);
    const char *sent = key_of(scope, "sent", purpose, address);
    if (allowance_is_blocked(mailer, scope, purpose, address)) {
        return "unsubscribed";
    }
    /* Each further member of a household allows one more mail. */
    size_t sharing = answer_count(index_find_address(mailer, scope, address), "");
    size_t further = sharing == 0 ? 0 : (sharing < HOUSEHOLD_MAX ? sharing : HOUSEHOLD_MAX) - 1;
    uint64_t most = strcmp(purpose, "invitation") == 0 ? mailer->invitations_per_day
                                                       : mailer->confirmations_per_day;
    if (allowance_used(limits, sent, now_ms) >= ADDRESS_PER_DAY + further ||
        !allowance_take(limits, purpose, most, now_ms)) {
        return "too_many";
    }
    allowance_count(limits, sent, DAY_MS, now_ms);
    return NULL;
}

void allowance_block_stranger(struct mailer *mailer, struct scope *scope, const char *purpose,
                              const char *address)
{
    allowance_count(answer_borrow(scope, mailer->limits),
                    key_of(scope, "blocked", purpose, address), BLOCK_MS, mailer_now_ms(mailer));
}

static void write_limits(struct mailer *mailer)
{
    if (mailer->status == 0) {
        mailer->status =
            state_write(mailer->cli, mailer->state, "", "limits", json_incref(mailer->limits));
    }
}

void allowance_save(struct mailer *mailer)
{
    write_limits(mailer);
    siblings_note(mailer, MIRROR_LIMITS);
}

bool allowance_merge(struct mailer *mailer, struct answer limits)
{
    struct answer own = answer_borrow(limits.scope, mailer->limits);
    uint64_t now_ms = mailer_now_ms(mailer);
    bool has_changed = false;
    answer_foreach_field (key, count, limits, "") {
        if (allowance_used(limits, key, now_ms) > allowance_used(own, key, now_ms)) {
            mailer_set(own, key, json_incref(count.json));
            has_changed = true;
        }
    }
    if (has_changed) {
        write_limits(mailer);
    }
    return has_changed;
}
