// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One key as the key index has it, in generations of revisions, beside the rows that the backend has of it. It is the
// key of the selected change, or what a person typed, or else the one that had changed last when the tab was opened, as
// long as the store has it.
#pragma once

#include "cluster/control/client/store_reader.h"
#include "gui/panels/storage/storage_rows.h"
#include "gui/session/widgets/playhead_follower.h"

#include <QElapsedTimer>

#include <deque>
#include <memory>
#include <string>
#include <vector>

namespace raftarium::gui {

// The base is named in full for the tools that read the types of QML: they do not look into namespaces for it.
class KeyRowsView : public raftarium::gui::PlayheadFollower {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString member READ member WRITE setMember NOTIFY memberChanged)  // that is asked
    Q_PROPERTY(QString key READ key NOTIFY changed)                              // empty: none is known
    Q_PROPERTY(raftarium::gui::Rows* generations READ generations CONSTANT)      // of generationRow, the oldest first
    Q_PROPERTY(raftarium::gui::Rows* rows READ rows CONSTANT)                    // of backendRow, ascending
    Q_PROPERTY(int rowsKnown READ rowsKnown NOTIFY changed)                      // of which `rows` are a part
    Q_PROPERTY(bool truncated READ truncated NOTIFY changed)                     // the key may have older rows
    Q_PROPERTY(int keepVersions READ keepVersions NOTIFY changed)
    Q_PROPERTY(QString error READ error NOTIFY changed)

public:
    explicit KeyRowsView(QObject* parent = nullptr);

    QString member() const { return m_member; }
    void setMember(const QString& member);
    QString key() const;
    RowModel<GenerationRow>* generations() { return &m_generations; }
    RowModel<BackendRow>* rows() { return &m_rows; }
    int rowsKnown() const { return m_rowsKnown; }
    bool truncated() const;
    int keepVersions() const { return static_cast<int>(m_found.keepVersions); }
    QString error() const { return m_error; }

    Q_INVOKABLE void type(const QByteArray& key);  // empty: follows the selection again
    Q_INVOKABLE void select(qint64 main, qint64 sub);
    void show(const std::string& key, const client::KeyRows& found);

signals:
    void memberChanged();
    void changed();

protected:
    void refresh() override;
    void opened(Session* session) override;

private:
    void chooseKey();
    void ask();
    void fill();
    void listSome(std::vector<BackendRow>& rows);
    observe::RevisionRef selected() const;

    bool m_asking = false, m_typed = false;
    QString m_member, m_error;
    std::string m_key, m_shownKey;  // that is wanted; that `m_found` is of
    std::int64_t m_askedRevision = -1;
    client::KeyRows m_found;
    std::deque<RowModel<RevisionRow>> m_revisions;  // of each generation that there ever was
    RowModel<GenerationRow> m_generations;
    RowModel<BackendRow> m_rows;
    int m_rowsKnown = 0;
    QElapsedTimer m_askedAt;
    QString m_socket;  // of m_reader
    std::shared_ptr<client::StoreReader> m_reader;
};

}  // namespace raftarium::gui
