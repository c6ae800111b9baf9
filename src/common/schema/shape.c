/* See shape.h. */
#include "common/schema/shape.h"

#include <string.h>

#include "common/base/assert.h"
#include "common/schema/answers/rows.h"

/* In the order of the documentation. */
static const struct shape *const subjects[] = {
    shapes_of_sessions,  shapes_of_cluster,       shapes_of_members, shapes_of_recoveries,
    shapes_of_policies,  shapes_of_constitutions, shapes_of_effects, shapes_of_groups,
    shapes_of_proposals, shapes_of_polls,         shapes_of_tallies, shapes_of_ballots,
    shapes_of_hidden,    shapes_of_teamwork,      shapes_of_log,     shapes_of_gateway,
    shapes_of_reports};

#define SUBJECT_COUNT (sizeof subjects / sizeof subjects[0])

const struct shape *shape_get(size_t i)
{
    for (size_t subject = 0; subject < SUBJECT_COUNT; subject++) {
        for (const struct shape *shape = subjects[subject]; shape->name != NULL; shape++) {
            if (i-- == 0) {
                return shape;
            }
        }
    }
    return NULL;
}

const struct shape *shape_find(enum shape_kind kind, const char *name)
{
    for (size_t subject = 0; subject < SUBJECT_COUNT; subject++) {
        for (const struct shape *shape = subjects[subject]; shape->name != NULL; shape++) {
            if (shape->kind == kind && strcmp(shape->name, name) == 0) {
                return shape;
            }
        }
    }
    return NULL;
}

const struct shape *shape_named(const char *name)
{
    const struct shape *shape = shape_find(SHAPE_OF_VALUE, name);
    shape = shape != NULL ? shape : shape_find(SHAPE_OF_GATEWAY, name);
    ASSERT(shape != NULL);
    return shape;
}

const struct shape_field *shape_find_field(const struct shape *shape, const char *name)
{
    if (shape == NULL) {
        return NULL;
    }
    ASSERT(shape->type->form == SHAPE_OBJECT);
    for (const struct shape_field *field = shape->type->fields; field->type != NULL; field++) {
        if (field->presence != SHAPE_INCLUDED && strcmp(field->name, name) == 0) {
            return field;
        }
    }
    return NULL;
}
