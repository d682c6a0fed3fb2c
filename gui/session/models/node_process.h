// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// NodeProcess makes the state of a node's process available to QML as an enum, for example NodeProcess.Running.
#pragma once

#include "cluster/common/telemetry/causes.h"

#include <QObject>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

class NodeProcess : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("only provides an enum")

public:
    enum State { Stopped, Starting, Running, Paused, Unreachable };
    Q_ENUM(State)

    static constexpr State of(telemetry::ProcessState state) { return static_cast<State>(state); }
};

static_assert(NodeProcess::of(telemetry::ProcessState::stopped) == NodeProcess::Stopped &&
              NodeProcess::of(telemetry::ProcessState::starting) == NodeProcess::Starting &&
              NodeProcess::of(telemetry::ProcessState::running) == NodeProcess::Running &&
              NodeProcess::of(telemetry::ProcessState::paused) == NodeProcess::Paused &&
              NodeProcess::of(telemetry::ProcessState::unreachable) == NodeProcess::Unreachable);

}  // namespace raftarium::gui
