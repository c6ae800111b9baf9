/* See deadlines.h. */
#include "common/base/deadlines.h"

void deadlines_close(struct deadlines *deadlines, struct paged *heap)
{
    paged_free(heap, deadlines->all);
    *deadlines = (struct deadlines){0};
}

enum conclave_code deadlines_reserve(struct deadlines *deadlines, struct paged *heap, size_t count)
{
    if (count < deadlines->capacity) {
        return CONCLAVE_OK;
    }
    size_t capacity = 2 * count + 1;
    struct deadline **all = paged_resize(heap, deadlines->all, capacity * sizeof *all);
    if (all == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    deadlines->all = all;
    deadlines->capacity = capacity;
    return CONCLAVE_OK;
}

static bool precedes(const struct deadline *one, const struct deadline *other)
{
    return one->time_ms != other->time_ms ? one->time_ms < other->time_ms
                                          : one->order < other->order;
}

static void put(struct deadlines *deadlines, struct deadline *deadline, size_t place)
{
    deadlines->all[place] = deadline;
    deadline->place = place;
}

/* Moves a deadline up or down from the free place `place` to where it belongs. */
static void sift(struct deadlines *deadlines, struct deadline *deadline, size_t place)
{
    struct deadline **all = deadlines->all;
    for (; place > 1 && precedes(deadline, all[place / 2]); place /= 2) {
        put(deadlines, all[place / 2], place);
    }
    for (size_t child = 2 * place; child <= deadlines->count; child = 2 * place) {
        child += child < deadlines->count && precedes(all[child + 1], all[child]);
        if (!precedes(all[child], deadline)) {
            break;
        }
        put(deadlines, all[child], place);
        place = child;
    }
    put(deadlines, deadline, place);
}

void deadlines_set(struct deadlines *deadlines, struct deadline *deadline, uint64_t time_ms)
{
    size_t place = deadline->place;
    deadline->time_ms = time_ms;
    if (time_ms != DEADLINE_NEVER) {
        place = place == 0 ? ++deadlines->count : place;
        ASSERT(deadlines->count < deadlines->capacity);
        sift(deadlines, deadline, place);
    } else if (place != 0) {
        struct deadline *last = deadlines->all[deadlines->count--];
        deadline->place = 0;
        if (last != deadline) {
            sift(deadlines, last, place);
        }
    }
}

struct deadline *deadlines_before(const struct deadlines *deadlines, uint64_t time_ms)
{
    return deadlines->count > 0 && deadlines->all[1]->time_ms < time_ms ? deadlines->all[1] : NULL;
}
