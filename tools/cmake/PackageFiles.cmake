# cpack runs this script on the files of the package. It compresses manuals and changelogs, as Debian's policy requires (12.1, 12.7),
# without timestamps, so that equal files give equal packages. It also moves the zsh completions, because Debian's zsh does not read
# /usr/share/zsh/site-functions.
file(GLOB_RECURSE FILES
    "${CPACK_TEMPORARY_DIRECTORY}/*/usr/share/man/*.[1-8]"
    "${CPACK_TEMPORARY_DIRECTORY}/*/usr/share/doc/*/changelog.Debian")
foreach(FILE IN LISTS FILES)
    execute_process(COMMAND gzip -9n "${FILE}" COMMAND_ERROR_IS_FATAL ANY)
endforeach()

file(GLOB DIRECTORIES "${CPACK_TEMPORARY_DIRECTORY}/*/usr/share/zsh")
foreach(DIRECTORY IN LISTS DIRECTORIES)
    file(RENAME "${DIRECTORY}/site-functions" "${DIRECTORY}/vendor-completions")
endforeach()
