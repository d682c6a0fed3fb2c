// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/gui/modes/wander_checks.h"

#include <QRegularExpression>

#include <mutex>

namespace raftarium::test {
namespace {

std::mutex findingsMutex;
QStringList allFindings;
QtMessageHandler previousHandler = nullptr;

void addFinding(const QString& text) {
    const std::lock_guard lock(findingsMutex);
    allFindings << text;
}

void keepWarning(QtMsgType type, const QMessageLogContext& context, const QString& text) {
    // The offscreen platform cannot raise or constrain a window, and says so.
    if (text.startsWith("This plugin does not support")) return;
    // Qt prints this if any QML Timer starts just after the last one has stopped. The Timer still runs.
    if (text == u"QUnifiedTimer::stopAnimationDriver: driver is not running") return;
    if (type == QtWarningMsg || type == QtCriticalMsg) addFinding(text);
    previousHandler(type, context, text);
}

}  // namespace

WanderChecks::WanderChecks(ModeUser& user) : m_user(user) {
    allFindings.clear();
    previousHandler = qInstallMessageHandler(keepWarning);
    gui::WindowContent* const content = &user.content();
    const auto count = [this] { ++m_responses; };
    for (gui::SessionSlot* slot : {&content->freePlay(), &content->visit(), &content->copy()}) {
        gui::Session* const session = &slot->session;
        connect(session->actions(), &gui::Actions::toast, this,
                [this, session, shown = QPointer<gui::WindowContent>(content)](const QString& text) {
                    if (!shown || session != shown->session()) return;
                    ++m_responses;
                    checkNotice(text);
                });
        connect(session->actions(), &gui::Actions::requested, this, count);
        connect(session->selection(), &gui::Selection::changed, this, count);
        connect(session->why(), &gui::Explanation::changed, this, count);
        connect(session->chaos(), &gui::ChaosControl::changed, this,
                [this, session] { m_usedChaos = m_usedChaos || session->chaos()->running(); });
    }
    connect(&user.opener(), &gui::ClusterOpener::changed, this, [this, opener = &user.opener()] {
        ++m_responses;
        checkNotice(opener->error());
    });
    connect(user.lessons().question(), &gui::QuestionModel::choicesChanged, this, count);
    connect(content->puzzle(), &gui::PuzzlePlayer::changed, this, count);
    connect(content->puzzle(), &gui::PuzzlePlayer::opened, this, [this, puzzle = content->puzzle()] {
        m_watchesSolution = false;
        expect(m_puzzleMoves.value(puzzle->name(), puzzle->played().size()) == puzzle->played().size(),
               "The puzzle has lost its moves.");
    });
    connect(&content->freePlay().link, &gui::ClusterLink::opened, this, [this] { m_usedChaos = false; });
    connect(content, &gui::WindowContent::aboutToChange, this, [this, content] {
        if (content->mode() == Mode::FreePlay) m_leftMoment = stagedMoment();
        if (content->inLesson()) m_leftStep = m_user.lessons().step();
    });
    connect(content, &gui::WindowContent::entered, this, [this] {
        ++m_responses;
        m_changedMode = true;
        m_foundMoment = stagedMoment();
    });
}

WanderChecks::~WanderChecks() { qInstallMessageHandler(previousHandler); }

void WanderChecks::expect(bool condition, const QString& finding) {
    if (!condition) addFinding(finding);
}

QStringList WanderChecks::findings() const {
    const std::lock_guard lock(findingsMutex);
    return allFindings;
}

QString WanderChecks::state() const {
    const QString shown = m_user
                              .evaluate(R"([
        workspace, picture, tab, tabBeside, presenting, panes.open, panes.stageAlone, Qt.uiLanguage, Theme.dark,
        Theme.u, Theme.scale, Theme.reducedMotion, activeFocusItem instanceof TextInput, page.pictures.partitionTool,
        page.pictures.messageFocus, session.phase, session.roster.marked, session.player.mode, session.time.paused,
        session.player.mode === Player.Following || session.player.time, session.time.autoSpeed || session.time.speed,
        session.actions.both, session.load.running, session.chaos.running, session.api.readOnly,
        workspaces.keysItem?.hasKey, workspaces.keysItem?.missesKey, page.guidedCommands.paused,
        lessons.state, lessons.step, lessons.caption, lessons.nextQueued, lessons.confirmingSkip,
        lessons.awaitsStart, lessons.action, lessons.hint].join())")
                              .toString();
    return shown + QString(" %1 %2 %3")
                       .arg(m_responses)
                       .arg(m_user.topPopup() != nullptr)
                       .arg(m_user.session().history().live().clients.size());
}

// Returns nothing while the cluster is still changing by itself.
QStringList WanderChecks::stagedMoment() const {
    gui::Session& session = m_user.content().freePlay().session;
    if (!session.controllable() || session.rewind()->busy()) return {};
    QStringList facts{"cluster " + session.clusterName(), "selected " + session.roster()->marked(),
                      "view " + m_user.evaluate("[workspace, picture, tab, panes.open].join()").toString()};
    for (const auto& mark : session.marks()->all()) facts << QString("bookmark %1").arg(mark.atNs);
    if (m_usedChaos || (session.actions()->busy() && m_user.content().mode() == Mode::FreePlay && !m_changedMode))
        return facts;
    const control::ClusterStatus status = session.actions()->cluster()->status();
    facts << (session.time()->clusterPaused() ? "paused" : "running");
    facts << QString("%1 faults").arg(status.faults.size());
    for (const control::NodeStatus& node : status.nodes) facts << QString("process %1").arg(node.pid);
    return facts;
}

void WanderChecks::afterMove(const QString& move) {
    gui::WindowContent& content = m_user.content();
    checkPuzzle(move);
    if (!std::exchange(m_changedMode, false)) return;
    if (move == "backToLesson") expect(m_user.lessons().step() == m_leftStep, "The lesson has moved on.");
    if (move == "leave" || move == "enter FreePlay")
        for (const QString& fact : m_leftMoment)
            expect(m_foundMoment.contains(fact), "Free play has lost \"" + fact + "\": " + m_foundMoment.join("; "));
    if (content.hasTask() || content.mode() == Mode::LessonCopy) return;
    checkProcesses(&content.freePlay());
}

void WanderChecks::checkPuzzle(const QString& move) {
    gui::PuzzlePlayer& puzzle = *m_user.content().puzzle();
    if (!puzzle.ready()) return;
    puzzle.awaitCleanup();
    if (m_watchesSolution && move.startsWith("puzzle")) m_puzzleMoves.remove(puzzle.name());
    m_watchesSolution = m_watchesSolution || move == "puzzleSolution";
    if (!m_watchesSolution) m_puzzleMoves[puzzle.name()] = puzzle.played().size();
}

void WanderChecks::checkProcesses(const gui::SessionSlot* open) {
    const QRegularExpression ofCluster(QRegularExpression::escape(m_user.path("raftarium/clusters/")) + "([\\w-]+)");
    QString left;
    const bool allEnded = eventually([&] {
        QStringList openClusters;
        if (open != nullptr) openClusters << open->session.clusterName();
        if (open != nullptr && open->second.session() != nullptr) openClusters << open->second.session()->clusterName();
        return std::ranges::none_of(QDir("/proc").entryList({"[0-9]*"}), [&](const QString& pid) {
            QFile file("/proc/" + pid + "/cmdline");
            left = file.open(QIODevice::ReadOnly) ? ofCluster.match(file.readAll().replace('\0', ' ')).captured(1)
                                                  : QString();
            return !left.isEmpty() && !left.startsWith("other") && !openClusters.contains(left);
        });
    });
    expect(allEnded, "A process of " + left + " is left over.");
}

void WanderChecks::checkNotice(const QString& text) {
    expect(!text.contains(".sock") && !text.contains("unix:"), "A notice shows a socket: " + text);
    // Commands, and the words of etcd and of the operating system, stay in English.
    static const QRegularExpression kQuoted(
        "(etcdserver:|raftariumctl |etcdctl |No such file|Not a dir|Is a dir)[ -~]*");
    static const QRegularExpression kEnglish("[a-z]+ [a-z]+ [a-z]+");
    expect(gui::Language::current() == "en" || !QString(text).remove(kQuoted).contains(kEnglish),
           "A notice is not translated: " + text);
}

}  // namespace raftarium::test
