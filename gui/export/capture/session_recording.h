// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file provides the metadata of a session's recording: the cluster name, the wall-clock time and the bookmarks.
#pragma once

#include "cluster/observe/trace/trace_file.h"
#include "gui/session/models/session.h"

#include <QString>

#include <memory>

namespace raftarium::gui {

base::Result<std::unique_ptr<observe::TraceWriter>> createRecording(const Session& session, const QString& path);
base::Status addMarks(observe::TraceWriter& writer, const Session& session);

}  // namespace raftarium::gui
