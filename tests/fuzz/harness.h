/* The interface of all harnesses in tests/fuzz.
 *
 * A harness is a file fuzz_NAME.c that defines the three functions below. libFuzzer's entry points
 * are in harness.c. A harness may also define LLVMFuzzerCustomMutator. docs/internals/HACKING.md,
 * "Fuzzing", explains how to add a harness, run it, and replay its findings.
 *
 * A harness checks more than the absence of crashes: decoded data that is written again is decoded
 * as the same data, two readers of the same bytes agree, and the cuts of a stream do not matter. It
 * reports failures with ASSERT. A run must not depend on earlier runs.
 */
#ifndef FUZZ_HARNESS_H
#define FUZZ_HARNESS_H

#include "common/base/assert.h"
#include "common/base/buffer.h"
#include "common/base/slice.h"

/* --- Functions that a harness defines --- */

/* Prepares the state that all runs share. Called once, before the first run. */
void fuzz_open(void);

/* Runs one input. The input's memory has its exact size, so that a read past the end is found. */
void fuzz_run(struct slice input);

/* Adds the first inputs to the corpus with fuzz_seed. They are made by the product's encoders or
 * written by hand. */
void fuzz_seeds(void);

/* --- For fuzz_seeds --- */
void fuzz_seed(const char *name, struct slice input);
void fuzz_seed_text(const char *name, const char *text);

/* Adds a seed that consists of `first` and the buffer's content. Empties the buffer. */
void fuzz_seed_buffer(const char *name, const char *first, struct buffer *buffer);

/* --- Reading an input piece by piece: past its end there are zeros --- */
uint8_t fuzz_take(struct slice *input);
struct slice fuzz_take_bytes(struct slice *input, size_t size);
/* Takes a length (two bytes, big endian) and that many bytes, or fewer at the end of the input. */
struct slice fuzz_take_piece(struct slice *input);

/* Copies bytes to memory of their exact size, so that a read past the end is found. The caller
 * frees the copy. */
uint8_t *fuzz_copy(struct slice bytes);

/* Sizes of pieces that cut a stream. They are mostly small, and the same for the same seed. */
struct fuzz_cuts {
    uint32_t state;
};
size_t fuzz_cut(struct fuzz_cuts *cuts, size_t rest);

/* --- A file in memory, for decoders that open one by its path and only read it --- */
struct fuzz_file {
    int descriptor;
    char path[40];
    struct buffer content; /* content of the file; the same content is not written again */
};
void fuzz_file_open(struct fuzz_file *file);
/* Prepares a file whose empty descriptor the harness has opened itself. */
void fuzz_file_begin(struct fuzz_file *file);
void fuzz_file_write(struct fuzz_file *file, struct slice content);

/* --- libFuzzer's functions --- */
int LLVMFuzzerInitialize(int *argc, char ***argv);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
size_t LLVMFuzzerCustomMutator(uint8_t *data, size_t size, size_t size_max, unsigned seed);
size_t LLVMFuzzerMutate(uint8_t *data, size_t size, size_t size_max);

#endif
