/* See world.h. */
#include "life/world.h"

#include <stdio.h>

struct world world;
static struct world before_drill;

const char *world_aim_name(enum aim aim)
{
    static const char *const names[AIM_COUNT] = {
        "text",     "admit",         "suspend",  "reinstate",  "expel",   "weigh",
        "recover",  "amend",         "ease",     "appoint",    "replace", "recall",
        "dissolve", "call-election", "election", "nomination", "rival",   "subsidiary"};
    return names[aim];
}

struct matter *world_add_matter(const char *id, struct wish wish)
{
    unsigned slot = 0;
    while (slot < world.matter_count && world.matters[slot].id[0] != '\0') {
        slot++;
    }
    ASSERT(slot < MATTERS_MAX);
    world.matter_count += slot == world.matter_count;
    struct matter *matter = &world.matters[slot];
    *matter = (struct matter){.wish = wish, .track = "", .look_ms = NEVER};
    (void)snprintf(matter->id, sizeof matter->id, "%s",
                   id != NULL ? id : text_of("%s-%u", world_aim_name(wish.aim), ++world.serial));
    return matter;
}

struct matter *world_next_matter(struct matter *from)
{
    for (; from < world.matters + world.matter_count; from++) {
        if (from->id[0] != '\0') {
            return from;
        }
    }
    return NULL;
}

struct matter *world_find_matter(const char *id)
{
    matters_foreach (matter) {
        if (strcmp(matter->id, id) == 0) {
            return matter;
        }
    }
    return NULL;
}

member_set world_reachable(void)
{
    return (world.roster.active | world.roster.suspended | world.roster.applicants) &
           ~(world.silent | world.keyless | world.unjoined);
}

member_set world_taking_part(void)
{
    return world_reachable() & world.roster.active;
}

member_set world_staying(void)
{
    member_set staying = world_taking_part();
    matters_foreach (matter) {
        if (matter->wish.aim == AIM_SUSPEND || matter->wish.aim == AIM_EXPEL) {
            staying &= ~only(matter->wish.subject);
        }
    }
    return staying;
}

unsigned world_group(const char *name)
{
    unsigned group = 0;
    while (strcmp(world.group_names[group], name) != 0) {
        group++;
        ASSERT(group < world.group_count);
    }
    return group;
}

member_set world_holders(const struct roster *roster, const char *name)
{
    if (strcmp(name, "members") == 0) {
        return roster->active;
    }
    if (strcmp(name, "applicants") == 0) {
        return roster->applicants;
    }
    const struct group *group = &roster->groups[world_group(name)];
    return group->holders & ~group->inactive & roster->active;
}

member_set world_body(const struct roster *roster, const msgpack_object *names)
{
    member_set body = value_count(names) == 0 ? roster->active : 0;
    items_foreach (name, names) {
        body |= world_holders(roster, text_at(name, ""));
    }
    return body;
}

uint64_t world_weight(member_set members)
{
    uint64_t weight = 0;
    members_foreach (member, members) {
        weight += world.weights[member];
    }
    return weight;
}

static void copy_world(struct world *to, const struct world *from)
{
    memcpy(to, from, offsetof(struct world, matters) + from->matter_count * sizeof(struct matter));
}

void world_begin_drill(const char *title)
{
    ASSERT(!world.drill.is_running);
    cluster_narrate("DRILL: %s; taking part: %s", title, names_of(world_taking_part()));
    cluster_mark();
    copy_world(&before_drill, &world);
    memset(&world.drill, 0, sizeof world.drill);
    world.drill.is_running = true;
}

void world_end_drill(void)
{
    cluster_rewind();
    copy_world(&world, &before_drill);
    cluster_narrate("the drill is undone");
}

unsigned draw(uint64_t bound)
{
    return (unsigned)sim_random_below(&world.random, bound);
}

bool chance(unsigned percent)
{
    return draw(100) < percent;
}

/* Selection sampling (Knuth, The Art of Computer Programming, 3.4.2, algorithm S). */
member_set draw_members(member_set from, unsigned count)
{
    member_set drawn = 0;
    for (unsigned left = count_of(from); left > 0 && count > 0; left--, from &= from - 1) {
        if (draw(left) < count) {
            drawn |= from & -from;
            count--;
        }
    }
    return drawn;
}
