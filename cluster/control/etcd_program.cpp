// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/etcd_program.h"

#include "cluster/common/base/version.h"
#include "cluster/control/fd.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/supervisor/launcher.h"
#include "cluster/control/supervisor/node_command.h"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <fcntl.h>
#include <filesystem>
#include <future>

namespace raftarium::control {
namespace {

constexpr std::chrono::seconds kEtcdVersionTimeout{10};
constexpr base::MinorVersion kOldestEtcd{3, 4}, kNewestEtcd{3, 7};
constexpr std::int64_t kEtcdElectionTicksMin = 5;
constexpr std::int64_t kEtcdHeartbeatMinMs = 10;  // the limit of checkPace()

// A shell does not expand "~" in --flag=~/path, and neither does a text field.
std::string expandHomeDirectory(const std::string& path) {
    const char* const home = std::getenv("HOME");
    return home != nullptr && (path == "~" || path.starts_with("~/")) ? home + path.substr(1) : path;
}

// Returns the start of the output. A pipe bounds the output of a program that never stops printing.
base::Result<std::string> readVersionOutput(const std::string& program) {
    int ends[2];
    if (::pipe2(ends, O_CLOEXEC | O_NONBLOCK) != 0) return ioError("cannot create a pipe", errno);
    const Fd reader(ends[0]), writer(ends[1]);
    std::promise<void> exited;
    Command command;
    command.program = program;
    command.arguments = {"--version"};
    command.environment = nodeEnvironment();
    command.outputFile = "/proc/self/fd/" + std::to_string(writer.get());
    command.onExited = [&exited](int, int) { exited.set_value(); };
    const std::future<void> done = exited.get_future();
    Launcher launcher;  // kills the program if it is still running on return
    if (auto launched = launcher.launch(std::move(command)); !launched) return launched.error();
    if (done.wait_for(kEtcdVersionTimeout) != std::future_status::ready)
        return base::sayError(
            base::Errc::timeout,
            {RAFTARIUM_TEXT("Control", "{0} did not print its version within {1} s: check that the program is etcd"),
             {program, kEtcdVersionTimeout.count()}});
    std::string output(4096, '\0');
    output.resize(static_cast<std::size_t>(std::max<ssize_t>(::read(reader.get(), output.data(), output.size()), 0)));
    return output;
}

// Returns "3.5.16" for "etcd Version: 3.5.16". raftarium-node prints that line too, followed by its own version.
std::string parseEtcdVersion(const std::string& output) {
    constexpr std::string_view kLabel = "etcd Version: ";
    const std::size_t label = output.find(kLabel);
    if (label == std::string::npos || output.find("Raftarium version: ") != std::string::npos) return {};
    const std::size_t begin = label + kLabel.size();
    return output.substr(begin, output.find_first_of(" \r\n", begin) - begin);
}

}  // namespace

base::Result<std::string> findEtcdProgram(const std::string& given) {
    namespace fs = std::filesystem;
    std::error_code error;
    fs::path path = expandHomeDirectory(given);
    const bool isBareName = !path.has_parent_path();
    if (given.empty() || (isBareName && !isProgram(path) && !isProgram(path / "etcd"))) {
        const auto found = findProgram(given.empty() ? "etcd" : given.c_str());
        if (found)
            path = *found;
        else if (given.empty())
            return base::sayError(base::Errc::notFound,
                                  {RAFTARIUM_TEXT("Control",
                                                  "etcd was not found on the PATH: install it (Debian package "
                                                  "etcd-server), or give its path with --etcd-program"),
                                   {}});
        else if (!fs::exists(path, error))
            return found;
    }
    path = fs::absolute(fs::is_directory(path, error) ? path / "etcd" : path, error);
    // Symbolic links are kept, because a package manager may retarget them. Only ".." needs them resolved.
    const bool goesUp = std::find(path.begin(), path.end(), "..") != path.end();
    path = goesUp ? fs::weakly_canonical(path.parent_path(), error) / path.filename() : path.lexically_normal();
    if (isProgram(path)) return path.string();
    if (!fs::exists(path, error))
        return base::sayError(base::Errc::notFound,
                              {RAFTARIUM_TEXT("Control", "the etcd program {0} does not exist"), {path.string()}});
    return base::sayError(
        base::Errc::invalidArgument,
        {RAFTARIUM_TEXT("Control", "the etcd program {0} is not an executable file"), {path.string()}});
}

base::Result<std::string> etcdVersion(const std::string& program) {
    const auto path = findEtcdProgram(program);
    if (!path) return path;
    const auto output = readVersionOutput(*path);
    if (!output) return output;
    std::string version = parseEtcdVersion(*output);
    const auto minor = base::parseMinorVersion(version);
    if (!minor)
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT("Control", "{0} is not the etcd server: choose the program that is usually named etcd"),
             {*path}});
    if (*minor < kOldestEtcd)
        return base::sayError(
            base::Errc::unimplemented,
            {RAFTARIUM_TEXT("Control", "{0} is etcd {1}, which Raftarium cannot run: use etcd 3.4 or newer"),
             {*path, version}});
    return version;
}

std::optional<base::Text> untestedEtcdWarning(const std::string& version) {
    if (base::parseMinorVersion(version) <= kNewestEtcd) return std::nullopt;
    return base::Text{
        RAFTARIUM_TEXT("Control", "etcd {0} is newer than the tested releases, so the inferred state may be wrong"),
        {version}};
}

base::Status checkMixesWithRaftarium(const std::string& version) {
    if (base::parseMinorVersion(version) < base::MinorVersion{3, 7}) return {};
    return base::sayError(base::Errc::unimplemented,
                          {RAFTARIUM_TEXT("Control",
                                          "etcd {0} cannot run in a mixed cluster, because Raftarium nodes act as etcd "
                                          "3.5: run etcd on all nodes, or use etcd 3.4 to 3.6"),
                           {version}});
}

void adaptEtcdFlags(const std::string& version, std::vector<std::string>& flags) {
    constexpr std::string_view kOldPrefix = "--experimental-";
    if (base::parseMinorVersion(version) < base::MinorVersion{3, 6}) return;
    for (std::string& flag : flags)
        if (flag.starts_with(kOldPrefix)) flag.replace(0, kOldPrefix.size(), "--");
}

PaceSpec etcdPace(const PaceSpec& pace) {
    const std::int64_t heartbeatMs =
        std::max(std::min(pace.heartbeatMs, pace.electionMs / kEtcdElectionTicksMin), kEtcdHeartbeatMinMs);
    const std::int64_t ticks = std::max(pace.electionMs / heartbeatMs, kEtcdElectionTicksMin);
    return {heartbeatMs, ticks * heartbeatMs, pace.linkDelayMs};
}

}  // namespace raftarium::control
