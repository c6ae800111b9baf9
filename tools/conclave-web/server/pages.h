/* The files of the web pages, which are part of the program. */
#ifndef WEB_PAGES_H
#define WEB_PAGES_H

#include "server/http/http.h"

struct page_bytes {
    const unsigned char *data;
    size_t size;
};

/* A file. tools/conclave-web/pages/build.mjs writes the table. */
struct page_file {
    const char *path; /* "/assets/app-4QX7.js" */
    const char *type;
    const char *hash; /* hash of the contents */
    struct page_bytes plain, gzip;
    bool constant; /* its name changes with its contents, so browsers may keep it for ever */
};

extern const struct page_file page_files[];
extern const size_t page_file_count;

struct pages;

/* Prepares the pages for a gateway below the path `root` ("": none). Returns NO_MEMORY or OK. */
enum conclave_code pages_open(const char *root, struct pages **pages) MUST_USE;

/* Frees `pages`. Call it after http_close. NULL is allowed. */
void pages_close(struct pages *pages);

/* Answers a GET request for a page or a file. */
void pages_answer(const struct pages *pages, struct http_request *request);

#endif
