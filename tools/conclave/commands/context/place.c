/* Chooses the context of a login and its key file, and stores the context. See login.h. */
#include <ctype.h>
#include <string.h>
#include <unistd.h>

#include "client/answer/builder.h"
#include "shared/contexts/describe.h"
#include "commands/context/login.h"

#define NAME_PART_BYTES 24u

static bool is_here(const struct login *login, const struct saved_context *context)
{
    return context->problem == NULL && contexts_has_endpoints(context, login->context.endpoints) &&
           memcmp(context->cluster, login->context.cluster, sizeof context->cluster) == 0;
}

static bool is_stranger(const struct login *login)
{
    return answer_is(login->joining.whose, "purpose", "open");
}

/* Returns how well a context at the same address fits the login. 0: it does not. */
static unsigned fit(struct cli *cli, const struct login *login, const struct saved_context *context)
{
    const char *member = describe_member(&cli->scope, context);
    if (member == NULL && context->asked_as == NULL) {
        return 1;
    }
    if (login->key != NULL) {
        return strcmp(context->key, login->key) == 0 ? 2 : 0;
    }
    if (is_stranger(login)) {
        /* A stranger has no id yet, so only the name shows that this is a second run. */
        return context->asked_as != NULL && login->joining.name != NULL &&
                       strcmp(context->asked_as, login->joining.name) == 0
                   ? 2
                   : 0;
    }
    bool is_same = login->member == NULL || (member != NULL && strcmp(member, login->member) == 0);
    return is_same && login->way != LOGIN_READ ? 2 : 0;
}

static const struct saved_context *find_named(const struct contexts *all, const char *name)
{
    for (size_t i = 0; i < all->count; i++) {
        if (strcmp(all->items[i].name, name) == 0) {
            return &all->items[i];
        }
    }
    return NULL;
}

/* Without a name, only the address selects a context, and never the cluster's id alone. Any server
 * can claim an id, and would then get the proofs of that context's key. */
const struct saved_context *login_find_earlier(struct cli *cli, const struct login *login,
                                               const struct contexts *all)
{
    if (login->name != NULL) {
        return find_named(all, login->name);
    }
    const struct saved_context *best = NULL;
    unsigned most = 0;
    for (size_t i = 0; i < all->count; i++) {
        const struct saved_context *context = &all->items[i];
        unsigned points = is_here(login, context) ? 2 * fit(cli, login, context) : 0;
        points += points > 0 && login->current != NULL &&
                  strcmp(context->name, login->current) == 0;
        if (points > most) {
            best = context;
            most = points;
        }
    }
    return best;
}

/* Returns the ASCII letters and digits of a text in lowercase, with hyphens between words. */
static const char *name_part(struct scope *scope, const char *text)
{
    struct builder part = builder_begin(scope);
    bool after_gap = false;
    for (; text != NULL && *text != '\0' && part.size < NAME_PART_BYTES; text++) {
        bool is_letter = (unsigned char)*text < 0x80 && isalnum((unsigned char)*text);
        if (is_letter) {
            builder_format(&part, "%s%c", after_gap && part.size > 0 ? "-" : "", tolower(*text));
        }
        after_gap = !is_letter;
    }
    return part.text;
}

/* Returns an unused name: that of the assembly, if necessary with the member or a number. */
static const char *new_name(struct scope *scope, const struct login *login,
                            const struct contexts *all)
{
    const char *base = name_part(scope, login->context.assembly);
    base = base[0] == '\0' ? "assembly" : base;
    if (find_named(all, base) != NULL) {
        base = scope_join(scope, "-", base, name_part(scope, login->member));
    }
    const char *name = base;
    for (unsigned i = 2; find_named(all, name) != NULL && !scope->failed; i++) {
        name = scope_format(scope, "%s-%u", base, i);
    }
    return name;
}

static bool is_key_taken(const struct contexts *all, const char *path)
{
    for (size_t i = 0; i < all->count; i++) {
        if (all->items[i].key != NULL && strcmp(all->items[i].key, path) == 0) {
            return true;
        }
    }
    return access(path, F_OK) == 0;
}

/* Returns a path that no file and no context has. Removed contexts leave their keys behind. */
static const char *new_key_path(struct scope *scope, const char *name, const struct contexts *all)
{
    const char *path = contexts_path(scope, scope_format(scope, "keys/%s.key", name));
    for (unsigned i = 2; is_key_taken(all, path) && !scope->failed; i++) {
        path = contexts_path(scope, scope_format(scope, "keys/%s-%u.key", name, i));
    }
    return path;
}

/* Refuses to replace a context that the user may still need. */
static int check_renewal(struct cli *cli, const struct login *login,
                         const struct saved_context *earlier)
{
    const char *hint = scope_format(
        &cli->scope, "choose another name with --name, or first run `conclave context remove %s`",
        earlier->name);
    if (earlier->problem != NULL) {
        return cli_error(cli, CONCLAVE_CONFIG, hint, "%s", earlier->problem);
    }
    /* login_reach has checked this, but another login may have taken the name since. */
    if (memcmp(earlier->cluster, login->context.cluster, sizeof earlier->cluster) != 0 &&
        !args_given(&cli->args, "cluster")) {
        return cli_error(cli, CONCLAVE_WRONG_CLUSTER, hint, "the context %s is for another cluster",
                         earlier->name);
    }
    const char *member = describe_member(&cli->scope, earlier);
    bool is_other = is_stranger(login) || login->way == LOGIN_READ
                        ? fit(cli, login, earlier) == 0
                        : member != NULL && login->member != NULL &&
                              strcmp(member, login->member) != 0;
    return is_other
               ? cli_error(cli, CONCLAVE_DUPLICATE_ID, hint, "the context %s has the key of %s",
                           earlier->name, member != NULL ? member : earlier->asked_as)
               : 0;
}

static int choose_and_write(struct cli *cli, struct login *login)
{
    struct saved_context *context = &login->context;
    struct contexts all;
    TRY(contexts_read_all(cli, &all));
    const struct saved_context *earlier = login_find_earlier(cli, login, &all);
    if (earlier != NULL) {
        TRY(check_renewal(cli, login, earlier));
    }
    context->name = earlier != NULL       ? earlier->name
                    : login->name != NULL ? login->name
                                          : new_name(&cli->settings, login, &all);
    context->key = login->key != NULL ? login->key
                   : earlier != NULL && !login->has_ended_key
                       ? earlier->key
                       : new_key_path(&cli->settings, context->name, &all);
    context->member = login->member;
    if (earlier != NULL && answer_has(login->hello, "restored")) {
        const char *id =
            scope_hex(&cli->settings, slice_of(earlier->cluster, sizeof earlier->cluster));
        context->first_cluster = earlier->first_cluster != NULL ? earlier->first_cluster : id;
    }
    context->asked_as = is_stranger(login) ? login->joining.name : NULL;
    if (earlier != NULL && earlier->ca != NULL && login->has_link_ca) {
        context->ca = earlier->ca; /* only the user may change what a context trusts */
    }
    if (earlier != NULL && (login->name == NULL || login->has_link_address)) {
        context->endpoints = earlier->endpoints; /* these include the given ones */
        context->address = earlier->address;
    }
    if (strlen(context->key) >= sizeof cli->key_path) {
        return cli_usage(cli, "the key file's path is too long");
    }
    (void)snprintf(cli->key_path, sizeof cli->key_path, "%s", context->key);
    if (login->way == LOGIN_SECRET) {
        TRY(joining_check(cli, &login->joining));
    }
    return contexts_write(cli, context);
}

int login_store(struct cli *cli, struct login *login)
{
    struct scope lock = {.parent = &cli->scope};
    int status = contexts_lock(cli, &lock);
    status = status == 0 ? choose_and_write(cli, login) : status;
    scope_clear(&lock);
    return status;
}

int login_make_current(struct cli *cli, struct login *login)
{
    const char *name = login->context.name;
    if (args_given(&cli->args, "keep-current")) {
        login->is_current = login->current != NULL && strcmp(login->current, name) == 0;
        return 0;
    }
    login->is_current = true;
    describe_warn_of_variables(cli, name);
    return contexts_write_current(cli, name);
}
