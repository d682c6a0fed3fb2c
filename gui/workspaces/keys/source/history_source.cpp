// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/source/history_source.h"

#include "cluster/common/base/binary_size.h"
#include "cluster/control/keys/live_history.h"
#include "cluster/inspect/history/usage_report.h"
#include "gui/kit/canvas/size_text.h"
#include "gui/session/models/text/say.h"
#include "gui/session/models/text/typed_path.h"

#include <QElapsedTimer>

namespace raftarium::gui {

namespace {

// The connection names an etcd user with a login or with a client certificate.
bool namesUser(Session* session) {
    return session && !(session->api()->credentials().user.empty() && session->api()->credentials().certFile.empty());
}

}  // namespace

HistorySource::HistorySource(QObject* parent) : QObject(parent) {
    m_pause.setSingleShot(true);
    connect(&m_pause, &QTimer::timeout, this, &HistorySource::update);
    connect(this, &HistorySource::queryChanged, this, &HistorySource::update, Qt::QueuedConnection);
    connect(&m_task, &ProgressTask::stateChanged, this, &HistorySource::update, Qt::QueuedConnection);
    for (const auto signal : {&HistorySource::changed, &HistorySource::queryChanged})
        connect(this, signal, this, &HistorySource::stateChanged);
}

void HistorySource::setSource(KeySource* source) {
    if (m_source) m_source->disconnect(this);
    m_source = source;
    if (!source) return;
    const auto forget = [this] {
        m_task.reset();
        m_outdated = true;
        publish({});
    };
    connect(source, &KeySource::replaced, this, [this, forget] {
        m_backup.clear();
        forget();
    });
    connect(source, &KeySource::changed, this, [this, forget] {
        if (m_source->offline() && !m_source->ready()) forget();
        if (!m_task.error().isEmpty()) m_task.reset();
        emit queryChanged();
    });
    connect(source, &KeySource::compacted, this, &HistorySource::queryChanged);
    emit queryChanged();
}

void HistorySource::setBackup(const QString& path) {
    m_backup = path.isEmpty() ? path : pathOfTyped(path);
    refresh();
    emit changed();
}

void HistorySource::setWantedRevision(double revision) {
    if (std::exchange(m_wantedRevision, revision) != revision) emit queryChanged();
}

void HistorySource::catchUp() {
    if (!m_task.running() || m_loadedAt.first != m_newestRevision) refresh();
}

bool HistorySource::hasWal() const {
    return m_source && (m_source->offline() ? !m_source->session()->offline()->walFolder().isEmpty()
                                            : m_source->live() && !m_source->remote());
}

std::shared_ptr<const inspect::OfflineStore> HistorySource::readableStore() const {
    const OfflineSource* files = m_source->session()->offline();
    return files->state() == OfflineSource::Loading ? files->preview() : files->store();
}

void HistorySource::update() {
    if (!m_active)
        m_outdated =
            m_outdated || (m_source && m_source->live() && !m_source->remote());  // a defragmentation has no revision
    // After a canceled read of the WAL, the overview can still be completed.
    if (m_active && m_task.canceled() && !m_needsWal && m_readsWal && !complete()) return load(false);
    if (!m_active || !m_source || m_task.running() || m_task.canceled() || !m_task.error().isEmpty()) return;
    const bool compacted = m_loadedAt.second != m_source->compactRevision(),
               written = m_loadedAt.first != m_newestRevision;
    const bool lacksUser = m_wantedRevision > std::max(revision(), m_wantedAtLoad) && namesUser(m_source->session());
    const bool stale = m_source->offline() ? written || readableStore() != m_store.lock()
                                           : !m_source->remote() && !m_pause.isActive() &&
                                                 (compacted || lacksUser || (m_follows && written));
    if (m_outdated || stale || walPending()) load(false);
}

HistorySource::Reader HistorySource::readerFor(const inspect::HistoryOptions& options, bool scans) const {
    const OfflineSource* files = m_source->session()->offline();
    if (m_source->offline() && files->state() == OfflineSource::Loaded && options.fromWal && options.backup.empty())
        return files->historyReader();
    if (m_source->offline())
        return [store = readableStore(), options](const auto& progress) {
            return inspect::readHistory(store, options, progress);
        };
    const client::ClientOptions servers = m_source->api().clientOptions();
    keys::LiveHistoryQuery query{.prefix = m_source->keyPrefix(), .scans = scans, .options = options};
    for (const Roster::Endpoint& member : m_source->session()->roster()->endpoints()) {
        if (m_source->remote() || member.address.toStdString() != servers.endpoints.front()) continue;
        if (query.prefix.empty()) query.dataDirectory = member.dataDir.toStdString();
        if (member.can().storeInternals) query.adminSocket = member.adminSocket.toStdString();
    }
    return [servers, query](const auto& progress) {
        return keys::readLiveHistory(*client::EtcdClient::create(servers), query, progress);
    };
}

void HistorySource::load(bool requested) {
    if (!m_source || !m_source->ready() || m_source->recorded() || (m_source->offline() && !readableStore())) return;
    const bool previews = m_source->offline() && m_source->session()->offline()->preview();
    if (previews && readableStore() == m_store.lock()) return;
    m_store = readableStore();
    m_loadedAt = {m_newestRevision, m_source->compactRevision()};
    m_wantedAtLoad = m_wantedRevision;
    m_outdated = false;
    const Loaded wanted{.withWal = hasWal() && !previews && (m_needsWal || m_loaded.withWal),
                        .scanned = requested || !m_source->remote()};
    m_readsWal = wanted.withWal;
    const std::string backup = m_backup.toStdString();
    shrinkToPreview();
    QElapsedTimer since;
    since.start();
    m_task.start(
        [read = readerFor({wanted.withWal, hasWal() ? backup : ""}, wanted.scanned), other = hasWal() ? "" : backup,
         wanted](const inspect::ProgressCallback& progress) -> base::Result<Loaded> {
            releaseFreeMemory();
            const auto history = read(progress);
            if (!history) return history.error();
            Loaded loaded = wanted;
            loaded.history = *history;
            releaseFreeMemory();
            if (other.empty()) return loaded;
            auto store = inspect::OfflineStore::load(other, {}, progress);
            const auto compared = store ? inspect::readHistory(std::move(*store), {false}, progress) : store.error();
            if (!compared) return compared.error();
            loaded.compared = *compared;
            return loaded;
        },
        [this, since](Loaded loaded) {
            // Following a cluster takes at most a tenth of the time.
            constexpr int kMinPauseMs = 500, kPauseFactor = 9;
            m_pause.start(std::max(kMinPauseMs, kPauseFactor * static_cast<int>(since.elapsed())));
            publish(std::move(loaded));
        });
}

// Two large histories would not fit the memory budget, so only the latest changes are shown until the next one is
// ready.
void HistorySource::shrinkToPreview() {
    constexpr std::size_t kLargeVersions = 400'000;
    constexpr std::int64_t kPreviewRevisions = 2000;
    if (!m_source->offline() || !history() || history()->versions(history()->find({}, true)).size() < kLargeVersions)
        return;
    publish({});
    m_previewRead.run(
        this,
        [path = m_source->session()->offline()->path().toStdString()]() -> inspect::SharedHistory {
            auto preview = inspect::OfflineStore::preview(path, kPreviewRevisions);
            if (!preview) return nullptr;
            const auto read = inspect::readHistory(std::move(preview), {false});
            return read ? *read : nullptr;
        },
        [this](inspect::SharedHistory preview) {
            publish({std::move(preview)});
            backgroundPool()->start(releaseFreeMemory);
        });
}

void HistorySource::publish(Loaded loaded) {
    m_previewRead.cancel();
    std::swap(m_loaded, loaded);
    if (m_source) m_source->setRecovered(m_loaded.withWal ? history() : nullptr);
    emit changed();
    // Freeing a million keys would block the window.
    if (loaded.history)
        backgroundPool()->start([old = std::move(loaded)]() mutable {
            old = {};
            releaseFreeMemory();
        });
}

QStringList HistorySource::warnings() const {
    QStringList texts;
    if (history())
        for (const base::Text& warning : history()->info().warnings) texts << say(warning);
    return texts;
}

QStringList HistorySource::usageOf(const QByteArray& key, bool branch) const {
    const inspect::Usage usage =
        complete() ? history()->usage(history()->find(key.toStdString(), branch)) : inspect::Usage();
    if (usage.bytes() == 0) return {QString(), QString()};
    return {QString::fromStdString(base::binarySize(usage.bytes())), countText(usage.writes)};
}

}  // namespace raftarium::gui
