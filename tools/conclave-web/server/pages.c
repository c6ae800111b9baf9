/* See pages.h. */
#include "server/pages.h"

#include <stdio.h>
#include <string.h>

#include "common/base/memory.h"

/* Allows only scripts from this server, and prevents text from being interpreted as HTML or
 * script. */
#define CONTENT_SECURITY_POLICY                                                       \
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; " \
    "connect-src 'self'; manifest-src 'self'; base-uri 'none'; form-action 'none'; "  \
    "frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'"

#define HASH_BYTES 32u

struct pages {
    /* The HTML document. All pages share it, and its script shows the page for the path. */
    struct page_file document;
    struct buffer moved; /* the document with the root before its addresses, if there is a root */
    char hash[HASH_BYTES + HTTP_ROOT_BYTES];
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
    while ((found = memmem(at, (size_t)(end - at), "=\"/", 3)) != NULL) {
        buffer_append(&pages->moved, at, (size_t)(found + 2 - at));
        buffer_append(&pages->moved, root, strlen(root));
        at = found + 2;
    }
    buffer_append(&pages->moved, at, (size_t)(end - at));
    (void)snprintf(pages->hash, sizeof pages->hash, "%s%s", document->hash, root);
    document->hash = pages->hash;
    document->plain = (struct page_bytes){pages->moved.data, pages->moved.size};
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
    buffer_init(&made->moved, SIZE_MAX);
    if (root[0] != '\0') {
        move_document(made, root);
    }
    if (made->moved.status != CONCLAVE_OK) {
        pages_close(made);
        return CONCLAVE_NO_MEMORY;
    }
    *pages = made;
    return CONCLAVE_OK;
}

void pages_close(struct pages *pages)
{
    if (pages != NULL) {
        buffer_close(&pages->moved);
        memory_free(pages);
    }
}

static void answer_file(struct http_request *request, const struct page_file *file)
{
    char etag[HASH_BYTES + HTTP_ROOT_BYTES + 8];
    enum coding coding = http_negotiate(request, file->gzip.size > 0);
    if (coding == CODING_NONE) {
        http_answer(request, 406, "text/plain; charset=utf-8",
                    slice_of_text("Accept-Encoding must allow identity.\n"));
        return;
    }
    /* Each coding has its own tag (RFC 9110, section 8.8.3.3). */
    (void)snprintf(etag, sizeof etag, "\"%s%s\"", file->hash, coding == CODING_GZIP ? "-gzip" : "");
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
