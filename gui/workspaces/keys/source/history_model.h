// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// HistoryModel is the base of the models that compute their content from a HistorySource.
#pragma once

#include "gui/session/models/latest_task.h"
#include "gui/workspaces/keys/source/history_source.h"

namespace raftarium::gui {

class HistoryModel : public QObject {
    Q_OBJECT
    QML_ANONYMOUS
    Q_PROPERTY(raftarium::gui::HistorySource* store READ store WRITE setStore NOTIFY storeChanged)
    Q_PROPERTY(bool pending MEMBER m_pending NOTIFY pendingChanged)  // until the model calls markCurrent()
    Q_PROPERTY(bool active MEMBER m_active NOTIFY queryChanged)
    Q_PROPERTY(QString language MEMBER m_language NOTIFY queryChanged)  // bind it to Qt.uiLanguage

public:
    explicit HistoryModel(QObject* parent = nullptr) : QObject(parent) {
        m_soon.setSingleShot(true);
        connect(this, &HistoryModel::queryChanged, this, [this] {
            m_task.cancel();
            m_pending = true;
            emit pendingChanged();
            m_soon.start();
        });
        connect(&m_soon, &QTimer::timeout, this, [this] {
            if (m_active || !history()) compute();
        });
    }

    HistorySource* store() const { return m_store; }
    void setStore(HistorySource* store) {
        if (m_store) m_store->disconnect(this);
        m_store = store;
        if (store) connect(store, &HistorySource::changed, this, &HistoryModel::queryChanged);
        emit storeChanged();
        emit queryChanged();
    }

signals:
    void storeChanged();
    void pendingChanged();
    void queryChanged();

protected:
    virtual void compute() = 0;
    void markCurrent() {
        m_pending = false;
        emit pendingChanged();
    }
    inspect::SharedHistory history() const { return m_store ? m_store->history() : nullptr; }

    LatestTask m_task;

private:
    QPointer<HistorySource> m_store;
    QTimer m_soon;
    QString m_language;
    bool m_active = true, m_pending = true;
};

}  // namespace raftarium::gui
