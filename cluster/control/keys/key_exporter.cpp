// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/keys/key_exporter.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/control/store/key_file.h"
#include "cluster/inspect/database/row_comparison.h"

#include <nlohmann/json.hpp>

namespace raftarium::keys {
namespace {

// Returns the fields that mark a row as doubtful, with a leading comma.
std::string doubtFields(const inspect::KeyDoubt& doubt) {
    nlohmann::json states = nlohmann::json::array();
    for (const auto& [value, index] : doubt.others) {
        nlohmann::json state = nlohmann::json::object();
        if (value)
            control::bytesField("value", *value).addTo(state);
        else
            state["deleted"] = true;
        if (index != 0) state["index"] = index;
        states.push_back(std::move(state));
    }
    if (doubt.mayBeUnknown) states.push_back(nlohmann::json::object({{"value_unknown", true}}));
    return R"(,"certain":false,"other_values":)" + states.dump();
}

}  // namespace

base::Status KeyExporter::add(std::string_view key, std::string_view value, std::int64_t lease) {
    const auto added = addKey(key, value, lease, {}, std::nullopt);
    return added ? base::Status() : added.error();
}

base::Result<std::optional<inspect::KeyDoubt>> KeyExporter::add(const inspect::ChangeSet& set,
                                                                const inspect::KeyChange& change) {
    if (!change.recovered) {
        if (auto skipped = skipUnknown(change.key); !skipped) return skipped.error();
        return std::optional<inspect::KeyDoubt>();
    }
    const inspect::StoreHistory& history = set.ownerOfRecovered(change);
    const auto value = history.value(*change.recovered);
    if (!value) return value.error();
    const inspect::HistoryVersion* lastPut = m_format == Format::json ? nullptr : set.lastPutOf(change);
    const auto laterValue = lastPut && lastPut != change.recovered ? set.newer->value(*lastPut) : std::string();
    if (!laterValue) return laterValue.error();
    auto doubt = set.doubtOf(change);
    if (!doubt) return doubt.error();
    const auto added = addKey(change.key, *value, history.lease(*change.recovered), *laterValue, *doubt);
    if (!added) return added.error();
    if (*added && !change.recoveredIsAtA) ++m_lastKnown;
    countTerminating(*value);
    return doubt;
}

base::Status KeyExporter::add(const control::WriteStep& step) {
    if (!step.wanted.value) {
        if (step.valueUnknown) return skipUnknown(step.key);
        if (!step.isDoubtful()) return {};
        if (++m_maybeAbsent <= inspect::kMaxListedKeys + 1) m_firstMaybeAbsent.push_back(step.key);
        return skipDoubtful(step.key);
    }
    std::optional<inspect::KeyDoubt> doubt;
    if (step.isDoubtful()) doubt = inspect::KeyDoubt{step.key, {}, step.mayBeUnknown};
    for (const control::WantedState& other : step.others) doubt->others.push_back({other.value, other.entryIndex});
    countTerminating(*step.wanted.value);
    const auto added = addKey(step.key, *step.wanted.value, step.lease, {}, doubt);
    return added ? base::Status() : added.error();
}

void KeyExporter::countTerminating(std::string_view recoveredValue) {
    if (m_format == Format::json && inspect::isTerminating(recoveredValue)) ++m_terminating;
}

base::Status KeyExporter::skipUnknown(std::string_view key) {
    if (++m_withoutValue <= inspect::kMaxListedKeys + 1) m_firstWithoutValue.emplace_back(key);
    return writeOmission(key, "unknown");
}

// The name is escaped to ASCII, because some YAML parsers end a comment at a Unicode line separator.
base::Status KeyExporter::writeOmission(std::string_view key, const std::string& reason) {
    m_omitsKeys = true;
    if (m_format == Format::json) return {};
    return m_sink("# Left out, because its value is " + reason + ": " +
                  nlohmann::json(base::byteText(key)).dump(-1, ' ', true, nlohmann::json::error_handler_t::replace) +
                  "\n");
}

base::Result<bool> KeyExporter::addKey(std::string_view key, std::string_view value, std::int64_t lease,
                                       std::string_view laterValue, const std::optional<inspect::KeyDoubt>& doubt) {
    if (m_format == Format::json) {
        std::string line = control::keyFileLine(key, value, lease);
        if (doubt) line.insert(line.rfind('}'), doubtFields(*doubt));
        if (auto written = m_sink(line); !written) return written.error();
    } else if (!m_manifest.add(key, value, {laterValue, doubt.has_value()})) {
        return false;
    }
    ++m_count;
    if (doubt && ++m_doubtful <= inspect::kMaxListedKeys + 1) m_firstDoubtful.emplace_back(key);
    return true;
}

base::Status KeyExporter::finish(bool sourceIsIncomplete) const {
    if (m_format != Format::json) return m_manifest.write(m_sink);
    return m_omitsKeys || sourceIsIncomplete ? m_sink("{\"header\":{\"incomplete\":true}}\n") : base::Status();
}

base::Text KeyExporter::withoutValueNote() const {
    return {RAFTARIUM_TEXT("History",
                           "Skipped {0} of the keys, because their values are older than the known "
                           "history. An older backup may have them: {1}"),
            {m_withoutValue, inspect::keyListText(m_firstWithoutValue)}};
}

base::Text KeyExporter::maybeAbsentNote() const {
    return {RAFTARIUM_TEXT("History",
                           "The file lacks {0} of the doubtful keys, because they may not have existed. "
                           "Restore shows what is known about them: {1}"),
            {m_maybeAbsent, inspect::keyListText(m_firstMaybeAbsent)}};
}

std::vector<base::Text> KeyExporter::doubtfulNotes() const {
    if (m_doubtful == 0) return {};
    std::vector<base::Text> notes;
    notes.push_back({RAFTARIUM_TEXT("History", "The value of {0} of the exported keys is doubtful: {1}"),
                     {m_doubtful, inspect::keyListText(m_firstDoubtful)}});
    notes.push_back({m_format == Format::json
                         ? RAFTARIUM_TEXT("History",
                                          "Each doubtful value is a guess. The file marks it with \"certain\":false, "
                                          "and lists any other values that are known.")
                         : RAFTARIUM_TEXT("History",
                                          "Each doubtful object is a guess. YAML can only mark it with a comment, "
                                          "which kubectl ignores, so review these objects before you apply the file."),
                     {}});
    return notes;
}

// JSON marks a doubtful value in a way that Import honors.
std::vector<base::Text> KeyExporter::doubts() const {
    std::vector<base::Text> doubts = m_format == Format::json ? std::vector<base::Text>() : doubtfulNotes();
    if (m_withoutValue > 0) doubts.push_back(withoutValueNote());
    if (m_maybeAbsent > 0) doubts.push_back(maybeAbsentNote());
    return doubts;
}

std::vector<base::Text> KeyExporter::notes() const {
    std::vector<base::Text> notes = m_manifest.notes();
    if (m_withoutValue > 0) notes.push_back(withoutValueNote());
    if (m_lastKnown > 0)
        notes.push_back({RAFTARIUM_TEXT("History",
                                        "Exported the last known value for {0} of the keys, because they did not exist "
                                        "at the starting revision, or their value there is unknown."),
                         {m_lastKnown}});
    notes.append_range(doubtfulNotes());
    if (m_maybeAbsent > 0) notes.push_back(maybeAbsentNote());
    if (m_terminating > 0)
        notes.push_back({RAFTARIUM_TEXT("History",
                                        "Kubernetes had already marked {0} of the objects for deletion, and would "
                                        "delete them again. Start at an earlier revision, or export YAML."),
                         {m_terminating}});
    return notes;
}

}  // namespace raftarium::keys
