// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/client/tls_sample.h"

#include "cluster/control/client/tls_client_internal.h"

#include <utility>

namespace raftarium::client {

base::Result<TlsSample> sampleTls(const std::string& target, const Credentials& credentials,
                                  const std::string& plaintext) {
    const auto files = readPemFiles(credentials);
    if (!files) return files.error();
    const ScopedSigpipeBlock guard;
    Bio connection = connectTo(target);
    if (!connection) return base::Error{base::Errc::unavailable, "cannot connect to " + target};
    const auto [session, succeeded] =
        performHandshake(std::move(connection), hostOf(target), {*files, credentials.skipVerify}, Protocol::http2);
    if (!succeeded) return base::Error{base::Errc::unavailable, target + ": TLS handshake failed"};
    BIO* const memory = BIO_new(BIO_s_mem());
    SSL_set0_wbio(session.get(), memory);  // the session owns it
    if (SSL_write(session.get(), plaintext.data(), static_cast<int>(plaintext.size())) <= 0)
        return base::Error{base::Errc::unavailable, target + ": cannot encrypt a sample"};
    std::string record(BIO_ctrl_pending(memory), '\0');
    BIO_read(memory, record.data(), static_cast<int>(record.size()));
    return TlsSample{SSL_get_version(session.get()), std::move(record)};
}

}  // namespace raftarium::client
