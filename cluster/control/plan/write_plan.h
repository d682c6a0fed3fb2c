// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A WritePlan lists what an import, a copy, a move or a restore would do to each key, so that the user can review it.
// It goes through three stages:
//   1. A source lists the wanted state of each key (plan_sources.h, and keys/restore_plan.h for old files).
//   2. compareWithCluster() reads those keys in the target cluster (plan_comparison.h). This is the preview.
//   3. writePlan() writes each key only if it is still as the preview saw it (plan_writer.h).
#pragma once

#include "cluster/common/base/text.h"

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::control {

// Only the first three kinds are written.
enum class WriteKind : std::uint8_t {
    create,
    overwrite,
    remove,
    unchanged,     // the key already has the wanted state
    exists,        // the key exists, and the plan does not overwrite
    changed,       // the key differs from WriteStep::expected, and the plan does not overwrite
    undecided,     // the key has several possible states, and the user has not chosen one
    unknownValue,  // no file has the value
    leased,        // the key had a lease. Without one, a lock or a registration would never expire
    unchecked,     // by the user
};
inline constexpr std::size_t kWriteKinds = 10;
constexpr bool isWritten(WriteKind kind) { return kind <= WriteKind::remove; }

enum class WriteOutcome : std::uint8_t {
    notWritten,
    written,
    conflict,  // another client changed the key, or the source of its move, after the preview
    unknown,   // the request was sent, but no response says whether it took effect
};
inline constexpr std::size_t kWriteOutcomes = 4;

struct WantedState {
    std::optional<std::string> value{};  // nullopt if the key should not exist
    std::uint64_t entryIndex = 0;        // the WAL entry that it comes from; 0 if there is none
    bool isCurrent = false;              // the target already has this state
};

struct WriteStep {
    bool isDoubtful() const { return !others.empty() || mayBeUnknown; }
    const std::optional<std::string>& currentValue() const {
        return wanted.isCurrent ? wanted.value : otherCurrentValue;
    }
    const WantedState& chosenState() const { return choice.value_or(0) == 0 ? wanted : others[*choice - 1]; }

    std::string key;
    WantedState wanted{};
    std::vector<WantedState> others{};      // less likely states, if the files do not prove `wanted`
    std::optional<std::uint32_t> choice{};  // of a doubtful key: 0 for `wanted`, and 1 for the first of `others`
    bool mayBeUnknown = false;              // the key may also have had a state that no file records
    bool valueUnknown = false;
    std::optional<bool> isChecked{};  // the user's choice, which overrides WritePlan::includesLeased

    std::string sourceKey{};                // of a copy or a move
    std::int64_t sourceRevision = 0;        // the mod revision in the source; 0 if it is unknown
    std::int64_t lease = 0;                 // in the source. Only a move attaches it
    std::int64_t deletedAt = 0;             // in the source, if it is known
    std::optional<std::string> expected{};  // a value in the target that may be replaced even without `overwrite`

    // compareWithCluster() sets the next four. Without a mod revision, the write is unconditional.
    std::optional<std::int64_t> modRevision{};       // 0 if the key does not exist
    std::optional<std::string> otherCurrentValue{};  // the target's value, if it has one that differs from `wanted`
    bool isReplaceable = true;
    bool targetHasLease = false;

    WriteOutcome outcome = WriteOutcome::notWritten;
};

struct WriteCounts {
    std::size_t of(WriteKind kind) const { return kinds[static_cast<std::size_t>(kind)]; }
    std::size_t of(WriteOutcome outcome) const { return outcomes[static_cast<std::size_t>(outcome)]; }
    std::size_t writes() const { return of(WriteKind::create) + of(WriteKind::overwrite) + of(WriteKind::remove); }

    std::array<std::size_t, kWriteKinds> kinds{};
    std::array<std::size_t, kWriteOutcomes> outcomes{};  // of the steps that the plan writes
};

struct WritePlan {
    // A move keeps the source's lease, and a restore the target's. The others leave the key without a lease.
    enum class Operation : std::uint8_t { import, copy, move, restore };

    WriteKind kindOf(const WriteStep& step) const;
    WriteCounts counts() const;
    bool losesLease(const WriteStep& step) const;  // the key had a lease in the source, and gets none
    void sortSteps();                              // by key. Of several steps for one key, the last one is kept

    Operation operation = Operation::import;
    bool overwrite = false;              // may change between the preview and the write
    bool includesLeased = false;         // likewise
    bool ignoresDoubts = false;          // likewise
    bool undoesChanges = false;          // the steps have `expected` states, so a key that differs is `changed`
    bool expectsKeys = false;            // a missing key differs from its `expected` value too
    bool valuesOmitted = false;          // the file looks like the output of --keys-only
    std::vector<WriteStep> steps{};      // in key order
    std::vector<base::Text> notes{};     // from the source
    std::vector<base::Text> doubts{};    // about the source as a whole. They prevent all writes
    std::optional<base::Text> format{};  // of an imported file
    std::uint64_t clusterId = 0;         // of the target, once it has been compared
};

}  // namespace raftarium::control
