/* Writes numbers for people into buffers. */
#ifndef REPORT_PHRASE_H
#define REPORT_PHRASE_H

#include <jansson.h>
#include <stdint.h>

#include "common/base/assert.h"

#define PHRASE_BYTES 160u

/* client/answer/phrase.h has functions with these names, which return texts of a scope. */
#define phrase_number phrase_write_number
#define phrase_count  phrase_write_count
#define phrase_units  phrase_write_units
#define phrase_share  phrase_write_share

/* Writes "12,345". */
void phrase_number(uint64_t number, char text[PHRASE_BYTES]);

/* Writes a number with its noun: "1 ballot", "12,345 ballots". `noun` is the singular; the plural
 * has an "s". */
void phrase_count(uint64_t number, const char *noun, char text[PHRASE_BYTES]);

/* Writes votes that are given in units of 1/100,000 vote, as an stv count has them: "5.33331", or
 * "12" for whole votes. */
#define PHRASE_VOTE_UNITS UINT64_C(100000)
void phrase_units(uint64_t units, char text[PHRASE_BYTES]);

/* Writes the share have/of in percent, rounded down: "84 %". Writes "-" if `of` is 0. */
void phrase_share(uint64_t have, uint64_t of, char text[PHRASE_BYTES]);

#endif
