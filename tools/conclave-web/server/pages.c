/* See pages.h. */
#include "server/pages.h"

#include <string.h>

#include "common/base/memory.h"

/* Allows only scripts from this server, and prevents text from being interpreted as HTML or
 * script. */
#define CONTENT_SECURITY_POLICY                                                       \
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; " \
    "connect-src 'self'; manifest-src 'self'; base-uri 'none'; form-action 'none'; "  \
    "frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'"

struct pages {
    /* The HTML document. All pages share it, and its script shows the page for the path. */
    struct page_file document;
    struct scope scope; /* owns the bytes and the hash of `document`, if there is a root */
};

static const struct page_file *find(const char *path)
{
    for (size_t i = 0; i < page_file_count; i++) {
        if (strcmp(page_files[i].path, path) == 0) {
            return &page_files[i];
        }
    }
    return NULL;
}

/* Puts the root before each address in the document. These are the values of attributes that begin
 * with a slash. The result is served uncompressed, because it is small. */
static void move_document(struct pages *pages, const char *root)
{
    struct page_file *document = &pages->document;
    const unsigned char *at = document->plain.data;
    const unsigned char *end = at + document->plain.size;
    const unsigned char *found;
    struct builder moved = builder_begin(&pages->scope);
    while ((found = memmem(at, (size_t)(end - at), "=\"/", 3)) != NULL) {
        builder_add_slice(&moved, slice_of(at, (size_t)(found + 2 - at)));
        builder_add(&moved, root);
        at = found + 2;
    }
    builder_add_slice(&moved, slice_of(at, (size_t)(end - at)));
    document->hash = scope_format(&pages->scope, "%s%s", document->hash, root);
    document->plain = (struct page_bytes){(const unsigned char *)moved.text, moved.size};
    document->gzip = (struct page_bytes){NULL, 0};
}

enum conclave_code pages_open(const char *root, struct pages **pages)
{
    const struct page_file *document = find("/");
    ASSERT(document != NULL && strlen(root) < HTTP_ROOT_BYTES);
    struct pages *made = memory_allocate_zeroed(1, sizeof *made);
    if (made == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    made->document = *document;
    if (root[0] != '\0') {
        move_document(made, root);
    }
    if (made->scope.failed) {
        pages_close(made);
        return CONCLAVE_NO_MEMORY;
    }
    *pages = made;
    return CONCLAVE_OK;
}

void pages_close(struct pages *pages)
{
    if (pages != NULL) {
        scope_clear(&pages->scope);
        memory_free(pages);
    }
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
    http_answer_constant(request, 200, file->type, slice_of(bytes->data, bytes->size));
}

void pages_answer(const struct pages *pages, struct http_request *request)
{
    const char *path = http_path(request);
    const struct page_file *file = strcmp(path, "/") == 0 ? NULL : find(path);
    if (file == NULL && strchr(path, '.') != NULL && strncmp(path, "/assets/", 8) == 0) {
        http_answer(request, 404, "text/plain; charset=utf-8", slice_of_text("Not found.\n"));
    } else {
        answer_file(request, file != NULL ? file : &pages->document);
    }
}
