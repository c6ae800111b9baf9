/* Chooses the content coding of an answer by Accept-Encoding (RFC 9110, section 12.5.3). */
#ifndef WEB_HTTP_CODING_H
#define WEB_HTTP_CODING_H

enum coding {
    CODING_IDENTITY,
    CODING_GZIP,
    CODING_NONE /* the client accepts neither */
};

/* The weights that a client has given, in thousandths. */
struct coding_weights {
    struct coding_weight {
        bool given;
        unsigned value;
    } identity, gzip, others;
};

/* Adds a line of Accept-Encoding to `weights`, which begin as zeros. Skips invalid elements. */
void coding_read(struct coding_weights *weights, const char *line);

/* Returns the available coding that the client prefers. A client that names no coding gets
 * identity, because programs such as curl do not decode what they have not asked for. */
enum coding coding_choose(const struct coding_weights *weights, bool has_gzip);

#endif
