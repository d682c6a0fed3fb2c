// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// OfflineSource holds the data directories or the snapshot file that the user opened instead of a cluster. It loads one
// of them at a time in the background, and never changes a file. Use it on the GUI thread.
#pragma once

#include "cluster/inspect/history/read_history.h"

#include <QObject>
#include <QStringList>
#include <QtQml/qqmlregistration.h>

#include <memory>

namespace raftarium::gui {

class OfflineSource : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to the session")
    // The data directories that were found, or the one file. It is empty if nothing is open.
    Q_PROPERTY(QStringList paths READ paths NOTIFY pathsChanged)
    Q_PROPERTY(bool postMortem READ postMortem NOTIFY pathsChanged)  // several data directories are open
    // The path that the Keys and WAL workspaces show. In a post-mortem it is empty until select() is called.
    Q_PROPERTY(QString path READ path NOTIFY selected)
    Q_PROPERTY(QString walFolder READ walFolder NOTIFY selected)  // empty for a snapshot file
    Q_PROPERTY(Kind kind READ kind NOTIFY selected)
    Q_PROPERTY(double revision READ revision NOTIFY storeChanged)
    Q_PROPERTY(bool readable READ readable NOTIFY storeChanged)  // keys can be read, even while the WAL is replayed
    Q_PROPERTY(QStringList warnings READ warnings NOTIFY storeChanged)
    Q_PROPERTY(State state READ state NOTIFY stateChanged)
    Q_PROPERTY(QString error READ error NOTIFY stateChanged)
    Q_PROPERTY(qreal progress READ progress NOTIFY progressChanged)  // of the current phase, from 0 to 1
    Q_PROPERTY(QString progressText READ progressText NOTIFY progressChanged)

public:
    enum State { Closed, Loading, Loaded, Canceled, Failed };
    Q_ENUM(State)
    // A snapshot file has etcd's format, and a database file has Raftarium's. A WAL folder is outside a data directory.
    enum Kind { DataDirectory, SnapshotFile, DatabaseFile, WalFolder };
    Q_ENUM(Kind)

    explicit OfflineSource(QObject* parent = nullptr);
    ~OfflineSource() override;

    // Each path is a data directory, a parent of data directories, a database file, or a WAL segment or folder.
    void open(const QStringList& paths);
    void close();
    void retranslate();
    Q_INVOKABLE void select(const QString& path);  // one of paths()
    void selectAs(const QString& path, const inspect::OfflineOptions& options);
    Q_INVOKABLE void cancel();  // what was loaded stays readable
    Q_INVOKABLE void resume();  // also tries again after a failure
    void unloadStore();         // frees the memory of the store; resume() loads it again

    QStringList paths() const;
    bool postMortem() const { return paths().size() > 1; }
    QString path() const;
    QString walFolder() const;
    Kind kind() const;
    bool hasDatabase() const;
    double revision() const { return static_cast<double>(info().revision); }
    bool hasStore() const;  // false for a folder of segments outside a data directory
    bool readable() const { return store() != nullptr; }
    QStringList warnings() const;
    State state() const;
    QString error() const;
    qreal progress() const;
    QString progressText() const;

    std::shared_ptr<const inspect::OfflineStore> store() const;  // null until it is readable; usable on any thread
    // Has only the latest changes of a large database, until store() is readable. At other times it is null.
    std::shared_ptr<const inspect::OfflineStore> preview() const;
    const inspect::OfflineInfo& info() const;  // as of the last storeChanged()
    // Returns a function that reads the loaded store's history with its WAL, on any thread. While one caller keeps the
    // result, all others get the same one.
    using HistoryReader = std::function<base::Result<inspect::SharedHistory>(const inspect::ProgressCallback&)>;
    HistoryReader historyReader() const;

signals:
    void pathsChanged();
    void selected();
    void storeChanged();  // the store was opened or closed, or the replay finished or was canceled
    void stateChanged();
    void progressChanged();

private:
    struct Data;

    void unload();
    void releaseStore();
    void startLoad();
    void startPreview();
    void replay();
    void finish(const base::Status& status);
    void setState(State state, const base::Status& status = {});

    const std::unique_ptr<Data> m_data;
};

}  // namespace raftarium::gui
