/* Finds where a file fails its members in ordinary life: when they lose keys, fall silent, resign
 * or are outnumbered. Each danger has a stable code, which is also the id of its two messages. See
 * planning.h. */
#include "client/constitution/planning.h"
#include "client/words/name.h"
#include "client/words/words.h"
#include "common/base/clock.h"

#define FEW_OF_MEMBERS 3u  /* under a third are too few to decide against all others */
#define FEW_OF_VOTERS  10u /* under a tenth are too few to decide at all */
#define FEW_TO_BLOCK   4u  /* up to a quarter are too few to stop every amendment */
#define ALONE_AMONG    4u  /* so is one of this many voters, or more */

struct findings {
    const struct planning *planning;
    const struct census *census;
    struct answer subjects; /* lists of tracks, groups or powers, by code */
};

/* Notes a danger if it is present. `subject` is "" if it concerns the whole file. */
static void note(const struct findings *findings, bool is_present, const char *code,
                 const char *subject)
{
    if (is_present) {
        words_add(answer_field_array(findings->subjects, code), subject);
    }
}

static bool is_held(const struct findings *findings, const char *power)
{
    return census_count(findings->census, powers_holders(findings->planning, power)) > 0;
}

/* Returns "name (2 of 9)". */
static const char *with_share(struct scope *scope, const char *name, uint64_t part, uint64_t whole)
{
    return words_note(scope, name,
                      words_say(scope, "plan.share", "part", words_figure(scope, part), "whole",
                                words_figure(scope, whole)));
}

static void check_route(const struct findings *findings, const struct route *route)
{
    const struct census *census = findings->census;
    const struct coalition *figures = &route->figures;
    struct answer track = route->question.track;
    uint64_t *voters =
        census_groups(census, coalition_step_groups(coalition_vote_step(track)), CENSUS_VOTING);
    uint32_t roll = census_count(census, voters);
    census_remove_invitees(census, voters);
    uint32_t joined = census_count(census, voters);
    note(findings, joined < roll && joined < figures->unopposed && figures->unopposed != COVER_NONE,
         "invitees-block", route->label);
    note(findings, figures->minority_wins && !answer_has(track, "elects"), "minority-wins",
         route->label);
    bool is_daily = answer_count(track, "categories") > 0 ||
                    (routes_changes(track, "members") & ROUTES_ADD) != 0;
    note(findings,
         is_daily && route->is_easiest && roll > 0 && figures->pass == COVER_NONE &&
             figures->is_exact,
         "cannot-pass", route->title);
    if (!answer_contains(track, "may", "rules") && routes_changes(track, "members") == 0 &&
        !routes_recovers(track)) {
        return;
    }
    uint32_t members = census->count - census->invitee_count;
    uint64_t fewest = routes_at_quorum(figures);
    note(findings, (uint64_t)figures->pass * FEW_OF_MEMBERS < members, "few-decide",
         with_share(census->scope, route->label, figures->pass, members));
    note(findings,
         fewest * FEW_OF_VOTERS < figures->voters ||
             (fewest == 1 && figures->voters >= ALONE_AMONG),
         "few-suffice", with_share(census->scope, route->label, fewest, figures->voters));
}

static void check_amendment(const struct findings *findings, const struct route *route)
{
    const struct coalition *figures = &route->figures;
    struct answer authors = coalition_authors(route->question.track);
    /* Further calls overcome absence, and a veto that no other voter joins. */
    bool is_veto_final = answer_is(route->question.policy, "veto.class", "members");
    unsigned overcome = COALITION_QUORUM | (is_veto_final ? 0 : COALITION_VETO);
    uint64_t blockers = (uint64_t)figures->block + ((figures->ways & ~overcome) == 0);
    note(findings, blockers == 1 && figures->voters >= 3, "one-blocks", route->title);
    note(findings,
         blockers > 1 && figures->ways != COALITION_QUORUM &&
             (uint64_t)figures->block * FEW_TO_BLOCK <= figures->voters,
         "few-block", with_share(findings->census->scope, route->title, blockers, figures->voters));
    note(findings, !answer_contains(authors, "", "members"), "rules-freeze", words_and(authors));
}

/* Names a power by its key in the file, or on pages by its holders. */
static const char *power_subject(const struct planning *planning, const char *power)
{
    return words_have_names() ? census_names(&planning->census, powers_holders(planning, power))
                              : scope_format(planning->scope, "`powers.%s`", power);
}

static void check_membership(const struct findings *findings)
{
    const struct planning *planning = findings->planning;
    struct remedy removal = remedies_find(planning, REMEDY_REMOVE, "");
    /* Half of the voters must be enough. */
    bool needs_most = removal.route != NULL &&
                      2 * removal.route->figures.unopposed >
                          removal.route->figures.voters +
                              !answer_has(removal.route->question.track, "recuse");
    note(findings, is_held(findings, "rules"), "few-decide", power_subject(planning, "rules"));
    note(findings, is_held(findings, "membership"), "few-decide",
         power_subject(planning, "membership"));
    note(findings, remedies_find(planning, REMEDY_RECOVER, "").needs == COVER_NONE, "no-recovery",
         "");
    note(findings, removal.needs == COVER_NONE || (needs_most && removal.needs > 2), "silent-stay",
         "");
}

/* Returns whether a group's veto stands in every way to remove its holders. Two thirds overrule
 * it in a further call of an amendment. */
static bool vetoes_own_removal(const struct findings *findings, const char *group)
{
    const struct census *census = findings->census;
    planning_foreach_route (route, findings->planning) {
        struct answer track = route->question.track;
        bool amends = answer_contains(track, "may", "rules");
        bool is_overruled = amends &&
                            3 * census_holder_count(census, group) <= route->figures.voters;
        bool vetoes = answer_is(route->question.policy, "veto.class", group) &&
                      !answer_has(track, "recuse") && !is_overruled;
        if (!vetoes &&
            (amends || ((routes_changes(track, group) | routes_changes(track, "members")) &
                        ROUTES_REMOVE) != 0)) {
            return false;
        }
    }
    return true;
}

/* Counts the members whom `member_for`, `requires` and `excludes` allow. Time as an applicant
 * counts here, because member.list does not tell it apart. */
static uint32_t count_qualified(const struct planning *planning, const char *name,
                                struct answer group)
{
    const struct census *census = &planning->census;
    const uint64_t wait_ms = planning->founded_ms == 0 ? 0 : answer_u64(group, "member_for");
    const uint64_t now_ms = clock_wall_ms(&clock_system);
    uint64_t *qualified = census_nobody(census, census->scope);
    for (uint32_t rank = 0; rank < census->count; rank++) {
        uint64_t since_ms = census->members[rank].admitted_ms;
        if (wait_ms == 0 || since_ms <= planning->founded_ms || since_ms + wait_ms <= now_ms) {
            census_put(qualified, rank);
        }
    }
    answer_foreach_field (other, rules, census->file, "groups") {
        if (answer_contains(group, "requires", other)) {
            census_keep(census, qualified, census_holders(census, other));
        } else if (answer_contains(group, "excludes", other) ||
                   answer_contains(rules, "excludes", name)) {
            census_remove(census, qualified, census_holders(census, other));
        }
    }
    return census_count(census, qualified);
}

/* Returns whether a group decides on calling the election of all its seats for a new term. */
static bool calls_own_election(struct answer track, const char *group)
{
    bool calls = answer_contains(track, "may", "group.call-election");
    answer_foreach (effect, track, "effects") {
        struct answer call = answer_field(effect, "group.call-election");
        calls = calls || (answer_is(call, "group", group) && answer_is(call, "seats", "all") &&
                          answer_is(call, "term", "whole"));
    }
    return calls && answer_contains(coalition_step_groups(coalition_vote_step(track)), "", group);
}

static void check_group(const struct findings *findings, const char *name, struct answer group)
{
    const struct census *census = findings->census;
    struct remedy refill = remedies_find(findings->planning, REMEDY_ELECT, name);
    uint32_t qualified = count_qualified(findings->planning, name, group);
    uint64_t seats = answer_u64(group, "seats");
    uint64_t terms = answer_u64(group, "max_terms");
    /* Others must serve while holders sit out a term, even if these take turns. */
    uint64_t needed = seats + (terms == 0 ? 0 : (seats + terms - 1) / terms);
    bool is_elected = routes_election(findings->planning, name) != NULL;
    const char *title = words_name(census->scope, WORDS_GROUP, name);
    bool votes = false;
    bool calls = false;
    planning_foreach_route (route, findings->planning) {
        calls = calls || calls_own_election(route->question.track, name);
        answer_foreach (step, route->question.track, "steps") {
            votes = votes || (answer_is(step, "kind", "vote") &&
                              (answer_is(step, "by", name) || answer_contains(step, "by", name)));
        }
    }
    note(findings, refill.power != NULL && votes, "picks-voters", title);
    note(findings, refill.power == NULL && vetoes_own_removal(findings, name), "own-veto", title);
    note(findings, refill.needs == COVER_NONE, "no-refill", title);
    note(findings, is_elected && calls, "own-election", title);
    note(findings, is_elected && answer_has(group, "cap"), "cap-skips", title);
    note(findings, qualified < needed, "few-qualify",
         with_share(census->scope, title, qualified, needed));
}

struct answer dangers_rows(const struct planning *planning)
{
    struct scope *scope = planning->scope;
    const struct findings findings = {planning, &planning->census,
                                      answer_own(scope, json_object())};
    struct answer rows = words_list(scope);
    note(&findings,
         answer_is(planning->cluster, "reads", "members") &&
             answer_is(planning->census.file, "reads", "public"),
         "opens", "");
    planning_foreach_route (route, planning) {
        check_route(&findings, route);
    }
    if (planning->amendment != NULL) {
        check_amendment(&findings, planning->amendment);
    }
    check_membership(&findings);
    answer_foreach_field (name, group, planning->census.file, "groups") {
        if (json_object_get(planning->offices, name) != NULL) {
            check_group(&findings, name, group);
        }
    }
    answer_foreach_field (code, subjects, findings.subjects, "") {
        const char *id = words_id(scope, "plan.danger.", code);
        (void)json_array_append_new(
            rows.json, json_pack("{s:s, s:O, s:s, s:s}", "code", code, "subjects", subjects.json,
                                 "text", words_say(scope, id, "names", words_and(subjects)),
                                 "amend", words_lookup(scope, "plan.mend.", code, "")));
    }
    return rows;
}
