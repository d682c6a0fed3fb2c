// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The log of the selected member at the playhead: its entries, how far each has come, and who else has it. GUI thread.
#pragma once

#include "gui/session/models/followed_session.h"

#include <QAbstractListModel>
#include <QElapsedTimer>
#include <QStringList>
#include <QtQml/qqmlregistration.h>

#include <optional>
#include <string>
#include <vector>

namespace raftarium::gui {

class LogModel : public QAbstractListModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::Session* session READ session WRITE setSession NOTIFY sessionChanged)
    Q_PROPERTY(bool active READ active WRITE setActive NOTIFY activeChanged)     // follows the session while it is true
    Q_PROPERTY(QString search READ search WRITE setSearch NOTIFY searchChanged)  // a part of the text, or an index
    Q_PROPERTY(QString member READ member NOTIFY changed)                        // empty: none is selected
    Q_PROPERTY(QStringList members READ members NOTIFY changed)  // whom the letters of `holders` stand for
    Q_PROPERTY(double known READ known NOTIFY changed)           // entries that were reported
    Q_PROPERTY(bool hidden READ hidden NOTIFY changed)           // the selected node's log cannot be seen
    // Entries that are in the log, but older than what was reported: they are in its files. 0: there are none.
    Q_PROPERTY(double olderFirst READ olderFirst NOTIFY changed)
    Q_PROPERTY(double olderLast READ olderLast NOTIFY changed)
    Q_PROPERTY(int chosenRow READ chosenRow NOTIFY chosenChanged)  // of the selected entry; -1: it is not listed

public:
    enum Roles {
        IndexRole = Qt::UserRole + 1,
        TermRole,
        TextRole,
        BytesRole,
        MembersRole,
        HoldersRole,
        StateRole,
        ConflictRole
    };

    using QAbstractListModel::QAbstractListModel;
    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QHash<int, QByteArray> roleNames() const override;

    Session* session() const { return m_session; }
    void setSession(Session* session);
    bool active() const { return m_active; }
    void setActive(bool active);
    QString search() const { return m_search; }
    void setSearch(const QString& search);
    QString member() const { return m_member; }
    QStringList members() const { return m_members; }
    double known() const { return static_cast<double>(m_log.entries.size()); }
    bool hidden() const { return m_hidden; }
    double olderFirst() const;
    double olderLast() const;
    int chosenRow() const { return m_chosen; }
    Q_INVOKABLE void choose(int row);

signals:
    void sessionChanged();
    void activeChanged();
    void searchChanged();
    void changed();
    void chosenChanged();

private:
    struct Row {
        std::uint64_t index = 0, term = 0;
        std::string holders;  // see EntryHolders
        char own = 'l';       // the selected member's letter
        bool conflict = false;
        friend bool operator==(const Row&, const Row&) = default;
    };
    void frame();
    void refresh();
    void followSelection();
    void findChosen();
    Row rowFor(const observe::LogEntry& entry, const std::vector<const observe::NodeState*>& nodes,
               const observe::NodeState* leader) const;
    bool fits(const observe::LogEntry& entry) const;
    void take(std::vector<Row> rows);

    FollowedSession m_session;
    bool m_active = true, m_hidden = false;
    QString m_search, m_member;
    QStringList m_members;
    observe::LogView m_log;  // a copy, whose chunks are shared
    std::vector<Row> m_rows;
    std::optional<observe::EntryRef> m_wanted;  // that is selected in the window
    int m_chosen = -1;
    std::uint64_t m_seen = 0, m_jumps = 0;
    QElapsedTimer m_shownAt;
};

}  // namespace raftarium::gui
