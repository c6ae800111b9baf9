/* See shell_word.h. */
#include "shell/terminal/shell_word.h"

#include <string.h>

#include "client/answer/builder.h"

const char *shell_word(struct scope *scope, const char *word)
{
    static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                                "._-:+/,@%=";
    if (word[0] != '\0' && word[strspn(word, plain)] == '\0') {
        return word;
    }
    struct builder quoted = builder_begin(scope);
    for (; *word != '\0'; word++) {
        builder_add_slice(&quoted, *word == '\'' ? slice_of_text("'\\''") : slice_of(word, 1));
    }
    return scope_format(scope, "'%s'", quoted.text);
}
