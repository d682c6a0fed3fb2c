// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/entry_outcomes.h"

#include "cluster/inspect/outcomes/outcome_replay.h"
#include "cluster/inspect/wal/local_files.h"
#include "cluster/inspect/wal/wal_files.h"
#include "gui/session/models/offline_source.h"
#include "gui/session/models/progress_task.h"
#include "gui/session/models/text/fate_text.h"
#include "gui/session/models/text/say.h"

#include <QFileInfo>
#include <QTimer>

namespace raftarium::gui {
namespace {

// A store with this many versions takes up to about 200 MiB.
constexpr std::uint64_t kLargeStoreVersions = 200'000;

QString canonicalWalFolder(const QString& folder) {
    const auto found = inspect::findWalDirectory(inspect::localFiles(), folder.toStdString());
    return found ? QFileInfo(QString::fromStdString(*found)).canonicalFilePath() : folder;
}

bool isLargeStore(const inspect::OfflineInfo& info) {
    return std::max(info.liveKeys, static_cast<std::uint64_t>(info.revision)) > kLargeStoreVersions;
}

}  // namespace

// The replaying thread shares this with the GUI thread.
struct EntryOutcomes::Job {
    explicit Job(const QString& folder) : replay(folder.toStdString(), table) {}

    const std::shared_ptr<inspect::OutcomeTable> table = std::make_shared<inspect::OutcomeTable>();
    inspect::OutcomeReplay replay;
};

struct EntryOutcomes::Data {
    OfflineSource* offline = nullptr;
    QString folder, error;
    std::shared_ptr<Job> job;
    bool requested = false;  // update() was called, and its work has not started
    bool running = false, replayed = false, canceled = false, limited = false;
    bool storeUnloaded = false;  // by replayWholeLog()
    QTimer pause;                // between two runs
    ProgressTask task;
};

EntryOutcomes* EntryOutcomes::of(OfflineSource* offline, const QString& folder) {
    const QString walFolder = canonicalWalFolder(folder);
    for (EntryOutcomes* outcomes : offline->findChildren<EntryOutcomes*>(Qt::FindDirectChildrenOnly))
        if (outcomes->m_data->folder == walFolder) return outcomes;
    return new EntryOutcomes(offline, walFolder);
}

void EntryOutcomes::clearAll(OfflineSource* offline) {
    const auto all = offline->findChildren<EntryOutcomes*>(Qt::FindDirectChildrenOnly);
    for (EntryOutcomes* outcomes : all) outcomes->clear();
}

EntryOutcomes::EntryOutcomes(OfflineSource* offline, const QString& walFolder)
    : QObject(offline), m_data(std::make_unique<Data>()) {
    m_data->offline = offline;
    m_data->folder = walFolder;
    m_data->job = std::make_shared<Job>(walFolder);
    m_data->pause.setSingleShot(true);
    m_data->pause.setInterval(100);
    const auto continueUpdate = [this] {
        if (m_data->requested) update();
    };
    connect(&m_data->pause, &QTimer::timeout, this, continueUpdate);
    connect(offline, &OfflineSource::stateChanged, this, continueUpdate, Qt::QueuedConnection);
    connect(
        &m_data->task, &ProgressTask::progressChanged, this,
        [this] {
            if (m_data->running && !m_data->replayed) emit changed();
        },
        Qt::QueuedConnection);
}

EntryOutcomes::~EntryOutcomes() = default;

void EntryOutcomes::clear(bool notify) {
    Data& data = *m_data;
    data.task.reset();
    data.job = std::make_shared<Job>(data.folder);
    data.requested = data.running = data.replayed = data.canceled = data.limited = data.storeUnloaded = false;
    data.error.clear();
    if (notify) QMetaObject::invokeMethod(this, &EntryOutcomes::changed, Qt::QueuedConnection);
}

template <typename Work>
void EntryOutcomes::run(Work work) {
    m_data->requested = false;
    m_data->running = true;
    m_data->task.run([job = m_data->job, work = std::move(work)](
                         const inspect::ProgressCallback& callback) { return work(job->replay, callback); },
                     [this](const base::Status& status) { finish(status ? QString() : say(status.error())); });
}

void EntryOutcomes::finish(const QString& error) {
    Data& data = *m_data;
    data.running = false;
    data.replayed = !data.canceled;
    data.error = error;
    data.pause.start(error.isEmpty() ? 100 : 2000);
    if (std::exchange(data.storeUnloaded, false)) data.offline->resume();
    emit changed();
}

bool EntryOutcomes::belongsToOfflineStore() const {
    const OfflineSource* offline = m_data->offline;
    if (offline->state() == OfflineSource::Failed) return false;  // the WAL may be readable without the database
    return offline->hasStore() && QFileInfo(offline->walFolder()).canonicalFilePath() == m_data->folder;
}

void EntryOutcomes::releaseOtherStores() {
    for (EntryOutcomes* other : parent()->findChildren<EntryOutcomes*>(Qt::FindDirectChildrenOnly)) {
        const bool large = other->m_data->job->table->coverage().lastIndex > kLargeStoreVersions;
        if (other != this && large) other->clear(false);
    }
}

void EntryOutcomes::update() {
    Data& data = *m_data;
    if (data.canceled) return;
    data.requested = true;
    if (data.running || data.pause.isActive()) return;
    if (belongsToOfflineStore()) return updateFromOfflineStore();
    if (!data.replayed) releaseOtherStores();
    run([](inspect::OutcomeReplay& replay, const inspect::ProgressCallback& progress) {
        return replay.catchUp(progress);
    });
}

void EntryOutcomes::updateFromOfflineStore() {
    const OfflineSource* offline = m_data->offline;
    if (m_data->replayed || offline->state() != OfflineSource::Loaded) return;
    const inspect::OfflineInfo& info = offline->info();
    m_data->limited = isLargeStore(info) && info.consistentIndex != 0;
    run([store = offline->store(), limited = m_data->limited](inspect::OutcomeReplay& replay,
                                                              const inspect::ProgressCallback& progress) {
        return limited ? replay.infer(*store, progress) : replay.readOnce(store.get(), progress);
    });
}

void EntryOutcomes::replayWholeLog() {
    if (!limited()) return;
    OfflineSource* offline = m_data->offline;
    clear();
    m_data->storeUnloaded = true;
    offline->unloadStore();
    run([](inspect::OutcomeReplay& replay, const inspect::ProgressCallback& progress) {
        releaseFreeMemory();
        base::Status status = replay.readOnce(nullptr, progress);
        releaseFreeMemory();
        return status;
    });
    emit changed();
}

void EntryOutcomes::cancel() {
    if (!loading()) return;
    m_data->canceled = true;
    m_data->requested = false;
    m_data->task.cancel();
    emit changed();
}

void EntryOutcomes::resume() {
    if (!canceled()) return;
    const bool storeUnloaded = m_data->storeUnloaded;
    clear();
    if (storeUnloaded) m_data->offline->resume();
    update();
    emit changed();
}

std::optional<inspect::EntryOutcome> EntryOutcomes::outcome(std::uint64_t index, std::uint64_t term) const {
    const inspect::OutcomeTable& table = *m_data->job->table;
    return term == 0 || table.termAt(index) == term ? table.outcome(index) : std::nullopt;
}

std::uint64_t EntryOutcomes::termAt(std::uint64_t index) const { return m_data->job->table->termAt(index); }

std::optional<inspect::WalEvidence> EntryOutcomes::evidenceOf(std::uint64_t index, std::uint64_t term) const {
    if (const auto found = outcome(index, term))
        return inspect::WalEvidence{.isCommitted = found->origin != inspect::ChangeOrigin::walBeyondCommit};
    // Terms never decrease along a log, so a later leader may also have ended it before this index.
    const std::uint64_t lastTerm = termAt(std::min(index, m_data->job->table->coverage().lastIndex));
    if (term != 0 && (termAt(index) != 0 || lastTerm > term)) return inspect::WalEvidence{.isReplaced = true};
    return std::nullopt;
}

std::optional<observe::EntryRef> EntryOutcomes::entryOfRevision(std::int64_t revision) const {
    const inspect::OutcomeTable& table = *m_data->job->table;
    if (const auto entry = table.entryOfRevision(revision)) return observe::EntryRef{entry->index, entry->term};
    // After a request with an unknown outcome, etcd may have numbered its revisions differently. The versions that are
    // shown have the numbers of the open store's replay, which knows the entry that it took each of them from.
    const OfflineSource* offline = m_data->offline;
    if (!m_data->replayed || offline->state() != OfflineSource::Loaded || !belongsToOfflineStore() ||
        revision <= offline->info().databaseRevision)
        return std::nullopt;
    const auto store = offline->store();
    std::uint64_t index = offline->info().consistentIndex + 1;
    for (std::uint64_t end = offline->info().replayedIndex + 1; index < end;) {
        const std::uint64_t middle = index + (end - index) / 2;
        if (const auto each = store->outcome(middle); each && each->revision < revision)
            index = middle + 1;
        else
            end = middle;
    }
    const auto found = store->outcome(index);
    if (!found || found->revision != revision || table.termAt(index) == 0) return std::nullopt;
    return observe::EntryRef{index, table.termAt(index)};
}

QString EntryOutcomes::whyUnknown(std::uint64_t index, std::uint64_t term) const {
    const inspect::OutcomeTable& table = *m_data->job->table;
    if (const std::uint64_t found = table.termAt(index); found != 0 && term != 0 && found != term) {
        // The replay may not have reached the record that a new leader has just written.
        return found > term ? fateSentence({{.isReplaced = true}, std::nullopt}) : whyNotReplayed(false);
    }
    if (const auto known = table.outcome(index); known && known->changedKeys && !known->mayBeRejected)
        return tr("The files do not show which revision this entry created.");
    if (table.termAt(index) != 0) return tr("The files do not show which revision this entry created, if any.");
    return whyNotReplayed(index < table.coverage().firstIndex);
}

QString EntryOutcomes::whyNoEntry(std::int64_t revision) const {
    if (revision <= 1) return tr("Revision 1 is the empty store, which no entry created.");
    const inspect::OutcomeTable& table = *m_data->job->table;
    const inspect::OutcomeTable::Coverage coverage = table.coverage();
    const auto last = loading() ? std::nullopt : table.outcome(coverage.lastIndex);
    if (last && revision > coverage.startRevision && revision <= std::max(last->revision, last->maxRevision))
        return tr("The files do not show which entry created this revision.");
    return whyNotReplayed(revision <= coverage.startRevision);
}

QString EntryOutcomes::whyNotReplayed(bool earlier) const {
    if (canceled()) return tr("Replaying the WAL was canceled.");
    if (loading()) return tr("Replaying the WAL…");
    if (!m_data->error.isEmpty()) return m_data->error;
    const inspect::OutcomeTable::Coverage coverage = m_data->job->table->coverage();
    if (const auto& why = earlier ? coverage.whyNoEarlier : coverage.whyNoLater) return say(*why);
    return tr("The WAL has not been replayed this far.");
}

bool EntryOutcomes::loading() const {
    const Data& data = *m_data;
    if (data.replayed || data.canceled) return false;
    return data.running || (data.requested && data.offline->state() == OfflineSource::Loading);
}

bool EntryOutcomes::canceled() const { return m_data->canceled; }

qreal EntryOutcomes::progress() const { return m_data->task.progress(); }

bool EntryOutcomes::limited() const {
    const inspect::OutcomeTable::Coverage coverage = m_data->job->table->coverage();
    return m_data->limited && m_data->replayed && !coverage.isExact && coverage.firstIndex <= 1;
}

}  // namespace raftarium::gui
