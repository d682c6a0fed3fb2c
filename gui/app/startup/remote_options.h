// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file parses the command-line options that name a running cluster: --connect, --join and their credentials.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/credentials.h"
#include "cluster/control/spec/tls_files.h"

#include <QString>

#include <string>
#include <vector>

class QCommandLineParser;

namespace raftarium::gui {

struct RemoteOptions {
    std::vector<std::string> connect;  // client URLs of a cluster to connect to
    QString join;                      // client URLs of a cluster to join as a learner
    client::Credentials credentials;   // for either of them
    // The remaining options are only for joining.
    tls::CertificateFiles peerFiles;
    QString peerCaFile, peerUrl;
    bool yes = false;  // skips the confirmation
};

// An error names the options that contradict each other.
base::Status parseRemoteOptions(const QCommandLineParser& parser, RemoteOptions& options);

}  // namespace raftarium::gui
