/* Finds the real lib25519 for tests. */
#ifndef TESTS_SUPPORT_REAL_LIB25519_H
#define TESTS_SUPPORT_REAL_LIB25519_H

/* Makes auth_verify use lib25519 for the rest of the process: the system's, or else the copy
 * that tools/setup has unpacked into build/lib. Skips the test if there is neither, and fails
 * it if the library is rejected. */
void real_lib25519_start(void);

#endif
