/* Checks which options each ballot has, and how the options end. See slate.h. */
#include "proof/audit/constitution/slate.h"

#include "proof/audit/constitution/attached.h"
#include "proof/audit/constitution/discussion.h"
#include "proof/audit/core.h"

static bool is_election(const struct audit_authorship *proposal)
{
    return proposal->election.group != NULL;
}

uint32_t audit_slate_seats(const struct audit_authorship *proposal)
{
    return is_election(proposal) ? proposal->election.seats : 1;
}

/* --- Choosing the options --- */

#define CONSIDERED_MAX 256u /* how many of the options with the most sponsors can stand */

/* Returns how many options fit into a secret ballot. A score takes one cell for each binary digit,
 * and one more cell says whether the voter abstains. */
static uint32_t secret_room(const struct audit_rule *rule)
{
    uint32_t digits = 0;
    for (uint64_t range = rule->max - rule->min; range > 0; range /= 2) {
        digits++;
    }
    bool ranks = rule->method == AUDIT_METHOD_RANKED || rule->method == AUDIT_METHOD_STV;
    return ranks ? LIMIT_SECRET_RANKED - (rule->method == AUDIT_METHOD_RANKED && rule->none)
           : rule->method == AUDIT_METHOD_SCORE && digits > 0 ? (LIMIT_SECRET_CELLS - 1) / digits
                                                              : LIMIT_OPTIONS;
}

/* Returns how many options fit into every vote of the proposal's track. */
static uint32_t room_of(const struct audit *audit, const struct audit_authorship *proposal)
{
    const msgpack_object *steps = value_get(audit_steps_track(proposal), "steps");
    uint32_t room = LIMIT_OPTIONS;
    for (uint32_t i = 0; i < value_count(steps); i++) {
        const msgpack_object *step = value_item(steps, i);
        const struct audit_rule *rule =
            value_is(value_get(step, "kind"), "vote")
                ? audit_votes_rule(audit->constitution.file, proposal, step)
                : NULL;
        if (rule != NULL && audit_hiding_read(step, rule->mode, true).mode == AUDIT_SECRET &&
            secret_room(rule) < room) {
            room = secret_room(rule);
        }
    }
    return room;
}

bool audit_slate_has(const struct audit_slate *slate, const struct audit_authorship *option)
{
    bool has = false;
    for (uint32_t i = 0; slate != NULL && i < slate->count; i++) {
        has = has || slate->options[i] == option;
    }
    return has;
}

/* Returns true if the first option has more sponsors, or as many and was submitted earlier. */
static bool precedes(const struct audit_authorship *one, const struct audit_authorship *other)
{
    return one->attachment.sponsors != other->attachment.sponsors
               ? one->attachment.sponsors > other->attachment.sponsors
               : one->number < other->number;
}

/* Returns the qualified option that follows `last`, or the first if that is NULL. Returns NULL if
 * there is none. */
static struct audit_authorship *find_next(const struct audit *audit,
                                          const struct audit_authorship *proposal,
                                          const struct audit_authorship *last)
{
    struct audit_authorship *best = NULL;
    for (struct audit_authorship *each = proposal->debate.newest; each != NULL;
         each = each->attachment.earlier) {
        paged_enforce_limit(audit->rights.heap);
        if (audit_attached_is_qualified(each) && (last == NULL || precedes(last, each)) &&
            (best == NULL || precedes(each, best))) {
            best = each;
        }
    }
    return best;
}

/* Returns true if the present track and category of its main proposal still allow the option,
 * and no amendment has changed the option's own track since it qualified. */
static bool fits(const struct audit *audit, const struct audit_authorship *option)
{
    const msgpack_object *steps = value_get(audit_steps_track(option->attachment.main), "steps");
    bool is_taken = false;
    for (uint32_t i = 0; i < value_count(steps); i++) {
        is_taken |= value_lists_text(value_get(value_item(steps, i), "takes"), option->run.track);
    }
    if (audit_eligibility_object(audit, option->attachment.main->election.group,
                                 audit_people_find(&audit->people, audit_candidate(option)),
                                 AUDIT_WAY_BALLOT) != NULL) {
        return false;
    }
    return is_taken && !audit_place_is_outdated(audit, option) &&
           audit_place_find_irreplaceable(audit, option, option->run.track) == NULL;
}

static bool is_member(const struct audit *audit, const struct audit_authorship *nomination)
{
    const struct audit_person *person =
        audit_people_find(&audit->people, audit_candidate(nomination));
    return !person->revoked && (person->active || person->suspended || person->applies);
}

/* Returns the slate of an election's further vote. Those who have left move behind its ballot,
 * unless all have. */
static struct audit_slate without_leavers(const struct audit *audit,
                                          const struct audit_slate *before)
{
    struct audit_slate slate = *before;
    uint32_t staying = 0;
    for (uint32_t i = 0; i < before->running; i++) {
        staying += is_member(audit, before->options[before->won + i]);
    }
    if (staying == 0) {
        return slate;
    }
    uint32_t next_staying = before->won;
    uint32_t next_leaver = before->won + staying;
    for (uint32_t i = 0; i < before->running; i++) {
        struct audit_authorship *option = before->options[before->won + i];
        slate.options[is_member(audit, option) ? next_staying++ : next_leaver++] = option;
    }
    slate.running = staying;
    slate.seats = slate.seats < staying ? slate.seats : staying;
    return slate;
}

/* Returns the proposal's slate. Before the first vote, returns the slate that this vote must
 * have, with or without the proposal's own text. */
static struct audit_slate slate_of(const struct audit *audit, struct audit_authorship *proposal,
                                   bool with_own)
{
    if (proposal->slate != NULL) {
        bool drops_leavers = audit->links.rules >= AUDIT_RULES_FAILURES && is_election(proposal) &&
                             !proposal->slate->is_decided;
        return drops_leavers ? without_leavers(audit, proposal->slate) : *proposal->slate;
    }
    struct audit_slate slate = {.options = {proposal}, .count = with_own && !is_election(proposal)};
    const struct audit_rule *rule =
        audit_votes_rule(audit->constitution.file, proposal, proposal->run.step.map);
    bool takes_options = rule == NULL || rule->method != AUDIT_METHOD_YESNO;
    uint32_t room = takes_options ? room_of(audit, proposal) : 0;
    struct audit_authorship *next = NULL;
    for (uint32_t i = 0; i < CONSIDERED_MAX && slate.count < room &&
                         (next = find_next(audit, proposal, next)) != NULL;
         i++) {
        if (!fits(audit, next)) {
            continue;
        }
        uint32_t place = slate.count++;
        for (; place > 0 && slate.options[place - 1]->number > next->number; place--) {
            slate.options[place] = slate.options[place - 1];
        }
        slate.options[place] = next;
    }
    uint32_t seats = audit_slate_seats(proposal);
    slate.file = audit->constitution.file;
    slate.moment = audit->people.declarations;
    slate.passed = slate.running = slate.count;
    slate.seats = seats < slate.count ? seats : slate.count;
    return slate;
}

static enum conclave_code keep(const struct audit *audit, struct audit_authorship *proposal,
                               const struct audit_slate *slate)
{
    if (proposal->slate == NULL) {
        proposal->slate = paged_allocate(audit->rights.heap, 1, sizeof *proposal->slate);
    }
    if (proposal->slate == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    *proposal->slate = *slate;
    return CONCLAVE_OK;
}

/* --- Votes --- */

static bool is_unopposed(const struct audit_authorship *proposal, const struct audit_slate *slate)
{
    bool is_lone_rival = !is_election(proposal) && !slate->is_decided &&
                         !audit_slate_has(slate, proposal);
    bool has_passed = slate->is_decided || slate->is_casting;
    bool had_rivals = slate->running < slate->count;
    return slate->running <= slate->seats && !is_lone_rival && (has_passed || !had_rivals) &&
           value_get(value_get(proposal->run.step.map, "routes"), "unopposed") != NULL;
}

static bool is_shown_as(const struct audit_authorship *option, const msgpack_object *shown)
{
    struct slice candidate = audit_candidate(option);
    struct slice name = candidate.size > 0 ? candidate : slice_of_text(option->id);
    struct slice id = value_bytes(value_get(shown, "id"));
    bool is_answer = slice_is_text(name, "none") || slice_is_text(name, "abstain");
    return value_is(value_get(shown, "proposal"), option->id) &&
           value_u64(value_get(shown, "proposal_revision"), 0) == option->revision &&
           slice_equal(value_bytes(value_get(shown, "member")), candidate) &&
           slice_equal(id, name) != is_answer;
}

/* Returns what is wrong with the options of a question, or NULL. */
static const char *object_to_ballot(const struct audit_authorship *proposal,
                                    const struct audit_slate *slate, const msgpack_object *shown)
{
    const msgpack_object *options = value_get(shown, "options");
    if (slate->count == 0 || is_unopposed(proposal, slate)) {
        return "needed no vote";
    }
    if (options == NULL) {
        return slate->count == 1 && slate->options[0] == proposal ? NULL : "lacks its options";
    }
    bool same = value_count(options) == slate->running;
    for (uint32_t i = 0; same && i < slate->running; i++) {
        same = is_shown_as(slate->options[slate->won + i], value_item(options, i));
    }
    return !same                                                     ? "has other options"
           : value_u64(value_get(shown, "seats"), 0) != slate->seats ? "has other seats"
                                                                     : NULL;
}

bool audit_slate_shows_only_rivals(const struct audit *audit,
                                   const struct audit_authorship *proposal,
                                   const msgpack_object *shown)
{
    const msgpack_object *options = value_get(shown, "options");
    bool has_own = options == NULL;
    for (uint32_t i = 0; i < value_count(options); i++) {
        has_own = has_own || value_is(value_get(value_item(options, i), "proposal"), proposal->id);
    }
    return !has_own && !is_election(proposal) && audit->links.rules >= AUDIT_RULES_LIFE;
}

bool audit_slate_owes_vote(const struct audit *audit, struct audit_authorship *proposal)
{
    return audit->links.rules >= AUDIT_RULES_LIFE && !is_election(proposal) &&
           proposal->slate == NULL && slate_of(audit, proposal, false).count > 0;
}

enum conclave_code audit_slate_open(struct audit *audit, struct audit_authorship *proposal,
                                    const msgpack_object *shown)
{
    bool is_left_out = false;
    if (proposal->slate == NULL && audit_slate_shows_only_rivals(audit, proposal, shown)) {
        TRY(audit_trial(audit, proposal, AUDIT_TRIAL_VOTE, &is_left_out));
    }
    struct audit_slate slate = slate_of(audit, proposal, !is_left_out);
    const char *objection = object_to_ballot(proposal, &slate, shown);
    if (objection != NULL) {
        return audit_break(audit, AUDIT_INVARIANT_STEPS,
                           "by its sponsors and earlier votes, the ballot of proposal \"%s\" %s",
                           proposal->id, objection);
    }
    if (value_get(shown, "options") == NULL) {
        return CONCLAVE_OK;
    }
    struct audit_question *question = &proposal->run.poll->questions[0];
    if (slate.running == 1 && !question->rule.none && audit->links.rules >= AUDIT_RULES_LIFE) {
        question->rule.skips_unranked = false; /* a sole option can be ranked alone */
    }
    for (uint32_t i = 0; !slate.is_casting && i < slate.running; i++) {
        question->options[i].conditions =
            value_get(audit_steps_track(slate.options[slate.won + i]), "conditions");
    }
    return keep(audit, proposal, &slate);
}

static void decide(struct audit_slate *slate, uint32_t more)
{
    slate->running = slate->seats = slate->won + more;
    slate->won = 0;
    slate->is_casting = slate->is_runoff = false;
    slate->is_decided = true;
    slate->chosen = (uint32_t)((UINT64_C(1) << slate->running) - 1);
}

bool audit_slate_has_winners(const struct audit *audit, const struct audit_authorship *proposal)
{
    return audit->links.rules >= AUDIT_RULES_LIFE && proposal->slate != NULL &&
           proposal->slate->won > 0;
}

void audit_slate_drop_tie(struct audit_authorship *election)
{
    election->slate->passed = election->slate->won;
    decide(election->slate, 0);
    election->run.passed = election->slate->won_in;
    election->run.voted = false;
}

bool audit_slate_is_skipped(const struct audit *audit, struct audit_authorship *proposal)
{
    const struct audit_slate slate = slate_of(audit, proposal, true);
    return slate.count == 0 || is_unopposed(proposal, &slate);
}

enum conclave_code audit_slate_skip(const struct audit *audit, struct audit_authorship *proposal)
{
    struct audit_slate slate = slate_of(audit, proposal, true);
    struct audit_group *group = proposal->election.group;
    if (group != NULL && slate.count == 0) {
        group->waived = group->taken <= group->seat_limit / 2;
    }
    decide(&slate, slate.running);
    return slate.count == 0 ? CONCLAVE_OK : keep(audit, proposal, &slate);
}

void audit_slate_note_step(struct audit *audit, struct audit_authorship *proposal)
{
    if (audit_attached_is_qualified(proposal)) {
        audit_discussion_stir(&audit->rights, proposal->attachment.main, audit->times.now_ms);
    }
    const msgpack_object *takes = value_get(proposal->run.step.map, "takes");
    for (uint32_t i = 0; proposal->slate != NULL && i < value_names(takes); i++) {
        if (audit_attached_kind(audit_file_track(audit->constitution.file, value_name(takes, i))) ==
            AUDIT_ATTACHES_OPTION) {
            audit_slate_release(audit, proposal);
        }
    }
}

static void note_count(const struct audit_slate *slate, const struct audit_poll *poll)
{
    for (uint32_t i = 0; poll->rules >= AUDIT_RULES_BALLOTS && i < slate->running; i++) {
        struct audit_attachment *option = &slate->options[slate->won + i]->attachment;
        option->counted_in = poll;
        option->equals = poll->questions[0].ranking.equals[i];
    }
}

void audit_slate_count(struct audit_authorship *proposal, const struct audit_poll *poll)
{
    const struct audit_question *question = &poll->questions[0];
    const struct audit_ranking *ranking = &question->ranking;
    struct audit_slate *slate = proposal->slate;
    bool passed = strcmp(question->outcome, "passed") == 0;
    if (question->contest.options == 0 || !(passed || strcmp(question->outcome, "tied") == 0)) {
        return;
    }
    ASSERT(slate != NULL && slate->running == question->contest.options);
    note_count(slate, poll);
    const struct audit_slate before = *slate;
    for (uint32_t i = 0; i < before.running; i++) {
        slate->options[before.won + i] = before.options[before.won + ranking->order[i]];
    }
    slate->passed = before.is_casting ? before.passed : before.won + ranking->passed;
    if (passed) {
        decide(slate, ranking->seated);
        return;
    }
    slate->won += ranking->seated;
    slate->seats -= ranking->seated;
    slate->running = ranking->tied;
    slate->is_casting = true;
    slate->is_runoff = false;
}

/* Returns the set of the ballot's candidates who have no seat, and are still members. */
static uint32_t find_losers(const struct audit *audit, const struct audit_slate *slate,
                            const struct audit_ranking *ranking)
{
    uint32_t losers = 0;
    for (uint32_t place = ranking->seated; place < slate->running; place++) {
        const uint32_t option = ranking->order[place];
        if (is_member(audit, slate->options[slate->won + option])) {
            losers |= 1u << option;
        }
    }
    return losers;
}

/* Returns true if fewer than `places` of the losers have more votes than this one. */
static bool is_finalist(const struct audit_ranking *ranking, uint32_t losers, uint32_t option,
                        uint32_t places)
{
    uint32_t better = 0;
    for (uint32_t other = 0; other < LIMIT_OPTIONS; other++) {
        better += audit_set_has(losers, other) && ranking->behind[other] < ranking->behind[option];
    }
    return audit_set_has(losers, option) && better < places;
}

bool audit_slate_run_off(const struct audit *audit, struct audit_authorship *election,
                         const struct audit_poll *poll)
{
    const struct audit_question *question = &poll->questions[0];
    const struct audit_ranking *ranking = &question->ranking;
    struct audit_slate *slate = election->slate;
    if (value_get(value_get(election->run.step.map, "routes"), "runoff") == NULL || slate == NULL ||
        slate->is_decided || poll->cast_count == 0 ||
        (strcmp(question->outcome, "passed") != 0 && strcmp(question->outcome, "failed") != 0)) {
        return false;
    }
    const uint32_t open = slate->seats - ranking->seated;
    const uint32_t losers = find_losers(audit, slate, ranking);
    if (open == 0 || audit_set_count(losers) <= open) {
        return false;
    }
    note_count(slate, poll);
    const struct audit_slate before = *slate;
    uint32_t next = before.won;
    slate->running = 0;
    for (int pass = 0; pass < 3; pass++) { /* the winners, the finalists, and the others */
        for (uint32_t place = 0; place < before.running; place++) {
            const uint32_t option = ranking->order[place];
            int part = 0;
            if (place >= ranking->seated) {
                part = is_finalist(ranking, losers, option, 2 * open) ? 1 : 2;
            }
            if (part == pass) {
                slate->options[next++] = before.options[before.won + option];
                slate->running += pass == 1;
            }
        }
    }
    slate->won += ranking->seated;
    slate->passed = slate->won + slate->running;
    slate->seats = open;
    slate->is_casting = false;
    slate->is_runoff = true;
    return true;
}

/* --- The end --- */

struct audit_authorship *audit_slate_rival(const struct audit_authorship *proposal)
{
    const struct audit_slate *slate = proposal->slate;
    return slate != NULL && slate->is_decided && slate->options[0] != proposal &&
                   !is_election(proposal)
               ? slate->options[0]
               : NULL;
}

void audit_slate_end(struct audit *audit, struct audit_authorship *proposal, bool is_enacted)
{
    static const struct audit_matter never_in_force;
    const struct audit_slate *slate = proposal->slate;
    for (uint32_t i = 0; slate != NULL && i < slate->count; i++) {
        struct audit_authorship *option = slate->options[i];
        if (option == proposal) {
            continue;
        }
        if (is_enacted && slate->is_decided && audit_set_has(slate->chosen, i)) {
            option->accepted_by = option->accepted_by != NULL ? option->accepted_by
                                                              : &never_in_force;
            (void)audit_steps_leave(audit, option, "done");
        } else {
            audit_steps_turn(audit, option, AUDIT_TURN_REJECT);
        }
    }
    audit_slate_release(audit, proposal);
}

void audit_slate_release(const struct audit *audit, struct audit_authorship *proposal)
{
    for (uint32_t i = 0; proposal->slate != nullptr && i < proposal->slate->count; i++) {
        proposal->slate->options[i]->attachment.counted_in = nullptr;
    }
    paged_free(audit->rights.heap, proposal->slate);
    proposal->slate = NULL;
}
