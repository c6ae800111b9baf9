/* Seeded bugs, which show that the simulator and other tests find faults. MUTANT(name) is true only
 * in copies of single files that tests/cmake/Mutants.cmake compiles with CONCLAVE_MUTANT=name, for
 * programs that are never installed. Otherwise it is the constant 0, and the compiler removes the
 * code. */
#ifndef BASE_MUTANT_H
#define BASE_MUTANT_H

#ifdef CONCLAVE_MUTANT
#define MUTANT_QUOTE(name) #name
#define MUTANT_TEXT(name)  MUTANT_QUOTE(name)
#define MUTANT(name)       (__builtin_strcmp(MUTANT_TEXT(CONCLAVE_MUTANT), #name) == 0)
#else
#define MUTANT(name) 0
#endif

#endif
