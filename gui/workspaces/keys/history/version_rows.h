// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// versionRows() turns the history of a key into the rows of the version list, newest first.
#pragma once

#include "cluster/control/client/key_past.h"
#include "gui/session/models/row_model.h"

#include <QString>

#include <utility>
#include <vector>

namespace raftarium::gui {

namespace version_kind {
Q_NAMESPACE
QML_NAMED_ELEMENT(VersionKind)
enum Kind {
    Generation,
    Put,
    Tombstone,
    Compaction,
    Older,
    Newer
};  // the last two stand for changes that are not loaded
Q_ENUM_NS(Kind)
}  // namespace version_kind

struct VersionRow {
    Q_GADGET
    QML_VALUE_TYPE(versionRow)
    Q_PROPERTY(int kind MEMBER kind CONSTANT)
    Q_PROPERTY(double revision MEMBER revision CONSTANT)
    Q_PROPERTY(double version MEMBER version CONSTANT)
    Q_PROPERTY(double previous MEMBER previous CONSTANT)
    Q_PROPERTY(bool afterGap MEMBER afterGap CONSTANT)
    Q_PROPERTY(int generation MEMBER generation CONSTANT)
    Q_PROPERTY(double created MEMBER created CONSTANT)
    Q_PROPERTY(double deleted MEMBER deleted CONSTANT)
    Q_PROPERTY(QString lease MEMBER lease CONSTANT)
    Q_PROPERTY(bool leaseUnknown MEMBER leaseUnknown CONSTANT)
    Q_PROPERTY(int leaseState MEMBER leaseState CONSTANT)
    Q_PROPERTY(double leaseSeconds MEMBER leaseSeconds CONSTANT)
    Q_PROPERTY(QString user MEMBER user CONSTANT)
    Q_PROPERTY(QString size MEMBER size CONSTANT)
    Q_PROPERTY(QString summary MEMBER summary CONSTANT)
    Q_PROPERTY(QString doubt MEMBER doubt CONSTANT)
    Q_PROPERTY(int origin MEMBER origin CONSTANT)
    Q_PROPERTY(double entryIndex MEMBER entryIndex CONSTANT)

public:
    int kind = 0;         // a version_kind::Kind
    double revision = 0;  // for a generation, that of its newest change
    double version = 0;
    double previous = 0;    // the revision of the version before; 0 if that is not loaded
    bool afterGap = false;  // versions between `previous` and this one may be missing
    int generation = 0;     // counted from the oldest stored one; 0 if older changes are not loaded
    double created = 0;
    double deleted = 0;  // 0 if the generation has not ended
    QString lease;       // hex; empty if there is none
    // The other fields are filled in later.
    bool leaseUnknown = false;  // the put kept the key's lease, which the files do not have
    int leaseState = -1;        // a VersionList::LeaseState. A tombstone has one only if a lease deleted the key
    double leaseSeconds = 0;
    QString user;  // the etcd user; empty if it is not recorded
    QString size;
    QString summary;
    QString doubt;          // the state that the WAL gives instead; empty if the WAL does not contradict this version
    int origin = 0;         // a VersionList::Origin
    double entryIndex = 0;  // 0 if it is unknown
    std::pair<double, int> key() const { return {revision, kind}; }
    friend bool operator==(const VersionRow&, const VersionRow&) = default;
};

std::vector<VersionRow> versionRows(const client::KeyPast& past);

}  // namespace raftarium::gui
