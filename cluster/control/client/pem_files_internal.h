// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the files of Credentials hold. Internal to this layer.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/credentials.h"

#include <string>

namespace raftarium::client {

// In PEM, empty where no file is named.
struct PemFiles {
    std::string ca, cert, key;
};

// Reads and checks them: each holds what it should, and the key is that of the certificate. The errors begin as
// etcdctl's do and name the file. The CA's file is looked at last, as by etcdctl.
base::Result<PemFiles> readPemFiles(const Credentials& credentials);

}  // namespace raftarium::client
