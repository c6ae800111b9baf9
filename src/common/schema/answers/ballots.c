/* Ballots, in commands and in answers. See rows.h. */
#include "common/schema/answers/rows.h"

/* clang-format off */
#define VERDICT WORD("approve or object")
#define VETO    ONE_OF(OR(FLAG), OR(LIST(ID)))
#define REVIEW  ONE_OF(OR(VERDICT), OR(BY_KEY(VERDICT)))

const struct shape shapes_of_ballots[] = {
    BODY("ballot.cast",
        MAY("answers", LIST(NAMED("answer")), ""),
        MAY("imported", OBJECT(F("file", TEXT, ""), F("sha256", BYTES(32), ""),
                               F("bytes", ANY_BYTES, ""), MAY("timestamp", TEXT, "")), ""),
        MAY("by", OBJECT(F("model", TEXT, ""), MAY("version", TEXT, ""), F("prompt", BYTES(32), ""),
                         F("question", BYTES(32), "")), "")),
    SHAPE("answer",
        "A ballot must answer or review at least one question.",
        F("q", ID, "The question"),
        MAY("a", NAMED("choice"), "May be omitted with `review`"),
        MAY("why", TEXT, "The rationale, or a veto's justification"),
        MAY("veto", VETO, "An explicit veto, or the vetoed options"),
        MAY("review", REVIEW, "For experts; with options a map by option")),
    ALIAS("choice",
        "`abstain`, or an answer that fits the method. Yesno: `yes` or `no`. Score: a score, or a "
        "map with the scores of all options. Approval: an array of options (`[]`: none). Ranked "
        "and stv: an array of options, best first. Ranked also allows equal options and `none`: "
        "`[\"b\",[\"a\",\"c\"],\"none\"]`.",
        ONE_OF(OR(WORD("yes, no or abstain")), OR(NUMBER), OR(LIST(ONE_OF(OR(ID), OR(LIST(ID))))),
               OR(BY_KEY(NUMBER)))),
    RESULT("ballot.cast",
        F("ballot", NUMBER, "Counts the member's ballots in the poll"),
        F("answered", NUMBER, "Answered questions; 0 for a hidden ballot")),

    ANSWER("ballot.get", APPLIED_INDEX, ALL_OF("ballot")),
    ANSWER("ballot.list", PAGE(NAMED("ballot"))),
    SHAPE("ballot", "",
        F("poll", ID, ""),
        F("member", ID, ""),
        F("ballot", NUMBER, ""),
        F("index", NUMBER, ""),
        F("position", NUMBER, ""),
        F("time", TIME, ""),
        F("claimed_at", NULLABLE(TIME), ""),
        F("weight", NUMBER, ""),
        F("imported", NULLABLE(OBJECT(
            F("file", TEXT, ""), F("sha256", BYTES(32), ""), F("timestamp", NULLABLE(TEXT), ""))),
          ""),
        F("by", NULLABLE(OBJECT(F("model", TEXT, ""), F("version", NULLABLE(TEXT), ""),
                                F("prompt", BYTES(32), ""), F("question", BYTES(32), ""))), ""),
        F("answers", LIST(NAMED("cast_answer")), ""),
        MAY("hidden", FLAG, "In a sealed or secret poll: `answers` is empty, because it is hidden"),
        MAY("next_number", NUMBER, "In such a poll: the `number` for the member's next ballot"),
        MAY("revision", OBJECT(F("index", NUMBER, ""), F("position", NUMBER, ""),
                               F("time", TIME, "")),
            "A ballot of the second round that is still sealed"),
        MAY("void_revision", TEXT, "The refusal that made the ballot of the second round void"),
        MAY("first", LIST(NAMED("cast_answer")), "After a second round: the first answers"),
        MAY("changed", FLAG, "After a second round: an answer differs from the first one")),
    SHAPE("cast_answer", "",
        F("q", ID, ""),
        F("a", NULLABLE(NAMED("choice")), ""),
        F("veto", VETO, "Also a score that counts as one"),
        F("review", NULLABLE(REVIEW), ""),
        F("why", NULLABLE(TEXT), "")),

    END_OF_SHAPES
};
/* clang-format on */
