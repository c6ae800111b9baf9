/* See census.h. */
#include "governance/group/census.h"

#include <stdlib.h>

#include "common/base/memory.h"
#include "common/base/slice_order.h"
#include "governance/member/member_table.h"
#include "governance/state/set_reader.h"

#define WINDOW_BYTES 64u
static_assert(GROUP_BLOCK_BYTES % WINDOW_BYTES == 0, "the last window ends within a bitmap");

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

/* A census while it is taken. */
struct search {
    struct census *census;
    bool found; /* some class set has a wanted label */
    bool more;  /* census_choose had no room for a label */
    struct slice after;
};

static enum conclave_code find_place(void *context, struct slice name, uint16_t *place)
{
    struct search *search = context;
    const struct census_label *label = census_find(search->census, name);
    *place = label == NULL ? PLACE_NONE : (uint16_t)(label - search->census->labels);
    search->found = search->found || label != NULL;
    return CONCLAVE_OK;
}

/* The next bytes of all bitmaps. Setting bits here is several times faster than in the bitmaps
 * themselves, each of which is on another page of memory. */
struct window {
    size_t offset; /* of its first byte in a bitmap */
    uint8_t labels[LIMIT_CONSTITUTION_ITEMS][WINDOW_BYTES];
};

/* Moves the window's bits into the census. */
static enum conclave_code flush(struct census *census, struct window *window)
{
    for (uint32_t i = 0; i < census->count; i++) {
        struct census_label *label = &census->labels[i];
        if (label->counts.taken == 0) {
            continue;
        }
        if (label->bitmap == NULL &&
            (label->bitmap = memory_allocate_zeroed(1, census->bitmap_bytes)) == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
        memcpy(label->bitmap + window->offset, window->labels[i], WINDOW_BYTES);
    }
    memset(window->labels, 0, census->count * sizeof window->labels[0]);
    return CONCLAVE_OK;
}

/* Counts a member once for each of the labels, which can be both a class and a role. */
static void mark(struct census *census, struct window *window, struct member_row row,
                 const struct places *places, bool are_roles)
{
    const size_t byte = row.member / 8 % WINDOW_BYTES;
    const uint8_t bit = (uint8_t)(1u << row.member % 8);
    const uint32_t count = places->count;
    for (uint32_t i = 0; i < count; i++) {
        struct census_label *label = &census->labels[places->items[i]];
        uint8_t *bits = &window->labels[places->items[i]][byte];
        if ((*bits & bit) == 0) {
            label->counts.taken++;
            label->counts.active += row.active;
            *bits |= bit;
        }
        *(are_roles ? &label->in_roles : &label->in_classes) = true;
    }
}

static enum conclave_code note(struct census *census, struct window *window,
                               const struct member_row *row, const struct places *classes,
                               const struct places *roles)
{
    size_t offset = (size_t)row->member / 8 / WINDOW_BYTES * WINDOW_BYTES;
    enum conclave_code code = offset == window->offset ? CONCLAVE_OK : flush(census, window);
    window->offset = offset;
    mark(census, window, *row, classes, false);
    mark(census, window, *row, roles, true);
    return code;
}

static enum conclave_code count_row(struct census *census, struct set_reader *reader,
                                    struct window *window, const struct member_row *row)
{
    struct places classes;
    struct places roles = {0};
    if (row->member > census->head->members || row->class_set > census->head->class_sets ||
        row->role_set > census->head->class_sets) {
        return CONCLAVE_CORRUPT;
    }
    enum conclave_code code = set_reader_read(reader, row->class_set, &classes);
    if (code == CONCLAVE_OK) {
        code = set_reader_read(reader, row->role_set, &roles);
    }
    census->active += row->active;
    if (code != CONCLAVE_OK || classes.count + roles.count == 0) {
        return code;
    }
    if (!row->active) {
        struct member member;
        TRY(member_load(census->transaction, row->member, &member));
        if (!member_may_hold(&member)) {
            return CONCLAVE_OK;
        }
    }
    return note(census, window, row, &classes, &roles);
}

static enum conclave_code count_rows(struct census *census, struct set_reader *reader)
{
    struct window window = {0};
    enum conclave_code code = CONCLAVE_OK;
    for (uint32_t chunk = 0; code == CONCLAVE_OK; chunk++) {
        struct member_rows rows;
        code = member_table_read(census->transaction, chunk, &rows);
        for (uint32_t i = 0; code == CONCLAVE_OK && i < rows.count; i++) {
            code = count_row(census, reader, &window, &rows.rows[i]);
        }
    }
    return code == CONCLAVE_NOT_FOUND ? flush(census, &window) : code;
}

enum conclave_code census_take(struct census *census, bool count_all)
{
    qsort(census->labels, census->count, sizeof census->labels[0], compare_labels);
    census->bitmap_bytes = group_bitmap_bytes(census->head->members);
    struct search search = {.census = census};
    struct set_reader *reader = set_reader_new(census->transaction, find_place, &search);
    if (reader == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    enum conclave_code code = count_all || census->count == 0
                                  ? CONCLAVE_OK
                                  : set_reader_visit(reader, census->head->class_sets);
    if (code == CONCLAVE_OK && (search.found || count_all)) {
        code = count_rows(census, reader);
    }
    set_reader_free(reader);
    return code;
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

static enum conclave_code offer(void *context, struct slice name, uint16_t *place)
{
    struct search *search = context;
    if (search->after.size == 0 || slice_compare(name, search->after) > 0) {
        choose(search->census, name, &search->more);
    }
    *place = PLACE_NONE;
    return CONCLAVE_OK;
}

enum conclave_code census_choose(struct census *census, struct slice after, bool *more)
{
    struct search search = {.census = census, .after = after};
    struct set_reader *reader = set_reader_new(census->transaction, offer, &search);
    enum conclave_code code = reader == NULL ? CONCLAVE_NO_MEMORY
                                             : set_reader_visit(reader, census->head->class_sets);
    set_reader_free(reader);
    *more = search.more;
    return code;
}

void census_release(struct census_label *label)
{
    memory_free(label->bitmap);
    label->bitmap = NULL;
}

void census_close(struct census *census)
{
    for (uint32_t i = 0; i < census->count; i++) {
        census_release(&census->labels[i]);
    }
    census->count = 0;
}
