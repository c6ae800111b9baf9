/* See member_table.h. */
#include "governance/member/member_table.h"

#include "common/base/state_version.h"

#define TABLE_VERSION 1u
#define HEADER_BYTES  1u  /* version byte */
#define ROW_BYTES     13u /* weight u32, class set u32, role set u32, active u8 */

/* Finds the encoded rows at a place of the table, or returns NOT_FOUND. */
static enum conclave_code find_rows(struct kv_transaction *transaction, uint32_t place,
                                    struct slice *rows)
{
    struct key key;
    struct slice chunk;
    key_of_u32(&key, KEY_MEMBER_TABLE, place);
    TRY(store_get(transaction, &key, &chunk));
    if (chunk.size <= HEADER_BYTES || chunk.data[0] != TABLE_VERSION) {
        return CONCLAVE_CORRUPT;
    }
    *rows = slice_of(chunk.data + HEADER_BYTES, chunk.size - HEADER_BYTES);
    return rows->size % ROW_BYTES == 0 && rows->size / ROW_BYTES <= MEMBER_TABLE_ROWS
               ? CONCLAVE_OK
               : CONCLAVE_CORRUPT;
}

enum conclave_code member_table_read(struct kv_transaction *transaction, uint32_t place,
                                     struct member_rows *rows)
{
    struct slice encoded;
    TRY(find_rows(transaction, place, &encoded));
    rows->count = (uint32_t)(encoded.size / ROW_BYTES);
    for (uint32_t i = 0; i < rows->count; i++) {
        const uint8_t *at = encoded.data + (size_t)i * ROW_BYTES;
        rows->rows[i] = (struct member_row){.member = place * MEMBER_TABLE_ROWS + i + 1,
                                            .weight = load_be32(at),
                                            .class_set = load_be32(at + 4),
                                            .role_set = load_be32(at + 8),
                                            .active = at[12] != 0};
    }
    return CONCLAVE_OK;
}

static void encode_row(struct buffer *record, const struct member_row *row)
{
    encode_u32(record, row->weight);
    encode_u32(record, row->class_set);
    encode_u32(record, row->role_set);
    encode_u8(record, row->active ? 1 : 0);
}

static enum conclave_code write_rows(struct machine_context *context, uint32_t place,
                                     const struct member_rows *rows)
{
    struct key key;
    struct buffer *record = record_begin(context, TABLE_VERSION);
    for (uint32_t i = 0; i < rows->count; i++) {
        encode_row(record, &rows->rows[i]);
    }
    key_of_u32(&key, KEY_MEMBER_TABLE, place);
    return store_put(context->transaction, &key, record);
}

static enum conclave_code make_row(struct machine_context *context, const struct member *member,
                                   struct member_row *row)
{
    *row = (struct member_row){.member = member->number,
                               .weight = member->status == MEMBER_TRUSTEE ? 0 : member->weight,
                               .class_set = member->class_set,
                               .active = member->status == MEMBER_ACTIVE};
    return class_set_number(context, &member->roles, &row->role_set);
}

enum conclave_code member_table_put(struct machine_context *context, const struct member *member)
{
    if (context->head.state_version < STATE_VERSION_4) {
        return CONCLAVE_OK;
    }
    uint32_t place = (member->number - 1) / MEMBER_TABLE_ROWS;
    size_t before = (size_t)((member->number - 1) % MEMBER_TABLE_ROWS) * ROW_BYTES;
    struct slice rows = slice_of("", 0);
    struct member_row row;
    struct key key;
    enum conclave_code code = make_row(context, member, &row);
    if (code == CONCLAVE_OK) {
        code = find_rows(context->transaction, place, &rows);
    }
    code = code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    TRY(code);
    if (before > rows.size) {
        return CONCLAVE_CORRUPT;
    }
    /* The other rows are copied as they are, because one command can change 1,000 members. */
    struct buffer *record = record_begin(context, TABLE_VERSION);
    buffer_append(record, rows.data, before);
    encode_row(record, &row);
    if (before < rows.size) {
        buffer_append(record, rows.data + before + ROW_BYTES, rows.size - before - ROW_BYTES);
    }
    key_of_u32(&key, KEY_MEMBER_TABLE, place);
    return store_put(context->transaction, &key, record);
}

enum conclave_code member_table_begin(struct machine_context *context)
{
    struct buffer copy;
    struct member_rows rows = {0};
    uint32_t members = context->head.members;
    enum conclave_code code = CONCLAVE_OK;
    buffer_init(&copy, KV_VALUE_BYTES);
    for (uint32_t number = 1; code == CONCLAVE_OK && number <= members; number++) {
        struct member member;
        code = member_load_copy(context->transaction, number, &copy, &member);
        if (code == CONCLAVE_OK) {
            code = make_row(context, &member, &rows.rows[rows.count++]);
        }
        if (code == CONCLAVE_OK && (rows.count == MEMBER_TABLE_ROWS || number == members)) {
            code = write_rows(context, (number - 1) / MEMBER_TABLE_ROWS, &rows);
            rows.count = 0;
        }
    }
    buffer_close(&copy);
    return code;
}
