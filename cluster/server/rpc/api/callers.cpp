// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/callers.h"

#include "cluster/common/base/clock.h"

#include <chrono>
#include <string_view>

namespace raftarium::rpc {
namespace {

std::string_view tokenOf(const CallInfo& info) {
    constexpr std::string_view bearer = "Bearer ";
    std::string_view token = info.token;
    if (token.starts_with(bearer)) token.remove_prefix(bearer.size());
    return token;
}

}  // namespace

bool Callers::isAhead(const CallInfo& info) const {
    if (!checked()) return false;
    if (m_signedTokens != nullptr) {
        const auto claims = m_signedTokens->read(tokenOf(info), std::chrono::system_clock::now());
        bool ahead = false;
        if (claims) m_node.read([&](const mvcc::Store&) { ahead = claims->revision > m_node.users().revision(); });
        return ahead;
    }
    const auto index = auth::tokenIndex(tokenOf(info));
    return index && *index > m_node.status().applied;
}

base::Result<auth::Caller> Callers::of(const CallInfo& info) const {
    const auth::UserStore& users = m_node.users();
    if (!users.enabled()) return auth::Caller();
    const std::string_view token = tokenOf(info);
    if (!token.empty() && m_signedTokens != nullptr) {
        const auto claims = m_signedTokens->read(token, std::chrono::system_clock::now());
        // A token from the future would survive later changes of passwords and permissions. If this member merely
        // lagged behind the issuer, it has caught up by now (isAhead).
        if (!claims || claims->revision > users.revision()) return mvcc::makeError(mvcc::ApiError::invalidAuthToken);
        const auth::User* user = users.user(claims->user);
        return auth::Caller{user == nullptr ? std::string_view() : user->name, claims->revision};
    }
    if (!token.empty()) {
        const std::string* user = users.userOfToken(token, base::SystemClock().monotonicNow());
        if (user == nullptr) return mvcc::makeError(mvcc::ApiError::invalidAuthToken);
        return auth::Caller{*user, users.revision()};
    }
    if (!m_byCertificate || info.peer == nullptr || info.peer->commonName.empty()) return auth::Caller();
    return auth::Caller{info.peer->commonName, users.revision()};
}

base::Status Callers::admit(Permission permission, const CallInfo& info) const {
    if (!checked() || (permission != Permission::user && permission != Permission::admin)) return {};
    base::Status status;
    m_node.read([&](const mvcc::Store&) {
        const auto caller = of(info);
        if (!caller)
            status = caller.error();
        else if (permission == Permission::admin)
            status = m_node.users().checkAdmin(caller->user);
        else if (m_node.users().enabled() && caller->revision == 0)
            status = mvcc::makeError(mvcc::ApiError::userEmpty);
    });
    return status;
}

base::Status Callers::checkKeys(const CallInfo& info, auth::Access access, const mvcc::KeyRange& range) const {
    if (!checked()) return {};
    const auto caller = of(info);
    return caller ? m_node.users().checkKeys(*caller, access, range) : caller.error();
}

base::Status Callers::checkTxn(const CallInfo& info, const mvcc::TxnOp& txn, const mvcc::Store& store) const {
    if (!checked()) return {};
    const auto caller = of(info);
    return caller ? auth::checkTxn(m_node.users(), *caller, txn, store) : caller.error();
}

base::Status Callers::checkLease(const CallInfo& info, auth::Access access, std::int64_t lease,
                                 const mvcc::Store& store) const {
    if (!checked()) return {};
    const auto caller = of(info);
    if (!caller) return caller.error();
    if (caller->revision == 0) return mvcc::makeError(mvcc::ApiError::userEmpty);
    return auth::checkLease(m_node.users(), *caller, access, lease, store);
}

}  // namespace raftarium::rpc
