// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StoreOverview presents the UsageReport of a store, or of one prefix.
#pragma once

#include "cluster/inspect/history/usage_report.h"
#include "gui/workspaces/keys/overview/overview_rows.h"
#include "gui/workspaces/keys/source/history_model.h"

namespace raftarium::gui {

UsageRow usageRow(const inspect::UsageItem& item, std::size_t parentBytes);

class StoreOverview : public raftarium::gui::HistoryModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QByteArray prefix MEMBER m_prefix NOTIFY prefixChanged)
    Q_PROPERTY(bool ready READ ready NOTIFY changed)
    Q_PROPERTY(bool narrowed READ narrowed NOTIFY changed)
    Q_PROPERTY(QString level READ level NOTIFY changed)
    Q_PROPERTY(QString summary READ summary NOTIFY changed)
    Q_PROPERTY(QStringList notes READ notes NOTIFY changed)
    Q_PROPERTY(raftarium::gui::StoreUsage bar READ bar NOTIFY changed)
    Q_PROPERTY(bool sizeKnown READ sizeKnown NOTIFY changed)
    Q_PROPERTY(QStringList legend READ legend NOTIFY changed)  // the sizes of the bar's four parts
    Q_PROPERTY(double quota READ quota NOTIFY changed)         // negative if it is disabled
    Q_PROPERTY(bool quotaReported READ quotaReported NOTIFY changed)
    Q_PROPERTY(bool alarmed READ alarmed NOTIFY changed)
    Q_PROPERTY(double largestChild READ largestChild NOTIFY changed)
    Q_PROPERTY(raftarium::gui::Rows* findings READ findings CONSTANT)
    Q_PROPERTY(raftarium::gui::Rows* prefixes READ prefixes CONSTANT)
    Q_PROPERTY(raftarium::gui::Rows* largestKeys READ largestKeys CONSTANT)
    Q_PROPERTY(raftarium::gui::Rows* mostWrittenKeys READ mostWrittenKeys CONSTANT)

public:
    explicit StoreOverview(QObject* parent = nullptr);

    bool ready() const { return m_ready; }
    bool narrowed() const { return !m_report.prefix.empty(); }
    QString level() const;
    QString summary() const;
    QStringList notes() const;
    StoreUsage bar() const;
    bool sizeKnown() const { return m_info.size.bytes > 0; }
    QStringList legend() const;
    double quota() const { return static_cast<double>(quotaBytes() != 0 ? quotaBytes() : inspect::kDefaultQuotaBytes); }
    bool quotaReported() const { return m_info.quotaBytes != 0; }
    bool alarmed() const { return m_info.noSpaceAlarm; }
    double largestChild() const;
    Rows* findings() { return &m_findings; }
    Rows* prefixes() { return &m_prefixes; }
    Rows* largestKeys() { return &m_largestKeys; }
    Rows* mostWrittenKeys() { return &m_mostWrittenKeys; }

    Q_INVOKABLE void goUp();
    Q_INVOKABLE void assumeQuota(double bytes);
    Q_INVOKABLE QString reportText() const {
        return QString::fromStdString(inspect::usageHeadline(m_info.size.bytes, quotaBytes()) +
                                      usageText(m_report, m_info));
    }
    Q_INVOKABLE static QString size(double bytes);
    Q_INVOKABLE static double parseSize(const QString& text);  // 0 if it is invalid

signals:
    void prefixChanged();
    void changed();

private:
    void compute() override;
    void show(inspect::UsageReport report);
    std::int64_t quotaBytes() const { return quotaReported() ? m_info.quotaBytes : m_assumedQuota; }

    QByteArray m_prefix;
    inspect::UsageReport m_report;
    inspect::HistoryInfo m_info;
    std::int64_t m_assumedQuota = 0;
    bool m_ready = false;
    RowModel<FindingRow> m_findings{this};
    RowModel<UsageRow> m_prefixes{this}, m_largestKeys{this}, m_mostWrittenKeys{this};
};

}  // namespace raftarium::gui
