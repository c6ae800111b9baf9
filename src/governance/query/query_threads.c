/* comment.threads: the subjects with open questions or concerns.
 *
 * The index THREAD_OPEN has all open comments, sorted by subject. The scan skips from subject to
 * subject, so the cost does not depend on the number of open comments. */
#include <stdio.h>

#include "common/schema/comment.h"
#include "governance/discussion/waiting.h"
#include "governance/state/query.h"

/* Continues the scan after all comments on this subject. */
static void skip_subject(struct scan *scan, const struct subject *subject)
{
    struct key key;
    thread_key(&key, KEY_THREAD_OPEN, subject);
    /* The keys of this subject continue with a zero byte after the id. The keys of a longer id
     * continue with a character. The byte 1 sorts between the two. */
    key_u8(&key, 1);
    scan_after(scan, &key);
}

/* Reads the subject from a key without its key space: first the kind, then the id up to a zero
 * byte. */
static enum conclave_code read_subject(struct slice rest, struct subject *subject)
{
    const uint8_t *end = rest.size < 2 ? NULL : memchr(rest.data + 1, 0, rest.size - 1);
    if (end == NULL || rest.data[0] < SUBJECT_PROPOSAL || rest.data[0] > SUBJECT_MEETING) {
        return CONCLAVE_CORRUPT;
    }
    subject->kind = (enum subject_kind)rest.data[0];
    subject->id = slice_of(rest.data + 1, (size_t)(end - rest.data) - 1);
    return CONCLAVE_OK;
}

static enum conclave_code write_thread(const struct query *query, const struct subject *subject,
                                       struct thread_about *about, struct buffer *item)
{
    char on[SUBJECT_BYTES + 1];
    struct discussion_counts counts;
    TRY(thread_about(query->transaction, subject, about));
    TRY(discussion_count(query->transaction, subject, &counts));
    (void)snprintf(on, sizeof on, "%s%.*s", subject_prefix(subject->kind), (int)subject->id.size,
                   (const char *)subject->id.data);
    const struct comment_threads_item packed = {.on = slice_of_text(on),
                                                .questions = counts.questions,
                                                .concerns = counts.concerns,
                                                .title = about->title};
    query_put_item(query, &packed, item);
    return CONCLAVE_OK;
}

static enum conclave_code fill(const struct query *query, struct scan *scan,
                               struct thread_about *about, struct page *page)
{
    struct slice rest;
    struct subject subject;
    enum conclave_code code;
    while ((code = scan_next(query->transaction, scan, &rest, NULL)) == CONCLAVE_OK) {
        if (page_full(page)) {
            return CONCLAVE_OK;
        }
        TRY(read_subject(rest, &subject));
        TRY(write_thread(query, &subject, about, &page->item));
        if (!page_claim_item(page)) {
            return CONCLAVE_OK;
        }
        skip_subject(scan, &subject);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code query_comment_threads(const struct query *query)
{
    struct comment_threads_params params;
    struct subject after;
    struct key prefix;
    struct scan scan;
    struct page page;
    struct thread_about about = {.poll = NULL};
    TRY(query_decode(query, &params));
    key_begin(&prefix, KEY_THREAD_OPEN);
    scan_begin(&scan, &prefix);
    if (params.after.size > 0) {
        if (!subject_parse(params.after, &after)) {
            return query_refuse(query, CONCLAVE_BAD_REQUEST, "after \"%.*s\" is not a subject",
                                TEXT_ARGUMENTS(params.after));
        }
        skip_subject(&scan, &after);
    }
    page_open(&page, params.limit);
    enum conclave_code code = fill(query, &scan, &about, &page);
    if (code == CONCLAVE_OK) {
        code = page_finish(&page, query);
    }
    page_close(&page);
    poll_free(about.poll);
    return code;
}
