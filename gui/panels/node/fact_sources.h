// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions describe where the facts about a node come from, and which facts cannot be known.
#pragma once

#include "cluster/observe/cluster_state.h"

#include <QObject>
#include <QString>
#include <QtQml/qqmlregistration.h>

#include <vector>

namespace raftarium::gui {

struct FactSource {
    Q_GADGET
    QML_VALUE_TYPE(factSource)
    Q_PROPERTY(QString source MEMBER source CONSTANT)  // "Raft messages"
    Q_PROPERTY(QString facts MEMBER facts CONSTANT)    // "role and term, current vote"

public:
    QString source, facts;
    friend bool operator==(const FactSource&, const FactSource&) = default;
};

// Returns one row for each source that is in use, in the order of telemetry::Source with the node's flags last.
std::vector<FactSource> factSources(const observe::Evidence& evidence);
// Returns a sentence that says what is hidden and why. It is empty if everything or nothing is known.
QString hiddenFactsText(const observe::Evidence& evidence);

}  // namespace raftarium::gui
