/* Votes on a question and prints its tally:   vote ENDPOINT ada.key lunch pizza yes
 * ENDPOINT is a gateway's URL, or a node's address such as 127.0.0.1:7201. CONCLAVE_PASSPHRASE
 * unlocks a locked key file. CONCLAVE_CA names the certificates to trust. */
#include <conclave/voting.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

int main(int argc, char **argv)
{
    struct conclave_key key = {0};
    struct conclave_failure failure = {.code = CONCLAVE_USAGE, .message = "see the top of vote.c"};
    const char *endpoints[] = {argv[1]}; /* a real program names several */
    struct conclave_options options = {.endpoints = endpoints,
                                       .endpoint_count = 1,
                                       .ca_file = getenv("CONCLAVE_CA"),
                                       .identify = conclave_identify_key, /* for reads */
                                       .identify_context = &key,
                                       .failure = &failure};
    struct conclave_client *client = NULL;
    if (argc == 6 &&
        conclave_read_key(argv[2], getenv("CONCLAVE_PASSPHRASE"), &key, &failure) == CONCLAVE_OK &&
        conclave_open(&options, &client) == CONCLAVE_OK) {
        struct conclave_answer answer = {.question = argv[4], .choice = argv[5]};
        struct conclave_tally tally;
        if (conclave_vote(client, &key, argv[3], &answer, 1) == CONCLAVE_OK &&
            conclave_read_tally(client, argv[3], argv[4], &tally) == CONCLAVE_OK)
            printf("yes %" PRIu64 ", no %" PRIu64 ": %s\n", tally.yes.heads, tally.no.heads,
                   tally.text);
        failure = *conclave_last_failure(client);
    }
    if (failure.code != CONCLAVE_OK)
        fprintf(stderr, "vote: %s (%s)\n", failure.message, conclave_code_name(failure.code));
    conclave_close(client);
    conclave_wipe_key(&key);
    return conclave_code_exit_status(failure.code);
}
