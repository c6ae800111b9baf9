# Makes the systemd units from the templates in cluster/systemd/, and installs them. This script runs during `cmake --install`, because a unit names
# its program by the full path, which only the installation knows (--prefix). The caller sets BINDIR, TEMPLATES and OUTPUT.
cmake_policy(VERSION 4.4)
file(LOCK "${OUTPUT}/units.lock") # an installation with another prefix would write the same files

# install_unit(UNIT TEMPLATE...): joins the templates, and fills them in with the variables of the caller.
function(install_unit UNIT)
    set(TEXT "")
    foreach(TEMPLATE IN LISTS ARGN)
        file(READ "${TEMPLATES}/${TEMPLATE}" PART)
        string(APPEND TEXT "${PART}")
    endforeach()
    string(CONFIGURE "${TEXT}" TEXT @ONLY)
    file(WRITE "${OUTPUT}/${UNIT}" "${TEXT}")
    # systemd looks in lib/ on every architecture, for the prefixes /usr and /usr/local.
    file(INSTALL "${OUTPUT}/${UNIT}" DESTINATION "${CMAKE_INSTALL_PREFIX}/lib/systemd/system")
    set(CMAKE_INSTALL_MANIFEST_FILES "${CMAKE_INSTALL_MANIFEST_FILES}" PARENT_SCOPE)
endfunction()

# The units of a machine with one cluster from `conclave init`.
set(OF_ASSEMBLY "")
set(SUFFIX "")
set(INSTANCE "")
set(NODE_FILES "-/var/lib/conclave -/etc/conclave/node.key")
set(NODE_SETTINGS /etc/conclave)
set(WEB_SETTINGS /etc/conclave)
set(BACKUP_SETTINGS /etc/conclave)
set(MAIL_SETTINGS /etc/conclave)
set(MAIL_OPTIONS "")
set(MAIL_FILES -/var/lib/conclave-mail)
set(METRICS_LABEL "")
set(COPY_OPTION "")
set(BACKUP_METRICS "")
set(NODE_CONFIG /etc/conclave/conclaved.ini)
set(NODE_DIRECTORY conclave)
install_unit(conclaved.service conclaved.service)
foreach(UNIT IN ITEMS conclave-web.service conclave-trustee.service conclave-mail.service conclave-backup.service conclave-backup.timer
                      conclave-backup-retry.timer)
    install_unit(${UNIT} ${UNIT})
endforeach()

# The node of a further cluster from `conclave init`.
set(OF_ASSEMBLY " of %i")
set(SUFFIX -%i)
set(INSTANCE @%i)
set(NODE_CONFIG /etc/conclave/%i.ini)
set(NODE_DIRECTORY conclave/%i)
install_unit(conclaved@.service conclaved.service)

# The units of an assembly from `conclave host found` or `conclave host join`. tools/conclave/shared/hosts/assembly.c has the same paths.
set(NODE_SETTINGS /etc/conclave/assemblies/%i/node)
set(WEB_SETTINGS /etc/conclave/assemblies/%i/web)
set(BACKUP_SETTINGS /etc/conclave/assemblies/%i/backup)
set(MAIL_SETTINGS /etc/conclave/assemblies/%i/mail)
set(MAIL_OPTIONS " --follow-settings --listen \${MAIL_LISTEN}")
string(APPEND MAIL_FILES " -/var/lib/conclave-mail-%i")
set(METRICS_LABEL " --assembly %i")
set(COPY_OPTION " --copy")
set(BACKUP_METRICS /var/lib/conclave-backup-%i/backup.prom)
set(NODE_CONFIG ${NODE_SETTINGS}/conclaved.ini)
set(NODE_DIRECTORY conclave-node-%i)
string(APPEND NODE_FILES " -/var/lib/${NODE_DIRECTORY} -${NODE_SETTINGS}")
install_unit(conclave-node@.service conclaved.service conclave-node.conf)
foreach(NAME IN ITEMS conclave-web conclave-trustee conclave-mail conclave-backup)
    install_unit(${NAME}@.service ${NAME}.service)
endforeach()
install_unit(conclave-backup@.timer conclave-backup.timer)
install_unit(conclave-backup-retry@.timer conclave-backup-retry.timer)
file(LOCK "${OUTPUT}/units.lock" RELEASE)
