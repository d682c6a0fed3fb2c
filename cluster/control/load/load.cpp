// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/load/load.h"

#include "cluster/common/base/rng.h"
#include "cluster/control/load/load_connections_internal.h"
#include "cluster/control/load/load_watchers_internal.h"
#include "cluster/control/load/steered_load.h"
#include "proto/etcd/rpc.grpc.pb.h"

#include <grpcpp/grpcpp.h>

#include <algorithm>
#include <chrono>
#include <deque>
#include <limits>
#include <memory>
#include <mutex>
#include <thread>

namespace raftarium::load {

using Steady = std::chrono::steady_clock;

// How somebody else steers a generator, and looks on.
struct Steering {
    std::mutex mutex;
    bool ending = false;
    double ratePerSecond = 0;
    LoadWindow window;
    Histogram latency;  // of the window
    Steady::time_point windowBegan = Steady::now();
    base::Status status;
};

namespace {

namespace pb = etcdserverpb;

constexpr std::int64_t kLookNs = 50'000'000;
constexpr std::int64_t kStandstillNs = 500'000'000;

std::int64_t sinceNs(Steady::time_point start) {
    return std::chrono::duration_cast<std::chrono::nanoseconds>(Steady::now() - start).count();
}

// Key number n in decimal, with leading zeros up to `bytes` digits; of a longer number the last digits.
std::string keyOf(std::uint64_t n, std::size_t bytes) {
    std::string digits = std::to_string(n);
    if (digits.size() < bytes) digits.insert(0, bytes - digits.size(), '0');
    return digits.substr(digits.size() - bytes);
}

// A client: it makes one call at a time and then the next one (a closed loop).
struct Slot {
    std::size_t connection = 0;
    bool open = false;
    std::unique_ptr<grpc::ClientContext> context;
    Steady::time_point due, start;
    base::Nanoseconds deadlineNs = clock::kNever;  // only on a shared clock
    grpc::Status status;
    std::unique_ptr<grpc::ClientAsyncResponseReader<pb::PutResponse>> put;
    std::unique_ptr<grpc::ClientAsyncResponseReader<pb::RangeResponse>> range;
    std::unique_ptr<grpc::ClientAsyncResponseReader<pb::TxnResponse>> txn;
    std::unique_ptr<grpc::ClientAsyncResponseReader<pb::LeaseGrantResponse>> grant;
    pb::PutResponse putResponse;
    pb::RangeResponse rangeResponse;
    pb::TxnResponse txnResponse;
    pb::LeaseGrantResponse grantResponse;
};

class Generator {
public:
    explicit Generator(const LoadSpec& spec, Steering* steering = nullptr, LoadWishes wishes = {})
        : m_steering(steering),
          m_wishes(std::move(wishes)),
          m_spec(spec),
          m_rng(spec.seed),
          m_value(spec.valueBytes, 'v') {}

    base::Status connect() {
        if (auto opened = m_connections.open({m_spec.endpoints, m_spec.credentials}, m_spec.connections); !opened)
            return opened;
        for (std::size_t i = 0; i < m_connections.size(); ++i) {
            m_kv.push_back(pb::KV::NewStub(m_connections.channel(i)));
            m_lease.push_back(pb::Lease::NewStub(m_connections.channel(i)));
        }
        m_report.unreachable = m_connections.unreachable();
        return {};
    }

    LoadReport run(const std::function<void(std::uint64_t)>& progress) {
        const auto clients = static_cast<std::size_t>(m_spec.clients);
        m_slots.resize(std::min<std::size_t>(clients, m_spec.total));
        for (std::size_t i = 0; i < m_slots.size(); ++i) {
            m_slots[i].connection = i % m_kv.size();
            m_idle.push_back(&m_slots[i]);
        }
        m_begin = Steady::now();
        auto nextProgress = m_begin + std::chrono::milliseconds(100);
        for (std::uint64_t done = 0; done < m_spec.total && !m_wishes.stop.stop_requested();) {
            if (m_steering != nullptr && !obey()) break;
            cancelOverdue();
            if (!m_spec.clock->isPaused()) issueWhatIsDue();
            void* tag = nullptr;
            bool ok = false;
            const auto got = m_queue.AsyncNext(&tag, &ok, nextWake());
            if (got == grpc::CompletionQueue::SHUTDOWN) break;
            if (got == grpc::CompletionQueue::GOT_EVENT) {
                ++done;
                finish(*static_cast<Slot*>(tag));
                m_idle.push_back(static_cast<Slot*>(tag));
            }
            if (progress && Steady::now() >= nextProgress) {
                progress(done);
                nextProgress = Steady::now() + std::chrono::milliseconds(100);
            }
        }
        m_report.seconds = static_cast<double>(sinceNs(m_begin)) / 1e9;
        for (Slot& slot : m_slots)
            if (slot.open) slot.context->TryCancel();
        m_queue.Shutdown();
        void* tag = nullptr;
        for (bool ok = false; m_queue.Next(&tag, &ok);) {
        }
        return std::move(m_report);
    }

    const LoadConnections& connections() const { return m_connections; }

private:
    // False: it is to end.
    bool obey() {
        const std::lock_guard lock(m_steering->mutex);
        // A new schedule begins. What could not be sent during a standstill is not made up for.
        const bool stoodStill = rated() && Steady::now() - due() > std::chrono::nanoseconds(kStandstillNs);
        if (m_steering->ratePerSecond != m_spec.ratePerSecond || stoodStill) {
            m_spec.ratePerSecond = m_steering->ratePerSecond;
            m_begin = Steady::now();
            m_scheduled = 0;
        }
        return !m_steering->ending;
    }
    void show(const Slot& slot) {
        const std::lock_guard lock(m_steering->mutex);
        LoadWindow& window = m_steering->window;
        if (slot.status.ok()) {
            ++window.operations;
            m_steering->latency.add(sinceNs(slot.start));
        } else {
            ++window.errors;
            window.lastError = slot.status.error_message();
        }
    }

    bool rated() const { return m_spec.ratePerSecond > 0; }
    // The place of the next operation in the schedule.
    Steady::time_point due() const {
        return m_begin + std::chrono::nanoseconds(
                             static_cast<std::int64_t>(static_cast<double>(m_scheduled) * 1e9 / m_spec.ratePerSecond));
    }

    void cancelOverdue() {
        if (!m_spec.clock->isShared()) return;
        const base::Nanoseconds nowNs = m_spec.clock->monotonicNow();
        for (Slot& slot : m_slots)
            if (slot.open && slot.deadlineNs <= nowNs) slot.context->TryCancel();
    }

    // Does not wait for the next place in the schedule: an answer in the queue would look slow meanwhile.
    void issueWhatIsDue() {
        while (!m_idle.empty() && m_issued < m_spec.total) {
            Slot& slot = *m_idle.front();
            if (rated()) {
                slot.due = due();
                const auto late = Steady::now() - slot.due;
                if (late < Steady::duration::zero()) return;
                m_report.lateness.add(std::chrono::duration_cast<std::chrono::nanoseconds>(late).count());
            }
            m_idle.pop_front();
            issue(slot);
        }
    }

    gpr_timespec nextWake() const {
        const bool waits = rated() && !m_idle.empty() && m_issued < m_spec.total && !m_spec.clock->isPaused();
        if (!waits && m_steering == nullptr) return gpr_inf_future(GPR_CLOCK_MONOTONIC);
        auto wait =
            waits ? std::chrono::duration_cast<std::chrono::nanoseconds>(due() - Steady::now()).count() : kLookNs;
        if (m_steering != nullptr) wait = std::min(wait, kLookNs);
        return gpr_time_add(gpr_now(GPR_CLOCK_MONOTONIC), gpr_time_from_nanos(wait, GPR_TIMESPAN));
    }

    // The first of `count` key numbers in a row.
    std::uint64_t nextKeys(std::uint64_t count) {
        return m_spec.sequentialKeys ? (m_issued - 1) * count % m_spec.keySpace : m_rng.below(m_spec.keySpace);
    }
    std::string nextKey() { return keyOf(nextKeys(1), m_spec.keyBytes); }

    void issue(Slot& slot) {
        ++m_issued;
        ++m_scheduled;
        slot.open = true;
        slot.context = std::make_unique<grpc::ClientContext>();
        m_connections.identify(*slot.context);
        if (m_spec.callTimeoutMs > 0 && m_spec.clock->isShared())
            slot.deadlineNs = m_spec.clock->monotonicNow() + m_spec.callTimeoutMs * base::kMillisecond;
        else if (m_spec.callTimeoutMs > 0)
            slot.context->set_deadline(std::chrono::system_clock::now() +
                                       std::chrono::milliseconds(m_spec.callTimeoutMs));
        pb::KV::Stub& kv = *m_kv[slot.connection];
        slot.start = Steady::now();
        switch (m_spec.kind) {
            case LoadKind::watch:
            case LoadKind::put: {
                pb::PutRequest request;
                request.set_key(m_wishes.keyPrefix + nextKey());
                request.set_value(m_value);
                slot.put = kv.AsyncPut(slot.context.get(), request, &m_queue);
                slot.put->Finish(&slot.putResponse, &slot.status, &slot);
                break;
            }
            case LoadKind::range: {
                pb::RangeRequest request;
                request.set_key(nextKey());
                request.set_serializable(m_spec.serializable);
                slot.range = kv.AsyncRange(slot.context.get(), request, &m_queue);
                slot.range->Finish(&slot.rangeResponse, &slot.status, &slot);
                break;
            }
            case LoadKind::txn: {
                pb::TxnRequest request;
                const std::uint64_t first = nextKeys(static_cast<std::uint64_t>(m_spec.txnOps));
                for (int i = 0; i < m_spec.txnOps; ++i) {
                    auto* put = request.add_success()->mutable_request_put();
                    put->set_key(m_wishes.keyPrefix + keyOf(first + static_cast<std::uint64_t>(i), m_spec.keyBytes));
                    put->set_value(m_value);
                }
                slot.txn = kv.AsyncTxn(slot.context.get(), request, &m_queue);
                slot.txn->Finish(&slot.txnResponse, &slot.status, &slot);
                break;
            }
            case LoadKind::lease: {
                pb::LeaseGrantRequest request;
                request.set_ttl(600);
                slot.grant = m_lease[slot.connection]->AsyncLeaseGrant(slot.context.get(), request, &m_queue);
                slot.grant->Finish(&slot.grantResponse, &slot.status, &slot);
                break;
            }
        }
    }

    void finish(Slot& slot) {
        slot.open = false;
        if (slot.status.error_code() == grpc::StatusCode::CANCELLED && slot.deadlineNs != clock::kNever)
            slot.status = {grpc::StatusCode::DEADLINE_EXCEEDED, "Deadline Exceeded"};
        if (m_steering != nullptr) show(slot);
        if (slot.status.ok()) {
            ++m_report.operations;
            m_report.latency.add(sinceNs(slot.start));
            if (rated()) m_report.fromSchedule.add(sinceNs(slot.due));
        } else {
            ++m_report.errors;
            // The client's next call goes to another server.
            if (slot.status.error_code() == grpc::StatusCode::UNAVAILABLE ||
                slot.status.error_code() == grpc::StatusCode::DEADLINE_EXCEEDED)
                slot.connection = (slot.connection + 1) % m_kv.size();
            if (m_report.firstError.empty()) m_report.firstError = slot.status.error_message();
        }
    }

    Steering* const m_steering;
    const LoadWishes m_wishes;
    LoadSpec m_spec;
    base::Rng m_rng;
    std::string m_value;
    LoadConnections m_connections;
    std::vector<std::unique_ptr<pb::KV::Stub>> m_kv;
    std::vector<std::unique_ptr<pb::Lease::Stub>> m_lease;
    grpc::CompletionQueue m_queue;
    std::vector<Slot> m_slots;
    std::deque<Slot*> m_idle;  // the one that is idle for the longest time first, so that all connections are used
    Steady::time_point m_begin;
    std::uint64_t m_issued = 0;
    std::uint64_t m_scheduled = 0;  // since m_begin
    LoadReport m_report;
};

}  // namespace

base::Result<LoadReport> runLoad(const LoadSpec& spec, const std::function<void(std::uint64_t)>& progress,
                                 const LoadWishes& wishes) {
    if (auto checked = checkLoad(spec); !checked) return checked.error();
    Generator generator(spec, nullptr, wishes);
    if (auto connected = generator.connect(); !connected) return connected.error();
    if (spec.kind != LoadKind::watch) return generator.run(progress);

    WatchCounter watchers;
    if (auto opened = watchers.open(generator.connections(), spec); !opened) return opened.error();
    const auto begin = Steady::now();
    LoadReport report = generator.run(progress);
    report.watchEvents = watchers.drain(report.operations * static_cast<std::uint64_t>(spec.watchers));
    report.seconds = static_cast<double>(sinceNs(begin)) / 1e9;
    return report;
}

struct SteeredLoad::Parts {
    explicit Parts(const LoadSpec& given) : spec(given) {
        spec.total = std::numeric_limits<std::uint64_t>::max();
        steering.ratePerSecond = spec.ratePerSecond;
        thread = std::thread([this] { run(); });
    }
    void run() {
        Generator generator(spec, &steering);
        base::Status ready = checkLoad(spec);
        if (ready) ready = generator.connect();
        if (ready) {
            static_cast<void>(generator.run({}));
            return;
        }
        const std::lock_guard lock(steering.mutex);
        steering.status = std::move(ready);
    }

    LoadSpec spec;
    Steering steering;
    std::thread thread;
};

SteeredLoad::SteeredLoad(const LoadSpec& spec) : m_parts(std::make_unique<Parts>(spec)) {}

SteeredLoad::~SteeredLoad() {
    {
        const std::lock_guard lock(m_parts->steering.mutex);
        m_parts->steering.ending = true;
    }
    m_parts->thread.join();
}

void SteeredLoad::setRate(double perSecond) {
    const std::lock_guard lock(m_parts->steering.mutex);
    m_parts->steering.ratePerSecond = perSecond;
}

LoadWindow SteeredLoad::look() {
    Steering& steering = m_parts->steering;
    const std::lock_guard lock(steering.mutex);
    LoadWindow window = std::exchange(steering.window, {});
    const Histogram latency = std::exchange(steering.latency, {});
    window.seconds = static_cast<double>(sinceNs(std::exchange(steering.windowBegan, Steady::now()))) / 1e9;
    window.p50Ns = latency.percentileNs(0.5);
    window.p99Ns = latency.percentileNs(0.99);
    return window;
}

base::Status SteeredLoad::status() const {
    const std::lock_guard lock(m_parts->steering.mutex);
    return m_parts->steering.status;
}

}  // namespace raftarium::load
