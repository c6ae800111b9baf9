/* See stage.h. */
#include "clauses/stage.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <conclave_source_dir.h>

#include "tools/conclave/shared/constitutions/rules_file.h"
#include "tools/conclave/commands/constitution/template.h"
#include "common/base/state_version.h"
#include "unit/support/machine_audit.h"
#include "unit/support/tracks.h"

struct stage stage;

static void open_at(uint32_t version)
{
    stage = (struct stage){
        .initial = json_object(), .additions = json_array(), .straw_polls = json_object()};
    stage.transcript = builder_begin(&stage.scope);
    machine_audit_open(&stage.machine, NULL, version);
    machine_ok(&stage.machine, "chair", "member.admit", "{'id':'ada','key':'%s','roles':['chair']}",
               machine_real_key("ada"));
    stage_send("ada", "member.update", "{'id':'chair','status':'retired'}");
}

int stage_open(void **state)
{
    (void)state;
    open_at(STATE_VERSION_MAX);
    return 0;
}

void stage_restart_at(uint32_t version)
{
    stage_finish();
    (void)stage_close(NULL);
    open_at(version);
}

int stage_close(void **state)
{
    (void)state;
    if (!stage.is_finished) {
        (void)fprintf(stderr, "The scenario failed at the last of these steps:\n%s",
                      stage.transcript.text);
    }
    machine_close(&stage.machine);
    json_decref(stage.initial);
    json_decref(stage.additions);
    json_decref(stage.straw_polls);
    scope_clear(&stage.scope);
    return 0;
}

void stage_finish(void)
{
    stage_note("the audit of the decisions");
    machine_audit_finish(&stage.machine);
    assert_false(stage.scope.failed);
    stage.is_finished = true;
}

void stage_note(const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    const char *line = scope_vformat(&stage.scope, format, arguments);
    va_end(arguments);
    builder_format(&stage.transcript, "  %.150s\n", line);
}

struct answer stage_names(const char *who)
{
    struct answer names = answer_own(&stage.scope, json_array());
    while (*who != '\0') {
        size_t size = strcspn(who, " ");
        const char *dots = memmem(who, size, "..m", 3);
        if (dots == NULL) {
            json_array_append_new(names.json, json_stringn(who, size));
        } else {
            unsigned long last = strtoul(dots + 3, NULL, 10);
            for (unsigned long i = strtoul(who + 1, NULL, 10); i <= last; i++) {
                json_array_append_new(names.json, json_sprintf("m%lu", i));
            }
        }
        who += size + strspn(who + size, " ");
    }
    return names;
}

static void append_rules(struct buffer *text, const char *name)
{
    for (const struct template_file *file = template_files; file->name != NULL; file++) {
        if (strcmp(file->name, name) == 0) {
            buffer_append(text, file->text, strlen(file->text));
            return;
        }
    }
    char piece[4096];
    FILE *file =
        fopen(scope_format(&stage.scope, CONCLAVE_SOURCE_DIR "/tests/clauses/%s.yaml", name), "r");
    assert_non_null(file);
    for (size_t size = sizeof piece; size == sizeof piece;) {
        size = fread(piece, 1, sizeof piece, file);
        buffer_append(text, piece, size);
    }
    (void)fclose(file);
}

json_t *stage_read_template(const char *name)
{
    struct rules_file draft;
    struct problems problems = {.file = name};
    rules_file_init(&draft, name);
    append_rules(&draft.text, name);
    if (!rules_file_parse(&draft, &stage.scope, &problems)) {
        fail_msg("%s.yaml:%s", name,
                 answer_format(answer_borrow(&stage.scope, problems.items), "{0.line}: {0.text}"));
    }
    json_t *map = scope_json(&stage.scope, machine_unpack(buffer_slice(&draft.packed)));
    problems_close(&problems);
    rules_file_close(&draft);
    return map;
}

const char *stage_poll_of(const char *id)
{
    if (json_object_get(stage.straw_polls, id) != NULL) {
        return id;
    }
    struct answer proposal = stage_ask("proposal.get", "{'id':'%s'}", id);
    return answer_has(proposal, "poll") ? answer_text(proposal, "poll")
                                        : scope_format(&stage.scope, "%s-vote", id);
}

/* The fixture has room for only a few signers, so each member replaces the one before. */
void stage_sign_as(const char *member)
{
    stage.machine.signer_count = 0;
    machine_sign_with(&stage.machine, member, member);
}

static void send_refused(const char *member, const char *kind, const char *body)
{
    enum refusal_reason reason = refusal_from_name(slice_of_text(stage.refusal));
    assert_int_not_equal(reason, REFUSAL_NONE);
    stage_sign_as(member);
    machine_refused(&stage.machine, conclave_code_name(refusal_code(reason)), member, kind, "%s",
                    body);
    machine_expect_at(stage.machine.replies, "0.reason", "'%s'", stage.refusal);
    stage.refusal = NULL;
}

void stage_send(const char *who, const char *kind, const char *body)
{
    struct answer names = stage_names(who);
    stage_note("%s: %s %s", who, kind, body);
    if (stage.refusal != NULL) {
        assert_int_equal(answer_count(names, ""), 1);
        send_refused(who, kind, body);
        return;
    }
    if (answer_count(names, "") == 0) {
        return;
    }
    answer_foreach (name, names, "") {
        stage_sign_as(answer_text(name, ""));
        machine_add(&stage.machine, answer_text(name, ""), kind, "%s", body);
    }
    machine_apply_batch(&stage.machine, NULL);
    answer_foreach (reply, answer_borrow(&stage.scope, stage.machine.replies), "") {
        if (!answer_is(reply, "code", "ok")) {
            fail_msg("%s was refused, %s", kind, answer_format(reply, "{reason}: {message}"));
        }
    }
}

void stage_expect_refusal(const char *reason)
{
    stage_note("expect the refusal %s of", reason);
    stage.refusal = reason;
}

void stage_expect_was_refused(void)
{
    assert_null(stage.refusal);
}

struct answer stage_ask(const char *method, const char *params, ...)
{
    va_list arguments;
    va_start(arguments, params);
    const char *text = scope_vformat(&stage.scope, params, arguments);
    va_end(arguments);
    return answer_own(&stage.scope, machine_ask(&stage.machine, method, "%s", text));
}

void stage_run_until(uint64_t time_ms)
{
    tracks_run_until(&stage.machine, time_ms);
}
