/* A pack is a compact copy of 1,024 consecutive class sets (labels.h), in one record.
 *
 * Members can have as many different sets as there are members. A pass over the sets' own records
 * then reads ten times as many pages, and compares every name again for each set.
 *
 * From STATE_VERSION_5 on, a pack is written with its last set, and never changes. There is no pack
 * for sets with more than PACK_NAMES different labels. Read sets through set_reader.h.
 */
#ifndef GOVERNANCE_SET_PACK_H
#define GOVERNANCE_SET_PACK_H

#include "governance/state/labels.h"

#define PACK_SETS  1024u /* pack 0 has the sets 1 to 1,024 */
#define PACK_NAMES 1024u

/* A stored pack. It points into the store. */
struct set_pack {
    uint32_t name_count;
    struct decoder names;  /* the different labels; read them with decode_slice */
    const uint8_t *starts; /* u16 for each set and for the end: where it begins in `labels` */
    const uint8_t *labels; /* u16 for each label of each set: its position in `names` */
};

/* Writes the pack with this number. All its sets must exist. */
enum conclave_code set_pack_write(struct kv_transaction *transaction, uint32_t number) MUST_USE;

/* Writes the packs of the existing sets when STATE_VERSION_5 comes into force. */
enum conclave_code set_packs_begin(struct machine_context *context) MUST_USE;

/* Loads a pack, or returns NOT_FOUND. Checks `starts`. The reader checks the positions. */
enum conclave_code set_pack_load(struct kv_transaction *transaction, uint32_t number,
                                 struct set_pack *pack) MUST_USE;

#endif
