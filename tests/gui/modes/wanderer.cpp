// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/gui/modes/wanderer.h"

#include <QMetaEnum>

#include <cstdio>

namespace raftarium::test {
namespace {

constexpr int kModes = Mode::Submission + 1;
constexpr int kRouteStart = 100;

QString modeName(int mode) { return QMetaEnum::fromType<Mode>().valueToKey(mode); }
QString transitionName(int from, int to) { return modeName(from) + ">" + modeName(to); }
bool isTransition(int from, int to) { return to != Mode::LessonCopy || from == Mode::Lesson; }

}  // namespace

Wanderer::Wanderer(ModeUser& user, WanderChecks& checks, unsigned seed)
    : m_user(user), m_checks(checks), m_random(seed) {
    QList<QList<Mode>> routes;
    for (int from = 0; from < kModes; ++from)
        for (int to = 0; to < kModes; ++to) {
            if (!isTransition(from, to)) continue;
            m_coverage[transitionName(from, to)] = 0;
            routes.append({Mode(from), Mode(to)});
            if (from == Mode::LessonCopy) routes.last().prepend(Mode::Lesson);
        }
    m_route = routes[2 * qsizetype(seed) % routes.size()] + routes[(2 * qsizetype(seed) + 1) % routes.size()];
    QObject::connect(&user.content(), &gui::WindowContent::entered, &m_context, [this] {
        const Mode from = std::exchange(m_mode, m_user.content().mode());
        ++m_coverage[transitionName(from, m_mode)];
    });
}

qsizetype Wanderer::rarest(const QStringList& names) {
    qsizetype best = below(names.size());
    for (int draw = 0; draw < 2; ++draw)
        if (const qsizetype other = below(names.size()); m_coverage[names[other]] < m_coverage[names[best]])
            best = other;
    return best;
}

void Wanderer::announce(const QString& move, const QString& detail) {
    m_move = move;
    std::printf("%d in %s: %s %s\n", m_count, qPrintable(modeName(m_mode)), qPrintable(move), qPrintable(detail));
    std::fflush(stdout);
}

void Wanderer::move() {
    ++m_count;
    const qsizetype dice = below(100);
    if ((m_count >= kRouteStart && !m_route.isEmpty()) || dice < (m_mode == Mode::FreePlay    ? 4
                                                                  : m_user.content().titled() ? 7
                                                                                              : 14))
        enterMode();
    else if (dice == 99)
        failAndRetry();
    else if (dice == 98)
        openCluster();
    else if (dice == 97)
        typeInConsole();
    else if (dice >= 95)
        followLink();
    else if (dice >= 93 && m_user.session().rewind()->available())
        branch();
    else if (dice == 92) {
        const QSize size{900 + static_cast<int>(below(1000)), 600 + static_cast<int>(below(500))};
        announce("resize", QString("%1x%2").arg(size.width()).arg(size.height()));
        m_user.window()->resize(size);
    } else
        runCommand();
    closePopups();
    m_checks.afterMove(m_move);
    // The next move sometimes comes while something is still loading.
    if (below(3) != 0) m_checks.expect(m_user.settle(), "Loading does not end.");
    closePopups();
}

void Wanderer::runCommand() {
    for (const QString& name : m_user.evaluate("commands.all.filter(c => !c.submenu).map(c => c.name)").toStringList())
        m_coverage.try_emplace(name);
    QStringList names =
        m_user.evaluate("commands.all.filter(c => c.offered && !c.submenu).map(c => c.name)").toStringList();
    names.removeAll("quit");
    // The commands of a mode, a workspace or a rare state are offered only for a few moves.
    if (m_usualCommands.isEmpty()) m_usualCommands = names;
    QStringList unusual = names;
    unusual.removeIf([this](const QString& name) {
        return m_usualCommands.contains(name) || name == "leave" || m_coverage[name] > 1;
    });
    if (!unusual.isEmpty() && below(3) == 0) names = unusual;
    const QString name = names.contains("lessonNext") && below(5) == 0 ? "lessonNext" : names[rarest(names)];
    const QString command = "commands.named('" + name + "')";

    // A key or a choice for what is chosen already need not do anything.
    const QVariantMap ways =
        m_user
            .evaluate(
                "(c => { const choices = c.choices ? c.choices() : [{}]; return {"
                "keys: commands.keysOf(c).filter(key => c.keys.length < 2 && c.name !== 'select' || "
                "!choices[c.keys.indexOf(key)]?.checked),"
                "entries: choices.map((_, i) => i).filter(i => c.inPalette && !choices[i].checked)} })(" +
                command + ")")
            .toMap();
    const QStringList keys = ways["keys"].toStringList(), entries = ways["entries"].toStringList();
    if (keys.isEmpty() && entries.isEmpty()) return runCommand();
    const bool byKey = entries.isEmpty() || (!keys.isEmpty() && below(3) != 0);
    QWindow* const window = byKey && m_user.audience() != nullptr && below(2) == 0 && !name.startsWith("zoom")
                                ? m_user.audience()
                                : m_user.window();
    const QString way = byKey ? keys[below(keys.size())] : entries[below(entries.size())];
    announce(name, (!byKey ? "palette entry " : window == m_user.window() ? "key " : "audience key ") + way);
    m_checks.expect(ModeUser::activate(window), "The window cannot be activated.");
    m_user.evaluate(
        "if (activeFocusItem instanceof TextInput || activeFocusItem instanceof TextEdit || "
        "activeFocusItem?.activeFocusOnTab) activeFocusItem.focus = false");
    if (m_user.topPopup() != nullptr || !m_user.evaluate(command + "?.offered").toBool()) return;

    // The choices may have changed while the window was activated.
    const QString entry = "commands.entriesOf(" + command + ")[" + way + "]";
    if (!byKey && m_user.evaluate(entry + " === undefined").toBool()) return runCommand();

    // These only move the focus or scroll, if there is anywhere to go. A waiting Next already shows a prompt.
    const bool mayDoNothing =
        QStringList{"cancel", "nextPane", "nextChange", "previousChange"}.contains(name) ||
        (name == "lessonNext" && (m_user.lessons().nextQueued() || m_user.lessons().confirmingSkip()));
    const QString before = m_checks.state();
    ++m_coverage[name];
    if (byKey)
        QTest::keySequence(window, QKeySequence(way));
    else
        m_user.evaluate(entry + ".run()");
    m_checks.expect(mayDoNothing || QTest::qWaitFor([&] { return m_checks.state() != before; }, gui::kWithinMs / 4),
                    name + " is offered, but does nothing in the state " + before + ", with the focus on " +
                        m_user.evaluate("String(activeFocusItem)").toString());

    if (name == "lessonNext" && m_user.lessons().name() == "lesson")
        (void)QTest::qWaitFor([&] { return m_user.lessons().state() != gui::LessonPlayer::Running; }, 1000);
}

void Wanderer::enterMode() {
    QStringList names;
    for (int to = 0; to < kModes; ++to)
        if (to != Mode::LessonCopy) names << transitionName(m_mode, to);
    Mode to =
        static_cast<Mode>(QMetaEnum::fromType<Mode>().keyToValue(qPrintable(names[rarest(names)].section('>', 1))));
    if (m_mode != Mode::FreePlay && below(4) == 0) to = Mode::FreePlay;
    if (m_user.evaluate("commands.named('tryIt').available").toBool() && below(2) == 0) to = Mode::LessonCopy;
    if (m_count >= kRouteStart && !m_route.isEmpty()) to = m_route.takeFirst();
    announce("enter " + modeName(to));
    if (to == Mode::LessonCopy) m_checks.expect(m_user.settle(), "Loading does not end.");
    m_checks.expect(m_user.enter(to), "The mode was not entered.");
}

void Wanderer::failAndRetry() {
    const bool ofLesson = below(2) == 0;
    const QString name = QString("blocked%1").arg(m_count), cluster = ofLesson ? "lesson-" + name : name;
    announce("fail and retry", cluster);
    ModeUser::blockCreation(true);
    m_user.write(
        name + ".yaml",
        "title: Sheet\nabout: About\nlooks: sheet\ncluster: {nodes: 1, pace: etcd}\nsteps: [{wait: calm, say: One}]\n");
    gui::OpenRequest request;
    request.name = name.toStdString();
    request.create.nodes = 3;
    const gui::OpenTarget target = ofLesson ? gui::OpenTarget(gui::LessonTarget{m_user.path(name + ".yaml")}) : request;
    m_checks.expect(m_user.transition([&] { emit m_user.opener().requested(target); }) && m_user.settle() &&
                        m_user.session().phase() == gui::Session::Failed,
                    "The opening did not fail.");
    ModeUser::blockCreation(false);
    if (below(4) == 0) return;
    ++m_coverage["tryAgain"];
    m_user.run("tryAgain");
    m_checks.expect(m_user.settle() && m_user.session().controllable() && m_user.session().clusterName() == cluster,
                    "Try again did not open " + cluster);
}

void Wanderer::openCluster() {
    gui::OpenRequest request;
    request.name = "fast";  // it is not rewindable, so it can be forked
    request.create = {.name = {}, .nodes = 1, .pace = control::PacePreset::etcd};
    const qsizetype kind = below(3);
    announce(kind == 0 ? "open and fork a cluster" : kind == 1 ? "connect" : "open a missing recording");
    if (kind == 2) return emit m_user.opener().requested(gui::RecordingTarget{m_user.path("missing")});
    const gui::OpenTarget target =
        kind == 0 ? gui::OpenTarget(request) : control::ConnectRequest{{m_user.otherNode().clientUrl()}, {}};
    m_checks.expect(m_user.transition([&] { emit m_user.opener().requested(target); }) && m_user.settle(),
                    "The cluster did not open.");
    if (kind == 0) m_user.run("fork");
}

void Wanderer::typeInConsole() {
    if (!m_user.evaluate("workspaces.stageShown && !content.inLesson").toBool()) return runCommand();
    announce("type in the Console");
    m_checks.expect(m_user.settle() && ModeUser::activate(m_user.window()), "Loading does not end.");
    m_user.evaluate("panes.showInspector(), page.inspector.show(page.inspector.tabs.indexOf('console'), false)");
    closePopups();
    const QString shown = "[Theme.dark, panes.open, page.pictures.partitionTool].join()";
    const QVariant before = m_user.evaluate(shown);
    m_user.type("put key 1");
    m_checks.expect(m_user.evaluate(shown) == before, "Typing ran a command.");
}

void Wanderer::followLink() {
    announce("follow a link to a revision");
    m_user.session().selection()->selectRevision(2 + below(2));
    m_user.session().selection()->openWorkspace(below(2) == 0 ? "keys" : "wal");
}

void Wanderer::branch() {
    announce("write in the past");
    m_user.run("back");
    m_user.run("write");
}

void Wanderer::closePopups() {
    for (int depth = 0; depth < 8; ++depth) {
        QCoreApplication::processEvents();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        QObject* const popup = m_user.topPopup();
        if (popup == nullptr) return;
        // A plain question is answered either way. Forms are left, because they would write files or open a port.
        const bool isQuestion = popup->property("danger").toBool() ||
                                QByteArray(popup->parent()->metaObject()->className()).startsWith("Questions");
        if (depth == 0 && isQuestion && below(4) != 0)
            QMetaObject::invokeMethod(popup, "accept");
        else if (ModeUser::activate(m_user.window()))
            QTest::keyClick(m_user.window(), Qt::Key_Escape);
    }
    m_checks.expect(false, "Escape does not close a popup.");
}

}  // namespace raftarium::test
