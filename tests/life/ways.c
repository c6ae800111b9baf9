/* See ways.h. */
#include "life/ways.h"

#include "client/answer/fields.h"
#include "unit/support/machine_json.h"

static struct answer rules;

void ways_use_file(struct answer file)
{
    rules = file;
}

static struct answer track_named(const char *name)
{
    return answer_field(answer_at(rules, "tracks"), name);
}

static member_set holders_of(const struct roster *roster, struct answer names)
{
    member_set holders = 0;
    answer_foreach (name, names, "") {
        if (!answer_is(name, "", "author")) {
            holders |= world_holders(roster, answer_text(name, ""));
        }
    }
    return holders;
}

member_set ways_officers(const char *power)
{
    struct roster roster = world.roster;
    roster.active |= roster.suspended;
    return holders_of(&roster, answer_field(answer_at(rules, "powers"), power));
}

bool ways_is_presided(void)
{
    return answer_count(rules, "powers.preside") > 0;
}

const char *ways_staffing_office(unsigned group)
{
    const char *power = text_of("group:%s", world.group_names[group]);
    return answer_text(answer_field(answer_at(rules, "powers"), power), "0");
}

static bool is_named(struct answer map, const char *key, unsigned member)
{
    return (holders_of(&world.roster, answer_field(map, key)) & only(member)) != 0;
}

unsigned ways_influence(const char *track, unsigned member)
{
    struct answer map = track_named(track);
    unsigned influence = is_named(map, "from", member);
    influence += is_named(map, "managers", member);
    answer_foreach (step, map, "steps") {
        influence += is_named(step, "by", member);
    }
    return influence;
}

const char *ways_step_after(const char *track, uint64_t number)
{
    return answer_text(answer_item(answer_at(track_named(track), "steps"), number), "name");
}

/* --- Tracks --- */

/* The effect of each aim, and the power that includes it. NULL stands for "group:G". */
static const struct {
    const char *command, *power, *status;
} means[AIM_COUNT] = {
    [AIM_ADMIT] = {"member.update", "membership", "active"},
    [AIM_SUSPEND] = {"member.update", "membership", "suspended"},
    [AIM_REINSTATE] = {"member.update", "membership", "active"},
    [AIM_EXPEL] = {"member.revoke", "membership", "retired"},
    [AIM_WEIGH] = {"member.update", "membership"},
    [AIM_RECOVER] = {"member.replace-keys", "recover"},
    [AIM_AMEND] = {"constitution.apply", "rules"},
    [AIM_EASE] = {"constitution.apply", "rules"},
    [AIM_APPOINT] = {"group.add"},
    [AIM_REPLACE] = {"group.add"},
    [AIM_RECALL] = {"group.remove"},
    [AIM_DISSOLVE] = {"group.remove"},
    [AIM_CALL_ELECTION] = {"group.call-election", "rules"},
};

static bool is_for_applicants(struct answer track)
{
    return answer_has(track, "admits") ||
           (answer_count(track, "from") == 1 && answer_is(track, "from.0", "applicants"));
}

static bool names_member(struct answer track)
{
    answer_foreach (effect, track, "effects") {
        answer_foreach_field (command, body, effect, "") {
            if (answer_is(body, "id", "$member") || answer_contains(body, "members", "$member")) {
                return true;
            }
        }
    }
    return false;
}

static bool effect_serves(struct answer effect, struct wish wish)
{
    struct answer body = answer_field(effect, means[wish.aim].command);
    if (means[wish.aim].status != NULL) {
        return answer_is(answer_field(effect, "member.update"), "status", means[wish.aim].status) ||
               (wish.aim == AIM_EXPEL && body.json != NULL);
    }
    return answer_is(body, "group", world.group_names[wish.group]) &&
           answer_contains(body, "members", "$member") == (wish.subject != NOBODY);
}

static bool track_serves(struct answer track, struct wish wish)
{
    if (is_for_applicants(track)) {
        return wish.aim == AIM_ADMIT;
    }
    if (wish.aim == AIM_TEXT) {
        return answer_count(track, "categories") > 0;
    }
    answer_foreach (effect, track, "effects") {
        if (effect_serves(effect, wish)) {
            return names_member(track) == (wish.subject != NOBODY);
        }
    }
    const char *power = means[wish.aim].power;
    return answer_has(track, "may") &&
           (answer_contains(track, "may", means[wish.aim].command) ||
            answer_contains(track, "may",
                            power != NULL ? power
                                          : text_of("group:%s", world.group_names[wish.group])));
}

struct ways ways_find(struct wish wish)
{
    struct ways ways = {0};
    struct way amending = {0};
    answer_foreach_field (name, track, rules, "tracks") {
        if (answer_contains(track, "may", "rules")) {
            amending.track = name;
        } else if (track_serves(track, wish)) {
            struct answer categories = answer_at(track, "categories");
            size_t count = answer_count(categories, "");
            ASSERT(ways.count + 1 < WAYS_MAX);
            ways.items[ways.count++] = (struct way){
                name, count == 0 ? NULL : answer_text(answer_item(categories, draw(count)), "")};
        }
    }
    if (wish.aim != AIM_TEXT) {
        amending.is_detour = ways.count > 0;
        ways.items[ways.count++] = amending;
    }
    return ways;
}

bool ways_draw(struct wish wish, struct way *way)
{
    struct ways ways = ways_find(wish);
    if (ways.count > 0) {
        *way = ways.items[draw(ways.count - ways.items[ways.count - 1].is_detour)];
    }
    return ways.count > 0;
}

const char *ways_draw_track(void)
{
    unsigned place = draw(answer_count(rules, "tracks"));
    answer_foreach_field (name, track, rules, "tracks") {
        if (place-- == 0) {
            return name;
        }
    }
    return NULL;
}

unsigned ways_draw_strong_group(void)
{
    answer_foreach_field (name, policy, rules, "policies") {
        if (answer_has(policy, "veto") && !answer_is(policy, "veto.class", "members") &&
            chance(30)) {
            return world_group(answer_text(policy, "veto.class"));
        }
    }
    return draw(world.group_count);
}

/* --- Proposals --- */

static json_t *amendment_of(const struct matter *matter)
{
    json_t *body = cluster_copy_file();
    json_t *map = json_object_get(body, "file");
    if (matter->wish.retitled != NULL) {
        map = json_object_get(json_object_get(map, "tracks"), matter->wish.retitled);
    }
    json_object_set_new(map, "title", json_string(matter->id));
    return json_pack("[{s:o}]", "constitution.apply", body);
}

/* Lets all members nominate and elect, without sponsors or a quorum. */
static void ease_election(struct answer file, struct answer track)
{
    json_t *nomination =
        answer_field(answer_at(file, "tracks"), answer_text(track, "steps.0.takes.0")).json;
    json_object_del(nomination, "from");
    json_object_set_new(nomination, "steps", json_array());
    json_object_set_new(answer_at(file, "policies").json, "easy",
                        machine_json("{'method':'approval','pass':[0,1,'>=']}"));
    json_object_set_new(
        track.json, "steps",
        json_pack(
            "[O,o]", answer_at(track, "steps.0").json,
            machine_json("{'name':'vote','kind':'vote','policy':'easy','open_for':604800000}")));
}

static json_t *easing_of(const char *group)
{
    static const char *const conditions[] = {"requires", "excludes", "max_terms", "member_for"};
    json_t *body = cluster_copy_file();
    struct answer file = answer_borrow(rules.scope, json_object_get(body, "file"));
    json_t *effects = machine_json("[{'group.remove':{'group':'%s','all':true}},{'group.add':{'"
                                   "group':'%s','members':['m%u']}}]",
                                   group, group, first_of(world_staying()));
    answer_foreach_field (name, map, file, "groups") {
        for (size_t i = 0; i < sizeof conditions / sizeof conditions[0]; i++) {
            json_object_del(map.json, conditions[i]);
        }
    }
    answer_foreach_field (name, track, file, "tracks") {
        if (answer_is(track, "elects.group", group)) {
            ease_election(file, track);
            json_array_remove(effects, 1);
        }
    }
    json_array_insert_new(effects, 0, json_pack("{s:o}", "constitution.apply", body));
    return effects;
}

static json_t *effects_of(const struct matter *matter)
{
    const struct wish *wish = &matter->wish;
    const char *command = means[wish->aim].command;
    const char *group = world.group_names[wish->group];
    switch (wish->aim) {
    case AIM_AMEND:
        return amendment_of(matter);
    case AIM_EASE:
        return easing_of(group);
    case AIM_EXPEL:
        return machine_json("[{'%s':{'id':'m%u'}}]", command, wish->subject);
    case AIM_WEIGH:
        return machine_json("[{'%s':{'id':'m%u','weight':%u}}]", command, wish->subject,
                            wish->weight);
    case AIM_RECOVER:
        return machine_json("[{'%s':{'id':'m%u',%s}}]", command, wish->subject,
                            cluster_next_key(wish->subject));
    case AIM_APPOINT:
    case AIM_RECALL:
        return machine_json("[{'%s':{'group':'%s','members':['m%u']}}]", command, group,
                            wish->subject);
    case AIM_REPLACE:
        return machine_json("[{'group.remove':{'group':'%s','all':true}},"
                            "{'group.add':{'group':'%s','members':['m%u']}}]",
                            group, group, wish->subject);
    case AIM_DISSOLVE:
        return machine_json("[{'%s':{'group':'%s','all':true}}]", command, group);
    case AIM_CALL_ELECTION:
        return machine_json("[{'%s':{'group':'%s',%s}}]", command, group,
                            chance(50) ? "'seats':'all','term':'whole'"
                                       : "'seats':'vacant','term':'rest'");
    default:
        return machine_json("[{'%s':{'id':'m%u','status':'%s'}}]", command, wish->subject,
                            means[wish->aim].status);
    }
}

/* If the track names none of the authors, one tries anyway: the amending track may let them. */
static member_set draw_author(struct answer track, struct wish wish, member_set authors)
{
    if (is_for_applicants(track)) {
        return only(wish.subject) & world_reachable();
    }
    member_set named = authors & holders_of(&world.roster, answer_at(track, "from"));
    return draw_members(named != 0 ? named : authors, 1);
}

struct matter *ways_submit(struct wish wish, struct way way, member_set authors)
{
    struct answer track = track_named(way.track);
    member_set author = draw_author(track, wish, authors);
    if (author == 0) {
        return NULL;
    }
    struct matter *matter = world_add_matter(NULL, wish);
    matter->track = way.track;
    matter->is_drill = world.drill.is_running;
    matter->author = author;
    matter->supporters = author & world.roster.active;
    json_t *body = json_pack("{s:s,s:s,s:s+,s:s,s:s*}", "id", matter->id, "title", "Title", "body",
                             "Text of ", matter->id, "track", way.track, "category", way.category);
    if (names_member(track)) {
        json_object_set_new(body, "member", json_sprintf("m%u", wish.subject));
    } else if (wish.aim != AIM_TEXT && answer_has(track, "may")) {
        json_object_set_new(body, "effects", effects_of(matter));
    }
    if (cluster_send_json(author, "proposal.submit", body) == 0) {
        matter->id[0] = '\0';
        return NULL;
    }
    return matter;
}
