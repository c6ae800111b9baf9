/* Compares the auditor's count with the answer to decision.get. */
#include <stdio.h>

#include "proof/audit/figures.h"

/* Writes a number, a text or the kind of another value. */
static void describe(const msgpack_object *value, char text[64])
{
    struct slice bytes = value_bytes(value);
    if (value == NULL) {
        (void)snprintf(text, 64, "nothing");
    } else if (value->type == MSGPACK_OBJECT_POSITIVE_INTEGER) {
        (void)snprintf(text, 64, "%llu", (unsigned long long)value->via.u64);
    } else if (value->type == MSGPACK_OBJECT_STR) {
        (void)snprintf(text, 64, "\"%.*s\"", bytes.size < 56 ? (int)bytes.size : 56,
                       (const char *)bytes.data);
    } else if (value->type == MSGPACK_OBJECT_ARRAY || value->type == MSGPACK_OBJECT_MAP) {
        (void)snprintf(text, 64, "%u items",
                       value->type == MSGPACK_OBJECT_ARRAY ? value->via.array.size
                                                           : value->via.map.size);
    } else {
        (void)snprintf(text, 64, "%s", value_true(value) ? "true" : "false or nil");
    }
}

static bool same(const msgpack_object *said, const msgpack_object *is,
                 struct audit_mismatch *mismatch);

static bool same_map(const msgpack_object *said, const msgpack_object *is,
                     struct audit_mismatch *mismatch)
{
    for (uint32_t i = 0; i < is->via.map.size; i++) {
        struct slice key = value_bytes(&is->via.map.ptr[i].key);
        char name[LIMIT_ID_BYTES + 1];
        size_t size = strlen(mismatch->path);
        if (!value_copy_id(name, key)) {
            return false;
        }
        (void)snprintf(mismatch->path + size, sizeof mismatch->path - size, "%s%s",
                       size == 0 ? "" : ".", name);
        if (!same(value_get(said, name), &is->via.map.ptr[i].val, mismatch)) {
            return false;
        }
        mismatch->path[size] = '\0';
    }
    return true;
}

static bool same_array(const msgpack_object *said, const msgpack_object *is,
                       struct audit_mismatch *mismatch)
{
    for (uint32_t i = 0; i < is->via.array.size; i++) {
        size_t size = strlen(mismatch->path);
        (void)snprintf(mismatch->path + size, sizeof mismatch->path - size, ".%u", i);
        if (!same(&said->via.array.ptr[i], &is->via.array.ptr[i], mismatch)) {
            return false;
        }
        mismatch->path[size] = '\0';
    }
    return true;
}

/* Returns true if both values are equal. Maps may have their keys in any order. Otherwise,
 * `mismatch` has the first difference. */
static bool same(const msgpack_object *said, const msgpack_object *is,
                 struct audit_mismatch *mismatch)
{
    bool alike = said != NULL && said->type == is->type;
    /* The auditor writes a condition without the fields that only repeat its text. */
    bool is_condition = value_bytes(value_get(is, "text")).size > 0;
    if (alike && is->type == MSGPACK_OBJECT_MAP &&
        (is_condition || said->via.map.size == is->via.map.size)) {
        return same_map(said, is, mismatch);
    }
    if (alike && is->type == MSGPACK_OBJECT_ARRAY && said->via.array.size == is->via.array.size) {
        return same_array(said, is, mismatch);
    }
    if (alike && is->type != MSGPACK_OBJECT_MAP && is->type != MSGPACK_OBJECT_ARRAY &&
        msgpack_object_equal(*said, *is)) {
        return true;
    }
    describe(said, mismatch->said);
    describe(is, mismatch->is);
    return false;
}

/* Without a decision, leaves out what only a decision has. */
static enum conclave_code compare(struct slice written, const msgpack_object *decision,
                                  const msgpack_object *tally, struct audit_mismatch *mismatch)
{
    struct codec_tree tree;
    *mismatch = (struct audit_mismatch){.path = ""};
    TRY(codec_parse(&tree, written));
    for (uint32_t i = 0; i < tree.root.via.map.size; i++) {
        const msgpack_object_kv *pair = &tree.root.via.map.ptr[i];
        bool of_poll = value_is(&pair->key, "delegation");
        char name[LIMIT_ID_BYTES + 1];
        ASSERT(value_copy_id(name, value_bytes(&pair->key)));
        (void)snprintf(mismatch->path, sizeof mismatch->path, "%s", name);
        if ((!of_poll || decision != NULL) &&
            !same(value_get(of_poll ? decision : tally, name), &pair->val, mismatch)) {
            break;
        }
        mismatch->path[0] = '\0';
    }
    codec_tree_close(&tree);
    return CONCLAVE_OK;
}

enum conclave_code audit_figures_compare(struct slice written, const msgpack_object *decision,
                                         struct audit_mismatch *mismatch)
{
    return compare(written, decision, value_get(decision, "tally"), mismatch);
}

enum conclave_code audit_figures_compare_map(struct slice written, const msgpack_object *shown,
                                             struct audit_mismatch *mismatch)
{
    return compare(written, NULL, shown, mismatch);
}

static void read_pair(const msgpack_object *map, const char *key, uint64_t pair[2])
{
    pair[0] = value_u64(value_item(value_get(map, key), 0), 0);
    pair[1] = value_u64(value_item(value_get(map, key), 1), 0);
}

enum conclave_code audit_figures_compare_tally(struct slice note, const msgpack_object *tally,
                                               struct audit_mismatch *mismatch)
{
    const msgpack_object *verdict = value_get(tally, "verdict");
    struct audit_figures counted;
    struct audit_difference difference;
    ASSERT(note.size > sizeof counted);
    memcpy(&counted, note.data, sizeof counted);
    struct audit_figures said = counted; /* the roll is that of the final count */
    said.ballots = value_u64(value_get(tally, "ballots"), 0);
    said.score_sum = value_u64(value_get(tally, "score_sum"), 0);
    read_pair(tally, "yes", said.yes);
    read_pair(tally, "no", said.no);
    read_pair(tally, "abstain", said.abstain);
    read_pair(tally, "scored", said.scored);
    read_pair(verdict, "support", said.support);
    read_pair(verdict, "quorum", said.quorum);
    read_pair(verdict, "veto", said.veto);
    if (audit_figures_differ(&said, &counted, &difference)) {
        (void)snprintf(mismatch->path, sizeof mismatch->path, "%s", difference.name);
        (void)snprintf(mismatch->said, sizeof mismatch->said, "%llu",
                       (unsigned long long)difference.said);
        (void)snprintf(mismatch->is, sizeof mismatch->is, "%llu",
                       (unsigned long long)difference.is);
        return CONCLAVE_OK;
    }
    if (!value_is(value_get(verdict, "outcome"), counted.outcome)) {
        (void)snprintf(mismatch->path, sizeof mismatch->path, "outcome");
        describe(value_get(verdict, "outcome"), mismatch->said);
        (void)snprintf(mismatch->is, sizeof mismatch->is, "\"%s\"", counted.outcome);
        return CONCLAVE_OK;
    }
    return compare(slice_of(note.data + sizeof counted, note.size - sizeof counted), NULL, tally,
                   mismatch);
}
