// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeySource follows a session and runs reads against its store: a running cluster, a recording or files on disk. No
// call blocks the GUI thread.
#pragma once

#include "cluster/control/client/paged_range.h"
#include "cluster/control/keys/live_reader.h"
#include "cluster/control/keys/recorded_store.h"
#include "cluster/control/keys/recovered_reader.h"
#include "gui/session/models/on_pool.h"
#include "gui/session/models/session_model.h"
#include "gui/workspaces/keys/source/key_selection.h"

#include <QObject>
#include <QQmlEngine>

#include <functional>
#include <memory>
#include <string>
#include <utility>

namespace raftarium::gui {

class KeySource : public raftarium::gui::SessionModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(bool recorded READ recorded NOTIFY changed)
    Q_PROPERTY(bool offline READ offline NOTIFY changed)
    Q_PROPERTY(bool incomplete READ incomplete NOTIFY changed)  // the files have lost rows with damaged pages
    Q_PROPERTY(bool hasRecovered READ hasRecovered NOTIFY recoveredChanged)
    Q_PROPERTY(double recoveredFrom READ recoveredFrom NOTIFY recoveredChanged)  // the oldest revision, or 0
    Q_PROPERTY(bool recoveredAll READ recoveredAll NOTIFY recoveredChanged)
    Q_PROPERTY(bool readOnly READ readOnly NOTIFY changed)
    Q_PROPERTY(bool ready READ ready NOTIFY changed)    // keys can be read
    Q_PROPERTY(bool remote READ remote NOTIFY changed)  // the cluster runs elsewhere, so requests must be sparing
    // All reads of a running cluster go to this node, because the data of the others may differ.
    Q_PROPERTY(QString member READ member NOTIFY changed)
    // All reads of a running cluster are limited to the keys with this prefix. It belongs to the session's connection.
    Q_PROPERTY(QString keyPrefix READ keyPrefixText WRITE setKeyPrefix NOTIFY changed)
    // These two are 0 unless files are open. Revisions after `databaseRevision` exist only in the WAL.
    Q_PROPERTY(double offlineRevision READ offlineRevision NOTIFY changed)
    Q_PROPERTY(double databaseRevision READ databaseRevision NOTIFY changed)
    Q_PROPERTY(double compactRevision READ compactRevision NOTIFY compacted)  // 0 if none is reported
    // The "as of" revision that the user chose, or 0. All sources of a session share it.
    Q_PROPERTY(double pinnedRevision READ pinnedRevision WRITE setPinnedRevision NOTIFY pinnedRevisionChanged)

public:
    explicit KeySource(QObject* parent = nullptr);
    ~KeySource() override;

    bool recorded() const { return session() && session()->phase() == Session::Replay; }
    bool offline() const { return session() && session()->phase() == Session::Offline; }
    bool live() const { return session() && !recorded() && !offline(); }
    bool readOnly() const { return !live() || session()->api()->readOnly(); }
    bool ready() const { return live() ? m_api.reachable() : session() && m_reader; }
    bool remote() const;
    QString member() const;
    ClusterApi& api() { return m_api; }  // of that node alone
    bool incomplete() const;
    const std::string& keyPrefix() const { return m_keyPrefix; }
    QString keyPrefixText() const { return QString::fromStdString(m_keyPrefix); }
    void setKeyPrefix(const QString& prefix);
    double offlineRevision() const;
    double databaseRevision() const;
    double compactRevision() const { return static_cast<double>(m_compacted); }
    double pinnedRevision() const { return m_selection ? static_cast<double>(m_selection->state.pinnedRevision) : 0; }
    void setPinnedRevision(double revision);
    KeySelection::State* selection() const { return m_selection ? &m_selection->state : nullptr; }

    // From now on, reads include this history's compacted versions.
    void setRecovered(std::shared_ptr<const inspect::StoreHistory> history);
    bool hasRecovered() const { return m_recovered != nullptr; }
    double recoveredFrom() const { return m_recovered ? static_cast<double>(m_recovered->info().oldestRevision) : 0; }
    bool recoveredAll() const {
        return m_recovered && m_recovered->info().completeFrom == 1 && m_recovered->info().untracedDeletions.empty();
    }

    // Runs `work` on a pool thread and then `done` on the GUI thread, unless `receiver` is gone by then. Returns false
    // and calls neither if the source is not ready.
    template <typename Result>
    bool run(QObject* receiver, std::function<Result(const keys::KeyReader&)> work, std::function<void(Result)> done) {
        if (!ready()) return false;
        if (m_recovered)
            work = [plain = std::move(work), history = m_recovered](const keys::KeyReader& reader) {
                return plain(keys::RecoveredReader(reader, *history));
            };
        if (live())
            m_api.run<Result>(
                receiver,
                [work = std::move(work), socket = adminSocket(), prefix = m_keyPrefix](client::EtcdClient& client) {
                    return work(keys::LiveReader(client, socket, prefix));
                },
                std::move(done));
        else
            onPool(receiver, [reader = m_reader, work = std::move(work)] { return work(*reader); }, std::move(done));
        return true;
    }

    // Long work uses a reader of its own, which it creates on its thread. The source must be ready.
    using ReaderFactory = std::function<client::RangeReader(bool serializable)>;
    ReaderFactory readerFactory() const;

signals:
    void memberChanged();  // the values that were read came from another node
    void compacted();
    void recoveredChanged();
    void overviewRequested();
    void pinnedRevisionChanged();
    void selected();  // the window's selection changed
    void replaced();  // another store was opened, so everything read so far is invalid
    void changed();   // the source became ready or unavailable, or must be read again

private:
    void followSession() override;
    std::string adminSocket() const;
    void openStore();
    void detectReplacement();
    void followEndpoints();
    void chooseMember();
    const Roster::Endpoint* endpoint() const;
    void updateCompactRevision();
    void indexRecording();

    ClusterApi m_api;
    QString m_lastAddress;
    QPointer<KeySelection> m_selection;
    QString m_store;                                   // see KeySelection::State::store
    std::shared_ptr<const keys::KeyReader> m_reader;   // of a recording or of files
    std::shared_ptr<keys::RecordedStore> m_recording;  // while the recording is being indexed
    std::shared_ptr<const inspect::StoreHistory> m_recovered;
    std::string m_keyPrefix;
    std::size_t m_indexedEvents = 0;
    std::int64_t m_compacted = 0;
    bool m_previewing = false;  // m_reader reads OfflineSource::preview()
};

}  // namespace raftarium::gui
