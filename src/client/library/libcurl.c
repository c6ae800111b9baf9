/* See libcurl.h. */
#include "client/library/libcurl.h"

#if HAVE_LIBCURL
#include <pthread.h>
#include <stdio.h>

#include "common/base/buffer.h"

struct libcurl libcurl;

static char problem[LIBRARY_PROBLEM_BYTES + 64];

static void load(void)
{
    static const struct library_symbol symbols[] = {CURL_FUNCTIONS(LIBRARY_SYMBOL)};
    char reason[LIBRARY_PROBLEM_BYTES];
    if (!library_load("libcurl.so.4", symbols, sizeof symbols / sizeof symbols[0], &libcurl,
                      reason)) {
        snprintf(problem, sizeof problem, "%s (install the package libcurl4)", reason);
        return;
    }
    const curl_version_info_data *release = libcurl.curl_version_info(CURLVERSION_NOW);
    if (release->version_num < LIBCURL_OLDEST) {
        snprintf(problem, sizeof problem, "libcurl %s is too old: install 7.87 or later",
                 release->version);
        return;
    }
    CURLcode code = libcurl.curl_global_init(CURL_GLOBAL_DEFAULT);
    if (code != CURLE_OK) {
        snprintf(problem, sizeof problem, "libcurl does not start: %s",
                 libcurl.curl_easy_strerror(code));
    }
}

const char *libcurl_start(void)
{
    static pthread_once_t loaded = PTHREAD_ONCE_INIT;
    int rv = pthread_once(&loaded, load);
    ASSERT(rv == 0);
    return problem[0] == '\0' ? NULL : problem;
}

bool libcurl_add_header(struct curl_slist **list, const char *header)
{
    struct curl_slist *longer = libcurl.curl_slist_append(*list, header);
    if (longer == NULL) {
        return false;
    }
    *list = longer;
    return true;
}

uint64_t libcurl_retry_after_ms(CURL *handle, uint64_t most_ms)
{
    /* libcurl converts a date to seconds from now, which are negative if the date has passed. */
    curl_off_t seconds = 0;
    if (libcurl.curl_easy_getinfo(handle, CURLINFO_RETRY_AFTER, &seconds) != CURLE_OK ||
        seconds <= 0) {
        return 0;
    }
    return (uint64_t)seconds < most_ms / 1000 ? (uint64_t)seconds * 1000 : most_ms;
}

size_t libcurl_check_header(char *line, size_t size, size_t count, void *header_complete)
{
    bool *complete = header_complete;
    size_t bytes = size * count;
    if (bytes >= 5 && memcmp(line, "HTTP/", 5) == 0) {
        *complete = false; /* a status line begins a new header, also after "100 Continue" */
    } else if (bytes > 0 && (line[0] == '\r' || line[0] == '\n')) {
        *complete = true;
    }
    return bytes;
}

size_t libcurl_keep_body(char *data, size_t size, size_t count, void *body)
{
    struct buffer *buffer = body;
    buffer_append(buffer, data, size * count);
    return buffer->status == CONCLAVE_OK ? size * count : 0; /* 0 ends the transfer */
}
#else
const char *libcurl_start(void)
{
    return "libconclave was built without libcurl: install its headers (7.87 or later), and build "
           "libconclave again";
}
#endif
