/* Parses endpoints. See address.h. */
#include "client/library/address.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#define PORT_MAX 65535u

static bool host_valid(const char *host, size_t size, bool bracketed)
{
    if (size == 0 || size >= CLIENT_ADDRESS_HOST_BYTES) {
        return false;
    }
    for (size_t i = 0; i < size; i++) {
        unsigned char byte = (unsigned char)host[i];
        bool fits = bracketed ? isxdigit(byte) || byte == ':' || byte == '.'
                              : isalnum(byte) || byte == '.' || byte == '-' || byte == '_';
        if (!fits) {
            return false;
        }
    }
    return true;
}

static bool port_valid(const char *port)
{
    size_t size = strlen(port);
    unsigned value = 0;
    if (size == 0 || size >= CLIENT_ADDRESS_PORT_BYTES) {
        return false;
    }
    for (size_t i = 0; i < size; i++) {
        if (!isdigit((unsigned char)port[i])) {
            return false;
        }
        value = value * 10 + (unsigned)(port[i] - '0');
    }
    return value >= 1 && value <= PORT_MAX;
}

enum conclave_code client_address_parse(struct client_address *address, const char *text)
{
    ASSERT(address != NULL && text != NULL);
    *address = (struct client_address){0};
    size_t size = strlen(text);
    const char *colon = strrchr(text, ':');
    if (size >= CLIENT_ADDRESS_TEXT_BYTES || colon == NULL) {
        return CONCLAVE_USAGE;
    }
    const char *host = text;
    size_t host_size = (size_t)(colon - text);
    bool bracketed = host_size >= 2 && host[0] == '[' && host[host_size - 1] == ']';
    if (bracketed) {
        host++;
        host_size -= 2;
    }
    if (!host_valid(host, host_size, bracketed) || !port_valid(colon + 1)) {
        return CONCLAVE_USAGE;
    }
    memcpy(address->text, text, size);
    memcpy(address->host, host, host_size);
    memcpy(address->port, colon + 1, strlen(colon + 1));
    return CONCLAVE_OK;
}

bool client_endpoint_is_url(const char *endpoint)
{
    return strstr(endpoint, "://") != NULL;
}

const char *client_endpoint_shown(const char *endpoint, char shown[CLIENT_ADDRESS_TEXT_BYTES])
{
    ASSERT(endpoint != NULL && shown != NULL);
    const char *scheme_end = strstr(endpoint, "://");
    const char *user = scheme_end == NULL ? endpoint : scheme_end + strlen("://");
    /* Take the last "@", because a password may wrongly contain "/" or "@". */
    const char *at = strrchr(user, '@');
    const char *host = at == NULL ? user : at + 1;
    /* An invitation's link has its secret after the "#". */
    int size = snprintf(shown, CLIENT_ADDRESS_TEXT_BYTES, "%.*s%.*s", (int)(user - endpoint),
                        endpoint, (int)strcspn(host, "?#"), host);
    if (size >= (int)CLIENT_ADDRESS_TEXT_BYTES) {
        size_t end = CLIENT_ADDRESS_TEXT_BYTES - sizeof "...";
        while (end > 0 && ((unsigned char)shown[end] & 0xc0u) == 0x80u) {
            end--; /* do not split a character of UTF-8 */
        }
        memcpy(shown + end, "...", sizeof "...");
    }
    return shown;
}
