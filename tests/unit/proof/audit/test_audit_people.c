/* Tests the register of members that the auditor keeps, with bodies of member.admit and
 * member.update. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>

#include "proof/audit/people.h"
#include "common/codec/writer.h"

static void write_labels(struct buffer *packed, const char *labels)
{
    uint32_t count = 0;
    for (const char *at = labels; *at != '\0'; at++) {
        count += *at == ' ';
    }
    codec_write_array(packed, count);
    while (*labels != '\0') {
        size_t size = strcspn(labels, " ");
        codec_write_string(packed, slice_of(labels, size));
        labels += size + 1;
    }
}

/* Applies a body for the member "ann". `fields` are names and labels, each label followed by a
 * space, and end with NULL. */
static enum conclave_code play(struct audit_people *people, bool admits, const char *const *fields)
{
    static const uint8_t key[AUDIT_KEY_BYTES] = {1};
    struct buffer packed;
    struct codec_tree tree;
    struct audit_person *person;
    uint32_t count = 0;
    while (fields[count] != NULL) {
        count++;
    }
    buffer_init(&packed, 4096);
    codec_write_map(&packed, count / 2 + (admits ? 2 : 1));
    codec_write_text(&packed, "id");
    codec_write_text(&packed, "ann");
    if (admits) {
        codec_write_text(&packed, "key");
        codec_write_bytes(&packed, slice_of(key, sizeof key));
    }
    for (uint32_t i = 0; i < count; i += 2) {
        codec_write_text(&packed, fields[i]);
        write_labels(&packed, fields[i + 1]);
    }
    assert_int_equal(codec_parse(&tree, buffer_slice(&packed)), CONCLAVE_OK);
    enum conclave_code code = admits ? audit_people_admit(people, &tree.root, &person)
                                     : audit_people_update(people, &tree.root);
    codec_tree_close(&tree);
    buffer_close(&packed);
    return code;
}

static void expect(const struct audit_labels *labels, const char *wanted)
{
    char text[256] = "";
    size_t size = 0;
    for (uint32_t i = 0; i < labels->count; i++) {
        size += (size_t)snprintf(text + size, sizeof text - size, "%s ", labels->items[i]);
    }
    assert_string_equal(text, wanted);
}

static void single_labels_are_added_and_removed(void **state)
{
    (void)state;
    static const struct {
        const char *fields[5];
        const char *classes, *roles;
    } updates[] = {
        {{"add_classes", "c b "}, "a b c ", "chair "},
        {{"remove_classes", "a c ", "add_roles", "expert:x "}, "b ", "chair expert:x "},
        {{"remove_roles", "chair expert:x "}, "b ", ""},
        {{"classes", "z ", "add_roles", "chair "}, "z ", "chair "},
    };
    struct audit_people people = {0};
    const char *const first[] = {"classes", "a b ", "roles", "chair ", NULL};
    assert_int_equal(play(&people, true, first), CONCLAVE_OK);
    const struct audit_person *ann = audit_people_find(&people, slice_of_text("ann"));
    assert_non_null(ann);
    for (size_t i = 0; i < sizeof updates / sizeof updates[0]; i++) {
        assert_int_equal(play(&people, false, updates[i].fields), CONCLAVE_OK);
        expect(&ann->classes, updates[i].classes);
        expect(&ann->roles, updates[i].roles);
    }
    audit_people_close(&people);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(single_labels_are_added_and_removed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
