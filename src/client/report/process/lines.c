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

void lines_open(struct lines *lines, struct scope *scope)
{
    *lines = (struct lines){.acts = compose_array(scope), .drafts = compose_object(scope, NULL)};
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

/* Returns the line of an act, which is new if no earlier act shares it. */
static struct answer find_draft(const struct lines *lines, const struct act *act, bool is_batch)
{
    struct scope *scope = act->body.scope;
    const char *fields = is_batch ? shared_fields(act) : "";
    const char *group = answer_text(act->body, "group");
    const char *key = !is_batch
                          ? act->text
                          : scope_format(scope, "%s %s %s %s %s", act->batch->message, act->by,
                                         answer_format(act->notice, "{kind} {power} {proposal}"),
                                         group, fields);
    if (answer_field(lines->drafts, key).json == NULL) {
        struct answer draft = compose_object(
            scope, PARAMS(param_text("topic", act->topic), param_text("by", act->by),
                          param_text("command", act->command), param_text("text", act->short_text),
                          param_number("first", act->time_ms), compose_value("notice", act->notice),
                          param_text("message", is_batch ? act->batch->message : ""),
                          param_text("group", group), param_text("fields", fields),
                          compose_value("subjects", compose_object(scope, NULL))));
        compose_set(lines->drafts, PARAMS(compose_value(key, draft)));
    }
    return answer_field(lines->drafts, key);
}

void lines_add(struct lines *lines, const struct act *act)
{
    struct answer subjects = subjects_of(act);
    struct answer draft = find_draft(lines, act, answer_count(subjects, "") > 0);
    compose_set(draft,
                PARAMS(param_number("count", answer_u64(draft, "count") + 1),
                       param_number("last", act->time_ms), param_number("weight", act->weight)));
    answer_foreach (subject, subjects, "") {
        compose_set(answer_at(draft, "subjects"),
                    PARAMS(param_flag(answer_text(subject, ""), true)));
    }
    compose_add(lines->acts,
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
static const char *name_subject(struct answer draft, const char *id)
{
    if (answer_is(draft, "message", "hide") || answer_is(draft, "message", "tasks")) {
        return id;
    }
    bool is_poll = answer_is(draft, "message", "open") || answer_is(draft, "message", "close") ||
                   answer_is(draft, "message", "import");
    return words_name(draft.scope, is_poll ? WORDS_POLL : WORDS_MEMBER, id);
}

static const char *describe_batch(struct answer draft)
{
    struct scope *scope = draft.scope;
    struct answer names = words_list(scope);
    struct answer notice = answer_at(draft, "notice");
    answer_foreach_field (name, unused, draft, "subjects") {
        words_add(names, name_subject(draft, name));
    }
    const char *id = words_id(scope, "process.many.", answer_text(draft, "message"));
    if (id == NULL) { /* memory ran out */
        return "";
    }
    const char *phrase =
        words_note(scope,
                   words_say(scope, id, "number", phrase_number(scope, answer_count(names, "")),
                             "names", words_and(names), "group",
                             words_name(scope, WORDS_GROUP, answer_text(draft, "group"))),
                   answer_text(draft, "fields"));
    const char *by = words_name(scope, WORDS_MEMBER, answer_text(draft, "by"));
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
    struct answer finished = compose_array(lines->drafts.scope);
    answer_foreach_field (key, stored, lines->drafts, "") {
        struct scope round = {.parent = finished.scope};
        struct answer draft = answer_borrow(&round, stored.json);
        const char *text = answer_count(draft, "subjects") > 1 ? describe_batch(draft)
                                                               : answer_text(draft, "text");
        compose_add(finished, PARAMS(compose_text_at("topic", draft, "topic"),
                                     text_or_null("by", answer_text(draft, "by")),
                                     text_or_null("command", answer_text(draft, "command")),
                                     param_text("text", cut(&round, text)),
                                     compose_number_at("acts", draft, "count"),
                                     compose_number_at("weight", draft, "weight"),
                                     compose_number_at("first", draft, "first"),
                                     compose_number_at("last", draft, "last")));
        scope_clear(&round);
    }
    return finished;
}
