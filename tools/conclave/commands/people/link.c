/* See link.h. */
#include "commands/people/link.h"

#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#include "client/library/address.h"
#include "common/auth/derived_key.h"
#include "common/base/memory.h"
#include "common/json/convert.h"
#include "shared/contexts/store.h"
#include "shared/session/session.h"
#include "shared/session/target.h"

#define CA_BYTES (LINK_TEXT_BYTES / 2u)

static const char *base64(struct scope *scope, struct slice bytes)
{
    const char *text = scope_own(scope, convert_base64(bytes), memory_free);
    return text == NULL ? "" : text;
}

const char *link_site(struct cli *cli)
{
    const char *site = target_setting(cli, "site", "CONCLAVE_SITE");
    if (site == NULL && client_endpoint_is_url(cli->endpoints[0])) {
        site = contexts_without_passwords(&cli->scope, cli->endpoints[0]);
    }
    size_t size = site == NULL ? 0 : strlen(site);
    while (size > 0 && site[size - 1] == '/') {
        size--;
    }
    return site == NULL ? NULL : scope_copy(&cli->scope, slice_of(site, size));
}

static int check_site(struct cli *cli, const char *site)
{
    bool is_web = strncmp(site, "https://", 8) == 0 || strncmp(site, "http://", 7) == 0;
    return is_web && strpbrk(site, "#? \t\r\n") == NULL
               ? 0
               : cli_usage(cli, "--site %s: write an address such as https://vote.example.org",
                           site);
}

int link_form_read(struct cli *cli, struct link_form *form)
{
    *form = (struct link_form){.site = link_site(cli), .tail = ""};
    if (form->site != NULL) {
        return check_site(cli, form->site);
    }
    struct builder tail = builder_begin(&cli->scope);
    for (size_t i = 0; i < cli->endpoint_count; i++) {
        builder_format(&tail, "%s%s", i == 0 ? "&nodes=" : ",", cli->endpoints[i]);
    }
    int status = 0;
    if (cli->ca != NULL) {
        struct buffer file;
        buffer_init(&file, CA_BYTES + 1);
        status = input_file_read(cli, cli->ca, CA_BYTES, &file);
        if (status == 0 && file.size > 0 &&
            memmem(file.data, file.size, "PRIVATE KEY", 11) != NULL) {
            status = cli_usage(cli, "%s has a private key, which a link must not carry", cli->ca);
        }
        builder_format(&tail, "&ca=%s", base64(&cli->scope, buffer_slice(&file)));
        buffer_close(&file);
    }
    form->tail = tail.text;
    return status;
}

const char *link_new(struct scope *scope, struct auth_key *key)
{
    uint8_t secret[LETTERS_SECRET_BYTES];
    randombytes_buf(secret, sizeof secret);
    auth_key_derive(key, "link", slice_of(secret, sizeof secret));
    const char *text = base64(scope, slice_of(secret, sizeof secret));
    sodium_memzero(secret, sizeof secret);
    return text;
}

const char *link_text(struct scope *scope, const struct link_form *form, const char *secret)
{
    return form->site != NULL ? scope_format(scope, "%s/join#%s", form->site, secret)
                              : scope_format(scope, "conclave:join#%s%s", secret, form->tail);
}

/* Returns the text from `start` to the next part or the end of the link. */
static const char *part_at(struct scope *scope, const char *start)
{
    return scope_copy(scope, slice_of(start, strcspn(start, "&> \t\r\n")));
}

static const char *named_part(struct scope *scope, const char *fragment, const char *name)
{
    const char *found = strstr(fragment, name);
    return found == NULL ? "" : part_at(scope, found + strlen(name));
}

static bool are_addresses(struct scope *scope, const char *nodes)
{
    for (const char *at = nodes; *at != '\0';) {
        struct client_address address;
        size_t size = strcspn(at, ",");
        if (client_address_parse(&address, scope_copy(scope, slice_of(at, size))) != CONCLAVE_OK) {
            return false;
        }
        at += size + (at[size] == ',');
    }
    return true;
}

/* Returns the address of the pages, which stands before "/join#" at `mark`, or "". */
static const char *site_before(struct scope *scope, const char *text, const char *mark)
{
    const char *start = mark;
    while (start > text && strchr("< \t", start[-1]) == NULL) {
        start--;
    }
    const char *site = scope_copy(scope, slice_of(start, (size_t)(mark - start - (mark > start))));
    return mark > start && mark[-1] == '/' && client_endpoint_is_url(site) ? site : "";
}

const char *link_read(struct scope *scope, const char *text, struct link *link)
{
    static const char mark[] = "join#";
    const char *fragment = strstr(text, mark);
    struct buffer *secret = scope_buffer(scope, LINK_TEXT_BYTES);
    struct buffer *ca = scope_buffer(scope, LINK_TEXT_BYTES);
    if (fragment == NULL) {
        return "it has no `join#`";
    }
    if (secret == NULL || ca == NULL) {
        return "out of memory";
    }
    const char *site = site_before(scope, text, fragment);
    fragment += strlen(mark);
    link->nodes = named_part(scope, fragment, "&nodes=");
    if (!convert_base64_parse(part_at(scope, fragment), secret) ||
        secret->size != LETTERS_SECRET_BYTES || !are_addresses(scope, link->nodes) ||
        !convert_base64_parse(named_part(scope, fragment, "&ca="), ca)) {
        return "it was cut off or changed";
    }
    link->is_for_pages = link->nodes[0] == '\0' && site[0] != '\0';
    link->nodes = link->is_for_pages ? site : link->nodes;
    memcpy(link->secret, secret->data, LETTERS_SECRET_BYTES);
    sodium_memzero(secret->data, secret->size);
    /* Otherwise a link that shows a known site could bring the certificate of an impostor. */
    link->ca = link->is_for_pages ? slice_of_text("") : buffer_slice(ca);
    return NULL;
}
