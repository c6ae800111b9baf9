/* Finds ballots that were cast before the voter could have read the texts. See course.h.
 *
 * A voter can read a proposal from its submission on, even before the poll opens. If the poll is
 * about a later revision, the words that are new in this revision were published with it. All other
 * words count as published with the submission. */
#include <stdlib.h>
#include <string.h>

#include "client/report/insight/course.h"
#include "client/report/rationales/words.h"
#include "client/answer/pager.h"
#include "client/report/compose.h"

/* Words of a proposal that were published at the same time. */
struct part {
    const char *question; /* id of the question about the proposal */
    const char *proposal;
    const char *author;
    uint64_t since_ms; /* time of the publication */
    uint64_t words;    /* number of words */
};

struct parts {
    struct part *list; /* the latest publication first */
    size_t count;
    struct scope *scope; /* owns the list and its texts */
    uint64_t unknown;    /* proposals whose text is in an archive that the node cannot read */
};

/* --- The texts --- */

static int compare_hashes(const void *first, const void *second)
{
    uint64_t a = *(const uint64_t *)first;
    uint64_t b = *(const uint64_t *)second;
    return (a > b) - (a < b);
}

/* Appends the hashes of all words to `hashes`, and sorts them. Returns the length of the text in
 * words. In scripts without spaces, each character and its successor have a hash, and two
 * characters count as one word. */
static uint64_t read_words(struct answer proposal, struct buffer *hashes)
{
    struct words words = {slice_of_text(answer_text(proposal, "body"))};
    struct word word;
    uint64_t halves = 0;
    while (words_next(&words, &word)) {
        uint64_t hash = word_hash(&word);
        buffer_append(hashes, &hash, sizeof hash);
        halves += word.is_pair ? 1 : 2;
    }
    if (hashes->size > 0) {
        qsort(hashes->data, hashes->size / sizeof(uint64_t), sizeof(uint64_t), compare_hashes);
    }
    return (halves + 1) / 2;
}

/* Returns how many hashes of `text` are not in `before`. Both are sorted multisets: if a hash
 * occurs twice in `text` and once in `before`, one of the two is new. */
static uint64_t count_new(const struct buffer *text, const struct buffer *before)
{
    const uint64_t *a = (const uint64_t *)(const void *)text->data;
    const uint64_t *b = (const uint64_t *)(const void *)before->data;
    size_t a_count = text->size / sizeof *a;
    size_t b_count = before->size / sizeof *b;
    uint64_t found = 0;
    for (size_t i = 0, j = 0; i < a_count; i++) {
        while (j < b_count && b[j] < a[i]) {
            j++;
        }
        bool is_old = j < b_count && b[j] == a[i];
        j += is_old;
        found += !is_old;
    }
    return found;
}

static struct answer ask_revision(struct source *source, struct scope *scope, const char *id,
                                  uint64_t revision)
{
    return source_ask(source, "proposal.get",
                      PARAMS(param_text("id", id), param_number("revision", revision)),
                      .scope = scope, .may_be_archived = true);
}

/* Adds the words of a proposal as one part for the submission, and another part for the words that
 * are new in this revision. `before` is the previous revision, which is missing for the first. */
static void add_text(struct parts *parts, const char *question, struct answer proposal,
                     struct answer before, uint64_t revision)
{
    struct buffer *hashes = scope_buffer(before.scope, SIZE_MAX);
    struct buffer *old = scope_buffer(before.scope, SIZE_MAX);
    if (hashes == NULL || old == NULL) {
        return;
    }
    uint64_t words = read_words(proposal, hashes);
    (void)read_words(before, old);
    uint64_t added = before.json == NULL ? 0 : count_new(hashes, old);
    added = added < words ? added : words;
    if (hashes->status != CONCLAVE_OK || old->status != CONCLAVE_OK) {
        scope_fail(parts->scope);
    }
    const char *id = answer_text(proposal, "id");
    struct answer first = answer_at(proposal, "history.0");
    struct answer last = answer_item(answer_at(proposal, "history"), (size_t)revision - 1);
    parts->list[parts->count++] = (struct part){question, id, answer_text(first, "author"),
                                                answer_u64(first, "time"), words - added};
    if (added > 0) {
        parts->list[parts->count++] = (struct part){question, id, answer_text(last, "author"),
                                                    answer_u64(last, "time"), added};
    }
}

/* Adds the text of a proposal. `about` is the question about it, or one of its options. */
static bool read_text(struct parts *parts, struct source *source, const char *question,
                      struct answer about)
{
    const char *id = answer_text(about, "proposal");
    uint64_t revision = answer_u64(about, "proposal_revision");
    if (id[0] == '\0' || revision == 0) {
        return true; /* without a proposal there is only a title */
    }
    struct scope round = {.parent = parts->scope};
    struct answer proposal = ask_revision(source, parts->scope, id, revision);
    struct answer before = proposal.json != NULL && revision > 1
                               ? ask_revision(source, &round, id, revision - 1)
                               : answer_borrow(&round, NULL);
    if (source->code == CONCLAVE_OK) {
        add_text(parts, question, proposal, before, revision);
    }
    scope_clear(&round);
    parts->unknown += source->code == CONCLAVE_ARCHIVED;
    return source->code == CONCLAVE_OK || source->code == CONCLAVE_ARCHIVED;
}

/* Adds the texts of the proposals that the questions of a poll and their options are about. Returns
 * false if a query failed or memory ran out. */
static bool read_texts(struct parts *parts, struct source *source, struct answer poll)
{
    size_t texts = 0;
    answer_foreach (tally, poll, "questions") {
        texts += 1 + answer_count(tally, "options");
    }
    parts->list = scope_allocate(parts->scope, 2 * texts, sizeof *parts->list);
    bool good = parts->list != NULL;
    answer_foreach (tally, poll, "questions") {
        const char *question = answer_text(tally, "question");
        good = good && read_text(parts, source, question, tally);
        answer_foreach (option, tally, "options") {
            good = good && read_text(parts, source, question, option);
        }
    }
    return good;
}

static int compare_parts(const void *first, const void *second)
{
    const struct part *a = first;
    const struct part *b = second;
    int questions = strcmp(a->question, b->question);
    return a->since_ms != b->since_ms ? (a->since_ms < b->since_ms) - (a->since_ms > b->since_ms)
           : questions != 0           ? questions
                                      : strcmp(a->proposal, b->proposal);
}

/* --- The ballots --- */

/* The words that a voter had too little time to read: those published from `first` on. */
struct haste {
    const struct part *first; /* NULL if there was enough time */
    uint64_t words;
    uint64_t needed_ms; /* time to read the words */
    uint64_t after_ms;  /* time from the publication of `first` to the ballot */
};

/* Finds the voter's largest shortfall of reading time. For each publication, adds up the words
 * published from then until the ballot, and compares the time to read them with the time that
 * passed. Ignores the voter's own texts and unanswered questions. */
static struct haste find_haste(const struct parts *parts, const struct poll_ballots *ballots,
                               const struct ballot *ballot, uint64_t word_ms)
{
    struct haste worst = {0};
    uint64_t words = 0;
    uint64_t time_ms = ballot->time_ms;
    for (size_t i = 0; i < parts->count; i++) {
        const struct part *part = &parts->list[i];
        if (strcmp(part->author, ballot->member) == 0 || part->since_ms > time_ms ||
            !ballot_has_answer(ballots, ballot, part->question)) {
            continue;
        }
        words += part->words;
        uint64_t needed_ms = words * word_ms;
        uint64_t after_ms = time_ms - part->since_ms;
        if (needed_ms > after_ms && needed_ms - after_ms > worst.needed_ms - worst.after_ms) {
            worst = (struct haste){part, words, needed_ms, after_ms};
        }
    }
    return worst;
}

/* Adds the ids of the members who are persons to `persons`. Adds none if every ballot
 * left enough time for a person, because the kinds are then not needed. Returns false if a query
 * failed. */
static bool read_persons(struct source *source, const struct parts *parts,
                         const struct poll_ballots *ballots, struct names *persons)
{
    bool is_needed = false;
    for (size_t i = 0; !is_needed && i < poll_ballots_count(ballots); i++) {
        struct ballot ballot = poll_ballots_at(ballots, i);
        is_needed = find_haste(parts, ballots, &ballot, COURSE_PERSON_MS_PER_WORD).first != NULL;
    }
    if (!is_needed) {
        return true;
    }
    struct pager members = pager_open(source, "id", "member.list", .scope = parts->scope);
    pager_foreach (member, &members) {
        if (answer_is(member, "kind", "person")) {
            (void)names_add(persons, answer_text(member, "id"));
        }
    }
    return members.code == CONCLAVE_OK;
}

/* Adds the ballots that were cast too early to the long list `items`. Returns false after an error.
 */
static bool add_ballots(struct parts *parts, struct source *source, const struct past_poll *poll,
                        struct answer items)
{
    struct names *persons = names_new(parts->scope);
    if (!read_texts(parts, source, poll->poll)) {
        return false;
    }
    qsort(parts->list, parts->count, sizeof *parts->list, compare_parts);
    if (!read_persons(source, parts, &poll->ballots, persons)) {
        return false;
    }
    for (size_t i = 0; i < poll_ballots_count(&poll->ballots); i++) {
        struct ballot ballot = poll_ballots_at(&poll->ballots, i);
        bool is_person = names_find(persons, ballot.member) != NAMES_NONE;
        struct haste haste =
            find_haste(parts, &poll->ballots, &ballot,
                       is_person ? COURSE_PERSON_MS_PER_WORD : COURSE_MODEL_MS_PER_WORD);
        if (haste.first != NULL) {
            compose_add_long(items, PARAMS(param_text("member", ballot.member),
                                           param_flag("person", is_person),
                                           param_text("proposal", haste.first->proposal),
                                           param_number("words", haste.words),
                                           param_number("needed", haste.needed_ms),
                                           param_number("after", haste.after_ms)));
        }
    }
    return true;
}

struct answer course_reading(struct source *source, const struct past_poll *poll)
{
    ASSERT(source != NULL && poll != NULL);
    struct scope *scope = poll->poll.scope;
    struct scope work = {.parent = scope};
    struct parts parts = {.scope = &work};
    struct answer items = compose_array(scope);
    bool is_imported = answer_has(poll->poll, "imported");
    bool good = is_imported || add_ballots(&parts, source, poll, items);
    uint64_t words = 0;
    for (size_t i = 0; i < parts.count; i++) {
        words += parts.list[i].words;
    }
    scope_clear(&work);
    if (!good) {
        return answer_borrow(scope, NULL);
    }
    return compose_object(
        scope, PARAMS(param_number("words", words), param_number("unknown_texts", parts.unknown),
                      compose_text_or_null("why", is_imported ? "imported" : NULL),
                      compose_value("items", items)));
}
