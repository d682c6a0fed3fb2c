# SPDX-License-Identifier: Apache-2.0
# This script writes OUTPUT, a C++ source with the Kubernetes schemas from ROOT/k8s.io, using the compiler PROTOC.
# If ROOT is empty or its files cannot be compiled, the source has no schemas.

function(read_as_array file variable)
  file(READ ${file} hex HEX)
  string(REGEX REPLACE "(..)" "0x\\1," bytes "${hex}")
  set(${variable} "${bytes}" PARENT_SCOPE)
endfunction()

if(ROOT)
  file(GLOB protos RELATIVE ${ROOT} ${ROOT}/k8s.io/api/*/*/generated.proto)
  file(GLOB sources RELATIVE ${ROOT} ${ROOT}/k8s.io/api/*/*/register.go ${ROOT}/k8s.io/api/*/*/types*.go
    ${ROOT}/k8s.io/apimachinery/pkg/apis/meta/v1/types.go)
  list(FILTER sources EXCLUDE REGEX "_(test|generated)\\.go$")
  execute_process(COMMAND ${PROTOC} -I . --include_imports --descriptor_set_out=${OUTPUT}.descriptors ${protos}
    WORKING_DIRECTORY ${ROOT} RESULT_VARIABLE protoc_status ERROR_VARIABLE protoc_errors)
  execute_process(COMMAND awk -f ${CMAKE_CURRENT_LIST_DIR}/go_fields.awk ${sources} INPUT_FILE /dev/null
    WORKING_DIRECTORY ${ROOT} OUTPUT_FILE ${OUTPUT}.fields RESULT_VARIABLE awk_status ERROR_VARIABLE awk_errors)
  if(protoc_status EQUAL 0 AND awk_status EQUAL 0)
    read_as_array(${OUTPUT}.descriptors DESCRIPTOR_SET)
    read_as_array(${OUTPUT}.fields GO_FIELDS)
  else()
    message(WARNING "Cannot compile the Kubernetes schemas in ${ROOT}, so values will be decoded by field number.\n"
      "${protoc_errors}${awk_errors}")
  endif()
endif()
configure_file(${CMAKE_CURRENT_LIST_DIR}/embedded_schemas.cpp.in ${OUTPUT} @ONLY)
file(TOUCH ${OUTPUT})
