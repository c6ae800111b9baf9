/* The web gateway: an ordinary client of the cluster that serves pages, an HTTP API and events.
 *
 * It has no key of a node and needs no stored data, so it can run anywhere and restart at any time.
 * Members sign their commands themselves; the gateway only forwards the bytes. */
#ifndef WEB_GATEWAY_H
#define WEB_GATEWAY_H

#include "client/library/old_cluster.h"
#include "server/http/http.h"
#include "server/upstream.h"

struct api;
struct feed;
struct forks;
struct mail;
struct known_nodes;
struct monitoring;
struct own_certificate;
struct pages_moves;
struct pipeline;

struct gateway {
    const struct conclave_options *cluster;
    struct known_nodes *nodes;
    struct event_base *base;
    struct http_server *http;
    struct upstream *upstream;
    struct pipeline *pipeline;
    struct forks *forks;
    struct monitoring *monitoring;
    struct own_certificate *own_certificate; /* NULL without `self_signed` and `acme` */
    const struct pages_moves *moves;
    struct feed *feed; /* the cluster's events */
    struct mail *mail; /* the connection to the mailer; NULL: there is none */
    const char *site;  /* the URL of the pages, for links in calendars */
    /* Why the assembly's settings are not fully in force; NULL or "": they are. */
    const char *settings_trouble;
    char old_cluster[OLD_CLUSTER_MESSAGE_BYTES]; /* why the cluster is refused; "": it is not */
    struct api *api;                             /* the state of the HTTP API */
};

/* Opens and closes the HTTP API. api_open returns NO_MEMORY or OK. */
enum conclave_code api_open(struct gateway *gateway) MUST_USE;
void api_close(struct gateway *gateway);

/* Handles requests below /api/v1. */
void api_handle(struct gateway *gateway, struct http_request *request);

/* Handles a request again that had to wait. Its client may have left. */
void api_handle_again(struct gateway *gateway, struct http_request *request);

/* Tells the HTTP API about the events of a log entry, before readers get them. */
void api_event(struct gateway *gateway, uint64_t index, struct slice message);

#endif
