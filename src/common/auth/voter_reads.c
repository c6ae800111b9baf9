/* See voter_reads.h. */
#include "common/auth/voter_reads.h"

#include <inttypes.h>
#include <stdio.h>

#include "common/codec/envelope.h"

static const struct voter_read {
    const char *method;
    const char *own;    /* the parameter that must name the member, or NULL */
    const char *prefix; /* of the subject */
    const char *id;     /* the parameter with the rest of the subject, or NULL */
} reads[] = {
    {"hello", NULL, VOTER_SUBJECT_ANY, NULL},
    {"cluster.get", NULL, VOTER_SUBJECT_ANY, NULL}, /* has the ids from before a restore */
    {"constitution.get", NULL, VOTER_SUBJECT_ANY, NULL},
    {"constitution.list", NULL, VOTER_SUBJECT_ANY, NULL},
    {"member.get", "id", VOTER_SUBJECT_ANY, NULL},
    {"todo", "member", VOTER_SUBJECT_ANY, NULL},
    {"poll.waiting", "member", VOTER_SUBJECT_ANY, NULL},
    {"request", "author", VOTER_SUBJECT_ANY, NULL},
    {"poll.get", NULL, "poll/", "id"},
    {"poll.key", NULL, "poll/", "id"},
    {"poll.roll", "member", "poll/", "id"},
    {"ballot.get", "member", "poll/", "poll"},
    {"proposal.get", NULL, "proposal/", "id"},
    /* The query refuses a mixture of its three forms. The third has `index`. */
    {"record.receipt", "member", "poll/", "poll"},
    {"record.receipt", "author", VOTER_SUBJECT_ANY, NULL},
};

/* Returns a parameter that is a valid id, or an empty slice. The query refuses repeated ones. */
static struct slice id_in(const msgpack_object_map *params, const char *name)
{
    for (uint32_t i = 0; name != NULL && i < params->size; i++) {
        struct slice id;
        if (codec_is_text(&params->ptr[i].key, slice_of_text(name)) &&
            codec_get_string(&params->ptr[i].val, &id) == CONCLAVE_OK && envelope_id_valid(id)) {
            return id;
        }
    }
    return slice_of_text("");
}

static uint64_t number_in(const msgpack_object_map *params, const char *name)
{
    for (uint32_t i = 0; i < params->size; i++) {
        const msgpack_object_kv *pair = &params->ptr[i];
        if (codec_is_text(&pair->key, slice_of_text(name)) &&
            pair->val.type == MSGPACK_OBJECT_POSITIVE_INTEGER) {
            return pair->val.via.u64;
        }
    }
    return 0;
}

bool voter_reads_subject(struct slice member, const char *method, const msgpack_object_map *params,
                         char subject[VOTER_SUBJECT_BYTES])
{
    for (size_t i = 0; i < sizeof reads / sizeof reads[0]; i++) {
        const struct voter_read *read = &reads[i];
        if (strcmp(read->method, method) == 0 &&
            (read->own == NULL || slice_equal(id_in(params, read->own), member))) {
            struct slice id = id_in(params, read->id);
            (void)snprintf(subject, VOTER_SUBJECT_BYTES, "%s%.*s", read->prefix, (int)id.size,
                           (const char *)id.data);
            return true;
        }
    }
    (void)snprintf(subject, VOTER_SUBJECT_BYTES, "%" PRIu64 ".%" PRIu64, number_in(params, "index"),
                   number_in(params, "position"));
    return strcmp(method, "record.receipt") == 0;
}
