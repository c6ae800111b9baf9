/* Answers about the log, its events and the transparency log. See rows.h. */
#include "common/schema/answers/rows.h"

/* clang-format off */
#define SIGNER_SET \
    LIST(TUPLE(ITEM("node", NUMBER), ITEM("key", BYTES(32)), ITEM("in_cluster", FLAG)))

const struct shape shapes_of_log[] = {
    ANSWER("log.read", PAGE(NAMED("entry")), F("last", NUMBER, "The last applied index")),
    ANSWER("log.original", PAGE(NAMED("entry")), F("last", NUMBER, "The last applied index")),
    SHAPE("entry", "",
        F("index", NUMBER, ""),
        F("term", NUMBER, ""),
        F("type", WORD("batch, barrier or configuration"), ""),
        F("time", TIME, "The leader's timestamp"),
        MAY("log_time", TIME, "If it differs because it was set back"),
        F("closes", LIST(ID), "Polls due for closing"),
        F("commands", LIST(OBJECT(F("command", BASE64, ""), F("code", TEXT, ""),
                                  MAY("withheld", NUMBER, "Masked because of this withholding"))),
          "A copy has the same code, so count by envelope"),
        MAY("notices", LIST(BASE64), "In batches of version 2")),

    ANSWER("event.list",
        STATE_INDEX,
        F("items", LIST(NAMED("event")), ""),
        F("more", FLAG, ""),
        F("next", TUPLE(ITEM("index", NUMBER), ITEM("position", NUMBER)), "The next page"),
        F("stored_since", TIME, "The time of the first stored events; 0 if all are stored"),
        F("repairs_since", NULLABLE(TIME),
          "Likewise for `cluster.repaired`. Nil before state machine version 5")),
    ALIAS("event", "One of the [events](#events).", ANY_EVENT),
    SHAPE("event_place", "",
        F("index", NUMBER, "The log entry"),
        F("time", TIME, "Its log time"),
        MAY("position", NUMBER, "Among its events, from 0. Not in `leader.changed`")),

    RESULT("text.withhold", F("withholding", NUMBER, "")),
    ANSWER("text.withholdings", PAGE(NAMED("withholding"))),
    SHAPE("withholding", "", ITEM_OF("text.withholdings")),

    ANSWER("record.checkpoint",
        STATE_INDEX,
        F("size", NUMBER, ""),
        F("root", BYTES(32), ""),
        F("final", NUMBER, "The size of the newest final checkpoint, or 0"),
        F("note", NULLABLE(TEXT), ""),
        MAY("links", LIST(BASE64), "If the signers are not the nodes of genesis")),
    ANSWER("record.leaves", PAGE(ANY_BYTES), F("size", NUMBER, "")),
    ANSWER("record.proof",
        STATE_INDEX,
        MAY("leaf", NUMBER, ""),
        MAY("from", NUMBER, ""),
        MAY("from_root", BYTES(32), ""),
        F("to", NUMBER, ""),
        F("root", BYTES(32), ""),
        F("hashes", LIST(BYTES(32)), "")),
    ANSWER("record.receipt",
        STATE_INDEX, F("leaf", NUMBER, ""), F("size", NUMBER, ""), F("receipt", TEXT, "")),
    ANSWER("record.signers",
        STATE_INDEX,
        F("rules", NUMBER, ""),
        F("number", NUMBER, ""),
        F("nodes", SIGNER_SET, "The set in force"),
        F("needed", NUMBER, "Signatures for a final checkpoint"),
        F("next", SIGNER_SET, "The wanted set"),
        F("same", FLAG, "Whether `next` is already in force")),

    END_OF_SHAPES
};
/* clang-format on */
