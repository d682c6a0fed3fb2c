// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/store/store_text.h"

#include "gui/kit/glyphs/node_disc.h"

#include <cmath>

namespace raftarium::gui::storeview {
namespace {

// Keys and values are cut to the same number of characters at every scale.
const Lettering kNominalLettering{.color = {}, .pixels = 20, .weight = QFont::Bold};

}  // namespace

QString keyText(std::string_view key) { return keyLabel(key, kNominalLettering, 220); }

QString valueText(std::string_view value, std::uint32_t size) {
    if (size >= 1024 || (value.empty() && size > 0)) return QStringLiteral("(%1)").arg(sizeText(size));
    return value.empty() ? QStringLiteral("\"\"") : valueLabel(value, kNominalLettering, 200);
}

QString assignmentText(const observe::StoreRow& row) {
    return QStringLiteral("%1 = %2").arg(keyText(row.key.view()), valueText(row.value.view(), row.valueSize));
}

QString revisionText(observe::RevisionRef revision) {
    return QStringLiteral("%1.%2").arg(revision.main).arg(revision.sub);
}

QString rowTooltip(const observe::StoreRow& row) {
    const QString revision = revisionText(row.revision);
    if (row.removed)
        return QCoreApplication::translate("StoreView", "Compaction removed revision %1 of %2")
            .arg(revision, keyText(row.key.view()));
    if (row.deleted)
        return QCoreApplication::translate("StoreView", "Revision %1 deleted %2")
            .arg(revision, keyText(row.key.view()));
    return QCoreApplication::translate("StoreView", "Revision %1 wrote %2").arg(revision, assignmentText(row));
}

// The leases of one node start with the same digits, so the end tells them apart.
QString leaseName(std::int64_t id) {
    const std::string hex = QString::number(static_cast<quint64>(id), 16).toStdString();
    return QCoreApplication::translate("StoreView", "lease %1")
        .arg(QString::fromStdString(hex.size() > 6 ? "…" + hex.substr(hex.size() - 4) : hex));
}

QString readRequestText(const observe::KeyRead& read) {
    QString text = QStringLiteral("get ") + keyText(read.key.view());
    std::string prefixEnd(read.key.view());
    if (!prefixEnd.empty()) prefixEnd.back() = static_cast<char>(prefixEnd.back() + 1);
    if (!read.rangeEnd.empty())
        text += prefixEnd == read.rangeEnd.view() ? QStringLiteral(" --prefix")
                                                  : QStringLiteral(" ") + keyText(read.rangeEnd.view());
    if (read.requestedRevision > 0) text += QStringLiteral(" --rev=%1").arg(read.requestedRevision);
    return text;
}

QString readResponseText(const observe::KeyRead& read) {
    switch (read.outcome) {
        case observe::ReadOutcome::found:
            if (!read.rangeEnd.empty())
                return QCoreApplication::translate("StoreView", "keys found: %1")
                    .arg(countText(static_cast<std::uint64_t>(read.count)));
            return QStringLiteral("%1 = %2").arg(keyText(read.key.view()),
                                                 valueText(read.value.view(), read.valueSize));
        case observe::ReadOutcome::absent:
            return QCoreApplication::translate("StoreView", "no such key");
        case observe::ReadOutcome::compacted:
            return QCoreApplication::translate("StoreView", "required revision has been compacted");
        case observe::ReadOutcome::future:
            return QCoreApplication::translate("StoreView", "required revision is a future revision");
        case observe::ReadOutcome::unknown:
            break;
    }
    return QCoreApplication::translate("StoreView", "not recorded");
}

std::int64_t revisionRead(const observe::KeyRead& read) {
    return read.requestedRevision > 0 ? read.requestedRevision : read.revision;
}

bool isRejected(const observe::KeyRead& read) {
    return read.outcome == observe::ReadOutcome::compacted || read.outcome == observe::ReadOutcome::future;
}

LeaseTime leaseTime(const ViewInput& input, const observe::NodeState& node, const observe::Lease& lease) {
    if (lease.deadlineNs <= 0 || node.role != observe::Role::leader || isDown(&node))
        return {.text = QCoreApplication::translate("StoreView", "TTL %1 s").arg(lease.ttlSeconds)};
    const qreal seconds = std::max<qreal>(0, static_cast<qreal>(lease.deadlineNs - input.now) / 1e9);
    return {QCoreApplication::translate("StoreView", "%1 s left").arg(static_cast<std::int64_t>(std::ceil(seconds))),
            seconds / static_cast<qreal>(std::max<std::int64_t>(lease.ttlSeconds, 1)), seconds > 0};
}

}  // namespace raftarium::gui::storeview
