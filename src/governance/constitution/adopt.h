/* Adopts a file as the constitution. Each part is checked while it is written, against the parts
 * before it: groups, powers, policies, tracks, meetings. So an adoption runs in a trial
 * (state/trial.h), and constitution.check needs no rules of its own. */
#ifndef GOVERNANCE_ADOPT_H
#define GOVERNANCE_ADOPT_H

#include "governance/constitution/constitution.h"
#include "governance/constitution/file.h"

struct adoption {
    const msgpack_object *map;
    struct slice source;
    struct slice reason;
    struct slice author;
    const struct enactment *enactment; /* NULL: by hand */

    /* Results. They point into `map`. */
    struct constitution constitution; /* `sha256` is set even if the file is refused */
    struct file file;                 /* after a refusal, with its place */
};

/* Adopts the file of a `struct adoption`. May refuse after it has written. Does not check who may
 * adopt it. */
enum conclave_code constitution_adopt(struct machine_context *context, void *adoption) MUST_USE;

#endif
