/* Expectation 4: from every state, the members who still take part can elect officers, recover a
 * member, remove the silent and amend the rules, within a time that the plan states. Every proposal
 * ends.
 *
 * Each remedy is a drill, in which all who take part agree, and try every way at once. A plan
 * without `remedies` states no time, so it gets three years, which is about the longest that others
 * state. */
#include "life/checks.h"
#include "life/players.h"
#include "life/ways.h"

#define TRIES_MAX 3u

struct remedy {
    const char *name; /* in the plan */
    enum aim aim;
    enum finding failure;
};

static const struct remedy remedies[] = {{"elect", AIM_REPLACE, CANNOT_ELECT},
                                         {"recover", AIM_RECOVER, CANNOT_RECOVER},
                                         {"remove", AIM_EXPEL, CANNOT_REMOVE},
                                         {"amend", AIM_AMEND, CANNOT_AMEND}};
#define REMEDY_COUNT (sizeof remedies / sizeof remedies[0])

/* Returns 0 if the plan states no time. Groups that it does not list are filled by an amendment. */
static uint64_t stated_time(struct answer plan, const char *remedy, unsigned group, const char *key)
{
    if (!answer_has(plan, "remedies")) {
        return 3 * YEAR;
    }
    answer_foreach (row, plan, "remedies") {
        if (answer_is(row, "what", remedy) &&
            (!answer_has(row, "group") || answer_is(row, "group", world.group_names[group]))) {
            return answer_u64(row, key);
        }
    }
    ASSERT(strcmp(remedy, "elect") == 0);
    return stated_time(plan, "amend", group, key);
}

/* --- Drills --- */

static const msgpack_object *ask_group(unsigned group)
{
    return cluster_ask("group.get", "{'group':'%s'}", world.group_names[group]);
}

static bool is_achieved(struct wish wish)
{
    switch (wish.aim) {
    case AIM_RECOVER:
        return (world.keyless & only(wish.subject)) == 0;
    case AIM_EXPEL:
        return (world.roster.active & only(wish.subject)) == 0;
    case AIM_RECALL:
        return (world.roster.groups[wish.group].holders & only(wish.subject)) == 0;
    case AIM_AMEND:
        return world.drill.has_passed;
    default:
        return (world.drill.seated[wish.group] & world_taking_part()) != 0;
    }
}

static bool is_under_way(struct way way)
{
    matters_foreach (matter) {
        if (matter->is_drill && matter->track == way.track) {
            return true;
        }
    }
    return false;
}

/* An appointment is tried with one candidate after the other, because not all may qualify. */
static void submit(struct wish wish, struct way way)
{
    member_set subjects = wish.aim == AIM_REPLACE ? world_staying() : only(wish.subject);
    const member_set opponent = wish.aim == AIM_RECALL ? subjects : 0;
    struct matter *matter;
    do {
        wish.subject = first_of(subjects);
        subjects &= ~only(wish.subject);
        matter = ways_submit(wish, way, world_staying() & ~opponent);
    } while (matter == NULL && subjects != 0);
    if (matter != NULL) {
        matter->opinion = (struct sides){.pro = ~opponent, .contra = opponent};
        matter->is_fierce = opponent != 0;
    }
}

/* Returns how long it took, or NEVER. */
static uint64_t pursue(struct wish wish, struct ways ways, uint64_t patience_ms)
{
    const uint64_t start_ms = cluster_now();
    unsigned tries[WAYS_MAX] = {0};
    if (wish.aim == AIM_RECOVER) {
        players_confirm_key(wish.subject);
    } else if (wish.aim == AIM_EXPEL) {
        players_record_departure(wish.subject);
        players_retire(wish.subject);
    } else if (wish.aim == AIM_RECALL) {
        players_dismiss(wish.group, wish.subject);
    }
    while (!is_achieved(wish)) {
        for (unsigned i = 0; i < ways.count; i++) {
            if (tries[i] < TRIES_MAX && !world.drill.has_passed && !is_under_way(ways.items[i])) {
                tries[i]++;
                submit(wish, ways.items[i]);
            }
        }
        if (!players_step(start_ms + patience_ms)) {
            return NEVER;
        }
    }
    return cluster_now() - start_ms;
}

static bool has_amendment_in_vote(void)
{
    matters_foreach (matter) {
        if (matter->wish.aim == AIM_AMEND && (matter->poll[0] != '\0' || matter->is_adopted)) {
            return true;
        }
    }
    return false;
}

/* The plan says that other amendments add time. So a vote on one is finished first. */
static void await_turn(void)
{
    const uint64_t end_ms = cluster_now() + YEAR;
    while (has_amendment_in_vote() && players_step(end_ms)) {
    }
}

/* Begins a drill with the trouble that needs the remedy: the officers resign, or a member is silent
 * or has no key. Returns false if too few members are left for that. */
static bool begin_trouble(const struct remedy *remedy, struct wish *wish)
{
    world_begin_drill(remedy->name);
    players_clear_agenda();
    if (wish->aim == AIM_AMEND || wish->aim == AIM_EASE) {
        await_turn();
    }
    if (remedy->aim == AIM_REPLACE) {
        players_resign(wish->group, world_reachable());
    } else if (wish->aim != AIM_AMEND) {
        member_set members = world.roster.active & ~(wish->aim == AIM_RECOVER ? world.unjoined : 0);
        member_set absent = members & ~world_taking_part();
        if (absent == 0 && count_of(members) <= TAKING_PART_MIN) {
            return false;
        }
        wish->subject = first_of(draw_members(absent != 0 ? absent : members, 1));
        world.keyless |= only(wish->subject);
    }
    return true;
}

/* Returns whether the rules in force give the group a new holder in time. Without ways, only the
 * group's own election can. */
static bool fills_in_time(const struct remedy *remedy, struct wish wish, struct ways ways,
                          uint64_t limit_ms)
{
    if (ways.count == 0 && at(ask_group(wish.group), "election") == NULL) {
        return false;
    }
    begin_trouble(remedy, &wish);
    bool is_filled = pursue(wish, ways, limit_ms + HOUR) != NEVER;
    world_end_drill();
    if (is_filled) {
        findings_count_check(CANNOT_ELECT);
        findings_note(ways.count == 0 ? "remedy: an election" : "remedy: an appointment");
    }
    return is_filled;
}

static void drill(const struct remedy *remedy, struct answer plan)
{
    struct wish wish = {.aim = remedy->aim, .subject = NOBODY, .group = draw(world.group_count)};
    const uint64_t limit_ms = stated_time(plan, remedy->name, wish.group, "longest_ms");
    if (wish.aim == AIM_REPLACE) {
        if (fills_in_time(remedy, wish, (struct ways){0}, limit_ms) ||
            fills_in_time(remedy, wish, ways_find(wish), limit_ms)) {
            return;
        }
        findings_note("remedy: easier rules");
        wish.aim = AIM_EASE;
    }
    if (begin_trouble(remedy, &wish)) {
        uint64_t took_ms = pursue(wish, ways_find(wish), limit_ms + YEAR);
        bool is_moot = wish.aim == AIM_RECOVER && (world.roster.active & only(wish.subject)) == 0;
        const char *what = text_of("%u of %u members, who agree, try to %s%s%s",
                                   count_of(world_taking_part()), count_of(world.roster.active),
                                   remedy->name, wish.aim == AIM_EASE ? " " : "",
                                   wish.aim == AIM_EASE ? world.group_names[wish.group] : "");
        EXPECT(took_ms != NEVER || is_moot, remedy->failure, "%s, in vain", what);
        if (took_ms != NEVER) {
            EXPECT(took_ms <= limit_ms + HOUR, REMEDY_LATE,
                   "%s, and need %u days; the plan says at most %u", what,
                   (unsigned)(took_ms / DAY), (unsigned)(limit_ms / DAY));
        }
    }
    world_end_drill();
}

/* --- Removals that few resist --- */

void check_remedies_of_count(const struct matter *matter)
{
    world.drill.had_four_fifths |=
        matter->is_drill && matter->wish.aim != AIM_ELECTION && matter->cast.pro != matter->roll &&
        5 * count_of(matter->cast.pro) >= 4 * count_of(matter->roll) &&
        5 * world_weight(matter->cast.pro) >= 4 * world_weight(matter->roll);
}

/* If an officer staffs the group, the members appoint one who dismisses the holder. */
static bool recalls_by_new_officer(struct wish recall)
{
    const char *office = ways_staffing_office(recall.group);
    if (recall.aim == AIM_RECALL && office[0] != '\0') {
        struct wish wish = {AIM_REPLACE, NOBODY, world_group(office)};
        world.silent = only(recall.subject);
        pursue(wish, ways_find(wish), YEAR);
        players_dismiss(recall.group, recall.subject);
    }
    return is_achieved(recall);
}

/* Everybody takes part, except that two members are silent, or one officer fights a recall. If four
 * fifths of a roll vote for the removal, it must succeed without a detour. */
static void drill_removal(enum aim aim, enum finding finding)
{
    struct wish wish = {.aim = aim, .group = ways_draw_strong_group()};
    member_set holders = world_holders(&world.roster, world.group_names[wish.group]);
    member_set few = aim == AIM_RECALL ? draw_members(holders, 1)
                                       : draw_members(world.roster.active, 2);
    if (few == 0 || world.unjoined != 0 || count_of(world.roster.active) < 5) {
        return;
    }
    world_begin_drill("a removal that few resist");
    players_clear_agenda();
    world.keyless = 0;
    world.silent = aim == AIM_EXPEL ? few : 0;
    wish.subject = first_of(few);
    struct ways ways = ways_find(wish);
    ways.count -= ways.items[ways.count - 1].is_detour;
    bool is_removed = pursue(wish, ways, YEAR) != NEVER;
    if (is_removed || world.drill.had_four_fifths) {
        EXPECT(is_removed || recalls_by_new_officer(wish), finding,
               "four fifths voted to %s m%u on %s, and %s blocked it", world_aim_name(aim),
               wish.subject, ways.items[0].track, names_of(few));
    }
    world_end_drill();
}

void check_remedies_by_drills(struct answer plan)
{
    for (size_t i = 0; i < REMEDY_COUNT; i++) {
        drill(&remedies[i], plan);
    }
    drill_removal(AIM_EXPEL, SILENCE_BLOCKS_REMOVAL);
    drill_removal(AIM_RECALL, SUBJECT_BLOCKS_REMOVAL);
}

/* --- A new group --- */

/* Returns the members without any group, or nobody if a group still awaits its first election. */
static member_set plain_members(void)
{
    member_set plain = world.roster.active;
    for (unsigned i = 0; i < world.group_count; i++) {
        if (at(ask_group(i), "election") != NULL && !value_true(at(ask_group(i), "can_vote"))) {
            return 0;
        }
        plain &= ~world.roster.groups[i].holders;
    }
    return plain;
}

/* Invitees who never join may force an amendment into further calls only if the plan warns. */
static void drill_invitees(void)
{
    const struct wish wish = {.aim = AIM_AMEND, .subject = NOBODY};
    world_begin_drill("an amendment without the invitees");
    struct ways ways = ways_find(wish);
    bool is_warned = findings_plan_warns("invitees-block", ways.items[0].track);
    EXPECT(is_warned || (pursue(wish, ways, YEAR) != NEVER && world.drill.call < 2), INVITEES_BLOCK,
           "the %u who have joined cannot amend by one vote, and the plan does not say so",
           count_of(world_taking_part()));
    world_end_drill();
}

/* If all take part, the plan's shorter times hold, and a lost phone needs no amending track. */
void check_remedies_at_founding(void)
{
    const struct remedy *remedy = &remedies[1 + draw(REMEDY_COUNT - 1)];
    struct wish wish = {.aim = remedy->aim, .subject = first_of(plain_members())};
    if (wish.subject == NOBODY || world.member_count < 10) {
        return;
    }
    if (world.unjoined != 0) {
        drill_invitees();
        return;
    }
    struct scope scope = {0};
    const uint64_t limit_ms = stated_time(cluster_plan(&scope), remedy->name, 0, "time_ms");
    scope_clear(&scope);
    world_begin_drill(remedy->name);
    world.keyless = wish.aim == AIM_AMEND ? 0 : only(wish.subject);
    struct ways ways = ways_find(wish);
    ways.count -= wish.aim == AIM_RECOVER;
    uint64_t took_ms = pursue(wish, ways, YEAR);
    if (wish.aim == AIM_RECOVER) {
        EXPECT(took_ms != NEVER, NO_RECOVERY, "only the amending track can give m%u a new key",
               wish.subject);
    }
    if (wish.aim != AIM_RECOVER || took_ms != NEVER) {
        EXPECT(took_ms <= limit_ms + HOUR, REMEDY_LATE,
               "all members cannot %s within the plan's %u days", remedy->name,
               (unsigned)(limit_ms / DAY));
    }
    world_end_drill();
}

/* --- The end of a history --- */

static const struct matter *find_old_matter(void)
{
    matters_foreach (matter) {
        if (matter->is_abandoned) {
            return matter;
        }
    }
    return NULL;
}

/* Nobody attends to what is under way, and three years pass. Only the items of presided meetings
 * may still wait. */
void check_remedies_all_end(void)
{
    const uint64_t end_ms = cluster_now() + 3 * YEAR;
    world.has_ended = true;
    matters_foreach (matter) {
        matter->is_abandoned = true;
    }
    while (find_old_matter() != NULL && players_step(end_ms)) {
    }
    matters_foreach (matter) {
        if (matter->is_abandoned) {
            const msgpack_object *step = at(cluster_proposal(matter->id), "step");
            EXPECT(at(step, "meeting.carried") != NULL, NEVER_ENDS,
                   "%s on %s is still %s at the step %s %s", matter->id, matter->track,
                   text_at(step, "state"), text_at(step, "name"), text_at(step, "stuck"));
        }
    }
}
