/* The tracks that every cluster has from STATE_VERSION_4 on. Their ids never change. */
#include "governance/track/track.h"

#define TEXT(text_)                                                 \
    {                                                               \
        .data = (const uint8_t *)(text_), .size = sizeof(text_) - 1 \
    }
#define DAYS(days_) (UINT64_C(24) * 3600 * 1000 * (days_))

/* No preset lists categories. So proposals from clients that do not know about tracks stay on the
 * track `direct`, whatever their category is. */
static const struct track_preset presets[] = {
    {TRACK_DIRECT,
     {.title = TEXT("Direct"),
      .purpose = TEXT("proposals that wait for a poll by a chair, without steps")}},
    {"charter",
     {.title = TEXT("Charter"),
      .purpose = TEXT("proposals with reviews, a discussion, a vote and a plan"),
      .step_count = 6,
      .steps =
          {
              {.name = TEXT("initial-review"),
               .kind = STEP_REVIEW,
               .by = TEXT("chair"),
               .approvals = 1,
               .within_ms = DAYS(3),
               .late = LATE_ESCALATE},
              {.name = TEXT("technical-review"),
               .kind = STEP_REVIEW,
               .by = TEXT("expert:technical"),
               .approvals = 2,
               .within_ms = DAYS(5),
               .late = LATE_ESCALATE},
              {.name = TEXT("discussion"),
               .kind = STEP_DISCUSSION,
               .at_least_ms = DAYS(3),
               .within_ms = DAYS(14),
               .late = LATE_ESCALATE},
              {.name = TEXT("vote"),
               .kind = STEP_VOTE,
               .within_ms = DAYS(7),
               .late = LATE_REMIND,
               .policy = TEXT("simple-majority"),
               .policy_count = 4,
               .policies = {{TEXT("architecture"), TEXT("super-majority-80")},
                            {TEXT("breaking"), TEXT("unanimous")},
                            {TEXT("security"), TEXT("unanimous")},
                            {TEXT("technical"), TEXT("expert-review")}}},
              {.name = TEXT("planning"),
               .kind = STEP_WORK,
               .within_ms = DAYS(14),
               .late = LATE_ESCALATE},
              {.name = TEXT("execution"),
               .kind = STEP_WORK,
               .within_ms = DAYS(90),
               .report_ms = DAYS(7),
               .late = LATE_ESCALATE},
          }}},
    {"membership",
     {.title = TEXT("Membership"),
      .purpose = TEXT("applications, each by the person who wants to become a member"),
      .admits = true,
      .step_count = 5,
      .steps =
          {
              {.name = TEXT("application"),
               .kind = STEP_REVIEW,
               .by = TEXT("chair"),
               .approvals = 1,
               .within_ms = DAYS(3),
               .late = LATE_ESCALATE},
              {.name = TEXT("assessment"),
               .kind = STEP_WORK,
               .within_ms = DAYS(7),
               .late = LATE_NEXT},
              {.name = TEXT("interview"),
               .kind = STEP_DISCUSSION,
               .at_least_ms = DAYS(3),
               .within_ms = DAYS(14),
               .late = LATE_ESCALATE},
              {.name = TEXT("vote"),
               .kind = STEP_VOTE,
               .within_ms = DAYS(7),
               .late = LATE_REMIND,
               .policy = TEXT("simple-majority")},
              {.name = TEXT("onboarding"),
               .kind = STEP_WORK,
               .within_ms = DAYS(14),
               .late = LATE_NEXT},
          }}},
};

const struct track_preset *track_presets(size_t *count)
{
    *count = sizeof presets / sizeof presets[0];
    return presets;
}
