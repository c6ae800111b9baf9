/* Tests lists of the command line against a scripted node: streamed JSON and tables, and failures
 * in the middle. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "common/json/convert.h"
#include "tools/conclave/shared/session/listing.h"
#include "unit/support/client_calls.h"

#define NO_FAILURE UINT64_MAX

/* The node has the items 1 to `count`, with the ids p1, p2 and so on. */
struct list_source {
    uint64_t count;
    uint64_t page_items;  /* the most items in a page */
    uint64_t fails_after; /* the page after this item is refused */
};

static enum conclave_code answer_page(void *context, struct slice method, struct slice packed,
                                      struct buffer *answer)
{
    (void)method;
    const struct list_source *source = context;
    const char *what;
    json_t *params = convert_packed_to_json(packed);
    const char *after = convert_text(params, "after");
    uint64_t last = after[0] == '\0' ? 0 : strtoull(after + 1, NULL, 10);
    uint64_t limit = convert_u64(params, "limit");
    json_decref(params);
    if (last == source->fails_after) {
        return CONCLAVE_UNKNOWN_POLL;
    }
    json_t *items = json_array();
    while (last < source->count && json_array_size(items) < limit &&
           json_array_size(items) < source->page_items) {
        last++;
        (void)json_array_append_new(items,
                                    json_pack("{s:o, s:I}", "id", json_sprintf("p%d", (int)last),
                                              "time", (json_int_t)last));
    }
    json_t *page = json_pack("{s:I, s:o, s:b}", "index", 100 + (json_int_t)last, "items", items,
                             "more", last < source->count);
    bool written = convert_to_msgpack(answer, page, &what);
    json_decref(page);
    return written ? CONCLAVE_OK : CONCLAVE_INTERNAL;
}

enum form {
    PIPE,
    JSON,
    TERMINAL
};

struct result {
    int status;
    size_t requests;
    char *text;
    size_t size;
};

/* Runs a list with the options in `words`. Writes to `file`, or to the result's text if it is NULL.
 * The caller frees the text. */
static struct result run(struct list_source source, enum form form, const char *words, FILE *file)
{
    static const struct args_option options[] = {LISTING_OPTIONS("", ""), LISTING_AFTER_OPTION,
                                                 ARGS_END};
    static const struct args_option *const tables[] = {options};
    static const struct listing_column columns[] = {
        {"ID", OUTPUT_LEFT, "{id}"}, {"N", OUTPUT_RIGHT, "{time}"}, {NULL, 0}};
    static const struct listing listing = {.method = "poll.list",
                                           .cursor = "id",
                                           .schema = "polls",
                                           .nothing = "none",
                                           .columns = columns,
                                           .is_short = true,
                                           .is_recent = true};
    const struct fake_script script[] = {
        {.step = FAKE_COMPUTE, .compute = answer_page, .context = &source}};
    char copy[128];
    char *argv[8];
    char *rest = NULL;
    size_t count = 0;
    snprintf(copy, sizeof copy, "%s", words);
    for (char *word = strtok_r(copy, " ", &rest); word != NULL; word = strtok_r(NULL, " ", &rest)) {
        argv[count++] = word;
    }
    struct result result = {.text = NULL};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct cli cli = {
        .client = client_of_one(node, ENOUGH_MS),
        .output = {.file = file != NULL ? file : open_memstream(&result.text, &result.size),
                   .error = tmpfile(),
                   .terminal = form == TERMINAL,
                   .json = form == JSON}};
    assert_true(args_parse(&cli.args, argv, count, tables, 1));
    result.status = listing_show(&cli, &listing, NULL);
    result.requests = fake_node_request_count(node);
    (void)fclose(cli.output.file);
    (void)fclose(cli.output.error);
    cli_release(&cli);
    args_close(&cli.args);
    conclave_close(cli.client);
    fake_node_stop(node);
    return result;
}

static void expect(struct list_source source, enum form form, const char *words,
                   const char *expected)
{
    struct result result = run(source, form, words, NULL);
    assert_int_equal(result.status, 0);
    assert_string_equal(result.text, expected);
    free(result.text);
}

static void json_is_one_object_for_all_pages(void **state)
{
    (void)state;
    expect((struct list_source){0, 1, NO_FAILURE}, JSON, "",
           "{\n  \"schema\": \"conclave.polls.v1\",\n  \"index\": \"100\",\n  \"items\": [],\n"
           "  \"more\": false\n}\n");
    expect((struct list_source){9, 1, NO_FAILURE}, JSON, "--after p3 --limit 2",
           "{\n  \"schema\": \"conclave.polls.v1\",\n  \"items\": [\n"
           "    {\n      \"id\": \"p4\",\n      \"time\": \"4\"\n    },\n"
           "    {\n      \"id\": \"p5\",\n      \"time\": \"5\"\n    }\n"
           "  ],\n  \"index\": \"105\",\n  \"more\": true\n}\n");
}

static void a_failure_leaves_no_complete_answer(void **state)
{
    (void)state;
    struct result result = run((struct list_source){9, 2, 4}, JSON, "", NULL);
    assert_int_equal(result.status, 3);
    assert_non_null(strstr(result.text, "\"p4\""));
    assert_null(json_loads(result.text, JSON_DISABLE_EOF_CHECK, NULL));
    free(result.text);
    for (int json = 0; json <= 1; json++) { /* on the first page */
        result = run((struct list_source){9, 2, 0}, json ? JSON : TERMINAL, "", NULL);
        assert_int_equal(result.status, 3);
        assert_string_equal(result.text, "");
        free(result.text);
    }
}

static void reading_stops_if_the_output_fails(void **state)
{
    (void)state;
    for (int json = 0; json <= 1; json++) {
        FILE *full = fopen("/dev/full", "we");
        assert_non_null(full);
        assert_int_equal(
            run((struct list_source){9, 2, NO_FAILURE}, json ? JSON : PIPE, "--all", full).requests,
            json ? 1 : 2);
    }
}

static void later_rows_stay_aligned(void **state)
{
    (void)state;
    expect((struct list_source){11, 1, NO_FAILURE}, PIPE, "--after p7",
           "ID      N\np8      8\np9      9\np10    10\np11    11\n");
    expect((struct list_source){0, 2, NO_FAILURE}, PIPE, "", "none\n");
}

static void a_pipe_gets_every_row_and_nothing_else(void **state)
{
    (void)state;
    struct result result = run((struct list_source){25, 1000, NO_FAILURE}, PIPE, "", NULL);
    assert_int_equal(result.size, (1 + 25) * strlen("p25  25\n"));
    assert_string_equal(strstr(result.text, "p25"), "p25  25\n");
    free(result.text);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(json_is_one_object_for_all_pages),
        cmocka_unit_test(a_failure_leaves_no_complete_answer),
        cmocka_unit_test(reading_stops_if_the_output_fails),
        cmocka_unit_test(later_rows_stay_aligned),
        cmocka_unit_test(a_pipe_gets_every_row_and_nothing_else),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
