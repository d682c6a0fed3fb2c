// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A RequestTurn keeps one process's requests to a node in order across their logins. A login needs a quorum, so it
// confirms the receipt of its request, and the next command may then finish its own login first.
#pragma once

#include "cluster/control/client/receipt.h"

#include <string>

namespace raftarium::client {

class RequestTurn {
public:
    explicit RequestTurn(const std::string& node);  // takes the place after the latest request to this node
    ~RequestTurn() { pass(); }
    RequestTurn(const RequestTurn&) = delete;
    RequestTurn& operator=(const RequestTurn&) = delete;

    void await(const clock::ClusterClock& clock, const std::stop_token& stop) const { m_previous.await(clock, stop); }
    void pass() const { m_own.confirm(); }  // the node has admitted this request

private:
    const Receipt m_own = Receipt::awaited();
    Receipt m_previous;
};

}  // namespace raftarium::client
