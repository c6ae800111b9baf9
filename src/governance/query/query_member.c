/* member.get and member.list. */
#include "governance/query/query_member.h"

#include "governance/group/absence.h"
#include "governance/group/group.h"
#include "governance/group/power.h"
#include "governance/member/affiliation.h"
#include "governance/member/invitation.h"
#include "governance/member/member_key.h"
#include "governance/member/member_spelling.h"
#include "governance/member/out.h"
#include "governance/member/reading.h"
#include "governance/member/subscription.h"
#include "governance/query/member_filter.h"
#include "governance/query/poll/has_vote.h"
#include "governance/run/workflow_run.h"
#include "governance/trustee/trustee.h"

static void pair_key_or_nil(struct buffer *buffer, const char *name, bool has, const uint8_t *key)
{
    codec_write_text(buffer, name);
    if (has) {
        codec_write_bytes(buffer, slice_of(key, MEMBER_KEY_BYTES));
    } else {
        codec_write_nil(buffer);
    }
}

static enum conclave_code write_invitation(const struct query *query, struct buffer *buffer,
                                           const struct member *member)
{
    struct invitation invitation;
    struct member inviter;
    enum conclave_code code =
        member_has_joined(member)
            ? CONCLAVE_NOT_FOUND
            : invitation_load(query->transaction, member->number, &invitation);
    if (code == CONCLAVE_OK) {
        code = member_load(query->transaction, invitation.inviter, &inviter);
    }
    codec_write_text(buffer, "invitation");
    if (code != CONCLAVE_OK) {
        codec_write_nil(buffer);
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct codec_map map = codec_map_begin(buffer);
    pair_string(buffer, "by", inviter.id);
    pair_u64(buffer, "until", invitation.until_ms);
    pair_key_or_nil(buffer, "waiting", invitation.waits != 0, invitation.device);
    codec_map_end(map);
    return CONCLAVE_OK;
}

static enum conclave_code write_pairs(const struct query *query, struct buffer *buffer,
                                      const struct member *member)
{
    pair_string(buffer, "id", member->id);
    pair_u64(buffer, "number", member->number);
    pair_string(buffer, "name", member->name);
    pair_text(buffer, "kind", member_kind_name(member->kind));
    pair_key_or_nil(buffer, "key", member_has_joined(member), member->public_key);
    pair_u64(buffer, "weight", member->weight);
    codec_write_text(buffer, "classes");
    labels_write(buffer, &member->classes);
    codec_write_text(buffer, "roles");
    labels_write(buffer, &member->roles);
    pair_text(buffer, "status", member_status_name(member->status));
    pair_u64(buffer, "index", member->index);
    pair_u64(buffer, "time", member->time_ms);
    pair_string_or_nil(buffer, "model", member->model);
    if (member->specialization.size > 0) {
        pair_string(buffer, "specialization", member->specialization);
    }
    if (member->hours > 0) {
        pair_u64(buffer, "hours", member->hours);
    }
    pair_bool(buffer, "joined", member_has_joined(member));
    pair_time_or_nil(buffer, "joined_at", member->joined_ms);
    pair_bool(buffer, "disputed", member->disputed);
    return write_invitation(query, buffer, member);
}

static void write_old_key(struct buffer *buffer, const struct member_old_key *key)
{
    struct codec_map map = codec_map_begin(buffer);
    pair_bytes(buffer, "key", slice_of(key->public_key, MEMBER_KEY_BYTES));
    pair_u64(buffer, "from", key->from_index);
    pair_u64(buffer, "until", key->until_index);
    pair_u64(buffer, "until_time", key->until_ms);
    pair_text(buffer, "ended", member_key_end_name(key->how));
    pair_string_or_nil(buffer, "reason", key->reason);
    pair_string_or_nil(buffer, "name", key->name);
    codec_map_end(map);
}

static void write_key(struct buffer *buffer, const struct member_key *key)
{
    static const char *const none[] = {"until", "until_time", "ended", "reason"};
    struct codec_map map = codec_map_begin(buffer);
    pair_bytes(buffer, "key", slice_of(key->public_key, MEMBER_KEY_BYTES));
    pair_u64(buffer, "from", key->from_index);
    for (size_t i = 0; i < sizeof none / sizeof none[0]; i++) {
        codec_write_text(buffer, none[i]);
        codec_write_nil(buffer);
    }
    pair_string_or_nil(buffer, "name", member_key_name(key));
    codec_map_end(map);
}

/* Writes all keys that the member has or has had, in order. */
static enum conclave_code write_keys(const struct query *query, const struct member *member)
{
    struct member_keys in_force;
    uint32_t next = 0; /* index of the next key in `in_force`, which is also sorted by number */
    enum conclave_code code = member_keys_load(query->transaction, member, &in_force);
    codec_write_text(query->answer, "keys");
    codec_write_array(query->answer, member->keys);
    for (uint32_t i = 1; code == CONCLAVE_OK && i <= member->keys; i++) {
        struct member_old_key old;
        if (next < in_force.count && in_force.items[next].number == i) {
            write_key(query->answer, &in_force.items[next++]);
            continue;
        }
        code = member_old_key_load(query->transaction, member->number, i, &old);
        if (member->keys - i >= LIMIT_KEYS_EVER) { /* with all texts, the answer would not fit */
            old.name = old.reason = slice_of_text("");
        }
        if (code == CONCLAVE_OK) {
            write_old_key(query->answer, &old);
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

static enum conclave_code write_spares(const struct query *query, const struct member *member)
{
    struct buffer *answer = query->answer;
    struct spare_keys spares;
    TRY(spare_keys_load(query->transaction, member->number, &spares));
    codec_write_text(answer, "spares");
    codec_write_array(answer, spares.count);
    for (uint32_t i = 0; i < spares.count; i++) {
        const struct access_key *key = &spares.items[i];
        struct codec_map map = codec_map_begin(answer);
        pair_bytes(answer, "key", slice_of(key->public_key, MEMBER_KEY_BYTES));
        pair_text(answer, "purpose", key_purpose_name(key->purpose));
        pair_string_or_nil(answer, "name", slice_of(key->name, key->name_size));
        pair_u64(answer, "from", key->from_index);
        pair_u64(answer, "time", key->from_ms);
        pair_time_or_nil(answer, "expires", key->expires_ms);
        codec_map_end(map);
    }
    return CONCLAVE_OK;
}

/* Writes the affiliation, the groups and the powers that the member has now. */
static enum conclave_code write_held(const struct query *query, const struct member *member)
{
    uint64_t now_ms;
    struct affiliation affiliation;
    TRY(query_now(query, &now_ms));
    TRY(affiliation_load(query->transaction, member->number, AFFILIATION_NOW, &affiliation));
    pair_string_or_nil(query->answer, "affiliation", affiliation.text);
    codec_write_text(query->answer, "groups");
    TRY(groups_write_held(query->transaction, member, now_ms, query->answer));
    codec_write_text(query->answer, "inactive_in");
    TRY(absences_write_inactive(query->transaction, member->number, query->answer));
    codec_write_text(query->answer, "powers");
    return powers_write_held(query->transaction, member, now_ms, query->answer);
}

/* Writes whether a former member still reads, and the proposal that has ended the membership. */
static enum conclave_code write_ending(const struct query *query, const struct member *member)
{
    bool reading_ended = false;
    bool is_former = false;
    uint32_t proposal = 0;
    TRY(reading_has_ended(query->transaction, member, &reading_ended));
    TRY(reading_is_former(query->transaction, member, &is_former, &proposal));
    if (reading_ended) {
        pair_bool(query->answer, "reading_ended", true);
    }
    if (proposal != 0) {
        struct workflow_run run;
        TRY(workflow_run_load(query->transaction, proposal, nullptr, &run));
        pair_string(query->answer, "ended_by", run.id);
    }
    return CONCLAVE_OK;
}

enum conclave_code query_member_get(const struct query *query)
{
    struct member_get_params params;
    struct member member;
    uint32_t number;
    TRY(query_decode(query, &params));
    TRY(query_member_number(query, params.id, &number));
    TRY(member_load(query->transaction, number, &member));
    bool bound;
    TRY(groups_in_force(query->transaction, &bound));
    bool is_out;
    TRY(member_is_out(query->transaction, number, &is_out));
    query_begin_shape(query);
    TRY(write_ending(query, &member));
    if (params.votes_on.size > 0) {
        TRY(has_vote_write(query, &member, params.votes_on));
    }
    if (is_out) {
        pair_bool(query->answer, "out", true);
    }
    if (member.status == MEMBER_TRUSTEE) {
        struct trustee trustee;
        TRY(trustee_load(query->transaction, number, &trustee));
        pair_bool(query->answer, "in_service", trustee_in_service(&trustee));
    }
    TRY(write_pairs(query, query->answer, &member));
    TRY(write_keys(query, &member));
    TRY(write_spares(query, &member));
    TRY(subscription_write(query, &member));
    return bound ? write_held(query, &member) : CONCLAVE_OK;
}

static enum conclave_code write_item(const struct query *query, struct buffer *item,
                                     const struct member *member)
{
    struct affiliation affiliation;
    TRY(write_pairs(query, item, member));
    TRY(affiliation_load(query->transaction, member->number, AFFILIATION_NOW, &affiliation));
    if (affiliation.text.size > 0) {
        pair_string(item, "affiliation", affiliation.text);
    }
    return CONCLAVE_OK;
}

static enum conclave_code write_numbered(const struct query *query, uint32_t number,
                                         struct buffer *item)
{
    struct member member;
    TRY(member_load(query->transaction, number, &member));
    return write_item(query, item, &member);
}

struct listing {
    struct member_filter filter;
    bool by_number; /* the keys of the scan are numbers instead of ids */
    struct buffer seen;
};

/* Writes the member if the filter selects it. */
static enum conclave_code write_listed(const struct query *query, void *context, struct slice key,
                                       struct slice value, struct buffer *item)
{
    struct listing *listing = context;
    uint32_t number = 0;
    bool key_ended;
    bool selected = false;
    struct member member;
    enum conclave_code code = CONCLAVE_CORRUPT;
    if (!listing->by_number) {
        code = member_find_decode(value, &number, &key_ended);
    } else if (key.size == sizeof number) {
        number = load_be32(key.data);
        code = CONCLAVE_OK;
    }
    TRY(code);
    TRY(member_load(query->transaction, number, &member));
    buffer_clear(&listing->seen);
    buffer_append(&listing->seen, member.id.data, member.id.size);
    TRY(member_filter_test(&listing->filter, &member, &selected, NULL));
    if (!selected) {
        return CONCLAVE_OK;
    }
    return write_item(query, item, &member);
}

void query_members_scan(struct scan *scan, enum key_space space, uint32_t after)
{
    struct key prefix;
    struct key last;
    key_begin(&prefix, space);
    key_of_u32(&last, space, after);
    scan_begin(scan, &prefix);
    scan_after(scan, &last);
}

static enum conclave_code begin_scan(const struct query *query,
                                     const struct member_list_params *params, bool by_number,
                                     struct scan *scan)
{
    if (!by_number) {
        struct key prefix;
        key_begin(&prefix, KEY_MEMBER_ID);
        scan_begin(scan, &prefix);
        return query_scan_after(query, scan, params->after);
    }
    uint32_t after = 0;
    enum key_space space = params->invited      ? KEY_INVITATION
                           : params->applicants ? KEY_APPLICANT
                                                : KEY_MEMBER;
    enum conclave_code code =
        params->after.size > 0 ? query_member_number(query, params->after, &after) : CONCLAVE_OK;
    query_members_scan(scan, space, after);
    return code;
}

/* Answers with a page of the members whom the parameters select. */
static enum conclave_code list_selected(const struct query *query,
                                        const struct member_list_params *params)
{
    struct scan scan;
    struct listing listing;
    listing.by_number = params->invited || params->applicants || params->by_admission;
    buffer_init(&listing.seen, LIMIT_ID_BYTES);
    enum conclave_code code = member_filter_open(&listing.filter, query, params);
    code = code == CONCLAVE_OK ? begin_scan(query, params, listing.by_number, &scan) : code;
    if (code == CONCLAVE_OK) {
        code = query_list_matching(query, params->limit, &scan, write_listed, &listing,
                                   member_filter_is_set(&listing.filter) ? &listing.seen : NULL);
    }
    member_filter_close(&listing.filter);
    buffer_close(&listing.seen);
    return code;
}

/* Answers with the members whose id is `id` in any letter case. */
static enum conclave_code list_spellings(const struct query *query, struct slice id)
{
    struct member_spellings found;
    struct page page;
    enum conclave_code code = member_spellings_find(query->transaction, id, &found);
    page_open(&page, MEMBER_SPELLINGS_MAX);
    for (uint32_t i = 0; code == CONCLAVE_OK && i < found.count && !page_full(&page); i++) {
        code = write_numbered(query, found.members[i], &page.item);
        if (code == CONCLAVE_OK && !page_claim_item(&page)) {
            break;
        }
    }
    if (code == CONCLAVE_OK) {
        code = page_finish(&page, query);
    }
    page_close(&page);
    return code;
}

/* Answers with the members who have these ids. */
static enum conclave_code list_ids(const struct query *query, const msgpack_object *array)
{
    const msgpack_object *ids;
    uint32_t count;
    if (codec_get_array(array, 0, LIMIT_LISTED_IDS, &ids, &count) != CONCLAVE_OK) {
        return query_refuse(query, CONCLAVE_BAD_REQUEST, "ids has more than %u items",
                            LIMIT_LISTED_IDS);
    }
    struct page page;
    enum conclave_code code = CONCLAVE_OK;
    page_open(&page, LIMIT_LISTED_IDS);
    for (uint32_t i = 0; code == CONCLAVE_OK && i < count && !page_full(&page); i++) {
        struct slice id;
        uint32_t number;
        bool key_ended;
        code = codec_get_string(&ids[i], &id) == CONCLAVE_OK
                   ? member_find(query->transaction, id, &number, &key_ended)
                   : query_refuse(query, CONCLAVE_BAD_REQUEST, "ids must be texts");
        code = code == CONCLAVE_OK ? write_numbered(query, number, &page.item) : code;
        if (code == CONCLAVE_OK && !page_claim_item(&page)) {
            break;
        }
        code = code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    if (code == CONCLAVE_OK) {
        code = page_finish(&page, query);
    }
    page_close(&page);
    return code;
}

enum conclave_code query_member_list(const struct query *query)
{
    struct member_list_params params;
    TRY(query_decode(query, &params));
    if (params.spelled.size > 0) {
        return list_spellings(query, params.spelled);
    }
    return params.ids != NULL ? list_ids(query, params.ids) : list_selected(query, &params);
}

/* Refuses an unknown id, and names the members who have it in another letter case. */
static enum conclave_code refuse_unknown(const struct query *query, struct slice id)
{
    struct member_spellings found;
    struct buffer ids;
    buffer_init(&ids, LIMIT_FRAME_BYTES);
    enum conclave_code code = member_spellings_find(query->transaction, id, &found);
    if (code == CONCLAVE_OK && found.count > 0) {
        buffer_append(&ids, ", only ", strlen(", only "));
        code = member_spellings_write(query->transaction, &found, &ids);
    }
    if (code == CONCLAVE_OK) {
        code = query_refuse(query, CONCLAVE_UNKNOWN_MEMBER, "there is no member \"%.*s\"%.*s",
                            TEXT_ARGUMENTS(id), (int)ids.size,
                            ids.size == 0 ? "" : (const char *)ids.data);
    }
    buffer_close(&ids);
    return code;
}

enum conclave_code query_member_number(const struct query *query, struct slice id, uint32_t *number)
{
    bool key_ended;
    enum conclave_code code = member_find(query->transaction, id, number, &key_ended);
    return code == CONCLAVE_NOT_FOUND ? refuse_unknown(query, id) : code;
}
