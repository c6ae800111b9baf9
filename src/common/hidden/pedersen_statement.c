/* See pedersen_statement.h. The texts are fixed templates of hexadecimal and decimal numbers. */
#include "common/hidden/pedersen_statement.h"

/* Adds a piece of a template, with `quote` in place of each apostrophe. */
static void add(struct transcript *text, const char *quote, const char *piece)
{
    for (; *piece != '\0'; piece++) {
        transcript_bytes(text, *piece == '\'' ? slice_of_text(quote) : slice_of(piece, 1));
    }
}

#define QUOTE         "\""
#define ESCAPED_QUOTE "\\\"" /* in a text that is itself in quotes */

static void add_certificate(struct transcript *text, const char *quote,
                            const struct pedersen *ceremony, uint32_t seat,
                            const struct pedersen_join *join)
{
    add(text, quote, "{'context':{'group':'Ed25519','size':");
    transcript_number(text, ceremony->size, "");
    add(text, quote, ",'threshold':");
    transcript_number(text, ceremony->need, "");
    add(text, quote, ",'index':");
    transcript_number(text, seat + 1, "");
    add(text, quote, "},'verification':'");
    transcript_point(text, join->verification, "");
    add(text, quote, "','encryption':'");
    transcript_point(text, join->encryption, "");
    add(text, quote, "'}");
}

static void add_coefficients(struct transcript *text, const struct pedersen *ceremony,
                             const struct pedersen_deal *deal)
{
    add(text, QUOTE, "'coefexps':['");
    for (uint32_t i = 0; i < ceremony->need; i++) {
        transcript_point(text, deal->coefficients[i], i + 1 < ceremony->need ? "\",\"" : "\"]}|");
    }
}

struct transcript pedersen_statement_certificate(const struct pedersen *ceremony, uint32_t seat,
                                                 const struct pedersen_join *join)
{
    struct transcript text = transcript_begin("sigmsg|");
    add_certificate(&text, QUOTE, ceremony, seat, join);
    transcript_text(&text, "|");
    return text;
}

struct transcript pedersen_statement_coefficients(const struct pedersen *ceremony,
                                                  const struct pedersen_deal *deal)
{
    struct transcript text = transcript_begin("sigmsg|{");
    add_coefficients(&text, ceremony, deal);
    return text;
}

struct transcript pedersen_statement_certificates(const struct pedersen *ceremony,
                                                  const struct pedersen_deal *deal)
{
    struct transcript text = transcript_begin("sigmsg|certs_sig|{\"certs\":[");
    for (uint32_t seat = 0; seat < ceremony->size; seat++) {
        const struct pedersen_join *join = &ceremony->seats[seat].join;
        add(&text, QUOTE, "{'message':'");
        add_certificate(&text, ESCAPED_QUOTE, ceremony, seat, join);
        add(&text, QUOTE, "','signature':{'challenge':'");
        transcript_scalar(&text, join->certificate.challenge, "");
        add(&text, QUOTE, "','response':'");
        transcript_scalar(&text, join->certificate.response, "");
        add(&text, QUOTE, seat + 1 < ceremony->size ? "'}}," : "'}}],");
    }
    add_coefficients(&text, ceremony, deal);
    return text;
}

struct transcript pedersen_statement_share_known(struct point share_key)
{
    struct transcript text = transcript_begin("pok|Ed25519|");
    transcript_point(&text, share_key, "|");
    return text;
}

struct transcript pedersen_statement_share_signed(struct point share_key)
{
    struct transcript text = transcript_begin("sigmsg|");
    transcript_point(&text, share_key, "|");
    return text;
}

void pedersen_statement_promise(const struct pedersen *ceremony, const struct pedersen_deal *deal,
                                uint8_t promise[CURVE_WORD_BYTES])
{
    struct transcript text = transcript_begin("");
    transcript_bytes(&text, slice_of(deal->coefficients, ceremony->need * sizeof(struct point)));
    transcript_digest(text, promise);
}

bool pedersen_statement_evaluate(const struct point *coefficients, uint32_t need, uint32_t seat,
                                 struct point *value)
{
    *value = CURVE_IDENTITY;
    for (uint32_t i = need; i-- > 0;) {
        if (!curve_is_point(coefficients[i])) {
            return false;
        }
        /* Horner's rule. The factor is at most 7, so additions are faster than a multiplication. */
        struct point next = coefficients[i];
        for (uint32_t times = 0; i + 1 < need && times <= seat; times++) {
            next = curve_add(next, *value);
        }
        *value = next;
    }
    return true;
}
