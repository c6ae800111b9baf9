/* Makes the state. */
#include "fuzz/state.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

#include "common/base/numbers.h"
#include "common/codec/writer.h"
#include "fuzz/state_bound.h"
#include "fuzz/state_hidden.h"
#include "fuzz/state_options.h"
#include "common/json/convert.h"
#include "common/schema/schema.h"
#include "support/scratch.h"

#define STATES 4u

/* The state before the upgrade, the one that was upgraded, the one with a constitution, and the one
 * with hidden polls. */
static struct machine_fixture fixtures[STATES];
static char directories[STATES][SCRATCH_PATH_BYTES]; /* empty if the state was not created */
static struct machine_fixture *fixture;              /* the state that is being created */

const char *const fuzz_authors[FUZZ_AUTHORS] = {"chair", "ann", "bob",    "cid", "dan",
                                                "eve",   "zoe", "second", "ivy", "max"};

/* Names and values inside of nested maps, ids of the state, and other values. */
static const char *const more_words[] = {"class",
                                         "active",
                                         "method",
                                         "yesno",
                                         "score",
                                         "min",
                                         "max",
                                         "pass",
                                         "quorum",
                                         "base",
                                         "cast",
                                         "eligible",
                                         "heads",
                                         ">",
                                         ">=",
                                         "veto",
                                         "trigger",
                                         "explicit",
                                         "share_of",
                                         "roll",
                                         "answered",
                                         "reject",
                                         "revise",
                                         "experts",
                                         "domain",
                                         "approvals",
                                         "objections",
                                         "rationale",
                                         "mode",
                                         "required",
                                         "sections",
                                         "revote",
                                         "final",
                                         "last",
                                         "early_close",
                                         "min_open_ms",
                                         "justification",
                                         "source",
                                         "sha256",
                                         "file",
                                         "bytes",
                                         "q",
                                         "a",
                                         "why",
                                         "review",
                                         "approve",
                                         "object",
                                         "yes",
                                         "no",
                                         "abstain",
                                         "supersedes",
                                         "open",
                                         "closed",
                                         "draft",
                                         "g",
                                         "x",
                                         "expert:x",
                                         "ann",
                                         "bob",
                                         "cid",
                                         "eve",
                                         "p",
                                         "s",
                                         "v",
                                         "e",
                                         "old",
                                         "done",
                                         "q1",
                                         "q2",
                                         "q3",
                                         "prop",
                                         "address",
                                         "voter",
                                         "standby",
                                         "127.0.0.1:7104",
                                         "suspended",
                                         "applicant",
                                         "admits",
                                         "steps",
                                         "discussion",
                                         "vote",
                                         "work",
                                         "at_least",
                                         "at_most",
                                         "within",
                                         "late",
                                         "return",
                                         "next",
                                         "open_for",
                                         "policies",
                                         "report_every",
                                         "keep_reviews",
                                         "quick",
                                         "talked",
                                         "voted",
                                         "worked",
                                         "returned",
                                         "proposal/talked",
                                         "poll/p",
                                         "decision/done/q1",
                                         "meeting/weekly",
                                         "question",
                                         "concern",
                                         "weekly",
                                         "monthly",
                                         "approval",
                                         "ranked",
                                         "stv",
                                         "unranked",
                                         "skip",
                                         "none",
                                         "tie",
                                         "said",
                                         "listed",
                                         "most",
                                         "options",
                                         "winners",
                                         "order",
                                         "shuffled",
                                         "fixed",
                                         "quorum",
                                         "by",
                                         "model",
                                         "version",
                                         "prompt",
                                         "m-1",
                                         "art",
                                         "fox",
                                         "owl",
                                         "cat",
                                         "some",
                                         "rate",
                                         "team",
                                         "guarded",
                                         "seats",
                                         "which",
                                         "chosen",
                                         "groups",
                                         "powers",
                                         "tracks",
                                         "meetings",
                                         "term",
                                         "holdover",
                                         "initial",
                                         "managers",
                                         "may",
                                         "recuse",
                                         "repeal",
                                         "max_open",
                                         "default_category",
                                         "second_call",
                                         "enact",
                                         "ignore",
                                         "applicants",
                                         "$author",
                                         "$member",
                                         "group:g",
                                         "polls:g",
                                         "membership",
                                         "board",
                                         "group.add",
                                         "group.elect",
                                         "group.remove",
                                         "member.update",
                                         "constitution.apply",
                                         "sealed",
                                         "secret",
                                         "tr1",
                                         "tr2",
                                         "sharing",
                                         "mixing",
                                         "counting"};

#define WORDS_MAX 704u

static const char *words[WORDS_MAX + 1];
static size_t word_count;

static void add_word(const char *word)
{
    size_t i = 0;
    while (i < word_count && strcmp(words[i], word) != 0) {
        i++;
    }
    ASSERT(i < WORDS_MAX);
    words[i] = word;
    word_count += i == word_count;
}

static void add_fields(const struct schema_field *field)
{
    for (; field->name != NULL; field++) {
        add_word(field->name);
    }
}

const char *const *fuzz_words(void)
{
    size_t count;
    if (word_count > 0) {
        return words;
    }
    const struct schema_command *commands = schema_commands(&count);
    for (size_t i = 0; i < count; i++) {
        add_fields(commands[i].fields());
    }
    const struct schema_query *queries = schema_queries(&count);
    for (size_t i = 0; i < count; i++) {
        add_fields(queries[i].fields());
    }
    for (size_t i = 0; i < COUNT_OF(more_words); i++) {
        add_word(more_words[i]);
    }
    return words;
}

static void clean_up(void)
{
    for (size_t i = 0; i < STATES; i++) {
        if (directories[i][0] != '\0') {
            scratch_remove(directories[i]);
        }
    }
}

static void ok(const char *author, const char *kind, const char *body)
{
    (void)machine_ok(fixture, author, kind, "%s", body);
    fixture->time_ms += 10;
}

static void make_people(void)
{
    static const char *const more[] = {"'classes': ['g']", "'weight': 2, 'roles': ['expert:x']",
                                       "'classes': ['g', 'h'], 'name': 'Cid'", "'classes': ['h']",
                                       "'weight': 5"};
    for (size_t i = 0; i < sizeof more / sizeof *more; i++) {
        const char *id = fuzz_authors[i + 1];
        (void)machine_ok(fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s', %s}", id,
                         machine_key(id), more[i]);
    }
    (void)machine_ok(fixture, "chair", "member.admit",
                     "{'id': 'second', 'key': '%s', 'roles': "
                     "['chair']}",
                     machine_key("second"));
    ok("chair", "member.update", "{'id': 'dan', 'status': 'suspended'}");
}

static void make_policies(void)
{
    static const char *const bodies[] = {
        "{'id': 'yesno', 'policy': {'method': 'yesno', 'pass': [1, 2, '>']}}",
        "{'id': 'score', 'policy': {'method': 'score', 'min': 1, 'max': 10, "
        "'pass': [60, 100, '>=']}}",
        "{'id': 'veto', 'policy': {'method': 'yesno', 'base': 'cast', 'pass': [1, 2, '>'], 'veto': "
        "{'class': 'g', 'trigger': 'explicit', 'justification': 4, 'share_of': 'answered', "
        "'reject': [2, 3], 'revise': [1, 3]}}}",
        "{'id': 'experts', 'policy': {'method': 'yesno', 'pass': [1, 2, '>'], 'experts': "
        "{'domain': 'x', 'approvals': 1, 'objections': 0}, 'revote': 'final', 'early_close': "
        "{'min_open_ms': 5}}}",
    };
    for (size_t i = 0; i < sizeof bodies / sizeof *bodies; i++) {
        ok("chair", "policy.put", bodies[i]);
    }
}

static void make_polls(void)
{
    ok("ann", "proposal.submit", "{'id': 'prop', 'title': 'A proposal', 'body': 'text'}");
    ok("bob", "proposal.submit", "{'id': 'way', 'title': 'Accepted', 'body': 'text'}");
    ok("chair", "poll.open",
       "{'id': 'done', 'title': 'Done', 'open_for_ms': 1000, 'questions': "
       "[{'id': 'q1', 'title': 'T', 'policy': 'yesno', 'proposal': 'way'}]}");
    ok("eve", "ballot.cast", "{'poll': 'done', 'answers': [{'q': 'q1', 'a': 'yes'}]}");
    fixture->time_ms += 2000;
    (void)machine_close_due(fixture);
    /* what the examples of src/common/schema are about */
    ok("ann", "proposal.submit", "{'id': 'P-001', 'title': 'An example', 'body': 'text'}");
    ok("chair", "poll.open",
       "{'id': 'lunch', 'title': 'Lunch', 'open_for_ms': 100000, 'questions': "
       "[{'id': 'pizza', 'title': 'Pizza?', 'policy': 'yesno'}]}");
    ok("bob", "ballot.cast", "{'poll': 'lunch', 'answers': [{'q': 'pizza', 'a': 'no'}]}");
    ok("chair", "poll.open",
       "{'id': 'p', 'title': 'P', 'open_for_ms': 100000, 'questions': "
       "[{'id': 'q1', 'title': 'T', 'policy': 'yesno'}]}");
    ok("chair", "poll.open",
       "{'id': 's', 'title': 'S', 'open_for_ms': 100000, 'questions': "
       "[{'id': 'q1', 'title': 'T', 'policy': 'score'}, {'id': 'q2', 'title': 'T', 'policy': "
       "'score'}]}");
    ok("chair", "poll.open",
       "{'id': 'v', 'title': 'V', 'open_for_ms': 50000, 'questions': "
       "[{'id': 'q1', 'title': 'T', 'policy': 'veto'}]}");
    ok("chair", "poll.open",
       "{'id': 'e', 'title': 'E', 'open_for_ms': 50000, 'classes': ['g'], "
       "'questions': [{'id': 'q1', 'title': 'T', 'policy': 'experts'}]}");
    ok("chair", "poll.open",
       "{'id': 'old', 'title': 'Old', 'open_for_ms': 1000, 'imported': "
       "{'source': 'minutes/1', 'sha256': "
       "'hex:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a'}, 'questions': "
       "[{'id': 'q1', 'title': 'T', 'policy': 'yesno'}]}");
    ok("cid", "ballot.cast", "{'poll': 'p', 'answers': [{'q': 'q1', 'a': 'no', 'why': 'no'}]}");
    ok("cid", "ballot.cast", "{'poll': 's', 'answers': [{'q': 'q1', 'a': 10}]}");
}

/* --- Objects of state machine version 4 --- */

static void make_tracks(void)
{
    static const char *const on_tracks[] = {"checked", "returned", "talked",
                                            "voted",   "worked",   "over"};
    static const char *const moves[][2] = {
        {"talked", "talk"}, {"voted", "vote"}, {"worked", "work"}, {"over", "done"}};
    ok("chair", "track.put",
       "{'id': 'quick', 'track': {'title': 'Quick', 'categories': ['art'], 'steps': [{'name': "
       "'check', 'kind': 'review', 'by': 'expert:x', 'approvals': 1, 'objections': 0, 'within': "
       "100000, 'late': 'return'}, {'name': 'talk', 'kind': 'discussion', 'at_least': 1000, "
       "'at_most': 100000, 'late': 'next'}, {'name': 'vote', 'kind': 'vote', 'policy': 'yesno', "
       "'open_for': 50000}, {'name': 'work', 'kind': 'work', 'within': 100000, 'report_every': "
       "1000, 'late': 'escalate'}]}}");
    for (size_t i = 0; i < sizeof on_tracks / sizeof *on_tracks; i++) {
        (void)machine_ok(fixture, "ann", "proposal.submit",
                         "{'id': '%s', 'title': 'T', 'body': 'text', 'category': 'art'}",
                         on_tracks[i]);
    }
    for (size_t i = 0; i < sizeof moves / sizeof *moves; i++) {
        (void)machine_ok(fixture, "chair", "proposal.move", "{'id': '%s', 'to': '%s', 'why': 'w'}",
                         moves[i][0], moves[i][1]);
    }
    ok("bob", "proposal.review", "{'id': 'returned', 'verdict': 'object', 'reason': 'No.'}");
    ok("ann", "proposal.submit",
       "{'id': 'P-003', 'title': 'An example', 'body': 'text', 'track': 'charter'}");
    (void)machine_ok(fixture, "chair", "member.admit",
                     "{'id': 'ivy', 'key': '%s', 'status': 'applicant'}", machine_key("ivy"));
    ok("ivy", "proposal.submit",
       "{'id': 'join', 'title': 'Me', 'body': 'text', 'track': 'membership'}");
}

/* Adds comments and tasks. The examples in src/common/schema refer to comments 1 to 3 and task 1.
 */
static void make_discussion(void)
{
    ok("chair", "comment.add",
       "{'on': 'proposal/P-001', 'kind': 'question', 'body': 'Who pays, @bob?'}");
    ok("chair", "comment.add",
       "{'on': 'proposal/P-001', 'kind': 'concern', 'body': 'It is dear.'}");
    ok("chair", "comment.resolve", "{'comment': 2}");
    ok("bob", "comment.add", "{'on': 'proposal/P-001', 'reply_to': 1, 'body': 'Dora does.'}");
    ok("chair", "comment.hide", "{'comment': 3, 'reason': 'Names a private person'}");
    ok("ivy", "comment.add", "{'on': 'decision/done/q1', 'body': 'Good.'}");
    ok("ann", "comment.add", "{'on': 'poll/p', 'voter': 'cid', 'body': 'Why not?'}");
    ok("bob", "comment.add", "{'on': 'proposal/talked', 'kind': 'concern', 'body': 'Wait.'}");
    ok("chair", "task.add", "{'on': 'proposal/P-001', 'title': 'Cook', 'owner': 'bob'}");
    ok("chair", "task.add", "{'on': 'decision/done/q1', 'title': 'Eat', 'owner': 'ann'}");
    ok("ann", "task.update", "{'task': 2, 'status': 'done', 'note': 'It was warm.'}");
    ok("ann", "task.add", "{'on': 'proposal/worked', 'title': 'Rest', 'owner': 'ivy'}");
    ok("chair", "task.add",
       "{'on': 'proposal/worked', 'title': 'Clean', 'owner': 'bob', 'due': 5000000}");
}

static void make_meetings(void)
{
    ok("chair", "meeting.call",
       "{'id': 'weekly', 'title': 'Weekly', 'at': 5000000, 'for_ms': 60000, 'repeat': 'weekly', "
       "'agenda': ['Holidays', 'proposal/P-001', 'poll/p']}");
    ok("chair", "meeting.call", "{'id': 'once', 'title': 'Once', 'at': 5000000, 'for_ms': 60000}");
    ok("chair", "meeting.cancel", "{'id': 'once', 'reason': 'Nobody can come.'}");
    ok("chair", "comment.add", "{'on': 'meeting/weekly', 'body': 'Bring a chair.'}");
    ok("bob", "task.add", "{'on': 'meeting/weekly', 'title': 'Bring a table', 'owner': 'bob'}");
}

/* Creates the state that all have in common. Returns false if it exists already. */
static bool begin(size_t i)
{
    if (directories[i][0] != '\0') {
        return false;
    }
    ASSERT(fixture != NULL || atexit(clean_up) == 0);
    fixture = &fixtures[i];
    scratch_make(directories[i]);
    return true;
}

/* Does the same, and fills the state under state machine version 2. */
static bool create(size_t i)
{
    if (!begin(i)) {
        return false;
    }
    machine_open(fixture, directories[i]);
    make_people();
    make_policies();
    make_polls();
    return true;
}

struct machine_fixture *fuzz_state_before_upgrade(void)
{
    (void)create(0);
    return &fixtures[0];
}

static void make_version_4(void)
{
    fixture->later_batches = true; /* cluster.upgrade needs batches of version 2 */
    ok("chair", "cluster.upgrade", "{'rules': 4}");
    make_tracks();
    make_discussion();
    make_meetings();
    state_options_make(fixture);
}

struct machine_fixture *fuzz_state(void)
{
    if (create(1)) {
        make_version_4();
    }
    return &fixtures[1];
}

struct machine_fixture *fuzz_state_bound(void)
{
    if (create(2)) {
        make_version_4();
        state_bound_make(fixture);
    }
    return &fixtures[2];
}

struct machine_fixture *fuzz_state_hidden(void)
{
    if (begin(3)) {
        machine_open_rules(fixture, directories[3], 5);
        state_hidden_make(fixture);
    }
    return &fixtures[3];
}

/* --- JSON to MessagePack: texts "hex:..." stand for bytes, "asked" for the hash of what the poll
 * `which` asks, and "in force" for the hash of the constitution --- */

static void pack(struct buffer *buffer, const json_t *value)
{
    const char *text = json_string_value(value);
    if (text != NULL && strncmp(text, "hex:", 4) == 0) {
        uint8_t bytes[256];
        size_t size = strlen(text + 4) / 2;
        ASSERT(size <= sizeof bytes && convert_hex_parse(text + 4, bytes, size));
        codec_write_bytes(buffer, slice_of(bytes, size));
    } else if (text != NULL && strcmp(text, "asked") == 0) {
        codec_write_bytes(buffer, state_options_asked());
    } else if (text != NULL && strcmp(text, "in force") == 0) {
        codec_write_bytes(buffer, state_bound_hash());
    } else if (json_is_object(value)) {
        const char *key;
        json_t *item;
        codec_write_map(buffer, (uint32_t)json_object_size(value));
        json_object_foreach((json_t *)value, key, item)
        {
            codec_write_text(buffer, key);
            pack(buffer, item);
        }
    } else if (json_is_array(value)) {
        size_t i;
        json_t *item;
        codec_write_array(buffer, (uint32_t)json_array_size(value));
        json_array_foreach(value, i, item)
        {
            pack(buffer, item);
        }
    } else {
        const char *what;
        ASSERT(convert_to_msgpack(buffer, value, &what));
    }
}

void fuzz_pack(struct buffer *buffer, const char *json)
{
    json_t *value = machine_json("%s", json);
    pack(buffer, value);
    json_decref(value);
    ASSERT(buffer->status == CONCLAVE_OK);
}

static enum conclave_code read_command(void *context, uint64_t index, uint32_t position,
                                       struct buffer *command)
{
    const struct machine_fixture *state = context;
    if (index == 0 || index >= state->log_count) {
        return CONCLAVE_NOT_FOUND;
    }
    struct batch batch;
    enum conclave_code code = batch_decode(&batch, buffer_slice(&state->log[index]));
    ASSERT(code == CONCLAVE_OK);
    code = CONCLAVE_NOT_FOUND;
    if (position < batch.command_count) {
        struct slice bytes;
        code = codec_get_bytes(&batch.commands[position], &bytes);
        buffer_append(command, bytes.data, bytes.size);
    }
    batch_close(&batch);
    return code;
}

struct machine_log fuzz_log(struct machine_fixture *state)
{
    return (struct machine_log){.context = state, .read_command = read_command};
}
