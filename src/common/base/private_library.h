/* Loads the copies of libraries that come with the programs, where the system has none.
 *
 * They are in ../lib/conclave, seen from the program's directory. That holds for an installation
 * and for build/PRESET. A run path would not do: it wins over the system's library, which gets
 * security updates, and a program in /tmp/bin would run whatever anybody puts into /tmp/lib. */
#ifndef BASE_PRIVATE_LIBRARY_H
#define BASE_PRIVATE_LIBRARY_H

#include "common/base/library.h"

/* Loads the copy of `name`, so that library_load and other libraries find it by that name. Refuses
 * a copy that somebody can change who cannot replace the program too. Returns false with the
 * reason in `problem`, which is left unchanged if there is no copy. */
bool private_library_open(const char *name, char problem[LIBRARY_PROBLEM_BYTES]) MUST_USE;

#endif
