/* All limits of Conclave.
 *
 * Exceeding a limit has an error code of its own (codes.h), so overload is reported and never
 * ignored. Names contain the units. The limits in the last group are checked by the state machine.
 * Changing one of them changes the meaning of the log, and so needs a new state machine version.
 */
#ifndef CONCLAVE_LIMITS_H
#define CONCLAVE_LIMITS_H

/* Transport and admission. A node may have other values than its peers. */
#define LIMIT_FRAME_BYTES (1024u * 1024u) /* a message from a client */
/* An answer to a client. This exceeds LIMIT_FRAME_BYTES, because the answer with a single log entry
 * may be larger than that. */
#define LIMIT_ANSWER_BYTES     (4u * 1024u * 1024u)
#define LIMIT_PEER_FRAME_BYTES (8u * 1024u * 1024u) /* a message between nodes */
#define LIMIT_NESTING          16u                  /* depth of a MessagePack value */
#define LIMIT_CONNECTIONS      4096u                /* client connections of a node */
/* TLS handshakes in progress at a listener. */
#define LIMIT_HALF_OPEN    256u
#define LIMIT_HANDSHAKE_MS 5000u /* longest duration of an incoming TLS handshake */
/* New TLS handshakes a second at a listener; a burst may have twice as many. */
#define LIMIT_HANDSHAKES_A_SECOND 500u
#define LIMIT_SILENT              1024u  /* client connections that have not sent a request yet */
#define LIMIT_SILENT_MS           10000u /* longest time without a first request */
#define LIMIT_MESSAGE_MS          30000u /* longest time from a message's first byte to its last */
/* A client connection without activity is closed after this time. */
#define LIMIT_IDLE_MS (600u * 1000u)
/* If all connections are in use, one idle for this long may be closed for a new one. */
#define LIMIT_IDLE_LEAST_MS 10000u
/* The requests a second that one connection may send while the node is overloaded. */
#define LIMIT_CONNECTION_RATE  1000u
#define LIMIT_MEMBER_RATE      200u   /* commands a second by one member; default value */
#define LIMIT_MEMBER_MIB_A_DAY 64u    /* daily disk quota of one member's commands; default */
#define LIMIT_STALLED_MS       30000u /* time limit for a client to read its output */
/* If a client has this much unsent output, the node stops reading its requests. */
#define LIMIT_UNREAD_BYTES (1024u * 1024u)
/* If all clients together have this much unsent output, the slowest are disconnected. */
#define LIMIT_OUTPUT_BYTES (512u * 1024u * 1024u)
/* The memory for long messages that have arrived only in part, summed over all clients. */
#define LIMIT_INPUT_BYTES            (256u * 1024u * 1024u)
#define LIMIT_CONNECTION_QUEUE       256u /* requests in progress on a connection */
#define LIMIT_CONNECTION_QUEUE_BYTES (16u * 1024u * 1024u) /* their total size */
#define LIMIT_QUERY_BYTES            4096u                 /* a read request */
/* A connection with this much unsent output is closed. */
#define LIMIT_CONNECTION_OUTPUT_BYTES  (8u * 1024u * 1024u)
#define LIMIT_COMMANDS_IN_FLIGHT       8192u                 /* undecided commands of a node */
#define LIMIT_COMMANDS_IN_FLIGHT_BYTES (64u * 1024u * 1024u) /* their total size */
/* Reads of a node that wait for their read index. */
#define LIMIT_READS_IN_FLIGHT 8192u
#define LIMIT_WATCHERS        256u                 /* watching clients of a node */
#define LIMIT_PAGE_ITEMS      1000u                /* items in one answer to a list query */
#define LIMIT_PAGE_BYTES      (512u * 1024u)       /* bytes in one answer to a list query */
#define LIMIT_FETCH_BYTES     (8u * 1024u * 1024u) /* an HTTP answer (client/fetch/fetch.h) */
#define LIMIT_SEARCH_BYTES    (512u * 1024u)       /* text that one call of a search reads */
#define LIMIT_LISTED_IDS      50u                  /* `ids` of member.list */
#define LIMIT_ENDPOINTS       16u                  /* endpoints of one client object */
/* Longest time for which a node keeps a request. */
#define LIMIT_REQUEST_TIMEOUT_MS (60u * 1000u)
/* Iterations of the event loop longer than this are logged. */
#define LIMIT_TURN_MS 100u

/* Disks. LIMIT_DISK_RESERVE_BYTES of the log's file are reserved, so that a node with a full disk
 * can still start and store its term and vote. LIMIT_STATE_ROOM_BYTES of the state's file are
 * reserved to finish the work in progress on a full disk. Both files grow in steps of
 * LIMIT_DISK_AHEAD_BYTES.
 *
 * The scrub reads all stored data in the background, to find damage. It reads the B-trees at a
 * higher rate, because damage there hides other data. It begins LIMIT_SCRUB_BEGIN_MS after the
 * node's start, and pauses for LIMIT_SCRUB_REST_MS between two passes. */
#define LIMIT_DISK_RESERVE_BYTES        (12u * 1024u * 1024u)
#define LIMIT_STATE_ROOM_BYTES          (16u * 1024u * 1024u)
#define LIMIT_DISK_AHEAD_BYTES          (4u * 1024u * 1024u)
#define LIMIT_SCRUB_BYTES_A_SECOND      (1024u * 1024u)
#define LIMIT_SCRUB_TREE_BYTES_A_SECOND (4u * 1024u * 1024u)
#define LIMIT_SCRUB_CHUNK_BYTES         (256u * 1024u)
#define LIMIT_SCRUB_BEGIN_MS            (3u * 1000u)
#define LIMIT_SCRUB_REST_MS             (600u * 1000u)

/* Consensus. */
#define LIMIT_NODES          7u    /* nodes in a cluster's configuration */
#define LIMIT_NODE_IDS       1024u /* node ids ever used in a cluster */
#define LIMIT_BATCH_COMMANDS 1024u /* commands in one log entry */
/* Size of a log entry, which must fit into one answer. */
#define LIMIT_BATCH_BYTES (512u * 1024u)
/* The leader fills a log entry only until the estimated time to apply it reaches this limit. */
#define LIMIT_ENTRY_WORK_US       20000u
#define LIMIT_BATCH_NOTICES       16u /* internal commands in one log entry */
#define LIMIT_NOTICE_BYTES        1024u
#define LIMIT_UNCOMMITTED_ENTRIES 256u                  /* entries after the commit index */
#define LIMIT_APPEND_BYTES        (4u * 1024u * 1024u)  /* entries in one AppendEntries message */
#define LIMIT_CACHE_BYTES         (16u * 1024u * 1024u) /* recent log entries kept in memory */
/* a node's address as text: "127.0.0.1:7101" */
#define LIMIT_ADDRESS_BYTES 64u
/* How far the timestamp of an entry may differ from the median of the voters' clocks. It must
 * exceed the error of NTP (milliseconds, or tens of them over the internet) and half a round trip
 * around the world. It must be less than a second, the precision with which voters see a poll's
 * deadline. */
#define LIMIT_CLOCK_OFFSET_MS 500u
/* How far from the median of the voters' clocks a chair may set log time (cluster.time). This
 * allows for the time that the command needs to arrive. */
#define LIMIT_TIME_SET_MS 60000u
/* Catch-up. A node that is LIMIT_BULK_BEHIND_ENTRIES behind fetches the log from another node in
 * chunks. That node sends at most LIMIT_BULK_BYTES_A_SECOND. */
#define LIMIT_BULK_BEHIND_ENTRIES 512u
#define LIMIT_BULK_CHUNK_BYTES    (1024u * 1024u)
/* The chunk size for a node that asks faster than the rate limit allows. It is small, because
 * ballots wait while a chunk is stored and applied: the 99th percentile of their latency was 4.8 ms
 * with 32 KiB, and 8.5 ms with 512 KiB. */
#define LIMIT_BULK_SMALL_BYTES    (32u * 1024u)
#define LIMIT_BULK_BYTES_A_SECOND (32u * 1024u * 1024u)
/* The reduced catch-up rate, in bytes a second, while members are voting. It rises to twice the
 * log's growth if that is more. */
#define LIMIT_BULK_GENTLE_BYTES (2u * 1024u * 1024u)

/* The state machine. A change of these values changes the meaning of the log. */
#define LIMIT_ID_BYTES            64u /* ids of members, proposals, polls, policies */
#define LIMIT_TITLE_BYTES         256u
#define LIMIT_NAME_BYTES          128u
#define LIMIT_COMMAND_BYTES       (96u * 1024u) /* a signed command of any kind */
#define LIMIT_BALLOT_BYTES        (64u * 1024u) /* a signed ballot.cast */
#define LIMIT_RATIONALE_BYTES     8192u         /* a rationale or a veto justification */
#define LIMIT_PROPOSAL_BODY_BYTES (64u * 1024u)
#define LIMIT_MEMBERS             1000000u
#define LIMIT_WEIGHT              1000000000u /* 10^9, so that totals stay below 2^63 */
#define LIMIT_CLASSES             16u         /* classes of one member */
#define LIMIT_ROLES               16u         /* roles of one member */
#define LIMIT_LABEL_BYTES         48u         /* a class or role name */
#define LIMIT_MEMBER_KEYS         64u         /* keys that a member ever has, before version 4 */
#define LIMIT_KEYS_EVER           256u        /* keys that a member ever has, under version 4 */
#define LIMIT_KEYS_IN_FORCE       16u         /* keys of a member in force at the same time */
#define LIMIT_QUESTIONS           64u         /* questions of one poll */
#define LIMIT_OPTIONS             32u         /* options of one question */
#define LIMIT_POLL_OPTIONS        512u        /* options of all questions of one poll */
/* The most voters on the roll of a poll that uses delegation or `stv`, because such a poll must
 * read all ballots when it closes. */
#define LIMIT_READ_ROLL 100000u
/* The largest product of the voters on a poll's roll and the number of its `stv` questions. */
#define LIMIT_STV_PAPERS 400000u
/* Total weight of the roll of a poll with `stv`: 10^13, so that counts stay below 2^63. */
#define LIMIT_STV_WEIGHT       10000000000000u
#define LIMIT_DELEGATION_STEPS 5u    /* longest chain of delegations from a voter to a ballot */
#define LIMIT_DELEGATION_MOST  1000u /* largest cap on the votes that one delegate carries */
/* Delegations of one member at the same time, without expired ones. */
#define LIMIT_DELEGATIONS      100u
#define LIMIT_MODEL_BYTES      128u     /* name or version of a model */
#define LIMIT_SECTIONS         16u      /* template sections of a rationale rule */
#define LIMIT_SCORE            1000u    /* the largest score */
#define LIMIT_FRACTION         1000000u /* numerator and denominator of a policy's fraction */
#define LIMIT_REVISIONS        1000u    /* revisions of one proposal */
#define LIMIT_REPLACES         8u       /* proposals that one proposal replaces */
#define LIMIT_OPEN_POLLS       1024u
#define LIMIT_COMMENT_BYTES    (16u * 1024u)
#define LIMIT_COMMENT_VERSIONS 100u /* versions of one comment's text */
/* The most @names in one comment that count as mentions. Further names are plain text. */
#define LIMIT_MENTIONS 32u
/* When a member comments on a subject, the comments on it in that member's to-do list may count as
 * answered. At most this many of them are checked. */
#define LIMIT_ANSWERED_AT_ONCE 1000u
#define LIMIT_SUBJECT_TASKS    100000u /* tasks of one decision or proposal */
#define LIMIT_TASK_CHANGES     1000u
#define LIMIT_MEETINGS         1000u                        /* meetings that are not over */
#define LIMIT_AGENDA           32u                          /* topics on the agenda of a meeting */
#define LIMIT_MEETING_MS       (7ull * 24u * 3600u * 1000u) /* longest duration of a meeting */
/* How far ahead a meeting may begin: a hundred years. */
#define LIMIT_MEETING_AHEAD_MS (36525ull * 24u * 3600u * 1000u)
/* How long before a meeting a member can arrive, and how often in 24 hours at all meetings. */
#define LIMIT_ARRIVAL_EARLY_MS (30ull * 60u * 1000u)

/* The most for `early_close`, `extend` and `overtime` in the key `room` of a constitution. */
#define LIMIT_ROOM_MS        (24ull * 3600u * 1000u)
#define LIMIT_ARRIVALS_A_DAY 32u
/* Occurrences of one meeting that are cancelled or moved. At the limit, the oldest past exception
 * is dropped. */
#define LIMIT_MEETING_EXCEPTIONS 64u
#define LIMIT_ZONE_NAME_BYTES    64u
#define LIMIT_ZONE_CHANGES       128u  /* changes of the offset in the time zone of a meeting */
#define LIMIT_STEPS              12u   /* steps of a track */
#define LIMIT_STEP_POLICIES      16u   /* categories with their own policy in one vote step */
#define LIMIT_TRACK_CATEGORIES   16u   /* categories that a track lists */
#define LIMIT_APPROVALS          1000u /* approvals that a review may need */
#define LIMIT_STEP_MS            LIMIT_POLL_DURATION_MS
#define LIMIT_REPORT_LEAST_MS    1000u /* shortest interval of progress reports in a work step */
/* The range of the time after which a standby automatically replaces an unreachable voter. */
#define LIMIT_AUTO_REPLACE_LEAST_S 10u
#define LIMIT_AUTO_REPLACE_MOST_S  (30u * 24u * 3600u)
#define LIMIT_POLL_DURATION_MS     (366ull * 24u * 3600u * 1000u)
/* How far a command's not_after may be ahead of log time. */
#define LIMIT_NOT_AFTER_AHEAD_MS (24ull * 3600u * 1000u)
/* The most expired replies that one batch removes from the deduplication table. */
#define LIMIT_REPLIES_EXPIRED_PER_BATCH 4096u
/* From state machine version 5 on: texts about a poll, later deadlines, names and the logo. */
#define LIMIT_DESCRIPTION_BYTES        (16u * 1024u) /* of a poll */
#define LIMIT_OPTION_DESCRIPTION_BYTES 2048u
#define LIMIT_STATEMENT_BYTES          4096u
#define LIMIT_STATEMENTS               50u /* statements of one outcome */
#define LIMIT_OWN_STATEMENTS           10u /* those of them by one author */
#define LIMIT_EXTENSIONS               3u  /* of a poll that is no binding vote */
#define LIMIT_RENAMES_A_DAY            3u  /* changes of one's own name in 24 hours */
#define LIMIT_LOGO_BYTES               (32u * 1024u)
/* From state machine version 5 on: the quotas of each author who is not a chair
 * (docs/reference/QUOTAS.md). */
#define LIMIT_SHARE_PROPOSALS           200u  /* proposals submitted that are still on a track */
#define LIMIT_SHARE_APPLICANT_PROPOSALS 20u   /* the same for an applicant */
#define LIMIT_SHARE_GIVEN_TASKS         250u  /* unfinished tasks assigned to any one member */
#define LIMIT_SHARE_SUBJECT_TASKS       1000u /* tasks added to one subject */
#define LIMIT_SHARE_TASK_CHANGES        250u  /* changes of one task */
/* The most comments by one author that are listed as mentions in one member's to-do list. The same
 * number applies to the author's open questions and concerns. */
#define LIMIT_SHARE_WAITING 250u
/* The parts of LIMIT_OPEN_POLLS and LIMIT_SUBJECT_TASKS that only chairs can use. */
#define LIMIT_CHAIRS_OPEN_POLLS    128u
#define LIMIT_CHAIRS_SUBJECT_TASKS 10000u

/* Invitations and spare keys, from state machine version 5 on. */
#define LIMIT_DEVICE_KEYS_EVER 4096u /* replaces LIMIT_KEYS_EVER */
#define LIMIT_KEYS_A_DAY       64u   /* new keys of one member in 24 hours, of all purposes */
#define LIMIT_SPARE_KEYS       16u   /* passkeys, code and sign-in link of a member in force */
#define LIMIT_INVITED_AT_ONCE  100u  /* people in one member.invite */
#define LIMIT_INVITATION_MS    (90ull * 24u * 3600u * 1000u)
#define LIMIT_SIGN_IN_LINK_MS  (24ull * 3600u * 1000u)
#define LIMIT_WHOSE_AHEAD_MS   (15ull * 60u * 1000u) /* how far ahead key.whose may expire */

/* Withheld texts. */
#define LIMIT_WITHHELD_TEXTS     100u /* texts in one text.withhold */
#define LIMIT_WITHHOLDINGS_A_DAY 100u /* of one member in 24 hours, under a constitution */

/* Constitutions. */
#define LIMIT_CONSTITUTION_BYTES (64u * 1024u) /* the file, as text and as a packed map */
#define LIMIT_CONSTITUTION_ITEMS 256u  /* each of its groups, policies, tracks and meetings */
#define LIMIT_SEATS              1000u /* seats of a group */
#define LIMIT_TERM_MS            (3660ull * 24u * 3600u * 1000u) /* a term, or its holdover */
#define LIMIT_EFFECTS            64u                             /* effects of a proposal */
#define LIMIT_NAMED_MEMBERS      1000u /* in one command, or in the effects of a proposal */
#define LIMIT_REGISTERED_A_DAY   100u  /* applicants that one member registers in 24 hours */
#define LIMIT_STRAW_POLLS        8u    /* open straw polls of one member */
#define LIMIT_STRAW_A_DAY        128u  /* questions in the straw polls of one member in 24 hours */
#define LIMIT_MAX_OPEN           200u  /* the highest `max_open` of a track */
#define LIMIT_KEPT_POLLS \
    64u /* the part of LIMIT_OPEN_POLLS for amendments, and that for elections */
#define LIMIT_SECOND_CALL_LEAST_MS (30ull * 24u * 3600u * 1000u)
#define LIMIT_SECOND_CALL_MOST_MS  (365ull * 24u * 3600u * 1000u)

/* Affiliations, inactive holders and elections. */
#define LIMIT_AFFILIATION_BYTES  60u
#define LIMIT_AFFILIATIONS_A_DAY 3u /* declarations of one member in 24 hours */
#define LIMIT_CORRECTION_MS      (90ull * 24u * 3600u * 1000u) /* a corrected affiliation stays */
#define LIMIT_PAUSES_A_DAY       8u                            /* of one member in 24 hours */
#define LIMIT_MAX_TERMS          100u /* the highest `max_terms` of a group */
#define LIMIT_INACTIVE_AFTER     100u /* the highest `inactive_after` of a group */
#define LIMIT_ABSENCE_LEAST_MS   (30ull * 24u * 3600u * 1000u) /* the span of the missed votes */

/* Recoveries and open links */
#define LIMIT_RECOVERY_OFFICERS      8u /* that a constitution can require */
#define LIMIT_RECOVERY_WAIT_LEAST_MS (2ull * 24u * 3600u * 1000u)
#define LIMIT_RECOVERY_WAIT_MOST_MS  (90ull * 24u * 3600u * 1000u)
#define LIMIT_CONFIRMATIONS          16u   /* for one member at a time */
#define LIMIT_CONFIRMED_A_DAY        10u   /* keys that one officer confirms in 24 hours */
#define LIMIT_NODE_TOKENS            16u   /* open tokens with which nodes join */
#define LIMIT_NODE_TOKEN_NODES       1000u /* nodes that join with one token */
#define LIMIT_NODE_TOKEN_MS          (3653ull * 24u * 3600u * 1000u) /* ten years */
#define LIMIT_NODE_RENEWALS          16u /* successors in a row that use up no token */
#define LIMIT_ANNOUNCEMENTS_A_DAY    48u /* of one node */
#define LIMIT_SITE_BYTES             200u
#define LIMIT_FORMER_SITES           4u
#define LIMIT_HOSTING_BYTES          254u  /* of a setting for certificates or mail */
#define LIMIT_PROXIES                16u   /* addresses or networks of reverse proxies */
#define LIMIT_LINKS_A_DAY            8u    /* open links that one officer opens in 24 hours */
#define LIMIT_LINK_ASKS              1000u /* requests to join with one open link */
#define LIMIT_LINK_MS                (366ull * 24u * 3600u * 1000u)

/* Sealed and secret polls */
#define LIMIT_TRUSTEES_LEAST       3u
#define LIMIT_TRUSTEES             7u
#define LIMIT_TRUSTEES_ADDED       64u    /* trustees that one member ever adds */
#define LIMIT_HIDDEN_ROLL          10000u /* members on the roll of a sealed or secret poll */
#define LIMIT_HIDDEN_BALLOTS       16u    /* of one member in one round of such a poll */
#define LIMIT_OPEN_WITHIN_LEAST_MS 1000u  /* the time that trustees have to open a poll */
#define LIMIT_OPEN_WITHIN_MOST_MS  (90ull * 24u * 3600u * 1000u)
#define LIMIT_SECRET_LEAST         3u   /* the fewest ballots that trustees count */
#define LIMIT_SECRET_CELLS         128u /* encrypted bits of one secret ballot */
#define LIMIT_SECRET_RANKED        30u  /* options of a secret ranking, with `none` */
#define LIMIT_SECRET_RANKED_ROLL   400u /* members on the roll of a secret ranking */

#endif
