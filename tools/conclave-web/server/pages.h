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

/* What the pages need to help members from a former site to the present one. The texts have passed
 * page_site, or are both NULL. */
struct pages_moves {
    const char *site;
    const char *former_sites; /* URLs, separated by blanks */
};

/* Returns whether the request is for an existing script or style, and accepts it compressed. */
bool pages_is_asset(const struct http_request *request);

/* Answers a GET request for a page or a file. */
void pages_answer(const struct pages_moves *moves, struct http_request *request);

#endif
