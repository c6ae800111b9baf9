/* Taking texts down: commands, queries and events. See schema.h. */
#ifndef SCHEMA_WITHHOLDING_H
#define SCHEMA_WITHHOLDING_H

#include "common/schema/schema.h"

#define WITHHOLDING_GROUNDS "secret, personal, unlawful, abusive or other"

#define TEXT_WITHHOLD(F) \
    F(digests, BYTES, REQUIRED, 32, 32 * LIMIT_WITHHELD_TEXTS, \
      "The SHA-256 of each whole text, one after the other") \
    F(ground, WORD, REQUIRED, 0, 0, WITHHOLDING_GROUNDS) \
    F(of, ID, OPTIONAL, 0, 0, "Only where they are this member's name, comments or reasons") \
    F(reason, TEXT, OPTIONAL, 1, LIMIT_TITLE_BYTES, "More about the ground, for everybody to read")

#define TEXT_RESTORE(F) \
    F(withholding, NUMBER, REQUIRED, 0, 0, "The number of the withholding") \
    F(reason, TEXT, OPTIONAL, 1, LIMIT_TITLE_BYTES, "The reason, which everybody can read")

#define WITHHOLDING_COMMANDS(C) \
    C(text_restore, TEXT_RESTORE, "text.restore", STATE_VERSION_5, CHAIRS, \
      .summary = "Show withheld texts again", \
      .details = "Only a vote restores what a vote has withheld. What a vote has restored " \
                 "cannot be withheld by hand again.", \
      .example = "{'withholding': 1}", .done = "ended withholding {withholding}") \
    C(text_withhold, TEXT_WITHHOLD, "text.withhold", STATE_VERSION_5, CHAIRS, \
      .summary = "Withhold texts or names from every answer", \
      .details = "Answers and events have `[withheld #N]` in their place. The log keeps the " \
                 "bytes, for members only.", \
      .example = "{'ground': 'secret', 'digests': " \
                 "'hex:2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6a25fe97bf527a25b'}")

#define TEXT_WITHHOLDINGS(F) \
    F(after, TEXT, OPTIONAL, 0, 0, "Start after the withholding with this number") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define TEXT_WITHHOLDINGS_ITEM(F) \
    F(id, TEXT, REQUIRED, 0, 0, "Its number") \
    F(time, TIME, REQUIRED, 0, 0, "When the texts were withheld") \
    F(by, ID, REQUIRED, 0, 0, "Who withheld them by hand, or empty") \
    F(proposal, ID, REQUIRED, 0, 0, "The proposal whose effect did, or empty") \
    F(texts, NUMBER, REQUIRED, 0, 0, "How many") \
    F(of, ID, REQUIRED, 0, 0, "The member to whose texts it is limited, or empty") \
    F(ground, WORD, REQUIRED, 0, 0, WITHHOLDING_GROUNDS) \
    F(reason, TEXT, REQUIRED, 0, 0, "More about the ground, or empty") \
    F(restored, TIME, REQUIRED, 0, 0, "When they were restored, or 0")

#define WITHHOLDING_QUERIES(Q) \
    Q(text_withholdings, TEXT_WITHHOLDINGS, "text.withholdings", .path = "withholdings", \
      .summary = "List who has withheld texts, and on which ground", \
      .details = "The newest comes first.", .items = fields_of_text_withholdings_item, \
      .example = "{}")

#define WITHHOLDING_ITEMS(I) I(text_withholdings, TEXT_WITHHOLDINGS_ITEM)

#define TEXT_WITHHELD(F) \
    F(withholding, NUMBER, REQUIRED, 0, 0, "Its number, from 1") \
    F(ground, WORD, REQUIRED, 0, 0, WITHHOLDING_GROUNDS) \
    F(by, ID, REQUIRED, 0, 0, "Who withheld them by hand, or empty")

#define TEXT_RESTORED(F) \
    F(withholding, NUMBER, REQUIRED, 0, 0, "The number of the withholding") \
    F(by, ID, REQUIRED, 0, 0, "Who ended it by hand, or empty")

#define WITHHOLDING_EVENTS(E) \
    E(text_restored, TEXT_RESTORED, "text.restored", "withheld texts are shown again") \
    E(text_withheld, TEXT_WITHHELD, "text.withheld", "texts were withheld: drop your copies")

WITHHOLDING_COMMANDS(SCHEMA_BODY)
WITHHOLDING_QUERIES(SCHEMA_PARAMS)
WITHHOLDING_ITEMS(SCHEMA_ITEM)
WITHHOLDING_EVENTS(SCHEMA_EVENT)

#endif
