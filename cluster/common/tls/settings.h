// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// TLS of a listening side, as etcd's flags say it. Names of files, not their contents: they are read again when they
// change, so that renewed certificates need no restart.
#pragma once

#include <string>
#include <vector>

namespace raftarium::tls {

struct Settings {
    std::string certFile;       // --cert-file: the certificate, then those that issued it
    std::string keyFile;        // --key-file
    std::string trustedCaFile;  // --trusted-ca-file: who may issue the certificates of clients
    std::string crlFile;        // --client-crl-file: certificates that were revoked
    bool clientCertAuth = false;
    std::vector<std::string> allowedCommonNames;  // of the other side; empty = any
    std::vector<std::string> allowedHostnames;    // of the other side; empty = any
    bool autoTls = false;                         // a certificate of our own is made where none is given
    int selfSignedValidityYears = 1;
    std::vector<std::string> cipherSuites;  // Go's names, for TLS 1.2; empty = the defaults
    std::string minVersion = "TLS1.2";      // TLS1.2 or TLS1.3
    std::string maxVersion;                 // empty = the newest

    bool given() const { return autoTls || !certFile.empty() || !keyFile.empty(); }
    friend bool operator==(const Settings&, const Settings&) = default;
};

}  // namespace raftarium::tls
