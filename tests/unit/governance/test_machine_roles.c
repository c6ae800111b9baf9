/* Tests who may send each kind of command. The table of expected codes is written by hand from
 * PROTOCOL.md ("Kinds of commands", "Keys"), and shares nothing with src/common/schema. Each author
 * sends each command with a valid body, in a new cluster.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>
#include <sodium.h>

#include "common/schema/schema.h"
#include "support/constitution.h"

/* The authors. In the poll "p", whose electorate is the class "v", they are a voter, an expert
 * without a vote, and three voters who are no longer active. AUTHOR has submitted the proposal
 * "prop", and SUSPENDED_AUTHOR has submitted "prop-old". */
enum actor {
    NOBODY,
    REVOKED,
    SUSPENDED,
    RETIRED,
    MEMBER,
    VOTER,
    EXPERT,
    AUTHOR,
    CHAIR,
    SUSPENDED_VOTER,
    RETIRED_VOTER,
    REVOKED_VOTER,
    SUSPENDED_AUTHOR,
    SUSPENDED_CHAIR,
    ACTORS
};

static const struct {
    const char *id;
    const char *admitted_with;
    const char *became; /* a later status; "": unchanged */
} actors[ACTORS] = {
    [NOBODY] = {"nobody", NULL, ""},
    [REVOKED] = {"revoked", "", "revoked"},
    [SUSPENDED] = {"suspended", "", "suspended"},
    [RETIRED] = {"retired", "", "retired"},
    [MEMBER] = {"member", "", ""},
    [VOTER] = {"voter", ", 'classes': ['v']", ""},
    [EXPERT] = {"expert", ", 'roles': ['expert:technical']", ""},
    [AUTHOR] = {"author", "", ""},
    [CHAIR] = {"second-chair", ", 'roles': ['chair']", ""},
    [SUSPENDED_VOTER] = {"suspended-voter", ", 'classes': ['v']", "suspended"},
    [RETIRED_VOTER] = {"retired-voter", ", 'classes': ['v']", "retired"},
    [REVOKED_VOTER] = {"revoked-voter", ", 'classes': ['v']", "revoked"},
    [SUSPENDED_AUTHOR] = {"suspended-author", "", "suspended"},
    [SUSPENDED_CHAIR] = {"suspended-chair", ", 'roles': ['chair']", "suspended"},
};

/* Expected results, one letter for each author in the order of `enum actor`. */
static const struct {
    char letter;
    const char *code;
} letters[] = {
    {'Y', "ok"},           {'u', "unknown_author"}, {'k', "key_revoked"},    {'a', "not_active"},
    {'c', "not_chair"},    {'o', "not_author"},     {'r', "not_on_roll"},    {'d', "duplicate_id"},
    {'n', "not_reviewer"}, {'v', "bad_value"},      {'m', "unknown_member"}, {'p', "unknown_poll"},
};

#define TWICE(text)  text text
#define HEX_OF(byte) "'hex:" TWICE(TWICE(TWICE(TWICE(TWICE(byte))))) "'" /* 32 times */
#define HEX_32       "'hex:0909090909090909090909090909090909090909090909090909090909090909'"
#define NODE         "'127.0.0.1:7109', '127.0.0.1:7009'"

static const struct {
    const char *kind;
    const char *expected; /* nobody revoked suspended retired | member voter expert author chair |
                             suspended, retired, revoked voter | suspended author, chair */
    const char *body;
} commands[] = {
    /*                      NOBODY..       MEMBER..  SUSPENDED_VOTER.. */
    {"ballot.cast",
     "ukrr"
     "rYYrr"
     "YYk"
     "rr",
     NULL},
    {"cluster.archive",
     "ukaa"
     "ccccY"
     "aak"
     "aa",
     "{'before': 2}"},
    {"cluster.set",
     "ukaa"
     "ccccY"
     "aak"
     "aa",
     "{'reads': 'members'}"},
    {"cluster.signers",
     "ukaa"
     "ccccY"
     "aak"
     "aa",
     "{'number': 1, 'nodes': [[1, " HEX_OF("01") "], [2, " HEX_OF("02") "], [3, " HEX_OF(
         "03") "]]}"},
    {"cluster.time",
     "ukaa"
     "ccccY"
     "aak"
     "aa",
     "{'time': 5}"},
    {"cluster.upgrade",
     "ukaa"
     "ccccY"
     "aak"
     "aa",
     "{'rules': 3}"},
    {"comment.edit",
     "ukaa"
     "ooo"
     "Y"
     "o"
     "aak"
     "aa",
     "{'comment': 1, 'body': 'New'}"},
    {"genesis",
     "ukdd"
     "ddddd"
     "ddk"
     "dd",
     "{'name': 'test', 'nodes': [[7, " NODE ", " HEX_32 "]], 'chair': {'id': 'chair', "
     "'key': " HEX_32 "}, 'created': 5}"},
    {"member.add-key",
     "ukYY"
     "YYYYY"
     "YYk"
     "YY",
     NULL},
    {"member.admit",
     "ukaa"
     "ccccY"
     "aak"
     "aa",
     "{'id': 'new', 'key': " HEX_32 "}"},
    {"member.remove-key", /* of another member */
     "ukcc"
     "ccccY"
     "cck"
     "cc",
     NULL},
    {"member.revoke",
     "ukaa"
     "ccccY"
     "aak"
     "aa",
     "{'id': 'victim'}"},
    {"member.rotate-key",
     "ukYY"
     "YYYYY"
     "YYk"
     "YY",
     NULL},
    {"member.update",
     "ukaa"
     "ccccY"
     "aak"
     "aa",
     "{'id': 'victim', 'weight': 2}"},
    {"node.add",
     "ukaa"
     "ccccY"
     "aak"
     "aa",
     "{'id': 9, 'peer': '127.0.0.1:7109', 'client': '127.0.0.1:7009', 'token': " HEX_32
     ", 'role': 'voter'}"},
    {"node.lead",
     "ukaa"
     "ccccY"
     "aak"
     "aa",
     "{'id': 3}"},
    {"node.remove",
     "ukaa"
     "ccccY"
     "aak"
     "aa",
     "{'id': 3}"},
    {"node.update",
     "ukaa"
     "ccccY"
     "aak"
     "aa",
     "{'id': 3, 'role': 'standby'}"},
    {"policy.put",
     "ukaa"
     "ccccY"
     "aak"
     "aa",
     "{'id': 'mine', 'policy': {'method': 'yesno', 'pass': [1, 2, '>']}}"},
    {"poll.cancel",
     "ukaa"
     "ccccY"
     "aak"
     "aa",
     "{'id': 'p', 'reason': 'because'}"},
    {"poll.close",
     "ukaa"
     "ccccY"
     "aak"
     "aa",
     "{'id': 'p'}"},
    {"poll.open",
     "ukaa"
     "ccccY"
     "aak"
     "aa",
     "{'id': 'p2', 'title': 'P', 'open_for_ms': 1000, 'questions': "
     "[{'id': 'q', 'title': 'Q', 'policy': 'simple-majority'}]}"},
    {"proposal.review",
     "ukaa"
     "nnnnY"
     "aak"
     "aa",
     "{'id': 'P-003', 'verdict': 'approve'}"},
    {"proposal.revise",
     "ukaa"
     "ooo"
     "Y"
     "Y"
     "aak"
     "aa",
     "{'id': 'prop', 'title': 'New'}"},
    {"proposal.submit",
     "ukaa"
     "YYYYY"
     "aak"
     "aa",
     "{'id': 'fresh', 'title': 'F', 'body': ''}"},
    {"proposal.withdraw",
     "ukaa"
     "ooo"
     "Y"
     "Y"
     "aak"
     "aa",
     "{'id': 'prop'}"},
    {"task.add",
     "ukaa"
     "ooo"
     "Y"
     "Y"
     "aak"
     "aa",
     "{'on': 'proposal/prop', 'title': 'T', 'owner': 'victim'}"},
    {"task.update",
     "ukaa"
     "ooo"
     "Y"
     "Y"
     "aak"
     "aa",
     "{'task': 1, 'status': 'done'}"},
};

#define COMMANDS (sizeof commands / sizeof commands[0])

/* Commands that need a constitution, in the world of adopt. */
static const struct {
    const char *kind;
    const char *expected;
    const char *body;
} bound_commands[] = {
    {"group.add", "ukaaccccYaakaa", "{'group': 'architects', 'members': ['victim']}"},
    {"group.call-election", "ukaacccccaakaa",
     "{'group': 'architects', 'seats': 'all', 'term': 'rest'}"},
    {"group.elect", "ukaacccccaakaa", "{'group': 'architects', 'members': ['victim']}"},
    {"group.pause", "ukaaYYYYYaakaa", "{'group': 'core'}"},
    {"group.remove", "ukaaccccYaakaa", "{'group': 'architects', 'members': ['bob']}"},
    {"group.return", "ukaaYYYYYaakaa", "{'group': 'core'}"},
    {"meeting.attend", "ukaaYYYYYaakaa", "{'id': 'weekly'}"},
    {"meeting.write-minutes", "ukaaccccYaakaa", "{'id': 'held', 'at': 1, 'text': 'T'}"},
    {"meeting.close", "ukaaccccYaakaa", "{'id': 'now'}"},
    {"meeting.open-vote", "ukaaccccYaakaa", "{'id': 'now', 'proposal': 'item'}"},
    {"meeting.take-up", "ukaaccccYaakaa", "{'id': 'now', 'proposal': 'item'}"},
    {"member.affiliate", "ukaaYYYYYaakaa", "{'affiliation': 'Acme'}"},
    {"notice.acknowledge", "ukaaYYYYYaakaa", "{'through': 1}"},
    {"proposal.decline", "ukaaYooYoaakaa", "{'id': 'stuck'}"},
    {"proposal.join", "ukaaYooooaakaa", "{'id': 'stuck'}"},
    {"proposal.reject", "ukaaccccYaakaa", "{'id': 'stuck', 'reason': 'so'}"},
    {"proposal.repeat", "ukaacccYYaakaa", "{'id': 'stuck'}"},
    {"proposal.share", "ukaaoooYoaakaa", "{'id': 'stuck', 'to': 'member'}"},
};

#define BOUND_COMMANDS (sizeof bound_commands / sizeof bound_commands[0])

static struct machine_fixture fixture;

static bool needs_constitution(const char *kind)
{
    for (size_t i = 0; i < BOUND_COMMANDS; i++) {
        if (strcmp(bound_commands[i].kind, kind) == 0) {
            return true;
        }
    }
    return false;
}

/* Makes the chairs a group that appoints architects and manages proposals. AUTHOR submits the
 * proposal "stuck", whose voters are an empty group. */
static void adopt(unsigned rules)
{
    constitution_put(
        &fixture, "chair",
        constitution_file(
            "{'groups': {'chair': {}, 'empty': {}, 'architects': {'initial': "
            "['bob']}, 'core': {'pause': true, 'initial': ['member', 'voter', 'expert', "
            "'author', 'second-chair']}}, 'powers': {'group:architects': ['chair'], "
            "'meetings': ['chair']%s}, "
            "'meetings': {'held': {'title': 'M', 'at': 1, 'for_ms': 1}}, 'tracks': "
            "{'item': {'categories': ['item'], 'steps': [{'name': 'vote', 'kind': 'vote', "
            "'policy': 'majority', 'open_for': 86400000, 'meeting': {}}]}, "
            "'motion': {'managers': ['chair'], 'steps': [{'name': 'vote', 'kind': "
            "'vote', 'by': ['empty'], 'policy': 'majority', 'open_for': 86400000}]}}}",
            rules >= 6 ? ", 'preside': ['chair']" : ""));
    machine_ok(&fixture, "author", "proposal.submit", "{'id': 'stuck', 'title': 'P', 'body': ''}");
}

static const char *code_of(char letter)
{
    for (size_t i = 0; i < sizeof letters / sizeof letters[0]; i++) {
        if (letters[i].letter == letter) {
            return letters[i].code;
        }
    }
    fail_msg("the letter %c of the table has no code", letter);
    return NULL;
}

static void open_world(unsigned rules)
{
    machine_open_rules(&fixture, NULL, rules);
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'victim', 'key': '%s'}",
               machine_key("victim"));
    for (size_t i = 0; i < ACTORS; i++) {
        if (actors[i].admitted_with != NULL) {
            machine_ok(&fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s'%s}",
                       actors[i].id, machine_key(actors[i].id), actors[i].admitted_with);
        }
    }
    machine_ok(&fixture, "chair", "policy.put",
               "{'id': 'reviewed', 'policy': {'method': 'yesno', 'pass': [1, 2, '>'], "
               "'experts': {'domain': 'technical', 'approvals': 1, 'objections': 0}}}");
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'p', 'title': 'Poll', 'open_for_ms': 1000, 'classes': ['v'], 'questions': "
               "[{'id': 'q', 'title': 'Q', 'policy': 'simple-majority'}, "
               "{'id': 'e', 'title': 'E', 'policy': 'reviewed'}]}");
    machine_ok(&fixture, "author", "proposal.submit", "{'id': 'prop', 'title': 'P', 'body': ''}");
    machine_ok(&fixture, "suspended-author", "proposal.submit",
               "{'id': 'prop-old', 'title': 'P', 'body': ''}");
    /* the members and proposals in the examples of src/common/schema */
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'bob', 'key': '%s'}", machine_key("bob"));
    machine_ok(&fixture, "author", "proposal.submit", "{'id': 'P-001', 'title': 'P', 'body': ''}");
    if (rules >= 4) { /* the comments: open, resolved and hidden */
        for (int i = 0; i < 3; i++) {
            machine_ok(&fixture, "author", "comment.add",
                       "{'on': 'proposal/P-001', 'kind': 'question', 'body': 'Why?'}");
        }
        machine_ok(&fixture, "author", "comment.resolve", "{'comment': 2}");
        machine_ok(&fixture, "chair", "comment.hide", "{'comment': 3, 'reason': 'x'}");
        machine_ok(
            &fixture, "chair", "meeting.call",
            "{'id': 'weekly', 'title': 'M', 'at': 2000000, 'for_ms': 1, 'repeat': 'weekly'}");
        machine_ok(&fixture, "author", "task.add",
                   "{'on': 'proposal/prop', 'title': 'T', 'owner': 'victim'}");
        machine_ok(&fixture, "chair", "proposal.submit",
                   "{'id': 'P-003', 'title': 'P', 'body': '', 'track': 'charter'}");
    }
    for (size_t i = 0; i < ACTORS; i++) {
        if (strcmp(actors[i].became, "revoked") == 0) {
            machine_ok(&fixture, "chair", "member.revoke", "{'id': '%s'}", actors[i].id);
        } else if (actors[i].became[0] != '\0') {
            machine_ok(&fixture, "chair", "member.update", "{'id': '%s', 'status': '%s'}",
                       actors[i].id, actors[i].became);
        }
    }
}

/* Returns "hex:..." of the signature by the new key, as in PROTOCOL.md, "Statements". */
static const char *proof_for(const char *kind, const char *member)
{
    bool rotates = strcmp(kind, "member.rotate-key") == 0;
    uint8_t text[256];
    size_t count;
    size_t size = (size_t)snprintf((char *)text, sizeof text, "conclave %s v1\n", kind);
    memcpy(text + size, fixture.cluster, 16);
    size += 16;
    const char *keys[] = {machine_key(member), machine_real_key("a new key")};
    for (size_t i = rotates ? 0 : 1; i < 2; i++) {
        assert_int_equal(sodium_hex2bin(text + size, 32, keys[i] + 4, 64, NULL, &count, NULL), 0);
        size += count;
    }
    memcpy(text + size, member, strlen(member));
    return machine_signature("a new key", slice_of(text, size + strlen(member)));
}

/* Begins a meeting with one item, which the first chair attends, and the author if possible. */
static void meet(const char *author, bool calls_item)
{
    machine_ok(&fixture, "author", "proposal.submit",
               "{'id': 'item', 'title': 'P', 'body': '', 'category': 'item'}");
    machine_ok(&fixture, "chair", "meeting.call",
               "{'id': 'now', 'title': 'M', 'at': %llu, 'for_ms': 60000}",
               (unsigned long long)fixture.time_ms + 100);
    fixture.time_ms += 100;
    machine_ok(&fixture, "chair", "meeting.attend", "{'id': 'now'}");
    (void)machine_submit(&fixture, author, "meeting.attend", "{'id': 'now'}");
    if (calls_item) {
        machine_ok(&fixture, "chair", "meeting.take-up", "{'id': 'now', 'proposal': 'item'}");
    }
}

static json_t *attempt(const char *kind, const char *body, enum actor actor)
{
    const char *id = actors[actor].id;
    if (strcmp(kind, "member.rotate-key") == 0 || strcmp(kind, "member.add-key") == 0) {
        return machine_submit(&fixture, id, kind, "{'key': '%s', 'proof': '%s'}",
                              machine_real_key("a new key"), proof_for(kind, id));
    }
    if (strcmp(kind, "member.remove-key") == 0) {
        machine_ok(&fixture, "victim", "member.add-key", "{'key': '%s', 'proof': '%s'}",
                   machine_real_key("a new key"), proof_for("member.add-key", "victim"));
        return machine_submit(&fixture, id, kind, "{'id': 'victim', 'key': '%s'}",
                              machine_key("victim"));
    }
    if (strcmp(kind, "delegation.end") ==
        0) { /* the one in the example, if the author may set it */
        (void)machine_submit(&fixture, id, "delegation.set",
                             "{'to': 'victim', 'category': 'technical'}");
    }
    if (strcmp(kind, "group.return") == 0) { /* after a pause, if the author may take one */
        (void)machine_submit(&fixture, id, "group.pause", "%s", body);
    }
    if (strcmp(kind, "proposal.join") == 0 || strcmp(kind, "proposal.decline") == 0) {
        machine_ok(&fixture, "author", "proposal.share", "{'id': 'stuck', 'to': 'member'}");
    }
    if (strstr("meeting.close meeting.open-vote meeting.take-up", kind) != NULL) {
        meet(id, strcmp(kind, "meeting.open-vote") == 0);
    }
    if (strcmp(kind, "text.restore") == 0) {
        machine_ok(&fixture, "chair", "text.withhold",
                   "{'ground': 'other', 'digests': " HEX_32 "}");
    }
    if (strcmp(kind, "ballot.cast") == 0) {
        return machine_submit(&fixture, id, kind, "{'poll': 'p', 'answers': [%s]}",
                              actor == EXPERT ? "{'q': 'e', 'review': 'approve'}"
                                              : "{'q': 'q', 'a': 'yes'}");
    }
    bool of_proposal = strncmp(kind, "proposal.", 9) == 0 && strcmp(kind, "proposal.submit") != 0;
    if (of_proposal && actor == SUSPENDED_AUTHOR) { /* the suspended author's own proposal */
        return machine_submit(&fixture, id, kind, "{'id': 'prop-old'%s}",
                              strcmp(kind, "proposal.revise") == 0 ? ", 'title': 'New'" : "");
    }
    return machine_submit(&fixture, id, kind, "%s", body);
}

/* Sends a command as each author, in a new cluster each time. Returns how often it was accepted. */
static unsigned try_all(const char *kind, const char *expected, const char *body, unsigned rules)
{
    unsigned accepted = 0;
    assert_int_equal(strlen(expected), ACTORS);
    for (size_t actor = 0; actor < ACTORS; actor++) {
        open_world(rules);
        if (needs_constitution(kind)) {
            adopt(rules);
        }
        json_t *reply = attempt(kind, body, (enum actor)actor);
        const char *code = json_string_value(json_object_get(reply, "code"));
        if (strcmp(code, code_of(expected[actor])) != 0) {
            fail_msg("%s by %s: %s (%s), expected %s", kind, actors[actor].id, code,
                     json_string_value(json_object_get(reply, "message")),
                     code_of(expected[actor]));
        }
        accepted += strcmp(code, "ok") == 0;
        machine_close(&fixture);
    }
    return accepted;
}

static void every_command_by_everybody(void **state)
{
    (void)state;
    unsigned accepted = 0;
    for (size_t i = 0; i < COMMANDS; i++) {
        const char *kind = commands[i].kind;
        unsigned rules =
            strcmp(kind, "cluster.upgrade") == 0 ? 2
            : strcmp(kind, "cluster.signers") == 0 || strcmp(kind, "cluster.time") == 0 ||
                    strcmp(kind, "comment.edit") == 0 || strcmp(kind, "member.add-key") == 0 ||
                    strcmp(kind, "member.remove-key") == 0 || strcmp(kind, "proposal.review") == 0
                ? 4
                : 3;
        rules = strncmp(kind, "task.", 5) == 0 ? 4 : rules;
        accepted += try_all(kind, commands[i].expected, commands[i].body, rules);
    }
    assert_int_equal(COMMANDS, 28);
    /* counted by hand: 17 commands for chairs, then ballots, two for keys, proposals, two for
     * editors, a comment of its author, two for tasks, and a review by a chair */
    assert_int_equal(accepted, 17 + 4 + 2 * 11 + 5 + 2 + 2 + 1 + 2 + 2 + 1);
}

static const char *expected_of(const char *kind)
{
    for (size_t i = 0; i < COMMANDS; i++) {
        if (strcmp(commands[i].kind, kind) == 0) {
            return commands[i].expected;
        }
    }
    return NULL;
}

/* The examples of these commands do not fit the world: they need a halt, real keys or a request. So
 * whoever may send them is refused for the body. Their own tests have the rest. */
static const char *expected_of_unfit(const char *kind)
{
    static const char *const unfit[][2] = {
        {"ukaaccccvaakaa",
         " cluster.set-aside link.close link.open member.confirm "
         "member.recover member.replace-keys node.invite node.uninvite recovery.withdraw "},
        {"ukaaccccpaakaa", " decision.state poll.extend "},
        {"ukaapppppaakaa", " poll.withdraw "},
        {"ukYvYYYYYYvkYY", " member.leave "},
        {"ukYYYYYYYYYkYY", " member.subscribe "},
        {"ukaavvvvvaakaa", " departure.object departure.record "},
        {"ukaaccccmaakaa", " member.answer "},
        {"ukaavvvvvaakaa", " member.ask member.dispute member.join member.sign-in member.stop "
                           "node.announce node.join "},
        {"ukaaaaaaaaakaa", " trustee.complain trustee.confirm trustee.deal trustee.join "
                           "trustee.mix trustee.part trustee.result trustee.share "},
    };
    char word[64];
    (void)snprintf(word, sizeof word, " %s ", kind);
    for (size_t i = 0; i < sizeof unfit / sizeof unfit[0]; i++) {
        if (strstr(unfit[i][1], word) != NULL) {
            return unfit[i][0];
        }
    }
    return NULL;
}

/* Commands that are missing in the table are sent with the example in their description. The same
 * authors must be accepted as for a command in the table with the same roles. */
static void later_commands_by_everybody(void **state)
{
    (void)state;
    size_t count, found = 0;
    const struct schema_command *schema = schema_commands(&count);
    for (size_t i = 0; i < count; i++) {
        const char *kind = schema[i].rule.name;
        role_set roles = schema[i].rule.allowed;
        const char *like = roles == ROLES_CHAIRS         ? "member.revoke"
                           : roles == ROLES_EDITORS      ? "proposal.withdraw"
                           : roles == ROLES_CONTRIBUTORS ? "proposal.submit"
                           : roles == ROLES_MEMBERS      ? "proposal.submit"
                                                         : NULL;
        if (expected_of(kind) != NULL || needs_constitution(kind)) {
            found++;
        } else if (expected_of_unfit(kind) != NULL) {
            (void)try_all(kind, expected_of_unfit(kind), schema[i].example, schema[i].since);
        } else if (like == NULL) {
            fail_msg("%s is for roles of its own: give it a line in `commands`", kind);
        } else {
            (void)try_all(kind, expected_of(like), schema[i].example, schema[i].since);
        }
    }
    assert_int_equal(found, COMMANDS + BOUND_COMMANDS);
}

static void commands_of_constitutions_by_everybody(void **state)
{
    (void)state;
    for (size_t i = 0; i < BOUND_COMMANDS; i++) {
        (void)try_all(bound_commands[i].kind, bound_commands[i].expected, bound_commands[i].body,
                      schema_find_command(slice_of_text(bound_commands[i].kind))->since);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_command_by_everybody),
        cmocka_unit_test(later_commands_by_everybody),
        cmocka_unit_test(commands_of_constitutions_by_everybody),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
