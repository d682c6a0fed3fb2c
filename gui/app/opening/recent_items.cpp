// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/opening/recent_items.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>
#include <array>

namespace raftarium::gui {

namespace {

struct KindName {
    PathKind kind;
    const char* name;
};
constexpr std::array kNames{KindName{PathKind::Cluster, "cluster"},
                            KindName{PathKind::Recording, "recording"},
                            KindName{PathKind::Log, "log"},
                            KindName{PathKind::Address, "address"},
                            KindName{PathKind::Snapshot, "snapshot"},
                            KindName{PathKind::Folder, "folders"},
                            KindName{PathKind::Situation, "situation"},
                            KindName{PathKind::Lesson, "lesson"},
                            KindName{PathKind::Exercise, "exercise"},
                            KindName{PathKind::Schedule, "schedule"}};
constexpr QChar kBetween = u'\t';

// An address is the same with and without its scheme.
bool isSameRecentItem(const RecentItem& a, const RecentItem& b) {
    return a.kind == b.kind && (a.kind == PathKind::Address ? a.title() == b.title() : a.place == b.place);
}

}  // namespace

QString RecentItem::title() const {
    if (kind == PathKind::Recording || (kind >= PathKind::Lesson && kind <= PathKind::Schedule))
        return QFileInfo(place).completeBaseName();
    if (kind == PathKind::Snapshot || kind == PathKind::Folder || kind == PathKind::Situation) {
        QStringList names;
        for (const QString& path : QStringList{place} + with) names.append(QFileInfo(path).fileName());
        return names.join(QLatin1String(", "));
    }
    if (kind == PathKind::Address)
        return QString(place).remove(QLatin1String("http://")).remove(QLatin1String("https://"));
    if (kind != PathKind::Log) return place;
    // "n1/member/wal" is more informative than "wal".
    const QStringList parts = QDir::cleanPath(place).split(u'/', Qt::SkipEmptyParts);
    return parts.mid(qMax<qsizetype>(0, parts.size() - 3)).join(u'/');
}

QString RecentItem::key() const {
    for (const KindName& known : kNames)
        if (known.kind == kind) return (QStringList{QLatin1String(known.name) + u' ' + place} + with).join(kBetween);
    return {};
}

std::optional<RecentItem> RecentItem::of(const QString& stored) {
    QStringList parts = stored.split(kBetween);
    const QString first = parts.takeFirst();
    const QString place = first.section(u' ', 1);
    for (const KindName& known : kNames)
        if (first.section(u' ', 0, 0) == QLatin1String(known.name) && !place.isEmpty())
            return RecentItem{known.kind, place, parts};
    return std::nullopt;
}

QStringList withRecentItem(const QStringList& stored, const RecentItem& item) {
    QStringList all{item.key()};
    for (const QString& one : stored) {
        const auto known = RecentItem::of(one);
        if (known && !isSameRecentItem(*known, item)) all.append(one);
    }
    return all;
}

std::vector<RecentItem> recentItems(const QStringList& stored) {
    std::vector<RecentItem> items;
    for (const QString& one : stored) {
        auto item = RecentItem::of(one);
        if (item &&
            std::ranges::none_of(items, [&](const RecentItem& newer) { return isSameRecentItem(newer, *item); }))
            items.push_back(std::move(*item));
    }
    return items;
}

}  // namespace raftarium::gui
