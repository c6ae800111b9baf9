/* See file_cases.h. */
#include "support/file_cases.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "proof/audit/constitution/file.h"

static void join_place(const json_t *place, char *text, size_t size)
{
    text[0] = '\0';
    for (size_t i = 0; i < json_array_size(place); i++) {
        const json_t *part = json_array_get(place, i);
        size_t used = strlen(text);
        if (json_is_string(part)) {
            (void)snprintf(text + used, size - used, "%s%s", i > 0 ? "." : "",
                           json_string_value(part));
        } else {
            (void)snprintf(text + used, size - used, ".%lld", json_integer_value(part));
        }
    }
}

static bool machine_agrees(struct machine_fixture *fixture, json_t *file, const char *reason,
                           const char *place)
{
    char found[256];
    const char *body = constitution_body(fixture, file);
    json_t *answer = machine_ask(fixture, "constitution.check", "%s", body);
    const json_t *refusal = json_object_get(answer, "refusal");
    const char *message = json_string_value(json_object_get(refusal, "message"));
    const char *name = json_string_value(json_object_get(refusal, "reason"));
    join_place(json_object_get(refusal, "place"), found, sizeof found);
    bool same = reason == NULL || name == NULL
                    ? reason == name
                    : strcmp(name, reason) == 0 && strcmp(found, place) == 0;
    if (!same) {
        print_error("expected %s at %s, got %s at %s: %s\n", reason != NULL ? reason : "none",
                    reason != NULL ? place : "", name != NULL ? name : "none", found,
                    message != NULL ? message : "");
    } else if (reason != NULL) {
        assert_string_equal(machine_refused(fixture, json_string_value(machine_at(refusal, "code")),
                                            "chair", "constitution.apply", "%s", body),
                            message);
    }
    json_decref(answer);
    return same;
}

/* Returns the auditor's objection to a file, or NULL. */
static const char *ask_auditor(json_t *json)
{
    struct buffer packed;
    struct codec_tree tree;
    struct audit_file *file;
    struct slice name;
    buffer_init(&packed, LIMIT_CONSTITUTION_BYTES);
    machine_pack(&packed, json);
    assert_int_equal(codec_parse(&tree, buffer_slice(&packed)), CONCLAVE_OK);
    assert_int_equal(audit_file_read(NULL, &tree.root, &file), CONCLAVE_OK);
    const char *objection = audit_file_object(file, &name);
    audit_file_free(NULL, file);
    codec_tree_close(&tree);
    buffer_close(&packed);
    return objection;
}

bool file_is_refused_as(struct machine_fixture *fixture, json_t *file, const char *reason,
                        const char *place)
{
    bool must_object = reason != NULL && reason[0] == '!';
    const char *objection = reason == NULL || must_object ? ask_auditor(file) : NULL;
    bool agrees = must_object == (objection != NULL);
    if (!agrees) {
        print_error("expected %s, and the auditor says: %s\n", reason != NULL ? reason : "none",
                    objection != NULL ? objection : "valid");
    }
    return machine_agrees(fixture, file, must_object ? reason + 1 : reason, place) && agrees;
}

void file_expect_cases(struct machine_fixture *fixture, const struct file_case *cases, size_t count)
{
    size_t wrong = 0;
    for (size_t i = 0; i < count; i++) {
        if (!file_is_refused_as(fixture, constitution_file("%s", cases[i].patch), cases[i].reason,
                                cases[i].place)) {
            print_error("  in case %zu\n", i + 1);
            wrong++;
        }
    }
    assert_int_equal(wrong, 0);
    machine_ask_refused(fixture, CONCLAVE_NOT_FOUND, "constitution.get", "{}");
}
