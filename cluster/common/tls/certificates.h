// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Making certificates: an authority (CA) with its key, certificates that it issues to servers and clients, and the list
// of those that it revoked. Keys are ECDSA P-256, files are PEM, and only their owner may read them (0600).
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/common/base/result.h"

#include <memory>
#include <string>
#include <vector>

namespace raftarium::tls {

// Where a certificate and its key are.
struct CertificateFiles {
    std::string certFile;
    std::string keyFile;
};

struct CertificateSpec {
    std::string commonName;  // the user whom it stands for, or the name of the server
    std::vector<std::string>
        hosts;  // names and IP addresses of a server; a host name as "localhost" or "*.example.org"
    bool forServers = false;
    bool forClients = false;
    // Wall-clock times since 1970-01-01 UTC, whole seconds count. 0: now, and `validDays` after `notBefore`.
    base::Nanoseconds notBefore = 0;
    base::Nanoseconds notAfter = 0;
    int validDays = 365;
};

// A certificate and its key, in PEM.
struct IssuedCertificate {
    std::string certificate;  // with those of its issuers behind it where a client may lack them
    std::string key;
    std::string serial;  // hexadecimal, upper case, as openssl prints it

    // Writes both, the key first. Their directory must be there. Errors name the file.
    base::Status write(const CertificateFiles& files) const;
};

class CertificateAuthority {
public:
    // A new one with a certificate of its own.
    static base::Result<CertificateAuthority> make(const std::string& commonName, int validDays = 3650);
    // Errors name the file.
    static base::Result<CertificateAuthority> load(const CertificateFiles& files);
    ~CertificateAuthority();
    CertificateAuthority(CertificateAuthority&& other) noexcept;
    CertificateAuthority& operator=(CertificateAuthority&& other) noexcept;

    base::Status write(const CertificateFiles& files) const;
    const std::string& certificate() const;                   // PEM: what --trusted-ca-file and --cacert take
    bool hasIssued(const std::string& certificatePem) const;  // the signature is of this one's key

    // Another authority that this one vouches for. The certificates that it issues carry its own behind them.
    base::Result<CertificateAuthority> issueAuthority(const std::string& commonName, int validDays = 3650) const;
    base::Result<IssuedCertificate> issue(const CertificateSpec& spec) const;
    // A certificate revocation list in PEM, with these serial numbers (IssuedCertificate::serial).
    base::Result<std::string> revocationList(const std::vector<std::string>& serials) const;

private:
    struct Parts;
    explicit CertificateAuthority(std::unique_ptr<Parts> parts);
    std::unique_ptr<Parts> m_parts;
};

// A certificate that stands for itself: its file is also what its clients trust.
base::Result<IssuedCertificate> makeSelfSigned(const CertificateSpec& spec);

// The certificate of --auto-tls: cert.pem and key.pem in `directory`, for servers and clients. They are made, with the
// directory, if they are not there, do not fit together, have expired or are not for all `hosts`; otherwise they stay
// as they are. An empty host, 0.0.0.0 or :: stands for this machine: localhost, 127.0.0.1 and ::1.
base::Result<CertificateFiles> selfSignedIn(const std::string& directory, const std::vector<std::string>& hosts,
                                            int validYears);

// What a certificate says, for tests and for people. The first one of the PEM text counts.
struct CertificateInfo {
    std::string commonName;
    std::string issuerCommonName;
    std::string serial;
    std::vector<std::string> dnsNames;
    std::vector<std::string> addresses;  // as text
    base::Nanoseconds notBefore = 0;     // since 1970-01-01 UTC
    base::Nanoseconds notAfter = 0;
};
base::Result<CertificateInfo> describeCertificate(const std::string& pem);

// Says why clients would reject this certificate for a server at `host`. An empty host is not checked.
enum class ServerCertificateProblem : std::uint8_t { none, notForServers, otherHost };
base::Result<ServerCertificateProblem> checkServerCertificate(const std::string& certFile, const std::string& host);
// The key is that of the certificate; false also where one of the files cannot be read.
bool belongTogether(const CertificateFiles& files);

}  // namespace raftarium::tls
