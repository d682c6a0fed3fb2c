// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/listen_check.h"

#include "cluster/common/base/url.h"
#include "cluster/common/tls/server_context.h"
#include "cluster/server/rpc/edge/listen_sockets.h"

#include <cerrno>
#include <cstring>
#include <sys/stat.h>
#include <unistd.h>
#include <utility>

namespace raftarium::rpc {
namespace {

base::Error cannotListen(const std::string& why) { return {base::Errc::unavailable, "cannot listen: " + why}; }

base::Status checkPort(const base::Url& url, bool reusePort) {
    const auto sockets = listenOn(url, {.reusePort = reusePort});
    if (!sockets) return sockets.error();
    for (const ListenSocket& each : *sockets) close(each.socket);
    return {};
}

bool answers(const std::string& path) {
    const auto address = SocketAddress::ofPath(path);
    const int fd = address ? socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0) : -1;
    if (fd < 0) return false;
    const bool connected = connect(fd, address->get(), address->length) == 0 || errno == EAGAIN;
    close(fd);
    return connected;
}

base::Status checkSocket(const std::string& path) {
    struct stat info = {};
    if (lstat(path.c_str(), &info) == 0) {
        if (!S_ISSOCK(info.st_mode)) return cannotListen("the path exists and is not a socket");
        if (answers(path))
            return cannotListen(std::strerror(EADDRINUSE) + std::string(" (is another process using this address?)"));
    }
    const std::size_t slash = path.rfind('/');
    const std::string directory = slash == std::string::npos ? "." : path.substr(0, slash + 1);
    if (access(directory.c_str(), W_OK | X_OK) != 0)
        return base::Error{base::Errc::ioError,
                           "cannot listen: directory " + directory + " cannot be used: " + std::strerror(errno)};
    return {};
}

}  // namespace

base::Status checkListenable(const std::string& flag, const std::string& url, const tls::Settings& tls,
                             bool reusePort) {
    const base::Result<base::Url> parsed = base::Url::parse(url);
    if (!parsed) return base::Error{base::Errc::invalidArgument, flag + ": " + parsed.error().text};
    if (parsed->isTls() && !tls.given())
        return base::Error{base::Errc::invalidArgument,
                           flag + " " + url + ": requires --cert-file and --key-file, or --auto-tls"};
    const base::Status free = parsed->isUnix() ? checkSocket(parsed->host) : checkPort(*parsed, reusePort);
    if (free) return {};
    return base::Error{free.error().code, flag + " " + url + ": " + free.error().text};
}

base::Status checkClientListeners(const node::Config& config) {
    bool secure = false;
    for (const auto& [flag, urls] : {std::pair{"--listen-client-urls", &config.listenClientUrls},
                                     std::pair{"--listen-client-http-urls", &config.listenClientHttpUrls},
                                     std::pair{"--listen-metrics-urls", &config.listenMetricsUrls}}) {
        for (const std::string& url : *urls) {
            if (base::Status free = checkListenable(flag, url, config.clientTls, config.socketReusePort); !free)
                return free;
            secure = secure || base::Url::parse(url)->isTls();
        }
    }
    return secure ? tls::ServerContext::check(config.clientTls) : base::Status();
}

}  // namespace raftarium::rpc
