// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/client/http_get.h"

#include "cluster/common/base/url.h"
#include "cluster/control/client/tls_client_internal.h"

#include <array>
#include <utility>

namespace raftarium::client {
namespace {

constexpr std::size_t kHttpResponseBytesMax = 16 << 20;

// With HTTP/1.0 the body is not chunked, and the server closes the connection at its end.
base::Result<std::string> bodyOf(const std::string& response, const std::string& what) {
    const std::size_t end = response.find("\r\n\r\n");
    const std::string status = response.substr(0, response.find("\r\n"));
    if (end == std::string::npos) return base::Error{base::Errc::unavailable, what + ": no response"};
    if (status.find(" 200 ") == std::string::npos) return base::Error{base::Errc::notFound, what + ": " + status};
    return response.substr(end + 4);
}

}  // namespace

base::Result<std::string> httpGet(const std::string& endpoint, const Credentials& credentials,
                                  const std::string& path) {
    const auto url = base::Url::parseEndpoint(endpoint);
    if (!url) return url.error();
    if (url->isUnix())
        return base::Error{base::Errc::unimplemented, endpoint + ": " + path + " cannot be fetched over a Unix socket"};
    const std::string target = url->address(), what = target + path;
    const ScopedSigpipeBlock guard;
    Bio connection = connectTo(target);
    if (!connection) return base::Error{base::Errc::unavailable, "cannot connect to " + target};
    const bool secure = url->isTls() || (credentials.given() && endpoint.find("://") == std::string::npos);
    SslSession session;
    if (secure) {
        const auto files = readPemFiles(credentials);
        if (!files) return files.error();
        TlsHandshake handshake =
            performHandshake(std::move(connection), hostOf(target), {*files, credentials.skipVerify}, Protocol::http1);
        if (!handshake.succeeded) return base::Error{base::Errc::unavailable, what + ": TLS handshake failed"};
        session = std::move(handshake.session);
    }
    const std::string request = "GET " + path + " HTTP/1.0\r\nHost: " + target + "\r\nConnection: close\r\n\r\n";
    const int size = static_cast<int>(request.size());
    const int sent =
        secure ? SSL_write(session.get(), request.data(), size) : BIO_write(connection.get(), request.data(), size);
    std::string response;
    std::array<char, 16'384> piece;
    for (int read = sent; read > 0 && response.size() < kHttpResponseBytesMax;) {
        read = secure ? SSL_read(session.get(), piece.data(), piece.size())
                      : BIO_read(connection.get(), piece.data(), piece.size());
        if (read > 0) response.append(piece.data(), static_cast<std::size_t>(read));
    }
    return bodyOf(response, what);
}

}  // namespace raftarium::client
