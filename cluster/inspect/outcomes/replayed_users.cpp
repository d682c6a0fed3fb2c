// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/replayed_users.h"

#include "cluster/common/base/coding.h"

#include <algorithm>

namespace raftarium::inspect {

bool ReplayedUsers::defer(const raft::Entry& entry, const wire::DecodedRequest& request, bool isUnchecked) {
    if (std::holds_alternative<auth::Authenticate>(request.users)) return false;
    const bool isAdmin = m_users.checkAdmin(request.caller.user).ok();
    if (!isAdmin && !isUnchecked && !m_mayBeDisabled) return false;
    const bool isEmptyPermission = std::visit(
        []<typename Change>(const Change& change) {
            if constexpr (requires { change.end; })
                return change.key.empty() || !auth::isRange(change.key, change.end);
            else
                return false;
        },
        request.users);
    if (isEmptyPermission) {
        ++m_emptyPermissions;
        return true;
    }
    if (isAdmin) return false;
    m_deferred.emplace_back(entry.data.view());
    m_mayBeDisabled = m_mayBeDisabled || std::holds_alternative<auth::Disable>(request.users);
    return true;
}

base::Status ReplayedUsers::settle(const auth::Caller& caller) {
    if (caller.revision == 0 || (m_deferred.empty() && m_emptyPermissions == 0)) return {};
    m_mayBeDisabled = false;
    const std::vector<std::string> deferred = std::exchange(m_deferred, {});
    const std::uint64_t emptyPermissions = std::exchange(m_emptyPermissions, 0);
    if (caller.revision <= m_users.revision()) return {};

    wire::RequestDecoder decoder;
    for (const std::string& data : deferred) (void)apply(decoder.decode(data).users, m_users.asRoot());
    if (caller.revision <= m_users.revision()) return {};
    std::string row;
    base::putFixed64Be(row, std::min(caller.revision, m_users.revision() + emptyPermissions));
    m_backend.put(mvcc::Bucket::auth, "authRevision", row);
    return m_users.open();
}

// A revision that is still ahead after settle() comes from a change that the replay has missed.
bool ReplayedUsers::mayDifferFor(const auth::Caller& caller) const {
    return m_mayBeDisabled || (m_users.enabled() && caller.revision > m_users.revision() && caller.user != auth::kRoot);
}

}  // namespace raftarium::inspect
