/* Answers the query delegation.list. */
#include "common/schema/delegation.h"
#include "governance/delegation/delegation.h"
#include "governance/member/member.h"
#include "governance/query/query_member.h"
#include "governance/state/query.h"

#define PLACE_BYTES (LIMIT_ID_BYTES + 1u + DELEGATION_SCOPE_BYTES)

struct listing {
    enum key_space space;
    uint32_t member;
    uint64_t now_ms;
    struct buffer place; /* "MEMBER/SCOPE" of the last delegation that was read */
};

static void set_place(struct listing *listing, struct slice member,
                      const struct delegation_scope *scope)
{
    char text[DELEGATION_SCOPE_BYTES];
    delegation_scope_text(scope, text);
    buffer_clear(&listing->place);
    buffer_append(&listing->place, member.data, member.size);
    buffer_append(&listing->place, "/", 1);
    buffer_append(&listing->place, text, strlen(text));
}

/* Writes a delegation, or nothing if it has no effect any more. */
static enum conclave_code write_delegation(const struct query *query, void *context,
                                           struct slice rest, struct slice value,
                                           struct buffer *item)
{
    (void)value;
    struct listing *listing = context;
    struct delegation_scope scope;
    struct delegation delegation;
    struct member member;
    struct slice none = slice_of("", 0);
    bool has_effect = false;
    TRY(delegation_read(query->transaction, listing->space, listing->member, rest, &scope,
                        &delegation));
    TRY(member_load(query->transaction, delegation.member, &member));
    set_place(listing, member.id, &scope);
    TRY(delegation_has_effect(query->transaction, &scope, &delegation, listing->now_ms,
                              &has_effect));
    if (!has_effect) {
        return CONCLAVE_OK;
    }
    pair_string(item, "place", buffer_slice(&listing->place));
    pair_string(item, "member", member.id);
    enum conclave_code code = CONCLAVE_OK;
    if (delegation.to != 0) {
        code = member_load(query->transaction, delegation.to, &member);
    }
    pair_string_or_nil(item, "to", delegation.to == 0 ? none : member.id);
    pair_string_or_nil(item, "poll", scope.kind == DELEGATION_POLL ? scope.id : none);
    pair_string_or_nil(item, "category", scope.kind == DELEGATION_CATEGORY ? scope.id : none);
    pair_u64(item, "until", delegation.until_ms);
    pair_u64(item, "index", delegation.index);
    pair_u64(item, "time", delegation.time_ms);
    return code;
}

/* Continues the scan after the delegation that `after` names, in the form "MEMBER/SCOPE". */
static enum conclave_code start_after(const struct query *query, const struct listing *listing,
                                      struct slice after, struct scan *scan)
{
    struct delegation_scope scope;
    uint32_t member;
    const uint8_t *slash = after.size == 0 ? NULL : memchr(after.data, '/', after.size);
    if (after.size == 0) {
        return CONCLAVE_OK;
    }
    size_t size = slash == NULL ? after.size : (size_t)(slash - after.data);
    if (slash == NULL ||
        !delegation_scope_parse(slice_of(slash + 1, after.size - size - 1), &scope)) {
        return query_refuse(query, CONCLAVE_BAD_REQUEST,
                            "after \"%.*s\" is not the place of a delegation",
                            TEXT_ARGUMENTS(after));
    }
    TRY(query_member_number(query, slice_of(after.data, size), &member));
    struct key key = scan->prefix;
    if (listing->space == KEY_DELEGATION_TO) {
        key_u32(&key, member);
    }
    delegation_key_scope(&key, &scope);
    scan_after(scan, &key);
    return CONCLAVE_OK;
}

enum conclave_code query_delegation_list(const struct query *query)
{
    struct delegation_list_params params;
    struct listing listing = {.space = KEY_DELEGATION_OF};
    struct scan scan;
    TRY(query_decode(query, &params));
    if ((params.member.data == NULL) == (params.to.data == NULL)) {
        return query_refuse(query, CONCLAVE_BAD_REQUEST, "use either member or to");
    }
    if (params.member.data == NULL) {
        listing.space = KEY_DELEGATION_TO;
        TRY(query_member_number(query, params.to, &listing.member));
    } else {
        TRY(query_member_number(query, params.member, &listing.member));
    }
    TRY(query_now(query, &listing.now_ms));
    delegation_list_begin(&scan, listing.space, listing.member);
    TRY(start_after(query, &listing, params.after, &scan));
    buffer_init(&listing.place, PLACE_BYTES);
    enum conclave_code code =
        query_list_matching(query, params.limit, &scan, write_delegation, &listing, &listing.place);
    buffer_close(&listing.place);
    return code;
}
