/* Tasks: random commands, and an independent implementation of docs/reference/PROCEDURE.md. */
#include <inttypes.h>
#include <stdio.h>

#include "common/codec/writer.h"
#include "sim/sim_query.h"
#include "sim/sim_subjects.h"
#include "sim/sim_tracks.h"
#include "sim/sim_unpack.h"

/* --- Commands --- */

static void write_member(struct sim *sim, struct buffer *body, unsigned member)
{
    const struct sim_model *model = sim->model;
    uint64_t other = sim_draw(sim, model->member_count);
    codec_write_text(body, "owner");
    codec_write_text(body, model->members[sim_draw(sim, 2) == 0 ? member : other].id);
}

/* Writes a deadline, which is sometimes in the past. */
static void write_due(struct sim *sim, struct buffer *body)
{
    codec_write_text(body, "due");
    codec_write_u64(body, sim->model->time_ms + sim_draw(sim, 4000) - 500);
}

static const char *write_task(struct sim *sim, struct buffer *body, unsigned member)
{
    char on[SIM_REFERENCE];
    bool due = sim_draw(sim, 3) == 0;
    sim_discussion_subject(sim, on);
    buffer_clear(body);
    codec_write_map(body, due ? 4 : 3);
    codec_write_text(body, "on");
    codec_write_text(body, on);
    codec_write_text(body, "title");
    codec_write_text(body, "Do it");
    write_member(sim, body, member);
    if (due) {
        write_due(sim, body);
    }
    return "task.add";
}

const char *sim_task_command(struct sim *sim, struct buffer *body, unsigned member)
{
    static const char *const statuses[] = {"open", "doing", "done", "done", "dropped"};
    const struct sim_subjects *subjects = sim->subjects;
    if (sim_draw(sim, 3) == 0) {
        return write_task(sim, body, member);
    }
    uint64_t task = sim_draw(sim, subjects->task_count + 1);
    for (unsigned i = 0; i < 6 && task < subjects->task_count; i++) {
        task = subjects->tasks[task].owner == member ? task : sim_draw(sim, subjects->task_count);
    }
    uint64_t field = sim_draw(sim, 8);
    buffer_clear(body);
    codec_write_map(body, 2);
    codec_write_text(body, "task");
    codec_write_u64(body, task + 1);
    if (field == 0) {
        write_member(sim, body, member);
    } else if (field == 1) {
        write_due(sim, body);
    } else if (field == 2) {
        codec_write_text(body, "note");
        codec_write_text(body, "It takes longer.");
    } else {
        codec_write_text(body, "status");
        codec_write_text(body, statuses[sim_draw(sim, 5)]);
    }
    return "task.update";
}

/* --- Deciding --- */

/* Adds a reason for a refusal. With several reasons, the manual does not say which one is given. */
static void refuse(const char **code, const char *reason)
{
    *code = strcmp(*code, "ok") == 0 ? reason : "?";
}

/* Returns true if the member can own tasks, as active members and applicants can. */
static bool can_own(const struct sim *sim, unsigned member)
{
    return sim->model->members[member].active || sim->model->members[member].applies;
}

/* Returns true if the member is a chair, or the author of the subject's only proposal. */
static bool manages(const struct sim *sim, unsigned member, const struct sim_subject *subject)
{
    const struct sim_model *model = sim->model;
    unsigned proposals = 0;
    unsigned own = 0;
    for (unsigned i = 0; i < model->proposal_count; i++) {
        bool about = sim_subject_is_about(subject, &model->proposals[i]);
        proposals += about;
        own += about && model->proposals[i].author == member;
    }
    return sim_subjects_is_chair(sim, member) ||
           (proposals == 1 && own == 1 && model->members[member].active);
}

static bool is_past(const struct sim *sim, const msgpack_object *body)
{
    const msgpack_object *due = unpack_get(body, "due");
    return due != NULL && unpack_u64(due, 0) <= sim->model->time_ms;
}

static unsigned owner_of(const struct sim *sim, const msgpack_object *body)
{
    unsigned member = 0;
    while (member < sim->model->member_count &&
           !unpack_is(unpack_get(body, "owner"), sim->model->members[member].id)) {
        member++;
    }
    ASSERT(member < sim->model->member_count);
    return member;
}

/* Returns true if the subject is a decision that did not pass. */
static bool is_not_passed(const struct sim *sim, const struct sim_subject *subject)
{
    const struct sim_model *model = sim->model;
    for (unsigned i = 0; i < model->poll_count; i++) {
        const struct sim_poll *poll = model->polls[i];
        for (unsigned q = 0; q < poll->question_count; q++) {
            char on[SIM_REFERENCE];
            (void)snprintf(on, sizeof on, "decision/%s/%s", poll->id, poll->questions[q]);
            if (strcmp(on, subject->on) == 0) {
                struct sim_figures figures;
                sim_recount(poll, q, &figures);
                return strcmp(poll->state, "closed") != 0 || strcmp(figures.outcome, "passed") != 0;
            }
        }
    }
    return false;
}

static const char *add(struct sim *sim, unsigned author, const msgpack_object *body)
{
    struct sim_subjects *subjects = sim->subjects;
    struct sim_subject *subject = sim_subject_of(sim, unpack_get(body, "on"));
    unsigned owner = owner_of(sim, body);
    const char *code = "ok";
    if (subject == NULL || strncmp(subject->on, "poll/", 5) == 0) {
        return "?";
    }
    if (is_not_passed(sim, subject)) {
        sim_count(sim, SIM_task_not_passed);
        refuse(&code, "wrong_stage");
    }
    if (!can_own(sim, owner)) {
        refuse(&code, "not_active");
    }
    if (owner != author && !manages(sim, author, subject)) {
        sim_count(sim, SIM_not_author);
        refuse(&code, "not_author");
    }
    if (is_past(sim, body)) {
        refuse(&code, "bad_value");
    }
    if (strcmp(code, "ok") == 0) {
        subjects->tasks = sim_reserve(subjects->tasks, &subjects->task_capacity,
                                      sizeof *subjects->tasks, subjects->task_count);
        bool planned = sim->model->rules < SIM_CORRECTED_FROM || manages(sim, author, subject);
        subjects->tasks[subjects->task_count++] =
            (struct sim_task){.subject = subject, .owner = owner, .planned = planned};
        SOMETIMES(sim, !planned, task_unplanned);
        sim_subject_numbers(sim, subject)[SIM_TASKS_UNFINISHED]++;
        sim_count(sim, SIM_task_added);
    }
    return code;
}

static const char *update(struct sim *sim, unsigned author, const msgpack_object *body,
                          struct sim_task *task)
{
    const msgpack_object *status = unpack_get(body, "status");
    bool opens = unpack_is(status, "open") || unpack_is(status, "doing");
    bool names_owner = unpack_get(body, "owner") != NULL;
    unsigned owner = names_owner ? owner_of(sim, body) : task->owner;
    bool manager = manages(sim, author, task->subject);
    const char *code = "ok";
    if (!manager && (task->owner != author || owner != task->owner)) {
        sim_count(sim, SIM_not_author);
        refuse(&code, "not_author");
    }
    if (task->finished && !opens) {
        refuse(&code, "wrong_stage");
    }
    if (names_owner && !can_own(sim, owner)) {
        refuse(&code, "not_active");
    }
    if (is_past(sim, body)) {
        refuse(&code, "bad_value");
    }
    if (strcmp(code, "ok") == 0) {
        uint64_t *numbers = sim_subject_numbers(sim, task->subject);
        numbers[SIM_TASKS_UNFINISHED] -= !task->finished;
        task->owner = owner;
        task->finished = status == NULL ? task->finished : !opens;
        numbers[SIM_TASKS_UNFINISHED] += !task->finished;
        SOMETIMES(sim, task->finished, task_finished);
        for (unsigned i = 0; task->finished && task->planned && i < sim->model->proposal_count;
             i++) {
            if (sim_subject_is_about(task->subject, &sim->model->proposals[i])) {
                sim_tracks_task_finished(sim, &sim->model->proposals[i]);
            }
        }
    }
    return code;
}

const char *sim_task_decide(struct sim *sim, unsigned author, const msgpack_object *kind,
                            const msgpack_object *body)
{
    if (unpack_is(kind, "task.add")) {
        return add(sim, author, body);
    }
    uint64_t number = unpack_u64(unpack_get(body, "task"), 0);
    return number == 0 || number > sim->subjects->task_count
               ? "not_found"
               : update(sim, author, body, &sim->subjects->tasks[number - 1]);
}

bool sim_task_waits(const struct sim *sim, const struct sim_proposal *proposal)
{
    for (size_t i = 0; i < sim->subjects->task_count; i++) {
        const struct sim_task *task = &sim->subjects->tasks[i];
        if (task->planned && !task->finished && sim_subject_is_about(task->subject, proposal)) {
            return true;
        }
    }
    return false;
}

/* --- Comparing --- */

void sim_task_compare(struct sim *sim, unsigned node, const struct sim_subject *subject)
{
    const char *const pairs[1][2] = {{"on", subject->on}};
    struct buffer reply;
    msgpack_unpacked unpacked;
    buffer_init(&reply, LIMIT_ANSWER_BYTES);
    enum conclave_code code = sim_query_ask(sim, node, "task.list", pairs, 1, &reply);
    uint64_t index = sim_query_applied(sim, node);
    const struct sim_subject_moment *moment = sim_subject_moment(subject, index);
    uint64_t expected = moment == NULL ? 0 : moment->numbers[SIM_TASKS_UNFINISHED];
    if (code != CONCLAVE_OK) {
        if (expected > 0 && !sim_query_excused(sim, node, code)) {
            sim_break(sim, "I9: node %u at %" PRIu64 " says %s of the tasks on %s", node, index,
                      conclave_code_name(code), subject->on);
        }
        buffer_close(&reply);
        return;
    }
    msgpack_unpacked_init(&unpacked);
    ASSERT(msgpack_unpack_next(&unpacked, (const char *)reply.data, reply.size, NULL) ==
           MSGPACK_UNPACK_SUCCESS);
    const msgpack_object *items = unpack_get(&unpacked.data, "items");
    uint64_t unfinished = 0;
    for (uint32_t i = 0; i < unpack_size(items); i++) {
        const msgpack_object *status = unpack_get(unpack_item(items, i), "status");
        unfinished += unpack_is(status, "open") || unpack_is(status, "doing");
    }
    if (unfinished != expected && !unpack_true(unpack_get(&unpacked.data, "more"))) {
        sim_break(sim,
                  "I9: node %u has %" PRIu64 " unfinished tasks on %s at %" PRIu64
                  ", a recount gives %" PRIu64,
                  node, unfinished, subject->on, index, expected);
    }
    sim_trace_bytes(sim, buffer_slice(&reply));
    msgpack_unpacked_destroy(&unpacked);
    buffer_close(&reply);
}
