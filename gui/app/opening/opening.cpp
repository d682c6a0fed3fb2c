// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/opening/opening.h"

#include "cluster/common/archive/file_use.h"
#include "cluster/control/rewind/situation_file.h"
#include "cluster/control/spec/copy_cluster.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/spec_file.h"
#include "cluster/control/supervisor/cluster_lock.h"
#include "cluster/observe/trace/trace_file.h"
#include "cluster/teaching/exercise/exercise_file.h"
#include "cluster/teaching/laboratory/find_schedule.h"
#include "cluster/teaching/lesson/experiment.h"
#include "cluster/teaching/lesson/library.h"
#include "gui/session/models/offline_paths.h"
#include "gui/session/models/on_pool.h"
#include "gui/session/models/text/say.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>

#include <utility>

namespace raftarium::gui {

namespace {

const QString kOpenedKey = QStringLiteral("opened");

// Copies a cluster from another folder, so that the original is unchanged. Its ports may already be in use here.
base::Result<std::string> copyOf(const QString& folder) {
    const auto spec = control::readSpec(folder.toStdString());
    if (!spec) return spec.error();
    if (control::ClusterLock::holder(spec->directory).held)
        return base::sayError(
            base::Errc::unavailable,
            {RAFTARIUM_TEXT("Opening",
                            "The cluster in {0} cannot be copied while it is running. Stop the cluster first."),
             {spec->directory}});
    const std::string name = control::unusedClusterName(spec->name);
    const auto copied = control::copyCluster(*spec, name);
    if (!copied) return copied.error();
    return name;
}

bool hasErrors(const OpenTarget& target) {
    if (const auto* one = std::get_if<LessonTarget>(&target)) return !lesson::findLesson(one->source.toStdString());
    if (const auto* one = std::get_if<ScheduleTarget>(&target))
        return !laboratory::findSchedule(one->source.toStdString());
    const auto* one = std::get_if<ExerciseTarget>(&target);
    return one != nullptr && !exercise::findExercise(one->source.toStdString());
}

// The cluster is named after the file, as far as a cluster's name allows.
base::Result<std::string> clusterOfSituation(const QString& file) {
    constexpr qsizetype kMaxStemLength = 34;
    static const QRegularExpression kSeparators(QStringLiteral("[^a-z0-9]+"));
    const QStringList words = QFileInfo(file).completeBaseName().toLower().split(kSeparators, Qt::SkipEmptyParts);
    const QString stem = words.join(u'-').left(kMaxStemLength);
    const bool isUsable = !stem.isEmpty() && !ExerciseRunner::isExerciseCluster(stem.toStdString());
    const std::string name = control::unusedClusterName(isUsable ? stem.toStdString() : "situation");
    if (auto imported = control::importSituation(file.toStdString(), name); !imported) return imported.error();
    return name;
}

}  // namespace

Opening::Opening(const Parts& parts, OpenRequest asked, std::unique_ptr<QSettings> store)
    : m_parts(parts), m_freePlay(parts.content.freePlay()), m_asked(std::move(asked)), m_store(std::move(store)) {
    listen();
    listenToVisit();
    listenToRemoteForm();
    if (m_store) m_opened = m_store->value(kOpenedKey).toStringList();
    m_parts.opener.showOpened(recentItems(m_opened));
}

void Opening::listen() {
    ClusterOpener* const opener = &m_parts.opener;
    connect(opener, &ClusterOpener::againAsked, this, [this] {
        // Opening replaces the slot's target, so this needs a copy.
        if (const auto target = m_parts.content.shown().target) (void)open(*target);
    });
    connect(opener, &ClusterOpener::requested, this, &Opening::request);
    connect(opener, &ClusterOpener::confirmed, this, [this] {
        if (const auto target = std::exchange(m_unconfirmed, {})) (void)open(*target);
    });
    // Whatever was requested earlier and is still loading must not replace the new content.
    connect(&m_parts.content, &WindowContent::visitEnded, this, [this, opener] {
        cancelConnecting();
        m_captionRead.cancel();
        m_copying.cancel();
        opener->say({}, {});
        emit opener->done();
    });
    connect(opener, &ClusterOpener::newAsked, this, [this](int nodes) {
        control::CreateOptions options = m_asked.create;
        options.name = control::unusedClusterName("demo");
        options.nodes = nodes;
        openNew(options, {});
    });
    connect(opener, &ClusterOpener::makeAsked, this,
            [this](const NewClusterForm* form) { openNew(form->options(), form->snapshotPath()); });
    connect(opener, &ClusterOpener::resetRequested, this, &Opening::resetCluster);
    connect(opener, &ClusterOpener::deleteRequested, this, &Opening::deleteCluster);
    connect(opener, &ClusterOpener::recordingSaved, this,
            [this](const QString& file) { remember({PathKind::Recording, QFileInfo(file).absoluteFilePath(), {}}); });
    connect(&m_freePlay.link, &ClusterLink::opened, this, [this] {
        if (m_freePlay.link.visiting()) remember(m_visited);
        if (!m_freePlay.hasLocalCluster()) return;
        m_freePlay.session.settings()->setCluster(m_freePlay.session.clusterName());
        remember({PathKind::Cluster, m_freePlay.session.clusterName(), {}});
    });
    connect(&m_parts.content.visit().session, &Session::recordingRead, this, [this](const QString& error) {
        if (!error.isEmpty()) m_parts.content.session()->actions()->say(error, {}, true);
    });
}

void Opening::request(const OpenTarget& target) {
    const auto* const cluster = std::get_if<OpenRequest>(&target);
    const bool replacesFreePlay = cluster != nullptr
                                      ? !isFreePlay(*cluster) && !ExerciseRunner::isExerciseCluster(cluster->name)
                                      : std::holds_alternative<control::ConnectRequest>(target) ||
                                            std::holds_alternative<CopyTarget>(target) ||
                                            std::holds_alternative<JoinTarget>(target);
    const QString loss = m_parts.content.lossOnClosing(replacesFreePlay);
    if (loss.isEmpty() || hasErrors(target)) return (void)open(target);
    m_unconfirmed = target;
    emit m_parts.opener.confirmationNeeded(loss);
}

base::Status Opening::open(const OpenTarget& target) {
    m_parts.opener.forgetError();
    if (isWindowEmpty()) m_freePlay.target = target;
    base::Status started = std::visit([this](const auto& one) { return start(one); }, target);
    // The messages for the authors of YAML files exist only in English.
    if (!started)
        fail(started.error().said ? say(started.error()) : tr("Opening failed: %1").arg(say(started.error())));
    return started;
}

// If something is already open, it stays open and the window shows the error.
void Opening::fail(const QString& text) {
    m_parts.opener.say({}, text);
    if (isWindowEmpty()) m_freePlay.session.fail(text);
}

bool Opening::isWindowEmpty() const {
    const Session::Phase phase = m_freePlay.session.phase();
    return m_parts.content.mode() == WindowContent::FreePlay && (phase == Session::Empty || phase == Session::Failed);
}

bool Opening::isFreePlay(const OpenRequest& request) const {
    return m_freePlay.hasLocalCluster() && request.name == m_freePlay.link.request().name;
}

void Opening::saveRecent(const QStringList& items) {
    m_opened = items;
    if (m_store) m_store->setValue(kOpenedKey, m_opened);
    m_parts.opener.showOpened(recentItems(m_opened));
}

void Opening::remember(const RecentItem& item) {
    if (!item.place.isEmpty()) saveRecent(withRecentItem(m_opened, item).mid(0, kRemembered));
}

base::Status Opening::rememberFile(PathKind kind, const QString& source, const base::Status& opened) {
    if (const QFileInfo file(source); opened && file.isFile()) remember({kind, file.absoluteFilePath(), {}});
    return opened;
}

base::Status Opening::start(const OpenRequest& request) {
    if (ExerciseRunner::isExerciseCluster(request.name))
        m_parts.exercises.runner().follow(request.name);
    else if (isFreePlay(request))
        m_parts.content.leave();
    else
        m_parts.content.openCluster(request);
    return {};
}

base::Status Opening::start(const LessonTarget& target) {
    return rememberFile(PathKind::Lesson, target.source,
                        m_parts.lessons.tryOpen(target.source, target.step, target.onEtcd));
}

base::Status Opening::start(const ScheduleTarget& target) {
    const QString source = QLatin1String(lesson::kExperimentPrefix.data()) + target.source;
    return rememberFile(PathKind::Schedule, target.source, m_parts.lessons.tryOpen(source, target.step));
}

base::Status Opening::start(const ExerciseTarget& target) {
    return rememberFile(PathKind::Exercise, target.source, m_parts.exercises.runner().tryOpen(target.source));
}

base::Status Opening::start(const SubmissionsTarget& target) {
    GradeBook& grades = m_parts.exercises.grades();
    emit m_parts.opener.done();
    grades.grade(target.path, target.exercise);
    if (grades.error().isEmpty()) return {};
    return base::Error{base::Errc::invalidArgument, grades.error().toStdString()};
}

void Opening::openNew(control::CreateOptions options, const QString& snapshot) {
    OpenRequest request;
    request.firstWrites = false;
    request.name = options.name;
    request.create = std::move(options);
    request.snapshot = snapshot.toStdString();
    this->request(request);
}

void Opening::resetCluster() {
    if (!m_freePlay.hasLocalCluster()) return;
    OpenRequest request;
    request.name = m_freePlay.link.request().name;
    request.mustExist = request.wipes = true;
    m_parts.content.openCluster(request);
}

void Opening::deleteCluster() {
    if (!m_freePlay.hasLocalCluster()) return;
    const std::string name = m_freePlay.link.request().name;
    // An action in flight, or chaos that is healing its faults, would keep the cluster running.
    const auto destroy = [name, weak = std::weak_ptr(m_freePlay.link.cluster())] {
        if (const auto cluster = weak.lock(); cluster && cluster->status().ownedHere)
            (void)cluster->apply(control::StopAll{});
        if (const auto stopped = control::stopIfOtherVersion(name); !stopped) return base::Status(stopped.error());
        return control::destroyCluster(name);
    };
    m_parts.content.close();
    onPool(this, destroy, [this, name](const base::Status& destroyed) {
        if (!destroyed) return m_parts.opener.say({}, say(destroyed.error()));
        saveRecent(withRecentItem(m_opened, {PathKind::Cluster, QString::fromStdString(name), {}}).mid(1));
    });
}

base::Status Opening::start(const CopyTarget& target) {
    m_parts.opener.say(tr("Copying %1").arg(target.path), {});
    m_copying.run(
        this, [path = target.path] { return QFileInfo(path).isDir() ? copyOf(path) : clusterOfSituation(path); },
        [this, path = target.path](const base::Result<std::string>& name) {
            if (!name) return fail(say(name.error()));
            (void)rememberFile(PathKind::Situation, path, {});  // a cluster folder is not listed, because its copy is
            OpenRequest request;
            request.name = *name;
            m_parts.content.openCluster(request);
        });
    return {};
}

base::Status Opening::start(const RecordingTarget& target) {
    const QString& file = target.file;
    if (auto checked = archive::checkFileKind(file.toStdString(), archive::FileUse::recording); !checked)
        return checked;
    auto trace = observe::TraceReader::open(file.toStdString());
    if (!trace) return trace.error();
    m_parts.content.enter(WindowContent::Recording, target);
    m_parts.content.session()->startReplay(QFileInfo(file).completeBaseName(), std::move(*trace));
    loadCaptions(file);
    return rememberFile(PathKind::Recording, file, {});
}

base::Status Opening::start(const FilesTarget& target) {
    const auto& [paths, workspace] = target;
    const auto found = resolveOfflinePaths(paths);
    if (!found) return found.error();
    m_parts.content.enter(WindowContent::Files, target);
    const bool postMortem = found->size() > 1;
    QStringList places;
    for (const QString& path : paths) places.append(QDir::cleanPath(QFileInfo(path).absoluteFilePath()));
    const QFileInfo first(postMortem ? places.front() : found->front());
    m_parts.content.session()->startOffline(postMortem && paths.size() > 1 ? first.dir().dirName() : first.fileName(),
                                            *found);
    if (!workspace.isEmpty()) m_parts.content.session()->selection()->openWorkspace(workspace);
    const PathKind kind = postMortem ? PathKind::Folder : first.isFile() ? PathKind::Snapshot : PathKind::Log;
    remember({kind, places.front(), places.mid(1)});
    return {};
}

// This scans the whole file, so it runs in the background. The replay reports a damaged file.
void Opening::loadCaptions(const QString& file) {
    m_captionRead.run(
        this, [path = file.toStdString()] { return observe::readCaptions(path); },
        [this](base::Result<std::vector<observe::Caption>>&& captions) {
            if (!captions) return;
            m_parts.content.session()->views()->setCaptions(std::move(*captions));
            m_parts.content.session()->keepMoving(0);
        });
}

}  // namespace raftarium::gui
