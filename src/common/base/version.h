/* The version of the programs, from tools/version. It changes with every commit, so only version.c
 * is compiled with it. State machine versions are in state_version.h. */
#ifndef BASE_VERSION_H
#define BASE_VERSION_H

extern const char version_number[];       /* "1.1.20270130094037" */
extern const char version_commit[];       /* 12 hex digits, or "unknown" */
extern const char version_user_agent[];   /* for HTTP requests */
extern const char version_metric_label[]; /* version="NUMBER" */

#endif
