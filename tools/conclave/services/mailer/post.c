/* See post.h. */
#include "services/mailer/post.h"

#include <event2/event.h>
#include <pthread.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "client/fetch/smtp.h"
#include "common/base/clock.h"
#include "common/base/memory.h"
#include "common/base/portable.h"
#include "services/mailer/compose.h"
#include "services/mailer/letters.h"
#include "services/notify/send.h"

#define LOGIN_BYTES      1024u
#define CLUSTER_RETRY_MS 1000u
#define RELAY_ATTEMPTS   6u /* the pause for the relay grows as that of this many attempts: 5 min */
/* A relay that has deferred so many mails in a row gets one attempt a second. */
#define DEFERRED_MAX 10u
#define DEFERRED_MS  1000u
#define GIVE_UP_MS   (3u * MAILER_DAY_MS)

struct post {
    struct smtp *smtp;
    struct portable_wakeup finished; /* sent by the thread at its end */
    struct event *event;
    uint64_t pause_ms;     /* no letter is begun before this monotonic time */
    unsigned relay_failed; /* attempts in a row that found the relay unavailable */
    unsigned deferred;     /* mails in a row that the relay has deferred */
    bool is_cluster_lost;  /* the user was told that the cluster does not answer */

    /* The mail under way. */
    bool is_sending;
    pthread_t thread;
    struct scope scope;
    const char *member, *id, *to, *text;
    struct smtp_result result;
};

static void *send_mail(void *context)
{
    struct post *post = context;
    smtp_send(post->smtp, post->to, slice_of_text(post->text), &post->result);
    portable_wakeup_send(&post->finished);
    return NULL;
}

static void pause_for(struct post *post, uint64_t wait_ms)
{
    post->pause_ms = clock_monotonic_ms(&clock_system) + wait_ms;
}

/* --- Outcomes. Reports name the member, and never an address. --- */

static void report_sent(const struct mailer *mailer, struct answer letter)
{
    const struct output *output = &mailer->cli->output;
    const struct post *post = mailer->post;
    if (output->json) {
        output_json_line(output, "notify.mailed",
                         json_pack("{s:s, s:s, s:s}", "member", post->member, "message", post->id,
                                   "kind", answer_text(letter, "kind")));
    } else if (!output->quiet) {
        output_print(output, OUTPUT_PLAIN, "mailed %s: %s (%s)\n", post->member,
                     answer_text(letter, "kind"), post->id);
    }
    (void)fflush(output->file);
}

static void record_relay(struct mailer *mailer)
{
    struct post *post = mailer->post;
    FILE *error = mailer->cli->output.error;
    if (post->result.outcome != SMTP_UNAVAILABLE) {
        if (post->relay_failed > 0) {
            fprintf(error, "conclave: the relay answers again\n");
        }
        post->relay_failed = 0;
        post->deferred = post->result.outcome == SMTP_DEFERRED ? post->deferred + 1 : 0;
        if (post->deferred >= DEFERRED_MAX) {
            pause_for(post, DEFERRED_MS);
        }
        return;
    }
    if (post->relay_failed == 0) {
        fprintf(error, "conclave: the relay takes no mail: %s; it will be tried again\n",
                post->result.problem);
    }
    post->relay_failed += post->relay_failed < RELAY_ATTEMPTS;
    pause_for(post, send_retry_ms(post->relay_failed, 0, random_next(&random_system)));
}

static void record_letter(struct mailer *mailer, struct mailbox *box, struct answer letter)
{
    const struct post *post = mailer->post;
    struct answer fields = mailbox_fields(letter.scope, box);
    enum smtp_outcome outcome = post->result.outcome;
    uint64_t attempts = answer_u64(letter, "attempts") + 1;
    uint64_t now_ms = mailer_now_ms(mailer);
    uint64_t wait_ms = send_retry_ms((unsigned)attempts, 0, random_next(&random_system));
    if (outcome == SMTP_UNAVAILABLE) {
        /* Go behind the other letters, in case this one makes the relay hang up. */
        mailer_set_number(letter, "at", now_ms);
        mailbox_changed(mailer, box);
        return;
    }
    if (outcome == SMTP_DEFERRED && now_ms + wait_ms < answer_u64(letter, "since") + GIVE_UP_MS &&
        wait_ms > 0) {
        fprintf(mailer->cli->output.error, "conclave: the relay deferred a mail to %s with %.3s\n",
                post->member, post->result.problem);
        mailer_set_number(letter, "attempts", attempts);
        mailer_set_number(letter, "at", now_ms + wait_ms);
        mailbox_changed(mailer, box);
        return;
    }
    if (outcome == SMTP_SENT) {
        report_sent(mailer, letter);
    } else {
        fprintf(mailer->cli->output.error, "conclave: the relay refused a mail to %s with %.3s\n",
                post->member, post->result.problem);
    }
    if (answer_is(fields, "address", post->to) && outcome == SMTP_SENT) {
        (void)json_object_del(fields.json, "refused");
    } else if (answer_is(fields, "address", post->to)) {
        mailer_set(fields, "refused", json_string(post->result.problem));
    } else if (answer_is(fields, "pending.address", post->to) && outcome != SMTP_SENT) {
        mailer_set(answer_at(fields, "pending"), "refused", json_string(post->result.problem));
    }
    letters_remove(mailer, box, "id", post->id);
}

/* Waits for the thread. A request may meanwhile have removed the letter, or the whole mailbox. */
static void finish(struct mailer *mailer)
{
    struct post *post = mailer->post;
    bool has_ended = pthread_join(post->thread, NULL) == 0;
    ASSERT(has_ended);
    portable_wakeup_clear(&post->finished);
    post->is_sending = false;
    record_relay(mailer);
    struct mailbox *box = mailbox_find(mailer, post->member);
    answer_foreach (letter, answer_borrow(&post->scope, box == NULL ? NULL : box->json),
                    "letters") {
        if (box != NULL && answer_is(letter, "id", post->id)) {
            record_letter(mailer, box, letter);
            mailbox_save(mailer, box);
            break;
        }
    }
    scope_clear(&post->scope);
}

static void send_mail_done(evutil_socket_t none, short what, void *context)
{
    (void)none;
    (void)what;
    finish(context);
}

/* --- Letters --- */

/* Returns the mailbox with the letter that has been due for longest, or NULL. Urgent letters come
 * first. */
static struct mailbox *choose_box(const struct mailer *mailer, uint64_t now_ms)
{
    const struct deadline *first = deadlines_before(&mailer->due_urgent, now_ms + 1);
    first = first != NULL ? first : deadlines_before(&mailer->due, now_ms + 1);
    return first == NULL ? NULL : first->owner;
}

static struct answer choose_letter(struct scope *scope, const struct mailbox *box, uint64_t now_ms)
{
    bool wants_urgent = box->due_urgent.time_ms <= now_ms;
    answer_foreach (letter, mailbox_fields(scope, box), "letters") {
        if (answer_u64(letter, "at") ==
                (wants_urgent ? box->due_urgent.time_ms : box->due.time_ms) &&
            (!wants_urgent || letter_is_urgent(letter))) {
            return answer_keep(scope, letter);
        }
    }
    UNREACHABLE("mailbox_changed follows every change of a letter");
}

static void start(struct mailer *mailer, struct mailbox *box, struct answer letter,
                  const struct mime_mail *mail)
{
    struct post *post = mailer->post;
    post->member = scope_copy(&post->scope, slice_of_text(box->recipient.member));
    post->id = scope_copy(&post->scope, slice_of_text(mail->id));
    post->to = scope_copy(&post->scope, slice_of_text(mail->to));
    post->text = mime_write(&post->scope, mail);
    mailer_set(letter, "is_sealed", json_true());
    /* After a crash the letter must keep its id. */
    mailbox_save(mailer, box);
    if (mailer->status == 0 &&
        (mailer->cli->scope.failed || pthread_create(&post->thread, NULL, send_mail, post) != 0)) {
        mailer->status = cli_no_memory(mailer->cli);
    }
    post->is_sending = mailer->status == 0;
}

static void send_letter(struct mailer *mailer, struct mailbox *box, struct answer letter)
{
    struct post *post = mailer->post;
    struct mime_mail mail;
    enum compose_outcome outcome = compose(mailer, box, letter, &mail);
    if (outcome == COMPOSE_LATER && !post->is_cluster_lost) {
        fprintf(mailer->cli->output.error, "conclave: mails wait for the cluster: %s\n",
                conclave_code_text(cli_source(mailer->cli)->code));
    }
    post->is_cluster_lost = outcome == COMPOSE_LATER;
    switch (outcome) {
    case COMPOSE_DONE:
        start(mailer, box, letter, &mail);
        break;
    case COMPOSE_NEEDLESS:
        letters_remove(mailer, box, "id", answer_text(letter, "id"));
        break;
    case COMPOSE_LEFT:
        mailbox_delete(mailer, box);
        break;
    case COMPOSE_LATER:
        mailer_set_number(letter, "at", mailer_now_ms(mailer)); /* let the others try too */
        mailbox_changed(mailer, box);
        pause_for(post, CLUSTER_RETRY_MS);
        break;
    }
}

bool post_next(struct mailer *mailer)
{
    struct post *post = mailer->post;
    uint64_t now_ms = mailer_now_ms(mailer);
    if (post->is_sending || clock_monotonic_ms(&clock_system) < post->pause_ms) {
        return false;
    }
    struct mailbox *box = choose_box(mailer, now_ms);
    if (box == NULL) {
        return false;
    }
    struct scope scope = {.parent = &mailer->cli->scope};
    struct answer letter = choose_letter(&scope, box, now_ms);
    if (answer_is(letter, "kind", "warning") && !answer_has(letter, "to")) {
        letters_address_warning(mailer, box, letter);
    } else if (answer_has(letter, "is_sealed") &&
               now_ms > answer_u64(letter, "since") + GIVE_UP_MS) {
        fprintf(mailer->cli->output.error, "conclave: a mail to %s was given up after three days\n",
                box->recipient.member);
        letters_remove(mailer, box, "id", answer_text(letter, "id"));
    } else {
        send_letter(mailer, box, letter);
    }
    scope_clear(&scope);
    return !post->is_sending;
}

/* --- Start --- */

/* Reads "USER:PASSWORD" from a file to which other users have no access. */
static int read_login(struct cli *cli, const char *path, const char **login)
{
    struct stat info;
    struct buffer *text = scope_buffer(&cli->scope, LOGIN_BYTES);
    if (text == NULL) {
        return cli_no_memory(cli);
    }
    TRY(input_file_read(cli, path, LOGIN_BYTES, text));
    if (stat(path, &info) == 0 && (info.st_mode & S_IRWXO) != 0) {
        return cli_error(cli, CONCLAVE_CONFIG, "",
                         "other users have access to the password: chmod 600 %s", path);
    }
    const char *line = scope_copy(&cli->scope, buffer_slice(text));
    *login = scope_copy(&cli->scope, slice_of(line, strcspn(line, "\r\n")));
    return strchr(*login, ':') != NULL
               ? 0
               : cli_error(cli, CONCLAVE_CONFIG, "", "%s must have one line: USER:PASSWORD", path);
}

int post_open(struct mailer *mailer)
{
    struct cli *cli = mailer->cli;
    const char *login = args_text(&cli->args, "relay-login");
    struct smtp_options options = {.url = args_text(&cli->args, "relay"),
                                   .from = mailer->from,
                                   .ca = args_text(&cli->args, "relay-ca")};
    struct smtp *smtp = NULL;
    if (login != NULL) {
        TRY(read_login(cli, login, &options.login));
    }
    const char *problem = smtp_open(&cli->scope, &options, &smtp);
    if (problem != NULL) {
        return cli_usage(cli, "--relay: %s", problem);
    }
    struct post *post = memory_allocate_zeroed(1, sizeof *post);
    if (post == NULL) {
        return cli_no_memory(cli);
    }
    mailer->post = post;
    post->smtp = smtp;
    post->scope.parent = &cli->scope;
    if (portable_wakeup_open(&post->finished)) {
        post->event = event_new(mailer->base, post->finished.fd, EV_READ | EV_PERSIST,
                                send_mail_done, mailer);
    }
    return post->event != NULL && event_add(post->event, NULL) == 0 ? 0 : cli_no_memory(cli);
}

void post_close(struct mailer *mailer)
{
    struct post *post = mailer->post;
    if (post == NULL) {
        return;
    }
    if (post->is_sending) {
        finish(mailer);
    }
    if (post->event != NULL) {
        event_free(post->event);
    }
    portable_wakeup_close(&post->finished);
    scope_clear(&post->scope);
    memory_free(post);
    mailer->post = NULL;
}
