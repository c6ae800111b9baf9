/* Fuzzes src/common/auth/signers.h: a link that is written again is read as the same link, and no
 * input contains a valid signature.
 *
 * fuzz: -max_len=1024
 */
#include "common/auth/signers.h"

#include <sodium.h>

#include "common/codec/envelope.h"
#include "common/codec/writer.h"
#include "fuzz/mutate.h"

static const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES] = {7};
static struct buffer written;
static struct signer_set genesis; /* the secret keys are unknown */

void fuzz_open(void)
{
    ASSERT(sodium_init() >= 0);
    buffer_init(&written, SIGNERS_LINK_BYTES);
    genesis.count = 3;
    for (unsigned i = 0; i < genesis.count; i++) {
        struct auth_key key;
        auth_key_generate(&key);
        genesis.nodes[i].node_id = i + 1;
        memcpy(genesis.nodes[i].key, key.public_key, sizeof key.public_key);
        auth_key_wipe(&key);
    }
}

void fuzz_run(struct slice input)
{
    struct signers_link link, again;
    struct codec_error error = {.text = ""};
    struct signer_set set = genesis;
    enum conclave_code code = signers_read_link(&link, input, cluster_id, &error);
    if (code != CONCLAVE_OK) {
        ASSERT(code == CONCLAVE_BAD_REQUEST && error.text[0] != '\0');
        return;
    }
    ASSERT(link.set.count >= 1 && link.set.count <= LIMIT_NODES);
    for (unsigned i = 1; i < link.set.count; i++) {
        ASSERT(link.set.nodes[i - 1].node_id < link.set.nodes[i].node_id);
    }
    if (!link.by_chair) {
        buffer_clear(&written);
        signers_write_internal_command(&written, &link.set, link.endorsements,
                                       link.endorsement_count);
        ASSERT(written.status == CONCLAVE_OK);
        code = signers_read_link(&again, buffer_slice(&written), cluster_id, &error);
        ASSERT(code == CONCLAVE_OK && memcmp(&link, &again, sizeof link) == 0);
    }
    code = signers_follow(&set, &link, cluster_id, NULL, 0, &error);
    ASSERT(code == CONCLAVE_NOT_PROVEN && error.text[0] != '\0' && signers_equal(&set, &genesis));
}

void fuzz_seeds(void)
{
    struct signers_endorsement endorsements[2] = {{.node_id = 1}, {.node_id = 300}};
    struct signer_set set = {.number = 1, .count = 2};
    struct buffer seed;
    struct buffer envelope;
    buffer_init(&seed, SIGNERS_LINK_BYTES);
    buffer_init(&envelope, SIGNERS_LINK_BYTES);
    set.nodes[0] = (struct signer){.node_id = 2, .key = {1}};
    set.nodes[1] = (struct signer){.node_id = 70000, .key = {2}};
    signers_write_internal_command(&seed, &set, endorsements, 2);
    fuzz_seed_buffer("notice", "", &seed);

    const uint8_t nonce[ENVELOPE_NONCE_BYTES] = {0};
    const uint8_t signature[ENVELOPE_SIGNATURE_BYTES] = {0};
    const struct envelope head = {.cluster = slice_of(cluster_id, sizeof cluster_id),
                                  .author = slice_of_text("chair"),
                                  .nonce = slice_of(nonce, sizeof nonce),
                                  .not_after_ms = 1,
                                  .kind = slice_of_text(SIGNERS_KIND)};
    envelope_write_head(&envelope, &head);
    codec_write_map(&envelope, 2);
    codec_write_text(&envelope, "number");
    codec_write_u64(&envelope, 1);
    codec_write_text(&envelope, "nodes");
    codec_write_array(&envelope, 1);
    codec_write_array(&envelope, 2);
    codec_write_u64(&envelope, 4);
    codec_write_bytes(&envelope, slice_of(set.nodes[0].key, sizeof set.nodes[0].key));
    envelope_write_command(&seed, buffer_slice(&envelope), slice_of(signature, sizeof signature));
    fuzz_seed_buffer("command", "", &seed);
    buffer_close(&envelope);
    buffer_close(&seed);
}
