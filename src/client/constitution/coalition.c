/* Turns the steps of a track and the policy of its vote into demands for cover.h. The rules are
 * those of docs/reference/SEMANTICS.md and docs/guides/TRACKS.md. See coalition.h. */
#include "client/constitution/coalition.h"

#include <string.h>

enum set {
    SET_VOTERS = COVER_WEIGHTED,
    SET_VETO,
    SET_EXPERTS,
    SET_MANAGERS,
    SET_AUTHORS,
    SET_ALL,
    SET_REVIEWS /* plus the index of the step */
};

_Static_assert(SET_REVIEWS + LIMIT_STEPS + 1 <= COVER_SETS, "each review needs a set");

struct counting {
    struct answer track, policy;
    size_t step_count;
    struct cover cover;
    struct cover_demand total; /* of the sets, without the recused member */
    uint32_t author;           /* the author's kind; COVER_NONE: an applicant */
    struct coalition result;
    uint64_t *alone;
};

static uint32_t least(uint64_t a, uint64_t b)
{
    return (uint32_t)(a < b ? a : b);
}

static uint64_t greatest(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

/* Returns a - b, or 0 if that is negative. */
static uint32_t surplus(uint32_t a, uint64_t b)
{
    return a - least(a, b);
}

/* --- Reading a track --- */

static size_t find_step(struct answer track, const char *kind)
{
    answer_foreach (step, track, "steps") {
        if (answer_is(step, "kind", kind)) {
            return step_index;
        }
    }
    return SIZE_MAX;
}

size_t coalition_step_count(struct answer track)
{
    size_t enact = find_step(track, "enact");
    return least(enact != SIZE_MAX ? enact : find_step(track, "vote") + 1, LIMIT_STEPS + 1);
}

struct answer coalition_vote_step(struct answer track)
{
    return answer_item(answer_at(track, "steps"), find_step(track, "vote"));
}

/* Returns a list of groups, also for a single name. */
static struct answer names_or(struct answer names, const char *otherwise)
{
    return answer_count(names, "") > 0
               ? names
               : answer_own(names.scope,
                            json_pack("[s]", json_is_string(names.json) ? answer_text(names, "")
                                                                        : otherwise));
}

struct answer coalition_step_groups(struct answer step)
{
    return names_or(answer_at(step, answer_has(step, "by") ? "by" : "classes"), "members");
}

struct answer coalition_authors(struct answer track)
{
    return names_or(answer_at(track, "from"),
                    answer_has(track, "admits") ? "applicants" : "members");
}

bool coalition_falls_back(const struct census *census, struct answer track)
{
    bool can_vote = !answer_contains(track, "may", "rules");
    answer_foreach (group, coalition_step_groups(coalition_vote_step(track)), "") {
        can_vote = can_vote || answer_is(group, "", "members") ||
                   census_can_vote(census, answer_text(group, ""));
    }
    return !can_vote;
}

/* --- The sets --- */

/* Returns the managers of a track, without those whom its fixed effects name, by id or by group,
 * and without the holders of `group`. */
static uint64_t *find_managers(const struct census *census, struct answer track, const char *group)
{
    uint64_t *managers = census_groups(census, answer_at(track, "managers"), CENSUS_ACTING);
    uint64_t *named = census_nobody(census, track.scope);
    json_t *ids = scope_json(track.scope, json_object());
    census_remove(census, managers, group == NULL ? NULL : census_holders(census, group));
    answer_foreach (effect, track, "effects") {
        struct answer body =
            answer_borrow(track.scope, json_object_iter_value(json_object_iter(effect.json)));
        census_remove(census, managers, census_holders(census, answer_text(body, "group")));
        (void)json_object_set_new(ids, answer_text(body, "id"), json_true());
        answer_foreach (member, body, "members") {
            (void)json_object_set_new(ids, answer_text(member, ""), json_true());
        }
    }
    for (uint32_t rank = 0; rank < census->count && json_object_size(ids) > 0; rank++) {
        if (census_has(managers, rank) && json_object_get(ids, census->members[rank].id) != NULL) {
            census_put(named, rank);
        }
    }
    census_remove(census, managers, named);
    return managers;
}

/* Returns the reviewers of a step. On the amending track, invitees who have not joined do not
 * count. If none of its voters has joined, all members review instead. */
static uint64_t *find_reviewers(const struct census *census, struct answer track,
                                struct answer step)
{
    uint64_t *reviewers = census_groups(census, coalition_step_groups(step), CENSUS_VOTING);
    if (!answer_contains(track, "may", "rules")) {
        return reviewers;
    }
    uint64_t *voters =
        census_groups(census, coalition_step_groups(coalition_vote_step(track)), CENSUS_VOTING);
    census_remove_invitees(census, voters);
    if (census_count(census, voters) == 0) {
        reviewers = census_group(census, track.scope, "members", CENSUS_ACTING);
    }
    census_remove_invitees(census, reviewers);
    return reviewers;
}

static void find_sets(const struct census *census, const struct counting *counting,
                      const char *group, const uint64_t *sets[COVER_SETS])
{
    struct answer track = counting->track;
    struct scope *scope = track.scope;
    bool falls_back = coalition_falls_back(census, track);
    const uint64_t *all = census_group(census, scope, "members", CENSUS_ACTING);
    sets[SET_ALL] = all;
    sets[SET_MANAGERS] = find_managers(census, track, group);
    sets[SET_AUTHORS] = falls_back ? all
                                   : census_groups(census, coalition_authors(track), CENSUS_ACTING);
    for (size_t i = 0; i < counting->step_count; i++) {
        struct answer step = answer_item(answer_at(track, "steps"), i);
        if (answer_is(step, "kind", "vote")) {
            sets[SET_VOTERS] =
                falls_back ? all
                           : census_groups(census, coalition_step_groups(step), CENSUS_VOTING);
        } else if (answer_is(step, "kind", "review")) {
            sets[SET_REVIEWS + i] = find_reviewers(census, track, step);
        }
    }
    uint64_t *veto =
        census_group(census, scope, answer_text(counting->policy, "veto.class"), CENSUS_VOTING);
    uint64_t *outsiders = census_group(census, scope, "members", CENSUS_ACTING);
    census_remove(census, outsiders, sets[SET_VOTERS]);
    census_remove(census, veto, outsiders);
    sets[SET_VETO] = veto;
    sets[SET_EXPERTS] = census_group(
        census, scope, answer_format(counting->policy, "[expert:{experts.domain}]"), CENSUS_VOTING);
}

/* --- The vote --- */

/* Returns the least whole number that is at least a share [n, d] of `total`, or 0 for no share. */
static uint64_t share_of(struct answer share, uint64_t total)
{
    uint64_t denominator = answer_u64(share, "1");
    return denominator == 0
               ? 0
               : (uint64_t)(((unsigned __int128)total * answer_u64(share, "0") + denominator - 1) /
                            denominator);
}

/* Returns the least weight in favour that passes, of the weight `total`. The others vote against,
 * or not at all. The result is above `total` if nothing passes. */
static uint64_t support_needed(struct answer policy, uint64_t total, bool is_opposed)
{
    bool is_score = answer_is(policy, "method", "score");
    bool is_eligible = answer_is(policy, "base", "eligible");
    bool must_exceed = answer_is(policy, "pass.2", ">");
    uint64_t top = is_score ? answer_u64(policy, "max") : 1;
    uint64_t bottom = is_score ? answer_u64(policy, "min") : 0;
    uint64_t numerator = answer_u64(policy, "pass.0");
    uint64_t denominator = answer_u64(policy, "pass.1");
    uint64_t low = 1;
    for (uint64_t high = total + 1; low < high;) {
        uint64_t yes = low + (high - low) / 2;
        uint64_t no = is_opposed ? total - yes : 0;
        unsigned __int128 have = (unsigned __int128)(yes * top + no * bottom) * denominator;
        unsigned __int128 need = (unsigned __int128)(is_eligible ? total : yes + no) * top *
                                 numerator;
        bool is_tie = !is_score && yes == no && 2 * numerator >= denominator;
        if (!is_tie && have >= need + must_exceed) {
            high = yes;
        } else {
            low = yes + 1;
        }
    }
    return low;
}

/* Returns the heads or the weight that the quorum needs, or 0 if it does not count `what`. */
static uint64_t quorum_needed(const struct counting *counting, const char *what, uint64_t total)
{
    return answer_is(counting->policy, "quorum.2", what)
               ? share_of(answer_at(counting->policy, "quorum"), total)
               : 0;
}

uint64_t coalition_least_ballots(struct answer track, struct answer policy)
{
    struct answer vote = coalition_vote_step(track);
    bool is_secret = answer_is(policy, "hidden", "secret") || answer_is(vote, "hidden", "secret");
    return is_secret ? greatest(answer_u64(vote, "least"), LIMIT_SECRET_LEAST) : 0;
}

/* Returns how many must vote. With too few voters for a secret vote, the figures are those of an
 * open one, and the plan has a warning. */
static uint32_t ballots_needed(const struct counting *counting)
{
    uint32_t voters = counting->total.heads[SET_VOTERS];
    uint64_t ballots = coalition_least_ballots(counting->track, counting->policy);
    return (uint32_t)greatest(quorum_needed(counting, "heads", voters),
                              ballots <= voters ? ballots : 0);
}

static void demand_vote(const struct counting *counting, bool is_opposed,
                        struct cover_demand *demand)
{
    const struct cover_demand *total = &counting->total;
    struct answer policy = counting->policy;
    demand->heads[SET_VOTERS] = ballots_needed(counting);
    demand->weight = greatest(support_needed(policy, total->weight, is_opposed),
                              quorum_needed(counting, "weight", total->weight));
    demand->heads[SET_EXPERTS] = least(answer_u64(policy, "experts.approvals"), LIMIT_MEMBERS + 1);
    if (is_opposed) {
        uint64_t vetoes = share_of(answer_at(policy, "veto.revise"), total->heads[SET_VETO]);
        demand->heads[SET_VETO] = vetoes == 0 ? 0 : surplus(total->heads[SET_VETO] + 1, vetoes);
        demand->heads[SET_EXPERTS] = (uint32_t)greatest(
            demand->heads[SET_EXPERTS],
            surplus(total->heads[SET_EXPERTS], answer_u64(policy, "experts.objections")));
    }
}

/* --- Reviews and discussions --- */

static uint32_t author_in(const struct counting *counting, uint32_t set)
{
    return counting->author != COVER_NONE &&
           cover_is_in(&counting->cover.kinds[counting->author], set);
}

struct review {
    uint32_t set;
    uint32_t reviewers; /* without the author */
    uint32_t approvals;
    uint32_t objections; /* how many it survives */
    bool ends_late;      /* it also ends at its deadline */
};

static struct review review_at(const struct counting *counting, struct answer step, size_t index)
{
    uint32_t set = (uint32_t)(SET_REVIEWS + index);
    uint32_t reviewers = counting->total.heads[set] - author_in(counting, set);
    bool is_capped = answer_contains(counting->track, "may", "rules");
    return (struct review){
        .set = set,
        .reviewers = reviewers,
        .approvals = least(answer_u64(step, "approvals"), is_capped ? reviewers : LIMIT_MEMBERS),
        .objections = answer_is(step, "objections", "ignore")
                          ? reviewers
                          : least(answer_u64(step, "objections"), reviewers),
        .ends_late = answer_is(step, "late", "next")};
}

/* Returns whether one concern can hold up a step for ever, because no manager can resolve it. */
static bool yields_to_concern(const struct counting *counting, struct answer step)
{
    return answer_is(step, "kind", "discussion") && !answer_is(step, "late", "next") &&
           counting->total.heads[SET_MANAGERS] == 0 &&
           !answer_contains(counting->track, "managers", "author");
}

/* --- Passing --- */

static struct cover_demand demand_to_pass(const struct counting *counting, bool is_opposed)
{
    struct cover_demand demand = {.weight = 0};
    demand_vote(counting, is_opposed, &demand);
    demand.heads[SET_MANAGERS] = is_opposed ? counting->total.heads[SET_MANAGERS] : 0;
    for (size_t i = 0; i < counting->step_count; i++) {
        struct answer step = answer_item(answer_at(counting->track, "steps"), i);
        if (answer_is(step, "kind", "review")) {
            struct review review = review_at(counting, step, i);
            uint32_t to_outlast = is_opposed ? review.reviewers - review.objections : 0;
            demand.heads[review.set] =
                author_in(counting, review.set) +
                (review.ends_late ? least(review.approvals, to_outlast) : review.approvals);
        } else if (is_opposed && yields_to_concern(counting, step) &&
                   answer_u64(step, "at_least") > 0) {
            demand.heads[SET_ALL] = counting->total.heads[SET_ALL];
        }
    }
    return demand;
}

static void mark_alone(const struct counting *counting, const struct cover_demand *demand)
{
    const struct cover *cover = &counting->cover;
    for (uint32_t i = 0; i < cover->kind_count; i++) {
        const struct cover_kind *kind = &cover->kinds[i];
        bool is_enough = cover_is_in(kind, SET_VOTERS) &&
                         (counting->author == COVER_NONE || counting->author == i);
        for (uint32_t set = 0; set < COVER_SETS && is_enough; set++) {
            is_enough = demand->heads[set] <= cover_is_in(kind, set);
        }
        for (uint32_t k = 0;
             is_enough && k < kind->count && kind->sums[k + 1] - kind->sums[k] >= demand->weight;
             k++) {
            /* If the absent member has an equal, either of them can be the one who stays. */
            bool has_equal = k + 1 < kind->count && kind->sums[k + 2] - kind->sums[k + 1] ==
                                                        kind->sums[k + 1] - kind->sums[k];
            census_put(k != kind->absent || has_equal ? counting->alone : NULL, kind->ranks[k]);
        }
    }
}

/* --- Blocking --- */

static void offer_block(struct counting *counting, enum coalition_way way, uint32_t heads)
{
    struct coalition *result = &counting->result;
    if (heads < result->block) {
        result->block = heads;
        result->ways = 0;
    }
    result->ways |= heads == result->block && heads != COVER_NONE ? (unsigned)way : 0;
}

/* Offers to leave fewer than `needed` supporters in a set. The author always supports. */
static void offer_set(struct counting *counting, enum coalition_way way, uint32_t set,
                      uint32_t needed)
{
    if (needed > author_in(counting, set)) {
        offer_block(counting, way, counting->total.heads[set] - needed + 1);
    }
}

static void offer_weight(struct counting *counting, enum coalition_way way, uint64_t needed)
{
    if (needed > 0) {
        offer_block(counting, way,
                    cover_fewest_by_weight(&counting->cover, counting->total.weight - needed + 1,
                                           counting->author));
    }
}

/* `demand` is that for passing against all others, and it can be met. */
static void count_block(struct counting *counting, const struct cover_demand *demand)
{
    uint64_t weight = counting->total.weight;
    offer_set(counting, COALITION_MANAGER, SET_MANAGERS, demand->heads[SET_MANAGERS]);
    offer_set(counting, COALITION_QUORUM, SET_VOTERS, demand->heads[SET_VOTERS]);
    offer_set(counting, COALITION_VETO, SET_VETO, demand->heads[SET_VETO]);
    offer_set(counting, COALITION_EXPERTS, SET_EXPERTS, demand->heads[SET_EXPERTS]);
    offer_weight(counting, COALITION_VOTE, support_needed(counting->policy, weight, true));
    offer_weight(counting, COALITION_QUORUM, quorum_needed(counting, "weight", weight));
    for (size_t i = 0; i < counting->step_count; i++) {
        struct answer step = answer_item(answer_at(counting->track, "steps"), i);
        if (answer_is(step, "kind", "review")) {
            struct review review = review_at(counting, step, i);
            uint32_t needed = (uint32_t)greatest(review.reviewers - review.objections,
                                                 review.ends_late ? 0 : review.approvals);
            offer_set(counting, COALITION_REVIEW, review.set,
                      needed + author_in(counting, review.set));
        } else if (yields_to_concern(counting, step)) {
            offer_set(counting, COALITION_CONCERN, SET_ALL, counting->total.heads[SET_ALL]);
        }
    }
}

/* --- All authors, and all recused members --- */

static void count_for_author(struct counting *counting)
{
    struct coalition *result = &counting->result;
    struct cover_demand opposed = demand_to_pass(counting, true);
    struct cover_demand unopposed = demand_to_pass(counting, false);
    bool is_possible = opposed.weight <= counting->total.weight;
    for (uint32_t set = 0; set < COVER_SETS; set++) {
        is_possible = is_possible && opposed.heads[set] <= counting->total.heads[set];
    }
    if (is_possible) {
        result->pass = cover_fewest(&counting->cover, &opposed, counting->author, result->pass);
        result->unopposed =
            cover_fewest(&counting->cover, &unopposed, counting->author, result->unopposed);
        count_block(counting, &opposed);
        if (result->pass == 1) {
            mark_alone(counting, &opposed);
        }
    }
}

/* Returns false if the budget has run out and there is a result. */
static bool goes_on(struct counting *counting)
{
    return cover_spend(&counting->cover) || counting->result.pass == COVER_NONE;
}

static void count_for_authors(struct counting *counting, uint32_t least_voters)
{
    struct cover *cover = &counting->cover;
    counting->total = cover_total(cover);
    if (counting->total.heads[SET_VOTERS] < least_voters) {
        return;
    }
    counting->author = COVER_NONE;
    if (answer_contains(coalition_authors(counting->track), "", "applicants")) {
        count_for_author(counting);
    }
    for (uint32_t i = 0; i < cover->kind_count; i++) {
        if (cover_is_in(&cover->kinds[i], SET_AUTHORS) && cover_present(&cover->kinds[i]) > 0 &&
            goes_on(counting)) {
            counting->author = i;
            count_for_author(counting);
        }
    }
}

/* Tries one recused member of each kind and weight. */
static void count_for_recused(struct counting *counting)
{
    struct cover *cover = &counting->cover;
    for (struct cover_kind *kind = cover->kinds; kind < cover->kinds + cover->kind_count; kind++) {
        uint64_t tried_weight = 0;
        for (uint32_t k = 0; k < kind->count && (k == 0 || cover->is_exact); k++) {
            uint64_t weight = kind->sums[k + 1] - kind->sums[k];
            if (weight != tried_weight && goes_on(counting)) {
                kind->absent = k;
                count_for_authors(counting, 2);
            }
            tried_weight = weight;
        }
        kind->absent = COVER_NONE;
    }
}

struct coalition coalition_count(const struct census *census,
                                 const struct coalition_question *question, uint64_t *alone)
{
    struct scope scope = {.parent = census->scope};
    struct counting counting = {
        .track = answer_borrow(&scope, question->track.json),
        .policy = answer_borrow(&scope, question->policy.json),
        .step_count = coalition_step_count(question->track),
        .result = {.pass = COVER_NONE, .unopposed = COVER_NONE, .block = COVER_NONE}};
    counting.alone = alone;
    const uint64_t *sets[COVER_SETS] = {NULL};
    find_sets(census, &counting, question->group, sets);
    counting.result.voters = census_count(census, sets[SET_VOTERS]);
    if (cover_init(&counting.cover, &scope, census, sets, question->budget)) {
        if (answer_has(counting.track, "recuse")) {
            count_for_recused(&counting);
        } else {
            count_for_authors(&counting, 1);
        }
        counting.result.is_exact = counting.cover.is_exact || counting.result.pass == COVER_NONE;
    }
    scope_clear(&scope);
    return counting.result;
}
