/* See links.h. */
#include "proof/audit/links.h"

#include <stdio.h>

#include "proof/audit/replaced.h"

#define RULES_UPHOLDING 4u /* first version in which only a passed question supersedes */

void audit_links_close(struct audit_links *links)
{
    audit_replaced_close(links);
    audit_index_close(&links->by_id, links->heap);
    audit_index_close(&links->by_proposal, links->heap);
    for (struct audit_matter *matter = links->first; matter != NULL;) {
        struct audit_matter *next = matter->next;
        paged_free(links->heap, matter->upheld_by);
        paged_free(links->heap, matter);
        matter = next;
    }
    *links = (struct audit_links){0};
}

/* Writes "poll/question" to `id`. Returns false if one of the two is too long for an id. */
static bool join(char id[AUDIT_LINK_ID_BYTES], struct slice poll, struct slice question)
{
    if (poll.size > LIMIT_ID_BYTES || question.size > LIMIT_ID_BYTES) {
        return false;
    }
    (void)snprintf(id, AUDIT_LINK_ID_BYTES, "%.*s/%.*s", (int)poll.size, (const char *)poll.data,
                   (int)question.size, (const char *)question.data);
    return true;
}

struct audit_matter *audit_links_find(const struct audit_links *links, struct slice poll,
                                      struct slice question)
{
    char id[AUDIT_LINK_ID_BYTES];
    ASSERT(links != NULL);
    return join(id, poll, question) ? audit_index_find(&links->by_id, slice_of_text(id)) : NULL;
}

const struct audit_matter *audit_links_latest(const struct audit_links *links,
                                              struct slice proposal)
{
    ASSERT(links != NULL);
    return audit_index_find(&links->by_proposal, proposal);
}

/* Removes links to questions about another proposal. State machine versions 2 and 3 allowed them.
 * From version 4 on, the decisions that they had superseded are in force again. */
static void drop_other_matters(struct audit_links *links)
{
    for (struct audit_matter *matter = links->first; matter != NULL; matter = matter->next) {
        const struct audit_matter *by = matter->superseded_by;
        paged_enforce_limit(links->heap);
        if (by != NULL && strcmp(by->proposal, matter->proposal) != 0) {
            matter->superseded_by = NULL;
        }
    }
}

void audit_links_raise(struct audit_links *links, uint64_t rules)
{
    if (links->rules < RULES_UPHOLDING && rules >= RULES_UPHOLDING) {
        drop_other_matters(links);
    }
    links->rules = rules;
}

/* --- Opening --- */

/* Records `matter` as the latest question on its proposal. It inherits from the previous question
 * whether a decision on that proposal is in force. */
static enum conclave_code follow_proposal(struct audit_links *links, struct audit_matter *matter)
{
    if (matter->proposal[0] == '\0') {
        return CONCLAVE_OK;
    }
    struct slice proposal = slice_of_text(matter->proposal);
    const struct audit_matter *latest = audit_links_latest(links, proposal);
    matter->was_in_force = latest != NULL && latest->in_force;
    matter->in_force = matter->was_in_force;
    matter->as_option = matter->was_in_force && latest->as_option;
    return audit_index_put(&links->by_proposal, links->heap, matter, proposal);
}

/* Adds records of the options that have a proposal. */
static enum conclave_code begin_options(struct audit_links *links, struct audit_matter *question,
                                        const msgpack_object *options)
{
    struct audit_matter **last = &question->next_option;
    for (uint32_t i = 0; i < value_count(options); i++) {
        struct slice proposal = value_bytes(value_get(value_item(options, i), "proposal"));
        if (proposal.size == 0) {
            continue;
        }
        struct audit_matter *matter = paged_allocate(links->heap, 1, sizeof *matter);
        if (matter == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
        matter->next = links->first;
        links->first = matter;
        matter->question = question;
        matter->option = i;
        *last = matter;
        last = &matter->next_option;
        if (!value_copy_id(matter->proposal, proposal)) {
            return CONCLAVE_BAD_REQUEST;
        }
        TRY(follow_proposal(links, matter));
    }
    return CONCLAVE_OK;
}

static enum conclave_code begin_question(struct audit_links *links, const msgpack_object *poll,
                                         const msgpack_object *question)
{
    struct slice proposal = value_bytes(value_get(question, "proposal"));
    const msgpack_object *supersedes = value_get(question, "supersedes");
    struct audit_matter *matter = paged_allocate(links->heap, 1, sizeof *matter);
    if (matter == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    matter->next = links->first;
    links->first = matter;
    matter->question = matter;
    if (proposal.size > LIMIT_ID_BYTES || !join(matter->id, value_bytes(value_get(poll, "id")),
                                                value_bytes(value_get(question, "id")))) {
        return CONCLAVE_BAD_REQUEST;
    }
    memcpy(matter->proposal, proposal.data, proposal.size);
    matter->imported = value_get(poll, "imported") != NULL;
    if (value_bytes(supersedes).size > 0) {
        matter->supersedes = audit_index_find(&links->by_id, value_bytes(supersedes));
        if (matter->supersedes == NULL) {
            return CONCLAVE_BAD_REQUEST;
        }
    }
    TRY(audit_index_put(&links->by_id, links->heap, matter, slice_of_text(matter->id)));
    TRY(follow_proposal(links, matter));
    /* The vote of a track decides only its proposal. constitution/slate.c follows its options. */
    return proposal.size == 0 ? begin_options(links, matter, value_get(question, "options"))
                              : CONCLAVE_OK;
}

enum conclave_code audit_links_begin(struct audit_links *links, const msgpack_object *body)
{
    ASSERT(links != NULL);
    const msgpack_object *questions = value_get(body, "questions");
    for (uint32_t i = 0; i < value_count(questions); i++) {
        TRY(begin_question(links, body, value_item(questions, i)));
    }
    return CONCLAVE_OK;
}

/* --- Closing --- */

bool audit_links_decides(const char *outcome)
{
    return strcmp(outcome, "no_quorum") != 0 && strcmp(outcome, "cancelled") != 0 &&
           strcmp(outcome, "tied") != 0 && strcmp(outcome, "not_opened") != 0;
}

const char *audit_links_outcome(const struct audit_question *question, uint32_t option)
{
    bool alike = strcmp(question->outcome, "failed") == 0 ||
                 !audit_links_decides(question->outcome);
    return alike || audit_set_has(question->winners, option) ? question->outcome : "tied";
}

static bool is_one_of(const char *outcome, const char *const *names)
{
    while (*names != NULL && strcmp(outcome, *names) != 0) {
        names++;
    }
    return *names != NULL;
}

/* Returns true if a decision on this question's proposal is in force after the question ends with
 * `outcome`. */
static bool is_in_force(const struct audit_links *links, const struct audit_matter *matter,
                        const char *outcome)
{
    static const char *const decide[] = {"passed", "failed", "rejected_by_veto", NULL};
    static const char *const reopen[] = {"to_revision", "experts_missing", NULL};
    bool upholds = links->rules >= RULES_UPHOLDING && !matter->imported;
    bool stays = upholds || !is_one_of(outcome, reopen);
    return is_one_of(outcome, decide) || (matter->was_in_force && stays);
}

enum conclave_code audit_links_uphold(const struct audit_links *links, struct audit_matter *matter,
                                      const struct audit_matter *by)
{
    uint32_t count = matter->upheld_count;
    if (count == AUDIT_UPHELD_MAX || (count > 0 && matter->upheld_by[count - 1] == by)) {
        return CONCLAVE_OK;
    }
    if (matter->upheld_by == NULL) {
        matter->upheld_by =
            paged_allocate(links->heap, 1, AUDIT_UPHELD_MAX * sizeof *matter->upheld_by);
    }
    if (matter->upheld_by == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    matter->upheld_by[matter->upheld_count++] = by;
    return CONCLAVE_OK;
}

/* Links a decided question to the decision that it names in `supersedes`, according to its outcome.
 */
static enum conclave_code settle(const struct audit_links *links, const struct audit_matter *matter,
                                 const char *outcome)
{
    struct audit_matter *old = matter->supersedes;
    if (!audit_links_decides(outcome)) {
        return CONCLAVE_OK;
    }
    if (links->rules < RULES_UPHOLDING) {
        old->superseded_by = matter;
        return CONCLAVE_OK;
    }
    if (strcmp(old->proposal, matter->proposal) != 0) {
        return CONCLAVE_OK; /* versions 2 and 3 let a question name an unrelated decision */
    }
    /* Only a decision in force can be upheld. A poll that opened under version 2 or 3 may name one
     * that is not. */
    bool upheld = matter->proposal[0] == '\0' ? old->in_force : matter->was_in_force;
    if (strcmp(outcome, "passed") == 0 || !upheld || matter->imported) {
        old->superseded_by = matter;
        return CONCLAVE_OK;
    }
    return audit_links_uphold(links, old, matter);
}

/* Updates the record of a question, or of one of its options. */
static enum conclave_code settle_matter(struct audit_links *links, struct audit_matter *matter,
                                        const char *outcome)
{
    matter->decided = true;
    matter->passed = strcmp(outcome, "passed") == 0;
    matter->in_force = is_in_force(links, matter, outcome);
    if (matter->passed || strcmp(outcome, "failed") == 0 ||
        strcmp(outcome, "rejected_by_veto") == 0) {
        matter->as_option = !matter->passed && matter->question != matter;
    }
    if (matter->supersedes != NULL) {
        TRY(settle(links, matter, outcome));
    }
    return audit_replaced_settle(links, matter, outcome);
}

static enum conclave_code settle_question(struct audit_links *links, struct audit_matter *matter,
                                          const struct audit_question *question)
{
    enum conclave_code code = settle_matter(links, matter, question->outcome);
    for (uint32_t i = 0; i < question->contest.options; i++) {
        matter->has_free_winner |= matter->passed && audit_set_has(question->winners, i) &&
                                   question->options[i].proposal[0] == '\0';
    }
    for (struct audit_matter *option = matter->next_option; code == CONCLAVE_OK && option != NULL;
         option = option->next_option) {
        code = settle_matter(links, option, audit_links_outcome(question, option->option));
    }
    return code;
}

enum conclave_code audit_links_settle(struct audit_links *links, const struct audit_poll *poll)
{
    ASSERT(links != NULL && poll != NULL && poll->state != AUDIT_POLL_OPEN);
    for (unsigned q = 0; q < poll->question_count; q++) {
        const struct audit_question *question = &poll->questions[q];
        char id[AUDIT_LINK_ID_BYTES];
        bool joined = join(id, slice_of_text(poll->id), slice_of_text(question->id));
        struct audit_matter *matter = joined ? audit_index_find(&links->by_id, slice_of_text(id))
                                             : NULL;
        ASSERT(matter != NULL); /* it was added when the poll opened */
        /* A straw poll is never in force, and a vote under a constitution only when enacted. */
        bool passed = strcmp(question->outcome, "passed") == 0;
        if (poll->straw || (poll->constitution > 0 && passed)) {
            matter->passed = passed;
        } else if (poll->state == AUDIT_POLL_CLOSED) {
            TRY(settle_question(links, matter, question));
            continue;
        }
        for (; matter != NULL; matter = matter->next_option) {
            matter->decided = true;
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code audit_links_enact(struct audit_links *links, const char *proposal,
                                     struct audit_matter **matter)
{
    struct audit_matter *enacted = *matter;
    ASSERT(links != NULL && (enacted == NULL || enacted->decided));
    if (enacted == NULL) {
        enacted = *matter = paged_allocate(links->heap, 1, sizeof *enacted);
        if (enacted == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
        *enacted = (struct audit_matter){.question = enacted, .next = links->first};
        links->first = enacted;
        (void)snprintf(enacted->proposal, sizeof enacted->proposal, "%s", proposal);
    }
    /* This replaces the record of a later vote that failed, but whose route led to `enact`. */
    TRY(audit_index_put(&links->by_proposal, links->heap, enacted,
                        slice_of_text(enacted->proposal)));
    return settle_matter(links, enacted, "passed");
}

enum conclave_code audit_links_enact_rival(struct audit_links *links, struct audit_matter *question,
                                           const char *rival)
{
    struct audit_matter *matter = paged_allocate(links->heap, 1, sizeof *matter);
    if (matter == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    *matter = (struct audit_matter){.question = question, .next = links->first};
    links->first = question->next_option = matter;
    question->in_force = true;
    (void)snprintf(matter->proposal, sizeof matter->proposal, "%s", rival);
    TRY(follow_proposal(links, matter));
    return settle_matter(links, matter, "passed");
}
