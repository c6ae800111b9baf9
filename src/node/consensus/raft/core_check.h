/* Checks that libraft is the release for which the driver is written.
 *
 * All releases of libraft have the same soname, and its shared library does not export its version
 * number. So this check looks for two differences:
 *
 * - Releases up to 0.22.0 have another layout of `struct raft`. They also number the events
 *   differently, and would take a received message for a completed write.
 * - After 0.22.1, libraft changed who frees the memory of events, but kept its version number. The
 *   first of those changes is that RAFT_START copies the configuration, instead of taking it. */
#ifndef CONSENSUS_CORE_CHECK_H
#define CONSENSUS_CORE_CHECK_H

#include "common/base/library.h"

/* Returns false, with the reason in `problem`, if libraft cannot be used. */
bool core_check(char problem[LIBRARY_PROBLEM_BYTES]) MUST_USE;

#endif
