// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/spec/paths.h"

#include "cluster/common/base/coding.h"
#include "cluster/control/fd.h"
#include "cluster/control/spec/data_home.h"

#include <openssl/sha.h>

#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <system_error>
#include <unistd.h>
#include <vector>

namespace raftarium::control {
namespace {

namespace fs = std::filesystem;

std::string environment(const char* name) {
    const char* value = std::getenv(name);
    return value != nullptr ? value : "";
}

bool isOurs(const struct stat& status) { return S_ISDIR(status.st_mode) && status.st_uid == ::geteuid(); }

base::Status makePrivateDirectory(const std::string& path) {
    if (::mkdir(path.c_str(), 0700) != 0 && errno != EEXIST) return ioError("cannot create directory " + path, errno);
    struct stat status {};
    if (::lstat(path.c_str(), &status) != 0) return ioError("cannot access " + path, errno);
    if (!isOurs(status)) {
        return base::sayError(
            base::Errc::ioError,
            {RAFTARIUM_TEXT("Control",
                            "{0} is not owned by the current user, so it is not a safe place for the nodes' sockets: "
                            "remove that directory, or set XDG_RUNTIME_DIR to a directory that you own"),
             {path}});
    }
    if ((status.st_mode & 077) == 0) return {};
    // Some file systems take the change and ignore it.
    if (::chmod(path.c_str(), 0700) != 0 || ::lstat(path.c_str(), &status) != 0 || (status.st_mode & 077) != 0)
        return ioError("cannot make " + path + " private", errno != 0 ? errno : EPERM);
    return {};
}

// Not every file system has sockets: those that other systems share with a virtual machine often have none.
base::Status trySocketIn(const std::string& directory) {
    const std::string path = directory + "/try";
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    std::memcpy(address.sun_path, path.c_str(), path.size() + 1);
    ::unlink(path.c_str());
    const Fd socket(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
    const bool bound = socket && ::bind(socket.get(), reinterpret_cast<sockaddr*>(&address), sizeof address) == 0;
    const int reason = errno;
    ::unlink(path.c_str());
    return bound ? base::Status() : base::Status(ioError("cannot create a socket in " + directory, reason));
}

// Where the user's programs may put such things until the last logout; empty if there is no such place, or if it is
// another user's, as after `su`.
std::string runtimeDirectory() {
    std::string path = environment("XDG_RUNTIME_DIR");
    struct stat status {};
    const bool usable = !path.empty() && path.front() == '/' && ::stat(path.c_str(), &status) == 0 && isOurs(status);
    return usable ? path : std::string();
}

std::string shortHash(const std::string& text) {
    unsigned char digest[SHA_DIGEST_LENGTH];
    SHA1(reinterpret_cast<const unsigned char*>(text.data()), text.size(), digest);
    std::uint64_t head = 0;
    for (int i = 0; i < 6; ++i) head = head << 8 | digest[i];
    return base::hexId(head);
}

bool isPlainUrlCharacter(char character) {
    return static_cast<unsigned char>(character) > ' ' && std::strchr("?#%,\x7F", character) == nullptr;
}

base::Result<std::string> directoryForSockets(const std::string& clusterDirectory, std::string_view longestName) {
    const std::string runtime = runtimeDirectory();
    std::vector<std::string> parents{"/tmp/raftarium-" + std::to_string(::geteuid())};
    if (!runtime.empty()) parents.push_back(runtime + "/raftarium");
    base::Status problem;
    const auto usable = [&](const std::string& directory, const base::Status& parent) {
        if (directory.size() + longestName.size() > kSocketPathMax) return false;
        if (!std::ranges::all_of(directory, isPlainUrlCharacter)) return false;
        base::Status made = parent ? makePrivateDirectory(directory) : parent;
        if (made) made = trySocketIn(directory);
        if (!made) problem = made;
        return made.ok();
    };
    const std::string own = clusterDirectory + "/run";
    if (usable(own, {})) return own;
    for (const std::string& parent : parents) {
        const std::string directory = parent + "/" + shortHash(clusterDirectory);
        if (usable(directory, makePrivateDirectory(parent))) return directory;
    }
    return problem.error();
}

}  // namespace

std::string clustersDirectory() {
    std::string data = environment("XDG_DATA_HOME");
    if (data.empty() || data.front() != '/') data = environment("HOME") + "/.local/share";
    return data + "/raftarium/clusters";
}

base::Status checkDataHome() {
    if (environment("XDG_DATA_HOME").starts_with('/') || !environment("HOME").empty()) return {};
    // Earlier versions created /.local/share when root ran them without HOME. Those clusters remain usable.
    if (::access(clustersDirectory().c_str(), W_OK) == 0) return {};
    return base::sayError(base::Errc::unavailable,
                          {RAFTARIUM_TEXT("Control",
                                          "cannot locate the cluster directory because HOME is not set: set HOME or "
                                          "XDG_DATA_HOME to the absolute path of a writable directory"),
                           {}});
}

base::Status makeClustersDirectory() {
    if (auto checked = checkDataHome(); !checked) return checked;
    return makeDirectory(clustersDirectory());
}

base::Status checkClusterName(const std::string& name) {
    const bool characters = name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string::npos;
    if (!name.empty() && name.size() <= 40 && characters && name.front() != '-') return {};
    return base::sayError(
        base::Errc::invalidArgument,
        {RAFTARIUM_TEXT("Control",
                        "cluster name \"{0}\": use 1 to 40 characters from a-z, 0-9 and '-', not starting with '-'"),
         {name.substr(0, 60)}});
}

std::string clusterDirectory(const std::string& name) { return clustersDirectory() + "/" + name; }

std::string unusedClusterName(const std::string& stem) {
    std::string name = stem;
    std::error_code error;
    for (int number = 2; std::filesystem::exists(clusterDirectory(name), error); ++number)
        name = stem + "-" + std::to_string(number);
    return name;
}

std::string specFile(const std::string& clusterDirectory) { return clusterDirectory + "/cluster.json"; }
std::string lockFile(const std::string& clusterDirectory) { return clusterDirectory + "/lock"; }
std::string logFile(const std::string& clusterDirectory, const std::string& node) {
    return clusterDirectory + "/logs/" + node + ".log";
}

std::string proxyLogFile(const std::string& clusterDirectory, const std::string& node) {
    return logFile(clusterDirectory, node + ".proxy");
}

base::Result<std::string> socketDirectory(const std::string& clusterDirectory) {
    return directoryForSockets(clusterDirectory, "/supervisor");
}

base::Result<std::string> notesDirectory(const std::string& clusterDirectory) {
    return directoryForSockets(clusterDirectory, "/0123456789abcdef.notes");
}

base::Result<std::string> privateClientUrl(const std::string& clusterDirectory) {
    const auto directory = socketDirectory(clusterDirectory);
    if (!directory) return directory.error();
    return "unix://" + *directory + "/api.sock";
}

base::Status makeDirectory(const std::string& path) {
    std::error_code error;
    const fs::path parent = fs::path(path).parent_path();
    if (!parent.empty() && !fs::exists(parent, error)) {
        if (auto made = makeDirectory(parent.string()); !made) return made;
    }
    if (::mkdir(path.c_str(), 0700) == 0 || errno == EEXIST) return {};
    return ioError("cannot create directory " + path, errno);
}

base::Text textOf(const base::Error& error) {
    return error.said ? *error.said : base::Text{RAFTARIUM_TEXT("Control", "{0}"), {error.text}};
}

base::Error ioError(const std::string& what, int errorNumber) {
    const auto code = errorNumber == ENOSPC || errorNumber == EDQUOT ? base::Errc::noSpace : base::Errc::ioError;
    return {code, what + ": " + std::generic_category().message(errorNumber)};
}

std::uint64_t diskUse(const std::string& directory) {
    std::uint64_t bytes = 0;
    std::error_code error;
    for (fs::recursive_directory_iterator it(directory, fs::directory_options::skip_permission_denied, error), end;
         !error && it != end; it.increment(error)) {
        struct stat status {};
        // Files come and go while a cluster runs; one that is gone uses nothing.
        if (::lstat(it->path().c_str(), &status) == 0) bytes += static_cast<std::uint64_t>(status.st_blocks) * 512;
    }
    return bytes;
}

}  // namespace raftarium::control
