/* Passes errors on to the caller.
 *
 * A function that can fail returns an `enum conclave_code`, or an exit status as `int`. In both,
 * success is 0.
 */
#ifndef BASE_TRY_H
#define BASE_TRY_H

#define MUST_USE __attribute__((warn_unused_result))

/* Returns the error of `call` from the calling function, if there is one.
 *
 * TRY hides a return, so never use it while the function holds a resource. Move the steps between
 * acquiring and releasing the resource into a function of their own, which can use TRY. */
#define TRY(call)                     \
    do {                              \
        __auto_type failed_ = (call); \
        if (failed_ != 0) {           \
            return failed_;           \
        }                             \
    } while (0)

#endif
