/* See event_record.h. */
#include "governance/state/event_record.h"

/* The forms of a stored event. Its first byte is the form; each comment lists the fields that
 * follow. */
enum event_form {
    FORM_PACKED = 0, /* size u32, the packed event */
    FORM_BALLOT = 1, /* poll, member u32, ballot u32, ballots u32 */
    /* The next two forms omit the poll, which is that of the previous ballot. */
    FORM_NEXT_BALLOT = 2, /* member u32; a first ballot, so `ballots` grows by 1 */
    FORM_REVOTE = 3       /* member u32, ballot u32; `ballots` is the same */
};

#define NEXT_BALLOT_BYTES 5u
#define REVOTE_BYTES      9u

/* Begins another record if the last one is full. A record can be read without those before it, so
 * its first ballot names the poll. */
static void begin_event(struct event_list *list)
{
    size_t size = list->stored.size;
    if (size - list->records[list->last_record].offset >= EVENT_RECORD_BYTES) {
        list->last_record++;
        ASSERT(list->last_record < EVENT_RECORDS_MAX); /* follows from the size limit of `stored` */
        list->records[list->last_record] = (struct event_start){size, list->count};
        list->poll_size = 0;
    }
}

void event_list_add(struct event_list *list, struct slice packed)
{
    begin_event(list);
    encode_u8(&list->stored, FORM_PACKED);
    encode_u32(&list->stored, (uint32_t)packed.size);
    encode_bytes(&list->stored, packed.data, packed.size);
    list->count++;
}

void event_list_add_ballot(struct event_list *list, const struct event_ballot *ballot)
{
    struct buffer *stored = &list->stored;
    bool is_first = ballot->ballot == 1;
    begin_event(list);
    list->count++;
    if (list->poll_size > 0 && ballot->ballots == list->ballots + is_first &&
        slice_equal(ballot->poll, slice_of(stored->data + list->poll_offset, list->poll_size))) {
        uint8_t bytes[REVOTE_BYTES] = {is_first ? FORM_NEXT_BALLOT : FORM_REVOTE};
        store_be32(bytes + 1, ballot->member_number);
        store_be32(bytes + NEXT_BALLOT_BYTES, ballot->ballot);
        buffer_append(stored, bytes, is_first ? NEXT_BALLOT_BYTES : REVOTE_BYTES);
    } else {
        encode_u8(stored, FORM_BALLOT);
        encode_slice(stored, ballot->poll);
        list->poll_size = stored->status == CONCLAVE_OK ? ballot->poll.size : 0;
        list->poll_offset = stored->size - list->poll_size;
        encode_u32(stored, ballot->member_number);
        encode_u32(stored, ballot->ballot);
        encode_u32(stored, ballot->ballots);
    }
    list->ballots = ballot->ballots;
}

void event_list_encode(struct buffer *record, const struct event_list *list, uint32_t number,
                       uint64_t time_ms)
{
    ASSERT(number <= list->last_record);
    size_t start = list->records[number].offset;
    size_t end = number == list->last_record ? list->stored.size : list->records[number + 1].offset;
    encode_u64(record, time_ms);
    if (end > start) {
        encode_bytes(record, list->stored.data + start, end - start);
    }
}

struct event_reader event_reader_of(struct decoder decoder, uint32_t position)
{
    struct event_reader reader = {.decoder = decoder, .position = position};
    reader.time_ms = decode_u64(&reader.decoder);
    return reader;
}

static struct slice decode_packed(struct decoder *decoder)
{
    uint32_t size = decode_u32(decoder);
    if (decoder->failed || size == 0 || size > decoder->bytes.size - decoder->offset) {
        decoder->failed = true;
        return slice_of(NULL, 0);
    }
    struct slice packed = slice_of(decoder->bytes.data + decoder->offset, size);
    decoder->offset += size;
    return packed;
}

enum conclave_code event_reader_next(struct event_reader *reader, struct stored_event *event)
{
    struct decoder *decoder = &reader->decoder;
    if (decoder_done(decoder)) {
        return CONCLAVE_NOT_FOUND;
    }
    *event = (struct stored_event){.position = reader->position++};
    switch (decode_u8(decoder)) {
    case FORM_PACKED:
        event->packed = decode_packed(decoder);
        break;
    case FORM_BALLOT:
        reader->last.poll = decode_slice(decoder);
        reader->last.member_number = decode_u32(decoder);
        reader->last.ballot = decode_u32(decoder);
        reader->last.ballots = decode_u32(decoder);
        event->ballot = reader->last;
        break;
    case FORM_NEXT_BALLOT:
        reader->last.member_number = decode_u32(decoder);
        reader->last.ballot = 1;
        reader->last.ballots++;
        event->ballot = reader->last;
        break;
    case FORM_REVOTE:
        reader->last.member_number = decode_u32(decoder);
        reader->last.ballot = decode_u32(decoder);
        event->ballot = reader->last;
        break;
    default:
        return CONCLAVE_CORRUPT;
    }
    return decoder->failed ? CONCLAVE_CORRUPT : CONCLAVE_OK;
}
