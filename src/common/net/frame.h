/* Frames between nodes: a length of 4 bytes, big-endian, then that many bytes. An empty frame is a
 * keepalive. */
#ifndef NET_FRAME_H
#define NET_FRAME_H

#include "common/base/buffer.h"

#define FRAME_HEADER_BYTES 4u

/* Splits a byte stream into frames. */
struct frame_reader {
    struct buffer input;
    size_t consumed;   /* bytes of the frames already returned */
    uint32_t size_max; /* limit of a frame's size; may be changed between frames */
};

void frame_reader_init(struct frame_reader *reader, uint32_t size_max);
void frame_reader_close(struct frame_reader *reader);

/* Adds received bytes. Holds at most one frame and the bytes received with it. Errors:
 * NO_MEMORY. */
enum conclave_code frame_reader_add(struct frame_reader *reader, struct slice bytes) MUST_USE;

/* Returns the next frame, valid until the next call of either function. NOT_FOUND if it is
 * incomplete. TOO_LARGE if its length exceeds size_max; the stream is then unusable. */
enum conclave_code frame_reader_next(struct frame_reader *reader, struct slice *frame) MUST_USE;

/* Writes the header of a frame of this size. */
void frame_header(uint32_t size, uint8_t header[FRAME_HEADER_BYTES]);

#endif
