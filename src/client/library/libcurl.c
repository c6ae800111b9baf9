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
#else
const char *libcurl_start(void)
{
    return "libconclave was built without libcurl: install its headers (7.87 or later), and build "
           "libconclave again";
}
#endif
