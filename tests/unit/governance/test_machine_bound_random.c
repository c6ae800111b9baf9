/* Sends random commands about proposals while the constitution changes, and checks that no proposal
 * is forgotten, that each one is enacted only once and after a vote on its revision, and that the
 * members can always amend the constitution. */
#include <stdlib.h>
#include <string.h>

#include "support/scratch.h"
#include "unit/support/assembly.h"
#include "unit/support/random_rule.h"

#define SEEDS     4u
#define COMMANDS  500u
#define PROPOSALS 200u
#define RECENT    5u /* commands are about one of the latest proposals */

#define PICK(array_) (array_)[below(sizeof(array_) / sizeof((array_)[0]))]

static const char *const members[] = {"chair", "ada", "bob", "cy", "dee"};

static struct {
    unsigned count;
    struct {
        const char *author;
        json_int_t voted; /* the revision that was last put to the vote */
        unsigned enacted;
    } proposals[PROPOSALS];
} world;

static unsigned enacted, restarted;

static unsigned below(size_t limit)
{
    return random_in(0, (uint32_t)limit - 1);
}

static json_t *random_file(void)
{
    static const char *const steps[] = {
        CONSTITUTION_VOTE,
        ASSEMBLY_REVIEW("check") ",'late':'reject'}," CONSTITUTION_VOTE "," ASSEMBLY_WAIT,
        ASSEMBLY_REVIEW("check") ",'keep_reviews':true,'late':'escalate'}," ASSEMBLY_TALK
                                 "," CONSTITUTION_VOTE "," ASSEMBLY_WORK,
        ASSEMBLY_WORK "," CONSTITUTION_VOTE
                      "," ASSEMBLY_REVIEW("check") ",'late':'return'}," ASSEMBLY_WAIT};
    static const char *const others[] = {
        "", ",'minor':{'categories':['minor'],'steps':[" ASSEMBLY_TALK "," CONSTITUTION_VOTE "]}"};
    unsigned quorum = 1 + below(3);
    const char *of_motion = PICK(steps);
    const char *of_seats = PICK(steps);
    return constitution_file(
        "{'second_call':2592000000,'groups':{'clerk':{'initial':['ada']},'board':{'seats':1}},"
        "'powers':{'rules':['clerk']},'policies':{'majority':{'quorum':[%u,5,'heads']}},"
        "'tracks':{'amend':{'max_open':200},'motion':{'managers':['clerk'],'steps':[%s]},"
        "'seats':{'may':['group:board'],'managers':['members'],'steps':[%s]}%s}}",
        quorum, of_motion, of_seats, PICK(others));
}

static bool is_text(const json_t *value, const char *key, const char *text)
{
    const char *found = json_string_value(json_object_get(value, key));
    return found != NULL && strcmp(found, text) == 0;
}

/* Follows the events of the latest batch. */
static void follow_events(void)
{
    size_t i;
    json_t *event;
    json_array_foreach(assembly.events, i, event)
    {
        const char *id = json_string_value(json_object_get(event, "proposal"));
        if (id == NULL || id[0] != 'p') {
            continue;
        }
        unsigned long number = strtoul(id + 1, NULL, 10);
        json_int_t revision = json_integer_value(json_object_get(event, "revision"));
        if (is_text(event, "type", "proposal.changed") && is_text(event, "stage", "voting")) {
            world.proposals[number].voted = revision;
        }
        if (is_text(event, "type", "proposal.enacted")) {
            assert_int_equal(revision, world.proposals[number].voted);
            assert_int_equal(world.proposals[number].enacted++, 0);
            enacted++;
        }
        restarted += is_text(event, "end", "restarted") ? 1 : 0;
    }
}

static const char *random_fields(void)
{
    static const char *const fields[] = {
        "'category':'motion'",
        "'category':'minor'",
        "'category':''",
        "'replaces':['p0']",
        "'effects':[{'group.add':{'group':'board','members':['bob']}}]",
        "'effects':[{'group.add':{'group':'board','members':['cy']}}]",
        "'effects':[{'group.remove':{'group':'board','all':true}}]",
        "'effects':[{'member.update':{'id':'dee','weight':2}}]"};
    return PICK(fields);
}

static void submit(void)
{
    const char *author = PICK(members);
    json_t *reply = machine_submit(&assembly, author, "proposal.submit",
                                   "{'id':'p%u','title':'T','body':'',%s}", world.count,
                                   random_fields());
    world.proposals[world.count].author = author;
    world.count += is_text(reply, "code", "ok") ? 1 : 0;
}

static void vote(unsigned number)
{
    json_t *proposal = machine_ask(&assembly, "proposal.get", "{'id':'p%u'}", number);
    const char *poll = json_string_value(json_object_get(proposal, "poll"));
    const char *answer = below(4) == 0 ? "no" : "yes";
    for (unsigned i = below(4); poll != NULL && i < 5; i++) {
        machine_add(&assembly, members[i], "ballot.cast",
                    "{'poll':'%s','answers':[{'q':'p%u','a':'%s'}]}", poll, number, answer);
    }
    json_decref(proposal);
    machine_apply_batch(&assembly, NULL);
}

static void send_about(unsigned number)
{
    static const char *const targets[] = {"check", "vote", "work", "enact", "done"};
    const char *author = world.proposals[number].author;
    const char *member = PICK(members);
    unsigned choice = below(20);
    if (choice < 7) {
        vote(number);
    } else if (choice < 11) {
        machine_submit(&assembly, member, "proposal.review",
                       "{'id':'p%u','verdict':'%s','reason':'so'}", number,
                       choice == 10 ? "object" : "approve");
    } else if (choice < 14) {
        machine_submit(&assembly, author, "proposal.revise", "{'id':'p%u',%s}", number,
                       choice == 13 ? random_fields() : "'body':'new'");
    } else if (choice < 16) {
        machine_submit(&assembly, choice == 15 ? author : "ada", "proposal.repeat", "{'id':'p%u'}",
                       number);
    } else if (choice < 19) {
        machine_submit(&assembly, "ada", "proposal.move", "{'id':'p%u','to':'%s','why':'so'}",
                       number, PICK(targets));
    } else if (below(2) == 0) {
        machine_submit(&assembly, "ada", "proposal.reject", "{'id':'p%u','reason':'so'}", number);
    } else {
        machine_submit(&assembly, author, "proposal.withdraw", "{'id':'p%u'}", number);
    }
}

static void send_random(void)
{
    unsigned choice = below(40);
    if (world.count < RECENT || (choice < 4 && world.count < PROPOSALS)) {
        submit();
    } else if (choice == 4) {
        constitution_put(&assembly, "ada", random_file());
    } else if (choice < 10) {
        tracks_pass(&assembly, choice < 7 ? 1 : DAY + 1);
    } else {
        send_about(world.count - 1 - below(RECENT));
    }
    follow_events();
}

/* After enough time without commands, each proposal that is underway waits for a member. */
static void expect_nothing_forgotten(void)
{
    size_t i;
    json_t *proposal;
    for (unsigned days = 0; days < 40; days++) {
        assembly_pass(DAY);
    }
    json_t *list = machine_ask(&assembly, "proposal.list", "{'underway':true,'limit':1000}");
    json_array_foreach(json_object_get(list, "items"), i, proposal)
    {
        const json_t *step = json_object_get(proposal, "step");
        assert_true(is_text(step, "state", "returned") ||
                    json_is_string(json_object_get(step, "stuck")) ||
                    is_text(step, "kind", "work"));
        json_decref(machine_ask(&assembly, "proposal.steps", "{'id':'%s'}",
                                json_string_value(json_object_get(proposal, "id"))));
    }
    json_decref(list);
}

static void random_commands(void **state)
{
    for (unsigned seed = 1; seed <= SEEDS; seed++) {
        /* On disk, a write invalidates slices into the store. */
        char directory[SCRATCH_PATH_BYTES];
        scratch_make(directory);
        assembly_open_in(seed % 2 == 0 ? directory : NULL);
        memset(&world, 0, sizeof world);
        random_seed(seed);
        constitution_put(&assembly, "chair", random_file());
        for (unsigned i = 0; i < COMMANDS; i++) {
            send_random();
        }
        expect_nothing_forgotten();
        assembly_propose("cy", "last", random_file());
        assembly_carry("last");
        assembly_expect("last", "stage", "'accepted'");
        assembly_close(state);
        scratch_remove(directory);
    }
    assert_true(enacted >= 10 && restarted >= 10);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(random_commands)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
