// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Who makes a call, and may he? While users are checked (etcd's authentication), a call names its user by the token in
// its metadata or, with --client-cert-auth, by its certificate. Otherwise everybody may do everything. What a log entry
// changes is checked again when it is applied, on every member.
#pragma once

#include "cluster/server/auth/request_access.h"
#include "cluster/server/node/node.h"
#include "cluster/server/rpc/api/signed_tokens.h"
#include "cluster/server/rpc/call/method_table.h"

#include <memory>
#include <utility>

namespace raftarium::rpc {

class Callers {
public:
    // `tokens`: null if tokens are etcd's simple ones.
    Callers(node::Node& node, bool byCertificate, std::shared_ptr<const SignedTokens> tokens)
        : m_node(node), m_byCertificate(byCertificate), m_signedTokens(std::move(tokens)) {}

    bool checked() const { return m_node.users().enabled(); }  // any thread
    // Another member gave out this caller's token by an entry that is not applied here yet. A linearizable read waits
    // for it.
    bool isAhead(const CallInfo& info) const;
    const SignedTokens* signedTokens() const { return m_signedTokens.get(); }
    // The rules `user` and `admin` of the method table.
    base::Status admit(Permission permission, const CallInfo& info) const;

    // The others are called within Node::read(), and what they return is valid as long.
    // A call that names nobody has a caller without a revision.
    base::Result<auth::Caller> of(const CallInfo& info) const;
    base::Status checkKeys(const CallInfo& info, auth::Access access, const mvcc::KeyRange& range) const;
    base::Status checkTxn(const CallInfo& info, const mvcc::TxnOp& txn, const mvcc::Store& store) const;
    base::Status checkLease(const CallInfo& info, auth::Access access, std::int64_t lease,
                            const mvcc::Store& store) const;

private:
    node::Node& m_node;
    bool m_byCertificate;
    std::shared_ptr<const SignedTokens> m_signedTokens;
};

}  // namespace raftarium::rpc
