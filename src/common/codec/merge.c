/* See merge.h. The decoder's limit on nesting bounds the recursion. */
#include "common/codec/merge.h"

#include "common/codec/writer.h"

#define PAIRS_MAX 1024u /* more than a valid file has; merging a map takes quadratic time */
#define EFFORT                                                                     \
    128u              /* how often a merge may read its texts to find common lines \
                       */
#define LINE_COST 32u /* the work of comparing two lines, in bytes, besides their own */

/* One value on the three sides. NULL: that side lacks it. */
struct sides {
    const msgpack_object *base, *ours, *theirs;
};

/* An edited text, which is read in step with its base. */
struct edited {
    struct slice rest;
    size_t resumes; /* `rest` begins at the line where the base has this many bytes left */
    size_t work, work_max;
};

/* Returns the line that begins at `offset`, with its line feed. It is empty at the end. */
static struct slice line_at(struct slice text, size_t offset)
{
    const uint8_t *line = text.data + offset;
    const uint8_t *feed = memchr(line, '\n', text.size - offset);
    return slice_of(line, feed == NULL ? text.size - offset : (size_t)(feed - line) + 1);
}

/* Looks for a common line among the first `reach` of both texts. Sets `resumes` and `offset` to its
 * places. Beyond the first line, blank lines do not count, because they would match by chance. */
static bool find_common(struct edited *text, struct slice base, size_t reach, size_t *offset)
{
    for (size_t i = 0, at = 0; i < reach && text->work <= text->work_max; i++) {
        const struct slice line = line_at(base, at);
        *offset = 0;
        for (size_t j = 0; j < reach; j++) {
            const struct slice other = line_at(text->rest, *offset);
            if (slice_equal(line, other) && (line.size != 1 || reach == 1)) {
                text->resumes = base.size - at;
                return true;
            }
            text->work += other.size + LINE_COST;
            *offset += other.size;
        }
        at += line.size;
    }
    return false;
}

/* Takes the lines that stand for the first line of `base`. Returns false after too much work. */
static bool take_lines(struct edited *text, struct slice base, struct slice *lines)
{
    size_t size = base.size == 0 ? text->rest.size : 0;
    bool searches = base.size > 0 && base.size <= text->resumes;
    for (size_t reach = 1; searches && !find_common(text, base, reach, &size); reach *= 2) {
        if (text->work > text->work_max) {
            return false;
        }
    }
    size += text->resumes == base.size ? line_at(base, 0).size : 0;
    *lines = slice_of(text->rest.data, size);
    text->rest = slice_of(text->rest.data + size, text->rest.size - size);
    return true;
}

bool codec_merge_lines(struct buffer *merged, struct slice base, struct slice ours,
                       struct slice theirs)
{
    const size_t work_max = EFFORT * (base.size + ours.size + theirs.size);
    struct edited our_text = {ours, base.size, 0, work_max};
    struct edited their_text = {theirs, base.size, 0, work_max};
    struct slice line, our, their;
    do {
        line = line_at(base, 0);
        if (!take_lines(&our_text, base, &our) || !take_lines(&their_text, base, &their) ||
            !(slice_equal(line, our) || slice_equal(line, their) || slice_equal(our, their))) {
            return false;
        }
        const struct slice chosen = slice_equal(line, our) ? their : our;
        buffer_append(merged, chosen.data, chosen.size);
        base = slice_of(base.data + line.size, base.size - line.size);
    } while (line.size > 0);
    return true;
}

static bool is(const msgpack_object *value, msgpack_object_type type)
{
    return value != NULL && value->type == type;
}

static bool are(struct sides sides, msgpack_object_type type)
{
    return is(sides.base, type) && is(sides.ours, type) && is(sides.theirs, type);
}

static bool is_same(const msgpack_object *one, const msgpack_object *other)
{
    return one == NULL || other == NULL ? one == other : msgpack_object_equal(*one, *other);
}

static struct slice text_of(const msgpack_object *value)
{
    return is(value, MSGPACK_OBJECT_STR) ? slice_of(value->via.str.ptr, value->via.str.size)
                                         : slice_of("", 0);
}

static const msgpack_object *find(const msgpack_object *map, struct slice key)
{
    for (uint32_t i = 0; is(map, MSGPACK_OBJECT_MAP) && i < map->via.map.size; i++) {
        if (codec_is_text(&map->via.map.ptr[i].key, key)) {
            return &map->via.map.ptr[i].val;
        }
    }
    return NULL;
}

static struct sides find_all(struct sides maps, struct slice key)
{
    return (struct sides){find(maps.base, key), find(maps.ours, key), find(maps.theirs, key)};
}

/* Sets `chosen` to the result, and returns true, unless the sides make different changes. */
static bool choose(struct sides sides, const msgpack_object **chosen)
{
    bool is_kept = is_same(sides.base, sides.ours);
    *chosen = is_kept ? sides.theirs : sides.ours;
    return is_kept || is_same(sides.base, sides.theirs) || is_same(sides.ours, sides.theirs);
}

static bool merge(struct buffer *merged, struct sides sides, bool is_top, struct slice *key);

static bool merge_maps(struct buffer *merged, struct sides maps, bool is_top, struct slice *key)
{
    static const msgpack_object empty = {.type = MSGPACK_OBJECT_MAP};
    const msgpack_object_map *theirs = &maps.theirs->via.map;
    const msgpack_object_map *ours = &maps.ours->via.map;
    struct codec_map map = codec_map_begin(merged);
    for (uint32_t i = 0; i < theirs->size + ours->size; i++) {
        bool is_ours = i >= theirs->size;
        const msgpack_object_kv *pair = is_ours ? &ours->ptr[i - theirs->size] : &theirs->ptr[i];
        const msgpack_object *chosen;
        *key = text_of(&pair->key);
        struct sides values = find_all(maps, *key);
        if (is_ours && values.ours != &pair->val) { /* the key is repeated, or is no text */
            return false;
        }
        if ((is_ours && values.theirs != NULL) || (choose(values, &chosen) && chosen == NULL)) {
            continue;
        }
        if (is_top && values.base == NULL && values.ours != NULL && values.theirs != NULL) {
            values.base = &empty; /* both sides may begin the same section */
        }
        codec_write_string(merged, *key);
        if (!merge(merged, values, false, key)) {
            return false;
        }
    }
    codec_map_end(map);
    return true;
}

static bool merge_lists(struct buffer *merged, struct sides lists, struct slice *key)
{
    const struct slice own_key = *key;
    uint32_t count = lists.base->via.array.size;
    bool fits = lists.ours->via.array.size == count && lists.theirs->via.array.size == count;
    codec_write_array(merged, count);
    for (uint32_t i = 0; fits && i < count; i++) {
        const struct sides items = {&lists.base->via.array.ptr[i], &lists.ours->via.array.ptr[i],
                                    &lists.theirs->via.array.ptr[i]};
        const struct sides names = find_all(items, slice_of_text("name"));
        *key = own_key;
        fits = names.base != NULL && is_same(names.base, names.ours) &&
               is_same(names.base, names.theirs) && merge(merged, items, false, key);
    }
    return fits;
}

static bool merge_texts(struct buffer *merged, struct sides texts)
{
    struct buffer text;
    buffer_init(&text, merged->limit);
    bool fits =
        codec_merge_lines(&text, text_of(texts.base), text_of(texts.ours), text_of(texts.theirs));
    codec_write_string(merged, buffer_slice(&text));
    merged->status = text.status != CONCLAVE_OK ? text.status : merged->status;
    buffer_close(&text);
    return fits;
}

/* Returns whether a value is one setting, so that replacing it cannot drop a part unawares. */
static bool is_setting(struct slice key, const msgpack_object *value)
{
    if (is(value, MSGPACK_OBJECT_ARRAY)) {
        return slice_is_text(key, "pass") || slice_is_text(key, "quorum");
    }
    return value != NULL && value->type != MSGPACK_OBJECT_MAP && !slice_is_text(key, "text");
}

static bool merge(struct buffer *merged, struct sides sides, bool is_top, struct slice *key)
{
    const msgpack_object *chosen;
    if (choose(sides, &chosen) ||
        (is_setting(*key, sides.ours) && is_setting(*key, sides.theirs))) {
        codec_write_object(merged, chosen);
        return true;
    }
    if (sides.base == NULL || sides.ours == NULL || sides.theirs == NULL) {
        return false; /* both sides added the value, or one removed what the other changed */
    }
    if (are(sides, MSGPACK_OBJECT_MAP)) {
        return sides.ours->via.map.size <= PAIRS_MAX && merge_maps(merged, sides, is_top, key);
    }
    if (are(sides, MSGPACK_OBJECT_ARRAY)) {
        return merge_lists(merged, sides, key);
    }
    return are(sides, MSGPACK_OBJECT_STR) && merge_texts(merged, sides);
}

bool codec_merge(struct buffer *merged, const msgpack_object *base, const msgpack_object *ours,
                 const msgpack_object *theirs, struct slice *key)
{
    ASSERT(base != NULL && ours != NULL && theirs != NULL);
    *key = slice_of("", 0);
    return merge(merged, (struct sides){base, ours, theirs}, true, key);
}
