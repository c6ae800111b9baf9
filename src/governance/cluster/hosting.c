/* See hosting.h. */
#include "governance/cluster/hosting.h"

#include "common/base/state_version.h"
#include "common/schema/cluster.h"
#include "common/schema/hosting_form.h"
#include "governance/cluster/site.h"
#include "governance/state/labels.h"
#include "governance/state/query.h"
#include "governance/trustee/trustee.h"

/* A record is written in the oldest format that has fields for all of its settings. */
#define HOSTING_VERSION         1u
#define HOSTING_VERSION_MAIL    2u /* adds MAIL_TEXTS and MAIL_DEFAULTS */
#define HOSTING_VERSION_PRIVACY 3u /* adds PRIVACY */

static_assert(LIMIT_FORMER_SITES < LABELS_MAX,
              "room for one more site, until the limit is checked");

/* In the order of the record. */
enum setting_id {
    ACME,
    ACME_SERVER,
    PROXIES,
    MAIL_RELAY,
    MAIL_FROM,
    MAIL_REPLY_TO,
    MAIL_ZONE,
    MAIL_TEXTS,
    MAIL_DEFAULTS,
    PRIVACY,
    SETTINGS
};

#define FIELD_OF_BODY(name_) #name_, offsetof(struct cluster_describe_body, name_)

static const struct setting {
    const char *name;
    size_t offset;
    bool (*is_valid)(struct slice text);
    enum refusal_reason refusal;
} settings[SETTINGS] = {
    [ACME] = {FIELD_OF_BODY(acme), hosting_is_mail, REFUSAL_MAIL_FORM},
    [ACME_SERVER] = {FIELD_OF_BODY(acme_server), hosting_is_https, REFUSAL_ACME_SERVER_FORM},
    [PROXIES] = {FIELD_OF_BODY(proxies), hosting_is_networks, REFUSAL_PROXIES_FORM},
    [MAIL_RELAY] = {FIELD_OF_BODY(mail_relay), hosting_is_relay, REFUSAL_RELAY_FORM},
    [MAIL_FROM] = {FIELD_OF_BODY(mail_from), hosting_is_mail, REFUSAL_MAIL_FORM},
    [MAIL_REPLY_TO] = {FIELD_OF_BODY(mail_reply_to), hosting_is_mail, REFUSAL_MAIL_FORM},
    [MAIL_ZONE] = {FIELD_OF_BODY(mail_zone), hosting_is_zone, REFUSAL_MAIL_ZONE_FORM},
    [MAIL_TEXTS] = {FIELD_OF_BODY(mail_texts), hosting_is_yes_or_no, REFUSAL_MAIL_TEXTS_FORM},
    [MAIL_DEFAULTS] = {FIELD_OF_BODY(mail_defaults), hosting_is_few_or_all,
                       REFUSAL_MAIL_DEFAULTS_FORM},
    [PRIVACY] = {FIELD_OF_BODY(privacy), hosting_is_link, REFUSAL_PRIVACY_FORM},
};

/* The slices point into the store or into a command. A value that is not set is empty. */
struct hosting {
    struct slice site; /* has a record of its own */
    struct slice values[SETTINGS];
    struct labels former_sites; /* the newest first */
};

static size_t settings_in(uint8_t version)
{
    switch (version) {
    case HOSTING_VERSION:
        return MAIL_TEXTS;
    case HOSTING_VERSION_MAIL:
        return PRIVACY;
    default:
        return SETTINGS;
    }
}

static enum conclave_code load(struct kv_transaction *transaction, struct hosting *hosting)
{
    struct key key;
    struct slice value;
    *hosting = (struct hosting){0};
    TRY(site_load(transaction, &hosting->site));
    key_begin(&key, KEY_HOSTING);
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    for (size_t i = 0; i < settings_in(version); i++) {
        hosting->values[i] = decode_slice(&decoder);
    }
    labels_decode(&decoder, &hosting->former_sites);
    bool is_known = version >= HOSTING_VERSION && version <= HOSTING_VERSION_PRIVACY;
    return decoder_done(&decoder) && is_known && hosting->former_sites.count <= LIMIT_FORMER_SITES
               ? CONCLAVE_OK
               : CONCLAVE_CORRUPT;
}

static enum conclave_code save(struct machine_context *context, const struct hosting *hosting)
{
    struct key key;
    uint8_t version = HOSTING_VERSION;
    if (hosting->values[MAIL_TEXTS].size > 0 || hosting->values[MAIL_DEFAULTS].size > 0) {
        version = HOSTING_VERSION_MAIL;
    }
    if (hosting->values[PRIVACY].size > 0) {
        version = HOSTING_VERSION_PRIVACY;
    }
    struct buffer *record = record_begin(context, version);
    for (size_t i = 0; i < settings_in(version); i++) {
        encode_slice(record, hosting->values[i]);
    }
    labels_encode(record, &hosting->former_sites);
    key_begin(&key, KEY_HOSTING);
    return store_put(context->transaction, &key, record);
}

enum conclave_code hosting_found(struct machine_context *context)
{
    if (context->head.state_version < STATE_VERSION_7) {
        return CONCLAVE_OK;
    }
    return save(context, &(struct hosting){.values[MAIL_DEFAULTS] = slice_of_text("few")});
}

/* What a command does to the settings, in rising order. */
enum change {
    CHANGE_NONE,
    CHANGE_ADDS,
    CHANGE_REPLACES
};

static void note_change(enum change *change, struct slice old, struct slice new)
{
    enum change made = slice_equal(old, new) ? CHANGE_NONE
                       : old.size == 0       ? CHANGE_ADDS
                                             : CHANGE_REPLACES;
    *change = made > *change ? made : *change;
}

/* A refusal does not repeat the value, which may have a password in it. */
static enum conclave_code change_values(struct machine_context *context,
                                        const struct cluster_describe_body *body,
                                        struct slice values[SETTINGS], enum change *change)
{
    for (size_t i = 0; i < SETTINGS; i++) {
        const struct setting *setting = &settings[i];
        struct slice given;
        memcpy(&given, (const uint8_t *)body + setting->offset, sizeof given);
        if (given.size > 0 && !setting->is_valid(given)) {
            return refuse(context, setting->refusal, .field = slice_of_text(setting->name));
        }
        if (given.data != NULL) {
            note_change(change, values[i], given);
            values[i] = given;
        }
    }
    if (values[ACME].size > 0 && values[PROXIES].size > 0) {
        return refuse(context, REFUSAL_ACME_WITH_PROXIES);
    }
    return values[MAIL_RELAY].size > 0 && values[MAIL_FROM].size == 0
               ? refuse(context, REFUSAL_RELAY_WITHOUT_SENDER)
               : CONCLAVE_OK;
}

/* A site with a slash at its end is the same site. */
static struct slice without_slash(struct slice site)
{
    return slice_of(site.data, site.size - (site.size > 0 && site.data[site.size - 1] == '/'));
}

static enum conclave_code change_sites(struct machine_context *context,
                                       const struct cluster_describe_body *body,
                                       struct hosting *hosting, enum change *change)
{
    struct labels *former = &hosting->former_sites;
    if (body->site.size > 0 && !hosting_is_site(body->site)) {
        return refuse(context, REFUSAL_SITE_FORM, .value = body->site);
    }
    if (body->site.data != NULL) {
        note_change(change, hosting->site, body->site);
        /* Version 5 has accepted sites that no gateway can serve. */
        if (hosting_is_site(hosting->site)) {
            memmove(former->items + 1, former->items, former->count++ * sizeof *former->items);
            former->items[0] = without_slash(hosting->site);
        }
        labels_remove(former, without_slash(body->site));
    }
    if (body->forget_site.data != NULL) {
        if (!labels_have(former, without_slash(body->forget_site))) {
            return refuse(context, REFUSAL_SITE_NOT_FORMER, .value = body->forget_site);
        }
        labels_remove(former, without_slash(body->forget_site));
        *change = CHANGE_REPLACES;
    }
    return former->count > LIMIT_FORMER_SITES
               ? refuse(context, REFUSAL_FORMER_SITES_FULL, .limit = LIMIT_FORMER_SITES,
                        .value = former->items[LIMIT_FORMER_SITES])
               : CONCLAVE_OK;
}

enum conclave_code hosting_change(struct machine_context *context,
                                  const struct cluster_describe_body *body, bool *needs_notice)
{
    struct hosting hosting;
    enum change change = CHANGE_NONE;
    uint32_t trustees = 0;
    TRY(trustees_added(context->transaction, &trustees));
    TRY(load(context->transaction, &hosting));
    TRY(change_sites(context, body, &hosting, &change));
    TRY(change_values(context, body, hosting.values, &change));
    /* The first values that a sole member gives are part of the founding. */
    *needs_notice = change == CHANGE_REPLACES ||
                    (change == CHANGE_ADDS && context->head.members - trustees > 1);
    return change == CHANGE_NONE ? CONCLAVE_OK : save(context, &hosting);
}

enum conclave_code hosting_write(struct kv_transaction *transaction, struct buffer *answer)
{
    struct hosting hosting;
    TRY(load(transaction, &hosting));
    if (hosting.site.size > 0) {
        pair_string(answer, "site", hosting.site);
    }
    if (hosting.former_sites.count > 0) {
        codec_write_text(answer, "former_sites");
        labels_write(answer, &hosting.former_sites);
    }
    for (size_t i = 0; i < SETTINGS; i++) {
        if (hosting.values[i].size > 0) {
            pair_string(answer, settings[i].name, hosting.values[i]);
        }
    }
    return CONCLAVE_OK;
}
