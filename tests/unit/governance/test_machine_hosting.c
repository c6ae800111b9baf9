/* Tests the settings of the hosts in cluster.describe. The auditor follows every test. */
#include <arpa/inet.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "common/schema/hosting_form.h"
#include "unit/support/key_steps.h"
#include "unit/support/tracks.h"

#define DESCRIBE(outcome_, ...) EXPECT(outcome_, "chair", "cluster.describe", __VA_ARGS__)
#define SHOWS(field_, value_)   keys_expect("cluster.get", "{}", field_, value_)

static void expect_unset(const char *field)
{
    json_t *cluster = machine_ask(&audited, "cluster.get", "{}");
    assert_null(json_object_get(cluster, field));
    json_decref(cluster);
}

/* `refused` is the index of the first value that must be refused. */
static void try_values(const char *field, const char *reason, const char *const *values,
                       size_t refused)
{
    for (size_t i = 0; values[i] != NULL; i++) {
        const char *outcome = keys_outcome(
            machine_submit(&audited, "chair", "cluster.describe", "{'%s':'%s'}", field, values[i]));
        if (strcmp(outcome, i < refused ? "ok" : reason) != 0) {
            fail_msg("%s %s: %s", field, values[i], outcome);
        }
    }
}

#define VALUES(...) ((const char *const[]){__VA_ARGS__, NULL})

static void values_have_narrow_forms(void **state)
{
    (void)state;
    try_values("mail_from", "mail_form",
               VALUES("a.b+c@example.org", "root@localhost", "vote@bücher.example", "v@例え.jp",
                      "-oQ@example.org", "vote", "@example.org", "vote@", "a@b@c", "a..b@c", "a@b.",
                      "a@-b", "a b@c", "a@b,c@d", "A <a@b>", "|x@b", "/x@b", "ü@b", "a@b\\u2028c",
                      "a@b\\u202ec", "a@b\\u0085c"),
               4);
    try_values("mail_relay", "relay_form",
               VALUES("smtps://smtp.example.org:465", "smtp://10.0.0.1:25", "smtp://[::1]:65535",
                      "sendmail", "/usr/sbin/sendmail", "sendmail -t", "smtp://u:p@h:25",
                      "smtp://h", "smtp://h:0", "smtp://h:65536", "smtp://h:4294967321",
                      "smtp://h:25/x", "smtp://-h:25", "smtp://:25", "smtp://[h]:25",
                      "http://h:25"),
               4);
    try_values("acme_server", "acme_server_form",
               VALUES("https://acme-v02.api.letsencrypt.org/directory", "https://ca:14000",
                      "http://ca/dir", "https://u:p@ca/", "https://", "https://ca/a b",
                      "https://ca?x", "--server"),
               2);
    try_values("site", "site_form",
               VALUES("http://localhost:8080", "https://[::1]:8443/vote", "https://a.org/a_b/api/",
                      "https://a.org.:08443/apis", "https://a_b.org", "https://.",
                      "https://a.org..", "https://a.org:0", "https://a.org/api",
                      "https://a.org/assets/x", "https://a.org//x", "https://a.org/x/..",
                      "https://a.org/x?y", "https://-a.org", "https://a.org:x", "https:///a",
                      "https://u@a.org", "https://a..org"),
               4);
    try_values("proxies", "proxies_form",
               VALUES("10.0.0.5", "10.0.0.0/8,fd00::/8", "::1, 127.0.0.1 ::/0",
                      "::1,::2,::3,::4,::5,::6,::7,::8,::9,::a,::b,::c,::d,::e,::f,::10",
                      "::1,::2,::3,::4,::5,::6,::7,::8,::9,::a,::b,::c,::d,::e,::f,::10,::11",
                      "10.0.0/8", "10.0.0.0/33", "::/129", "10.0.0.0/", "proxy.example", ",",
                      "10.0.0.1,", "10.0.0.1:80", "10.0.0.1;x"),
               4);
    try_values("mail_zone", "mail_zone_form",
               VALUES("UTC", "America/Port-au-Prince", "Etc/GMT+5", "America/Indiana/Knox",
                      "/etc/passwd", "Europe/../x", ":UTC", "-05", "Europe/"),
               4);
    DESCRIBE("text_control", "{'mail_reply_to':'a@b\\nBcc: c@d'}");
    DESCRIBE("mail_form", "{'mail_reply_to':'nobody'}");
    DESCRIBE("mail_form", "{'acme':'--webroot@a'}");
}

/* Gateways parse the addresses with inet_pton. Tries every text of up to seven of these pieces. */
static void addresses_are_those_of_inet_pton(void **state)
{
    (void)state;
    static const char *const pieces[] = {":", "1", "a:B:", "0:ffff:3", "1.2.3.4", "0", "256", "."};
    unsigned valid = 0;
    for (unsigned number = 1; number < 9 * 9 * 9 * 9 * 9 * 9 * 9; number++) {
        char text[80];
        char *end = text;
        uint8_t bytes[16];
        for (unsigned rest = number; rest > 0; rest /= 9) {
            end = stpcpy(end, rest % 9 == 0 ? "" : pieces[rest % 9 - 1]);
        }
        bool expected = inet_pton(AF_INET, text, bytes) == 1 ||
                        inet_pton(AF_INET6, text, bytes) == 1;
        if (hosting_is_networks(slice_of_text(text)) != expected) {
            fail_msg("%s", text);
        }
        valid += expected;
    }
    assert_true(valid > 1000);
}

static void settings_are_set_kept_and_removed(void **state)
{
    (void)state;
    DESCRIBE("relay_without_sender", "{'mail_relay':'sendmail'}");
    DESCRIBE("ok", "{'acme':'it@a.org','mail_relay':'sendmail','mail_from':'v@a.org'}");
    DESCRIBE("ok", "{'mail_reply_to':'r@a.org','mail_zone':'UTC','acme_server':'https://ca'}");
    SHOWS("acme", "'it@a.org'");
    SHOWS("acme_server", "'https://ca'");
    SHOWS("mail_relay", "'sendmail'");
    SHOWS("mail_from", "'v@a.org'");
    SHOWS("mail_reply_to", "'r@a.org'");
    SHOWS("mail_zone", "'UTC'");
    DESCRIBE("relay_without_sender", "{'mail_from':''}");
    DESCRIBE("acme_with_proxies", "{'name':'Other','site':'https://a.org','proxies':'::1'}");
    SHOWS("name", "'test'");
    expect_unset("site");
    DESCRIBE("ok", "{'proxies':'::1','acme':''}");
    SHOWS("proxies", "'::1'");
    expect_unset("acme");
}

static void former_sites_stay_until_they_are_forgotten(void **state)
{
    (void)state;
    DESCRIBE("ok", "{'site':'https://a/'}");
    DESCRIBE("ok", "{'site':'https://a'}");
    expect_unset("former_sites");
    DESCRIBE("ok", "{'site':'https://b'}");
    DESCRIBE("ok", "{'site':'https://c'}");
    SHOWS("former_sites", "['https://b','https://a']");
    DESCRIBE("ok", "{'site':'https://a'}");
    SHOWS("former_sites", "['https://c','https://b']");
    DESCRIBE("ok", "{'site':''}");
    DESCRIBE("ok", "{'site':'https://d'}");
    DESCRIBE("ok", "{'site':'https://e'}");
    DESCRIBE("former_sites_full", "{'site':'https://f'}");
    SHOWS("site", "'https://e'");
    SHOWS("former_sites", "['https://d','https://a','https://c','https://b']");
    DESCRIBE("site_not_former", "{'forget_site':'https://e'}");
    DESCRIBE("ok", "{'site':'https://f','forget_site':'https://e'}");
    DESCRIBE("ok", "{'site':'https://g','forget_site':'https://a/'}");
    SHOWS("former_sites", "['https://f','https://d','https://c','https://b']");
}

static void only_the_power_nodes_changes_them_with_a_notice(void **state)
{
    (void)state;
    EXPECT("author_not_chair", "ann", "cluster.describe", "{'acme':'ann@a.org'}");
    DESCRIBE("ok", "{'name':'Hive'}");
    EXPECT("ok", "chair", "member.update", "{'id':'ann','add_roles':['operator']}");
    EXPECT("ok", "ann", "cluster.describe", "{'acme':'ann@a.org'}");
    EXPECT("ok", "ann", "cluster.describe", "{'acme':'ann@a.org'}"); /* no change */
    tracks_expect_notices(&audited, "act cluster.describe");
    keys_expect("notice.list", "{}", "items.0.effect", "{'cluster.describe':{'acme':'ann@a.org'}}");
    audited_adopt("'powers':{'nodes':['board']}");
    DESCRIBE("power_missing", "{'acme':''}");
    EXPECT("ok", "bob", "cluster.describe", "{'acme':''}");
    tracks_expect_notices(&audited, "act cluster.describe, act cluster.describe");
}

/* Hosts follow cluster.get, so the power `moderate` could otherwise change their settings. */
static void settings_are_never_withheld(void **state)
{
    (void)state;
    DESCRIBE("ok", "{'site':'https://a'}");
    DESCRIBE("ok", "{'name':'sendmail','site':'https://b'}");
    DESCRIBE("ok", "{'mail_relay':'sendmail','mail_from':'v@a.org'}");
    EXPECT("ok", "chair", "text.withhold", "{'ground':'other','digests':'hex:%s%s%s'}",
           "44f833239a3830c06cd05a0469cc989dd02c561f2fd1be7c5379b74ccfa78ad6",  /* https://a */
           "4d50e35b22de0e2eac6a64d75133f4010bf9d1cc36832f52740cf42e56d237b3",  /* https://b */
           "3d51e989e47681ab3affc2fb5f890a8bc7e61305fffe3d920d41a25b0af18976"); /* sendmail */
    SHOWS("name", "'[withheld #1]'");
    SHOWS("mail_relay", "'sendmail'");
    SHOWS("site", "'https://b'");
    SHOWS("former_sites", "['https://a']");
}

static void the_founding_leaves_no_notice(void **state)
{
    (void)state;
    machine_audit_open(&audited, NULL, 6);
    DESCRIBE("ok", "{'site':'https://a','acme':'it@a.org'}");
    DESCRIBE("ok", "{'mail_relay':'sendmail','mail_from':'v@a.org'}");
    tracks_expect_notices(&audited, "");
    DESCRIBE("ok", "{'site':'https://b'}");
    tracks_expect_notices(&audited, "act cluster.describe");
    machine_audit_finish(&audited);
    machine_close(&audited);
}

static void version_5_has_only_the_site(void **state)
{
    (void)state;
    machine_audit_open(&audited, NULL, 5);
    machine_audit_admit(&audited, "ann");
    DESCRIBE("field_unknown", "{'acme':'it@a.org'}");
    DESCRIBE("field_unknown", "{'forget_site':'https://a'}");
    DESCRIBE("ok", "{'site':'https://-a'}");
    DESCRIBE("ok", "{'site':'https://b'}");
    tracks_expect_notices(&audited, "");
    EXPECT("ok", "chair", "cluster.upgrade", "{'rules':6}");
    SHOWS("site", "'https://b'");
    expect_unset("former_sites");
    DESCRIBE("ok", "{'site':'https://c'}");
    SHOWS("former_sites", "['https://b']");
    machine_audit_finish(&audited);
    machine_close(&audited);
}

static void a_new_group_gets_few_mails(void **state)
{
    (void)state;
    SHOWS("mail_defaults", "'few'");
    expect_unset("mail_texts");
    try_values("mail_texts", "mail_texts_form", VALUES("no", "yes", "Yes", "true", "few"), 2);
    try_values("mail_defaults", "mail_defaults_form", VALUES("few", "all", "none", "yes"), 2);
    SHOWS("mail_texts", "'yes'");
    SHOWS("mail_defaults", "'all'");
    DESCRIBE("ok", "{'mail_texts':'','mail_defaults':'','mail_zone':'UTC'}");
    expect_unset("mail_defaults");
    SHOWS("mail_zone", "'UTC'");
}

static void an_upgraded_group_keeps_its_mails(void **state)
{
    (void)state;
    machine_audit_open(&audited, NULL, 6);
    DESCRIBE("field_unknown", "{'mail_texts':'yes'}");
    DESCRIBE("field_unknown", "{'mail_defaults':'few'}");
    DESCRIBE("field_unknown", "{'privacy':'https://example.org'}");
    DESCRIBE("ok", "{'mail_zone':'UTC'}");
    EXPECT("ok", "chair", "cluster.upgrade", "{'rules':7}");
    expect_unset("mail_defaults");
    expect_unset("mail_texts");
    DESCRIBE("ok", "{'mail_defaults':'few'}");
    SHOWS("mail_defaults", "'few'");
    SHOWS("mail_zone", "'UTC'");
    machine_audit_finish(&audited);
    machine_close(&audited);
}

static void a_privacy_notice_has_an_https_address(void **state)
{
    (void)state;
    expect_unset("privacy");
    try_values("privacy", "privacy_form",
               VALUES("https://example.org", "https://example.org:8443/erkl%C3%A4rung.pdf#2",
                      "https://example.org/?page_id=3&lang=de", "http://example.org/privacy",
                      "javascript:alert(1)", "//example.org", "example.org/privacy", "https://",
                      "https://u:p@example.org/", "https://example.org@example.com/",
                      "https://example.org/a b", "https://example.org/<b>",
                      "https://example.org/\\u202e"),
               3);
    SHOWS("privacy", "'https://example.org/?page_id=3&lang=de'");
    DESCRIBE("ok", "{'mail_defaults':''}");
    SHOWS("privacy", "'https://example.org/?page_id=3&lang=de'");
    DESCRIBE("ok", "{'privacy':'','mail_texts':'no'}");
    expect_unset("privacy");
    SHOWS("mail_texts", "'no'");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        KEYS_TEST(values_have_narrow_forms),
        KEYS_TEST(a_privacy_notice_has_an_https_address),
        cmocka_unit_test(addresses_are_those_of_inet_pton),
        KEYS_TEST(settings_are_set_kept_and_removed),
        KEYS_TEST(former_sites_stay_until_they_are_forgotten),
        KEYS_TEST(only_the_power_nodes_changes_them_with_a_notice),
        KEYS_TEST(settings_are_never_withheld),
        cmocka_unit_test(the_founding_leaves_no_notice),
        cmocka_unit_test(version_5_has_only_the_site),
        KEYS_TEST(a_new_group_gets_few_mails),
        cmocka_unit_test(an_upgraded_group_keeps_its_mails),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
