/* Checks the libraries that define the bytes of our data files. With other versions, an intact log
 * or state would look damaged. tools/setup.d/requirements has the same ranges for the build. */
#ifndef KV_LIBRARIES_H
#define KV_LIBRARIES_H

#include "common/base/library.h"

/* Returns false, with the reason in `problem`, if the loaded LMDB or xxHash cannot be used. */
bool kv_libraries_check(char problem[LIBRARY_PROBLEM_BYTES]) MUST_USE;

#endif
