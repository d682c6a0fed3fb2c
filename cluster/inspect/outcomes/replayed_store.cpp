// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/replayed_store.h"

#include "cluster/auth/request_access.h"
#include "cluster/base/api_error.h"
#include "cluster/inspect/database/member_database.h"
#include "cluster/mvcc/side_work.h"

#include <algorithm>
#include <future>

namespace raftarium::inspect {
namespace {

constexpr auto kInvalidRequestOutcome = static_cast<std::uint8_t>(base::ApiError::count_);

// Lets the store read rows on a second thread while it builds the key index.
class IndexingThread final : public mvcc::SideWork {
public:
    explicit IndexingThread(DatabaseFile& database) : m_database(database) {}
    void begin(std::function<void()> work) override { m_work = std::async(std::move(work)); }
    void wait() override {
        m_work.get();
        m_database.reportProgress();
    }

private:
    DatabaseFile& m_database;
    std::future<void> m_work;
};

mvcc::StoreOptions replayStoreOptions(DatabaseFile* database) {
    mvcc::StoreOptions options;
    if (database != nullptr) options.sideWork = [database] { return std::make_unique<IndexingThread>(*database); };
    options.quotaBytes = -1;  // a quota changes only responses; the NOSPACE alarm in the log is what rejects writes
    return options;
}

// Returns the transaction without its reads, or nullopt if it has a nested transaction.
std::optional<mvcc::Request> onlyWritesOf(const mvcc::TxnOp& txn, bool withLeases) {
    mvcc::TxnOp writes{txn.compares, {}, {}};
    for (const auto branch : {&mvcc::TxnOp::success, &mvcc::TxnOp::failure}) {
        for (const mvcc::Operation& operation : txn.*branch) {
            if (std::holds_alternative<mvcc::NestedTxn>(operation.op)) return std::nullopt;
            if (const auto* deletion = std::get_if<mvcc::DeleteOp>(&operation.op))
                (writes.*branch).push_back({*deletion});
            if (const auto* put = std::get_if<mvcc::PutOp>(&operation.op)) {
                mvcc::PutOp plain = *put;
                plain.prevKv = false;
                if (!withLeases) plain.lease = 0;
                (writes.*branch).push_back({plain});
            }
        }
    }
    return mvcc::Request(std::move(writes));
}

}  // namespace

ReplayedStore::ReplayedStore(DatabaseFile* database)
    : m_backend(database), m_store(m_backend, replayStoreOptions(database)), m_users(m_backend, {}) {}

base::Status ReplayedStore::open() {
    if (auto opened = m_store.open(); !opened) return opened;
    m_clusterVersion = m_backend.get(mvcc::Bucket::cluster, "clusterVersion").value_or("");
    m_startIndex = m_store.consistentIndex();
    m_startRevision = m_store.revision();
    m_startCompactRevision = m_store.compactRevision();
    return m_users.open();
}

// etcd drops a transaction's reads if no client waits for them, so they cannot fail it. Up to 3.5.29 and 3.6.10, it
// also checks no permissions for a put's previous value or lease, or for a nested transaction. The files do not record
// the patch release, so this function keeps the write where it can.
base::Result<mvcc::Response> ReplayedStore::applyAsEtcd(const raft::Entry& entry, const wire::DecodedRequest& request) {
    const auto& txn = std::get<mvcc::TxnOp>(request.store);
    const auto readFails = [this](const mvcc::Operation& operation) {
        const auto* read = std::get_if<mvcc::RangeOp>(&operation.op);
        return read != nullptr && read->revision > 0 &&
               (read->revision < m_store.compactRevision() || read->revision > m_store.revision());
    };
    if (std::ranges::none_of(txn.success, readFails) && std::ranges::none_of(txn.failure, readFails) &&
        auth::checkRequest(m_users, request.caller, request.store, m_store))
        return m_store.apply(entry.index, entry.term, request.store);
    const auto checked = onlyWritesOf(txn, false), applied = onlyWritesOf(txn, true);
    const bool permitted = checked && auth::checkRequest(m_users, request.caller, *checked, m_store);
    if (permitted || !checked) m_lastAmbiguous = entry.index;
    if (permitted && applied) return m_store.apply(entry.index, entry.term, *applied);
    return auth::applyIfPermitted(m_users, request.caller, request.store, entry.index, entry.term, m_store);
}

bool ReplayedStore::someEtcdPermits(const auth::Caller& caller, const mvcc::Request& request) const {
    const auto* txn = std::get_if<mvcc::TxnOp>(&request);
    if (txn == nullptr) return false;
    const auto checked = onlyWritesOf(*txn, false);
    return !checked || auth::checkRequest(m_users, caller, *checked, m_store);
}

base::Result<mvcc::Response> ReplayedStore::applyRequest(const raft::Entry& entry,
                                                         const wire::DecodedRequest& request) {
    using Kind = wire::DecodedRequest::Kind;
    if (request.kind == Kind::clusterVersion) m_clusterVersion = request.clusterVersion;
    // Up to 3.5, raising NOSPACE replaces the code that checks permissions, until the member restarts.
    if (request.kind == Kind::store && (m_lax & kLaxNoSpace) != 0 && m_store.noSpaceRaised() &&
        minorVersionOf(m_clusterVersion) <= 5 && !auth::checkRequest(m_users, request.caller, request.store, m_store)) {
        auto response = m_store.apply(entry.index, entry.term, request.store);
        if (response && !std::holds_alternative<mvcc::RangeOp>(request.store)) m_lastAmbiguous = entry.index;
        return response;
    }
    if (request.kind == Kind::store && (m_lax & kLaxTxn) != 0 && std::holds_alternative<mvcc::TxnOp>(request.store) &&
        minorVersionOf(m_clusterVersion) <= 6)
        return applyAsEtcd(entry, request);
    if (request.kind == Kind::store)
        return auth::applyIfPermitted(m_users, request.caller, request.store, entry.index, entry.term, m_store);
    if (request.kind == Kind::unsupported)
        return base::sayError(
            base::Errc::unimplemented,
            {RAFTARIUM_TEXT("Offline", "entry {0} has a request type from a later version of etcd"), {entry.index}});
    if (request.kind == Kind::users) {
        if (auto done = m_users.apply(request.users, request.caller, {entry.index, 0}); !done) return done.error();
    }
    return mvcc::Response();
}

base::Status ReplayedStore::apply(const raft::Entry& entry) {
    if (!m_backend.status()) return m_backend.status();
    StoredOutcome outcome;
    if (entry.type == raft::EntryType::normal) {
        const wire::DecodedRequest& request = m_decoder.decode(entry.data.view());
        const auto response = applyRequest(entry, request);
        outcome.isAmbiguous = m_lastAmbiguous == entry.index;
        outcome.revokes = std::holds_alternative<mvcc::LeaseRevokeOp>(request.store);
        if (!response) {
            const base::Error& error = response.error();
            if (error.api == 0 && error.code != base::Errc::invalidArgument) return error;
            outcome.error = error.api != 0 ? static_cast<std::uint8_t>(error.api) : kInvalidRequestOutcome;
        } else if (const auto* txn = std::get_if<mvcc::TxnResult>(&*response)) {
            outcome.branch = txn->succeeded ? TxnBranch::success : TxnBranch::failure;
        } else if (const auto* deletion = std::get_if<mvcc::DeleteResult>(&*response)) {
            m_deletions.push_back(
                {static_cast<std::uint32_t>(m_outcomes.size()), static_cast<std::uint32_t>(deletion->deleted)});
        }
    }
    m_store.setConsistent(entry.index, entry.term);
    outcome.newRevisions = static_cast<std::uint32_t>(m_store.revision() - m_startRevision);
    m_outcomes.push_back(outcome);
    return m_backend.status();
}

bool ReplayedStore::applyOutsideLog(const mvcc::Request& request) {
    return m_store.apply(m_store.consistentIndex() + 1, m_store.consistentTerm(), request).ok();
}

base::Status ReplayedStore::copyUsersFrom(ReplayedStore& other) {
    for (const mvcc::Bucket bucket : {mvcc::Bucket::auth, mvcc::Bucket::authUsers, mvcc::Bucket::authRoles}) {
        std::vector<std::string> names;
        m_backend.scan(bucket, {}, {}, [&](std::string_view name, std::string_view) {
            names.emplace_back(name);
            return true;
        });
        for (const std::string& name : names) m_backend.remove(bucket, name);
        other.m_backend.scan(bucket, {}, {}, [&](std::string_view name, std::string_view row) {
            m_backend.put(bucket, name, row);
            return true;
        });
    }
    return m_users.open();
}

std::vector<std::string> ReplayedStore::revokedKeys(raft::Index index) {
    std::vector<std::string> keys;
    const std::int64_t revision = revisionAfter(index);
    if (revision == revisionAfter(index - 1) || !m_outcomes[index - m_startIndex - 1].revokes) return keys;
    m_backend.scan(mvcc::Bucket::key, mvcc::RowKey({revision, 0}, false).view(),
                   mvcc::RowKey({revision + 1, 0}, false).view(), [&](std::string_view, std::string_view record) {
                       if (mvcc::KeyValueView kv; mvcc::decodeKeyValue(record, kv)) keys.emplace_back(kv.key);
                       return true;
                   });
    return keys;
}

std::int64_t ReplayedStore::revisionAfter(raft::Index index) const {
    if (index <= m_startIndex || m_outcomes.empty()) return m_startRevision;
    return m_startRevision +
           m_outcomes[std::min<std::size_t>(index - m_startIndex, m_outcomes.size()) - 1].newRevisions;
}

std::optional<EntryOutcome> ReplayedStore::outcome(raft::Index index) const {
    if (index <= m_startIndex || index - m_startIndex > m_outcomes.size()) return std::nullopt;
    const std::size_t position = index - m_startIndex - 1;
    const StoredOutcome& stored = m_outcomes[position];
    EntryOutcome outcome;
    outcome.index = index;
    outcome.revision = revisionAfter(index);
    outcome.changedKeys = outcome.revision != revisionAfter(index - 1);
    outcome.branch = stored.branch;
    outcome.mayBeRejected = stored.isAmbiguous && stored.error == 0;
    const auto deletion = std::partition_point(m_deletions.begin(), m_deletions.end(),
                                               [position](const Deletion& each) { return each.position < position; });
    if (deletion != m_deletions.end() && deletion->position == position) outcome.deletedKeys = deletion->keys;
    if (stored.error == kInvalidRequestOutcome) {
        outcome.error = "invalid request";
    } else if (stored.error != 0) {
        outcome.error = base::apiErrorText(static_cast<base::ApiError>(stored.error));
    }
    return outcome;
}

raft::Index ReplayedStore::entryOfRevision(std::int64_t revision) const {
    if (revision <= m_startRevision) return 0;
    const auto found = std::partition_point(m_outcomes.begin(), m_outcomes.end(), [&](const StoredOutcome& outcome) {
        return m_startRevision + outcome.newRevisions < revision;
    });
    return found == m_outcomes.end() ? 0 : m_startIndex + 1 + static_cast<raft::Index>(found - m_outcomes.begin());
}

}  // namespace raftarium::inspect
