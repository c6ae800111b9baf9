/* Answers about recoveries, departures and open links. See rows.h. */
#include "common/schema/answers/rows.h"

/* clang-format off */
const struct shape shapes_of_recoveries[] = {
    ANSWER("recovery.list", PAGE(NAMED("recovery"))),
    SHAPE("recovery", "",
        F("id", ID, "The member"),
        F("state", WORD("confirming, waiting, granted or stopped"), ""),
        F("key", BYTES(32), "The new key. While confirming, the one with most confirmations"),
        F("proof", BYTES(64), "As in `member.recover`"),
        F("confirmed", NUMBER, "The confirmations of `key` that count now"),
        F("needed", NUMBER, "The confirmations that a key needs"),
        F("confirmations", LIST(NAMED("confirmation")), "Of all keys, the oldest first"),
        F("since", TIME, "When this state began"),
        F("until", TIME,
            "When it ends: the last confirmation lapses, the key is added, a stop is no longer "
            "possible, or officers can begin again")),
    SHAPE("confirmation", "",
        F("by", ID, "The officer"),
        F("key", BYTES(32), ""),
        F("time", TIME, ""),
        F("counts", FLAG, "False if the officer could not confirm it now")),

    ANSWER("departure.list", PAGE(NAMED("departure"))),
    SHAPE("departure", "", ITEM_OF("departure.list")),

    RESULT("link.open", F("link", NUMBER, "")),
    ANSWER("link.list", PAGE(NAMED("open_link"))),
    SHAPE("open_link", "",
        F("id", TEXT, "Its number, as a text"),
        F("key", BYTES(32), ""),
        F("name", NULLABLE(TEXT), ""),
        F("by", ID, "The member who opened it"),
        F("state", WORD("open, full, expired, closed or powerless"),
            "`powerless`: that member no longer has the power"),
        F("asked", NUMBER, "How many have asked with it"),
        F("most", NUMBER, ""),
        F("time", TIME, ""),
        F("until", TIME, "")),
    ANSWER("ask.list", PAGE(NAMED("ask"))),
    SHAPE("ask", "A request to join.",
        F("id", ID, "The id that the person will have"),
        F("name", TEXT, "Unchecked: a stranger wrote it"),
        F("key", BYTES(32), ""),
        F("link", NUMBER, "The number of the link"),
        F("time", TIME, ""),
        F("until", TIME, "When it lapses")),

    END_OF_SHAPES
};
/* clang-format on */
