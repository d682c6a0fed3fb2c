// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/content/cluster_opener.h"

#include "cluster/control/engine.h"
#include "cluster/control/spec/paths.h"
#include "gui/kit/canvas/size_text.h"
#include "gui/session/models/offline_paths.h"
#include "gui/session/models/on_pool.h"
#include "gui/session/models/text/say.h"
#include "gui/session/models/text/typed_path.h"
#include "gui/teaching/browser/course_catalog.h"

#include <QDir>
#include <QFileInfo>

#include <set>
#include <utility>

namespace raftarium::gui {

namespace {

SavedCluster savedOf(const control::ClusterStatus& status) {
    const QString name = QString::fromStdString(status.spec.name);
    if (!status.problem.empty()) return {name, QString::fromStdString(status.problem), false};
    const int nodes = static_cast<int>(status.spec.nodes.size());
    QStringList parts{ClusterOpener::tr("%n node(s)", nullptr, nodes),
                      sizeText(static_cast<std::int64_t>(status.diskBytes))};
    std::set<std::string_view, std::greater<>> engines;
    for (const control::NodeSpec& node : status.spec.nodes) engines.insert(control::engineOf(node.engine).name);
    QStringList programs;
    for (const std::string_view engine : engines)
        programs << (engine == "raftarium" ? QStringLiteral("Raftarium")
                                           : QString::fromUtf8(engine.data(), std::ssize(engine)));
    parts.insert(1, programs.join(QStringLiteral(" + ")));
    if (status.running) parts << ClusterOpener::tr("running");
    return {name, parts.join(QStringLiteral(" · ")), true};
}

}  // namespace

void ClusterOpener::look() {
    onPool(
        this, [] { return control::listClusters(); },
        [this](base::Result<std::vector<control::ClusterStatus>> found) {
            std::vector<SavedCluster> all;
            if (found)
                for (const control::ClusterStatus& status : *found)
                    if (!status.spec.joined) all.push_back(savedOf(status));
            m_saved.show(std::move(all));
        });
}

QList<RecentItem> ClusterOpener::lately() const { return {m_opened.rows().begin(), m_opened.rows().end()}; }

void ClusterOpener::say(const QString& asking, const QString& error) {
    if (asking == m_asking && error == m_error) return;
    m_asking = asking;
    m_error = error;
    emit changed();
}

void ClusterOpener::openSaved(const QString& name) {
    OpenRequest request;
    request.name = name.toStdString();
    request.mustExist = true;
    emit requested(request);
}

void ClusterOpener::openCourseItem(int kind, const QString& source, int step, bool onEtcd) {
    if (kind == CourseCatalog::Lesson) return emit requested(LessonTarget{source, step, onEtcd});
    if (kind == CourseCatalog::Schedule) return emit requested(ScheduleTarget{source});
    emit requested(ExerciseTarget{source});
}

void ClusterOpener::openPath(const QString& path) {
    const QString whole = pathOfTyped(path);
    onPool(this, [whole] { return inspectPath(whole); }, [this, whole](const PathInfo& seen) { show(seen, whole); });
}

void ClusterOpener::openPaths(const QStringList& paths) {
    if (paths.size() == 1) return openPath(paths.front());
    QStringList absolute;
    for (const QString& path : paths) absolute.append(pathOfTyped(path));
    if (!absolute.isEmpty()) openFiles(absolute);
}

void ClusterOpener::openFiles(const QStringList& paths) {
    onPool(
        this, [paths] { return resolveOfflinePaths(paths); },
        [this, paths](const base::Result<QStringList>& found) {
            const bool walFolder = paths.size() == 1 && QFileInfo(paths.front()).fileName() == QLatin1String("wal");
            if (found) return emit requested(FilesTarget{paths, walFolder ? QStringLiteral("wal") : QString()});
            say({}, gui::say(found.error()));
            emit unknownFound(paths.front());
        });
}

void ClusterOpener::show(const PathInfo& seen, const QString& path) {
    switch (seen.kind) {
        case PathKind::Recording:
            return emit requested(RecordingTarget{seen.place});
        case PathKind::Lesson:
            return emit requested(LessonTarget{seen.place});
        case PathKind::Exercise:
            return emit requested(ExerciseTarget{seen.place});
        case PathKind::Schedule:
            return emit requested(ScheduleTarget{seen.place});
        case PathKind::Submissions:
            return emit requested(SubmissionsTarget{seen.place, {}});
        case PathKind::Keys:
            return emit keyFileFound(seen.place);
        case PathKind::Situation:
            return emit requested(CopyTarget{seen.place});
        case PathKind::Log:
        case PathKind::Snapshot:
        case PathKind::Folder:
            return openFiles({seen.place});
        case PathKind::Cluster: {
            const QFileInfo folder(seen.place);
            const QString kept = QString::fromStdString(control::clustersDirectory());
            if (QFileInfo(folder.absolutePath()) == QFileInfo(kept)) return openSaved(folder.fileName());
            return emit requested(CopyTarget{seen.place});
        }
        case PathKind::Missing:
            say({}, tr("%1 no longer exists.").arg(path));
            break;
        default:
            return openFiles({path});  // which says what the file is
    }
    emit unknownFound(path);
}

void ClusterOpener::setConnecting(bool connecting) {
    if (std::exchange(m_connecting, connecting) != connecting) emit connectingChanged();
}

void ClusterOpener::openRemote() {
    if (m_remoteForm.joins())
        emit joinRequested();
    else
        emit connectRequested();
}

void ClusterOpener::reopenRemote(const RecentItem& item) {
    cancelConnecting();
    forgetError();
    m_remoteForm.fill(item);
    if (m_remoteForm.joins() || !m_remoteForm.validationError().isEmpty())
        emit remoteInputNeeded(m_remoteForm.needsPassword() ? RemoteForm::Password : RemoteForm::Address);
    else
        openRemote();
}

void ClusterOpener::openThing(const RecentItem& thing) {
    if (thing.kind == PathKind::Address)
        reopenRemote(thing);
    else if (thing.kind == PathKind::Cluster)
        openSaved(thing.place);
    else
        openPaths(QStringList{thing.place} + thing.with);
}

}  // namespace raftarium::gui
