/* See hosting_form.h. Each take_ function removes what it has recognised from the start of `rest`.
 */
#include "common/schema/hosting_form.h"

#include <conclave/limits.h>

#define DIGITS  "0123456789"
#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"

#define ROOT_BYTES_MAX 127u

static bool begins_with_any(struct slice text, const char *set)
{
    return text.size > 0 && text.data[0] != '\0' && strchr(set, text.data[0]) != NULL;
}

static void skip(struct slice *rest, size_t size)
{
    *rest = slice_of(rest->data + size, rest->size - size);
}

static bool take(struct slice *rest, const char *word)
{
    size_t size = strlen(word);
    bool found = rest->size >= size && memcmp(rest->data, word, size) == 0;
    skip(rest, found ? size : 0);
    return found;
}

/* Takes any number of characters of `set`, and returns how many. */
static size_t take_all(struct slice *rest, const char *set)
{
    size_t count = 0;
    for (; begins_with_any(*rest, set); count++) {
        skip(rest, 1);
    }
    return count;
}

/* Takes a decimal number without leading zeros. */
static bool take_number(struct slice *rest, uint32_t least, uint32_t most)
{
    const uint8_t *digits = rest->data;
    size_t count = take_all(rest, DIGITS);
    uint32_t number = 0;
    for (size_t i = 0; i < count && number <= most; i++) {
        number = 10 * number + (uint32_t)(digits[i] - '0');
    }
    return count > 0 && (count == 1 || digits[0] != '0') && number >= least && number <= most;
}

static bool take_ipv4(struct slice *rest)
{
    struct slice ahead = *rest;
    for (int i = 0; i < 4; i++) {
        if ((i > 0 && !take(&ahead, ".")) || !take_number(&ahead, 0, UINT8_MAX)) {
            return false;
        }
    }
    *rest = ahead;
    return true;
}

/* RFC 4291, section 2.2 */
static bool take_ipv6(struct slice *rest)
{
    size_t groups = 0;
    bool has_gap = take(rest, "::");
    bool may_end = has_gap;
    while (!take_ipv4(rest)) {
        size_t digits = take_all(rest, DIGITS "abcdefABCDEF");
        if (digits == 0 || digits > 4) {
            return digits == 0 && may_end && groups < 8;
        }
        groups++;
        may_end = !has_gap && take(rest, "::");
        has_gap = has_gap || may_end;
        if (!may_end && !take(rest, ":")) {
            return has_gap ? groups < 8 : groups == 8;
        }
    }
    return has_gap ? groups < 6 : groups == 6;
}

/* Takes a byte of a character outside ASCII. Leaves U+0080 to U+00BF and U+2000 to U+207F, which
 * have controls, spaces, line separators and the marks that reorder text. */
static bool take_international(struct slice *rest)
{
    struct slice ahead = *rest;
    bool found = rest->size > 0 && rest->data[0] >= 0x80 && !take(&ahead, "\xc2") &&
                 !take(&ahead, "\xe2\x80") && !take(&ahead, "\xe2\x81");
    skip(rest, found ? 1 : 0);
    return found;
}

/* Takes labels between dots. No label is empty or begins with a hyphen. */
static bool take_domain(struct slice *rest, bool international)
{
    do {
        const struct slice label = *rest;
        while (take_all(rest, LETTERS DIGITS "-_") > 0 ||
               (international && take_international(rest))) {
        }
        if (rest->size == label.size || label.data[0] == '-') {
            return false;
        }
    } while (take(rest, "."));
    return true;
}

static bool take_host(struct slice *rest)
{
    const size_t size = rest->size;
    if (take(rest, "[")) {
        return take_ipv6(rest) && take(rest, "]");
    }
    /* A name may end with the dot of the DNS root. */
    return take_domain(rest, false) || (rest->size < size && rest->data[-1] == '.');
}

static bool take_authority(struct slice *rest)
{
    if (!take_host(rest)) {
        return false;
    }
    if (!take(rest, ":")) {
        return true;
    }
    (void)take_all(rest, "0");
    return take_number(rest, 1, UINT16_MAX);
}

/* Returns true for segments after slashes, of which only the last may be empty. */
static bool is_path(struct slice text)
{
    while (take(&text, "/") && text.size > 0) {
        size_t dots = take_all(&text, ".");
        if (take_all(&text, LETTERS DIGITS "-._~") == 0 && dots <= 2) {
            return false;
        }
    }
    return text.size == 0;
}

/* Returns true if a gateway can serve its pages below this path. */
static bool is_root(struct slice path)
{
    static const char *const gateways_own[] = {"/api",    "/assets",   "/livez",
                                               "/readyz", "/icon.svg", "/licenses.txt"};
    for (size_t i = 0; i < sizeof gateways_own / sizeof *gateways_own; i++) {
        struct slice rest = path;
        if (take(&rest, gateways_own[i]) && (rest.size == 0 || rest.data[0] == '/')) {
            return false;
        }
    }
    return path.size <= ROOT_BYTES_MAX && is_path(path);
}

bool hosting_is_site(struct slice text)
{
    const uint8_t *begin = text.data;
    /* Certificates and gateways take no name with an underscore. */
    return (take(&text, "https://") || take(&text, "http://")) && take_authority(&text) &&
           memchr(begin, '_', (size_t)(text.data - begin)) == NULL && is_root(text);
}

bool hosting_is_https(struct slice text)
{
    return take(&text, "https://") && take_authority(&text) && is_path(text);
}

bool hosting_is_link(struct slice text)
{
    if (!take(&text, "https://") || !take_authority(&text)) {
        return false;
    }
    if (take(&text, "/") || take(&text, "?") || take(&text, "#")) {
        (void)take_all(&text, LETTERS DIGITS "-._~%/?#=&+,;:!()");
    }
    return text.size == 0;
}

bool hosting_is_relay(struct slice text)
{
    return slice_is_text(text, "sendmail") ||
           ((take(&text, "smtps://") || take(&text, "smtp://")) && take_host(&text) &&
            take(&text, ":") && take_number(&text, 1, UINT16_MAX) && text.size == 0);
}

bool hosting_is_mail(struct slice text)
{
    if (begins_with_any(text, "-")) {
        return false;
    }
    do {
        if (take_all(&text, LETTERS DIGITS "-_+='") == 0) {
            return false;
        }
    } while (take(&text, "."));
    return take(&text, "@") && take_domain(&text, true) && text.size == 0;
}

bool hosting_is_networks(struct slice text)
{
    for (uint32_t count = 0; count < LIMIT_PROXIES; count++) {
        bool is_ipv4 = take_ipv4(&text);
        if ((!is_ipv4 && !take_ipv6(&text)) ||
            (take(&text, "/") && !take_number(&text, 0, is_ipv4 ? 32 : 128))) {
            return false;
        }
        if (take_all(&text, ", ") == 0) {
            return text.size == 0;
        }
    }
    return false;
}

bool hosting_is_zone(struct slice text)
{
    do {
        if (take_all(&text, LETTERS) == 0) {
            return false;
        }
        (void)take_all(&text, LETTERS DIGITS "_+-");
    } while (take(&text, "/"));
    return text.size == 0;
}

bool hosting_is_yes_or_no(struct slice text)
{
    return slice_is_text(text, "yes") || slice_is_text(text, "no");
}

bool hosting_is_few_or_all(struct slice text)
{
    return slice_is_text(text, "few") || slice_is_text(text, "all");
}
