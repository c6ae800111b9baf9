/* See reading.h. */
#include "governance/member/reading.h"

#include "common/base/numbers.h"
#include "common/base/state_version.h"
#include "common/codec/reader.h"
#include "common/schema/texts.h"
#include "governance/member/applicant.h"
#include "governance/notice/notice_record.h"
#include "governance/state/cluster_record.h"
#include "governance/state/constitution.h"
#include "governance/state/events.h"

/* The reason that `conclave constitution found` gives in member.leave. */
static const char HANDOVER_REASON[] = "The group is set up";

static struct key mark_key(uint32_t member, enum reading_mark mark)
{
    struct key key;
    key_of_u32(&key, KEY_MEMBER_LEFT, member);
    key_u8(&key, mark);
    return key;
}

/* This key exists while the constitution has `leavers_read: true`. No member has the number 0. */
static struct key leavers_read_key()
{
    return mark_key(0, READING_WAS_MEMBER);
}

/* Finds the mark that applies to the member's status. Returns NOT_FOUND if there is none. */
static enum conclave_code find_mark(struct kv_transaction *transaction, const struct member *member,
                                    enum reading_mark *mark, uint32_t *proposal)
{
    const bool is_gone = member->status == MEMBER_RETIRED || member->status == MEMBER_REVOKED;
    if (!is_gone && (member->status != MEMBER_APPLICANT || member->kind == MEMBER_SERVICE)) {
        return CONCLAVE_NOT_FOUND;
    }
    *mark = READING_WAS_REFUSED;
    struct key key = mark_key(member->number, *mark);
    const enum conclave_code code = store_get_u32(transaction, &key, proposal);
    if (code != CONCLAVE_NOT_FOUND || !is_gone) {
        return code;
    }
    *mark = READING_WAS_MEMBER;
    key = mark_key(member->number, *mark);
    return store_get_u32(transaction, &key, proposal);
}

enum conclave_code reading_is_former(struct kv_transaction *transaction,
                                     const struct member *member, bool *is_former,
                                     uint32_t *proposal)
{
    enum reading_mark mark;
    uint32_t number = 0;
    const enum conclave_code code = find_mark(transaction, member, &mark, &number);
    *is_former = code == CONCLAVE_OK || member->status == MEMBER_REVOKED;
    if (proposal != nullptr) {
        *proposal = number;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code reading_has_ended(struct kv_transaction *transaction,
                                     const struct member *member, bool *has_ended)
{
    enum reading_mark mark;
    uint32_t proposal;
    *has_ended = false;
    const enum conclave_code code = find_mark(transaction, member, &mark, &proposal);
    if (code != CONCLAVE_OK || member->status == MEMBER_REVOKED) { /* which has no key left */
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct cluster_record cluster;
    bool leavers_read = false;
    const struct key key = leavers_read_key();
    TRY(cluster_load(transaction, &cluster));
    TRY(store_has(transaction, &key, &leavers_read));
    *has_ended = cluster.reads != CLUSTER_READS_PUBLIC &&
                 (mark == READING_WAS_REFUSED || !leavers_read);
    return CONCLAVE_OK;
}

enum conclave_code reading_hide_members(struct machine_context *context, uint32_t author)
{
    struct refusal *refusal = &context->error.refusal;
    if (context->head.state_version < STATE_VERSION_8 || refusal->reason == REFUSAL_NONE) {
        return CONCLAVE_OK;
    }
    struct member member;
    bool has_ended;
    TRY(member_load(context->transaction, author, &member));
    TRY(reading_has_ended(context->transaction, &member, &has_ended));
    if (!has_ended) {
        return CONCLAVE_OK;
    }
    const struct refusal original = *refusal; /* the unpacked texts point into this copy */
    struct refusal_details details;
    struct codec_tree tree;
    TRY(codec_parse(&tree, slice_of(original.details, original.size)));
    if (refusal_unpack(&tree.root, &details) != CONCLAVE_OK) { /* a quoted text is not UTF-8 */
        details = (struct refusal_details){};
    }
    const struct slice hidden = slice_of_text("(hidden)");
    details.member = slice_equal(details.member, member.id) ? member.id : hidden;
    details.other = slice_equal(details.other, member.id) ? member.id : hidden;
    refusal_pack(refusal, original.reason, &details);
    codec_tree_close(&tree);
    return CONCLAVE_OK;
}

enum conclave_code reading_mark(struct machine_context *context, uint32_t member,
                                enum reading_mark mark, uint32_t proposal)
{
    if (context->head.state_version < STATE_VERSION_8) {
        return CONCLAVE_OK;
    }
    const struct key key = mark_key(member, mark);
    return store_put_u32(context->transaction, &key, proposal);
}

enum conclave_code reading_note_proposal(struct machine_context *context, uint32_t member,
                                         uint32_t proposal)
{
    struct member former;
    enum reading_mark mark;
    uint32_t earlier;
    TRY(member_load(context->transaction, member, &former));
    const enum conclave_code code = find_mark(context->transaction, &former, &mark, &earlier);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    return reading_mark(context, member, mark, proposal);
}

enum conclave_code reading_came_to_join(struct kv_transaction *transaction,
                                        const struct member *member, bool *came)
{
    struct key key;
    key_of_id(&key, KEY_ASK, member->id);
    TRY(store_has(transaction, &key, came));
    *came = *came || member->invited;
    return CONCLAVE_OK;
}

enum conclave_code reading_follow_status(struct machine_context *context,
                                         const struct member *before, const struct member *after)
{
    if (context->head.state_version < STATE_VERSION_8 || before->status == after->status) {
        return CONCLAVE_OK;
    }
    if (member_may_hold(before)) {
        TRY(reading_mark(context, after->number, READING_WAS_MEMBER, 0));
    }
    /* Only a vote or an officer can give these statuses, and so set a refusal aside. */
    const struct key refused = mark_key(after->number, READING_WAS_REFUSED);
    bool was_refused = false;
    TRY(store_has(context->transaction, &refused, &was_refused));
    if (was_refused && member_contributes(after)) {
        TRY(store_remove(context->transaction, &refused));
        return reading_mark(context, after->number, READING_WAS_MEMBER, 0);
    }
    if (was_refused || before->status != MEMBER_APPLICANT || after->status != MEMBER_RETIRED ||
        after->kind == MEMBER_SERVICE) {
        return CONCLAVE_OK;
    }
    /* An officer who retires an applicant turns them away, unless they have never asked to join. */
    struct applicant applicant;
    bool came_to_join = false;
    TRY(reading_came_to_join(context->transaction, before, &came_to_join));
    TRY(applicant_load(context->transaction, before->number, &applicant));
    return came_to_join || applicant.proposal.size > 0
               ? reading_mark(context, after->number, READING_WAS_REFUSED, 0)
               : CONCLAVE_OK;
}

enum conclave_code reading_refuse(struct machine_context *context, uint32_t member,
                                  uint32_t proposal)
{
    if (context->head.state_version < STATE_VERSION_8) {
        return CONCLAVE_OK;
    }
    const struct key key = mark_key(member, READING_WAS_REFUSED);
    bool was_refused = false;
    struct member applicant;
    TRY(store_has(context->transaction, &key, &was_refused));
    TRY(member_load(context->transaction, member, &applicant));
    if (was_refused || applicant.status != MEMBER_APPLICANT) {
        return CONCLAVE_OK;
    }
    TRY(reading_mark(context, member, READING_WAS_REFUSED, proposal));
    bool has_ended = false;
    TRY(member_load(context->transaction, member, &applicant)); /* the write may have moved it */
    TRY(reading_has_ended(context->transaction, &applicant, &has_ended));
    /* At this event, nodes and gateways end the member's streams, and mailers say goodbye. */
    return has_ended ? event_member_changed(context, applicant.id, "applicant") : CONCLAVE_OK;
}

enum conclave_code reading_follow_constitution(struct machine_context *context)
{
    if (context->head.state_version < STATE_VERSION_8 || !has_constitution(context)) {
        return CONCLAVE_OK;
    }
    struct slice file;
    struct codec_tree tree;
    TRY(constitution_load_part(context->transaction, context->head.constitution, CONSTITUTION_FILE,
                               &file));
    TRY(codec_parse(&tree, file));
    const msgpack_object *value = texts_field(&tree.root, "leavers_read");
    const bool leavers_read = value != nullptr && value->type == MSGPACK_OBJECT_BOOLEAN &&
                              value->via.boolean;
    codec_tree_close(&tree);
    const struct key key = leavers_read_key();
    return leavers_read ? store_put_u32(context->transaction, &key, context->head.constitution)
                        : store_remove_if_present(context->transaction, &key);
}

enum conclave_code reading_find_handover(struct kv_transaction *transaction, struct slice member,
                                         uint64_t *index)
{
    struct constitution first;
    *index = 0;
    const enum conclave_code code = constitution_load(transaction, 1, &first);
    if (code != CONCLAVE_OK || !slice_equal(first.by, member)) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    uint32_t latest = 0;
    TRY(notice_latest(transaction, &latest));
    for (uint32_t number = 1; number <= latest && *index == 0; number++) {
        struct notice_record notice;
        TRY(notice_load(transaction, number, &notice));
        /* A founder who leaves later cannot keep reading by giving the same reason. */
        if (notice.time_ms > first.time_ms + DAY_MS) {
            break;
        }
        if (slice_equal(notice.by, member) && slice_is_text(notice.command, "member.leave") &&
            slice_is_text(notice.reason, HANDOVER_REASON)) {
            *index = notice.index;
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code reading_spare_founder(struct machine_context *context,
                                         const struct member *member)
{
    if (context->head.state_version < STATE_VERSION_8) {
        return CONCLAVE_OK;
    }
    uint64_t index = 0;
    TRY(reading_find_handover(context->transaction, member->id, &index));
    const struct key key = mark_key(member->number, READING_WAS_MEMBER);
    return index == context->index ? store_remove_if_present(context->transaction, &key)
                                   : CONCLAVE_OK;
}
