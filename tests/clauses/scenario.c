/* See scenario.h. */
#include "clauses/scenario.h"

#include <string.h>

#include "support/constitution.h"

/* --- Founding --- */

static void admit_as(const char *officer, const char *member, const char *status)
{
    act(officer, "member.admit", "{'id':'%s','status':'%s','key':'%s'}", member, status,
        machine_real_key(member));
}

void admit(const char *who)
{
    answer_foreach (name, stage_names(who), "") {
        admit_as("ada", answer_text(name, ""), "active");
    }
}

void weigh(const char *who, unsigned weight)
{
    answer_foreach (name, stage_names(who), "") {
        act("ada", "member.update", "{'id':'%s','weight':%u}", answer_text(name, ""), weight);
    }
}

static json_t *initial_of(const char *group)
{
    if (json_object_get(stage.initial, group) == NULL) {
        json_object_set_new(stage.initial, group, json_array());
    }
    return json_object_get(stage.initial, group);
}

void seat(const char *group, const char *who)
{
    json_array_extend(initial_of(group), stage_names(who).json);
}

void seat_for(const char *group, const char *who, uint64_t ms)
{
    answer_foreach (name, stage_names(who), "") {
        json_array_append_new(initial_of(group), machine_json("{'id':'%s','until':%llu}",
                                                              answer_text(name, ""), time_in(ms)));
    }
}

void write_in(const char *path, const char *key, const char *value)
{
    json_array_append_new(stage.additions, machine_json("['%s','%s',%s]", path, key, value));
}

void adopt(const char *template_name)
{
    json_t *file = stage_read_template(template_name);
    const char *name;
    json_t *holders;
    json_object_foreach(stage.initial, name, holders)
    {
        json_t *group = json_object_get(json_object_get(file, "groups"), name);
        assert_int_equal(json_object_set(group, "initial", holders), 0);
    }
    answer_foreach (addition, answer_borrow(&stage.scope, stage.additions), "") {
        json_t *map = answer_at(answer_borrow(&stage.scope, file), answer_text(addition, "0")).json;
        const char *key = answer_text(addition, "1");
        json_t *value = json_array_get(addition.json, 2);
        assert_int_equal(
            json_is_null(value) ? json_object_del(map, key) : json_object_set(map, key, value), 0);
    }
    stage_send("ada", "constitution.apply", constitution_body(&stage.machine, json_incref(file)));
    wait_for(1); /* for the timers that follow an adoption */
}

/* --- Commands --- */

void act(const char *who, const char *kind, const char *body, ...)
{
    va_list arguments;
    va_start(arguments, body);
    const char *text = scope_vformat(&stage.scope, body, arguments);
    va_end(arguments);
    stage_send(who, kind, text);
}

void register_applicant(const char *officer, const char *applicant)
{
    admit_as(officer, applicant, "applicant");
}

void propose(const char *author, const char *id, const char *fields, ...)
{
    va_list arguments;
    va_start(arguments, fields);
    const char *text = scope_vformat(&stage.scope, fields, arguments);
    va_end(arguments);
    act(author, "proposal.submit", "{'id':'%s','title':'Title','body':'Text'%s}", id, text);
}

void attach(const char *author, const char *id, const char *main_id, const char *track)
{
    act(author, "proposal.submit",
        "{'id':'%s','title':'Title','body':'%s'" MAIN("%s") TRACK("%s") "}", id, id, main_id,
        track);
}

const char *amended(const char *path, const char *key, const char *value)
{
    struct answer file = answer_at(stage_ask("constitution.get", "{}"), "file");
    json_t *parsed = machine_json("[%s]", value);
    assert_int_equal(json_object_set(answer_at(file, path).json, key, json_array_get(parsed, 0)),
                     0);
    json_decref(parsed);
    return constitution_body(&stage.machine, json_incref(file.json));
}

void approve(const char *who, const char *id)
{
    act(who, "proposal.review", "{'id':'%s','verdict':'approve'}", id);
}

void say_ready(const char *who, const char *id)
{
    act(who, "proposal.review", "{'id':'%s','verdict':'ready'}", id);
}

void object_to(const char *who, const char *id)
{
    act(who, "proposal.review", "{'id':'%s','verdict':'object','reason':'Not yet'}", id);
}

void reject(const char *manager, const char *id)
{
    act(manager, "proposal.reject", "{'id':'%s','reason':'No'}", id);
}

void resign(const char *who, const char *group)
{
    answer_foreach (name, stage_names(who), "") {
        const char *member = answer_text(name, "");
        act(member, "group.remove", "{'group':'%s','members':['%s']}", group, member);
    }
}

void comment(const char *who, const char *kind, const char *id)
{
    act(who, "comment.add", "{'on':'proposal/%s','kind':'%s','body':'Text'}", id, kind);
}

void open_election(const char *officer, const char *id, const char *group, const char *policy,
                   const char *options, unsigned winners)
{
    struct builder list = builder_begin(&stage.scope);
    answer_foreach (option, stage_names(options), "") {
        const char *name = answer_text(option, "");
        builder_add_item(&list, ",", TEXT("{'id':'%s','title':'%s'}", name, name));
    }
    json_object_set_new(stage.straw_polls, id, json_true());
    act(officer, "poll.open",
        "{'id':'%s','title':'Title','classes':['%s'],'open_for_ms':%llu,'questions':"
        "[{'id':'%s','title':'Title','policy':'%s','winners':%u,'options':[%s]}]}",
        id, group, (unsigned long long)(14 * DAY), id, policy, winners, list.text);
}

void vote_with(const char *who, const char *fields, const char *id)
{
    act(who, "ballot.cast", "{'poll':'%s','answers':[{'q':'%s',%s}]}", stage_poll_of(id), id,
        fields);
}

void vote(const char *who, const char *choice, const char *id)
{
    const char *quote = strchr("[0123456789", choice[0]) == NULL ? "'" : "";
    vote_with(who, TEXT("'a':%s%s%s,'why':'I have weighed the arguments'", quote, choice, quote),
              id);
}

/* --- Time --- */

unsigned long long time_in(uint64_t ms)
{
    return stage.machine.time_ms + ms;
}

void wait_for(uint64_t ms)
{
    stage_note("wait for %s", scope_duration(&stage.scope, ms));
    stage_run_until(time_in(ms));
}

void wait_for_count(const char *id)
{
    stage_note("wait for the count of %s", id);
    struct answer poll = stage_ask("poll.get", "{'id':'%s'}", stage_poll_of(id));
    stage_run_until(answer_u64(poll, "closes_at") + 1);
}

void decide(const char *id, const char *yes, const char *no)
{
    vote(yes, "yes", id);
    vote(no, "no", id);
    wait_for_count(id);
}

void settle(const char *id, const char *yes, const char *no)
{
    decide(id, yes, no);
    wait_for(MOMENT);
}

void take_up(const char *who, const char *meeting, const char *id)
{
    act(who, "meeting.take-up", "{'id':'%s','proposal':'%s'}", meeting, id);
}

void put_to_vote(const char *who, const char *meeting, const char *id)
{
    wait_for(2 * MINUTE);
    act(who, "meeting.open-vote", "{'id':'%s','proposal':'%s'}", meeting, id);
    wait_for(MOMENT);
}

void wait_for_step(const char *id)
{
    stage_run_until(answer_u64(stage_ask("proposal.get", "{'id':'%s'}", id), "step.due") + 2);
}

/* --- Expectations --- */

static const char *joined(struct answer items, const char *path)
{
    struct builder list = builder_begin(&stage.scope);
    answer_foreach (item, items, "") {
        builder_add_item(&list, " ", answer_text(item, path));
    }
    return list.text;
}

void expect_status(const char *id, const char *expected)
{
    stage_note("expect that %s is %s", id, expected);
    struct answer proposal = stage_ask("proposal.get", "{'id':'%s'}", id);
    struct builder status = builder_begin(&stage.scope);
    builder_add(&status, answer_text(proposal, "stage"));
    if (answer_is(proposal, "step.state", "active")) {
        builder_add(&status, answer_format(proposal, " at {step.name}"));
    }
    if (answer_has(proposal, "step.stuck")) {
        builder_add(&status, answer_format(proposal, ", stuck: {step.stuck}"));
    }
    assert_string_equal(status.text, expected);
}

void expect_result(const char *id, const char *expected)
{
    stage_note("expect for %s the result %s", id, expected);
    struct answer decision =
        stage_ask("decision.get", "{'poll':'%s','question':'%s'}", stage_poll_of(id), id);
    struct answer winners = answer_at(decision, "tally.result.winners");
    const char *detail = "";
    if (winners.json == NULL) {
        detail = answer_format(answer_at(decision, "tally.verdict"), " {support.0}/{support.1}");
    } else if (answer_count(winners, "") > 0) {
        detail = TEXT(": %s", joined(winners, ""));
    }
    assert_string_equal(TEXT("%s%s", answer_text(decision, "outcome"), detail), expected);
}

void expect_holders(const char *group, const char *who)
{
    struct answer holders = answer_at(stage_ask("group.holders", "{'group':'%s'}", group), "items");
    struct answer names = stage_names(who);
    stage_note("expect %s in %s, which has %s", who, group, joined(holders, "id"));
    assert_int_equal(answer_count(holders, ""), answer_count(names, ""));
    answer_foreach (holder, holders, "") {
        assert_true(answer_contains(names, "", answer_text(holder, "id")));
    }
}

void expect_proposal(const char *id, const char *path, const char *expected)
{
    expect_answer("proposal.get", TEXT("{'id':'%s'}", id), path, "%s", expected);
}

void expect_member(const char *member, const char *path, const char *expected)
{
    expect_answer("member.get", TEXT("{'id':'%s'}", member), path, "%s", expected);
}

void expect_todo(const char *member, const char *kind, const char *expected)
{
    stage_note("expect the to-do items of %s: %s %s", member, kind, expected);
    struct builder ids = builder_begin(&stage.scope);
    answer_foreach (item, stage_ask("todo", "{'member':'%s'}", member), "items") {
        if (answer_is(item, "kind", kind)) {
            builder_add_item(&ids, " ", answer_text(item, "id"));
        }
    }
    assert_string_equal(ids.text, expected);
}

void expect_answer(const char *method, const char *params, const char *path, const char *expected,
                   ...)
{
    va_list arguments;
    va_start(arguments, expected);
    const char *text = scope_vformat(&stage.scope, expected, arguments);
    va_end(arguments);
    stage_note("expect in %s %s: %s = %s", method, params, path, text);
    machine_expect_at(stage_ask(method, "%s", params).json, path, "%s", text);
}
