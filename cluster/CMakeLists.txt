# Headers precompiled for the layers that see protocol messages, and for those that see gRPC.
add_library(raftarium_messages STATIC ${RAFTARIUM_EMPTY_SOURCE})
target_link_libraries(raftarium_messages PRIVATE raftarium_proto raftarium_warnings)
target_precompile_headers(raftarium_messages PRIVATE ${RAFTARIUM_COMMON_HEADERS} <nlohmann/json.hpp> <proto/etcd/rpc.pb.h>
  <proto/raftarium/telemetry.pb.h>)
add_library(raftarium_services STATIC ${RAFTARIUM_EMPTY_SOURCE})
target_link_libraries(raftarium_services PRIVATE raftarium_proto_services raftarium_warnings)
target_precompile_headers(raftarium_services PRIVATE ${RAFTARIUM_COMMON_HEADERS} <nlohmann/json.hpp> <proto/etcd/rpc.pb.h>
  <proto/raftarium/telemetry.pb.h> <grpcpp/grpcpp.h> <grpcpp/generic/async_generic_service.h> <grpcpp/generic/generic_stub.h>)

# The groups, lowest first. tests/layers/check_layers.cmake says which may use which.
add_subdirectory(common)
add_subdirectory(server)
add_subdirectory(observe)
add_subdirectory(inspect)
add_subdirectory(control)
add_subdirectory(teaching)
add_subdirectory(web)
add_subdirectory(tools)
raftarium_unoptimized(raftarium_archive raftarium_classroom raftarium_course raftarium_ctl raftarium_exercise
  raftarium_laboratory raftarium_lesson raftarium_manual raftarium_page raftarium_schedule raftarium_vnc raftarium_yaml raftariumctl)
