/* Tests YAML against the examples and tables of YAML 1.2.2 and of its merge key
 * (yaml.org/type/merge.html), and its limits. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdio.h>
#include <string.h>

#include "common/base/buffer.h"
#include "common/base/numbers.h"
#include "common/json/convert.h"
#include "tools/conclave/shell/files/list.h"
#include "tools/conclave/shell/files/tree.h"
#include "tools/conclave/shell/files/yaml_lines.h"

static const struct tree_limits limits = {
    .bounds = {.value_bytes = 100, .items = 20, .values = 200}, .alias_bytes = 1024};

/* Writes a node in flow style. A scalar that is no string has its type before it: "int:31". */
static void write_node(const struct tree *tree, const struct tree_node *node, struct buffer *out)
{
    static const char *const types[] = {"", "bool:", "int:", "float:", "tag:"};
    char digits[TREE_NUMBER_BYTES];
    if (node->kind == TREE_EMPTY || node->kind == TREE_TEXT) {
        struct slice text = node->kind == TREE_EMPTY ? slice_of_text("NIL")
                                                     : tree_decimal(tree, node, digits);
        buffer_append_text(out, types[node->type]);
        buffer_append(out, text.data, text.size);
        return;
    }
    buffer_append_text(out, node->kind == TREE_MAP ? "{" : "[");
    for (uint32_t i = node->first; i != TREE_NONE; i = tree_node(tree, i)->next) {
        struct slice key = tree_key(tree, tree_node(tree, i));
        buffer_append_text(out, i == node->first ? "" : " ");
        buffer_append(out, key.data, key.size);
        buffer_append_text(out, node->kind == TREE_MAP ? "=" : "");
        write_node(tree, tree_node(tree, i), out);
    }
    buffer_append_text(out, node->kind == TREE_MAP ? "}" : "]");
}

/* Checks the tree of a text, or the start of its problem as "LINE: TEXT". */
static void expect(const char *yaml, const char *expected)
{
    struct tree tree;
    struct buffer out;
    struct problems problems = {.file = "a.yaml"};
    tree_init(&tree);
    buffer_init(&out, 4096);
    if (tree_read_yaml(&tree, slice_of_text(yaml), &limits, &problems)) {
        write_node(&tree, tree_node(&tree, 0), &out);
    } else {
        buffer_append_text(&out, convert_text(json_array_get(problems.items, 0), "line"));
        buffer_append_text(&out, ": ");
        buffer_append_text(&out, convert_text(json_array_get(problems.items, 0), "text"));
        out.size = out.size < strlen(expected) ? out.size : strlen(expected);
    }
    buffer_append(&out, "", 1);
    assert_string_equal((const char *)out.data, expected);
    buffer_close(&out);
    problems_close(&problems);
    tree_close(&tree);
}

static void scalars_follow_the_core_schema(void **state)
{
    (void)state;
    expect("[null, Null, NULL, ~, nULL, '', 'null']", "[NIL NIL NIL NIL nULL  null]");
    expect("[true, True, TRUE, False, tRUE, yes, on, 'True']",
           "[bool:true bool:True bool:TRUE bool:False tRUE yes on True]");
    expect("[0, 0o17, 0x3A, -19, +12, 010, 0b1, 1_000, 0o8, 0X3A, '0x3A', 12:30]",
           "[int:0 int:15 int:58 int:-19 int:12 int:10 0b1 1_000 0o8 0X3A 0x3A 12:30]");
    expect("[0x10000000000000000]", "[int:0x10000000000000000]");
    expect("[0., -0.0, .5, +12e03, -2E+05, -.Inf, .NAN, ., 1e, -.nan]",
           "[float:0. float:-0.0 float:.5 float:+12e03 float:-2E+05 float:-.Inf float:.NAN . 1e "
           "-.nan]");
    expect("- |-\n  true\n- >-\n  12\n", "[true 12]");
}

static void tags_decide_the_type(void **state)
{
    (void)state;
    expect("[!!str null, !!str True, ! 12, !!int '0x10', !!bool 'TRUE', !!null '', !include a]",
           "[null True 12 int:16 bool:TRUE NIL tag:!include]");
    expect("%YAML 1.2\n%TAG !y! tag:yaml.org,2002:\n--- !!map\na: !y!str 1\n", "{a=1}");
    expect("a: 1\nb: !!bool yes\n", "2: \"yes\" does not fit its tag !!bool");
    expect("a: 1\n!env b: 2\n", "2: the tag !env is not known");
}

static void aliases_repeat_their_anchor(void **state)
{
    (void)state;
    /* Example 7.1 */
    expect("a: &anchor Foo\nb: *anchor\nc: &anchor Bar\nd: *anchor\n", "{a=Foo b=Foo c=Bar d=Bar}");
    expect("- &a [x, {y: True}]\n- *a\n- z\n", "[[x {y=bool:True}] [x {y=bool:True}] z]");
    expect("&k a: &v b\n*v : *k\n", "{a=b b=a}");
    expect("a: 1\nb: *c\n", "2: *c: there is no anchor &c");
    expect("a: &a\n  b: *a\n", "2: *a is inside its own anchor");
    expect("a: &a [x]\n*a : y\n", "2: a list or map is used as a name");
    expect("a: 1\nb: &an:chor value\n", "2: use only letters, digits");
}

static void merge_keys_add_missing_pairs(void **state)
{
    (void)state;
    expect("- &left {x: l, y: l}\n- &big {r: b}\n- &small {r: s}\n"
           "- {<<: [*big, *left, *small], x: own}\n",
           "[{x=l y=l} {r=b} {r=s} {x=own r=b y=l}]");
    expect("- &a {<<: {x: a}, y: a}\n- {y: b, <<: *a}\n- *a\n", "[{y=a x=a} {y=b x=a} {y=a x=a}]");
    expect("'<<': a\nb: <<\n", "{<<=a b=<<}");
    expect("a: b\n<<: text\n", "2: the merge key << needs a map");
    expect("<<: {a: b}\n<<: {c: d}\n", "2: the merge key << is there twice");
}

static void errors_have_their_line(void **state)
{
    (void)state;
    expect("---\n---\na: b\n...\n---\n", "{a=b}");
    expect("a: b\n---\nc: d\n", "2: the file has a second document");
    expect("a: b\nc: d\ne: \x01\n", "3: not valid YAML: control characters");
    expect("a: b\nc: \"x\\0y\"\n", "2: a text has the character \\0");
    expect(
        "a: b\nc:d\n\n# e\nf: g\n",
        "2: not valid YAML: could not find expected ':' while scanning a simple key; write a name");
    expect("a: b\nc: [>=]\n", "2: not valid YAML: found character that cannot start any token "
                              "while scanning for the next token; put quotes");
    expect("a: b\r\n# c\u2028d: e\r\n", "2: there is an invisible line separator");
    expect("# a\nb: 'c#\u2028d'\n", "{b=c#\u2028d}");
    expect("a: b\nc: 'x\nd: e\n", "4: not valid YAML: found unexpected end of stream while "
                                  "scanning a quoted scalar that begins on line 2");
}

static void separators_do_not_count_as_lines(void **state)
{
    (void)state;
    expect("a: 'b\u2028c\u2029d\xc2\x85'\r\nx: *y\r\n", "2: *y: there is no anchor");
    expect("a: 'b\u2028c'\nd: !!int e\nf: 'g\u2028h'\n", "2: \"e\" does not fit its tag");
    expect("a: 'b\u2028c'\nd: [?e]\n", "2: put quotes around a text");
    expect("a: 'b\u2028c'\nd: 'e\u2028\nf: g\n",
           "4: not valid YAML: found unexpected end of stream while scanning a quoted scalar that "
           "begins on line 2");
}

static void line_ends_may_be_split_between_pieces(void **state)
{
    (void)state;
    static const char text[] = "a\u2028b\r\nc\rd\u2029e\nf";
    static const uint32_t editor_lines[] = {1, 1, 2, 3, 3, 4}; /* of the letters */
    struct yaml_lines lines;
    yaml_lines_init(&lines);
    for (size_t i = 0; i < strlen(text); i++) {
        yaml_lines_add(&lines, slice_of(text + i, 1));
    }
    for (size_t i = 0; i < COUNT_OF(editor_lines); i++) {
        assert_int_equal(yaml_lines_of(&lines, (yaml_mark_t){.line = i}), editor_lines[i]);
    }
    yaml_lines_close(&lines);
}

static void syntax_errors_say_what_to_do(void **state)
{
    (void)state;
    expect("// a\nb: c\n", "2: not valid YAML: mapping values are not allowed in this context; a "
                           "comment begins with #");
    expect("a:\n  – b: c\n    d: e\n", "3: not valid YAML: mapping values are not allowed in this "
                                       "context; begin each item of a list with a hyphen");
    expect("a:\n  b: [c]\n d: e\n", "3: not valid YAML: did not find expected key while parsing a "
                                    "block mapping that begins on line 1; check the indentation");
    expect("a: [b\nc: d\n", "2: not valid YAML: did not find expected ',' or ']' while parsing a "
                            "flow sequence that begins on line 1; close the bracket");
}

/* The cases 652Z, HM87, JEF9 and L24T of yaml-test-suite, which libyaml alone misreads. */
static void rare_forms_are_not_misread(void **state)
{
    (void)state;
    expect("{ a: b,\n?foo: bar }\n", "2: put quotes around a text");
    expect("[?x]\n", "1: put quotes around a text");
    expect("a: [Why?, '?x', {? b : c}]\n?d: e\n", "{a=[Why? ?x {b=c}] ?d=e}");
    expect("- |+\n   ", "[\n]");
    expect("foo: |\n  x\n   ", "{foo=x\n \n}");
}

/* Writes `before`, `count` times each of `open` and `close`, and returns `text`. */
static const char *repeat(char text[1024], const char *before, size_t count, char open, char close)
{
    size_t size = (size_t)snprintf(text, 1024, "%s", before);
    memset(text + size, open, count);
    memset(text + size + count, close, count);
    text[size + 2 * count] = '\0';
    return text;
}

static void limits_count_what_aliases_repeat(void **state)
{
    (void)state;
    char text[1024];
    char more[1100];
    expect(repeat(text, "", 64, '[', ']'), text);
    expect(repeat(text, "\n", 65, '[', ']'), "2: lists and maps are nested deeper");
    (void)snprintf(more, sizeof more, "%s\n- [*a]\n", repeat(text, "- &a ", 63, '[', ']'));
    expect(more, "2: lists and maps are nested deeper");
    expect(repeat(text, "", 50, 'x', 'x'), text);
    expect(repeat(text, "\nx", 50, 'x', 'x'), "2: a value is longer than the limit of 100 bytes");
    expect(repeat(text, "\n- &", 129, 'x', 'x'), "2: an anchor or tag is longer than the limit");
    expect(repeat(text, "\n- !", 129, 'x', 'x'), "2: an anchor or tag is longer than the limit");
    expect("[a,a,a,a,a,a,a,a,a,a,a,a,a,a,a,a,a,a,a,a,\na]", "2: a list has more entries");
    expect("- &a [x,x,x,x,x]\n- &b [*a,*a,*a,*a,*a]\n- [*b,*b,*b,*b,*b]\n",
           "3: *b: the aliases repeat more than the limit of 1 KiB");
}

static void the_format_follows_name_and_start(void **state)
{
    (void)state;
    static const struct {
        const char *file, *start;
        enum tree_syntax syntax; /* TREE_NO_BRACKET: a table */
    } cases[] = {
        {"-", "[{id: a}]", TREE_YAML},
        {"-", " [\n {\"id\": tru}]", TREE_JSON},
        {"-", "[ // members\n", TREE_JSON},
        {"a.json", "[{id: a}]", TREE_JSON},
        {"a.YML", "[{\"id\": a}]", TREE_JSON_OR_YAML},
        {"a.csv", "[draft]\nid\n", TREE_NO_BRACKET},
        {"a.txt", "[{\"id\": \"a\"}]", TREE_JSON},
        {"-", "%YAML 1.2\n---\n", TREE_YAML},
        {"-", "members: [{id: a}]", TREE_YAML},
        {"-", "Members: 2027\nid\n", TREE_NO_BRACKET},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        enum tree_syntax syntax;
        bool is_tree = list_is_tree(cases[i].file, slice_of_text(cases[i].start), &syntax);
        assert_int_equal(is_tree ? syntax : TREE_NO_BRACKET, cases[i].syntax);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(scalars_follow_the_core_schema),
        cmocka_unit_test(tags_decide_the_type),
        cmocka_unit_test(aliases_repeat_their_anchor),
        cmocka_unit_test(merge_keys_add_missing_pairs),
        cmocka_unit_test(errors_have_their_line),
        cmocka_unit_test(separators_do_not_count_as_lines),
        cmocka_unit_test(line_ends_may_be_split_between_pieces),
        cmocka_unit_test(syntax_errors_say_what_to_do),
        cmocka_unit_test(rare_forms_are_not_misread),
        cmocka_unit_test(limits_count_what_aliases_repeat),
        cmocka_unit_test(the_format_follows_name_and_start),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
