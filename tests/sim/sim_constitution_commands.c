/* Random commands under a constitution. Members mostly do what is asked of them. Otherwise they try
 * any command, whether or not they hold its power. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include <sodium.h>

#include "sim/sim_commands.h"
#include "sim/sim_constitution.h"
#include "sim/sim_joining.h"
#include "sim/sim_keys.h"
#include "sim/sim_op.h"
#include "sim/sim_recovery.h"
#include "sim/sim_replay.h"
#include "sim/sim_rules.h"
#include "sim/sim_unpack.h"
#include "sim/sim_write.h"
#include "unit/support/machine_json.h"

#define UNDECIDED_MAX 12u /* more proposals would not find enough voters */
#define ACTIVE_MIN    8u  /* with fewer active members, nobody is expelled */

static uint64_t draw(struct sim *sim, uint64_t bound)
{
    return sim_random_below(&sim->constitution->random, bound);
}

/* A command or an effect. */
struct act {
    const char *kind;
    json_t *body; /* owned */
};

#define ACT(kind, ...) ((struct act){kind, machine_json(__VA_ARGS__)})

static const char *pack(struct buffer *body, struct act act)
{
    buffer_clear(body);
    machine_pack(body, act.body);
    json_decref(act.body);
    return act.kind;
}

/* Returns any member but the chair, whom the checks of liveness need. */
static const char *any_member(struct sim *sim)
{
    return sim->model->members[1 + draw(sim, sim->model->member_count - 1)].id;
}

static const char *any_group(struct sim *sim)
{
    static const char *const groups[] = {"panel", "panel", "panel", "council", "officers"};
    return groups[draw(sim, sizeof groups / sizeof groups[0])];
}

static bool has_many_active(const struct sim_model *model)
{
    unsigned active = 0;
    for (unsigned i = 0; i < model->member_count; i++) {
        active += model->members[i].active;
    }
    return active >= ACTIVE_MIN;
}

/* --- Acts that can be commands or effects --- */

static struct act change_group(struct sim *sim)
{
    const char *group = any_group(sim);
    const char *member = any_member(sim);
    uint64_t choice = draw(sim, 16);
    if (choice == 0) {
        return ACT("group.remove", "{'group':'%s','all':true}", group);
    }
    if (choice == 1) {
        return ACT("member.update", "{'id':'%s','add_classes':['%s']}", member, group);
    }
    if (choice == 3) {
        return ACT("group.call-election", "{'group':'board','seats':'all','term':'%s'}",
                   draw(sim, 2) == 0 ? "rest" : "whole");
    }
    return ACT(choice == 2  ? "group.elect"
               : choice < 9 ? "group.add"
                            : "group.remove",
               "{'group':'%s','members':['%s']}", group, member);
}

static struct act replace_keys(struct sim *sim, const char *member)
{
    unsigned number = SIM_FIRST_VOTED_KEY +
                      (unsigned)draw(sim, SIM_KEY_NUMBERS - SIM_FIRST_VOTED_KEY);
    const struct auth_key key = sim_keys_make(member, number);
    uint8_t proof[AUTH_SIGNATURE_BYTES];
    char key_hex[2 * sizeof key.public_key + 1];
    char proof_hex[2 * sizeof proof + 1];
    sim_keys_prove(sim, member, &key, NULL, proof);
    sodium_bin2hex(key_hex, sizeof key_hex, key.public_key, sizeof key.public_key);
    sodium_bin2hex(proof_hex, sizeof proof_hex, proof, sizeof proof);
    return ACT("member.replace-keys", "{'id':'%s','key':'hex:%s','proof':'hex:%s'}", member,
               key_hex, proof_hex);
}

static struct act change_member(struct sim *sim)
{
    static const char *const statuses[] = {"active", "active", "active", "suspended", "retired"};
    const char *member = any_member(sim);
    uint64_t choice = draw(sim, 10);
    if (choice >= 8) {
        return replace_keys(sim, member);
    }
    if (choice < 2) {
        const struct actor *who =
            sim_op_actor(sim, 1 + SIM_PEOPLE + (unsigned)draw(sim, SIM_LATECOMER));
        char hex[2 * sizeof who->key.public_key + 1];
        sodium_bin2hex(hex, sizeof hex, who->key.public_key, sizeof who->key.public_key);
        return ACT("member.admit", "{'id':'%s','key':'hex:%s','status':'%s'}", who->id, hex,
                   draw(sim, 4) == 0 ? "active" : "applicant");
    }
    if (choice < 4) {
        return ACT("member.update", "{'id':'%s','weight':%" PRIu64 "}", member, 1 + draw(sim, 9));
    }
    return ACT("member.update", "{'id':'%s','status':'%s'}", member,
               statuses[draw(sim, has_many_active(sim->model) ? 5 : 3)]);
}

static struct act call_meeting(struct sim *sim, const char *id, const char *suffix)
{
    return ACT("meeting.call", "{'id':'%s-%s','title':'Meet','at':%" PRIu64 ",'for_ms':1000}", id,
               suffix, sim_wall_ms(sim) + 1000 * DAY_MS);
}

/* Returns one of the latest proposals, or NULL. */
static const struct sim_motion *any_motion(struct sim *sim)
{
    const struct sim_constitution *constitution = sim->constitution;
    uint64_t back = 1 + draw(sim, UNDECIDED_MAX);
    return back > constitution->motion_count
               ? NULL
               : &constitution->motions[constitution->motion_count - back];
}

/* Opens a straw poll. Some try to decide a proposal. */
static struct act open_poll(struct sim *sim)
{
    const struct sim_motion *motion = any_motion(sim);
    const char *group = draw(sim, 2) == 0 ? "members" : "panel";
    struct act act = ACT("poll.open",
                         "{'id':'straw-%u','title':'Shall we?','classes':['%s'],'open_for_ms':"
                         "%" PRIu64
                         ",'questions':[{'id':'q','title':'Shall we?','policy':'easy'}]}",
                         sim->constitution->names++, group, 500 + draw(sim, 1500));
    if (motion != NULL && motion->undecided && strcmp(motion->kind, "vote") != 0) {
        json_t *question = json_array_get(json_object_get(act.body, "questions"), 0);
        ASSERT(json_object_set_new(question, "proposal", json_string(motion->id)) == 0);
    }
    return act;
}

static struct act end_poll(struct sim *sim)
{
    const struct sim_model *model = sim->model;
    uint64_t back = draw(sim, model->poll_count < 6 ? model->poll_count : 6);
    const char *id = model->polls[model->poll_count - 1 - back]->id;
    return draw(sim, 2) == 0 ? ACT("poll.close", "{'id':'%s'}", id)
                             : ACT("poll.cancel", "{'id':'%s','reason':'It is moot.'}", id);
}

static struct act apply_file(struct sim *sim)
{
    char *text = sim_constitution_file(sim);
    struct act act = ACT("constitution.apply", "%s", text);
    free(text);
    return act;
}

const char *sim_constitution_adopt(struct sim *sim, struct buffer *body)
{
    const struct sim_constitution *constitution = sim->constitution;
    bool wants = constitution->is_played && !sim_is_bound(sim) &&
                 sim->now_ms >= constitution->adopt_ms && sim->model->rules >= SIM_LATEST &&
                 sim->model->poll_count > 0 && sim->model->member_count > 1;
    return wants ? pack(body, apply_file(sim)) : NULL;
}

/* --- Proposals --- */

static void add_effect(json_t *effects, struct act act)
{
    ASSERT(json_array_append_new(effects, json_pack("{s:o}", act.kind, act.body)) == 0);
}

/* Adds effects to a proposal's body, mostly such that its track allows them. */
static struct act with_effects(struct sim *sim, struct act act, const char *id, const char *track)
{
    json_t *effects = sim_checked(json_array());
    add_effect(effects, call_meeting(sim, id, "first"));
    if (strcmp(track, "amend") == 0 || draw(sim, 40) == 0) {
        add_effect(effects, apply_file(sim));
    }
    for (uint64_t count = draw(sim, strcmp(track, "amend") == 0 ? 1 : 3); count > 0; count--) {
        bool of_offices = (strcmp(track, "offices") == 0) != (draw(sim, 10) == 0);
        add_effect(effects, draw(sim, 3) != 0   ? change_group(sim)
                            : of_offices        ? change_member(sim)
                            : draw(sim, 2) == 0 ? open_poll(sim)
                                                : end_poll(sim));
    }
    add_effect(effects, call_meeting(sim, id, "last"));
    ASSERT(json_object_set_new(act.body, "effects", effects) == 0);
    return act;
}

static void set_text(struct act act, const char *key, const char *text)
{
    ASSERT(json_object_set_new(act.body, key, json_string(text)) == 0);
}

/* Submits a text of the category `where`. If `debated` is not NULL, attaches the text to it on the
 * track `where` instead. Rival texts and texts of the category `routine` have marked effects. */
static struct act submit_text(struct sim *sim, const struct sim_motion *debated, const char *where)
{
    bool writes = strcmp(where, "rival") == 0 || strcmp(where, "routine") == 0;
    char id[SIM_NAME];
    (void)snprintf(id, sizeof id, "%s%u", writes ? SIM_MARKED : "item-",
                   sim->constitution->names++);
    struct act act = ACT("proposal.submit", "{'id':'%s','title':'Or this?','body':'%s'}", id, id);
    set_text(act, debated == NULL ? "category" : "track", where);
    if (debated != NULL) {
        set_text(act, "main", debated->id);
    }
    return writes ? with_effects(sim, act, id, "motion") : act;
}

static struct act submit(struct sim *sim, unsigned member)
{
    static const char *const categories[] = {"routine", "routine", "debate", "ruling"};
    if (!sim->model->members[member].applies && draw(sim, 5) < 2) {
        return submit_text(sim, NULL, categories[draw(sim, 4)]);
    }
    static const char *const tracks[] = {"motion",   "motion",   "motion", "offices", "offices",
                                         "election", "election", "amend",  "amend",   "expel"};
    const char *track = sim->model->members[member].applies
                            ? "join"
                            : tracks[draw(sim, has_many_active(sim->model) ? 10 : 9)];
    bool is_motion = strcmp(track, "motion") == 0;
    bool names_member = strcmp(track, "election") == 0 || strcmp(track, "expel") == 0;
    bool writes = !names_member && strcmp(track, "join") != 0 && (!is_motion || draw(sim, 4) != 0);
    char id[SIM_NAME];
    (void)snprintf(id, sizeof id, "%s%u", writes ? SIM_MARKED : "item-",
                   sim->constitution->names++);
    struct act act =
        ACT("proposal.submit", "{'id':'%s','title':'Shall we?','body':'We shall.'}", id);
    if (is_motion || draw(sim, 20) == 0) { /* on other tracks, a category is a way round a review */
        set_text(act, "category", draw(sim, 2) == 0 ? "budget" : "travel");
    }
    if (!writes || draw(sim, 2) == 0) {
        set_text(act, "track", track);
    }
    if (names_member) {
        set_text(act, "member", any_member(sim));
    }
    const struct sim_motion *old = is_motion ? any_motion(sim) : NULL;
    if (old != NULL && old->enacted_index != 0) {
        ASSERT(json_object_set_new(act.body, "replaces", json_pack("[s]", old->id)) == 0);
    }
    return writes ? with_effects(sim, act, id, track) : act;
}

static struct act revise(struct sim *sim, const struct sim_motion *motion)
{
    static const char *const tracks[] = {"motion", "offices", "amend"};
    struct act act = ACT("proposal.revise", "{'id':'%s','body':'On second thoughts'}", motion->id);
    if (draw(sim, 8) == 0) {
        set_text(act, "category", draw(sim, 2) == 0 ? "budget" : "travel");
    }
    bool is_marked = strncmp(motion->id, SIM_MARKED, strlen(SIM_MARKED)) == 0;
    return is_marked && draw(sim, 2) == 0 ? with_effects(sim, act, motion->id, tracks[draw(sim, 3)])
                                          : act;
}

/* Returns true the first time that it is called for a member and a set. */
static bool is_first(uint64_t *set, unsigned member)
{
    bool first = (*set >> member & 1) == 0;
    *set |= UINT64_C(1) << member;
    return first;
}

/* Returns a command that attaches a proposal to `debated`. Before that, a candidate declares an
 * employer, and another member may attend the meeting. */
static struct act attach(struct sim *sim, const struct sim_motion *debated, unsigned member)
{
    static const char *const tracks[] = {"rival", "rival", "rival", "change", "change", "move"};
    if (strcmp(debated->step, "nominations") == 0) {
        return is_first(&sim->constitution->affiliated, member)
                   ? ACT(sim->model->rules >= 6 && member % 3 == 0 ? "member.describe"
                                                                   : "member.affiliate",
                         "{'affiliation':'firm %u'}", member % 2)
                   : submit_text(sim, debated, "nominate");
    }
    return draw(sim, 3) == 0 && is_first(&sim->constitution->attending, member)
               ? ACT("meeting.attend", "{'id':'weekly'}")
               : submit_text(sim, debated, tracks[draw(sim, 6)]);
}

static struct act preside(struct sim *sim, const struct sim_motion *motion, unsigned member)
{
    if (is_first(&sim->constitution->attending, member)) {
        return ACT("meeting.attend", "{'id':'weekly'}");
    }
    return motion->has_floor && draw(sim, 10) == 0
               ? ACT("meeting.close", "{'id':'weekly'}")
               : ACT(motion->has_floor ? "meeting.open-vote" : "meeting.take-up",
                     "{'id':'weekly','proposal':'%s'}", motion->id);
}

/* Returns what the proposal needs from the member. The kind is NULL if it needs nothing. */
static struct act duty(struct sim *sim, const struct sim_motion *motion, unsigned member)
{
    bool own = motion->author == member || motion->co_owner == member;
    bool can_share = motion->undecided && strcmp(motion->kind, "vote") != 0;
    if (can_share && motion->offered_to == member) {
        return ACT(draw(sim, 4) == 0 ? "proposal.decline" : "proposal.join", "{'id':'%s'}",
                   motion->id);
    }
    if (own && can_share && sim->model->rules >= 6 && draw(sim, 6) == 0) {
        return ACT("proposal.share", "{'id':'%s','to':'%s'}", motion->id, any_member(sim));
    }
    if (own && motion->stuck && draw(sim, 4) != 0) {
        return ACT("proposal.repeat", "{'id':'%s'}", motion->id);
    }
    if (own && (motion->returned || motion->stuck) && motion->undecided) {
        return draw(sim, 3) == 0 ? ACT("proposal.withdraw", "{'id':'%s'}", motion->id)
                                 : revise(sim, motion);
    }
    if (own && motion->undecided && strcmp(motion->kind, "vote") != 0 && draw(sim, 6) == 0) {
        return revise(sim, motion);
    }
    if (strcmp(motion->kind, "review") == 0 && draw(sim, 3) == 0) {
        return ACT("proposal.review", "{'id':'%s','verdict':'%s','reason':'Read.'}", motion->id,
                   draw(sim, strcmp(motion->step, "review") == 0 ? 6 : 3) == 0 ? "object"
                                                                               : "approve");
    }
    if (strcmp(motion->step, "discussion") == 0 && sim->model->rules >= 6 && draw(sim, 2) == 0) {
        return ACT("proposal.review", "{'id':'%s','verdict':'ready'}", motion->id);
    }
    if ((motion->awaits_call || motion->has_floor) && sim->model->rules >= 6 && draw(sim, 2) == 0) {
        return preside(sim, motion, member);
    }
    if (motion->takes && draw(sim, motion->author == SIM_NOBODY ? 3 : 5) == 0) {
        return attach(sim, motion, member);
    }
    return (struct act){0};
}

/* Returns a command for managers, moderators or the author. */
static struct act manage(struct sim *sim, const struct sim_motion *motion)
{
    static const char *const steps[] = {"vote", "enact", "done", "done"};
    const struct sim_constitution *constitution = sim->constitution;
    uint64_t back = draw(sim, 3);
    uint64_t comment = constitution->comments > back ? constitution->comments - back : 1;
    uint64_t task = constitution->tasks > back ? constitution->tasks - back : 1;
    switch (draw(sim, 10)) {
    case 0:
        return ACT("proposal.reject", "{'id':'%s','reason':'Out of scope'}", motion->id);
    case 1:
        return ACT("proposal.repeat", "{'id':'%s'}", motion->id);
    case 2:
        return ACT("proposal.move", "{'id':'%s','to':'%s','why':'It is time.'}", motion->id,
                   motion->stuck ? motion->step : steps[draw(sim, 4)]);
    case 3:
        return ACT("proposal.transfer", "{'id':'%s','to':'%s'}", motion->id, any_member(sim));
    case 4:
        return revise(sim, motion);
    case 5:
        return ACT("comment.add", "{'on':'proposal/%s','kind':'concern','body':'Why?'}",
                   motion->id);
    case 6:
        return ACT("comment.resolve", "{'comment':%" PRIu64 "}", comment);
    case 7:
        return ACT("comment.hide", "{'comment':%" PRIu64 ",'reason':'Rude'}", comment);
    case 8:
        return ACT("task.add", "{'on':'proposal/%s','title':'Do it','owner':'%s'}", motion->id,
                   any_member(sim));
    default:
        return ACT("task.update", "{'task':%" PRIu64 ",'status':'done'}", task);
    }
}

/* --- Choosing --- */

/* Half of each limit is left for commands that are on their way. */
static bool has_room(const struct sim *sim)
{
    return sim->constitution->motion_count < SIM_MOTIONS / 2 &&
           sim->model->poll_count < SIM_VOTES / 2;
}

static struct act try_anything(struct sim *sim, unsigned member)
{
    const char *id = sim->model->members[member].id;
    const struct sim_motion *motion = any_motion(sim);
    uint64_t choice = draw(sim, 100);
    if (choice < 40 && motion != NULL) {
        return manage(sim, motion);
    }
    if (choice < 44) {
        return choice == 40
                   ? ACT("meeting.attend", "{'id':'weekly','leave':true}")
                   : ACT(choice == 41 ? "group.return" : "group.pause", "{'group':'panel'}");
    }
    if (choice < 48 && sim->model->rules >= 6) {
        return ACT("meeting.write-minutes", "{'id':'weekly','at':%" PRIu64 ",'text':'T','base':%d}",
                   sim->constitution->meeting_ms, choice == 47);
    }
    if (choice < 60) {
        return change_group(sim);
    }
    if (choice < 72) {
        return change_member(sim);
    }
    if (choice < 84) {
        return choice < 77 && has_room(sim) ? open_poll(sim) : end_poll(sim);
    }
    if (choice < 88) {
        return ACT("group.remove", "{'group':'%s','members':['%s']}", any_group(sim), id);
    }
    if (choice < 90) {
        return call_meeting(sim, id, "own");
    }
    if (choice < 94) {
        return apply_file(sim);
    }
    if (choice == 94) {
        return ACT("member.revoke", "{'id':'%s'}", any_member(sim));
    }
    if (choice == 95) {
        return ACT("text.restore", "{'withholding':1}");
    }
    if (choice < 98) {
        return ACT("text.withhold", "{'ground':'other','digests':'hex:%064d'}", 1);
    }
    return ACT("notice.acknowledge", "{'through':%" PRIu64 "}",
               1 + draw(sim, sim->constitution->notices + 1));
}

/* Returns an open poll in which the member has not voted, or NULL. */
static const struct sim_poll *waiting_poll(struct sim *sim, unsigned member)
{
    const struct sim_model *model = sim->model;
    uint64_t first = draw(sim, model->poll_count);
    for (unsigned i = 0; i < model->poll_count; i++) {
        const struct sim_poll *poll = model->polls[(first + i) % model->poll_count];
        const struct sim_voter *voter = sim_model_voter(poll, member);
        if (strcmp(poll->state, "open") == 0 && voter != NULL && voter->ballots == 0) {
            return poll;
        }
    }
    return NULL;
}

void sim_constitution_choose(struct sim *sim, struct buffer *body, const struct sim_poll *poll)
{
    struct sim_answered answer;
    const msgpack_object *questions =
        unpack_get(sim_replay_get(sim, "poll.get", poll->id, &answer), "questions");
    const msgpack_object *options = unpack_get(unpack_item(questions, 0), "options");
    uint32_t size = unpack_size(options);
    uint32_t first = (uint32_t)draw(sim, size);
    uint32_t count = 1 + (uint32_t)draw(sim, size);
    codec_write_map(body, 2);
    pair(body, "q", poll->questions[0]);
    codec_write_text(body, "a");
    codec_write_array(body, count);
    for (uint32_t i = 0; i < count; i++) {
        const msgpack_object *option = unpack_item(options, (first + i) % size);
        codec_write_string(body, unpack_bytes(unpack_get(option, "id")));
    }
    sim_query_close(&answer);
}

/* Returns true if the member is in one of the groups that invite or recover. */
static bool is_officer(struct sim *sim, unsigned member)
{
    struct sim_answered answer;
    const msgpack_object *groups = unpack_get(
        sim_replay_get(sim, "member.get", sim->model->members[member].id, &answer), "classes");
    bool found = false;
    for (uint32_t i = 0; i < unpack_size(groups); i++) {
        const msgpack_object *group = unpack_item(groups, i);
        found = found || unpack_is(group, "officers") || unpack_is(group, "operators");
    }
    sim_query_close(&answer);
    return found;
}

/* Sometimes writes a command about invitations, recoveries or open links, mostly for an officer. */
static const char *let_in(struct sim *sim, struct buffer *body, unsigned member)
{
    if (draw(sim, 2) != 0 || (draw(sim, 12) != 0 && !is_officer(sim, member))) {
        return NULL;
    }
    const char *kind = draw(sim, 3) != 0 ? sim_recovery_command_of_officer(sim, body, member)
                                         : NULL;
    return kind != NULL ? kind : sim_joining_command_of_officer(sim, body);
}

const char *sim_constitution_command(struct sim *sim, struct buffer *body, unsigned member)
{
    const struct sim_constitution *constitution = sim->constitution;
    const struct sim_poll *poll = waiting_poll(sim, member);
    unsigned undecided = 0;
    if (poll != NULL && draw(sim, 2) == 0) {
        return sim_command_ballot(sim, body, member, poll->id);
    }
    const char *kind = let_in(sim, body, member);
    if (kind != NULL) {
        return kind;
    }
    for (unsigned i = 0; i < constitution->motion_count; i++) {
        const struct sim_motion *motion = &constitution->motions[i];
        struct act act = has_room(sim) ? duty(sim, motion, member) : (struct act){0};
        if (act.kind != NULL) {
            return pack(body, act);
        }
        undecided += motion->undecided && !motion->returned && !motion->stuck;
    }
    if (undecided < UNDECIDED_MAX && has_room(sim) && draw(sim, 3) == 0) {
        return pack(body, submit(sim, member));
    }
    return draw(sim, 50) == 0 ? sim_command_archive(sim, body)
                              : pack(body, try_anything(sim, member));
}
