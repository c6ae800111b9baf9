/* See rationales.h. */
#include "client/report/rationales/rationales.h"

#include <conclave/limits.h>
#include <string.h>

#include "common/json/convert.h"
#include "client/report/rationales/copies.h"
#include "client/report/rationales/quality.h"
#include "client/report/compose.h"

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
    /* The decision on the question; its scope is cleared after the question. */
    struct answer decision;
    const char *question;
    const struct poll_ballots *ballots;
    struct spill *marks; /* a struct marks for each ballot */
};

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
    for (size_t i = 0; i < poll_ballots_count(answers->ballots); i++) {
        struct scope round = {.parent = answers->decision.scope};
        struct ballot ballot = poll_ballots_at(answers->ballots, i);
        const char *reason = ballot_reason(answers->ballots, &ballot, answers->question, &round);
        if (reason[0] != '\0') {
            struct quality quality;
            struct marks marks;
            quality_measure(question, slice_of_text(reason), &quality);
            spill_get(answers->marks, i, &marks);
            mark(&marks, &quality);
            spill_set(answers->marks, i, &marks);
        }
        scope_clear(&round);
    }
}

static void add_copy(void *context, const struct copy *copy)
{
    const struct answers *answers = context;
    struct marks marks;
    spill_get(answers->marks, copy->index, &marks);
    marks.is_copied = true;
    spill_set(answers->marks, copy->index, &marks);
    compose_add_long(
        answers->rationales->copies,
        PARAMS(compose_text_at("poll", answers->decision, "poll"),
               param_text("question", answers->question), param_text("member", copy->ballot.member),
               param_text("of", copy->original.member), param_number("percent", copy->percent)));
}

/* Returns the title of the question, and the title and text of its proposal. Returns "" if the node
 * cannot read the archived proposal, because titles alone are not enough to call a reason vague.
 * Returns NULL if the query failed. */
static const char *read_subject(struct rationales *rationales, struct source *source,
                                struct answer tally)
{
    if (!answer_has(tally, "proposal")) {
        return answer_text(tally, "title");
    }
    struct answer proposal =
        source_ask(source, "proposal.get",
                   PARAMS(param_text("id", answer_text(tally, "proposal")),
                          param_number("revision", answer_u64(tally, "proposal_revision"))),
                   .scope = tally.scope, .may_be_archived = true);
    if (proposal.json == NULL) {
        rationales->unknown_texts++;
        return source->code == CONCLAVE_ARCHIVED ? "" : NULL;
    }
    return scope_format(tally.scope, "%s\n%s\n%s", answer_text(tally, "title"),
                        answer_text(proposal, "title"), answer_text(proposal, "body"));
}

static bool add_question(struct answers *answers, struct source *source)
{
    if (!poll_ballots_have_reasons(answers->ballots, answers->question)) {
        return true; /* nothing to measure, so skip the query for the proposal */
    }
    struct answer tally = answer_at(answers->decision, "tally");
    const char *about = read_subject(answers->rationales, source, tally);
    if (about == NULL) {
        return false;
    }
    struct slice sections[LIMIT_SECTIONS];
    struct quality_terms *terms = quality_terms_new(slice_of_text(about));
    struct quality_question question = {
        .sections = sections, .about = slice_of_text(about), .terms = terms};
    answer_foreach (name, tally, "rule.rationale.sections") {
        if (name_index < LIMIT_SECTIONS) {
            sections[question.section_count++] = slice_of_text(answer_text(name, ""));
        }
    }
    if (terms != NULL) {
        measure_texts(answers, &question);
        copies_find(answers->ballots, answers->question, tally.scope, add_copy, answers);
    } else {
        scope_fail(tally.scope);
    }
    quality_terms_free(terms);
    return true;
}

static void count_marks(struct rationales *rationales, const struct spill *all)
{
    for (size_t i = 0; i < spill_size(all) / sizeof(struct marks); i++) {
        struct marks marks;
        spill_get(all, i, &marks);
        rationales->complete += marks.has_reason && !marks.is_incomplete;
        rationales->is_short += marks.is_short;
        rationales->padded += marks.is_padded;
        rationales->vague += marks.is_vague;
        rationales->copied += marks.is_copied;
    }
}

bool rationales_add(struct rationales *rationales, struct source *source, struct answer decisions,
                    const struct poll_ballots *ballots)
{
    struct answers answers = {
        .rationales = rationales, .ballots = ballots, .marks = spill_new(decisions.scope)};
    bool good = answers.marks != NULL;
    long_list_foreach (decision, decisions, "") {
        answers.decision = decision;
        answers.question = answer_text(decision, "tally.question");
        good = good && add_question(&answers, source);
    }
    count_marks(rationales, answers.marks);
    return good;
}

struct answer rationales_write(const struct rationales *rationales, const struct counts *counts)
{
    return compose_object(
        rationales->copies.scope,
        PARAMS(param_number("unknown_texts", rationales->unknown_texts),
               param_number("archived", counts->archived), param_number("ballots", counts->ballots),
               param_number("reasons", counts->reasons),
               param_number("complete", rationales->complete),
               param_number("short", rationales->is_short),
               param_number("padded", rationales->padded), param_number("vague", rationales->vague),
               param_number("copied", rationales->copied),
               compose_value("copies", rationales->copies)));
}
