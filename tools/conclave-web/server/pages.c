/* See pages.h. */
#include "server/pages.h"

#include <string.h>

#include "common/base/sha256.h"

/* Allows only scripts from this server, and prevents text from being interpreted as HTML or
 * script. */
#define CONTENT_SECURITY_POLICY                                                       \
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; " \
    "connect-src 'self'; manifest-src 'self'; base-uri 'none'; form-action 'none'; "  \
    "frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'"

static const struct page_file *find(const char *path)
{
    for (size_t i = 0; i < page_file_count; i++) {
        if (strcmp(page_files[i].path, path) == 0) {
            return &page_files[i];
        }
    }
    return NULL;
}

/* Returns the attributes that tell the scripts about this site: see pages/lib/site.ts. */
static const char *attributes_of(const struct pages_moves *moves, struct http_request *request)
{
    struct builder text = builder_begin(http_scope(request));
    if (moves->site != NULL) {
        builder_format(&text, " data-site=\"%s\" data-former-sites=\"%s\"", moves->site,
                       moves->former_sites);
    }
    if (http_is_self_signed(request)) {
        builder_add(&text, " data-self-signed");
    }
    return text.text;
}

/* Returns the HTML document, which all pages share. Its script shows the page for the path.
 *
 * Adds the attributes to the element `html`, and puts the root before each address. Addresses are
 * the values of attributes that begin with a slash. The result is not compressed, because it is
 * small. */
static struct page_file make_document(const struct pages_moves *moves, struct http_request *request)
{
    struct scope *scope = http_scope(request);
    const struct page_file *document = find("/");
    const char *root = http_root(request);
    const char *attributes = attributes_of(moves, request);
    ASSERT(document != NULL);
    if (root[0] == '\0' && attributes[0] == '\0') {
        return *document;
    }
    const char *at = scope_copy(scope, slice_of(document->plain.data, document->plain.size));
    const char *found = strstr(at, " data-root=");
    struct builder text = builder_begin(scope);
    for (const char *added = attributes; found != NULL; added = root) {
        builder_format(&text, "%.*s%s", (int)(found - at), at, added);
        at = found;
        found = strstr(at, "=\"/");
        found = found == NULL ? NULL : found + 2;
    }
    builder_add(&text, at);
    uint8_t hash[SHA256_BYTES];
    sha256(slice_of(text.text, text.size), hash);
    return (struct page_file){.type = document->type,
                              .hash = scope_hex(scope, slice_of(hash, 8)),
                              .plain = {(const unsigned char *)text.text, text.size}};
}

static void answer_file(struct http_request *request, const struct page_file *file)
{
    enum coding coding = http_negotiate(request, file->gzip.size > 0);
    if (coding == CODING_NONE) {
        http_answer(request, 406, "text/plain; charset=utf-8",
                    slice_of_text("Accept-Encoding must allow identity.\n"));
        return;
    }
    /* Each coding has its own tag (RFC 9110, section 8.8.3.3). */
    const char *etag = scope_format(http_scope(request), "\"%s%s\"", file->hash,
                                    coding == CODING_GZIP ? "-gzip" : "");
    http_add_header(request, "Content-Security-Policy", CONTENT_SECURITY_POLICY);
    http_add_header(request, "Referrer-Policy", "no-referrer");
    http_add_header(request, "Cross-Origin-Opener-Policy", "same-origin");
    http_add_header(request, "Cache-Control",
                    file->constant ? "public, max-age=31536000, immutable" : "no-cache");
    http_add_header(request, "ETag", etag);
    if (http_is_known(request, etag)) {
        http_answer(request, 304, file->type, slice_of(NULL, 0));
        return;
    }
    const struct page_bytes *bytes = &file->plain;
    if (coding == CODING_GZIP) {
        http_add_header(request, "Content-Encoding", "gzip");
        bytes = &file->gzip;
    }
    if (file->path == NULL) { /* the document that was made for this request */
        http_answer(request, 200, file->type, slice_of(bytes->data, bytes->size));
    } else {
        http_answer_constant(request, 200, file->type, slice_of(bytes->data, bytes->size));
    }
}

bool pages_is_asset(const struct http_request *request)
{
    const char *path = http_path(request);
    return strncmp(path, "/assets/", 8) == 0 && http_method(request) == HTTP_GET &&
           find(path) != NULL && http_coding(request, true) == CODING_GZIP;
}

void pages_answer(const struct pages_moves *moves, struct http_request *request)
{
    const char *path = http_path(request);
    const struct page_file *file = strcmp(path, "/") == 0 ? NULL : find(path);
    if (file == NULL && strchr(path, '.') != NULL && strncmp(path, "/assets/", 8) == 0) {
        http_answer(request, 404, "text/plain; charset=utf-8", slice_of_text("Not found.\n"));
    } else if (file != NULL) {
        answer_file(request, file);
    } else {
        const struct page_file document = make_document(moves, request);
        answer_file(request, &document);
    }
}
