/* Keeps a gateway's certificates up to date, on a thread of its own.
 *
 * The happy path is, once a second: take certbot's result -> exchange with the other gateways if
 * that is due -> start certbot if that is due and no other gateway runs it -> make the self-signed
 * certificates that are missing -> store the keyring -> hand the event loop a new certificate set.
 * The failure modes are: other hosts do not answer, or one claims an order and never finishes it
 * (the gateway acts alone after a while), certbot fails (orders.h), and the state directory cannot
 * be written (the certificates stay in memory).
 *
 * The state directory has the keyring in certificates.json, and the self-signed certificate for the
 * site's name in self-signed.pem. Both have keys. */
#ifndef WEB_CERTIFICATE_PROVIDER_H
#define WEB_CERTIFICATE_PROVIDER_H

#include "server/certificate/certificate_set.h"

struct provider;

/* Provides the first certificates, and starts the thread. With `follow_settings` and no certificate
 * yet, first waits some seconds for those of the other hosts. Sets the paths in
 * config->http, unless they are the operator's. On failure returns IO, CONFIG or NO_MEMORY, with a
 * sentence in `problem`. */
enum conclave_code provider_open(struct web_config *config, const char *acme_directory,
                                 struct provider **provider, struct builder *problem) MUST_USE;

/* Accepts NULL. */
void provider_close(struct provider *provider);

/* Returns the newest certificate set, which is valid until the next call. Only one thread may call
 * this. */
const struct certificate_set *provider_certificates(struct provider *provider);

/* Makes the thread read the operator's files again, and lets certbot run at once. */
void provider_reload(struct provider *provider);

#endif
