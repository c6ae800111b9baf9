/* Tests the pure parts of the web server: targets, host names, addresses and quotas. */
#include <arpa/inet.h>
#include <netinet/in.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "server/http/address.h"
#include "server/http/check.h"
#include "server/http/quota.h"

static void test_target(void **state)
{
    (void)state;
    static const char *const valid[] = {
        "/", "/polls/", "/a..b/...", "/polls?x=..&y=//", "/%C3%A4/%41", "/.well-known/acme"};
    /* RFC 3986, section 2.1 (encoding) and 3.3 (dot segments); RFC 9112, section 3.2 */
    static const char *const invalid[] = {
        "",      "*",        "http://a/", "a",         "//a",      "/a//b", "/..", "/a/../b",
        "/a/./", "/%2e%2E/", "/a/.%2e",   "/a%00b",    "/a?b=%00", "/%",    "/%4", "/%zz",
        "/a b",  "/a#b",     "/\x7f",     "/\xc3\xa4", "/a?\n",    "/.",    "/a?%"};
    for (size_t i = 0; i < sizeof valid / sizeof *valid; i++) {
        assert_null(check_target(valid[i]));
    }
    for (size_t i = 0; i < sizeof invalid / sizeof *invalid; i++) {
        assert_non_null(check_target(invalid[i]));
    }
}

static void test_host(void **state)
{
    (void)state;
    const char *const hosts[] = {"vote.example.org", "[2001:db8::1]", NULL};
    assert_true(check_host("vote.example.org", hosts, false));
    assert_true(check_host("VOTE.example.org:8443", hosts, false));
    assert_true(check_host("[2001:db8::1]:443", hosts, false));
    assert_true(check_host("localhost:8080", hosts, true));
    assert_true(check_host("[::1]", hosts, true));
    assert_false(check_host("localhost", hosts, false));
    assert_false(check_host("vote.example.org.evil.example", hosts, false));
    assert_false(check_host("vote.example", hosts, false));
    assert_false(check_host("vote.example.org:", hosts, false));
    assert_false(check_host("vote.example.org:443/", hosts, false));
    assert_false(check_host("vote.example.org@evil.example", hosts, false));
    assert_false(check_host("[::1", hosts, true));
    assert_false(check_host("", hosts, true));
}

static struct http_address address_of(const char *text)
{
    struct http_address address;
    assert_true(http_address_parse(text, strlen(text), &address));
    return address;
}

static void check_address(const char *text, const char *written)
{
    char back[HTTP_ADDRESS_TEXT_BYTES];
    struct http_address address = address_of(text);
    http_address_write(&address, back);
    assert_string_equal(back, written);
}

static void test_address(void **state)
{
    (void)state;
    static const char *const invalid[] = {"",       "1.2.3",    "1.2.3.4:",  "1.2.3.4:x",
                                          "[::1",   "[::1]x",   "unknown",   "1.2.3.4:123456",
                                          "::1::2", "[1.2.3.4", "300.1.1.1", "1.2.3.4 "};
    struct http_address address;
    check_address("192.0.2.1", "192.0.2.1");
    check_address("192.0.2.1:5000", "192.0.2.1");
    check_address("2001:db8::1", "2001:db8::1");
    check_address("[2001:db8::1]:5000", "2001:db8::1");
    check_address("::ffff:192.0.2.1", "192.0.2.1"); /* as sockets for IPv4 and IPv6 report it */
    for (size_t i = 0; i < sizeof invalid / sizeof *invalid; i++) {
        assert_false(http_address_parse(invalid[i], strlen(invalid[i]), &address));
    }
    struct sockaddr_in socket = {.sin_family = AF_INET, .sin_addr = {htonl(0xc0000201u)}};
    address = http_address_of((const struct sockaddr *)&socket);
    struct http_address same = address_of("192.0.2.1");
    assert_memory_equal(&address, &same, sizeof same);
}

static bool in_network(const char *network_text, const char *address_text)
{
    struct http_network network;
    struct http_address address = address_of(address_text);
    assert_true(http_network_parse(network_text, strlen(network_text), &network));
    return http_network_has(&network, 1, &address);
}

static void test_network(void **state)
{
    (void)state;
    struct http_network network;
    assert_true(in_network("10.0.0.0/8", "10.255.0.1"));
    assert_false(in_network("10.0.0.0/8", "11.0.0.1"));
    assert_true(in_network("172.16.0.0/12", "172.31.255.255"));
    assert_false(in_network("172.16.0.0/12", "172.32.0.0"));
    assert_true(in_network("192.0.2.1", "192.0.2.1"));
    assert_false(in_network("192.0.2.1", "192.0.2.2"));
    assert_true(in_network("fd00::/8", "fdff::1"));
    assert_false(in_network("fd00::/8", "fe00::1"));
    assert_true(in_network("0.0.0.0/0", "203.0.113.9"));
    assert_false(in_network("0.0.0.0/0", "2001:db8::1"));
    assert_true(in_network("::/0", "2001:db8::1"));
    assert_false(http_network_parse("10.0.0.0/33", 11, &network));
    assert_false(http_network_parse("10.0.0.0/", 9, &network));
    assert_false(http_network_parse("10.0.0.0/+8", 11, &network));
    assert_false(http_network_parse("::/129", 6, &network));
}

static void check_forwarded(const char *forwarded, const char *expected)
{
    struct http_network proxies[2];
    assert_true(http_network_parse("10.0.0.0/8", 10, &proxies[0]));
    assert_true(http_network_parse("127.0.0.1", 9, &proxies[1]));
    struct http_address client = address_of("127.0.0.1");
    struct http_address wanted = address_of(expected);
    http_address_forwarded(forwarded, proxies, 2, &client);
    assert_memory_equal(&client, &wanted, sizeof wanted);
}

static void test_forwarded(void **state)
{
    (void)state;
    check_forwarded("", "127.0.0.1");
    check_forwarded("192.0.2.1", "192.0.2.1");
    check_forwarded("198.51.100.1, 192.0.2.1", "192.0.2.1"); /* the first may be invented */
    check_forwarded("198.51.100.1, 192.0.2.1,10.1.1.1", "192.0.2.1"); /* two proxies */
    check_forwarded("10.1.1.1", "127.0.0.1");
    check_forwarded("192.0.2.1, unknown", "127.0.0.1");
    check_forwarded(",, 192.0.2.1 ,", "192.0.2.1");
}

static void test_quota(void **state)
{
    (void)state;
    const struct rate_limit requests = {.per_second = 10, .burst = 3};
    const uint64_t now = 1000 * RATE_SECOND_US;
    struct quota *quota = quota_open(2, &requests);
    assert_non_null(quota);
    struct http_address client = address_of("2001:db8::1");
    struct http_address neighbour =
        address_of("2001:db8::ffff:2"); /* in the same network of 64 bits */
    struct quota_entry *entry = quota_find(quota, &client);
    assert_ptr_equal(quota_find(quota, &neighbour), entry);
    assert_true(quota_connect(quota, entry) && quota_connect(quota, entry));
    assert_false(quota_connect(quota, entry));
    quota_disconnect(entry);
    assert_true(quota_connect(quota, entry));
    for (unsigned i = 0; i < 3; i++) {
        assert_true(quota_request(quota, entry, false, now));
    }
    assert_false(quota_request(quota, entry, false, now));
    assert_false(
        quota_request(quota, entry, false, now + 99000)); /* a token is added every 100 ms */
    assert_true(quota_request(quota, entry, false, now + 100000));
    /* Two tokens have been added since. The charge takes both, and leaves no debt. */
    quota_charge(quota, entry, now + 300000, 10);
    assert_false(quota_request(quota, entry, false, now + 399000));
    assert_true(quota_request(quota, entry, false, now + 400000));
    quota_close(quota);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_target),    cmocka_unit_test(test_host),
        cmocka_unit_test(test_address),   cmocka_unit_test(test_network),
        cmocka_unit_test(test_forwarded), cmocka_unit_test(test_quota),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
