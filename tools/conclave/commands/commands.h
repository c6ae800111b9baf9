/* The groups of commands. Each group has its own file. A new group is declared here and listed in
 * commands.c. */
#ifndef CONCLAVE_COMMANDS_H
#define CONCLAVE_COMMANDS_H

#include "shell/frame/cli.h"

extern const struct command_group cli_group_login;
extern const struct command_group cli_group_context;
extern const struct command_group cli_group_invite;
extern const struct command_group cli_group_join;
extern const struct command_group cli_group_link;
extern const struct command_group cli_group_recovery;
extern const struct command_group cli_group_key;
extern const struct command_group cli_group_host;
extern const struct command_group cli_group_init;
extern const struct command_group cli_group_certs;
extern const struct command_group cli_group_cluster;
extern const struct command_group cli_group_meeting;
extern const struct command_group cli_group_member;
extern const struct command_group cli_group_group;
extern const struct command_group cli_group_notice;
extern const struct command_group cli_group_text;
extern const struct command_group cli_group_policy;
extern const struct command_group cli_group_constitution;
extern const struct command_group cli_group_proposal;
extern const struct command_group cli_group_comment;
extern const struct command_group cli_group_calendar;
extern const struct command_group cli_group_task;
extern const struct command_group cli_group_track;
extern const struct command_group cli_group_poll;
extern const struct command_group cli_group_vote;
extern const struct command_group cli_group_delegate;
extern const struct command_group cli_group_tally;
extern const struct command_group cli_group_search;
extern const struct command_group cli_group_todo;
extern const struct command_group cli_group_notify;
extern const struct command_group cli_group_decision;
extern const struct command_group cli_group_ballot;
extern const struct command_group cli_group_mcp;
extern const struct command_group cli_group_agent;
extern const struct command_group cli_group_report;
extern const struct command_group cli_group_insight;
extern const struct command_group cli_group_request;
extern const struct command_group cli_group_log;
extern const struct command_group cli_group_watch;
extern const struct command_group cli_group_status;
extern const struct command_group cli_group_top;
extern const struct command_group cli_group_import;
extern const struct command_group cli_group_export;
extern const struct command_group cli_group_backup;
extern const struct command_group cli_group_restore;
extern const struct command_group cli_group_receipt;
extern const struct command_group cli_group_verify;
extern const struct command_group cli_group_audit;
extern const struct command_group cli_group_witness;
extern const struct command_group cli_group_trustee;
extern const struct command_group cli_group_completion;
extern const struct command_group cli_group_help;
extern const struct command_group cli_group_version;

#define COMMANDS_COUNT(table) (sizeof(table) / sizeof((table)[0]))

#endif
