/* Loads shared libraries when they are first needed.
 *
 * libcurl and libical load many other libraries. Programs are not linked with them, because then
 * every command would start several milliseconds later, although few commands need them.
 *
 *     #define CURL_FUNCTIONS(F) F(curl_easy_init) F(curl_easy_perform)
 *
 *     static struct {
 *         CURL_FUNCTIONS(LIBRARY_FUNCTION)
 *     } curl;
 *     static const struct library_symbol symbols[] = {CURL_FUNCTIONS(LIBRARY_SYMBOL)};
 *
 *     library_load("libcurl.so.4", symbols, sizeof symbols / sizeof symbols[0], &curl, problem)
 *     handle = curl.curl_easy_init();
 */
#ifndef BASE_LIBRARY_H
#define BASE_LIBRARY_H

#include <stddef.h>

#include "common/base/assert.h"

#define LIBRARY_PROBLEM_BYTES 256u

struct library_symbol {
    const char *name;
};

/* Declares the pointer to a function, with the type from the library's header. */
#define LIBRARY_FUNCTION(function_) typeof(&function_) function_;
#define LIBRARY_SYMBOL(function_)   {#function_},

/* Loads the library `name`, and stores the address of each symbol in `functions`. This is a struct
 * with one pointer for each symbol, in the same order. The library stays loaded until the program
 * ends. Returns false with the reason in `problem`. */
bool library_load(const char *name, const struct library_symbol *symbols, size_t count,
                  void *functions, char problem[LIBRARY_PROBLEM_BYTES]) MUST_USE;

#endif
