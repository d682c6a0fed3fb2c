// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One cluster as the app sees it: everything that happened (history), and the parts that answer for the rest. Whoever
// shows something takes it from view() and the parts, and redraws on frameAdvanced().
//
// Threads: lives on the GUI thread; only post() may be called from others.
#pragma once

#include "cluster/control/controller.h"
#include "cluster/observe/caption/caption_finder.h"
#include "cluster/observe/history.h"
#include "cluster/observe/timeline_view.h"
#include "gui/session/models/cluster_api.h"
#include "gui/session/models/control/actions.h"
#include "gui/session/models/control/branch_control.h"
#include "gui/session/models/control/chaos_control.h"
#include "gui/session/models/control/fault_settings.h"
#include "gui/session/models/control/load_control.h"
#include "gui/session/models/control/rewind_control.h"
#include "gui/session/models/control/stage_clients.h"
#include "gui/session/models/control/time_control.h"
#include "gui/session/models/cross_links.h"
#include "gui/session/models/event_queue.h"
#include "gui/session/models/explanation.h"
#include "gui/session/models/feed_model.h"
#include "gui/session/models/invariants.h"
#include "gui/session/models/offline_source.h"
#include "gui/session/models/recording_source.h"
#include "gui/session/models/roster.h"
#include "gui/session/models/selection.h"
#include "gui/session/models/settings.h"
#include "gui/session/models/summary.h"
#include "gui/session/models/time/marks.h"
#include "gui/session/models/time/player.h"
#include "gui/session/models/view_control.h"

#include <QObject>
#include <QString>
#include <QtQml/qqmlregistration.h>

#include <atomic>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace raftarium::gui {

class Session : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("made by the application")
    Q_PROPERTY(Phase phase READ phase NOTIFY phaseChanged)
    Q_PROPERTY(QString phaseText READ phaseText NOTIFY phaseChanged)
    Q_PROPERTY(bool hasLostCluster READ hasLostCluster NOTIFY phaseChanged)
    Q_PROPERTY(QString clusterName READ clusterName NOTIFY phaseChanged)
    Q_PROPERTY(bool controllable READ controllable NOTIFY phaseChanged)
    Q_PROPERTY(qreal readShare READ readShare NOTIFY readOn)  // of the recording, taken in until now: 0..1
    Q_PROPERTY(raftarium::gui::Player* player READ player CONSTANT)
    Q_PROPERTY(raftarium::gui::TimeControl* time READ time CONSTANT)
    Q_PROPERTY(raftarium::gui::RewindControl* rewind READ rewind CONSTANT)
    Q_PROPERTY(raftarium::gui::BranchControl* branches READ branches CONSTANT)
    Q_PROPERTY(raftarium::gui::Marks* marks READ marks CONSTANT)
    Q_PROPERTY(raftarium::gui::Roster* roster READ roster CONSTANT)
    Q_PROPERTY(raftarium::gui::Selection* selection READ selection CONSTANT)
    Q_PROPERTY(raftarium::gui::CrossLinks* links READ links CONSTANT)
    Q_PROPERTY(raftarium::gui::Explanation* why READ why CONSTANT)
    Q_PROPERTY(raftarium::gui::ViewControl* views READ views CONSTANT)
    Q_PROPERTY(raftarium::gui::Summary* summary READ summary CONSTANT)
    Q_PROPERTY(raftarium::gui::FeedModel* feed READ feed CONSTANT)
    Q_PROPERTY(raftarium::gui::Invariants* invariants READ invariants CONSTANT)
    Q_PROPERTY(raftarium::gui::ClusterApi* api READ api CONSTANT)
    Q_PROPERTY(raftarium::gui::OfflineSource* offline READ offline CONSTANT)
    Q_PROPERTY(raftarium::gui::Actions* actions READ actions CONSTANT)
    Q_PROPERTY(raftarium::gui::StageClients* clients READ clients CONSTANT)
    Q_PROPERTY(raftarium::gui::Settings* settings READ settings CONSTANT)
    Q_PROPERTY(raftarium::gui::FaultSettings* faults READ faults CONSTANT)
    Q_PROPERTY(raftarium::gui::LoadControl* load READ load CONSTANT)
    Q_PROPERTY(raftarium::gui::ChaosControl* chaos READ chaos CONSTANT)

public:
    // What the window shows: nothing opened; opening (phaseText says what is waited for); a running cluster; a
    // recording; why there is none; or files on disk (see offline()).
    enum Phase { Empty, Opening, Live, Replay, Failed, Offline };
    Q_ENUM(Phase)
    using Clock = std::function<observe::TimeNs()>;  // CLOCK_MONOTONIC now

    // `settings` outlive the session; null: it has some of its own, which are not remembered.
    explicit Session(Clock clock, Settings* settings = nullptr, QObject* parent = nullptr);
    ~Session() override;

    // Older events go out of memory, into a file without a name in this folder, from the next cluster or recording on.
    // Without a folder all stay in memory, and their number is bounded by that.
    void setHistoryFolder(const std::string& folder) { m_historyFolder = folder; }

    // --- what comes in ---
    void post(std::vector<observe::Event> events);  // from any thread
    void takeArrivedEvents();                       // all of them, without waiting for a frame
    void opening(const QString& clusterName, const QString& text);
    // `cluster` may be null: then it can only be looked at.
    void startLive(const QString& clusterName, std::shared_ptr<control::Cluster> cluster);
    // The live cluster was rewound, and these are its events up to the new present.
    void restartLive(std::vector<observe::Event> events, const control::Past& past);
    void startReplay(const QString& name, std::vector<observe::Event> events, const Marks::Recorded& marks = {});
    // Adds later events to a replay that was started with a list of events. The playhead stays where it is.
    void extendReplay(std::vector<observe::Event> events);
    // Plays from its beginning while the rest is read; recordingRead() follows.
    void startReplay(const QString& name, std::unique_ptr<observe::TraceReader> recording);
    // Replaces what was open with files on disk. OfflineSource::open() says which paths it accepts.
    void startOffline(const QString& name, const QStringList& paths);
    // Makes a live session's timeline start at this time, which hides what happened before.
    void beginAt(observe::TimeNs timeNs);
    void close();  // returns to the Empty phase
    Q_INVOKABLE void fail(const QString& text);
    void loseCluster();  // enters the Failed phase, because the program that ran the cluster has exited
    bool hasLostCluster() const { return m_phase == Failed && m_hasLostCluster; }
    // The members the running cluster has now, after startLive(): some joined, some are gone.
    void setEndpoints(std::vector<Roster::Endpoint> endpoints);
    // Takes in what came, moves the playhead, refreshes the parts. FramePulse calls it, when frameWaitMs() says.
    Q_INVOKABLE void advance(qreal seconds);
    void retranslate();  // the language has changed
    // Something on screen moves by itself for so long (a node that glides to its place, a flash): frames come until
    // then. 0: one frame, because something else than time has changed what is shown.
    Q_INVOKABLE void keepMoving(qreal seconds);
    // How long to wait before the next advance(). 0: until the screen is refreshed next, since something glides there.
    // Else milliseconds: what is shown changes too fast or too little to be followed, or (paused) not at all, and only
    // what comes in has to be taken from its queue.
    int frameWaitMs() const;

    // Neither the session nor any of its parts signals to `follower` any more.
    void release(const QObject* follower);

    // The app is writing a sample key, which must not be reported as another program's request. From any thread.
    void setWritingSamples(bool on) { m_writingSamples = on; }

    // --- what there is to show ---
    observe::TimeNs clusterNow() const;  // no event so far has a later stamp
    Phase phase() const { return m_phase; }
    QString phaseText() const { return m_phaseText; }
    QString clusterName() const { return m_clusterName; }
    qreal readShare() const { return m_readShare; }
    bool controllable() const { return m_phase == Live && m_cluster != nullptr; }
    const observe::ClusterState& view() const { return *m_view; }            // at the playhead
    const observe::FrameCaption& frameCaption() const { return m_caption; }  // of view()
    // Returns the state that an action would apply to.
    const observe::ClusterState& targetState() const { return m_actions.rewindsFirst() ? *m_view : m_history->live(); }
    // Returns the time of the next (1) or previous (-1) caption from the playhead.
    std::optional<observe::TimeNs> neighborCaption(int direction) {
        return m_captions.neighbor(*m_history, m_player.positions(), m_player.atNs(), direction);
    }
    observe::History& history() { return *m_history; }
    const observe::History& history() const { return *m_history; }
    const observe::TimelineView& timeline() const { return m_timeline; }
    // Changes whenever view(), its members or where they are reached may differ from before. Whoever makes texts of
    // them looks at this first.
    std::uint64_t viewCount() const { return m_viewCount; }

    Player* player() { return &m_player; }
    const Player* player() const { return &m_player; }
    TimeControl* time() { return &m_time; }
    const TimeControl* time() const { return &m_time; }
    RewindControl* rewind() { return &m_rewind; }
    const RewindControl* rewind() const { return &m_rewind; }
    BranchControl* branches() { return &m_branches; }
    const BranchControl* branches() const { return &m_branches; }
    Marks* marks() { return &m_marks; }
    const Marks* marks() const { return &m_marks; }
    Roster* roster() { return &m_roster; }
    const Roster* roster() const { return &m_roster; }
    Selection* selection() { return &m_selection; }
    const Selection* selection() const { return &m_selection; }
    CrossLinks* links() { return &m_links; }  // the selection under its other names
    Explanation* why() { return &m_why; }     // why()->ask(subject) answers in the feed
    ViewControl* views() { return &m_views; }
    Summary* summary() { return &m_summary; }
    const Summary* summary() const { return &m_summary; }
    FeedModel* feed() { return &m_feed; }
    const FeedModel* feed() const { return &m_feed; }
    Invariants* invariants() { return &m_invariants; }
    ClusterApi* api() { return &m_api; }
    OfflineSource* offline() { return &m_offline; }
    const OfflineSource* offline() const { return &m_offline; }
    Actions* actions() { return &m_actions; }
    StageClients* clients() { return &m_clients; }
    Settings* settings() { return m_settings; }
    FaultSettings* faults() { return &m_faults; }
    LoadControl* load() { return &m_load; }
    ChaosControl* chaos() { return &m_chaos; }

signals:
    void phaseChanged();
    void closed();  // whatever belongs to the cluster or the files that were open must end too
    void readOn();
    void eventsArriving(const std::vector<raftarium::observe::Event>& events);  // just before they enter the history
    void recordingRead(const QString& error);  // all of it; or why not, and then what came before it is there
    // What is shown has changed or moves. Never while it stands still: whoever draws does it on this.
    void frameAdvanced();
    void awakened();  // frameWaitMs() may be shorter than it was

private:
    void endCommands();
    void reset();
    void clearHistory();
    void enter(Phase phase, const QString& clusterName, const QString& text);
    void take(std::vector<observe::Event> events);
    bool takeRecorded();  // true if events came
    bool refresh(qreal seconds, bool eventsCame);
    void refreshEndpoints();
    void followLiveEdge(bool releasesText);
    observe::TimeNs stampBefore(observe::TimeNs delayNs);

    Clock m_clock;
    Settings m_ownSettings;
    Settings* const m_settings;
    EventQueue m_queue;
    std::string m_historyFolder;
    std::unique_ptr<observe::History> m_history;
    observe::TimelineView m_timeline;
    observe::CaptionFinder m_captions;
    observe::FrameCaption m_caption;
    observe::ClusterState m_nothing;
    const observe::ClusterState* m_view = &m_nothing;
    observe::TimeNs m_beginNs = 0, m_edgeNs = 0;
    std::uint64_t m_viewCount = 0;
    std::size_t m_viewPosition = 0;
    qreal m_movingS = 0;          // see keepMoving()
    bool m_asked = true;          // for a frame
    bool m_takesAll = false;      // in the next frame, instead of a share of the events
    bool m_awaitsEvents = false;  // something has happened on a paused cluster that is not all shown yet
    std::atomic<bool> m_writingSamples = false;
    bool m_beginFixed = false;    // see beginAt()
    std::uint32_t m_rewinds = 0;  // of the clock; if it has another number, the history is about to be replaced
    Phase m_phase = Empty;
    bool m_hasLostCluster = false;
    QString m_phaseText, m_clusterName;
    std::shared_ptr<control::Cluster> m_cluster;
    std::unique_ptr<RecordingSource> m_recording;  // while it is read
    qreal m_readShare = 1;

    FeedModel m_feed;
    Player m_player;
    Marks m_marks;
    Roster m_roster;
    Selection m_selection;
    ViewControl m_views{m_roster};
    CrossLinks m_links{m_player, m_roster, m_selection};
    Invariants m_invariants;
    Explanation m_why{m_player, m_roster, m_selection, m_feed, m_caption};
    Summary m_summary;
    ClusterApi m_api;
    OfflineSource m_offline;
    Actions m_actions;
    StageClients m_clients{m_actions, m_roster, m_api, m_history.get()};
    FaultSettings m_faults;
    LoadControl m_load;
    ChaosControl m_chaos{m_actions.queue()};
    TimeControl m_time{m_player, m_actions};  // late, because the others may wait for a paused cluster when they end
    RewindControl m_rewind{m_player, m_actions, m_time};  // later, because the clock waits for a rewind
    BranchControl m_branches{m_rewind, m_actions};
};

}  // namespace raftarium::gui
