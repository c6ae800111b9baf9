/* Chooses the certificate for each name of a gateway, and makes a set of them: an unchanging
 * copy for the event loop.
 *
 * The operator's files come first, then an issued certificate of the keyring, then a self-signed
 * one. A name that is no site's gets the site's certificate, unless that is self-signed. */
#ifndef WEB_CERTIFICATE_SET_H
#define WEB_CERTIFICATE_SET_H

#include "server/certificate/keyring.h"

/* One for each name, and then one for clients that send none of them. */
#define CERTIFICATE_SET_ITEMS         (WEB_HOSTS_MAX + 1)
#define CERTIFICATE_SET_PROBLEM_BYTES 512u

struct certificate_sources {
    /* Those of the keyring first, and NULL after the last. */
    const char *names[CERTIFICATE_SET_ITEMS];
    struct keyring ring;
    bool takes_issued;        /* false: the host's own settings say `self_signed` */
    bool has_files;           /* they name a certificate */
    struct credential *files; /* NULL: it cannot be shared */
};

struct certificate_set_item {
    SSL_CTX *tls;               /* NULL: the operator's files, which the server loads itself */
    struct buffer endorsements; /* the text of common/tls/endorsement.h */
};

struct certificate_set {
    struct certificate_set_item items[CERTIFICATE_SET_ITEMS];
    char problem[CERTIFICATE_SET_PROBLEM_BYTES]; /* why the operator must act; "": all is well */
};

/* Return the certificate for an item, and its self-signed one. NULL: there is none. */
const struct credential *certificate_choose(const struct certificate_sources *sources, size_t item,
                                            uint64_t now_ms);
const struct credential *certificate_self_signed(const struct certificate_sources *sources,
                                                 size_t item, uint64_t now_ms);

/* Returns NULL if there is no memory. */
struct certificate_set *certificate_set_make(const struct certificate_sources *sources,
                                             const char *problem, uint64_t now_ms);

/* Accepts NULL. */
void certificate_set_free(struct certificate_set *set);

#endif
