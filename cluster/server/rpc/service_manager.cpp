// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/service_manager.h"

#include <cerrno>
#include <cstddef>
#include <cstdlib>
#include <cstring>
#include <string>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

namespace raftarium::rpc {

base::Status notifyServiceManager(std::string_view state) {
    const char* name = std::getenv("NOTIFY_SOCKET");
    if (name == nullptr || *name == '\0') return {};
    const std::size_t size = std::strlen(name);
    sockaddr_un address = {};
    address.sun_family = AF_UNIX;
    if ((name[0] != '/' && name[0] != '@') || size >= sizeof address.sun_path) {
        return base::Error{base::Errc::invalidArgument,
                           "NOTIFY_SOCKET is " + std::string(name) +
                               ", but it must be an absolute path or @NAME, and shorter than " +
                               std::to_string(sizeof address.sun_path) + " characters"};
    }
    std::memcpy(address.sun_path, name, size);
    if (name[0] == '@') address.sun_path[0] = '\0';
    const auto length = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + size);

    const int descriptor = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    const bool sent = descriptor >= 0 &&
                      sendto(descriptor, state.data(), state.size(), MSG_NOSIGNAL,
                             reinterpret_cast<const sockaddr*>(&address), length) == static_cast<ssize_t>(state.size());
    const std::string why = sent ? std::string() : std::strerror(errno);
    if (descriptor >= 0) close(descriptor);
    if (sent) return {};
    return base::Error{base::Errc::ioError, "cannot notify the service manager at " + std::string(name) + ": " + why};
}

}  // namespace raftarium::rpc
