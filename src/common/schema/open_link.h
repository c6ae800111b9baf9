/* Open links, with which strangers ask to join: commands, queries and events. See schema.h. */
#ifndef SCHEMA_OPEN_LINK_H
#define SCHEMA_OPEN_LINK_H

#include "common/schema/schema.h"

#define LINK_OPEN(F) \
    F(key, BYTES, REQUIRED, 32, 32, "The link's public key") \
    F(until, TIME, REQUIRED, 0, 0, "When it expires; at most 366 days ahead") \
    F(most, NUMBER, REQUIRED, 1, LIMIT_LINK_ASKS, "How many people can ask with it") \
    F(name, TEXT, OPTIONAL, 1, LIMIT_NAME_BYTES, "The link's name, such as poster")

#define LINK_CLOSE(F) \
    F(key, BYTES, REQUIRED, 32, 32, "The link's public key") \
    F(refuse, FLAG, OPTIONAL, 0, 0, "Also refuse all who asked with it and still wait")

#define MEMBER_ASK(F) \
    F(by, BYTES, REQUIRED, 32, 32, "The open link's key, which signs this command") \
    F(id, NEW_ID, REQUIRED, 0, 0, "`m-` and 12 random digits and lower-case letters") \
    F(name, TEXT, REQUIRED, 1, LIMIT_NAME_BYTES, "The name of the person who asks") \
    F(key, BYTES, REQUIRED, 32, 32, "Their public key") \
    F(proof, BYTES, REQUIRED, 64, 64, "That key's signature over the statement for new keys")

#define MEMBER_ANSWER(F) \
    F(id, ID, REQUIRED, 0, 0, "The person who asked") \
    F(status, WORD, REQUIRED, 0, 0, "active, applicant or refused")

#define OPEN_LINK_COMMANDS(C) \
    C(link_close, LINK_CLOSE, "link.close", STATE_VERSION_5, CHAIRS, \
      .summary = "Close an open link", .details = "Needs the power `register` or `membership`.", \
      .example = "{'key': 'hex:00', 'refuse': true}") \
    C(link_open, LINK_OPEN, "link.open", STATE_VERSION_5, CHAIRS, \
      .summary = "Open a link with which anybody can ask to join", \
      .details = "Needs the power `register` or `membership`, and works only while its author " \
                 "has one of them. See [Open links](../guides/INVITATIONS.md#open-links).", \
      .example = "{'key': 'hex:00', 'until': 1790000000000, 'most': 100, 'name': 'poster'}") \
    C(member_answer, MEMBER_ANSWER, "member.answer", STATE_VERSION_5, CHAIRS, \
      .summary = "Admit or refuse somebody who has asked to join", \
      .details = "`active` needs the power `membership`. For the other answers, `register` is " \
                 "enough.", \
      .example = "{'id': 'm-0123456789ab', 'status': 'applicant'}") \
    C(member_ask, MEMBER_ASK, "member.ask", STATE_VERSION_5, NAMED_KEY, \
      .summary = "Ask to join, with an open link", \
      .details = "The link's key signs it, and its author is the member who opened the link. A " \
                 "request lapses after 30 days.", \
      .example = "{'by': 'hex:00', 'id': 'm-0123456789ab', 'name': 'Mira Primer', " \
                 "'key': 'hex:00', 'proof': 'hex:00'}")

#define ASK_LIST(F) \
    F(after, ID, OPTIONAL, 0, 0, "Start after this request") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define LINK_LIST(F) \
    F(after, TEXT, OPTIONAL, 0, 0, "Start after the link with this number") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define OPEN_LINK_QUERIES(Q) \
    Q(ask_list, ASK_LIST, "ask.list", .path = "asks", \
      .details = "The requests to join that wait for an answer, the oldest first.", \
      .example = "{'limit': 5}") \
    Q(link_list, LINK_LIST, "link.list", .path = "links", \
      .details = "All open links, also those that have ended, the newest first.", \
      .example = "{'limit': 5}")

#define ASK_CHANGED(F) \
    F(ask, ID, REQUIRED, 0, 0, "The id of the person who asked") \
    F(state, WORD, REQUIRED, 0, 0, "waiting, active, applicant or refused") \
    F(by, ID, REQUIRED, 0, 0, "The member who answered, or empty")

#define LINK_CHANGED(F) \
    F(link, NUMBER, REQUIRED, 0, 0, "Its number, from 1") \
    F(change, WORD, REQUIRED, 0, 0, "opened or closed") \
    F(by, ID, REQUIRED, 0, 0, "The member who acted")

#define OPEN_LINK_EVENTS(E) \
    E(ask_changed, ASK_CHANGED, "ask.changed", "somebody asked to join, or got an answer") \
    E(link_changed, LINK_CHANGED, "link.changed", "an open link was opened or closed")

OPEN_LINK_COMMANDS(SCHEMA_BODY)
OPEN_LINK_QUERIES(SCHEMA_PARAMS)
OPEN_LINK_EVENTS(SCHEMA_EVENT)

#endif
