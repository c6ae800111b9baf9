/* See meeting.h. */
#include "client/words/meeting.h"

#include "client/words/condition.h"
#include "client/words/name.h"
#include "client/words/time.h"

const char *words_awaited_meeting(struct answer step)
{
    struct scope *scope = step.scope;
    struct answer need = answer_at(step, "meeting");
    if (answer_has(step, "floor") && !answer_has(step, "poll")) {
        return words_say(scope, "meeting.awaited_opening");
    }
    if (answer_has(need, "call")) {
        return words_say(scope, "meeting.awaited_call");
    }
    if (!answer_has(need, "")) {
        return "";
    }
    if (answer_has(need, "next")) {
        return words_say(scope, "meeting.awaited", "time",
                         words_date(scope, answer_u64(need, "next.at")));
    }
    if (answer_has(need, "name")) {
        return words_say(scope, "meeting.named", "name",
                         words_name(scope, WORDS_MEETING, answer_text(need, "name")));
    }
    const char *group = words_name(scope, WORDS_GROUP, answer_text(need, "group"));
    const char *meeting = answer_has(need, "group")
                              ? words_say(scope, "meeting.of_group", "group", group)
                              : words_say(scope, "meeting.of_members");
    if (answer_at(need, "next").json == NULL) { /* proposal.list leaves out this field */
        return meeting;
    }
    uint64_t notice_ms = answer_u64(need, "notice_ms");
    return notice_ms == 0 ? words_say(scope, "meeting.uncalled", "meeting", meeting)
                          : words_say(scope, "meeting.uncalled_notice", "meeting", meeting,
                                      "length", words_length(scope, notice_ms));
}

const char *words_present(struct answer sitting)
{
    return words_say(sitting.scope, "meeting.present", "have", words_number(sitting, "present"),
                     "of", words_number(sitting, "invited"));
}

struct answer words_meeting_quorums(struct answer sitting)
{
    struct answer texts = words_list(sitting.scope);
    answer_foreach (quorum, sitting, "quorum") {
        words_add(texts,
                  words_say(sitting.scope,
                            answer_has(quorum, "met") ? "meeting.quorum" : "meeting.no_quorum",
                            "figures", words_condition(quorum)));
    }
    return texts;
}
