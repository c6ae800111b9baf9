/* Adopts a file as the constitution. Each part is checked while it is written, against the parts
 * before it: groups, powers, policies, tracks, meetings. So an adoption runs in a trial
 * (trial/trial.h), and constitution.check needs no rules of its own.
 *
 * file.c                the outline of a file, and places in it
 * file_track.c          reads and checks one track of a file
 * file_step.c           reads the keys that only the steps of a file have
 * file_conditions.c     checks conditions against the groups and their seats
 * file_election.c       checks the track of an election
 * file_links.c          checks the tracks that name each other
 * file_ways.c           checks the routes of a track as a graph
 * amendable.c           the rules that keep a constitution amendable
 */
#ifndef GOVERNANCE_ADOPT_H
#define GOVERNANCE_ADOPT_H

#include "governance/constitution/file.h"
#include "governance/state/constitution.h"

struct adoption {
    const msgpack_object *map;
    struct slice source;
    struct slice reason;
    struct slice author;
    const struct enactment *enactment; /* NULL: by hand */

    /* Results. They point into `map`. */
    struct constitution constitution; /* `sha256` is set even if the file is refused */
    struct file file;                 /* after a refusal, with its place */
};

/* Adopts the file of a `struct adoption`. May refuse after it has written. Does not check who may
 * adopt it. */
enum conclave_code constitution_adopt(struct machine_context *context, void *adoption) MUST_USE;

#endif
