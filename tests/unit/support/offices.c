/* See offices.h. */
#include "unit/support/offices.h"

#include <stdlib.h>

static struct machine_fixture *fixture;
static json_int_t notices_seen;
static unsigned proposals;

static const char *text_at(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));
    return text == NULL ? "" : text;
}

/* The caller frees the text. */
__attribute__((format(printf, 1, 0))) static char *text_of(const char *format, va_list arguments)
{
    char *text = NULL;
    assert_true(vasprintf(&text, format, arguments) >= 0);
    return text;
}

int offices_set_up(void **state)
{
    static const char *const ids[] = {"ann", "bob", "cy", "dee"};
    const struct machine_setup *setup = *state;
    fixture = setup->fixture;
    notices_seen = 0;
    proposals = 0;
    int rv = machine_set_up(state);
    for (size_t i = 0; i < sizeof ids / sizeof ids[0]; i++) {
        machine_ok(fixture, "chair", "member.admit", "{'id':'%s','key':'%s'}", ids[i],
                   machine_key(ids[i]));
    }
    return rv;
}

void offices_admit_many(unsigned count, const char *fields)
{
    for (unsigned i = 0; i < count; i++) {
        char id[16];
        (void)snprintf(id, sizeof id, "m%u", i);
        machine_add(fixture, "chair", "member.admit", "{'id':'%s','key':'%s'%s}", id,
                    machine_key(id), fields);
        if (fixture->command_count < 500 && i + 1 < count) {
            continue;
        }
        machine_apply_batch(fixture, NULL);
        for (size_t j = 0; j < json_array_size(fixture->replies); j++) {
            assert_string_equal(text_at(json_array_get(fixture->replies, j), "code"), "ok");
        }
    }
}

const char *offices_many_ids(unsigned count)
{
    static char ids[16 * 1024];
    size_t size = 0;
    for (unsigned i = 0; i < count; i++) {
        size += (size_t)snprintf(ids + size, sizeof ids - size, "%s'm%u'", i == 0 ? "" : ",", i);
        assert_true(size < sizeof ids);
    }
    return ids;
}

const char *offices_refused(const char *reason, const char *author, const char *kind,
                            const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    char *body = text_of(format, arguments);
    va_end(arguments);
    enum refusal_reason expected = refusal_from_name(slice_of_text(reason));
    assert_int_not_equal(expected, REFUSAL_NONE);
    const char *message = machine_refused(fixture, conclave_code_name(refusal_code(expected)),
                                          author, kind, "%s", body);
    free(body);
    assert_string_equal(text_at(json_array_get(fixture->replies, 0), "reason"), reason);
    return message;
}

void offices_file_refused(const char *reason, json_t *file)
{
    offices_refused(reason, "chair", "constitution.apply", "%s", constitution_body(fixture, file));
}

void offices_go_to(uint64_t time_ms)
{
    assert_true(time_ms >= fixture->time_ms);
    tracks_pass(fixture, time_ms - fixture->time_ms);
    while (json_array_size(fixture->events) > 0) {
        tracks_pass(fixture, 0);
    }
}

static void propose(const char *id, const char *pairs)
{
    machine_ok(fixture, "ann", "proposal.submit", "{'id':'%s','title':'T','body':'B',%s}", id,
               pairs);
    machine_ok(fixture, "ann", "ballot.cast", "{'poll':'%s-vote','answers':[{'q':'%s','a':'yes'}]}",
               id, id);
}

void offices_propose(const char *id, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    char *pairs = text_of(format, arguments);
    va_end(arguments);
    propose(id, pairs);
    free(pairs);
}

void offices_expect_enacted(const char *id)
{
    offices_go_to(fixture->time_ms + DAY + 1);
    json_t *proposal = machine_ask(fixture, "proposal.get", "{'id':'%s'}", id);
    assert_string_equal(text_at(json_object_get(proposal, "step"), "why"), "");
    assert_string_equal(text_at(proposal, "stage"), "accepted");
    json_decref(proposal);
}

void offices_enact(const char *format, ...)
{
    char id[16];
    va_list arguments;
    va_start(arguments, format);
    char *pairs = text_of(format, arguments);
    va_end(arguments);
    (void)snprintf(id, sizeof id, "E%u", ++proposals);
    propose(id, pairs);
    free(pairs);
    offices_expect_enacted(id);
}

void offices_expect(const char *method, const char *params, const char *path, const char *format,
                    ...)
{
    va_list arguments;
    va_start(arguments, format);
    char *expected = text_of(format, arguments);
    va_end(arguments);
    json_t *answer = machine_ask(fixture, method, "%s", params);
    machine_expect_at(answer, path, "%s", expected);
    json_decref(answer);
    free(expected);
}

static bool member_holds(const char *id, const char *group)
{
    json_t *member = machine_ask(fixture, "member.get", "{'id':'%s'}", id);
    const json_t *groups = json_object_get(member, "groups");
    bool holds = false;
    for (size_t i = 0; i < json_array_size(groups); i++) {
        holds = holds || strcmp(json_string_value(json_array_get(groups, i)), group) == 0;
    }
    json_decref(member);
    return holds;
}

void offices_expect_holders(const char *group, const char *expected)
{
    char found[256] = "";
    size_t size = 0;
    unsigned active = 0;
    json_t *page = machine_ask(fixture, "group.holders", "{'group':'%s'}", group);
    const json_t *items = json_object_get(page, "items");
    for (size_t i = 0; i < json_array_size(items); i++) {
        const json_t *holder = json_array_get(items, i);
        const char *successor = text_at(holder, "successor");
        bool is_active = json_is_true(json_object_get(holder, "active"));
        size += (size_t)snprintf(found + size, sizeof found - size, "%s%s%s%s%s%s",
                                 i == 0 ? "" : ", ", is_active ? "" : "(", text_at(holder, "id"),
                                 is_active ? "" : ")", successor[0] == '\0' ? "" : ">", successor);
        assert_true(size < sizeof found);
        assert_int_equal(member_holds(text_at(holder, "id"), group), is_active);
        active += is_active;
    }
    json_decref(page);
    assert_string_equal(found, expected);
    json_t *answer = machine_ask(fixture, "group.get", "{'group':'%s'}", group);
    machine_expect_at(answer, "holders", "%u", active);
    json_decref(answer);
}

void offices_expect_notices(const char *expected)
{
    static const char *const fields[] = {"by", "power"};
    char found[4096] = "";
    FILE *text = fmemopen(found, sizeof found, "w");
    assert_non_null(text);
    json_t *page =
        machine_ask(fixture, "notice.list", "{'after':'%lld','limit':1000}", notices_seen);
    const json_t *items = json_object_get(page, "items");
    for (size_t i = 0; i < json_array_size(items); i++) {
        const json_t *notice = json_array_get(items, i);
        json_t *effect = json_object_get(notice, "effect");
        (void)fprintf(text, "%s%s", i == 0 ? "" : "; ", text_at(notice, "kind"));
        for (size_t j = 0; j < sizeof fields / sizeof fields[0]; j++) {
            const char *value = text_at(notice, fields[j]);
            (void)fprintf(text, "%s%s", value[0] == '\0' ? "" : " ", value);
        }
        if (json_is_object(effect)) {
            (void)fprintf(text, " %s", json_object_iter_key(json_object_iter(effect)));
        }
        machine_expect_at(notice, "number", "%lld", ++notices_seen);
    }
    (void)fclose(text);
    json_decref(page);
    if (expected != NULL) {
        assert_string_equal(found, expected);
    }
}
