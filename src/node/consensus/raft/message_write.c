/* Encodes the messages between nodes. */
#include <xxhash.h>

#include "common/codec/writer.h"
#include "node/consensus/raft/message.h"
#include "proof/tlog/checkpoint.h"

static void write_head(struct buffer *buffer, enum message_type type, uint32_t body_count)
{
    codec_write_array(buffer, 2 + body_count);
    codec_write_u64(buffer, MESSAGE_VERSION);
    codec_write_u64(buffer, type);
}

void message_write_append(struct buffer *buffer, const struct raft_append_entries *append,
                          struct slice packed_entries, uint32_t entry_count)
{
    ASSERT(append != NULL);
    write_head(buffer, MESSAGE_APPEND, 5);
    codec_write_u64(buffer, append->term);
    codec_write_u64(buffer, append->prev_log_index);
    codec_write_u64(buffer, append->prev_log_term);
    codec_write_u64(buffer, append->leader_commit);
    codec_write_array(buffer, entry_count);
    if (entry_count > 0) {
        codec_write_raw(buffer, packed_entries);
    }
}

void message_write_entry(struct buffer *buffer, uint64_t term, int type, struct slice data)
{
    ASSERT(type >= RAFT_COMMAND && type <= RAFT_CHANGE);
    codec_write_array(buffer, 3);
    codec_write_u64(buffer, term);
    codec_write_u64(buffer, (uint64_t)type);
    codec_write_bytes(buffer, data);
}

static void write_vote(struct buffer *buffer, const struct raft_request_vote *vote)
{
    write_head(buffer, MESSAGE_VOTE, 5);
    codec_write_u64(buffer, vote->term);
    codec_write_u64(buffer, vote->last_log_index);
    codec_write_u64(buffer, vote->last_log_term);
    codec_write_bool(buffer, vote->disrupt_leader);
    codec_write_bool(buffer, vote->pre_vote);
}

void message_write_raft(struct buffer *buffer, const struct raft_message *message)
{
    ASSERT(message != NULL);
    switch (message->type) {
    case RAFT_APPEND_ENTRIES_RESULT:
        write_head(buffer, MESSAGE_APPEND_RESULT, 3);
        codec_write_u64(buffer, message->append_entries_result.term);
        codec_write_u64(buffer, message->append_entries_result.rejected);
        codec_write_u64(buffer, message->append_entries_result.last_log_index);
        break;
    case RAFT_REQUEST_VOTE:
        write_vote(buffer, &message->request_vote);
        break;
    case RAFT_REQUEST_VOTE_RESULT:
        write_head(buffer, MESSAGE_VOTE_RESULT, 3);
        codec_write_u64(buffer, message->request_vote_result.term);
        codec_write_bool(buffer, message->request_vote_result.vote_granted);
        codec_write_bool(buffer, message->request_vote_result.pre_vote);
        break;
    case RAFT_TIMEOUT_NOW:
        write_head(buffer, MESSAGE_TIMEOUT_NOW, 3);
        codec_write_u64(buffer, message->timeout_now.term);
        codec_write_u64(buffer, message->timeout_now.last_log_index);
        codec_write_u64(buffer, message->timeout_now.last_log_term);
        break;
    case RAFT_APPEND_ENTRIES:
    case RAFT_INSTALL_SNAPSHOT:
    default:
        UNREACHABLE("these have no body of their own to write");
    }
}

void message_write_forward(struct buffer *buffer, const struct message_forward *forward)
{
    ASSERT(forward != NULL && forward->attempt > 0);
    write_head(buffer, MESSAGE_FORWARD, 3);
    codec_write_u64(buffer, forward->incarnation);
    codec_write_u64(buffer, forward->attempt);
    codec_write_bytes(buffer, forward->command);
}

void message_write_forward_result(struct buffer *buffer,
                                  const struct message_forward_result *result)
{
    ASSERT(result != NULL && result->command_id.size == MESSAGE_COMMAND_ID_BYTES);
    ASSERT(result->code == CONCLAVE_OK || result->code == CONCLAVE_BUSY ||
           result->code == CONCLAVE_DISK_FULL || result->code == CONCLAVE_NOT_SUPPORTED);
    write_head(buffer, MESSAGE_FORWARD_RESULT, 5);
    codec_write_u64(buffer, result->incarnation);
    codec_write_u64(buffer, result->attempt);
    codec_write_bytes(buffer, result->command_id);
    codec_write_text(buffer, conclave_code_name(result->code));
    codec_write_bytes(buffer, result->reply);
}

void message_write_read_round(struct buffer *buffer, enum message_type type,
                              const struct message_read_round *round)
{
    ASSERT(type == MESSAGE_READ_PING || type == MESSAGE_READ_PONG);
    write_head(buffer, type, 2);
    codec_write_u64(buffer, round->term);
    codec_write_u64(buffer, round->round);
}

void message_write_read_ask(struct buffer *buffer, const struct message_read_ask *ask)
{
    ASSERT(ask != NULL);
    write_head(buffer, MESSAGE_READ_ASK, 1);
    codec_write_u64(buffer, ask->ask);
}

void message_write_read_answer(struct buffer *buffer, const struct message_read_ask *answer)
{
    ASSERT(answer != NULL);
    write_head(buffer, MESSAGE_READ_ANSWER, 3);
    codec_write_u64(buffer, answer->ask);
    codec_write_u64(buffer, answer->index);
    codec_write_u64(buffer, answer->term);
}

void message_write_repair(struct buffer *buffer, enum message_type type,
                          const struct message_repair *repair)
{
    ASSERT(type == MESSAGE_REPAIR_ASK || type == MESSAGE_REPAIR_ENTRY);
    write_head(buffer, type, type == MESSAGE_REPAIR_ASK ? 2 : 4);
    codec_write_u64(buffer, repair->index);
    codec_write_u64(buffer, repair->term);
    if (type == MESSAGE_REPAIR_ENTRY) {
        codec_write_u64(buffer, repair->type);
        codec_write_bytes(buffer, repair->data);
    }
}

void message_write_lost_log(struct buffer *buffer, enum message_type type,
                            const struct message_lost_log *lost_log)
{
    ASSERT(type == MESSAGE_LOST_LOG || type == MESSAGE_MAY_RETURN);
    ASSERT(lost_log->token_hash.size == MESSAGE_TOKEN_HASH_BYTES);
    write_head(buffer, type, type == MESSAGE_LOST_LOG ? 1 : 3);
    codec_write_bytes(buffer, lost_log->token_hash);
    if (type == MESSAGE_MAY_RETURN) {
        codec_write_u64(buffer, lost_log->term);
        codec_write_u64(buffer, lost_log->index);
    }
}

void message_write_catchup_ask(struct buffer *buffer, const struct message_catchup_ask *ask)
{
    ASSERT(ask != NULL && ask->first_index >= 1);
    write_head(buffer, MESSAGE_CATCHUP_ASK, 2);
    codec_write_u64(buffer, ask->first_index);
    codec_write_u64(buffer, ask->bytes_max);
}

void message_write_catchup_hold(struct buffer *buffer, uint64_t hold_ms)
{
    write_head(buffer, MESSAGE_CATCHUP_HOLD, 1);
    codec_write_u64(buffer, hold_ms);
}

void message_write_gateway_reported(struct buffer *buffer)
{
    write_head(buffer, MESSAGE_GATEWAY_REPORTED, 0);
}

void message_write_log_held(struct buffer *buffer, const struct message_log_held *held)
{
    ASSERT(held != NULL && held->term >= 1);
    write_head(buffer, MESSAGE_LOG_HELD, 2);
    codec_write_u64(buffer, held->term);
    codec_write_u64(buffer, held->index);
}

void message_write_clock(struct buffer *buffer, enum message_type type,
                         const struct message_clock *clock)
{
    ASSERT(type == MESSAGE_CLOCK_ASK || type == MESSAGE_CLOCK_ANSWER);
    write_head(buffer, type, type == MESSAGE_CLOCK_ASK ? 1 : 2);
    codec_write_u64(buffer, clock->ask);
    if (type == MESSAGE_CLOCK_ANSWER) {
        codec_write_u64(buffer, clock->time_ms);
    }
}

void message_write_catchup_body(struct buffer *buffer, const struct message_catchup_chunk *chunk,
                                struct slice packed_entries)
{
    ASSERT(chunk != NULL && chunk->term >= 1 && chunk->first_index >= 1);
    codec_write_array(buffer, 5);
    codec_write_u64(buffer, chunk->term);
    codec_write_u64(buffer, chunk->first_index);
    codec_write_u64(buffer, chunk->previous_term);
    codec_write_u64(buffer, chunk->commit_index);
    codec_write_array(buffer, chunk->entry_count);
    if (chunk->entry_count > 0) {
        codec_write_raw(buffer, packed_entries);
    }
}

void message_write_catchup_chunk(struct buffer *buffer, struct slice body)
{
    ASSERT(body.size > 0);
    write_head(buffer, MESSAGE_CATCHUP_CHUNK, 2);
    codec_write_bytes(buffer, body);
    codec_write_u64(buffer, XXH3_64bits(body.data, body.size));
}

void message_write_checkpoint(struct buffer *buffer, enum message_type type,
                              const struct message_checkpoint *checkpoint)
{
    ASSERT(type == MESSAGE_CHECKPOINT || type == MESSAGE_CHECKPOINT_COSIGNED);
    ASSERT(checkpoint != NULL && checkpoint->root.size == MERKLE_HASH_BYTES);
    write_head(buffer, type, 4);
    codec_write_u64(buffer, checkpoint->size);
    codec_write_bytes(buffer, checkpoint->root);
    codec_write_u64(buffer, checkpoint->time_s);
    codec_write_bytes(buffer, checkpoint->signature);
}

void message_write_checkpoint_final(struct buffer *buffer, struct slice note)
{
    write_head(buffer, MESSAGE_CHECKPOINT_FINAL, 1);
    codec_write_bytes(buffer, note);
}

void message_write_checkpoint_size(struct buffer *buffer, enum message_type type, uint64_t size)
{
    ASSERT(type == MESSAGE_CHECKPOINT_HELD || type == MESSAGE_CHECKPOINT_WANTED);
    write_head(buffer, type, 1);
    codec_write_u64(buffer, size);
}

static void write_pair(struct buffer *buffer, enum message_type type, struct slice first,
                       struct slice second)
{
    write_head(buffer, type, 2);
    codec_write_bytes(buffer, first);
    codec_write_bytes(buffer, second);
}

void message_write_node_key(struct buffer *buffer, const struct message_node_key *node_key)
{
    ASSERT(node_key != NULL && node_key->key.size == NOTE_PUBLIC_KEY_BYTES);
    ASSERT(node_key->proof.size == NOTE_ED25519_BYTES);
    write_pair(buffer, MESSAGE_NODE_KEY, node_key->key, node_key->proof);
}

void message_write_signers(struct buffer *buffer, const struct message_signers *signers)
{
    ASSERT(signers != NULL && signers->set.size > 0);
    write_pair(buffer, MESSAGE_SIGNERS, signers->set, signers->signature);
}

void message_write_consent(struct buffer *buffer, const struct message_consent *consent)
{
    write_head(buffer, MESSAGE_CONSENT, 3);
    codec_write_bool(buffer, consent->is_held);
    codec_write_bool(buffer, consent->lacks_backup);
    codec_write_bytes(buffer, consent->trustees);
}

void message_write_halted(struct buffer *buffer, const struct message_halted *halted)
{
    write_head(buffer, MESSAGE_HALTED, 2);
    codec_write_u64(buffer, halted->entry);
    codec_write_u64(buffer, halted->scanned_index);
}

void message_write_endorsement(struct buffer *buffer, const struct message_endorsement *endorsement)
{
    ASSERT(endorsement != NULL && endorsement->command.size > 0);
    write_pair(buffer, MESSAGE_ENDORSEMENT, endorsement->command, endorsement->signature);
}
