// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The program, environment and output of one node.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/spec/cluster_spec.h"

#include <cstdint>
#include <string>
#include <vector>

namespace raftarium::control {

// The given path, or raftarium-node beside the running program, or in $RAFTARIUM_BIN. The error says where it was
// sought.
base::Result<std::string> findNodeProgram(const std::string& given);

// raftarium-node-mutant, whose members lack a rule of Raft: beside the given raftarium-node.
base::Result<std::string> findMutantProgram(const std::string& nodeProgram);

// Returns raftariumctl next to the running program, next to the given raftarium-node, or in $RAFTARIUM_BIN.
base::Result<std::string> findCtlProgram(const std::string& nodeProgram);

bool isProgram(const std::string& path);  // an executable regular file

// A program of another engine, on the path.
base::Result<std::string> findProgram(const char* name);

// Ours without ETCD_*: such a variable would change what the flags leave out.
std::vector<std::string> nodeEnvironment();
// The same without ETCDCTL_*, for raftariumctl.
std::vector<std::string> toolEnvironment();

// Makes a file ready for the output of another start, and says where in it that will begin. What earlier starts said
// stays before it; a file that has grown beyond a mebibyte becomes n1.log.1, that one n1.log.2, up to n1.log.3.
base::Result<std::uint64_t> beginLog(const std::string& path);
std::string readTail(const std::string& path, std::size_t bytes);
// The last line behind `begin` that is not blank, at most 200 bytes.
std::string lastLine(const std::string& path, std::uint64_t begin);

struct ProcessExit {
    int code = 0, signal = 0;
    std::string message;  // the reason that the process printed, if any
};
// `begin` is the offset in `logFile` where this run's output starts.
ProcessExit readExit(int exitCode, int signal, const std::string& logFile, std::uint64_t begin);

// Returns "exited with code 1: <message>", "killed (SIGKILL)", "stopped" or "stopped: <message>".
base::Text exitText(const ProcessExit& exit);

}  // namespace raftarium::control
