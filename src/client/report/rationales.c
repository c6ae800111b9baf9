/* See rationales.h. */
#include "client/report/rationales.h"

#include <conclave/limits.h>
#include <string.h>

#include "common/base/memory.h"
#include "common/json/convert.h"
#include "client/report/copies.h"
#include "client/report/quality.h"
#include "client/report/source.h"

/* The quality of a ballot's rationales. */
struct marks {
    bool has_reason;
    bool is_incomplete;
    bool is_short;
    bool is_padded;
    bool is_vague;
    bool is_copied;
};

/* The rationales that answer one question. */
struct answers {
    struct rationales *rationales;
    const json_t *tally;
    const json_t *ballots;
    struct marks *marks; /* one for each ballot */
    const char *poll;
};

bool rationales_open(struct rationales *rationales)
{
    *rationales = (struct rationales){.copies = json_array()};
    return rationales->copies != NULL;
}

void rationales_close(struct rationales *rationales)
{
    json_decref(rationales->copies);
}

const char *rationales_find(const json_t *ballot, const char *question)
{
    ASSERT(question != NULL);
    const json_t *answers = json_object_get(ballot, "answers");
    for (size_t i = 0; i < json_array_size(answers); i++) {
        const json_t *answer = json_array_get(answers, i);
        if (strcmp(convert_text(answer, "q"), question) == 0) {
            return convert_text(answer, "why");
        }
    }
    return "";
}

static void mark(struct marks *marks, const struct quality *quality)
{
    marks->has_reason = true;
    marks->is_incomplete |= quality->sections_missing > 0 || quality->sections_empty > 0;
    marks->is_short |= quality->is_short;
    marks->is_padded |= quality->is_padded;
    marks->is_vague |= quality->is_vague;
}

static void measure_texts(const struct answers *answers, const struct quality_question *question)
{
    const char *id = convert_text(answers->tally, "question");
    for (size_t i = 0; i < json_array_size(answers->ballots); i++) {
        struct quality quality;
        struct slice reason =
            slice_of_text(rationales_find(json_array_get(answers->ballots, i), id));
        if (reason.size > 0) {
            quality_measure(question, reason, &quality);
            mark(&answers->marks[i], &quality);
        }
    }
}

/* Adds a text that is similar to an earlier one. */
static bool add_copy(void *context, size_t ballot, size_t earlier, unsigned percent)
{
    const struct answers *answers = context;
    const json_t *copy = json_array_get(answers->ballots, ballot);
    const json_t *original = json_array_get(answers->ballots, earlier);
    answers->marks[ballot].is_copied = true;
    return json_array_append_new(answers->rationales->copies,
                                 json_pack("{s:s, s:s, s:s, s:s, s:i}", "poll", answers->poll,
                                           "question", convert_text(answers->tally, "question"),
                                           "member", convert_text(copy, "member"), "of",
                                           convert_text(original, "member"), "percent",
                                           (int)percent)) == 0;
}

/* Writes the title of the question, and the title and text of its proposal, to `about`. Leaves
 * `about` empty if the node cannot read the archived proposal, because titles alone are not enough
 * to call a reason vague. */
static bool read_subject(struct rationales *rationales, const struct facts *facts,
                         const json_t *tally, struct buffer *about)
{
    const char *title = convert_text(tally, "title");
    buffer_append(about, title, strlen(title));
    if (!convert_is_null(tally, "proposal")) {
        json_t *proposal = facts->source->ask(
            facts->source->context, "proposal.get",
            json_pack("{s:s, s:I}", "id", convert_text(tally, "proposal"), "revision",
                      (json_int_t)convert_u64(tally, "proposal_revision")));
        if (proposal == NULL) {
            buffer_clear(about);
            rationales->unknown_texts++;
            return source_is_archived(facts->source);
        }
        const char *const texts[] = {"\n", convert_text(proposal, "title"), "\n",
                                     convert_text(proposal, "body")};
        for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
            buffer_append(about, texts[i], strlen(texts[i]));
        }
        json_decref(proposal);
    }
    return about->status == CONCLAVE_OK;
}

static bool has_reasons(const struct answers *answers)
{
    const char *id = convert_text(answers->tally, "question");
    for (size_t i = 0; i < json_array_size(answers->ballots); i++) {
        if (rationales_find(json_array_get(answers->ballots, i), id)[0] != '\0') {
            return true;
        }
    }
    return false;
}

static bool add_question(struct answers *answers, const struct facts *facts)
{
    if (!has_reasons(answers)) {
        return true; /* saves the query for the proposal */
    }
    struct slice sections[LIMIT_SECTIONS];
    struct buffer about;
    const json_t *rationale = json_object_get(json_object_get(answers->tally, "rule"), "rationale");
    const json_t *names = json_object_get(rationale, "sections");
    struct quality_question question = {.sections = sections};
    for (size_t i = 0; i < json_array_size(names) && i < LIMIT_SECTIONS; i++) {
        sections[question.section_count++] = slice_of_text(convert_item_text(names, i));
    }
    buffer_init(&about, SIZE_MAX);
    bool good = read_subject(answers->rationales, facts, answers->tally, &about);
    question.about = buffer_slice(&about);
    struct quality_terms *terms = good ? quality_terms_new(question.about) : NULL;
    question.terms = terms;
    good = terms != NULL;
    if (good) {
        measure_texts(answers, &question);
        good = copies_find(answers->ballots, convert_text(answers->tally, "question"), add_copy,
                           answers);
    }
    quality_terms_free(terms);
    buffer_close(&about);
    return good;
}

static void count_marks(struct rationales *rationales, const struct marks *marks, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        rationales->complete += marks[i].has_reason && !marks[i].is_incomplete;
        rationales->is_short += marks[i].is_short;
        rationales->padded += marks[i].is_padded;
        rationales->vague += marks[i].is_vague;
        rationales->copied += marks[i].is_copied;
    }
}

bool rationales_add(struct rationales *rationales, const struct facts *facts, const json_t *poll,
                    const json_t *ballots)
{
    size_t count = json_array_size(ballots);
    const char *id = convert_text(poll, "id");
    if (count == 0) {
        return true;
    }
    struct answers answers = {.rationales = rationales,
                              .ballots = ballots,
                              .poll = id,
                              .marks = memory_allocate_zeroed(count, sizeof *answers.marks)};
    bool good = answers.marks != NULL;
    const json_t *decisions = json_object_get(facts->decided, id);
    for (size_t i = 0; good && i < json_array_size(decisions); i++) {
        answers.tally = json_object_get(json_array_get(decisions, i), "tally");
        good = add_question(&answers, facts);
    }
    if (good) {
        count_marks(rationales, answers.marks, count);
    }
    memory_free(answers.marks);
    return good;
}

json_t *rationales_write(const struct rationales *rationales, const struct counts *counts)
{
    return json_pack(
        "{s:I, s:I, s:I, s:I, s:I, s:I, s:I, s:I, s:I, s:O}", "unknown_texts",
        (json_int_t)rationales->unknown_texts, "archived", (json_int_t)counts->archived, "ballots",
        (json_int_t)counts->ballots, "reasons", (json_int_t)counts->reasons, "complete",
        (json_int_t)rationales->complete, "short", (json_int_t)rationales->is_short, "padded",
        (json_int_t)rationales->padded, "vague", (json_int_t)rationales->vague, "copied",
        (json_int_t)rationales->copied, "copies", rationales->copies);
}
