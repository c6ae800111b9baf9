/* The statements that a seat of a ceremony signs or proves. Only the files pedersen*.c use them.
 * Each function returns the text that is hashed before the commitment of the proof. */
#ifndef HIDDEN_PEDERSEN_STATEMENT_H
#define HIDDEN_PEDERSEN_STATEMENT_H

#include "common/hidden/pedersen.h"

struct transcript pedersen_statement_certificate(const struct pedersen *ceremony, uint32_t seat,
                                                 const struct pedersen_join *join);
struct transcript pedersen_statement_coefficients(const struct pedersen *ceremony,
                                                  const struct pedersen_deal *deal);
/* The certificates of all seats, with this dealer's coefficients. */
struct transcript pedersen_statement_certificates(const struct pedersen *ceremony,
                                                  const struct pedersen_deal *deal);
struct transcript pedersen_statement_share_known(struct point share_key);
struct transcript pedersen_statement_share_signed(struct point share_key);

/* Hashes the coefficients, as a join promises them. */
void pedersen_statement_promise(const struct pedersen *ceremony, const struct pedersen_deal *deal,
                                uint8_t promise[CURVE_WORD_BYTES]);

/* Evaluates a polynomial of `need` points at seat + 1. Returns false if one is not in the group. */
bool pedersen_statement_evaluate(const struct point *coefficients, uint32_t need, uint32_t seat,
                                 struct point *value) MUST_USE;

#endif
