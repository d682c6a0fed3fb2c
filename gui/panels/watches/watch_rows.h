// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What QML gets of watches and leases, by name and type (models/row_model.h).
#pragma once

#include "gui/models/row_model.h"

#include <QString>

#include <cstdint>
#include <utility>

namespace raftarium::gui {

// A member, and how many watches it serves.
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
    Q_PROPERTY(int more MEMBER more CONSTANT)  // so many of them are not shown

public:
    int count = 0, more = 0;
    friend bool operator==(const WatchPool&, const WatchPool&) = default;
};

// A watch, as a capsule in one of three pools. Its row stays the same while it moves from one to another, so that the
// capsule travels.
struct WatcherRow {
    Q_GADGET
    QML_VALUE_TYPE(watcherRow)
    Q_PROPERTY(QString stream MEMBER stream CONSTANT)
    Q_PROPERTY(QString range MEMBER range CONSTANT)
    Q_PROPERTY(QString note MEMBER note CONSTANT)   // how far behind it is; empty: not at all
    Q_PROPERTY(int pool MEMBER pool CONSTANT)       // synced, catching up, waiting
    Q_PROPERTY(int place MEMBER place CONSTANT)     // from the top
    Q_PROPERTY(double share MEMBER share CONSTANT)  // of the way to the newest revision; -1: not shown
    Q_PROPERTY(bool own MEMBER own CONSTANT)        // made here

public:
    std::pair<std::uint64_t, std::int64_t> id;  // of the stream, of the watch in it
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
    Q_PROPERTY(int waiting MEMBER waiting CONSTANT)  // answers not read, in the network or at the member; -1: not known
    Q_PROPERTY(bool full MEMBER full CONSTANT)       // the member's queue for it
    Q_PROPERTY(QString watch MEMBER watch CONSTANT)  // the own one's id; empty: it is of somebody else
    Q_PROPERTY(bool slow MEMBER slow CONSTANT)

public:
    QString name, whose;
    int watches = 0, waiting = -1;
    bool full = false;
    QString watch;
    bool slow = false;
    QString median = {};  // from commit to client; empty: nothing came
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

// Why a lease has the time that it has.
struct LeaseNoteRow {
    Q_GADGET
    QML_VALUE_TYPE(leaseNoteRow)
    Q_PROPERTY(QString at MEMBER at CONSTANT)
    Q_PROPERTY(QString text MEMBER text CONSTANT)
    Q_PROPERTY(QString jump MEMBER jump CONSTANT)  // "50 s → 60 s"; empty: it has not got more time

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
