/* See secret_result.h. */
#include "common/hidden/secret_result.h"

#include "common/codec/writer.h"
#include "common/hidden/canonical.h"

enum {
    AT_BOX_HASH,
    AT_VOID,
    AT_COUNTS,
    AT_RANKINGS,
    FIELDS
};

static uint32_t summed_questions(const struct terms *terms)
{
    return terms->question_count - (terms_ranking(terms) != NULL);
}

static void write_counts(struct buffer *buffer, const struct terms *terms, const uint32_t *counts)
{
    codec_write_array(buffer, summed_questions(terms));
    for (uint32_t i = 0; i < terms->question_count; i++) {
        uint32_t cells = terms_cells(&terms->questions[i]);
        if (cells > 0) {
            codec_write_array(buffer, cells);
        }
        for (uint32_t cell = 0; cell < cells; cell++) {
            codec_write_u64(buffer, *counts++);
        }
    }
}

void secret_result_write(struct buffer *buffer, const struct terms *terms,
                         const struct secret_result *result)
{
    codec_write_array(buffer, FIELDS);
    codec_write_bytes(buffer, slice_of(result->box_hash, sizeof result->box_hash));
    codec_write_bytes(buffer, result->void_bits);
    if (result->decrypted) {
        write_counts(buffer, terms, result->counts);
    } else {
        codec_write_nil(buffer);
    }
    codec_write_array(buffer, result->ranking_count);
    for (uint32_t i = 0; i < result->ranking_count; i++) {
        codec_write_bytes(buffer, result->rankings[i]);
    }
}

static bool read_void(struct secret_result *result, uint32_t ballots, const msgpack_object *object)
{
    if (codec_get_bytes(object, &result->void_bits) != CONCLAVE_OK ||
        result->void_bits.size != ((size_t)ballots + 7) / 8) {
        return false;
    }
    for (uint32_t i = 0; i < ballots; i++) {
        result->valid += !secret_result_is_void(result, i);
    }
    return ballots % 8 == 0 || result->void_bits.data[ballots / 8] >> ballots % 8 == 0;
}

/* Reads the counts of one question, and checks that `valid` legal answers can give them. */
static bool read_question(uint32_t *counts, const struct terms_question *question, uint32_t valid,
                          const msgpack_object *object)
{
    uint32_t cells = terms_cells(question);
    msgpack_object_array items;
    if (!canonical_array(object, cells, cells, &items) ||
        !canonical_number(&items.ptr[0], 0, valid, &counts[0])) {
        return false;
    }
    uint32_t answered = valid - counts[0];
    uint64_t chosen = 0;
    for (uint32_t i = 1; i < cells; i++) {
        if (!canonical_number(&items.ptr[i], 0, answered, &counts[i])) {
            return false;
        }
        chosen += counts[i];
    }
    return question->method == TERMS_YESNO
               ? chosen == answered
               : question->most == 0 || chosen <= (uint64_t)question->most * answered;
}

static bool read_counts(struct secret_result *result, const struct terms *terms,
                        const msgpack_object *object)
{
    if (!result->decrypted) {
        return object->type == MSGPACK_OBJECT_NIL;
    }
    msgpack_object_array items;
    bool valid = canonical_array(object, summed_questions(terms), summed_questions(terms), &items);
    for (uint32_t i = 0, item = 0, cell = 0; valid && i < terms->question_count; i++) {
        const struct terms_question *question = &terms->questions[i];
        if (!terms_is_ranking(question)) {
            valid =
                read_question(result->counts + cell, question, result->valid, &items.ptr[item++]);
            cell += terms_cells(question);
        }
    }
    return valid;
}

static bool read_rankings(struct secret_result *result, const struct terms *terms,
                          const msgpack_object *object)
{
    const struct terms_question *question = terms_ranking(terms);
    uint32_t count = question != NULL && result->decrypted ? result->valid : 0;
    msgpack_object_array items;
    if (count > LIMIT_SECRET_RANKED_ROLL || !canonical_array(object, count, count, &items)) {
        return false;
    }
    for (uint32_t i = 0; i < count; i++) {
        struct slice *ranks = &result->rankings[i];
        if (codec_get_bytes(&items.ptr[i], ranks) != CONCLAVE_OK ||
            (ranks->size > 0 && ranks->size != terms_places(question))) {
            return false;
        }
    }
    result->ranking_count = count;
    return true;
}

enum conclave_code secret_result_read(struct secret_result *result, const struct terms *terms,
                                      uint32_t ballots, struct slice packed)
{
    memset(result, 0, sizeof *result);
    struct codec_tree tree = {0};
    TRY(canonical_parse(&tree, packed, SECRET_RESULT_BYTES_MAX));
    msgpack_object_array fields;
    bool valid =
        canonical_array(&tree.root, FIELDS, FIELDS, &fields) &&
        canonical_bytes(&fields.ptr[AT_BOX_HASH], result->box_hash, sizeof result->box_hash) &&
        read_void(result, ballots, &fields.ptr[AT_VOID]);
    result->decrypted = result->valid >= terms->least;
    valid = valid && read_counts(result, terms, &fields.ptr[AT_COUNTS]) &&
            read_rankings(result, terms, &fields.ptr[AT_RANKINGS]);
    codec_tree_close(&tree);
    return valid ? CONCLAVE_OK : CONCLAVE_BAD_VALUE;
}

void secret_result_totals(const struct secret_result *result, const struct terms *terms,
                          uint32_t question, struct secret_totals *totals)
{
    const struct terms_question *asked = &terms->questions[question];
    ASSERT(result->decrypted && !terms_is_ranking(asked));
    const uint32_t *counts = result->counts + terms_first_cell(terms, question);
    *totals = (struct secret_totals){.abstained = counts[0], .answered = result->valid - counts[0]};
    uint32_t worth[TERMS_DIGITS_MAX] = {1};
    uint32_t digits = asked->method == TERMS_SCORE ? terms_digits(asked, worth) : 1;
    for (uint32_t value = 0; value < (terms_cells(asked) - 1) / digits; value++) {
        totals->values[value] = (uint64_t)asked->min * totals->answered;
        for (uint32_t digit = 0; digit < digits; digit++) {
            totals->values[value] += (uint64_t)worth[digit] * counts[1 + value * digits + digit];
        }
    }
}
