// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WalUser reads the WAL workspace of a MouseUser's window.
#pragma once

#include "gui/workspaces/wal/workspace/record_effect.h"
#include "gui/workspaces/wal/workspace/record_list.h"
#include "gui/workspaces/wal/workspace/wal_comparison.h"
#include "tests/gui/free_play.h"

// Unlike the stage, the workspaces are dense, and shorten long data on purpose.
#define VERIFY_NO_OVERLAP(name) \
    QCOMPARE(user.layoutFaults(name).split('\n').filter(QRegularExpression("overlaps|covered|leaves")), QStringList())

namespace raftarium::test {

class WalUser {
public:
    explicit WalUser(MouseUser& user) : m_user(user) {}

    bool open() {
        m_user.session().selection()->openWorkspace("wal");
        return QTest::qWaitFor([this] { return m_user.control("records") != nullptr; }, gui::kWithinMs);
    }
    gui::RecordList& list() const { return *workspace()->findChild<gui::RecordList*>(); }
    gui::WalModel& log() const { return *list().log(); }
    gui::RecordEffect& effect() const { return *workspace()->findChild<gui::RecordEffect*>(); }
    bool isReady() const { return !workspace()->property("busy").toBool(); }

    QString text(const char* name) const {
        const QQuickItem* label = m_user.control(name);
        return label != nullptr ? label->property("text").toString() : QString();
    }
    // Returns the Result column of the selected record.
    QString result() const {
        QString words;
        for (const gui::WalRecordRow& row : rowsOf<gui::WalRecordRow>(list().rows()))
            for (const gui::WalSpan& span : row.number == log().chosen() ? row.result : QList<gui::WalSpan>())
                words += span.text;
        return words;
    }
    QStringList keys() const {
        QStringList lines;
        for (const gui::KeyEffectRow& row : rowsOf<gui::KeyEffectRow>(effect().keys()))
            lines << row.keyText + ' ' + row.change;
        return lines;
    }
    QStringList comparison() const {
        QStringList lines;
        for (const gui::WalGroup& group :
             rowsOf<gui::WalGroup>(workspace()->findChild<gui::WalComparison*>()->groups()))
            lines << QStringLiteral("%1 × %2").arg(group.nodes.size()).arg(group.label);
        return lines;
    }

private:
    template <typename Row>
    static const std::vector<Row>& rowsOf(gui::Rows* rows) {
        return dynamic_cast<gui::RowModel<Row>&>(*rows).rows();
    }
    QQuickItem* workspace() const {
        if (m_workspace == nullptr) m_workspace = m_user.control("walWorkspace");
        return m_workspace;
    }

    MouseUser& m_user;
    mutable QQuickItem* m_workspace = nullptr;
};

}  // namespace raftarium::test
