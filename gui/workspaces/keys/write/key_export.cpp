// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/write/key_export.h"

#include "cluster/control/keys/key_exporter.h"
#include "cluster/inspect/history/doubt_text.h"
#include "cluster/inspect/history/uncertain_writes.h"
#include "cluster/inspect/outcomes/wal_check.h"
#include "gui/session/files/private_file.h"
#include "gui/session/models/text/say.h"
#include "gui/session/models/text/typed_path.h"

#include <QDir>
#include <QFileInfo>

namespace raftarium::gui {
namespace {

struct ExportSummary {
    std::size_t keys = 0;
    std::vector<base::Text> notes{};
    std::vector<base::Text> doubts{};  // if there are any, nothing was written
};

base::Status exportChanges(keys::KeyExporter& exporter, const KeyScope::Request& request,
                           const control::Progress& progress) {
    for (const std::uint32_t position : request.selected) {
        if (!progress(static_cast<std::int64_t>(exporter.count()), 0)) return control::previewCanceled();
        if (auto added = exporter.add(*request.changes, request.changes->changes[position]); !added)
            return added.error();
    }
    return {};
}

// Stored keys go straight to the file. Only values that must be worked out from the history are collected first.
base::Status exportKeys(keys::KeyExporter& exporter, const KeyScope::Request& request,
                        const control::Progress& progress, std::vector<base::Text>& notes) {
    if (request.changes) return exportChanges(exporter, request, progress);
    const keys::RestoreQuery& query = request.query;
    const keys::RestoreSource source = request.open(true);
    const bool compacted = query.revision > 0 && query.revision < source.compactRevision;
    const bool hasDoubts =
        source.files && (source.files->info().doubtfulKeys > 0 ||
                         !inspect::contradictionsIn(*source.files, inspect::RangeQuery::allKeys()).empty() ||
                         source.files->info().commitRevision < source.files->info().revision ||
                         inspect::isUncertainPastRevision(*source.files, query.revision));
    if (!query.deleted && !compacted && !hasDoubts) {
        if (source.files) notes = source.files->info().caveats;
        client::RangeOptions options;
        options.revision = query.revision;
        const auto add = [&](client::KeyValue&& stored) {
            return exporter.add(stored.key, stored.value, stored.lease);
        };
        return control::visitKeys(source.range, query.keys, options, add, progress);
    }
    const auto plan = keys::planRestore(source, query, progress);
    if (!plan) return plan.error();
    notes = plan->notes;
    // The exporter names the doubtful keys that were selected, which replaces the list for the whole store.
    std::erase_if(notes, inspect::listsLatestDoubts);
    for (const control::WriteStep& step : plan->steps)
        if (auto added = exporter.add(step); !added) return added;
    return {};
}

base::Result<ExportSummary> exportToFile(const KeyScope::Request& request, const QString& path,
                                         keys::KeyExporter::Format format, bool ignoresDoubts,
                                         const control::Progress& progress) {
    makeOfferedFolder(path);
    QSaveFile file(path);
    const auto failure = [&] {
        return base::Error{base::Errc::ioError,
                           KeyExport::tr("Cannot write %1: %2").arg(path, file.errorString()).toStdString()};
    };
    if (!openPrivateFile(file)) return failure();
    keys::KeyExporter exporter(format, [&](const std::string& text) {
        return file.write(text.data(), std::ssize(text)) < 0 ? failure() : base::Status();
    });
    ExportSummary summary;
    if (auto exported = exportKeys(exporter, request, progress, summary.notes); !exported) return exported.error();
    summary.keys = exporter.count();
    if (!progress(static_cast<std::int64_t>(summary.keys), 0)) return control::previewCanceled();
    std::vector<base::Text> doubts =
        request.source.files ? inspect::storeDoubts(request.source.files->info()) : std::vector<base::Text>();
    const bool sourceIsIncomplete = !doubts.empty();
    doubts.append_range(exporter.doubts());
    if (summary.keys > 0 && !doubts.empty() && !ignoresDoubts) return ExportSummary{.doubts = std::move(doubts)};
    if (!exporter.finish(sourceIsIncomplete) || (summary.keys > 0 && !file.commit())) return failure();
    std::ranges::move(exporter.notes(), std::back_inserter(summary.notes));
    return summary;
}

bool isInsideAny(const QString& path, const QStringList& others) {
    const QFileInfo file(path);
    const QString real = file.exists() ? file.canonicalFilePath() : file.dir().canonicalPath();
    return std::ranges::any_of(others, [&real](const QString& each) {
        const QString other = QFileInfo(each).canonicalFilePath();
        return !other.isEmpty() && (real == other || real.startsWith(other + u'/'));
    });
}

}  // namespace

QString KeyExport::suggestFile(const QString& storeName) const {
    return offeredDocument(storeName + QStringLiteral("-keys.jsonl"));
}

void KeyExport::start(KeyScope* scope, const QString& file, int format, bool ignoresDoubts) {
    if (m_work.active()) return;
    const QString path = pathOfTyped(file);
    const OfflineSource* files = scope->source()->session()->offline();
    const QString backup = scope->backup();
    if (isInsideAny(path, files->paths() << files->path() << backup))
        return emit failed(tr("Cannot write %1, because Raftarium never changes the files that are open.").arg(path));
    onPool(
        this,
        [request = scope->request(), path, format, ignoresDoubts, progress = m_work.begin()] {
            return exportToFile(request, path, static_cast<keys::KeyExporter::Format>(format), ignoresDoubts, progress);
        },
        [this, path](const base::Result<ExportSummary>& summary) {
            const bool canceled = m_work.stopping();
            m_work.end();
            if (!summary) return canceled ? void() : emit failed(say(summary.error()));
            QStringList notes;
            for (const base::Text& doubt : summary->doubts) notes << say(doubt);
            if (!notes.isEmpty())
                return emit doubted(
                    (QStringList{tr("No file was written, because it would be doubtful or incomplete.")} + notes)
                        .join(u' '));
            for (const base::Text& note : summary->notes) notes << say(note);
            if (summary->keys > 0)
                emit saved(tr("%Ln keys were saved in %1.", nullptr, static_cast<int>(summary->keys)).arg(path), notes);
            else
                emit failed(
                    (QStringList{tr("No file was written, because there are no keys to export.")} + notes).join(u' '));
        });
}

}  // namespace raftarium::gui
