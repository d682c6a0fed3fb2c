# Messages and services are two libraries: the pure parts of the program must not see gRPC.
set(MESSAGE_PROTOS
  proto/etcd/auth.proto proto/etcd/election.proto proto/etcd/etcdserver.proto proto/etcd/kv.proto
  proto/etcd/lease.proto proto/etcd/lock.proto proto/etcd/membership.proto proto/etcd/raft.proto
  proto/etcd/raft_internal.proto proto/etcd/rpc.proto proto/etcd/snap.proto proto/etcd/wal.proto
  proto/raftarium/control.proto proto/raftarium/telemetry.proto
  proto/raftarium/trace.proto proto/raftarium/run.proto
  proto/grpc/health.proto proto/grpc/reflection.proto proto/grpc/reflection_v1alpha.proto)
set(SERVICE_PROTOS
  proto/etcd/election.proto proto/etcd/lock.proto proto/etcd/rpc.proto
  proto/raftarium/control.proto proto/raftarium/telemetry.proto)

set(GENERATED ${CMAKE_BINARY_DIR}/generated)
set(MESSAGE_SOURCES)
foreach(file IN LISTS MESSAGE_PROTOS)
  string(REGEX REPLACE "\\.proto$" "" stem ${file})
  add_custom_command(
    OUTPUT ${GENERATED}/${stem}.pb.cc ${GENERATED}/${stem}.pb.h
    COMMAND ${CMAKE_COMMAND} -E make_directory ${GENERATED}
    COMMAND protobuf::protoc -I ${PROJECT_SOURCE_DIR} --cpp_out=${GENERATED} ${file}
    WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
    DEPENDS ${PROJECT_SOURCE_DIR}/${file} VERBATIM)
  list(APPEND MESSAGE_SOURCES ${GENERATED}/${stem}.pb.cc)
endforeach()

# Names of users, roles and members are whatever bytes a client sent: etcd's members and clients do not ask for UTF-8, while
# C++ refuses a whole message that has a proto3 string without it. So the code of etcd's messages is generated from copies whose
# strings are bytes, which is the same on the wire and for whoever uses the classes; their headers are those of the files
# themselves. An option without any effect marks these fields (cluster/server/rpc/api/message_schema.h).
set(AS_BYTES ${CMAKE_BINARY_DIR}/proto_as_bytes)
foreach(file IN LISTS MESSAGE_PROTOS)
  if(NOT file MATCHES "^proto/etcd/")
    continue()
  endif()
  file(READ ${PROJECT_SOURCE_DIR}/${file} text)
  string(REGEX REPLACE "(\n *(repeated |optional )?)string ([A-Za-z_]+ = [0-9]+);" "\\1bytes \\3 [deprecated = false];" text "${text}")
  file(CONFIGURE OUTPUT ${AS_BYTES}/${file} CONTENT "${text}" @ONLY)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${file})
  string(REGEX REPLACE "\\.proto$" "" stem ${file})
  add_custom_command(
    OUTPUT ${AS_BYTES}/${stem}.pb.cc
    COMMAND protobuf::protoc -I ${AS_BYTES} --cpp_out=${AS_BYTES} ${file}
    WORKING_DIRECTORY ${AS_BYTES}
    DEPENDS ${AS_BYTES}/${file} ${GENERATED}/${stem}.pb.h VERBATIM)
  list(TRANSFORM MESSAGE_SOURCES REPLACE "^${GENERATED}/${stem}.pb.cc$" "${AS_BYTES}/${stem}.pb.cc")
endforeach()
set(SERVICE_SOURCES)
foreach(file IN LISTS SERVICE_PROTOS)
  string(REGEX REPLACE "\\.proto$" "" stem ${file})
  add_custom_command(
    OUTPUT ${GENERATED}/${stem}.grpc.pb.cc ${GENERATED}/${stem}.grpc.pb.h
    COMMAND protobuf::protoc -I ${PROJECT_SOURCE_DIR} --grpc_out=${GENERATED}
      --plugin=protoc-gen-grpc=$<TARGET_FILE:gRPC::grpc_cpp_plugin> ${file}
    WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
    DEPENDS ${PROJECT_SOURCE_DIR}/${file} VERBATIM)
  list(APPEND SERVICE_SOURCES ${GENERATED}/${stem}.grpc.pb.cc)
endforeach()

add_library(raftarium_proto STATIC ${MESSAGE_SOURCES})
# protoc uses the same file-local names in every source, so these cannot be compiled as one.
set_target_properties(raftarium_proto PROPERTIES UNITY_BUILD OFF)
target_precompile_headers(raftarium_proto PRIVATE <google/protobuf/message.h> <google/protobuf/unknown_field_set.h>)
raftarium_link_first(raftarium_proto)
target_include_directories(raftarium_proto SYSTEM PUBLIC ${GENERATED})
target_link_libraries(raftarium_proto PUBLIC protobuf::libprotobuf)

add_library(raftarium_proto_services STATIC ${SERVICE_SOURCES})
raftarium_unoptimized(raftarium_proto_services)
target_link_libraries(raftarium_proto_services PUBLIC raftarium_proto gRPC::grpc++)
