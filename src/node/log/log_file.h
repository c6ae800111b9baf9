/* Checks an LMDB data file before LMDB opens it. */
#ifndef LOG_LOG_FILE_H
#define LOG_LOG_FILE_H

#include <conclave/codes.h>

#include "common/base/assert.h"

#define LOG_FILE_NAME "data.mdb"

/* Compares the two meta pages of the data file in the open directory `folder` with each other and
 * with the file's size. LMDB does not verify these pages. With a damaged one it would crash, or
 * silently lose the last commit. Returns OK also if the file is missing or empty. Errors: CORRUPT,
 * IO. mdb.c of LMDB 0.9 defines the pages (struct MDB_meta). */
enum conclave_code log_file_check(int folder) MUST_USE;

#endif
