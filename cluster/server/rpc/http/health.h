// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// /health, /livez and /readyz, as etcd 3.5.28 answers them, byte for byte; only `allowlist` is left without effect
// there, and so it is here.
//
// /health: every alarm that no `exclude=NAME` names, then whether a leader is known (not with `serializable=true`),
// then a read. /livez: a serializable read. /readyz: the alarm CORRUPT, a serializable and a linearizable read, and
// whether this member is a learner, which refuses nearly all that clients ask (since 3.5.19); `verbose` lists the
// checks, `exclude=CHECK` leaves one out, and each has a path of its own (/readyz/linearizable_read).
#pragma once

#include "cluster/server/node/figures.h"
#include "cluster/server/node/node.h"
#include "cluster/server/rpc/edge/http_exchange.h"

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace raftarium::rpc {

enum class HealthCheck : std::uint8_t { dataCorruption, serializableRead, linearizableRead, nonLearner };
inline constexpr std::size_t kHealthChecks = 4;
std::string_view healthCheckName(HealthCheck check);  // "data_corruption"

// How checks ended, for /metrics.
struct HealthFigures {
    struct Check {
        node::Counter succeeded;
        node::Counter failed;
        node::Gauge healthy;  // the last outcome: 1, 0
        bool ran() const { return succeeded.value() + failed.value() > 0; }
    };
    node::Counter successes;  // of /health
    node::Counter failures;
    std::array<Check, kHealthChecks> livez;  // by HealthCheck
    std::array<Check, kHealthChecks> readyz;
};

class HealthEndpoints {
public:
    // The node must outlive this. Without `reasons` /health answers as etcd 3.4.23.
    explicit HealthEndpoints(node::Node& node, bool reasons = true) : m_node(node), m_reasons(reasons) {}
    void addTo(HttpRoutes& routes);  // any number of them; this must outlive the edge
    const HealthFigures& figures() const { return m_figures; }

private:
    struct Probe;

    void answerHealth(const HttpExchangePtr& exchange);
    void endHealth(const HttpExchangePtr& exchange, const std::string& reason);
    void answerProbe(const HttpExchangePtr& exchange, bool ready, std::vector<HealthCheck> checks);
    void runNext(const std::shared_ptr<Probe>& probe);
    base::Status readStore() const;

    std::string jsonOf(bool healthy, std::string_view reason) const;

    node::Node& m_node;
    const bool m_reasons;
    HealthFigures m_figures;
};

}  // namespace raftarium::rpc
