// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Label is a line of text whose width is known in ems, so that a layout can be measured once and scaled to any size.
#pragma once

#include "cluster/observe/storage/watch_model.h"
#include "gui/kit/canvas/size_text.h"

#include <QString>

#include <span>

namespace raftarium::gui::watchview {

struct Label {
    QString text;
    qreal em = 0;  // the width in bold, as a multiple of the font size
    bool fixed = false;
    bool isData = true;

    bool empty() const { return text.isEmpty(); }
};

Label proseLabel(const QString& translated);
Label nameLabel(const std::string& name);
Label codeLabel(const QString& text);
Label numberLabel(std::int64_t number);
qreal widestEm(std::span<const Label> labels);

// A, B, … Z, A2, B2 and so on.
Label clientLabel(std::uint32_t number);

Label shortKeyLabel(std::string_view key, qreal maxEm);
// "= 4" or "deleted".
Label changeValueLabel(const observe::StreamChange& change, qreal maxEm);
// "a = 4" or "a deleted".
Label changeLabel(const observe::StreamChange& change, qreal maxKeyEm, qreal maxValueEm);
// "a" or "[job/, job0)".
Label watchedKeysLabel(const observe::Watcher& watcher, qreal maxKeyEm);
// "key", "prefix" or "range".
Label watcherKindLabel(const observe::Watcher& watcher);

}  // namespace raftarium::gui::watchview
