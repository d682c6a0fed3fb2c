// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/possible_store.h"

#include "cluster/inspect/outcomes/etcd_quirks.h"
#include "cluster/inspect/outcomes/key_doubts.h"
#include "cluster/server/mvcc/index/key_index.h"
#include "cluster/server/mvcc/txn/txn_walk.h"

#include <algorithm>

namespace raftarium::inspect {
namespace possible {
namespace {

Known known(bool fact) { return fact ? Known::yes : Known::no; }
Known opposite(Known a) { return a == Known::maybe ? a : known(a == Known::no); }
Known both(Known a, Known b) { return a == Known::no || b == Known::yes ? a : b; }
Known either(Known a, Known b) { return opposite(both(opposite(a), opposite(b))); }

// `value` is nullopt if the key does not exist. Of an existing key's version and revisions, only the sign is known.
Known satisfies(const mvcc::Compare& compare, const std::optional<std::string>& value, std::int64_t lease) {
    using enum mvcc::CompareResult;
    std::strong_ordering order = std::strong_ordering::equal;
    if (compare.target == mvcc::CompareTarget::value) {
        if (!value) return Known::no;
        order = std::string_view(*value) <=> compare.value;
    } else if (compare.target == mvcc::CompareTarget::lease) {
        order = lease <=> compare.number;
    } else if (compare.target != mvcc::CompareTarget::unknown) {
        if (value && compare.number > 0) return Known::maybe;
        order = std::int64_t{value ? 1 : 0} <=> compare.number;
    }
    if (compare.result == unknown) return Known::yes;
    if (compare.result == notEqual) return known(std::is_neq(order));
    if (compare.result == equal) return known(std::is_eq(order));
    return known(compare.result == greater ? std::is_gt(order) : std::is_lt(order));
}

}  // namespace
}  // namespace possible

// Plan lists the writes that a request may run. Like etcd, it evaluates all comparisons and checks before any write.
struct PossibleStore::Plan {
    struct Write {
        const mvcc::PutOp* put = nullptr;
        const mvcc::DeleteOp* deletion = nullptr;
        Known runs = Known::yes;
    };
    struct Level {
        std::size_t successLeft = 0;  // the operations of the success branch that have not been visited
        Known runs = Known::yes, holds = Known::yes;
    };

    // Returns whether the next operation of the innermost transaction runs.
    Known nextRuns() {
        if (levels.empty()) return Known::yes;
        Level& level = levels.back();
        if (level.successLeft == 0) return possible::both(level.runs, possible::opposite(level.holds));
        --level.successLeft;
        return possible::both(level.runs, level.holds);
    }
    void require(Known condition, Known runs) {
        isValid = possible::both(isValid, possible::either(condition, possible::opposite(runs)));
    }
    void addPut(const mvcc::PutOp& op, Known runs) {
        if (op.ignoreValue || op.ignoreLease) require(store.keyExists(op.key), runs);
        if (op.lease != 0) require(store.leaseExists(op.lease), runs);
        // Permissions cover the branch that is not taken, too.
        usesDoubtfulLease = usesDoubtfulLease || store.hasDoubtfulKeys(op.lease);
        writes.push_back({&op, nullptr, runs});
    }

    // walkTxn() calls these three.
    base::Status enter(const mvcc::TxnOp& txn) {
        Level level{txn.success.size(), nextRuns()};
        for (const mvcc::Compare& compare : txn.compares)
            level.holds = possible::both(level.holds, store.holds(compare));
        if (levels.empty()) succeeded = level.holds;
        levels.push_back(level);
        return {};
    }
    base::Status visit(const mvcc::Operation& operation, bool /*success*/) {
        const Known runs = nextRuns();
        if (const auto* op = std::get_if<mvcc::PutOp>(&operation.op)) addPut(*op, runs);
        if (const auto* op = std::get_if<mvcc::DeleteOp>(&operation.op)) writes.push_back({nullptr, op, runs});
        if (const auto* op = std::get_if<mvcc::RangeOp>(&operation.op))
            require(store.canRead(*op), mayDropReads && levels.size() == 1 ? possible::both(runs, Known::maybe) : runs);
        return {};
    }
    void leave(const mvcc::TxnOp& /*txn*/, bool /*success*/) { levels.pop_back(); }

    const PossibleStore& store;
    bool mayDropReads = false, usesDoubtfulLease = false;
    Known isValid = Known::yes, succeeded = Known::yes;
    std::vector<Write> writes{};
    std::vector<Level> levels{};
};

// --- What a request finds --------------------------------------------------------------------------------------------

Known PossibleStore::holds(const mvcc::Compare& compare) const {
    const auto doubtful = m_keys.lower_bound(compare.range.key);
    if (doubtful != m_keys.end() && mvcc::contains(compare.range, doubtful->first)) {
        if (!compare.range.end.empty()) return Known::maybe;
        std::optional<Known> all;
        for (const auto& [state, index] : doubtful->second.states) {
            const Known each = possible::satisfies(compare, state.value, state.lease);
            if (each == Known::maybe || all.value_or(each) != each) return Known::maybe;
            all = each;
        }
        return all.value_or(Known::maybe);
    }
    const bool usesMod = compare.target == mvcc::CompareTarget::mod;
    bool isShifted = false;
    if ((usesMod || compare.target == mvcc::CompareTarget::create) && compare.number > m_sharedRevision)
        (void)visitKeys(m_store, compare.range, [&](const mvcc::KeyValueView& kv) {
            isShifted = isShifted || (usesMod ? kv.modRevision : kv.createRevision) > m_sharedRevision;
        });
    const auto result = m_store.readOnlyTxn({{compare}, {}, {}});
    return result && !isShifted ? possible::known(result->succeeded) : Known::maybe;
}

Known PossibleStore::keyExists(std::string_view name) const {
    return holds({mvcc::CompareResult::greater, mvcc::CompareTarget::version, {name, {}}, 0, {}});
}

Known PossibleStore::leaseExists(std::int64_t lease) const {
    return m_doubtfulLeases.contains(lease) ? Known::maybe : possible::known(m_store.lease(lease, 0, false).ok());
}

bool PossibleStore::hasDoubtfulKeys(std::int64_t lease) const {
    const auto names = m_leaseKeys.find(lease);
    return names != m_leaseKeys.end() && std::ranges::any_of(names->second, [this](const std::string& name) {
               const auto key = m_keys.find(name);
               return key != m_keys.end() && key->second.states.size() > 1;
           });
}

Known PossibleStore::canRead(const mvcc::RangeOp& read) const {
    const std::int64_t revision = read.revision;
    if (revision == 0 || m_firstIndex == 0) return possible::known(!readFails(read, m_store));
    if (revision > m_revision.max || (m_compacted.min > 0 && revision < m_compacted.min)) return Known::no;
    return revision > 0 && revision >= m_compacted.max && revision <= m_revision.min ? Known::yes : Known::maybe;
}

Known PossibleStore::canCompact(std::int64_t revision) const {
    if (revision > m_revision.max || (m_compacted.min > 0 && revision <= m_compacted.min)) return Known::no;
    return revision > m_compacted.max && revision <= m_revision.min ? Known::yes : Known::maybe;
}

// --- What a request changes ------------------------------------------------------------------------------------------

PossibleStore::Key& PossibleStore::load(std::string_view name) {
    m_touched.emplace(name);
    const auto [key, isNew] = m_keys.try_emplace(std::string(name));
    if (!isNew) return key->second;
    const auto row = currentRow(m_store, name);
    key->second.states.emplace(row ? State{row->value, row->lease} : State(), 0);
    if (row && row->lease != 0) m_leaseKeys[row->lease].emplace(name);
    return key->second;
}

Known PossibleStore::put(const mvcc::PutOp& op, Known runs) {
    Key& key = load(op.key);
    std::map<State, std::uint64_t> written;
    if (!op.ignoreValue && !op.ignoreLease) {
        written.emplace(State{std::string(op.value), op.lease}, m_index);
    } else {
        for (const auto& [old, index] : key.states)
            if (old.value)
                written.emplace(
                    State{op.ignoreValue ? *old.value : std::string(op.value), op.ignoreLease ? old.lease : op.lease},
                    m_index);
    }
    if (op.lease != 0) m_leaseKeys[op.lease].emplace(op.key);
    if (runs == Known::yes) key.states.clear();
    key.states.merge(written);
    key.isExact = key.isExact && runs == Known::yes;
    return runs;
}

Known PossibleStore::erase(std::string_view name, Known runs, std::int64_t onlyWithLease) {
    Key& key = load(name);
    const auto isDeleted = [onlyWithLease](const auto& each) {
        return each.first.value && (onlyWithLease == 0 || each.first.lease == onlyWithLease);
    };
    if (std::ranges::none_of(key.states, isDeleted)) return Known::no;
    const Known changes = std::ranges::all_of(key.states, isDeleted) ? runs : Known::maybe;
    if (runs == Known::yes) std::erase_if(key.states, isDeleted);
    key.states.emplace(State(), m_index);
    key.isExact = key.states.size() == 1;
    return changes;
}

Known PossibleStore::erase(const mvcc::KeyRange& range, Known runs) {
    std::set<std::string> names;
    (void)visitKeys(m_store, range, [&](const mvcc::KeyValueView& kv) { names.emplace(kv.key); });
    for (auto key = m_keys.lower_bound(range.key); key != m_keys.end() && mvcc::contains(range, key->first); ++key)
        names.insert(key->first);
    Known changes = Known::no;
    for (const std::string& name : names) changes = possible::either(changes, erase(name, runs));
    return changes;
}

Known PossibleStore::revoke(std::int64_t lease, Known runs) {
    std::set<std::string> names = m_leaseKeys[lease];
    if (const auto view = m_store.lease(lease, 0, true)) names.insert(view->keys.begin(), view->keys.end());
    Known changes = Known::no;
    for (const std::string& name : names) changes = possible::either(changes, erase(name, runs, lease));
    if (runs == Known::yes) {
        m_leaseKeys.erase(lease);
        m_doubtfulLeases.erase(lease);
    } else {
        m_doubtfulLeases.insert(lease);
    }
    return changes;
}

Known PossibleStore::write(const Plan& plan, Known applied) {
    Known changes = Known::no;
    for (const Plan::Write& each : plan.writes) {
        const Known runs = possible::both(applied, each.runs);
        if (runs == Known::no) continue;
        changes = possible::either(changes, each.put ? put(*each.put, runs) : erase(each.deletion->range, runs));
    }
    return changes;
}

PossibleStore::Effect PossibleStore::add(std::uint64_t index, const mvcc::Request& request,
                                         const Admission& admission) {
    m_index = index;
    if (m_firstIndex == 0) {
        m_revision = {m_store.revision(), m_store.revision()};
        m_compacted = {m_store.compactRevision(), m_store.compactRevision()};
    }
    const auto* grant = std::get_if<mvcc::LeaseGrantOp>(&request);
    const auto* revocation = std::get_if<mvcc::LeaseRevokeOp>(&request);
    const auto* compaction = std::get_if<mvcc::CompactOp>(&request);
    const bool isValidGrant = grant != nullptr && grant->ttlSeconds <= kMaxLeaseTtlSeconds;

    Plan plan{*this, admission.mayDropReads};
    if (const auto* op = std::get_if<mvcc::PutOp>(&request)) plan.addPut(*op, Known::yes);
    if (const auto* op = std::get_if<mvcc::DeleteOp>(&request)) plan.writes.push_back({nullptr, op});
    if (const auto* op = std::get_if<mvcc::RangeOp>(&request)) plan.isValid = canRead(*op);
    if (const auto* txn = std::get_if<mvcc::TxnOp>(&request)) (void)mvcc::walkTxn(*txn, plan);
    if (grant) plan.isValid = isValidGrant ? possible::opposite(leaseExists(grant->id)) : Known::no;
    if (compaction) plan.isValid = canCompact(compaction->revision);
    if (revocation) {
        plan.isValid = leaseExists(revocation->id);
        plan.usesDoubtfulLease = hasDoubtfulKeys(revocation->id);
    }
    Known passes = admission.needsLeaseKeys && plan.usesDoubtfulLease ? Known::maybe : admission.passes;
    if (m_revision.max >= m_lastRevision) passes = possible::both(passes, Known::maybe);
    Effect effect{possible::both(passes, plan.isValid), plan.succeeded};
    if (effect.applied == Known::no) return effect;

    effect.wouldChangeKeys = std::ranges::any_of(plan.writes, [this](const Plan::Write& each) {
        return each.runs == Known::yes && (each.put || keyExists(each.deletion->range.key) == Known::yes) &&
               (each.put || mvcc::contains(each.deletion->range, each.deletion->range.key));
    });
    // Once a grant or a revocation passes, it no longer matters whether the lease existed.
    effect.changesKeys = revocation ? revoke(revocation->id, passes) : write(plan, effect.applied);
    if (grant && passes == Known::yes) m_doubtfulLeases.erase(grant->id);
    if (grant && passes == Known::maybe) m_doubtfulLeases.insert(grant->id);
    if (compaction) m_compacted.max = std::max(m_compacted.max, compaction->revision);
    if (compaction && effect.applied == Known::yes) m_compacted.min = compaction->revision;
    if (effect.changesKeys == Known::maybe) m_sharedRevision = std::min(m_sharedRevision, m_revision.min);
    if (effect.changesKeys == Known::yes) ++m_revision.min;
    if (effect.changesKeys != Known::no) ++m_revision.max;

    effect.isExact = effect.applied == Known::yes && effect.changesKeys != Known::maybe;
    for (const std::string& name : std::exchange(m_touched, {})) {
        const auto key = m_keys.find(name);
        effect.isExact = effect.isExact && key->second.states.size() == 1;
        if (key->second.isExact) m_keys.erase(key);
    }
    if (m_firstIndex == 0 && (!m_keys.empty() || !m_doubtfulLeases.empty() || m_compacted.min < m_compacted.max ||
                              m_revision.min < m_revision.max))
        m_firstIndex = index;
    return effect;
}

void PossibleStore::clear() {
    m_firstIndex = 0;
    m_sharedRevision = INT64_MAX;
    m_keys.clear();
    m_leaseKeys.clear();
    m_doubtfulLeases.clear();
}

std::vector<KeyDoubt> PossibleStore::doubts() const {
    std::vector<KeyDoubt> all;
    for (const auto& [name, key] : m_keys) {
        const auto row = currentRow(m_store, name);
        const std::optional<std::string> replayed = row ? std::optional(row->value) : std::nullopt;
        KeyDoubt doubt{name};
        // States that differ only in their lease are next to each other.
        for (const auto& [state, index] : key.states)
            if (state.value != replayed && (doubt.others.empty() || doubt.others.back().value != state.value))
                doubt.others.push_back({state.value, index});
        std::ranges::stable_sort(doubt.others, std::greater(), &KeyDoubt::State::entryIndex);
        if (!doubt.others.empty()) all.push_back(std::move(doubt));
    }
    return all;
}

}  // namespace raftarium::inspect
