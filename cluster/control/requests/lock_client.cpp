// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/requests/lock_client.h"

#include "cluster/common/base/api_error.h"
#include "cluster/common/clock/alarm.h"
#include "cluster/common/telemetry/app_watch.h"
#include "cluster/control/client/key_writer.h"
#include "cluster/control/requests/request_status.h"

#include <condition_variable>
#include <mutex>
#include <random>

namespace raftarium::control {
namespace lock_client {
namespace {

using telemetry::ClientPhase;
using telemetry::ClientStatus;

constexpr base::Nanoseconds kRenewalIntervalNs = 3 * base::kSecond;
constexpr std::int64_t kRenewalTimeoutMs = 3000;
constexpr base::Nanoseconds kRetryNs = base::kSecond;

class LockClient {
public:
    LockClient(const client::ClientOptions& options, ClientReporter& reporter, const ClientReporter::Ticket& ticket)
        : m_options(options), m_client(client::EtcdClient::create(options)), m_reporter(reporter), m_ticket(ticket) {
        // After a rewind, the client continues from what it had reported.
        const ClientStatus status = reporter.find(ticket.name).value_or(ClientStatus());
        m_lease = status.operation.lease;
        m_holdsLock = status.actsAsLockHolder();
        m_isCreatingKey = status.phase == ClientPhase::waiting && m_lease != 0 && status.results.empty();
    }

    // Returns false if the client was stopped or is not allowed to take the lock.
    bool acquire(const std::function<void()>& onSettled) {
        if (m_holdsLock) return true;
        while (!m_options.stop.stop_requested()) {
            m_alarm.set(m_options.clock->monotonicNow());  // so that no long step falls between two requests
            base::Status status = m_isCreatingKey ? base::Status() : awaitRelease(onSettled);
            if (status) status = createKey();
            if (status) return true;
            if (status.error().code == base::Errc::aborted) continue;  // another client was faster
            onSettled();
            report([&status](ClientStatus& client) { addFailure(client, status.error(), true); });
            if (isFinal(status.error()) || !sleep(kRetryNs)) break;
        }
        return false;
    }

    void renewUntilLost() {
        client::ClientOptions options = m_options;
        options.requestTimeoutMs = options.dialTimeoutMs = kRenewalTimeoutMs;
        const auto renewer = client::EtcdClient::create(options);
        for (base::Nanoseconds pauseNs = kRenewalIntervalNs; sleep(pauseNs);) {
            const auto renewed = renewer->leaseKeepAliveOnce(m_lease);
            if (m_options.stop.stop_requested()) return;
            const bool isLost =
                renewed ? renewed->ttl <= 0 : isApiError(renewed.error(), base::ApiError::leaseNotFound);
            const ClientPhase otherwise = renewed ? ClientPhase::answered : ClientPhase::timedOut;
            report([&](ClientStatus& client) { client.phase = isLost ? ClientPhase::rejected : otherwise; });
            if (isLost) return;
            pauseNs = renewed ? kRenewalIntervalNs : kRetryNs;
        }
    }

private:
    static bool isFinal(const base::Error& error) {
        return telemetry::phaseAfterError(error.text) == ClientPhase::rejected &&
               error.code != base::Errc::unavailable && error.code != base::Errc::notFound;
    }
    void report(const std::function<void(ClientStatus&)>& change) { m_reporter.update(m_ticket, change); }
    // The intervals count from the client's first request, so a rewind does not shift them.
    bool sleep(base::Nanoseconds intervalNs) {
        const base::Nanoseconds nowNs = m_options.clock->monotonicNow();
        const base::Nanoseconds dueNs = nowNs + intervalNs - (nowNs - m_ticket.sentNs) % intervalNs;
        m_alarm.set(dueNs);
        return m_options.clock->sleepUntil(dueNs, m_options.stop);
    }

    // Returns once the key does not exist, or belongs to an earlier try whose response was lost.
    base::Status awaitRelease(const std::function<void()>& onSettled) {
        client::RangeOptions range;
        range.serializable = true;  // the transaction decides, so a stale result does no harm
        const auto found = m_client->range(kLockKey, range);
        if (!found) return found.error();
        const bool isOwn = !found->kvs.empty() && m_lease != 0 && found->kvs.front().lease == m_lease;
        m_ownRevision = isOwn ? found->kvs.front().modRevision : 0;
        if (found->kvs.empty() || isOwn) return {};
        report([&found](ClientStatus& client) {
            client.phase = ClientPhase::waiting;
            client.error.clear();
            client.results = {{.kind = telemetry::OperationKind::put,
                               .key = kLockKey,
                               .value = telemetry::valuePreview(found->kvs.front().value)}};
        });
        onSettled();
        m_alarm.clear();
        awaitChange(found->header.revision + 1);
        return base::Error{base::Errc::aborted, "the lock's key has changed"};
    }

    void awaitChange(std::int64_t fromRevision) {
        std::mutex mutex;
        std::condition_variable_any changed;
        bool hasChanged = false;
        const auto wake = [&] {
            const std::lock_guard lock(mutex);
            hasChanged = true;
            changed.notify_all();
        };
        client::WatchOptions range;
        range.startRevision = fromRevision;
        range.watchId = telemetry::kAppWatchMark;  // the stage shows the client, and no watcher beside it
        const auto watch = m_client->watch(
            kLockKey, range,
            [&wake](const client::WatchUpdate& update) {
                if (!update.events.empty()) wake();
            },
            [&wake](const base::Error&) { wake(); });
        std::unique_lock lock(mutex);
        changed.wait(lock, m_options.stop, [&hasChanged] { return hasChanged; });
    }

    base::Status createKey() {
        if (m_ownRevision == 0) {
            std::random_device random;
            if (!std::exchange(m_isCreatingKey, false))
                m_lease = std::uniform_int_distribution<std::int64_t>(1)(random);
            report([this](ClientStatus& client) {
                client.phase = ClientPhase::waiting;
                client.error.clear();
                client.results.clear();
                client.operation.lease = m_lease;
            });
            client::ClientOptions options = m_options;
            options.requestKey = static_cast<std::uint64_t>(m_lease);
            const auto lease = client::EtcdClient::create(options)->leaseGrant(kLockTtlSeconds, m_lease);
            if (!lease) return lease.error();
            m_ttlSeconds = lease->ttl;
            ++options.requestKey;
            const auto written = client::writeKeys(
                options, {{.key = kLockKey, .value = m_ticket.name, .modRevision = 0, .lease = m_lease}});
            if (!written) return written.error();
            m_ownRevision = *written;
        }
        report([this](ClientStatus& client) {
            client.phase = ClientPhase::answered;
            client.error.clear();
            client.revision = m_ownRevision;
            client.operation.number = m_ttlSeconds;
        });
        return {};
    }

    const client::ClientOptions m_options;
    const std::unique_ptr<client::EtcdClient> m_client;
    ClientReporter& m_reporter;
    const ClientReporter::Ticket m_ticket;
    clock::Alarm m_alarm{m_options.clock};
    std::int64_t m_lease = 0, m_ttlSeconds = kLockTtlSeconds;
    std::int64_t m_ownRevision = 0;                     // at which this client created the key
    bool m_holdsLock = false, m_isCreatingKey = false;  // when it was resumed
};

}  // namespace
}  // namespace lock_client

void holdLock(client::ClientOptions options, ClientReporter& reporter, const ClientReporter::Ticket& ticket,
              const std::function<void()>& onSettled) {
    options.background = true;  // or the stage would show the reads as another program's
    lock_client::LockClient client(options, reporter, ticket);
    if (!client.acquire(onSettled)) return;
    onSettled();
    client.renewUntilLost();
}

}  // namespace raftarium::control
