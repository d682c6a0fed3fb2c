// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/tools/ctl/ctl_exit.h"

#include "cluster/common/base/api_error.h"

#include <utility>

namespace raftarium::tools {
namespace {

// Error::api values for errors created here. They encode the exit code, and are lower than any code of the other
// layers.
constexpr int kUsage = -1000, kFailure = -2000, kProgram = -3000, kRoom = 1000;

bool isOf(const base::Error& error, int kind) { return error.api <= kind && error.api > kind - kRoom; }

}  // namespace

Program programFromPath(std::string_view path) {
    const std::string_view name = path.substr(path.rfind('/') + 1);
    if (name == "etcdctl") return Program::etcdctl;
    return name == "etcdutl" ? Program::etcdutl : Program::raftariumctl;
}

const char* nameOf(Program program) {
    static constexpr const char* kNames[] = {"raftariumctl", "etcdctl", "etcdutl"};
    return kNames[static_cast<std::size_t>(program)];
}

base::Error usage(const std::string& text, Exit exit) {
    return {base::Errc::invalidArgument, text, kUsage - static_cast<int>(exit)};
}

bool isUsage(const base::Error& error) { return isOf(error, kUsage); }

base::Error exitingWith(base::Error error, Exit exit) {
    error.api = kFailure - static_cast<int>(exit);
    return error;
}

base::Error programEnded(int code, const std::string& text) {
    return {base::Errc::aborted, text, kProgram - (code & 0xff)};
}

int exitCode(const base::Error& error, Program program) {
    if (isOf(error, kProgram)) return kProgram - error.api;
    if (program == Program::raftariumctl) return isUsage(error) ? 2 : 1;
    if (isUsage(error)) return kUsage - error.api;
    if (base::isApiError(error, base::ApiError::authFailed)) return static_cast<int>(Exit::noConnection);
    return isOf(error, kFailure) ? kFailure - error.api : static_cast<int>(Exit::failed);
}

}  // namespace raftarium::tools
