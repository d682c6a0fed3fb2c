// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/opening/new_cluster_form.h"

#include "cluster/common/base/clock.h"
#include "cluster/control/action/command_text.h"
#include "cluster/control/etcd_program.h"
#include "cluster/control/given/log_notation.h"
#include "cluster/control/spec/paths.h"
#include "gui/session/models/text/pace_text.h"
#include "gui/session/models/text/say.h"
#include "gui/session/models/text/typed_path.h"

#include <QFileInfo>
#include <QRegularExpression>

namespace raftarium::gui {

namespace {

constexpr std::int64_t kQuotaMin = 1 << 20;  // an empty store needs a few tens of KiB

}  // namespace

std::optional<std::int64_t> parseCountInput(const QString& typed) {
    static const QRegularExpression kThousands(QStringLiteral("[\\s,.'’_]"));
    const QString digits = QString(typed).remove(kThousands);
    if (digits.isEmpty()) return 0;
    bool isNumber = false;
    const qint64 count = digits.toLongLong(&isNumber);
    return isNumber && count >= 0 ? std::optional<std::int64_t>(count) : std::nullopt;
}

std::optional<std::int64_t> parseSizeInput(const QString& typed) {
    static const QRegularExpression kForm(
        QStringLiteral("^\\s*([0-9]+(?:[.,][0-9]+)?)\\s*([kmgt]?)i?(?:b|bytes)?\\s*$"),
        QRegularExpression::CaseInsensitiveOption);
    if (typed.trimmed().isEmpty()) return 0;
    const QRegularExpressionMatch match = kForm.match(typed);
    if (!match.hasMatch()) return std::nullopt;
    double size = match.captured(1).replace(u',', u'.').toDouble();
    const QString unit = match.captured(2).toLower();
    for (qsizetype i = unit.isEmpty() ? 0 : QStringLiteral("kmgt").indexOf(unit) + 1; i > 0; --i) size *= 1024;
    return size < 1e15 ? std::optional(static_cast<std::int64_t>(size)) : std::nullopt;
}

NewClusterForm::NewClusterForm(QObject* parent) : QObject(parent) {
    connect(&m_etcd, &EtcdChoice::changed, this, &NewClusterForm::changed);
}

void NewClusterForm::setEngine(Engine engine) {
    if (engine == m_engine) return;
    m_engine = engine;
    if (engine != Raftarium && m_etcd.version().isEmpty()) m_etcd.check();
    emit changed();
}

void NewClusterForm::setEtcdNodes(int count) {
    m_etcdNodes = count;
    emit changed();
}

QString NewClusterForm::paceText() const {
    const control::PaceSpec preset = control::paceOf(options().pace);
    const control::PaceSpec pace = m_engine == Raftarium ? preset : control::etcdPace(preset);
    const QString text = paceDescription(pace.heartbeatMs * base::kMillisecond, pace.electionMs * base::kMillisecond);
    return pace == preset ? text : tr("%1 (etcd requires an election timeout of at least five heartbeats)").arg(text);
}

QString NewClusterForm::choosePreset(int index) {
    const control::GivenLogsPreset& preset = control::givenLogsPresets()[static_cast<std::size_t>(index)];

    if (m_name == m_suggestedName) m_name.clear();
    suggestName(QLatin1String(preset.name));
    return QLatin1String(preset.text);
}

QString NewClusterForm::whyNoLogs() const {
    const auto reason = control::whyNoGivenLogs(options());
    return reason ? gui::say(*reason) : QString();
}

void NewClusterForm::suggestName(const QString& stem) {
    const std::string typed = m_name.toStdString();
    if (!m_name.isEmpty() && !QFileInfo::exists(QString::fromStdString(control::clusterDirectory(typed)))) return;
    m_name = m_suggestedName = QString::fromStdString(control::unusedClusterName(stem.toStdString()));
    emit changed();
}

control::CreateOptions NewClusterForm::options() const {
    control::CreateOptions options;
    options.name = m_name.trimmed().toStdString();
    options.nodes = m_nodes;
    options.pace = control::kPacePresets.at(static_cast<std::size_t>(qBound(0, m_pace, 2)));
    options.tls = static_cast<control::ClientTls>(qBound(0, m_tls, 2));
    if (m_engine != Raftarium) {
        options.engine = control::EngineKind::etcd;
        options.etcdNodes = m_engine == Mixed ? etcdNodes() : 0;
        options.etcdProgram = m_etcd.program();
    }
    if (const auto parsed = control::parseGivenLogs(m_logs.toStdString())) control::useGivenLogs(options, parsed->logs);
    options.preVote = m_preVote;
    options.checkQuorum = m_checkQuorum || m_engine != Raftarium;  // etcd always has it on
    options.quotaBytes = parseSizeInput(m_quota).value_or(0);
    options.snapshotCount = parseCountInput(m_snapshotCount).value_or(0);
    return options;
}

QString NewClusterForm::snapshotPath() const { return pathOfTyped(m_snapshot); }

QString NewClusterForm::validationError() const {
    const control::CreateOptions chosen = options();
    if (chosen.name.empty()) return tr("Enter a name.");
    if (const base::Status name = control::checkClusterName(chosen.name); !name) return gui::say(name.error());
    if (QFileInfo::exists(QString::fromStdString(control::clusterDirectory(chosen.name))))
        return tr("A cluster named %1 already exists. Choose another name, or open the existing cluster under “Saved "
                  "cluster”.")
            .arg(m_name.trimmed());
    const auto quota = parseSizeInput(m_quota);
    if (!quota) return tr("“%1” is not a valid size. Enter a size such as 64 MiB or 2 GiB.").arg(m_quota);
    if (*quota != 0 && *quota < kQuotaMin) return tr("The quota must be at least 1 MiB.");
    const auto count = parseCountInput(m_snapshotCount);
    if (!count || *count > control::kSnapshotCountMax)
        return tr("“%1” is not a valid number of entries. Enter a number such as 1000.").arg(m_snapshotCount);
    if (!m_snapshot.trimmed().isEmpty() && !QFileInfo(snapshotPath()).isFile())
        return tr("The file %1 does not exist.").arg(snapshotPath());
    if (m_engine == Mixed && m_nodes < 2) return tr("A mixed cluster needs at least two nodes.");
    return m_engine == Raftarium ? QString() : m_etcd.whyNotReady();
}

QString NewClusterForm::command() const {
    const control::CreateOptions chosen = options();
    if (!validationError().isEmpty() || !m_preVote || !chosen.checkQuorum || !m_snapshot.trimmed().isEmpty()) return {};
    std::vector<std::string> words{"start",   chosen.name,
                                   "--nodes", std::to_string(chosen.nodes),
                                   "--pace",  std::string(control::paceName(chosen.pace))};
    if (m_engine != Raftarium) words.insert(words.end(), {"--engine", "etcd"});
    if (chosen.etcdNodes != 0) words.insert(words.end(), {"--etcd-nodes", std::to_string(chosen.etcdNodes)});
    if (!chosen.etcdProgram.empty()) words.insert(words.end(), {"--etcd-program", chosen.etcdProgram});
    if (chosen.tls == control::ClientTls::server) words.emplace_back("--tls");
    if (chosen.tls == control::ClientTls::mutual) words.emplace_back("--client-cert-auth");
    if (chosen.quotaBytes != 0) {
        words.emplace_back("--quota-backend-bytes");
        words.push_back(std::to_string(chosen.quotaBytes));
    }
    if (chosen.snapshotCount != 0) {
        words.emplace_back("--snapshot-count");
        words.push_back(std::to_string(chosen.snapshotCount));
    }
    return QString::fromStdString(control::supervisorCommand(words));
}

}  // namespace raftarium::gui
