/* See restore.h. */
#include "client/words/restore.h"

#include "client/words/hidden.h"
#include "client/words/time.h"

static const char *date_at(struct answer object, const char *path)
{
    return words_date(object.scope, answer_u64(object, path));
}

const char *words_lost_period(struct answer object)
{
    return answer_has(object, "lost_until")
               ? words_say(object.scope, "restore.period", "from", date_at(object, "lost_from"),
                           "until", date_at(object, "lost_until"))
               : "";
}

struct answer words_restored(struct answer poll)
{
    struct scope *scope = poll.scope;
    struct answer lines = words_list(scope);
    struct answer restored = answer_at(poll, "restored");
    if (!answer_has(poll, "restored")) {
        return lines;
    }
    words_add(lines, words_say(scope, "restore.poll"));
    words_add(lines, words_lost_period(restored));
    if (answer_has(restored, "extended_to")) {
        words_add(lines,
                  words_say(scope, "restore.extended", "time", date_at(restored, "extended_to")));
    }
    if (answer_is(poll, "hidden.mode", "secret")) {
        words_add(lines, words_say(scope, "restore.secret"));
    } else if (answer_has(poll, "hidden") && words_hidden_who(poll)[0] == '\0') {
        words_add(lines, words_say(scope, "restore.sealed"));
    }
    return lines;
}
