/* key.whose, which tells the holder of a key whose it is. Strangers may ask it even if only members
 * may read. So the key must sign the request, and the answer has only what a page for joining or
 * signing in needs. */
#include "common/auth/statement.h"
#include "common/schema/session.h"
#include "governance/cluster/cluster.h"
#include "governance/member/member_key.h"
#include "governance/member/member_table.h"
#include "governance/membership/member_power.h"
#include "governance/open_link/open_link.h"
#include "governance/poll/poll.h"
#include "governance/poll/roll.h"
#include "governance/recovery/recovery.h"
#include "governance/state/head.h"
#include "governance/state/query.h"

#define STATEMENT_BYTES 128u
#define POLLS_SEARCHED  32u /* the open polls that end first */

/* What the answer says about the key. Times that do not apply are 0. */
struct whose {
    const char *purpose;
    const char *state;
    uint32_t member;  /* 0: a stranger, who has made the request `ask` */
    uint32_t inviter; /* 0: none */
    uint64_t until_ms, since_ms;
    bool disputed;
    struct ask ask;
};

static enum conclave_code check_request(const struct query *query,
                                        const struct key_whose_params *params,
                                        const struct cluster_record *cluster, uint64_t now_ms)
{
    if (params->key.size != AUTH_PUBLIC_KEY_BYTES ||
        params->signature.size != AUTH_SIGNATURE_BYTES) {
        return query_refuse(query, CONCLAVE_BAD_REQUEST, "a key has 32 bytes, and a signature 64");
    }
    if (params->not_after < now_ms) {
        return query_refuse(query, CONCLAVE_EXPIRED, "the request has expired: sign another one");
    }
    if (params->not_after - now_ms > LIMIT_WHOSE_AHEAD_MS) {
        return query_refuse(query, CONCLAVE_NOT_AFTER_TOO_FAR,
                            "the request may be valid for 15 minutes at most");
    }
    struct buffer text;
    buffer_init(&text, STATEMENT_BYTES);
    statement_whose(&text, cluster->id, params->not_after, params->key.data);
    enum conclave_code code = text.status;
    if (code == CONCLAVE_OK &&
        !auth_verify(params->key.data, buffer_slice(&text), params->signature.data)) {
        code = query_refuse(query, CONCLAVE_BAD_SIGNATURE,
                            "the signature does not verify with this key, for this cluster");
    }
    buffer_close(&text);
    return code;
}

static enum conclave_code find_member_key(struct kv_transaction *transaction,
                                          const uint8_t *public_key, uint64_t now_ms,
                                          struct whose *whose)
{
    struct access_key key;
    TRY(member_key_facts(transaction, public_key, &key));
    *whose = (struct whose){.purpose = key_purpose_name(key.purpose),
                            .state = "valid",
                            .member = key.member,
                            .inviter = key.inviter,
                            .until_ms = key.expires_ms,
                            .disputed = key.disputed != 0};
    if (key.ended != MEMBER_KEY_IN_FORCE) {
        bool has_word = key.ended == MEMBER_KEY_USED || key.ended == MEMBER_KEY_REPLACED;
        whose->state = has_word ? member_key_end_name(key.ended) : "ended";
        whose->since_ms = key.until_ms;
    } else if (access_key_has_expired(&key, now_ms)) {
        whose->state = "expired";
        whose->since_ms = key.expires_ms;
    } else if (key.purpose == PURPOSE_DEVICE && key.inviter != 0) {
        whose->state = "waiting";
        whose->since_ms = key.from_ms;
    }
    return CONCLAVE_OK;
}

static enum conclave_code find_open_link(struct kv_transaction *transaction,
                                         const uint8_t *public_key, uint64_t now_ms,
                                         struct whose *whose)
{
    static const char *const states[] = {[OPEN_LINK_OPEN] = "valid",
                                         [OPEN_LINK_FULL] = "used",
                                         [OPEN_LINK_EXPIRED] = "expired",
                                         [OPEN_LINK_CLOSED] = "ended",
                                         [OPEN_LINK_POWERLESS] = "ended"};
    struct open_link link;
    enum open_link_state state = OPEN_LINK_CLOSED;
    TRY(open_link_find(transaction, public_key, &link));
    TRY(open_link_state(transaction, &link, now_ms, &state));
    *whose = (struct whose){.purpose = "open",
                            .state = states[state],
                            .member = link.officer,
                            .until_ms = link.until_ms};
    return CONCLAVE_OK;
}

/* Describes a key that an officer has confirmed, and that was not granted. */
static enum conclave_code find_confirmed(struct kv_transaction *transaction,
                                         const uint8_t *public_key, uint64_t now_ms,
                                         struct whose *whose)
{
    struct member member;
    struct recovery recovery;
    *whose = (struct whose){.purpose = "device", .state = "expired"};
    TRY(recovery_key_member(transaction, public_key, &whose->member));
    TRY(member_load(transaction, whose->member, &member));
    enum conclave_code code = recovery_load(transaction, &member, now_ms, &recovery);
    if (code == CONCLAVE_OK && recovery_find_key(&recovery, public_key) < recovery.count) {
        whose->state = recovery.state == RECOVERY_STOPPED ? "ended" : "waiting";
        whose->since_ms = recovery.since_ms;
        whose->until_ms = recovery.state == RECOVERY_WAITING ? recovery.until_ms : 0;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code find_ask(struct kv_transaction *transaction, const uint8_t *public_key,
                                   uint64_t now_ms, struct whose *whose)
{
    *whose = (struct whose){.purpose = "device"};
    enum conclave_code code = ask_find(transaction, public_key, &whose->ask);
    whose->state = whose->ask.answered              ? "ended"
                   : ask_waits(&whose->ask, now_ms) ? "waiting"
                                                    : "expired";
    whose->until_ms = whose->ask.time_ms + ASK_LASTS_MS;
    return code;
}

static enum conclave_code find_key(struct kv_transaction *transaction, const uint8_t *key,
                                   uint64_t now_ms, struct whose *whose)
{
    enum conclave_code code = find_member_key(transaction, key, now_ms, whose);
    code = code == CONCLAVE_NOT_FOUND ? find_open_link(transaction, key, now_ms, whose) : code;
    code = code == CONCLAVE_NOT_FOUND ? find_confirmed(transaction, key, now_ms, whose) : code;
    return code == CONCLAVE_NOT_FOUND ? find_ask(transaction, key, now_ms, whose) : code;
}

static enum conclave_code write_inviter(const struct query *query, uint32_t number)
{
    codec_write_text(query->answer, "inviter");
    if (number == 0) {
        codec_write_nil(query->answer);
        return CONCLAVE_OK;
    }
    struct member inviter;
    TRY(member_load(query->transaction, number, &inviter));
    struct codec_map map = codec_map_begin(query->answer);
    pair_string(query->answer, "id", inviter.id);
    pair_string(query->answer, "name", inviter.name);
    codec_map_end(map);
    return CONCLAVE_OK;
}

/* Loads the open poll that ends first of those in which the member may vote, or returns NOT_FOUND.
 */
static enum conclave_code find_poll(struct kv_transaction *transaction, uint32_t member,
                                    uint64_t now_ms, struct poll *poll)
{
    struct key prefix;
    struct scan scan;
    key_begin(&prefix, KEY_DUE);
    scan_begin(&scan, &prefix);
    for (unsigned i = 0; i < POLLS_SEARCHED; i++) {
        struct slice id;
        struct roll_voter voter;
        uint32_t number = 0;
        TRY(scan_next(transaction, &scan, NULL, &id));
        TRY(poll_find(transaction, id, &number));
        TRY(poll_load(transaction, number, poll));
        enum conclave_code code = roll_find(transaction, poll->roll, member, &voter);
        if (store_failed(code) ||
            (code == CONCLAVE_OK && voter.elector && poll->closes_at_ms >= now_ms &&
             !poll_awaits_trustees(poll) && poll->hidden.round < 2)) {
            return code;
        }
    }
    return CONCLAVE_NOT_FOUND;
}

/* Open links and keys that have ended learn no titles, or they would be a way to read them. */
static enum conclave_code write_poll(const struct query *query, const struct whose *whose,
                                     const struct member *member, uint64_t now_ms)
{
    struct poll *poll = poll_new();
    if (poll == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    bool may_know = strcmp(whose->state, "valid") == 0 && strcmp(whose->purpose, "open") != 0 &&
                    member->status == MEMBER_ACTIVE;
    enum conclave_code code = may_know ? find_poll(query->transaction, member->number, now_ms, poll)
                                       : CONCLAVE_NOT_FOUND;
    codec_write_text(query->answer, "poll");
    if (code == CONCLAVE_OK) {
        struct codec_map map = codec_map_begin(query->answer);
        pair_string(query->answer, "id", poll->id);
        pair_string(query->answer, "title", poll->title);
        pair_u64(query->answer, "closes_at", poll->closes_at_ms);
        codec_map_end(map);
    } else {
        codec_write_nil(query->answer);
    }
    poll_free(poll);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Before state machine version 4 there is no table of members, so all of them count. */
static enum conclave_code count_active(struct kv_transaction *transaction, uint32_t *count)
{
    struct machine_head head;
    struct member_rows rows;
    enum conclave_code code = head_load(transaction, &head);
    *count = code == CONCLAVE_OK ? head.members : 0;
    for (uint32_t place = 0; code == CONCLAVE_OK &&
                             (code = member_table_read(transaction, place, &rows)) == CONCLAVE_OK;
         place++) {
        for (uint32_t i = 0; i < rows.count; i++) {
            *count -= rows.rows[i].active ? 0u : 1u;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code write_answer(const struct query *query, const struct whose *whose,
                                       const struct cluster_record *cluster, uint64_t now_ms)
{
    uint32_t members;
    struct member member = {.id = ask_id(&whose->ask),
                            .name = slice_of(whose->ask.name, whose->ask.name_size),
                            .kind = MEMBER_PERSON};
    TRY(count_active(query->transaction, &members));
    if (whose->member != 0) {
        TRY(member_load(query->transaction, whose->member, &member));
    }
    struct buffer *answer = query->answer;
    query_begin(query);
    pair_text(answer, "purpose", whose->purpose);
    pair_text(answer, "state", whose->state);
    pair_string(answer, "member", member.id);
    pair_string(answer, "name", member.name);
    pair_text(answer, "kind", member_kind_name(member.kind));
    pair_text(answer, "status",
              whose->member == 0 ? "stranger" : member_status_name(member.status));
    pair_bool(answer, "joined", whose->member != 0 && member_has_joined(&member));
    pair_string(answer, "assembly", cluster->name);
    pair_u64(answer, "members", members);
    TRY(write_inviter(query, whose->inviter));
    pair_time_or_nil(answer, "until", whose->until_ms);
    pair_time_or_nil(answer, "since", whose->since_ms);
    pair_bool(answer, "disputed", whose->disputed);
    if (whose->inviter != 0 && strcmp(whose->state, "expired") == 0) {
        struct machine_head head;
        bool admits;
        TRY(head_load(query->transaction, &head));
        TRY(invitation_left_to_recover(query->transaction, head.state_version, &member, &admits));
        pair_bool(answer, "joins_late", admits && !whose->disputed);
    }
    if (strcmp(whose->purpose, "code") == 0 && strcmp(whose->state, "valid") == 0) {
        struct member_keys keys;
        TRY(member_keys_load(query->transaction, &member, &keys));
        pair_bool(answer, "displaces", keys.count == LIMIT_KEYS_IN_FORCE);
    }
    return write_poll(query, whose, &member, now_ms);
}

enum conclave_code query_key_whose(const struct query *query)
{
    struct key_whose_params params;
    struct cluster_record cluster;
    struct whose whose;
    uint64_t now_ms = 0;
    TRY(query_decode(query, &params));
    TRY(query_now(query, &now_ms));
    enum conclave_code code = cluster_load(query->transaction, &cluster);
    if (code == CONCLAVE_OK) {
        code = check_request(query, &params, &cluster, now_ms);
    }
    if (code == CONCLAVE_OK) {
        code = find_key(query->transaction, params.key.data, now_ms, &whose);
    }
    if (code == CONCLAVE_OK) {
        return write_answer(query, &whose, &cluster, now_ms);
    }
    return code == CONCLAVE_NOT_FOUND
               ? query_refuse(query, code, "this cluster does not know the key")
               : code;
}
