// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/requests/write_admission.h"

namespace raftarium::node {

bool WriteAdmission::surelyFits(std::int64_t bytes) const {
    std::int64_t room = 0;
    m_node.read([&](const mvcc::Store& store) {
        if (store.alarms().empty())
            room = store.quotaBytes() == 0 ? INT64_MAX : store.quotaBytes() - store.size().expected();
    });
    return bytes < room / 8;
}

base::Status WriteAdmission::check(const mvcc::Request& request) {
    base::Status fits;
    m_node.read([&](const mvcc::Store& store) { fits = store.checkQuota(request); });
    return fits;
}

}  // namespace raftarium::node
