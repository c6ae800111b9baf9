/* See check.h. */
#include "server/http/check.h"

#include <event2/keyvalq_struct.h>
#include <string.h>
#include <strings.h>

#define LETTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
#define DIGITS  "0123456789"

static bool consists_of(const char *text, const char *allowed)
{
    return text[0] != '\0' && text[strspn(text, allowed)] == '\0';
}

static int hexadecimal(char digit)
{
    return digit >= '0' && digit <= '9'   ? digit - '0'
           : digit >= 'a' && digit <= 'f' ? digit - 'a' + 10
           : digit >= 'A' && digit <= 'F' ? digit - 'A' + 10
                                          : -1;
}

/* Reads a character of a target, which may be encoded as %XX. Returns 0 if it is not valid. */
static unsigned char read_character(const char **at)
{
    const char *text = *at;
    if (text[0] != '%') {
        *at += 1;
        return text[0] > ' ' && text[0] <= '~' && text[0] != '#' ? (unsigned char)text[0] : 0;
    }
    int high = hexadecimal(text[1]);
    int low = high < 0 ? -1 : hexadecimal(text[2]);
    if (low < 0) {
        return 0;
    }
    *at += 3;
    return (unsigned char)(16 * high + low);
}

const char *check_target(const char *target)
{
    size_t size = 0;  /* decoded size of the segment */
    bool dots = true; /* the segment consists of dots so far */
    const char *at = target + 1;
    if (target[0] != '/') {
        return "the target of the request must be a path that begins with /";
    }
    while (*at != '\0' && *at != '?') {
        bool separator = *at == '/';
        if (separator && (size == 0 || (dots && size <= 2))) {
            return "the path must not contain //, /./ or /../";
        }
        unsigned char character = read_character(&at);
        if (character == 0) {
            return "the path has a character that must be encoded as %XX, or a zero byte";
        }
        if (character == '/' && !separator) { /* an encoded slash could hide a ".." segment */
            return "the path must not contain an encoded slash (%2F)";
        }
        dots = separator || (dots && character == '.');
        size = separator ? 0 : size + 1;
    }
    if (size > 0 && dots && size <= 2) {
        return "the path must not end with . or ..";
    }
    while (*at != '\0') {
        if (read_character(&at) == 0) {
            return "the query has a character that must be encoded as %XX, or a zero byte";
        }
    }
    return NULL;
}

/* Returns whether the headers announce a body. A HEAD request must not have one, because evhttp
 * would read the body as the next request. */
static bool announces_body(const char *length, const char *encoding)
{
    return encoding != NULL || (length != NULL && length[strspn(length, "0")] != '\0');
}

const char *check_request(struct evhttp_request *request, bool any_host)
{
    unsigned hosts = 0;
    const char *length = NULL;
    const char *encoding = NULL;
    const struct evkeyvalq *headers = evhttp_request_get_input_headers(request);
    for (const struct evkeyval *header = headers->tqh_first; header != NULL;
         header = header->next.tqe_next) {
        if (!consists_of(header->key, LETTERS DIGITS "!#$%&'*+-.^_`|~")) {
            return "a header has an invalid name";
        }
        hosts += strcasecmp(header->key, "Host") == 0;
        if (strcasecmp(header->key, "Content-Length") == 0) {
            if (length != NULL || !consists_of(header->value, DIGITS)) {
                return "Content-Length must be given once, as a number";
            }
            length = header->value;
        } else if (strcasecmp(header->key, "Transfer-Encoding") == 0) {
            if (encoding != NULL || strcasecmp(header->value, "chunked") != 0) {
                return "the only Transfer-Encoding is chunked";
            }
            encoding = header->value;
        }
    }
    if (hosts > 1 || (hosts == 0 && !any_host)) {
        return "the request must have one Host header";
    }
    if (length != NULL && encoding != NULL) {
        return "Content-Length and Transfer-Encoding exclude each other";
    }
    enum evhttp_cmd_type method = evhttp_request_get_command(request);
    if ((method == EVHTTP_REQ_GET || method == EVHTTP_REQ_HEAD) &&
        announces_body(length, encoding)) {
        return "GET and HEAD have no body";
    }
    return check_target(evhttp_request_get_uri(request));
}

bool check_host(const char *host, const char *const *hosts, bool loopback)
{
    static const char *const own[] = {"localhost", "127.0.0.1", "[::1]", NULL};
    const char *end = host[0] == '[' ? strchr(host, ']') : NULL;
    size_t size = end != NULL ? (size_t)(end - host) + 1 : strcspn(host, ":");
    if (host[size] != '\0' && (host[size] != ':' || !consists_of(host + size + 1, DIGITS))) {
        return false;
    }
    const char *const *lists[] = {hosts, loopback ? own : NULL};
    for (size_t i = 0; i < 2; i++) {
        for (const char *const *name = lists[i]; name != NULL && *name != NULL; name++) {
            if (strlen(*name) == size && strncasecmp(*name, host, size) == 0) {
                return true;
            }
        }
    }
    return false;
}
