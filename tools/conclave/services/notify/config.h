/* Reads the recipients from an INI file:
 *
 *     [*]                             settings for everybody
 *     zone = Europe/Berlin
 *     [ada]                           settings for one member
 *     mail = ada@example.org
 *     quiet_hours = 22:00-07:00
 *     [#general]                      a chat; of [*] it gets only the zone and the site
 *     slack = /etc/conclave/slack.url */
#ifndef NOTIFY_CONFIG_H
#define NOTIFY_CONFIG_H

#include "services/notify/recipient.h"

#define CONFIG_FILE_BYTES (32u * 1024u * 1024u)

struct config {
    struct recipient *recipients;
    size_t count, capacity;
};

/* Reads a file. Returns the problem as "FILE:LINE: what is wrong", or NULL. The caller frees the
 * recipients by config_close in any case. */
const char *config_read(struct scope *scope, const char *path, struct config *config) MUST_USE;
void config_close(struct config *config);

#endif
