/* Uses only the public interface of libconclave, for test_hidden_clients.mjs:
 *
 *   library-voter KEY-FILE ENDPOINT...
 *
 * Reads lines of `vote POLL QUESTION CHOICE [WHY]`, `ballot POLL QUESTION CHOICE QUESTION CHOICE`,
 * `tally POLL QUESTION` or `accept FINGERPRINT`, and prints a line for each. The client has no
 * identity of its own. VOTER_CA may name a CA's file.
 */
#include <conclave/voting.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void run_line(struct conclave_client *client, const struct conclave_key *key,
                     const char *line)
{
    char verb[16] = "", poll[80] = "", question[80] = "", choice[80] = "", why[80] = "",
         second[80] = "";
    struct conclave_tally tally = {.open = false};
    int count =
        sscanf(line, "%15s %79s %79s %79s %79s %79s", verb, poll, question, choice, why, second);
    const struct conclave_answer answer = {question, choice, count == 5 ? why : NULL, false, NULL};
    enum conclave_code code = CONCLAVE_OK;
    if (strcmp(verb, "accept") == 0) {
        conclave_accept_trustees(client, poll);
    } else if (strcmp(verb, "vote") == 0) {
        code = conclave_vote(client, key, poll, &answer, 1);
    } else if (strcmp(verb, "ballot") == 0) {
        const struct conclave_answer both[] = {{question, choice}, {why, second}};
        code = conclave_vote(client, key, poll, both, 2);
    } else {
        code = conclave_read_tally(client, poll, question, &tally);
    }
    if (code == CONCLAVE_OK && strcmp(verb, "tally") == 0) {
        printf("%s, %s: %" PRIu64 " ballots, %" PRIu64 " yes, %" PRIu64 " no\n",
               tally.open ? "open" : "closed", tally.outcome, tally.ballots, tally.yes.heads,
               tally.no.heads);
        return;
    }
    printf("%s%s%s\n", conclave_code_name(code), code == CONCLAVE_OK ? "" : ": ",
           code == CONCLAVE_OK ? "" : conclave_last_failure(client)->message);
}

int main(int argc, char **argv)
{
    struct conclave_key key;
    struct conclave_client *client = NULL;
    char line[512];
    if (argc < 3 || conclave_read_key(argv[1], NULL, &key, NULL) != CONCLAVE_OK) {
        return 2;
    }
    const struct conclave_options options = {.endpoints = (const char *const *)argv + 2,
                                             .endpoint_count = (size_t)argc - 2,
                                             .ca_file = getenv("VOTER_CA"),
                                             .timeout_ms = 60000};
    enum conclave_code code = conclave_open(&options, &client);
    while (code == CONCLAVE_OK && fgets(line, sizeof line, stdin) != NULL) {
        run_line(client, &key, line);
        (void)fflush(stdout);
    }
    conclave_close(client);
    conclave_wipe_key(&key);
    return conclave_code_exit_status(code);
}
