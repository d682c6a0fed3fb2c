// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file defines the typed rows of watches and leases for QML (see models/row_model.h).
#pragma once

#include "gui/session/models/row_model.h"

#include <QString>

#include <cstdint>
#include <utility>

namespace raftarium::gui {

// WatchMemberRow shows a node and the number of watches it serves.
struct WatchMemberRow {
    Q_GADGET
    QML_VALUE_TYPE(watchMemberRow)
    Q_PROPERTY(QString name MEMBER name CONSTANT)
    Q_PROPERTY(int watches MEMBER watches CONSTANT)

public:
    QString name;
    int watches = 0;  // -1: it does not tell
    const QString& key() const { return name; }
    friend bool operator==(const WatchMemberRow&, const WatchMemberRow&) = default;
};

struct WatchPool {
    Q_GADGET
    QML_VALUE_TYPE(watchPool)
    Q_PROPERTY(int count MEMBER count CONSTANT)
    Q_PROPERTY(int more MEMBER more CONSTANT)  // the number that are not shown

public:
    int count = 0, more = 0;
    friend bool operator==(const WatchPool&, const WatchPool&) = default;
};

// WatcherRow is a watcher in one of the three groups. It keeps its row when it changes groups, so that the move can be
// animated.
struct WatcherRow {
    Q_GADGET
    QML_VALUE_TYPE(watcherRow)
    Q_PROPERTY(QString stream MEMBER stream CONSTANT)
    Q_PROPERTY(QString range MEMBER range CONSTANT)
    Q_PROPERTY(QString note MEMBER note CONSTANT)   // how far behind it is; empty if it is current
    Q_PROPERTY(int pool MEMBER pool CONSTANT)       // synced, unsynced or victim
    Q_PROPERTY(int place MEMBER place CONSTANT)     // from the top
    Q_PROPERTY(double share MEMBER share CONSTANT)  // progress to the newest revision; -1 hides it
    Q_PROPERTY(bool own MEMBER own CONSTANT)        // made here

public:
    std::pair<std::uint64_t, std::int64_t> id;  // the stream ID and the watch ID
    QString stream, range, note;
    int pool = 0, place = 0;
    double share = -1;
    bool own = false;
    const std::pair<std::uint64_t, std::int64_t>& key() const { return id; }
    friend bool operator==(const WatcherRow&, const WatcherRow&) = default;
};

struct WatchStreamRow {
    Q_GADGET
    QML_VALUE_TYPE(watchStreamRow)
    Q_PROPERTY(QString name MEMBER name CONSTANT)
    Q_PROPERTY(QString whose MEMBER whose CONSTANT)
    Q_PROPERTY(int watches MEMBER watches CONSTANT)
    Q_PROPERTY(int waiting MEMBER waiting CONSTANT)  // unread responses in the network or on the node; -1 if unknown
    Q_PROPERTY(bool full MEMBER full CONSTANT)       // the node's queue for this stream is full
    Q_PROPERTY(QString watch MEMBER watch CONSTANT)  // the ID of the app's own watch; empty for other clients
    Q_PROPERTY(bool slow MEMBER slow CONSTANT)

public:
    QString name, whose;
    int watches = 0, waiting = -1;
    bool full = false;
    QString watch;
    bool slow = false;
    QString median = {};  // from commit to client; empty without events
    double medianNs = 0;
    const QString& key() const { return name; }
    friend bool operator==(const WatchStreamRow&, const WatchStreamRow&) = default;
};

struct LeaseRow {
    Q_GADGET
    QML_VALUE_TYPE(leaseRow)
    Q_PROPERTY(QString name MEMBER name CONSTANT)     // its id in hex
    Q_PROPERTY(double ttl MEMBER ttl CONSTANT)        // seconds
    Q_PROPERTY(double left MEMBER left CONSTANT)      // of them
    Q_PROPERTY(bool counted MEMBER counted CONSTANT)  // what is left is known
    Q_PROPERTY(int keys MEMBER keys CONSTANT)         // -1: not known

public:
    QString name;
    double ttl = 0, left = 0;
    bool counted = false;
    int keys = -1;
    const QString& key() const { return name; }
    friend bool operator==(const LeaseRow&, const LeaseRow&) = default;
};

// LeaseNoteRow is one event in a lease's TTL history.
struct LeaseNoteRow {
    Q_GADGET
    QML_VALUE_TYPE(leaseNoteRow)
    Q_PROPERTY(QString at MEMBER at CONSTANT)
    Q_PROPERTY(QString text MEMBER text CONSTANT)
    Q_PROPERTY(QString jump MEMBER jump CONSTANT)  // "50 s → 60 s"; empty if the TTL did not increase

public:
    QString at, text, jump;
    friend bool operator==(const LeaseNoteRow&, const LeaseNoteRow&) = default;
};

struct LeaseKeyRow {
    Q_GADGET
    QML_VALUE_TYPE(leaseKeyRow)
    Q_PROPERTY(QString name MEMBER name CONSTANT)

public:
    QString name;
    friend bool operator==(const LeaseKeyRow&, const LeaseKeyRow&) = default;
};

}  // namespace raftarium::gui
