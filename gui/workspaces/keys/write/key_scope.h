// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyScope says which keys an export, a copy, a move or a restore is about, and as of when. It is one key, a prefix,
// the checked rows of the tree, or the selected changes.
#pragma once

#include "cluster/control/keys/restore_plan.h"
#include "gui/workspaces/keys/changes/change_list.h"
#include "gui/workspaces/keys/tree/key_tree.h"

namespace raftarium::gui {

class KeyScope : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::HistorySource* store MEMBER m_store NOTIFY storeChanged)
    Q_PROPERTY(QByteArray key MEMBER m_key NOTIFY changed)  // for checked rows, the prefix that they share
    Q_PROPERTY(QString keyText READ keyText NOTIFY changed)
    Q_PROPERTY(bool prefix MEMBER m_prefix NOTIFY changed)
    Q_PROPERTY(bool deleted MEMBER m_deleted NOTIFY changed)  // this one and the next are as in keys::RestoreQuery
    Q_PROPERTY(double revision MEMBER m_revision NOTIFY changed)
    Q_PROPERTY(double selectedCount MEMBER m_selectedCount NOTIFY changed)  // 0 for a key or a prefix
    Q_PROPERTY(bool ofChanges READ ofChanges NOTIFY changed)

public:
    // A Request is a copy of the scope for a pool thread.
    struct Request {
        keys::RestoreSource open(bool serializable) const;
        base::Result<control::WritePlan> planRestore(bool serializable, const control::Progress& progress) const;

        KeySource::ReaderFactory reader;
        std::function<std::int64_t()> readCompactRevision{};  // a remote cluster reports it only on request
        keys::RestoreSource source{};                         // without its reader
        keys::RestoreQuery query{};
        std::shared_ptr<const inspect::ChangeSet> changes{};  // if it is set, `selected` takes the place of `query`
        std::vector<std::uint32_t> selected{};
    };

    using QObject::QObject;

    KeySource* source() const { return m_store ? m_store->source() : nullptr; }
    inspect::SharedHistory history() const { return m_store->history(); }
    QString backup() const { return m_store->backup(); }
    QString keyText() const;
    bool ofChanges() const { return m_changes != nullptr; }
    Request request() const;
    control::CopyRequest copyRequest(const QByteArray& to) const;

    // Each of these resets the rest of the scope.
    Q_INVOKABLE void setKey(const QByteArray& key, bool prefix);
    Q_INVOKABLE void setChecked(raftarium::gui::KeyTree* tree);
    Q_INVOKABLE void setChanges(raftarium::gui::ChangeList* changes);

signals:
    void storeChanged();
    void changed();

private:
    HistorySource* m_store = nullptr;
    QByteArray m_key;
    bool m_prefix = true, m_deleted = false;
    double m_revision = 0, m_selectedCount = 0;
    std::vector<control::KeySet> m_checked;
    std::shared_ptr<const inspect::ChangeSet> m_changes;
    std::vector<std::uint32_t> m_selected;
};

}  // namespace raftarium::gui
