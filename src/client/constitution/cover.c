/* See cover.h. */
#include "client/constitution/cover.h"

#include <string.h>

/* --- Kinds --- */

static bool fill_kinds(struct cover *cover, struct scope *scope, const uint32_t *numbers,
                       const uint64_t *const sets[COVER_SETS])
{
    const struct census *census = cover->census;
    size_t size = (size_t)census->count + cover->kind_count;
    uint32_t *ranks = scope_allocate(scope, size, sizeof *ranks);
    uint64_t *sums = scope_allocate(scope, size, sizeof *sums);
    if (ranks == NULL || sums == NULL) {
        return false;
    }
    for (uint32_t rank = 0; rank < census->count; rank++) {
        cover->kinds[numbers[rank]].count++;
    }
    size_t used = 0;
    for (uint32_t i = 0; i < cover->kind_count; i++) {
        size_t count = cover->kinds[i].count;
        cover->kinds[i] =
            (struct cover_kind){.ranks = ranks + used, .sums = sums + used, .absent = COVER_NONE};
        used += count + 1;
    }
    for (uint32_t rank = 0; rank < census->count; rank++) {
        struct cover_kind *kind = &cover->kinds[numbers[rank]];
        for (uint32_t set = 0; kind->count == 0 && set < COVER_SETS; set++) {
            kind->sets |= (uint32_t)census_has(sets[set], rank) << set;
        }
        kind->sums[kind->count + 1] = kind->sums[kind->count] + census->members[rank].weight;
        kind->ranks[kind->count++] = rank;
    }
    return true;
}

bool cover_init(struct cover *cover, struct scope *scope, const struct census *census,
                const uint64_t *const sets[COVER_SETS], uint64_t budget)
{
    uint32_t *numbers = scope_allocate(scope, census->count + 1u, sizeof *numbers);
    uint32_t count =
        numbers == NULL ? 0 : census_partition(census, sets, COVER_SETS, UINT32_MAX, numbers);
    if (count == 0) {
        return false;
    }
    *cover = (struct cover){.census = census,
                            .kinds = scope_allocate(scope, count, sizeof *cover->kinds),
                            .kind_count = count,
                            .budget = budget,
                            .is_exact = true,
                            .taken = scope_allocate(scope, count, sizeof *cover->taken),
                            .limits = scope_allocate(scope, count, sizeof *cover->limits),
                            .trial = scope_allocate(scope, count, sizeof *cover->trial)};
    return cover->kinds != NULL && cover->taken != NULL && cover->limits != NULL &&
           cover->trial != NULL && fill_kinds(cover, scope, numbers, sets);
}

/* Returns the weight of the `count` heaviest members who are present. */
static uint64_t weight_of(const struct cover_kind *kind, uint32_t count)
{
    if (count <= kind->absent) {
        return kind->sums[count];
    }
    return kind->sums[count + 1] - (kind->sums[kind->absent + 1] - kind->sums[kind->absent]);
}

/* Returns how many present members come before `rank`. */
static uint32_t count_before(const struct cover_kind *kind, uint32_t rank)
{
    uint32_t low = 0;
    for (uint32_t high = kind->count; low < high;) {
        uint32_t middle = low + (high - low) / 2;
        if (kind->ranks[middle] < rank) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low - (kind->absent < low);
}

struct cover_demand cover_total(const struct cover *cover)
{
    struct cover_demand total = {.weight = 0};
    for (uint32_t i = 0; i < cover->kind_count; i++) {
        const struct cover_kind *kind = &cover->kinds[i];
        for (uint32_t sets = kind->sets; sets != 0; sets &= sets - 1) {
            total.heads[__builtin_ctz(sets)] += cover_present(kind);
        }
        total.weight += cover_is_in(kind, COVER_WEIGHTED) ? weight_of(kind, cover_present(kind))
                                                          : 0;
    }
    return total;
}

bool cover_spend(struct cover *cover)
{
    cover->is_exact = cover->is_exact && cover->budget >= cover->kind_count;
    cover->budget -= cover->is_exact ? cover->kind_count : cover->budget;
    return cover->is_exact;
}

/* --- Greedy choices. They add to cover->trial. --- */

static uint32_t heads_in(const struct cover *cover, const uint32_t *counts, uint32_t set)
{
    uint32_t heads = 0;
    for (uint32_t i = 0; i < cover->kind_count; i++) {
        heads += cover_is_in(&cover->kinds[i], set) ? counts[i] : 0;
    }
    return heads;
}

/* Returns the trial's count of a kind after adding its members before `rank`, if they are in both
 * `set` and the weighted set. */
static uint32_t count_with(const struct cover *cover, uint32_t i, uint32_t set, uint32_t rank)
{
    const struct cover_kind *kind = &cover->kinds[i];
    if (!cover_is_in(kind, set) || !cover_is_in(kind, COVER_WEIGHTED)) {
        return cover->trial[i];
    }
    uint32_t count = count_before(kind, rank);
    count = count > cover->limits[i] ? cover->limits[i] : count;
    return count > cover->trial[i] ? count : cover->trial[i];
}

static bool is_enough(const struct cover *cover, const struct cover_demand *demand, uint32_t set,
                      uint32_t rank)
{
    uint32_t heads = 0;
    uint64_t weight = 0;
    for (uint32_t i = 0; i < cover->kind_count; i++) {
        if (cover_is_in(&cover->kinds[i], set)) {
            uint32_t count = count_with(cover, i, set, rank);
            heads += count;
            weight += weight_of(&cover->kinds[i], count);
        }
    }
    return heads >= demand->heads[set] && (set != COVER_WEIGHTED || weight >= demand->weight);
}

/* Meets the demand of one set, first with the heaviest members of the weighted set. Returns false
 * if the set is too small. */
static bool fill_set(struct cover *cover, const struct cover_demand *demand, uint32_t set)
{
    uint32_t low = 0;
    for (uint32_t high = cover->census->count; low < high;) {
        uint32_t middle = low + (high - low) / 2;
        if (is_enough(cover, demand, set, middle)) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    for (uint32_t i = 0; i < cover->kind_count; i++) {
        cover->trial[i] = count_with(cover, i, set, low);
    }
    uint32_t heads = heads_in(cover, cover->trial, set);
    for (uint32_t i = 0; i < cover->kind_count && heads < demand->heads[set]; i++) {
        uint32_t left = cover_is_in(&cover->kinds[i], set) ? cover->limits[i] - cover->trial[i] : 0;
        uint32_t added = left < demand->heads[set] - heads ? left : demand->heads[set] - heads;
        cover->trial[i] += added;
        heads += added;
    }
    return is_enough(cover, demand, set, 0);
}

/* Extends the members taken so far until they meet the demands of `sets`, a bitmap, and then of
 * the weighted set. Returns their number, or COVER_NONE. It is the least if no member who is left
 * is in two of `sets`. */
static uint32_t complete(struct cover *cover, const struct cover_demand *demand, uint32_t sets)
{
    memcpy(cover->trial, cover->taken, cover->kind_count * sizeof *cover->trial);
    for (; sets != 0; sets &= sets - 1) {
        if (!fill_set(cover, demand, (uint32_t)__builtin_ctz(sets))) {
            return COVER_NONE;
        }
    }
    if (!fill_set(cover, demand, COVER_WEIGHTED)) {
        return COVER_NONE;
    }
    uint32_t size = 0;
    for (uint32_t i = 0; i < cover->kind_count; i++) {
        size += cover->trial[i];
    }
    return size;
}

/* --- The search --- */

/* What the members taken so far still lack, apart from the weighted set. */
struct shortage {
    uint32_t sets; /* a bitmap */
    uint32_t heads[COVER_SETS];
};

static struct shortage find_shortage(const struct cover *cover, const struct cover_demand *demand)
{
    struct shortage shortage = {.sets = 0};
    for (uint32_t set = COVER_WEIGHTED + 1; set < COVER_SETS; set++) {
        uint32_t heads = demand->heads[set] == 0 ? 0 : heads_in(cover, cover->taken, set);
        if (heads < demand->heads[set]) {
            shortage.sets |= 1u << set;
            shortage.heads[set] = demand->heads[set] - heads;
        }
    }
    return shortage;
}

/* Returns how many of the short sets one more member of a kind would help. */
static uint32_t helped_by(const struct cover *cover, uint32_t i, const struct shortage *shortage)
{
    return cover->taken[i] == cover->limits[i]
               ? 0
               : (uint32_t)__builtin_popcount(cover->kinds[i].sets & shortage->sets);
}

/* Returns the kind that helps the most sets, or COVER_NONE if none helps two. */
static uint32_t choose_kind(const struct cover *cover, const struct shortage *shortage)
{
    uint32_t best = COVER_NONE;
    for (uint32_t i = 0, most = 1; i < cover->kind_count; i++) {
        if (helped_by(cover, i, shortage) > most) {
            best = i;
            most = helped_by(cover, i, shortage);
        }
    }
    return best;
}

/* Returns a lower bound, by filling all open places as if any member could fill any of them. */
static uint32_t bound_by_places(const struct cover *cover, const struct shortage *shortage)
{
    uint32_t helpers[COVER_SETS] = {0}; /* by the number of sets that they help */
    uint32_t size = 0;
    uint32_t places = 0;
    for (uint32_t i = 0; i < cover->kind_count; i++) {
        helpers[helped_by(cover, i, shortage)] += cover->limits[i] - cover->taken[i];
        size += cover->taken[i];
    }
    for (uint32_t set = 0; set < COVER_SETS; set++) {
        places += shortage->heads[set];
    }
    for (uint32_t helped = COVER_SETS - 1; helped > 0 && places > 0; helped--) {
        uint32_t needed = (places + helped - 1) / helped;
        size += needed < helpers[helped] ? needed : helpers[helped];
        places = needed <= helpers[helped] ? 0 : places - helpers[helped] * helped;
    }
    return size;
}

/* Returns a lower bound for the choices that include the members taken, or `best` if that is not
 * more. */
static uint32_t find_bound(struct cover *cover, const struct cover_demand *demand,
                           const struct shortage *shortage, uint32_t best)
{
    uint32_t bound = bound_by_places(cover, shortage);
    for (uint32_t sets = shortage->sets; sets != 0 && bound < best; sets &= sets - 1) {
        uint32_t least = complete(cover, demand, sets & ~(sets - 1));
        bound = least > bound ? least : bound;
    }
    return bound < best ? bound : best;
}

/* Lowers `best` to the fewest members who include those taken. Each level of the recursion settles
 * a kind, and costs budget. */
static void search(struct cover *cover, const struct cover_demand *demand, uint32_t *best)
{
    struct shortage shortage = find_shortage(cover, demand);
    uint32_t greedy = complete(cover, demand, shortage.sets);
    uint32_t i = choose_kind(cover, &shortage);
    *best = greedy < *best ? greedy : *best;
    if (greedy == COVER_NONE || i == COVER_NONE) {
        return;
    }
    uint32_t bound = find_bound(cover, demand, &shortage, *best);
    uint32_t taken = cover->taken[i];
    uint32_t limit = cover->limits[i];
    uint32_t most = taken; /* more of this kind would help none of the short sets */
    for (uint32_t set = 0; set < COVER_SETS; set++) {
        if (cover_is_in(&cover->kinds[i], set) && taken + shortage.heads[set] > most) {
            most = taken + shortage.heads[set] < limit ? taken + shortage.heads[set] : limit;
        }
    }
    /* The first branch takes at least `most` of this kind, and the others exactly `count`. */
    for (uint32_t count = most + 1; count-- > taken && bound < *best && cover_spend(cover);) {
        cover->taken[i] = count;
        cover->limits[i] = count == most ? limit : count;
        search(cover, demand, best);
        /* What holds for all smaller counts together spares looking at each. */
        cover->taken[i] = taken;
        cover->limits[i] = count > taken ? count - 1 : taken;
        bound = find_bound(cover, demand, &shortage, *best);
    }
    cover->limits[i] = limit;
}

static void take_nobody(struct cover *cover)
{
    for (uint32_t i = 0; i < cover->kind_count; i++) {
        cover->taken[i] = 0;
        cover->limits[i] = cover_present(&cover->kinds[i]);
    }
}

uint32_t cover_fewest(struct cover *cover, const struct cover_demand *demand, uint32_t first,
                      uint32_t known)
{
    take_nobody(cover);
    if (first != COVER_NONE) {
        ASSERT(cover->limits[first] > 0);
        cover->taken[first] = 1;
    }
    search(cover, demand, &known);
    return known;
}

uint32_t cover_fewest_without(struct cover *cover, const struct cover_demand *demand,
                              uint32_t spared, uint32_t known)
{
    take_nobody(cover);
    if (spared != COVER_NONE) {
        ASSERT(cover->limits[spared] > 0);
        cover->limits[spared]--;
    }
    search(cover, demand, &known);
    return known;
}
