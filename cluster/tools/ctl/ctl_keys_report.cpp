// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/tools/ctl/ctl_keys_report.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/coding.h"
#include "cluster/control/keys/value_excerpts.h"
#include "cluster/control/plan/plan_text.h"
#include "cluster/control/store/key_file.h"

#include <absl/strings/str_join.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>

namespace raftarium::tools {
namespace {

using ReportJson = nlohmann::ordered_json;

constexpr std::array<const char*, control::kWriteKinds> kJsonActions{
    "create",  "overwrite", "delete",        "unchanged", "exists",
    "changed", "undecided", "unknown_value", "leased",    "unchecked"};
constexpr std::array<const char*, control::kWriteOutcomes> kJsonOutcomes{"not_written", "written", "conflict",
                                                                         "unknown"};

std::vector<std::string> notesOfReport(const KeysReport& report) {
    std::vector<std::string> notes;
    for (const base::Text& note : control::notesOf(report.plan, !report.dryRun)) notes.push_back(note.english());
    const control::WriteCounts counts = report.plan.counts();
    if (counts.of(control::WriteKind::undecided) > 0)
        notes.emplace_back("To write the doubtful values anyway, add --include-uncertain.");
    if (counts.of(control::WriteKind::leased) > 0)
        notes.emplace_back("To write the keys that had a lease, add --include-leased.");
    if (counts.of(control::WriteKind::exists) > 0)
        notes.emplace_back("To replace the keys that already exist, add --overwrite.");
    return notes;
}

std::string valuesTextOfStep(const control::WriteStep& step, bool showsSecrets) {
    constexpr std::size_t kMaxValueBytes = 60;
    const keys::ValueExcerpts values = keys::valueExcerpts(step, kMaxValueBytes, showsSecrets);
    return (values.chosen ? " = " + values.chosen->english() : "") +
           (values.current ? ", currently " + values.current->english() : "");
}

void addValuesOfStep(const control::WriteStep& step, bool showsSecrets, ReportJson& row) {
    if (!showsSecrets && keys::hidesValues(step)) {
        row["values_hidden"] = true;
        return;
    }
    if (const auto& value = step.chosenState().value) control::bytesField("value", *value).addTo(row);
    if (const auto& value = step.currentValue()) control::bytesField("current_value", *value).addTo(row);
}

}  // namespace

std::string KeysReport::text() const {
    const std::vector<control::PlanTotal> totals = control::totalsOf(plan, !dryRun);
    std::size_t width = 0;
    for (const control::PlanTotal& total : totals) width = std::max(width, total.label.english().size());
    const auto line = [width](const base::Text& label, const std::string& rest) {
        std::string padded = label.english();
        padded.resize(std::max(width, padded.size()) + 2, ' ');
        return padded + rest + "\n";
    };

    std::string out = "Target: " + (localCluster.empty() ? "" : "local cluster " + localCluster + " at ") +
                      absl::StrJoin(endpoints, ",") + " (cluster ID " + base::hexId(plan.clusterId) + ")\n";
    if (plan.format) out += control::formatText(*plan.format).english() + "\n";
    out += "\n";
    const std::size_t headingBytes = out.size();
    for (const control::WriteStep& step : plan.steps) {
        if (step.outcome == control::WriteOutcome::written) continue;
        const control::WriteKind kind = plan.kindOf(step);
        out += line(dryRun ? control::plannedText(plan, kind) : control::outcomeText(plan, kind, step.outcome),
                    (step.sourceKey.empty() ? "" : base::byteText(step.sourceKey) + " -> ") + base::byteText(step.key) +
                        (dryRun ? valuesTextOfStep(step, showsSecrets) : ""));
    }
    if (out.size() > headingBytes) out += "\n";
    for (const control::PlanTotal& total : totals)
        out += line(total.label, std::to_string(total.keys) + (total.keys == 1 ? " key" : " keys"));
    for (const std::string& note : notesOfReport(*this)) out += note + "\n";
    if (dryRun) out += "This was a dry run, so nothing was written.\n";
    return out;
}

std::string KeysReport::json() const {
    ReportJson out{{"endpoints", endpoints}, {"cluster_id", base::hexId(plan.clusterId)}, {"dry_run", dryRun}};
    if (!localCluster.empty()) out["cluster"] = localCluster;
    if (plan.format) out["format"] = plan.format->english();
    if (result.revision != 0) out["revision"] = result.revision;
    ReportJson keys = ReportJson::array(), totals = ReportJson::object();
    for (const control::WriteStep& step : plan.steps) {
        const control::WriteKind kind = plan.kindOf(step);
        const char* const action = kJsonActions[static_cast<std::size_t>(kind)];
        const char* const outcome =
            control::isWritten(kind) ? kJsonOutcomes[static_cast<std::size_t>(step.outcome)] : "skipped";
        ReportJson& row = keys.emplace_back(ReportJson::object());
        control::bytesField("key", step.key).addTo(row);
        if (!step.sourceKey.empty()) control::bytesField("source", step.sourceKey).addTo(row);
        row["action"] = action;
        if (step.isDoubtful()) row["certain"] = false;
        if (dryRun)
            addValuesOfStep(step, showsSecrets, row);
        else
            row["outcome"] = outcome;
        const char* const group = dryRun ? action : outcome;
        totals[group] = totals.value(group, std::size_t{0}) + 1;
    }
    out["keys"] = std::move(keys);
    out["totals"] = std::move(totals);
    out["notes"] = notesOfReport(*this);
    if (!result.status) out["error"] = result.status.error().text;
    return out.dump(-1, ' ', false, ReportJson::error_handler_t::replace) + "\n";
}

}  // namespace raftarium::tools
