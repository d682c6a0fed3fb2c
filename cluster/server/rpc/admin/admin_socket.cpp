// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/admin/admin_socket.h"

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <system_error>
#include <unistd.h>

namespace raftarium::rpc {
namespace {

// `subject` is a flag and its value.
base::Error refuse(const std::string& subject, const std::string& why) {
    return {base::Errc::invalidArgument, subject + ": " + why, 0};
}

bool someoneListens(const std::string& path) {
    const int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (fd < 0) return true;
    sockaddr_un address = {};
    address.sun_family = AF_UNIX;
    std::memcpy(address.sun_path, path.c_str(), path.size() + 1);
    const bool connected = connect(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
    close(fd);
    return connected;
}

base::Status checkDirectory(const std::string& subject, const std::string& directory) {
    std::error_code error;
    std::filesystem::create_directories(std::filesystem::path(directory).parent_path(), error);
    // Members that start together may share the directory: one of them makes it, the others find it.
    if (mkdir(directory.c_str(), 0700) != 0 && errno != EEXIST) {
        return refuse(subject, "cannot create the directory " + directory + ": " + std::strerror(errno));
    }
    struct stat info = {};
    if (lstat(directory.c_str(), &info) != 0) return refuse(subject, directory + ": " + std::strerror(errno));
    if (!S_ISDIR(info.st_mode)) return refuse(subject, directory + " is not a directory");
    if (info.st_uid != geteuid()) {
        return refuse(subject, directory + " belongs to another user; choose a directory that you own");
    }
    if ((info.st_mode & 077) != 0) {
        return refuse(subject,
                      directory + " is accessible to other users; make it private with: chmod 700 " + directory);
    }
    return {};
}

}  // namespace

base::Status prepareAdminSocket(const std::string& path) {
    return preparePrivateSocket("--admin-socket " + path, path);
}

base::Status preparePrivateSocket(const std::string& subject, const std::string& path) {
    if (path.empty() || path.front() != '/') return refuse(subject, "the path must be absolute");
    if (path.size() > kSocketPathBytesMax) {
        return refuse(subject, "the path is " + std::to_string(path.size()) +
                                   " bytes long, but a socket path is limited to " +
                                   std::to_string(kSocketPathBytesMax) + "; choose a shorter one");
    }
    const std::string directory = std::filesystem::path(path).parent_path().string();
    if (base::Status checked = checkDirectory(subject, directory); !checked) return checked;
    struct stat info = {};
    if (lstat(path.c_str(), &info) != 0) return {};
    if (!S_ISSOCK(info.st_mode)) return refuse(subject, "the path exists and is not a socket");
    if (someoneListens(path)) return refuse(subject, "another process is already listening on it");
    if (unlink(path.c_str()) != 0)
        return refuse(subject, std::string("cannot remove the old socket: ") + std::strerror(errno));
    return {};
}

}  // namespace raftarium::rpc
