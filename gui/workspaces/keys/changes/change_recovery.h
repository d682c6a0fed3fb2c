// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ChangeRecovery exports the selected changes, or restores them in a running cluster.
#pragma once

#include "cluster/keys/restore_plan.h"
#include "gui/workspaces/keys/changes/change_list.h"
#include "gui/workspaces/keys/tree/key_tree.h"

namespace raftarium::gui {

struct RestoreRow {
    Q_GADGET
    QML_VALUE_TYPE(restoreRow)
    Q_PROPERTY(QString action MEMBER action CONSTANT)
    Q_PROPERTY(QString name MEMBER name CONSTANT)
    Q_PROPERTY(bool writes MEMBER writes CONSTANT)
    Q_PROPERTY(bool removes MEMBER removes CONSTANT)

public:
    QString action{}, name{};
    bool writes = false, removes = false;
    friend bool operator==(const RestoreRow&, const RestoreRow&) = default;
};

class ChangeRecovery : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::ChangeList* changes MEMBER m_changes NOTIFY changesChanged)
    Q_PROPERTY(raftarium::gui::ProgressTask* task READ task CONSTANT)
    Q_PROPERTY(raftarium::gui::Rows* steps READ steps CONSTANT)
    Q_PROPERTY(int writes READ writes NOTIFY planChanged)
    Q_PROPERTY(QString totals MEMBER m_totals NOTIFY planChanged)  // of each action

public:
    using QObject::QObject;

    ProgressTask* task() { return &m_task; }
    Rows* steps() { return &m_steps; }
    int writes() const { return static_cast<int>(std::ranges::count_if(m_steps.rows(), &RestoreRow::writes)); }

    Q_INVOKABLE void exportTo(const QString& file, int format);  // a KeyExporter::Format
    Q_INVOKABLE void prepareRestore();
    Q_INVOKABLE void restore();
    // Lists the writes of KeyActs::putBackChosen(), which then performs them.
    Q_INVOKABLE void previewChosen(raftarium::gui::KeyTree* tree, double revision);

signals:
    void changesChanged();
    void planChanged();
    void finished(const QString& result, const QString& details);

private:
    void showPlan(keys::RestorePlan plan);

    ChangeList* m_changes = nullptr;
    ProgressTask m_task{this};
    keys::RestorePlan m_plan;
    QString m_totals;
    client::ClientOptions m_servers;  // for which the plan was made
    RowModel<RestoreRow> m_steps{this};
};

}  // namespace raftarium::gui
