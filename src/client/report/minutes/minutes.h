/* The minutes of one occurrence of a meeting, made from the cluster's record.
 *
 * Minutes are one JSON object of finished sentences, in the current language of client/words.
 * Markdown, HTML and the web page only lay that object out, so all three have the same contents.
 * common/schema/answers/reports.c describes it. The texts that members wrote are not escaped in it.
 *
 * minutes.c           the heading, the written text, and all sections but the motions
 * minutes_motion.c    each motion with its amendments, votes and result, and each straw poll
 * passages.c          what an amendment changes
 * minutes_write.c     Markdown and HTML
 */
#ifndef REPORT_MINUTES_H
#define REPORT_MINUTES_H

#include "client/answer/source.h"

struct meeting_minutes_request {
    const char *meeting;
    uint64_t at_ms; /* when the occurrence began; 0: the latest recorded occurrence */
    /* The reader's time zone (timezone.h). It is used only if the meeting has no zone. */
    const char *zone;
    uint64_t revision; /* of the written text; 0: the latest */
};

/* Makes the minutes, in the scope of the source. Returns a missing answer if a query failed, which
 * the source has reported, or if memory ran out, which sets `failed` in the scope. */
struct answer meeting_minutes_make(struct source *source,
                                   const struct meeting_minutes_request *request) MUST_USE;

/* Append the minutes to `buffer`. The HTML is one page that needs no network, and is styled for
 * paper. If memory runs out, the status of `buffer` is an error. */
void meeting_minutes_write_markdown(struct answer minutes, struct buffer *buffer);
void meeting_minutes_write_html(struct answer minutes, struct buffer *buffer);

#endif
