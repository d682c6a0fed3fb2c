// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The console: lines as they are typed after "raftariumctl", run by that program in a process of its own with this
// cluster chosen, so that it prints exactly what a terminal shows. What only etcdctl has (txn, lock, user, ...) is run
// by the real one, if it is installed. One command at a time; while it runs, what is typed is its input. Lives on the
// GUI thread, and never waits.
#pragma once

#include "cluster/client/receipt.h"
#include "gui/panels/console/command_tree.h"
#include "gui/panels/console/console_text.h"
#include "gui/session/models/followed_session.h"

#include <QAbstractListModel>
#include <QElapsedTimer>
#include <QProcess>
#include <QStringDecoder>
#include <QStringList>
#include <QVariantList>
#include <QtQml/qqmlregistration.h>

#include <memory>
#include <optional>

namespace raftarium::gui {

class ConsoleModel : public QAbstractListModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::Session* session READ session WRITE setSession NOTIFY sessionChanged REQUIRED)
    Q_PROPERTY(bool running READ running NOTIFY runningChanged)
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
    bool running() const { return m_process != nullptr; }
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
    Q_INVOKABLE void cancel();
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
    static QString program();
    void readTree();
    void start(const QStringList& words);
    void launch(bool sendsReceipt);
    void read(bool errors);
    void finish(bool failed, const QString& note);
    void show(const ConsoleText::Change& change);

    FollowedSession m_session;
    ConsoleText m_text;
    int m_rows = 0;  // of its blocks, those that the view was told of
    CommandTree m_tree;
    std::unique_ptr<QProcess> m_process;     // it starts when the cluster's queue reaches it
    std::optional<QByteArray> m_earlyInput;  // typed until then
    bool m_endsInputEarly = false;
    client::Receipt m_receipt;
    QStringDecoder m_decoders[2]{QStringDecoder(QStringDecoder::Utf8), QStringDecoder(QStringDecoder::Utf8)};
    QElapsedTimer m_clock;
    bool m_cancelled = false;
    int m_blankLines = 0;  // in the running command's input
    int m_recalled = 0;    // back from the newest; 0: what is being typed
    QString m_typed;
};

}  // namespace raftarium::gui
