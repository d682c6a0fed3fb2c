// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The files of Settings, and what OpenSSL makes of them. For the sources of this layer.
#pragma once

#include "cluster/common/tls/openssl_types_internal.h"
#include "cluster/common/tls/settings.h"

#include <array>
#include <string>
#include <vector>

namespace raftarium::tls {

// The flag and the path of each file, in the order of FileContents; an empty path is a file that is not used.
struct NamedFile {
    const char* flag;
    std::string path;
};
inline constexpr std::size_t kFileCount = 4;
using NamedFiles = std::array<NamedFile, kFileCount>;
NamedFiles filesOf(const Settings& settings);

struct FileContents {
    std::string certificate, key, trustedCa, revocations;
};
// Errors name the flag, the file and the reason.
base::Result<FileContents> readFiles(const NamedFiles& files);

// Whether the settings fit each other, apart from the files. With `autoTls` certificates may be left out.
base::Status checkSettings(const Settings& settings);

// Whether the handshake asks the client for a certificate; then it fails without one.
bool asksForCertificate(const Settings& settings);

struct SslContext {
    SslContextPtr context;
    std::vector<RevocationListPtr> revocations;
    std::vector<std::string> warnings;  // certificates outside of their time
};
// From settings that were checked. `http2` as in ServerContext::create().
base::Result<SslContext> makeSslContext(const Settings& settings, bool http2, const FileContents& contents);
// For the calling side. `checksServers`: their certificates must be of the trusted authorities.
base::Result<SslContextPtr> makeClientSslContext(const Settings& settings, const FileContents& contents,
                                                 bool checksServers);

}  // namespace raftarium::tls
