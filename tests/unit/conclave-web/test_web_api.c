/* Tests the HTTP API without a cluster: which stored answers may be reused, routes, links to the
 * next page, and signatures. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include <jansson.h>

#include "common/auth/statement.h"
#include "common/base/memory.h"
#include "common/json/convert.h"
#include "server/api/cache.h"
#include "server/api/paging.h"
#include "server/api/routes.h"
#include "server/api/signer.h"

/* --- Cache --- */

static void put(struct cache *cache, const char *target, const char *body, uint64_t index,
                uint64_t since_ms)
{
    struct cache_answer *answer = cache_answer_new(target, "", slice_of_text(body));
    assert_non_null(answer);
    answer->index = index;
    answer->since_ms = since_ms;
    cache_know(cache, index);
    cache_put(cache, answer);
}

static bool finds(struct cache *cache, const char *target, uint64_t needed, uint64_t now_ms,
                  const char *body)
{
    const struct cache_answer *answer = cache_find(cache, target, needed, now_ms);
    return answer != NULL && slice_is_text(answer->body, body);
}

static void test_reuse(void **state)
{
    (void)state;
    struct cache *cache = cache_open(1000000);
    put(cache, "/a", "one", 10, 5000);
    assert_true(finds(cache, "/a", 10, 6000, "one"));
    assert_null(cache_find(cache, "/b", 0, 6000));
    assert_null(cache_find(cache, "/a", 11, 6000)); /* this client has already seen a later state */
    assert_true(finds(cache, "/a", 0, 6000, "one"));
    assert_null(cache_find(cache, "/a", 0, 6001)); /* too old */

    put(cache, "/a", "two", 10, 7000);
    put(cache, "/b", "two", 10, 7000);
    cache_know(cache, 9); /* an event that arrives late changes nothing */
    assert_true(finds(cache, "/a", 0, 7000, "two"));
    cache_know(cache, 11); /* the log has grown, for example by a vote */
    assert_null(cache_find(cache, "/a", 0, 7000));
    assert_null(cache_find(cache, "/b", 0, 7000));

    put(cache, "/a", "old", 12, 7000);
    cache_forget(cache); /* the log was replaced by a shorter one */
    assert_null(cache_find(cache, "/a", 0, 7000));
    put(cache, "/a", "new", 3, 7000);
    assert_true(finds(cache, "/a", 0, 7000, "new"));
    cache_know(cache, 4);
    assert_null(cache_find(cache, "/a", 0, 7000));
    cache_close(cache);
}

static void test_taken(void **state)
{
    (void)state;
    struct cache *cache = cache_open(1000000);
    put(cache, "/report", "one", 10, 5000);
    cache_know(cache, 11);
    assert_null(cache_find(cache, "/report", 0, 5000));
    struct cache_answer *answer = cache_detach(cache, "/report"); /* even if it is outdated */
    assert_true(slice_is_text(answer->body, "one"));
    assert_null(cache_detach(cache, "/report"));
    answer->since_ms = 9000;
    answer->shows_nodes = true;
    cache_put(cache, answer);
    assert_true(finds(cache, "/report", 12, 10000, "one")); /* only its age matters */
    assert_null(cache_find(cache, "/report", 0, 10001));
    cache_close(cache);
}

static void test_bounded(void **state)
{
    (void)state;
    char body[1001];
    memset(body, 'x', sizeof body - 1);
    body[sizeof body - 1] = '\0';
    struct cache *cache = cache_open(3500); /* three answers, but not four */
    put(cache, "/1", body, 1, 0);
    put(cache, "/2", body, 1, 0);
    put(cache, "/3", body, 1, 0);
    assert_true(finds(cache, "/1", 0, 0, body)); /* /2 is now the least recently used */
    put(cache, "/4", body, 1, 0);
    assert_null(cache_find(cache, "/2", 0, 0));
    assert_true(finds(cache, "/1", 0, 0, body));
    assert_true(finds(cache, "/3", 0, 0, body));
    assert_true(finds(cache, "/4", 0, 0, body));
    cache_close(cache);
}

/* --- Routes and pages --- */

static void check_route(const char *path, const char *method)
{
    struct route route;
    assert_true(routes_find(path, true, &route));
    assert_string_equal(route.query->rule.name, method);
}

static void test_routes(void **state)
{
    (void)state;
    struct route route;
    check_route("", "hello");
    check_route("polls", "poll.list");
    check_route("polls/waiting", "poll.waiting");
    check_route("polls/waiting/tally", "tally");
    check_route("polls/lunch/ballots/bob", "ballot.get");
    check_route("polls/lunch/ballots/bob/receipt", "record.receipt");
    check_route("commands/bob/00/receipt", "record.receipt");
    assert_false(routes_find("polls/", true, &route));
    assert_false(routes_find("polls//tally", true, &route));
    assert_false(routes_find("polls/lunch/tally/", true, &route));
    assert_false(routes_find("nothing", true, &route));
}

/* Checks that every route with an id is reached if the id is a word of any route. */
static void test_ids_that_are_words(void **state)
{
    (void)state;
    struct route route;
    struct route other;
    struct route found;
    for (size_t cursor = 0; routes_next(&cursor, &route);) {
        const char *field = strstr(route.path, "{id}");
        field = field != NULL ? field : strstr(route.path, "{poll}");
        for (size_t inner = 0; field != NULL && routes_next(&inner, &other);) {
            const char *slash = strchr(other.path, '/');
            const char *word = slash == NULL ? "none" : slash + 1;
            char path[128];
            (void)snprintf(path, sizeof path, "%.*s%.*s%s", (int)(field - route.path), route.path,
                           (int)strcspn(word, "/"), word, strchr(field, '}') + 1);
            assert_true(routes_find(path, false, &found));
            assert_string_equal(found.path, route.path);
        }
    }
    assert_true(routes_find("comments/count", false, &found)); /* comments have numbers */
    assert_string_equal(found.path, "comments/count");
}

static void check_link(const char *method, const char *target, const char *page, const char *want)
{
    struct scope scope = {0};
    json_t *json = json_loads(page, 0, NULL);
    assert_non_null(json);
    const char *link =
        paging_link(schema_find_query(slice_of_text(method)), target, answer_borrow(&scope, json));
    assert_string_equal(link, want);
    scope_clear(&scope);
    json_decref(json);
}

static void test_links(void **state)
{
    (void)state;
    check_link("poll.list", "/api/v1/polls", "{\"items\":[{\"id\":\"a\"}],\"more\":false}", "");
    check_link("poll.list", "/api/v1/polls?after=x&since=5&limit=1",
               "{\"items\":[{\"id\":\"a:b+c\"}],\"more\":true}",
               "</api/v1/polls?after=a%3Ab%2Bc&since=5&limit=1>; rel=\"next\"");
    check_link("poll.list", "/api/v1/polls?since=5", "{\"items\":[],\"more\":true,\"next\":\"m\"}",
               "</api/v1/polls?after=m&since=5>; rel=\"next\"");
    check_link("ballot.list", "/p", "{\"items\":[{\"member\":\"bob\"}],\"more\":true}",
               "</p?after=bob>; rel=\"next\"");
    check_link("event.list", "/e?since=5&limit=2",
               "{\"items\":[],\"more\":true,\"next\":[\"7\",\"1\"]}",
               "</e?from=7&position=1&limit=2>; rel=\"next\"");
    check_link("record.leaves", "/l?from=4", "{\"items\":[\"00\",\"01\"],\"more\":true}",
               "</l?from=6>; rel=\"next\"");
}

/* --- Tokens --- */

static void test_statement(void **state)
{
    (void)state;
    static const uint8_t cluster[] = "0123456789abcdef";
    static const char want[] = "conclave web v1\n0123456789abcdef\0\0\1\2\3\4\5\6bob";
    uint8_t id[16];
    uint64_t not_after_ms;
    struct slice member;
    assert_true(statement_web_read(slice_of(want, sizeof want - 1), id, &not_after_ms, &member));
    assert_memory_equal(id, cluster, sizeof id);
    assert_int_equal(not_after_ms, 0x010203040506);
    assert_true(slice_is_text(member, "bob"));
    assert_false(statement_web_read(slice_of(want, sizeof want - 4), id, &not_after_ms, &member));
    assert_false(
        statement_web_read(slice_of(want + 1, sizeof want - 2), id, &not_after_ms, &member));
}

/* --- Signatures --- */

static struct auth_key make_key(uint8_t seed)
{
    const uint8_t seeds[32] = {seed};
    struct auth_key key;
    auth_key_from_seed(&key, seeds);
    return key;
}

/* Adds a key to the answer of `member.get`. `until` is the log index of its end, or NULL. */
static void add_key(json_t *member, uint8_t seed, const char *until)
{
    const struct auth_key key = make_key(seed);
    char *text = convert_hex(slice_of(key.public_key, sizeof key.public_key));
    json_t *item = json_pack("{s:s, s:s?}", "key", text, "until", until);
    assert_int_equal(json_array_append_new(json_object_get(member, "keys"), item), 0);
    memory_free(text);
}

/* Lets a key sign, and returns the number of checks. */
static unsigned checks(struct signer *signer, uint8_t seed, enum signer_result want)
{
    const struct auth_key key = make_key(seed);
    const struct slice statement = slice_of_text("statement");
    uint8_t signature[AUTH_SIGNATURE_BYTES];
    auth_sign(&key, statement, signature);
    unsigned tries = signer_try_keys(signer, statement, signature);
    assert_int_equal(signer->result, want);
    return tries;
}

/* A node tries the 16 keys in force that a member may have, and the 8 that ended last. */
static void test_signer(void **state)
{
    (void)state;
    struct signer signer = {0};
    json_t *member = json_pack("{s:s, s:[]}", "status", "active", "keys");
    add_key(member, 1, "70");
    add_key(member, 2, NULL);
    add_key(member, 3, "9");
    add_key(member, 4, NULL);
    signer_read_keys(answer_borrow(NULL, member), &signer.keys);
    assert_int_equal(signer.keys.roles, ROLE_SET(ROLE_MEMBER));
    assert_int_equal(checks(&signer, 2, SIGNER_CURRENT) + checks(&signer, 4, SIGNER_CURRENT), 3);
    assert_int_equal(checks(&signer, 1, SIGNER_OLD), 3); /* 70 is later than 9 */
    assert_int_equal(checks(&signer, 3, SIGNER_OLD), 4);
    assert_int_equal(checks(&signer, 5, SIGNER_NONE), 4);
    signer.first = 1;
    assert_int_equal(checks(&signer, 2, SIGNER_CURRENT) + checks(&signer, 4, SIGNER_CURRENT), 3);

    signer.hidden = true; /* strangers always wait for 24 checks */
    assert_int_equal(checks(&signer, 5, SIGNER_NONE), 24);
    signer_read_keys(answer_borrow(NULL, NULL), &signer.keys);
    assert_int_equal(checks(&signer, 2, SIGNER_NONE), 24);
    for (uint8_t seed = 5; seed < 30; seed++) {
        add_key(member, seed, seed < 16 ? "80" : NULL);
    }
    signer_read_keys(answer_borrow(NULL, member), &signer.keys);
    assert_int_equal(signer.keys.in_force, 16);
    assert_int_equal(signer.keys.count, 24);
    assert_int_equal(checks(&signer, 100, SIGNER_NONE), 24);
    json_decref(member);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_reuse),
        cmocka_unit_test(test_taken),
        cmocka_unit_test(test_bounded),
        cmocka_unit_test(test_routes),
        cmocka_unit_test(test_ids_that_are_words),

        cmocka_unit_test(test_links),
        cmocka_unit_test(test_statement),
        cmocka_unit_test(test_signer),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
