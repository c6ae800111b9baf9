/* Lists of labels, such as the classes and roles of members and the electorate of a poll.
 *
 * Each list of classes that a member has is stored under a number (class set). So a poll's roll can
 * freeze a member's classes in four bytes. Equal lists usually share a number, but need not.
 */
#ifndef GOVERNANCE_LABELS_H
#define GOVERNANCE_LABELS_H

#include "governance/state/context.h"

#define LABELS_MAX 16u

/* The role `expert:DOMAIN` makes its member an expert of that domain. */
#define LABEL_EXPERT_PREFIX "expert:"
static_assert(LABELS_MAX >= LIMIT_CLASSES && LABELS_MAX >= LIMIT_ROLES, "room for the limits");

struct labels {
    uint32_t count;
    struct slice items[LABELS_MAX];
};

/* Reads labels from the body of a command. Refuses more than `count_max` with LIMIT_REACHED, and
 * invalid or repeated labels with BAD_VALUE. */
enum conclave_code labels_parse(struct machine_context *context, const char *field,
                                const msgpack_object *array, uint32_t count_max,
                                struct labels *labels) MUST_USE;

/* A change of a member's classes or roles by member.update. `add` and `remove` are arrays of
 * labels, or NULL. */
struct labels_change {
    const char *field; /* name of the list in refusals, such as "classes" */
    const char *one;   /* its singular, such as "class" */
    const msgpack_object *add, *remove;
};

/* Adds and removes labels of `member`. Adding a label that the member has changes nothing.
 * BAD_VALUE for removing a label that the member does not have, and for a label that is both added
 * and removed; LIMIT_REACHED for too many labels; otherwise as labels_parse. */
enum conclave_code labels_apply(struct machine_context *context, struct slice member,
                                const struct labels_change *change, uint32_t count_max,
                                struct labels *labels) MUST_USE;

/* Removes a label if the list has it. The others keep their order. */
void labels_remove(struct labels *labels, struct slice label);

bool labels_have(const struct labels *labels, struct slice label);
bool labels_have_any(const struct labels *labels, const struct labels *wanted);
bool labels_equal(const struct labels *a, const struct labels *b);

/* Encode and decode labels in a record, and write them as a packed array in a query's answer. */
void labels_encode(struct buffer *buffer, const struct labels *labels);
void labels_decode(struct decoder *decoder, struct labels *labels);
void labels_write(struct buffer *buffer, const struct labels *labels);
#define RECORD_ENCODE_LABELS(field_) labels_encode(buffer, &record->field_);
#define RECORD_DECODE_LABELS(field_) labels_decode(decoder, &record->field_);

/* Finds the number of a class set. Stores the set if it is new. */
enum conclave_code class_set_number(struct machine_context *context, const struct labels *labels,
                                    uint32_t *number) MUST_USE;

/* Loads the labels of a class set. The slices point into the store. */
enum conclave_code class_set_load(struct kv_transaction *transaction, uint32_t number,
                                  struct labels *labels) MUST_USE;

/* The same, but faster for a pass over many sets in ascending order: a seek starts at the page of
 * the last one, and not at the root of the tree. */
enum conclave_code class_set_load_near(struct kv_transaction *transaction, uint32_t number,
                                       struct labels *labels) MUST_USE;

#endif
