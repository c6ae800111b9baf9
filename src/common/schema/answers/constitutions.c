/* Answers about constitutions, and the form of their files. See rows.h. */
#include "common/schema/answers/rows.h"

/* clang-format off */
const struct shape shapes_of_constitutions[] = {
    BODY("constitution.apply", F("file", NAMED("constitution_file"), "")),
    RESULT("constitution.apply", F("version", NUMBER, ""), F("sha256", BYTES(32), "")),
    ANSWER("constitution.check",
        STATE_INDEX,
        F("sha256", BYTES(32), "The hash of the file"),
        F("refusal", NULLABLE(OBJECT(
            F("place", LIST(ONE_OF(OR(TEXT), OR(NUMBER))), "Keys, and indexes from 0"),
            F("code", TEXT, ""),
            F("reason", TEXT, ""),
            F("message", TEXT, ""))), "Nil if the file can be adopted")),
    ANSWER("constitution.get",
        APPLIED_INDEX,
        ALL_OF("constitution"),
        F("file", NAMED("constitution_file"), ""),
        F("source", NULLABLE(TEXT), "Unchecked: it can differ from `file`")),
    ANSWER("constitution.list", PAGE(NAMED("constitution"))),
    SHAPE("constitution", "",
        F("id", TEXT, "The version, as a text"),
        F("version", NUMBER, ""),
        F("title", TEXT, ""),
        F("sha256", BYTES(32), ""),
        F("replaces", NULLABLE(BYTES(32)), ""),
        F("by", NULLABLE(ID), "Who applied it by hand"),
        F("proposal", NULLABLE(ID), "The proposal that enacted it"),
        F("decision", NULLABLE(TEXT), "Its `poll/question`"),
        F("index", NUMBER, ""),
        F("time", TIME, "")),
    SHAPE("constitution_file", "Durations and times are in milliseconds.",
        F("title", TEXT, ""),
        MAY("text", TEXT, ""),
        MAY("reads", WORD("public or members"), ""),
        MAY("default_category", TEXT, ""),
        MAY("second_call", NUMBER, ""),
        MAY("powers", BY_KEY(LIST(TEXT)), "")),

    END_OF_SHAPES
};
/* clang-format on */
