/* Sets the locale. See text.h. */
#include "shell/terminal/text.h"

#include <langinfo.h>
#include <locale.h>
#include <string.h>

bool text_start(void)
{
    bool own = setlocale(LC_CTYPE, "") != NULL && strcmp(nl_langinfo(CODESET), "UTF-8") == 0;
    if (!own) {
        (void)setlocale(LC_CTYPE, "C.UTF-8"); /* for wcwidth; part of every glibc */
    }
    return own;
}
