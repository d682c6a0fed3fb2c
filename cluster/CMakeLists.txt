# Headers precompiled for the layers that see protocol messages, and for those that see gRPC.
add_library(raftarium_messages STATIC ${RAFTARIUM_EMPTY_SOURCE})
target_link_libraries(raftarium_messages PRIVATE raftarium_proto raftarium_warnings)
target_precompile_headers(raftarium_messages PRIVATE ${RAFTARIUM_COMMON_HEADERS} <nlohmann/json.hpp> <proto/etcd/rpc.pb.h>
  <proto/raftarium/telemetry.pb.h>)
add_library(raftarium_services STATIC ${RAFTARIUM_EMPTY_SOURCE})
target_link_libraries(raftarium_services PRIVATE raftarium_proto_services raftarium_warnings)
target_precompile_headers(raftarium_services PRIVATE ${RAFTARIUM_COMMON_HEADERS} <nlohmann/json.hpp> <proto/etcd/rpc.pb.h>
  <proto/raftarium/telemetry.pb.h> <grpcpp/grpcpp.h> <grpcpp/generic/async_generic_service.h> <grpcpp/generic/generic_stub.h>)

# In the order of the layers: each links only to those above it.
add_subdirectory(base)
add_subdirectory(archive)
add_subdirectory(yaml)
add_subdirectory(tls)
add_subdirectory(raft)
add_subdirectory(mvcc)
add_subdirectory(auth)
add_subdirectory(telemetry)
add_subdirectory(wire)
add_subdirectory(storage)
add_subdirectory(node)
add_subdirectory(rpc)
add_subdirectory(observe)
add_subdirectory(schedule)
add_subdirectory(page)
add_subdirectory(inspect)
add_subdirectory(client)
add_subdirectory(evidence)
add_subdirectory(proxy)
add_subdirectory(load)
add_subdirectory(control)
add_subdirectory(laboratory)
add_subdirectory(lesson)
add_subdirectory(exercise)
add_subdirectory(course)
add_subdirectory(tools)
raftarium_unoptimized(raftarium_archive raftarium_course raftarium_ctl raftarium_exercise raftarium_laboratory raftarium_lesson
  raftarium_manual raftarium_page raftarium_schedule raftarium_yaml raftariumctl)

# std::holds_alternative of libstdc++ 12 finds a type's index with a loop. For a variant as large as a telemetry event, Clang would
# run that loop at every call, which slows down the app's frames by a tenth.
include(CheckCXXCompilerFlag)
set(fold_long_loops -mllvm=-unroll-max-iteration-count-to-analyze=64)
check_cxx_compiler_flag(${fold_long_loops} RAFTARIUM_FOLDS_LONG_LOOPS)
if(RAFTARIUM_FOLDS_LONG_LOOPS)
  target_compile_options(raftarium_node PRIVATE ${fold_long_loops})
  target_compile_options(raftarium_observe PRIVATE ${fold_long_loops})
endif()
