// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The console: lines as they are typed after "raftariumctl", run by that program in a process of its own with this
// cluster chosen, so that it prints exactly what a terminal shows. What only etcdctl has (txn, lock, user, ...) is run
// by the real one, if it is installed. Commands start in the cluster's queue, and may then run side by side. What is
// typed is input only for a command that reads it. Lives on the GUI thread, and never waits.
#pragma once

#include "cluster/control/client/receipt.h"
#include "gui/panels/console/command_tree.h"
#include "gui/panels/console/console_input.h"
#include "gui/panels/console/console_text.h"
#include "gui/session/models/followed_session.h"

#include <QAbstractListModel>
#include <QElapsedTimer>
#include <QProcess>
#include <QStringDecoder>
#include <QStringList>
#include <QVariantList>
#include <QtQml/qqmlregistration.h>

#include <list>
#include <memory>
#include <optional>

namespace raftarium::gui {

class ConsoleModel : public QAbstractListModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::Session* session READ session WRITE setSession NOTIFY sessionChanged REQUIRED)
    Q_PROPERTY(bool running READ running NOTIFY runningChanged)
    Q_PROPERTY(bool takesInput READ takesInput NOTIFY runningChanged)
    Q_PROPERTY(bool available READ available NOTIFY sessionChanged)  // raftariumctl is installed
    Q_PROPERTY(bool empty READ empty NOTIFY emptyChanged)

public:
    // kind: ConsoleBlock::Kind; text; of a command: running, failed, took.
    enum Role { KindRole = Qt::UserRole + 1, TextRole, RunningRole, FailedRole, TookRole };
    enum Kind {
        Command = ConsoleBlock::Command,
        Output = ConsoleBlock::Output,
        Error = ConsoleBlock::Error,
        Input = ConsoleBlock::Input
    };
    Q_ENUM(Kind)

    explicit ConsoleModel(QObject* parent = nullptr) : QAbstractListModel(parent) {}
    ~ConsoleModel() override;  // ends what runs

    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QHash<int, QByteArray> roleNames() const override;

    Session* session() const { return m_session; }
    void setSession(Session* session);
    bool running() const { return !m_jobs.empty(); }
    bool takesInput() const { return input() != ConsoleInput::none; }
    bool available() const { return !program().isEmpty(); }
    bool empty() const { return m_text.blocks().empty(); }

    // A new command, or a line of input for the one that runs. "raftariumctl" and "etcdctl" before it may be left out.
    Q_INVOKABLE void enter(const QString& line);
    // Returns why the line should not be entered as it is, or nothing (see correction.h).
    Q_INVOKABLE QVariantMap check(const QString& line) const;
    // Splits pasted text into the lines for enter(). As in a shell, a command continues after a backslash or inside
    // quotes. The input of a running command is split at every line break.
    Q_INVOKABLE QStringList splitLines(const QString& pasted) const;
    Q_INVOKABLE void endInput();  // as Ctrl+D in a terminal
    Q_INVOKABLE void cancel();    // the newest command that is running
    Q_INVOKABLE void clear();
    // The command before (-1) or after (1) the one that was called up last; `typed` comes back after the newest. They
    // are remembered from one run to the next, but for those that begin with a space.
    Q_INVOKABLE QString recall(int by, const QString& typed);
    // Of each: word, text.
    Q_INVOKABLE QVariantList completions(const QString& line) const;
    Q_INVOKABLE QString completed(const QString& line, const QString& word) const {
        return CommandTree::replaced(line, word);
    }
    Q_INVOKABLE QString usage(const QString& line) const { return m_tree.usage(line); }
    // As it runs in a terminal, to the clipboard.
    Q_INVOKABLE void copyCommand(const QString& line) const;

signals:
    void sessionChanged();
    void runningChanged();
    void emptyChanged();
    void treeChanged();

private:
    struct Job {
        int command = 0;                       // its number in the text
        std::unique_ptr<QProcess> process;     // it starts when the cluster's queue reaches it
        std::optional<QByteArray> earlyInput;  // typed until then
        bool endsInputEarly = false, isCanceled = false;
        int blankLines = 0;  // in its input
        client::Receipt receipt;
        QStringDecoder decoders[2]{QStringDecoder(QStringDecoder::Utf8), QStringDecoder(QStringDecoder::Utf8)};
        QElapsedTimer clock;
    };

    static QString program();
    void readTree();
    ConsoleInput input() const;  // of the newest command
    bool isInput(const QString& line) const;
    void start(Job& job, const QStringList& words);
    void launch(Job& job, bool sendsReceipt);
    void read(Job& job, bool errors);
    void cancel(Job& job);
    void finish(Job& job, bool failed, const QString& note);
    void show(const ConsoleText::Change& change);

    FollowedSession m_session;
    ConsoleText m_text;
    int m_rows = 0;  // of its blocks, those that the view was told of
    CommandTree m_tree;
    std::list<Job> m_jobs;
    int m_recalled = 0;    // back from the newest; 0: what is being typed
    QString m_typed;
};

}  // namespace raftarium::gui
