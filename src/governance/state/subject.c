/* See subject.h. */
#include "governance/state/subject.h"

static const struct {
    const char *prefix;
    enum subject_kind kind;
    enum key_space space; /* the key space in which the ids of this kind are keys */
} kinds[] = {
    {"proposal/", SUBJECT_PROPOSAL, KEY_PROPOSAL},
    {"poll/", SUBJECT_POLL, KEY_POLL_ID},
    {"decision/", SUBJECT_DECISION, KEY_DECISION},
    {"meeting/", SUBJECT_MEETING, KEY_MEETING},
};

#define KIND_COUNT (sizeof kinds / sizeof kinds[0])

/* Returns whether `id` is "poll/question". */
static bool is_decision_id(struct slice id)
{
    const uint8_t *slash = id.size == 0 ? NULL : memchr(id.data, '/', id.size);
    if (slash == NULL) {
        return false;
    }
    size_t poll_size = (size_t)(slash - id.data);
    return envelope_id_valid(slice_of(id.data, poll_size)) &&
           envelope_id_valid(slice_of(slash + 1, id.size - poll_size - 1));
}

const char *subject_prefix(enum subject_kind kind)
{
    ASSERT(kind >= SUBJECT_PROPOSAL && kind <= SUBJECT_MEETING);
    return kinds[kind - 1].prefix;
}

/* Returns whether the text begins with the prefix of this kind. */
static bool has_prefix(struct slice text, size_t kind)
{
    size_t size = strlen(kinds[kind].prefix);
    return text.size >= size && memcmp(text.data, kinds[kind].prefix, size) == 0;
}

bool subject_is_reference(struct slice text)
{
    for (size_t i = 0; i < KIND_COUNT; i++) {
        if (has_prefix(text, i)) {
            return true;
        }
    }
    return false;
}

bool subject_parse(struct slice reference, struct subject *subject)
{
    for (size_t i = 0; i < KIND_COUNT; i++) {
        size_t size = strlen(kinds[i].prefix);
        if (!has_prefix(reference, i)) {
            continue;
        }
        struct slice id = slice_of(reference.data + size, reference.size - size);
        *subject = (struct subject){.kind = kinds[i].kind, .id = id};
        return kinds[i].kind == SUBJECT_DECISION ? is_decision_id(id) : envelope_id_valid(id);
    }
    return false;
}

enum conclave_code subject_exists(struct kv_transaction *transaction, const struct subject *subject,
                                  bool *exists)
{
    struct key key;
    ASSERT(subject->kind >= SUBJECT_PROPOSAL && subject->kind <= SUBJECT_MEETING);
    key_of_id(&key, kinds[subject->kind - 1].space, subject->id);
    return store_has(transaction, &key, exists);
}

enum conclave_code subject_check(struct machine_context *context, const char *field,
                                 struct slice reference, struct subject *subject)
{
    if (!subject_parse(reference, subject)) {
        return refuse(context, REFUSAL_SUBJECT_FORM, .field = slice_of_text(field),
                      .value = reference);
    }
    bool exists;
    TRY(subject_exists(context->transaction, subject, &exists));
    if (exists) {
        return CONCLAVE_OK;
    }
    switch (subject->kind) {
    case SUBJECT_PROPOSAL:
        return refuse(context, REFUSAL_PROPOSAL_UNKNOWN, .proposal = subject->id);
    case SUBJECT_POLL:
        return refuse(context, REFUSAL_POLL_UNKNOWN, .poll = subject->id);
    case SUBJECT_DECISION:
        return refuse(context, REFUSAL_DECISION_UNKNOWN, .decision = subject->id);
    case SUBJECT_MEETING:
        return refuse(context, REFUSAL_MEETING_UNKNOWN, .meeting = subject->id);
    }
    UNREACHABLE("kind of subject");
}
