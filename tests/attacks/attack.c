/* See attack.h. */
#include "attacks/attack.h"

#include "unit/support/machine_audit.h"

void found_team(void)
{
    admit("bob cy dee eve");
    seat("leader", "ada");
    seat("reviewer", "bob");
    seat("expert:technical", "bob cy dee");
    adopt("team");
}

void bring_to_discussion(const char *id, const char *category)
{
    propose("eve", id, CATEGORY("%s"), category);
    approve("ada", id);
    approve("cy dee", id);
}

void bring_to_vote(const char *id, const char *category)
{
    bring_to_discussion(id, category);
    wait_for(3 * DAY + 1);
}

void bring_amendment_to_vote(const char *id, const char *path, const char *key, const char *value)
{
    propose("eve", id, AMENDMENT, amended(path, key, value));
    wait_for(7 * DAY + 1);
}

void found_council(void)
{
    admit("bob cy dee eve m1..m10");
    seat("core", COUNCIL " m1..m10");
    seat("council", COUNCIL);
    adopt("steering-council");
}

void found_association(void)
{
    admit("bob cy dee eve");
    seat("president", "ada");
    seat("secretary", "bob");
    adopt("association");
}

void found_governor(void)
{
    admit("bob cy dee eve");
    seat("admin", "ada");
    seat("guardian", "bob");
    seat("operators", "cy");
    adopt("governor");
}

void found_debian(const char *members)
{
    admit(members);
    seat("secretary", "ada");
    write_in("groups.secretary", "excludes", "[]"); /* so that ada can be the leader too */
    adopt("debian");
}

void open_resolution(const char *id)
{
    propose("m1", id, CATEGORY("resolution"));
    approve("m2..m6", id);
}

void open_straw_poll(const char *who, const char *id)
{
    json_object_set_new(stage.straw_polls, id, json_true());
    act(who, "poll.open", STRAW_POLL, id, id, "majority");
}

void restore(const char *who)
{
    stage_note("%s: restore", who);
    stage_sign_as(who);
    machine_audit_restore(&stage.machine, who);
    machine_expect_at(stage.machine.replies, "0.code", "'ok'");
}

void expect_sentence(const char *expected)
{
    struct answer replies = answer_borrow(&stage.scope, stage.machine.replies);
    assert_string_equal(answer_text(replies, "0.message"), expected);
}

void expect_notices(const char *kind, const char *expected)
{
    stage_note("expect the notices: %s %s", kind, expected);
    struct builder list = builder_begin(&stage.scope);
    answer_foreach (notice, stage_ask("notice.list", "{}"), "items") {
        if (answer_is(notice, "kind", kind)) {
            builder_add_item(&list, ", ", answer_format(notice, "{by}[ {proposal}]"));
        }
    }
    assert_string_equal(list.text, expected);
}
