// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions produce the text that several sections of the Disk view share.
#pragma once

#include "gui/kit/canvas/size_text.h"
#include "gui/views/disk/disk_moment.h"

#include <QCoreApplication>

namespace raftarium::gui::diskview {

// Each of these three shortens its result so that it fits `width` in bold type of the smallest size.
QString clippedLabel(const Canvas& canvas, std::string text, qreal width);
QString changeLabel(const Canvas& canvas, const observe::KeyChanged& change, qreal width);
// "x = 5" for a put, and the summary for other operations.
QString operationLabel(const Canvas& canvas, const observe::Operation& operation, qreal width);

QString hexText(std::uint64_t value, std::size_t digits);
QString nodeName(const Canvas& canvas, observe::NodeId id);
QString notRecordedText();

struct SyncStatus {
    QString text, shortText;  // both are empty if the disk is healthy and no fsync is taking long
};
SyncStatus syncStatus(const Canvas& canvas, const DiskMoment& moment);

// The width of a key at the smallest text size. A very long key gets a limited width, and is shortened.
qreal keyWidth(const Canvas& canvas, std::string_view key);

}  // namespace raftarium::gui::diskview
