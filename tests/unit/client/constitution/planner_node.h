/* A source with generated members, and parts of files, for the tests of the plan. */
#ifndef TESTS_PLANNER_NODE_H
#define TESTS_PLANNER_NODE_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "client/constitution/drawing.h"
#include "client/constitution/planner.h"
#include "client/words/words.h"
#include "common/codec/writer.h"
#include "common/json/convert.h"

#define DAY      "86400000"
#define MAJORITY "'majority':{'method':'yesno','pass':[1,2,'>']}"
#define VOTE(by_, ms_) \
    "{'name':'vote','kind':'vote','by':['" by_ "'],'policy':'majority','open_for':" ms_ "}"
#define AMEND "'amend':{'may':['rules'],'steps':[" VOTE("members", DAY "0") "]}"

#define TRUSTEES                                                                           \
    "{'trustees':[{'id':'tr1','operator':'m0','named':true},"                              \
    "{'id':'tr2','operator':'m0','named':true},{'id':'tr3','operator':'m1','named':true}," \
    "{'id':'tr4','operator':'m2','named':false}]}"

/* Its members are m0, m1 and so on. Member n has the classes g(n % 256) and g(n / 256 % 256). */
struct node {
    struct source source;
    struct scope scope;
    struct buffer packed;
    unsigned member_count;
    unsigned invitees;     /* the first members have not joined */
    bool has_weights;      /* member n has the weight n + 1 */
    const char *proposals; /* the answer of proposal.list */
    const char *in_force;  /* the answer of constitution.get */
    const char *fails;     /* a method, or "" */
};

static struct node node;

/* Parses JSON with ' for ". */
static json_t *parse(const char *text)
{
    struct builder copy = builder_begin(&node.scope);
    builder_add(&copy, text);
    for (char *quote = copy.memory; (quote = strchr(quote, '\'')) != NULL;) {
        *quote = '"';
    }
    json_t *json = json_loads(copy.text, 0, NULL);
    assert_non_null(json);
    return scope_json(&node.scope, json);
}

static struct answer file_of(const char *text)
{
    const char *what;
    struct buffer *packed = scope_buffer(&node.scope, 1u << 20);
    assert_true(convert_to_msgpack(packed, parse(text), &what));
    return answer_own(&node.scope, convert_packed_to_json(buffer_slice(packed)));
}

static void write_numbered(char letter, unsigned number)
{
    char text[16];
    (void)snprintf(text, sizeof text, "%c%u", letter, number);
    codec_write_text(&node.packed, text);
}

static void write_members(struct slice packed)
{
    struct answer params = answer_own(&node.scope, convert_packed_to_json(packed));
    const char *after = answer_text(params, "after");
    unsigned first = after[0] == '\0' ? 0 : (unsigned)strtoul(after + 1, NULL, 10) + 1;
    unsigned end = first + 1000 < node.member_count ? first + 1000 : node.member_count;
    codec_write_map(&node.packed, 2);
    codec_write_text(&node.packed, "more");
    codec_write_bool(&node.packed, end < node.member_count);
    codec_write_text(&node.packed, "items");
    codec_write_array(&node.packed, end - first);
    for (unsigned n = first; n < end; n++) {
        codec_write_map(&node.packed, 6);
        codec_write_text(&node.packed, "time");
        codec_write_u64(&node.packed, n);
        codec_write_text(&node.packed, "joined");
        codec_write_bool(&node.packed, n >= node.invitees);
        codec_write_text(&node.packed, "id");
        write_numbered('m', n);
        codec_write_text(&node.packed, "status");
        codec_write_text(&node.packed, "active");
        codec_write_text(&node.packed, "weight");
        codec_write_u64(&node.packed, node.has_weights ? n + 1 : 1);
        codec_write_text(&node.packed, "classes");
        codec_write_array(&node.packed, 2);
        write_numbered('g', n % 256);
        write_numbered('g', n / 256 % 256);
    }
}

static enum conclave_code send_query(void *context, const char *method, struct slice params,
                                     struct slice *answer)
{
    (void)context;
    const char *what;
    buffer_clear(&node.packed);
    if (strcmp(method, "member.list") == 0) {
        write_members(params);
    } else if (strcmp(method, "trustee.list") == 0) {
        assert_true(convert_to_msgpack(&node.packed, parse(TRUSTEES), &what));
    } else {
        assert_true(convert_to_msgpack(&node.packed,
                                       parse(strcmp(method, "proposal.list") == 0 ? node.proposals
                                             : strcmp(method, "constitution.get") == 0
                                                 ? node.in_force
                                                 : "{'items':[],'reads':'members'}"),
                                       &what));
    }
    *answer = buffer_slice(&node.packed);
    return strcmp(method, node.fails) == 0 ? CONCLAVE_UNREACHABLE : CONCLAVE_OK;
}

static void ignore_failure(void *context, enum conclave_code code, const char *problem)
{
    (void)context;
    (void)problem;
    assert_int_equal(code, CONCLAVE_UNREACHABLE);
}

static int open_node(void **state)
{
    (void)state;
    node = (struct node){
        .source = {.send = send_query, .report = ignore_failure, .scope = &node.scope},
        .member_count = 9,
        .proposals = "{'items':[]}",
        .fails = ""};
    buffer_init(&node.packed, 1u << 20);
    return 0;
}

static int close_node(void **state)
{
    (void)state;
    scope_clear(&node.scope);
    buffer_close(&node.packed);
    return 0;
}

static struct answer first_plan(const char *file)
{
    return planner_make(&node.source, answer_borrow(&node.scope, NULL), file_of(file), "");
}

static bool says(struct answer answer, const char *path, const char *part)
{
    return strstr(words_list_join(answer_at(answer, path), "\n"), part) != NULL;
}

#define assert_says(answer_, path_, part_)                                                   \
    do {                                                                                     \
        if (!says(answer_, path_, part_)) {                                                  \
            fail_msg("not found in:\n%s", words_list_join(answer_at(answer_, path_), "\n")); \
        }                                                                                    \
    } while (0)

/* A board of three (m1, m2 and m3), and a track `t` with these steps. */
#define BOARD(policies_, steps_)                                                                 \
    "{'groups':{'board':{'seats':3,'initial':['m1','m2','m3']}},'policies':{" MAJORITY policies_ \
    "},'tracks':{'t':{'categories':['t'],'steps':[" steps_ "]}," AMEND "}}"
#define STEP(name_, by_, rest_) "{'name':'" name_ "','by':['" by_ "']," rest_ "}"
#define FIRST_VOTE(by_, routes_)                                                              \
    STEP("first", by_,                                                                        \
         "'kind':'vote','policy':'own','open_for':1,'routes':{'passed':'enact'," routes_ "}") \
    ","

#define TEST(name_) cmocka_unit_test_setup_teardown(name_, open_node, close_node)

#endif
