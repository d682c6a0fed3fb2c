// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/control/chaos_control.h"

#include "cluster/control/action/command_text.h"
#include "gui/session/models/text/say.h"

#include <QMetaObject>

#include <algorithm>

namespace raftarium::gui {
namespace {

constexpr std::int64_t kForMs = 12 * 3'600'000;  // until it is switched off
constexpr int kSeedMax = 99'999;

}  // namespace

ChaosControl::~ChaosControl() {
    endRun();
    m_healers.waitForDone();
}

void ChaosControl::setCluster(const QString& name, std::shared_ptr<control::Cluster> cluster) {
    endRun();
    m_cluster = std::move(cluster);
    m_name = name;
    emit changed();
}

void ChaosControl::setSeed(int seed) {
    m_seed = std::clamp(seed, 0, kSeedMax);
    emit changed();
}

QString ChaosControl::line() const {
    return QString::fromStdString(
        control::clusterCommand(m_name.toStdString(), {"chaos", "--seed", std::to_string(m_seed)}));
}

void ChaosControl::start() {
    m_queue.add([this] { beginRun(); });
}

void ChaosControl::stop() {
    m_queue.add([this] { endRun(); });
}

void ChaosControl::beginRun() {
    if (!m_cluster || m_run) return;
    const control::ClusterSpec spec = m_cluster->status().spec;
    control::ChaosOptions options = control::chaosFor(spec.timing);
    options.seed = static_cast<std::uint64_t>(m_seed);
    options.forMs = kForMs;
    if (const base::Status checked = control::checkChaos(spec.nodes.size(), options); !checked) {
        emit refused(gui::say(checked.error()));
        return;
    }
    m_harmed = 0;
    m_run = std::make_shared<control::ChaosRun>(
        m_cluster, options, [this, number = ++m_runs](const control::ChaosRun::Done* done) {
            if (done != nullptr && (done->left || !done->status)) return;
            const int change = done == nullptr ? 0 : done->act.undo ? 1 : -1;
            const bool passing =
                done != nullptr && std::holds_alternative<control::TransferLeadership>(done->act.action);
            QMetaObject::invokeMethod(
                this,
                [this, number, change, passing, ended = done == nullptr] {
                    if (number != m_runs) return;
                    if (!passing) m_harmed = ended ? 0 : std::max(0, m_harmed + change);
                    emit changed();
                },
                Qt::QueuedConnection);
        });
    emit changed();
}

void ChaosControl::endRun() {
    if (!m_run) return;
    // Its end waits until everything is healed.
    m_healers.start([run = std::exchange(m_run, nullptr), receipt = m_queue.holdUntilReceipt()]() mutable {
        run.reset();
        receipt.confirm();
    });
    emit changed();
}

}  // namespace raftarium::gui
