/* See poll_ballots.h.
 *
 * A ballot is stored as its answers, then a table with the distance back to the answer to each
 * question (0: none), and then its row: the fixed fields of struct ballot, and the member. An
 * answer is the offset of its rationale (0: none), followed by its choice. An answer that is only
 * one of `words` is not stored: the table has its number from 1, which is less than any distance.
 */
#include "client/report/facts/poll_ballots.h"

#include <string.h>

#include "common/json/convert.h"
#include "client/answer/pager.h"
#include "client/report/compose.h"

/* Greater than the number of commands in any log entry. */
#define ENTRY_COMMANDS_MAX 1000000u
#define FIXED_BYTES        offsetof(struct ballot, member)

static const char *const words[] = {"yes", "no", "abstain"};

#define WORDS (sizeof words / sizeof words[0])

struct ballot_rows {
    struct spill *bytes;
    struct answer columns; /* maps a question to its place in the tables of answers */
    bool has_reasons[LIMIT_QUESTIONS];
};

struct poll_ballots poll_ballots_new(struct scope *scope)
{
    struct ballot_rows *rows = scope_allocate(scope, 1, sizeof *rows);
    if (rows != NULL) {
        rows->bytes = spill_new(scope);
        rows->columns = compose_object(scope, NULL);
        spill_set_u32(rows->bytes, 0, 0); /* reserves the offsets up to WORDS */
    }
    return (struct poll_ballots){.rows = rows, .order = spill_new(scope)};
}

struct poll_ballots poll_ballots_sharing(const struct poll_ballots *other, struct scope *scope)
{
    return (struct poll_ballots){.rows = other->rows, .order = spill_new(scope)};
}

static struct spill *bytes_of(const struct poll_ballots *ballots)
{
    return ballots->rows == NULL ? NULL : ballots->rows->bytes;
}

/* Returns the place of a question, or LIMIT_QUESTIONS if no ballot has answered it. */
static size_t column_of(const struct ballot_rows *rows, struct slice question)
{
    const json_t *columns = rows == NULL ? NULL : rows->columns.json;
    const json_t *column = json_object_getn(columns, (const char *)question.data, question.size);
    return column == NULL ? LIMIT_QUESTIONS : (size_t)json_integer_value(column);
}

/* --- Storing --- */

/* Stores an answer, and returns its offset or the number of its word. */
static uint64_t store_answer(struct spill *bytes, const msgpack_object *choice, struct slice why,
                             struct scope *work)
{
    for (size_t i = 0; i < WORDS && why.size == 0; i++) {
        if (peek_is(choice, "", words[i])) {
            return i + 1;
        }
    }
    uint64_t reason = why.size == 0 ? 0 : spill_add_text(bytes, why);
    uint64_t offset = spill_append(bytes, &reason, sizeof reason);
    spill_add_json(bytes, choice == NULL ? NULL : scope_json(work, convert_to_json(choice)));
    return offset;
}

/* Stores the answers and the row of a ballot, and sets the fields that depend on them. */
static void store(struct ballot_rows *rows, struct ballot *ballot, const msgpack_object *answers,
                  struct scope *work)
{
    uint64_t offsets[LIMIT_QUESTIONS] = {0};
    for (uint32_t i = 0; i < peek_count(answers, ""); i++) {
        const msgpack_object *answer = &answers->via.array.ptr[i];
        size_t column = column_of(rows, peek_text(answer, "q"));
        if (column == LIMIT_QUESTIONS && answer_count(rows->columns, "") < LIMIT_QUESTIONS) {
            column = answer_count(rows->columns, "");
            compose_set(rows->columns,
                        PARAMS(param_number(compose_packed_text(work, answer, "q"), column)));
        }
        if (column < LIMIT_QUESTIONS) {
            const msgpack_object *choice = peek_at(answer, "a");
            struct slice why = slice_of_text(compose_packed_text(work, answer, "why"));
            offsets[column] = store_answer(rows->bytes, choice, why, work);
            rows->has_reasons[column] |= why.size > 0;
            ballot->has_reason |= why.size > 0;
            ballot->has_choice |= choice != NULL;
        }
    }
    uint32_t table[LIMIT_QUESTIONS];
    ballot->questions = (uint8_t)answer_count(rows->columns, "");
    ballot->row = spill_size(rows->bytes) + ballot->questions * sizeof table[0];
    for (size_t i = 0; i < ballot->questions; i++) {
        table[i] = (uint32_t)(offsets[i] <= WORDS ? offsets[i] : ballot->row - offsets[i]);
    }
    /* cppcheck-suppress uninitvar ; only the part that is written is read */
    spill_append(rows->bytes, table, ballot->questions * sizeof table[0]);
    spill_append(rows->bytes, ballot, FIXED_BYTES);
    spill_add_text(rows->bytes, slice_of_text(ballot->member));
}

struct ballot poll_ballots_store(const struct poll_ballots *ballots, const msgpack_object *given)
{
    const msgpack_object *answers = peek_at(given, "answers");
    const msgpack_object *first_answers = peek_at(given, "first");
    struct ballot ballot = {0};
    if (ballots->rows == NULL) {
        return ballot;
    }
    struct scope work = {.parent = ballots->rows->columns.scope};
    const char *member = compose_packed_text(&work, given, "member");
    memcpy(ballot.member, member, strnlen(member, LIMIT_ID_BYTES));
    if (peek_count(first_answers, "") == 0) {
        ballot.is_hidden = peek_flag(given, "hidden");
    } else if (answers == NULL || !json_equal(scope_json(&work, convert_to_json(first_answers)),
                                              scope_json(&work, convert_to_json(answers)))) {
        struct ballot first = ballot;
        store(ballots->rows, &first, first_answers, &work);
        ballot.first = first.row;
    }
    ballot.number = peek_number(given, "ballot");
    ballot.index = peek_number(given, "index");
    ballot.time_ms = peek_number(given, "time");
    ballot.place = ballot.index * ENTRY_COMMANDS_MAX + peek_number(given, "position");
    store(ballots->rows, &ballot, answers, &work);
    scope_clear(&work);
    return ballot;
}

void poll_ballots_add(const struct poll_ballots *ballots, const struct ballot *ballot, uint64_t key)
{
    const struct spill_entry entry = {
        .number = key, .text = ballot->row + FIXED_BYTES, .item = ballot->row};
    spill_append(ballots->order, &entry, sizeof entry);
}

void poll_ballots_sort(const struct poll_ballots *ballots)
{
    spill_sort(ballots->order, bytes_of(ballots));
}

bool poll_ballots_read(struct poll_ballots *ballots, struct source *source, struct scope *scope,
                       const char *poll)
{
    ASSERT(source != NULL && poll != NULL);
    struct scope work = {.parent = scope};
    struct source_packed page = {.count = 0};
    struct pager pages = pager_open(source, "member", "ballot.list",
                                    PARAMS(param_text("poll", poll)), .scope = &work,
                                    .packed = &page, .may_be_archived = true);
    *ballots = poll_ballots_new(scope);
    while (pager_next(&pages)) {
        for (uint32_t i = 0; i < page.count; i++) {
            struct ballot ballot = poll_ballots_store(ballots, &page.items[i]);
            poll_ballots_add(ballots, &ballot, ballot.index);
        }
    }
    scope_clear(&work);
    if (pages.code != CONCLAVE_OK) {
        *ballots = poll_ballots_new(scope);
    }
    poll_ballots_sort(ballots);
    return pages.code == CONCLAVE_OK;
}

/* --- Reading --- */

size_t poll_ballots_count(const struct poll_ballots *ballots)
{
    return spill_size(ballots->order) / sizeof(struct spill_entry);
}

struct ballot poll_ballots_row(const struct poll_ballots *ballots, uint64_t row)
{
    struct ballot ballot = {0};
    uint32_t size;
    spill_read(bytes_of(ballots), row, &ballot, FIXED_BYTES);
    spill_read(bytes_of(ballots), row + FIXED_BYTES, &size, sizeof size);
    ASSERT(size < sizeof ballot.member);
    spill_read(bytes_of(ballots), row + FIXED_BYTES + sizeof size, ballot.member, size);
    return ballot;
}

struct ballot poll_ballots_at(const struct poll_ballots *ballots, size_t index)
{
    struct spill_entry entry;
    spill_get(ballots->order, index, &entry);
    if (entry.item == 0) { /* after a failure */
        return (struct ballot){0};
    }
    return poll_ballots_row(ballots, entry.item);
}

bool poll_ballots_have_reasons(const struct poll_ballots *ballots, const char *question)
{
    size_t column = column_of(ballots->rows, slice_of_text(question));
    return column < LIMIT_QUESTIONS && ballots->rows->has_reasons[column];
}

/* Returns the offset of a ballot's answer to a question, the number of its word, or 0. */
static uint64_t find_answer(const struct poll_ballots *ballots, const struct ballot *ballot,
                            const char *question)
{
    size_t column = column_of(ballots->rows, slice_of_text(question));
    uint32_t distance = 0;
    if (column < ballot->questions) {
        spill_read(bytes_of(ballots), ballot->row - (ballot->questions - column) * sizeof distance,
                   &distance, sizeof distance);
    }
    return distance <= WORDS ? distance : ballot->row - distance;
}

bool ballot_has_answer(const struct poll_ballots *ballots, const struct ballot *ballot,
                       const char *question)
{
    return find_answer(ballots, ballot, question) != 0;
}

const json_t *ballot_choice(const struct poll_ballots *ballots, const struct ballot *ballot,
                            const char *question, struct scope *scope)
{
    uint64_t answer = find_answer(ballots, ballot, question);
    if (answer <= WORDS) {
        return answer == 0 ? NULL : scope_json(scope, json_string_nocheck(words[answer - 1]));
    }
    return spill_json(bytes_of(ballots), answer + sizeof(uint64_t), scope);
}

const char *ballot_reason(const struct poll_ballots *ballots, const struct ballot *ballot,
                          const char *question, struct scope *scope)
{
    uint64_t answer = find_answer(ballots, ballot, question);
    uint64_t reason = 0;
    if (answer > WORDS) {
        spill_read(bytes_of(ballots), answer, &reason, sizeof reason);
    }
    return reason == 0 ? "" : spill_text(bytes_of(ballots), reason, scope);
}

/* --- Polls --- */

bool poll_ballots_are_public(struct answer poll)
{
    return !answer_has(poll, "hidden") ||
           (answer_count(poll, "hidden.secret_keys") > 0 &&
            (answer_is(poll, "state", "closed") || answer_u64(poll, "hidden.round") > 1));
}

bool poll_ballots_can_grow(struct answer poll)
{
    return answer_is(poll, "state", "open") && answer_u64(poll, "hidden.round") < 2 &&
           !answer_is(poll, "hidden.phase", "opening");
}
