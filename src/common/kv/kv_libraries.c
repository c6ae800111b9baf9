/* See kv_libraries.h. */
#include "common/kv/kv_libraries.h"

#include <lmdb.h>
#include <stdio.h>
#include <xxhash.h>

#define LMDB_OLDEST MDB_VERINT(0, 9, 24)
/* LMDB's development branches call themselves 0.9.70 and 0.9.90. The latter already has the file
 * format of 1.0. */
#define LMDB_FIRST_REFUSED MDB_VERINT(0, 9, 70)
/* 0.8.0 froze the results of XXH3. Earlier versions have the same soname. */
#define XXHASH_OLDEST 800u

static bool check_lmdb(char problem[LIBRARY_PROBLEM_BYTES])
{
    int major;
    int minor;
    int patch;
    (void)mdb_version(&major, &minor, &patch);
    int version = MDB_VERINT(major, minor, patch);
    if (version >= LMDB_OLDEST && version < LMDB_FIRST_REFUSED) {
        return true;
    }
    (void)snprintf(problem, LIBRARY_PROBLEM_BYTES,
                   "LMDB %d.%d.%d cannot be used, because Conclave relies on the exact format of "
                   "its files: install a release of LMDB 0.9, from 0.9.24 on",
                   major, minor, patch);
    return false;
}

static bool check_xxhash(char problem[LIBRARY_PROBLEM_BYTES])
{
    unsigned version = XXH_versionNumber();
    if (version >= XXHASH_OLDEST) {
        return true;
    }
    (void)snprintf(problem, LIBRARY_PROBLEM_BYTES,
                   "xxHash %u.%u.%u cannot be used, because it computes other checksums: install "
                   "0.8.0 or later",
                   version / 10000u, version / 100u % 100u, version % 100u);
    return false;
}

bool kv_libraries_check(char problem[LIBRARY_PROBLEM_BYTES])
{
    return check_lmdb(problem) && check_xxhash(problem);
}
