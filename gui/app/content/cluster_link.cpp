// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/content/cluster_link.h"

#include "cluster/common/archive/file_use.h"
#include "cluster/common/base/clock.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/etcd_program.h"
#include "cluster/control/join/join.h"
#include "cluster/control/join/learner_checks.h"
#include "cluster/control/progress.h"
#include "cluster/control/snapshot_cluster.h"
#include "cluster/control/spec/login.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/spec_file.h"
#include "cluster/control/spec/temporary_marker.h"
#include "cluster/control/start_cluster.h"
#include "cluster/observe/action_names.h"
#include "cluster/observe/store_findings.h"
#include "cluster/observe/trace/without_values.h"
#include "gui/app/content/session_hash_request.h"
#include "gui/app/opening/cluster_connector.h"
#include "gui/session/models/on_pool.h"
#include "gui/session/models/text/say.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <optional>
#include <utility>

namespace raftarium::gui {

namespace {

constexpr int kFirstWriteTries = 60;
constexpr int kFirstWritePauseMs = 700;

// Some first writes into a new cluster, so that a newcomer sees entries travel before doing anything.
class FirstWrites {
public:
    FirstWrites(const control::ClusterStatus& status, std::stop_token stop) {
        client::ClientOptions options;
        options.clock = status.clock;
        options.stop = std::move(stop);
        options.background = true;
        options.requestKey = 1;  // so that a rewind does not take the samples for another program's writes
        options.requestTimeoutMs = 8000;
        options.credentials = status.spec.credentials();
        for (const control::NodeStatus& node : status.nodes) options.endpoints.push_back(node.spec.clientUrl());
        m_client = client::EtcdClient::create(options);
    }
    // One request; false when there is nothing left to do.
    bool goOn(Session& session) {
        static constexpr std::pair<const char*, const char*> kKeys[] = {
            {"greeting", "hello"}, {"course/room", "H-104"}, {"course/students", "40"}, {"greeting", "hello again"}};
        if (++m_tries > kFirstWriteTries) return false;
        if (!m_asked) {
            const auto there = m_client->range("greeting");
            if (!there.ok()) return true;
            if (there->header.revision > 1) return false;  // somebody has written to it
            m_asked = true;
        }
        session.setWritingSamples(true);
        if (m_client->put(kKeys[m_written].first, kKeys[m_written].second).ok()) ++m_written;
        session.setWritingSamples(false);
        return m_written < std::size(kKeys);
    }

private:
    std::unique_ptr<client::EtcdClient> m_client;
    std::size_t m_written = 0;
    int m_tries = 0;
    bool m_asked = false;
};

// Faults end with the supervisor. This file remembers that there were some, so that reopening can say so.
QString faultsMarker(const control::ClusterStatus& status) {
    return QString::fromStdString(status.spec.directory + "/closed-with-faults");
}

void rememberFaults(const control::ClusterStatus& status) {
    if (hasFaults(status) && status.running && status.ownedHere && !status.spec.joined)
        (void)QFile(faultsMarker(status)).open(QIODevice::WriteOnly);
}

// Another program may be running the cluster, so it is stopped first.
base::Status wipeCluster(const std::string& name) {
    if (const auto stopped = control::stopIfOtherVersion(name); !stopped) return stopped.error();
    auto cluster = control::openCluster(name, {});
    if (!cluster) return cluster.error();
    if (!(*cluster)->status().ownedHere) {
        if (const auto stopped = (*cluster)->apply(control::StopAll{}); !stopped) return stopped.error();
        cluster = control::openCluster(name, {});
        if (!cluster) return cluster.error();
    }
    const auto wiped = (*cluster)->apply(control::WipeNode{"*"});
    return wiped ? base::Status() : base::Status(wiped.error());
}

base::Status startNodes(const OpenRequest& request, control::Cluster& cluster, control::LiveFeed& feed) {
    if (request.start) return request.start(cluster, feed);
    using enum control::GivenLogsStart;
    return control::startCluster(cluster, request.offersRewind ? paused : timersHeld, &feed);
}

bool suitsRewinding(const std::string& name) {
    const auto spec = control::readSpec(control::clusterDirectory(name));
    return spec && spec->timing == control::paceOf(control::PacePreset::classroom) && !control::whyNotRewindable(*spec);
}

struct RecordedPast {
    control::Past past;
    std::vector<observe::Event> events;
};

// Without the recording, the history starts at the present.
RecordedPast readPast(control::Cluster& cluster) {
    auto past = cluster.past();
    if (!past) return {};
    auto trace = past->rewindable ? observe::readTrace(past->recording) : observe::TraceContent();
    return {std::move(*past), trace ? std::move(trace->events) : std::vector<observe::Event>()};
}

template <typename Work>
void onGuiThread(QObject* owner, Work work) {
    QMetaObject::invokeMethod(owner, std::move(work), Qt::QueuedConnection);
}

}  // namespace

bool hasFaults(const control::ClusterStatus& status) {
    return !status.faults.empty() || std::ranges::any_of(status.nodes, [](const control::NodeStatus& node) {
        return !node.disk.none() || node.process == observe::ProcessState::stopped ||
               node.process == observe::ProcessState::paused;
    });
}

ClusterLink::ClusterLink(Session* session, QObject* parent)
    : QObject(parent), m_session(session), m_hashRequest(SessionHashRequest::of(session)) {
    // While a cluster is shown, its recording is made already, or there is none.
    connect(session->marks(), &Marks::written, this, [this](qint64 atNs, const QString& name) {
        if (m_session->phase() == Session::Live && m_recording) m_recording->addMark(atNs, name.toStdString());
    });
    connect(session->load(), &LoadControl::began, this, [this](const QString& line) { tell(line); });
    connect(session->actions(), &Actions::requested, this, [this] { m_userActed = true; });
}

ClusterLink::~ClusterLink() { close(); }

void ClusterLink::close() {
    {
        const std::lock_guard lock(m_mutex);
        m_ending = true;
    }
    m_wake.notify_all();
    m_stop.request_stop();
    if (m_thread.joinable()) m_thread.join();
    m_stop = {};
    ++m_closed;
    if (m_cluster && !m_request.remote) rememberFaults(m_cluster->status());
    m_session->actions()->setCatchUp({});
    m_feed.reset();
    m_recording.reset();  // and what is left of it is written
    // The session may hold the cluster longer; a learner leaves only when nobody supervises it any more.
    const bool visiting = m_visiting.exchange(false);
    // A request without a quorum would keep our own cluster open until it times out.
    const bool abortsRequests = m_isSupervisor && !m_request.remote && m_session->actions()->busy();
    if ((visiting || abortsRequests) && m_cluster) (void)m_cluster->apply(control::StopAll{});
    if (m_request.remote && m_cluster) control::Logins::set(m_cluster->status().spec.name, {});  // forgets the password
    m_request.remote.reset();
    m_cluster.reset();
    m_temporaryMarker.reset();
    if (!visiting) return;
    if (const base::Status left = control::leave(m_request.name); !left)
        std::fprintf(stderr, "raftarium: %s\n", qPrintable(gui::say(left.error())));
}

void ClusterLink::open(const OpenRequest& request, std::shared_ptr<control::Cluster> connected) {
    close();
    m_request = request;
    // An existing cluster never gets sample keys, even if it is empty.
    if (QFileInfo::exists(QString::fromStdString(control::specFile(control::clusterDirectory(request.name)))))
        m_request.firstWrites = false;
    m_ending = false;
    m_userActed = false;
    m_recordings = 1;
    m_session->opening(QString::fromStdString(request.name),
                       request.remote ? tr("Connecting") : tr("Looking for the cluster’s files"));
    m_thread = std::thread([this, request = m_request, connected = std::move(connected)] { run(request, connected); });
    m_request.wipes = false;
}

void ClusterLink::setKeyPrefix(const std::string& prefix) {
    if (m_request.remote) m_request.remote->credentials.keyPrefix = prefix;
}

void ClusterLink::say(const std::string& name, const QString& text) {
    onGuiThread(m_session, [this, closed = m_closed, name = QString::fromStdString(name), text] {
        if (closed == m_closed) m_session->opening(name, text);
    });
}

void ClusterLink::tell(const QString& line, std::string_view json) {
    observe::ActionTaken taken;
    taken.line = line.toStdString();
    taken.json = json;
    taken.by = "app";
    const observe::Event event{m_session->time()->clock()->stamp(), 0, 0, std::move(taken)};
    if (m_recording) m_recording->add(event);
    m_session->post({event});
}

base::Result<std::shared_ptr<control::Cluster>> ClusterLink::start(const OpenRequest& request) {
    if (request.remote) {
        control::ConnectResult result = connectForBrowsing(*request.remote);
        if (!result.cluster) return result.error;
        return std::shared_ptr<control::Cluster>(std::move(result.cluster));
    }
    const auto clusters = control::listClusters();
    if (!clusters.ok()) return clusters.error();
    const bool known =
        std::any_of(clusters->begin(), clusters->end(), [&](const auto& one) { return one.spec.name == request.name; });
    if (!known && request.mustExist)
        return base::sayError(base::Errc::notFound,
                              {RAFTARIUM_TEXT("Opening", "The cluster {0} no longer exists."), {request.name}});
    if (!known || request.temporary) {
        say(request.name,
            tr("Creating data directories and reserving ports for a %1-node cluster").arg(request.create.nodes));
        control::CreateOptions create = request.create;
        create.name = request.name;
        if (request.temporary) {
            auto marker = control::createTemporaryCluster(create);
            if (!marker) return marker.error();
            m_temporaryMarker = std::move(*marker);
        } else {
            const auto made = request.snapshot.empty() ? control::createCluster(create)
                                                       : control::createClusterFromSnapshot(create, request.snapshot);
            if (!made.ok()) return made.error();
        }
    }
    if (request.wipes)
        if (const base::Status wiped = wipeCluster(request.name); !wiped) return wiped.error();
    say(request.name, tr("Starting the nodes"));
    const control::ProgressTold told([&, stop = m_stop.get_token()](std::int64_t done, std::int64_t all) {
        say(request.name, tr("Repeating the saved run: %1%").arg(control::percentDone(done, all)));
        return !stop.stop_requested();
    });
    auto opened = control::openCluster(request.name, {}, request.rewindable && suitsRewinding(request.name));
    if (!opened.ok()) return opened.error();
    return std::shared_ptr<control::Cluster>(std::move(*opened));
}

base::Result<std::shared_ptr<control::Recording>> ClusterLink::record(const OpenRequest& request) {
    if (request.recordFile.isEmpty()) return std::shared_ptr<control::Recording>();
    if (auto checked = archive::checkReplaceable(request.recordFile.toStdString(), archive::FileKind::recording);
        !checked)
        return checked.error();
    const base::Clock& clock = *m_cluster->clock();
    auto trace = observe::TraceWriter::create(request.recordFile.toStdString(), request.name, clock.wallNow(),
                                              clock.monotonicNow());
    if (!trace.ok()) return trace.error();
    if (!request.recordValues) *trace = observe::withoutValues(std::move(*trace));
    return std::make_shared<control::Recording>(std::move(*trace), [this](const base::Error& error) {
        const QString text = tr("Recording stopped: %1").arg(gui::say(error));
        onGuiThread(m_session, [session = m_session, text] { session->actions()->say(text, {}, true); });
    });
}

void ClusterLink::writeFirstKeys(const control::ClusterStatus& status) {
    FirstWrites writes(status, m_stop.get_token());
    std::unique_lock lock(m_mutex);
    const auto ending = [this] { return m_ending || m_userActed; };
    while (!m_wake.wait_for(lock, std::chrono::milliseconds(kFirstWritePauseMs), ending)) {
        lock.unlock();
        const bool more = writes.goOn(*m_session);
        lock.lock();
        if (!more) return;
    }
}

control::LiveFeed::Observer ClusterLink::feedObserver() {
    control::LiveFeed::Observer observer;
    observer.onEvents = [session = m_session](std::vector<observe::Event> events) { session->post(std::move(events)); };
    observer.onMembers = [session = m_session](const control::ClusterStatus& now) {
        onGuiThread(session, [session, now] {
            if (session->clusterName() != QString::fromStdString(now.spec.name)) return;
            // The user may have chosen another key prefix since the cluster was opened.
            std::vector<Roster::Endpoint> endpoints = Roster::endpointsOf(now);
            for (Roster::Endpoint& endpoint : endpoints)
                endpoint.credentials.keyPrefix = session->api()->credentials().keyPrefix;
            session->setEndpoints(std::move(endpoints));
        });
    };
    observer.onEnded = [this, closed = m_closed] {
        onGuiThread(this, [this, closed] {
            if (closed != m_closed) return;
            m_session->actions()->say(m_isSupervisor ? tr("The cluster was stopped externally. Start a node to resume.")
                                                     : tr("The cluster has stopped."),
                                      {}, true);
            if (!m_isSupervisor) emit supervisorExited();
        });
    };
    observer.onRewind = [this, closed = m_closed](bool finished) {
        const auto follow = [this, closed, finished] {
            if (closed == m_closed) followRewind(finished);
        };
        onGuiThread(this, [this, follow] {
            // Another program can rewind while run() still uses the feed, and the session has no cluster yet.
            if (m_session->phase() != Session::Opening) return follow();
            connect(this, &ClusterLink::opened, this, follow, Qt::SingleShotConnection);
        });
    };
    return observer;
}

void ClusterLink::catchUp(std::function<void()> then) {
    const auto finish = [this, then = std::move(then)](const control::CompleteUntil& complete) {
        onGuiThread(this, [this, then, late = complete.lateNodes] {
            m_session->takeArrivedEvents();
            for (const observe::NodeId node : late)
                m_session->actions()->say(tr("%1 has stopped reporting its events, so the stage may be out of date.")
                                              .arg(m_session->roster()->nameOf(node)),
                                          {}, true);
            then();
        });
    };
    if (m_feed)
        m_feed->catchUp(finish);
    else
        finish({});  // a rewind is replacing the history
}

void ClusterLink::followRewind(bool finished) {
    m_userActed = true;
    m_stop.request_stop();
    if (!finished) return m_session->clients()->reset(&m_session->history());  // they live in the old time
    m_feed.reset();
    m_recording.reset();
    const std::uint32_t rewinds = m_cluster->clock()->rewinds();
    onPool(
        this,
        [cluster = std::weak_ptr(m_cluster)] {
            const auto open = cluster.lock();
            return open ? readPast(*open) : RecordedPast();
        },
        [this, rewinds, closed = m_closed](RecordedPast recorded) {
            if (closed != m_closed) return;
            if (m_cluster->clock()->rewinds() != rewinds) return followRewind(true);  // there was another one
            control::LiveFeed::Observer observer = feedObserver();
            observer.knowsProcesses = !recorded.events.empty();
            for (const observe::Event& event : recorded.events) observer.clients.add(event);
            std::vector<observe::Event> findings;
            std::ranges::copy_if(recorded.events, std::back_inserter(findings), observe::StoreFindings::isRelevant);
            m_session->restartLive(std::move(recorded.events), recorded.past);
            OpenRequest next = m_request;
            const QFileInfo first(m_request.recordFile);
            while (!next.recordFile.isEmpty() &&
                   (next.recordFile == m_request.recordFile || QFile::exists(next.recordFile)))
                next.recordFile = first.dir().filePath(
                    QStringLiteral("%1-%2.%3")
                        .arg(first.completeBaseName(), QString::number(++m_recordings), first.suffix()));
            if (const auto recording = record(next))
                m_recording = *recording;
            else
                m_session->actions()->say(tr("Recording stopped: %1").arg(gui::say(recording.error())), {}, true);
            observer =
                control::withStoreComparisons(std::move(observer), m_cluster, m_recording, findings, m_hashRequest);
            m_feed = std::make_unique<control::LiveFeed>(m_cluster, std::move(observer), m_recording);
            m_session->clients()->resume();  // only now, or the window would miss their first reports
        });
}

void ClusterLink::run(const OpenRequest& request, const std::shared_ptr<control::Cluster>& connected) {
    const auto give = [this](const base::Error& error) {
        const QString text = gui::say(error);
        onGuiThread(m_session, [this, closed = m_closed, text] {
            if (closed != m_closed) return;
            m_session->fail(text);
            emit failed(text);
        });
    };
    auto cluster = connected ? base::Result<std::shared_ptr<control::Cluster>>(connected) : start(request);
    if (!cluster.ok()) return give(cluster.error());
    m_cluster = *cluster;
    const control::ClusterStatus status = m_cluster->status();
    // Closing an earlier connection to the same address has removed the login.
    if (request.remote)
        control::Logins::set(status.spec.name,
                             {request.remote->credentials.user, request.remote->credentials.password});
    m_isSupervisor = status.ownedHere;
    m_visiting = !request.remote && status.spec.joined && status.ownedHere;
    auto recording = record(request);
    if (!recording.ok()) return give(recording.error());
    m_recording = *recording;
    RecordedPast recorded =
        m_cluster->clock()->isRewindable() && request.offersRewind ? readPast(*m_cluster) : RecordedPast();
    const control::Past past = std::move(recorded.past);
    const bool resumed = past.resumed && status.ownedHere;
    control::LiveFeed::Observer observer = feedObserver();
    observer.knowsProcesses = (resumed || !status.ownedHere) && !recorded.events.empty() && !m_recording;
    if (!resumed && status.ownedHere) recorded.events.clear();
    for (const observe::Event& event : recorded.events) observer.clients.add(event);
    observer =
        control::withStoreComparisons(std::move(observer), m_cluster, m_recording, recorded.events, m_hashRequest);
    if (!recorded.events.empty()) m_session->post(std::move(recorded.events));
    m_feed = std::make_unique<control::LiveFeed>(m_cluster, std::move(observer), std::move(*recording));
    // If another process runs the cluster, its nodes stay as they are: in an exercise, a stopped node may be the task.
    const bool startsNodes = !request.remote && !resumed && (!status.running || status.ownedHere);
    // This must finish before opened() is emitted, because a schedule then kills and wipes the nodes at once.
    QString startError;
    if (startsNodes)
        if (const base::Status started = startNodes(request, *m_cluster, *m_feed); !started)
            startError = gui::say(started.error());
    for (const control::NodeStatus& node : m_cluster->status().nodes)
        if (const auto warning = control::untestedEtcdWarning(node.version); warning && startError.isEmpty())
            startError = gui::say(*warning);
    if (resumed && past.restart != control::Past::Restart::none)
        startError = gui::say(control::restartText(past.restart));
    const bool hadFaults = !request.remote && QFile::remove(faultsMarker(status));
    const bool healed = hadFaults && startsNodes && !request.wipes && startError.isEmpty();
    onGuiThread(m_session, [this, closed = m_closed, name = QString::fromStdString(status.spec.name), startError,
                            healed, past, resumed] {
        if (closed != m_closed) return;
        m_session->actions()->setCatchUp(std::bind_front(&ClusterLink::catchUp, this));
        m_session->startLive(name, m_cluster);
        m_session->rewind()->setPast(past);
        if (resumed) {
            m_session->advance(0);
            m_session->clients()->resume();
        }
        if (healed) tell(QStringLiteral("cluster start"), observe::kReopenedJson);
        emit opened();
        if (!startError.isEmpty()) m_session->actions()->say(startError, {}, true);
    });
    if (startsNodes && request.firstWrites && request.snapshot.empty() && !status.spec.joined)
        writeFirstKeys(m_cluster->status());
    if (m_visiting) leaveIfLearnerIsStuck();
}

void ClusterLink::leaveIfLearnerIsStuck() {
    const base::Status caughtUp = control::awaitCatchUp(*m_cluster, [this](std::chrono::milliseconds time) {
        std::unique_lock lock(m_mutex);
        return !m_wake.wait_for(lock, time, [this] { return m_ending; });
    });
    if (caughtUp) return;
    onGuiThread(m_session, [this, closed = m_closed, text = gui::say(caughtUp.error())] {
        if (closed != m_closed) return;
        close();
        m_session->fail(text);
        emit failed(text);
    });
}

}  // namespace raftarium::gui
