// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/listing/wal_lines.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/coding.h"
#include "cluster/inspect/listing/request_dump.h"
#include "cluster/server/storage/wal/wal_format.h"
#include "cluster/server/wire/request_text.h"

#include <algorithm>

namespace raftarium::inspect {

namespace {

std::string right(std::string_view text, std::size_t width) {
    return std::string(width - std::min(width, text.size()), ' ') + std::string(text);
}

}  // namespace

EntryLine entryLine(std::string_view data, bool showsSecrets) {
    EntryLine line;
    const auto entry = storage::decodeWalEntry(data);
    if (!entry) {
        line.text = "not decodable";
        return line;
    }
    line.term = entry->term;
    line.index = entry->index;
    if (entry->type != raft::EntryType::normal) {
        line.confChange = true;
        line.text = entry->type == raft::EntryType::confChange ? dumpConfChange(entry->data.view())
                                                               : wire::describeEntry(*entry);
    } else if (entry->data.empty()) {
        line.text = "noop";
    } else {
        RequestDump dump = dumpRequest(entry->data.view(), showsSecrets);
        line.text = std::move(dump.text);
        line.legacy = dump.legacy;
        line.operation = std::move(dump.operation);
    }
    return line;
}

bool EntryLine::isOneOf(const std::vector<std::string>& types) const {
    if (types.empty()) return true;
    return std::any_of(types.begin(), types.end(), [this](const std::string& type) {
        if (type == "ConfigChange") return confChange;
        if (confChange) return false;
        if (type == "Normal") return true;
        if (type == "Request") return legacy;
        if (type == "InternalRaftRequest") return !legacy && text != "noop";
        return operation == type;
    });
}

std::string EntryLine::line() const {
    return right(std::to_string(term), 4) + '\t' + right(std::to_string(index), 10) + '\t' +
           (confChange ? "conf" : "norm") + '\t' + text + '\n';
}

std::string summaryLine(const WalRecordInfo& record, const AnnotatedRecord& annotated) {
    std::string type(annotated.summary.typeName());
    type.resize(17, ' ');
    return right(std::to_string(record.term), 4) + right(std::to_string(record.index), 11) + "  " + type +
           annotated.summary.text.english() + (annotated.result ? "  => " + annotated.result->english() : "");
}

std::string rawLine(const WalRecordInfo& record, const AnnotatedRecord& annotated) {
    std::string line = right(std::to_string(record.sequence), 4) + right(std::to_string(record.offset), 10) +
                       right(std::to_string(record.length), 8) + "  " + base::hexDigits(record.crcStored, 8);
    line += record.crcOk ? "  " : "! ";
    line += record.kindName + std::string(16 - std::min<std::size_t>(15, record.kindName.size()), ' ');
    if (record.kind == WalRecordKind::entry) {
        line += "term " + std::to_string(record.term) + " index " + std::to_string(record.index) + "  ";
    }
    line += annotated.summary.line().english();
    if (annotated.result && (annotated.outcome || annotated.overwritten)) line += "  => " + annotated.result->english();
    if (!record.crcOk) line += "  (computed CRC is " + base::hexDigits(record.crcComputed, 8) + ")";
    return line;
}

nlohmann::json recordJson(const WalRecordInfo& record) {
    nlohmann::json json = {{"segment", record.sequence},
                           {"offset", record.offset},
                           {"length", record.length},
                           {"padding", record.padding},
                           {"type", static_cast<int>(record.kind)},
                           {"kind", record.kindName},
                           {"crc", base::hexDigits(record.crcStored, 8)},
                           {"crcOk", record.crcOk},
                           {"text", record.text.english()},
                           {"data", base::hexBytes(record.dataBytes())}};
    if (!record.crcOk) json["crcComputed"] = base::hexDigits(record.crcComputed, 8);
    if (record.kind == WalRecordKind::entry || record.kind == WalRecordKind::snapshot) {
        json["term"] = record.term;
        json["index"] = record.index;
    }
    if (record.kind == WalRecordKind::state) {
        json["term"] = record.term;
        json["vote"] = base::hexId(record.vote);
        json["commit"] = record.index;
    }
    return json;
}

void addSummaryJson(const WalRecordInfo& record, const AnnotatedRecord& annotated, nlohmann::json& json) {
    json["summaryType"] = annotated.summary.typeName();
    json["summary"] = annotated.summary.text.english();
    if (annotated.result) json["result"] = annotated.result->english();
    if (record.kind == WalRecordKind::entry) json["overwritten"] = annotated.overwritten;
    if (const auto user = record.kind == WalRecordKind::entry ? userOfEntry(record.dataBytes()) : ""; !user.empty())
        json["user"] = base::byteText(user);
    if (const auto& outcome = annotated.outcome) {
        constexpr std::array kOutcomeNames{"applied", "rejected", "unknown"};
        if (annotated.result) json["outcome"] = kOutcomeNames[static_cast<std::size_t>(outcome->kind())];
        if (outcome->changedKeys && outcome->knowsRevision()) {
            json["revision"] = outcome->revision;
        } else if (outcome->changedKeys && outcome->hasRevisionLimit()) {
            json["min_revision"] = outcome->revision;
            json["max_revision"] = outcome->maxRevision;
        }
        if (outcome->deletedKeys > 0) json["deleted"] = outcome->deletedKeys;
        if (outcome->branch != TxnBranch::none) json["succeeded"] = outcome->branch == TxnBranch::success;
        if (!outcome->error.empty()) json["error"] = outcome->error;
    }
}

std::string problemText(const WalProblem& problem) {
    return (problem.unfinished ? "unfinished write: " : "damage: ") + problem.segment + " at offset " +
           std::to_string(problem.offset) + ": " + problem.text.english();
}

nlohmann::json problemJson(const WalProblem& problem) {
    nlohmann::json json = {{"segment", problem.segment},
                           {"offset", problem.offset},
                           {"text", problem.text.english()},
                           {"unfinished", problem.unfinished}};
    if (problem.crcDiffers) {
        json["crcStored"] = base::hexDigits(problem.crcStored, 8);
        json["crcComputed"] = base::hexDigits(problem.crcComputed, 8);
    }
    return json;
}

}  // namespace raftarium::inspect
