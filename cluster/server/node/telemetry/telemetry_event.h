// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The telemetry values (cluster/common/telemetry) that this layer speaks of most, by their names here.
#pragma once

#include "cluster/common/telemetry/event.h"

namespace raftarium::node {

using telemetry::DiskFaults;
using telemetry::DropReason;
using telemetry::ElectionDeadline;
using telemetry::HeldAction;
using telemetry::Holds;
using telemetry::LinkFaults;
using telemetry::Pace;
using MessageId = telemetry::MessageKey;
using MessageInfo = telemetry::Message;
using TelemetryEvent = telemetry::Event;

}  // namespace raftarium::node
