// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/control/branch_control.h"

#include "gui/kit/canvas/view_metrics.h"
#include "gui/session/models/control/actions.h"
#include "gui/session/models/control/rewind_control.h"
#include "gui/session/models/text/say.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {

BranchControl::BranchControl(const RewindControl& rewind, Actions& actions) : m_rewind(rewind), m_actions(actions) {
    connect(&rewind, &RewindControl::changed, this, &BranchControl::refresh);
}

void BranchControl::setCluster(std::shared_ptr<control::Cluster> cluster) { m_cluster = std::move(cluster); }

void BranchControl::refresh() {
    constexpr int kMenuWidthInEm = 30;
    std::vector<BranchRow> listed;
    for (const control::Branch& each : m_rewind.past().branches)
        listed.push_back({each.number, elidedTitleOf(each.number, kMenuWidthInEm)});
    m_rows.show(std::move(listed));
    emit changed();
}

QString BranchControl::goToText() const { return tr("Go back to this branch"); }

QString BranchControl::goToHint() const {
    return tr("Continue the cluster from the end of this branch. The current run is kept as a branch.");
}

const control::Branch* BranchControl::branch(int number) const {
    const std::vector<control::Branch>& branches = m_rewind.past().branches;
    const auto found = std::ranges::find(branches, number, &control::Branch::number);
    return found == branches.end() ? nullptr : &*found;
}

bool BranchControl::sharesPastWith(int number) const {
    const control::Branch* const found = branch(number);
    return found != nullptr && found->seed == m_rewind.past().seed;
}

QList<int> BranchControl::numbers() const {
    QList<int> all;
    for (const auto& row : m_rows.rows()) all.append(row.number);
    return all;
}

QString BranchControl::titleOf(int number) const {
    const control::Branch* const found = branch(number);
    if (found == nullptr) return {};
    return tr("Branch %1: %2").arg(QString::number(number), say(control::titleOf(*found)).simplified());
}

QString BranchControl::elidedTitleOf(int number, int maxWidthInEm) const {
    const Lettering look{};
    return elidedLabel(titleOf(number).toStdString(), look, maxWidthInEm * look.pixels);
}

QString BranchControl::currentRunTitle(int comparedWith) const {
    const control::Branch* const found = branch(comparedWith);
    if (found == nullptr) return {};
    return tr("Current run: %1").arg(say(control::currentRunTitle(m_rewind.past(), *found)).simplified());
}

QString BranchControl::automaticTitleOf(int number) const {
    const control::Branch* const found = branch(number);
    if (found == nullptr) return {};
    control::Branch unnamed = *found;
    unnamed.customTitle.clear();
    return say(control::titleOf(unnamed)).simplified();
}

QString BranchControl::customTitleOf(int number) const {
    const control::Branch* const found = branch(number);
    return found == nullptr ? QString() : QString::fromStdString(found->customTitle).simplified();
}

void BranchControl::rename(int number, const QString& title) {
    runInBackground([number, line = title.simplified().toStdString()](control::Cluster& cluster) {
        return cluster.renameBranch(number, line);
    });
}

void BranchControl::deleteBranch(int number) {
    runInBackground([number](control::Cluster& cluster) { return cluster.deleteBranch(number); });
}

// The cluster announces the change itself, so only a failure is reported here.
void BranchControl::runInBackground(std::function<base::Status(control::Cluster&)> work) {
    if (!m_cluster) return;
    const auto job = [this, cluster = m_cluster, work = std::move(work)] {
        return [this, status = work(*cluster)] {
            if (!status) m_actions.say(say(status.error()), {}, true);
        };
    };
    CommandQueue& queue = m_actions.queue();
    queue.add(queue.starting(CommandQueue::JobKind::change, job));
}

}  // namespace raftarium::gui
