// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// HistorySource reads the history of a KeySource's whole store in the background. It scans a remote cluster only on
// request.
#pragma once

#include "cluster/inspect/history/read_history.h"
#include "gui/session/models/latest_task.h"
#include "gui/session/models/progress_task.h"
#include "gui/workspaces/keys/source/key_source.h"

namespace raftarium::gui {

class HistorySource : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::KeySource* source READ source WRITE setSource NOTIFY queryChanged)
    Q_PROPERTY(bool active MEMBER m_active NOTIFY queryChanged)
    Q_PROPERTY(bool needsWal MEMBER m_needsWal NOTIFY queryChanged)
    Q_PROPERTY(bool follows MEMBER m_follows NOTIFY queryChanged)  // a local cluster is read again when it changes
    Q_PROPERTY(double newestRevision MEMBER m_newestRevision NOTIFY queryChanged)
    // An older snapshot fills in what came before the WAL. If there is no WAL, it is compared with the store instead.
    Q_PROPERTY(QString backup READ backup WRITE setBackup NOTIFY changed)
    Q_PROPERTY(bool hasWal READ hasWal NOTIFY changed)
    Q_PROPERTY(bool walUnread READ walUnread NOTIFY stateChanged)
    Q_PROPERTY(bool walPending READ walPending NOTIFY stateChanged)  // compacted versions are still missing
    Q_PROPERTY(raftarium::gui::ProgressTask* task READ task CONSTANT)
    Q_PROPERTY(double revision READ revision NOTIFY changed)  // 0 until there is a history
    Q_PROPERTY(bool complete READ complete NOTIFY changed)
    Q_PROPERTY(bool needsScan READ needsScan NOTIFY changed)
    Q_PROPERTY(QStringList warnings READ warnings NOTIFY changed)

public:
    explicit HistorySource(QObject* parent = nullptr);

    KeySource* source() const { return m_source; }
    void setSource(KeySource* source);
    QString backup() const { return m_backup; }
    void setBackup(const QString& path);
    bool hasWal() const;
    bool walUnread() const { return hasWal() && !m_loaded.withWal; }
    bool walPending() const { return m_needsWal && walUnread(); }
    ProgressTask* task() { return &m_task; }
    double revision() const { return history() ? static_cast<double>(history()->info().revision) : 0; }
    bool complete() const { return history() && !history()->info().partial; }
    bool needsScan() const { return m_source && m_source->remote() && !m_loaded.scanned; }
    QStringList warnings() const;
    const inspect::SharedHistory& history() const { return m_loaded.history; }
    const inspect::SharedHistory& compared() const { return m_loaded.compared; }  // of `backup`, or null

    // With authentication, a local cluster is read again to find the user who wrote this revision.
    void setWantedRevision(double revision);

    Q_INVOKABLE void refresh() { load(true); }
    // This is like refresh(), but keeps a running read that began after the newest write.
    Q_INVOKABLE void catchUp();
    // Returns the size and the writes as text.
    Q_INVOKABLE QStringList usageOf(const QByteArray& key, bool branch) const;

signals:
    void queryChanged();
    void changed();
    void stateChanged();

private:
    struct Loaded {
        inspect::SharedHistory history{}, compared{};
        bool withWal = false, scanned = false;
    };
    using Reader = std::function<base::Result<inspect::SharedHistory>(const inspect::ProgressCallback&)>;

    void update();
    void load(bool requested);
    Reader readerFor(const inspect::HistoryOptions& options, bool scans) const;
    std::shared_ptr<const inspect::OfflineStore> readableStore() const;
    void publish(Loaded loaded);
    void shrinkToPreview();

    QPointer<KeySource> m_source;
    ProgressTask m_task{this};
    Loaded m_loaded;
    LatestTask m_previewRead;
    std::weak_ptr<const inspect::OfflineStore> m_store;  // of the last load
    double m_newestRevision = 0;
    double m_wantedRevision = 0, m_wantedAtLoad = 0;
    std::pair<double, double> m_loadedAt;  // the newest revision and the compaction
    QString m_backup;
    QTimer m_pause;
    bool m_active = false, m_needsWal = false, m_follows = false, m_outdated = true, m_readsWal = false;
};

}  // namespace raftarium::gui
