/* See poll_note.h. */
#include "governance/poll/poll_note.h"

#include "governance/poll/poll_subjects.h"
#include "governance/track/attached/option.h"

#define NOTE_VERSION 1u

#define POLL_NOTE(FIELD) \
    FIELD(SLICE, member) \
    FIELD(U64, time_ms)  \
    FIELD(U64, from_ms)  \
    FIELD(U64, to_ms)    \
    FIELD(SLICE, text)
RECORD_FUNCTIONS(poll_note, POLL_NOTE)

static void note_key(struct key *key, uint32_t poll, enum poll_note_kind kind, uint32_t item)
{
    key_of_u32(key, KEY_POLL_NOTE, poll);
    key_u8(key, (uint8_t)kind);
    key_u32(key, item);
}

enum conclave_code poll_note_save(struct machine_context *context, uint32_t poll,
                                  enum poll_note_kind kind, uint32_t item,
                                  const struct poll_note *note)
{
    struct key key;
    struct buffer *record = record_begin(context, NOTE_VERSION);
    poll_note_encode(record, note);
    note_key(&key, poll, kind, item);
    return store_put(context->transaction, &key, record);
}

enum conclave_code poll_note_load(struct kv_transaction *transaction, uint32_t poll,
                                  enum poll_note_kind kind, uint32_t item, struct poll_note *note)
{
    struct key key;
    struct slice value;
    *note = (struct poll_note){.member = slice_of("", 0), .text = slice_of("", 0)};
    note_key(&key, poll, kind, item);
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    return poll_note_unpack(value, NOTE_VERSION, note);
}

enum conclave_code poll_statement_count(struct kv_transaction *transaction, uint32_t poll,
                                        uint32_t question, uint32_t *count)
{
    for (*count = 0; *count < LIMIT_STATEMENTS; ++*count) {
        struct key key;
        bool exists;
        note_key(&key, poll, NOTE_STATEMENT, poll_statement_item(question, *count));
        TRY(store_has(transaction, &key, &exists));
        if (!exists) {
            return CONCLAVE_OK;
        }
    }
    return CONCLAVE_OK;
}

/* --- Opening --- */

static struct slice text_at(const msgpack_object *map, const char *key)
{
    struct slice text;
    const msgpack_object *value = query_map_value(map, key);
    return value != NULL && codec_get_string(value, &text) == CONCLAVE_OK ? text : slice_of("", 0);
}

static enum conclave_code save_description(struct machine_context *context, const struct poll *poll,
                                           enum poll_note_kind kind, uint32_t item,
                                           const msgpack_object *map)
{
    const struct poll_note note = {.member = text_at(map, "member"),
                                   .text = text_at(map, "description")};
    return note.member.size + note.text.size == 0
               ? CONCLAVE_OK
               : poll_note_save(context, poll->number, kind, item, &note);
}

enum conclave_code poll_notes_open(struct machine_context *context, const struct poll *poll,
                                   const msgpack_object *body)
{
    const msgpack_object *questions = query_map_value(body, "questions");
    ASSERT(questions != NULL && questions->via.array.size == poll->question_count);
    TRY(save_description(context, poll, NOTE_DESCRIPTION, 0, body));
    for (uint32_t i = 0; i < poll->question_count; i++) {
        const struct poll_question *question = &poll->questions[i];
        const msgpack_object *options = query_map_value(&questions->via.array.ptr[i], "options");
        for (uint32_t j = 0; j < question->option_count; j++) {
            ASSERT(options != NULL);
            TRY(save_description(context, poll, NOTE_OPTION, question->first_option + j,
                                 &options->via.array.ptr[j]));
        }
    }
    return CONCLAVE_OK;
}

/* --- Answers --- */

/* Writes a note as a map. `text_key` is the name of its text. */
static enum conclave_code write_note(const struct query *query, uint32_t poll,
                                     enum poll_note_kind kind, uint32_t item, const char *text_key,
                                     struct buffer *buffer)
{
    struct poll_note note;
    enum conclave_code code = poll_note_load(query->transaction, poll, kind, item, &note);
    codec_write_map(buffer, kind == NOTE_EXTENSION ? 5 : 3);
    pair_string(buffer, "by", note.member);
    pair_u64(buffer, "time", note.time_ms);
    if (kind == NOTE_EXTENSION) {
        pair_u64(buffer, "from", note.from_ms);
        pair_u64(buffer, "to", note.to_ms);
    }
    pair_string(buffer, text_key, note.text);
    return code == CONCLAVE_OK && note.member.size == 0 ? CONCLAVE_CORRUPT : code;
}

enum conclave_code poll_notes_write(const struct query *query, const struct poll *poll,
                                    struct buffer *pairs, uint32_t *count)
{
    struct poll_note note;
    enum conclave_code code =
        poll_note_load(query->transaction, poll->number, NOTE_DESCRIPTION, 0, &note);
    *count = 0;
    if (note.text.size > 0) {
        pair_string(pairs, "description", note.text);
        ++*count;
    }
    if (poll->extend_ms > 0 && poll->extensions == 0) {
        pair_u64(pairs, "extend_until", poll_latest_deadline(poll));
        ++*count;
    }
    if (poll->extensions > 0) {
        codec_write_text(pairs, "extensions");
        codec_write_array(pairs, poll->extensions);
        ++*count;
    }
    TRY(code);
    for (uint32_t i = 0; i < poll->extensions; i++) {
        TRY(write_note(query, poll->number, NOTE_EXTENSION, i, "reason", pairs));
    }
    return pairs->status;
}

enum conclave_code poll_options_write(const struct query *query, const struct poll *poll,
                                      const struct poll_question *question, struct buffer *buffer)
{
    codec_write_text(buffer, "options");
    codec_write_array(buffer, question->option_count);
    for (uint32_t i = 0; i < question->option_count; i++) {
        const struct poll_option *option = &poll_options(poll, question)[i];
        uint32_t item = question->first_option + i;
        bool withdrawn = contest_set_has(&question->withdrawn, i);
        struct poll_note note;
        enum conclave_code code =
            poll_note_load(query->transaction, poll->number, NOTE_OPTION, item, &note);
        /* Only an open poll shows these, because many decisions must fit into one page. */
        bool has_effects = poll_has_slate(question) && poll->state == POLL_STATE_OPEN &&
                           note.member.size == 0;
        bool has_conditions = option->conditions.count > 0 && poll->state == POLL_STATE_OPEN;
        codec_write_map(buffer, (has_effects ? 2u : 0u) + 4u + (note.text.size > 0) +
                                    (note.member.size > 0) + withdrawn + has_conditions);
        pair_string(buffer, "id", option->id);
        pair_string(buffer, "title", option->title);
        pair_string_or_nil(buffer, "proposal", option->proposal);
        pair_u64(buffer, "proposal_revision", option->proposal_revision);
        if (note.text.size > 0) {
            pair_string(buffer, "description", note.text);
        }
        if (note.member.size > 0) {
            pair_string(buffer, "member", note.member);
        }
        if (has_conditions) {
            codec_write_text(buffer, "conditions");
            condition_list_write(buffer, &option->conditions, CONDITION_OF_VOTE);
        }
        TRY(code);
        if (has_effects) {
            TRY(option_write_effects(query, option, question->proposal, buffer));
        }
        if (withdrawn) {
            codec_write_text(buffer, "withdrawn");
            TRY(write_note(query, poll->number, NOTE_WITHDRAWAL, item, "reason", buffer));
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code poll_statements_write(const struct query *query, uint32_t poll,
                                         uint32_t question, uint32_t count, bool with_earlier,
                                         struct buffer *buffer)
{
    if (count == 0) {
        return CONCLAVE_OK;
    }
    codec_write_text(buffer, "statement");
    enum conclave_code code = write_note(query, poll, NOTE_STATEMENT,
                                         poll_statement_item(question, count - 1), "text", buffer);
    if (with_earlier) {
        codec_write_text(buffer, "earlier_statements");
        codec_write_array(buffer, count - 1);
    }
    for (uint32_t i = 0; code == CONCLAVE_OK && with_earlier && i + 1 < count; i++) {
        code = write_note(query, poll, NOTE_STATEMENT, poll_statement_item(question, i), "text",
                          buffer);
    }
    return code;
}
