/* See waiting.h. */
#include "governance/discussion/waiting.h"

#include "common/base/state_version.h"
#include "governance/decision/decision.h"
#include "governance/discussion/mentioned.h"
#include "governance/group/power.h"
#include "governance/meeting/meeting.h"
#include "governance/member/member.h"
#include "governance/proposal/proposal.h"
#include "governance/state/share.h"

#define AGE_MS       (UINT64_C(60) * 24 * 3600 * 1000)
#define AGED_AT_ONCE 4u /* more than one, so that a backlog shrinks */

/* Loads only the part of a poll that is fixed when it opens. Its progress record may not exist yet,
 * because the batch that opens the poll writes that record last. */
static enum conclave_code load_frozen(struct kv_transaction *transaction, struct slice id,
                                      struct poll *poll)
{
    struct key key;
    struct slice value;
    uint32_t number;
    enum conclave_code code = poll_find(transaction, id, &number);
    if (code == CONCLAVE_OK) {
        key_of_u32(&key, KEY_POLL, number);
        code = store_get(transaction, &key, &value);
    }
    if (code == CONCLAVE_OK) {
        code = poll_decode(poll, value);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

enum conclave_code thread_about(struct kv_transaction *transaction, const struct subject *subject,
                                struct thread_about *about)
{
    about->is_dropped = false;
    about->co_owner = slice_of("", 0);
    if (subject->kind == SUBJECT_PROPOSAL) {
        struct proposal proposal;
        enum conclave_code code = proposal_load(transaction, subject->id, &proposal);
        about->owner = proposal.author;
        about->co_owner = proposal.co_owner;
        about->title = proposal.title;
        about->is_dropped = proposal.stage == PROPOSAL_REJECTED ||
                            proposal.stage == PROPOSAL_WITHDRAWN;
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    if (subject->kind == SUBJECT_MEETING) {
        struct meeting meeting;
        enum conclave_code code = meeting_load(transaction, subject->id, &meeting);
        about->owner = meeting.author;
        about->title = meeting.title;
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    struct slice id = subject->id;
    struct slice question;
    if (subject->kind == SUBJECT_DECISION && !decision_id_split(subject->id, &id, &question)) {
        return CONCLAVE_CORRUPT;
    }
    about->poll = about->poll == NULL ? poll_new() : about->poll;
    if (about->poll == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    enum conclave_code code = load_frozen(transaction, id, about->poll);
    about->owner = about->poll->author;
    about->title = about->poll->title;
    return code;
}

static void open_key(struct key *key, const struct subject *subject, uint64_t number)
{
    thread_key(key, KEY_THREAD_OPEN, subject);
    thread_key_number(key, number);
}

static void waiting_key(struct key *key, uint32_t member, const struct subject *subject,
                        uint64_t number)
{
    thread_member_key(key, KEY_COMMENT_WAITING, member, subject);
    thread_key_number(key, number);
}

/* --- Shares --- */

static enum conclave_code find_number(struct machine_context *context, struct slice id,
                                      uint32_t *number)
{
    bool key_ended;
    enum conclave_code code = member_find(context->transaction, id, number, &key_ended);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* Counts the item towards the quota (share) that the comment's author has in the member's to-do
 * list. If the quota is used up, sets `full` instead. */
static enum conclave_code charge_share(struct machine_context *context,
                                       const struct comment *comment, uint32_t member,
                                       const struct share_item *item, bool *full)
{
    struct key share;
    uint32_t author;
    *full = false;
    if (context->head.state_version < STATE_VERSION_5) {
        return CONCLAVE_OK;
    }
    TRY(find_number(context, comment->author, &author));
    share_key(&share, item->kind, author);
    key_u32(&share, member);
    TRY(share_is_full(context->transaction, &share, LIMIT_SHARE_WAITING, full));
    return !*full ? share_hold(context, &share, item) : CONCLAVE_OK;
}

static enum conclave_code release_open(struct machine_context *context, uint64_t number)
{
    return share_release(context, &(struct share_item){SHARE_OPEN_COMMENTS, number, 0});
}

/* Makes a comment stop waiting for a member, if it does. */
static enum conclave_code remove_waiting(struct machine_context *context, uint32_t member,
                                         const struct subject *subject, uint64_t number)
{
    struct key key;
    waiting_key(&key, member, subject, number);
    TRY(store_remove_if_present(context->transaction, &key));
    return share_release(context, &(struct share_item){SHARE_MENTIONS, number, member});
}

/* --- Owners --- */

/* Writes or removes the key by which the owner of the subject finds its open comments. A poll that
 * no member opened has no owner. */
static enum conclave_code set_owned(struct kv_transaction *transaction,
                                    const struct subject *subject, struct slice owner, bool owned)
{
    struct key key;
    uint32_t member;
    bool key_ended;
    if (owner.size == 0) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = member_find(transaction, owner, &member, &key_ended);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    thread_member_key(&key, KEY_THREAD_OWNED, member, subject);
    return owned ? store_put_empty(transaction, &key) : store_remove(transaction, &key);
}

static enum conclave_code update_owned(struct kv_transaction *transaction,
                                       const struct subject *subject, bool owned)
{
    struct thread_about about = {.poll = NULL};
    enum conclave_code code = thread_about(transaction, subject, &about);
    if (code == CONCLAVE_OK && about.co_owner.size > 0) {
        TRY(set_owned(transaction, subject, about.co_owner, owned));
        code = thread_about(transaction, subject, &about); /* the write invalidates the slices */
    }
    if (code == CONCLAVE_OK) {
        code = set_owned(transaction, subject, about.owner, owned);
    }
    poll_free(about.poll);
    return code;
}

enum conclave_code discussion_transfer(struct machine_context *context, struct slice proposal,
                                       struct slice from, struct slice to)
{
    const struct subject subject = {.kind = SUBJECT_PROPOSAL, .id = proposal};
    struct discussion_counts counts;
    TRY(discussion_count(context->transaction, &subject, &counts));
    if (counts.questions + counts.concerns == 0) {
        return CONCLAVE_OK;
    }
    TRY(set_owned(context->transaction, &subject, from, false));
    return set_owned(context->transaction, &subject, to, true);
}

enum conclave_code waiting_hosts(struct kv_transaction *transaction, struct slice meeting_id,
                                 const struct member *member, uint64_t now_ms, bool *hosts)
{
    struct meeting meeting;
    *hosts = false;
    TRY(meeting_load(transaction, meeting_id, &meeting));
    return meeting.origin == MEETING_BY_CONSTITUTION
               ? power_holds(transaction, member, POWER_MEETINGS, meeting.group, now_ms, hosts)
               : CONCLAVE_OK;
}

/* Marks an open question that mentions nobody as answered, if the member owns or hosts its
 * subject. Does nothing for other comments. */
static enum conclave_code owner_answered(struct machine_context *context,
                                         const struct subject *subject, struct slice member,
                                         uint64_t number)
{
    struct key key;
    uint32_t open;
    open_key(&key, subject, number);
    enum conclave_code code = store_get_u32(context->transaction, &key, &open);
    if (code != CONCLAVE_OK || open != COMMENT_QUESTION) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    bool hosts = false;
    if (subject->kind == SUBJECT_MEETING && context->head.state_version >= STATE_VERSION_6) {
        struct member replier;
        uint32_t replier_number;
        TRY(find_number(context, member, &replier_number));
        TRY(member_load(context->transaction, replier_number, &replier));
        TRY(waiting_hosts(context->transaction, subject->id, &replier, context->head.time_ms,
                          &hosts));
    }
    struct thread_about about = {.poll = NULL};
    code = thread_about(context->transaction, subject, &about);
    if (code == CONCLAVE_OK &&
        (hosts || slice_equal(about.owner, member) || slice_equal(about.co_owner, member))) {
        code = store_put_u32(context->transaction, &key, COMMENT_QUESTION | OPEN_ANSWERED);
        code = code == CONCLAVE_OK ? release_open(context, number) : code;
    }
    poll_free(about.poll);
    return code;
}

/* --- Mentions --- */

static enum conclave_code add_mention(struct machine_context *context,
                                      const struct comment *comment, uint32_t member)
{
    const struct subject subject = comment_subject(comment);
    const struct share_item item = {SHARE_MENTIONS, comment->number, member};
    struct key key;
    bool full;
    TRY(charge_share(context, comment, member, &item, &full));
    waiting_key(&key, member, &subject, comment->number);
    return full ? CONCLAVE_OK : store_put_u32(context->transaction, &key, comment->kind);
}

/* Puts the comment on the to-do list of each member who is in `mentions` but not in `but`. If
 * `waits` is false, removes it from these lists. */
static enum conclave_code set_mentions(struct machine_context *context,
                                       const struct comment *comment, struct slice mentions,
                                       struct slice but, bool waits)
{
    const struct subject subject = comment_subject(comment);
    for (size_t i = 0; i < mentions.size; i += 4) {
        uint32_t member = load_be32(mentions.data + i);
        if (!mentioned_has(but, member)) {
            TRY(waits ? add_mention(context, comment, member)
                      : remove_waiting(context, member, &subject, comment->number));
        }
    }
    return CONCLAVE_OK;
}

/* --- Authors --- */

/* The value of a COMMENT_WAITING key if the comment waits for its own author. For other members the
 * value is the comment's kind. */
#define WAITING_ANSWERED 0u

/* Makes an open question or concern wait for its author, because another member replied to it. */
static enum conclave_code author_answered(struct machine_context *context,
                                          const struct subject *subject, struct slice replier,
                                          uint64_t number)
{
    struct comment comment;
    struct key key;
    uint32_t author;
    enum conclave_code code = comment_load(context->transaction, number, &comment);
    if (code != CONCLAVE_OK || !comment_is_open(&comment) || slice_equal(comment.author, replier)) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    TRY(find_number(context, comment.author, &author));
    waiting_key(&key, author, subject, number);
    TRY(store_put_u32(context->transaction, &key, WAITING_ANSWERED));
    return waiting_spare(context, number);
}

static enum conclave_code remove_author(struct machine_context *context,
                                        const struct comment *comment)
{
    const struct subject subject = comment_subject(comment);
    struct key key;
    uint32_t author;
    TRY(find_number(context, comment->author, &author));
    waiting_key(&key, author, &subject, comment->number);
    return store_remove_if_present(context->transaction, &key);
}

/* --- Beginning and ending --- */

static bool can_wait(const struct comment *comment)
{
    return comment_can_be_open(comment) ? comment_is_open(comment) : comment->hidden_by.size == 0;
}

/* Adds the open comment to the counts, or subtracts it. */
static enum conclave_code count_open(struct machine_context *context, const struct comment *comment,
                                     struct discussion_counts *counts, bool opened)
{
    const struct subject subject = comment_subject(comment);
    uint64_t *count = comment->kind == COMMENT_QUESTION ? &counts->questions : &counts->concerns;
    uint64_t before = counts->questions + counts->concerns;
    ASSERT(opened || *count > 0);
    *count = opened ? *count + 1 : *count - 1;
    uint64_t after = counts->questions + counts->concerns;
    return before == 0 || after == 0 ? update_owned(context->transaction, &subject, opened)
                                     : CONCLAVE_OK;
}

static uint32_t open_value(const struct comment *comment, struct slice mentions)
{
    bool addressed = comment->kind == COMMENT_QUESTION && mentions.size > 0;
    return comment->kind | (addressed ? OPEN_ADDRESSED : 0);
}

/* Writes the THREAD_OPEN key. A comment that waits for the owner of its subject counts towards its
 * author's share. If the share is full, the comment gets the flag OPEN_UNLISTED. */
static enum conclave_code put_open(struct machine_context *context, const struct comment *comment,
                                   uint32_t value)
{
    const struct subject subject = comment_subject(comment);
    const struct share_item item = {SHARE_OPEN_COMMENTS, comment->number, 0};
    struct thread_about about = {.poll = NULL};
    struct key key;
    uint32_t owner = 0;
    bool full = false;
    enum conclave_code code = release_open(context, comment->number);
    if (code == CONCLAVE_OK && context->head.state_version >= STATE_VERSION_5 &&
        (value & OPEN_ADDRESSED) == 0) {
        code = thread_about(context->transaction, &subject, &about);
    }
    if (code == CONCLAVE_OK && about.owner.size > 0) {
        code = find_number(context, about.owner, &owner);
    }
    poll_free(about.poll);
    TRY(code);
    if (owner != 0) {
        TRY(charge_share(context, comment, owner, &item, &full));
    }
    open_key(&key, &subject, comment->number);
    return store_put_u32(context->transaction, &key, value | (full ? OPEN_UNLISTED : 0));
}

enum conclave_code waiting_begin(struct machine_context *context, const struct comment *comment,
                                 struct discussion_counts *counts)
{
    if (!can_wait(comment)) {
        return CONCLAVE_OK;
    }
    if (comment_can_be_open(comment)) {
        TRY(put_open(context, comment, open_value(comment, comment->mentions)));
        TRY(count_open(context, comment, counts, true));
    }
    return comment->hidden_by.size == 0
               ? set_mentions(context, comment, comment->mentions, slice_of("", 0), true)
               : CONCLAVE_OK;
}

enum conclave_code waiting_end(struct machine_context *context, const struct comment *comment,
                               struct discussion_counts *counts)
{
    if (!can_wait(comment)) {
        return CONCLAVE_OK;
    }
    if (comment_can_be_open(comment)) {
        struct key key;
        const struct subject subject = comment_subject(comment);
        open_key(&key, &subject, comment->number);
        TRY(store_remove(context->transaction, &key));
        TRY(release_open(context, comment->number));
        TRY(remove_author(context, comment));
        TRY(count_open(context, comment, counts, false));
    }
    return set_mentions(context, comment, comment->mentions, slice_of("", 0), false);
}

enum conclave_code waiting_change(struct machine_context *context, const struct comment *comment,
                                  struct slice mentions)
{
    if (!can_wait(comment) || comment->hidden_by.size > 0) {
        return CONCLAVE_OK;
    }
    uint32_t value = open_value(comment, mentions);
    if (comment_can_be_open(comment) && value != open_value(comment, comment->mentions)) {
        TRY(put_open(context, comment, value));
    }
    TRY(set_mentions(context, comment, comment->mentions, mentions, false));
    return set_mentions(context, comment, mentions, comment->mentions, true);
}

/* --- Answers --- */

enum conclave_code waiting_answered(struct machine_context *context, const struct subject *subject,
                                    uint32_t member, struct slice id, uint64_t reply_to)
{
    struct key prefix;
    struct scan scan;
    struct slice rest;
    struct slice value;
    enum conclave_code code = remove_waiting(context, member, subject, reply_to);
    thread_member_key(&prefix, KEY_COMMENT_WAITING, member, subject);
    key_u8(&prefix, 0);
    scan_begin(&scan, &prefix);
    for (uint32_t seen = 0; code == CONCLAVE_OK && seen < LIMIT_ANSWERED_AT_ONCE; seen++) {
        code = scan_next(context->transaction, &scan, &rest, &value);
        if (code != CONCLAVE_OK) {
            break;
        }
        uint64_t number;
        code = value.size == 4 ? thread_number(rest, &number) : CONCLAVE_CORRUPT;
        if (code == CONCLAVE_OK && load_be32(value.data) != COMMENT_QUESTION) {
            code = remove_waiting(context, member, subject, number);
        }
    }
    code = code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    if (code != CONCLAVE_OK || reply_to == 0) {
        return code;
    }
    TRY(owner_answered(context, subject, id, reply_to));
    return author_answered(context, subject, id, reply_to);
}

enum conclave_code waiting_acknowledged(struct machine_context *context,
                                        const struct comment *comment, uint32_t member,
                                        struct slice id)
{
    const struct subject subject = comment_subject(comment);
    TRY(remove_waiting(context, member, &subject, comment->number));
    return owner_answered(context, &subject, id, comment->number);
}

/* --- Old comments --- */

static void spared_key(struct key *key, uint64_t until_ms, uint64_t number)
{
    share_key(key, SHARE_SPARED_COMMENT, 0);
    key_u64(key, until_ms);
    key_u64(key, number);
}

static void until_key(struct key *key, uint64_t number)
{
    share_key(key, SHARE_SPARED_UNTIL, 0);
    key_u64(key, number);
}

/* Removes the deadline that waiting_spare has given a comment, if it has one. */
static enum conclave_code end_sparing(struct machine_context *context, uint64_t number)
{
    struct key until;
    struct key spared;
    struct slice value;
    until_key(&until, number);
    enum conclave_code code = store_get(context->transaction, &until, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    if (value.size != sizeof(uint64_t)) {
        return CONCLAVE_CORRUPT;
    }
    spared_key(&spared, load_be64(value.data), number);
    TRY(store_remove(context->transaction, &spared));
    return store_remove(context->transaction, &until);
}

enum conclave_code waiting_spare(struct machine_context *context, uint64_t number)
{
    const uint64_t until_ms = context->head.time_ms + AGE_MS;
    struct key key;
    uint8_t value[sizeof until_ms];
    if (context->head.state_version < STATE_VERSION_6) {
        return CONCLAVE_OK;
    }
    TRY(end_sparing(context, number));
    spared_key(&key, until_ms, number);
    TRY(share_add(context, &key));
    until_key(&key, number);
    store_be64(value, until_ms);
    return kv_put(context->transaction, key_slice(&key), slice_of(value, sizeof value));
}

static enum conclave_code unlist(struct machine_context *context, const struct comment *comment)
{
    const struct subject subject = comment_subject(comment);
    if (comment_is_open(comment) && subject.kind == SUBJECT_PROPOSAL) {
        struct proposal proposal;
        TRY(proposal_load(context->transaction, subject.id, &proposal));
        if (!proposal_stage_decided(proposal.stage) && proposal.stage != PROPOSAL_WITHDRAWN) {
            return waiting_spare(context, comment->number);
        }
    }
    if (comment_is_open(comment)) {
        struct key key;
        open_key(&key, &subject, comment->number);
        TRY(store_put_u32(context->transaction, &key, comment->kind | OPEN_UNLISTED));
        TRY(release_open(context, comment->number));
        TRY(remove_author(context, comment));
    }
    return set_mentions(context, comment, comment->mentions, slice_of("", 0), false);
}

/* Takes a comment that was written 60 days ago off the to-do lists, unless it has a later deadline.
 * Edits and answers from before version 6 have set no deadline, so such a comment gets one now. */
static enum conclave_code unlist_if_due(struct machine_context *context,
                                        const struct comment *comment)
{
    const struct subject subject = comment_subject(comment);
    struct key key;
    uint32_t author;
    bool is_spared;
    bool is_answered;
    until_key(&key, comment->number);
    TRY(store_has(context->transaction, &key, &is_spared));
    if (is_spared) {
        return CONCLAVE_OK;
    }
    TRY(find_number(context, comment->author, &author));
    waiting_key(&key, author, &subject, comment->number);
    TRY(store_has(context->transaction, &key, &is_answered));
    return is_answered || comment->text_ms + AGE_MS >= context->head.time_ms
               ? waiting_spare(context, comment->number)
               : unlist(context, comment);
}

static enum conclave_code unlist_oldest(struct machine_context *context, struct buffer *copy)
{
    struct key counter;
    uint32_t aged;
    share_key(&counter, SHARE_AGED_COMMENTS, 0);
    TRY(share_count(context->transaction, &counter, &aged));
    for (uint64_t next = 1; next <= AGED_AT_ONCE; next++) {
        struct comment comment;
        buffer_clear(copy);
        TRY(comment_load_copy(context->transaction, aged + next, copy, &comment));
        if (comment.time_ms + AGE_MS >= context->head.time_ms) {
            break; /* at the new comment, if not before */
        }
        TRY(unlist_if_due(context, &comment));
        TRY(share_add(context, &counter));
    }
    return CONCLAVE_OK;
}

static enum conclave_code unlist_spared(struct machine_context *context, struct buffer *copy)
{
    struct key key;
    struct scan scan;
    share_key(&key, SHARE_SPARED_COMMENT, 0);
    scan_begin(&scan, &key);
    for (unsigned i = 0; i < AGED_AT_ONCE; i++) {
        struct comment comment;
        struct slice rest;
        enum conclave_code code = scan_next(context->transaction, &scan, &rest, NULL);
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
        }
        if (rest.size != 2 * sizeof(uint64_t)) {
            return CONCLAVE_CORRUPT;
        }
        uint64_t until_ms = load_be64(rest.data);
        uint64_t number = load_be64(rest.data + sizeof until_ms);
        if (until_ms >= context->head.time_ms) {
            break;
        }
        TRY(end_sparing(context, number));
        buffer_clear(copy);
        TRY(comment_load_copy(context->transaction, number, copy, &comment));
        TRY(unlist(context, &comment));
    }
    return CONCLAVE_OK;
}

enum conclave_code waiting_age(struct machine_context *context)
{
    struct buffer copy;
    if (context->head.state_version < STATE_VERSION_6) {
        return CONCLAVE_OK;
    }
    buffer_init(&copy, KV_VALUE_BYTES);
    enum conclave_code code = unlist_oldest(context, &copy);
    code = code == CONCLAVE_OK ? unlist_spared(context, &copy) : code;
    buffer_close(&copy);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}
