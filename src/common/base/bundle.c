/* See bundle.h. */
#include "common/base/bundle.h"

#include <iconv.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/portable.h"

#define LOADERS "/lib/conclave/loader/"

static bool is_bundled;
static char programs[PATH_MAX];
static char charsets[PATH_MAX]; /* the directory of the converters and the locale */

/* Sets a variable to `charsets`. Returns a copy of its earlier value, or NULL if it had none. */
static char *point_to_charsets(const char *variable)
{
    const char *value = getenv(variable);
    char *earlier = value == NULL ? NULL : strdup(value);
    bool is_set = (value == NULL || earlier != NULL) && setenv(variable, charsets, 1) == 0;
    ASSERT(is_set); /* fails only without memory for a few bytes */
    return earlier;
}

static void restore(const char *variable, char *earlier)
{
    int rv = earlier == NULL ? unsetenv(variable) : setenv(variable, earlier, 1);
    ASSERT(rv == 0);
    free(earlier);
}

void bundle_start(void)
{
    char own[PATH_MAX] = "";
    if (readlink(portable_own_program(""), own, sizeof own - 1) < 0) {
        return;
    }
    const char *end = strstr(own, LOADERS);
    if (end == NULL) {
        return;
    }
    is_bundled = true;
    (void)snprintf(programs, sizeof programs, "%.*s/bin", (int)(end - own), own);
    (void)snprintf(charsets, sizeof charsets, "%.*s/lib/conclave/charsets", (int)(end - own), own);

    /* glibc reads GCONV_PATH only once, when it first looks for a converter. */
    char *earlier = point_to_charsets("GCONV_PATH");
    iconv_t converter = iconv_open("UTF-8", "ASCII");
    if (converter != (iconv_t)-1) {
        (void)iconv_close(converter);
    }
    restore("GCONV_PATH", earlier);
}

const char *bundle_programs(void)
{
    return is_bundled ? programs : NULL;
}

const char *bundle_system_cas(void)
{
    static const char *const files[] = {
        "/etc/ssl/certs/ca-certificates.crt",                /* Debian, Ubuntu, Arch, Gentoo */
        "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", /* Fedora, RHEL */
        "/etc/pki/tls/certs/ca-bundle.crt",                  /* their older releases */
        "/etc/ssl/ca-bundle.pem",                            /* SUSE */
        "/etc/ssl/cert.pem",                                 /* Alpine */
    };
    for (size_t i = 0; is_bundled && i < sizeof files / sizeof files[0]; i++) {
        if (access(files[i], R_OK) == 0) {
            return files[i];
        }
    }
    return NULL;
}

char *bundle_locale_begin(void)
{
    if (!is_bundled) {
        return NULL;
    }
    return point_to_charsets("LOCPATH");
}

void bundle_locale_end(char *earlier)
{
    if (is_bundled) {
        restore("LOCPATH", earlier);
    }
}
