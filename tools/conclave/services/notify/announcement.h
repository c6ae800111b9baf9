/* Puts the items of a chat's message (news.h) into words.
 *
 * A stored message has only kinds and ids. Its texts are read before each attempt, so a text that
 * was withheld in the meantime is never sent. */
#ifndef NOTIFY_ANNOUNCEMENT_H
#define NOTIFY_ANNOUNCEMENT_H

#include "shell/frame/cli.h"
#include "services/notify/recipient.h"

/* Sets `worded` to the message as chat.h needs it: {id, announcements: [{heading, lines, link}]}.
 * The texts have no line breaks, and are not escaped. `link` is "" if no site is known. Leaves out
 * items that no longer exist, as after a restore. Returns the code of a failed query, without
 * reporting it. */
enum conclave_code announcement_write(struct cli *cli, const struct recipient *chat,
                                      struct answer message, struct answer *worded) MUST_USE;

#endif
