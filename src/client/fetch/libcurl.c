/* See libcurl.h. */
#include "client/fetch/libcurl.h"

struct libcurl libcurl;

const char *libcurl_start(struct scope *scope)
{
    static const struct library_symbol symbols[] = {CURL_FUNCTIONS(LIBRARY_SYMBOL)};
    static bool started;
    if (started) {
        return NULL;
    }
    char reason[LIBRARY_PROBLEM_BYTES];
    if (!library_load("libcurl.so.4", symbols, sizeof symbols / sizeof symbols[0], &libcurl,
                      reason)) {
        return scope_format(scope, "%s (install the package libcurl4)", reason);
    }
    CURLcode code = libcurl.curl_global_init(CURL_GLOBAL_DEFAULT);
    if (code != CURLE_OK) {
        return scope_format(scope, "libcurl does not start: %s", libcurl.curl_easy_strerror(code));
    }
    started = true;
    return NULL;
}
