/* See fate.h.
 *
 * Things happen in bursts of a few days, which often concern one member and one group. So
 * elections, recalls, suspensions and amendments overlap, as they do in a crisis. */
#include "life/fate.h"

#include <sodium.h>

#include "life/checks.h"
#include "life/players.h"
#include "life/ways.h"

/* The member and the group that the present burst is about, and the aim of its latest proposal. */
static member_set focus;
static unsigned focus_group;
static enum aim focus_aim;

static member_set draw_one(member_set from)
{
    return (from & focus) != 0 && chance(60) ? focus : draw_members(from, 1);
}

static member_set focus_holders(void)
{
    return world.roster.groups[focus_group].holders;
}

/* Returns the members who can drop out, so that enough others will still take part. */
static member_set dispensable(void)
{
    member_set staying = world_staying();
    return world.roster.active & ~(count_of(staying) > TAKING_PART_MIN ? 0 : staying);
}

static void note(const char *what, member_set members)
{
    if (members != 0) {
        findings_note(what);
        cluster_narrate("%s: %s", what, names_of(members));
    }
}

/* Before state machine version 6, a member could leave only by revoking all keys. */
static void let_one_leave(member_set candidates)
{
    member_set member = draw_one(candidates & dispensable() & world_taking_part());
    member_set left = cluster_send(member, "member.leave", "{}");
    note("left", left);
    note("revoked own keys",
         cluster_send(member & ~left, "member.revoke", "{'id':'m%u'}", first_of(member)));
}

/* --- Proposals --- */

static member_set subjects_for(enum aim aim)
{
    member_set absent = world.roster.active & ~world_taking_part();
    switch (aim) {
    case AIM_ADMIT:
        return world.roster.applicants;
    case AIM_SUSPEND:
        return dispensable() & world_taking_part();
    case AIM_REINSTATE:
        return world.roster.suspended;
    case AIM_EXPEL:
        return absent != 0 && chance(70) ? absent : dispensable();
    case AIM_APPOINT:
        return world_taking_part() & ~world_holders(&world.roster, world.group_names[focus_group]);
    case AIM_RECALL:
        return focus_holders();
    default:
        return world_taking_part();
    }
}

struct wish fate_draw_wish(void)
{
    static const enum aim aims[] = {
        AIM_TEXT,    AIM_TEXT,    AIM_TEXT,   AIM_ADMIT,  AIM_SUSPEND,  AIM_REINSTATE,
        AIM_EXPEL,   AIM_EXPEL,   AIM_WEIGH,  AIM_AMEND,  AIM_AMEND,    AIM_APPOINT,
        AIM_APPOINT, AIM_APPOINT, AIM_RECALL, AIM_RECALL, AIM_DISSOLVE, AIM_CALL_ELECTION};
    focus_aim = chance(25) ? focus_aim : aims[draw(sizeof aims / sizeof aims[0])];
    struct wish wish = {.aim = focus_aim, .subject = NOBODY, .group = focus_group};
    if (wish.aim == AIM_AMEND) {
        wish.retitled = chance(50) ? ways_draw_track() : NULL;
    } else if (wish.aim != AIM_TEXT && wish.aim < AIM_DISSOLVE) {
        wish.subject = first_of(draw_one(subjects_for(wish.aim)));
        wish.weight = chance(10) ? HIGH_WEIGHT : 2;
        wish.aim = wish.subject == NOBODY ? AIM_TEXT : wish.aim;
    }
    return wish;
}

static void withhold_text(struct matter *matter)
{
    const char *text = text_of("Text of %s", matter->id);
    uint8_t hash[crypto_hash_sha256_BYTES];
    char hex[2 * sizeof hash + 1];
    crypto_hash_sha256(hash, (const uint8_t *)text, strlen(text));
    member_set moderator = cluster_send(draw_one(ways_officers("moderate") & world_taking_part()),
                                        "text.withhold", "{'digests':'hex:%s','ground':'secret'}",
                                        sodium_bin2hex(hex, sizeof hex, hash, sizeof hash));
    matter->is_withheld = moderator != 0;
    world.withholdings += matter->is_withheld;
    note("text withheld", moderator);
}

static void restore_text(void)
{
    if (world.withholdings > 0) {
        note("text restored",
             cluster_send(draw_one(ways_officers("moderate") & world_taking_part()), "text.restore",
                          "{'withholding':%u}", world.withholdings));
    }
}

static void submit(struct wish wish)
{
    struct way way;
    member_set authors = wish.aim == AIM_WEIGH ? only(wish.subject) : ~only(wish.subject);
    struct matter *matter =
        ways_draw(wish, &way) ? ways_submit(wish, way, world_taking_part() & authors) : NULL;
    if (matter != NULL) {
        players_form_opinion(matter);
        if (chance(10)) {
            withhold_text(matter);
        }
        if (wish.subject != NOBODY && chance(10)) { /* it is too much for the member concerned */
            let_one_leave(only(wish.subject));
        }
    }
}

static void propose(void)
{
    submit(fate_draw_wish());
}

/* --- Members --- */

static void apply_to_join(void)
{
    unsigned newcomer = world.member_count;
    if (newcomer < MEMBERS_MAX &&
        cluster_send(draw_one(ways_officers("register") & world_taking_part()), "member.admit",
                     "{'id':'m%u','kind':'person','status':'applicant','key':'%s'}", newcomer,
                     cluster_key(newcomer)) != 0) {
        world.member_count++;
        submit((struct wish){.aim = AIM_ADMIT, .subject = newcomer});
    }
}

static void go_silent(void)
{
    for (unsigned count = 1 + draw(1 + count_of(world_taking_part()) / 5); count > 0; count--) {
        member_set member = draw_one(dispensable() & world_taking_part());
        world.silent |= member;
        note("gone silent", member);
    }
}

static void come_back(void)
{
    member_set member = draw_one(world.silent & world.roster.active & ~world.departing);
    world.silent &= ~member;
    note("back from silence", member);
}

static void lose_key(void)
{
    member_set member = draw_one(dispensable() & world_taking_part());
    world.keyless |= member;
    note("key lost", member);
    if (member != 0 && chance(70) && count_of(players_confirm_key(first_of(member))) < 2) {
        submit((struct wish){.aim = AIM_RECOVER, .subject = first_of(member)});
    }
}

static void leave(void)
{
    let_one_leave(EVERYBODY);
}

static void record_departure(void)
{
    member_set member = draw_one(world.roster.active & (world.silent | world.unjoined));
    if (member == 0 || players_record_departure(first_of(member)) == 0) {
        return;
    }
    world.departing |= member;
    note("departure recorded", member);
    if (chance(25)) {
        note("departure objected to",
             cluster_send(draw_one(world_taking_part()), "departure.object", "{'id':'m%u'}",
                          first_of(member)));
    }
}

static void delegate(void)
{
    member_set to = draw_one(world_taking_part());
    member_set from = draw_members(world_taking_part() & ~to, 1 + draw(4));
    note("vote delegated", cluster_send(from, "delegation.set", "{'to':'m%u'}", first_of(to)));
}

/* --- Officers --- */

static void resign(void)
{
    member_set holders = draw_members(focus_holders() & world_reachable(), chance(75) ? 1 : 3);
    note("resignation", holders);
    players_resign(focus_group, holders);
}

static void pause_or_return(void)
{
    member_set holder = draw_one(focus_holders() & world_taking_part());
    bool is_inactive = (holder & world.roster.groups[focus_group].inactive) != 0;
    note("paused or returned", cluster_send(holder, is_inactive ? "group.return" : "group.pause",
                                            "{'group':'%s'}", world.group_names[focus_group]));
}

/* Draws a holder of a power. If there is none, any member tries. */
static member_set draw_officer(const char *power)
{
    member_set officers = ways_officers(power) & world_taking_part();
    return draw_members(officers != 0 ? officers : world_taking_part(), 1);
}

static void staff_by_hand(void)
{
    const char *group = world.group_names[focus_group];
    member_set officer = draw_officer(text_of("group:%s", group));
    member_set member = draw_one(world_taking_part() & ~officer);
    bool is_holder = (member & focus_holders()) != 0;
    if (member != 0) {
        note("group staffed by hand",
             cluster_send(officer, is_holder ? "group.remove" : "group.add",
                          "{'group':'%s','members':['m%u']}", group, first_of(member)));
    }
    if (is_holder) {
        check_votes_by_hand(focus_group, member);
    }
}

static void suspend_by_hand(void)
{
    member_set officer = draw_officer("membership");
    member_set member = draw_one(dispensable() & ~officer);
    if (member != 0) {
        bool is_done = cluster_send(officer, "member.update", "{'id':'m%u','status':'suspended'}",
                                    first_of(member)) != 0;
        check_majority_by_hand(officer, is_done);
    }
}

/* --- Time --- */

static void let_something_happen(void)
{
    static const struct {
        unsigned percent;
        void (*happen)(void);
    } happenings[] = {{50, propose},         {6, apply_to_join}, {6, go_silent},
                      {3, come_back},        {4, lose_key},      {3, leave},
                      {3, record_departure}, {6, delegate},      {9, resign},
                      {2, pause_or_return},  {4, staff_by_hand}, {2, suspend_by_hand},
                      {2, restore_text}};
    unsigned i = 0;
    for (unsigned lot = draw(100); lot >= happenings[i].percent; i++) {
        lot -= happenings[i].percent;
    }
    happenings[i].happen();
}

static const struct matter *running_election(void)
{
    matters_foreach (matter) {
        if (matter->wish.aim == AIM_ELECTION) {
            return matter;
        }
    }
    return NULL;
}

static void wait_up_to(uint64_t most_ms)
{
    uint64_t end_ms = cluster_now() + SECOND * draw(most_ms / SECOND);
    while (players_step(end_ms)) {
    }
}

/* A quiet time lasts up to a year, but often ends during an election. */
static void wait_for_burst(uint64_t end_ms)
{
    uint64_t burst_ms = cluster_now() + HOUR * draw(YEAR / HOUR);
    bool awaits_election = running_election() == NULL && chance(60);
    while (players_step(burst_ms < end_ms ? burst_ms : end_ms)) {
        const struct matter *election = running_election();
        if (awaits_election && election != NULL &&
            world.vain_elections[election->wish.group] == 0) {
            wait_up_to(30 * DAY);
            return;
        }
    }
}

/* Nobody can act for up to ten days. The members do afterwards what they had meant to do. */
static void let_hosts_fail(void)
{
    uint64_t length_ms = HOUR * (1 + draw(240));
    findings_note("outage");
    cluster_narrate("the hosts are down for %u hours", (unsigned)(length_ms / HOUR));
    cluster_go_down(length_ms);
}

void fate_play_until(uint64_t end_ms)
{
    do {
        wait_for_burst(end_ms);
        const struct matter *election = running_election();
        focus_group = election != NULL && chance(70) ? election->wish.group
                                                     : draw(world.group_count);
        focus = draw_members(chance(50) ? focus_holders() : world_taking_part(), 1);
        focus_aim = AIM_TEXT;
        for (unsigned count = 2 + draw(6); count > 0 && cluster_now() < end_ms; count--) {
            let_something_happen();
            if (cluster_gives_time_back() && chance(4)) {
                let_hosts_fail();
            }
            wait_up_to(4 * DAY);
        }
    } while (cluster_now() < end_ms);
}
