/* See coding.h. */
#include "server/http/coding.h"

#include <string.h>
#include <strings.h>

#define BLANKS     " \t"
#define WEIGHT_MAX 1000u

/* Reads what follows the name of a coding: nothing, or a weight such as ";q=0.5" (RFC 9110, section
 * 12.4.2). Returns false if it is anything else. */
static bool read_weight(const char *at, unsigned *weight)
{
    *weight = WEIGHT_MAX;
    at += strspn(at, BLANKS);
    if (*at == ';') {
        at += 1 + strspn(at + 1, BLANKS);
        if (strncasecmp(at, "q=", 2) != 0 || (at[2] != '0' && at[2] != '1')) {
            return false;
        }
        *weight = at[2] == '1' ? WEIGHT_MAX : 0;
        at += 3;
        if (*at == '.') {
            at++;
            for (unsigned unit = WEIGHT_MAX / 10; *at >= '0' && *at <= '9'; unit /= 10) {
                *weight += unit * (unsigned)(*at++ - '0');
            }
        }
        at += strspn(at, BLANKS);
    }
    return *weight <= WEIGHT_MAX && (*at == ',' || *at == '\0');
}

static bool is_named(const char *text, size_t size, const char *name)
{
    return size == strlen(name) && strncasecmp(text, name, size) == 0;
}

void coding_read(struct coding_weights *weights, const char *line)
{
    for (const char *at = line; *at != '\0'; at += strcspn(at, ",")) {
        at += strspn(at, "," BLANKS);
        size_t size = strcspn(at, ",;" BLANKS);
        struct coding_weight weight = {.given = true};
        if (!read_weight(at + size, &weight.value)) {
            continue;
        }
        if (is_named(at, size, "gzip") || is_named(at, size, "x-gzip")) {
            weights->gzip = weight;
        } else if (is_named(at, size, "identity")) {
            weights->identity = weight;
        } else if (is_named(at, size, "*")) {
            weights->others = weight;
        }
    }
}

enum coding coding_choose(const struct coding_weights *weights, bool has_gzip)
{
    struct coding_weight gzip = weights->gzip.given ? weights->gzip : weights->others;
    struct coding_weight identity = weights->identity.given ? weights->identity : weights->others;
    if (has_gzip && gzip.value > 0 && gzip.value >= identity.value) {
        return CODING_GZIP;
    }
    return identity.given && identity.value == 0 ? CODING_NONE : CODING_IDENTITY;
}
