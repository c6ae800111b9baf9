/* Compares terms, choices and ballots with noble.json, which was made in JavaScript and by hand. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <sodium.h>
#include <conclave_source_dir.h>

#include "common/hidden/embedding.h"
#include "common/hidden/sealed_ballot.h"
#include "common/hidden/secret_ballot.h"
#include "common/json/convert.h"
#include "unit/support/machine_json.h"

static json_t *vectors;
static struct terms terms;
static uint8_t packed_terms[1024];

static struct slice bytes_of(const json_t *object, const char *key, uint8_t *bytes, size_t room)
{
    const char *hex = convert_text(object, key);
    assert_in_range(strlen(hex) / 2, 1, room);
    assert_true(convert_hex_parse(hex, bytes, strlen(hex) / 2));
    return slice_of(bytes, strlen(hex) / 2);
}

static void terms_give_the_election_and_are_written_alike(void **state)
{
    (void)state;
    struct slice packed = bytes_of(vectors, "terms", packed_terms, sizeof packed_terms);
    assert_int_equal(terms_read(&terms, packed), CONCLAVE_OK);
    uint32_t seat;
    assert_true(terms_find_seat(&terms, slice_of_text("t3"), &seat) && seat == 1);
    assert_false(terms_find_seat(&terms, slice_of_text("t2"), &seat));
    struct buffer written;
    buffer_init(&written, TERMS_BYTES_MAX);
    terms_write(&written, &terms);
    assert_true(slice_equal(buffer_slice(&written), packed));
    buffer_close(&written);

    struct secret_election election;
    secret_election_init(&election, &terms);
    assert_string_equal(election.fingerprint, convert_text(vectors, "fingerprint"));
    struct point credential = {{0}};
    bytes_of(vectors, "credential", credential.bytes, sizeof credential);
    assert_true(curve_equal(
        credential, curve_base(secret_election_credential(&election, slice_of_text("ada")))));
    static uint8_t ballot[8192];
    assert_true(secret_ballot_valid(bytes_of(vectors, "secret_ballot", ballot, sizeof ballot),
                                    &election, slice_of_text("ada")));
}

static void answers_become_cells_and_ranks(void **state)
{
    (void)state;
    assert_int_equal(
        terms_read(&terms, bytes_of(vectors, "terms", packed_terms, sizeof packed_terms)),
        CONCLAVE_OK);
    for (size_t i = 0; i < 3; i++) {
        json_t *vector = json_array_get(json_object_get(vectors, "choices"), i);
        struct secret_choices expected = {0}, choices;
        for (uint32_t question = 0, cell = 0; question < 5; question++) {
            const json_t *values = json_array_get(json_object_get(vector, "values"), question);
            for (size_t item = 0; item < json_array_size(values); item++) {
                uint8_t *value = question == 2 ? &expected.ranks[item] : &expected.cells[cell++];
                *value = (uint8_t)convert_item_u64(values, item);
            }
        }
        struct buffer answers;
        struct codec_tree tree;
        struct codec_error error;
        buffer_init(&answers, LIMIT_BALLOT_BYTES);
        machine_pack(&answers, json_object_get(vector, "answers"));
        assert_int_equal(codec_parse(&tree, buffer_slice(&answers)), CONCLAVE_OK);
        assert_int_equal(secret_choices_read(&choices, &terms, &tree.root, &error), CONCLAVE_OK);
        assert_memory_equal(&choices, &expected, sizeof choices);
        codec_tree_close(&tree);
        buffer_close(&answers);
    }
}

static void rankings_become_points(void **state)
{
    (void)state;
    for (size_t i = 0; i < 5; i++) {
        const json_t *vector = json_array_get(json_object_get(vectors, "embeddings"), i);
        uint32_t count = (uint32_t)json_array_size(json_object_get(vector, "ranks"));
        uint8_t ranks[LIMIT_SECRET_RANKED] = {0}, read[LIMIT_SECRET_RANKED];
        for (uint32_t place = 0; place < count; place++) {
            ranks[place] = (uint8_t)convert_item_u64(json_object_get(vector, "ranks"), place);
        }
        struct point point = {{0}};
        bytes_of(vector, "point", point.bytes, sizeof point);
        assert_true(curve_equal(embedding_make(ranks, count), point));
        assert_true(embedding_read(point, read, count));
        assert_memory_equal(read, ranks, count);
        if (count > 1) {
            assert_int_equal(embedding_read(point, read, count - 1), ranks[0] == 0);
        }
    }
}

static void a_sealed_ballot_opens_only_for_its_owner(void **state)
{
    (void)state;
    uint8_t bytes[1072];
    struct slice box = bytes_of(vectors, "sealed_ballot", bytes, sizeof bytes);
    struct slice poll = slice_of_text("budget"), ada = slice_of_text("ada");
    const struct sealed_ballot_owner owner = {poll, ada, 2};
    const struct sealed_ballot_owner others[] = {{ada, ada, 2}, {poll, poll, 2}, {poll, ada, 1}};
    struct scalar secret = scalar_of(42);
    struct sealed_box_key key;
    struct sealed_ballot ballot;
    assert_true(sealed_box_key_of(&key, &secret));
    assert_int_equal(sealed_ballot_open(&ballot, box, &key, &owner), CONCLAVE_OK);
    json_t *answers = convert_to_json(ballot.answers);
    machine_expect(answers, "[{'q':'tea','a':'yes','why':'Thirst'}]");
    json_decref(answers);
    assert_null(ballot.by);
    sealed_ballot_close(&ballot);
    for (size_t i = 0; i < 3; i++) {
        assert_int_equal(sealed_ballot_open(&ballot, box, &key, &others[i]), CONCLAVE_BAD_VALUE);
    }
    bytes[500] ^= 1;
    assert_int_equal(sealed_ballot_open(&ballot, box, &key, &owner), CONCLAVE_BAD_VALUE);
}

/* The head of the plaintext has 7 bytes, `by` has one, and the padding at least one. */
static void a_sealed_ballot_shows_its_size_only_in_kibibytes(void **state)
{
    (void)state;
    static const uint8_t answers[LIMIT_BALLOT_BYTES];
    static const size_t sizes[][2] = {{1, 1072},          {1015, 1072},
                                      {1016, 2096},       {63 * 1024 - 9, 63 * 1024 + 48},
                                      {63 * 1024 - 8, 0}, {sizeof answers, 0}};
    const struct sealed_ballot_owner owner = {slice_of_text("p"), slice_of_text("m"), 1};
    for (size_t i = 0; i < sizeof sizes / sizeof sizes[0]; i++) {
        struct buffer box;
        buffer_init(&box, SIZE_MAX);
        assert_int_equal(sealed_ballot_make(&box, curve_base(scalar_of(42)), &owner,
                                            slice_of(answers, sizes[i][0]), slice_of(NULL, 0)),
                         sizes[i][1] > 0 ? CONCLAVE_OK : CONCLAVE_TOO_LARGE);
        assert_int_equal(box.size, sizes[i][1]);
        buffer_close(&box);
    }
    assert_false(sealed_ballot_size_valid(48) || sealed_ballot_size_valid(1073));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(terms_give_the_election_and_are_written_alike),
        cmocka_unit_test(answers_become_cells_and_ranks),
        cmocka_unit_test(rankings_become_points),
        cmocka_unit_test(a_sealed_ballot_opens_only_for_its_owner),
        cmocka_unit_test(a_sealed_ballot_shows_its_size_only_in_kibibytes),
    };
    vectors = json_load_file(CONCLAVE_SOURCE_DIR "/tests/unit/common/hidden/noble.json", 0, NULL);
    int failed = vectors != NULL && sodium_init() >= 0 ? cmocka_run_group_tests(tests, NULL, NULL)
                                                       : 1;
    json_decref(vectors);
    return failed;
}
