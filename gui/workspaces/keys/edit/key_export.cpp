// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of KeyActs that exports keys to a file, page by page so that the user can cancel, and that
// copies them to another cluster.
#include "cluster/control/controller.h"
#include "cluster/control/store/import_keys.h"
#include "cluster/control/store/key_spans.h"
#include "cluster/keys/key_exporter.h"
#include "gui/session/files/private_file.h"
#include "gui/session/models/text/say.h"
#include "gui/session/models/text/typed_path.h"
#include "gui/workspaces/keys/edit/key_acts.h"

#include <QDir>
#include <QSaveFile>
#include <QTemporaryFile>

#include <algorithm>
#include <utility>

namespace raftarium::gui {

namespace {
constexpr std::int64_t kKeysExportedMost = 500;
constexpr std::size_t kBytesAPage = 4 << 20;  // a page of large values is followed by smaller ones
}  // namespace

// A file on its way into another cluster.
class PassingFile {
public:
    explicit PassingFile(QString path) : m_path(std::move(path)) {}
    ~PassingFile() { QFile::remove(m_path); }
    PassingFile(const PassingFile&) = delete;
    PassingFile& operator=(const PassingFile&) = delete;
    const QString& path() const { return m_path; }

private:
    const QString m_path;
};

struct KeyActs::Export {
    Export(const QString& path, keys::KeyExporter::Format format)
        : file(path), exporter(format, [this](const std::string& text) -> base::Status {
              if (file.write(text.data(), std::ssize(text)) >= 0) return {};
              return base::Error{base::Errc::ioError, file.errorString().toStdString()};
          }) {}

    QSaveFile file;
    raftarium::keys::KeyExporter exporter;
    QString cluster;  // where the file goes afterwards; empty: it stays
    std::shared_ptr<PassingFile> passing;
    bool overwrite = false;  // the keys that exist in `cluster`
    std::vector<client::KeySpan> spans;
    std::size_t span = 0;
    std::string from;  // in the span; empty: its beginning
    std::int64_t revision = 0, limit = kKeysExportedMost, keys = 0;

    // The next page. At the end `span` is behind the last one.
    base::Status writeOn(const keys::RangeCall& range);
};

KeyActs::~KeyActs() = default;

base::Status KeyActs::Export::writeOn(const keys::RangeCall& range) {
    const client::KeySpan& one = spans[span];
    client::RangeOptions options;
    options.rangeEnd = one.rangeEnd;
    options.limit = limit;
    options.revision = revision;
    options.serializable = true;
    const auto page = range(from.empty() ? one.key : from, options);
    if (!page) return page.error();
    if (revision == 0) revision = page->header.revision;  // all pages are of one revision
    std::size_t bytes = 0;
    for (const client::KeyValue& kv : page->kvs) {
        if (auto added = exporter.add(kv.key, kv.value, kv.lease); !added) return added;
        bytes += kv.key.size() + kv.value.size();
        ++keys;
    }
    limit = bytes > kBytesAPage ? std::max<std::int64_t>(1, limit / 8) : std::min(kKeysExportedMost, limit * 2);
    if (page->more && !page->kvs.empty()) {
        from = page->kvs.back().key + '\0';
    } else {
        from.clear();
        ++span;
    }
    return span < spans.size() ? base::Status() : exporter.finish();
}

double KeyActs::exported() const { return m_export ? static_cast<double>(m_export->keys) : 0; }

void KeyActs::exportChosen(KeyTree* tree, double revision, const QString& file) {
    if (tree) exportSets(tree->choice().sets(), revision, file);
}

void KeyActs::exportKey(const QByteArray& key, ExportScope scope, double revision, const QString& file) {
    const QByteArray start = scope == OneKey     ? key
                             : scope == Siblings ? key.left(key.lastIndexOf(keys::kKeySeparator) + 1)
                                                 : QByteArray();
    exportSets({{start.toStdString(), scope != OneKey}}, revision, file);
}

void KeyActs::exportSets(const std::vector<control::KeySet>& sets, double revision, const QString& file) {
    const QString path = pathOfTyped(file);
    makeOfferedFolder(path);
    beginExport(sets, revision, path, {});
}

void KeyActs::copyChosen(KeyTree* tree, double revision, const QString& cluster, bool overwrite) {
    if (m_export || !tree) return;
    QTemporaryFile place(QDir::temp().filePath(QStringLiteral("raftarium-keys-XXXXXX")));
    place.setAutoRemove(false);
    if (!place.open()) {
        say(place.errorString(), {}, true);
        return;
    }
    const auto passing = std::make_shared<PassingFile>(place.fileName());
    beginExport(tree->choice().sets(), revision, passing->path(), cluster);
    if (!m_export) return;
    m_export->passing = passing;
    m_export->overwrite = overwrite;
}

void KeyActs::beginExport(const std::vector<control::KeySet>& sets, double revision, const QString& file,
                          const QString& cluster) {
    if (m_export || sets.empty()) return;
    auto made =
        std::make_shared<Export>(file, static_cast<keys::KeyExporter::Format>(cluster.isEmpty() ? m_format : 0));
    if (!openPrivateFile(made->file)) {
        say(tr("Cannot write %1: %2").arg(file, made->file.errorString()), {}, true);
        return;
    }
    made->cluster = cluster;
    made->spans = control::spansOf(sets);
    made->revision = static_cast<std::int64_t>(revision);
    m_export = std::move(made);
    exportOn();
}

void KeyActs::exportOn() {
    emit progressed();
    const bool asked =
        m_source &&
        m_source->run<base::Status>(
            this, [job = m_export](const keys::KeyReader& reader) { return job->writeOn(reader.rangeCall()); },
            [this, job = m_export](const base::Status& status) {
                if (job != m_export) return;  // cancelled
                if (status && job->span < job->spans.size())
                    exportOn();
                else
                    finishExport(status);
            });
    if (!asked) finishExport(base::Error{base::Errc::unavailable, tr("No node is reachable.").toStdString()});
}

void KeyActs::cancelExport() {
    m_export.reset();  // what was written of the file goes with it
    emit progressed();
}

void KeyActs::finishExport(const base::Status& status) {
    const std::shared_ptr<Export> job = std::exchange(m_export, nullptr);
    emit progressed();
    const QString path = job->file.fileName();
    QString notes;
    for (const base::Text& note : job->exporter.notes()) notes += u'\n' + gui::say(note);
    if (!status) {
        say(gui::say(status.error()), {}, true);
    } else if (job->keys == 0) {
        say(tr("Nothing was exported, because none of these keys exist at revision %1. To export a deleted key, go to "
               "a revision before its deletion.")
                .arg(job->revision),
            {}, true);
    } else if (job->exporter.count() == 0) {
        say(tr("No file was written.") + notes, {}, true);
    } else if (!job->file.commit()) {
        say(tr("Cannot write %1: %2").arg(path, job->file.errorString()), {}, true);
    } else if (!job->cluster.isEmpty()) {
        importInto(job->cluster, job->passing, job->overwrite);
    } else {
        say(tr("%n keys were saved.", nullptr, static_cast<int>(job->exporter.count())) + notes, path, false);
    }
}

void KeyActs::importInto(const QString& cluster, const std::shared_ptr<PassingFile>& file, bool overwrite) {
    using Outcome = base::Result<control::ActionOutcome>;
    LongWork* work = m_source && m_source->session() ? m_source->session()->actions()->work() : nullptr;
    const control::Progress progress = work && !work->active() ? work->begin() : control::Progress();
    const auto importKeys = [cluster, file, overwrite, progress] {
        const control::ProgressTold during(progress);
        const control::ImportKeys action{file->path().toStdString(), !overwrite};
        auto other = control::joinCluster(cluster.toStdString());
        return other ? (*other)->apply(action) : Outcome(other.error());
    };
    // The application is the receiver, because the progress display must end even if this object is gone.
    onPool(QCoreApplication::instance(), importKeys,
           [guard = QPointer<KeyActs>(this), cluster,
            shown = QPointer<LongWork>(progress ? work : nullptr)](const Outcome& outcome) {
               if (shown) shown->end();
               if (!guard) return;
               if (!outcome) return guard->say(gui::say(outcome.error()), {}, true);
               QString written =
                   tr("%n keys were written to cluster %1.", nullptr, static_cast<int>(outcome->keys)).arg(cluster);
               for (const base::Text& note : control::importNotes(*outcome)) written += u'\n' + gui::say(note);
               guard->say(written, {}, false);
           });
}

void KeyActs::findClusters() {
    const QString own = m_source && m_source->session() ? m_source->session()->clusterName() : QString();
    const auto listRunning = [own] {
        QStringList names;
        if (const auto all = control::listClusters()) {
            for (const control::ClusterStatus& one : *all) {
                const QString name = QString::fromStdString(one.spec.name);
                const bool runs = std::any_of(one.nodes.begin(), one.nodes.end(), [](const control::NodeStatus& node) {
                    return node.process == observe::ProcessState::running;
                });
                if (runs && name != own) names.append(name);
            }
        }
        return names;
    };
    onPool(this, listRunning, [this](const QStringList& names) {
        m_clusters = names;
        emit clustersChanged();
    });
}

}  // namespace raftarium::gui
