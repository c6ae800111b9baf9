/* Shorter forms of functions of the product, which only tests need. */
#ifndef SUPPORT_SHORTHANDS_H
#define SUPPORT_SHORTHANDS_H

#include "common/codec/envelope.h"
#include "proof/audit/audit.h"
#include "proof/audit/receipt.h"

/* Writes a batch of the first version. */
static inline void batch_write(struct buffer *buffer, uint64_t time_ms, const struct slice *closes,
                               uint32_t close_count, const struct slice *commands,
                               uint32_t command_count)
{
    const struct batch_parts parts = {.version = BATCH_FIRST,
                                      .time_ms = time_ms,
                                      .closes = closes,
                                      .close_count = close_count,
                                      .commands = commands,
                                      .command_count = command_count};
    batch_write_parts(buffer, &parts);
}

/* Starts an audit that has only an expected cluster, which may be NULL. */
static inline enum conclave_code audit_open(const uint8_t *cluster_id, struct audit **audit)
{
    return audit_open_with(&(struct audit_options){.cluster_id = cluster_id}, audit);
}

/* Verifies a receipt without a further chair's key. */
static inline enum conclave_code audit_receipt_open(struct audit_receipt *proven, struct slice text,
                                                    const uint8_t *cluster_id,
                                                    struct codec_error *error)
{
    return audit_receipt_open_with(proven, text, cluster_id, NULL, error);
}

#endif
