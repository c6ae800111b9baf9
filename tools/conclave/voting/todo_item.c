/* See todo_item.h. */
#include "voting/todo_item.h"

#include <string.h>
#include <time.h>

#include "common/base/duration.h"
#include "terminal/text.h"
#include "common/json/convert.h"

#define MINUTE_MS   60000u
#define DAY_MS      86400000u
#define WEEKDAYS_MS (6u * DAY_MS)

/* The words of `kind` in common/schema/todo.h. In a command, {id} and {on} are the item's fields.
 */
static const struct {
    const char *kind;
    const char *what;
    const char *command;
} kinds[] = {
    {"vote", "vote", "vote {id}"},
    {"quorum", "quorum at risk", "poll roll {id} --missing"},
    {"question", "answer", "comment reply {id}"},
    {"answered", "answered", "comment resolve {id}"},
    {"mention", "mentions you", "comment reply {id}"},
    {"concern", "concern", "comment reply {id}"},
    {"task", "task", "task update {id} --status done"},
    {"reassign", "needs an owner", "task update {id} --owner MEMBER"},
    {"review", "review", "proposal review {id} --approve"},
    {"revise", "revise", "proposal revise {id}"},
    {"plan", "needs tasks", "task add {id}"},
    {"report", "report", "comment add {id}"},
    {"stuck", "cannot go on", "proposal show {id}"},
    {"meeting", "meeting", "meeting show {id}"},
    {"apply", "apply",
     "proposal submit {id} --track membership --title Application --file application.md"},
    {"applicant", "applicant", "member show {id}"},
};

static size_t find_kind(const json_t *item)
{
    const char *kind = convert_text(item, "kind");
    size_t i = 0;
    while (i < sizeof kinds / sizeof kinds[0] && strcmp(kinds[i].kind, kind) != 0) {
        i++;
    }
    return i;
}

const char *todo_what(const json_t *item)
{
    size_t i = find_kind(item);
    return i < sizeof kinds / sizeof kinds[0] ? kinds[i].what : convert_text(item, "kind");
}

/* --- The deadline --- */

enum output_style todo_due_style(uint64_t due_ms, uint64_t now_ms)
{
    return due_ms == 0                 ? OUTPUT_DIM
           : due_ms < now_ms           ? OUTPUT_BAD
           : due_ms - now_ms <= DAY_MS ? OUTPUT_NOTICE
                                       : OUTPUT_PLAIN;
}

bool todo_is_near(uint64_t left_ms, uint64_t shown_ms)
{
    static const uint64_t reminders_ms[] = {DAY_MS, 60u * MINUTE_MS, 10u * MINUTE_MS};
    bool is_near = false;
    for (size_t i = 0; i < sizeof reminders_ms / sizeof reminders_ms[0]; i++) {
        is_near = is_near || (left_ms <= reminders_ms[i] && reminders_ms[i] < shown_ms);
    }
    return is_near && left_ms > 0;
}

/* Writes a duration in minutes, or in seconds if it is shorter than a minute. */
static void write_duration(uint64_t duration_ms, char text[DURATION_BYTES])
{
    uint64_t unit_ms = duration_ms < MINUTE_MS ? 1000u : MINUTE_MS;
    duration_words((duration_ms + unit_ms / 2) / unit_ms * unit_ms, text);
}

/* Writes the day of a deadline that is not within a day of now, followed by a space. Weekdays are
 * only unique for the next six days. Returns the size. */
static size_t write_day(const struct tm *due, const struct tm *tomorrow, bool is_near,
                        char text[TODO_DUE_BYTES])
{
    if (is_near && due->tm_yday == tomorrow->tm_yday) {
        (void)snprintf(text, TODO_DUE_BYTES, "tomorrow ");
        return strlen(text);
    }
    if (is_near) {
        return strftime(text, TODO_DUE_BYTES, "%A ", due);
    }
    return due->tm_year == tomorrow->tm_year ? strftime(text, TODO_DUE_BYTES, "%-d %B ", due)
                                             : strftime(text, TODO_DUE_BYTES, "%-d %B %Y ", due);
}

void todo_due_text(uint64_t due_ms, uint64_t now_ms, char text[TODO_DUE_BYTES])
{
    time_t seconds = (time_t)(due_ms / 1000u);
    time_t next_day = (time_t)((now_ms + DAY_MS) / 1000u);
    struct tm due;
    struct tm tomorrow;
    char duration[DURATION_BYTES];
    char exact[TODO_DUE_BYTES];
    bool late = due_ms < now_ms;
    uint64_t distance_ms = late ? now_ms - due_ms : due_ms - now_ms;
    if (due_ms == 0 || localtime_r(&seconds, &due) == NULL ||
        localtime_r(&next_day, &tomorrow) == NULL) {
        (void)snprintf(text, TODO_DUE_BYTES, "-");
        return;
    }
    size_t size = distance_ms < DAY_MS
                      ? 0
                      : write_day(&due, &tomorrow, !late && distance_ms < WEEKDAYS_MS, exact);
    (void)strftime(exact + size, sizeof exact - size, "%H:%M", &due);
    write_duration(distance_ms, duration);
    if (distance_ms < 1000u) {
        (void)snprintf(text, TODO_DUE_BYTES, "now (%.40s)", exact);
    } else if (late) {
        (void)snprintf(text, TODO_DUE_BYTES, "%s late (%.40s)", duration, exact);
    } else if (distance_ms < DAY_MS) {
        (void)snprintf(text, TODO_DUE_BYTES, "in %s (%.40s)", duration, exact);
    } else {
        (void)snprintf(text, TODO_DUE_BYTES, "%s", exact);
    }
}

/* --- The command --- */

/* Appends a word for a shell, quoted if necessary. */
static void append_word(struct buffer *command, const char *word)
{
    static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                                "._-:+/,@%=";
    if (word[0] != '\0' && word[strspn(word, plain)] == '\0') {
        buffer_append(command, word, strlen(word));
        return;
    }
    buffer_append(command, "'", 1);
    for (; *word != '\0'; word++) {
        if (*word == '\'') {
            buffer_append(command, "'\\''", 4);
        } else {
            buffer_append(command, word, 1);
        }
    }
    buffer_append(command, "'", 1);
}

void todo_add_options(const struct cli *cli, struct buffer *command)
{
    static const char *const names[] = {"key", "endpoint", "ca", "cert", "cert-key"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        for (size_t j = 0; j < args_count(&cli->args, names[i]); j++) {
            buffer_append(command, " --", 3);
            buffer_append(command, names[i], strlen(names[i]));
            buffer_append(command, " ", 1);
            append_word(command, args_nth(&cli->args, names[i], j));
        }
    }
}

/* Returns the value for {id} or {on} in a command. For a second application it is a placeholder,
 * because the applicant must choose a new id. */
static const char *field_value(const json_t *item, bool is_id)
{
    bool again = strcmp(convert_text(item, "kind"), "apply") == 0 &&
                 convert_text(item, "detail")[0] != '\0';
    return is_id && again ? "NEW-ID" : convert_text(item, is_id ? "id" : "on");
}

void todo_command(const struct cli *cli, const json_t *item, struct buffer *command)
{
    size_t i = find_kind(item);
    if (i < sizeof kinds / sizeof kinds[0]) {
        buffer_append(command, "conclave ", strlen("conclave "));
        for (const char *at = kinds[i].command; *at != '\0';) {
            size_t size = strcspn(at, "{");
            buffer_append(command, at, size);
            at += size;
            if (*at == '{') {
                append_word(command, field_value(item, at[1] == 'i'));
                at += strlen("{id}");
            }
        }
        if (cli != NULL) {
            todo_add_options(cli, command);
        }
    }
    buffer_append(command, "", 1);
}

void todo_set_command(const struct cli *cli, json_t *item)
{
    struct buffer command;
    buffer_init(&command, LIMIT_FRAME_BYTES);
    todo_command(cli, item, &command);
    if (command.status == CONCLAVE_OK) {
        (void)json_object_set_new(item, "command", json_string((const char *)command.data));
    }
    buffer_close(&command);
}

/* --- Lines --- */

void todo_print(const struct cli *cli, const json_t *item, bool own, uint64_t now_ms, size_t column,
                size_t due_width, size_t what_width)
{
    const struct output *output = &cli->output;
    uint64_t due_ms = convert_u64(item, "due");
    const char *detail = convert_text(item, "detail");
    char due[TODO_DUE_BYTES];
    struct buffer text;
    struct buffer command;
    buffer_init(&text, LIMIT_FRAME_BYTES);
    buffer_init(&command, LIMIT_FRAME_BYTES);
    todo_due_text(due_ms, now_ms, due);
    due_width = strlen(due) > due_width ? strlen(due) : due_width;
    output_print(output, todo_due_style(due_ms, now_ms), "%-*s  ", (int)due_width, due);
    output_safe(output, OUTPUT_BOLD, todo_what(item));
    size_t width = text_width(todo_what(item));
    what_width = width > what_width ? width : what_width;
    output_print(output, OUTPUT_PLAIN, "%*s", (int)(2 + what_width - width), "");
    buffer_append(&text, convert_text(item, "title"), strlen(convert_text(item, "title")));
    if (detail[0] != '\0') {
        buffer_append(&text, " (", 2);
        buffer_append(&text, detail, strlen(detail));
        buffer_append(&text, ")", 1);
    }
    buffer_append(&text, "", 1);
    output_words(output, column + due_width + what_width + 4,
                 text.status == CONCLAVE_OK ? (const char *)text.data : "");
    todo_command(cli, item, &command);
    if (own && command.status == CONCLAVE_OK && command.size > 1) {
        output_print(output, OUTPUT_PLAIN, "%*s", (int)(column + due_width) + 2, "");
        output_safe(output, OUTPUT_ACCENT, (const char *)command.data);
        output_print(output, OUTPUT_PLAIN, "\n");
    }
    buffer_close(&text);
    buffer_close(&command);
}

bool todo_is_vote(const json_t *item)
{
    return strcmp(convert_text(item, "kind"), "vote") == 0;
}

size_t todo_count_votes(const json_t *items)
{
    size_t votes = 0;
    for (size_t i = 0; i < json_array_size(items); i++) {
        votes += todo_is_vote(json_array_get(items, i)) ? 1 : 0;
    }
    return votes;
}
