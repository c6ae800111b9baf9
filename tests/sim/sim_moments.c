/* The figures of polls over time, with which answers for any log index are compared. */
#include <stdlib.h>

#include "sim/sim_model.h"
#include "sim/sim_options.h"

static void note_outcome(struct sim *sim, const struct sim_figures *figures)
{
    static const struct {
        const char *outcome;
        enum sim_count mark;
    } marks[] = {{"passed", SIM_outcome_passed},
                 {"failed", SIM_outcome_failed},
                 {"no_quorum", SIM_outcome_no_quorum},
                 {"rejected_by_veto", SIM_outcome_veto},
                 {"to_revision", SIM_outcome_revision},
                 {"experts_missing", SIM_outcome_experts},
                 {"tied", SIM_outcome_tied}};
    for (size_t i = 0; i < sizeof marks / sizeof marks[0]; i++) {
        sim->report.counts[marks[i].mark] += strcmp(figures->outcome, marks[i].outcome) == 0;
    }
    uint64_t yes = figures->direct.yes[1] + figures->carried.yes[1];
    SOMETIMES(sim, yes > 0 && yes == figures->direct.no[1] + figures->carried.no[1], outcome_tie);
}

void sim_model_note_moment(struct sim *sim, struct sim_poll *poll)
{
    if (poll->moment_count == poll->moment_capacity) {
        poll->moment_capacity = poll->moment_capacity * 2 + 16;
        poll->moments =
            sim_checked(realloc(poll->moments, poll->moment_capacity * sizeof *poll->moments));
    }
    struct sim_moment *moment = &poll->moments[poll->moment_count++];
    *moment = (struct sim_moment){.index = sim->model->index, .state = poll->state};
    for (unsigned q = 0; q < poll->question_count; q++) {
        sim_recount(poll, q, &moment->figures[q]);
        if (strcmp(poll->state, "cancelled") == 0) {
            moment->figures[q].outcome = "cancelled";
        } else if (strcmp(poll->state, "closed") == 0 && !poll->is_audited) {
            note_outcome(sim, &moment->figures[q]);
            sim_options_note(sim, poll, q, &moment->figures[q].result);
        }
    }
    poll->changed = false;
}

const struct sim_moment *sim_model_moment(const struct sim_poll *poll, uint64_t index)
{
    const struct sim_moment *moment = NULL;
    for (size_t i = 0; i < poll->moment_count && poll->moments[i].index <= index; i++) {
        moment = &poll->moments[i];
    }
    return moment;
}
