/* The parts of a log entry: its commands, poll closings, timers and internal commands. If the nodes
 * cannot apply a part, a chair can make them skip it, or "set it aside"
 * (docs/internals/CONSENSUS.md, "Halting"). A part is named by its kind and its position among the
 * parts of that kind in the entry, from 0: "command:2". The name "entry" stands for everything
 * else.
 */
#ifndef CODEC_PART_H
#define CODEC_PART_H

#include <stdint.h>

#include "common/base/assert.h"
#include "common/base/slice.h"

enum part_kind {
    PART_ENTRY,
    PART_COMMAND,
    PART_CLOSING,
    PART_TIMER,
    PART_INTERNAL
};

struct part {
    enum part_kind kind;
    uint32_t number; /* 0 for PART_ENTRY */
};

#define PART_TEXT_BYTES 24u

/* After this many parts of one entry have been set aside, any further failure is attributed to the
 * entry as a whole. */
#define PARTS_ASIDE_MAX 8u

/* Tracks which part of an entry is being applied, so that a failure can be attributed to it. Set it
 * to zeros before each entry. */
struct parts {
    struct part current; /* the part to which a failure is now attributed */
    struct part outer;   /* while a timer runs: the internal command that fired it */
    /* The last accepted command that used the poll cached in memory. A failure to save that poll
     * later is attributed to this command. */
    struct part unsaved;
    bool uses_poll;       /* `current` has used the poll cached in memory */
    uint32_t timer_count; /* timers run so far in this entry */
    uint32_t aside_count;
    struct part aside[PARTS_ASIDE_MAX + 1]; /* parts that are set aside */
};

static inline bool part_equal(struct part a, struct part b)
{
    return a.kind == b.kind && a.number == b.number;
}

bool parts_is_aside(const struct parts *parts, struct part part);

/* Returns "entry", "command", "closing", "timer" or "internal". */
const char *part_kind_name(enum part_kind kind);

/* Writes the name of a part, and returns `text`. */
const char *part_text(struct part part, char text[PART_TEXT_BYTES]);

/* Reads a name. Returns false for every text that part_text does not write. */
bool part_parse(struct slice text, struct part *part) MUST_USE;

#endif
