/* Tests that an agent must read a poll before it votes: parts of long polls, and their hashes. */
/* cppcheck-suppress-file nullPointerOutOfMemory ; a test ends at such a failure */
/* cppcheck-suppress-file nullPointerArithmeticOutOfMemory ; a test ends at such a failure */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "tools/conclave/services/mcp/shown.h"
#include "unit/support/machine_json.h"

static struct scope scope;

static int clear_scope(void **state)
{
    (void)state;
    scope_clear(&scope);
    return 0;
}

/* Returns a poll about `count` proposals with texts of these sizes. The texts consist of "€", which
 * has 3 bytes. Letters before it vary the offsets at which these characters begin. */
static struct answer make_poll(const size_t *sizes, size_t count)
{
    json_t *poll = machine_json("{'id': 'lunch', 'title': 'Lunch', 'voted': '1', 'questions': []}");
    for (size_t i = 0; i < count; i++) {
        char *text = malloc(sizes[i] + 4);
        size_t size = sizes[i] % 3;
        memset(text, 'a', size);
        for (; size < sizes[i]; size += 3) {
            memcpy(text + size, "\xe2\x82\xac", 3);
        }
        text[size] = '\0';
        (void)json_array_append_new(json_object_get(poll, "questions"),
                                    json_pack("{s:s, s:s, s:{s:s}, s:{s:s, s:s, s:s}}", "question",
                                              "q", "title", "Q", "rule", "method", "yesno", "about",
                                              "author", "ann", "title", "T", "body", text));
        free(text);
    }
    return answer_own(&scope, poll);
}

static const char *text_of(struct answer poll, size_t i)
{
    return answer_text(answer_item(answer_at(poll, "questions"), i), "about.body");
}

/* Reads all parts of a poll in order, as an agent does. Expects that each question begins in one
 * part only, and that the pieces of each text are complete. Returns the number of parts. */
static unsigned read_parts(struct answer poll, size_t count)
{
    const char *name = "";
    const char *seen = shown_name(poll);
    size_t offsets[64] = {0};
    unsigned begun = 0;
    unsigned parts = 0;
    unsigned part;
    while (strcmp(name, seen) != 0) {
        size_t bytes = 0;
        part = shown_part_after(poll, name);
        assert_int_equal(part, ++parts);
        struct shown_walk walk = {.poll = poll};
        struct shown_item item;
        while (shown_next(&walk, part, &item)) {
            size_t i = item.question;
            begun += item.begins;
            assert_memory_equal(item.text.data, text_of(poll, i) + offsets[i], item.text.size);
            assert_true(item.text.size == 0 || (item.text.data[0] & 0xc0u) != 0x80u);
            offsets[i] += item.text.size;
            bytes += item.text.size;
        }
        assert_true(bytes <= SHOWN_PART_BYTES + 2);
        name = shown_part_name(poll, part);
    }
    assert_int_equal(begun, count);
    for (size_t i = 0; i < count; i++) {
        assert_int_equal(offsets[i], strlen(text_of(poll, i)));
    }
    return parts;
}

static void parts_have_everything_once(void **state)
{
    (void)state;
    static const struct {
        size_t sizes[4];
        size_t count;
        unsigned parts; /* 32,768 bytes each; a question has 512 bytes besides its text */
    } cases[] = {
        {{0}, 0, 1},
        {{0}, 1, 1},
        {{32256}, 1, 1},
        {{32257}, 1, 2},
        {{65536}, 1, 3},
        {{100, 32700, 0, 40001}, 4, 3},
        {{65536, 65535, 65534, 65533}, 4, 9},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct answer poll = make_poll(cases[i].sizes, cases[i].count);
        assert_int_equal(read_parts(poll, cases[i].count), cases[i].parts);
        scope_clear(&scope);
    }
}

/* If a piece began with a joiner, an invisible character within some emojis, the agent would get an
 * escape instead of it. */
static void pieces_do_not_split_words(void **state)
{
    (void)state;
    struct slice text = slice_of_text("او می\u200cشود 👩\u200d🔬 end");
    struct slice emoji = slice_of_text("👩\u200d🔬 end");
    size_t last_word = text.size - strlen("end");
    for (size_t size = 1; size <= text.size; size++) {
        struct slice first = shown_piece(text, 0, size);
        struct slice second = shown_piece(text, size, text.size);
        assert_int_equal(first.size + second.size, text.size);
        assert_true(first.size == 0 || first.size == text.size || text.data[first.size - 1] == ' ');
        assert_true(size < last_word || first.size >= last_word);
    }
    struct slice rest = shown_piece(text, text.size - strlen("🔬 end"), text.size);
    assert_true(slice_equal(rest, emoji));
}

/* The largest poll has 64 proposals of 64 KiB. */
static void the_largest_poll_can_be_read(void **state)
{
    (void)state;
    size_t sizes[64];
    for (size_t i = 0; i < 64; i++) {
        sizes[i] = LIMIT_PROPOSAL_BODY_BYTES;
    }
    struct answer poll = make_poll(sizes, 64);
    assert_int_equal(shown_part_count(poll), 129);
    assert_int_equal(shown_part_after(poll, "0123456789abcdef"), 0);
    scope_clear(&scope);
}

/* The options fox and owl are about proposals with 32,000 bytes each. The question and each option
 * count 512 bytes more. So the first part, with 32,768 bytes, ends within the text of the fox. */
static void options_have_texts(void **state)
{
    (void)state;
    static char body[32001];
    memset(body, 'a', 32000);
    struct answer poll =
        answer_own(&scope, json_pack("{s:s, s:[{s:s, s:[{s:s, s:{s:s}}, {s:s, s:{s:s}}]}]}", "id",
                                     "pets", "questions", "question", "q", "shown", "id", "fox",
                                     "about", "body", body, "id", "owl", "about", "body", body));
    struct shown_walk walk = {.poll = poll};
    struct shown_item item;
    assert_int_equal(shown_part_count(poll), 2);
    assert_true(shown_next(&walk, 1, &item));
    assert_null(item.option.json);
    assert_true(shown_next(&walk, 1, &item));
    assert_string_equal(answer_text(item.option, "id"), "fox");
    assert_int_equal(item.text.size, 32768 - 1024);
    assert_false(shown_next(&walk, 1, &item));
    walk = (struct shown_walk){.poll = poll};
    assert_true(shown_next(&walk, 2, &item));
    assert_string_equal(answer_text(item.option, "id"), "fox");
    assert_false(item.begins);
    assert_int_equal(item.text.size, 32000 - (32768 - 1024));
    assert_true(shown_next(&walk, 2, &item));
    assert_string_equal(answer_text(item.option, "id"), "owl");
    assert_true(item.begins);
    assert_int_equal(item.text.size, 32000);
    assert_false(shown_next(&walk, 2, &item));
    scope_clear(&scope);
}

/* Returns whether `seen` changes if this field of the first question has another value. */
static bool changes_name(const char *field, const char *value)
{
    static const size_t size = 10;
    struct answer poll = make_poll(&size, 1);
    const char *before = shown_name(poll);
    (void)json_object_set_new(answer_at(poll, "questions.0").json, field,
                              machine_json("%s", value));
    return strcmp(before, shown_name(poll)) != 0;
}

static void the_hash_covers_what_an_answer_means(void **state)
{
    (void)state;
    static const char *const meaning[][2] = {
        {"question", "['other']"},
        {"title", "['Other']"},
        {"rule", "{'method': 'score'}"},
        {"proposal", "['P-2']"},
        {"proposal_revision", "['2']"},
        {"supersedes", "['a/b']"},
        {"replaces", "['P-1']"},
        {"options", "[{'id': 'fox'}]"},
        {"shown", "[{'id': 'fox'}]"},
        {"seats", "['2']"},
        {"none", "['Nothing']"},
        {"about", "{'author': 'ann', 'title': 'T', 'body': 'Another text'}"},
    };
    static const char *const counts[][2] = {
        {"ballots", "['9']"},  {"yes", "['9', '9']"},  {"no", "['9', '9']"},
        {"roll", "{}"},        {"answers", "['9']"},   {"verdict", "{'outcome': 'passed'}"},
        {"left_out", "['9']"}, {"score_sum", "['9']"}, {"abstain", "['9', '9']"},
    };
    for (size_t i = 0; i < sizeof meaning / sizeof meaning[0]; i++) {
        assert_true(changes_name(meaning[i][0], meaning[i][1]));
    }
    for (size_t i = 0; i < sizeof counts / sizeof counts[0]; i++) {
        assert_false(changes_name(counts[i][0], counts[i][1]));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(parts_have_everything_once),
        cmocka_unit_test(options_have_texts),
        cmocka_unit_test(pieces_do_not_split_words),
        cmocka_unit_test(the_largest_poll_can_be_read),
        cmocka_unit_test(the_hash_covers_what_an_answer_means),
    };
    return cmocka_run_group_tests(tests, NULL, clear_scope);
}
