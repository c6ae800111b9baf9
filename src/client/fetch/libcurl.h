/* The functions of libcurl, which is loaded when it is first needed. Private to this folder. */
#ifndef FETCH_LIBCURL_H
#define FETCH_LIBCURL_H

#define CURL_DISABLE_TYPECHECK
#include <curl/curl.h>
#undef curl_easy_setopt
#undef curl_easy_getinfo

#include "client/answer/scope.h"
#include "common/base/library.h"

#define CURL_FUNCTIONS(F)  \
    F(curl_easy_cleanup)   \
    F(curl_easy_escape)    \
    F(curl_easy_getinfo)   \
    F(curl_easy_init)      \
    F(curl_easy_perform)   \
    F(curl_easy_setopt)    \
    F(curl_easy_strerror)  \
    F(curl_global_init)    \
    F(curl_slist_append)   \
    F(curl_slist_free_all) \
    F(curl_url)            \
    F(curl_url_cleanup)    \
    F(curl_url_get)        \
    F(curl_url_set)        \
    F(curl_url_strerror)   \
    F(curl_free)

struct libcurl {
    CURL_FUNCTIONS(LIBRARY_FUNCTION)
};

extern struct libcurl libcurl;

/* Loads libcurl at the first call. Returns NULL, or the problem. */
const char *libcurl_start(struct scope *scope) MUST_USE;

#endif
