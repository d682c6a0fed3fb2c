// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/time/marks.h"

#include <algorithm>

namespace raftarium::gui {

std::vector<Marks::Mark>::iterator Marks::placeOf(observe::TimeNs atNs) {
    return std::lower_bound(m_marks.begin(), m_marks.end(), atNs,
                            [](const Mark& mark, observe::TimeNs time) { return mark.atNs < time; });
}

void Marks::put(observe::TimeNs atNs, const QString& name) {
    const auto place = placeOf(atNs);
    const bool there = place != m_marks.end() && place->atNs == atNs;
    if (name.isEmpty()) {
        if (there) m_marks.erase(place);
    } else if (there) {
        place->name = name;
    } else {
        m_marks.insert(place, {atNs, name});
    }
}

void Marks::open(const Recorded& recorded) {
    m_marks.clear();
    for (const auto& [atNs, name] : recorded) put(atNs, QString::fromStdString(name));
    emit changed();
}

void Marks::add(const Recorded& recorded) {
    if (recorded.empty()) return;
    for (const auto& [atNs, name] : recorded) put(atNs, QString::fromStdString(name));
    emit changed();
}

void Marks::set(qint64 atNs, const QString& name) {
    QString given = name.trimmed();
    const auto taken = [&](const QString& wanted) {
        return std::any_of(m_marks.begin(), m_marks.end(), [&](const Mark& mark) { return mark.name == wanted; });
    };
    for (int number = 1; given.isEmpty() || (name.isEmpty() && taken(given)); ++number)
        given = tr("Bookmark %1").arg(number);
    put(atNs, given);
    emit changed();
    emit written(atNs, given);
}

void Marks::remove(qint64 atNs) {
    put(atNs, {});
    emit changed();
    emit written(atNs, {});
}

QString Marks::nameAt(qint64 atNs) const {
    for (const Mark& mark : m_marks)
        if (mark.atNs == atNs) return mark.name;
    return {};
}

qint64 Marks::beside(qint64 atNs, int direction) const {
    qint64 found = -1;
    for (const Mark& mark : m_marks) {
        if (direction > 0 && mark.atNs > atNs) return mark.atNs;
        if (direction < 0 && mark.atNs < atNs) found = mark.atNs;
    }
    return found;
}

}  // namespace raftarium::gui
