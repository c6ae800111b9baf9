/* Runs rclone(1) for one remote.
 *
 * A remote comes from the user's own configuration, and may then be of any kind, or from an
 * assembly's setting: {remote: "NAME:PATH", config: {NAME: {OPTION: VALUE}}}. Any host can have
 * written that, so it may have only backends and options that run no program and read no local
 * file. rclone gets them in its environment, which other users cannot read.
 *
 * Functions that return a text return NULL, or the problem. */
#ifndef CONCLAVE_RCLONE_H
#define CONCLAVE_RCLONE_H

#include "shell/frame/cli.h"

#define RCLONE_VARIABLES_MAX 96u
#define RCLONE_DECRYPTED     "conclavedata:" /* see rclone_use_password */

struct rclone {
    struct scope *scope;
    const char *name; /* the remote as the user wrote it */
    const char *root; /* the remote as rclone gets it */
    const char *variables[RCLONE_VARIABLES_MAX + 1];
    const char *output; /* of the last run */
    bool is_missing;    /* the last run has failed because a folder does not exist */
    bool is_damaged;    /* it has failed because a file in the store is not what was written */
    bool lacks_hashes;  /* it has failed because the store has no hashes of its files */
};

/* Returns whether a text has the form REMOTE:PATH. */
bool rclone_is_remote(const char *text);

/* Opens a remote of the file in --rclone-config, or else of rclone's usual file. */
struct rclone rclone_open(struct cli *cli, const char *remote);

/* Opens the remote of a setting, and removes all from the setting that this remote does not use. */
const char *rclone_open_setting(struct rclone *rclone, struct answer setting) MUST_USE;

/* Returns the path of `name` below a remote's root, or below a directory. `name` may be "". */
const char *rclone_path(struct scope *scope, const char *root, const char *name);

/* Returns whether the user has configured the remote to encrypt, with rclone's type crypt. */
bool rclone_is_encrypted(struct rclone *rclone);

/* Sets the options with which uploads work at the common kinds of S3 store. Without `has_bucket`,
 * the first upload creates the bucket. Other backends ignore these options. */
void rclone_prepare_upload(struct rclone *rclone, bool has_bucket);

/* Makes RCLONE_DECRYPTED a remote of the type crypt, whose encrypted files are in `path`. */
[[nodiscard]] const char *rclone_use_password(struct rclone *rclone, const char *path,
                                              const char *password);

/* Runs rclone with these arguments, and with the text `input_` as its standard input. */
#define rclone_run(rclone_, input_, ...)                                                         \
    rclone_run_words(rclone_, input_,                                                            \
                     (const char *const[]){"rclone", "--ask-password=false", "--contimeout=15s", \
                                           "--retries=1", "--low-level-retries=3", __VA_ARGS__,  \
                                           NULL})
const char *rclone_run_words(struct rclone *rclone, const char *input, const char *const *words)
    MUST_USE;

#endif
