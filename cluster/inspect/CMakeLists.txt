raftarium_layer(inspect PRECOMPILED messages DEPS raftarium_archive raftarium_storage
  COLD "postmortem/(alarms|diagnosis|member_selection|recovery_(commands|notes|options)|report_|salvage|startup|verdict|warnings)"
  PRIVATE_DEPS nlohmann_json::nlohmann_json raftarium_kubernetes_schemas protobuf::libprotobuf absl::strings absl::time)

# The Kubernetes schemas are optional. They come from the packages golang-k8s-api-dev and golang-k8s-apimachinery-dev, either unpacked
# by ./dev or installed. Every build repeats the search, so it picks up schemas that arrive later.
set(RAFTARIUM_KUBERNETES_PREFIXES ${PROJECT_SOURCE_DIR}/build/kubernetes-schemas/usr /usr
  CACHE STRING "Prefixes that are searched for the Kubernetes schemas, in share/gocode/src/k8s.io")
set(SCHEMA_ROOT)
set(SCHEMA_FILES)
foreach(prefix IN LISTS RAFTARIUM_KUBERNETES_PREFIXES)
  set(root ${prefix}/share/gocode/src)
  file(GLOB api CONFIGURE_DEPENDS ${root}/k8s.io/api/*/*/generated.proto)
  file(GLOB meta CONFIGURE_DEPENDS ${root}/k8s.io/apimachinery/pkg/apis/meta/v1/generated.proto)
  if(api AND meta)
    set(SCHEMA_ROOT ${root})
    set(SCHEMA_FILES ${api} ${meta})
    foreach(package golang-k8s-api-dev golang-k8s-apimachinery-dev)
      install(FILES ${prefix}/share/doc/${package}/copyright DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/raftarium/licences
        RENAME ${package}.txt OPTIONAL)
    endforeach()
    break()
  endif()
endforeach()
if(NOT SCHEMA_ROOT)
  message(STATUS "No Kubernetes schemas found: values will be decoded by field number")
endif()

set(SCHEMA_SOURCE ${CMAKE_CURRENT_BINARY_DIR}/embedded_schemas.cpp)
add_custom_command(OUTPUT ${SCHEMA_SOURCE}
  COMMAND ${CMAKE_COMMAND} -DROOT=${SCHEMA_ROOT} -DPROTOC=$<TARGET_FILE:protobuf::protoc> -DOUTPUT=${SCHEMA_SOURCE}
    -P ${CMAKE_CURRENT_SOURCE_DIR}/values/embed_schemas.cmake
  DEPENDS ${SCHEMA_FILES} values/embed_schemas.cmake values/embedded_schemas.cpp.in values/go_fields.awk
  COMMENT "Embedding the Kubernetes schemas" VERBATIM)
add_library(raftarium_kubernetes_schemas STATIC ${SCHEMA_SOURCE})
target_include_directories(raftarium_kubernetes_schemas PRIVATE ${PROJECT_SOURCE_DIR})
