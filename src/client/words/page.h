/* The addresses of the web pages, for links in mails and calendars. A site is the URL of a gateway
 * without a slash at its end, such as "https://vote.example.org". */
#ifndef WORDS_PAGE_H
#define WORDS_PAGE_H

#include "client/answer/answer.h"

#define PAGE_SITE_BYTES 256u

/* Returns the site that a user has typed, without a slash at its end. Returns NULL unless it is an
 * http or https URL without a user, a query or a fragment. */
const char *page_site(struct scope *scope, const char *typed);

/* Encodes a text of id characters for the query of a URL, where "+" would mean a space. */
const char *page_parameter(struct scope *scope, const char *text);

/* Returns the path of the page of a subject: "/proposals/P-001" for "proposal/P-001". Returns "/"
 * for "". */
const char *page_of_subject(struct scope *scope, const char *subject);

/* Returns the path of the page on which a member settles an item of the to-do list. */
const char *page_of_todo(struct answer item);

#endif
