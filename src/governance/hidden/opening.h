/* What the commands have in common with which trustees open a poll. */
#ifndef GOVERNANCE_OPENING_H
#define GOVERNANCE_OPENING_H

#include "governance/poll/poll.h"
#include "governance/trustee/ceremony.h"

struct opening {
    const struct command *command;
    struct poll *poll; /* the current poll */
    struct ceremony ceremony;
    uint32_t place; /* of the trustee whose step it is, among the poll's trustees */
    uint32_t need;
};

/* Refuses the command unless the poll has this mode, and this round of it waits to be opened. */
[[nodiscard]] enum conclave_code opening_load(struct machine_context *context,
                                              const struct command *command, struct slice poll,
                                              enum hiding_mode mode, uint64_t round,
                                              struct opening *opening);

/* Sets the place to the author's. Refuses the command if the author has no share of the key. */
[[nodiscard]] enum conclave_code opening_find_author(struct machine_context *context,
                                                     struct opening *opening);

/* Calls both. */
enum conclave_code opening_begin(struct machine_context *context, const struct command *command,
                                 struct slice poll, enum hiding_mode mode, uint64_t round,
                                 struct opening *opening) MUST_USE;

/* Refuses the command for a reason whose details are its kind, its author, the poll or `size`. */
enum conclave_code opening_refuse(struct machine_context *context, const struct opening *opening,
                                  enum refusal_reason reason, size_t size) MUST_USE;

/* Refuses the command if its author is in this set of trustees. */
enum conclave_code opening_check_once(struct machine_context *context,
                                      const struct opening *opening, uint8_t set) MUST_USE;

/* Adds the author to a set of trustees in the poll, and sends the event trustee.step. */
enum conclave_code opening_accept(struct machine_context *context, const struct opening *opening,
                                  uint8_t *set, const char *kind) MUST_USE;

#endif
