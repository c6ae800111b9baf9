/* See hive.h. */
#include "budget/hive/hive.h"

#include <malloc.h>

#include "common/json/convert.h"
#include "unit/support/machine_json.h"

/* The past of one hive has PROPOSALS, each with its review, comments, ballots and task. */
#define PROPOSALS 100u
#define COMMENTS  10u
#define BALLOTS   10u
/* Its present has a long thread, and open polls and proposals, each proposal with a task. */
#define THREAD         100u
#define OPEN_POLLS     5u
#define OPEN_PROPOSALS 10u

#define MARGIN_MS UINT64_C(10000)
#define PARAGRAPH SENTENCE SENTENCE SENTENCE SENTENCE

struct hive hive;

static unsigned tasks_added;

struct actor *hive_member(unsigned n)
{
    return &hive.members[n % (hive.member_count - 1)];
}

const char *hive_hex(const uint8_t *bytes, size_t size)
{
    return scope_format(&hive.scope, "hex:%s", scope_hex(&hive.scope, slice_of(bytes, size)));
}

/* --- Queries --- */

struct answer hive_get(const char *method, const char *format, ...)
{
    struct buffer *params = scope_buffer(&hive.scope, LIMIT_QUERY_BYTES);
    struct buffer *answer = scope_buffer(&hive.scope, LIMIT_ANSWER_BYTES);
    va_list arguments;
    must(params != NULL && answer != NULL, "no memory");
    va_start(arguments, format);
    machine_pack(params, scope_json(&hive.scope, machine_json_of(format, arguments)));
    va_end(arguments);
    must(nodes_peek(method, buffer_slice(params), answer) == CONCLAVE_OK, method);
    return answer_own(&hive.scope, convert_packed_to_json(buffer_slice(answer)));
}

void hive_expect(struct answer answer, const char *path, const char *text)
{
    must(answer_is(answer, path, text), scope_format(&hive.scope, "%s is \"%s\", not \"%s\"", path,
                                                     answer_text(answer, path), text));
}

enum conclave_code hive_answer_client(void *context, const char *method, struct slice params,
                                      struct slice *answer)
{
    static struct buffer packed;
    (void)context;
    count_client(false);
    buffer_close(&packed);
    buffer_init(&packed, LIMIT_ANSWER_BYTES);
    enum conclave_code code = nodes_query(method, params, &packed);
    *answer = buffer_slice(&packed);
    count_client(true);
    return code;
}

/* --- Operations --- */

void hive_begin(void)
{
    nodes_align();
    /* malloc merges freed blocks lazily. Those of an earlier operation must not count here. */
    (void)malloc_trim(0);
    count_begin();
}

void hive_begin_at(uint64_t time_ms)
{
    nodes_leap(time_ms - MARGIN_MS - nodes_now_ms());
    hive_begin();
    nodes_leap(2 * MARGIN_MS);
}

void hive_begin_at_close(const char *poll)
{
    hive_begin_at(answer_u64(hive_get("poll.get", "{'id': '%s'}", poll), "closes_at"));
}

/* --- The data --- */

static void admit_members(void)
{
    for (unsigned n = 0; n + 1 < hive.member_count; n++) {
        struct actor *member = hive_member(n);
        actor_init(member, scope_format(&hive.scope, "member-%04u", n));
        nodes_submit(hive.chair, "member.admit",
                     "{'id': '%s', 'name': 'Member %u', 'key': '%s', 'classes': ['general']}",
                     member->id, n, hive_hex(member->key.public_key, AUTH_PUBLIC_KEY_BYTES));
    }
    nodes_wait();
}

static void submit_proposal(const char *prefix, unsigned n)
{
    nodes_submit(hive_member(n), "proposal.submit",
                 "{'id': '%s-%u', 'title': 'A proposal', 'track': 'usual', "
                 "'body': '" PARAGRAPH PARAGRAPH PARAGRAPH "'}",
                 prefix, n);
}

static void add_comment(const char *prefix, unsigned n, unsigned author)
{
    nodes_submit(hive_member(author), "comment.add",
                 "{'on': 'proposal/%s-%u', 'body': '" PARAGRAPH "'}", prefix, n);
}

static void add_task(const char *prefix, unsigned n)
{
    tasks_added++;
    nodes_submit(hive.chair, "task.add",
                 "{'on': 'proposal/%s-%u', 'title': 'A task', 'owner': '%s'}", prefix, n,
                 hive_member(n + 3)->id);
}

static bool passes(unsigned n)
{
    return n % 4 != 0;
}

/* Takes PROPOSALS proposals from their submission to their end. */
static void decide_proposals(unsigned first)
{
    const unsigned end = first + PROPOSALS;
    const unsigned first_task = tasks_added + 1;
    for (unsigned n = first; n < end; n++) {
        submit_proposal("past", n);
    }
    nodes_wait();
    for (unsigned n = first; n < end; n++) {
        for (unsigned i = 0; i < COMMENTS; i++) {
            add_comment("past", n, n + i);
        }
        nodes_submit(hive_member(n + 1), "proposal.review",
                     "{'id': 'past-%u', 'verdict': 'approve'}", n);
    }
    nodes_wait();
    for (unsigned n = first; n < end; n++) {
        for (unsigned i = 0; i < BALLOTS; i++) {
            nodes_submit(hive_member(n + i), "ballot.cast",
                         "{'poll': 'past-%u-vote', "
                         "'answers': [{'q': 'past-%u', 'a': '%s', 'why': '" PARAGRAPH "'}]}",
                         n, n, passes(n) == (i % 5 != 0) ? "yes" : "no");
        }
    }
    nodes_wait();
    for (unsigned n = first; n < end; n++) {
        nodes_submit(hive.chair, "poll.close", "{'id': 'past-%u-vote'}", n);
    }
    nodes_wait();
    for (unsigned n = first; n < end; n++) {
        if (passes(n)) {
            add_task("past", n);
        }
    }
    nodes_wait();
    for (unsigned task = first_task; task <= tasks_added; task++) {
        nodes_submit(hive.chair, "task.update", "{'task': %u, 'status': 'done'}", task);
    }
    nodes_wait();
}

void hive_open(const char *directory, unsigned size)
{
    hive = (struct hive){.directory = directory, .size = size, .member_count = size * HIVE_MEMBERS};
    hive.members = scope_allocate(&hive.scope, hive.member_count, sizeof *hive.members);
    must(hive.members != NULL, "no memory");
    hive.chair = &hive.members[hive.member_count - 1];
    actor_init(hive.chair, "chair");
    count_skip_set_up(size > 1);
    nodes_open(directory, hive.chair, 2);
    admit_members();
    nodes_submit(hive.chair, "policy.put",
                 "{'id': 'usual', 'policy': {'method': 'yesno', 'pass': [1, 2, '>']}}");
    nodes_wait();
    nodes_submit(hive.chair, "track.put",
                 "{'id': 'usual', 'track': {'steps': ["
                 "{'name': 'review', 'kind': 'review', 'by': 'general', 'approvals': 1, "
                 "'within': %u}, "
                 "{'name': 'vote', 'kind': 'vote', 'policy': 'usual', 'open_for': %u}, "
                 "{'name': 'work', 'kind': 'work', 'within': %u}]}}",
                 WEEK_MS, WEEK_MS, WEEK_MS);
    nodes_wait();
    for (unsigned week = 0; week < size; week++) {
        decide_proposals(week * PROPOSALS);
        nodes_leap(WEEK_MS);
    }
}

void hive_add_present(void)
{
    for (unsigned n = 0; n < hive.size * OPEN_PROPOSALS; n++) {
        submit_proposal("open", n);
    }
    nodes_wait();
    for (unsigned n = 0; n < hive.size * OPEN_PROPOSALS; n++) {
        add_task("open", n);
    }
    for (unsigned n = 0; n < hive.size * THREAD; n++) {
        add_comment("open", 0, n);
    }
    for (unsigned n = 0; n < hive.size * OPEN_POLLS; n++) {
        nodes_submit(hive.chair, "poll.open",
                     "{'id': 'poll-%u', 'title': 'A poll', 'open_for_ms': %u, "
                     "'questions': [{'id': 'q', 'title': 'Shall we?', 'policy': 'usual'}]}",
                     n, WEEK_MS);
    }
    nodes_wait();
}
