/* The parts of a report as HTML: styles and charts. See layout.h. */
#ifndef REPORT_HTML_H
#define REPORT_HTML_H

#include "client/report/layout/layout.h"

/* The style sheet, for screens (light and dark), phones and A4 paper. Charts take their colours
 * from it. */
extern const char html_style[];

/* Write a figure with an SVG chart, title and description. Write nothing if there is nothing to
 * show. */
void chart_outcomes(struct layout *layout); /* decisions by outcome */
void chart_turnout(struct layout *layout);  /* turnout of each decision */
void chart_activity(struct layout *layout); /* activity over the period */

/* Draws two bars that compare a measure of this period with the previous one. */
void chart_measure(struct layout *layout, struct answer measure);

#endif
