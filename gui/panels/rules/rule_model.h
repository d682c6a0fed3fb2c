// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The rule-book for the selected member at the playhead: every rule of the protocol, those that it tested last, and the
// one that decided, with the values that were compared.
#pragma once

#include "cluster/observe/rules/rule_book.h"
#include "gui/session/models/row_model.h"
#include "gui/session/widgets/playhead_follower.h"

#include <QVariantList>
#include <QtQml/qqmlregistration.h>

#include <vector>

namespace raftarium::gui {

struct RuleStatus {
    Q_GADGET
    QML_VALUE_TYPE(ruleStatus)
    Q_PROPERTY(QString title MEMBER title CONSTANT)
    Q_PROPERTY(QString group MEMBER group CONSTANT)
    Q_PROPERTY(QString outcome MEMBER state CONSTANT)
    Q_PROPERTY(bool decides MEMBER decided CONSTANT)
    Q_PROPERTY(QString said MEMBER said CONSTANT)
    Q_PROPERTY(QVariantList sides MEMBER sides CONSTANT)
    Q_PROPERTY(QString comparison MEMBER comparison CONSTANT)
    Q_PROPERTY(QString time MEMBER time CONSTANT)
public:
    QString title, said, comparison;
    QString group;  // set for the first rule of a group
    QString state;  // "off", "never", "before", or for the rules tested last "passed", "refused" or "waits"
    QString time;   // when the rule last fired; empty if it never did
    bool decided = false;
    QVariantList sides;  // [{who, value, second, term}], two or none
    observe::TimeNs atNs = 0;
    observe::EventRef event;
    friend bool operator==(const RuleStatus&, const RuleStatus&) = default;
};

class RuleModel : public raftarium::gui::PlayheadFollower {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::Rows* list READ list CONSTANT)
    Q_PROPERTY(QString member READ member NOTIFY changed)  // empty: none is selected
    Q_PROPERTY(bool hidden READ hidden NOTIFY changed)     // the selected node does not report its rules
    Q_PROPERTY(int decided READ decided NOTIFY changed)    // row of the rule that decided last; -1: none

public:
    using Row = RuleStatus;
    using PlayheadFollower::PlayheadFollower;

    Rows* list() { return &m_rows; }
    QString member() const { return m_member; }
    bool hidden() const { return m_hidden; }
    int decided() const { return m_decided; }
    const std::vector<Row>& rows() const { return m_rows.rows(); }

    // Moves the playhead to where the rule last fired, and selects that event.
    Q_INVOKABLE void goTo(int row);

signals:
    void changed();

private:
    void refresh() override;
    Row rowOf(const observe::RuleEntry& entry, const observe::NodeState* node,
              const std::vector<observe::Rule>& last) const;

    RowModel<Row> m_rows{this};
    QString m_member;
    int m_decided = -1;
    bool m_hidden = false;
};

}  // namespace raftarium::gui
