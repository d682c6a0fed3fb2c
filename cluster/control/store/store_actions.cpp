// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/store/store_actions.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/lease_id.h"
#include "cluster/control/client/key_writer.h"
#include "cluster/control/store/servers.h"

namespace raftarium::control {
namespace {

constexpr std::size_t kKeyTextBytes = 60;

}  // namespace

base::Result<ActionOutcome> outcomeAt(const base::Result<client::Header>& header) {
    if (!header) return header.error();
    ActionOutcome outcome;
    outcome.revision = header->revision;
    return outcome;
}

base::Result<std::int64_t> leaseOf(const std::string& text) {
    const auto id = base::parseAnyLeaseId(text);
    if (id && *id != 0) return *id;
    return base::sayError(
        base::Errc::invalidArgument,
        {RAFTARIUM_TEXT("Control", "\"{0}\" is not a lease ID: use a hexadecimal number"), {text.substr(0, 60)}});
}

StoreActions::Client StoreActions::keyClient() const {
    const auto servers = storeServers(m_status, m_access);
    if (!servers) return servers.error();
    return m_access.etcd(*servers);
}

StoreActions::Outcome StoreActions::perform(const Put& action) const {
    auto client = keyClient();
    if (!client) return client.error();
    const auto written = (*client)->put(action.key, action.value);
    if (!written) return written.error();
    ActionOutcome outcome;
    outcome.revision = written->header.revision;
    return outcome;
}

StoreActions::Outcome StoreActions::perform(const DeleteKey& action) const {
    auto client = keyClient();
    if (!client) return client.error();
    ActionOutcome outcome;
    if (action.modRevision == 0) {
        const auto removed = (*client)->remove(action.key);
        if (!removed) return removed.error();
        outcome.revision = removed->header.revision;
        outcome.keyDeleted = removed->deleted > 0;
        return outcome;
    }
    const auto removed = (*client)->removeIf(action.key, action.modRevision);
    if (!removed) return removed.error();
    outcome.revision = removed->header.revision;
    outcome.keyDeleted = removed->deleted;
    return outcome;
}

StoreActions::Outcome StoreActions::perform(const KeepVersions& action) const {
    auto client = keyClient();
    if (!client) return client.error();
    client::PutOptions options;
    options.ignoreValue = options.ignoreLease = true;
    options.keepVersions = action.versions == 0 ? -1 : action.versions;
    const auto written = (*client)->put(action.key, {}, options);
    if (!written) return written.error();
    ActionOutcome outcome;
    outcome.revision = written->header.revision;
    return outcome;
}

StoreActions::Outcome StoreActions::perform(const EditKey& action) const {
    std::int64_t lease = 0;
    // etcd rejects ignore_lease for a key that does not exist.
    const bool keepsLease = action.lease == "keep" && action.modRevision != 0;
    if (action.lease != "none" && action.lease != "keep") {
        const auto id = leaseOf(action.lease);
        if (!id) return id.error();
        lease = *id;
    }
    const auto servers = storeServers(m_status, m_access);
    if (!servers) return servers.error();
    const auto written =
        client::writeKeys(*servers, {{action.key, action.value, action.modRevision, keepsLease, lease}});
    if (written) return outcomeAt(client::Header{.revision = *written});
    if (written.error().code != base::Errc::aborted) return written.error();
    return base::sayError(
        base::Errc::aborted,
        {RAFTARIUM_TEXT(
             "Control",
             "{0} was not written because another client changed the key. Review the new value and try again"),
         {base::byteTextEnds(action.key, kKeyTextBytes)}});
}

}  // namespace raftarium::control
