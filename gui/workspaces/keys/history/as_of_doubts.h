// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// AsOfDoubts describes a compacted revision that is read from the WAL: how far the keys can be trusted, and what is
// known about the selected one.
#pragma once

#include "gui/workspaces/keys/source/history_model.h"

namespace raftarium::gui {

class AsOfDoubts : public raftarium::gui::HistoryModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(double revision MEMBER m_revision NOTIFY inputChanged)  // 0 unless it is compacted
    Q_PROPERTY(QByteArray key MEMBER m_key NOTIFY inputChanged)
    // All three are empty if the WAL does not reach the revision.
    Q_PROPERTY(QString storeNote MEMBER m_storeNote NOTIFY changed)
    Q_PROPERTY(QString keyNote MEMBER m_keyNote NOTIFY changed)
    Q_PROPERTY(QString keyDoubt MEMBER m_keyDoubt NOTIFY changed)

public:
    explicit AsOfDoubts(QObject* parent = nullptr);

signals:
    void inputChanged();
    void changed();

private:
    void compute() override;
    void describeKey(const inspect::StoreHistory& history, std::int64_t revision);

    double m_revision = 0;
    QByteArray m_key;
    QString m_storeNote, m_keyNote, m_keyDoubt;
};

}  // namespace raftarium::gui
