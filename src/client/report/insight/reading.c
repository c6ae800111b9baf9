/* Finds ballots that were cast before the voter could have read the texts. See course.h.
 *
 * A voter can read a proposal from its submission on, even before the poll opens. If the poll is
 * about a later revision, the words that are new in this revision were published with it. All other
 * words count as published with the submission. */
#include <stdlib.h>
#include <string.h>

#include "common/base/memory.h"
#include "common/json/convert.h"
#include "client/report/insight/course.h"
#include "client/report/source.h"
#include "client/report/words.h"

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
    json_t *proposals; /* array that owns the strings of the parts */
    uint64_t unknown;  /* proposals whose text is in an archive that the node cannot read */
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
static uint64_t read_words(const json_t *proposal, struct buffer *hashes)
{
    struct words words = {slice_of_text(convert_text(proposal, "body"))};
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

static json_t *ask_revision(const struct report_source *source, const char *id, uint64_t revision)
{
    return source->ask(source->context, "proposal.get",
                       json_pack("{s:s, s:I}", "id", id, "revision", (json_int_t)revision));
}

/* Adds the words of a proposal as one part for the submission, and another part for the words that
 * are new in this revision. `before` is the previous revision, or NULL if there is none. */
static bool add_text(struct parts *parts, const char *question, const json_t *proposal,
                     const json_t *before, uint64_t revision)
{
    struct buffer hashes;
    struct buffer old;
    const json_t *history = json_object_get(proposal, "history");
    const json_t *first = json_array_get(history, 0);
    const json_t *last = json_array_get(history, (size_t)revision - 1);
    struct part part = {.question = question,
                        .proposal = convert_text(proposal, "id"),
                        .author = convert_text(first, "author"),
                        .since_ms = convert_u64(first, "time")};
    buffer_init(&hashes, SIZE_MAX);
    buffer_init(&old, SIZE_MAX);
    uint64_t words = read_words(proposal, &hashes);
    (void)read_words(before, &old);
    uint64_t added = before == NULL ? 0 : count_new(&hashes, &old);
    added = added < words ? added : words;
    bool good = hashes.status == CONCLAVE_OK && old.status == CONCLAVE_OK;
    buffer_close(&hashes);
    buffer_close(&old);
    part.words = words - added;
    parts->list[parts->count++] = part;
    part.words = added;
    part.author = convert_text(last, "author");
    part.since_ms = convert_u64(last, "time");
    parts->list[parts->count] = part;
    parts->count += added > 0;
    return good;
}

/* Adds the text of a proposal. `about` is the question about it, or one of its options. */
static bool read_text(struct parts *parts, const struct report_source *source, const char *question,
                      const json_t *about)
{
    const char *id = convert_text(about, "proposal");
    uint64_t revision = convert_u64(about, "proposal_revision");
    if (id[0] == '\0' || revision == 0) {
        return true; /* without a proposal there is only a title */
    }
    json_t *before = NULL;
    json_t *proposal = ask_revision(source, id, revision);
    bool good = proposal != NULL;
    if (good && revision > 1) {
        before = ask_revision(source, id, revision - 1);
        good = before != NULL;
    }
    if (good) {
        good = add_text(parts, question, proposal, before, revision);
    } else if (source_is_archived(source)) {
        parts->unknown++;
        good = true;
    }
    good = good && (proposal == NULL || json_array_append(parts->proposals, proposal) == 0);
    json_decref(proposal);
    json_decref(before);
    return good;
}

/* Adds the texts of the proposals that a question and its options are about. */
static bool read_texts(struct parts *parts, const struct report_source *source, const json_t *tally)
{
    const char *question = convert_text(tally, "question");
    const json_t *options = json_object_get(tally, "options");
    bool good = read_text(parts, source, question, tally);
    for (size_t i = 0; good && i < json_array_size(options); i++) {
        good = read_text(parts, source, question, json_array_get(options, i));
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

/* The words that were published since `first`, if a member voted before they could be read. */
struct haste {
    const struct part *first; /* NULL if there was enough time */
    uint64_t words;
    uint64_t needed_ms; /* time to read the words */
    uint64_t after_ms;  /* time from the publication of `first` to the ballot */
};

static bool answers_question(const json_t *ballot, const char *question)
{
    const json_t *answers = json_object_get(ballot, "answers");
    for (size_t i = 0; i < json_array_size(answers); i++) {
        if (strcmp(convert_text(json_array_get(answers, i), "q"), question) == 0) {
            return true;
        }
    }
    return false;
}

/* Finds the publication after which the voter lacked the most time. For each publication, adds up
 * the words published from then until the ballot, and compares the time to read them with the time
 * that passed. Ignores the voter's own texts and unanswered questions. */
static struct haste find_haste(const struct parts *parts, const json_t *ballot, uint64_t word_ms)
{
    struct haste worst = {0};
    uint64_t words = 0;
    uint64_t time_ms = convert_u64(ballot, "time");
    for (size_t i = 0; i < parts->count; i++) {
        const struct part *part = &parts->list[i];
        if (strcmp(part->author, convert_text(ballot, "member")) == 0 || part->since_ms > time_ms ||
            !answers_question(ballot, part->question)) {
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

static bool take_person(void *persons, json_t *member)
{
    return strcmp(convert_text(member, "kind"), "person") != 0 ||
           json_object_set_new(persons, convert_text(member, "id"), json_true()) == 0;
}

/* Returns the set of the members who are persons. Returns an empty set if every ballot left enough
 * time for a person, because the kinds are then not needed. Returns NULL after an error. */
static json_t *read_persons(const struct report_source *source, const struct parts *parts,
                            const json_t *ballots)
{
    bool is_needed = false;
    json_t *persons = json_object();
    for (size_t i = 0; !is_needed && i < json_array_size(ballots); i++) {
        const json_t *ballot = json_array_get(ballots, i);
        is_needed = find_haste(parts, ballot, COURSE_PERSON_MS_PER_WORD).first != NULL;
    }
    if (persons == NULL || (is_needed && !source_list(source, "member.list", json_object(), "id",
                                                      take_person, persons))) {
        json_decref(persons);
        return NULL;
    }
    return persons;
}

/* Returns the ballots that were cast too early, or NULL if memory runs out. */
static json_t *find_ballots(const struct parts *parts, const json_t *persons, const json_t *ballots)
{
    json_t *items = json_array();
    bool good = items != NULL;
    for (size_t i = 0; good && i < json_array_size(ballots); i++) {
        const json_t *ballot = json_array_get(ballots, i);
        const char *id = convert_text(ballot, "member");
        bool is_person = json_object_get(persons, id) != NULL;
        struct haste haste = find_haste(
            parts, ballot, is_person ? COURSE_PERSON_MS_PER_WORD : COURSE_MODEL_MS_PER_WORD);
        if (haste.first != NULL) {
            good =
                json_array_append_new(
                    items, json_pack("{s:s, s:b, s:s, s:I, s:I, s:I}", "member", id, "person",
                                     is_person, "proposal", haste.first->proposal, "words",
                                     (json_int_t)haste.words, "needed", (json_int_t)haste.needed_ms,
                                     "after", (json_int_t)haste.after_ms)) == 0;
        }
    }
    if (!good) {
        json_decref(items);
        return NULL;
    }
    return items;
}

json_t *course_reading(const struct report_source *source, const struct past_poll *poll)
{
    ASSERT(source != NULL && poll != NULL);
    const json_t *questions = json_object_get(poll->poll, "questions");
    bool is_imported = !convert_is_null(poll->poll, "imported");
    size_t count = is_imported ? 0 : json_array_size(questions);
    size_t texts = count;
    for (size_t i = 0; i < count; i++) {
        texts += json_array_size(json_object_get(json_array_get(questions, i), "options"));
    }
    struct parts parts = {.list = memory_allocate_zeroed(2 * texts + 1, sizeof *parts.list),
                          .proposals = json_array()};
    json_t *items = NULL;
    uint64_t words = 0;
    bool good = parts.list != NULL && parts.proposals != NULL;
    for (size_t i = 0; good && i < count; i++) {
        good = read_texts(&parts, source, json_array_get(questions, i));
    }
    if (good) {
        qsort(parts.list, parts.count, sizeof *parts.list, compare_parts);
        json_t *persons = read_persons(source, &parts, poll->ballots);
        items = persons == NULL ? NULL : find_ballots(&parts, persons, poll->ballots);
        json_decref(persons);
    }
    for (size_t i = 0; i < parts.count; i++) {
        words += parts.list[i].words;
    }
    memory_free(parts.list);
    json_decref(parts.proposals);
    return items == NULL ? NULL
                         : json_pack("{s:I, s:I, s:s?, s:o}", "words", (json_int_t)words,
                                     "unknown_texts", (json_int_t)parts.unknown, "why",
                                     is_imported ? "imported" : NULL, "items", items);
}
