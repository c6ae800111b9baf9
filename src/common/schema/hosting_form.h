/* The forms of the settings in cluster.describe. Hosts copy these values into their settings and
 * pass them to programs, so the forms are narrow: none begins with `-`, or has a user or password.
 * A refused command stays in the log, so a client should check a URL before it signs.
 *
 * The state machine decides by these functions, so they use nothing of the C library that could
 * differ between nodes, and must not change under a released version. */
#ifndef SCHEMA_HOSTING_FORM_H
#define SCHEMA_HOSTING_FORM_H

#include "common/base/slice.h"

/* http://HOST[:PORT][/PATH], or the same with https. HOST is a name or an IP address. Accepts only
 * sites that a gateway can serve. */
bool hosting_is_site(struct slice text);

/* https://HOST[:PORT][/PATH] */
bool hosting_is_https(struct slice text);

/* An https address for people to open. It may have a query, a fragment and percent-encoding. */
bool hosting_is_link(struct slice text);

/* smtps://HOST:PORT, smtp://HOST:PORT, or the word "sendmail" */
bool hosting_is_relay(struct slice text);

/* NAME@DOMAIN. NAME is ASCII, and DOMAIN may be international. */
bool hosting_is_mail(struct slice text);

/* Up to LIMIT_PROXIES IP addresses or networks, between commas or spaces. */
bool hosting_is_networks(struct slice text);

/* The form of a name in the IANA database of time zones, such as America/Port-au-Prince. */
bool hosting_is_zone(struct slice text);

/* The values of `mail_texts` and `mail_defaults`. */
bool hosting_is_yes_or_no(struct slice text);
bool hosting_is_few_or_all(struct slice text);

#endif
