/* Writes the bodies of commands and the params of queries. See body.h. */
#include "client/answer/body.h"

#include <conclave/limits.h>

#include "common/codec/writer.h"
#include "common/json/convert.h"

void body_init(struct body *body)
{
    ASSERT(body != NULL);
    *body = (struct body){0};
    buffer_init(&body->pairs, LIMIT_FRAME_BYTES);
}

void body_close(struct body *body)
{
    ASSERT(body != NULL);
    buffer_close(&body->pairs);
}

static void release_body(void *body)
{
    body_close(body);
}

struct body *body_new(struct scope *scope)
{
    struct body *body = scope_allocate(scope, 1, sizeof *body);
    if (body != NULL) {
        body_init(body);
    }
    return scope_own(scope, body, release_body);
}

void body_append(struct body *body, const struct body *other)
{
    if (other == NULL) {
        return;
    }
    buffer_append(&body->pairs, other->pairs.data, other->pairs.size);
    body->count += other->count;
    body->problem = body->problem == NULL ? other->problem : body->problem;
    if (body->pairs.status == CONCLAVE_OK) {
        body->pairs.status = other->pairs.status;
    }
}

void body_copy(struct body *copy, const struct body *body)
{
    body_init(copy);
    body_append(copy, body);
}

void body_key(struct body *body, const char *key)
{
    ASSERT(body != NULL && key != NULL);
    codec_write_text(&body->pairs, key);
    body->count++;
}

void body_text(struct body *body, const char *key, const char *value)
{
    if (value != NULL) {
        body_key(body, key);
        codec_write_text(&body->pairs, value);
    }
}

void body_u64(struct body *body, const char *key, uint64_t value)
{
    body_key(body, key);
    codec_write_u64(&body->pairs, value);
}

void body_bool(struct body *body, const char *key, bool value)
{
    body_key(body, key);
    codec_write_bool(&body->pairs, value);
}

void body_bytes(struct body *body, const char *key, struct slice value)
{
    body_key(body, key);
    codec_write_bytes(&body->pairs, value);
}

void body_json(struct body *body, const char *key, const json_t *value)
{
    if (value == NULL) {
        return;
    }
    body_key(body, key);
    if (!convert_to_msgpack(&body->pairs, value, &body->problem)) {
        ASSERT(body->problem != NULL);
    }
}

void body_fields(struct body *body, const json_t *object)
{
    const char *key;
    json_t *value;
    json_object_foreach((json_t *)(uintptr_t)object, key, value)
    {
        body_json(body, key, value);
    }
}

enum conclave_code body_finish(const struct body *body, struct buffer *packed)
{
    ASSERT(body != NULL && packed != NULL);
    if (body->problem != NULL) {
        return CONCLAVE_USAGE;
    }
    if (body->pairs.status != CONCLAVE_OK) {
        return body->pairs.status;
    }
    codec_write_map(packed, body->count);
    if (body->pairs.size > 0) {
        codec_write_raw(packed, buffer_slice(&body->pairs));
    }
    return packed->status;
}

json_t *body_to_json(const struct body *body)
{
    struct buffer packed;
    buffer_init(&packed, LIMIT_FRAME_BYTES);
    json_t *json = body_finish(body, &packed) == CONCLAVE_OK
                       ? convert_packed_to_json(buffer_slice(&packed))
                       : NULL;
    buffer_close(&packed);
    return json;
}
