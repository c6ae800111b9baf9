/* Tests leaves without a command, and their order in the tree. The bytes are written by hand from
 * docs/reference/RECORD.md, "Leaves", and the MessagePack specification. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "common/kv/kv_memory.h"
#include "proof/tlog/leaf.h"
#include "proof/tlog/tree.h"

/* [1, 2, 9, 5, ["p1"]] and [1, 4, 9, 5, [bin [7]]] */
static const uint8_t packed_closing[] = {0x95, 0x01, 0x02, 0x09, 0x05, 0x91, 0xa2, 'p', '1'};
static const uint8_t packed_internal_commands[] = {0x95, 0x01, 0x04, 0x09, 0x05,
                                                   0x91, 0xc4, 0x02, 0x91, 0x07};

static const msgpack_object internal_command = {.type = MSGPACK_OBJECT_BIN,
                                                .via.bin = {2, "\x91\x07"}};
static const msgpack_object poll = {.type = MSGPACK_OBJECT_STR, .via.str = {2, "p1"}};

static void internal_commands_have_one_encoding(void **state)
{
    (void)state;
    struct buffer buffer;
    struct leaf leaf;
    struct slice piece;
    const struct slice packed = slice_of(packed_internal_commands, sizeof packed_internal_commands);
    buffer_init(&buffer, LEAF_BYTES_MAX);
    leaf_write_internal_commands(&buffer, 9, 5, &internal_command, 1);
    assert_true(slice_equal(buffer_slice(&buffer), packed));
    assert_int_equal(leaf_decode(&leaf, packed), CONCLAVE_OK);
    assert_int_equal(leaf.kind, LEAF_INTERNAL_COMMANDS);
    assert_false(leaf_is_command(&leaf));
    assert_int_equal(leaf.index, 9);
    assert_int_equal(leaf.time_ms, 5);
    assert_int_equal(leaf.internal_count, 1);
    assert_int_equal(codec_get_bytes(&leaf.internal_commands[0], &piece), CONCLAVE_OK);
    assert_true(slice_is_text(piece, "\x91\x07"));
    leaf_close(&leaf);
    buffer_close(&buffer);
}

static void other_encodings_are_refused(void **state)
{
    (void)state;
    static const struct {
        const char *packed;
        size_t size;
    } cases[] = {
        /* no closed poll or internal command */
        {"\x95\x01\x04\x09\x05\x90", 6},
        /* a text instead of bytes */
        {"\x95\x01\x04\x09\x05\x91\xa2\x91\x07", 9},
        {"\x95\x01\x04\x09\x05\x91\xc4\x00", 8}, /* empty */
        /* not the shortest encoding */
        {"\x95\x01\x04\x09\x05\x91\xc5\x00\x02\x91\x07", 11},
        {"\x95\x01\x05\x09\x05\x91\xc4\x02\x91\x07", 10},                 /* the unknown kind 5 */
        {"\x95\x01\x01\x09\x05\x91\xc4\x02\x91\x07", 10},                 /* marked as a command */
        {"\x99\x01\x04\x09\x05\x91\xc4\x02\x91\x07\xc0\xc0\xc0\xc0", 14}, /* with further items */
        {"\x95\x01\x02\x09\x05\x91\xc4\x02\x91\x07", 10},                 /* marked as a closing */
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct leaf leaf;
        assert_int_equal(leaf_decode(&leaf, slice_of(cases[i].packed, cases[i].size)),
                         CONCLAVE_BAD_REQUEST);
    }
}

/* An entry with a closing, internal commands and a command gives three leaves. The hashes are
 * computed as in RFC 6962. */
static void the_order_in_the_tree(void **state)
{
    (void)state;
    uint8_t zeros[LEAF_DIGEST_BYTES] = {0};
    struct kv *kv;
    struct kv_transaction *transaction;
    struct tree_append append;
    struct merkle_tree tree = {0};
    struct merkle_hash expected, stored;
    struct tree_entry entry;
    const struct leaf command = {.kind = LEAF_COMMAND,
                                 .code = slice_of_text("ok"),
                                 .envelope = slice_of(zeros, sizeof zeros)};
    assert_int_equal(kv_memory_open(&kv), CONCLAVE_OK);
    assert_int_equal(kv_begin(kv, true, &transaction), CONCLAVE_OK);
    tree_append_open(&append);
    tree_append_begin(&append, &tree, 9, 5);
    tree_append_closing(&append, &poll, 1);
    tree_append_internal_commands(&append, &internal_command, 1);
    tree_append_command(&append, &command, slice_of_text("reply"));
    assert_int_equal(tree_append_finish(&append, transaction), CONCLAVE_OK);
    tree_append_begin(&append, &tree, 10, 5);
    tree_append_internal_commands(&append, &internal_command, 1);
    assert_int_equal(tree_append_finish(&append, transaction), CONCLAVE_OK);
    tree_append_close(&append);
    assert_int_equal(tree.size, 4);

    assert_int_equal(tree_entry_of_leaf(transaction, 2, &entry), CONCLAVE_OK);
    assert_true(entry.closing && entry.internal_commands);
    assert_int_equal(entry.lead_count, 2);
    assert_int_equal(entry.command_count, 1);
    assert_int_equal(entry.leaf_count, 3);
    assert_int_equal(tree_entry_of_index(transaction, 10, &entry), CONCLAVE_OK);
    assert_true(!entry.closing && entry.internal_commands);
    assert_int_equal(entry.first, 3);
    assert_int_equal(entry.leaf_count, 1);

    struct merkle_reader reader = tree_reader(transaction);
    merkle_hash_leaf(slice_of(packed_closing, sizeof packed_closing), &expected);
    assert_int_equal(reader.read(reader.context, 0, 0, &stored), CONCLAVE_OK);
    assert_true(merkle_hash_equal(&expected, &stored));
    merkle_hash_leaf(slice_of(packed_internal_commands, sizeof packed_internal_commands),
                     &expected);
    assert_int_equal(reader.read(reader.context, 0, 1, &stored), CONCLAVE_OK);
    assert_true(merkle_hash_equal(&expected, &stored));
    kv_abort(transaction);
    kv_close(kv);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(internal_commands_have_one_encoding),
        cmocka_unit_test(other_encodings_are_refused),
        cmocka_unit_test(the_order_in_the_tree),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
