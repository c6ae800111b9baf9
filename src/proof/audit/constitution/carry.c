/* Applies an amendment to a later file than the one that it was written for. See constitution.h. */
#include "governance/state/encoding.h"
#include "common/codec/writer.h"
#include "proof/audit/constitution/copy.h"
#include "proof/audit/core.h"

/* Returns the offset after the line that begins at `at`. */
static size_t line_end(struct slice text, size_t at)
{
    while (at < text.size && text.data[at++] != '\n') {
    }
    return at;
}

static struct slice part(struct slice text, size_t from, size_t to)
{
    return from == to ? slice_of("", 0) : slice_of(text.data + from, to - from);
}

/* A later version of a text. Its offset `at` corresponds to the offset `was_at` of the old one. */
struct version {
    struct slice text;
    size_t at, was_at;
};

/* Returns what has become of the line of `was` at `from`. An edit ends at the nearest line that
 * both texts have and that is not blank, or at their ends. */
static struct slice follow_line(struct slice was, size_t from, struct version *later)
{
    const size_t start = later->at;
    for (size_t window = 1; later->was_at == from; window *= 2) {
        for (size_t i = 0, old = from; i < window; i++, old = line_end(was, old)) {
            const struct slice line = part(was, old, line_end(was, old));
            for (size_t j = 0, at = start; j < window; j++, at = line_end(later->text, at)) {
                if ((window == 1 || line.size != 1) &&
                    slice_equal(line, part(later->text, at, line_end(later->text, at)))) {
                    later->was_at = old == from ? old + line.size : old;
                    later->at = old == from ? at + line.size : at;
                    return part(later->text, start, later->at);
                }
            }
        }
    }
    return slice_of("", 0);
}

/* Writes a text with the changes of both versions, if they change different lines. */
static bool carry_text(struct buffer *out, struct slice was, struct slice wanted, struct slice now)
{
    static const uint8_t head[5] = {0xdb}; /* str 32 */
    struct version versions[] = {{.text = wanted}, {.text = now}};
    buffer_append(out, head, sizeof head);
    const size_t start = out->size;
    bool fits = true;
    for (size_t at = 0, size = 1; fits && size > 0; at += size) {
        size = line_end(was, at) - at;
        const struct slice line = part(was, at, at + size);
        struct slice own = size > 0 ? follow_line(was, at, &versions[0])
                                    : part(wanted, versions[0].at, wanted.size);
        struct slice other = size > 0 ? follow_line(was, at, &versions[1])
                                      : part(now, versions[1].at, now.size);
        own = slice_equal(own, line) ? other : own;
        fits = slice_equal(other, line) || slice_equal(other, own);
        buffer_append(out, own.data, own.size);
    }
    if (out->status == CONCLAVE_OK) {
        store_be32(out->data + start - 4, (uint32_t)(out->size - start));
    }
    return fits;
}

/* Returns true if a later amendment may replace this value as a whole. */
static bool is_single(struct slice key, const msgpack_object *value)
{
    return value != NULL && value->type != MSGPACK_OBJECT_MAP && !slice_is_text(key, "text") &&
           (value->type != MSGPACK_OBJECT_ARRAY || slice_is_text(key, "pass") ||
            slice_is_text(key, "quorum"));
}

static bool carry(struct buffer *out, const msgpack_object *was, const msgpack_object *wanted,
                  const msgpack_object *now, unsigned depth);

static bool carry_map(struct buffer *out, const msgpack_object *was, const msgpack_object *wanted,
                      const msgpack_object *now, unsigned depth)
{
    struct codec_map map = codec_map_begin(out);
    for (uint32_t i = 0; i < value_pairs(now) + value_pairs(wanted); i++) {
        bool is_present = i < value_pairs(now);
        struct slice key = is_present ? value_key(now, i) : value_key(wanted, i - value_pairs(now));
        const msgpack_object *old = value_find(was, key);
        const msgpack_object *own = value_find(wanted, key);
        const msgpack_object *present = value_find(now, key);
        if (is_present ? own == NULL && value_equal(old, present)
                       : present != NULL || value_equal(old, own)) {
            continue; /* it is removed, or was written already */
        }
        codec_write_string(out, key);
        if (is_single(key, own) && is_single(key, present) && !value_equal(old, own)) {
            audit_pack(out, own, NULL);
        } else if (!carry(out, old, own, present, depth + 1)) {
            return false;
        }
    }
    codec_map_end(map);
    return true;
}

static bool carry(struct buffer *out, const msgpack_object *was, const msgpack_object *wanted,
                  const msgpack_object *now, unsigned depth)
{
    if (value_equal(was, wanted) || value_equal(was, now) || value_equal(wanted, now)) {
        audit_pack(out, value_equal(was, wanted) ? now : wanted, NULL);
        return true;
    }
    if (wanted == NULL || now == NULL || wanted->type != now->type ||
        (was == NULL ? depth > 1 : was->type != now->type)) {
        return false;
    }
    if (now->type == MSGPACK_OBJECT_MAP) {
        return carry_map(out, was, wanted, now, depth);
    }
    if (now->type == MSGPACK_OBJECT_STR) {
        return carry_text(out, value_bytes(was), value_bytes(wanted), value_bytes(now));
    }
    uint32_t steps = value_count(was);
    bool fits = steps > 0 && value_count(wanted) == steps && value_count(now) == steps;
    codec_write_array(out, steps);
    for (uint32_t i = 0; fits && i < steps; i++) {
        const msgpack_object *name = value_get(value_item(was, i), "name");
        fits = name != NULL && value_equal(name, value_get(value_item(wanted, i), "name")) &&
               value_equal(name, value_get(value_item(now, i), "name")) &&
               carry(out, value_item(was, i), value_item(wanted, i), value_item(now, i), depth + 1);
    }
    return fits;
}

enum conclave_code audit_carry_file(struct audit *audit, const struct audit_file *base,
                                    const msgpack_object *wanted, struct audit_file **file)
{
    struct buffer packed;
    struct codec_tree tree = {0};
    buffer_init(&packed, 2 * LIMIT_COMMAND_BYTES);
    enum conclave_code code =
        wanted != NULL && carry(&packed, base->map, wanted, audit->constitution.file->map, 0)
            ? packed.status
            : audit_break(audit, AUDIT_INVARIANT_AMENDABLE,
                          "an amendment of version %u overwrote a later change", base->version);
    code = code == CONCLAVE_OK ? codec_parse(&tree, buffer_slice(&packed)) : code;
    code = code == CONCLAVE_OK ? audit_file_read(audit->people.heap, &tree.root, file) : code;
    codec_tree_close(&tree);
    buffer_close(&packed);
    return code;
}
