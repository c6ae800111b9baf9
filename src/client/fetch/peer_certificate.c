/* See peer_certificate.h. */
#include "client/fetch/peer_certificate.h"

#include <sodium.h>
#include <string.h>

#include "client/library/libcurl.h"

#define BEGIN "-----BEGIN CERTIFICATE-----"
#define END   "-----END CERTIFICATE-----"

static CURLcode shake_hands(CURL *handle, const char *url, uint64_t timeout_ms)
{
    const struct {
        CURLoption name;
        long value;
    } options[] = {{CURLOPT_CONNECT_ONLY, 1},   {CURLOPT_CERTINFO, 1},
                   {CURLOPT_SSL_VERIFYPEER, 0}, {CURLOPT_SSL_VERIFYHOST, 0},
                   {CURLOPT_NOSIGNAL, 1},       {CURLOPT_TIMEOUT_MS, (long)timeout_ms}};
    CURLcode code = libcurl.curl_easy_setopt(handle, CURLOPT_URL, url);
    for (size_t i = 0; i < sizeof options / sizeof options[0] && code == CURLE_OK; i++) {
        code = libcurl.curl_easy_setopt(handle, options[i].name, options[i].value);
    }
    return code == CURLE_OK ? libcurl.curl_easy_perform(handle) : code;
}

/* Returns the first certificate of the chain in PEM, or NULL. libcurl lists it after the fields
 * that the server has chosen, so the last match is taken. */
static const char *find_pem(CURL *handle)
{
    static const char label[] = "Cert:";
    struct curl_certinfo *chain = NULL;
    const char *pem = NULL;
    if (libcurl.curl_easy_getinfo(handle, CURLINFO_CERTINFO, &chain) != CURLE_OK || chain == NULL ||
        chain->num_of_certs < 1) {
        return NULL;
    }
    for (const struct curl_slist *field = chain->certinfo[0]; field != NULL; field = field->next) {
        if (strncmp(field->data, "Cert:" BEGIN, strlen(label) + strlen(BEGIN)) == 0) {
            pem = field->data + strlen(label);
        }
    }
    return pem;
}

/* Keeps exactly the text that the fingerprint covers. */
static bool read_pem(struct scope *scope, const char *pem, struct peer_certificate *certificate)
{
    const char *end = pem == NULL ? NULL : strstr(pem, END);
    if (end == NULL) {
        return false;
    }
    const char *base64 = pem + strlen(BEGIN);
    size_t size = (size_t)(end - base64);
    uint8_t *der = scope_allocate(scope, size + 1, 1);
    size_t der_size = 0;
    if (der == NULL || sodium_base642bin(der, size, base64, size, "\r\n", &der_size, NULL,
                                         sodium_base64_VARIANT_ORIGINAL) != 0) {
        return false;
    }
    (void)crypto_hash_sha256(certificate->fingerprint, der, der_size);
    certificate->pem = scope_format(scope, "%.*s" END "\n", (int)(end - pem), pem);
    return true;
}

const char *peer_certificate_fetch(struct scope *scope, const char *url, uint64_t timeout_ms,
                                   struct peer_certificate *certificate)
{
    const char *problem = libcurl_start();
    if (problem != NULL) {
        return problem;
    }
    CURL *handle = libcurl.curl_easy_init();
    CURLcode code = handle == NULL ? CURLE_OUT_OF_MEMORY : shake_hands(handle, url, timeout_ms);
    if (code != CURLE_OK) {
        problem = libcurl.curl_easy_strerror(code);
    } else if (!read_pem(scope, find_pem(handle), certificate)) {
        problem = "this build of libcurl does not show certificates";
    }
    libcurl.curl_easy_cleanup(handle);
    return problem;
}
