/* The assemblies that run on this machine, and the way to their clusters.
 *
 * `conclave host found` and `join` keep the settings of each assembly in a directory of
 * ASSEMBLIES_DIRECTORY, and the data of each service in /var/lib/SERVICE-NAME.
 * tools/cmake/Units.cmake has the same paths. Functions that return `int` return 0, or the exit
 * status of an error that they have reported. */
#ifndef CONCLAVE_HOST_ASSEMBLY_H
#define CONCLAVE_HOST_ASSEMBLY_H

#include "shell/files/directory.h"
#include "shared/hosts/host.h"

#define ASSEMBLIES_DIRECTORY "/etc/conclave/assemblies"

/* Returns true for a name that is safe in paths, in the names of units and in a shell. */
bool assembly_name_is_valid(const char *name);

/* Sets the places of the assembly `name`. Refuses an invalid name. */
int assembly_locate(struct cli *cli, const char *name, struct host_places *places) MUST_USE;

/* Returns the names of the assemblies, in byte order. */
struct directory assembly_names(struct cli *cli);

/* Returns the name of the only assembly. Reports an error and returns NULL if there is none, or
 * more than one. */
const char *assembly_only_name(struct cli *cli);

/* Reads the stored settings of an assembly, which must exist. */
int assembly_open(struct cli *cli, const char *name, struct host *host) MUST_USE;

/* Returns true if this machine has a node that was set up from the files of `conclave init`. */
bool assembly_has_init_node(void);

/* Returns the client addresses of the assembly's nodes, with commas. The local node is first.
 * Also changes the command's endpoints. */
const char *assembly_endpoints(struct cli *cli, const struct host *host);

/* Returns the path of the certificate of the assembly's CA, which all users can read. */
const char *assembly_ca(struct cli *cli, const struct host *host);

/* Directs the command's further requests to the assembly's cluster. */
int assembly_use(struct cli *cli, const struct host *host) MUST_USE;

/* Completes the options of any command. Without `has_endpoints` and a CA, the command uses the
 * machine's only assembly. Without `has_key`, it reads with the key of the assembly whose CA it
 * uses, if the user may open that key. */
int assembly_set_defaults(struct cli *cli, bool has_endpoints, bool has_key) MUST_USE;

#endif
