// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/control/load_control.h"

#include "cluster/control/action/command_text.h"
#include "gui/session/models/text/say.h"
#include "gui/session/models/text/time_text.h"

#include <algorithm>
#include <chrono>
#include <cmath>

namespace raftarium::gui {
namespace {

constexpr std::chrono::milliseconds kLookEvery{500};
constexpr int kRateMax = 5000;
// So few keys that people find them again in the panel.
constexpr std::uint64_t kKeys = 20;
constexpr std::size_t kKeyBytes = 2, kValueBytes = 1;
constexpr int kClients = 20, kConnections = 5;
constexpr std::int64_t kCallTimeoutMs = 5000;

}  // namespace

LoadControl::LoadControl(ClusterApi& api, CommandQueue& queue) : m_api(api), m_queue(queue) {
    m_look.setInterval(kLookEvery);
    connect(&m_look, &QTimer::timeout, this, &LoadControl::look);
}

LoadControl::~LoadControl() {
    stop();
    m_enders.waitForDone();
}

void LoadControl::setCluster(const QString& name) {
    stop();
    m_cluster = name;
}

void LoadControl::setRate(int perSecond) {
    perSecond = std::clamp(perSecond, 1, kRateMax);
    if (perSecond == m_rate) return;
    m_rate = perSecond;
    if (m_load) m_load->setRate(m_rate);
    emit changed();
}

QString LoadControl::line() const {
    return QString::fromStdString(control::loadCommand(m_cluster.toStdString(), m_rate));
}

void LoadControl::start() {
    m_queue.add([this] { beginLoad(); });
}

void LoadControl::beginLoad() {
    if (m_load || !m_api.reachable()) return;
    if (m_cluster.isEmpty()) {
        m_problem = tr("This remote cluster is open in read-only mode.");
        emit changed();
        return;
    }
    load::LoadSpec spec;
    for (const QString& endpoint : m_api.endpoints()) spec.endpoints.push_back(endpoint.toStdString());
    spec.credentials = m_api.credentials();
    spec.clients = kClients;
    spec.connections = kConnections;
    spec.keyBytes = kKeyBytes;
    spec.valueBytes = kValueBytes;
    spec.keySpace = kKeys;
    spec.ratePerSecond = m_rate;
    spec.callTimeoutMs = kCallTimeoutMs;
    spec.clock = m_api.clock();
    m_load = std::make_shared<load::SteeredLoad>(spec);
    m_look.start();
    emit began(line());
    emit changed();
}

void LoadControl::stop() {
    if (!m_load) return;
    m_look.stop();
    // It gives up its open calls first, and may still be connecting.
    m_enders.start([load = std::exchange(m_load, nullptr)]() mutable { load.reset(); });
    m_perSecond = m_failedPerSecond = 0;
    m_latencyText.clear();
    m_problem.clear();
    emit changed();
}

void LoadControl::look() {
    if (const base::Status status = m_load->status(); !status) {
        const QString problem = gui::say(status.error());
        stop();
        m_problem = problem;
        emit changed();
        return;
    }
    const load::LoadWindow window = m_load->look();
    m_perSecond = static_cast<int>(std::lround(window.perSecond()));
    m_failedPerSecond =
        window.seconds > 0 ? static_cast<int>(std::ceil(static_cast<double>(window.errors) / window.seconds)) : 0;
    m_latencyText = window.operations == 0
                        ? QString()
                        : tr("median %1, p99 %2").arg(durationText(window.p50Ns), durationText(window.p99Ns));
    m_problem = window.errors > 0 ? QString::fromStdString(window.lastError) : QString();
    emit changed();
}

}  // namespace raftarium::gui
