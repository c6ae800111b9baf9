/* Writes the public archive of a Belenios election: a tar file of JSON texts, each named by its
 * SHA-256. *Data* files have the contents, and *event* files chain them.
 *
 * The functions take over their JSON values. A value of NULL means that memory ran out. The first
 * failure is kept in `failed`, and write errors in the stream, so the caller checks once. */
#ifndef CONCLAVE_BELENIOS_ARCHIVE_H
#define CONCLAVE_BELENIOS_ARCHIVE_H

#include <jansson.h>
#include <stdio.h>

#include "common/hidden/transcript.h"

struct belenios_archive {
    FILE *file;
    uint64_t time_seconds;
    json_int_t height;                 /* of the next event */
    char parent[TRANSCRIPT_HEX_BYTES]; /* the hash of the last event */
    bool failed;
};

void belenios_archive_begin(struct belenios_archive *archive, FILE *file, uint64_t time_seconds);

/* Adds a data file. Returns its hash as a new JSON text, or NULL. */
json_t *belenios_archive_data(struct belenios_archive *archive, json_t *value) MUST_USE;

/* Add an event: with a payload, with the payload of a trustee, or without one. */
void belenios_archive_event(struct belenios_archive *archive, const char *type, json_t *payload);
void belenios_archive_step(struct belenios_archive *archive, const char *type, uint32_t seat,
                           json_t *payload);
void belenios_archive_mark(struct belenios_archive *archive, const char *type);

#endif
