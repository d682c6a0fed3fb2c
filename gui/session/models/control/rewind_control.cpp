// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/control/rewind_control.h"

#include "cluster/control/rewind/situation_file.h"
#include "gui/session/models/control/actions.h"
#include "gui/session/models/control/time_control.h"
#include "gui/session/models/text/say.h"
#include "gui/session/models/text/typed_path.h"
#include "gui/session/models/time/player.h"

#include <QFileInfo>

#include <algorithm>

namespace raftarium::gui {

namespace {

constexpr int kSilenceTimeoutMs = 3000;
// The clock runs again when the action has finished. An action that waits for time to pass gets only this long.
constexpr int kRunAfterMs = 400;

}  // namespace

RewindControl::RewindControl(Player& player, Actions& actions, TimeControl& time)
    : m_player(player), m_actions(actions), m_time(time) {
    m_worker.setMaxThreadCount(1);
    m_silenceTimeout.setSingleShot(true);
    m_runTimer.setSingleShot(true);
    connect(&m_silenceTimeout, &QTimer::timeout, this, [this] {
        m_silentNodes.clear();
        finishIfReady();
    });
    connect(&m_runTimer, &QTimer::timeout, &time, &TimeControl::resume);
    connect(&actions, &Actions::busyChanged, this, &RewindControl::runAfterAction);
    connect(&player, &Player::moved, this, &RewindControl::refreshHint);
    connect(&time, &TimeControl::changed, this, &RewindControl::refreshHint);
    connect(&time, &TimeControl::changed, this, &RewindControl::availableChanged);
    connect(this, &RewindControl::changed, this, &RewindControl::availableChanged);
    actions.setRewinder({[this] { return busy() || continuesFromHere(); },
                         [this](std::function<void()> perform) { continueFromHere(std::move(perform)); }});
}

RewindControl::~RewindControl() { m_work.cancel(); }

void RewindControl::setCluster(std::shared_ptr<control::Cluster> cluster) {
    if (cluster == m_cluster) return;
    m_work.cancel();
    m_worker.waitForDone();  // its jobs keep the cluster open
    m_work.end();
    m_cluster = std::move(cluster);
    const control::ClusterSpec spec = m_cluster ? m_cluster->status().spec : control::ClusterSpec();
    m_clusterName = QString::fromStdString(spec.name);
    m_canSave = m_cluster && m_cluster->clock()->isShared() && !control::whyNotSaveSituation(spec);
    m_shownRewinds = m_cluster ? m_cluster->clock()->rewinds() : 0;
    m_request.reset();
    m_pending.clear();
    m_silentNodes.clear();
    m_runTimer.stop();
    setPast({});
}

template <typename Work, typename Done>
void RewindControl::runInBackground(Work work, Done done) {
    m_worker.start([this, cluster = m_cluster.get(), work = std::move(work), done = std::move(done)] {
        QMetaObject::invokeMethod(this, [this, cluster, done, result = work(*cluster)] {
            if (m_cluster.get() == cluster) done(result);
        });
    });
}

// --- The past ------------------------------------------------------------------------------------------------------

void RewindControl::refreshPast() {
    runInBackground([](control::Cluster& cluster) { return cluster.past(); },
                    [this](const base::Result<control::Past>& past) {
                        if (past) setPast(*past);
                    });
}

void RewindControl::setPast(const control::Past& past) {
    m_past = past;
    retranslate();
}

void RewindControl::retranslate() {
    std::vector<BranchRow> rows;
    for (const control::Branch& branch : m_past.branches) rows.push_back({branch.number, titleOf(branch)});
    m_branches.show(std::move(rows));
    refreshHint();
    emit changed();
}

void RewindControl::noteEvents(const std::vector<observe::Event>& events) {
    if (!m_past.rewindable) return;
    bool hasChanged = false;
    for (const observe::Event& event : events) {
        const auto* const change = std::get_if<observe::ClockChanged>(&event.kind);
        hasChanged = hasChanged || (change != nullptr && !change->requested);
        if (std::holds_alternative<observe::Shared<observe::FullState>>(event.kind)) m_silentNodes.erase(event.node);
    }
    if (hasChanged) refreshPast();
    // The events are not in the history yet.
    if (busy()) QMetaObject::invokeMethod(this, &RewindControl::finishIfReady, Qt::QueuedConnection);
}

bool RewindControl::available() const { return m_past.rewindable && m_time.hasClock(); }

bool RewindControl::continuesFromHere() const {
    return available() && m_player.past() && !control::whyNotContinueFrom(m_past, m_player.atNs());
}

QString RewindControl::cutoffText() const {
    return m_past.cutoff ? tr("Can’t go back to here: %1").arg(say(control::cutoffText(m_past.cutoff->reason)))
                         : QString();
}

QString RewindControl::goToText() const { return tr("Go back to this branch"); }

QString RewindControl::goToHint() const {
    return tr("Continue the cluster from the end of this branch. The current run is kept as a branch.");
}

void RewindControl::refreshHint() {
    QString hint;
    const bool awaitsConfirmation = busy() && !m_work.active() && !m_result;
    if (busy() && !awaitsConfirmation)
        hint = tr("Going back…");
    else if (continuesFromHere())
        hint = tr("Act now, and the cluster continues from here. What followed becomes a branch.");
    else if (available() && m_player.past() && m_past.cutoff && m_player.atNs() > m_past.cutoff->atNs)
        hint = tr("This moment cannot be continued, because %1.").arg(say(control::cutoffText(m_past.cutoff->reason)));
    else if (available() && m_player.past())
        hint = tr("This moment cannot be continued, because the nodes restarted from their disks afterward.");
    if (std::exchange(m_hint, hint) != hint) emit hintChanged();
}

// --- Rewinding -----------------------------------------------------------------------------------------------------

void RewindControl::continueFromHere(std::function<void()> perform) {
    m_pending.push_back(std::move(perform));
    if (busy()) return;
    m_runsAfterward = !m_time.clusterPaused() || m_player.mode() == Player::Playing;
    m_player.pause();
    start({m_player.atNs(), 0, false});
}

void RewindControl::goTo(int number) {
    if (!m_cluster || busy()) return;
    m_runsAfterward = false;
    start({0, number, false});
}

void RewindControl::confirmUndo(bool undo) {
    if (!busy()) return;
    if (undo) return start({m_request->toNs, m_request->branch});
    m_request.reset();
    m_pending.clear();
    refreshHint();
}

void RewindControl::start(const control::RewindRequest& request) {
    m_request = request;
    m_result.reset();
    runInBackground(
        [request, progress = m_work.begin()](control::Cluster& cluster) {
            const control::ProgressTold told(progress);
            return cluster.rewind(request);
        },
        [this](const base::Status& status) {
            m_work.end();
            if (!status && status.error().code == base::Errc::needsConfirmation) {
                refreshHint();
                return emit undoConfirmationRequested();
            }
            m_result = status;
            finishIfReady();
        });
    refreshHint();
}

void RewindControl::noteRestart(const observe::ClusterState& live) {
    m_shownRewinds = m_cluster->clock()->rewinds();
    m_silentNodes.clear();
    for (const auto& [id, node] : live.nodes)
        if (node.process == observe::ProcessState::running) m_silentNodes.insert(id);
    m_silenceTimeout.start(kSilenceTimeoutMs);
    if (!busy()) m_actions.say(tr("Another program has rewound the cluster."), {}, false);
    finishIfReady();
}

void RewindControl::finishIfReady() {
    if (!busy() || !m_result || m_shownRewinds != m_cluster->clock()->rewinds() || !m_silentNodes.empty()) return;
    const bool wentToBranch = std::exchange(m_request, std::nullopt)->branch != 0;
    const std::vector<std::function<void()>> pending = std::exchange(m_pending, {});
    m_player.follow();
    refreshHint();
    if (!*m_result) return m_actions.say(say(m_result->error()), {}, true);
    if (wentToBranch && m_past.restart != control::Past::Restart::none)
        m_actions.say(say(control::restartText(m_past.restart)), {}, true);
    if (m_runsAfterward) m_runTimer.start(kRunAfterMs);
    for (const auto& perform : pending) perform();
}

void RewindControl::runAfterAction() {
    if (m_runTimer.isActive() && !m_actions.busy()) m_runTimer.start(0);
}

// --- Branches ------------------------------------------------------------------------------------------------------

const control::Branch* RewindControl::branch(int number) const {
    const auto found = std::ranges::find(m_past.branches, number, &control::Branch::number);
    return found == m_past.branches.end() ? nullptr : &*found;
}

QString RewindControl::titleOf(const control::Branch& branch) {
    const QString name = branch.name.empty() ? tr("no action") : QString::fromStdString(branch.name);
    return tr("Branch %1: %2").arg(QString::number(branch.number), name);
}

QString RewindControl::titleOf(int number) const {
    const control::Branch* const found = branch(number);
    return found != nullptr ? titleOf(*found) : QString();
}

bool RewindControl::sharesPastWith(int number) const {
    const control::Branch* const found = branch(number);
    return found != nullptr && found->seed == m_past.seed;
}

void RewindControl::deleteBranch(int number) {
    if (!m_cluster) return;
    runInBackground([number](control::Cluster& cluster) { return cluster.deleteBranch(number); },
                    [this](const base::Status& status) {
                        if (!status) m_actions.say(say(status.error()), {}, true);
                        refreshPast();
                    });
}

// --- Situations ----------------------------------------------------------------------------------------------------

QString RewindControl::suggestedFile() const {
    const QLatin1String suffix(control::kSituationSuffix);
    QString path = offeredDocument(m_clusterName + suffix);
    for (int number = 2; QFileInfo::exists(path); ++number)
        path = offeredDocument(m_clusterName + u'-' + QString::number(number) + suffix);
    return path;
}

// A situation is the moment on the screen, so in the past the cluster goes there first.
void RewindControl::save(const QString& file) {
    const QString path = pathOfTyped(file);
    m_actions.whenAllowed({}, true, [this, path] {
        m_runTimer.stop();
        makeOfferedFolder(path);
        runInBackground([path](control::Cluster& cluster) { return cluster.saveSituation(path.toStdString()); },
                        [this, path](const base::Status& status) {
                            if (!status) return m_actions.say(say(status.error()), {}, true);
                            m_actions.say(m_cluster->clock()->isInLockstep()
                                              ? tr("The situation was saved.")
                                              : tr("The situation was saved. Its nodes will restart from their disks, "
                                                   "because this moment cannot be repeated."),
                                          path, false);
                        });
    });
}

}  // namespace raftarium::gui
