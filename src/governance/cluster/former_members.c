/* See former_members.h. */
#include "governance/cluster/former_members.h"

#include "common/codec/reader.h"
#include "common/schema/texts.h"
#include "governance/member/applicant.h"
#include "governance/member/reading.h"
#include "governance/run/workflow_run.h"
#include "governance/state/events.h"
#include "governance/state/replies.h"

/* Marks a member who was active or suspended in this log entry, and is not now. */
static enum conclave_code mark_member(struct machine_context *context, struct slice id,
                                      uint64_t index)
{
    uint32_t number;
    bool key_ended;
    struct member member;
    uint64_t handover = 0;
    TRY(member_find(context->transaction, id, &number, &key_ended));
    TRY(member_load(context->transaction, number, &member));
    if (member_may_hold(&member)) {
        return CONCLAVE_OK;
    }
    TRY(reading_find_handover(context->transaction, id, &handover));
    return index > handover ? reading_mark(context, number, READING_WAS_MEMBER, 0) : CONCLAVE_OK;
}

static enum conclave_code follow_event(struct machine_context *context, struct slice event,
                                       uint64_t index)
{
    static const char type[] = "\xa4type\xaemember.changed"; /* follows the header of the map */
    if (event.size < sizeof type || memcmp(event.data + 1, type, sizeof type - 1) != 0) {
        return CONCLAVE_OK;
    }
    struct codec_tree tree;
    TRY(codec_parse(&tree, event));
    const struct slice status = texts_bytes(texts_field(&tree.root, "status"));
    enum conclave_code code = CONCLAVE_OK;
    if (slice_is_text(status, "active") || slice_is_text(status, "suspended")) {
        code = mark_member(context, texts_bytes(texts_field(&tree.root, "member")), index);
    }
    codec_tree_close(&tree);
    return code;
}

/* `record` is a record BATCH that does not point into the store. */
static enum conclave_code follow_batch(struct machine_context *context, struct slice record,
                                       uint64_t index)
{
    struct event_reader reader;
    struct stored_event event;
    enum conclave_code code;
    TRY(batch_events(record, 0, &reader));
    while ((code = event_reader_next(&reader, &event)) == CONCLAVE_OK) {
        TRY(follow_event(context, event.packed, index));
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code follow_events(struct machine_context *context, uint64_t from)
{
    struct key key;
    struct scan scan;
    key_begin(&key, KEY_BATCH);
    scan_begin(&scan, &key);
    key_u64(&key, from - 1);
    key_u32(&key, UINT32_MAX);
    scan_after(&scan, &key);
    struct buffer copy;
    struct slice rest;
    struct slice record;
    enum conclave_code code;
    buffer_init(&copy, KV_VALUE_BYTES);
    while ((code = scan_next(context->transaction, &scan, &rest, &record)) == CONCLAVE_OK) {
        buffer_clear(&copy);
        buffer_append(&copy, record.data, record.size);
        code = copy.status;
        if (code == CONCLAVE_OK) {
            code = follow_batch(context, buffer_slice(&copy), load_be64(rest.data));
        }
        if (code != CONCLAVE_OK) {
            break;
        }
    }
    buffer_close(&copy);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Marks the retired members and the applicants who were once active or suspended. */
static enum conclave_code mark_members(struct machine_context *context)
{
    uint64_t first = 0;
    uint64_t from = UINT64_MAX;
    TRY(events_first(context->transaction, &first));
    for (uint32_t number = 1; number <= context->head.members; number++) {
        struct member member;
        TRY(member_load(context->transaction, number, &member));
        if (member.status != MEMBER_RETIRED && member.status != MEMBER_APPLICANT) {
            continue;
        }
        if (member.index <= first) { /* before events were stored, all began as active */
            TRY(mark_member(context, member.id, member.index));
            from = first + 1;
        } else if (member.index < from) {
            from = member.index;
        }
    }
    return from == UINT64_MAX ? CONCLAVE_OK : follow_events(context, from);
}

/* Marks an applicant as refused, unless a mark already ends their reading. */
static enum conclave_code mark_refused(struct machine_context *context, const struct member *member,
                                       uint32_t proposal)
{
    bool is_former = false;
    TRY(reading_is_former(context->transaction, member, &is_former, nullptr));
    return is_former || member->kind == MEMBER_SERVICE
               ? CONCLAVE_OK
               : reading_mark(context, member->number, READING_WAS_REFUSED, proposal);
}

/* Marks the author of an application that has not admitted them. */
static enum conclave_code mark_applicant(struct machine_context *context, uint32_t proposal)
{
    struct workflow_run run;
    TRY(workflow_run_load(context->transaction, proposal, nullptr, &run));
    bool is_application = false;
    TRY(workflow_run_is_application(context->transaction, &run, &is_application));
    if (!is_application) {
        return CONCLAVE_OK;
    }
    struct member author;
    TRY(member_load(context->transaction, run.author, &author));
    bool is_refused = author.status == MEMBER_RETIRED;
    if (author.status == MEMBER_APPLICANT && run.state == RUN_REJECTED) {
        struct applicant applicant; /* an officer may have made them an applicant anew since */
        TRY(applicant_load(context->transaction, run.author, &applicant));
        is_refused = run.since_ms >= applicant.since_ms;
    }
    const uint32_t decided_by = run.state == RUN_REJECTED ? proposal : 0;
    return is_refused ? mark_refused(context, &author, decided_by) : CONCLAVE_OK;
}

/* Marks the retired members who came to join, and were turned away before they applied. */
static enum conclave_code mark_turned_away(struct machine_context *context)
{
    for (uint32_t number = 1; number <= context->head.members; number++) {
        struct member member;
        bool came_to_join = false;
        TRY(member_load(context->transaction, number, &member));
        TRY(reading_came_to_join(context->transaction, &member, &came_to_join));
        if (member.status == MEMBER_RETIRED && came_to_join) {
            TRY(mark_refused(context, &member, 0));
        }
    }
    return CONCLAVE_OK;
}

/* The first mark of a member stays, so the order matters: a membership outweighs an application,
 * and a later application outweighs an earlier one. */
enum conclave_code former_members_begin(struct machine_context *context)
{
    TRY(reading_follow_constitution(context));
    TRY(mark_members(context));
    for (uint32_t number = context->head.proposals; number > 0; number--) {
        const enum conclave_code code = mark_applicant(context, number);
        if (code != CONCLAVE_NOT_FOUND) { /* a proposal without steps has no workflow run */
            TRY(code);
        }
    }
    return mark_turned_away(context);
}
