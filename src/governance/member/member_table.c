/* See member_table.h. */
#include "governance/member/member_table.h"

#include "common/base/state_version.h"

#define TABLE_VERSION 1u
#define HEADER_BYTES  1u  /* version byte */
#define ROW_BYTES     13u /* weight u32, class set u32, role set u32, active u8 */

enum conclave_code member_table_read(struct kv_transaction *transaction, uint32_t place,
                                     struct member_rows *rows)
{
    struct key key;
    struct slice chunk;
    key_of_u32(&key, KEY_MEMBER_TABLE, place);
    enum conclave_code code = store_get(transaction, &key, &chunk);
    if (code != CONCLAVE_OK) {
        return code;
    }
    size_t count = (chunk.size - HEADER_BYTES) / ROW_BYTES;
    if (chunk.size <= HEADER_BYTES || chunk.data[0] != TABLE_VERSION ||
        (chunk.size - HEADER_BYTES) % ROW_BYTES != 0 || count > MEMBER_TABLE_ROWS) {
        return CONCLAVE_CORRUPT;
    }
    rows->count = (uint32_t)count;
    for (uint32_t i = 0; i < rows->count; i++) {
        const uint8_t *at = chunk.data + HEADER_BYTES + (size_t)i * ROW_BYTES;
        rows->rows[i] = (struct member_row){.member = place * MEMBER_TABLE_ROWS + i + 1,
                                            .weight = load_be32(at),
                                            .class_set = load_be32(at + 4),
                                            .role_set = load_be32(at + 8),
                                            .active = at[12] != 0};
    }
    return CONCLAVE_OK;
}

static enum conclave_code write_rows(struct machine_context *context, uint32_t place,
                                     const struct member_rows *rows)
{
    struct key key;
    struct buffer *record = record_begin(context, TABLE_VERSION);
    for (uint32_t i = 0; i < rows->count; i++) {
        encode_u32(record, rows->rows[i].weight);
        encode_u32(record, rows->rows[i].class_set);
        encode_u32(record, rows->rows[i].role_set);
        encode_u8(record, rows->rows[i].active ? 1 : 0);
    }
    key_of_u32(&key, KEY_MEMBER_TABLE, place);
    return store_put(context->transaction, &key, record);
}

static enum conclave_code make_row(struct machine_context *context, const struct member *member,
                                   struct member_row *row)
{
    *row = (struct member_row){.member = member->number,
                               .weight = member->weight,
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
    uint32_t i = (member->number - 1) % MEMBER_TABLE_ROWS;
    struct member_rows rows = {0};
    struct member_row row;
    enum conclave_code code = make_row(context, member, &row);
    if (code == CONCLAVE_OK) {
        code = member_table_read(context->transaction, place, &rows);
    }
    if ((code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) || i > rows.count) {
        return code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    rows.count += i == rows.count ? 1 : 0;
    rows.rows[i] = row;
    return write_rows(context, place, &rows);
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
