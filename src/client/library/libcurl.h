/* The functions of libcurl, which is loaded when it is first needed.
 *
 * libconclave can be built without libcurl's headers. HAVE_LIBCURL is then 0, and the library
 * speaks only to nodes. */
#ifndef CLIENT_LIBCURL_H
#define CLIENT_LIBCURL_H

#include <stdint.h>

#include "common/base/library.h"

#ifndef HAVE_LIBCURL
#if __has_include(<curl/curl.h>)
#include <curl/curlver.h>
#define HAVE_LIBCURL (LIBCURL_VERSION_NUM >= LIBCURL_OLDEST)
#else
#define HAVE_LIBCURL 0
#endif
#endif

/* 7.87.0. Older releases can raise SIGPIPE when they write to a TLS connection. */
#define LIBCURL_OLDEST 0x075700

#if HAVE_LIBCURL
#define CURL_DISABLE_TYPECHECK
#include <curl/curl.h>
#undef curl_easy_setopt
#undef curl_easy_getinfo

#define CURL_FUNCTIONS(F)       \
    F(curl_easy_cleanup)        \
    F(curl_easy_escape)         \
    F(curl_easy_getinfo)        \
    F(curl_easy_header)         \
    F(curl_easy_init)           \
    F(curl_easy_perform)        \
    F(curl_easy_setopt)         \
    F(curl_easy_strerror)       \
    F(curl_global_init)         \
    F(curl_multi_add_handle)    \
    F(curl_multi_cleanup)       \
    F(curl_multi_info_read)     \
    F(curl_multi_init)          \
    F(curl_multi_perform)       \
    F(curl_multi_poll)          \
    F(curl_multi_remove_handle) \
    F(curl_slist_append)        \
    F(curl_slist_free_all)      \
    F(curl_url)                 \
    F(curl_url_cleanup)         \
    F(curl_url_get)             \
    F(curl_url_set)             \
    F(curl_url_strerror)        \
    F(curl_version_info)        \
    F(curl_free)

struct libcurl {
    CURL_FUNCTIONS(LIBRARY_FUNCTION)
};

extern struct libcurl libcurl;
#endif

/* Loads libcurl at the first call, from any thread. Returns NULL, or the problem. */
const char *libcurl_start(void) MUST_USE;

#endif
