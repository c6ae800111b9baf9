/* The cluster's health on the command line: `status` shows it once, `top` repeatedly. */
#ifndef CONCLAVE_CLUSTER_VIEW_H
#define CONCLAVE_CLUSTER_VIEW_H

#include "shared/session/health.h"

/* Returns the result of cluster_view_lag as text, or "-" if the lag is unknown. */
const char *cluster_view_lag_text(struct scope *scope, const struct cluster_view *view,
                                  size_t place);

/* Prints in full, below the table, the reasons that a column of this width has truncated. */
void cluster_view_print_reasons(const struct output *output, const struct cluster_view *view,
                                size_t width);

/* Prints a line for each node that was removed from the cluster's list and still votes. It has to
 * run until the configuration without it is committed. */
void cluster_view_print_leaving(const struct output *output, const struct cluster_view *view);

/* Prints a line with the nodes that could not be asked because of a forwarder. */
void cluster_view_print_unasked(const struct output *output, const struct cluster_view *view);

/* Prints which failures one or two voters do not survive, and how to add more. */
void cluster_view_print_tolerance(const struct output *output, const struct cluster_view *view);

/* Prints the line "cluster NAME (ID): healthy" and the table of the nodes. */
void cluster_view_print(const struct output *output, struct scope *scope,
                        const struct cluster_view *view);

/* Returns the current log time, by which polls close. Uses this machine's clock if no node reports
 * the time. */
uint64_t cluster_view_log_time(const struct cluster_view *view);

/* Prints a line with the certificate that expires first, if connections are encrypted. */
void cluster_view_print_security(const struct output *output, struct scope *scope,
                                 const struct cluster_view *view);

#endif
