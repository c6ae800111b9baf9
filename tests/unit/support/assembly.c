/* See assembly.h. */
#include "unit/support/assembly.h"

#include <stdio.h>
#include <string.h>

#include "common/base/state_version.h"
#include "governance/state/timer.h"
#include "unit/support/bound_votes.h"
#include "proof/audit/core.h"
#include "unit/support/machine_audit.h"

#define TEXT_BYTES 1000u

struct machine_fixture assembly;

void assembly_open_in(const char *directory)
{
    static const char *const members[] = {"ada", "bob", "cy", "dee"};
    machine_open_rules(&assembly, directory, STATE_VERSION_MAX);
    for (size_t i = 0; i < sizeof members / sizeof members[0]; i++) {
        machine_ok(&assembly, "chair", "member.admit", "{'id':'%s','key':'%s'}", members[i],
                   machine_key(members[i]));
    }
    machine_ok(&assembly, "chair", "member.admit", "{'id':'new','key':'%s','status':'applicant'}",
               machine_key("new"));
}

int assembly_found(void **state)
{
    (void)state;
    assembly_open_in(NULL);
    return 0;
}

int assembly_close(void **state)
{
    (void)state;
    machine_close(&assembly);
    return 0;
}

int assembly_open_audited(void **state)
{
    static const char *const members[] = {"ada", "bob", "cy", "dee"};
    (void)state;
    machine_audit_open(&assembly, NULL, 6);
    for (size_t i = 0; i < sizeof members / sizeof members[0]; i++) {
        machine_audit_admit(&assembly, members[i]);
    }
    return 0;
}

int assembly_open_proof_only(void **state)
{
    int result = assembly_open_audited(state);
    assembly.auditor->proof_only = true;
    return result;
}

int assembly_close_audited(void **state)
{
    machine_audit_finish(&assembly);
    return assembly_close(state);
}

static bool has_timer_soon(void)
{
    struct kv_transaction *transaction;
    uint32_t due = 0;
    assert_int_equal(kv_begin(assembly.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(timer_count_due(transaction, assembly.time_ms + 1, 1, &due), CONCLAVE_OK);
    kv_abort(transaction);
    return due > 0;
}

void assembly_pass(uint64_t ms)
{
    tracks_pass(&assembly, ms);
    for (unsigned entries = 0; has_timer_soon(); entries++) {
        assert_true(entries < 1000);
        tracks_pass(&assembly, 1);
    }
}

static const char *submission(const char *id, const char *fields)
{
    static char text[LIMIT_COMMAND_BYTES];
    snprintf(text, sizeof text, "{'id':'%s','title':'T','body':'B'%s%s}", id,
             fields[0] == '\0' ? "" : ",", fields);
    return text;
}

void assembly_submit(const char *author, const char *id, const char *fields)
{
    machine_ok(&assembly, author, "proposal.submit", "%s", submission(id, fields));
}

void assembly_refused(const char *reason, const char *author, const char *kind, const char *body)
{
    enum refusal_reason known = refusal_from_name(slice_of_text(reason));
    assert_int_not_equal(known, REFUSAL_NONE);
    machine_refused(&assembly, conclave_code_name(refusal_code(known)), author, kind, "%s", body);
    machine_expect_at(assembly.replies, "0.reason", "'%s'", reason);
}

void assembly_submit_refused(const char *reason, const char *author, const char *fields)
{
    assembly_refused(reason, author, "proposal.submit", submission("refused", fields));
}

void assembly_propose(const char *author, const char *id, json_t *file)
{
    machine_ok(&assembly, author, "proposal.submit",
               "{'id':'%s','title':'T','body':'B','track':'amend',"
               "'effects':[{'constitution.apply':%s}]}",
               id, constitution_body(&assembly, file));
}

static json_t *ask_proposal(const char *id)
{
    return machine_ask(&assembly, "proposal.get", "{'id':'%s'}", id);
}

static const char *text_at(const json_t *value, const char *path)
{
    const char *text = json_string_value(machine_at(value, path));
    return text == NULL ? "" : text;
}

void assembly_vote(const char *id, const char *voters, const char *answer)
{
    char fields[TEXT_BYTES];
    snprintf(fields, sizeof fields,
             answer[0] == '[' || answer[0] == '{' ? "'a':%s" : "'a':'%s','why':'so'", answer);
    tracks_cast(&assembly, id, voters, fields);
}

void assembly_carry(const char *id)
{
    assembly_vote(id, ASSEMBLY_ALL, "yes");
    json_t *proposal = ask_proposal(id);
    uint64_t due_ms = (uint64_t)json_integer_value(machine_at(proposal, "step.due"));
    json_decref(proposal);
    assert_in_range(due_ms, assembly.time_ms, assembly.time_ms + 14 * DAY);
    assembly_pass(due_ms + 1 - assembly.time_ms);
}

void assembly_review(const char *member, const char *id, const char *verdict)
{
    machine_ok(&assembly, member, "proposal.review", "{'id':'%s','verdict':'%s','reason':'so'}", id,
               verdict);
}

void assembly_expect_answer(const char *method, const char *params, const char *path,
                            const char *expected)
{
    bound_expect(&assembly, method, params, path, expected);
}

void assembly_expect(const char *id, const char *path, const char *expected)
{
    json_t *proposal = ask_proposal(id);
    machine_expect_at(proposal, path, "%s", expected);
    json_decref(proposal);
}

void assembly_expect_poll(const char *id, const char *path, const char *expected)
{
    json_t *proposal = ask_proposal(id);
    json_t *poll = machine_ask(&assembly, "poll.get", "{'id':'%s'}", text_at(proposal, "poll"));
    machine_expect_at(poll, path, "%s", expected);
    json_decref(poll);
    json_decref(proposal);
}

static void append(char *list, const char *separator, const char *text)
{
    size_t used = strlen(list);
    snprintf(list + used, TEXT_BYTES - used, "%s%s", used == 0 ? "" : separator, text);
}

void assembly_expect_holders(const char *group, const char *expected)
{
    char found[TEXT_BYTES] = "";
    size_t i;
    json_t *item;
    json_t *answer = machine_ask(&assembly, "group.holders", "{'group':'%s'}", group);
    json_array_foreach(json_object_get(answer, "items"), i, item)
    {
        append(found, ", ", text_at(item, "id"));
    }
    json_decref(answer);
    assert_string_equal(found, expected);
}

void assembly_expect_notices(const char *kind, const char *expected)
{
    char found[TEXT_BYTES] = "";
    size_t i;
    json_t *item;
    json_t *answer = machine_ask(&assembly, "notice.list", "{}");
    json_array_foreach(json_object_get(answer, "items"), i, item)
    {
        if (strcmp(text_at(item, "kind"), kind) == 0) {
            append(found, ", ", text_at(item, "by"));
            append(found, " ", text_at(item, "proposal"));
        }
    }
    json_decref(answer);
    assert_string_equal(found, expected);
}
