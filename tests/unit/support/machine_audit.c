/* See machine_audit.h. */
#include "unit/support/machine_audit.h"
#include "common/auth/set_aside.h"
#include "common/base/state_version.h"
#include "proof/audit/core.h"
#include "support/actors.h"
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

void machine_audit_admit(struct machine_fixture *fixture, const char *id)
{
    machine_sign_with(fixture, id, id);
    machine_ok(fixture, "chair", "member.admit", "{'id':'%s','key':'%s'}", id,
               machine_real_key(id));
}

void machine_audit_open(struct machine_fixture *fixture, const char *directory, unsigned rules)
{
    machine_audit_open_empty(fixture, directory);
    machine_sign_with(fixture, "chair", "chair");
    machine_found(fixture, rules, machine_real_key("chair"));
}

void machine_audit_open_endorsing(struct machine_fixture *fixture)
{
    machine_audit_open_endorsing_at(fixture, STATE_VERSION_MAX);
}

void machine_audit_open_endorsing_at(struct machine_fixture *fixture, unsigned rules)
{
    machine_audit_open_empty(fixture, NULL);
    machine_sign_with(fixture, "chair", "chair");
    fixture->later_batches = true;
    machine_ok(fixture, "chair", "genesis",
               "{'name':'test','nodes':[[1,'127.0.0.1:7101','127.0.0.1:7001','%s']],'chair':{'id':"
               "'chair','key':'%s'},'created':1000000,'rules':%u}",
               machine_real_key("node"), machine_real_key("chair"), rules);
}

static void add_warrant(struct machine_fixture *fixture, const char *author, const char *part,
                        bool with_command)
{
    struct buffer command;
    struct warrant warrant;
    uint8_t statement[WARRANT_STATEMENT_BYTES];
    char hex[2 * SET_ASIDE_COMMAND_BYTES + 1];
    json_t *body =
        machine_json("{'entry':%llu,'part':'%s'}", (unsigned long long)fixture->index + 1, part);
    buffer_init(&command, LIMIT_FRAME_BYTES);
    machine_command(fixture, &command, author, NULL, 0, SET_ASIDE_KIND, body);
    json_decref(body);
    assert_int_equal(warrant_read_command(&warrant, buffer_slice(&command)), CONCLAVE_OK);
    machine_add_internal_command(fixture, "[%u,'hex:%s',[[1,'%s']]]", SET_ASIDE_INTERNAL_TYPE,
                                 sodium_bin2hex(hex, sizeof hex, command.data, command.size),
                                 machine_signature("node", warrant_statement(&warrant, statement)));
    if (with_command) {
        machine_add_bytes(fixture, buffer_slice(&command));
    }
    buffer_close(&command);
}

void machine_audit_set_aside(struct machine_fixture *fixture, const char *author, const char *part)
{
    add_warrant(fixture, author, part, false);
}

void machine_audit_add_set_aside(struct machine_fixture *fixture, const char *author,
                                 const char *part)
{
    add_warrant(fixture, author, part, true);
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

enum conclave_code machine_audit_tampered(struct machine_fixture *fixture, struct audit *auditor,
                                          void (*tamper)(struct audit_events *events))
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
                                      .with_internal_commands = batch.version != BATCH_FIRST,
                                      .internal_commands = internal_commands,
                                      .internal_count = batch.internal_count};
    enum conclave_code code = tamper == NULL ? audit_entry(auditor, &entry)
                                             : audit_entry_replay(auditor, &entry);
    if (code == CONCLAVE_OK && tamper != NULL) {
        tamper(&auditor->replay.events);
        code = audit_entry_check(auditor, &entry);
    }
    batch_close(&batch);
    return code;
}

void machine_audit_batch(struct machine_fixture *fixture)
{
    expect_no_fault(fixture, machine_audit_tampered(fixture, fixture->auditor, NULL));
}

void machine_audit_add_restore(struct machine_fixture *fixture, const struct audit *auditor,
                               const char *id)
{
    struct audit_summary summary;
    struct actor actor;
    struct buffer command;
    unsigned signer = 0;
    while (strcmp(fixture->signers[signer].author, id) != 0) {
        assert_true(++signer < fixture->signer_count);
    }
    actor_init(&actor, id);
    actor.nonces = fixture->index;
    memcpy(actor.key.secret_key, fixture->signers[signer].secret_key, sizeof actor.key.secret_key);
    memcpy(actor.key.public_key, actor.key.secret_key + 32, sizeof actor.key.public_key);
    audit_summary(auditor, &summary);
    struct genesis_former former = {
        .count = summary.former_count + 1, .index = fixture->index, .leaves = summary.leaves};
    memcpy(former.clusters, summary.former, sizeof former.clusters);
    memcpy(former.clusters[summary.former_count], summary.cluster_id, sizeof summary.cluster_id);
    memcpy(former.root, summary.root.bytes, sizeof former.root);
    memcpy(former.digest, summary.digest, sizeof former.digest);
    buffer_init(&command, LIMIT_FRAME_BYTES);
    if (fixture->upgrading_restores) { /* PROTOCOL.md, "Founding a cluster" */
        memcpy(&actor.nonces, "version6", sizeof actor.nonces);
        actor.nonces--;
        actor.epoch[0] = (uint8_t)former.count;
    }
    actor_restore(&actor, &command, fixture->upgrading_restores ? 1 : 3, fixture->time_ms, &former);
    machine_add_bytes(fixture, buffer_slice(&command));
    buffer_close(&command);
}

void machine_audit_restore(struct machine_fixture *fixture, const char *id)
{
    struct audit_summary summary;
    machine_audit_add_restore(fixture, fixture->auditor, id);
    machine_apply_batch(fixture, NULL);
    audit_totals(fixture->auditor, &summary);
    memcpy(fixture->cluster, summary.cluster_id, sizeof fixture->cluster);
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

enum conclave_code machine_audit_publish(struct audit *auditor, const json_t *decision)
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
    return audit_decision(auditor, &published);
}

void machine_audit_decision(struct machine_fixture *fixture, const json_t *decision)
{
    expect_no_fault(fixture, machine_audit_publish(fixture->auditor, decision));
    const struct audit_poll *poll = audit_poll(
        fixture->auditor, slice_of_text(json_string_value(machine_at(decision, "poll"))));
    if (poll != NULL && poll->hidden != NULL) { /* `verify` takes this field from the auditor */
        machine_expect_at(decision, "closed_early",
                          poll->ended_by[0] == '\0' ? "null" : "{'by':'%s','before_end':%llu}",
                          poll->ended_by, (unsigned long long)(poll->closes_ms - poll->ended_ms));
    }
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
