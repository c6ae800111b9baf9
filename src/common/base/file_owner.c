/* See the header. */
#include "common/base/file_owner.h"

#include <errno.h>
#include <fcntl.h>
#include <pwd.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/portable.h"

#define USER_BYTES 64u
#define PATH_BYTES 4096u

/* Returns a user's name, or the numeric id as text if the user has no name. */
static const char *user_text(uid_t user, char text[USER_BYTES])
{
    char bytes[PATH_BYTES];
    struct passwd entry;
    struct passwd *found = NULL;
    if (getpwuid_r(user, &entry, bytes, sizeof bytes, &found) == 0 && found != NULL &&
        strlen(found->pw_name) < USER_BYTES) {
        (void)snprintf(text, USER_BYTES, "%s", found->pw_name);
    } else {
        (void)snprintf(text, USER_BYTES, "%lu", (unsigned long)user);
    }
    return text;
}

/* Finds the nearest directory above `path` that stat can reach. This is the directory that denies
 * access. */
static bool find_directory(const char *path, char above[PATH_BYTES], struct stat *info)
{
    int size = snprintf(above, PATH_BYTES, "%s", path);
    if (size <= 0 || (size_t)size >= PATH_BYTES) {
        return false;
    }
    for (;;) {
        char *slash = strrchr(above, '/');
        if (slash == NULL) {
            (void)snprintf(above, PATH_BYTES, ".");
        } else {
            slash[slash == above ? 1 : 0] = '\0';
        }
        if (stat(above, info) == 0) {
            return true;
        }
        if (slash == NULL || slash == above) {
            return false;
        }
    }
}

static const char *explain_directory(const char *path, const char *self,
                                     char text[FILE_OWNER_TEXT_BYTES])
{
    char above[PATH_BYTES], owner[USER_BYTES];
    struct stat info;
    if (!find_directory(path, above, &info)) {
        return strerror(EACCES);
    }
    (void)snprintf(text, FILE_OWNER_TEXT_BYTES,
                   "%s: the directory %.400s belongs to %s (mode %04o): give %s access to it",
                   strerror(EACCES), above, user_text(info.st_uid, owner),
                   (unsigned)(info.st_mode & 07777), self);
    return text;
}

/* Explains a denied access. `option` and `tree` are the options and the path for chown. */
static const char *explain(const char *path, const char *option, const char *tree,
                           char text[FILE_OWNER_TEXT_BYTES])
{
    char self[USER_BYTES], owner[USER_BYTES];
    struct stat info;
    (void)user_text(geteuid(), self);
    if (stat(path, &info) != 0) {
        return explain_directory(path, self, text);
    }
    unsigned mode = (unsigned)(info.st_mode & 07777);
    const char *denied = strerror(EACCES);
    if (info.st_uid != geteuid()) {
        (void)snprintf(text, FILE_OWNER_TEXT_BYTES,
                       "%s: it belongs to %s (mode %04o), and this process runs as %s: `chown "
                       "%s%s %.400s`",
                       denied, user_text(info.st_uid, owner), mode, self, option, self, tree);
    } else if ((mode & (S_IRUSR | S_IWUSR)) != (S_IRUSR | S_IWUSR)) {
        (void)snprintf(text, FILE_OWNER_TEXT_BYTES,
                       "%s: it belongs to %s, but has the mode %04o: `chmod u+rw %.400s`", denied,
                       self, mode, path);
    } else {
        (void)snprintf(text, FILE_OWNER_TEXT_BYTES,
                       "%s, although it belongs to %s (mode %04o): look at the service's sandbox, "
                       "AppArmor and SELinux",
                       denied, self, mode);
    }
    return text;
}

const char *file_owner_why(const char *path, int error, char text[FILE_OWNER_TEXT_BYTES])
{
    ASSERT(path != NULL && text != NULL);
    return error == EACCES ? explain(path, "", path, text) : strerror(error);
}

enum conclave_code file_owner_code(int error)
{
    static const int lasting[] = {ENOENT, EACCES, EPERM,  ENOTDIR,
                                  EISDIR, ELOOP,  EINVAL, ENAMETOOLONG};
    for (size_t i = 0; i < sizeof lasting / sizeof *lasting; i++) {
        if (error == lasting[i]) {
            return CONCLAVE_CONFIG;
        }
    }
    return CONCLAVE_IO;
}

const char *file_owner_why_in(const char *tree, const char *path, char text[FILE_OWNER_TEXT_BYTES])
{
    ASSERT(tree != NULL && path != NULL && text != NULL);
    return explain(path, "-R ", tree, text);
}

static bool follow(int file, const struct stat *owner)
{
    struct stat info;
    if (fstat(file, &info) != 0) {
        return false;
    }
    bool ours = S_ISDIR(info.st_mode) || (S_ISREG(info.st_mode) && info.st_nlink == 1);
    return info.st_uid != 0 || !ours || portable_change_owner(file, owner->st_uid, owner->st_gid);
}

bool file_owner_follow(int folder, const char *name, const char *like)
{
    ASSERT(name != NULL && like != NULL);
    struct stat owner;
    if (geteuid() != 0) {
        return true;
    }
    if (stat(like, &owner) != 0) {
        return false;
    }
    if (owner.st_uid == 0) {
        return true;
    }
    if (name[0] == '\0') {
        return follow(folder, &owner);
    }
    int file = portable_open_path(folder, name);
    if (file < 0) {
        return errno == ENOENT || errno == ELOOP;
    }
    bool followed = follow(file, &owner);
    int why = errno;
    (void)close(file);
    errno = why;
    return followed;
}
