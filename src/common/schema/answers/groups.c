/* Answers about groups and notices. See rows.h. */
#include "common/schema/notice.h"

/* Last, because it defines short names such as TEXT. */
#include "common/schema/answers/rows.h"

/* clang-format off */
const struct shape shapes_of_groups[] = {
    BODY("group.add", F("members", LIST(ID), "")),
    BODY("group.elect", F("members", LIST(ID), "")),
    BODY("group.remove", MAY("members", LIST(ID), "")),
    ANSWER("group.get", STATE_INDEX, ALL_OF("group")),
    ANSWER("group.list", PAGE(NAMED("group"))),
    ANSWER("group.holders", PAGE(NAMED("holder"))),
    SHAPE("group", "",
        F("id", TEXT, "Its name"),
        F("title", TEXT, ""),
        F("holders", NUMBER, "Only active members count"),
        F("seats", NULLABLE(NUMBER), ""),
        F("term", NULLABLE(NUMBER), "In milliseconds"),
        F("holdover", NULLABLE(NUMBER), "In milliseconds"),
        F("cap", NULLABLE(ONE_OF(OR(NUMBER), OR(TEXT))), "As in the file"),
        F("most_alike", NULLABLE(NUMBER), "The most holders with one affiliation that it allows"),
        F("over_cap", FLAG, "A change has broken the cap"),
        F("pause", FLAG, ""),
        F("inactive_after", NULLABLE(NUMBER), ""),
        F("election", NULLABLE(OBJECT(
            F("track", ID, ""),
            F("proposal", NULLABLE(ID), "The election that is running"),
            F("next", NULLABLE(TIME), "Otherwise, when the next one begins"))),
          "If a track `elects` the group"),
        F("can_vote", FLAG, "It has holders, in more than half of its seats"),
        F("powers", LIST(TEXT), ""),
        WORDS("group_words")),
    SHAPE("holder", "",
        F("id", ID, "The member"),
        F("name", TEXT, ""),
        F("weight", NUMBER, ""),
        F("active", FLAG, "False while suspended or inactive"),
        F("inactive_since", NULLABLE(TIME), "When the holder paused, or had missed too many votes"),
        F("missed", NUMBER, "Votes in a row, if the group has `inactive_after`"),
        F("affiliation", NULLABLE(TEXT), ""),
        F("until", NULLABLE(TIME), "The end of the term"),
        F("successor", NULLABLE(ID), "Elected for the next term")),
    SHAPE("election", "",
        F("group", TEXT, ""),
        F("seats", NUMBER, "How many it fills"),
        F("vacant", FLAG, "It is also for vacant seats whose term would go on"),
        F("seated", LIST(ID), "From its enactment on: those who got a seat, best first"),
        F("skipped", LIST(ID), "Those who lost theirs because they had left, or by the cap")),

    ANSWER("notice.list", PAGE(NAMED("notice"))),
    SHAPE("notice", "",
        F("id", TEXT, "The number, as a text"),
        F("number", NUMBER, ""),
        F("kind", WORD(NOTICE_KINDS), ""),
        F("by", NULLABLE(ID), "The member who acted"),
        F("power", NULLABLE(TEXT), "The power that was used by hand"),
        F("proposal", NULLABLE(ID), ""),
        MAY("group", TEXT, "For `cap`, `absence` and `election`"),
        F("effect", NULLABLE(NAMED("act")), "What was done; for `term`, a `group.remove`"),
        F("version", NULLABLE(NUMBER), "Of the constitution, the revision or the call"),
        F("reason", TEXT, ""),
        F("index", NUMBER, ""),
        F("time", TIME, ""),
        MAY("restored", OBJECT(F("lost_from", TIME, ""), F("lost_until", TIME, "")), ""),
        WORDS("notice_words")),

    END_OF_SHAPES
};
/* clang-format on */
