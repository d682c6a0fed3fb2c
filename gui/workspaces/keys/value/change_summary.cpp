// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/value/change_summary.h"

#include "gui/workspaces/keys/value/field_changes.h"
#include "gui/workspaces/keys/value/text_lines.h"

#include <QCoreApplication>

#include <algorithm>

namespace raftarium::gui {

namespace {

constexpr qsizetype kSummaryLength = 36;  // characters, without "(+3 more)"
constexpr qsizetype kSummaryValueLength = 24, kSummaryPairLength = 20;

struct ChangeSummary {
    Q_DECLARE_TR_FUNCTIONS(ChangeSummary)

public:
    static QString ofField(const FieldChange& change, bool kubernetes);
    static QString ofFields(std::vector<FieldChange> changes, bool kubernetes);
    static QString ofText(const std::string& before, const std::string& after);
};

int summaryRank(const FieldChange& change) {
    const std::string section = change.path.substr(0, change.path.find('.'));
    return section == "metadata" ? 2 : section == "status" ? 1 : 0;
}

QString summaryValue(const QString& value) {
    if (value.isEmpty()) return QStringLiteral("\"\"");
    QString shown = value.size() > kSummaryValueLength ? value.left(kSummaryValueLength - 1) + u'…' : value;
    return shown.replace(u'\n', u'␤');
}

// A long pair shows only the new value, starting at the part that differs: "→ 1.9.0" for an image.
QString summaryTransition(const std::string& beforeBytes, const std::string& afterBytes) {
    const QString before = QString::fromStdString(beforeBytes), after = QString::fromStdString(afterBytes);
    if (before.size() + after.size() <= kSummaryPairLength)
        return summaryValue(before) + QStringLiteral(" → ") + summaryValue(after);
    const qsizetype common =
        std::mismatch(before.begin(), before.end(), after.begin(), after.end()).first - before.begin();
    const bool whole = after.size() <= kSummaryValueLength && !after.contains(u'/');
    qsizetype start = whole ? 0 : common;
    while (start > 0 && !QStringView(u":/ \n").contains(after[start - 1])) --start;
    return QStringLiteral("→ ") + summaryValue(start < after.size() ? after.mid(start) : after);
}

QString ChangeSummary::ofField(const FieldChange& change, bool kubernetes) {
    // A field of the spec is recognizable by its name. Other fields keep their section.
    const std::string section = change.path.substr(0, change.path.find('.'));
    const bool nameOnly = (kubernetes && section == "spec") || section == change.path;
    const bool shortPath = change.path.size() <= static_cast<std::size_t>(kSummaryValueLength) + 4;
    const QString name = QString::fromStdString(nameOnly    ? change.name
                                                : shortPath ? change.path
                                                            : section + "…" + change.name)
                             .left(200);
    if (change.sign == '+') return tr("%1 added").arg(name);
    if (change.sign == '-') return tr("%1 removed").arg(name);
    if (change.secret || (change.before.empty() && change.after.empty())) return tr("%1 changed").arg(name);
    return name + u' ' + summaryTransition(change.before, change.after);
}

QString ChangeSummary::ofFields(std::vector<FieldChange> changes, bool kubernetes) {
    if (changes.empty()) return tr("Same fields, different bytes");
    if (std::ranges::all_of(changes, &FieldChange::folded))
        return tr("%1 changed").arg(QStringLiteral("managedFields"));
    std::erase_if(changes, [](const FieldChange& change) { return change.folded; });
    if (kubernetes) std::ranges::stable_sort(changes, {}, summaryRank);
    QString summary = ofField(changes.front(), kubernetes);
    std::size_t listed = 1;
    for (; listed < changes.size(); ++listed) {
        const QString longer = summary + QStringLiteral(", ") + ofField(changes[listed], kubernetes);
        if (longer.size() > kSummaryLength) break;
        summary = longer;
    }
    return listed == changes.size() ? summary
                                    : tr("%1 (+%2 more)").arg(summary, QString::number(changes.size() - listed));
}

QString ChangeSummary::ofText(const std::string& before, const std::string& after) {
    const auto oldLines = valueLines(before, ValueForm::text), newLines = valueLines(after, ValueForm::text);
    if (oldLines.size() == 1 && newLines.size() == 1) return summaryTransition(before, after);
    const std::vector<LineChange> changes = compareLines(oldLines, newLines);
    return tr("Lines: %1 added, %2 removed")
        .arg(std::ranges::count(changes, '+', &LineChange::sign))
        .arg(std::ranges::count(changes, '-', &LineChange::sign));
}

}  // namespace

QString summarizeChange(const std::string& before, const std::string& after) {
    if (before == after) return ChangeSummary::tr("Same value");
    const inspect::DecodedValue old = inspect::decodeValue(before), now = inspect::decodeValue(after);
    if (!old.fields.empty() && !now.fields.empty() && old.format == now.format && old.kind == now.kind)
        return ChangeSummary::ofFields(compareFields(old, now), !now.kind.empty());
    if (old.kind.empty() && now.kind.empty() && isPlainText(before) && isPlainText(after))
        return ChangeSummary::ofText(before, after);
    return ChangeSummary::tr("Value changed");
}

}  // namespace raftarium::gui
