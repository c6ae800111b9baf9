/* See note_key.h. */
#include "support/note_key.h"

#include <inttypes.h>
#include <stdio.h>

#define KEY_ID_DIGITS      8u
#define KEY_MATERIAL_BYTES (1u + NOTE_PUBLIC_KEY_BYTES)

enum conclave_code note_key_parse(struct note_key *key, struct slice text)
{
    ASSERT(key != NULL);
    const uint8_t *name_end = text.size == 0 ? NULL : memchr(text.data, '+', text.size);
    if (name_end == NULL) {
        return CONCLAVE_BAD_REQUEST;
    }
    size_t name_size = (size_t)(name_end - text.data);
    size_t base64_offset = name_size + 1 + KEY_ID_DIGITS + 1;
    if (text.size <= base64_offset || text.data[base64_offset - 1] != '+') {
        return CONCLAVE_BAD_REQUEST;
    }
    uint8_t material[KEY_MATERIAL_BYTES];
    size_t size;
    if (note_read_base64(slice_of(text.data + base64_offset, text.size - base64_offset), material,
                         sizeof material, &size) != CONCLAVE_OK ||
        size != sizeof material ||
        (material[0] != NOTE_ED25519 && material[0] != NOTE_COSIGNATURE) ||
        note_key_init(key, slice_of(text.data, name_size), (enum note_key_type)material[0],
                      material + 1) != CONCLAVE_OK) {
        return CONCLAVE_BAD_REQUEST;
    }
    char digits[KEY_ID_DIGITS + 1];
    (void)snprintf(digits, sizeof digits, "%08" PRIx32, key->id);
    return memcmp(digits, name_end + 1, KEY_ID_DIGITS) == 0 ? CONCLAVE_OK : CONCLAVE_BAD_REQUEST;
}
