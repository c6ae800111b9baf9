/* Reads single commands from the log, for queries whose answers contain texts from those commands.
 *
 * The reader keeps the last entry decoded, because one page of an answer often has many texts from
 * the same entry. */
#ifndef CONSENSUS_COMMAND_READER_H
#define CONSENSUS_COMMAND_READER_H

#include "common/codec/envelope.h"
#include "node/consensus/core.h"

struct command_reader {
    struct replica *replica;
    uint64_t index; /* log index of the entry in `batch`; 0: none */
    struct batch batch;
    struct cache_entry *cached; /* holds the entry's bytes if they are in the cache, or NULL */
    struct buffer copy;         /* holds the entry's bytes if they were read from the log */
};

void command_reader_open(struct command_reader *reader, struct replica *replica);
void command_reader_close(struct command_reader *reader);

/* Implements read_command of struct machine_log. `context` is the reader. Sets
 * replica->archived_index if it returns ARCHIVED. */
enum conclave_code command_reader_read(void *context, uint64_t index, uint32_t position,
                                       struct buffer *command) MUST_USE;

#endif
