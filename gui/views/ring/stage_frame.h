// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What one frame of the stage is drawn from.
#pragma once

#include "cluster/observe/history.h"
#include "cluster/observe/transfers.h"
#include "gui/kit/theme/palette.h"
#include "gui/kit/theme/shape_list.h"
#include "gui/views/ring/glide.h"
#include "gui/views/ring/link_state.h"
#include "gui/views/ring/log_window.h"
#include "gui/views/ring/ring_board.h"
#include "gui/views/ring/ring_watchers.h"
#include "gui/views/ring/shown_clients.h"
#include "gui/views/ring/stage_layout.h"
#include "gui/views/ring/value_cells.h"

#include <QStringList>

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <vector>

namespace raftarium::gui {

// Which messages are shown: those that change something; the others pale; all alike.
enum class MessageFocus { focus, context, all };

// For somebody who learns, the picture says less, and says it larger.
struct StageLooks {
    bool values = false;     // they stand in the logs' cells and on the messages that carry them
    bool discValue = false;  // and in the discs, in place of the term
    bool ballots = false;    // whom each member voted for stands at it, while there is no leader
    bool sheet = false;      // nothing but the picture: words stand under the newest cells
    bool quiet = false;      // no election rings: nothing of the sentence is about them
    bool scripted = false;   // a schedule holds all links and timers, which is no news
    bool arranged = false;   // a lesson lets held messages go, so no card offers to
    bool lesson = false;     // a client stays after its response, because a caption may be about it
    bool phone = false;      // the stage is that narrow
    // A lesson's caption is about the votes alone, and a phone has no room for both.
    bool ballotsHideLogs() const { return lesson || scripted || phone; }
    friend bool operator==(const StageLooks&, const StageLooks&) = default;
};

// Where a held message waits.
struct HeldPlace {
    qreal share = 0;  // of its path
    QRectF rect;
    bool labeled = false;  // there is room to say what it carries
};

struct StageFrame {
    StageLooks looks;
    std::map<observe::NodeId, observe::NodeId> firstVotes;  // of members that voted twice in their term
    std::vector<ValueCell> cells;                           // with `values`
    std::set<observe::NodeId> fresh;                        // whose value has just changed
    const observe::ClusterState* state = nullptr;
    observe::TimeNs now = 0;
    double speed = 1;
    std::vector<observe::NodeId> ids;  // by place
    QStringList names;                 // by place
    std::vector<observe::Flight> flights;
    std::map<telemetry::MessageKey, int> held;  // those that wait, with their place in the row at their link
    std::map<telemetry::MessageKey, HeldPlace> heldPlaces;  // of those that are shown
    std::vector<observe::Transfer> transfers;               // of stores, with how far they have come
    std::span<const Glide::Leaving> leaving;
    std::vector<StageLink> links;
    std::vector<ShownClient> clients;  // in the order of StageLayout::clients
    std::vector<RingWatchClient> watchClients;
    std::vector<std::vector<QPointF>> walls;
    const StageLayout* layout = nullptr;
    const BoardLayout* board = nullptr;         // null unless the stage is wide
    std::shared_ptr<const MatrixFrame> matrix;  // the board's logs
    QRectF selectionCard;                       // null if there is none; on the board, it has the clients' place
    const Palette* palette = nullptr;
    observe::TimeNs typicalFlightNs = 1'000'000;
    bool crowded = false;       // so many writes are in flight that their labels would pile up
    bool showsChances = false;  // see RingStyle
    bool reducedMotion = false;
    bool canAct = true;  // on the cluster; not on a recording
    bool clusterPaused = false;
    observe::TimeNs pausedAtNs = 0;  // the latest moment at which the cluster was shown paused
    int bodySize = 15;               // of texts
    int questionColumn = -1;         // of the index that matters now; -1: none
    MessageFocus focus = MessageFocus::context;
    int selected = -1, hovered = -1;  // places
    std::pair<int, int> hoveredLink{-1, -1};
    std::optional<telemetry::MessageKey> selectedMessage;
    std::uint64_t selectedIndex = 0;  // of a log entry; 0: none

    int placeOf(observe::NodeId id) const;
    const observe::NodeState* node(std::size_t place) const;
    const observe::Transfer* transferOf(const observe::Message& message) const;  // null: it carries no store
    const WatchSlot& slotOf(const RingWatchClient& client) const {
        return layout->places[client.place].watchSlots[client.slot];
    }
    bool messagesAreVisible() const;  // false if they are too fast for the eye at this speed
    bool hasMovingWatchEvents() const;
    bool hasMovingRequests() const;
    // The message is part of the ReadIndex round for a read that a client on the stage is waiting for.
    bool servesRead(const observe::Message& message) const;
    // The write that the node last lost from its log is still worth showing.
    bool showsOverwritten(const observe::NodeState& node) const;
    std::vector<ValueCell> cellsOf(const observe::NodeState& node) const;
    // For `state`, `now`, `ids` and `layout`, which are set before.
    void takeFlights(const observe::History& history);
    void takeWalls(const std::vector<std::vector<std::size_t>>& groups);  // as groupsOf() has them
    void lineUpHeld();  // fills `held` from the flights: what changes something stands in front
};
// Returns the median latency of the messages that were delivered most recently.
observe::TimeNs typicalFlightAt(const observe::History& history, observe::TimeNs now);
// Where stores on their way are drawn: lines, signs and numbers.
std::vector<QRectF> transferPlaces(const StageFrame& frame);
// Where the bars of a cut or a hold are drawn, one for each direction.
std::vector<QRectF> gatePlaces(const StageFrame& frame, const StageLink& link);

// Where a node's role is written. It is null if there is no room, or if the node's ballot needs the room.
QRectF nodeLabelRect(const StageFrame& frame, std::size_t place);

// From back to front; what changes with every frame stands apart from what does not.
void drawLinks(ShapeList& shapes, const StageFrame& frame);
void drawWalls(ShapeList& shapes, const StageFrame& frame);
void drawRingWatchers(ShapeList& shapes, const StageFrame& frame);
void drawNodes(ShapeList& shapes, const StageFrame& frame);
void drawEtcdBadges(ShapeList& shapes, const StageFrame& frame);
void drawLogs(ShapeList& shapes, const StageFrame& frame);
void drawBoard(ShapeList& shapes, const StageFrame& frame);
void drawQuorums(ShapeList& shapes, const StageFrame& frame);
// Draws a meter in `row`, as close to `left` as it fits, and returns its left edge. `candidate` is empty for a leader.
qreal drawBoardMeter(ShapeList& shapes, const StageFrame& frame, const QRectF& row, const Quorum& quorum,
                     const QString& candidate, qreal left);
void drawDeadlines(ShapeList& shapes, const StageFrame& frame);  // until an election
void drawAlarms(ShapeList& shapes, const StageFrame& frame);     // of stores
std::vector<Landmark> drawBallots(ShapeList& shapes, const StageFrame& frame);
// Returns the full and the short text of a node's vote. Both are empty if it has not voted or rejected anyone.
std::pair<QString, QString> ballotTexts(const StageFrame& frame, const observe::NodeState& voter);
void drawFlights(ShapeList& shapes, const StageFrame& frame);

}  // namespace raftarium::gui
