// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// EntryOutcomes reports what the entries in one member's WAL did: the revision that each created, the branch that a
// transaction took, or the error. It replays the log in the background, on demand. Use it on the GUI thread.
#pragma once

#include "cluster/inspect/offline_values.h"
#include "cluster/inspect/wal/record_fate.h"
#include "cluster/observe/subject.h"

#include <QObject>
#include <QString>
#include <QtQml/qqmlregistration.h>

#include <memory>
#include <optional>

namespace raftarium::gui {

class OfflineSource;

class EntryOutcomes : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to the session")
    Q_PROPERTY(bool loading READ loading NOTIFY changed)  // the first replay is running or waits for the offline store
    Q_PROPERTY(bool canceled READ canceled NOTIFY changed)
    Q_PROPERTY(qreal progress READ progress NOTIFY changed)  // from 0 to 1
    // The offline store is so large that older outcomes are inferred, and replayWholeLog() may make some more exact.
    Q_PROPERTY(bool limited READ limited NOTIFY changed)

public:
    // `folder` is a data directory or a folder of segments. The result lives as long as `offline`, and is emptied
    // when the session opens something else. This call lists the folder, so keep the result.
    static EntryOutcomes* of(OfflineSource* offline, const QString& folder);
    static void clearAll(OfflineSource* offline);
    ~EntryOutcomes() override;

    // Starts the replay, or applies the entries written since the last call. Call it whenever new records appear.
    Q_INVOKABLE void update();
    Q_INVOKABLE void cancel();  // update() then does nothing until resume()
    Q_INVOKABLE void resume();
    // Unloads the offline store while it replays, so that two large stores are never in memory together.
    Q_INVOKABLE void replayWholeLog();

    // With a term, an entry that a later leader overwrote has no outcome.
    std::optional<inspect::EntryOutcome> outcome(std::uint64_t index, std::uint64_t term = 0) const;
    std::optional<inspect::WalEvidence> evidenceOf(std::uint64_t index, std::uint64_t term) const;
    std::optional<observe::EntryRef> entryOfRevision(std::int64_t revision) const;
    // These two return a sentence that says why outcome() and entryOfRevision() returned nothing.
    QString whyUnknown(std::uint64_t index, std::uint64_t term = 0) const;
    QString whyNoEntry(std::int64_t revision) const;

    bool loading() const;
    std::uint64_t termAt(std::uint64_t index) const;  // 0 if the entry has not been replayed
    bool canceled() const;
    qreal progress() const;
    bool limited() const;

signals:
    void changed();  // at most ten times a second

private:
    struct Job;
    struct Data;

    EntryOutcomes(OfflineSource* offline, const QString& walFolder);
    void clear(bool notify = true);
    bool belongsToOfflineStore() const;
    void updateFromOfflineStore();
    void releaseOtherStores();
    template <typename Work>
    void run(Work work);
    void finish(const QString& error);
    QString whyNotReplayed(bool earlier) const;

    const std::unique_ptr<Data> m_data;
};

}  // namespace raftarium::gui
