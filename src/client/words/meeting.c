/* See meeting.h. */
#include "client/words/meeting.h"

#include <string.h>

#include "client/words/condition.h"
#include "client/words/group.h"
#include "client/words/name.h"
#include "client/words/time.h"

const char *words_meeting_of(struct scope *scope, const char *group)
{
    if (group[0] == '\0' || strcmp(group, "members") == 0) {
        return words_say(scope, "meeting.of_members");
    }
    return words_say(scope, "meeting.of_group", "group", words_name(scope, WORDS_GROUP, group));
}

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
    const char *meeting = words_meeting_of(scope, answer_text(need, "group"));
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

const char *words_nominations_stay(struct answer waiting)
{
    return answer_has(waiting, "nominations") ? words_say(waiting.scope, "meeting.nominations")
                                              : "";
}

const char *words_room_vote(struct answer poll)
{
    if (!answer_has(poll, "room_closes_from")) {
        return "";
    }
    if (answer_is(poll, "state", "open")) {
        return words_say(poll.scope, "room.closes");
    }
    return answer_is(poll, "closed_by", "settled") ? words_say(poll.scope, "room.closed") : "";
}

struct answer words_file_rules(struct answer file)
{
    struct answer sentences = words_list(file.scope);
    const char *const phrases[] = {
        words_with_length(file, "room.early_close", "room.early_close"),
        words_with_length(file, "room.extend", "room.extend"),
        words_with_length(file, "room.overtime", "room.overtime"),
        words_with_length(file, "room.special_meeting", "room.special_meeting"),
        words_leavers_read(file) ? words_say(file.scope, "leave.keeps_reading") : ""};
    for (size_t i = 0; i < sizeof phrases / sizeof phrases[0]; i++) {
        words_add(sentences, words_sentence(file.scope, phrases[i]));
    }
    return sentences;
}
