/* Refusals about the time zones of meetings, and about single occurrences. See refusals.h. */
#ifndef CODEC_REFUSALS_MEETINGS_H
#define CODEC_REFUSALS_MEETINGS_H

#define REFUSALS_OF_MEETINGS(X)                                                                  \
    X(ZONE_NAME, "zone_name", BAD_VALUE, WITH_LIMIT,                                             \
      "the name of a time zone has 1 to {limit} letters, digits and characters of /_+-.,:<>")    \
    X(ZONE_OFFSET, "zone_offset", BAD_VALUE, WITH_NOTHING,                                       \
      "the offset of a time zone is a number of seconds east of UTC, less than a day")           \
    X(ZONE_CHANGE, "zone_change", BAD_VALUE, WITH_POSITION,                                      \
      "change {position} of the time zone is not [time, offset] with a whole second before the " \
      "year 10000, at least two days after the change before it")                                \
    X(MEETING_LOCAL, "meeting_local", BAD_VALUE, WITH_NOTHING,                                   \
      "`local` needs `at` and a time zone")                                                      \
    X(MEETING_CLOCK, "meeting_clock", BAD_VALUE, WITH_TIME,                                      \
      "the meeting's local time does not mean {time} in its time zone: if clocks show a time "   \
      "twice, choose the first")                                                                 \
    X(MEETING_SINGLE, "meeting_single", WRONG_STAGE, WITH_MEETING,                               \
      "meeting \"{meeting}\" does not repeat: change or cancel the meeting itself")              \
    X(OCCURRENCE_DAY, "occurrence_day", BAD_VALUE, WITH_VALUE,                                   \
      "day \"{value}\" is not a date such as 2027-01-14")                                        \
    X(OCCURRENCE_UNKNOWN, "occurrence_unknown", NOT_FOUND, WITH_MEETING | WITH_VALUE,            \
      "meeting \"{meeting}\" has no occurrence whose regular day is {value}")                    \
    X(OCCURRENCE_STATUS, "occurrence_status", BAD_VALUE, WITH_NOTHING,                           \
      "status must be cancelled, moved or regular; only moved has `at`, and needs it; regular "  \
      "has no reason")                                                                           \
    X(OCCURRENCE_OVER, "occurrence_over", WRONG_STAGE, WITH_MEETING | WITH_TIME,                 \
      "the occurrence of meeting \"{meeting}\" at {time} is in the past")                        \
    X(OCCURRENCES_FULL, "occurrences_full", LIMIT_REACHED, WITH_MEETING | WITH_LIMIT,            \
      "meeting \"{meeting}\" has {limit} coming occurrences that are cancelled or moved, the "   \
      "most that are possible: restore one, or move the whole meeting")                          \
    X(OCCURRENCE_LOST, "occurrence_lost", WRONG_STAGE, WITH_MEETING | WITH_VALUE | WITH_TIME,    \
      "this change would drop the occurrence of meeting \"{meeting}\" that was moved from "      \
      "{value} "                                                                                 \
      "to {time}: cancel that occurrence first, or make the change after it has ended")

#endif
