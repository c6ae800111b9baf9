/* Founds a group as the guide says. See fate.h. */
#include <stdio.h>
#include <stdlib.h>

#include "client/answer/fields.h"
#include "life/fate.h"
#include "life/ways.h"

#define FOUNDER only(0)

static void expect_accepted(member_set accepted)
{
    if (accepted == 0) {
        (void)fprintf(stderr, "the founder was refused: %s\n", cluster_last_refusal());
        abort();
    }
}

/* In a quarter of the groups, up to four fifths of the members are invitees who never join. */
static void admit_members(unsigned count)
{
    unsigned joined = count - (chance(25) ? draw(count * 4 / 5) : 0);
    world.roster.active = FOUNDER;
    world.member_count = count;
    for (unsigned member = 1; member < count; member++) {
        if (member < joined) {
            expect_accepted(cluster_send(FOUNDER, "member.admit",
                                         "{'id':'m%u','kind':'person','key':'%s'}", member,
                                         cluster_key(member)));
        } else {
            expect_accepted(cluster_send(FOUNDER, "member.invite",
                                         "{'people':[{'id':'m%u','link':'%s'}]}", member,
                                         cluster_key(member)));
            findings_note("invitee never joined");
            world.unjoined |= only(member);
            world.roster.active |= only(member);
        }
    }
}

static bool is_elected(struct answer file, const char *group)
{
    answer_foreach_field (name, track, file, "tracks") {
        if (answer_is(track, "elects.group", group)) {
            return true;
        }
    }
    return false;
}

/* Returns the members whom a group's `requires` and `excludes` allow, among the earlier groups. */
static member_set eligible_for(struct answer file, const char *name)
{
    struct answer group = answer_field(answer_at(file, "groups"), name);
    member_set eligible = world_taking_part();
    answer_foreach_field (other_name, other, file, "groups") {
        member_set holders = world_holders(&world.roster, other_name);
        if (answer_contains(group, "requires", other_name)) {
            eligible &= holders;
        } else if (answer_contains(group, "excludes", other_name) ||
                   answer_contains(other, "excludes", name)) {
            eligible &= ~holders;
        }
    }
    return eligible;
}

/* The founder fills all seats, or leaves them to an election. Other groups get two or more. */
static void fill_group(struct answer file, const char *name, struct answer group)
{
    unsigned count = (unsigned)answer_u64(group, "seats");
    if (count == 0) {
        count = 2 + draw(chance(30) ? world.member_count : 6);
    } else if (is_elected(file, name) && chance(25)) {
        count = 0;
    }
    member_set holders = draw_members(eligible_for(file, name), count);
    json_t *initial = json_array();
    members_foreach (member, holders) {
        json_array_append_new(initial, json_sprintf("m%u", member));
    }
    json_object_set_new(group.json, "initial", initial);
    world.roster.groups[world_group(name)].holders = holders;
}

static void fill_groups(struct answer file, bool with_requirements)
{
    answer_foreach_field (name, group, file, "groups") {
        if (answer_has(group, "initial") && answer_has(group, "requires") == with_requirements) {
            fill_group(file, name, group);
        }
    }
}

/* A quarter of the members work for the same employer. */
static void declare_employers(void)
{
    member_set colleagues = draw_members(world_taking_part(), count_of(world_taking_part()) / 4);
    cluster_send(colleagues, "member.affiliate", "{'affiliation':'Acme'}");
    members_foreach (member, world_taking_part() & ~colleagues) {
        cluster_send(only(member), "member.affiliate", "{'affiliation':'Firm %u'}", member);
    }
}

void fate_found(const struct history *history, struct answer file)
{
    ways_use_file(file);
    answer_foreach_field (name, group, file, "groups") {
        ASSERT(world.group_count < GROUPS_MAX);
        world.group_names[world.group_count++] = name;
    }
    for (unsigned member = 0; member < MEMBERS_MAX; member++) {
        world.weights[member] = 1;
    }
    admit_members(history->members);
    fill_groups(file, false);
    fill_groups(file, true);
    expect_accepted(cluster_send(FOUNDER, "cluster.set", "{'reads':'members'}"));
    expect_accepted(
        cluster_send_json(FOUNDER, "constitution.apply", json_pack("{s:O}", "file", file.json)));
    if (strstr(history->template_text, " cap: ") != NULL ||
        strstr(history->template_text, "{cap: ") != NULL) {
        declare_employers();
    }
}
