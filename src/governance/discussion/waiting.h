/* Indexes for the to-do list. A comment "waits for" a member while it is on that member's list.
 *
 * - A comment waits for the members that it mentions (key space COMMENT_WAITING). A question waits
 *   until they reply to it. Any other comment waits until they comment on the same subject.
 * - An open question or concern waits for its author once another member has replied to it, until
 *   the author comments on the same subject. It has a key in COMMENT_WAITING, too.
 * - Open concerns, and open questions that mention nobody, wait for the owner of the subject: the
 *   author of the proposal, the member who opened the poll, or the member who called the meeting.
 *   THREAD_OPEN lists them, and THREAD_OWNED has the subjects for each owner, so that a proposal
 *   can get another author at the cost of one key.
 *
 * From state machine version 5 on, at most LIMIT_SHARE_WAITING comments of one author wait for a
 * member whom they mention, and as many for the owner of their subjects (state/share.h). Further
 * ones are accepted and shown in their threads, but wait for nobody.
 *
 * A resolved question or concern waits for nobody. Neither does a hidden comment, except that a
 * concern that stays open (comment.h) still waits for its author and the owner. The to-do
 * list leaves out concerns about proposals that were rejected or withdrawn. */
#ifndef GOVERNANCE_WAITING_H
#define GOVERNANCE_WAITING_H

#include "governance/discussion/comment.h"
#include "governance/member/member.h"
#include "governance/poll/poll.h"

/* The owner and the title of a subject. The slices point into the store or into `poll`. */
struct thread_about {
    struct slice owner;    /* empty: none */
    struct slice co_owner; /* the second owner of a proposal; empty: none */
    struct slice title;
    bool is_dropped;   /* the subject is a proposal that was rejected or withdrawn */
    struct poll *poll; /* memory for a poll; NULL at first, and freed by the caller */
};
enum conclave_code thread_about(struct kv_transaction *transaction, const struct subject *subject,
                                struct thread_about *about) MUST_USE;

/* Sets `hosts` if the constitution has set the meeting, and the member holds `meetings` for it.
 * From version 6 on, questions also wait for such members, because the meeting's owner has only
 * adopted the file, and may have left. */
enum conclave_code waiting_hosts(struct kv_transaction *transaction, struct slice meeting_id,
                                 const struct member *member, uint64_t now_ms, bool *hosts)
    MUST_USE;

/* Add the comment to the indexes of all members for whom it waits, and remove it from them. Update
 * the numbers of open questions and concerns in `counts`. Do nothing if the comment is hidden or
 * resolved. */
enum conclave_code waiting_begin(struct machine_context *context, const struct comment *comment,
                                 struct discussion_counts *counts) MUST_USE;
enum conclave_code waiting_end(struct machine_context *context, const struct comment *comment,
                               struct discussion_counts *counts) MUST_USE;

/* Updates the to-do lists when an edit changes whom the comment mentions. Members who were
 * mentioned before are not alerted again. `mentions` is the new list, in the form of
 * comment->mentions. */
enum conclave_code waiting_change(struct machine_context *context, const struct comment *comment,
                                  struct slice mentions) MUST_USE;

/* Updates the indexes after a member has commented on the subject: comments that this answers stop
 * waiting for the member. `reply_to` is the comment to which the member replied, or 0. If it is an
 * open question or concern, it then waits for its author. */
enum conclave_code waiting_answered(struct machine_context *context, const struct subject *subject,
                                    uint32_t member, struct slice id, uint64_t reply_to) MUST_USE;

/* Makes one comment stop waiting for the member. An open concern still waits for the owner of its
 * subject. */
enum conclave_code waiting_acknowledged(struct machine_context *context,
                                        const struct comment *comment, uint32_t member,
                                        struct slice id) MUST_USE;

/* From version 6 on, takes a few comments that are older than 60 days off all to-do lists, the
 * oldest first. Ignored comments would otherwise fill the lists and the shares, and hide new ones.
 * Questions and concerns stay open. A comment that is open on an undecided proposal gets another
 * 60 days. Call this after saving a new comment. */
enum conclave_code waiting_age(struct machine_context *context) MUST_USE;

/* Restarts the 60 days of a comment. Call this after any change that can put it on a list again. */
enum conclave_code waiting_spare(struct machine_context *context, uint64_t number) MUST_USE;

#endif
