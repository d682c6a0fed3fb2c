// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/client/changes.h"

#include "cluster/common/base/api_error.h"
#include "cluster/common/telemetry/app_watch.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/watch_progress.h"

#include <algorithm>
#include <array>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <sstream>

namespace raftarium::client {
namespace {

constexpr std::string_view kAllKeys{"\0", 1};
constexpr std::chrono::milliseconds kProgressInterval{50};
constexpr int kCompactionRetries = 3;

// EndMarker says how a scan recognizes that it has received all changes.
enum class EndMarker : std::uint8_t {
    laterChange,  // a change in the range at or after the last revision
    progress,     // a progress notification
    anyKey,       // the scan watches all keys, because every revision changes one
    none,
};

// Earlier releases report progress ahead of the events (etcd#15220), or never for a quiet watch (etcd#17557).
bool hasReliableProgress(const std::string& version) {
    std::array<int, 3> release{};
    char dot = 0;
    std::istringstream(version) >> release[0] >> dot >> release[1] >> dot >> release[2];
    return release >= std::array{3, 5, 13} || (release >= std::array{3, 4, 31} && release < std::array{3, 5, 0});
}

// Returns the ID of the client's member if its progress is reliable, or 0 if that is true of any member.
std::optional<std::uint64_t> memberWithReliableProgress(EtcdClient& client) {
    const auto status = client.status();
    if (status) return hasReliableProgress(status->version) ? std::optional(status->header.memberId) : std::nullopt;
    // All releases that restrict Status to root are recent enough.
    if (isApiError(status.error(), base::ApiError::permissionDenied)) return 0;
    return std::nullopt;
}

// ChangeScan runs one watch until it sees its end marker, is canceled, or times out.
class ChangeScan {
public:
    ChangeScan(const ChangeQuery& query, EndMarker marker, std::uint64_t member)
        : m_query(query), m_marker(marker), m_member(member) {}

    // Fails with Errc::unimplemented if the server cannot provide the marker.
    base::Result<Changes> run(EtcdClient& client) {
        const bool allKeys = m_marker == EndMarker::anyKey;
        WatchOptions options;
        options.rangeEnd = allKeys ? std::string(kAllKeys) : m_query.rangeEnd;
        options.startRevision = m_query.from;
        options.watchId = telemetry::kAppWatchMark;  // each watch has its own stream
        auto watch = client.watch(
            allKeys ? std::string(kAllKeys) : m_query.key, options,
            [this](WatchUpdate update) { onUpdate(std::move(update)); },
            [this](base::Error error) { onEnd(std::move(error)); });
        wait(*watch);
        watch.reset();  // no callback runs after this
        if (m_error) return *m_error;
        return std::move(m_result);
    }

private:
    using Time = std::chrono::steady_clock::time_point;

    bool isDone() const { return m_result.confirmed || m_result.compactRevision != 0 || m_error; }

    void wait(WatchHandle& watch) {
        const Time deadline = std::chrono::steady_clock::now() + m_query.timeout;
        // Without a marker, waiting longer than the server's scan usually takes cannot confirm anything.
        const std::chrono::milliseconds usualScanTime(1000 + (m_query.to - m_query.from) / 200);
        std::unique_lock lock(m_mutex);
        while (!m_changed.wait_for(lock, kProgressInterval, [this] { return isDone(); })) {
            const Time now = std::chrono::steady_clock::now();
            if (now >= deadline) return;
            if (!m_lastUpdate) continue;
            if (m_marker == EndMarker::none && now >= *m_lastUpdate + usualScanTime) return;
            if (m_marker != EndMarker::progress) continue;
            lock.unlock();
            requestProgress(watch);  // the server ignores requests until the watch has caught up
            lock.lock();
        }
    }

    void onUpdate(WatchUpdate update) {
        const std::lock_guard lock(m_mutex);
        if (isDone()) return;
        m_lastUpdate = std::chrono::steady_clock::now();
        m_result.compactRevision = update.compactRevision;
        for (WatchEvent& event : update.events) add(std::move(event));
        if (m_marker == EndMarker::progress && !update.canceled && update.events.empty()) onProgress(update);
        m_changed.notify_one();
    }

    void onProgress(const WatchUpdate& update) {
        // etcd's gRPC proxy, which assigns its own watch IDs, does not support progress requests.
        const bool isProxy = update.created && update.watchId != telemetry::kAppWatchMark;
        if (isProxy || (m_member != 0 && update.header.memberId != m_member))
            m_error = base::Error{base::Errc::unimplemented, "the server does not report a watch's progress"};
        else if (update.isProgress() && update.header.revision >= m_query.to)
            m_result.confirmed = true;
    }

    // All events of a revision arrive in the same update.
    void add(WatchEvent event) {
        if (event.kv.modRevision >= m_query.to) m_result.confirmed = true;
        if (event.kv.modRevision > m_query.to || !isInRange(event.kv.key)) return;
        if (event.deleted) event.kv.version = 0;
        if (!m_query.values) std::string().swap(event.kv.value);
        m_result.changes.push_back(std::move(event.kv));
        if (m_result.changes.size() > m_query.limit) m_result.changes.pop_front();
    }

    bool isInRange(const std::string& key) const {
        if (m_query.rangeEnd.empty()) return key == m_query.key;
        return key >= m_query.key && (m_query.rangeEnd == kAllKeys || key < m_query.rangeEnd);
    }

    void onEnd(base::Error error) {
        const std::lock_guard lock(m_mutex);
        if (isDone()) return;
        const bool denied = base::apiErrorNamed(error.text) == base::ApiError::permissionDenied;
        if (denied && m_marker == EndMarker::anyKey) error.code = base::Errc::unimplemented;
        m_error = std::move(error);
        m_changed.notify_one();
    }

    const ChangeQuery& m_query;
    const EndMarker m_marker;
    const std::uint64_t m_member;
    std::mutex m_mutex;
    std::condition_variable m_changed;
    Changes m_result;
    std::optional<base::Error> m_error;
    std::optional<Time> m_lastUpdate;
};

// Uses the cheapest end marker that the server and the user's permissions allow.
base::Result<Changes> scanChanges(EtcdClient& client, const ChangeQuery& query) {
    if (query.changedLater || (query.key == kAllKeys && query.rangeEnd == kAllKeys))
        return ChangeScan(query, EndMarker::laterChange, 0).run(client);
    if (const auto member = memberWithReliableProgress(client)) {
        auto result = ChangeScan(query, EndMarker::progress, *member).run(client);
        if (result || result.error().code != base::Errc::unimplemented) return result;
    }
    // The store may have advanced since the caller chose its window.
    if (query.to - query.from <= 2 * kSearchWindowRevisions) {
        auto result = ChangeScan(query, EndMarker::anyKey, 0).run(client);
        if (result || result.error().code != base::Errc::unimplemented) return result;
    }
    return ChangeScan(query, EndMarker::none, 0).run(client);
}

}  // namespace

base::Result<Changes> readChanges(EtcdClient& client, const ChangeQuery& query) {
    ChangeQuery rest = query;
    rest.from = std::max<std::int64_t>(1, query.from);
    std::int64_t compactRevision = 0;
    for (int attempt = 0; attempt <= kCompactionRetries; ++attempt) {
        // Revision 1 is the empty store.
        if (rest.to <= 1 || rest.from > rest.to || compactRevision >= rest.to)
            return Changes{{}, true, compactRevision};
        auto result = scanChanges(client, rest);
        if (!result) return result;
        if (result->compactRevision == 0) {
            result->compactRevision = compactRevision;
            return result;
        }
        rest.from = compactRevision = result->compactRevision;
    }
    return Changes{{}, false, compactRevision};
}

// The API has no call for this, but a watch from a compacted revision is canceled with the compaction revision.
base::Result<std::int64_t> readCompactRevision(EtcdClient& client, const std::string& key) {
    RangeOptions first;
    first.revision = 1;
    first.countOnly = first.serializable = true;
    const auto read = client.range(key, first);
    if (read) return 0;
    if (!isApiError(read.error(), base::ApiError::compacted)) return read.error();
    const ChangeQuery query{.key = key, .to = 1};
    const auto canceled = ChangeScan(query, EndMarker::laterChange, 0).run(client);
    if (!canceled) return canceled.error();
    if (canceled->compactRevision != 0) return canceled->compactRevision;
    return base::sayError(base::Errc::timeout,
                          {RAFTARIUM_TEXT("Client", "timed out waiting for the revision of the last compaction"), {}});
}

}  // namespace raftarium::client
