/* See library.h. */
#include "common/base/library.h"

#include <dlfcn.h>
#include <stdio.h>
#include <string.h>

#include "common/base/portable.h"

bool library_load(const char *name, const struct library_symbol *symbols, size_t count,
                  void *functions, char problem[LIBRARY_PROBLEM_BYTES])
{
    ASSERT(count > 0);
    void *library = portable_open_library(name, RTLD_NOW | RTLD_LOCAL);
    if (library == NULL) {
        snprintf(problem, LIBRARY_PROBLEM_BYTES, "cannot load the library: %s", dlerror());
        return false;
    }
    for (size_t i = 0; i < count; i++) {
        void *address = dlsym(library, symbols[i].name);
        if (address == NULL) {
            snprintf(problem, LIBRARY_PROBLEM_BYTES, "the library %s has no function %s", name,
                     symbols[i].name);
            dlclose(library);
            return false;
        }
        memcpy((char *)functions + i * sizeof address, &address, sizeof address);
    }
    return true;
}
