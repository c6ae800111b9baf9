/* See meetings.h. */
#include "shared/todo/meetings.h"

#include "client/answer/fields.h"
#include "client/words/meeting.h"
#include "client/words/name.h"
#include "client/words/time.h"
#include "shared/session/session.h"
#include "shared/todo/todo_item.h"

static struct answer ask(struct cli *cli, const char *method, struct answer item)
{
    return cli_ask(cli, method, PARAMS(param_text("id", answer_text(item, "id"))),
                   .scope = item.scope, .is_fresh = true, .is_quiet = true);
}

struct answer meetings_ask(struct cli *cli, struct answer item)
{
    struct answer meeting = ask(cli, "meeting.get", item);
    struct answer sitting = answer_has(meeting, "next") ? ask(cli, "meeting.sitting", item)
                                                        : meeting;
    answer_foreach (waiting, sitting, "waiting") {
        const char *topic = answer_format(waiting, "proposal/{proposal}");
        if (answer_has(waiting, "has_notice") && !answer_contains(meeting, "agenda", topic)) {
            words_add(answer_at(meeting, "agenda"), topic);
        }
        (void)json_object_set(answer_field_object(meeting, "waiting").json, topic, waiting.json);
    }
    answer_foreach (group, sitting, "elections") {
        (void)json_array_append_new(answer_at(meeting, "agenda").json,
                                    json_pack("{s:O}", "elects", group.json));
    }
    return sitting.json == NULL ? sitting : meeting;
}

/* Adds the message `id` if there is a text at `path`. */
static void add_text(struct answer lines, const char *id, struct answer object, const char *path)
{
    if (answer_has(object, path)) {
        words_add(lines, words_say(lines.scope, id, "text",
                                   scope_safe(lines.scope, answer_text(object, path))));
    }
}

static const char *date_at(struct answer object, const char *path)
{
    return words_date(object.scope, answer_u64(object, path));
}

struct answer meetings_lines(struct answer meeting, struct answer item)
{
    struct scope *scope = item.scope;
    struct answer lines = words_list(scope);
    add_text(lines, "mail.meeting.reason", meeting, "reason");
    if (!answer_has(meeting, "next")) {
        words_add(lines,
                  answer_has(meeting, "repeat") ? words_say(scope, "mail.meeting.all_off") : "");
        return lines;
    }
    words_add(lines, words_note(scope,
                                words_say(scope,
                                          answer_has(meeting, "repeat") ? "mail.meeting.next"
                                                                        : "mail.meeting.when",
                                          "time", date_at(meeting, "next")),
                                words_length(scope, answer_u64(meeting, "for_ms"))));
    add_text(lines, "mail.meeting.where", meeting, "place");
    answer_foreach (topic, meeting, "agenda") {
        const char *text = answer_text(topic, "");
        const char *group = words_name(scope, WORDS_GROUP, answer_text(topic, "elects"));
        const char *title = answer_has(topic, "elects")
                                ? words_say(scope, "text.election", "group", group)
                                : words_subject(scope, text);
        words_add(lines, topic_index == 0 ? words_say(scope, "mail.meeting.agenda") : "");
        const char *note =
            words_nominations_stay(answer_field(answer_at(meeting, "waiting"), text));
        words_add(
            lines,
            scope_format(scope, "  %zu. %s", topic_index + 1,
                         words_note(scope, title != NULL ? title : scope_safe(scope, text), note)));
    }
    answer_foreach (time, item, "later") {
        words_add(lines, words_say(scope, "mail.meeting.later", "time", date_at(time, "")));
    }
    answer_foreach (exception, meeting, "exceptions") {
        uint64_t regular_ms = answer_u64(exception, "regular");
        if ((regular_ms > answer_u64(item, "since") &&
             regular_ms > answer_u64(meeting, "previous")) ||
            answer_u64(exception, "at") >= answer_u64(meeting, "next")) {
            words_add(lines,
                      words_say(scope,
                                answer_is(exception, "status", "moved") ? "mail.meeting.moved"
                                                                        : "mail.meeting.skipped",
                                "from", date_at(exception, "regular"), "time",
                                date_at(exception, "at")));
            add_text(lines, "mail.meeting.reason", exception, "reason");
        }
    }
    return lines;
}

void meetings_add(struct cli *cli, struct answer item)
{
    if (todo_is_meeting(item)) {
        struct scope names = {.parent = item.scope};
        words_use_names(&names, cli_source(cli));
        (void)json_object_set(item.json, "lines",
                              meetings_lines(meetings_ask(cli, item), item).json);
        scope_clear(&names);
    }
}

void meetings_add_elections(struct cli *cli, struct answer items)
{
    answer_foreach (item, items, "") {
        if (!answer_is(item, "kind", "meeting")) {
            continue;
        }
        answer_foreach (waiting, ask(cli, "meeting.sitting", item), "waiting") {
            if (answer_has(waiting, "has_notice") && answer_has(waiting, "nominations")) {
                words_add(answer_field_array(item, "elections"),
                          words_note(item.scope, answer_text(waiting, "title"),
                                     words_nominations_stay(waiting)));
            }
        }
    }
}
