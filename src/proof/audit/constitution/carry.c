/* Applies an amendment to a later file than the one that it was written for. See constitution.h. */
#include "governance/state/encoding.h"
#include "common/codec/writer.h"
#include "proof/audit/constitution/copy.h"
#include "proof/audit/core.h"

/* Returns the offset of the first line of `was` that `text` changes. */
static size_t first_change(struct slice was, struct slice text)
{
    size_t at = 0;
    while (at < was.size && at < text.size && was.data[at] == text.data[at]) {
        at++;
    }
    while (at > 0 && was.data[at - 1] != '\n') {
        at--;
    }
    return at;
}

/* Writes the beginning of `upper` and the end of `lower`, if that loses no change. */
static bool join_lines(struct buffer *out, struct slice was, struct slice upper, struct slice lower)
{
    size_t from = first_change(was, upper);
    size_t seam = first_change(was, lower);
    size_t rest = was.size - seam;
    if (from >= seam || from + rest > upper.size ||
        memcmp(was.data + seam, upper.data + upper.size - rest, rest) != 0) {
        return false;
    }
    uint8_t head[5] = {0xdb}; /* str 32 */
    store_be32(head + 1, (uint32_t)(upper.size - rest + lower.size - seam));
    buffer_append(out, head, sizeof head);
    buffer_append(out, upper.data, upper.size - rest);
    buffer_append(out, lower.data + seam, lower.size - seam);
    return true;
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
        if (!carry(out, old, own, present, depth + 1)) {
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
        return join_lines(out, value_bytes(was), value_bytes(wanted), value_bytes(now)) ||
               join_lines(out, value_bytes(was), value_bytes(now), value_bytes(wanted));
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
