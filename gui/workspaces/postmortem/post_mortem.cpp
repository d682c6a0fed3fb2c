// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/postmortem/post_mortem.h"

#include "cluster/control/action/command_text.h"
#include "cluster/control/snapshot_cluster.h"
#include "cluster/control/spec/paths.h"
#include "cluster/inspect/postmortem/postmortem.h"
#include "cluster/inspect/postmortem/report_format.h"
#include "gui/session/models/text/say.h"

namespace raftarium::gui {
namespace {

// The cluster is restored from a snapshot, so it has new member IDs and cannot contact the original peers.
// Client certificates keep the other users of this machine away from the data.
base::Result<control::ClusterSpec> createRecoveredCluster(const inspect::RecoveryOption& option,
                                                          const inspect::ProgressCallback& progress) {
    const auto spec = control::createClusterFromWriter(
        {.name = control::unusedClusterName("recovered"),
         .nodes = 3,
         .pace = control::PacePreset::etcd,
         .tls = control::ClientTls::mutual},
        [&](const std::string& path) { return inspect::writeRecoverySnapshot(option, path, progress); });
    if (!spec) return spec.error();
    if (progress({})) return *spec;
    // The restore itself cannot be interrupted, so a late cancellation undoes it.
    (void)control::destroyCluster(spec->name);
    return inspect::loadCanceled();
}

}  // namespace

PostMortem::PostMortem(QObject* parent) : SessionModel(parent, false) {
    QCoreApplication::instance()->installEventFilter(this);
}

bool PostMortem::eventFilter(QObject* object, QEvent* event) {
    if (event->type() == QEvent::LanguageChange && object == QCoreApplication::instance()) showReport();
    return false;
}

void PostMortem::followSession() {
    if (session()) {
        connect(session()->offline(), &OfflineSource::pathsChanged, this, &PostMortem::invalidate);
        connect(session()->offline(), &OfflineSource::selected, this, &PostMortem::followOpenMember);
        connect(session()->selection(), &Selection::changed, this, [this] {
            if (active()) emit entrySelected();
        });
    }
    invalidate();
}

void PostMortem::followActive() {
    if (active() && m_outdated) examine();
    if (active()) emit entrySelected();
}

void PostMortem::invalidate() {
    m_examination.reset();
    m_clusterCopy.reset();
    setReport(nullptr);
    m_outdated = true;
    if (active()) examine();
}

void PostMortem::examine(const QString& backup) {
    if (!session() || session()->offline()->paths().isEmpty()) return;
    m_outdated = false;
    m_clusterCopy.reset();
    setReport(nullptr);
    std::vector<std::string> paths;
    for (const QString& path : session()->offline()->paths()) paths.push_back(path.toStdString());
    m_examination.start(
        [paths, file = backup.toStdString()](const inspect::ProgressCallback& progress) {
            return inspect::examineCluster(paths, progress, file);
        },
        [this](inspect::PostMortemReport report) {
            setReport(std::make_shared<const inspect::PostMortemReport>(std::move(report)));
        });
}

void PostMortem::setReport(std::shared_ptr<const inspect::PostMortemReport> report) {
    m_report = std::move(report);
    const std::size_t source = m_report && !m_report->options.empty() ? m_report->options.front().members.front() : 0;
    m_selectedMember = m_report ? static_cast<int>(m_report->recommended.value_or(source)) : 0;
    m_selectedOption = 0;
    showReport();
}

void PostMortem::showReport() {
    static const inspect::PostMortemReport kEmpty;
    const inspect::PostMortemReport& shown = m_report ? *m_report : kEmpty;
    m_members.show(reportMemberRows(shown));
    m_diagnoses.show(diagnosisRows(shown));
    m_writes.show(reportWriteRows(shown));
    m_terms.show(reportTermRows(shown));
    m_options.show(recoveryOptionRows(shown));
    emit memberSelected();
    emit optionSelected();
    emit reportChanged();
    emit entrySelected();
}

bool PostMortem::allSound() const { return std::ranges::all_of(m_diagnoses.rows(), &DiagnosisRow::sound); }

QStringList PostMortem::rejectedOptions() const {
    QStringList lines;
    if (!m_report) return lines;
    for (const inspect::RejectedOption& option : m_report->rejectedOptions)
        lines << tr("%1: %2").arg(say(option.title), say(option.reason));
    return lines;
}

QString PostMortem::etcdVersion() const {
    if (!m_report ||
        std::ranges::count(m_report->members, inspect::DatabaseFormat::bbolt, &inspect::MemberReport::format) == 0)
        return {};
    return QString::fromStdString(m_report->clusterVersion).section(u'.', 0, 1);  // the files have no patch version
}

ReportMemberRow PostMortem::longestMember() const {
    ReportMemberRow longest;
    for (const ReportMemberRow& row : m_members.rows()) {
        for (QString ReportMemberRow::* text : {&ReportMemberRow::name, &ReportMemberRow::folder,
                                                &ReportMemberRow::lastIndex, &ReportMemberRow::revision})
            if ((row.*text).size() > (longest.*text).size()) longest.*text = row.*text;
    }
    return longest;
}

QString PostMortem::writesTitle() const {
    if (!m_report || m_report->walOnlyWrites.empty()) return tr("Writes found only in the WAL");
    const QString total = countText(m_report->walOnlyWriteCount);
    if (m_report->walOnlyWriteCount == m_report->walOnlyWrites.size())
        return tr("Writes found only in the WAL (%1)").arg(total);
    return tr("Writes found only in the WAL (last %1 of %2)").arg(countText(m_report->walOnlyWrites.size()), total);
}

ReportTermRow PostMortem::termTotals() const {
    ReportTermRow totals;
    for (const ReportTermRow& row : m_terms.rows()) {
        totals.entryCount += row.entryCount;
        totals.widthMin += row.widthMin;
    }
    return totals;
}

void PostMortem::selectMember(int position) {
    if (position == m_selectedMember || position < 0 || position >= m_members.count()) return;
    m_selectedMember = position;
    emit memberSelected();
}

void PostMortem::followOpenMember() {
    const QString path = session()->offline()->path();
    const auto& rows = m_members.rows();
    selectMember(static_cast<int>(std::ranges::find(rows, path, &ReportMemberRow::directory) - rows.begin()));
}

ReportMemberRow PostMortem::member() const {
    return m_selectedMember < m_members.count() ? m_members.rows()[static_cast<std::size_t>(m_selectedMember)]
                                                : ReportMemberRow();
}

void PostMortem::selectOption(int position) {
    if (position == m_selectedOption || position < 0 || position >= m_options.count()) return;
    m_selectedOption = position;
    if (const auto& option = m_report->options[static_cast<std::size_t>(position)]; !option.members.empty())
        selectMember(static_cast<int>(option.members.front()));
    emit optionSelected();
}

RecoveryPlan PostMortem::plan() const {
    if (!m_report || m_report->options.empty()) return {};
    return recoveryPlan(*m_report, m_report->options[static_cast<std::size_t>(m_selectedOption)]);
}

observe::EntryRef PostMortem::selectedEntry() const {
    const auto* entry = session() ? std::get_if<observe::EntryRef>(&session()->selection()->subject()) : nullptr;
    return entry ? *entry : observe::EntryRef();
}

int PostMortem::selectedWrite() const {
    if (!m_report) return -1;
    const observe::EntryRef entry = selectedEntry();
    const auto& all = m_report->walOnlyWrites;
    const auto found = std::ranges::find_if(all, [&](const inspect::WalOnlyWrite& write) {
        return write.index == entry.index && write.term == entry.term;
    });
    return found == all.end() ? -1 : static_cast<int>(found - all.begin());
}

bool PostMortem::selectEntry(std::uint64_t index) {
    if (!m_report || !session()) return false;
    const std::uint64_t term = m_report->members[static_cast<std::size_t>(m_selectedMember)].termAt(index);
    if (term != 0) session()->selection()->select(observe::EntryRef{index, term});
    return term != 0;
}

void PostMortem::selectWrite(int position) {
    if (position < 0 || position >= m_writes.count()) return;
    const inspect::WalOnlyWrite& write = m_report->walOnlyWrites[static_cast<std::size_t>(position)];
    const auto& holders = write.storedOn;
    if (!holders.empty() && std::ranges::count(holders, static_cast<std::size_t>(m_selectedMember)) == 0)
        selectMember(static_cast<int>(holders.front()));
    selectEntry(write.index);
}

QString PostMortem::reportText() const {
    return m_report ? QString::fromStdString(inspect::reportAsText(*m_report)) : QString();
}

void PostMortem::openMember(const QString& workspace) {
    if (!m_report || !session()) return;
    // Opening another member may clear the selection.
    const observe::EntryRef entry = selectedEntry();
    const auto* option =
        m_report->options.empty() ? nullptr : &m_report->options[static_cast<std::size_t>(m_selectedOption)];
    if (workspace == u"keys" && option && option->rebuilds() &&
        std::cmp_equal(option->members.front(), m_selectedMember)) {
        session()->offline()->selectAs(QString::fromStdString(option->path), option->source);
    } else {
        session()->offline()->selectAs(member().directory, {});
    }
    if (entry.index != 0 && !selectEntry(entry.index)) session()->selection()->clear();
    session()->selection()->openWorkspace(workspace);
}

void PostMortem::restoreKeys() {
    if (!m_report || m_report->options.empty() || !session()) return;
    const auto report = m_report;  // opening the data may replace it
    const inspect::RecoveryOption& option = report->options[static_cast<std::size_t>(m_selectedOption)];
    session()->offline()->selectAs(QString::fromStdString(option.path), option.dataOptions());
    emit restoreRequested();
}

void PostMortem::createCluster() {
    if (!m_report || m_report->options.empty() || m_clusterCopy.running()) return;
    m_clusterCopy.start(
        [report = m_report,
         option = static_cast<std::size_t>(m_selectedOption)](const inspect::ProgressCallback& progress) {
            return createRecoveredCluster(report->options[option], progress);
        },
        [this](const control::ClusterSpec& spec) {
            const std::string command = control::etcdctlCall(control::serversOf(spec)) + " get '' --prefix --keys-only";
            emit clusterCreated(QString::fromStdString(spec.name), QString::fromStdString(command));
        });
}

}  // namespace raftarium::gui
