/* See mime_address.h. */
#include "client/fetch/mime_address.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "client/fetch/idna.h"

static bool consists_of(const char *text, const char *allowed)
{
    return text[strspn(text, allowed)] == '\0';
}

static bool is_ascii(const char *text, size_t size)
{
    while (size > 0 && (unsigned char)text[size - 1] < 0x80u) {
        size--;
    }
    return size == 0;
}

/* Writes the ASCII form of an address. Returns NULL, or the problem. */
static const char *to_ascii(const char *text, char ascii[MIME_ADDRESS_BYTES])
{
    static const char no_address[] = "it must be one address, such as ada@example.org";
    const char *at = strchr(text, '@');
    if (at == NULL || at == text || text[0] == '-' || strlen(text) >= MIME_ADDRESS_BYTES) {
        return no_address;
    }
    size_t local = (size_t)(at - text);
    if (!is_ascii(text, local)) {
        return "only the part after the @ may have international characters";
    }
    char domain[IDNA_DOMAIN_BYTES];
    (void)snprintf(domain, sizeof domain, "%s", at + 1);
    const char *problem = is_ascii(domain, strlen(domain)) ? NULL : idna_to_ascii(at + 1, domain);
    if (problem != NULL) {
        return problem;
    }
    int size = snprintf(ascii, MIME_ADDRESS_BYTES, "%.*s@%s", (int)local, text, domain);
    return size < (int)MIME_ADDRESS_BYTES && domain[0] != '\0' && strchr(domain, '@') == NULL &&
                   consists_of(ascii, MIME_ALPHANUMERIC ".!#$%&'*+-/=?^_`{|}~@[]:")
               ? NULL
               : no_address;
}

const char *mime_address_problem(const char *text)
{
    char ascii[MIME_ADDRESS_BYTES];
    return to_ascii(text, ascii);
}

const char *mime_ascii_address(struct scope *scope, const char *text)
{
    char ascii[MIME_ADDRESS_BYTES];
    return scope_copy(scope, slice_of_text(to_ascii(text, ascii) == NULL ? ascii : text));
}

bool mime_same_address(struct scope *scope, const char *a, const char *b)
{
    return strcasecmp(mime_ascii_address(scope, a), mime_ascii_address(scope, b)) == 0;
}

bool mime_is_public_address(const char *typed)
{
    char text[MIME_ADDRESS_BYTES];
    if (to_ascii(typed, text) != NULL || strpbrk(text, "!%|/[]:?") != NULL) {
        return false;
    }
    const char *domain = strchr(text, '@') + 1;
    const char *last = strrchr(domain, '.');
    return last != NULL && !consists_of(last + 1, "0123456789") && text[0] != '.' &&
           domain[0] != '.' && domain[-2] != '.' && strstr(text, "..") == NULL &&
           consists_of(domain, MIME_ALPHANUMERIC ".-");
}
