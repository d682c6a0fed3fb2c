// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/models/offline_source.h"

#include "cluster/inspect/offline/member_files.h"
#include "gui/models/load_monitor.h"
#include "gui/models/on_pool.h"
#include "gui/models/text/say.h"

#include <QTimer>

namespace raftarium::gui {

struct OfflineSource::Load : LoadMonitor {};

struct OfflineSource::Data {
    QStringList paths;
    QString path, walFolder, error;
    State state = Closed;
    std::shared_ptr<inspect::OfflineStore> store;
    inspect::OfflineInfo info;
    std::shared_ptr<Load> load;  // the results of any other load are ignored
    QTimer progressTimer;
};

OfflineSource::OfflineSource(QObject* parent) : QObject(parent), m_data(std::make_unique<Data>()) {
    m_data->progressTimer.setInterval(100);
    connect(&m_data->progressTimer, &QTimer::timeout, this, &OfflineSource::progressChanged);
}

OfflineSource::~OfflineSource() { cancel(); }

void OfflineSource::open(const QStringList& paths) {
    close();
    for (const QString& path : paths) {
        const std::vector<std::string> directories = inspect::findDataDirectories(path.toStdString());
        if (directories.empty()) m_data->paths.append(path);
        for (const std::string& directory : directories) m_data->paths.append(QString::fromStdString(directory));
    }
    m_data->paths.removeDuplicates();
    emit pathsChanged();
    if (m_data->paths.size() == 1) select(m_data->paths.front());
}

void OfflineSource::close() {
    if (m_data->paths.isEmpty()) return;
    unload();
    m_data->paths.clear();
    emit selected();
    emit pathsChanged();
}

void OfflineSource::select(const QString& path) {
    if (path == m_data->path) return;
    unload();
    m_data->path = path;
    if (const auto files = inspect::findMemberFiles(path.toStdString()))
        m_data->walFolder = QString::fromStdString(files->walDirectory);
    emit selected();
    startLoad();
}

void OfflineSource::cancel() {
    if (m_data->load) m_data->load->cancel();
}

void OfflineSource::resume() {
    if (m_data->state == Canceled) startLoad();
}

void OfflineSource::unloadStore() {
    cancel();
    m_data->load.reset();
    m_data->store.reset();
    setState(Canceled);
    emit storeChanged();
}

void OfflineSource::unload() {
    cancel();
    m_data->load.reset();
    m_data->store.reset();
    m_data->info = {};
    m_data->path.clear();
    m_data->walFolder.clear();
    setState(Closed);
    emit storeChanged();
}

void OfflineSource::startLoad() {
    const auto load = m_data->load = std::make_shared<Load>();
    setState(Loading);
    if (m_data->store) return replay(load);
    onPool(
        this,
        [load, path = m_data->path.toStdString()] { return inspect::OfflineStore::open(path, {}, load->callback()); },
        [this, load](base::Result<std::unique_ptr<inspect::OfflineStore>> opened) {
            if (load != m_data->load) return;
            if (!opened) return finish(opened.error());
            m_data->store = std::move(*opened);
            m_data->info = m_data->store->info();
            replay(load);
            emit storeChanged();
        });
}

void OfflineSource::replay(const std::shared_ptr<Load>& load) {
    onPool(
        this, [load, store = m_data->store] { return store->replay(load->callback()); },
        [this, load](const base::Status& status) {
            if (load != m_data->load) return;
            m_data->info = m_data->store->info();
            finish(status);
            emit storeChanged();
        });
}

void OfflineSource::finish(const base::Status& status) {
    if (status) return setState(Loaded);
    if (m_data->load->canceled()) return setState(Canceled);
    setState(Failed, say(status.error()));
}

void OfflineSource::setState(State state, const QString& error) {
    m_data->state = state;
    m_data->error = error;
    if (state == Loading)
        m_data->progressTimer.start();
    else
        m_data->progressTimer.stop();
    emit stateChanged();
    emit progressChanged();
}

QStringList OfflineSource::paths() const { return m_data->paths; }

QString OfflineSource::path() const { return m_data->path; }

QString OfflineSource::walFolder() const { return m_data->walFolder; }

bool OfflineSource::hasStore() const { return !m_data->path.isEmpty(); }

QStringList OfflineSource::warnings() const {
    QStringList texts;
    for (const base::Text& warning : m_data->info.warnings) texts.append(say(warning));
    return texts;
}

OfflineSource::State OfflineSource::state() const { return m_data->state; }

QString OfflineSource::error() const { return m_data->error; }

qreal OfflineSource::progress() const { return m_data->load ? m_data->load->fraction() : 0; }

QString OfflineSource::progressText() const {
    if (m_data->state != Loading) return {};
    switch (m_data->load->phase()) {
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

const inspect::OfflineInfo& OfflineSource::info() const { return m_data->info; }

}  // namespace raftarium::gui
