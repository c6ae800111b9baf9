/* Cast vote records in the common data format of NIST SP 1500-103, as voting machines and RCTab
 * write them. The readers for JSON (read_json.c) and XML (read_xml.c) pass the parts of a report
 * here, in the form of JSON. */
#ifndef CONCLAVE_ELECTION_CDF_H
#define CONCLAVE_ELECTION_CDF_H

#include "import/election/election.h"

struct cdf {
    struct election *election;
    json_t *elections;  /* the report's "Election" array */
    json_t *contest;    /* the chosen Contest; borrowed from `elections` */
    json_t *selections; /* maps the id of a ContestSelection to its candidate's index */
};

/* Finds the contest and its candidates in `elections`. Returns false after adding a problem. */
bool cdf_choose(struct cdf *cdf) MUST_USE;

/* Adds the ballot of a cast vote record (CVR) if it has the contest. Returns NULL, or the problem
 * if the record is not valid. */
const char *cdf_add_record(struct cdf *cdf, const json_t *record, struct slice source) MUST_USE;

void cdf_close(struct cdf *cdf);

#endif
