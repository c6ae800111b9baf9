/* Writes a receipt to a file without ever overwriting another receipt.
 *
 * Both functions take the path in result->path. They set result->state to KEPT, to PENDING if the
 * receipt could not be written, or to FORK if the file had a receipt with another leaf for the same
 * place in the same cluster's log. With FORK the new receipt is still written. result->why has the
 * reason, or with KEPT a remark for the user, or "". */
#ifndef CONCLAVE_RECEIPT_FILE_H
#define CONCLAVE_RECEIPT_FILE_H

#include "shared/receipts/receipts.h"

struct receipt_file {
    struct scope *scope; /* owns the texts of the result */
    const struct audit_receipt *proven;
    struct slice text;
    const uint8_t *chair_key; /* to verify the receipt in an existing file */
};

/* Writes the receipt into the directory of receipts. Never replaces an existing file: unless that
 * file proves the same, the new receipt gets another name, which is then in result->path. */
void receipt_file_keep(const struct receipt_file *file, struct receipts_result *result);

/* Writes the receipt to a path that the user has chosen. If that file has another receipt, the old
 * receipt is kept under another name. */
void receipt_file_put(const struct receipt_file *file, struct receipts_result *result);

#endif
