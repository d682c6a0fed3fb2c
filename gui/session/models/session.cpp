// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/session.h"

#include "cluster/common/base/clock.h"
#include "cluster/observe/leadership.h"
#include "cluster/observe/members_revision.h"
#include "gui/session/models/api_endpoints.h"
#include "gui/session/models/control/certain_refusal.h"
#include "gui/session/models/entry_outcomes.h"
#include "gui/session/models/on_pool.h"
#include "gui/session/models/text/say.h"
#include "gui/session/models/time/frame_pacing.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {

namespace {

// The live edge is this much real time behind the clock, so that both ends of what just happened have arrived.
constexpr observe::TimeNs kEdgeLagNs = 100'000'000;

constexpr std::size_t kEventsInFileMax = 100'000'000;  // some 2 GB on the disk: more than an hour under full load

constexpr observe::TimeNs kTakeInNs = 12'000'000;  // of a frame, while a recording is read

// Under load, the header and the feed would change with every frame. Nobody can read that, and laying out text is slow.
constexpr std::size_t kBusyFrameEvents = 100;
constexpr observe::TimeNs kBusyTextPeriodNs = 200'000'000;

constexpr int kAsleepMs = 250;  // nothing is drawn
constexpr int kPausedMs = 100;  // other programs can still act on a paused cluster
constexpr int kSoonMs = 16;     // more waits to be taken in
// What takes less than this on the screen is over before it is seen.
constexpr qreal kSeenS = 0.06;
constexpr qreal kEffectS = 0.5;  // a lost message is shown for so long

}  // namespace

Session::Session(Clock clock, Settings* settings, QObject* parent)
    : QObject(parent),
      m_clock(std::move(clock)),
      m_settings(settings ? settings : &m_ownSettings),
      m_history(std::make_unique<observe::History>()),
      m_invariants(m_player, m_roster, m_selection),
      m_actions(m_player, m_roster, m_api),
      m_faults(m_actions, m_roster),
      m_load(m_api, m_actions.queue()) {
    m_links.setParent(this);
    // A refusal that is certain must not cost a rewind, which would leave a branch.
    m_actions.setObjection(this, [this](const control::Action* action) {
        return action != nullptr && m_actions.rewindsFirst() ? certainRefusal(*action, *m_view, m_roster) : QString();
    });
    m_why.setHistory(m_history.get());
    m_links.setHistory(m_history.get());
    connect(this, &Session::frameAdvanced, &m_links, &CrossLinks::frame);
    connect(&m_links, &CrossLinks::changed, this, [this] { keepMoving(0); });
    connect(&m_player, &Player::jumped, this, [this] { advance(0); });
    const auto again = [this] { keepMoving(0); };
    connect(&m_player, &Player::changed, this, again);
    connect(&m_time, &TimeControl::changed, this, again);
    connect(&m_rewind, &RewindControl::changed, this, again);
    connect(this, &Session::eventsArriving, &m_rewind, &RewindControl::noteEvents);
    connect(&m_actions, &Actions::started, this, again);
    connect(&m_chaos, &ChaosControl::refused, this, [this](const QString& text) { m_actions.say(text, {}, true); });
    connect(&m_selection, &Selection::changed, this, again);
    connect(&m_marks, &Marks::changed, this, again);
    connect(&m_invariants, &Invariants::broke, this, [this](qint64 atNs, const QString& what) {
        if (m_marks.nameAt(atNs).isEmpty()) m_marks.set(atNs, what);  // a recording may have it already
    });
    connect(&m_invariants, &Invariants::checkOnAsked, this, [this] {
        m_invariants.checkOn(m_history->live());
        keepMoving(0);
    });
    connect(&m_roster, &Roster::changed, this, [this] {
        ++m_viewCount;
        keepMoving(0);
    });
    connect(&m_roster, &Roster::selectionChanged, this, again);
    connect(this, &Session::phaseChanged, this, again);
    connect(&m_offline, &OfflineSource::selected, this, [this] {
        EntryOutcomes::clearAll(&m_offline);
        m_links.filesChanged();
    });
}

Session::~Session() { endCommands(); }

void Session::endCommands() {
    m_rewind.work()->cancel();
    m_clients.cancelAll();
    // The queue waits for a fork, which may be waiting for a membership change, and so for the clock.
    if (m_actions.busy() && m_cluster && m_cluster->clock()->isPaused()) (void)m_cluster->apply(control::RunClock{});
    m_actions.queue().clear();
}

void Session::post(std::vector<observe::Event> events) { m_queue.push(std::move(events)); }

void Session::takeArrivedEvents() {
    if (m_phase != Live) return;
    m_takesAll = true;
    advance(0);
}

void Session::reset() {
    endCommands();
    m_rewind.setCluster(nullptr);
    m_branches.setCluster(nullptr);
    m_time.setCluster(nullptr);
    clearHistory();
}

void Session::clearHistory() {
    m_queue.take();
    m_recording.reset();
    m_readShare = 1;
    m_view = &m_nothing;
    m_clients.setView(nullptr);
    m_links.setView(nullptr);
    m_roster.clear();
    observe::HistoryOptions options;
    options.folder = m_historyFolder;
    if (!m_historyFolder.empty()) options.eventsMax = kEventsInFileMax;
    // The models below emit signals while they still point to the previous history, so it must outlive them.
    const auto previous = std::exchange(m_history, std::make_unique<observe::History>(options));
    m_history->setExecutor([](std::function<void()> job) { backgroundPool()->start(std::move(job)); });
    m_timeline = {};
    m_captions = {};
    m_caption = {};
    m_marks.open({});
    m_feed.clear();
    m_beginNs = m_edgeNs = 0;
    m_beginFixed = false;
    ++m_viewCount;
    m_cluster.reset();
    m_api.setEndpoints({});
    m_api.setClock(m_time.clock());
    m_offline.close();
    EntryOutcomes::clearAll(&m_offline);
    m_load.setCluster({});
    m_chaos.setCluster({}, nullptr);
    m_clients.reset(m_history.get());
    m_actions.setCluster({}, nullptr);
    m_faults.clear();
    m_summary.clear();
    m_selection.clear();
    m_views.clear();
    m_invariants.clear();
    m_why.setHistory(m_history.get());
    m_links.setHistory(m_history.get());
    m_player.open(Player::Source::nothing, m_history.get(), 0);
    m_player.setDayOffset(std::nullopt);
    m_feed.setDayOffset(std::nullopt);
}

void Session::enter(Phase phase, const QString& clusterName, const QString& text) {
    m_phase = phase;
    m_hasLostCluster = false;
    m_clusterName = clusterName;
    m_phaseText = text;
}

void Session::opening(const QString& clusterName, const QString& text) {
    if (m_clusterName != clusterName || m_phase != Opening) reset();
    enter(Opening, clusterName, text);
    emit phaseChanged();
}

void Session::startLive(const QString& clusterName, std::shared_ptr<control::Cluster> cluster) {
    enter(Live, clusterName, {});
    m_cluster = std::move(cluster);
    m_time.setCluster(m_cluster);
    m_rewind.setCluster(m_cluster);
    m_branches.setCluster(m_cluster);
    m_rewinds = m_time.clock()->rewinds();
    m_api.setClock(m_time.clock());
    m_actions.setCluster(clusterName, m_cluster);
    // A cluster of others is only looked at.
    const auto foreign = [](const control::NodeStatus& node) { return node.spec.isForeign(); };
    const std::vector<control::NodeStatus> members =
        m_cluster ? m_cluster->status().nodes : std::vector<control::NodeStatus>();
    const bool remote = std::any_of(members.begin(), members.end(), foreign);
    m_load.setCluster(remote ? QString() : clusterName);
    m_chaos.setCluster(clusterName, m_cluster);
    m_beginNs = clusterNow();
    m_player.setDayOffset(base::SystemClock().wallNow() - m_beginNs);
    m_feed.setDayOffset(remote ? m_player.dayOffset() : std::nullopt);
    m_feed.setOrigin(m_beginNs);
    m_player.open(Player::Source::live, m_history.get(), m_beginNs);
    if (const clock::ClusterClock& clock = *m_time.clock(); clock.isShared())
        m_player.addClockChange(m_beginNs, {clock.wallNow(), clock.state().rate()});
    if (m_cluster) setEndpoints(Roster::endpointsOf(m_cluster->status()));
    emit phaseChanged();
}

void Session::restartLive(std::vector<observe::Event> events, const control::Past& past) {
    const std::shared_ptr<control::Cluster> cluster = m_cluster;
    const QString name = m_clusterName, marked = m_roster.marked();
    Marks::Recorded marks;
    for (const Marks::Mark& mark : m_marks.all())
        if (past.seed == m_rewind.past().seed && mark.atNs <= clusterNow())
            marks.emplace_back(mark.atNs, mark.name.toStdString());
    const observe::TimeNs originNs = m_beginNs;
    clearHistory();
    enter(Opening, name, {});
    emit phaseChanged();
    startLive(name, cluster);
    m_marks.open(marks);
    take(std::move(events));
    advance(0);
    // The recording begins just before the window did, which must not shift the times on the screen.
    if (past.seed == m_rewind.past().seed && std::abs(originNs - m_beginNs) < base::kSecond) beginAt(originNs);
    m_roster.select(m_roster.idOf(marked) != 0 ? marked : QString());  // the node may not exist at this moment
    m_rewind.setPast(past);
    m_rewind.noteRestart();
}

void Session::beginAt(observe::TimeNs timeNs) {
    if (m_phase != Live) return;
    m_beginFixed = true;
    m_beginNs = timeNs;
    m_feed.setOrigin(m_beginNs);
    m_player.follow();
}

void Session::release(const QObject* follower) {
    for (const QObject* part : std::initializer_list<const QObject*>{
             this,       &m_player, &m_marks,      &m_roster, &m_selection, &m_links,   &m_why,
             &m_summary, &m_feed,   &m_invariants, &m_api,    &m_offline,   &m_actions, &m_clients,
             &m_faults,  &m_load,   &m_chaos,      &m_views,  &m_time,      &m_rewind,  &m_branches})
        part->disconnect(follower);
}

void Session::setEndpoints(std::vector<Roster::Endpoint> endpoints) {
    if (m_phase != Live) return;
    // The list may have been made before the user allowed or disallowed writes.
    const bool remote = std::ranges::any_of(endpoints, [](const auto& one) { return !one.can().localProcess; });
    const bool readOnly = remote && !(m_cluster && m_cluster->writesAllowed());
    for (Roster::Endpoint& endpoint : endpoints) endpoint.credentials.readOnly = readOnly;
    m_roster.setEndpoints(std::move(endpoints));
    ++m_viewCount;
    m_roster.refresh(m_history->live(), *m_view);
    refreshEndpoints();
}

void Session::startReplay(const QString& name, std::vector<observe::Event> events, const Marks::Recorded& marks) {
    reset();
    m_marks.open(marks);
    enter(Replay, name, {});
    m_player.open(Player::Source::recording, m_history.get(), 0);
    extendReplay(std::move(events));
    m_player.seek(m_beginNs);
    m_player.togglePlay();
    emit phaseChanged();
}

void Session::extendReplay(std::vector<observe::Event> events) {
    take(std::move(events));
    m_feed.release(observe::FeedWriter::kEver, *m_history);
    m_player.advance(0, m_beginNs, m_edgeNs);
    m_invariants.refresh(false);
}

void Session::startReplay(const QString& name, std::unique_ptr<observe::TraceReader> recording) {
    reset();
    const observe::TraceHead& head = recording->head();
    if (head.startedWallNs != 0) m_player.setDayOffset(head.startedWallNs - head.startedNs);
    enter(Replay, name, {});
    m_readShare = 0;
    m_recording = std::make_unique<RecordingSource>(std::move(recording));
    m_player.open(Player::Source::recording, m_history.get(), 0);
    emit phaseChanged();
    emit readOn();
}

bool Session::takeRecorded() {
    if (!m_recording) return false;
    const bool first = m_history->size() == 0;
    const observe::TimeNs until = m_clock() + kTakeInNs;
    bool came = false, ended = false;
    QString error;
    do {
        auto part = m_recording->take();
        if (!part) break;
        came = came || !part->events.empty();
        take(std::move(part->events));
        m_marks.add(part->marks);
        m_readShare = part->share;
        ended = part->last;
        if (!part->status) error = say(part->status.error());
    } while (!ended && m_clock() < until);
    if (ended) m_recording.reset();
    m_feed.release(ended ? observe::FeedWriter::kEver : m_history->endNs(), *m_history);
    if (first && came) {
        // The player's signals call this function again. It must not finish reading there, because the lines below
        // would undo what the receivers of recordingRead() do to the player.
        auto unread = std::move(m_recording);
        m_player.advance(0, m_beginNs, m_edgeNs);
        m_player.seek(m_beginNs);
        m_player.togglePlay();
        m_recording = std::move(unread);
    }
    emit readOn();
    if (ended) emit recordingRead(error);
    return came;
}

void Session::startOffline(const QString& name, const QStringList& paths) {
    reset();
    enter(Offline, name, {});
    m_offline.open(paths);
    emit phaseChanged();
}

void Session::close() {
    reset();
    enter(Empty, {}, {});
    emit phaseChanged();
    emit frameAdvanced();  // no more frames follow, so this one clears the views
    emit closed();
}

void Session::fail(const QString& text) {
    enter(Failed, m_clusterName, text);
    emit phaseChanged();
}

void Session::loseCluster() {
    reset();
    enter(Failed, m_clusterName, {});
    m_hasLostCluster = true;
    emit phaseChanged();
    emit frameAdvanced();
    emit closed();
}

void Session::take(std::vector<observe::Event> events) {
    if (events.empty()) return;
    emit eventsArriving(events);
    m_history->append(std::move(events), [&](const observe::Event& event, const observe::ClusterState& before) {
        if (const auto* change = std::get_if<observe::ClockChanged>(&event.kind))
            m_player.addClockChange(event.atNs, *change);
        m_timeline.add(event);
        m_invariants.add(event);
        m_links.add(event);
        m_feed.take(event, before);
    });
    if (!m_beginFixed) m_beginNs = m_phase == Live ? std::min(m_beginNs, m_history->beginNs()) : m_history->beginNs();
    m_feed.setOrigin(m_beginNs);
    m_edgeNs = std::max(m_edgeNs, m_history->endNs());
}

void Session::keepMoving(qreal seconds) {
    m_movingS = std::max(m_movingS, seconds);
    if (m_asked) return;
    m_asked = true;
    emit awakened();
}

int Session::frameWaitMs() const {
    if (m_phase != Live && m_phase != Replay) return kAsleepMs;
    if (m_asked || m_movingS > 0 || m_player.catchingUp()) return 0;
    if (m_queue.isBehind() || m_recording || m_awaitsEvents || m_time.needsFrequentRefresh() || m_rewind.busy())
        return kSoonMs;
    if (!m_player.moving()) return m_player.following() ? kPausedMs : kAsleepMs;
    const auto wall = [this](qreal seconds) {
        return static_cast<observe::TimeNs>(seconds * m_player.shownSpeed() * 1e9);
    };
    const observe::TimeNs now = m_player.atNs();
    const FramePacing pacing = currentFramePacing();
    // Also what leaves before the next frame would come.
    switch (m_history->motion(now, now + wall(pacing.calmMs / 1000.0), wall(kSeenS), wall(kEffectS))) {
        case observe::Motion::flights:
            return pacing.flightMs;
        case observe::Motion::losses:
            return pacing.effectMs;
        case observe::Motion::none:
            break;
    }
    return pacing.calmMs;
}

void Session::advance(qreal seconds) {
    const bool moves = std::exchange(m_asked, false) || m_movingS > 0;
    m_movingS = std::max(0.0, m_movingS - seconds);
    bool eventsCame = false, skipsText = false;
    if (m_phase == Live || m_phase == Opening) {
        // What was there before the first frame is taken in as a whole.
        std::vector<observe::Event> events =
            std::exchange(m_takesAll, false) || m_history->size() == 0 ? m_queue.take() : m_queue.takeShare();
        eventsCame = !events.empty();
        const bool busy = events.size() > kBusyFrameEvents && seconds > 0;
        const observe::TimeNs period = m_history->endNs() / kBusyTextPeriodNs;
        take(std::move(events));
        skipsText = busy && m_history->endNs() / kBusyTextPeriodNs == period;
    }
    if (m_phase == Replay) eventsCame = takeRecorded();
    if (m_phase != Live && m_phase != Replay) return;
    if (m_phase == Live && m_time.clock()->rewinds() == m_rewinds) followLiveEdge(!skipsText);
    const bool changed = refresh(seconds, eventsCame);
    if (!skipsText)
        m_summary.refresh(*m_view, m_roster.nameOf(observe::leadershipOf(*m_view).leader),
                          observe::revisionOfMembers(m_history->live()), m_player.past());
    if (changed || moves) emit frameAdvanced();
    if (eventsCame) m_invariants.refresh(m_phase == Live);
}

observe::TimeNs Session::clusterNow() const {
    return m_time.clock()->isShared() ? m_time.clock()->latest() : m_clock();
}

observe::TimeNs Session::stampBefore(observe::TimeNs delayNs) {
    return m_time.clock()->isShared() ? m_time.stampBefore(delayNs) : m_clock() - delayNs;
}

void Session::followLiveEdge(bool releasesText) {
    // While events wait to be taken in, the cluster is known up to the newest that was.
    const bool behind = m_queue.isBehind();
    // The feed holds its lines back for real time, which must also pass while the cluster is slow or paused.
    constexpr observe::TimeNs kHoldNs = observe::FeedWriter::kHoldNs;
    const observe::TimeNs completeNs = stampBefore(kHoldNs), nowNs = clusterNow();
    if (releasesText) m_feed.release(behind ? m_history->endNs() : completeNs + kHoldNs + 1, *m_history);
    if (!behind) m_edgeNs = std::min(std::max(m_edgeNs, stampBefore(kEdgeLagNs)), nowNs);
    m_awaitsEvents = m_time.clock()->isPaused() && completeNs < nowNs;
    m_time.refresh(*m_history, m_actions.busy() || m_load.running(), m_writingSamples ? 1 : 0);
}

// True if what is shown may be another than before.
bool Session::refresh(qreal seconds, bool eventsCame) {
    if (const control::Past& past = m_rewind.past(); past.rewindable)
        m_player.setContinuable(past.beginNs, past.cutoff ? past.cutoff->atNs : clock::kNever);
    const bool moved = m_player.advance(seconds, m_beginNs, m_edgeNs);
    const observe::ClusterState* before = std::exchange(m_view, &m_history->show(m_player.atNs()));
    m_clients.setView(m_view);
    m_links.setView(m_view);
    const std::size_t position = m_history->positionAt(m_player.atNs());
    // What came may have happened before the playhead.
    const bool differs = position != m_viewPosition || (eventsCame && m_player.following());
    m_viewPosition = position;
    m_roster.refresh(m_history->live(), *m_view);
    if (m_phase == Replay || m_player.exportsVideo()) m_views.followCaptions(m_player.atNs());
    if (differs) ++m_viewCount;
    if (eventsCame || differs) refreshEndpoints();
    m_faults.refresh(*m_view);
    if (moved || differs) m_caption = m_captions.at(*m_history, *m_view, m_player.atNs());
    m_time.followPlayhead(*m_history, *m_view, m_summary.pace() == QLatin1String("classroom"));
    const int feedRow = m_feed.currentRow();
    m_feed.showAt(m_player.atNs());
    if (eventsCame || moved || differs) m_invariants.showAt(m_player.atNs(), m_player.following());
    return moved || differs || m_view != before || m_feed.currentRow() != feedRow;
}

// Of the members that run now, wherever the playhead is.
void Session::refreshEndpoints() {
    const std::vector<Roster::Endpoint>& members = m_roster.endpoints();
    // A remote cluster is named after the address that the user gave, and that member comes first.
    QStringList inUse = m_api.endpoints();
    for (const Roster::Endpoint& member : members)
        if (!member.can().localProcess && member.address.section(QStringLiteral("://"), -1) == m_clusterName) {
            inUse.removeAll(member.address);
            inUse.prepend(member.address);
        }
    m_api.setEndpoints(apiEndpoints(members, m_history->live(), inUse),
                       members.empty() ? client::Credentials() : members.front().credentials);
}

void Session::retranslate() {
    m_feed.retranslate();
    m_invariants.retranslate();
    m_why.retranslate();
    m_links.retranslate();
    m_offline.retranslate();
    m_rewind.retranslate();
    emit m_time.changed();
    ++m_viewCount;
    emit phaseChanged();
    emit frameAdvanced();
}

}  // namespace raftarium::gui
