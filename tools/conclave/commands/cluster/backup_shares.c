/* See backup_shares.h. */
#include "commands/cluster/backup_shares.h"

#include <poll.h>

#include "client/intercom/intercom.h"
#include "common/auth/node_trustee.h"
#include "common/base/clock.h"
#include "common/json/convert.h"
#include "proof/backup/backup_private.h"
#include "services/mailer/mailer.h"
#include "services/mailer/setup.h"
#include "shared/hidden/key_shares.h"

constexpr uint32_t CALL_MS = 3000;
constexpr int PAUSE_MS = 250;

struct fetching {
    struct answer survey;
    struct answer awaited; /* the items of trustee.list whose parcels are missing */
    struct answer index;   /* of all shares in `parcels` */
    struct answer parcels;
    const char *refusal; /* the last reason that a trustee has given; NULL: none */
};

static bool is_own_node(struct answer survey, const char *node, const char *reader)
{
    answer_foreach (item, survey, "nodes") {
        if (answer_is(item, "id", node)) {
            return answer_is(item, "reader", reader);
        }
    }
    return false;
}

static struct fetching begin(struct cli *cli, struct answer survey)
{
    struct scope *scope = &cli->scope;
    const struct fetching fetching = {survey, answer_own(scope, json_array()),
                                      answer_own(scope, json_object()),
                                      answer_own(scope, json_array()), nullptr};
    [[gnu::cleanup(conclave_wipe_key)]] struct conclave_key key = {};
    if (!setup_read_key(cli, &key)) {
        return fetching;
    }
    const char *reader = scope_hex(scope, auth_public_key_in(key.secret_key));
    answer_foreach (trustee, survey, "trustees") {
        if (answer_has(trustee, "in_service") && answer_has(trustee, "node") &&
            (key_shares_are_pooled() ||
             is_own_node(survey, answer_text(trustee, "node"), reader)) &&
            json_array_append(fetching.awaited.json, trustee.json) != 0) {
            scope_fail(scope);
        }
    }
    return fetching;
}

/* Returns whether a trustee may have a share of the poll. After a restore any trustee may. */
static bool may_have_share(struct answer poll, const char *id)
{
    answer_foreach (trustee, poll, "hidden.trustees") {
        if (answer_is(trustee, "id", id) && answer_has(trustee, "seated")) {
            return true;
        }
    }
    return answer_has(poll, "restored");
}

/* Returns the id of a poll for which an awaited trustee matters, or NULL. */
static const char *find_lacking(const struct fetching *fetching)
{
    answer_foreach (poll, fetching->survey, "polls") {
        if (key_shares_count(fetching->index, poll) >= answer_u64(poll, "hidden.need")) {
            continue;
        }
        answer_foreach (trustee, fetching->awaited, "") {
            if (may_have_share(poll, answer_text(trustee, "id"))) {
                return answer_text(poll, "id");
            }
        }
    }
    return nullptr;
}

bool backup_shares_are_due(struct cli *cli, struct answer survey)
{
    const struct fetching fetching = begin(cli, survey);
    return find_lacking(&fetching) != nullptr;
}

/* Returns whether an offer has every share that the log says the trustee has. */
static bool is_complete(struct answer offer, struct answer survey, const char *id)
{
    answer_foreach (poll, survey, "polls") {
        answer_foreach (trustee, poll, "hidden.trustees") {
            if (answer_is(trustee, "id", id) && answer_has(trustee, "seated") &&
                !key_shares_has(answer_at(offer, "index"), poll, trustee)) {
                return false;
            }
        }
    }
    return true;
}

/* Returns whether the trustee's key in the log has signed the parcel, and with it the whole offer.
 */
static bool is_authentic(struct answer offer, struct answer trustee)
{
    if (!json_is_object(answer_at(offer, "index").json)) {
        return false;
    }
    uint8_t key[AUTH_PUBLIC_KEY_BYTES];
    uint8_t digest[AUTH_SHA256_BYTES];
    struct backup_private part;
    struct buffer *file = scope_buffer(offer.scope, INTERCOM_BODY_BYTES);
    key_shares_hash_offer(answer_u64(offer, "leaves"), answer_at(offer, "index"), digest);
    return file != nullptr && answer_is(offer, "parcel.key", answer_text(trustee, "key")) &&
           convert_hex_parse(answer_text(trustee, "key"), key, sizeof key) &&
           convert_base64_parse(answer_text(offer, "parcel.file"), file) &&
           backup_private_read(buffer_slice(file), key, &part) &&
           memcmp(part.part_sha256, digest, sizeof digest) == 0;
}

/* Returns whether the trustee's offer was new enough, and is taken. */
static bool ask_trustee(struct intercom *intercom, struct fetching *fetching, struct answer trustee,
                        uint64_t leaves)
{
    [[gnu::cleanup(scope_clear)]] struct scope scope = {.parent = trustee.scope};
    struct buffer *reply = scope_buffer(&scope, INTERCOM_BODY_BYTES);
    if (reply == nullptr ||
        intercom_call(intercom, answer_u64(trustee, "node"), TRUSTEE_SHARES_SERVICE,
                      slice_of_text(""), CALL_MS, reply) != CONCLAVE_OK ||
        reply->size == 0) {
        return false;
    }
    struct answer offer = mailer_parse(&scope, buffer_slice(reply));
    if (answer_has(offer, "refusal")) {
        struct scope *lasting = fetching->parcels.scope;
        fetching->refusal =
            scope_format(lasting, "%s", scope_safe(&scope, answer_text(offer, "refusal")));
        return false;
    }
    return answer_u64(offer, "leaves") >= leaves && is_authentic(offer, trustee) &&
           is_complete(offer, fetching->survey, answer_text(trustee, "id")) &&
           json_array_append(fetching->parcels.json, answer_at(offer, "parcel").json) == 0 &&
           json_object_update_recursive(fetching->index.json, answer_at(offer, "index").json) == 0;
}

static void ask_awaited(struct intercom *intercom, struct fetching *fetching, uint64_t leaves)
{
    struct intercom_host hosts[LIMIT_NODES];
    if (intercom_hosts(intercom, hosts) == 0) {
        return;
    }
    for (size_t i = answer_count(fetching->awaited, ""); i-- > 0;) {
        if (ask_trustee(intercom, fetching, answer_item(fetching->awaited, i), leaves)) {
            (void)json_array_remove(fetching->awaited.json, i);
        }
    }
}

const char *backup_shares_fetch(struct cli *cli, struct answer survey, uint64_t leaves,
                                struct answer *parcels)
{
    struct fetching fetching = begin(cli, survey);
    *parcels = fetching.parcels;
    if (survey.json == nullptr) {
        return "the node does not list the sealed polls";
    }
    if (find_lacking(&fetching) == nullptr) {
        return nullptr;
    }
    [[gnu::cleanup(conclave_wipe_key)]] struct conclave_key key = {};
    const struct conclave_options options = setup_client_options(cli, &key);
    struct intercom *intercom;
    enum conclave_code code = intercom_open(&options, &intercom);
    if (code != CONCLAVE_OK) {
        return conclave_code_text(code);
    }
    const uint64_t give_up_ms = monotonic_now_ms() + cli->timeout_ms;
    ask_awaited(intercom, &fetching, leaves);
    while (find_lacking(&fetching) != nullptr && monotonic_now_ms() < give_up_ms) {
        (void)poll(nullptr, 0, PAUSE_MS);
        ask_awaited(intercom, &fetching, leaves);
    }
    intercom_close(intercom);
    const char *lacking = find_lacking(&fetching);
    if (lacking == nullptr) {
        return nullptr;
    }
    return scope_format(
        &cli->scope, "the trustee gives no key share of the sealed poll %s: %s", lacking,
        fetching.refusal != nullptr ? fetching.refusal
                                    : "it is down or lags, or its answer is not valid");
}
