// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/wal/workspace/wal_comparison.h"

#include "cluster/inspect/database/member_files.h"

namespace raftarium::gui {

WalComparison::~WalComparison() { readLogs({}); }

void WalComparison::setLog(WalModel* log) {
    if (log == m_log) return;
    if (m_log) m_log->disconnect(this);
    m_log = log;
    if (log) {
        for (const auto signal : {&WalModel::chosenChanged, &WalModel::detailsChanged, &WalModel::stateChanged})
            connect(log, signal, this, &WalComparison::refresh);
        connect(log, &SessionModel::activeChanged, this, &WalComparison::refresh);
    }
    refresh();
}

QStringList WalComparison::folders() const {
    Session* const session = m_log ? m_log->session() : nullptr;
    if (session == nullptr) return {};
    if (session->phase() == Session::Offline) return session->offline()->paths();
    QStringList found;
    const std::vector<Roster::Endpoint>& endpoints = session->roster()->endpoints();
    for (const QString& name : session->phase() == Session::Live ? session->roster()->names() : QStringList()) {
        const auto endpoint = std::ranges::find(endpoints, name, &Roster::Endpoint::name);
        found << (endpoint != endpoints.end() ? endpoint->dataDir : QString());
    }
    return found;
}

// The logs are kept while the workspace is hidden, so that they need not be read again.
void WalComparison::readLogs(const QStringList& folders) {
    const bool reads = m_log && m_log->active() && folders.size() > 1;
    if (folders == m_folders && reads == m_isReading) return;
    const std::vector<std::shared_ptr<WalLog>> previous = std::exchange(m_logs, {});
    for (const auto& log : previous) {
        log->disconnect(this);
        if (m_isReading) log->addReaders(-1);
    }
    m_folders = folders;
    m_isReading = reads;
    for (const QString& folder : folders) {
        // The workspace opens a copy by its WAL folder, and the same name shares the reading.
        const bool isCopy = m_log && m_log->session()->phase() == Session::Offline;
        const auto files = isCopy ? std::optional(inspect::findMemberFiles(folder.toStdString())) : std::nullopt;
        const bool hasWal = files && *files && !(*files)->walDirectory.empty();
        const auto& log =
            m_logs.emplace_back(WalLog::shared(hasWal ? QString::fromStdString((*files)->walDirectory) : folder));
        connect(log.get(), &WalLog::changed, this, &WalComparison::refresh);
        if (reads) log->addReaders(1);
    }
}

WalGroup WalComparison::groupOf(const WalLog& log, const observe::EntryRef& entry) const {
    const inspect::WalOverview& overview = log.overview();
    const std::uint64_t term = overview.termAt(entry.index);
    const bool isDamaged =
        std::ranges::any_of(log.problems(), [](const inspect::WalProblem& problem) { return !problem.unfinished; });
    if (log.reading()) return {tr("still reading"), 0, {}};
    const qint64 record = log.recordOfEntry(entry.index, entry.term);
    if (term != entry.term && record >= 0 && overview.isOverwritten(log.marks()[static_cast<std::size_t>(record)]))
        return {term != 0 ? tr("overwritten by term %1").arg(term) : tr("overwritten"), static_cast<double>(term), {}};
    if (term != 0)
        return {(term == entry.term ? tr("this entry (term %1)") : tr("a different entry (term %1)")).arg(term),
                static_cast<double>(term),
                {}};
    if (log.folder().isEmpty() || !log.error().isEmpty() || isDamaged) return {tr("unreadable"), 0, {}};
    return {overview.isInSnapshot(entry.index) ? tr("only a snapshot") : tr("no entry"), 0, {}};
}

void WalComparison::refresh() {
    readLogs(folders());
    const observe::EntryRef entry = m_isReading ? m_log->entryOfInterest() : observe::EntryRef();
    std::vector<WalGroup> groups;
    for (std::size_t i = 0; entry.index != 0 && i < m_logs.size(); ++i) {
        const WalGroup own = groupOf(*m_logs[i], entry);
        const auto found = std::ranges::find(groups, own.label, &WalGroup::label);
        (found != groups.end() ? *found : groups.emplace_back(own)).nodes << static_cast<int>(i);
    }
    std::ranges::stable_sort(groups, std::greater(), &WalGroup::term);
    m_groups.show(std::move(groups));
    m_index = static_cast<double>(entry.index);
    emit changed();
}

}  // namespace raftarium::gui
