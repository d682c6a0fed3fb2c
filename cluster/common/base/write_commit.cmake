# SPDX-License-Identifier: Apache-2.0
# Writes the source that names the commit. Usage: cmake -DROOT=dir -DCOMMIT=abc -DTEMPLATE=file -DOUTPUT=file -P write_commit.cmake
# An empty COMMIT is that of the checkout, if it is one.
if(NOT COMMIT AND EXISTS ${ROOT}/.git)
  execute_process(COMMAND git rev-parse --short=10 HEAD WORKING_DIRECTORY ${ROOT} OUTPUT_VARIABLE COMMIT
    OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
endif()
configure_file(${TEMPLATE} ${OUTPUT} @ONLY)
file(TOUCH_NOCREATE ${OUTPUT})
