/* See census.h. */
#include "governance/group/census.h"

#include <stdlib.h>

#include "common/base/slice_order.h"
#include "governance/member/member_table.h"

_Static_assert(LIMIT_CONSTITUTION_ITEMS <= UINT8_MAX + 1, "a place in a census is one byte");

/* The wanted labels in one class set (state/labels.h), as places in the census. */
struct matches {
    uint8_t count;
    uint8_t places[LABELS_MAX];
};

static int compare_labels(const void *left, const void *right)
{
    struct slice a = ((const struct census_label *)left)->name;
    struct slice b = ((const struct census_label *)right)->name;
    return slice_compare(a, b);
}

struct census_label *census_find(struct census *census, struct slice name)
{
    const struct census_label wanted = {.name = name};
    return bsearch(&wanted, census->labels, census->count, sizeof wanted, compare_labels);
}

/* Finds labels faster than census_find, because 100,000 members can have a million labels in their
 * class sets. Names with the same hash fall back to the binary search. */
#define INDEX_SLOTS   4096u
#define INDEX_SEVERAL UINT16_MAX
struct index {
    uint16_t slots[INDEX_SLOTS]; /* 0: no label; otherwise 1 + its place, or INDEX_SEVERAL */
};

static uint16_t *index_slot(struct index *index, struct slice name)
{
    uint32_t hash = 0;
    for (size_t i = 0; i < name.size; i++) {
        hash = hash * 31 + name.data[i];
    }
    return &index->slots[hash % INDEX_SLOTS];
}

static void index_build(struct index *index, const struct census *census)
{
    *index = (struct index){0};
    for (uint32_t i = 0; i < census->count; i++) {
        uint16_t *slot = index_slot(index, census->labels[i].name);
        *slot = *slot == 0 ? (uint16_t)(i + 1) : INDEX_SEVERAL;
    }
}

static const struct census_label *index_find(struct index *index, struct census *census,
                                             struct slice name)
{
    uint16_t slot = *index_slot(index, name);
    if (slot == INDEX_SEVERAL) {
        return census_find(census, name);
    }
    return slot > 0 && slice_equal(census->labels[slot - 1].name, name) ? &census->labels[slot - 1]
                                                                        : NULL;
}

/* Fills `sets`, which has an item for each class set, and sets `any` if a set has a wanted label.
 */
static enum conclave_code match_sets(struct census *census, struct matches *sets, bool *any)
{
    struct index index;
    index_build(&index, census);
    *any = false;
    for (uint32_t set = 1; census->count > 0 && set <= census->head->class_sets; set++) {
        struct labels labels;
        enum conclave_code code = class_set_load_near(census->transaction, set, &labels);
        if (code != CONCLAVE_OK) {
            return code;
        }
        for (uint32_t i = 0; i < labels.count; i++) {
            const struct census_label *label = index_find(&index, census, labels.items[i]);
            if (label != NULL) {
                sets[set].places[sets[set].count++] = (uint8_t)(label - census->labels);
                *any = true;
            }
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code note(struct census *census, const struct matches *matches,
                               const struct member_row *row, bool roles)
{
    for (uint32_t i = 0; i < matches->count; i++) {
        struct census_label *label = &census->labels[matches->places[i]];
        if (label->bitmap == NULL && (label->bitmap = calloc(1, census->bitmap_bytes)) == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
        uint8_t *byte = &label->bitmap[row->member / 8];
        uint8_t bit = (uint8_t)(1u << row->member % 8);
        bool known = (*byte & bit) != 0; /* the member has it as a class and as a role */
        *byte |= bit;
        label->in_classes |= !roles;
        label->in_roles |= roles;
        label->counts.taken += !known;
        label->counts.active += !known && row->active;
    }
    return CONCLAVE_OK;
}

static enum conclave_code count_row(struct census *census, const struct matches *sets,
                                    const struct member_row *row)
{
    if (row->class_set > census->head->class_sets || row->role_set > census->head->class_sets) {
        return CONCLAVE_CORRUPT;
    }
    const struct matches *classes = &sets[row->class_set];
    const struct matches *roles = &sets[row->role_set];
    census->active += row->active;
    if (!row->active && classes->count + roles->count > 0) {
        struct member member;
        enum conclave_code code = member_load(census->transaction, row->member, &member);
        if (code != CONCLAVE_OK || !member_may_hold(&member)) {
            return code;
        }
    }
    enum conclave_code code = note(census, classes, row, false);
    return code == CONCLAVE_OK ? note(census, roles, row, true) : code;
}

static enum conclave_code count_rows(struct census *census, const struct matches *sets)
{
    enum conclave_code code = CONCLAVE_OK;
    for (uint32_t chunk = 0; code == CONCLAVE_OK; chunk++) {
        struct member_rows rows;
        code = member_table_read(census->transaction, chunk, &rows);
        for (uint32_t i = 0; code == CONCLAVE_OK && i < rows.count; i++) {
            code = count_row(census, sets, &rows.rows[i]);
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code census_take(struct census *census, bool count_all)
{
    qsort(census->labels, census->count, sizeof census->labels[0], compare_labels);
    census->bitmap_bytes = group_bitmap_bytes(census->head->members);
    struct matches *sets = calloc((size_t)census->head->class_sets + 1, sizeof *sets);
    if (sets == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    bool any;
    enum conclave_code code = match_sets(census, sets, &any);
    if (code == CONCLAVE_OK && (any || count_all)) {
        code = count_rows(census, sets);
    }
    free(sets);
    return code;
}

static void release_kept(void *kept)
{
    census_close(kept);
    free(kept);
}

enum conclave_code census_take_once(struct census *census, bool count_all, struct trial_memo *memo)
{
    if (memo == NULL) {
        return census_take(census, count_all);
    }
    qsort(census->labels, census->count, sizeof census->labels[0], compare_labels);
    struct census *kept = memo->value;
    if (kept == NULL) {
        kept = malloc(sizeof *kept);
        if (kept == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
        *kept = *census;
        *memo = (struct trial_memo){.value = kept, .release = release_kept};
        enum conclave_code code = census_take(kept, count_all);
        if (code != CONCLAVE_OK) {
            return code;
        }
    }
    ASSERT(kept->count == census->count);
    for (uint32_t i = 0; i < census->count; i++) {
        kept->labels[i].name = census->labels[i].name; /* the trial's names have been freed */
        census->labels[i] = kept->labels[i];
    }
    census->bitmap_bytes = kept->bitmap_bytes;
    census->active = kept->active;
    census->is_lent = true;
    return CONCLAVE_OK;
}

bool census_next(const struct census *census, const struct census_label *label, uint32_t *member)
{
    while (label->bitmap != NULL && *member < census->head->members) {
        (*member)++;
        if ((label->bitmap[*member / 8] & 1u << *member % 8) != 0) {
            return true;
        }
    }
    return false;
}

/* Inserts a name into the sorted census. If the census is full, its last name gives way. */
static void choose(struct census *census, struct slice name, bool *more)
{
    if (census_find(census, name) != NULL) {
        return;
    }
    if (census->count == LIMIT_CONSTITUTION_ITEMS) {
        *more = true;
        if (slice_compare(name, census->labels[census->count - 1].name) > 0) {
            return;
        }
        census->count--;
    }
    uint32_t place = census->count++;
    for (; place > 0 && slice_compare(census->labels[place - 1].name, name) > 0; place--) {
        census->labels[place] = census->labels[place - 1];
    }
    census->labels[place] = (struct census_label){.name = name};
}

enum conclave_code census_choose(struct census *census, struct slice after, bool *more)
{
    *more = false;
    for (uint32_t set = 1; set <= census->head->class_sets; set++) {
        struct labels labels;
        enum conclave_code code = class_set_load_near(census->transaction, set, &labels);
        if (code != CONCLAVE_OK) {
            return code;
        }
        for (uint32_t i = 0; i < labels.count; i++) {
            if (after.size == 0 || slice_compare(labels.items[i], after) > 0) {
                choose(census, labels.items[i], more);
            }
        }
    }
    return CONCLAVE_OK;
}

void census_close(struct census *census)
{
    for (uint32_t i = 0; !census->is_lent && i < census->count; i++) {
        free(census->labels[i].bitmap);
    }
    census->count = 0;
}
