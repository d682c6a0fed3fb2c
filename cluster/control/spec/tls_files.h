// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The certificates of a cluster with TLS. They are in the cluster's directory, so that it can be moved:
//
//   tls/ca.crt      ca.key        the cluster's own CA, which issues the others
//   tls/n1.crt      n1.key        of the member n1: for localhost, 127.0.0.1 and ::1
//   tls/client.crt  client.key    of the clients: the app, raftariumctl, and whoever is given these files
//   tls/peers/ca.crt    ca.key    a CA for the members alone: what it has issued opens their peer ports
//   tls/peers/n1.crt    n1.key    with which n1 reaches the other members and answers them
//
// Keys have the mode 0600. All are PEM.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/common/tls/certificates.h"
#include "cluster/control/spec/cluster_spec.h"

#include <string>

namespace raftarium::control {

tls::CertificateFiles caFiles(const std::string& clusterDirectory);
tls::CertificateFiles clientFiles(const std::string& clusterDirectory);
tls::CertificateFiles memberFiles(const std::string& clusterDirectory, const std::string& node);
tls::CertificateFiles peerCaFiles(const std::string& clusterDirectory);
tls::CertificateFiles peerFiles(const std::string& clusterDirectory, const std::string& node);

// A certificate that expires within this time is made anew when a member starts.
inline constexpr int kRenewedBeforeDays = 30;

// Makes what is missing, expires soon, is not valid yet (the clock was ahead when it was made) or was left half made. A
// new CA issues all others anew. A file that is there and cannot be read is an error: somebody's own certificates are
// not replaced. Does nothing where TLS is off, and in a cluster of others that was joined, whose certificates are
// theirs. Running members of Raftarium read the new files by themselves; clients read them when they are made.
base::Status ensureCertificates(const ClusterSpec& spec);

}  // namespace raftarium::control
