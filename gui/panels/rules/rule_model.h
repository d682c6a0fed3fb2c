// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The rule-book for the selected member at the playhead: every rule of the protocol, those that it tested last, and the
// one that decided, with the values that were compared.
#pragma once

#include "cluster/observe/rules/rule_book.h"
#include "gui/models/followed_session.h"

#include <QAbstractListModel>
#include <QElapsedTimer>
#include <QVariantList>
#include <QtQml/qqmlregistration.h>

#include <vector>

namespace raftarium::gui {

class RuleModel : public QAbstractListModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::Session* session READ session WRITE setSession NOTIFY sessionChanged)
    Q_PROPERTY(bool active READ active WRITE setActive NOTIFY activeChanged)  // follows the session while it is true
    Q_PROPERTY(QString member READ member NOTIFY changed)                     // empty: none is selected
    Q_PROPERTY(bool hidden READ hidden NOTIFY changed)   // the selected node does not report its rules
    Q_PROPERTY(int decided READ decided NOTIFY changed)  // row of the rule that decided last; -1: none

public:
    enum Roles {
        TitleRole = Qt::UserRole,
        GroupRole,  // when the rules from this one on are tested; empty: as the one before
        StateRole,  // "off", "never", "before", "passed", "refused", "waits": the last three were tested last
        DecidedRole,
        SaidRole,
        SidesRole,  // [{who, value, second, term}], two or none
        ComparisonRole,
        TimeRole,  // when it last fired, as on the clock; empty: never
    };
    struct Row {
        QString title, group, state, said, comparison, time;
        bool decided = false;
        QVariantList sides;
        observe::TimeNs atNs = 0;
        observe::EventRef event;
        friend bool operator==(const Row&, const Row&) = default;
    };

    using QAbstractListModel::QAbstractListModel;
    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QHash<int, QByteArray> roleNames() const override;

    Session* session() const { return m_session; }
    void setSession(Session* session);
    bool active() const { return m_active; }
    void setActive(bool active);
    QString member() const { return m_member; }
    bool hidden() const { return m_hidden; }
    int decided() const { return m_decided; }
    const std::vector<Row>& rows() const { return m_rows; }

    // Moves the playhead to where the rule last fired, and selects that event.
    Q_INVOKABLE void goTo(int row);

signals:
    void sessionChanged();
    void activeChanged();
    void changed();

private:
    void frame();
    void refresh();
    Row rowOf(const observe::RuleEntry& entry, const observe::NodeState* node,
              const std::vector<observe::Rule>& last) const;

    FollowedSession m_session;
    std::vector<Row> m_rows;
    QString m_member;
    int m_decided = -1;
    std::uint64_t m_seen = 0, m_jumps = 0;
    QElapsedTimer m_shownAt;
    bool m_active = true, m_hidden = false;
};

}  // namespace raftarium::gui
