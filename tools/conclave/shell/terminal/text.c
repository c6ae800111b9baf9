/* Sets the locale. See text.h. */
#include "shell/terminal/text.h"

#include <langinfo.h>
#include <locale.h>
#include <string.h>

#include "common/base/bundle.h"

/* Sets the user's locale. Returns true if it exists, and is UTF-8. */
static bool set_own_locale(void)
{
    return setlocale(LC_CTYPE, "") != NULL && strcmp(nl_langinfo(CODESET), "UTF-8") == 0;
}

bool text_start(void)
{
    if (set_own_locale()) {
        return true;
    }
    char *earlier = bundle_locale_begin();
    bool own = set_own_locale();
    if (!own) {
        (void)setlocale(LC_CTYPE, "C.UTF-8"); /* for wcwidth; part of every glibc */
    }
    bundle_locale_end(earlier);
    return own;
}
