/* Tests that the memory of reports and insights does not grow with the ballots. Everybody in a
 * sealed poll has another ranking, and has changed it in the second round. Every second voter
 * copies the reason of the voter before. The cache of the spills is small, so that a few thousand
 * voters exceed it many times. Also tests that a full disk never changes a document unnoticed. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <malloc.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/resource.h>

#include "client/answer/long_list.h"
#include "client/report/insight/insight.h"
#include "common/base/sanitized.h"
#include "common/json/convert.h"
#include "unit/support/machine_json.h"
#include "unit/support/report_source.h"

#define CACHE_BYTES  (128u * 1024u)
#define FEW_VOTERS   1200u /* more than are compared in pairs */
#define MANY_VOTERS  4800u
#define PAGE_ITEMS   100u
#define OPTIONS      7u
#define SAMPLE_EVERY 128u
/* The peak may grow by less than one pointer for each further voter. */
#define GROWTH_BYTES ((MANY_VOTERS - FEW_VOTERS) * sizeof(void *))

#define TALLY                                                                                    \
    "{'question': 'q', 'title': 'Which?', 'none': null, 'rule': {'method': 'stv'}, 'options': [" \
    "{'id': 'a'}, {'id': 'b'}, {'id': 'c'}, {'id': 'd'}, {'id': 'e'}, {'id': 'f'}, {'id': 'g'}]}"

static unsigned voters;
static size_t peak_bytes;

#if SANITIZED
size_t __sanitizer_get_current_allocated_bytes(void); /* NOLINT(*): the sanitizers define it */
#define allocated_bytes __sanitizer_get_current_allocated_bytes
#else
static size_t allocated_bytes(void)
{
    struct mallinfo2 heap = mallinfo2();
    return heap.uordblks + heap.hblkhd;
}
#endif

/* Every phase of a report makes JSON values, so Jansson's allocations are when to look at the whole
 * heap. */
static void *allocate_and_sample(size_t size)
{
    static unsigned calls;
    size_t bytes = ++calls % SAMPLE_EVERY == 0 ? allocated_bytes() : 0;
    peak_bytes = bytes > peak_bytes ? bytes : peak_bytes;
    return malloc(size);
}

/* --- The cluster --- */

/* Returns the permutation of the options with this number. */
static json_t *ranking_of(unsigned number)
{
    char left[] = "abcdefg";
    json_t *ranking = json_array();
    for (unsigned count = OPTIONS; count > 0; number /= count--) {
        assert_int_equal(json_array_append_new(ranking, json_stringn(&left[number % count], 1)), 0);
        left[number % count] = left[count - 1];
    }
    return ranking;
}

/* Returns an item that serves as a member, as a voter on the roll, as a ballot and as its event. */
static json_t *make_item(unsigned i)
{
    json_t *id = json_sprintf("m%u", i);
    unsigned n = i / 2;
    return json_pack("{s:O, s:o, s:s, s:s, s:i, s:i, s:I, s:[{s:s, s:o, s:o}], s:[{s:s, s:o}]}",
                     "id", id, "member", id, "type", "ballot.in", "poll", "big", "ballot", 1,
                     "index", 10 + i, "time", (json_int_t)(REPORT_START_MS + i), "answers", "q",
                     "q", "a", ranking_of(i), "why",
                     json_sprintf("a%u b%u c%u d%u e%u f%u", n, n, n, n, n, n), "first", "q", "q",
                     "a", ranking_of(i + 1));
}

static json_t *make_page(const json_t *params)
{
    const char *after = convert_text(params, "after");
    unsigned first = after[0] == '\0' ? (unsigned)convert_u64(params, "from")
                                      : (unsigned)strtoul(after + 1, NULL, 10) + 1;
    json_t *items = json_array();
    for (unsigned i = first; i < first + PAGE_ITEMS; i++) {
        assert_int_equal(json_array_append_new(items, make_item(i)), 0);
    }
    return json_pack("{s:o, s:b}", "items", items, "more", first + PAGE_ITEMS < voters);
}

static json_t *ask(void *answers, const char *method, json_t *params)
{
    bool is_events = strcmp(method, "event.list") == 0;
    if (!is_events && strstr("ballot.list member.list poll.roll", method) == NULL) {
        return report_source_ask(answers, method, params);
    }
    json_t *page = make_page(params);
    if (is_events) {
        json_int_t next = (json_int_t)convert_u64(params, "from") + PAGE_ITEMS;
        assert_int_equal(json_object_set_new(page, "next", json_pack("[I, i]", next, 0)), 0);
    }
    return page;
}

/* --- The documents. Each is checked by a count that follows from the cluster above --- */

static struct answer make_report(struct source *source)
{
    const struct report_period week = {"week", REPORT_START_MS, REPORT_START_MS + REPORT_WEEK_MS,
                                       NULL, 0};
    struct answer report = report_make(source, &week);
    assert_int_equal(long_list_count(report, "people"), voters);
    assert_int_equal(long_list_count(report, "rationales.copies"), voters / 2);
    assert_int_equal(answer_u64(report, "activity.0.ballots"), voters);
    struct buffer *text = scope_buffer(report.scope, SIZE_MAX);
    report_write_text(report, text);
    buffer_append(text, "", 1);
    assert_non_null(strstr((const char *)text->data, "m1 wrote the same as m0"));
    return report;
}

static struct answer make_insight(struct source *source)
{
    struct answer insight = insight_make(source, "big", 0);
    assert_int_equal(long_list_count(insight, "reasons.items"), voters / 2);
    assert_int_equal(answer_u64(insight, "pairs.of"), voters);
    assert_int_equal(long_list_count(insight, "rounds.0.blind"), voters);
    assert_int_equal(long_list_count(insight, "rounds.0.changes"), voters);
    /* The changes are sorted by member: m0, m1, m10. */
    struct answer third = long_list_item(answer_at(insight, "rounds.0.changes"), 2, insight.scope);
    assert_string_equal(answer_text(third, "member"), "m10");
    return insight;
}

static struct answer make_answers(struct source *source)
{
    struct answer answers = insight_answers(source, "big", 0, NULL, 0);
    assert_int_equal(long_list_count(answers, "questions.0.all"), voters);
    return answers;
}

static int discard(const char *bytes, size_t size, void *context)
{
    (void)bytes;
    (void)size;
    (void)context;
    return 0;
}

/* Returns the other answers of a cluster with this many voters. */
static json_t *make_cluster(unsigned count)
{
    json_t *answers = machine_json(
        "{'cluster.get': {'index': 9000, 'time': '@100', 'created': '@0', 'rules': 4}, "
        "'poll.list': [{'id': 'big', 'state': 'closed', 'opened_at': '@0', 'closed_at': '@9', "
        "'hidden': {'mode': 'sealed', 'round': 2, 'secret_keys': ['k']}, "
        "'ballots': %u, 'questions': [" TALLY "]}], 'proposal.list': [], 'task.list': [], "
        "'decision.list': [{'id': 'big/q', 'poll': 'big', 'outcome': 'passed', 'time': '@9', "
        "'tally': " TALLY "}]}",
        count);
    report_put_times(answers);
    voters = count;
    return answers;
}

/* Makes a document and writes it as JSON. Returns the most bytes that this had allocated. */
static size_t measure(struct answer (*make)(struct source *source), unsigned count)
{
    json_t *answers = make_cluster(count);
    struct json_source fake;
    struct source *source = json_source_open(&fake, ask, answers);
    size_t before = allocated_bytes();
    peak_bytes = before;
    assert_int_equal(long_list_dump(make(source).json, discard, NULL, JSON_COMPACT), 0);
    assert_false(fake.scope.failed);
    assert_null(json_source_close(&fake, answer_borrow(&fake.scope, NULL)));
    json_decref(answers);
    return peak_bytes - before;
}

static void memory_does_not_grow(void **state)
{
    (void)state;
    struct answer (*const makers[])(struct source *) = {make_report, make_insight, make_answers};
    spill_set_cache_bytes(CACHE_BYTES);
    json_set_alloc_funcs(allocate_and_sample, free);
    for (size_t i = 0; i < sizeof makers / sizeof makers[0]; i++) {
        size_t few = measure(makers[i], FEW_VOTERS);
        assert_in_range(measure(makers[i], MANY_VOTERS), CACHE_BYTES, few + GROWTH_BYTES);
    }
}

/* --- A disk that fills up --- */

#define FULL_VOTERS      300u /* more than LONG_LIST_IN_MEMORY */
#define FULL_CACHE_BYTES (16u * 1024u)
#define FULL_MOMENTS     12u

static struct rlimit usual_limit;
static size_t allocations;
static size_t full_from; /* the allocation from which on no file can be written; 0: never */

static void *allocate_and_fill_disk(size_t size)
{
    if (++allocations == full_from) {
        assert_int_equal(setrlimit(RLIMIT_FSIZE, &(struct rlimit){0, usual_limit.rlim_max}), 0);
    }
    return malloc(size);
}

static int append(const char *bytes, size_t size, void *buffer)
{
    buffer_append(buffer, bytes, size);
    return 0;
}

/* Writes a report as text and as JSON, or else an insight. Returns false if its scope failed. */
static bool write_document(json_t *answers, bool is_report, struct buffer *out)
{
    const struct report_period week = {"week", REPORT_START_MS, REPORT_START_MS + REPORT_WEEK_MS,
                                       NULL, 0};
    struct json_source fake;
    struct source *source = json_source_open(&fake, ask, answers);
    allocations = 0;
    struct answer made = is_report ? report_make(source, &week) : insight_make(source, "big", 0);
    if (is_report && made.json != NULL) {
        report_write_text(made, out);
    }
    bool is_whole = made.json != NULL && long_list_dump(made.json, append, out, JSON_COMPACT) == 0;
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &usual_limit), 0);
    assert_null(json_source_close(&fake, answer_borrow(&fake.scope, NULL)));
    assert_true(is_whole || fake.scope.failed);
    return !fake.scope.failed;
}

static void a_full_disk_is_noticed_at_any_moment(void **state)
{
    (void)state;
    spill_set_cache_bytes(FULL_CACHE_BYTES);
    json_set_alloc_funcs(allocate_and_fill_disk, free);
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &usual_limit), 0);
    assert_true(signal(SIGXFSZ, SIG_IGN) != SIG_ERR);
    json_t *answers = make_cluster(FULL_VOTERS);
    for (int is_report = 0; is_report <= 1; is_report++) {
        struct scope scope = {0};
        struct buffer *expected = scope_buffer(&scope, SIZE_MAX);
        size_t failures = 0;
        full_from = 0;
        assert_true(write_document(answers, is_report, expected));
        size_t all = allocations;
        for (full_from = 1; full_from < all; full_from += all / FULL_MOMENTS) {
            struct buffer *got = scope_buffer(&scope, SIZE_MAX);
            if (write_document(answers, is_report, got)) {
                assert_true(slice_equal(buffer_slice(got), buffer_slice(expected)));
            } else {
                failures++;
            }
        }
        assert_true(failures > FULL_MOMENTS / 2);
        scope_clear(&scope);
    }
    json_decref(answers);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(memory_does_not_grow),
                                       cmocka_unit_test(a_full_disk_is_noticed_at_any_moment)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
