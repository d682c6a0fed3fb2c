// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of KeyHistory that provides the revision axis to QML.
#include "gui/keys/history/key_history.h"

#include <algorithm>

namespace raftarium::gui {

void KeyHistory::setWidth(double width) {
    if (width == m_width) return;
    m_width = width;
    layOut();
}

void KeyHistory::setPitch(double pitch) {
    if (pitch == m_pitch || pitch <= 0) return;
    m_pitch = pitch;
    layOut();
}

void KeyHistory::layOut() {
    const std::int64_t newest = std::max({m_storeRevision, m_asOf, std::int64_t{0}});
    KeyAxis now = layOutKeyAxis(m_past, newest, m_width, m_pitch, static_cast<std::size_t>(m_shift));
    const bool same = now.marks == m_axis.marks && now.generations == m_axis.generations &&
                      now.leases == m_axis.leases && now.horizon == m_axis.horizon && now.older == m_axis.older;
    m_axis = std::move(now);
    showAxisRows();
    if (!same) emit axisChanged();  // while the store goes on, what is drawn stays
    emit flagChanged();
}

void KeyHistory::scroll(int changes) {
    const int most = std::max(0, static_cast<int>(m_past.changes.size()) - 1);
    const int wanted = std::clamp(m_shift + changes, 0, changes > 0 && m_axis.older == 0 ? m_shift : most);
    if (wanted == m_shift) return;
    m_shift = wanted;
    layOut();
}

void KeyHistory::showAxisRows() {
    static const QString kKinds[] = {QStringLiteral("put"), QStringLiteral("delete"), QStringLiteral("gone")};
    std::vector<AxisMarkRow> marks;
    for (const KeyAxis::Mark& mark : m_axis.marks)
        marks.push_back({mark.x, kKinds[static_cast<std::size_t>(mark.kind)], static_cast<double>(mark.revision),
                         static_cast<double>(mark.version), mark.kept});
    m_marks.show(std::move(marks));
    std::vector<AxisBandRow> bands;
    for (const KeyAxis::Generation& band : m_axis.generations)
        bands.push_back({band.from, band.to, bands.empty() ? -1 : bands.back().to, band.number,
                         static_cast<double>(band.first), static_cast<double>(band.last)});
    m_bands.show(std::move(bands));
}

}  // namespace raftarium::gui
