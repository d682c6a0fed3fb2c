// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The axis of a key's history, for QML.
#include "cluster/base/lease_id.h"
#include "gui/keys/history/key_history.h"

#include <algorithm>

namespace raftarium::gui {

namespace {
QVariant axisNumber(std::int64_t value) { return static_cast<double>(value); }
}  // namespace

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

QVariantList KeyHistory::marks() const {
    static const QString kKinds[] = {QStringLiteral("put"), QStringLiteral("delete"), QStringLiteral("gone")};
    QVariantList out;
    for (const KeyAxis::Mark& mark : m_axis.marks) {
        out.append(QVariantMap{{QStringLiteral("x"), mark.x},
                               {QStringLiteral("kind"), kKinds[static_cast<std::size_t>(mark.kind)]},
                               {QStringLiteral("revision"), axisNumber(mark.revision)},
                               {QStringLiteral("version"), axisNumber(mark.version)},
                               {QStringLiteral("kept"), mark.kept}});
    }
    return out;
}

QVariantList KeyHistory::bands() const {
    QVariantList out;
    for (const KeyAxis::Generation& one : m_axis.generations) {
        out.append(QVariantMap{{QStringLiteral("from"), one.from},
                               {QStringLiteral("to"), one.to},
                               {QStringLiteral("number"), one.number},
                               {QStringLiteral("first"), axisNumber(one.first)},
                               {QStringLiteral("last"), axisNumber(one.last)},
                               {QStringLiteral("begunEarlier"), one.begunEarlier}});
    }
    return out;
}

QVariantList KeyHistory::leases() const {
    QVariantList out;
    for (const KeyAxis::Lease& lease : m_axis.leases) {
        out.append(QVariantMap{{QStringLiteral("from"), lease.from},
                               {QStringLiteral("to"), lease.to},
                               {QStringLiteral("id"), QString::fromStdString(base::leaseIdText(lease.id))},
                               {QStringLiteral("goesOn"), lease.goesOn}});
    }
    return out;
}

}  // namespace raftarium::gui
