// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/control/fault_settings.h"

#include <cmath>
#include <optional>

namespace raftarium::gui {
namespace {

constexpr observe::TimeNs kNsPerMs = 1'000'000;

int percentOf(double share) { return static_cast<int>(std::lround(share * 100)); }

// A value that several links have, or not.
class Common {
public:
    void add(int value) { m_value = !m_value || *m_value == value ? value : FaultSettings::kDifferent; }
    int value() const { return m_value.value_or(0); }

private:
    std::optional<int> m_value;
};

}  // namespace

FaultSettings::FaultSettings(Actions& actions, const Roster& roster, QObject* parent)
    : QObject(parent), m_actions(actions), m_roster(roster) {}

void FaultSettings::clear() {
    m_from.clear();
    m_to.clear();
    m_way = BothWays;
    m_shown = {};
    emit changed();
}

bool FaultSettings::isShown(observe::NodeId from, observe::NodeId to) const {
    if (from == to) return false;
    if (m_from.isEmpty()) return true;
    const observe::NodeId one = m_roster.idOf(m_from), other = m_roster.idOf(m_to);
    return (m_way != Back && from == one && to == other) || (m_way != Forth && from == other && to == one);
}

void FaultSettings::refresh(const observe::ClusterState& view) {
    Common delay, jitter, loss, repeat, held, cut;
    for (const Roster::Node& member : m_roster.nodes()) {
        const observe::NodeState* const node = view.node(member.id);
        // Only a node that runs says what is done to its links.
        if (node == nullptr || !node->known || !m_roster.capabilitiesOf(member.name).linkFaults) continue;
        for (const Roster::Node& peer : m_roster.nodes()) {
            if (!isShown(member.id, peer.id)) continue;
            const auto it = node->faults.find(peer.id);
            const observe::LinkFaults faults = it == node->faults.end() ? observe::LinkFaults{} : it->second;
            delay.add(static_cast<int>(faults.delayNs / kNsPerMs));
            jitter.add(static_cast<int>(faults.jitterNs / kNsPerMs));
            loss.add(percentOf(faults.dropShare));
            repeat.add(percentOf(faults.duplicateShare));
            held.add(faults.hold ? 1 : 0);
            cut.add(faults.cut ? 1 : 0);
        }
    }
    Shown now{delay.value(), jitter.value(), loss.value(), repeat.value(), held.value(), cut.value()};
    if (const observe::NodeState* const selected = view.node(m_roster.selectedId())) {
        now.diskDelayMs = static_cast<int>(selected->disk.syncDelayNs / kNsPerMs);
        now.diskFails = selected->disk.failNext;
    }
    const bool gone = !m_from.isEmpty() && (m_roster.idOf(m_from) == 0 || m_roster.idOf(m_to) == 0);
    if (gone) showAll();
    if (now == m_shown) return;
    m_shown = now;
    emit changed();
}

void FaultSettings::showAll() {
    if (m_from.isEmpty()) return;
    m_from.clear();
    m_to.clear();
    emit changed();
}

void FaultSettings::showLink(const QString& from, const QString& to) {
    if (from == to || (from == m_from && to == m_to)) return;
    m_from = from;
    m_to = to;
    emit changed();
}

void FaultSettings::setWay(Way way) {
    if (way == m_way) return;
    m_way = way;
    emit changed();
}

FaultSettings::Link FaultSettings::link() const {
    if (m_from.isEmpty()) return {"*", "*", false};
    const std::string one = m_from.toStdString(), other = m_to.toStdString();
    return m_way == Back ? Link{other, one, false} : Link{one, other, m_way == BothWays};
}

void FaultSettings::setDelay(int ms, int jitterMs) {
    const Link chosen = link();
    m_actions.act(control::DelayLink{chosen.from, chosen.to, ms, jitterMs, chosen.bothWays});
}

void FaultSettings::setLoss(int percent) {
    const Link chosen = link();
    m_actions.act(control::DropOnLink{chosen.from, chosen.to, percent / 100.0, chosen.bothWays});
}

void FaultSettings::setRepeat(int percent) {
    const Link chosen = link();
    m_actions.act(control::RepeatOnLink{chosen.from, chosen.to, percent / 100.0, chosen.bothWays});
}

void FaultSettings::setHeld(bool held) {
    const Link chosen = link();
    m_actions.act(control::HoldLink{chosen.from, chosen.to, chosen.bothWays, held});
}

void FaultSettings::setCut(bool cut) {
    const Link chosen = link();
    m_actions.act(control::CutLink{chosen.from, chosen.to, chosen.bothWays || m_from.isEmpty(), cut});
}

void FaultSettings::heal() {
    const Link chosen = link();
    if (m_from.isEmpty())
        m_actions.act(control::HealAll{});
    else
        m_actions.act(control::HealLink{chosen.from, chosen.to, chosen.bothWays});
}

void FaultSettings::slowDisk(const QString& node, int ms) {
    if (ms > 0)
        m_actions.act(control::SlowDisk{node.toStdString(), ms});
    else
        m_actions.act(control::HealDisk{node.toStdString()});
}

void FaultSettings::setDiskDelay(int ms) { slowDisk(m_roster.selected(), ms); }

void FaultSettings::setAllDiskDelays(int ms) {
    for (const QString& name : m_roster.names())
        if (m_roster.capabilitiesOf(name).diskFaults) slowDisk(name, ms);
}

void FaultSettings::failDisk() { m_actions.act(control::FailDisk{m_roster.selected().toStdString()}); }

}  // namespace raftarium::gui
