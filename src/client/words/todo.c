/* See todo.h. */
#include "client/words/todo.h"

#include <string.h>

static const char *of_kind(struct answer item, const char *family, const char *otherwise)
{
    return words_lookup(item.scope, family, answer_text(item, "kind"), otherwise);
}

const char *words_todo_short(struct answer item)
{
    return of_kind(item, "todo.short.", answer_text(item, "kind"));
}

const char *words_todo(struct answer item)
{
    return of_kind(item, "todo.text.", words_label(answer_text(item, "kind")));
}

const char *words_todo_detailed(struct answer item)
{
    const char *detail = answer_text(item, "detail");
    const char *id = words_id(item.scope, "todo.detailed.", answer_text(item, "kind"));
    if (detail[0] == '\0') {
        return words_todo(item);
    }
    if (answer_is(item, "kind", "concern") && strncmp(detail, "by ", strlen("by ")) != 0) {
        id = "todo.own_concern"; /* the detail is "your concern" instead of "by bob" */
    }
    return id == NULL ? of_kind(item, "todo.text.", detail)
                      : words_say(item.scope, id, "detail", detail);
}

const char *words_todo_action(struct answer item)
{
    return of_kind(item, "todo.action.", words_say(item.scope, "todo.open"));
}

const char *words_todo_advice(struct answer item)
{
    return words_sentences(item.scope, words_todo(item), of_kind(item, "todo.advice.", ""));
}

const char *words_todo_due(struct answer item)
{
    bool is_poll = answer_is(item, "kind", "vote") || answer_is(item, "kind", "quorum");
    bool is_off = answer_is(item, "kind", "moved") || answer_is(item, "kind", "cancelled");
    return words_say(item.scope, is_poll                              ? "todo.closes"
                                 : is_off                             ? "todo.was_planned"
                                 : answer_is(item, "kind", "meeting") ? "todo.begins"
                                 : answer_is(item, "kind", "discuss") ? "todo.ends"
                                                                      : "todo.due");
}
