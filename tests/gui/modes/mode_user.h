// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ModeUser takes the whole app into each of the window's modes, on small clusters of real nodes.
#pragma once

#include "cluster/control/spec/paths.h"
#include "cluster/control/temporary_cluster.h"
#include "tests/gui/mouse_user.h"

#include <QDir>
#include <QQmlContext>
#include <QQmlExpression>

namespace raftarium::test {

using Mode = gui::WindowContent::Mode;

template <typename Condition>
bool eventually(Condition condition) {
    return QTest::qWaitFor(condition, gui::kWithinMs);
}

class ModeUser : public MouseUser {
public:
    // `recording` is a submission of the built-in exercise "split-vote".
    bool begin(const QString& recording) {
        gui::Theme::instance()->setScale(1);
        QDir().mkpath(path("class"));
        QFile::copy(recording, path("class/a.raftrace"));
        write("lesson.yaml",
              "title: Walk\nabout: About\ncluster: {nodes: 1, pace: etcd}\nsteps:\n"
              "  - {wait: calm, say: One}\n"
              "  - {do: [put x 1], wait: calm, say: Two}\n"
              "  - {ask: Which, choices: [{en: This, right: true}, {en: That}], say: Three}\n");

        write("exercise.yaml",
              "title: Write\ntask: Write x.\ncluster: {nodes: 1, pace: etcd}\nprepare: [{wait: calm}]\n"
              "goals: [{say: Written, when: \"logs_with('put x = 1') == 1\"}]\n");
        write("puzzle.yaml",
              "title: Elect\ntask: Elect n3.\nturns: true\nhints: [Time out n3.]\npoint: Done.\n"
              "cluster: {nodes: 3, pre-vote: off, check-quorum: off}\nprepare: [kill n1]\nmoves: [timeout, isolate]\n"
              "goals:\n  - {say: n1 is down., when: \"process(n1) == 'stopped'\"}\n"
              "  - {say: Why, answers: [{say: Right}, {say: Wrong, wrong: It is not.}]}\n"
              "solutions: [[timeout n3, answer 1]]\n");
        return start({"--open", "demo", "--nodes", "3", "--student", "Ada"}) && settle();
    }
    void write(const QString& name, const QByteArray& bytes) const {
        QFile file(path(name));
        if (!file.open(QIODevice::WriteOnly) || file.write(bytes) < 0) qFatal("cannot write %s", qPrintable(name));
    }

    // No cluster can be created while a folder is in place of this lock file. That also stops root.
    static void blockCreation(bool blocks) {
        const QString lock = QString::fromStdString(control::clustersDirectory() + "/.creating");
        QFile::remove(lock);
        if (!(blocks ? QDir().mkdir(lock) : QDir().rmdir(lock))) qFatal("cannot change %s", qPrintable(lock));
    }

    template <typename Part>
    Part& part(const char* name) const {
        return *window()->property(name).value<Part*>();
    }
    gui::WindowContent& content() const { return part<gui::WindowContent>("content"); }
    gui::ClusterOpener& opener() const { return part<gui::ClusterOpener>("opener"); }
    gui::LessonPlayer& lessons() const { return part<gui::LessonPlayer>("lessons"); }

    // Evaluates JavaScript in Main.qml.
    QVariant evaluate(const QString& script) const {
        QQmlExpression expression(qmlContext(window()), window(), script);
        const QVariant result = expression.evaluate();
        if (expression.hasError()) qFatal("%s: %s", qPrintable(script), qPrintable(expression.error().toString()));
        return result.metaType() == QMetaType::fromType<QJSValue>() ? result.value<QJSValue>().toVariant() : result;
    }
    void run(const QString& command) const { evaluate("commands.run(commands.named('" + command + "'), null)"); }

    QObject* topPopup() const {
        QObject* top = nullptr;
        for (const QQuickItem* layer : window()->contentItem()->childItems())
            for (const QQuickItem* item : layer->inherits("QQuickOverlay") ? layer->childItems() : QList<QQuickItem*>())
                if (item->inherits("QQuickPopupItem") && item->isVisible() &&
                    !item->parent()->inherits("QQuickToolTip"))
                    top = item->parent();
        return top;
    }
    bool isAskedAboutLoss() const { return topPopup() != nullptr && topPopup()->objectName() == u"lossDialog"; }
    void acceptLoss() const {
        if (isAskedAboutLoss()) QMetaObject::invokeMethod(topPopup(), "accept");
    }
    QQuickWindow* audience() const { return evaluate("presenter.item").value<QQuickWindow*>(); }
    static bool activate(QWindow* target) {
        target->requestActivate();
        return QGuiApplication::focusWindow() == target ||
               eventually([&] { return QGuiApplication::focusWindow() == target; });
    }
    void type(std::string_view text) const {
        for (const char letter : text) QTest::keyClick(window(), letter);
    }

    // Returns a running one-node cluster that is not the app's, in which the key x has two versions.
    control::NodeSpec otherNode() {
        if (!m_other) {
            m_other = std::move(*control::TemporaryCluster::create(
                {.name = "other", .nodes = 1, .pace = control::PacePreset::etcd}, {}));
            control::Cluster& cluster = *m_other->cluster();
            if (!cluster.apply(control::StartAll{})) qFatal("cannot start a node");
            for (const char* value : {"1", "2"})
                if (!eventually([&] { return cluster.apply(control::Put{"x", value}).ok(); })) qFatal("cannot write");
        }
        return m_other->cluster()->status().nodes.front().spec;
    }

    // Runs `action`, and waits for the transition, but not for what it opens.
    template <typename Action>
    bool transition(Action action) {
        bool entered = false;
        const QObject context;
        QObject::connect(&content(), &gui::WindowContent::entered, &context, [&] { entered = true; });
        opener().forgetError();
        action();
        if (!eventually([&] {
                acceptLoss();
                return entered || !opener().error().isEmpty();
            }) ||
            !entered)
            qInfo() << "Nothing opened:" << opener().error();
        return entered;
    }
    bool enter(Mode mode) {
        return transition([&] { request(mode); }) && content().mode() == mode;
    }
    bool settle() const {
        return eventually([this] {
            if (session().phase() == gui::Session::Failed) return true;
            return session().phase() != gui::Session::Opening && !lessons().preparing() &&

                   session().offline()->state() != gui::OfflineSource::Loading;
        });
    }

private:
    void request(Mode mode) {
        auto& grades = part<gui::GradeBook>("grades");
        switch (mode) {
            case Mode::FreePlay:
                return content().mode() == mode ? content().leave() : run("leave");
            case Mode::Recording:
                return opener().openPath(path("class/a.raftrace"));
            case Mode::Files:
                return opener().openPath(QString::fromStdString(otherNode().dataDir));
            case Mode::Lesson:
                return opener().openPath(path("lesson.yaml"));
            case Mode::LessonCopy:
                return run("tryIt");

            case Mode::Exercise:
                return opener().openPath(path("exercise.yaml"));
            case Mode::Puzzle:
                return opener().openPath(path("puzzle.yaml"));
            case Mode::Submission:
                grades.grade(path("class"), {});
                if (eventually([&] { return grades.state() == gui::GradeBook::Graded; })) grades.replay(0, 0);
        }
    }

    std::unique_ptr<control::TemporaryCluster> m_other;
};

}  // namespace raftarium::test
