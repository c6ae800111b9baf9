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
    {"hello", NULL, VOTER_SUBJECT_OWN, NULL},
    {"cluster.get", NULL, VOTER_SUBJECT_ANY, NULL}, /* has the ids from before a restore */
    {"constitution.get", NULL, VOTER_SUBJECT_RULES, NULL},
    {"constitution.list", NULL, VOTER_SUBJECT_RULES, NULL},
    {"member.get", "id", VOTER_SUBJECT_OWN, NULL},
    {"todo", "member", VOTER_SUBJECT_OWN, NULL},
    {"poll.waiting", "member", VOTER_SUBJECT_OWN, NULL},
    {"request", "author", VOTER_SUBJECT_OWN, NULL},
    {"poll.get", NULL, "poll/", "id"},
    {"poll.key", NULL, "poll/", "id"},
    {"poll.roll", "member", "poll/", "id"},
    {"ballot.get", "member", "poll/", "poll"},
    {"proposal.get", NULL, "proposal/", "id"},
    /* The query refuses a mixture of its three forms. The third has `index`. */
    {"record.receipt", "member", VOTER_SUBJECT_OWN, NULL},
    {"record.receipt", "author", VOTER_SUBJECT_OWN, NULL},
};

/* Returns a parameter, or nil. The query refuses repeated ones. */
static const msgpack_object *find(const msgpack_object_map *params, const char *name)
{
    static const msgpack_object nil = {.type = MSGPACK_OBJECT_NIL};
    for (uint32_t i = 0; name != NULL && i < params->size; i++) {
        if (codec_is_text(&params->ptr[i].key, slice_of_text(name))) {
            return &params->ptr[i].val;
        }
    }
    return &nil;
}

bool voter_reads_subject(struct slice member, const char *method, const msgpack_object_map *params,
                         char subject[VOTER_SUBJECT_BYTES])
{
    for (size_t i = 0; i < sizeof reads / sizeof reads[0]; i++) {
        const struct voter_read *read = &reads[i];
        if (strcmp(read->method, method) == 0 &&
            (read->own == NULL || codec_is_text(find(params, read->own), member))) {
            struct slice id = slice_of_text("");
            bool has_id = codec_get_string(find(params, read->id), &id) == CONCLAVE_OK;
            (void)snprintf(subject, VOTER_SUBJECT_BYTES, "%s%.*s", read->prefix, (int)id.size,
                           (const char *)id.data);
            return read->id == NULL || (has_id && envelope_id_valid(id));
        }
    }
    /* Without a position, the receipt could be that of another poll's closing. */
    uint64_t index = 0;
    uint64_t position = 0;
    bool has_place = codec_get_u64(find(params, "index"), &index) == CONCLAVE_OK &&
                     codec_get_u64(find(params, "position"), &position) == CONCLAVE_OK;
    (void)snprintf(subject, VOTER_SUBJECT_BYTES, "%" PRIu64 ".%" PRIu64, index, position);
    return has_place && strcmp(method, "record.receipt") == 0;
}
