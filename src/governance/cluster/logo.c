/* The command cluster.describe, and the query cluster.logo. See logo.h. */
#include "governance/cluster/logo.h"

#include "common/schema/cluster.h"
#include "governance/cluster/cluster.h"
#include "governance/cluster/hosting.h"
#include "governance/cluster/site.h"
#include "governance/notice/notice.h"
#include "governance/state/body.h"
#include "governance/state/events.h"
#include "governance/state/query.h"
#include "governance/text/withheld.h"

#define LOGO_VERSION 1u

#define LOGO(FIELD)      \
    FIELD(BYTES, sha256) \
    FIELD(SLICE, picture)
RECORD_FUNCTIONS(logo, LOGO)

static bool has_at(struct slice bytes, size_t offset, const char *mark)
{
    size_t size = strlen(mark);
    return bytes.size >= offset + size && memcmp(bytes.data + offset, mark, size) == 0;
}

/* Returns the media type by the picture's signature, or NULL. SVG is missing on purpose, because it
 * can contain scripts. */
static const char *media_type(struct slice picture)
{
    if (has_at(picture, 0, "\x89PNG\r\n\x1a\n")) {
        return "image/png";
    }
    if (has_at(picture, 0, "\xff\xd8\xff")) {
        return "image/jpeg";
    }
    return has_at(picture, 0, "RIFF") && has_at(picture, 8, "WEBPVP") ? "image/webp" : NULL;
}

enum conclave_code logo_load(struct kv_transaction *transaction, struct logo *logo)
{
    struct key key;
    struct slice value;
    *logo = (struct logo){.picture = slice_of("", 0)};
    key_begin(&key, KEY_LOGO);
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    logo_decode(&decoder, logo);
    return decoder_done(&decoder) && version == LOGO_VERSION && media_type(logo->picture) != NULL
               ? CONCLAVE_OK
               : CONCLAVE_CORRUPT;
}

static enum conclave_code save_logo(struct machine_context *context, struct slice picture)
{
    struct key key;
    struct logo logo = {.picture = picture};
    key_begin(&key, KEY_LOGO);
    if (picture.size == 0) {
        return store_remove_if_present(context->transaction, &key);
    }
    sha256(picture, logo.sha256);
    struct buffer *record = record_begin(context, LOGO_VERSION);
    logo_encode(record, &logo);
    return store_put(context->transaction, &key, record);
}

/* Stores the name if it is given, and sends the event. */
static enum conclave_code save_name(struct machine_context *context, struct slice by,
                                    struct slice name)
{
    struct cluster_record cluster;
    enum conclave_code code = cluster_load(context->transaction, &cluster);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    const struct cluster_described_event event = {.name = name.size > 0 ? name : cluster.name,
                                                  .by = by};
    cluster.name = event.name;
    TRY(event_emit(context, "cluster.described", &event));
    return name.size > 0 ? cluster_save(context, &cluster) : CONCLAVE_OK;
}

/* Adds the notice in place of command.c, whose notice would keep a copy of the picture. */
static enum conclave_code add_notice(struct machine_context *context,
                                     const struct envelope *envelope, bool always)
{
    msgpack_object_kv pairs[SCHEMA_FIELDS_MAX];
    msgpack_object body = {.type = MSGPACK_OBJECT_MAP, .via.map = {0, pairs}};
    for (uint32_t i = 0; i < envelope->body->via.map.size && i < SCHEMA_FIELDS_MAX; i++) {
        if (envelope->body->via.map.ptr[i].val.type == MSGPACK_OBJECT_STR) {
            pairs[body.via.map.size++] = envelope->body->via.map.ptr[i];
        }
    }
    const struct notice notice = {.kind = NOTICE_ACT,
                                  .by = envelope->author,
                                  .power = slice_of_text(context->power_used),
                                  .command = envelope->kind,
                                  .body = &body,
                                  .always = always};
    enum conclave_code code = notice_add(context, &notice);
    context->power_used[0] = '\0';
    return code;
}

static enum conclave_code decode(struct machine_context *context, const struct command *command,
                                 struct cluster_describe_body *body)
{
    if (context->head.state_version < STATE_VERSION_6) {
        return body_decode_until(context, command, "forget_site", body);
    }
    if (context->head.state_version < STATE_VERSION_7) {
        return body_decode_until(context, command, "mail_texts", body);
    }
    return body_decode(context, command, body);
}

enum conclave_code cluster_apply_describe(struct machine_context *context,
                                          const struct command *command)
{
    struct cluster_describe_body body = {0};
    const bool has_hosting = context->head.state_version >= STATE_VERSION_6;
    bool needs_notice = false;
    TRY(decode(context, command, &body));
    if (command->envelope->body->via.map.size == 0) {
        return refuse(context, REFUSAL_DESCRIBE_NOTHING);
    }
    if (body.logo.size > 0 && media_type(body.logo) == NULL) {
        return refuse(context, REFUSAL_LOGO_FORMAT);
    }
    TRY(has_hosting ? hosting_change(context, &body, &needs_notice)
                    : site_check(context, body.site));
    TRY(save_name(context, command->envelope->author, body.name));
    if (body.site.data != NULL) {
        TRY(site_save(context, body.site));
    }
    if (body.logo.data != NULL) {
        TRY(save_logo(context, body.logo));
    }
    return add_notice(context, command->envelope, needs_notice);
}

enum conclave_code logo_load_shown(const struct query *query, struct logo *logo)
{
    bool withheld = false;
    enum conclave_code code = logo_load(query->transaction, logo);
    if (code == CONCLAVE_OK) {
        code = query_withheld(query, logo->picture, slice_of("", 0), &withheld);
    }
    logo->picture.size = withheld ? 0 : logo->picture.size;
    return code;
}

enum conclave_code query_cluster_logo(const struct query *query)
{
    struct logo logo;
    TRY(logo_load_shown(query, &logo));
    const char *type = media_type(logo.picture);
    query_begin(query);
    pair_string_or_nil(query->answer, "type", slice_of_text(type == NULL ? "" : type));
    pair_bytes(query->answer, "picture", logo.picture);
    return CONCLAVE_OK;
}
