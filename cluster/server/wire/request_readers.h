// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// From the bytes of etcdserverpb requests to what the store and the users do with them. The client port and the state
// machine read with the same functions, so that what a client could send is applied, by every member alike
// (go_fields.h).
//
// False: the bytes are no such request. The results point into the bytes.
#pragma once

#include "cluster/server/auth/requests.h"
#include "cluster/server/mvcc/txn/operations.h"

#include <cstdint>
#include <string_view>

namespace raftarium::wire {

bool read(std::string_view request, mvcc::RangeOp& out);
bool read(std::string_view request, mvcc::PutOp& out);
bool read(std::string_view request, mvcc::DeleteOp& out);
bool read(std::string_view request, mvcc::TxnOp& out);  // an empty operation is null
bool read(std::string_view request, mvcc::CompactOp& out);
bool read(std::string_view request, mvcc::LeaseGrantOp& out);
bool read(std::string_view request, mvcc::LeaseRevokeOp& out);
bool read(std::string_view request, mvcc::LeaseCheckpointOp& out);
bool read(std::string_view request, mvcc::AlarmOp& out);  // an alarm that is not known is none

bool read(std::string_view request, auth::Authenticate& out);
bool read(std::string_view request, auth::AddUser& out);
bool read(std::string_view request, auth::ChangePassword& out);
bool read(std::string_view request, auth::DeleteUser& out);
bool read(std::string_view request, auth::GrantRole& out);
bool read(std::string_view request, auth::RevokeRole& out);
bool read(std::string_view request, auth::AddRole& out);
bool read(std::string_view request, auth::DeleteRole& out);
bool read(std::string_view request, auth::GrantPermission& out);
bool read(std::string_view request, auth::RevokePermission& out);

// For requests without fields: is it a message at all?
bool isMessage(std::string_view request);

}  // namespace raftarium::wire
