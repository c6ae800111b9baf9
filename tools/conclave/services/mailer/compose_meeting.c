/* Writes the notice of a meeting. To say what has changed, the mailbox keeps hashes of what it has
 * told. It keeps no texts, because they may be taken down. */
#include <stdlib.h>

#include "client/answer/fields.h"
#include "client/report/timezone.h"
#include "client/words/name.h"
#include "client/words/time.h"
#include "services/mailer/draft.h"
#include "shared/todo/meetings.h"

#define MARK_BYTES 8u

/* The fields of meeting.get whose changes are told. Each has a message. */
static const char *const parts[] = {"title",  "next",   "for_ms",    "place",
                                    "agenda", "repeat", "exceptions"};

static const char *mark_of(struct answer value)
{
    uint8_t hash[AUTH_SHA256_BYTES];
    const char *text = scope_own(value.scope, json_dumps(value.json, JSON_ENCODE_ANY), free);
    auth_sha256(slice_of_text(text == NULL ? "" : text), hash);
    return scope_hex(value.scope, slice_of(hash, MARK_BYTES));
}

/* Records the meeting as told, and returns the names of the parts that have changed. Moves the
 * earlier record into the item, for further attempts, unless its occurrence is over. */
static struct answer find_changes(struct draft *draft, struct answer item, struct answer meeting)
{
    struct scope *scope = draft->scope;
    struct answer records = answer_field_object(draft->fields, "meetings");
    struct answer record = answer_field(records, answer_text(item, "id"));
    uint64_t next_ms = answer_u64(meeting, "next");
    if (!answer_has(item, "before")) {
        bool is_current = answer_u64(record, "2.at") > draft->now_ms ||
                          answer_u64(record, "2.at") == next_ms;
        mailer_set(item, "before",
                   is_current && record.json != NULL ? json_incref(answer_at(record, "2").json)
                                                     : json_object());
    }
    struct answer before = answer_at(item, "before");
    struct answer marks = answer_own(scope, json_pack("{s:I}", "at", (json_int_t)next_ms));
    struct answer changes = words_list(scope);
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        const char *mark = mark_of(answer_at(meeting, parts[i]));
        mailer_set(marks, parts[i], json_string(mark));
        if (answer_has(before, "at") && !answer_is(before, parts[i], mark)) {
            words_add(changes, words_lookup(scope, "mail.meeting.part.", parts[i], ""));
        }
    }
    mailer_set(
        records, answer_text(item, "id"),
        json_pack("[I, i, O]", (json_int_t)next_ms + (json_int_t)LIMIT_MEETING_MS, 1, marks.json));
    return changes;
}

/* Returns the beginning that is cancelled, or 0. `was_ms` is the one that the member expects. */
static uint64_t find_cancelled(struct answer meeting, struct answer listed, uint64_t was_ms)
{
    answer_foreach (exception, meeting, "exceptions") {
        if (answer_is(exception, "status", "cancelled") && answer_u64(exception, "at") == was_ms) {
            return was_ms;
        }
    }
    return answer_has(meeting, "next") ? 0 : answer_u64(listed, "due");
}

const char *compose_meeting(struct draft *draft, struct answer item, struct answer listed)
{
    struct scope *scope = draft->scope;
    struct answer meeting = checked(draft, meetings_ask(draft->mailer->cli, listed));
    if (meeting.json == NULL) {
        return NULL;
    }
    struct answer changes = find_changes(draft, item, meeting);
    bool has_changed = answer_count(changes, "") > 0;
    uint64_t was_ms = answer_u64(item, "before.at");
    if (answer_has(item, "before.at") && !has_changed && answer_is(item, "topic", "meetings") &&
        (answer_has(item, "if_changed") ||
         answer_u64(listed, "since") == answer_u64(meeting, "changed"))) {
        return NULL; /* an edit has changed nothing, or was told already */
    }
    if (!answer_has(draft->fields, "zone") &&
        timezone_installed(answer_text(meeting, "zone.name"))) {
        (void)!hours_use_zone(answer_text(meeting, "zone.name"));
    }
    uint64_t off_ms = find_cancelled(meeting, listed, was_ms);
    bool is_off = off_ms != 0;
    uint64_t at_ms = is_off ? off_ms : answer_u64(meeting, "next");
    const char *title = words_of_part(scope, answer_text(meeting, "id"), safe(meeting, "title"));
    const char *subject = words_say(scope,
                                    is_off        ? "mail.meeting.cancelled"
                                    : has_changed ? "mail.meeting.changed"
                                    : was_ms != 0 ? "mail.meeting.reminder"
                                                  : "mail.meeting.called",
                                    "title", title, "time", words_date(scope, at_ms));
    struct answer lines = words_list(scope);
    words_add(lines, subject);
    if (has_changed && !is_off) {
        words_add(lines, words_say(scope, "mail.meeting.changes", "parts", words_and_all(changes)));
        words_add(lines,
                  was_ms == at_ms || was_ms == 0
                      ? ""
                      : words_say(scope, "mail.meeting.was", "time", words_date(scope, was_ms)));
    }
    say(draft, words_list_join(lines, "\n"), NULL);
    say(draft, words_list_join(meetings_lines(meeting, listed), "\n"), page_of_todo(listed));
    (void)!hours_use_zone(mailbox_zone(draft->mailer, draft->fields));
    return subject;
}
