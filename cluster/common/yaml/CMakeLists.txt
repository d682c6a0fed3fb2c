raftarium_layer(yaml PRECOMPILED base DEPS raftarium_base $<IF:$<TARGET_EXISTS:yaml-cpp::yaml-cpp>,yaml-cpp::yaml-cpp,yaml-cpp> PRIVATE_DEPS absl::strings)

# raftarium_embed_files(LAYER FOLDER FUNCTION): the YAML files of resources/FOLDER become raftarium::LAYER::FUNCTION(). They are compiled
# separately, so that rebuilding after an edit takes about a second.
function(raftarium_embed_files layer folder function)
  set(script ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/embed_files.cmake)
  set(output ${CMAKE_CURRENT_BINARY_DIR}/embedded_${folder}.cpp)
  file(GLOB files CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/${folder}/*.yaml)
  add_custom_command(OUTPUT ${output}
    COMMAND ${CMAKE_COMMAND} -DFOLDER=${PROJECT_SOURCE_DIR}/resources/${folder} -DLAYER=${layer} -DFUNCTION=${function} -DOUTPUT=${output} -P ${script}
    DEPENDS ${files} ${script} VERBATIM)
  set_source_files_properties(${output} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
  target_sources(raftarium_${layer} PRIVATE ${output})
endfunction()
