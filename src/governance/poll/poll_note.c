/* See poll_note.h. */
#include "governance/poll/poll_note.h"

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
    if (poll->imported) {
        const struct poll_note date = {.member = slice_of("", 0),
                                       .text = text_at(query_map_value(body, "imported"), "date")};
        if (date.text.size > 0) {
            TRY(poll_note_save(context, poll->number, NOTE_DATE, 0, &date));
        }
    }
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
