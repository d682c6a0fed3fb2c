// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/watches/lease_poll.h"

#include "cluster/common/base/api_error.h"
#include "cluster/control/client/denial.h"
#include "gui/session/models/node_knowledge.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {

LeasePoll pollLeases(client::EtcdClient& client, const LeaseQuery& query) {
    LeasePoll poll;
    auto listed = query.ids ? base::Result<std::vector<std::int64_t>>(*query.ids) : client.leases();
    if (!listed) {
        poll.error = listed.error();
        return poll;
    }
    std::vector<std::int64_t>& ids = *listed;
    std::ranges::sort(ids);
    poll.total = ids.size();
    if (ids.empty() || query.count == 0) return poll;
    poll.first = std::min(query.first, (ids.size() - 1) / query.count * query.count);
    for (std::size_t i = poll.first; i < std::min(ids.size(), poll.first + query.count); ++i) {
        bool keys = !poll.keysDenied && (query.allKeys || ids[i] == query.selected);
        auto lease = client.leaseTimeToLive(ids[i], keys);
        if (!lease && keys && client::isDenial(lease.error())) {
            poll.keysDenied = true;
            keys = false;
            lease = client.leaseTimeToLive(ids[i], keys);
        }
        if (!lease && base::isApiError(lease.error(), base::ApiError::leaseNotFound)) continue;
        if (!lease) {
            poll.error = lease.error();
            break;
        }
        poll.leases[ids[i]] = {std::move(*lease), keys};
    }
    return poll;
}

}  // namespace raftarium::gui
