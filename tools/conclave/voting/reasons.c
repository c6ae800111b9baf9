/* See reasons.h. */
#include "voting/reasons.h"

#include <string.h>

#include "frame/session.h"
#include "common/json/convert.h"
#include "client/report/rationales.h"

#define HINT_MS     1000u
#define ABOUT_BYTES (LIMIT_PROPOSAL_BODY_BYTES + 4u * LIMIT_TITLE_BYTES)

void reasons_open(struct reasons *reasons, struct cli *cli, json_t *poll, size_t proposals,
                  bool is_hint)
{
    ASSERT(reasons != NULL && cli != NULL && cli->client != NULL);
    *reasons = (struct reasons){.cli = cli,
                                .poll = json_incref(poll),
                                .proposals_left = proposals,
                                .is_hint = is_hint,
                                .code = CONCLAVE_OK};
}

void reasons_close(struct reasons *reasons)
{
    ASSERT(reasons != NULL);
    json_decref(reasons->poll);
    json_decref(reasons->ballots);
    *reasons = (struct reasons){0};
}

/* Queries any node, even one that lags behind the leader. */
static json_t *ask(struct reasons *reasons, const char *method, struct body *params)
{
    enum conclave_code code;
    body_bool(params, "stale", true);
    struct cli *cli = reasons->cli;
    bool is_brief = reasons->is_hint && cli->timeout_ms > HINT_MS;
    conclave_set_timeout(cli->client, is_brief ? HINT_MS : cli->timeout_ms);
    json_t *answer = session_try(cli, method, params, &code);
    conclave_set_timeout(cli->client, cli->timeout_ms);
    if (answer == NULL) {
        reasons->code = code;
    }
    return answer;
}

static void ask_poll(struct reasons *reasons, const char *poll)
{
    struct body params;
    if (reasons->asked) {
        return;
    }
    reasons->asked = true;
    if (reasons->poll == NULL) {
        body_init(&params);
        body_text(&params, "id", poll);
        reasons->poll = ask(reasons, "poll.get", &params);
    }
    if (reasons->poll != NULL) {
        body_init(&params);
        body_text(&params, "poll", poll);
        body_u64(&params, "limit", REASONS_BALLOTS);
        reasons->ballots = ask(reasons, "ballot.list", &params);
    }
}

const json_t *reasons_question(const json_t *poll, const char *id)
{
    ASSERT(id != NULL);
    const json_t *questions = json_object_get(poll, "questions");
    for (size_t i = 0; i < json_array_size(questions); i++) {
        const json_t *question = json_array_get(questions, i);
        if (strcmp(convert_text(question, "question"), id) == 0) {
            return question;
        }
    }
    return NULL;
}

static void add_line(struct buffer *about, const char *text)
{
    buffer_append(about, text, strlen(text));
    buffer_append(about, "\n", 1);
}

/* Adds the proposal's text. Returns false if it cannot be read. */
static bool add_proposal(struct reasons *reasons, const json_t *question, struct buffer *about)
{
    struct body params;
    if (reasons->proposals_left == 0) {
        return false;
    }
    reasons->proposals_left--;
    body_init(&params);
    body_text(&params, "id", convert_text(question, "proposal"));
    body_u64(&params, "revision", convert_u64(question, "proposal_revision"));
    json_t *proposal = ask(reasons, "proposal.get", &params);
    add_line(about, convert_text(proposal, "title"));
    add_line(about, convert_text(proposal, "body"));
    json_decref(proposal);
    return proposal != NULL && about->status == CONCLAVE_OK;
}

/* Measures a reason by itself, and against the titles of the poll and the question. If `with_text`
 * is true, also measures it against the text of the proposal. Without this text, a reason about a
 * proposal is never called vague. */
static void measure_text(struct reasons *reasons, const json_t *question, const char *why,
                         bool with_text, struct quality *quality)
{
    const json_t *policy = json_object_get(json_object_get(question, "rule"), "rationale");
    const json_t *titles = json_object_get(policy, "sections");
    struct slice sections[LIMIT_SECTIONS];
    struct quality_question measured = {.sections = sections};
    struct buffer about;
    for (size_t i = 0; i < json_array_size(titles) && i < LIMIT_SECTIONS; i++) {
        sections[measured.section_count++] = slice_of_text(convert_item_text(titles, i));
    }
    buffer_init(&about, ABOUT_BYTES);
    add_line(&about, convert_text(reasons->poll, "title"));
    add_line(&about, convert_text(question, "title"));
    bool is_whole = convert_is_null(question, "proposal") ||
                    (with_text && add_proposal(reasons, question, &about));
    measured.about = buffer_slice(&about);
    quality_measure(&measured, slice_of_text(why), quality);
    quality->is_vague = quality->is_vague && is_whole;
    quality->is_comparable = quality->is_comparable && is_whole;
    buffer_close(&about);
}

/* Finds a similar reason of another voter. */
static void find_similar(const struct reasons *reasons, const struct draft_answer *answer,
                         struct reason_measures *measures)
{
    const json_t *ballots = json_object_get(reasons->ballots, "items");
    size_t count = json_array_size(ballots);
    struct quality_texts *texts = quality_texts_new();
    bool is_complete = texts != NULL;
    for (size_t i = 0; is_complete && i < count; i++) {
        const json_t *ballot = json_array_get(ballots, i);
        bool is_own = strcmp(convert_text(ballot, "member"), reasons->cli->author) == 0;
        const char *why = is_own ? "" : rationales_find(ballot, answer->question);
        is_complete = quality_texts_add(texts, slice_of_text(why));
    }
    size_t found = is_complete ? quality_texts_similar(texts, slice_of_text(answer->why), SIZE_MAX,
                                                       &measures->percent)
                               : SIZE_MAX;
    if (found != SIZE_MAX) {
        (void)snprintf(measures->member, sizeof measures->member, "%s",
                       convert_text(json_array_get(ballots, found), "member"));
    }
    quality_texts_free(texts);
}

bool reasons_measure(struct reasons *reasons, const char *poll, const struct draft_answer *answer,
                     struct reason_measures *measures)
{
    ASSERT(reasons != NULL && poll != NULL && answer != NULL && answer->why != NULL);
    *measures = (struct reason_measures){.percent = 0};
    ask_poll(reasons, poll);
    const json_t *question = reasons_question(reasons->poll, answer->question);
    if (question == NULL) {
        return false;
    }
    char hint[REASONS_HINT_BYTES];
    measure_text(reasons, question, answer->why, !reasons->is_hint, &measures->quality);
    find_similar(reasons, answer, measures);
    reasons_hint(measures, hint);
    if (reasons->is_hint && hint[0] == '\0' && measures->quality.own_terms == 0 &&
        !convert_is_null(question, "proposal")) {
        measure_text(reasons, question, answer->why, true, &measures->quality);
    }
    return true;
}
