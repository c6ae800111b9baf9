/* Answers GET requests for queries and documents, from the cache or from the cluster.
 *
 * The happy path is: a stored answer -> 200 or 304. Without one: the cluster is asked on a thread
 * -> the answer is stored -> all requests that wait for it are answered. A request whose needed
 * index (cache.h) is higher than that of the answer waits for the next one, which is asked for at
 * once. The failure modes are: invalid params (400), too many queries in progress (503), and the
 * errors of the cluster. */
#ifndef WEB_API_READS_H
#define WEB_API_READS_H

#include "server/api/job.h"

/* Answers GET `path`, which is relative to /api/v1/. */
void reads_answer(struct gateway *gateway, struct http_request *request, const char *path);

/* --- Shared with the queries of POST rpc --- */

/* Returns the lane in which a query runs. */
enum upstream_lane reads_lane(const char *method);

/* Sets the log index that the request needs (cache.h). Returns false after refusing the request. */
bool reads_needed_index(const struct gateway *gateway, struct http_request *request,
                        uint64_t *needed) MUST_USE;

/* Counts a key.whose that has failed towards the rate limit of the client's address. */
void reads_charge(const struct api_job *job, const char *method, struct http_request *request);

#endif
