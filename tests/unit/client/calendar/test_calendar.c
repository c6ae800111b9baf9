/* Tests calendars. The expected lines are written by hand from RFC 5545. Only their order is that
 * of the program. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <string.h>

#include "common/base/buffer.h"
#include "client/calendar/calendar.h"
#include "common/codec/utf8.h"
#include "unit/support/json_source.h"
#include "unit/support/machine_json.h"

#define NOW "'1785542400000'" /* 2026-08-01T00:00:00Z */

/* Writes the items to `text`, separated by commas. `items` ends with NULL. */
static const char *join(char *text, size_t size, const char *const *items)
{
    size_t used = 0;
    for (size_t i = 0; items[i] != NULL; i++) {
        int written = snprintf(text + used, size - used, "%s%s", i == 0 ? "" : ",", items[i]);
        assert_true(written > 0 && (size_t)written < size - used);
        used += (size_t)written;
    }
    return text;
}

/* The answers of a cluster, in the notation of machine_json.h. Only the list of tasks can have a
 * second page. */
struct answers {
    const char *meetings, *polls, *cancelled, *proposals, *tasks, *more_tasks, *finished;
    const char *failing; /* the method that fails, or NULL */
    char asked[2048];    /* the queries with their params, except those about members */
};

static const char *answer_to(const struct answers *answers, const char *method,
                             const json_t *params)
{
    const char *state = json_string_value(json_object_get(params, "state"));
    const char *after = json_string_value(json_object_get(params, "after"));
    if (strcmp(method, "meeting.list") == 0) {
        return answers->meetings;
    }
    if (strcmp(method, "poll.list") == 0) {
        return strcmp(state, "open") == 0 ? answers->polls : answers->cancelled;
    }
    if (strcmp(method, "proposal.list") == 0) {
        return answers->proposals;
    }
    assert_string_equal(method, "task.list");
    return json_object_get(params, "finished_since") != NULL ? answers->finished
           : after == NULL                                   ? answers->tasks
                                                             : answers->more_tasks;
}

static json_t *ask(void *context, const char *method, json_t *params)
{
    struct answers *answers = context;
    if (strncmp(method, "member.", strlen("member.")) != 0) {
        char *text = json_dumps(params, JSON_SORT_KEYS | JSON_COMPACT | JSON_ENCODE_ANY);
        size_t used = strlen(answers->asked);
        snprintf(answers->asked + used, sizeof answers->asked - used, "%s %s\n", method,
                 text == NULL ? "" : text);
        free(text);
    }
    json_t *answer = NULL;
    if (answers->failing != NULL && strcmp(answers->failing, method) == 0) {
        return NULL;
    }
    if (strcmp(method, "cluster.get") == 0) {
        answer = machine_json("{'name': 'hive', 'cluster': 'c0ffee', 'time': " NOW "}");
    } else if (strcmp(method, "member.get") == 0) {
        const char *id = json_string_value(json_object_get(params, "id"));
        answer = machine_json(
            "{'id': '%s', 'name': '%s', 'classes': ['expert:ai'], 'roles': ['author']}", id,
            strcmp(id, "bob") == 0 ? "Bob Lee" : "");
    } else if (strcmp(method, "member.list") == 0) {
        answer = machine_json("{'items': [], 'more': false}");
    } else {
        const char *items = answer_to(answers, method, params);
        answer = machine_json(
            "{'items': [%s], 'more': %s}", items == NULL ? "" : items,
            items != NULL && items == answers->tasks && answers->more_tasks != NULL ? "true"
                                                                                    : "false");
    }
    return answer;
}

/* Checks the lines by RFC 5545, section 3.1: they end with CR LF and have at most 75 bytes. Then
 * joins folded lines, and replaces CR LF with LF. */
static void unfold(struct buffer *text)
{
    size_t size = 0;
    size_t line = 0;
    for (size_t i = 0; i < text->size; i++) {
        if (text->data[i] != '\r') {
            assert_int_not_equal(text->data[i], '\n');
            text->data[size++] = text->data[i];
            assert_true(++line <= 75);
            continue;
        }
        assert_true(i + 1 < text->size && text->data[i + 1] == '\n');
        i++;
        line = 0;
        if (i + 1 < text->size && text->data[i + 1] == ' ') {
            i++;
            line = 1;
        } else {
            text->data[size++] = '\n';
        }
    }
    text->size = size;
    assert_true(codec_utf8_valid(buffer_slice(text)));
}

/* Expects a calendar with this name and these events. `events` ends with NULL. */
static void expect(struct answers *answers, const struct calendar_options *options,
                   const char *name, const char *const *events)
{
    struct json_source fake;
    struct source *source = json_source_open(&fake, ask, answers);
    struct buffer text;
    struct buffer expected;
    size_t count;
    size_t event_count = 0;
    buffer_init(&text, 1u << 20);
    buffer_init(&expected, 1u << 20);
    assert_null(calendar_make(source, options, &text, &count));
    (void)json_source_close(&fake, answer_borrow(NULL, NULL));
    unfold(&text);
    buffer_append(&text, "", 1);
    buffer_append_text(&expected,
                       "BEGIN:VCALENDAR\nVERSION:2.0\nPRODID:-//Conclave//Calendar//EN\nNAME:");
    buffer_append_text(&expected, name);
    buffer_append_text(&expected, "\nX-WR-CALNAME:");
    buffer_append_text(&expected, name);
    buffer_append_text(&expected, "\nREFRESH-INTERVAL;VALUE=DURATION:PT1H\nX-PUBLISHED-TTL:PT1H\n");
    for (; events[event_count] != NULL; event_count++) {
        buffer_append_text(&expected, events[event_count]);
    }
    buffer_append_text(&expected, "END:VCALENDAR\n");
    buffer_append(&expected, "", 1);
    assert_string_equal((char *)text.data, (char *)expected.data);
    assert_int_equal(count, event_count);
    buffer_close(&text);
    buffer_close(&expected);
}

static const struct calendar_options everything = {.member = NULL};

/* The place and the last topic are from an example in RFC 5545, section 3.3.11. */
static void meetings(void **state)
{
    (void)state;
    struct answers answers = {
        .meetings =
            "{'id': 'weekly', 'title': 'Weekly, at 5; all', 'at': '1785776400000', "
            "'for_ms': '5400000', 'repeat': 'weekly', 'place': 'Conference Room - 3B', "
            "'agenda': ['proposal/P-001', 'Come Prepared.'], 'status': 'called', 'reason': null, "
            "'sequence': '2', 'changed': '1782909015999'},"
            "{'id': 'board', 'title': 'Board', 'at': '1784541600000', 'for_ms': '999', "
            "'repeat': 'monthly', 'place': null, 'agenda': [], 'status': 'cancelled', "
            "'reason': 'Holidays', 'sequence': '1', 'changed': '1784541600000'},"
            /* over for more than a month, so it is left out */
            "{'id': 'past', 'title': 'Past', 'at': '1782777600000', 'for_ms': '60000', "
            "'repeat': null, 'place': null, 'agenda': [], 'status': 'called', 'reason': null, "
            "'sequence': '0', 'changed': '1'}"};
    static const char *const events[] = {
        "BEGIN:VEVENT\n"
        "UID:meeting-weekly@c0ffee\n"
        "DTSTAMP:20260701T123015Z\n"
        "LAST-MODIFIED:20260701T123015Z\n"
        "SEQUENCE:2\n"
        "DTSTART:20260803T170000Z\n"
        "DTEND:20260803T183000Z\n"
        "RRULE:FREQ=WEEKLY\n"
        "SUMMARY:Weekly\\, at 5\\; all\n"
        "DESCRIPTION:1. proposal/P-001\\n2. Come Prepared.\\nconclave meeting show weekly\n"
        "LOCATION:Conference Room - 3B\n"
        "STATUS:CONFIRMED\n"
        "TRANSP:OPAQUE\n"
        "END:VEVENT\n",
        "BEGIN:VEVENT\n"
        "UID:meeting-board@c0ffee\n"
        "DTSTAMP:20260720T100000Z\n"
        "LAST-MODIFIED:20260720T100000Z\n"
        "SEQUENCE:1\n"
        "DTSTART:20260720T100000Z\n"
        "DTEND:20260720T100001Z\n"
        "RRULE:FREQ=MONTHLY\n"
        "SUMMARY:Cancelled: Board\n"
        "DESCRIPTION:Reason: Holidays\\nconclave meeting show board\n"
        "STATUS:CANCELLED\n"
        "TRANSP:TRANSPARENT\n"
        "END:VEVENT\n",
        NULL};
    expect(&answers, &everything, "hive", events);
}

#define REPEATING(id_)                                                                          \
    "{'id': '" id_ "', 'title': 'T', 'at': '1785776400000', 'for_ms': '60000', 'repeat': '" id_ \
    "', 'place': null, 'agenda': [], 'status': 'called', 'reason': null, 'sequence': '0', "     \
    "'changed': '1782909015999'}"
#define REPEATING_EVENT(id_, rule_)                                          \
    "BEGIN:VEVENT\nUID:meeting-" id_ "@c0ffee\nDTSTAMP:20260701T123015Z\n"   \
    "LAST-MODIFIED:20260701T123015Z\nSEQUENCE:0\nDTSTART:20260803T170000Z\n" \
    "DTEND:20260803T170100Z\nRRULE:" rule_ "\nSUMMARY:T\n"                   \
    "DESCRIPTION:conclave meeting show " id_ "\nSTATUS:CONFIRMED\nTRANSP:OPAQUE\nEND:VEVENT\n"

/* The rules are those of RFC 5545, section 3.3.10. */
static void quarters_and_years(void **state)
{
    (void)state;
    struct answers answers = {.meetings = REPEATING("quarterly") "," REPEATING("yearly")};
    static const char *const events[] = {REPEATING_EVENT("quarterly", "FREQ=MONTHLY;INTERVAL=3"),
                                         REPEATING_EVENT("yearly", "FREQ=YEARLY"), NULL};
    expect(&answers, &everything, "hive", events);
}

/* The event of a deadline on 3 August at 17:00 UTC. The object with the deadline has the title
 * "T". */
#define DEADLINE(uid_, stamp_, sequence_, what_, description_, status_) \
    "BEGIN:VEVENT\n"                                                    \
    "UID:" uid_ "@c0ffee\n"                                             \
    "DTSTAMP:" stamp_ "\n"                                              \
    "LAST-MODIFIED:" stamp_ "\n"                                        \
    "SEQUENCE:" sequence_ "\n"                                          \
    "DTSTART:20260803T170000Z\n"                                        \
    "DTEND:20260803T171500Z\n"                                          \
    "SUMMARY:" what_ "T\n"                                              \
    "DESCRIPTION:" description_ "\n"                                    \
    "STATUS:" status_ "\n"                                              \
    "TRANSP:TRANSPARENT\n"                                              \
    "END:VEVENT\n"
#define JULY_1  "20260701T123015Z"
#define JULY_20 "20260720T100000Z"

#define IN_ZONE(id_, at_, local_, zone_, exceptions_)                              \
    "{'id': '" id_ "', 'title': 'T', 'at': '" at_ "', 'local': '" local_           \
    "', 'for_ms': '90000000', "                                                    \
    "'repeat': 'weekly', 'status': 'called', 'sequence': '3', 'changed': '1000', " \
    "'zone': {'name': 'Far/Away', " zone_ "}, 'exceptions': [" exceptions_ "]}"
#define EVENT_IN_ZONE(id_, times_, more_)                                  \
    "BEGIN:VEVENT\nUID:meeting-" id_ "@c0ffee\nDTSTAMP:19700101T000001Z\n" \
    "LAST-MODIFIED:19700101T000001Z\nSEQUENCE:3\n" times_ "SUMMARY:T\n"    \
    "DESCRIPTION:conclave meeting show " id_ more_                         \
    "\nSTATUS:CONFIRMED\nTRANSP:OPAQUE\nEND:VEVENT\n"
#define OBSERVANCE(kind_, onset_, from_, to_)                                                     \
    "BEGIN:" kind_ "\nDTSTART:" onset_ "\nTZOFFSETFROM:" from_ "\nTZOFFSETTO:" to_ "\nEND:" kind_ \
    "\n"

/* Clocks go back on 2026-10-25 at 01:00 UTC. Meeting "a" begins on November 2, and its zone lacks
 * that change. "b" begins on August 3, and shares the zone with "a". "c" has outdated rules. */
static void meetings_in_time_zones(void **state)
{
    (void)state;
    /* clang-format off */
    struct answers answers = {.meetings =
        IN_ZONE("a", "1793635200000", "1793638800000", "'offset': '3600'", "") ","
        IN_ZONE("b", "1785776400000", "1785783600000",
                "'offset': '7200', 'changes': [['1792890000000', '3600']]",
                "{'day': '2026-08-10', 'status': 'cancelled', 'at': '1786381200000'}, "
                "{'day': '2026-10-26', 'status': 'moved', 'at': '1793635200000', "
                "'reason': 'No room; sorry'}") ","
        IN_ZONE("c", "1785776400000", "1785783600000", "'offset': '7200'", "")};
    static const char *const events[] = {
        "BEGIN:VTIMEZONE\nTZID:Far/Away\n"
        OBSERVANCE("STANDARD", "19700101T000000", "+0200", "+0200")
        OBSERVANCE("STANDARD", "20261025T030000", "+0200", "+0100")
        "END:VTIMEZONE\n"
        "BEGIN:VTIMEZONE\nTZID:Far/Away (2)\n"
        OBSERVANCE("STANDARD", "19700101T000000", "+0200", "+0200")
        "END:VTIMEZONE\n"
        EVENT_IN_ZONE("a", "DTSTART;TZID=Far/Away:20261102T170000\nDURATION:PT25H\n"
                           "RRULE:FREQ=WEEKLY\n", ""),
        EVENT_IN_ZONE("b", "DTSTART;TZID=Far/Away:20260803T190000\nDURATION:PT25H\n"
                           "RRULE:FREQ=WEEKLY\nEXDATE;TZID=Far/Away:20260810T190000\n", "")
        EVENT_IN_ZONE("b", "RECURRENCE-ID;TZID=Far/Away:20261026T190000\n"
                           "DTSTART:20261102T160000Z\nDTEND:20261103T170000Z\n",
                      "\\nMoved: No room\\; sorry"),
        EVENT_IN_ZONE("c", "DTSTART;TZID=Far/Away (2):20260803T190000\nDURATION:PT25H\n"
                           "RRULE:FREQ=WEEKLY\n", ""),
        NULL};
    /* clang-format on */
    expect(&answers, &everything, "hive", events);
}

static void polls(void **state)
{
    (void)state;
    struct answers answers = {
        .polls = "{'id': 'lunch', 'title': 'T', 'state': 'open', 'opened_at': '1784541600000', "
                 "'closes_at': '1785776400000', 'closed_at': null}",
        .cancelled = "{'id': 'tea', 'title': 'T', 'state': 'cancelled', 'opened_at': '1', "
                     "'closes_at': '1785776400000', 'closed_at': '1784541600000'},"
                     "{'id': 'old', 'title': 'T', 'state': 'cancelled', 'opened_at': '1', "
                     "'closes_at': '1782777600000', 'closed_at': '2'}"};
    static const char *const events[] = {
        DEADLINE("poll-lunch", JULY_20, "0", "Vote closes: ", "conclave vote lunch", "CONFIRMED"),
        DEADLINE("poll-tea", JULY_20, "1", "Cancelled: Vote closes: ", "conclave poll show tea",
                 "CANCELLED"),
        NULL};
    expect(&answers, &everything, "hive", events);
}

static void tasks(void **state)
{
    (void)state;
#define TASK(number_, status_, due_)                                                           \
    "{'task': '" number_ "', 'place': 'p" number_ "', 'on': 'proposal/P-001', 'title': 'T', "  \
    "'status': '" status_ "', 'due': '" due_ "', 'changed': '1784541600000', 'changes': '3', " \
    "'owner': 'bob'}"
    static const char *const pages[][4] = {{TASK("1", "doing", "1785776400000"), "{'place': 'p2'}"},
                                           {TASK("3", "open", "0"), "{'place': 'p4'}"},
                                           {TASK("5", "dropped", "1782777600000"),
                                            TASK("6", "dropped", "1785776400000"),
                                            TASK("7", "done", "1785776400000")}};
    char items[3][1024];
    struct answers answers = {.tasks = join(items[0], sizeof items[0], pages[0]),
                              .more_tasks = join(items[1], sizeof items[1], pages[1]),
                              .finished = join(items[2], sizeof items[2], pages[2])};
    static const char *const events[] = {
        DEADLINE("task-1", JULY_20, "2", "Task due: ",
                 "For Bob Lee\\, on proposal/P-001\\nconclave task update 1 --status done",
                 "CONFIRMED"),
        DEADLINE("task-6", JULY_20, "2", "Cancelled: Task due: ",
                 "For Bob Lee\\, on proposal/P-001\\nconclave task show 6", "CANCELLED"),
        NULL};
    expect(&answers, &everything, "hive", events);
    assert_string_equal(
        answers.asked,
        "cluster.get {}\n"
        "meeting.list {\"from\":1782950400000,\"limit\":1000}\n"
        "poll.list {\"limit\":1000,\"state\":\"open\"}\n"
        "poll.list "
        "{\"limit\":1000,\"recent\":true,\"since\":1751328000000,\"state\":\"cancelled\"}\n"
        "proposal.list {\"limit\":1000,\"underway\":true}\n"
        "task.list {\"limit\":1000,\"unfinished\":true}\n"
        "task.list {\"after\":\"p2\",\"limit\":1000,\"unfinished\":true}\n"
        "task.list {\"finished_since\":1782950400000,\"limit\":1000}\n");
}

/* A proposal with two revisions, whose present step began on 1 July. */
#define PROPOSAL(id_, author_, revised_, kind_, by_, due_, report_)                        \
    "{'id': '" id_ "', 'title': 'T', 'author': '" author_                                  \
    "', 'revision': '2', 'revised': '" revised_ "', 'step': {'name': 's', 'kind': '" kind_ \
    "', 'state': 'active', 'by': '" by_ "', 'since': '1782909015000', 'due': '" due_       \
    "', 'report_due': '" report_ "'}}"
#define DUE "1785776400000"

static void steps_of_proposals(void **state)
{
    (void)state;
    static const char *const proposals[] = {
        PROPOSAL("P-1", "bob", "1", "review", "expert:ai", DUE, "0"),
        PROPOSAL("P-2", "bob", "1", "review", "chair", DUE, "0"),
        PROPOSAL("P-3", "bob", "1", "discussion", "", DUE, "0"),
        PROPOSAL("P-4", "bob", "1", "vote", "", DUE, "0"),
        PROPOSAL("P-5", "bob", "1", "work", "", DUE, DUE),
        PROPOSAL("P-6", "ada", "1784541600000", "work", "", "0", DUE),
        PROPOSAL("P-7", "ada", "1", "review", "chair", DUE, "0"),
        "{'id': 'P-8', 'author': 'ada', 'step': {'kind': 'review', 'state': 'returned', "
        "'due': '" DUE "'}}",
        "{'id': 'P-9', 'author': 'ada', 'step': null}",
        NULL};
    char items[4096];
#define STEP(id_, what_, command_)                                  \
    DEADLINE("step-" id_ "-1782909015000", JULY_1, "1", what_ ": ", \
             "Step s of proposal " id_ "\\nconclave " command_, "CONFIRMED")
#define REPORT(id_, author_, stamp_)                                                          \
    DEADLINE("report-" id_ "-" DUE, stamp_, "1", "Report due: ",                              \
             author_ " reports on the work for proposal " id_ "\\nconclave comment add " id_, \
             "CONFIRMED")
    static const char *const all[] = {STEP("P-1", "Review due", "proposal review P-1 --approve"),
                                      STEP("P-2", "Review due", "proposal review P-2 --approve"),
                                      STEP("P-3", "Discussion ends", "comment add P-3"),
                                      STEP("P-5", "Work due", "task list --on P-5"),
                                      REPORT("P-5", "Bob Lee", JULY_1),
                                      REPORT("P-6", "ada", JULY_20),
                                      STEP("P-7", "Review due", "proposal review P-7 --approve"),
                                      NULL};
    /* Ada is an expert for AI, but not a chair. She does not review her own proposal P-7. */
    static const char *const own[] = {STEP("P-1", "Review due", "proposal review P-1 --approve"),
                                      STEP("P-3", "Discussion ends", "comment add P-3"),
                                      REPORT("P-6", "ada", JULY_20),
                                      STEP("P-7", "Review due", "proposal show P-7"), NULL};
    struct answers answers = {.proposals = join(items, sizeof items, proposals)};
    expect(&answers, &everything, "hive", all);
    answers.asked[0] = '\0';
    expect(&answers, &(struct calendar_options){.member = "ada"}, "hive: ada", own);
    assert_string_equal(
        answers.asked,
        "cluster.get {}\n"
        "meeting.list {\"from\":1782950400000,\"limit\":1000}\n"
        "poll.list {\"limit\":1000,\"member\":\"ada\",\"state\":\"open\"}\n"
        "poll.list "
        "{\"limit\":1000,\"member\":\"ada\",\"recent\":true,\"since\":1751328000000,\"state\":"
        "\"cancelled\"}\n"
        "proposal.list {\"limit\":1000,\"underway\":true}\n"
        "task.list {\"limit\":1000,\"owner\":\"ada\",\"unfinished\":true}\n"
        "task.list {\"finished_since\":1782950400000,\"limit\":1000,\"owner\":\"ada\"}\n");
}

/* A text written by a user must not begin a new line or property. */
static void texts_stay_texts(void **state)
{
    (void)state;
    /* The longest title has 256 bytes: "bee", 63 bees of four bytes each, and the "T" added
     * below. */
#define BEES_7                                                                         \
    "\xf0\x9f\x90\x9d\xf0\x9f\x90\x9d\xf0\x9f\x90\x9d\xf0\x9f\x90\x9d\xf0\x9f\x90\x9d" \
    "\xf0\x9f\x90\x9d\xf0\x9f\x90\x9d"
#define BEES_63 BEES_7 BEES_7 BEES_7 BEES_7 BEES_7 BEES_7 BEES_7 BEES_7 BEES_7
    static const struct {
        const char *title, *expected;
    } cases[] = {
        {"a\\nEND:VEVENT", "a END:VEVENT"},
        {"a\\r\\n b", "a  b"},
        {"tab\\there", "tab here"},
        {"back\\\\slash, \\\"quoted\\\"; 50 % : x", "back\\\\slash\\, \"quoted\"\\; 50 % : x"},
        {"\\u0007\\u001b[31m\\u007f\\u0085\\u202ez",
         "\\\\x07\\\\x1b[31m\\\\x7f\\\\u0085\\\\u202ez"},
        {"bee" BEES_63, "bee" BEES_63},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char poll[1024];
        char event[2048];
        snprintf(poll, sizeof poll,
                 "{'id': 'p', 'title': '%sT', 'state': 'open', 'opened_at': '0', "
                 "'closes_at': '" DUE "'}",
                 cases[i].title);
        snprintf(event, sizeof event,
                 DEADLINE("poll-p", "19700101T000000Z", "0", "Vote closes: %s", "conclave vote p",
                          "CONFIRMED"),
                 cases[i].expected);
        struct answers answers = {.polls = poll};
        expect(&answers, &everything, "hive", (const char *const[]){event, NULL});
    }
}

static void reminders(void **state)
{
    (void)state;
    struct answers answers = {
        .polls = "{'id': 'p', 'title': 'P', 'state': 'open', 'opened_at': '0', 'closes_at': "
                 "'1785776400000'},"
                 /* left out, because iCalendar has no years after 9999 */
                 "{'id': 'q', 'title': 'Q', 'state': 'open', 'opened_at': '0', 'closes_at': "
                 "'18446744073709551615'}"};
    static const char *const events[] = {"BEGIN:VEVENT\n"
                                         "UID:poll-p@c0ffee\n"
                                         "DTSTAMP:19700101T000000Z\n"
                                         "LAST-MODIFIED:19700101T000000Z\n"
                                         "SEQUENCE:0\n"
                                         "DTSTART:20260803T170000Z\n"
                                         "DTEND:20260803T171500Z\n"
                                         "SUMMARY:Vote closes: P\n"
                                         "DESCRIPTION:conclave vote p\n"
                                         "STATUS:CONFIRMED\n"
                                         "TRANSP:TRANSPARENT\n"
                                         "BEGIN:VALARM\n"
                                         "ACTION:DISPLAY\n"
                                         "TRIGGER:-PT1H30M\n"
                                         "DESCRIPTION:Vote closes: P\n"
                                         "END:VALARM\n"
                                         "END:VEVENT\n",
                                         NULL};
    expect(&answers, &(struct calendar_options){.remind_ms = 90u * 60000u}, "hive", events);
}

static void failed_queries(void **state)
{
    (void)state;
    static const char *const methods[] = {"cluster.get", "member.get", "meeting.list", "task.list"};
    for (size_t i = 0; i < sizeof methods / sizeof methods[0]; i++) {
        struct answers answers = {.failing = methods[i]};
        struct json_source fake;
        struct source *source = json_source_open(&fake, ask, &answers);
        struct buffer text;
        size_t events;
        buffer_init(&text, 1u << 20);
        const char *problem =
            calendar_make(source, &(struct calendar_options){.member = "ada"}, &text, &events);
        assert_string_equal(problem, "");
        assert_int_equal(text.size, 0);
        buffer_close(&text);
        assert_null(json_source_close(&fake, calendar_list(source, "ada")));
    }
}

static void events_as_json(void **state)
{
    (void)state;
    struct answers answers = {
        .polls = "{'id': 'lunch', 'title': 'T <b>', 'state': 'open', 'opened_at': '1784541600000', "
                 "'closes_at': '1785776400000', 'closed_at': null}"};
    struct json_source fake;
    struct source *source = json_source_open(&fake, ask, &answers);
    json_t *list = json_source_close(&fake, calendar_list(source, NULL));
    const json_t *items = json_object_get(list, "items");
    const json_t *event = json_array_get(items, 0);
    assert_int_equal(json_array_size(items), 1);
    assert_int_equal(strncmp(json_string_value(json_object_get(event, "uid")), "poll-lunch@", 11),
                     0);
    assert_string_equal(json_string_value(json_object_get(event, "title")), "Vote closes: T <b>");
    assert_string_equal(json_string_value(json_object_get(event, "at")), "1785776400000");
    assert_true(json_is_false(json_object_get(event, "cancelled")));
    json_decref(list);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(meetings),
        cmocka_unit_test(quarters_and_years),
        cmocka_unit_test(meetings_in_time_zones),
        cmocka_unit_test(polls),
        cmocka_unit_test(tasks),
        cmocka_unit_test(steps_of_proposals),
        cmocka_unit_test(texts_stay_texts),
        cmocka_unit_test(reminders),
        cmocka_unit_test(failed_queries),
        cmocka_unit_test(events_as_json),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
