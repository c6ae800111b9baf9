/* See machine_audit.h. */
#include "unit/support/machine_audit.h"
#include "support/shorthands.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

void machine_audit_open_empty(struct machine_fixture *fixture, const char *directory)
{
    machine_open_empty(fixture, directory);
    assert_int_equal(audit_open(NULL, &fixture->auditor), CONCLAVE_OK);
}

void machine_audit_open(struct machine_fixture *fixture, const char *directory, unsigned rules)
{
    machine_audit_open_empty(fixture, directory);
    machine_sign_with(fixture, "chair", "chair");
    machine_found(fixture, rules, machine_real_key("chair"));
}

static void expect_no_fault(const struct machine_fixture *fixture, enum conclave_code code)
{
    if (code == CONCLAVE_NOT_PROVEN) {
        fail_msg("the auditor found a fault in entry %llu: %s",
                 (unsigned long long)audit_fault(fixture->auditor)->index,
                 audit_fault(fixture->auditor)->text);
    }
    assert_int_equal(code, CONCLAVE_OK);
}

/* --- Batches --- */

void machine_audit_batch(struct machine_fixture *fixture)
{
    struct batch batch;
    struct slice closes[LIMIT_OPEN_POLLS];
    struct slice internal_commands[LIMIT_BATCH_NOTICES];
    struct audit_command commands[LIMIT_BATCH_COMMANDS];
    assert_int_equal(batch_decode(&batch, buffer_slice(&fixture->log[fixture->index])),
                     CONCLAVE_OK);
    for (uint32_t i = 0; i < batch.close_count; i++) {
        assert_int_equal(codec_get_string(&batch.closes[i], &closes[i]), CONCLAVE_OK);
    }
    for (uint32_t i = 0; i < batch.command_count; i++) {
        const json_t *reply = json_array_get(fixture->replies, i);
        const char *code = json_string_value(json_object_get(reply, "code"));
        commands[i].code = conclave_code_from_name(code, strlen(code));
        assert_int_equal(codec_get_bytes(&batch.commands[i], &commands[i].bytes), CONCLAVE_OK);
    }
    for (uint32_t i = 0; i < batch.internal_count; i++) {
        assert_int_equal(codec_get_bytes(&batch.internal_commands[i], &internal_commands[i]),
                         CONCLAVE_OK);
    }
    const struct audit_entry entry = {.index = fixture->index,
                                      .batch = true,
                                      .time_ms = batch.time_ms,
                                      .closes = closes,
                                      .close_count = batch.close_count,
                                      .commands = commands,
                                      .command_count = batch.command_count,
                                      .with_internal_commands = batch.version ==
                                                                BATCH_WITH_INTERNAL_COMMANDS,
                                      .internal_commands = internal_commands,
                                      .internal_count = batch.internal_count};
    expect_no_fault(fixture, audit_entry(fixture->auditor, &entry));
    batch_close(&batch);
}

/* --- Decisions --- */

static uint64_t number(const json_t *value, const char *path)
{
    return (uint64_t)json_integer_value(machine_at(value, path));
}

static void read_pair(const json_t *decision, const char *name, uint64_t pair[2])
{
    char path[64];
    for (unsigned i = 0; i < 2; i++) {
        (void)snprintf(path, sizeof path, "tally.%s.%u", name, i);
        pair[i] = number(decision, path);
    }
}

void machine_audit_decision(struct machine_fixture *fixture, const json_t *decision)
{
    struct audit_published published = {
        .poll = slice_of_text(json_string_value(machine_at(decision, "poll"))),
        .question = slice_of_text(json_string_value(machine_at(decision, "question"))),
        .outcome = slice_of_text(json_string_value(machine_at(decision, "outcome"))),
        .index = number(decision, "index"),
        .figures = {.ballots = number(decision, "tally.ballots"),
                    .answers = number(decision, "tally.answers"),
                    .left_out = number(decision, "tally.left_out"),
                    .score_sum = number(decision, "tally.score_sum"),
                    .roll_heads = number(decision, "tally.roll.heads"),
                    .roll_weight = number(decision, "tally.roll.weight"),
                    .roll_veto_class = number(decision, "tally.roll.veto_class"),
                    .roll_experts = number(decision, "tally.roll.experts"),
                    .approvals = number(decision, "tally.verdict.approvals"),
                    .objections = number(decision, "tally.verdict.objections")}};
    read_pair(decision, "yes", published.figures.yes);
    read_pair(decision, "no", published.figures.no);
    read_pair(decision, "abstain", published.figures.abstain);
    read_pair(decision, "scored", published.figures.scored);
    read_pair(decision, "verdict.support", published.figures.support);
    read_pair(decision, "verdict.quorum", published.figures.quorum);
    read_pair(decision, "verdict.veto", published.figures.veto);
    expect_no_fault(fixture, audit_decision(fixture->auditor, &published));
}

void machine_audit_finish(struct machine_fixture *fixture)
{
    char after[2 * LIMIT_ID_BYTES + 32] = "";
    bool more = true;
    while (more) {
        json_t *list = machine_ask(fixture, "decision.list", "{'limit': 1000%s}", after);
        size_t i;
        json_t *decision;
        json_array_foreach(json_object_get(list, "items"), i, decision)
        {
            machine_audit_decision(fixture, decision);
            (void)snprintf(after, sizeof after, ", 'after': '%s'",
                           json_string_value(json_object_get(decision, "id")));
        }
        more = json_is_true(json_object_get(list, "more"));
        json_decref(list);
    }
    expect_no_fault(fixture, audit_finish(fixture->auditor));
}
