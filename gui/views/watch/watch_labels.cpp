// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/watch/watch_labels.h"

#include "cluster/observe/storage/storage_names.h"
#include "gui/kit/canvas/view_metrics.h"

#include <QCoreApplication>

namespace raftarium::gui::watchview {
namespace {

constexpr int kMeasuringPixels = 100;

Lettering measuringLook() {
    return {.color = Qt::black, .pixels = kMeasuringPixels, .weight = QFont::Bold, .fixed = true};
}

Label measuredLabel(const QString& text, bool fixed, bool isData) {
    return {text, textWidthInEm(text, fixed), fixed, isData};
}

bool isOpenEnded(const observe::Watcher& watcher) { return watcher.rangeEnd == std::string_view("\0", 1); }

}  // namespace

Label proseLabel(const QString& translated) { return measuredLabel(translated, false, false); }
Label nameLabel(const std::string& name) { return measuredLabel(QString::fromStdString(name), false, true); }
Label codeLabel(const QString& text) { return measuredLabel(text, true, true); }
Label numberLabel(std::int64_t number) { return codeLabel(QString::number(number)); }

qreal widestEm(std::span<const Label> labels) {
    qreal widest = 0;
    for (const Label& label : labels) widest = std::max(widest, label.em);
    return widest;
}

Label clientLabel(std::uint32_t number) { return nameLabel(observe::watchClientName(number)); }

Label shortKeyLabel(std::string_view key, qreal maxEm) {
    return codeLabel(keyLabel(key, measuringLook(), maxEm * kMeasuringPixels));
}

Label changeValueLabel(const observe::StreamChange& change, qreal maxEm) {
    if (change.deleted) return proseLabel(QCoreApplication::translate("WatchStage", "deleted"));
    if (change.value.empty() && change.valueSize > 0)
        return codeLabel(QStringLiteral("(%1)").arg(sizeText(change.valueSize)));
    if (change.value.empty()) return codeLabel(QStringLiteral("= \"\""));
    return codeLabel(QStringLiteral("= ") + valueLabel(change.value.view(), measuringLook(), maxEm * kMeasuringPixels));
}

Label changeLabel(const observe::StreamChange& change, qreal maxKeyEm, qreal maxValueEm) {
    const Label value = changeValueLabel(change, maxValueEm);
    return measuredLabel(shortKeyLabel(change.key.view(), maxKeyEm).text + QStringLiteral(" ") + value.text, true,
                         value.isData);
}

Label watchedKeysLabel(const observe::Watcher& watcher, qreal maxKeyEm) {
    if (watcher.rangeEnd.empty()) return shortKeyLabel(watcher.key, 1.5 * maxKeyEm);
    if (isOpenEnded(watcher) && watcher.key <= watcher.rangeEnd)
        return proseLabel(QCoreApplication::translate("WatchStage", "all keys"));
    const QString end = isOpenEnded(watcher) ? QStringLiteral("∞") : shortKeyLabel(watcher.rangeEnd, maxKeyEm).text;
    return codeLabel(QStringLiteral("[%1, %2)").arg(shortKeyLabel(watcher.key, maxKeyEm).text, end));
}

Label watcherKindLabel(const observe::Watcher& watcher) {
    if (watcher.rangeEnd.empty()) return proseLabel(QCoreApplication::translate("WatchStage", "key"));
    std::string prefixEnd = watcher.key;
    if (!prefixEnd.empty()) prefixEnd.back() = static_cast<char>(prefixEnd.back() + 1);
    return proseLabel(prefixEnd == watcher.rangeEnd ? QCoreApplication::translate("WatchStage", "prefix")
                                                    : QCoreApplication::translate("WatchStage", "range"));
}

}  // namespace raftarium::gui::watchview
