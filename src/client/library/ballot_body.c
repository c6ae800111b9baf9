/* See ballot_body.h. */
#include "client/library/ballot_body.h"

#include <conclave/limits.h>
#include <sodium.h>

#include "common/codec/reader.h"
#include "common/codec/writer.h"

/* Enough for the options of any valid answer. */
#define OPTIONS_BYTES 4096u

/* Stores `code` in the buffer, unless it has an earlier failure. */
static void keep_failure(struct buffer *out, enum conclave_code code)
{
    if (out->status == CONCLAVE_OK) {
        out->status = code;
    }
}

static const char *null_if_empty(const char *text)
{
    return text != NULL && text[0] == '\0' ? NULL : text;
}

/* Writes a field, unless `text` is NULL. */
static void write_text(struct buffer *out, const char *key, const char *text)
{
    if (text != NULL) {
        codec_write_text(out, key);
        codec_write_text(out, text);
    }
}

/* Writes a field, unless `value` is empty. */
static void write_packed(struct buffer *out, const char *key, const struct buffer *value)
{
    keep_failure(out, value->status);
    if (value->size > 0) {
        codec_write_text(out, key);
        codec_write_raw(out, buffer_slice(value));
    }
}

static void write_answer(struct buffer *out, const struct ballot_body_answer *answer,
                         bool is_veto_last)
{
    ASSERT(answer->question != NULL);
    struct codec_map map = codec_map_begin(out);
    write_text(out, "q", answer->question);
    write_packed(out, "a", &answer->choice);
    write_text(out, "why", answer->why);
    if (!is_veto_last) {
        write_packed(out, "veto", &answer->veto);
    }
    write_packed(out, "review", &answer->review);
    if (is_veto_last) {
        write_packed(out, "veto", &answer->veto);
    }
    codec_map_end(map);
}

void ballot_body_wipe(struct buffer *buffer)
{
    if (buffer->data != NULL) {
        sodium_memzero(buffer->data, buffer->capacity);
    }
    buffer_close(buffer);
}

/* Allocates at once, because a buffer that grows leaves a copy of its bytes behind. */
static void reserve(struct buffer *out, struct buffer *buffer, size_t size)
{
    if (buffer_reserve(buffer, size) == NULL) {
        keep_failure(out, buffer->status);
    }
}

static void write_answers(struct buffer *out, const struct ballot_body *ballot)
{
    struct ballot_body_answer answer;
    buffer_init(&answer.choice, out->limit);
    buffer_init(&answer.veto, out->limit);
    buffer_init(&answer.review, out->limit);
    if (ballot->is_hidden) {
        reserve(out, out, LIMIT_BALLOT_BYTES);
        reserve(out, &answer.choice, OPTIONS_BYTES);
        reserve(out, &answer.veto, OPTIONS_BYTES);
        reserve(out, &answer.review, OPTIONS_BYTES);
    }
    codec_write_text(out, "answers");
    codec_write_array(out, (uint32_t)ballot->answer_count);
    for (size_t i = 0; out->status == CONCLAVE_OK && i < ballot->answer_count; i++) {
        answer.question = NULL;
        answer.why = NULL;
        buffer_clear(&answer.choice);
        buffer_clear(&answer.veto);
        buffer_clear(&answer.review);
        keep_failure(out, ballot->fill_answer(ballot->context, i, &answer));
        if (out->status == CONCLAVE_OK) {
            write_answer(out, &answer, ballot->is_veto_last);
        }
    }
    ballot_body_wipe(&answer.choice);
    ballot_body_wipe(&answer.veto);
    ballot_body_wipe(&answer.review);
}

static void write_imported(struct buffer *out, const struct ballot_body_imported *imported)
{
    ASSERT(imported->file != NULL && imported->sha256 != NULL);
    codec_write_text(out, "imported");
    struct codec_map map = codec_map_begin(out);
    write_text(out, "file", imported->file);
    codec_pair_bytes(out, "sha256", slice_of(imported->sha256, SHA256_BYTES));
    codec_pair_bytes(out, "bytes", imported->bytes);
    write_text(out, "timestamp", null_if_empty(imported->timestamp));
    codec_map_end(map);
}

static void write_by(struct buffer *out, const struct ballot_body_by *by)
{
    ASSERT(by->model != NULL && by->prompt != NULL && by->question != NULL);
    codec_write_text(out, "by");
    struct codec_map map = codec_map_begin(out);
    write_text(out, "model", by->model);
    write_text(out, "version", null_if_empty(by->version));
    codec_pair_bytes(out, "prompt", slice_of(by->prompt, SHA256_BYTES));
    codec_pair_bytes(out, "question", slice_of(by->question, SHA256_BYTES));
    codec_map_end(map);
}

static void write_fields(const struct ballot_body *ballot, struct buffer *out)
{
    ASSERT(ballot != NULL && ballot->poll != NULL && out != NULL);
    write_text(out, "poll", ballot->poll);
    write_answers(out, ballot);
    if (ballot->claimed_ms != NULL) {
        codec_write_text(out, "claimed_at");
        codec_write_u64(out, *ballot->claimed_ms);
    }
    if (ballot->imported != NULL) {
        write_imported(out, ballot->imported);
    }
    if (ballot->by != NULL) {
        write_by(out, ballot->by);
    }
    if (ballot->replaces != NULL) {
        codec_write_text(out, "replaces");
        codec_write_u64(out, *ballot->replaces);
    }
}

uint32_t ballot_body_write_fields(const struct ballot_body *ballot, struct buffer *out)
{
    size_t start = out->size, values;
    write_fields(ballot, out);
    bool is_complete = out->status == CONCLAVE_OK &&
                       codec_count_values(slice_of(out->data + start, out->size - start), &values);
    return is_complete ? (uint32_t)(values / 2) : 0;
}

void ballot_body_write(const struct ballot_body *ballot, struct buffer *out)
{
    struct codec_map map = codec_map_begin(out);
    write_fields(ballot, out);
    codec_map_end(map);
}
