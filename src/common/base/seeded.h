/* Places at which tests can inject a fault: an error, a failed assertion, a crash or a full buffer.
 *
 * SEEDED_FAULT calls tests/faults/seeded.c only in copies of single files that
 * tests/cmake/Tests.cmake compiles with CONCLAVE_SEEDED_FAULTS, for programs that are never
 * installed. Otherwise it is the constant OK. */
#ifndef BASE_SEEDED_H
#define BASE_SEEDED_H

#include <conclave/codes.h>

#include "common/base/buffer.h"

struct kv_transaction;

/* `place` names the injection point: "query", "saving" (of a poll), or the kind of a part of a log
 * entry (common/codec/part.h). `subject` is the data being processed there. `output` is a buffer
 * that the fault may fill up. */
enum conclave_code seeded_fault(const char *place, struct slice subject,
                                struct kv_transaction *transaction, struct buffer *output);

#ifdef CONCLAVE_SEEDED_FAULTS
#define SEEDED_FAULT(place, subject, transaction, output) \
    seeded_fault(place, subject, transaction, output)
#else
#define SEEDED_FAULT(place, subject, transaction, output) \
    ((void)(subject), (enum conclave_code)CONCLAVE_OK)
#endif

#endif
