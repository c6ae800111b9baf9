/* Tests which troubles follow from the nodes' statuses, and when an alarm begins and ends. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "client/trouble/report.h"
#include "client/trouble/trouble.h"
#include "client/words/catalogue.h"
#include "client/words/words.h"
#include "common/base/numbers.h"
#include "common/codec/utf8.h"

#define NOW_MS 1800000000000ull

static struct scope scope;

/* Parses JSON that has apostrophes for quotation marks. */
static struct answer parse(const char *text)
{
    char *copy = (char *)(uintptr_t)scope_format(&scope, "%s", text);
    for (char *at = copy; (at = strchr(at, '\'')) != NULL;) {
        *at = '"';
    }
    struct answer answer = answer_own(&scope, json_loads(copy, JSON_DECODE_ANY, NULL));
    assert_non_null(answer.json);
    return answer;
}

static void set(struct answer health, const char *path, const char *name, const char *json)
{
    assert_int_equal(json_object_set(answer_at(health, path).json, name, parse(json).json), 0);
}

/* Returns three hosts that are well. The trustee `tN` runs on host N, and follows its node. */
static struct answer three_hosts(void)
{
    struct answer health = parse("{'health': 'healthy', 'cluster': '00', 'nodes': [], "
                                 "'trustees': []}");
    for (int n = 1; n <= 3; n++) {
        const char *node = scope_format(
            &scope,
            "{'node': '%d', 'address': 'host%d:7201', 'up': true, 'why': null, 'status': {"
            "'uptime_ms': '900000', 'clock': '1800000000000', 'peers': [], "
            "'disk': {'size': '20000000000', 'free': '9000000000'}, "
            "'trustees': [{'key': '0%d', 'age_ms': '2000'}], 'services': ["
            "{'service': 'gateway', 'state': 'ok', 'age_ms': '1', 'time': '0'},"
            "{'service': 'mailer', 'state': 'ok', 'age_ms': '1', 'time': '0'},"
            "{'service': 'backup', 'state': 'ok', 'age_ms': '1', 'time': '0'},"
            "{'service': 'certificate', 'state': 'ok', 'age_ms': '1', 'time': '1805000000000'},"
            "{'service': 'mail', 'state': 'ok', 'age_ms': '1', 'time': '0'}]}}",
            n, n, n);
        const char *trustee = scope_format(
            &scope, "{'id': 't%d', 'key': '0%d', 'operator': 'alice', 'node': '%d'}", n, n, n);
        json_array_append(answer_at(health, "nodes").json, parse(node).json);
        json_array_append(answer_at(health, "trustees").json, parse(trustee).json);
    }
    return health;
}

static struct answer without_host(struct answer health, const char *path)
{
    set(health, path, "status", "null");
    set(health, path, "up", "false");
    set(health, path, "why", "'timed out'");
    return health;
}

static struct answer with_failed_backup(void)
{
    struct answer health = three_hosts();
    set(health, "nodes.1.status.services.2", "state", "'failed'");
    return health;
}

static const char *list(struct answer troubles, const char *template)
{
    struct answer texts = words_list(&scope);
    answer_foreach (trouble, troubles, "") {
        words_add(texts, answer_format(trouble, template));
    }
    return words_list_join(texts, " ");
}

static const char *kinds(struct answer health)
{
    return list(trouble_list(health), "{kind}[:{node}]");
}

/* Looks every ten seconds for some minutes. Returns the news, such as "+node/2 -disk/1". */
static const char *follow(struct answer alarms, struct answer health, uint64_t *now_ms,
                          uint64_t minutes)
{
    const char *all = "";
    for (uint64_t end_ms = *now_ms + minutes * MINUTE_MS; *now_ms < end_ms; *now_ms += 10000) {
        struct answer news = trouble_follow(alarms.json, health, *now_ms, TROUBLE_PATIENCE_MS);
        all = scope_join(&scope, " ", all, list(answer_at(news, "begun"), "+{key}"),
                         list(answer_at(news, "ended"), "-{key}"));
    }
    return all;
}

static void a_dead_host_is_one_trouble(void **state)
{
    (void)state;
    assert_string_equal(kinds(three_hosts()), "");
    struct answer health = without_host(three_hosts(), "nodes.1");
    assert_string_equal(kinds(health), "node_down:2");
    assert_string_equal(trouble_trustee_state(health, "t2"), "silent");
    set(without_host(health, "nodes.2"), "", "health", "'no quorum'");
    set(health, "nodes.0", "why", "'not ready: leader: none'");
    assert_string_equal(kinds(health), "quorum node_down:2 node_down:3");
}

static void what_cannot_be_known_is_no_trouble(void **state)
{
    (void)state;
    struct answer health = without_host(three_hosts(), "nodes.1");
    set(health, "nodes.0.status", "peers",
        "[{'node': '2', 'connected': true, 'last_seen_ms': '9'}]");
    set(health, "nodes.1", "why", "null");
    assert_string_equal(kinds(health), "");
    assert_string_equal(trouble_trustee_state(health, "t2"), "unknown");

    health = three_hosts(); /* a node of an old release */
    set(health, "nodes.1", "status", "{'uptime_ms': '900000', 'peers': []}");
    assert_string_equal(kinds(health), "");

    set(health, "nodes.1", "status", /* a node that has just started */
        "{'uptime_ms': '5000', 'trustees': [], 'services': "
        "[{'service': 'gateway', 'state': 'none', 'age_ms': '5000', 'time': '0'}]}");
    assert_string_equal(kinds(health), "");
}

static void each_part_of_a_host_can_fail(void **state)
{
    static const struct {
        const char *path, *name, *value, *kinds;
    } cases[] = {
        {"nodes.1.status.trustees.0", "age_ms", "'21000'", "trustee_of_host:2"},
        {"nodes.1.status", "trustees", "[]", "trustee_of_host:2"},
        {"nodes.1.status.services.0", "age_ms", "'41000'", "gateway_stopped:2"},
        {"nodes.1.status.services.1", "age_ms", "'41000'", "mailer_stopped:2"},
        {"nodes.1.status.services.2", "age_ms", "'41000'", "backup_stopped:2"},
        {"nodes.1.status.services.2", "state", "'failed'", "backup_failed:2"},
        {"nodes.1.status.services.2", "state", "'old'", "backup_missing:2"},
        {"nodes.1.status.services.3", "state", "'failed'", "certificate_failed:2"},
        {"nodes.1.status.services.3", "time", "'1800500000000'", "certificate_expires:2"},
        {"nodes.1.status.services.4", "state", "'failed'", "mail_failed:2"},
        {"nodes.1.status.disk", "free", "'1999999999'", "disk:2"},
        {"nodes.1.status", "disk", "{'size': '2000000000000', 'free': '50000000000'}", ""},
        {"nodes.1.status", "tls",
         "{'certificate_ends': '1800000000001', 'ca_ends': '1900000000000'}", "tls:2"},
        {"nodes.1", "why", "'its clock is 2 min ahead'", "node_unwell:2"},
        {"", "health", "'halted'", "halt"},
        {"", "trustees", "[{'id': 'own', 'key': '09', 'operator': 'bob'}]", "trustee"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct answer health = three_hosts();
        set(health, cases[i].path, cases[i].name, cases[i].value);
        assert_string_equal(kinds(health), cases[i].kinds);
        answer_foreach (trouble, trouble_list(health), "") {
            assert_true(catalogue_has(answer_format(trouble, "trouble.is.{kind}")));
            assert_true(catalogue_has(answer_format(trouble, "trouble.do.{kind}")));
        }
    }
}

static void one_cause_is_one_trouble(void **state)
{
    (void)state;
    struct answer health = three_hosts();
    set(health, "nodes.0.status.services.0", "age_ms", "'41000'");
    set(health, "nodes.0.status.services.2", "age_ms", "'41000'");
    set(health, "nodes.0.status.services.3", "age_ms", "'41000'");
    set(health, "nodes.1.status.services.3", "state", "'failed'");
    set(health, "nodes.2.status.services.3", "state", "'failed'");
    assert_string_equal(kinds(health), "gateway_stopped:1 certificate_failed:2");
}

/* Returns three hosts, and an open poll whose trustees are `t1` and those of two former hosts. The
 * last one still runs. */
static struct answer after_replacements(void)
{
    struct answer health = three_hosts();
    json_array_extend(answer_at(health, "trustees").json,
                      parse("[{'id': 'trustee-aaaaaaaa', 'key': 'aaaaaaaa01', 'operator': 'alice'},"
                            "{'id': 'trustee-bbbbbbbb', 'key': 'bbbbbbbb01', 'operator': 'alice'}]")
                          .json);
    json_array_append(answer_at(health, "nodes.0.status.trustees").json,
                      parse("{'key': 'bbbbbbbb01', 'age_ms': '2000'}").json);
    set(health, "", "polls",
        "[{'id': 'roof', 'hidden': {'phase': 'open', 'round': '1', 'need': '2', 'trustees': ["
        "{'id': 't1', 'seated': true, 'answered': true},"
        "{'id': 'trustee-aaaaaaaa', 'seated': true, 'answered': true},"
        "{'id': 'trustee-bbbbbbbb', 'seated': true, 'answered': true}]}}]");
    return health;
}

static void nobody_is_asked_to_start_the_trustee_of_a_former_host(void **)
{
    struct answer health = after_replacements();
    assert_string_equal(kinds(health), "");
    set(health, "trustees.3", "named", "true");
    assert_string_equal(kinds(health), "trustee_gone");
    set(health, "trustees.3", "id", "'trustee-of-bob'");
    assert_string_equal(kinds(health), "trustee");
}

static void a_trustee_of_a_former_member_is_a_trouble_unless_a_host_runs_it(void **)
{
    struct answer health = after_replacements();
    set(health, "trustees.0", "operator_left", "true");
    set(health, "trustees.3", "operator_left", "true");
    assert_string_equal(kinds(health), "");
    set(health, "trustees.3", "id", "'trustee-of-bob'");
    assert_string_equal(kinds(health), "trustee operator_left");
}

static void a_poll_that_has_lost_too_many_trustees_is_a_trouble(void **)
{
    struct answer health = after_replacements();
    set(health, "polls.0.hidden.trustees.0", "seated", "false");
    assert_string_equal(kinds(health), "poll_lost");

    health = after_replacements();
    set(health, "nodes.0.status.trustees.1", "age_ms", "'21000'");
    assert_string_equal(
        trouble_words(answer_at(trouble_list(health), "0")),
        "The poll roof cannot be counted, because too many of its trustees are gone "
        "with their hosts. Tell the members, and hold the vote again.");
    set(health, "polls.0.hidden", "phase", "'opening'");
    assert_string_equal(kinds(health), ""); /* all have published their key shares */
}

static void a_restored_poll_is_a_trouble_only_if_no_key_shares_come(void **)
{
    struct answer health = after_replacements();
    set(health, "nodes.0.status.trustees.1", "age_ms", "'21000'");
    set(health, "polls.0", "restored", "true");
    assert_string_equal(kinds(health), "");
    set(health, "polls.0.hidden", "phase", "'opening'");
    set(health, "polls.0.hidden.trustees.1", "answered", "false");
    set(health, "polls.0.hidden.trustees.2", "answered", "false");
    set(health, "polls.0.hidden", "closed_at", "'1799999990000'");
    assert_string_equal(kinds(health), "");
    set(health, "polls.0.hidden", "closed_at", "'1799999000000'");
    assert_string_equal(kinds(health), "poll_lost");
}

static void a_reboot_tells_nobody(void **state)
{
    (void)state;
    struct answer alarms = parse("{}");
    uint64_t now_ms = NOW_MS;
    for (size_t i = 0; i < 6; i++) {
        struct answer down = without_host(three_hosts(), scope_format(&scope, "nodes.%zu", i % 3));
        assert_string_equal(follow(alarms, down, &now_ms, 4), "");
    }
    assert_string_equal(follow(alarms, three_hosts(), &now_ms, 10), "");
    assert_int_equal(answer_count(alarms, ""), 0);

    /* The follower itself is off between two short troubles. */
    struct answer down = without_host(three_hosts(), "nodes.1");
    assert_string_equal(follow(alarms, down, &now_ms, 1), "");
    now_ms += 10 * MINUTE_MS;
    assert_string_equal(follow(alarms, down, &now_ms, 1), "");
}

static void a_lasting_trouble_begins_once_and_ends_once(void **state)
{
    (void)state;
    struct answer alarms = parse("{}");
    uint64_t now_ms = NOW_MS;
    assert_string_equal(follow(alarms, with_failed_backup(), &now_ms, 30), "+backup/2");
    struct answer down = without_host(three_hosts(), "nodes.1");
    assert_string_equal(follow(alarms, down, &now_ms, 30), "+node/2");
    assert_string_equal(follow(alarms, with_failed_backup(), &now_ms, 30), "-node/2");
    struct answer nobody = parse("{'health': 'no quorum', 'cluster': null}");
    assert_string_equal(follow(alarms, nobody, &now_ms, 30), "+quorum");
    assert_string_equal(follow(alarms, three_hosts(), &now_ms, 30), "-backup/2 -quorum");
}

static void removing_a_node_ends_its_troubles(void **state)
{
    (void)state;
    struct answer alarms = parse("{}");
    uint64_t now_ms = NOW_MS;
    struct answer health = with_failed_backup();
    assert_string_equal(follow(alarms, health, &now_ms, 6), "+backup/2");
    json_array_remove(answer_at(health, "nodes").json, 1);
    json_array_remove(answer_at(health, "trustees").json, 1);
    assert_string_equal(follow(alarms, health, &now_ms, 2), "-backup/2");
}

static void a_disk_at_the_threshold_does_not_flap(void **state)
{
    static const char *const steps[][2] = {{"'1900000000'", "+disk/1"},
                                           {"'2100000000'", ""},
                                           {"'1900000000'", ""},
                                           {"'3100000000'", "-disk/1"},
                                           {"'2100000000'", ""}};
    (void)state;
    struct answer alarms = parse("{}"), health = three_hosts();
    uint64_t now_ms = NOW_MS;
    for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
        set(health, "nodes.0.status.disk", "free", steps[i][0]);
        assert_string_equal(follow(alarms, health, &now_ms, 10), steps[i][1]);
    }
}

static void only_holders_of_nodes_are_concerned(void **state)
{
    (void)state;
    assert_true(trouble_concerns(parse("{'status': 'active', 'roles': ['chair']}")));
    assert_true(trouble_concerns(parse("{'status': 'applicant', 'roles': ['operator']}")));
    assert_true(trouble_concerns(parse("{'status': 'active', 'powers': ['nodes']}")));
    assert_false(trouble_concerns(parse("{'status': 'active', 'roles': []}")));
    assert_false(trouble_concerns(parse("{'status': 'suspended', 'roles': ['operator']}")));
    assert_false(trouble_concerns(parse("{'status': 'active', 'roles': ['chair'], 'powers': []}")));
}

static void a_sentence_names_the_host_and_escapes_its_words(void **state)
{
    (void)state;
    struct answer health = three_hosts();
    set(health, "nodes.2.status.services.4", "state", "'failed'");
    set(health, "nodes.2.status.services.4", "detail", "'535 no\\r\\n\\u001b[2J {host}'");
    struct answer trouble = answer_item(trouble_list(health), 0);
    assert_string_equal(trouble_title(trouble), "mail is stuck on node 3 (host3)");
    assert_null(strpbrk(trouble_words(trouble), "\r\n\033"));
    assert_non_null(strstr(trouble_words(trouble), "{host}"));
    assert_true(words_set_language(&scope, "de"));
    assert_non_null(strstr(trouble_words(trouble), "Knoten 3 (host3)"));
}

static void a_detail_is_short_text_without_addresses(void **state)
{
    (void)state;
    assert_true(slice_is_text(trouble_clean_detail(&scope, "450 <ada@example.org>: try later"),
                              "450 ... try later"));
    assert_int_equal(trouble_clean_detail(&scope, "").size, 0);
    const char *text = "\xff!";
    for (int i = 0; i < 200; i++) {
        text = scope_format(&scope, "%s\xe2\x82\xac", text);
    }
    struct slice detail = trouble_clean_detail(&scope, text);
    assert_true(detail.size > 290 && detail.size <= 300 && codec_utf8_valid(detail));
}

static void a_lasting_token_without_power_is_a_trouble(void **state)
{
    (void)state;
    struct answer alarms = parse("{}");
    struct answer health = without_host(three_hosts(), "nodes.2");
    uint64_t now_ms = NOW_MS;
    set(health, "", "tokens",
        "[{'state': 'powerless', 'nodes': '2', 'expires': '1802592000000'},"
        "{'state': 'open', 'nodes': '1', 'expires': '2100000000000'},"
        "{'state': 'powerless', 'nodes': '0', 'expires': '2100000000000'}]");
    assert_string_equal(follow(alarms, health, &now_ms, 10), "+node/3");
    set(health, "tokens.2", "key", "'0123456789abcdef'");
    set(health, "tokens.2", "nodes", "'98'");
    assert_string_equal(follow(alarms, health, &now_ms, 10), "+token/0123456789ab");
    /* The alarm stays while no node lists the tokens. */
    assert_string_equal(follow(alarms, without_host(three_hosts(), "nodes.2"), &now_ms, 10), "");
    set(health, "", "tokens", "[]");
    assert_string_equal(follow(alarms, health, &now_ms, 10), "-token/0123456789ab");
}

static void log_time_that_is_ahead_of_any_clock_is_told_at_once(void **state)
{
    (void)state;
    struct answer health = three_hosts();
    uint64_t now_ms = NOW_MS;
    set(health, "nodes.2.status", "clock_offset_ms", "'0'");
    set(health, "nodes.2.status", "time", "'1800000060000'");
    assert_string_equal(kinds(health), "");
    set(health, "nodes.2.status", "time", "'1800000060001'");
    assert_string_equal(list(trouble_list(health), "{kind} {nodes}"), "time_ahead 3");
    assert_string_equal(follow(parse("{}"), health, &now_ms, 1), "+time");
}

static void a_node_that_has_not_yet_seen_the_other_clocks_jump_raises_no_alert(void **state)
{
    (void)state;
    struct answer health = three_hosts();
    set(health, "nodes.2.status", "time", "'1800003600000'");
    set(health, "nodes.2.status", "clock_offset_ms", "'3600000'");
    assert_string_equal(kinds(health), "");
    set(health, "nodes.2.status", "clock_offset_ms", "'3539999'");
    assert_string_equal(kinds(health), "time_ahead");
}

static void a_missing_code_is_a_trouble(void **)
{
    struct answer health = three_hosts();
    set(health, "", "lacks_code", "true");
    assert_string_equal(kinds(health), "no_code");
}

static void a_raise_that_waits_for_a_day_is_a_trouble(void **)
{
    struct answer health = three_hosts();
    /* One node was restarted later. The clocks show 1800000000000. */
    set(health, "nodes.0.status", "raise", "{'since': '1799999999999', 'waits': []}");
    set(health, "nodes.1.status", "raise",
        "{'since': '1799913600001', 'waits': [{'reason': 'hold', 'node': '2'}, "
        "{'reason': 'trustee', 'key': '03'}]}");
    assert_string_equal(kinds(health), "");
    assert_int_equal(answer_count(trouble_raise_waits(health), ""), 2);
    set(health, "nodes.1.status.raise", "since", "'1799913600000'");
    struct answer troubles = trouble_list_worded(health);
    assert_int_equal(answer_count(troubles, ""), 2);
    assert_non_null(strstr(answer_text(troubles, "0.text"), "held back on node 2 (host2)"));
    assert_non_null(strstr(answer_text(troubles, "1.text"), "waits for the trustee t3"));
}

static void a_role_that_holds_the_raise_is_a_trouble_at_once(void **)
{
    struct answer health = three_hosts();
    set(health, "nodes.0.status", "raise",
        "{'since': '1800000000000', 'waits': [{'reason': 'operator'}]}");
    set(health, "", "rules", "{'in_force': '4'}");
    assert_string_equal(kinds(health), "raise_operator");
}

static int clear(void **state)
{
    (void)state;
    scope_clear(&scope);
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(a_dead_host_is_one_trouble, clear),
        cmocka_unit_test_teardown(what_cannot_be_known_is_no_trouble, clear),
        cmocka_unit_test_teardown(each_part_of_a_host_can_fail, clear),
        cmocka_unit_test_teardown(one_cause_is_one_trouble, clear),
        cmocka_unit_test_teardown(nobody_is_asked_to_start_the_trustee_of_a_former_host, clear),
        cmocka_unit_test_teardown(a_trustee_of_a_former_member_is_a_trouble_unless_a_host_runs_it,
                                  clear),
        cmocka_unit_test_teardown(a_poll_that_has_lost_too_many_trustees_is_a_trouble, clear),
        cmocka_unit_test_teardown(a_restored_poll_is_a_trouble_only_if_no_key_shares_come, clear),
        cmocka_unit_test_teardown(a_reboot_tells_nobody, clear),
        cmocka_unit_test_teardown(a_lasting_trouble_begins_once_and_ends_once, clear),
        cmocka_unit_test_teardown(removing_a_node_ends_its_troubles, clear),
        cmocka_unit_test_teardown(a_disk_at_the_threshold_does_not_flap, clear),
        cmocka_unit_test_teardown(a_lasting_token_without_power_is_a_trouble, clear),
        cmocka_unit_test_teardown(log_time_that_is_ahead_of_any_clock_is_told_at_once, clear),
        cmocka_unit_test_teardown(
            a_node_that_has_not_yet_seen_the_other_clocks_jump_raises_no_alert, clear),
        cmocka_unit_test_teardown(a_missing_code_is_a_trouble, clear),
        cmocka_unit_test_teardown(a_raise_that_waits_for_a_day_is_a_trouble, clear),
        cmocka_unit_test_teardown(a_role_that_holds_the_raise_is_a_trouble_at_once, clear),
        cmocka_unit_test_teardown(only_holders_of_nodes_are_concerned, clear),
        cmocka_unit_test_teardown(a_sentence_names_the_host_and_escapes_its_words, clear),
        cmocka_unit_test_teardown(a_detail_is_short_text_without_addresses, clear),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
