// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/offline_source.h"

#include "cluster/common/archive/file_kind.h"
#include "cluster/inspect/database/member_files.h"
#include "cluster/inspect/wal/local_files.h"
#include "cluster/inspect/wal/wal_files.h"
#include "gui/session/models/latest_task.h"
#include "gui/session/models/offline_fates.h"
#include "gui/session/models/offline_paths.h"
#include "gui/session/models/progress_task.h"
#include "gui/session/models/text/say.h"

#include <QTimer>

namespace raftarium::gui {

struct OfflineSource::Data {
    QStringList paths;
    QString path, walFolder;
    inspect::OfflineOptions options;
    Kind kind = DataDirectory;
    bool hasDatabase = false;
    base::Status status;
    State state = Closed;
    std::shared_ptr<inspect::OfflineStore> store, preview;
    struct SharedRead {
        std::mutex mutex;
        std::weak_ptr<const inspect::StoreHistory> history;
    };
    std::shared_ptr<SharedRead> historyRead = std::make_shared<SharedRead>();
    inspect::OfflineInfo info;
    ProgressTask load;
    LatestTask previewRead;
    OfflineFates fates;
};

OfflineSource::OfflineSource(QObject* parent) : QObject(parent), m_data(std::make_unique<Data>()) {
    m_data->fates.setParent(this);
    connect(&m_data->load, &ProgressTask::progressChanged, this, &OfflineSource::progressChanged);
}

OfflineSource::~OfflineSource() = default;

void OfflineSource::open(const QStringList& paths) {
    close();
    const auto resolved = resolveOfflinePaths(paths);
    m_data->paths = resolved ? *resolved : paths.mid(0, 1);
    if (!resolved) {
        setState(Failed, resolved.error());
    } else if (m_data->paths.size() == 1) {
        select(m_data->paths.front());
    }
    emit pathsChanged();
}

void OfflineSource::retranslate() {
    emit stateChanged();
    emit progressChanged();
    if (!m_data->info.warnings.empty()) emit storeChanged();
}

void OfflineSource::close() {
    if (m_data->paths.isEmpty()) return;
    unload();
    m_data->paths.clear();
    emit selected();
    emit pathsChanged();
}

void OfflineSource::select(const QString& path) {
    if (path != m_data->path) selectAs(path, {});
}

void OfflineSource::selectAs(const QString& path, const inspect::OfflineOptions& options) {
    if (path == m_data->path && options == m_data->options) return;
    unload();
    m_data->options = options;
    m_data->path = path;
    const auto files = inspect::findMemberFiles(path.toStdString());
    if (files) {
        m_data->walFolder = QString::fromStdString(files->walDirectory);
        m_data->hasDatabase = !files->database.empty();
        if (files->dataDirectory.empty()) {
            const archive::FileType type = archive::detectFile(files->database);
            const archive::FileKind format = type.isArchive() ? type.content : type.kind;
            m_data->kind = format == archive::FileKind::ownDatabase ? DatabaseFile : SnapshotFile;
        }
    } else if (const auto wal = inspect::findWalDirectory(inspect::localFiles(), path.toStdString())) {
        m_data->walFolder = QString::fromStdString(*wal);
        m_data->kind = WalFolder;
    }
    if (hasStore()) {
        startLoad();
    } else {
        setState(Loaded);
    }
    emit selected();
}

void OfflineSource::cancel() { m_data->load.cancel(); }

void OfflineSource::resume() {
    if (!hasStore() || (m_data->state != Canceled && m_data->state != Failed)) return;
    if (m_data->state == Failed) releaseStore();
    startLoad();
}

void OfflineSource::releaseStore() {
    m_data->previewRead.cancel();
    m_data->load.reset();
    if (!m_data->store) return;
    auto store = std::move(m_data->store);
    m_data->store = nullptr;
    emit storeChanged();
    // Freeing a million keys would block the window.
    backgroundPool()->start([store = std::move(store)]() mutable {
        store.reset();
        releaseFreeMemory();
    });
}

void OfflineSource::unloadStore() {
    setState(Canceled);
    releaseStore();
}

void OfflineSource::unload() {
    m_data->info = {};
    m_data->fates.setTail({});
    m_data->path.clear();
    m_data->walFolder.clear();
    m_data->kind = DataDirectory;
    m_data->hasDatabase = false;
    setState(Closed);
    releaseStore();
}

OfflineSource::HistoryReader OfflineSource::historyReader() const {
    return [store = store(), shared = m_data->historyRead](
               const inspect::ProgressCallback& progress) -> base::Result<inspect::SharedHistory> {
        const std::lock_guard lock(shared->mutex);
        if (inspect::SharedHistory known = shared->history.lock()) return known;
        auto read = inspect::readHistory(store, {}, progress);
        if (read) shared->history = *read;
        return read;
    };
}

void OfflineSource::startLoad() {
    m_data->historyRead = std::make_shared<Data::SharedRead>();
    setState(Loading);
    if (m_data->store) return replay();
    constexpr int kPreviewDelayMs = 100;  // most databases are open by then
    QTimer::singleShot(kPreviewDelayMs, this, &OfflineSource::startPreview);
    std::vector<std::string> all;
    for (const QString& each : std::as_const(m_data->paths)) all.push_back(each.toStdString());
    const auto tail = std::make_shared<inspect::TailFate>();
    m_data->load.run(
        [all, tail, path = m_data->path.toStdString(),
         options = m_data->options](const inspect::ProgressCallback& callback) {
            *tail = inspect::TailFate::read(path, all, callback);
            return inspect::OfflineStore::open(path, tail->appliedTo(options), callback);
        },
        [this, tail](base::Result<std::unique_ptr<inspect::OfflineStore>> opened) {
            m_data->fates.setTail(std::move(*tail));
            if (!opened) return finish(opened.error());
            m_data->store = std::move(*opened);
            m_data->preview.reset();
            m_data->info = m_data->store->info();
            m_data->load.cancelRequested() ? setState(Canceled) : replay();
            emit storeChanged();
        });
}

void OfflineSource::startPreview() {
    constexpr std::int64_t kPreviewRevisions = 2000;
    const auto isWanted = [this] { return m_data->state == Loading && !m_data->store; };
    if (!isWanted() || m_data->options != inspect::OfflineOptions()) return;
    m_data->previewRead.run(
        this, [path = m_data->path.toStdString()] { return inspect::OfflineStore::preview(path, kPreviewRevisions); },
        [this, isWanted](std::unique_ptr<inspect::OfflineStore> preview) {
            if (!preview || !isWanted()) return;
            m_data->info = preview->info();
            m_data->preview = std::move(preview);
            emit storeChanged();
        });
}

void OfflineSource::replay() {
    m_data->load.run(
        [store = m_data->store](const inspect::ProgressCallback& callback) { return store->replay(callback); },
        [this](const base::Status& status) {
            m_data->info = m_data->store->info();
            finish(status);
            emit storeChanged();
        });
}

void OfflineSource::finish(const base::Status& status) {
    if (status) return setState(Loaded);
    if (m_data->load.cancelRequested()) return setState(Canceled);
    setState(Failed, status);
}

void OfflineSource::setState(State state, const base::Status& status) {
    m_data->state = state;
    m_data->status = status;
    if (state != Loading && std::exchange(m_data->preview, nullptr)) emit storeChanged();
    emit stateChanged();
    emit progressChanged();
}

QStringList OfflineSource::paths() const { return m_data->paths; }

QString OfflineSource::path() const { return m_data->path; }

QString OfflineSource::walFolder() const { return m_data->walFolder; }

OfflineSource::Kind OfflineSource::kind() const { return m_data->kind; }

bool OfflineSource::hasDatabase() const { return m_data->hasDatabase; }

bool OfflineSource::hasStore() const { return !m_data->path.isEmpty() && m_data->kind != WalFolder; }

QStringList OfflineSource::warnings() const {
    QStringList texts;
    for (const base::Text& warning : m_data->info.warnings) texts.append(say(warning));
    return texts;
}

OfflineSource::State OfflineSource::state() const { return m_data->state; }

QString OfflineSource::error() const { return m_data->status ? QString() : say(m_data->status.error()); }

qreal OfflineSource::progress() const { return m_data->load.progress(); }

QString OfflineSource::progressText() const {
    if (m_data->state != Loading) return {};
    if (m_data->preview) return tr("Reading the database; only the latest changes are listed so far…");
    switch (m_data->load.phase()) {
        case inspect::LoadPhase::readingDatabase:
            return tr("Reading the database…");
        case inspect::LoadPhase::readingWal:
            return tr("Reading the WAL…");
        case inspect::LoadPhase::replaying:
            return tr("Replaying the WAL…");
    }
    return {};
}

std::shared_ptr<const inspect::OfflineStore> OfflineSource::store() const { return m_data->store; }

std::shared_ptr<const inspect::OfflineStore> OfflineSource::preview() const { return m_data->preview; }

const inspect::OfflineInfo& OfflineSource::info() const { return m_data->info; }

}  // namespace raftarium::gui
