/* Finds the real lib25519 for tests. */
#ifndef TESTS_SUPPORT_REAL_LIB25519_H
#define TESTS_SUPPORT_REAL_LIB25519_H

/* Makes auth_verify use lib25519 for the rest of the process: the copy that tools/setup has
 * unpacked into build/servers, or else the system's. Skips the test if there is neither, and fails
 * it if the library is rejected. */
void real_lib25519_start(void);

#endif
