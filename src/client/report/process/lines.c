/* See lines.h. */
#include "client/report/process/lines.h"

#include <string.h>

#include "client/answer/fields.h"
#include "client/answer/phrase.h"
#include "client/report/compose.h"
#include "client/words/effect.h"
#include "client/words/name.h"
#include "client/words/notice.h"
#include "common/codec/utf8.h"

#define LINE_BYTES 600u /* a longer line is cut; its act has the whole text */

/* The unfinished line. */
struct draft {
    uint64_t acts;
    uint64_t last_ms;
    uint64_t weight;
    uint64_t subjects;
    uint64_t named[WORDS_AND_NAMED_MAX]; /* the numbers of its first subjects in `subjects` */
};

void lines_open(struct lines *lines, struct scope *scope)
{
    *lines = (struct lines){.acts = compose_array(scope),
                            .keys = names_new(scope),
                            .drafts = spill_new(scope),
                            .firsts = compose_array(scope),
                            .subjects = names_new(scope)};
}

static struct param text_or_null(const char *key, const char *text)
{
    return compose_text_or_null(key, text[0] == '\0' ? NULL : text);
}

/* Describes the fields that the acts of a line have in common. */
static const char *shared_fields(const struct act *act)
{
    struct scope *scope = act->body.scope;
    struct answer shared = compose_object(scope, NULL);
    answer_foreach_field (key, value, act->body, "") {
        if (act->batch->ignored != NULL && strcmp(key, act->batch->subject) != 0 &&
            strcmp(key, "group") != 0 &&
            strstr(act->batch->ignored, scope_format(scope, " %s ", key)) == NULL) {
            compose_set(shared, PARAMS(param_json(key, value.json)));
        }
    }
    return words_effect_fields(shared);
}

static struct answer subjects_of(const struct act *act)
{
    struct answer subjects = words_list(act->body.scope);
    if (act->batch != NULL) {
        words_add(subjects, answer_text(act->body, act->batch->subject));
        answer_foreach (subject, act->body, act->batch->subject) {
            words_add(subjects, answer_text(subject, ""));
        }
    }
    return subjects;
}

/* Returns the number of an act's line, which is new if no earlier act shares it. */
static size_t find_line(const struct lines *lines, const struct act *act, bool is_batch)
{
    struct scope *scope = act->body.scope;
    const char *fields = is_batch ? shared_fields(act) : "";
    const char *group = answer_text(act->body, "group");
    const char *key = !is_batch
                          ? act->text
                          : scope_format(scope, "%s %s %s %s %s", act->batch->message, act->by,
                                         answer_format(act->notice, "{kind} {power} {proposal}"),
                                         group, fields);
    size_t line = names_add(lines->keys, key);
    if (line == long_list_count(lines->firsts, "")) {
        compose_add_long(
            lines->firsts,
            PARAMS(param_text("topic", act->topic), param_text("by", act->by),
                   param_text("command", act->command), param_text("text", act->short_text),
                   param_number("first", act->time_ms), compose_value("notice", act->notice),
                   param_text("message", is_batch ? act->batch->message : ""),
                   param_text("group", group), param_text("fields", fields)));
    }
    return line;
}

void lines_add(struct lines *lines, const struct act *act)
{
    struct answer subjects = subjects_of(act);
    size_t line = find_line(lines, act, answer_count(subjects, "") > 0);
    struct draft draft;
    spill_get(lines->drafts, line, &draft);
    draft.acts++;
    draft.last_ms = act->time_ms;
    draft.weight = act->weight;
    answer_foreach (subject, subjects, "") {
        if (names_add_new(lines->subjects,
                          scope_format(subject.scope, "%zu/%s", line, answer_text(subject, ""))) &&
            draft.subjects++ < WORDS_AND_NAMED_MAX) {
            draft.named[draft.subjects - 1] = names_count(lines->subjects) - 1;
        }
    }
    spill_set(lines->drafts, line, &draft);
    compose_add_long(lines->acts,
                     PARAMS(param_number("index", act->index), param_number("time", act->time_ms),
                            param_text("topic", act->topic), text_or_null("by", act->by),
                            text_or_null("command", act->command),
                            compose_number_or_null("notice", act->notice.json != NULL,
                                                   answer_u64(act->notice, "number")),
                            text_or_null("power", answer_text(act->notice, "power")),
                            text_or_null("proposal", answer_text(act->notice, "proposal")),
                            param_text("text", act->text)));
}

/* Names a subject of a line. Comments and tasks have only numbers. */
static const char *name_subject(struct answer first, const char *id)
{
    if (answer_is(first, "message", "hide") || answer_is(first, "message", "tasks")) {
        return id;
    }
    bool is_poll = answer_is(first, "message", "open") || answer_is(first, "message", "close") ||
                   answer_is(first, "message", "import");
    return words_name(first.scope, is_poll ? WORDS_POLL : WORDS_MEMBER, id);
}

static const char *describe_batch(const struct lines *lines, const struct draft *draft,
                                  struct answer first)
{
    struct scope *scope = first.scope;
    struct answer names = words_list(scope);
    struct answer notice = answer_at(first, "notice");
    for (size_t i = 0; i < draft->subjects && i < WORDS_AND_NAMED_MAX; i++) {
        const char *slash = strchr(names_text(lines->subjects, draft->named[i], scope), '/');
        words_add(names, name_subject(first, slash == NULL ? "" : slash + 1));
    }
    const char *id = words_id(scope, "process.many.", answer_text(first, "message"));
    if (id == NULL) { /* memory ran out */
        return "";
    }
    const char *phrase =
        words_note(scope,
                   words_say(scope, id, "number", phrase_number(scope, draft->subjects), "names",
                             words_and_first(names, draft->subjects), "group",
                             words_name(scope, WORDS_GROUP, answer_text(first, "group"))),
                   answer_text(first, "fields"));
    const char *by = words_name(scope, WORDS_MEMBER, answer_text(first, "by"));
    return answer_has(notice, "") ? words_notice_act(notice, phrase)
                                  : scope_join(scope, " ", by, phrase);
}

static const char *cut(struct scope *scope, const char *text)
{
    return strlen(text) <= LINE_BYTES
               ? text
               : scope_format(scope, "%s...",
                              scope_copy(scope, codec_utf8_whole(slice_of(text, LINE_BYTES))));
}

struct answer lines_finish(const struct lines *lines)
{
    struct answer finished = compose_array(lines->firsts.scope);
    long_list_foreach (first, lines->firsts, "") {
        struct draft draft;
        spill_get(lines->drafts, first_walk.count - 1, &draft);
        const char *text = draft.subjects > 1 ? describe_batch(lines, &draft, first)
                                              : answer_text(first, "text");
        compose_add_long(finished, PARAMS(compose_text_at("topic", first, "topic"),
                                          text_or_null("by", answer_text(first, "by")),
                                          text_or_null("command", answer_text(first, "command")),
                                          param_text("text", cut(first.scope, text)),
                                          param_number("acts", draft.acts),
                                          param_number("weight", draft.weight),
                                          compose_number_at("first", first, "first"),
                                          param_number("last", draft.last_ms)));
    }
    return finished;
}
