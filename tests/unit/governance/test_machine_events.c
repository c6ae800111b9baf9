/* Tests the stored events: the records in which they are, and the pages of event.list. The fixture
 * compares the stored events of every batch with those that it emitted. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "common/base/state_version.h"
#include "governance/state/keys.h"
#include "unit/support/machine_fixture.h"

#define VOTERS     40u
#define MANY_POLLS 1000u

static struct machine_fixture fixture;

static void admit_voters(void)
{
    for (unsigned i = 0; i < VOTERS; i++) {
        char id[16];
        (void)snprintf(id, sizeof id, "voter-%u", i);
        machine_add(&fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s'}", id,
                    machine_key(id));
    }
    machine_apply_batch(&fixture, NULL);
}

static void open_poll(const char *id)
{
    unsigned long long closes_at = fixture.time_ms + HOUR_MS;
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': '%s', 'title': 'Lunch', 'closes_at': %llu, "
               "'questions': [{'id': 'q', 'title': 'Q', 'policy': 'simple-majority'}]}",
               id, closes_at);
}

static void add_ballot(unsigned voter, const char *poll)
{
    char id[16];
    (void)snprintf(id, sizeof id, "voter-%u", voter);
    machine_add(&fixture, id, "ballot.cast", "{'poll': '%s', 'answers': [{'q': 'q', 'a': 'yes'}]}",
                poll);
}

/* Returns the size of an entry's record BATCH, and copies its first bytes. */
static size_t batch_record(uint64_t index, uint8_t *bytes, size_t size)
{
    struct key key;
    struct slice value;
    struct kv_transaction *transaction;
    key_of_u64(&key, KEY_BATCH, index);
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(kv_get(transaction, key_slice(&key), &value), CONCLAVE_OK);
    size_t record_size = value.size;
    assert_true(record_size >= size);
    memcpy(bytes, value.data, size);
    kv_abort(transaction);
    return record_size;
}

/* Under versions 2 and 3 the record has the form of the releases with these versions: format 1, the
 * number of commands, the number of refusals, and for each refusal its position and code. */
static void earlier_versions_store_no_events(void **state)
{
    (void)state;
    static const uint8_t expected[] = {1, 0, 0, 0,   2,   0,   0,   0,   1,   0,   0,   0,
                                       1, 0, 9, 'n', 'o', 't', '_', 'c', 'h', 'a', 'i', 'r'};
    uint8_t bytes[sizeof expected];
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'ann', 'key': '%s'}", machine_key("ann"));
    machine_add(&fixture, "chair", "member.admit", "{'id': 'bob', 'key': '%s'}",
                machine_key("bob"));
    machine_add(&fixture, "ann", "member.admit", "{'id': 'cy', 'key': '%s'}", machine_key("cy"));
    machine_apply_batch(&fixture, NULL);
    assert_int_equal(json_array_size(fixture.events), 1);
    assert_int_equal(batch_record(fixture.index, bytes, sizeof bytes), sizeof expected);
    assert_memory_equal(bytes, expected, sizeof expected);
    machine_ask_refused(&fixture, CONCLAVE_NOT_FOUND, "event.list", "{'from': 1}");
}

/* A ballot takes 5 bytes, and a repeated one 9. */
static void ballots_are_stored_as_numbers(void **state)
{
    (void)state;
    uint8_t version;
    admit_voters();
    open_poll("lunch");
    add_ballot(0, "lunch");
    machine_apply_batch(&fixture, NULL);
    size_t one = batch_record(fixture.index, &version, 1);
    assert_int_equal(version, 2);
    for (unsigned i = 1; i < VOTERS; i++) {
        add_ballot(i, "lunch");
    }
    machine_apply_batch(&fixture, NULL);
    assert_int_equal(batch_record(fixture.index, &version, 1), one + 5 * (VOTERS - 2));
    for (unsigned i = 0; i < VOTERS; i++) {
        add_ballot(i, "lunch");
    }
    machine_apply_batch(&fixture, NULL);
    assert_int_equal(batch_record(fixture.index, &version, 1), one + 9 * (VOTERS - 1));
    machine_expect(json_array_get(fixture.events, 7),
                   "{'type': 'ballot.in', 'index': %llu, 'time': %llu, 'poll': 'lunch', "
                   "'member': 'voter-7', 'ballot': 2, 'ballots': %u}",
                   (unsigned long long)fixture.index, (unsigned long long)fixture.time_ms, VOTERS);
}

/* Applies an entry with 41 ballots in two polls, two other events, and a refused command. */
static void apply_mixed_entry(void)
{
    admit_voters();
    open_poll("lunch");
    open_poll("dinner");
    for (unsigned i = 0; i < VOTERS; i++) {
        add_ballot(i, i % 3 == 0 ? "dinner" : "lunch");
        if (i == 10) {
            machine_add(&fixture, "chair", "member.update", "{'id': 'voter-3', 'name': 'Three'}");
            machine_add(&fixture, "voter-3", "poll.cancel", "{'id': 'lunch', 'reason': 'no'}");
            add_ballot(3, "lunch");
        }
    }
    machine_add(&fixture, "chair", "poll.close", "{'id': 'dinner'}");
    machine_apply_batch(&fixture, NULL);
    assert_int_equal(json_array_size(fixture.events), VOTERS + 3);
}

/* Reads the last entry in pages of `limit`, and expects each event once and in order. */
static void read_in_pages(unsigned limit)
{
    uint64_t index = fixture.index;
    unsigned found = 0;
    while (index == fixture.index) {
        json_t *page = machine_ask(&fixture, "event.list",
                                   "{'from': %llu, 'position': %u, 'limit': %u}",
                                   (unsigned long long)index, found, limit);
        const json_t *items = json_object_get(page, "items");
        for (size_t i = 0; i < json_array_size(items); i++) {
            json_t *event = json_array_get(items, i);
            machine_expect_at(event, "position", "%u", found);
            json_object_del(event, "position");
            assert_true(json_equal(event, json_array_get(fixture.events, found)));
            found++;
        }
        bool more = found < VOTERS + 3;
        assert_int_equal(json_array_size(items), more ? limit : (VOTERS + 2) % limit + 1);
        machine_expect_at(page, "more", more ? "true" : "false");
        machine_expect_at(page, "next", "[%llu, %u]", (unsigned long long)index + !more,
                          more ? found : 0);
        index += !more;
        json_decref(page);
    }
    assert_int_equal(found, VOTERS + 3);
}

static void pages_end_inside_an_entry(void **state)
{
    (void)state;
    apply_mixed_entry();
    for (unsigned limit = 1; limit <= VOTERS + 4; limit++) {
        read_in_pages(limit);
    }
}

/* Genesis is entry 1, and has the events of its presets. */
static void pages_go_over_entries(void **state)
{
    (void)state;
    apply_mixed_entry();
    json_t *whole = machine_ask(&fixture, "event.list", "{'from': 1, 'limit': 1000}");
    const json_t *items = json_object_get(whole, "items");
    uint64_t index = 1;
    uint64_t position = 0;
    for (size_t i = 0; i < json_array_size(items); i += 7) {
        json_t *page = machine_ask(&fixture, "event.list",
                                   "{'from': %llu, 'position': %llu, 'limit': 7}",
                                   (unsigned long long)index, (unsigned long long)position);
        const json_t *some = json_object_get(page, "items");
        for (size_t j = 0; j < json_array_size(some); j++) {
            assert_true(json_equal(json_array_get(some, j), json_array_get(items, i + j)));
        }
        assert_true(json_array_size(some) == 7 ||
                    i + json_array_size(some) == json_array_size(items));
        index = (uint64_t)json_integer_value(machine_at(page, "next.0"));
        position = (uint64_t)json_integer_value(machine_at(page, "next.1"));
        json_decref(page);
    }
    assert_int_equal(index, fixture.index + 1);
    json_decref(whole);
}

static void places_outside_the_log_are_refused(void **state)
{
    (void)state;
    json_t *end = machine_ask(&fixture, "event.list", "{'from': 2}");
    machine_expect_at(end, "items", "[]");
    machine_expect_at(end, "more", "false");
    machine_expect_at(end, "next", "[2, 0]");
    json_decref(end);
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "event.list", "{'from': 3}");
    assert_string_equal(fixture.query_error, "entry 3 does not exist yet: the log ends at entry 1");
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "event.list", "{'from': 0}");
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "event.list", "{}");
}

/* The entry with the upgrade is the first one with events, also with those before the command. */
static void an_upgrade_begins_to_store_events(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'ann', 'key': '%s'}", machine_key("ann"));
    machine_add(&fixture, "chair", "member.admit", "{'id': 'bob', 'key': '%s'}",
                machine_key("bob"));
    machine_add(&fixture, "chair", "cluster.upgrade", "{'rules': 4}");
    machine_apply_batch(&fixture, NULL);
    machine_ask_refused(&fixture, CONCLAVE_NOT_FOUND, "event.list", "{'from': 2}");
    assert_string_equal(fixture.query_error, "the events of entry 2 are not stored: the first "
                                             "entry with stored events is 3");
    json_t *page = machine_ask(&fixture, "event.list", "{'from': 3}");
    machine_expect_at(page, "items.0.type", "'member.changed'");
    machine_expect_at(page, "items.1.type", "'track.changed'"); /* the presets */
    machine_expect_at(page, "items.2.type", "'track.changed'");
    machine_expect_at(page, "items.3.type", "'track.changed'");
    for (size_t i = 4; i < 8; i++) {
        machine_expect(json_object_get(json_array_get(json_object_get(page, "items"), i), "type"),
                       "'policy.changed'");
    }
    machine_expect_at(page, "items.8.type", "'cluster.upgraded'");
    json_decref(page);
}

/* Appends the members that the events of a page name. */
static void add_members_of(const json_t *page, char text[256])
{
    const json_t *items = json_object_get(page, "items");
    for (size_t i = 0; i < json_array_size(items); i++) {
        const char *member = json_string_value(json_object_get(json_array_get(items, i), "member"));
        if (member != NULL) {
            size_t size = strlen(text);
            (void)snprintf(text + size, 256 - size, "%s ", member);
        }
    }
}

/* Lists the events since this log time. Expects those about members to name these members, and
 * events to be stored since `stored_ms`. */
static void expect_since(unsigned long long since_ms, const char *members,
                         unsigned long long stored_ms)
{
    char text[256] = "";
    json_t *page = machine_ask(&fixture, "event.list", "{'since': %llu, 'limit': 1000}", since_ms);
    add_members_of(page, text);
    assert_string_equal(text, members);
    machine_expect_at(page, "stored_since", "%llu", stored_ms);
    json_decref(page);
}

/* Lists the events before this log time, two on each page. Expects those about members to name
 * these members. */
static void expect_until(unsigned long long until_ms, const char *members)
{
    char text[256] = "";
    json_t *page =
        machine_ask(&fixture, "event.list", "{'from': 1, 'until': %llu, 'limit': 2}", until_ms);
    while (page != NULL) {
        add_members_of(page, text);
        json_t *following =
            !json_is_true(machine_at(page, "more"))
                ? NULL
                : machine_ask(&fixture, "event.list",
                              "{'from': %d, 'position': %d, 'until': %llu, 'limit': 2}",
                              (int)json_integer_value(machine_at(page, "next.0")),
                              (int)json_integer_value(machine_at(page, "next.1")), until_ms);
        json_decref(page);
        page = following;
    }
    assert_string_equal(text, members);
}

static void admit_after(const char *id, uint64_t ms)
{
    fixture.time_ms += ms;
    machine_ok(&fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s'}", id, machine_key(id));
}

static void events_are_found_by_time(void **state)
{
    (void)state;
    static const char *const rests[] = {"a b c d e ", "b c d e ", "c d e ", "d e ", "e ", ""};
    static const char *const ids[] = {"a", "b", "c", "d", "e"};
    for (size_t i = 0; i < 5; i++) {
        admit_after(ids[i], 1000);
    }
    expect_since(0, "chair a b c d e ", 0);
    for (unsigned i = 0; i < 5; i++) {
        expect_since(MACHINE_START_MS + 1000 * (i + 1), rests[i], 0);
        expect_since(MACHINE_START_MS + 1000 * (i + 1) + 1, rests[i + 1], 0);
    }
    expect_until(0, "");
    expect_until(MACHINE_START_MS + 3000, "chair a b ");
    expect_until(MACHINE_START_MS + 3001, "chair a b c ");
    expect_until(INT64_MAX, "chair a b c d e ");
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "event.list", "{'from': 1, 'since': 1}");
}

/* Admits a member after `ms`, by a command whose nonce has the current epoch. */
static void admit_in_epoch(const char *id, uint64_t ms)
{
    struct buffer command;
    struct machine_times now;
    struct kv_transaction *transaction;
    uint8_t nonce[16] = {(uint8_t)id[0]};
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(machine_times(transaction, &now), CONCLAVE_OK);
    kv_abort(transaction);
    memcpy(nonce + sizeof nonce - sizeof now.epoch, now.epoch, sizeof now.epoch);
    buffer_init(&command, LIMIT_FRAME_BYTES);
    json_t *body = machine_json("{'id': '%s', 'key': '%s'}", id, machine_key(id));
    machine_command(&fixture, &command, "chair", nonce, now.time_ms + HOUR_MS, "member.admit",
                    body);
    json_decref(body);
    fixture.time_ms += ms;
    machine_add_bytes(&fixture, buffer_slice(&command));
    machine_apply_batch(&fixture, NULL);
    machine_expect_at(json_array_get(fixture.replies, 0), "code", "'ok'");
    buffer_close(&command);
}

/* Log time advances to minute 90 and is then set back to minute 30, so minutes 30 to 90 occur
 * twice. */
static void events_are_found_although_time_was_set_back(void **state)
{
    (void)state;
    const uint64_t minute = HOUR_MS / 60;
    admit_after("a", 10 * minute);
    admit_after("b", 80 * minute);
    machine_ok(&fixture, "chair", "cluster.time", "{'time': %llu}",
               (unsigned long long)(MACHINE_START_MS + 30 * minute));
    for (unsigned i = 0; i < 10; i++) {
        const char id[] = {(char)('c' + i), '\0'};
        admit_in_epoch(id, minute);
    }
    admit_in_epoch("z", 50 * minute);
    expect_since(MACHINE_START_MS + 80 * minute, "b c d e f g h i j k l z ", 0);
    expect_since(MACHINE_START_MS + 91 * minute, "b c d e f g h i j k l z ", 0);
    expect_since(MACHINE_START_MS + 151 * minute, "", 0);
    admit_in_epoch("y", 10 * minute); /* minute 100 */
    expect_until(MACHINE_START_MS + 35 * minute,
                 "chair a b c d e f g h i j k l z "); /* c to f are wanted */
}

static void an_upgraded_cluster_says_since_when_events_are_stored(void **state)
{
    (void)state;
    admit_after("a", 1000);
    machine_ask_refused(&fixture, CONCLAVE_NOT_FOUND, "event.list", "{'since': 0}");
    fixture.time_ms += 1000;
    machine_ok(&fixture, "chair", "cluster.upgrade", "{'rules': 4}");
    admit_after("b", 1000);
    expect_since(0, "b ", MACHINE_START_MS + 2000);
}

/* Opens polls that have as many questions as possible, with the longest ids. */
static void open_large_polls(unsigned polls)
{
    unsigned long long closes_at = fixture.time_ms + HOUR_MS;
    char questions[LIMIT_QUESTIONS * 130 + 1] = "";
    size_t size = 0;
    for (unsigned i = 0; i < LIMIT_QUESTIONS; i++) {
        size += (size_t)snprintf(questions + size, sizeof questions - size,
                                 "%s{'id': '%0*u', 'title': 'Q', 'policy': 'simple-majority'}",
                                 i == 0 ? "" : ", ", (int)LIMIT_ID_BYTES, i);
    }
    for (unsigned i = 0; i < polls; i++) {
        machine_add(&fixture, "chair", "poll.open",
                    "{'id': '%u', 'title': 'T', 'closes_at': %llu, 'questions': [%s]}", i,
                    closes_at, questions);
        if (i % 50 == 49) {
            machine_apply_batch(&fixture, NULL);
        }
    }
}

/* Reads the events of the last entry from `position` on in full pages, and expects them all. */
static void read_large_entry(size_t position)
{
    uint64_t index = fixture.index;
    while (index == fixture.index) {
        json_t *page = machine_ask(&fixture, "event.list",
                                   "{'from': %llu, 'position': %zu, 'limit': 1000}",
                                   (unsigned long long)index, position);
        const json_t *items = json_object_get(page, "items");
        assert_true(json_array_size(items) > 0);
        for (size_t i = 0; i < json_array_size(items); i++, position++) {
            machine_expect_at(json_array_get(items, i), "position", "%zu", position);
            json_object_del(json_array_get(items, i), "position");
            assert_true(
                json_equal(json_array_get(items, i), json_array_get(fixture.events, position)));
        }
        index = (uint64_t)json_integer_value(machine_at(page, "next.0"));
        json_decref(page);
    }
    assert_int_equal(position, json_array_size(fixture.events));
}

/* The events of these closings take 5 MB, because each has 64 questions with ids of 64 bytes. The
 * leaders of the first release close up to 1,024 polls in one entry. */
static void an_entry_may_have_many_large_events(void **state)
{
    const struct machine_setup *setup = *state;
    char closes[MANY_POLLS * 8] = "[";
    open_large_polls(MANY_POLLS);
    for (unsigned i = 0; i < MANY_POLLS; i++) {
        size_t size = strlen(closes);
        (void)snprintf(closes + size, sizeof closes - size, "'%u'%s", i,
                       i < MANY_POLLS - 1 ? ", " : "]");
    }
    fixture.time_ms += 2 * HOUR_MS;
    machine_apply_batch(&fixture, closes);
    assert_int_equal(json_array_size(fixture.events), MANY_POLLS);
    if (setup->rules >= STATE_VERSION_4) {
        read_large_entry(0);
        read_large_entry(MANY_POLLS - 1);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MACHINE_TEST(earlier_versions_store_no_events, &fixture, STATE_VERSION_2),
        MACHINE_TEST(earlier_versions_store_no_events, &fixture, STATE_VERSION_3),
        MACHINE_TEST(ballots_are_stored_as_numbers, &fixture, STATE_VERSION_4),
        MACHINE_TEST(pages_end_inside_an_entry, &fixture, STATE_VERSION_4),
        MACHINE_TEST(pages_go_over_entries, &fixture, STATE_VERSION_4),
        MACHINE_TEST(places_outside_the_log_are_refused, &fixture, STATE_VERSION_4),
        MACHINE_TEST(an_entry_may_have_many_large_events, &fixture, STATE_VERSION_3),
        MACHINE_TEST(an_entry_may_have_many_large_events, &fixture, STATE_VERSION_4),
        MACHINE_TEST(an_upgrade_begins_to_store_events, &fixture, STATE_VERSION_3),
        MACHINE_TEST(events_are_found_by_time, &fixture, STATE_VERSION_4),
        MACHINE_TEST(events_are_found_although_time_was_set_back, &fixture, STATE_VERSION_4),
        MACHINE_TEST(an_upgraded_cluster_says_since_when_events_are_stored, &fixture,
                     STATE_VERSION_3),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
