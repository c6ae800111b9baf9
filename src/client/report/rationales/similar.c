/* Finds similar texts by MinHash (A. Z. Broder, On the resemblance and containment of documents,
 * 1997).
 *
 * The shingles of a text are the hashes of all its sequences of two words. The resemblance of two
 * texts is the Jaccard index of their shingles: the number of shingles in both texts, divided by
 * the number of shingles in at least one of them. Of a long text, only the smallest hashes are
 * kept. These are its sketch (MIN_s in the paper). They are a random sample of the shingles, so
 * they give the resemblance with an error of a few percent.
 *
 * An inverted index finds candidates without comparing all pairs. Its keys for a text are the
 * KEY_HASHES smallest hashes. Two texts that are 70 % similar have none of these in common with a
 * probability of 0.3^16, or 4 in a billion. For a hash that many texts have, the index keeps only
 * the first POSTINGS_MAX texts, and at most CANDIDATES_MAX texts are compared. So the time does not
 * grow if many texts are similar. */
#include <stdlib.h>

#include "common/base/memory.h"
#include "client/report/rationales/quality.h"
#include "client/report/rationales/words.h"

#define SKETCH_MAX     256u /* texts with fewer shingles are compared exactly */
#define KEY_HASHES     16u
#define KEYS_MAX       (KEY_HASHES + 1u) /* the last key is a hash of the whole sketch */
#define POSTINGS_MAX   32u
#define CANDIDATES_MAX 32u
#define RECENT_HASHES  256u
#define NONE           UINT32_MAX

struct sketch {
    uint64_t hashes[2 * SKETCH_MAX]; /* the smallest hashes, sorted, without duplicates */
    /* At most SKETCH_MAX after reduce; the second half of `hashes` collects new ones. */
    uint32_t count;
};

struct text {
    size_t first; /* index of the text's first hash in quality_texts.hashes */
    uint32_t count;
};

/* A slot of the index: a hash, and the linked list of texts that have it in their sketch. */
struct slot {
    uint64_t hash;
    uint32_t first, last; /* ends of the list of postings; NONE if the slot is free */
    uint32_t count;
};

struct posting {
    uint32_t text;
    uint32_t next;
};

struct quality_texts {
    struct text *texts;
    size_t text_count, text_capacity;
    uint64_t *hashes; /* the sketches of all texts */
    size_t hash_count, hash_capacity;
    struct posting *postings;
    size_t posting_count, posting_capacity;
    struct slot *slots;
    size_t slot_used, slot_capacity; /* the capacity is a power of two */
    uint64_t steps;                  /* see quality_texts_steps */
};

static int compare_hashes(const void *a, const void *b)
{
    uint64_t left = *(const uint64_t *)a;
    uint64_t right = *(const uint64_t *)b;
    return (left > right) - (left < right);
}

/* Sorts the hashes, removes duplicates, and keeps the SKETCH_MAX smallest ones. */
static void reduce(struct sketch *sketch)
{
    uint32_t count = 0;
    qsort(sketch->hashes, sketch->count, sizeof sketch->hashes[0], compare_hashes);
    for (uint32_t i = 0; i < sketch->count && count < SKETCH_MAX; i++) {
        if (i == 0 || sketch->hashes[i] != sketch->hashes[i - 1]) {
            sketch->hashes[count++] = sketch->hashes[i];
        }
    }
    sketch->count = count;
}

/* Makes the sketch of a text. It is empty if the text is short. */
static void make_sketch(struct slice text, struct sketch *sketch)
{
    struct words words = {text};
    struct word word;
    uint64_t before = 0;
    uint64_t limit = UINT64_MAX; /* larger hashes cannot be in the sketch */
    /* Small cache of recent shingles, to drop most duplicates before sorting. */
    uint64_t recent[RECENT_HASHES] = {0};
    uint64_t halves = 0; /* length in half words: 2 for a word, 1 for a pair of characters */
    sketch->count = 0;
    while (words_next(&words, &word)) {
        uint64_t hash = word_hash(&word);
        uint64_t shingle = words_join(before, hash);
        if (halves > 0 && shingle < limit && recent[shingle % RECENT_HASHES] != shingle) {
            sketch->hashes[sketch->count++] = shingle;
            recent[shingle % RECENT_HASHES] = shingle;
        }
        if (sketch->count == 2 * SKETCH_MAX) {
            reduce(sketch);
            limit = sketch->count == SKETCH_MAX ? sketch->hashes[SKETCH_MAX - 1] : limit;
        }
        before = hash;
        halves += word.is_pair ? 1 : 2;
    }
    reduce(sketch);
    if ((halves + 1) / 2 < QUALITY_SHORT_WORDS) {
        sketch->count = 0;
    }
}

/* Writes the keys under which the index stores a text: the smallest hashes of its sketch, and one
 * hash of the whole sketch. Returns their number, which is 0 for an empty sketch. */
static uint32_t make_keys(const struct sketch *sketch, uint64_t keys[KEYS_MAX])
{
    uint32_t count = 0;
    uint64_t all = 0;
    for (uint32_t i = 0; i < sketch->count; i++) {
        all = words_join(all, sketch->hashes[i]);
        if (i < KEY_HASHES) {
            keys[count++] = sketch->hashes[i];
        }
    }
    if (count > 0) {
        keys[count++] = all;
    }
    return count;
}

/* Makes room for `more` elements in a growing array. */
static bool reserve(void **array, size_t *capacity, size_t count, size_t more, size_t size)
{
    if (more <= *capacity - count) {
        return true;
    }
    size_t wanted = *capacity * 2 > count + more ? *capacity * 2 : count + more;
    void *data = memory_resize(*array, wanted * size);
    if (data == NULL) {
        return false;
    }
    *array = data;
    *capacity = wanted;
    return true;
}

/* Returns the slot of a hash, or the free one where it belongs. Adds the slots read to `steps`. */
static struct slot *find_slot(struct slot *slots, size_t capacity, uint64_t hash, uint64_t *steps)
{
    size_t i = hash & (capacity - 1);
    (*steps)++;
    while (slots[i].first != NONE && slots[i].hash != hash) {
        i = (i + 1) & (capacity - 1);
        (*steps)++;
    }
    return &slots[i];
}

/* Enlarges the hash table if necessary, so that at least half of it is free after adding `more`
 * hashes. */
static bool reserve_slots(struct quality_texts *texts, size_t more)
{
    size_t capacity = texts->slot_capacity == 0 ? 64 : texts->slot_capacity;
    while (capacity < 2 * (texts->slot_used + more)) {
        capacity *= 2;
    }
    if (capacity == texts->slot_capacity) {
        return true;
    }
    struct slot *slots = memory_allocate(capacity * sizeof *slots);
    if (slots == NULL) {
        return false;
    }
    for (size_t i = 0; i < capacity; i++) {
        slots[i].first = NONE;
    }
    for (size_t i = 0; i < texts->slot_capacity; i++) {
        if (texts->slots[i].first != NONE) {
            *find_slot(slots, capacity, texts->slots[i].hash, &texts->steps) = texts->slots[i];
        }
    }
    memory_free(texts->slots);
    texts->slots = slots;
    texts->slot_capacity = capacity;
    return true;
}

static void add_posting(struct quality_texts *texts, uint64_t hash, uint32_t text)
{
    struct slot *slot = find_slot(texts->slots, texts->slot_capacity, hash, &texts->steps);
    uint32_t posting = (uint32_t)texts->posting_count;
    if (slot->first == NONE) {
        *slot = (struct slot){.hash = hash, .first = posting};
        texts->slot_used++;
    } else if (slot->count == POSTINGS_MAX) {
        return;
    } else {
        texts->postings[slot->last].next = posting;
    }
    slot->last = posting;
    slot->count++;
    texts->postings[texts->posting_count++] = (struct posting){text, NONE};
}

struct quality_texts *quality_texts_new(void)
{
    return memory_allocate_zeroed(1, sizeof(struct quality_texts));
}

bool quality_texts_add(struct quality_texts *texts, struct slice text)
{
    ASSERT(texts != NULL);
    struct sketch sketch;
    uint64_t keys[KEYS_MAX];
    make_sketch(text, &sketch);
    uint32_t key_count = make_keys(&sketch, keys);
    if (texts->posting_count + key_count >= NONE ||
        !reserve((void **)&texts->texts, &texts->text_capacity, texts->text_count, 1,
                 sizeof *texts->texts) ||
        !reserve((void **)&texts->hashes, &texts->hash_capacity, texts->hash_count, sketch.count,
                 sizeof *texts->hashes) ||
        !reserve((void **)&texts->postings, &texts->posting_capacity, texts->posting_count,
                 key_count, sizeof *texts->postings) ||
        !reserve_slots(texts, key_count)) {
        return false;
    }
    for (uint32_t i = 0; i < key_count; i++) {
        add_posting(texts, keys[i], (uint32_t)texts->text_count);
    }
    if (sketch.count > 0) {
        memcpy(texts->hashes + texts->hash_count, sketch.hashes,
               sketch.count * sizeof *texts->hashes);
    }
    texts->texts[texts->text_count++] = (struct text){texts->hash_count, sketch.count};
    texts->hash_count += sketch.count;
    return true;
}

/* Returns the resemblance of two texts in percent, rounded down. */
static unsigned compare(struct quality_texts *texts, const struct sketch *sketch, size_t other)
{
    const uint64_t *hashes = texts->hashes + texts->texts[other].first;
    uint32_t count = texts->texts[other].count;
    uint32_t common = 0;
    uint32_t all = 0;
    uint32_t a = 0, b = 0;
    while (a < sketch->count && b < count) {
        bool is_equal = sketch->hashes[a] == hashes[b];
        bool is_less = sketch->hashes[a] < hashes[b];
        common += is_equal;
        all++;
        a += is_equal || is_less;
        b += !is_less;
    }
    texts->steps += all;
    /* The remaining hashes of one sketch are not in the other sketch. Count them as differences
     * only if the other sketch is not full, because a full sketch omits some hashes of its text. */
    all += sketch->count < SKETCH_MAX ? count - b : 0;
    all += count < SKETCH_MAX ? sketch->count - a : 0;
    return common * 100u / all;
}

struct candidate {
    uint32_t text;
    uint32_t hits; /* how many keys it has in common with the sketch */
};

static int compare_texts(const void *a, const void *b)
{
    const struct candidate *left = a;
    const struct candidate *right = b;
    return (left->text > right->text) - (left->text < right->text);
}

static int compare_hits(const void *a, const void *b)
{
    const struct candidate *left = a;
    const struct candidate *right = b;
    return left->hits != right->hits ? (left->hits < right->hits) - (left->hits > right->hits)
                                     : compare_texts(a, b);
}

/* Finds the texts that have a key in common with the sketch, those with the most keys first.
 * Returns their number. */
static size_t find_candidates(struct quality_texts *texts, const struct sketch *sketch,
                              struct candidate candidates[KEYS_MAX * POSTINGS_MAX])
{
    uint64_t keys[KEYS_MAX];
    uint32_t key_count = texts->slot_capacity == 0 ? 0 : make_keys(sketch, keys);
    size_t found = 0;
    for (uint32_t i = 0; i < key_count; i++) {
        uint32_t posting =
            find_slot(texts->slots, texts->slot_capacity, keys[i], &texts->steps)->first;
        for (; posting != NONE; posting = texts->postings[posting].next) {
            candidates[found++] = (struct candidate){texts->postings[posting].text, 1};
        }
    }
    texts->steps += found;
    if (found == 0) {
        return 0;
    }
    qsort(candidates, found, sizeof candidates[0], compare_texts);
    size_t count = 0;
    for (size_t i = 0; i < found; i++) {
        if (count > 0 && candidates[count - 1].text == candidates[i].text) {
            candidates[count - 1].hits++;
        } else {
            candidates[count++] = candidates[i];
        }
    }
    qsort(candidates, count, sizeof candidates[0], compare_hits);
    return count;
}

size_t quality_texts_similar(struct quality_texts *texts, struct slice text, size_t self,
                             unsigned *percent)
{
    ASSERT(texts != NULL && percent != NULL);
    struct sketch sketch;
    struct candidate candidates[KEYS_MAX * POSTINGS_MAX];
    make_sketch(text, &sketch);
    size_t count = find_candidates(texts, &sketch, candidates);
    size_t earliest = SIZE_MAX;
    *percent = 0;
    for (size_t i = 0, compared = 0; i < count && compared < CANDIDATES_MAX; i++) {
        if (candidates[i].text == self || candidates[i].text >= earliest) {
            continue;
        }
        unsigned similar = compare(texts, &sketch, candidates[i].text);
        compared++;
        if (similar >= QUALITY_COPY_PERCENT) {
            earliest = candidates[i].text;
            *percent = similar;
        }
    }
    return earliest;
}

uint64_t quality_texts_steps(const struct quality_texts *texts)
{
    ASSERT(texts != NULL);
    return texts->steps;
}

void quality_texts_free(struct quality_texts *texts)
{
    if (texts != NULL) {
        memory_free(texts->texts);
        memory_free(texts->hashes);
        memory_free(texts->postings);
        memory_free(texts->slots);
        memory_free(texts);
    }
}
