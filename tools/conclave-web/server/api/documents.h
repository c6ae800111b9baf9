/* Answers that are made from many queries: reports, insights, plans, calendars and the state of all
 * nodes. */
#ifndef WEB_API_DOCUMENTS_H
#define WEB_API_DOCUMENTS_H

#include "server/api/job.h"
#include "server/api/routes.h"

struct document {
    const char *path;
    const char *parameters[5]; /* ends with NULL */
    const char *defaults[4];   /* the values of missing parameters */
    enum upstream_lane lane;
    bool shows_nodes; /* shows the state of nodes, not of the log */
    /* Makes the document on a thread of upstream.h: appends it to job->answer, or sets job->code
     * and job->failure. */
    void (*make)(struct api_job *job, struct conclave_client *client);
};

/* Returns the document with this path ("reports"), or NULL. */
const struct document *documents_find(const char *path);

/* Writes the values of the parameters for `make`, each ended by a NUL. Returns NULL, or a sentence
 * if a parameter is unknown. */
const char *documents_params(const struct document *document, const struct http_request *request,
                             struct buffer *params) MUST_USE;

#endif
