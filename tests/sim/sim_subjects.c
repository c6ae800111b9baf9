/* Proposals, and the numbers of comments and tasks on each subject. */
#include "sim/sim_subjects.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/sim_proposals.h"
#include "sim/sim_query.h"
#include "sim/sim_tracks.h"
#include "sim/sim_unpack.h"

#define DISCUSSION_FROM  4u /* the first state machine version with comments */
#define WITHHOLDING_FROM 5u

void sim_subjects_open(struct sim *sim)
{
    sim->subjects = sim_checked(calloc(1, sizeof *sim->subjects));
}

void sim_subjects_close(struct sim *sim)
{
    for (unsigned i = 0; i < sim->subjects->count; i++) {
        free(sim->subjects->all[i].moments);
    }
    free(sim->subjects->comments);
    free(sim->subjects->tasks);
    free(sim->subjects->withholdings);
    free(sim->subjects);
}

bool sim_subjects_is_chair(const struct sim *sim, unsigned member)
{
    const struct sim_member *known = &sim->model->members[member];
    bool is_chair = false;
    for (unsigned i = 0; i < known->role_count; i++) {
        is_chair = is_chair || strcmp(known->roles[i], "chair") == 0;
    }
    return is_chair;
}

/* --- Subjects --- */

/* Returns true if the text is the id of a poll, or for a decision "poll/question" of a poll that
 * has ended. */
static bool is_poll(const struct sim *sim, const char *text, bool decision)
{
    for (unsigned i = 0; i < sim->model->poll_count; i++) {
        const struct sim_poll *poll = sim->model->polls[i];
        if (!decision && strcmp(text, poll->id) == 0) {
            return true;
        }
        for (unsigned q = 0; decision && q < poll->question_count; q++) {
            char id[SIM_REFERENCE];
            (void)snprintf(id, sizeof id, "%s/%s", poll->id, poll->questions[q]);
            if (strcmp(text, id) == 0) {
                return strcmp(poll->state, "open") != 0;
            }
        }
    }
    return false;
}

static struct sim_proposal *proposal_of(const struct sim *sim, const char *id)
{
    for (unsigned i = 0; i < sim->model->proposal_count; i++) {
        if (strcmp(id, sim->model->proposals[i].id) == 0) {
            return &sim->model->proposals[i];
        }
    }
    return NULL;
}

struct sim_meeting *sim_meeting_named(const struct sim *sim, const char *on)
{
    unsigned number = 0;
    int read = sscanf(on, "meeting/meeting-%u", &number);
    ASSERT(read == 1 && number < SIM_MEETINGS);
    return &sim->subjects->meetings[number];
}

static bool exists(const struct sim *sim, const char *on)
{
    return (strncmp(on, "proposal/", 9) == 0 && proposal_of(sim, on + 9) != NULL) ||
           (strncmp(on, "poll/", 5) == 0 && is_poll(sim, on + 5, false)) ||
           (strncmp(on, "decision/", 9) == 0 && is_poll(sim, on + 9, true)) ||
           (strncmp(on, "meeting/", 8) == 0 && sim_meeting_named(sim, on)->called);
}

struct sim_subject *sim_subject_of(struct sim *sim, const msgpack_object *reference)
{
    struct slice text = unpack_bytes(reference);
    char on[SIM_REFERENCE] = "";
    ASSERT(text.size < sizeof on);
    memcpy(on, text.data, text.size);
    return sim_subject_named(sim, on);
}

struct sim_subject *sim_subject_named(struct sim *sim, const char *on)
{
    struct sim_subjects *subjects = sim->subjects;
    for (unsigned i = 0; i < subjects->count; i++) {
        if (strcmp(on, subjects->all[i].on) == 0) {
            return &subjects->all[i];
        }
    }
    if (!exists(sim, on)) {
        return NULL;
    }
    ASSERT(subjects->count < SIM_SUBJECTS);
    struct sim_subject *subject = &subjects->all[subjects->count++];
    (void)snprintf(subject->on, sizeof subject->on, "%s", on);
    return subject;
}

uint64_t *sim_subject_numbers(struct sim *sim, struct sim_subject *subject)
{
    uint64_t index = sim->model->index;
    size_t count = subject->moment_count;
    if (count == 0 || subject->moments[count - 1].index != index) {
        subject->moments = sim_reserve(subject->moments, &subject->moment_capacity,
                                       sizeof *subject->moments, count);
        static const struct sim_subject_moment first = {0};
        subject->moments[count] = count == 0 ? first : subject->moments[count - 1];
        subject->moments[count].index = index;
        subject->moment_count++;
    }
    return subject->moments[subject->moment_count - 1].numbers;
}

const struct sim_subject_moment *sim_subject_moment(const struct sim_subject *subject,
                                                    uint64_t index)
{
    const struct sim_subject_moment *moment = NULL;
    for (size_t i = 0; i < subject->moment_count && subject->moments[i].index <= index; i++) {
        moment = &subject->moments[i];
    }
    return moment;
}

bool sim_subject_is_about(const struct sim_subject *subject, const struct sim_proposal *proposal)
{
    char on[SIM_REFERENCE];
    if (strncmp(subject->on, "proposal/", 9) == 0) {
        return strcmp(subject->on + 9, proposal->id) == 0;
    }
    if (proposal->stage != SIM_ACCEPTED) {
        return false;
    }
    (void)snprintf(on, sizeof on, "decision/%s/%s", proposal->poll->id,
                   proposal->poll->questions[proposal->question]);
    return strcmp(on, subject->on) == 0;
}

uint64_t sim_subjects_concerns(const struct sim *sim, const struct sim_proposal *proposal)
{
    uint64_t sum = 0;
    for (unsigned i = 0; i < sim->subjects->count; i++) {
        const struct sim_subject *subject = &sim->subjects->all[i];
        bool counts = strncmp(subject->on, "proposal/", 9) == 0;
        if (counts && subject->moment_count > 0 && sim_subject_is_about(subject, proposal)) {
            sum += subject->moments[subject->moment_count - 1].numbers[SIM_CONCERNS_OPEN];
        }
    }
    return sum;
}

/* --- Commands --- */

const char *sim_subjects_command(struct sim *sim, struct buffer *body, unsigned member)
{
    bool early = !sim_subjects_can_discuss(sim) && sim_random_below(&sim->client_random, 8) != 0;
    uint64_t choice = sim_random_below(&sim->client_random, 13);
    if (sim->model->members[member].applies && choice < 5 && sim_proposals_have_room(sim)) {
        return sim_command_propose(sim, body, member);
    }
    if (early || choice < 4) {
        return sim_proposal_command(sim, body, member);
    }
    const char *review = choice < 7 ? sim_tracks_review(sim, body) : NULL;
    if (review != NULL) {
        return review;
    }
    if (choice < 10 && sim_random_below(&sim->client_random, 30) == 0) {
        return sim_text_command(sim, body);
    }
    return choice < 10   ? sim_discussion_command(sim, body, member)
           : choice < 12 ? sim_task_command(sim, body, member)
                         : sim_meeting_command(sim, body);
}

bool sim_subjects_can_discuss(const struct sim *sim)
{
    return sim->model->rules >= DISCUSSION_FROM;
}

bool sim_subjects_can_withhold(const struct sim *sim)
{
    return sim->model->rules >= WITHHOLDING_FROM && sim->subjects->comment_count > 0;
}

bool sim_subjects_decide_kind(const msgpack_object *kind)
{
    return unpack_begins(kind, "comment.") || unpack_begins(kind, "task.") ||
           unpack_begins(kind, "meeting.") || unpack_begins(kind, "proposal.") ||
           unpack_begins(kind, "text.");
}

bool sim_subjects_known(const struct sim *sim, const msgpack_object *kind)
{
    if (unpack_begins(kind, "text.")) {
        return sim->model->rules >= WITHHOLDING_FROM;
    }
    if (unpack_is(kind, "meeting.set-occurrence")) {
        return sim->model->rules >= SIM_ZONES_FROM;
    }
    return sim_subjects_can_discuss(sim) ||
           (!unpack_begins(kind, "comment.") && !unpack_begins(kind, "task.") &&
            !unpack_begins(kind, "meeting.") && !unpack_is(kind, "proposal.transfer") &&
            !unpack_is(kind, "proposal.review"));
}

const char *sim_subjects_decide(struct sim *sim, unsigned author, const msgpack_object *kind,
                                const msgpack_object *body)
{
    if (unpack_begins(kind, "comment.")) {
        return sim_discussion_decide(sim, author, kind, body);
    }
    if (unpack_begins(kind, "text.")) {
        return sim_text_decide(sim, author, kind, body);
    }
    if (unpack_begins(kind, "task.")) {
        return sim_task_decide(sim, author, kind, body);
    }
    if (unpack_begins(kind, "meeting.")) {
        return sim_meeting_decide(sim, author, kind, body);
    }
    return sim_proposal_decide(sim, author, kind, body);
}

/* --- Comparing --- */

static void compare_comments(struct sim *sim, unsigned node, const struct sim_subject *subject)
{
    static const char *const names[] = {"comments", "hidden", "questions", "concerns"};
    const char *const pairs[1][2] = {{"on", subject->on}};
    struct buffer reply;
    msgpack_unpacked unpacked;
    buffer_init(&reply, LIMIT_ANSWER_BYTES);
    enum conclave_code code = sim_query_ask(sim, node, "comment.count", pairs, 1, &reply);
    uint64_t index = sim_query_applied(sim, node);
    const struct sim_subject_moment *moment = sim_subject_moment(subject, index);
    if (code != CONCLAVE_OK) {
        if (moment != NULL && !sim_query_excused(sim, node, code)) {
            sim_break(sim, "I9: node %u at %" PRIu64 " says %s of the comments on %s", node, index,
                      conclave_code_name(code), subject->on);
        }
        buffer_close(&reply);
        return;
    }
    msgpack_unpacked_init(&unpacked);
    ASSERT(msgpack_unpack_next(&unpacked, (const char *)reply.data, reply.size, NULL) ==
           MSGPACK_UNPACK_SUCCESS);
    for (unsigned i = 0; i < sizeof names / sizeof names[0]; i++) {
        uint64_t have = unpack_u64(unpack_get(&unpacked.data, names[i]), UINT64_MAX);
        uint64_t expected = moment == NULL ? 0 : moment->numbers[i];
        if (have != expected) {
            sim_break(sim,
                      "I9: node %u counts %" PRIu64 " %s on %s at %" PRIu64
                      ", a recount gives %" PRIu64,
                      node, have, names[i], subject->on, index, expected);
        }
    }
    sim_count(sim, SIM_threads_checked);
    sim_trace_bytes(sim, buffer_slice(&reply));
    msgpack_unpacked_destroy(&unpacked);
    buffer_close(&reply);
}

static void compare(struct sim *sim, unsigned node, const struct sim_subject *subject)
{
    compare_comments(sim, node, subject);
    if (sim->broken[0] == 0) {
        sim_text_compare(sim, node, subject);
    }
    if (sim->broken[0] == 0 && strncmp(subject->on, "poll/", 5) != 0) {
        sim_task_compare(sim, node, subject);
    }
    if (sim->broken[0] == 0 && strncmp(subject->on, "meeting/", 8) == 0) {
        sim_meeting_compare(sim, node, subject);
    }
}

void sim_subjects_compare_any(struct sim *sim, unsigned node)
{
    const struct sim_subjects *subjects = sim->subjects;
    if (subjects->count > 0) {
        compare(sim, node, &subjects->all[sim_random_below(&sim->client_random, subjects->count)]);
    }
}

void sim_subjects_compare_all(struct sim *sim, unsigned node)
{
    for (unsigned i = 0; i < sim->subjects->count && sim->broken[0] == 0; i++) {
        compare(sim, node, &sim->subjects->all[i]);
    }
}
