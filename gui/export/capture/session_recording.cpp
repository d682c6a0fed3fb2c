// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/export/capture/session_recording.h"

namespace raftarium::gui {

base::Result<std::unique_ptr<observe::TraceWriter>> createRecording(const Session& session, const QString& path) {
    const Player& player = *session.player();
    const auto day = player.dayOffset();
    return observe::TraceWriter::create(path.toStdString(), session.clusterName().toStdString(),
                                        day ? player.beginNs() + *day : 0, day ? player.beginNs() : 0);
}

base::Status addMarks(observe::TraceWriter& writer, const Session& session) {
    for (const Marks::Mark& mark : session.marks()->all())
        if (auto added = writer.addMark(mark.atNs, mark.name.toStdString()); !added) return added;
    return {};
}

}  // namespace raftarium::gui
