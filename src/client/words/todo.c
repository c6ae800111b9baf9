/* See todo.h. */
#include "client/words/todo.h"

#include "client/words/time.h"

#define SILENCE "passes unless somebody objects"
#define BEGUN   "has begun"

static const char *of_kind(struct answer item, const char *family, const char *otherwise)
{
    return words_lookup(item.scope, family, answer_text(item, "kind"), otherwise);
}

const char *words_todo_short(struct answer item)
{
    return of_kind(item, "todo.short.", answer_text(item, "kind"));
}

static bool passes_by_silence(struct answer item)
{
    return answer_is(item, "kind", "review") && answer_is(item, "detail", SILENCE);
}

const char *words_todo(struct answer item)
{
    if (passes_by_silence(item)) {
        return words_say(item.scope, "todo.may_object");
    }
    return of_kind(item, "todo.text.", words_label(answer_text(item, "kind")));
}

const char *words_todo_detailed(struct answer item)
{
    static const struct {
        const char *kind;
        const char *detail; /* as the cluster writes it; NULL: any */
        const char *id;
    } cases[] = {
        {"concern", "your concern", "todo.detailed.own_concern"},
        {"meeting", BEGUN, "todo.detailed.begun"},
        {"meeting", "has a new time", "todo.detailed.new_time"},
        {"review", "revised since your objection", "todo.detailed.revised"},
        {"review", SILENCE, "todo.detailed.silence"},
        {"review", "it lacks sponsors", "todo.detailed.sponsors"},
        {"review", "late, and you have objected", "todo.detailed.late"},
        {"applicant", "has not applied yet", "todo.detailed.not_applied"},
        {"apply", NULL, "todo.detailed.apply_again"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        if (answer_is(item, "kind", cases[i].kind) && !answer_is(item, "detail", "") &&
            (cases[i].detail == NULL || answer_is(item, "detail", cases[i].detail))) {
            return words_say(item.scope, cases[i].id);
        }
    }
    return words_todo(item);
}

const char *words_todo_note(struct answer item)
{
    return answer_is(item, "kind", "nominated") || answer_is(item, "kind", "postponed")
               ? words_todo(item)
               : answer_text(item, "detail");
}

const char *words_todo_action(struct answer item)
{
    return of_kind(item, "todo.action.", words_say(item.scope, "todo.open"));
}

const char *words_todo_advice(struct answer item)
{
    return words_sentences(item.scope, words_todo(item),
                           passes_by_silence(item) ? words_todo_detailed(item)
                                                   : of_kind(item, "todo.advice.", ""));
}

const char *words_todo_due(struct answer item)
{
    bool is_poll = answer_is(item, "kind", "vote") || answer_is(item, "kind", "quorum") ||
                   answer_is(item, "kind", "reconsider");
    bool is_off = answer_is(item, "kind", "moved") || answer_is(item, "kind", "cancelled");
    bool can_end = answer_is(item, "kind", "discuss") || answer_is(item, "kind", "nominated");
    return words_say(item.scope, is_poll                              ? "todo.closes"
                                 : is_off                             ? "todo.was_planned"
                                 : answer_is(item, "kind", "meeting") ? "todo.begins"
                                 : can_end                            ? "todo.ends"
                                                                      : "todo.due");
}

bool words_todo_has_begun(struct answer item)
{
    return answer_is(item, "kind", "meeting") && answer_is(item, "detail", BEGUN);
}

const char *words_todo_deadline(struct answer item, uint64_t now_ms)
{
    uint64_t due_ms = answer_u64(item, "due");
    bool is_running = answer_is(item, "kind", "meeting") && due_ms > 0 && due_ms < now_ms;
    return is_running ? words_say(item.scope, "todo.since", "time", words_clock(item.scope, due_ms))
                      : words_deadline(item.scope, due_ms, now_ms);
}
