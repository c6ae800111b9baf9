/* The HTTP requests that post announcements to a chat, in the form that its service documents:
 *
 *     Slack     incoming webhook: sections of Block Kit with plain_text
 *     Discord   Execute Webhook: `content` with escaped Markdown, and no allowed mentions
 *     Matrix    PUT /rooms/{roomId}/send/m.room.message/{txnId}: an m.notice with empty m.mentions
 *     Teams     webhook of Workflows: an Adaptive Card with TextRuns, which have no Markdown
 *
 * All text of an announcement is treated as a member's: it cannot become a mention, formatting, or
 * a link with another address than it shows. */
#ifndef NOTIFY_CHAT_H
#define NOTIFY_CHAT_H

#include "client/answer/answer.h"
#include "client/fetch/fetch.h"
#include "services/notify/recipient.h"

/* Sets all of `request` but its timeout. `worded` comes from announcement_write, and has at least
 * one announcement. Texts are shortened to the service's limit. Marks the scope of `worded` as
 * failed if memory runs out. */
void chat_request(const struct recipient *chat, struct answer worded,
                  struct fetch_request *request);

/* Returns the error code in the body of a refusal, such as "M_FORBIDDEN", or "". Returns nothing
 * else of the body, which may quote the secret URL. Sets `wait_ms` to the pause that the body asks
 * for, or to 0. */
const char *chat_read_refusal(struct scope *scope, struct slice body, uint64_t *wait_ms);

#endif
