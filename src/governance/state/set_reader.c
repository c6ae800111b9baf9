/* See set_reader.h. */
#include "governance/state/set_reader.h"

#include <xxhash.h>

#include "common/base/memory.h"
#include "governance/state/set_pack.h"

#define CACHED_SETS   1024u
#define CACHED_NAMES  2048u
#define PLACE_UNKNOWN (UINT16_MAX - 1u)

struct name {
    struct slice label;
    uint16_t place; /* or PLACE_UNKNOWN, until a set needs it */
};

struct open_pack {
    bool is_loaded;
    struct set_pack stored;
    struct name *names; /* NULL: there is no such pack */
};

struct set_reader {
    struct kv_transaction *transaction;
    place_function *find_place;
    void *context;
    uint32_t pack_count;
    struct open_pack *packs;
    struct cached_set {
        uint32_t number; /* 0: unused */
        struct places places;
    } cache[CACHED_SETS];            /* of the sets without a pack */
    struct name names[CACHED_NAMES]; /* by the hash of the label, because packs repeat names */
};

struct set_reader *set_reader_new(struct kv_transaction *transaction, place_function *find_place,
                                  void *context)
{
    struct set_reader *reader = memory_allocate_zeroed(1, sizeof *reader);
    if (reader != NULL) {
        reader->transaction = transaction;
        reader->find_place = find_place;
        reader->context = context;
    }
    return reader;
}

void set_reader_free(struct set_reader *reader)
{
    if (reader == NULL) {
        return;
    }
    for (uint32_t i = 0; i < reader->pack_count; i++) {
        memory_free(reader->packs[i].names);
    }
    memory_free(reader->packs);
    memory_free(reader);
}

/* Makes `packs[number]` ready for use. */
static enum conclave_code open_pack(struct set_reader *reader, uint32_t number)
{
    if (number >= reader->pack_count) {
        uint32_t count = 2 * number + 1;
        struct open_pack *packs = memory_resize(reader->packs, count * sizeof *packs);
        if (packs == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
        memset(&packs[reader->pack_count], 0, (count - reader->pack_count) * sizeof *packs);
        reader->packs = packs;
        reader->pack_count = count;
    }
    struct open_pack *pack = &reader->packs[number];
    if (pack->is_loaded) {
        return CONCLAVE_OK;
    }
    pack->is_loaded = true;
    enum conclave_code code = set_pack_load(reader->transaction, number, &pack->stored);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    pack->names = memory_allocate_zeroed((size_t)pack->stored.name_count + 1, sizeof *pack->names);
    if (pack->names == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    for (uint32_t i = 0; i < pack->stored.name_count; i++) {
        pack->names[i] = (struct name){decode_slice(&pack->stored.names), PLACE_UNKNOWN};
    }
    return CONCLAVE_OK;
}

/* Sets the place of a name. */
static enum conclave_code resolve(struct set_reader *reader, struct name *name)
{
    struct name *known =
        &reader->names[XXH3_64bits(name->label.data, name->label.size) % CACHED_NAMES];
    if (known->label.size > 0 && slice_equal(known->label, name->label)) {
        name->place = known->place;
        return CONCLAVE_OK;
    }
    TRY(reader->find_place(reader->context, name->label, &name->place));
    *known = *name;
    return CONCLAVE_OK;
}

static inline enum conclave_code add_place(struct set_reader *reader, struct name *name,
                                           struct places *places)
{
    if (name->place == PLACE_UNKNOWN) {
        TRY(resolve(reader, name));
    }
    if (name->place != PLACE_NONE) {
        places->items[places->count++] = name->place;
    }
    return CONCLAVE_OK;
}

static enum conclave_code read_packed(struct set_reader *reader, const struct open_pack *pack,
                                      size_t row, struct places *places)
{
    const uint8_t *start = pack->stored.starts + row * sizeof(uint16_t);
    size_t end = load_be16(start + sizeof(uint16_t));
    for (size_t i = load_be16(start); i < end; i++) {
        uint16_t position = load_be16(pack->stored.labels + i * sizeof(uint16_t));
        if (position >= pack->stored.name_count) {
            return CONCLAVE_CORRUPT;
        }
        TRY(add_place(reader, &pack->names[position], places));
    }
    return CONCLAVE_OK;
}

static enum conclave_code read_record(struct set_reader *reader, uint32_t number,
                                      struct places *places)
{
    struct labels labels;
    TRY(class_set_load_near(reader->transaction, number, &labels));
    for (uint32_t i = 0; i < labels.count; i++) {
        struct name name = {labels.items[i], PLACE_UNKNOWN};
        TRY(add_place(reader, &name, places));
    }
    reader->cache[number % CACHED_SETS] = (struct cached_set){number, *places};
    return CONCLAVE_OK;
}

enum conclave_code set_reader_read(struct set_reader *reader, uint32_t number,
                                   struct places *places)
{
    const struct cached_set *cached = &reader->cache[number % CACHED_SETS];
    places->count = 0;
    if (number == 0) {
        return CONCLAVE_CORRUPT;
    }
    if (cached->number == number) {
        *places = cached->places;
        return CONCLAVE_OK;
    }
    TRY(open_pack(reader, (number - 1) / PACK_SETS));
    const struct open_pack *pack = &reader->packs[(number - 1) / PACK_SETS];
    return pack->names != NULL ? read_packed(reader, pack, (number - 1) % PACK_SETS, places)
                               : read_record(reader, number, places);
}

/* Visits the labels of a pack, or of its sets up to `last` if it was not written. */
static enum conclave_code visit_pack(struct set_reader *reader, uint32_t number, uint32_t last)
{
    TRY(open_pack(reader, number));
    const struct open_pack *pack = &reader->packs[number];
    if (pack->names != NULL) {
        for (uint32_t i = 0; i < pack->stored.name_count; i++) {
            TRY(resolve(reader, &pack->names[i]));
        }
        return CONCLAVE_OK;
    }
    for (uint32_t set = number * PACK_SETS + 1; set <= last; set++) {
        struct places ignored;
        TRY(set_reader_read(reader, set, &ignored));
    }
    return CONCLAVE_OK;
}

enum conclave_code set_reader_visit(struct set_reader *reader, uint32_t sets)
{
    for (uint32_t done = 0; done < sets; done += PACK_SETS) {
        TRY(visit_pack(reader, done / PACK_SETS,
                       sets - done < PACK_SETS ? sets : done + PACK_SETS));
    }
    return CONCLAVE_OK;
}
