# Language, warnings, hardening and instrumentation: the same for every target, whatever the preset.

set(CONCLAVE_SANITIZE "" CACHE STRING
    "Sanitizers, as -fsanitize= takes them: 'address,undefined' or 'thread' (empty: none)")
option(CONCLAVE_COVERAGE "Record which lines run (gcov)" OFF)
option(CONCLAVE_FUZZ "Build the libFuzzer harnesses of tests/fuzz (clang only)" OFF)

# LMDB maps its files as a whole, a log of some GB too, and lays them out for the machine's pointers and byte order; our own walk through
# them (src/common/base/tree_walk.h) knows one layout.
if(NOT CMAKE_SIZEOF_VOID_P EQUAL 8 OR CMAKE_C_BYTE_ORDER STREQUAL "BIG_ENDIAN")
    message(FATAL_ERROR "Conclave needs a 64-bit little-endian machine, such as x86-64 or arm64: its data files are mapped into memory as a whole, and are laid out for one.")
endif()

if((CMAKE_C_COMPILER_ID STREQUAL "GNU" AND CMAKE_C_COMPILER_VERSION VERSION_LESS 16)
   OR (CMAKE_C_COMPILER_ID STREQUAL "Clang" AND CMAKE_C_COMPILER_VERSION VERSION_LESS 22))
    message(FATAL_ERROR "Conclave needs GCC 16 or Clang 22, but ${CMAKE_C_COMPILER} has version ${CMAKE_C_COMPILER_VERSION}. tools/toolchain installs GCC 16. Delete ${PROJECT_BINARY_DIR} afterwards, because it remembers the compiler.")
endif()

set(CMAKE_C_STANDARD 23)
set(CMAKE_C_STANDARD_REQUIRED ON)
set(CMAKE_C_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

if(NOT CMAKE_BUILD_TYPE AND PROJECT_IS_TOP_LEVEL)
    set(CMAKE_BUILD_TYPE Release CACHE STRING "Release or Debug" FORCE)
endif()

# NDEBUG is never defined: assertions are part of what we ship. -g1 is enough for stack traces and profiles, and compiles faster.
# Packages are built as RelWithDebInfo.
set(CMAKE_C_FLAGS_RELEASE "-O2 -g1")
set(CMAKE_C_FLAGS_RELWITHDEBINFO "-O2 -g")
if(CONCLAVE_SANITIZE)
    set(CMAKE_C_FLAGS_DEBUG "-O1 -g") # instrumented code is too slow without
else()
    set(CMAKE_C_FLAGS_DEBUG "-O0 -g3")
endif()

# A user's compiler may have warnings that we have never seen, so only .ci/run makes them errors. It uses the environment, which reaches every
# build that it starts.
option(CONCLAVE_WERROR "Treat warnings as errors" OFF)
if(DEFINED ENV{CONCLAVE_WERROR})
    set_property(CACHE CONCLAVE_WERROR PROPERTY VALUE "$ENV{CONCLAVE_WERROR}")
endif()
set(WERROR "")
if(CONCLAVE_WERROR AND PROJECT_IS_TOP_LEVEL)
    set(WERROR -Werror -Wno-error=deprecated-declarations) # even a stable Debian gets libraries that deprecate functions
endif()
add_compile_definitions(_GNU_SOURCE)
# Rows of tables leave out the members that are zero.
add_compile_options(
    -Wall -Wextra -Wno-missing-field-initializers -Wconversion -Wshadow ${WERROR} -Wformat=2 -Wvla -Wstrict-prototypes
    -Wmissing-prototypes -fno-common -fstack-protector-strong)
# Without this option, GCC lets `{0}` clear only the first member of a union. The rest would be what was on the stack, which differs between nodes.
add_compile_options($<$<C_COMPILER_ID:GNU>:-fzero-init-padding-bits=unions>)
if(NOT APPLE) # these are options for ELF
    add_link_options(-Wl,-z,relro,-z,now -Wl,--as-needed)
endif()

include(CheckPIESupported)
check_pie_supported(LANGUAGES C)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)

if(CONCLAVE_FUZZ)
    if(NOT CMAKE_C_COMPILER_ID MATCHES "Clang")
        message(FATAL_ERROR "The fuzz harnesses need clang (libFuzzer); use the preset `fuzz`, or set CMAKE_C_COMPILER=clang-22.")
    endif()
    add_compile_options(-fsanitize=fuzzer-no-link)
    # A debug build also runs the unit tests (preset `clang`). It only counts edges, because the other hooks of libFuzzer would slow them down.
    add_compile_options("$<$<CONFIG:Debug>:-fno-sanitize-coverage=trace-cmp,indirect-calls,stack-depth>")
endif()

if(CONCLAVE_SANITIZE)
    add_compile_options( # -g1 is enough for stack traces, and takes less time
        -fsanitize=${CONCLAVE_SANITIZE} -fno-sanitize-recover=all -fno-omit-frame-pointer -g1)
    add_link_options(-fsanitize=${CONCLAVE_SANITIZE})
else()
    # Fortification needs an optimizing compiler, and hides from sanitizers what they look for.
    add_compile_options("$<$<NOT:$<OR:$<CONFIG:Debug>,$<STREQUAL:$<CONFIG>,>>>:-U_FORTIFY_SOURCE;-D_FORTIFY_SOURCE=2>")
endif()

if(CONCLAVE_COVERAGE)
    add_compile_options(--coverage)
    add_link_options(--coverage)
endif()
