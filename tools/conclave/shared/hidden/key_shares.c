/* See key_shares.h. */
#include "shared/hidden/key_shares.h"

#include <stdlib.h>

#include "client/answer/fields.h"
#include "client/answer/pager.h"

static bool waits_for_shares(struct answer hidden)
{
    return answer_is(hidden, "mode", "sealed") && !answer_is(hidden, "phase", "preparing") &&
           answer_count(hidden, "secret_keys") < answer_u64(hidden, "round");
}

struct answer key_shares_survey(struct source *source)
{
    struct answer polls = answer_own(source->scope, json_array());
    struct pager open = pager_open(source, "id", "poll.list", PARAMS(param_text("state", "open")),
                                   .is_quiet = true);
    pager_foreach (poll, &open) {
        if (waits_for_shares(answer_at(poll, "hidden")) &&
            json_array_append(polls.json, poll.json) != 0) {
            return answer_borrow(source->scope, nullptr);
        }
    }
    if (open.code != CONCLAVE_OK) {
        return answer_borrow(source->scope, nullptr);
    }
    if (answer_count(polls, "") == 0) {
        return answer_own(source->scope, json_pack("{s:O}", "polls", polls.json));
    }
    struct answer trustees = source_ask(source, "trustee.list", .is_quiet = true);
    struct answer nodes = source_ask(source, "node.list", .is_quiet = true);
    if (trustees.json == nullptr || nodes.json == nullptr) {
        return answer_borrow(source->scope, nullptr);
    }
    return answer_own(source->scope,
                      json_pack("{s:O, s:O, s:b, s:O}", "polls", polls.json, "trustees",
                                answer_at(trustees, "trustees").json, "follows_nodes",
                                answer_has(trustees, "follows_nodes"), "nodes",
                                answer_at(nodes, "items").json));
}

static const char *name_of(struct scope *scope, const char *poll, uint64_t round)
{
    return scope_join(scope, "/", poll, scope_number(scope, round));
}

struct answer key_shares_find(struct answer set, const char *trustee, const char *poll,
                              uint64_t round)
{
    return answer_field(answer_field(set, trustee), name_of(set.scope, poll, round));
}

void key_shares_put(struct answer set, const char *trustee, const char *poll, uint64_t round,
                    json_t *value)
{
    if (json_object_set_new(answer_field_object(set, trustee).json, name_of(set.scope, poll, round),
                            value) != 0) {
        scope_fail(set.scope);
    }
}

bool key_shares_has(struct answer set, struct answer poll, struct answer trustee)
{
    if (answer_is(poll, "hidden.phase", "opening") && answer_has(trustee, "answered")) {
        return true;
    }
    struct answer share = key_shares_find(set, answer_text(trustee, "id"), answer_text(poll, "id"),
                                          answer_u64(poll, "hidden.round"));
    return share.json != nullptr;
}

uint64_t key_shares_count(struct answer set, struct answer poll)
{
    uint64_t count = 0;
    answer_foreach (trustee, poll, "hidden.trustees") {
        count += key_shares_has(set, poll, trustee);
    }
    return count;
}

void key_shares_hash_offer(uint64_t leaves, struct answer index, uint8_t digest[AUTH_SHA256_BYTES])
{
    struct scope *scope = index.scope;
    const char *text =
        scope_own(scope, json_dumps(index.json, JSON_COMPACT | JSON_SORT_KEYS), free);
    auth_sha256(slice_of_text(scope_join(scope, " ", scope_number(scope, leaves),
                                         text != nullptr ? text : "")),
                digest);
}

bool key_shares_are_pooled(void)
{
    const char *declared = getenv("CONCLAVE_ONE_PLATFORM");
    return declared != nullptr && declared[0] != '\0';
}
