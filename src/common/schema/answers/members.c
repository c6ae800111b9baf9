/* Answers about members and their delegations. See rows.h. */
#include "common/schema/answers/rows.h"

/* clang-format off */
const struct shape shapes_of_members[] = {
    RESULT("member.admit", F("number", NUMBER, "")),
    RESULT("member.rotate-key", F("keys", NUMBER, "")),

    ANSWER("member.get", APPLIED_INDEX, ALL_OF("member"), F("keys", LIST(NAMED("member_key")), ""),
        MAY("groups", LIST(TEXT), "Under a constitution: the groups that the member holds now"),
        MAY("powers", LIST(TEXT), "Under a constitution: what the member may do by hand")),
    ANSWER("member.list", PAGE(NAMED("member"))),
    SHAPE("member", "",
        F("id", ID, ""),
        F("number", NUMBER, ""),
        F("name", TEXT, ""),
        F("kind", WORD("model, person or service"), ""),
        F("key", BYTES(32), "The oldest key in force"),
        F("weight", NUMBER, ""),
        F("classes", LIST(TEXT), ""),
        F("roles", LIST(TEXT), ""),
        F("status", WORD("active, applicant, suspended, retired, historic or revoked"), ""),
        F("index", NUMBER, ""),
        F("time", TIME, "When the member was admitted"),
        F("model", NULLABLE(TEXT), "")),
    SHAPE("member_key", "",
        F("key", BYTES(32), ""),
        F("from", NUMBER, "A log index"),
        F("until", NULLABLE(NUMBER), "Nil while it is in force"),
        F("until_time", NULLABLE(TIME), ""),
        F("ended", NULLABLE(WORD("replaced, removed or revoked")), ""),
        F("reason", NULLABLE(TEXT), ""),
        F("name", NULLABLE(TEXT), "")),

    BODY("delegation.set", F("to", NULLABLE(ID), "")),
    ANSWER("delegation.list", PAGE(NAMED("delegation"))),
    SHAPE("delegation", "",
        F("place", TEXT, ""),
        F("member", ID, ""),
        F("to", NULLABLE(ID), ""),
        F("poll", NULLABLE(ID), ""),
        F("category", NULLABLE(TEXT), ""),
        F("until", TIME, "0: unlimited"),
        F("index", NUMBER, ""),
        F("time", TIME, "")),
    SHAPE("delegation_rule", "Makes a poll count delegations. It can be empty.",
        DEFAULTED("steps", NUMBER, "1 (default) to 5"),
        DEFAULTED("quorum", FLAG, "Default false")),

    END_OF_SHAPES
};
/* clang-format on */
