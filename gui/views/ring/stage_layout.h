// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Where things stand on the stage, from its size, the number of nodes and the size of text alone: never from what a
// text says. Nodes stand on an ellipse, clockwise, the first at the top (an even number: left of it). Beside each node,
// outside the ellipse, stands its block: the line with its role, the ruler of indexes, its log, the meter of the
// quorum. So links and messages never cross a text.
#pragma once

#include <QPointF>
#include <QRectF>
#include <QSizeF>

#include <array>
#include <vector>

namespace raftarium::gui {

// The room for one watching client next to a node.
struct WatchSlot {
    QRectF icon;
    QRectF label;      // two lines; null if there is no room
    QPointF from, to;  // the path of an event
    QSizeF tag{0, 0};  // the most that a traveling event may cover; empty if there is no room for its text

    QRectF tagPath() const;
    std::array<QRectF, 3> areas() const { return {icon, label, tagPath()}; }
};

// A card shows less as room gets scarce: three lines, two lines, or only its icon. Beside the board, which has the
// rest, it is a token with the client's name.
enum class CardDetail { full, brief, token, icon };

struct ClientPlace {
    QRectF card;  // null if there is no room at all
    CardDetail detail = CardDetail::full;
    qreal scale = 1;            // of its text, relative to StageLayout::text
    std::vector<QPointF> line;  // from the card's edge to the center of its first node
};

struct NodePlace {
    QPointF centre;
    qreal degrees = 0;  // on the ellipse, 0 = twelve o'clock
    QRectF block;       // all that is written beside the disc; null if there is no room
    QRectF words;       // the line with the role
    QRectF strip;       // log cells; the ruler stands above them
    QRectF meter;       // of the quorum
    QRectF log;         // the strip with its ruler and the marks below it; ballots take its place
    std::vector<WatchSlot> watchSlots;

    // Returns the part of `row` that is at most `width` wide and lies closest to the disc.
    QRectF nearDisc(const QRectF& row, qreal width) const;
};

// What is written beside a node, less and less as room gets scarce: role with timeout, ruler, log and quorum; role,
// ruler and log; role and log; log; role; nothing.
enum class NodeDetail { full, shortWords, noRuler, logOnly, noLog, discOnly };

struct StageMetrics {
    qreal unit = 1;                        // Theme::u
    qreal text = 15;                       // Theme::bodySize
    QSizeF corner{0, 0};                   // kept free at the top left, for the switches
    qreal bottom = 0;                      // kept free, for the legend
    bool values = false;                   // cells say values: fewer and no ruler
    qreal enlargedMost = 2;                // in a large stage; less leaves messages a longer way
    bool cellNotes = false;                // there is a line of text below the log
    qreal left = 0, right = 0, below = 0;  // kept free for clients
    bool withoutLogs = false;              // the board shows them
    qreal above = 0;                       // kept free for clients on a phone
    qreal line() const { return text * 1.3; }
    friend bool operator==(const StageMetrics&, const StageMetrics&) = default;
};

struct StageLayout {
    NodeDetail detail = NodeDetail::full;
    std::vector<NodePlace> places;
    std::vector<ClientPlace> clients;
    QSizeF size;
    QPointF middle;
    qreal discRadius = 0;
    qreal ringRadius = 0;  // of the election ring
    qreal cell = 0, cellGap = 0;
    int columns = 0;          // 0: no log
    bool showsTerms = false;  // a cell with a value also shows its term, if there is room
    qreal rulerHeight = 0;
    qreal messageRadius = 0;
    qreal laneOffset = 0;  // of each direction's lane from the line between two nodes
    qreal clientRadius = 0;
    qreal unit = 1;
    int text = 15;  // pixels of what is written on the stage

    QRectF cellRect(std::size_t place, int column) const;
    // What must stay free of anything else: discs, blocks, the switches, the legend.
    std::vector<QRectF> taken() const;
    QRectF corner, legend;
    QRectF meterRow;  // on a phone, the quorum meters share this row at the top, because no block has room for one
};

}  // namespace raftarium::gui
