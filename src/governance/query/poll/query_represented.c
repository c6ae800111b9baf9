/* See query_represented.h. */
#include "governance/query/poll/query_represented.h"

#include "governance/delegation/delegation.h"
#include "governance/member/member.h"
#include "governance/poll/roll.h"

#define NAMED_MAX 100u
#define READ_MAX  1000u /* delegations; any member can make many */

struct represented {
    uint32_t members[NAMED_MAX];
    uint32_t count;
    bool has_more;
};

/* Sets `delegate` to the member whom the narrowest delegation for the poll names, or to 0. A
 * delegation that ends before the poll does is not counted. */
static enum conclave_code find_delegate(const struct query *query, const struct poll *poll,
                                        uint32_t member, uint32_t *delegate)
{
    const struct delegation_scope scopes[DELEGATION_KINDS] = {{DELEGATION_POLL, poll->id},
                                                              {DELEGATION_CATEGORY, poll->category},
                                                              {DELEGATION_ALL, slice_of("", 0)}};
    *delegate = 0;
    for (size_t i = 0; i < DELEGATION_KINDS; i++) {
        struct delegation delegation;
        enum conclave_code code =
            delegation_load(query->transaction, &scopes[i], member, &delegation);
        if (store_failed(code)) {
            return code;
        }
        if (code == CONCLAVE_OK && delegation_holds(&delegation, poll->closes_at_ms)) {
            *delegate = delegation.to;
            break;
        }
    }
    return CONCLAVE_OK;
}

/* Sets `is_absent` to whether the member may vote in the poll, and has no ballot in it. */
static enum conclave_code check_absent(const struct query *query, const struct poll *poll,
                                       uint32_t member, bool *is_absent)
{
    struct roll_voter entry;
    struct key key;
    bool has_voted = false;
    *is_absent = false;
    enum conclave_code code = roll_find(query->transaction, poll->roll, member, &entry);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    key_of_u32_u32(&key, KEY_BALLOT, poll->number, member);
    TRY(store_has(query->transaction, &key, &has_voted));
    *is_absent = entry.elector && !has_voted;
    return CONCLAVE_OK;
}

static enum conclave_code find_represented(const struct query *query, const struct poll *poll,
                                           uint32_t voter, struct represented *found)
{
    struct scan scan;
    uint32_t previous = 0; /* the delegations of one member follow each other */
    delegation_list_begin(&scan, KEY_DELEGATION_TO, voter);
    for (uint32_t read = 0;; read++) {
        struct delegation_scope scope;
        struct delegation delegation;
        uint32_t delegate;
        bool is_absent;
        enum conclave_code code = delegation_list_next(query->transaction, &scan, KEY_DELEGATION_TO,
                                                       voter, &scope, &delegation);
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
        }
        if (read == READ_MAX || found->count == NAMED_MAX) {
            found->has_more = true;
            return CONCLAVE_OK;
        }
        if (delegation.member == previous) {
            continue;
        }
        previous = delegation.member;
        TRY(find_delegate(query, poll, delegation.member, &delegate));
        TRY(check_absent(query, poll, delegation.member, &is_absent));
        if (delegate == voter && is_absent) {
            found->members[found->count++] = delegation.member;
        }
    }
}

enum conclave_code query_write_represented(const struct query *query, struct buffer *buffer,
                                           const struct poll *poll, uint32_t voter)
{
    struct represented found = {.count = 0};
    if (poll->state != POLL_STATE_OPEN || poll->delegation_steps == 0) {
        return CONCLAVE_OK;
    }
    TRY(find_represented(query, poll, voter, &found));
    if (found.count > 0) {
        codec_write_text(buffer, "represents");
        codec_write_array(buffer, found.count);
    }
    for (uint32_t i = 0; i < found.count; i++) {
        struct member member;
        TRY(member_load(query->transaction, found.members[i], &member));
        codec_write_string(buffer, member.id);
    }
    if (found.has_more) {
        pair_bool(buffer, "represents_more", true);
    }
    return CONCLAVE_OK;
}
