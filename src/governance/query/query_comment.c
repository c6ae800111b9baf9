/* comment.get, comment.list and comment.count. Texts and reasons are read from the log. */
#include "common/schema/comment.h"
#include "governance/discussion/comment.h"
#include "governance/query/unreached.h"
#include "governance/state/head.h"
#include "governance/state/query.h"

/* Reads the subject that the params name. */
static enum conclave_code load_subject(const struct query *query, struct slice on,
                                       struct subject *subject)
{
    static const enum conclave_code unknown[] = {[SUBJECT_PROPOSAL] = CONCLAVE_UNKNOWN_PROPOSAL,
                                                 [SUBJECT_POLL] = CONCLAVE_UNKNOWN_POLL,
                                                 [SUBJECT_DECISION] = CONCLAVE_NOT_FOUND,
                                                 [SUBJECT_MEETING] = CONCLAVE_NOT_FOUND};
    bool exists;
    if (!subject_parse(on, subject)) {
        return query_refuse(query, CONCLAVE_BAD_REQUEST,
                            "on \"%.*s\" is not proposal/ID, poll/ID, decision/POLL/QUESTION or "
                            "meeting/ID",
                            TEXT_ARGUMENTS(on));
    }
    TRY(subject_exists(query->transaction, subject, &exists));
    if (!exists) {
        return query_refuse(query, unknown[subject->kind], "there is no %.*s", TEXT_ARGUMENTS(on));
    }
    return CONCLAVE_OK;
}

static void write_resolved(struct buffer *buffer, const struct comment *comment)
{
    codec_write_text(buffer, "resolved");
    if (comment->resolved_by.size == 0) {
        codec_write_nil(buffer);
        return;
    }
    struct codec_map map = codec_map_begin(buffer);
    pair_string(buffer, "by", comment->resolved_by);
    pair_u64(buffer, "time", comment->resolved_ms);
    codec_map_end(map);
}

static enum conclave_code write_hidden(const struct query *query, struct buffer *buffer,
                                       const struct comment *comment)
{
    codec_write_text(buffer, "hidden");
    if (comment->hidden_by.size == 0) {
        codec_write_nil(buffer);
        return CONCLAVE_OK;
    }
    struct codec_map map = codec_map_begin(buffer);
    pair_string(buffer, "by", comment->hidden_by);
    pair_u64(buffer, "time", comment->hidden_ms);
    TRY(query_pair_logged(query, buffer, "reason", "reason", comment->hidden_index,
                          comment->hidden_position));
    codec_map_end(map);
    return CONCLAVE_OK;
}

/* Writes a comment's pairs. The text of a hidden comment is nil, unless `show_hidden`. */
static enum conclave_code write_comment(const struct query *query, struct buffer *buffer,
                                        const struct comment *comment, bool show_hidden)
{
    pair_u64(buffer, "comment", comment->number);
    pair_string(buffer, "on", comment->on);
    pair_u64(buffer, "place", comment->place);
    pair_string(buffer, "author", comment->author);
    pair_text(buffer, "kind", comment_kind_name(comment->kind));
    pair_bool(buffer, "open", comment_is_open(comment));
    codec_write_text(buffer, "reply_to");
    if (comment->reply_to == 0) {
        codec_write_nil(buffer);
    } else {
        codec_write_u64(buffer, comment->reply_to);
    }
    pair_string_or_nil(buffer, "voter", comment->voter);
    pair_u64(buffer, "index", comment->index);
    pair_u64(buffer, "time", comment->time_ms);
    pair_u64(buffer, "version", comment->versions);
    pair_u64(buffer, "edited", comment->versions > 1 ? comment->text_ms : 0);
    write_resolved(buffer, comment);
    TRY(write_hidden(query, buffer, comment));
    if (comment->hidden_by.size > 0 && !show_hidden) {
        codec_write_text(buffer, "body");
        codec_write_nil(buffer);
        return CONCLAVE_OK;
    }
    return query_pair_logged(query, buffer, "body", "body", comment->text_index,
                             comment->text_position);
}

/* --- comment.get --- */

static enum conclave_code write_versions(const struct query *query, const struct comment *comment,
                                         bool show)
{
    codec_write_text(query->answer, "versions");
    codec_write_array(query->answer, comment->versions);
    for (uint32_t version = 1; version <= comment->versions; version++) {
        struct comment_text text = {.index = comment->text_index,
                                    .position = comment->text_position,
                                    .time_ms = comment->text_ms};
        if (version != comment->versions) {
            TRY(comment_text_load(query->transaction, comment->number, version, &text));
        }
        struct codec_map map = codec_map_begin(query->answer);
        pair_u64(query->answer, "version", version);
        pair_u64(query->answer, "time", text.time_ms);
        pair_u64(query->answer, "index", text.index);
        if (show) {
            TRY(query_pair_logged(query, query->answer, "body", "body", text.index, text.position));
        } else {
            codec_write_text(query->answer, "body");
            codec_write_nil(query->answer);
        }
        codec_map_end(map);
    }
    return CONCLAVE_OK;
}

/* Writes the pair `warnings`. It is empty unless the text is shown, because it quotes the text. */
static enum conclave_code write_warnings(const struct query *query, const struct comment *comment,
                                         bool show)
{
    struct buffer bytes;
    struct slice text = slice_of("", 0);
    enum conclave_code code = CONCLAVE_OK;
    buffer_init(&bytes, LIMIT_FRAME_BYTES);
    if (show && query->log != NULL) {
        code = query_read_logged(query, "body", comment->text_index, comment->text_position, &bytes,
                                 &text);
    }
    if (code == CONCLAVE_OK) {
        codec_write_text(query->answer, "warnings");
        code = unreached_write(query->transaction, comment, text, query->answer);
    }
    buffer_close(&bytes);
    return code;
}

enum conclave_code query_comment_get(const struct query *query)
{
    struct comment_get_params params;
    struct comment comment;
    TRY(query_decode(query, &params));
    enum conclave_code code = comment_load(query->transaction, params.comment, &comment);
    if (code == CONCLAVE_NOT_FOUND) {
        return query_refuse(query, code, "there is no comment %llu",
                            (unsigned long long)params.comment);
    }
    TRY(code);
    bool show = params.hidden || comment.hidden_by.size == 0;
    query_begin_shape(query);
    TRY(write_comment(query, query->answer, &comment, params.hidden));
    TRY(write_versions(query, &comment, show));
    return params.warnings ? write_warnings(query, &comment, show) : CONCLAVE_OK;
}

/* --- comment.list --- */

/* Loads the comment at position `place` of the subject's thread. */
static enum conclave_code load_place(const struct query *query, const struct subject *subject,
                                     uint64_t place, struct comment *comment)
{
    struct key key;
    struct slice value;
    uint64_t number;
    thread_key(&key, KEY_THREAD_COMMENT, subject);
    thread_key_number(&key, place);
    enum conclave_code code = store_get_known(query->transaction, &key, &value);
    if (code == CONCLAVE_OK) {
        code = thread_number(value, &number);
    }
    if (code == CONCLAVE_OK) {
        code = comment_load(query->transaction, number, comment);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* Finds by binary search where the page starts. No comment before `place` has both a number above
 * `after` and a time of at least `since`. Numbers always ascend. Times can descend, because a chair
 * can set log time back, so the search adds the current offset to them (see
 * query/event_search.c). */
static enum conclave_code first_place(const struct query *query, const struct subject *subject,
                                      uint64_t count, const struct comment_list_params *params,
                                      uint64_t *place)
{
    uint64_t low = 1;
    uint64_t high = count + 1;
    struct machine_head head;
    TRY(head_load(query->transaction, &head));
    while (low < high && (params->after > 0 || params->since > 0)) {
        uint64_t middle = low + (high - low) / 2;
        struct comment comment;
        TRY(load_place(query, subject, middle, &comment));
        if (comment.number > params->after && comment.time_ms + head.offset_ms >= params->since) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    *place = low;
    if (params->last > 0 && params->last < count && *place <= count - params->last) {
        *place = count - params->last + 1;
    }
    return CONCLAVE_OK;
}

/* Writes one comment, or nothing if it is older than `since`. */
static enum conclave_code write_item(const struct query *query, void *context, struct slice rest,
                                     struct slice value, struct buffer *item)
{
    const struct comment_list_params *params = context;
    struct comment comment;
    uint64_t number;
    TRY(thread_number(params->open ? rest : value, &number));
    TRY(comment_load(query->transaction, number, &comment));
    if (comment.time_ms < params->since) {
        return CONCLAVE_OK;
    }
    return write_comment(query, item, &comment, params->hidden);
}

/* Starts the scan before the first comment that matches the params. */
static enum conclave_code begin_scan(const struct query *query, const struct subject *subject,
                                     const struct comment_list_params *params, struct scan *scan)
{
    struct discussion_counts counts;
    struct key prefix;
    uint64_t place;
    TRY(discussion_count(query->transaction, subject, &counts));
    TRY(first_place(query, subject, counts.comments + counts.hidden, params, &place));
    /* The scan starts after the thread position `before`. The index THREAD_OPEN is sorted by
     * comment number, so for open comments the position is converted to a number. */
    uint64_t before = place - 1;
    if (params->open && before > 0) {
        struct comment comment;
        TRY(load_place(query, subject, before, &comment));
        before = comment.number;
    }
    thread_key(&prefix, params->open ? KEY_THREAD_OPEN : KEY_THREAD_COMMENT, subject);
    struct key from = prefix;
    key_u8(&prefix, 0);
    thread_key_number(&from, before);
    scan_begin(scan, &prefix);
    scan_after(scan, &from);
    return CONCLAVE_OK;
}

enum conclave_code query_comment_list(const struct query *query)
{
    struct comment_list_params params;
    struct subject subject;
    struct scan scan;
    TRY(query_decode(query, &params));
    params.since = params.since == SCHEMA_ABSENT ? 0 : params.since;
    TRY(load_subject(query, params.on, &subject));
    TRY(begin_scan(query, &subject, &params, &scan));
    return query_list(query, params.limit, &scan, write_item, &params);
}

enum conclave_code query_comment_count(const struct query *query)
{
    struct comment_count_params params;
    struct subject subject;
    struct discussion_counts counts;
    TRY(query_decode(query, &params));
    TRY(load_subject(query, params.on, &subject));
    TRY(discussion_count(query->transaction, &subject, &counts));
    query_begin(query);
    pair_u64(query->answer, "comments", counts.comments);
    pair_u64(query->answer, "hidden", counts.hidden);
    pair_u64(query->answer, "questions", counts.questions);
    pair_u64(query->answer, "concerns", counts.concerns);
    return CONCLAVE_OK;
}
