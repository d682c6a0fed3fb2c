// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// planPutBack() lists the writes that restore keys to a stored revision. It leaves the values of puts empty.
#pragma once

#include "cluster/client/etcd_client.h"
#include "cluster/client/key_writer.h"
#include "cluster/control/action/action.h"

namespace raftarium::control {

base::Result<std::vector<client::KeyWrite>> planPutBack(client::EtcdClient& client, const PutBackKeys& action);

}  // namespace raftarium::control
