/* Encodes the records of the state: big-endian integers, and byte strings with their length.
 *
 * Every record starts with its own version byte. The encoder appends to a buffer, whose `status` is
 * checked once at the end. A decoder that runs out of bytes returns zeros; decoder_done tells at
 * the end whether the record was valid. Structs are never copied as they are in memory, because the
 * state's digest must not depend on padding or byte order.
 */
#ifndef GOVERNANCE_ENCODING_H
#define GOVERNANCE_ENCODING_H

#include "common/base/buffer.h"

static inline void store_be16(uint8_t *bytes, uint16_t value)
{
    bytes[0] = (uint8_t)(value >> 8);
    bytes[1] = (uint8_t)value;
}

static inline void store_be32(uint8_t *bytes, uint32_t value)
{
    store_be16(bytes, (uint16_t)(value >> 16));
    store_be16(bytes + 2, (uint16_t)value);
}

static inline void store_be64(uint8_t *bytes, uint64_t value)
{
    store_be32(bytes, (uint32_t)(value >> 32));
    store_be32(bytes + 4, (uint32_t)value);
}

static inline uint16_t load_be16(const uint8_t *bytes)
{
    return (uint16_t)((uint32_t)bytes[0] << 8 | bytes[1]);
}

static inline uint32_t load_be32(const uint8_t *bytes)
{
    return (uint32_t)load_be16(bytes) << 16 | load_be16(bytes + 2);
}

static inline uint64_t load_be64(const uint8_t *bytes)
{
    return (uint64_t)load_be32(bytes) << 32 | load_be32(bytes + 4);
}

void encode_u8(struct buffer *buffer, uint8_t value);
void encode_u16(struct buffer *buffer, uint16_t value);
void encode_u32(struct buffer *buffer, uint32_t value);
void encode_u64(struct buffer *buffer, uint64_t value);
void encode_bytes(struct buffer *buffer, const void *bytes, size_t size); /* no length prefix */
void encode_slice(struct buffer *buffer,
                  struct slice slice); /* u16 length (asserted to fit), then the bytes */

struct decoder {
    struct slice bytes;
    size_t offset;
    bool failed; /* the record was too short */
};

struct decoder decoder_of(struct slice bytes);
uint8_t decode_u8(struct decoder *decoder);
uint16_t decode_u16(struct decoder *decoder);
uint32_t decode_u32(struct decoder *decoder);
uint64_t decode_u64(struct decoder *decoder);
void decode_bytes(struct decoder *decoder, void *bytes,
                  size_t size);                     /* zeros if the record is too short */
struct slice decode_slice(struct decoder *decoder); /* points into the record */
struct slice decode_view(struct decoder *decoder, size_t size); /* likewise, of a known size */

/* Returns true if the record was long enough and no bytes are left. */
bool decoder_done(const struct decoder *decoder);

/* Encode and decode an error code. It is stored by name, because its number may change between
 * releases. */
static inline void encode_code(struct buffer *buffer, enum conclave_code code)
{
    encode_slice(buffer, slice_of_text(conclave_code_name(code)));
}
enum conclave_code decode_code(struct decoder *decoder); /* INTERNAL if the name is unknown */

/* Defines NAME_encode and NAME_decode for `struct NAME` from one list of its fields, in the order
 * of the bytes. They write and read what follows the version byte:
 *
 *     #define LOST_LOG(FIELD)     \
 *         FIELD(U64, node)        \
 *         FIELD(SLICE, address)
 *     RECORD_FUNCTIONS(lost_log, LOST_LOG)
 *
 * The types are those of the functions above; BYTES is an array of bytes in the struct.
 *
 * Also defines NAME_unpack, which reads a whole stored value that must have this version. */
#define RECORD_FUNCTIONS(name_, fields_)                                                 \
    static inline void name_##_encode(struct buffer *buffer, const struct name_ *record) \
    {                                                                                    \
        fields_(RECORD_ENCODE)                                                           \
    }                                                                                    \
    static inline void name_##_decode(struct decoder *decoder, struct name_ *record)     \
    {                                                                                    \
        fields_(RECORD_DECODE)                                                           \
    }                                                                                    \
    [[maybe_unused]] static inline enum conclave_code name_##_unpack(                    \
        struct slice value, uint8_t version, struct name_ *record)                       \
    {                                                                                    \
        struct decoder decoder = decoder_of(value);                                      \
        bool is_known = decode_u8(&decoder) == version;                                  \
        name_##_decode(&decoder, record);                                                \
        return is_known && decoder_done(&decoder) ? CONCLAVE_OK : CONCLAVE_CORRUPT;      \
    }
#define RECORD_ENCODE(type_, field_) RECORD_ENCODE_##type_(field_)
#define RECORD_DECODE(type_, field_) RECORD_DECODE_##type_(field_)

#define RECORD_ENCODE_U8(field_)    encode_u8(buffer, record->field_);
#define RECORD_ENCODE_ENUM(field_)  encode_u8(buffer, (uint8_t)record->field_);
#define RECORD_ENCODE_U32(field_)   encode_u32(buffer, record->field_);
#define RECORD_ENCODE_U64(field_)   encode_u64(buffer, record->field_);
#define RECORD_ENCODE_SLICE(field_) encode_slice(buffer, record->field_);
#define RECORD_ENCODE_CODE(field_)  encode_code(buffer, record->field_);
#define RECORD_ENCODE_BYTES(field_) encode_bytes(buffer, record->field_, sizeof record->field_);
#define RECORD_DECODE_U8(field_)    record->field_ = decode_u8(decoder);
#define RECORD_DECODE_ENUM(field_)  record->field_ = decode_u8(decoder);
#define RECORD_DECODE_U32(field_)   record->field_ = decode_u32(decoder);
#define RECORD_DECODE_U64(field_)   record->field_ = decode_u64(decoder);
#define RECORD_DECODE_SLICE(field_) record->field_ = decode_slice(decoder);
#define RECORD_DECODE_CODE(field_)  record->field_ = decode_code(decoder);
#define RECORD_DECODE_BYTES(field_) decode_bytes(decoder, record->field_, sizeof record->field_);

#endif
