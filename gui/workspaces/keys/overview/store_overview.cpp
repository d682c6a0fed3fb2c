// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/overview/store_overview.h"

#include "cluster/common/base/binary_size.h"
#include "gui/kit/canvas/size_text.h"
#include "gui/session/models/text/byte_text.h"
#include "gui/session/models/text/say.h"

namespace raftarium::gui {

UsageRow usageRow(const inspect::UsageItem& item, std::size_t parentBytes) {
    constexpr std::size_t kNameBytes = 300;
    const inspect::Usage& usage = item.usage;
    return {.path = QByteArray::fromStdString(item.name),
            .name = QString::fromStdString(
                base::byteTextEnds(item.name.substr(parentBytes < item.name.size() ? parentBytes : 0), kNameBytes)),
            .count = item.branch ? countText(usage.keys) : QString(),
            .size = QString::fromStdString(base::binarySize(usage.bytes())),
            .writes = countText(usage.writes),
            .branch = item.branch,
            .bar = {static_cast<double>(usage.latestBytes), static_cast<double>(usage.oldBytes)}};
}

StoreOverview::StoreOverview(QObject* parent) : HistoryModel(parent) {
    connect(this, &StoreOverview::prefixChanged, this, &StoreOverview::queryChanged);
}

void StoreOverview::compute() {
    constexpr std::size_t kRows = 6;
    if (!history()) return show({});
    m_task.run(
        this, [all = history(), prefix = m_prefix.toStdString()] { return reportUsage(*all, prefix, kRows); },
        [this](inspect::UsageReport report) { show(std::move(report)); });
}

void StoreOverview::show(inspect::UsageReport report) {
    m_report = std::move(report);
    m_ready = history() != nullptr;
    m_info = m_ready ? history()->info() : inspect::HistoryInfo();
    const auto rowsOf = [this](const std::vector<inspect::UsageItem>& items) {
        std::vector<UsageRow> rows(items.size());
        std::ranges::transform(items, rows.begin(), [this](const auto& item) {
            return usageRow(item, item.name.starts_with(m_report.level) ? m_report.level.size() : 0);
        });
        return rows;
    };
    std::vector<UsageRow> prefixes = rowsOf(m_report.largestChildren);
    if (m_report.otherChildren > 0)
        prefixes.emplace_back(usageRow({{}, true, m_report.otherUsage}, 0)).name =
            tr("%1 more").arg(countText(m_report.otherChildren));
    m_prefixes.show(std::move(prefixes));
    m_largestKeys.show(rowsOf(m_report.largestKeys));
    m_mostWrittenKeys.show(rowsOf(m_report.mostWrittenKeys));
    std::vector<FindingRow> findings(m_report.findings.size());
    std::ranges::transform(m_report.findings, findings.begin(), [](const inspect::UsageFinding& each) {
        return FindingRow{static_cast<int>(each.kind), say(each.title), say(each.evidence),
                          QByteArray::fromStdString(each.target)};
    });
    m_findings.show(std::move(findings));
    markCurrent();
    emit changed();
}

QString StoreOverview::level() const { return textOfBytes(m_report.level); }

QString StoreOverview::summary() const {
    if (!m_ready || !store() || store()->needsScan()) return {};
    const int keys = static_cast<int>(m_report.total.keys), writes = static_cast<int>(m_report.total.writes);
    const QString counts =
        tr("%Ln keys", nullptr, keys) + QStringLiteral(" · ") +
        (m_info.compactRevision > 0
             ? tr("%Ln writes since the compaction at revision %1", nullptr, writes).arg(m_info.compactRevision)
             : tr("%Ln writes", nullptr, writes));
    return (narrowed() ? level() + QStringLiteral(" · ") : QString()) +
           (m_info.partial ? tr("at least %1").arg(counts) : counts);
}

QStringList StoreOverview::notes() const {
    QStringList texts;
    for (const base::Text& note : m_report.notes) texts << say(note);
    return texts;
}

StoreUsage StoreOverview::bar() const {
    return {static_cast<double>(m_report.latestBytes), static_cast<double>(m_report.oldBytes),
            static_cast<double>(m_report.otherBytes), static_cast<double>(m_report.freeBytes.value_or(0))};
}

QStringList StoreOverview::legend() const {
    const bool partial = m_info.partial || m_info.hasOtherKeys;
    const auto counted = [&](double bytes) {
        return !partial ? size(bytes) : bytes > 0 ? tr("at least %1").arg(size(bytes)) : tr("unknown");
    };
    return {counted(bar().newest), counted(bar().old),
            !sizeKnown() ? tr("unknown")
            : partial    ? tr("at most %1").arg(size(bar().other))
                         : size(bar().other),
            m_report.freeBytes ? size(bar().free) : tr("unknown")};
}

double StoreOverview::largestChild() const {
    return static_cast<double>(
        std::max(m_report.otherUsage.bytes(),
                 m_report.largestChildren.empty() ? 0 : m_report.largestChildren.front().usage.bytes()));
}

// Skips the levels that would show the same keys.
void StoreOverview::goUp() {
    if (!history()) return;
    const auto bytes = [this] { return history()->usage(history()->find(m_prefix.toStdString(), true)).bytes(); };
    for (const std::uint64_t before = bytes(); !m_prefix.isEmpty() && bytes() == before;)
        m_prefix.truncate(m_prefix.chopped(1).lastIndexOf('/') + 1);
    emit prefixChanged();
}

void StoreOverview::assumeQuota(double bytes) {
    m_assumedQuota = static_cast<std::int64_t>(bytes);
    emit changed();
}

QString StoreOverview::size(double bytes) {
    return QString::fromStdString(base::binarySize(static_cast<std::uint64_t>(std::max(0.0, bytes))));
}
double StoreOverview::parseSize(const QString& text) {
    return static_cast<double>(inspect::parseBinarySize(text.toStdString()).value_or(0));
}

}  // namespace raftarium::gui
