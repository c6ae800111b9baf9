/* Tests the messages between nodes: encoding and decoding against bytes written by hand, and every
 * error that the header promises. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <conclave/limits.h>

#include "node/consensus/raft/configuration.h"
#include "node/consensus/raft/message.h"

#define BYTES(text) slice_of(text, sizeof(text) - 1)

static void assert_bytes(const struct buffer *buffer, struct slice expected)
{
    assert_int_equal(buffer->status, CONCLAVE_OK);
    assert_int_equal(buffer->size, expected.size);
    assert_memory_equal(buffer->data, expected.data, expected.size);
}

static enum conclave_code decode(struct slice bytes)
{
    struct message message;
    enum conclave_code rv = message_decode(&message, 2, bytes);
    if (rv == CONCLAVE_OK) {
        message_close(&message);
    }
    return rv;
}

/* Truncates the bytes at each position and flips each bit. The result must be refused or decode as
 * another message. */
static void assert_robust(struct slice bytes)
{
    assert_int_equal(decode(bytes), CONCLAVE_OK);
    uint8_t copy[512];
    assert_true(bytes.size + 1 <= sizeof copy);
    for (size_t size = 0; size < bytes.size; size++) {
        memcpy(copy, bytes.data, size);
        assert_int_not_equal(decode(slice_of(copy, size)), CONCLAVE_OK);
    }
    memcpy(copy, bytes.data, bytes.size);
    copy[bytes.size] = 0;
    assert_int_not_equal(decode(slice_of(copy, bytes.size + 1)), CONCLAVE_OK);
    for (size_t bit = 0; bit < bytes.size * 8; bit++) {
        copy[bit / 8] ^= (uint8_t)(1u << bit % 8);
        (void)decode(slice_of(copy, bytes.size));
        copy[bit / 8] ^= (uint8_t)(1u << bit % 8);
    }
}

static void test_append(void **state)
{
    (void)state;
    struct buffer entries;
    struct buffer buffer;
    buffer_init(&entries, 1024);
    buffer_init(&buffer, 1024);
    message_write_entry(&entries, 6, RAFT_COMMAND, BYTES("abc"));
    message_write_entry(&entries, 7, RAFT_BARRIER, (struct slice){0});
    const struct raft_append_entries append = {
        .term = 7, .prev_log_index = 300, .prev_log_term = 5, .leader_commit = 2};
    message_write_append(&buffer, &append, buffer_slice(&entries), 2);
    const struct slice expected = BYTES("\x97\x01\x01\x07\xcd\x01\x2c\x05\x02"
                                        "\x92\x93\x06\x01\xc4\x03"
                                        "abc"
                                        "\x93\x07\x02\xc4\x00");
    assert_bytes(&buffer, expected);
    struct message message;
    assert_int_equal(message_decode(&message, 2, expected), CONCLAVE_OK);
    const struct raft_append_entries *read = &message.raft.append_entries;
    assert_int_equal(message.type, MESSAGE_APPEND);
    assert_int_equal(message.raft.type, RAFT_APPEND_ENTRIES);
    assert_int_equal(read->term, 7);
    assert_int_equal(read->prev_log_index, 300);
    assert_int_equal(read->prev_log_term, 5);
    assert_int_equal(read->leader_commit, 2);
    assert_int_equal(read->n_entries, 2);
    assert_int_equal(read->entries[0].term, 6);
    assert_int_equal(read->entries[0].buf.len, 3);
    assert_memory_equal(read->entries[0].buf.base, "abc", 3);
    assert_int_equal(read->entries[1].type, RAFT_BARRIER);
    assert_int_equal(read->entries[1].buf.len, 0);
    message_close(&message);
    assert_robust(expected);
    buffer_close(&entries);
    buffer_close(&buffer);
}

static void test_appends_that_cannot_be_are_refused(void **state)
{
    (void)state;
    static const struct {
        const char *what;
        struct slice bytes;
    } cases[] = {
        {"term 0", {(const uint8_t *)"\x97\x01\x01\x00\x01\x01\x00\x90", 8}},
        {"index 0 with a term", {(const uint8_t *)"\x97\x01\x01\x07\x00\x01\x00\x90", 8}},
        {"an index without a term", {(const uint8_t *)"\x97\x01\x01\x07\x01\x00\x00\x90", 8}},
        {"previous term above term", {(const uint8_t *)"\x97\x01\x01\x07\x01\x08\x00\x90", 8}},
        {"entry above term",
         {(const uint8_t *)"\x97\x01\x01\x07\x01\x01\x00\x91\x93\x08\x02\xc4\x00", 13}},
        {"entry below previous term",
         {(const uint8_t *)"\x97\x01\x01\x07\x01\x05\x00\x91\x93\x04\x02\xc4\x00", 13}},
        {"entry of type 0",
         {(const uint8_t *)"\x97\x01\x01\x07\x01\x01\x00\x91\x93\x07\x00\xc4\x00", 13}},
        {"entry of type 4",
         {(const uint8_t *)"\x97\x01\x01\x07\x01\x01\x00\x91\x93\x07\x04\xc4\x00", 13}},
        {"first entry no configuration",
         {(const uint8_t *)"\x97\x01\x01\x07\x00\x00\x00\x91\x93\x07\x02\xc4\x00", 13}},
        {"an empty configuration",
         {(const uint8_t *)"\x97\x01\x01\x07\x01\x01\x00\x91\x93\x07\x03\xc4\x00", 13}},
        {"text for data",
         {(const uint8_t *)"\x97\x01\x01\x07\x01\x01\x00\x91\x93\x07\x01\xa1x", 13}},
        {"one element more", {(const uint8_t *)"\x98\x01\x01\x07\x01\x01\x00\x90\x00", 9}},
        {"an index past all bounds",
         {(const uint8_t *)"\x97\x01\x01\x07\xcf\xff\xff\xff\xff\xff\xff\xff\xff\x01\x00\x90", 16}},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        if (decode(cases[i].bytes) != CONCLAVE_BAD_REQUEST) {
            fail_msg("taken: %s", cases[i].what);
        }
    }
    assert_int_equal(decode(BYTES("\x97\x01\x01\x07\x01\x01\x00\x90")), CONCLAVE_OK);
}

static void test_votes_and_results(void **state)
{
    (void)state;
    static const struct {
        struct raft_message message;
        struct slice bytes;
    } cases[] = {
        {{.type = RAFT_APPEND_ENTRIES_RESULT,
          .append_entries_result = {.term = 3, .rejected = 9, .last_log_index = 8}},
         {(const uint8_t *)"\x95\x01\x02\x03\x09\x08", 6}},
        {{.type = RAFT_REQUEST_VOTE,
          .request_vote = {.term = 3,
                           .last_log_index = 9,
                           .last_log_term = 2,
                           .disrupt_leader = true,
                           .pre_vote = false}},
         {(const uint8_t *)"\x97\x01\x03\x03\x09\x02\xc3\xc2", 8}},
        {{.type = RAFT_REQUEST_VOTE_RESULT,
          .request_vote_result = {.term = 3, .vote_granted = true, .pre_vote = true}},
         {(const uint8_t *)"\x95\x01\x04\x03\xc3\xc3", 6}},
        {{.type = RAFT_TIMEOUT_NOW,
          .timeout_now = {.term = 3, .last_log_index = 9, .last_log_term = 2}},
         {(const uint8_t *)"\x95\x01\x06\x03\x09\x02", 6}},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct buffer buffer;
        buffer_init(&buffer, 256);
        message_write_raft(&buffer, &cases[i].message);
        assert_bytes(&buffer, cases[i].bytes);
        buffer_close(&buffer);
        assert_robust(cases[i].bytes);
    }
    struct message message;
    assert_int_equal(message_decode(&message, 4, cases[1].bytes), CONCLAVE_OK);
    assert_int_equal(message.raft.request_vote.candidate_id, 4); /* set from the connection */
    assert_true(message.raft.request_vote.disrupt_leader);
    assert_false(message.raft.request_vote.pre_vote);
    message_close(&message);
    assert_int_equal(decode(BYTES("\x95\x01\x02\x00\x09\x08")), CONCLAVE_BAD_REQUEST);
    assert_int_equal(decode(BYTES("\x97\x01\x03\x03\x09\x04\xc3\xc2")), CONCLAVE_BAD_REQUEST);
}

static void test_forwards(void **state)
{
    (void)state;
    struct buffer buffer;
    buffer_init(&buffer, 256);
    const struct message_forward forward = {
        .incarnation = 5, .attempt = 1, .command = BYTES("xyz")};
    message_write_forward(&buffer, &forward);
    assert_bytes(&buffer, BYTES("\x95\x01\x07\x05\x01\xc4\x03"
                                "xyz"));
    assert_robust(buffer_slice(&buffer));
    buffer_clear(&buffer);
    const struct message_forward_result ok = {.incarnation = 5,
                                              .attempt = 1,
                                              .command_id = BYTES("0123456789abcdef"),
                                              .code = CONCLAVE_OK,
                                              .reply = BYTES("\x80")};
    message_write_forward_result(&buffer, &ok);
    assert_bytes(&buffer, BYTES("\x97\x01\x08\x05\x01\xc4\x10"
                                "0123456789abcdef"
                                "\xa2ok\xc4\x01\x80"));
    assert_robust(buffer_slice(&buffer));
    buffer_close(&buffer);
    /* attempt 0; an empty command; a reply that is not a map; a code that no leader sends; a reply
     * with busy */
    assert_int_equal(decode(BYTES("\x95\x01\x07\x05\x00\xc4\x01x")), CONCLAVE_BAD_REQUEST);
    assert_int_equal(decode(BYTES("\x95\x01\x07\x05\x01\xc4\x00")), CONCLAVE_BAD_REQUEST);
    assert_int_equal(decode(BYTES("\x97\x01\x08\x05\x01\xc4\x10"
                                  "0123456789abcdef\xa2ok\xc4\x01\x01")),
                     CONCLAVE_BAD_REQUEST);
    assert_int_equal(decode(BYTES("\x97\x01\x08\x05\x01\xc4\x10"
                                  "0123456789abcdef\xa2io\xc4\x00")),
                     CONCLAVE_BAD_REQUEST);
    assert_int_equal(decode(BYTES("\x97\x01\x08\x05\x01\xc4\x10"
                                  "0123456789abcdef\xa4"
                                  "busy\xc4\x01\x80")),
                     CONCLAVE_BAD_REQUEST);
    assert_int_equal(decode(BYTES("\x97\x01\x08\x05\x01\xc4\x10"
                                  "0123456789abcdef\xa4"
                                  "busy\xc4\x00")),
                     CONCLAVE_OK);
}

static void test_reads(void **state)
{
    (void)state;
    struct buffer buffer;
    buffer_init(&buffer, 256);
    const struct message_read_round round = {.term = 4, .round = 200};
    message_write_read_round(&buffer, MESSAGE_READ_PING, &round);
    assert_bytes(&buffer, BYTES("\x94\x01\x09\x04\xcc\xc8"));
    assert_robust(buffer_slice(&buffer));
    buffer_clear(&buffer);
    message_write_read_round(&buffer, MESSAGE_READ_PONG, &round);
    assert_bytes(&buffer, BYTES("\x94\x01\x0a\x04\xcc\xc8"));
    buffer_clear(&buffer);
    const struct message_read_ask answer = {.ask = 3, .index = 17, .term = 5};
    message_write_read_ask(&buffer, &answer);
    assert_bytes(&buffer, BYTES("\x93\x01\x0b\x03"));
    assert_robust(buffer_slice(&buffer));
    buffer_clear(&buffer);
    message_write_read_answer(&buffer, &answer);
    assert_bytes(&buffer, BYTES("\x95\x01\x0c\x03\x11\x05"));
    assert_robust(buffer_slice(&buffer));
    buffer_close(&buffer);
}

static void test_other_versions_and_types(void **state)
{
    (void)state;
    assert_int_equal(decode(BYTES("\x93\x02\x0b\x03")), CONCLAVE_BAD_VERSION);
    assert_int_equal(decode(BYTES("\x93\x01\x0d\x03")), CONCLAVE_BAD_REQUEST);
    assert_int_equal(decode(BYTES("\x93\x01\x00\x03")), CONCLAVE_BAD_REQUEST);
    assert_int_equal(decode(BYTES("\x91\x01")), CONCLAVE_BAD_REQUEST);
    assert_int_equal(decode(BYTES("\x81\x01\x01")), CONCLAVE_BAD_REQUEST);
    assert_int_equal(decode((struct slice){0}), CONCLAVE_BAD_REQUEST);
}

/* --- Configurations: the library's format, written by hand --- */

#define COUNT(n)   "\x01" n "\0\0\0\0\0\0\0"
#define SERVER(id) id "\0\0\0\0\0\0\0"

static void test_configurations(void **state)
{
    (void)state;
    static const struct {
        const char *what;
        bool valid;
        struct slice bytes;
    } cases[] = {
        {"two servers",
         true,
         {(const uint8_t *)COUNT("\2") SERVER("\1") "a\0\1" SERVER("\2") "b\0\0", 31}},
        {"nothing", false, {(const uint8_t *)"", 0}},
        {"version 2", false, {(const uint8_t *)"\2\1\0\0\0\0\0\0\0" SERVER("\1") "a\0\1", 20}},
        {"no server", false, {(const uint8_t *)COUNT("\0"), 9}},
        {"eight servers", false, {(const uint8_t *)COUNT("\10") SERVER("\1") "a\0\1", 20}},
        {"a server too few", false, {(const uint8_t *)COUNT("\2") SERVER("\1") "a\0\1", 20}},
        {"id 0", false, {(const uint8_t *)COUNT("\1") SERVER("\0") "a\0\1", 20}},
        {"an empty address", false, {(const uint8_t *)COUNT("\1") SERVER("\1") "\0\1", 19}},
        {"an endless address", false, {(const uint8_t *)COUNT("\1") SERVER("\1") "aaa", 20}},
        {"no role", false, {(const uint8_t *)COUNT("\1") SERVER("\1") "a\0", 19}},
        {"role 3", false, {(const uint8_t *)COUNT("\1") SERVER("\1") "a\0\3", 20}},
        {"an id twice",
         false,
         {(const uint8_t *)COUNT("\2") SERVER("\1") "a\0\1" SERVER("\1") "b\0\0", 31}},
        {"an address twice",
         false,
         {(const uint8_t *)COUNT("\2") SERVER("\1") "a\0\1" SERVER("\2") "a\0\0", 31}},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        if (configuration_valid(cases[i].bytes) != cases[i].valid) {
            fail_msg("%s", cases[i].what);
        }
    }
    struct raft_configuration configuration;
    assert_int_equal(configuration_decode(cases[0].bytes, &configuration), CONCLAVE_OK);
    assert_int_equal(configuration.n, 2);
    assert_int_equal(configuration_voters(&configuration), 1);
    assert_true(configuration_is_voter(&configuration, 1));
    assert_false(configuration_is_voter(&configuration, 2));
    assert_null(configuration_find(&configuration, 3));
    assert_string_equal(configuration_find(&configuration, 2)->address, "b");
    /* Our decoder accepts what the library writes. */
    struct raft_buffer bytes;
    assert_int_equal(raft_configuration_encode(&configuration, &bytes), 0);
    assert_true(configuration_valid(slice_of(bytes.base, bytes.len)));
    raft_free(bytes.base);
    raft_configuration_close(&configuration);
    assert_int_equal(configuration_decode(cases[3].bytes, &configuration), CONCLAVE_CORRUPT);
}

static void test_the_largest_configuration_fits(void **state)
{
    (void)state;
    struct raft_configuration configuration;
    raft_configuration_init(&configuration);
    for (unsigned i = 0; i < LIMIT_NODES; i++) {
        char address[LIMIT_ADDRESS_BYTES + 1];
        memset(address, 'a' + (int)i, LIMIT_ADDRESS_BYTES);
        address[LIMIT_ADDRESS_BYTES] = 0;
        assert_int_equal(
            raft_configuration_add(&configuration, UINT64_MAX - i, address, RAFT_VOTER), 0);
    }
    struct raft_buffer bytes;
    assert_int_equal(raft_configuration_encode(&configuration, &bytes), 0);
    assert_true(bytes.len <= CONFIGURATION_BYTES_MAX);
    assert_true(configuration_valid(slice_of(bytes.base, bytes.len)));
    raft_free(bytes.base);
    raft_configuration_close(&configuration);
}

static void test_repair(void **state)
{
    (void)state;
    struct buffer buffer;
    buffer_init(&buffer, 1024);
    struct message_repair repair = {.index = 300, .term = 7};
    message_write_repair(&buffer, MESSAGE_REPAIR_ASK, &repair);
    assert_bytes(&buffer, BYTES("\x94\x01\x11\xcd\x01\x2c\x07"));
    assert_robust(buffer_slice(&buffer));
    buffer_clear(&buffer);
    repair.type = 1;
    repair.data = BYTES("abc");
    message_write_repair(&buffer, MESSAGE_REPAIR_ENTRY, &repair);
    assert_bytes(&buffer, BYTES("\x96\x01\x12\xcd\x01\x2c\x07\x01\xc4\x03"
                                "abc"));
    assert_robust(buffer_slice(&buffer));
    struct message message;
    assert_int_equal(message_decode(&message, 2, buffer_slice(&buffer)), CONCLAVE_OK);
    assert_int_equal(message.type, MESSAGE_REPAIR_ENTRY);
    assert_true(message.repair.index == 300 && message.repair.term == 7);
    assert_true(slice_equal(message.repair.data, BYTES("abc")));
    message_close(&message);
    buffer_close(&buffer);
    /* no index; no term; an unknown type */
    assert_int_equal(decode(BYTES("\x94\x01\x11\x00\x07")), CONCLAVE_BAD_REQUEST);
    assert_int_equal(decode(BYTES("\x94\x01\x11\x07\x00")), CONCLAVE_BAD_REQUEST);
    assert_int_equal(decode(BYTES("\x96\x01\x12\x07\x07\x00\xc4\x00")), CONCLAVE_BAD_REQUEST);
    assert_int_equal(decode(BYTES("\x96\x01\x12\x07\x07\x04\xc4\x00")), CONCLAVE_BAD_REQUEST);
}

static void test_lost_log(void **state)
{
    (void)state;
    struct buffer buffer;
    buffer_init(&buffer, 1024);
    struct message_lost_log lost_log = {.token_hash = BYTES("0123456789abcdef0123456789abcdef")};
    message_write_lost_log(&buffer, MESSAGE_LOST_LOG, &lost_log);
    assert_bytes(&buffer, BYTES("\x93\x01\x13\xc4\x20"
                                "0123456789abcdef0123456789abcdef"));
    assert_robust(buffer_slice(&buffer));
    buffer_clear(&buffer);
    lost_log.term = 7;
    lost_log.index = 300;
    message_write_lost_log(&buffer, MESSAGE_MAY_RETURN, &lost_log);
    assert_bytes(&buffer, BYTES("\x95\x01\x14\xc4\x20"
                                "0123456789abcdef0123456789abcdef"
                                "\x07\xcd\x01\x2c"));
    assert_robust(buffer_slice(&buffer));
    struct message message;
    assert_int_equal(message_decode(&message, 2, buffer_slice(&buffer)), CONCLAVE_OK);
    assert_int_equal(message.type, MESSAGE_MAY_RETURN);
    assert_true(message.lost_log.term == 7 && message.lost_log.index == 300);
    assert_true(slice_equal(message.lost_log.token_hash, lost_log.token_hash));
    message_close(&message);
    buffer_close(&buffer);
    /* a hash that is too short or too long, no term, no index */
    assert_int_equal(decode(BYTES("\x93\x01\x13\xc4\x1f"
                                  "0123456789abcdef0123456789abcde")),
                     CONCLAVE_BAD_REQUEST);
    assert_int_equal(decode(BYTES("\x93\x01\x13\xc4\x21"
                                  "0123456789abcdef0123456789abcdef0")),
                     CONCLAVE_BAD_REQUEST);
    assert_int_equal(decode(BYTES("\x95\x01\x14\xc4\x20"
                                  "0123456789abcdef0123456789abcdef\x00\x07")),
                     CONCLAVE_BAD_REQUEST);
    assert_int_equal(decode(BYTES("\x95\x01\x14\xc4\x20"
                                  "0123456789abcdef0123456789abcdef\x07\x00")),
                     CONCLAVE_BAD_REQUEST);
}

/* The checksums were computed with libxxhash over these bytes. */
#define BODY                                       \
    "\x95\x07\x05\x06\x09\x92\x93\x06\x01\xc4\x03" \
    "abc\x93\x07\x02\xc4\x00"
#define CHUNK "\x94\x01\x16\xc4\x13" BODY "\xcf\x29\xc8\x4e\x9b\x3a\x1d\xc2\x1a"

static void test_catchup(void **state)
{
    (void)state;
    struct buffer buffer;
    buffer_init(&buffer, 1024);
    const struct message_catchup_ask ask = {.first_index = 300, .bytes_max = 7};
    message_write_catchup_ask(&buffer, &ask);
    assert_bytes(&buffer, BYTES("\x94\x01\x15\xcd\x01\x2c\x07"));
    assert_robust(buffer_slice(&buffer));
    struct message message;
    assert_int_equal(message_decode(&message, 2, buffer_slice(&buffer)), CONCLAVE_OK);
    assert_true(message.catchup_ask.first_index == 300 && message.catchup_ask.bytes_max == 7);
    message_close(&message);
    buffer_clear(&buffer);
    message_write_catchup_hold(&buffer, 300);
    assert_bytes(&buffer, BYTES("\x93\x01\x17\xcd\x01\x2c"));
    assert_robust(buffer_slice(&buffer));
    buffer_close(&buffer);
    assert_int_equal(decode(BYTES("\x94\x01\x15\x00\x07")), CONCLAVE_BAD_REQUEST);
}

static void test_log_held(void **state)
{
    (void)state;
    struct buffer buffer;
    buffer_init(&buffer, 1024);
    const struct message_log_held held = {.term = 7, .index = 300};
    message_write_log_held(&buffer, &held);
    assert_bytes(&buffer, BYTES("\x94\x01\x1c\x07\xcd\x01\x2c"));
    assert_robust(buffer_slice(&buffer));
    struct message message;
    assert_int_equal(message_decode(&message, 2, buffer_slice(&buffer)), CONCLAVE_OK);
    assert_true(message.log_held.term == 7 && message.log_held.index == 300);
    message_close(&message);
    buffer_close(&buffer);
    /* no entry is stored yet */
    assert_int_equal(decode(BYTES("\x94\x01\x1c\x07\x00")), CONCLAVE_OK);
    assert_int_equal(decode(BYTES("\x94\x01\x1c\x00\x07")), CONCLAVE_BAD_REQUEST);
}

static void test_checkpoint_wanted(void **state)
{
    (void)state;
    struct buffer buffer;
    struct message message;
    buffer_init(&buffer, 1024);
    message_write_checkpoint_size(&buffer, MESSAGE_CHECKPOINT_WANTED, 300);
    assert_bytes(&buffer, BYTES("\x93\x01\x1d\xcd\x01\x2c"));
    assert_robust(buffer_slice(&buffer));
    assert_int_equal(message_decode(&message, 2, buffer_slice(&buffer)), CONCLAVE_OK);
    assert_true(message.type == MESSAGE_CHECKPOINT_WANTED && message.checkpoint.size == 300);
    message_close(&message);
    buffer_close(&buffer);
    assert_int_equal(decode(BYTES("\x92\x01\x1d")), CONCLAVE_BAD_REQUEST); /* without a size */
}

static void test_halting(void **state)
{
    (void)state;
    struct buffer buffer;
    buffer_init(&buffer, 1024);
    message_write_halted(&buffer, &(struct message_halted){.entry = 9, .scanned_index = 300});
    assert_bytes(&buffer, BYTES("\x94\x01\x1e\x09\xcd\x01\x2c"));
    assert_robust(buffer_slice(&buffer));
    buffer_clear(&buffer);
    message_write_endorsement(&buffer, &(struct message_endorsement){.command = BYTES("x")});
    assert_bytes(&buffer, BYTES("\x94\x01\x1f\xc4\x01x\xc4\x00"));
    assert_robust(buffer_slice(&buffer));
    buffer_close(&buffer);
    assert_int_equal(decode(BYTES("\x94\x01\x1f\xc4\x01x\xc4\x01y")), CONCLAVE_BAD_REQUEST);
}

static void test_signers(void **state)
{
    (void)state;
    struct buffer buffer;
    struct message message;
    uint8_t key[32] = {1};
    uint8_t signature[64] = {2};
    const struct message_node_key told = {slice_of(key, 32), slice_of(signature, 64)};
    struct message_signers signers = {BYTES("\xc0"), slice_of(NULL, 0)};
    buffer_init(&buffer, 1024);
    message_write_node_key(&buffer, &told);
    assert_int_equal(buffer.size, 1 + 1 + 1 + 34 + 66);
    assert_memory_equal(buffer.data, "\x94\x01\x1a\xc4\x20\x01", 6);
    assert_robust(buffer_slice(&buffer));
    assert_int_equal(message_decode(&message, 2, buffer_slice(&buffer)), CONCLAVE_OK);
    assert_true(slice_equal(message.node_key.key, told.key));
    assert_true(slice_equal(message.node_key.proof, told.proof));
    message_close(&message);
    buffer_clear(&buffer);
    message_write_signers(&buffer, &signers);
    assert_bytes(&buffer, BYTES("\x94\x01\x1b\xc4\x01\xc0\xc4\x00"));
    assert_robust(buffer_slice(&buffer));
    buffer_clear(&buffer);
    signers.signature = slice_of(signature, 63);
    message_write_signers(&buffer, &signers);
    assert_int_equal(decode(buffer_slice(&buffer)), CONCLAVE_BAD_REQUEST);
    buffer_close(&buffer);
}

static void test_clock(void **state)
{
    (void)state;
    struct buffer buffer;
    buffer_init(&buffer, 1024);
    message_write_clock(&buffer, MESSAGE_CLOCK_ASK, &(struct message_clock){.ask = 5});
    assert_bytes(&buffer, BYTES("\x93\x01\x18\x05"));
    assert_robust(buffer_slice(&buffer));
    buffer_clear(&buffer);
    message_write_clock(&buffer, MESSAGE_CLOCK_ANSWER, &(struct message_clock){5, 300});
    assert_bytes(&buffer, BYTES("\x94\x01\x19\x05\xcd\x01\x2c"));
    assert_robust(buffer_slice(&buffer));
    struct message message;
    assert_int_equal(message_decode(&message, 2, buffer_slice(&buffer)), CONCLAVE_OK);
    assert_true(message.clock.ask == 5 && message.clock.time_ms == 300);
    message_close(&message);
    buffer_close(&buffer);
    assert_int_equal(decode(BYTES("\x94\x01\x18\x05\x07")), CONCLAVE_BAD_REQUEST);
    assert_int_equal(decode(BYTES("\x93\x01\x1a\x05")), CONCLAVE_BAD_REQUEST);
}

static void test_catchup_chunk(void **state)
{
    (void)state;
    struct buffer entries;
    struct buffer body;
    struct buffer buffer;
    buffer_init(&entries, 1024);
    buffer_init(&body, 1024);
    buffer_init(&buffer, 1024);
    message_write_entry(&entries, 6, RAFT_COMMAND, BYTES("abc"));
    message_write_entry(&entries, 7, RAFT_BARRIER, (struct slice){0});
    const struct message_catchup_chunk chunk = {
        .term = 7, .first_index = 5, .previous_term = 6, .commit_index = 9, .entry_count = 2};
    message_write_catchup_body(&body, &chunk, buffer_slice(&entries));
    assert_bytes(&body, BYTES(BODY));
    message_write_catchup_chunk(&buffer, buffer_slice(&body));
    assert_bytes(&buffer, BYTES(CHUNK));
    assert_robust(BYTES(CHUNK));
    struct message message;
    assert_int_equal(message_decode(&message, 2, BYTES(CHUNK)), CONCLAVE_OK);
    assert_int_equal(message.type, MESSAGE_CATCHUP_CHUNK);
    const struct message_catchup_chunk *read = &message.catchup_chunk;
    assert_true(read->term == 7 && read->first_index == 5 && read->previous_term == 6);
    assert_true(read->commit_index == 9 && read->entry_count == 2);
    assert_int_equal(message.entries[0].term, 6);
    assert_memory_equal(message.entries[0].buf.base, "abc", 3);
    assert_int_equal(message.entries[1].type, RAFT_BARRIER);
    message_close(&message);
    /* Flips each bit of the body and of the checksum. */
    uint8_t copy[sizeof CHUNK - 1];
    memcpy(copy, CHUNK, sizeof copy);
    for (size_t bit = 5 * 8; bit < sizeof copy * 8; bit++) {
        if (bit / 8 == 24) { /* the type byte of the packed checksum */
            continue;
        }
        copy[bit / 8] ^= (uint8_t)(1u << bit % 8);
        assert_int_equal(decode(slice_of(copy, sizeof copy)), CONCLAVE_CORRUPT);
        copy[bit / 8] ^= (uint8_t)(1u << bit % 8);
    }
    buffer_close(&entries);
    buffer_close(&body);
    buffer_close(&buffer);
}

static enum conclave_code decode_body(struct slice body)
{
    struct buffer buffer;
    buffer_init(&buffer, 1024);
    message_write_catchup_chunk(&buffer, body);
    enum conclave_code rv = decode(buffer_slice(&buffer));
    buffer_close(&buffer);
    return rv;
}

static void test_chunks_that_cannot_be_are_refused(void **state)
{
    (void)state;
    static const struct {
        const char *what;
        enum conclave_code code;
        struct slice bytes;
    } cases[] = {
        {"none from there on", CONCLAVE_OK, {(const uint8_t *)"\x95\x07\x05\x00\x03\x90", 6}},
        {"term 0", CONCLAVE_BAD_REQUEST, {(const uint8_t *)"\x95\x00\x05\x00\x03\x90", 6}},
        {"index 0", CONCLAVE_BAD_REQUEST, {(const uint8_t *)"\x95\x07\x00\x00\x03\x90", 6}},
        {"something before the first entry",
         CONCLAVE_BAD_REQUEST,
         {(const uint8_t *)"\x95\x07\x01\x01\x03\x90", 6}},
        {"previous term above term",
         CONCLAVE_BAD_REQUEST,
         {(const uint8_t *)"\x95\x07\x05\x08\x09\x90", 6}},
        {"an entry that is not committed",
         CONCLAVE_BAD_REQUEST,
         {(const uint8_t *)"\x95\x07\x05\x06\x04\x91\x93\x07\x02\xc4\x00", 11}},
        {"an entry of a later term",
         CONCLAVE_BAD_REQUEST,
         {(const uint8_t *)"\x95\x07\x05\x06\x09\x91\x93\x08\x02\xc4\x00", 11}},
        {"an entry of a term before the previous one's",
         CONCLAVE_BAD_REQUEST,
         {(const uint8_t *)"\x95\x07\x05\x06\x09\x91\x93\x05\x02\xc4\x00", 11}},
        {"an entry after one of no term",
         CONCLAVE_BAD_REQUEST,
         {(const uint8_t *)"\x95\x07\x05\x00\x09\x91\x93\x07\x02\xc4\x00", 11}},
        {"a log that does not begin with a configuration",
         CONCLAVE_BAD_REQUEST,
         {(const uint8_t *)"\x95\x07\x01\x00\x09\x91\x93\x07\x02\xc4\x00", 11}},
        {"no array", CONCLAVE_BAD_REQUEST, {(const uint8_t *)"\x07", 1}},
        {"one element more",
         CONCLAVE_BAD_REQUEST,
         {(const uint8_t *)"\x96\x07\x05\x00\x03\x90\x00", 7}},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        if (decode_body(cases[i].bytes) != cases[i].code) {
            fail_msg("%s", cases[i].what);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_append),
        cmocka_unit_test(test_repair),
        cmocka_unit_test(test_lost_log),
        cmocka_unit_test(test_catchup),
        cmocka_unit_test(test_log_held),
        cmocka_unit_test(test_checkpoint_wanted),
        cmocka_unit_test(test_halting),
        cmocka_unit_test(test_signers),
        cmocka_unit_test(test_clock),
        cmocka_unit_test(test_catchup_chunk),
        cmocka_unit_test(test_chunks_that_cannot_be_are_refused),
        cmocka_unit_test(test_appends_that_cannot_be_are_refused),
        cmocka_unit_test(test_votes_and_results),
        cmocka_unit_test(test_forwards),
        cmocka_unit_test(test_reads),
        cmocka_unit_test(test_other_versions_and_types),
        cmocka_unit_test(test_configurations),
        cmocka_unit_test(test_the_largest_configuration_fits),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
