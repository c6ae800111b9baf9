/* Deliberate bugs that test the simulator. MUTANT(n) is true only in copies of single files that
 * cmake/Mutants.cmake compiles with CONCLAVE_MUTANT=n, for programs that are never installed.
 * Otherwise it is the constant 0, and the compiler removes the code. */
#ifndef BASE_MUTANT_H
#define BASE_MUTANT_H

#ifdef CONCLAVE_MUTANT
#define MUTANT(number) (CONCLAVE_MUTANT == (number))
#else
#define MUTANT(number) 0
#endif

#endif
