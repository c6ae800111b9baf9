/* Comments: random commands, and an independent implementation of docs/reference/PROCEDURE.md. */
#include <stdio.h>

#include "common/codec/writer.h"
#include "sim/sim_subjects.h"
#include "sim/sim_proposals.h"
#include "sim/sim_tracks.h"
#include "sim/sim_unpack.h"

#define TEXTS_MAX 100u /* of one comment */

/* --- Commands --- */

/* Returns true if concerns or tasks decide when the proposal's step ends. */
static bool is_discussed_or_worked_on(const struct sim_proposal *proposal)
{
    const struct sim_run *run = &proposal->run;
    if (run->track == NULL || run->state != SIM_ACTIVE) {
        return false;
    }
    enum sim_step_kind kind = run->track->steps[run->step].kind;
    return kind == SIM_DISCUSSION || kind == SIM_WORK;
}

void sim_discussion_subject(struct sim *sim, char on[SIM_REFERENCE])
{
    const struct sim_model *model = sim->model;
    uint64_t choice = sim_draw(sim, 9);
    uint64_t meeting = sim_draw(sim, SIM_MEETINGS);
    uint64_t number = sim_draw(sim, model->proposal_count + 1u);
    uint64_t at = sim_draw(sim, model->poll_count + 1u);
    const char *poll = at < model->poll_count ? model->polls[at]->id : "lunch";
    const struct sim_subjects *subjects = sim->subjects;
    const struct sim_proposal *busy = sim_proposal_choose(sim, is_discussed_or_worked_on);
    if (busy != NULL && sim_draw(sim, 2) == 0) {
        (void)snprintf(on, SIM_REFERENCE, "proposal/%s", busy->id);
        return;
    }
    if (subjects->count > 0 && sim_draw(sim, 2) == 0) {
        memcpy(on, subjects->all[sim_draw(sim, subjects->count)].on, SIM_REFERENCE);
        return;
    }
    if (choice < 4) {
        (void)snprintf(on, SIM_REFERENCE, "proposal/proposal-%u", (unsigned)number);
    } else if (choice < 6) {
        (void)snprintf(on, SIM_REFERENCE, "poll/%s", poll);
    } else if (choice == 8) {
        (void)snprintf(on, SIM_REFERENCE, "meeting/meeting-%u", (unsigned)meeting);
    } else {
        (void)snprintf(on, SIM_REFERENCE, "decision/%s/%s", poll,
                       at < model->poll_count ? model->polls[at]->questions[0] : "q0");
    }
}

static const char *write_comment(struct sim *sim, struct buffer *body)
{
    static const char *const kinds[] = {"comment", "question", "concern", "suggestion"};
    const struct sim_subjects *subjects = sim->subjects;
    char on[SIM_REFERENCE];
    uint64_t kind = sim_draw(sim, 5);
    uint64_t answered = sim_draw(sim, 3) == 0 ? 1 + sim_draw(sim, subjects->comment_count + 1) : 0;
    bool same = sim_draw(sim, 4) != 0;
    sim_discussion_subject(sim, on);
    if (same && answered > 0 && answered <= subjects->comment_count) {
        memcpy(on, subjects->comments[answered - 1].subject->on, sizeof on);
    }
    buffer_clear(body);
    codec_write_map(body, (uint32_t)(2 + (kind < 4) + (answered > 0)));
    codec_write_text(body, "on");
    codec_write_text(body, on);
    codec_write_text(body, "body");
    codec_write_text(body, SIM_FIRST_TEXT);
    if (kind < 4) {
        codec_write_text(body, "kind");
        codec_write_text(body, kinds[kind]);
    }
    if (answered > 0) {
        codec_write_text(body, "reply_to");
        codec_write_u64(body, answered);
    }
    return "comment.add";
}

/* Returns the number of a comment. It is mostly one that the member can resolve, and sometimes one
 * that does not exist. */
static uint64_t choose_comment(struct sim *sim, unsigned member)
{
    const struct sim_subjects *subjects = sim->subjects;
    uint64_t first = sim_draw(sim, subjects->comment_count + 1);
    if (sim_draw(sim, 4) == 0) {
        return first + 1;
    }
    for (uint64_t i = 0; i < subjects->comment_count; i++) {
        uint64_t at = (first + i) % subjects->comment_count;
        const struct sim_comment *comment = &subjects->comments[at];
        if ((comment->author == member || member == 0) && (comment->question || comment->concern)) {
            return at + 1;
        }
    }
    return first + 1;
}

const char *sim_discussion_command(struct sim *sim, struct buffer *body, unsigned member)
{
    static const struct {
        const char *kind, *field; /* the field has a text; NULL: none */
    } changes[] = {
        {"comment.edit", "body"},   {"comment.edit", "body"}, {"comment.resolve", NULL},
        {"comment.resolve", NULL},  {"comment.reopen", NULL}, {"comment.hide", "reason"},
        {"comment.hide", "reason"}, {"comment.unhide", NULL}, {"comment.acknowledge", NULL},
    };
    if (sim_draw(sim, member == 0 ? 5 : 2) == 0) {
        return write_comment(sim, body);
    }
    uint64_t change = sim_draw(sim, sizeof changes / sizeof changes[0]);
    uint64_t comment = choose_comment(sim, member);
    buffer_clear(body);
    codec_write_map(body, changes[change].field == NULL ? 1 : 2);
    codec_write_text(body, "comment");
    codec_write_u64(body, comment);
    if (changes[change].field != NULL) {
        codec_write_text(body, changes[change].field);
        codec_write_text(body, SIM_LATER_TEXT);
    }
    return changes[change].kind;
}

/* --- Deciding --- */

/* Adds the comment to the numbers of its subject (`by` is 1), or removes it (-1). */
static void count(struct sim *sim, const struct sim_comment *comment, int by)
{
    uint64_t *numbers = sim_subject_numbers(sim, comment->subject);
    bool open = !comment->hidden && !comment->resolved;
    numbers[comment->hidden ? SIM_HIDDEN : SIM_COMMENTS] += (uint64_t)by;
    numbers[SIM_QUESTIONS_OPEN] += open && comment->question ? (uint64_t)by : 0;
    numbers[SIM_CONCERNS_OPEN] += open && comment->concern ? (uint64_t)by : 0;
}

/* Tells the track of a proposal if a change has left a concern about it closed. */
static void tell_track(struct sim *sim, const struct sim_comment *comment)
{
    struct sim_model *model = sim->model;
    bool ended = comment->concern && (comment->hidden || comment->resolved) &&
                 strncmp(comment->subject->on, "proposal/", 9) == 0;
    for (unsigned i = 0; ended && i < model->proposal_count; i++) {
        if (sim_subject_is_about(comment->subject, &model->proposals[i])) {
            sim_tracks_concern_ended(sim, &model->proposals[i]);
        }
    }
}

static const char *add(struct sim *sim, unsigned author, const msgpack_object *body)
{
    struct sim_subjects *subjects = sim->subjects;
    struct sim_subject *subject = sim_subject_of(sim, unpack_get(body, "on"));
    const msgpack_object *reply_to = unpack_get(body, "reply_to");
    const msgpack_object *kind = unpack_get(body, "kind");
    if (subject == NULL) {
        return "?";
    }
    if (reply_to != NULL) {
        uint64_t answered = unpack_u64(reply_to, 0);
        if (answered > subjects->comment_count) {
            return "not_found";
        }
        if (subjects->comments[answered - 1].subject != subject) {
            sim_count(sim, SIM_reply_elsewhere);
            return "bad_value";
        }
    }
    subjects->comments = sim_reserve(subjects->comments, &subjects->comment_capacity,
                                     sizeof *subjects->comments, subjects->comment_count);
    struct sim_comment *comment = &subjects->comments[subjects->comment_count++];
    *comment = (struct sim_comment){.subject = subject,
                                    .author = author,
                                    .question = unpack_is(kind, "question"),
                                    .concern = unpack_is(kind, "concern"),
                                    .texts = 1};
    count(sim, comment, 1);
    sim_count(sim, SIM_comment_added);
    return "ok";
}

static const char *edit(struct sim *sim, struct sim_comment *comment, unsigned author)
{
    if (comment->author != author) {
        sim_count(sim, SIM_not_author);
        return "not_author";
    }
    if (comment->texts == TEXTS_MAX) {
        return "limit_reached";
    }
    comment->texts++;
    return "ok";
}

static const char *resolve(struct sim *sim, struct sim_comment *comment, unsigned author,
                           bool resolved)
{
    bool can = (comment->question || comment->concern) && comment->resolved != resolved;
    if (comment->author != author && !sim_subjects_is_chair(sim, author)) {
        sim_count(sim, SIM_not_author);
        return can ? "not_author" : "?";
    }
    if (!can) {
        return "bad_value";
    }
    count(sim, comment, -1);
    comment->resolved = resolved;
    count(sim, comment, 1);
    tell_track(sim, comment);
    sim_count(sim, SIM_comment_resolved);
    return "ok";
}

static const char *hide(struct sim *sim, struct sim_comment *comment, bool hidden)
{
    if (comment->hidden == hidden) {
        return "bad_value";
    }
    count(sim, comment, -1);
    comment->hidden = hidden;
    count(sim, comment, 1);
    tell_track(sim, comment);
    sim_count(sim, SIM_comment_hidden);
    return "ok";
}

const char *sim_discussion_decide(struct sim *sim, unsigned author, const msgpack_object *kind,
                                  const msgpack_object *body)
{
    struct sim_subjects *subjects = sim->subjects;
    if (unpack_is(kind, "comment.add")) {
        return add(sim, author, body);
    }
    bool hides = unpack_is(kind, "comment.hide");
    if ((hides || unpack_is(kind, "comment.unhide")) && !sim_subjects_is_chair(sim, author)) {
        sim_count(sim, SIM_not_chair);
        return "not_chair";
    }
    uint64_t number = unpack_u64(unpack_get(body, "comment"), 0);
    if (number == 0 || number > subjects->comment_count) {
        return "not_found";
    }
    struct sim_comment *comment = &subjects->comments[number - 1];
    if (unpack_is(kind, "comment.edit")) {
        return edit(sim, comment, author);
    }
    if (unpack_is(kind, "comment.acknowledge")) {
        return "ok";
    }
    if (unpack_is(kind, "comment.resolve") || unpack_is(kind, "comment.reopen")) {
        return resolve(sim, comment, author, unpack_is(kind, "comment.resolve"));
    }
    return hide(sim, comment, hides);
}
