/* All descriptions, in the order of the documentation. See schema.h. */
#ifndef SCHEMA_ALL_H
#define SCHEMA_ALL_H

#include "common/schema/ballot.h"
#include "common/schema/cluster.h"
#include "common/schema/comment.h"
#include "common/schema/constitution.h"
#include "common/schema/delegation.h"
#include "common/schema/departure.h"
#include "common/schema/event.h"
#include "common/schema/group.h"
#include "common/schema/hidden.h"
#include "common/schema/invitation.h"
#include "common/schema/meeting.h"
#include "common/schema/member.h"
#include "common/schema/node.h"
#include "common/schema/notice.h"
#include "common/schema/open_link.h"
#include "common/schema/policy.h"
#include "common/schema/poll.h"
#include "common/schema/proposal.h"
#include "common/schema/record.h"
#include "common/schema/recovery.h"
#include "common/schema/search.h"
#include "common/schema/session.h"
#include "common/schema/sitting.h"
#include "common/schema/task.h"
#include "common/schema/todo.h"
#include "common/schema/track.h"
#include "common/schema/trustee.h"
#include "common/schema/withholding.h"

#define SCHEMA_COMMANDS(C) \
    BALLOT_COMMANDS(C) \
    CLUSTER_COMMANDS(C) \
    COMMENT_COMMANDS(C) \
    CONSTITUTION_COMMANDS(C) \
    DELEGATION_COMMANDS(C) \
    DEPARTURE_COMMANDS(C) \
    GROUP_COMMANDS(C) \
    MEETING_COMMANDS(C) \
    SITTING_COMMANDS(C) \
    MEMBER_COMMANDS(C) \
    INVITATION_COMMANDS(C) \
    NODE_COMMANDS(C) \
    NOTICE_COMMANDS(C) \
    OPEN_LINK_COMMANDS(C) \
    POLICY_COMMANDS(C) \
    POLL_COMMANDS(C) \
    HIDDEN_COMMANDS(C) \
    PROPOSAL_COMMANDS(C) \
    RECOVERY_COMMANDS(C) \
    TASK_COMMANDS(C) \
    TRUSTEE_LIST_COMMANDS(C) \
    WITHHOLDING_COMMANDS(C) \
    TRACK_COMMANDS(C)

/* All queries except SESSION_METHODS. */
#define SCHEMA_QUERIES(Q) \
    BALLOT_QUERIES(Q) \
    CLUSTER_QUERIES(Q) \
    COMMENT_QUERIES(Q) \
    CONSTITUTION_QUERIES(Q) \
    DELEGATION_QUERIES(Q) \
    DEPARTURE_QUERIES(Q) \
    EVENT_QUERIES(Q) \
    GROUP_QUERIES(Q) \
    MEETING_QUERIES(Q) \
    SITTING_QUERIES(Q) \
    MEMBER_QUERIES(Q) \
    NODE_QUERIES(Q) \
    NOTICE_QUERIES(Q) \
    OPEN_LINK_QUERIES(Q) \
    POLICY_QUERIES(Q) \
    POLL_QUERIES(Q) \
    HIDDEN_QUERIES(Q) \
    PROPOSAL_QUERIES(Q) \
    RECORD_QUERIES(Q) \
    RECOVERY_QUERIES(Q) \
    SEARCH_QUERIES(Q) \
    TASK_QUERIES(Q) \
    TODO_QUERIES(Q) \
    TRUSTEE_LIST_QUERIES(Q) \
    WITHHOLDING_QUERIES(Q) \
    TRACK_QUERIES(Q)

#define SCHEMA_ITEMS(I) \
    COMMENT_ITEMS(I) \
    DEPARTURE_ITEMS(I) \
    POLL_ITEMS(I) \
    SITTING_ITEMS(I) \
    TODO_ITEMS(I) \
    WITHHOLDING_ITEMS(I) \
    TRACK_ITEMS(I)

#define SCHEMA_EVENTS(E) \
    BALLOT_EVENTS(E) \
    CLUSTER_EVENTS(E) \
    COMMENT_EVENTS(E) \
    CONSTITUTION_EVENTS(E) \
    DELEGATION_EVENTS(E) \
    DEPARTURE_EVENTS(E) \
    GROUP_EVENTS(E) \
    MEETING_EVENTS(E) \
    SITTING_EVENTS(E) \
    MEMBER_EVENTS(E) \
    INVITATION_EVENTS(E) \
    NODE_EVENTS(E) \
    NOTICE_EVENTS(E) \
    OPEN_LINK_EVENTS(E) \
    POLICY_EVENTS(E) \
    POLL_EVENTS(E) \
    HIDDEN_EVENTS(E) \
    PROPOSAL_EVENTS(E) \
    RECOVERY_EVENTS(E) \
    TASK_EVENTS(E) \
    TRUSTEE_LIST_EVENTS(E) \
    WITHHOLDING_EVENTS(E) \
    TRACK_EVENTS(E)

#endif
