// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/http/health.h"

#include <algorithm>

namespace raftarium::rpc {
namespace {

// As etcd names them here.
std::string alarmName(mvcc::AlarmType type) {
    switch (type) {
        case mvcc::AlarmType::noSpace:
            return "NOSPACE";
        case mvcc::AlarmType::corrupt:
            return "CORRUPT";
        case mvcc::AlarmType::none:
            break;
    }
    return "UNKNOWN";
}

std::vector<mvcc::Alarm> alarmsOf(const node::Node& node) {
    std::vector<mvcc::Alarm> alarms;
    node.read([&](const mvcc::Store& store) { alarms = store.alarms(); });
    return alarms;
}

bool isExcluded(const std::vector<std::string>& names, std::string_view name) {
    return std::find(names.begin(), names.end(), name) != names.end();
}

}  // namespace

std::string_view healthCheckName(HealthCheck check) {
    static constexpr std::string_view kNames[] = {"data_corruption", "serializable_read", "linearizable_read",
                                                  "non_learner"};
    return kNames[static_cast<std::size_t>(check)];
}

// The checks of one request, one after the other.
struct HealthEndpoints::Probe {
    HttpExchangePtr exchange;
    bool ready = false;  // /readyz
    bool verbose = false;
    std::vector<HealthCheck> checks;
    std::size_t next = 0;
    bool failed = false;
    std::string report;
};

void HealthEndpoints::addTo(HttpRoutes& routes) {
    const std::vector<std::string> get = {"GET"};
    routes.add("/health", get, [this](const HttpExchangePtr& exchange) { answerHealth(exchange); });
    const auto add = [&](const std::string& path, bool ready, std::vector<HealthCheck> checks) {
        routes.add(path, get, [this, ready, checks](const HttpExchangePtr& exchange) {
            std::vector<HealthCheck> chosen;
            const std::vector<std::string> excluded = exchange->request().parameter("exclude");
            for (const HealthCheck check : checks) {
                if (!isExcluded(excluded, healthCheckName(check))) chosen.push_back(check);
            }
            answerProbe(exchange, ready, std::move(chosen));
        });
        for (const HealthCheck check : checks) {
            routes.add(
                path + '/' + std::string(healthCheckName(check)), get,
                [this, ready, check](const HttpExchangePtr& exchange) { answerProbe(exchange, ready, {check}); });
        }
    };
    add("/livez", false, {HealthCheck::serializableRead});
    add("/readyz", true,
        {HealthCheck::dataCorruption, HealthCheck::serializableRead, HealthCheck::linearizableRead,
         HealthCheck::nonLearner});
}

base::Status HealthEndpoints::readStore() const {
    base::Status status;
    m_node.read([&](const mvcc::Store& store) {
        mvcc::RangeOp op;
        const std::string key(1, '\0');
        op.range.key = key;
        op.limit = 1;
        op.keysOnly = true;
        if (const auto result = store.range(op); !result) status = result.error();
    });
    return status;
}

// --- /health -------------------------------------------------------------------------------------------------------

std::string HealthEndpoints::jsonOf(bool healthy, std::string_view reason) const {
    const std::string answer = std::string(R"({"health":")") + (healthy ? "true" : "false") + '"';
    return answer + (m_reasons ? R"(,"reason":")" + std::string(reason) + "\"}" : "}");
}

void HealthEndpoints::answerHealth(const HttpExchangePtr& exchange) {
    const HttpRequest& request = exchange->request();
    const std::vector<std::string> excluded = request.parameter("exclude");
    for (const mvcc::Alarm& alarm : alarmsOf(m_node)) {
        const std::string name = alarmName(alarm.type);
        if (!isExcluded(excluded, name)) return endHealth(exchange, "ALARM " + name);
    }
    const std::vector<std::string> serializable = request.parameter("serializable");
    const bool local = !serializable.empty() && serializable.front() == "true";
    if (!local && m_node.status().leader == 0) return endHealth(exchange, "RAFT NO LEADER");
    const auto read = [this, exchange](const base::Status& allowed) {
        const base::Status status = allowed ? readStore() : allowed;
        endHealth(exchange, status ? std::string() : "RANGE ERROR:" + status.error().text);
    };
    if (local) return read({});
    m_node.linearizableRead(read);
}

void HealthEndpoints::endHealth(const HttpExchangePtr& exchange, const std::string& reason) {
    if (reason.empty()) {
        m_figures.successes.add();
        return exchange->respond(HttpResponse::text(200, jsonOf(true, reason)));
    }
    m_figures.failures.add();
    exchange->respond(HttpResponse::error(503, jsonOf(false, reason)));
}

// --- /livez and /readyz --------------------------------------------------------------------------------------------

void HealthEndpoints::answerProbe(const HttpExchangePtr& exchange, bool ready, std::vector<HealthCheck> checks) {
    const auto probe = std::make_shared<Probe>();
    probe->exchange = exchange;
    probe->ready = ready;
    probe->verbose = !exchange->request().parameter("verbose").empty();
    probe->checks = std::move(checks);
    runNext(probe);
}

void HealthEndpoints::runNext(const std::shared_ptr<Probe>& probe) {
    if (probe->next == probe->checks.size()) {
        if (probe->failed) return probe->exchange->respond(HttpResponse::error(503, probe->report));
        return probe->exchange->respond(HttpResponse::error(200, (probe->verbose ? probe->report : "") + "ok"));
    }
    const HealthCheck check = probe->checks[probe->next++];
    const auto end = [this, probe, check](const base::Status& status) {
        auto& figures = (probe->ready ? m_figures.readyz : m_figures.livez)[static_cast<std::size_t>(check)];
        (status ? figures.succeeded : figures.failed).add();
        figures.healthy.set(status ? 1 : 0);
        probe->report += (status ? "[+]" : "[-]") + std::string(healthCheckName(check)) +
                         (status ? " ok\n" : " failed: " + status.error().text + '\n');
        probe->failed |= !status;
        runNext(probe);
    };
    switch (check) {
        case HealthCheck::dataCorruption: {
            const std::vector<mvcc::Alarm> alarms = alarmsOf(m_node);
            const bool corrupt = std::any_of(alarms.begin(), alarms.end(), [](const mvcc::Alarm& alarm) {
                return alarm.type == mvcc::AlarmType::corrupt;
            });
            return end(corrupt ? base::Status(base::Error{base::Errc::corruption, "alarm activated: CORRUPT"})
                               : base::Status());
        }
        case HealthCheck::serializableRead:
            return end(readStore());
        case HealthCheck::nonLearner:
            return end(m_node.status().learner
                           ? base::Status(base::Error{base::Errc::unavailable, "not supported for learner"})
                           : base::Status());
        case HealthCheck::linearizableRead:
            return m_node.linearizableRead(
                [this, end](const base::Status& allowed) { end(allowed ? readStore() : allowed); });
    }
}

}  // namespace raftarium::rpc
