/* Seeded faults in the state machine and in queries (common/base/seeded.h). Only
 * conclaved-with-faults and the tests named test_halt* are linked with this.
 *
 * conclaved-with-faults reads its fault from the environment: CONCLAVE_FAULT=PLACE,EFFECT,TEXT, for
 * example "command,assertion,poison". Without that variable it has none.
 */
#ifndef TESTS_FAULTS_SEEDED_H
#define TESTS_FAULTS_SEEDED_H

#include "common/base/seeded.h"
#include "common/kv/kv.h"

enum seeded_effect {
    SEEDED_ERROR,     /* "error" */
    SEEDED_ASSERTION, /* "assertion" */
    SEEDED_FULL,      /* "full": a buffer overflows */
    SEEDED_CRASH      /* "crash" */
};

struct seeded {
    /* "query", "saving", or the kind of a part. "entry" is the common checks of a command. NULL:
     * there is no fault. */
    const char *place;
    enum seeded_effect effect;
    const char *text; /* the fault needs this text in the subject; "": any subject */
    /* Returns whether the node with this state runs the faulty build. NULL: all do. */
    bool (*afflicts)(const struct kv *state);
};

extern struct seeded seeded;

#endif
