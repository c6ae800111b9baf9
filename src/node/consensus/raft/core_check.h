/* Checks that libraft is the release for which the driver is written.
 *
 * After 0.22.1, libraft changed who frees the memory of events, but kept its version number. Its
 * shared library does not export that number either. So this check tests the first of those
 * changes: whether RAFT_START takes the configuration, or copies it. */
#ifndef CONSENSUS_CORE_CHECK_H
#define CONSENSUS_CORE_CHECK_H

#include "common/base/library.h"

/* Returns false, with the reason in `problem`, if libraft cannot be used. */
bool core_check(char problem[LIBRARY_PROBLEM_BYTES]) MUST_USE;

#endif
