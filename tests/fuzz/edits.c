/* See edits.h. */
#include "fuzz/edits.h"

#include <conclave/limits.h>
#include <sodium.h>
#include <stdio.h>

#include "unit/support/spoiled_words.h"

enum edit {
    FLIP_BITS,
    OVERWRITE,
    COPY_WORD,
    SMALL_NUMBER, /* 0 is a point of order 4, and 1 the identity */
    OTHER_POINT,
    ADD_ORDER_TWO,
    ADD_GROUP_ORDER,
    CUT,
    EDIT_KINDS
};

static size_t take_position(struct slice *edits, size_t count)
{
    size_t high = fuzz_take(edits);
    return (high << 8 | fuzz_take(edits)) % count;
}

static void edit_word(struct point *word, enum edit kind, struct slice *edits)
{
    uint8_t argument = fuzz_take(edits);
    if (kind == FLIP_BITS) {
        word->bytes[argument % CURVE_WORD_BYTES] ^= fuzz_take(edits);
    } else if (kind == OVERWRITE) {
        for (size_t i = 0; i < CURVE_WORD_BYTES; i++) {
            word->bytes[i] = fuzz_take(edits);
        }
    } else if (kind == SMALL_NUMBER) {
        *word = (struct point){{argument}};
    } else if (kind == OTHER_POINT) {
        *word = curve_base(scalar_of(argument));
    } else if (kind == ADD_ORDER_TWO && curve_is_on_curve(*word)) {
        *word = curve_add(*word, spoiled_order_two());
    } else if (kind == ADD_GROUP_ORDER) {
        sodium_add(word->bytes, scalar_of(-1).bytes, CURVE_WORD_BYTES);
        sodium_increment(word->bytes, CURVE_WORD_BYTES);
    }
}

uint8_t *edits_apply(struct slice words, struct slice edits, size_t *size)
{
    static struct point edited[LIMIT_COMMAND_BYTES / CURVE_WORD_BYTES];
    size_t count = words.size / CURVE_WORD_BYTES;
    ASSERT(count > 0 && words.size <= sizeof edited);
    memcpy(edited, words.data, words.size);
    *size = words.size;
    while (edits.size > 0) {
        enum edit kind = (enum edit)(fuzz_take(&edits) % EDIT_KINDS);
        size_t position = take_position(&edits, count);
        if (kind == COPY_WORD) {
            edited[position] = edited[take_position(&edits, count)];
        } else if (kind == CUT) {
            *size = position * CURVE_WORD_BYTES + fuzz_take(&edits) % CURVE_WORD_BYTES;
        } else {
            edit_word(&edited[position], kind, &edits);
        }
    }
    return fuzz_copy(slice_of(edited, *size));
}

void edits_seed(const char *name, const char *first)
{
    fuzz_seed_text(name, first);
    struct buffer edit;
    buffer_init(&edit, 16);
    for (unsigned kind = 0; kind < EDIT_KINDS; kind++) {
        char numbered[64];
        (void)snprintf(numbered, sizeof numbered, "%s-%u", name, kind);
        const uint8_t bytes[] = {(uint8_t)kind, 0, 1, 0};
        buffer_append(&edit, bytes, sizeof bytes);
        fuzz_seed_buffer(numbered, first, &edit);
    }
    buffer_close(&edit);
}
