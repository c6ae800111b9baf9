/* See planner.h. */
#include "client/constitution/planner.h"

#include "client/words/words.h"

const char *planner_amending_track(struct answer file)
{
    const char *name;
    json_t *track;
    json_object_foreach(answer_at(file, "tracks").json, name, track)
    {
        if (answer_contains(answer_borrow(file.scope, track), "may", "rules")) {
            return name;
        }
    }
    return "";
}

struct answer planner_make(struct source *source, struct answer before, struct answer after)
{
    struct answer plan = answer_own(source->scope, json_object());
    (void)json_object_set(plan.json, "changes", planner_differences(before, after).json);
    return plan;
}

struct answer planner_lines(struct source *source, struct answer body)
{
    struct answer in_force = source_ask(source, "constitution.get");
    return in_force.json == NULL
               ? in_force
               : planner_differences(answer_at(in_force, "file"), answer_at(body, "file"));
}
