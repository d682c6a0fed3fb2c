// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/changes/change_recovery.h"

#include "cluster/control/store/many_keys.h"
#include "cluster/keys/key_exporter.h"
#include "gui/session/files/private_file.h"
#include "gui/session/models/text/byte_text.h"
#include "gui/session/models/text/say.h"
#include "gui/session/models/text/typed_path.h"

namespace raftarium::gui {

void ChangeRecovery::exportTo(const QString& file, int format) {
    if (!m_changes || !m_changes->ready()) return;
    using Outcome = std::pair<QString, QStringList>;
    m_task.start(
        [path = pathOfTyped(file), format, set = m_changes->listing()->set,
         selected = m_changes->rows()->selected()](const inspect::ProgressCallback& progress) -> base::Result<Outcome> {
            makeOfferedFolder(path);
            QSaveFile out(path);
            const auto failure = [&] {
                return base::Error{base::Errc::ioError,
                                   tr("Cannot write %1: %2").arg(path, out.errorString()).toStdString()};
            };
            if (!openPrivateFile(out)) return failure();
            keys::KeyExporter exporter(static_cast<keys::KeyExporter::Format>(format), [&](const std::string& text) {
                return out.write(text.data(), std::ssize(text)) < 0 ? failure() : base::Status();
            });
            for (std::size_t i = 0; i < selected.size(); ++i) {
                if (!progress({inspect::LoadPhase::readingDatabase, i, selected.size()}))
                    return inspect::loadCanceled();
                if (auto added = exporter.add(*set, set->changes[selected[i]]); !added) return added.error();
            }
            if (!exporter.finish() || (exporter.count() > 0 && !out.commit())) return failure();
            const auto count = static_cast<int>(selected.size());
            Outcome outcome{tr("Exported %1 of %Ln keys", nullptr, count).arg(exporter.count()),
                            {exporter.count() > 0 ? path : tr("No file was written.")}};
            for (const base::Text& note : exporter.notes()) outcome.second << say(note);
            return outcome;
        },
        [this](const Outcome& outcome) { emit finished(outcome.first, outcome.second.join(QStringLiteral("\n\n"))); });
}

void ChangeRecovery::prepareRestore() {
    showPlan({});
    if (!m_changes || !m_changes->ready()) return;
    m_servers = m_changes->store()->source()->session()->api()->clientOptions();
    m_task.start(
        [servers = m_servers, set = m_changes->listing()->set,
         selected = m_changes->rows()->selected()](const inspect::ProgressCallback& progress) {
            return keys::RestorePlan::prepare(*client::EtcdClient::create(servers), *set, selected, progress);
        },
        [this](keys::RestorePlan plan) { showPlan(std::move(plan)); });
}

void ChangeRecovery::previewChosen(KeyTree* tree, double revision) {
    using enum keys::RestorePlan::Step::Kind;
    showPlan({});
    m_task.start(
        [servers = tree->source()->session()->api()->clientOptions(),
         action = control::PutBackKeys{tree->choice().sets(), static_cast<std::int64_t>(revision)}](
            const inspect::ProgressCallback&) {
            return control::planPutBack(*client::EtcdClient::create(servers), action);
        },
        [this](const std::vector<client::KeyWrite>& writes) {
            keys::RestorePlan plan;
            for (const client::KeyWrite& write : writes)
                plan.steps.push_back({!write.value ? remove : write.modRevision == 0 ? create : overwrite, write});
            showPlan(std::move(plan));
            m_plan = {};
        });
}

void ChangeRecovery::showPlan(keys::RestorePlan plan) {
    using Step = keys::RestorePlan::Step;
    const QStringList actions{tr("Recreate"),
                              tr("Overwrite"),
                              tr("Delete"),
                              tr("Skip: already restored"),
                              tr("Skip: changed since B"),
                              tr("Skip: earlier value unknown")};
    std::vector<RestoreRow> rows(plan.steps.size());
    std::ranges::transform(plan.steps, rows.begin(), [&](const Step& step) {
        return RestoreRow{step.writes() && step.terminating  ? tr("Restore, but marked for deletion")
                          : step.writes() && step.losesLease ? tr("Recreate without its lease")
                                                             : actions[static_cast<int>(step.kind)],
                          textOfBytes(step.write.key), step.writes(), step.kind == Step::Kind::remove};
    });
    QStringList totals;
    for (int kind = 0; kind < actions.size(); ++kind)
        if (const auto count = std::ranges::count(plan.steps, static_cast<Step::Kind>(kind), &Step::kind))
            totals << QStringLiteral("%1 (%L2)").arg(actions[kind]).arg(count);
    m_totals = totals.join(QStringLiteral(" · "));
    m_steps.show(std::move(rows));
    m_plan = std::move(plan);
    emit planChanged();
}

// The list is not refreshed. With a later B, the recovered keys would count as added, and a retry would delete them.
void ChangeRecovery::restore() {
    m_task.run([servers = m_servers, plan = std::exchange(m_plan, {})](
                   const inspect::ProgressCallback& progress) { return plan.apply(servers, progress); },
               [this](const base::Result<std::size_t>& written) {
                   if (written)
                       emit finished(tr("Restore complete"), m_totals);
                   else
                       emit finished(tr("The restore was interrupted"),
                                     say(written.error()) + QStringLiteral("\n\n") +
                                         tr("Click Restore… again to see which keys are left."));
               });
}

}  // namespace raftarium::gui
