/* See comment.h. */
#include "governance/discussion/comment.h"

#define COMMENT_VERSION            1u
#define COMMENT_VERSION_STAYS_OPEN 2u /* the same fields; `stays_open` is true */
#define COMMENT_TEXT_VERSION       1u
#define THREAD_VERSION             1u

#define COMMENT_FIELDS(FIELD) \
    FIELD(U8, kind)           \
    FIELD(SLICE, on)          \
    FIELD(SLICE, author)      \
    FIELD(U64, reply_to)      \
    FIELD(SLICE, voter)       \
    FIELD(SLICE, mentions)    \
    FIELD(U64, place)         \
    FIELD(U64, index)         \
    FIELD(U64, time_ms)       \
    FIELD(U32, versions)      \
    FIELD(U64, text_index)    \
    FIELD(U32, text_position) \
    FIELD(U64, text_ms)       \
    FIELD(SLICE, resolved_by) \
    FIELD(U64, resolved_ms)   \
    FIELD(SLICE, hidden_by)   \
    FIELD(U64, hidden_ms)     \
    FIELD(U64, hidden_index)  \
    FIELD(U32, hidden_position)
RECORD_FUNCTIONS(comment, COMMENT_FIELDS)

#define COMMENT_TEXT_FIELDS(FIELD) \
    FIELD(U64, index)              \
    FIELD(U32, position)           \
    FIELD(U64, time_ms)
RECORD_FUNCTIONS(comment_text, COMMENT_TEXT_FIELDS)

#define THREAD_FIELDS(FIELD) \
    FIELD(U64, comments)     \
    FIELD(U64, hidden)       \
    FIELD(U64, questions)    \
    FIELD(U64, concerns)
RECORD_FUNCTIONS(discussion_counts, THREAD_FIELDS)

static const char *const kind_names[] = {"comment", "question", "suggestion", "concern"};

const char *comment_kind_name(uint8_t kind)
{
    ASSERT(kind >= COMMENT_PLAIN && kind <= COMMENT_CONCERN);
    return kind_names[kind - 1];
}

uint8_t comment_kind_from_name(struct slice name)
{
    for (unsigned kind = COMMENT_PLAIN; kind <= COMMENT_CONCERN; kind++) {
        if (slice_is_text(name, kind_names[kind - 1])) {
            return (uint8_t)kind;
        }
    }
    return 0;
}

struct subject comment_subject(const struct comment *comment)
{
    struct subject subject;
    bool valid = subject_parse(comment->on, &subject);
    ASSERT(valid); /* decode_record has checked it */
    return subject;
}

static enum conclave_code decode_record(struct slice record, struct comment *comment)
{
    struct subject subject;
    struct decoder decoder = decoder_of(record);
    uint8_t version = decode_u8(&decoder);
    comment_decode(&decoder, comment);
    comment->stays_open = version == COMMENT_VERSION_STAYS_OPEN;
    bool whole = decoder_done(&decoder) && (version == COMMENT_VERSION || comment->stays_open) &&
                 comment->kind >= COMMENT_PLAIN && comment->kind <= COMMENT_CONCERN &&
                 comment->mentions.size % 4 == 0 && comment->versions > 0 &&
                 subject_parse(comment->on, &subject);
    return whole ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code comment_load(struct kv_transaction *transaction, uint64_t number,
                                struct comment *comment)
{
    struct key key;
    struct slice value;
    key_of_u64(&key, KEY_COMMENT, number);
    comment->number = number;
    TRY(store_get(transaction, &key, &value));
    return decode_record(value, comment);
}

enum conclave_code comment_load_copy(struct kv_transaction *transaction, uint64_t number,
                                     struct buffer *copy, struct comment *comment)
{
    struct key key;
    struct slice value;
    key_of_u64(&key, KEY_COMMENT, number);
    comment->number = number;
    TRY(store_get(transaction, &key, &value));
    buffer_append(copy, value.data, value.size);
    return copy->status == CONCLAVE_OK ? decode_record(buffer_slice(copy), comment) : copy->status;
}

enum conclave_code comment_save(struct machine_context *context, const struct comment *comment)
{
    struct key key;
    struct buffer *record =
        record_begin(context, comment->stays_open ? COMMENT_VERSION_STAYS_OPEN : COMMENT_VERSION);
    comment_encode(record, comment);
    key_of_u64(&key, KEY_COMMENT, comment->number);
    return store_put(context->transaction, &key, record);
}

static void text_key(struct key *key, uint64_t number, uint32_t version)
{
    key_of_u64(key, KEY_COMMENT_TEXT, number);
    key_u32(key, version);
}

enum conclave_code comment_text_load(struct kv_transaction *transaction, uint64_t number,
                                     uint32_t version, struct comment_text *text)
{
    struct key key;
    struct slice value;
    text_key(&key, number, version);
    TRY(store_get_known(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t record_version = decode_u8(&decoder);
    comment_text_decode(&decoder, text);
    return decoder_done(&decoder) && record_version == COMMENT_TEXT_VERSION ? CONCLAVE_OK
                                                                            : CONCLAVE_CORRUPT;
}

enum conclave_code comment_text_save(struct machine_context *context, uint64_t number,
                                     uint32_t version, const struct comment_text *text)
{
    struct key key;
    struct buffer *record = record_begin(context, COMMENT_TEXT_VERSION);
    comment_text_encode(record, text);
    text_key(&key, number, version);
    return store_put(context->transaction, &key, record);
}

enum conclave_code comment_last(struct kv_transaction *transaction, uint64_t *number)
{
    struct key first;
    struct key past;
    struct slice found;
    key_begin(&first, KEY_COMMENT);
    past = first;
    key_past_prefix(&past);
    *number = 0;
    enum conclave_code code = kv_seek_last(transaction, key_slice(&past), &found, NULL);
    if (code == CONCLAVE_NOT_FOUND || (code == CONCLAVE_OK && !key_starts(found, &first))) {
        return CONCLAVE_OK;
    }
    return code == CONCLAVE_OK
               ? thread_number(slice_of(found.data + first.size, found.size - first.size), number)
               : code;
}

/* --- Threads --- */

void thread_key(struct key *key, enum key_space space, const struct subject *subject)
{
    key_begin(key, space);
    key_u8(key, (uint8_t)subject->kind);
    key_bytes(key, subject->id);
}

void thread_member_key(struct key *key, enum key_space space, uint32_t member,
                       const struct subject *subject)
{
    key_of_u32(key, space, member);
    key_u8(key, (uint8_t)subject->kind);
    key_bytes(key, subject->id);
}

void thread_key_number(struct key *key, uint64_t number)
{
    key_u8(key, 0);
    key_u64(key, number);
}

enum conclave_code thread_number(struct slice rest, uint64_t *number)
{
    if (rest.size < 8) {
        return CONCLAVE_CORRUPT;
    }
    *number = load_be64(rest.data + rest.size - 8);
    return CONCLAVE_OK;
}

enum conclave_code discussion_count(struct kv_transaction *transaction,
                                    const struct subject *subject, struct discussion_counts *counts)
{
    struct key key;
    struct slice value;
    *counts = (struct discussion_counts){0};
    thread_key(&key, KEY_THREAD, subject);
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    return discussion_counts_unpack(value, THREAD_VERSION, counts);
}

enum conclave_code thread_save(struct machine_context *context, const struct subject *subject,
                               const struct discussion_counts *counts)
{
    struct key key;
    struct buffer *record = record_begin(context, THREAD_VERSION);
    discussion_counts_encode(record, counts);
    thread_key(&key, KEY_THREAD, subject);
    return store_put(context->transaction, &key, record);
}
