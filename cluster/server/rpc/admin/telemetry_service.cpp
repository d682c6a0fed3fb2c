// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/admin/telemetry_service.h"

#include "cluster/server/node/telemetry/telemetry_sampler.h"
#include "cluster/server/node/telemetry/telemetry_values.h"
#include "proto/raftarium/telemetry.pb.h"

#include <google/protobuf/arena.h>

#include <algorithm>
#include <atomic>
#include <iterator>
#include <utility>

namespace raftarium::rpc {
namespace {

namespace telemetrypb = telemetry::v1;

constexpr std::size_t kBatchEventsMax = 512;
constexpr base::Nanoseconds kBatchWait = 5 * base::kMillisecond;

// The ring went on without this subscriber: what it knows of the node is no longer true.
bool wasOverrun(const std::vector<telemetry::Event>& events) {
    return std::any_of(events.begin(), events.end(), [](const telemetry::Event& event) {
        const auto* lost = std::get_if<telemetry::Lost>(&event.kind);
        return lost != nullptr && !lost->sampled;
    });
}

}  // namespace

class TelemetryStream final : public StreamCall, Task {
public:
    explicit TelemetryStream(TelemetryService& service) : m_service(service), m_source(service.m_source) {}
    void lastBatch();
    void flush();

private:
    void opened() override;
    void received(std::string_view message) override;
    void halfClosed() override {}
    void written() override;
    void cancelled() override;
    void release() override;
    void run() override;  // the hub has something new

    bool askState();
    void begin(const telemetry::Event& state);
    void writeState(const telemetry::Event& state);
    void writeEvents();
    void wake();  // any thread
    void pump();

    TelemetryService& m_service;
    TelemetrySource& m_source;
    std::unique_ptr<node::TelemetryHub::Cursor> m_cursor;
    std::unique_ptr<node::TelemetrySampler> m_sampler;
    std::unique_ptr<EdgeTimer> m_timer;
    std::vector<telemetry::Event> m_events;  // read from the hub, but not written yet
    std::size_t m_lastBatchSize = 0;
    std::uint64_t m_lastReadSequence = 0;
    std::atomic<bool> m_wakePosted{false};
    std::uint64_t m_skipUpTo = 0;  // events the full state already contains
    bool m_resumed = false;
    bool m_asking = false;  // the full state is on its way
    bool m_begun = false;
    bool m_overrun = false;  // a new full state is needed
    bool m_ending = false;
    bool m_over = false;
    bool m_released = false;
};

TelemetryService::TelemetryService(TelemetrySource& source)
    : m_source(source), m_rates(source.hub(), node::processCpuNs) {}

void TelemetryService::registerMethods(MethodTable& table) {
    table.add({.path = "/raftarium.telemetry.v1.Telemetry/Subscribe", .kind = MethodKind::serverStream, .open = [this] {
                   return std::make_unique<TelemetryStream>(*this);
               }});
}

void TelemetryService::finishAll() {
    m_stopping = true;
    const std::set<TelemetryStream*> streams = m_streams;
    for (TelemetryStream* stream : streams) stream->lastBatch();
}

void TelemetryService::flush() {
    for (TelemetryStream* stream : std::set(m_streams)) stream->flush();
}

void TelemetryStream::flush() {
    if (m_begun) pump();
}

void TelemetryStream::opened() {
    m_service.m_streams.insert(this);
    if (finished()) return;
    if (m_service.m_stopping) return finish({StatusCode::unavailable, "the node is stopping"});
    read();
}

void TelemetryStream::received(std::string_view message) {
    telemetrypb::SubscribeRequest request;
    if (m_cursor != nullptr || !request.ParseFromArray(message.data(), static_cast<int>(message.size()))) {
        return finish({StatusCode::invalidArgument, "expected exactly one SubscribeRequest"});
    }
    const std::uint32_t asked = request.max_events_per_second();
    m_sampler = std::make_unique<node::TelemetrySampler>(node::TelemetryRates::rateOf(asked));
    m_timer = std::make_unique<EdgeTimer>(edge());
    m_service.m_rates.add(this, asked, base::SystemClock().monotonicNow());
    node::TelemetryHub& hub = m_source.hub();
    m_resumed = request.after_sequence() != 0 && request.incarnation() == m_source.incarnation();
    // The cursor stands before the state is taken, so that no event falls between the two.
    m_cursor = hub.subscribe(m_resumed ? request.after_sequence() : hub.lastSequence(), [this] { wake(); });
    askState();
}

// False: the node is ending.
bool TelemetryStream::askState() {
    m_asking = m_source.requestState([this](telemetry::Event taken) {
        edge().post([this, state = std::move(taken)] {
            m_asking = false;
            if (m_released) return release();
            begin(state);
        });
    });
    return m_asking;
}

void TelemetryStream::begin(const telemetry::Event& state) {
    if (m_over || finished()) return;
    m_begun = true;
    if (!m_resumed) m_skipUpTo = state.sequence;
    writeState(state);
}

void TelemetryStream::writeState(const telemetry::Event& state) {
    google::protobuf::Arena arena;
    auto& batch = *telemetrypb::EventBatch::default_instance().New(&arena);
    telemetry::encodeFullState(state, node::describer(), batch);
    write(encode(batch));
}

// The timer's reads arm the hub again while an earlier wake-up still waits its turn: a second one must not follow it.
void TelemetryStream::wake() {
    if (!m_wakePosted.exchange(true, std::memory_order_acq_rel)) edge().post(*this);
}

void TelemetryStream::run() {
    m_wakePosted.store(false, std::memory_order_release);
    if (m_over || !m_begun || writing() || m_timer->pending()) return;
    // A busy node's loop has gathered already, and each timer costs it.
    if (m_service.m_rates.gathered()) return pump();
    // A few milliseconds make one write of what would be hundreds.
    m_timer->start(kBatchWait, [this] { pump(); });
}

void TelemetryStream::pump() {
    if (m_over || writing() || finished()) return;
    while (m_events.empty()) {
        if (m_cursor->read(m_events, kBatchEventsMax) == 0) {
            if (m_ending) finish({});
            return;
        }
        m_lastReadSequence = m_events.back().sequence;
        if (m_skipUpTo != 0) {
            std::erase_if(m_events, [this](const auto& event) { return event.sequence <= m_skipUpTo; });
        }
        const base::Nanoseconds now = base::SystemClock().monotonicNow();
        m_service.m_rates.update(now);
        m_overrun |= wasOverrun(m_events);
        m_sampler->thin(m_events, now);
    }
    writeEvents();
}

// A full state among the events needs a batch of its own.
void TelemetryStream::writeEvents() {
    const auto state = std::find_if(m_events.begin(), m_events.end(), [](const telemetry::Event& event) {
        return std::holds_alternative<telemetry::Shared<telemetry::FullState>>(event.kind);
    });
    if (state == m_events.begin()) {
        writeState(*state);
        m_events.erase(state);
        return;
    }
    std::vector<telemetry::Event> later(std::make_move_iterator(state), std::make_move_iterator(m_events.end()));
    m_events.erase(state, m_events.end());
    google::protobuf::Arena arena;
    auto& batch = *telemetrypb::EventBatch::default_instance().New(&arena);
    telemetry::encodeEvents(m_events, node::describer(), batch);
    m_lastBatchSize = m_events.size();
    m_events.assign(std::make_move_iterator(later.begin()), std::make_move_iterator(later.end()));
    write(encode(batch));
}

void TelemetryStream::written() {
    if (!m_events.empty()) return pump();
    if (m_overrun && !m_ending) {
        m_overrun = m_resumed = m_begun = false;
        if (askState()) return;
        m_begun = true;
    }
    if (m_ending || m_service.m_rates.gathered()) return pump();
    // If there is nothing new, the hub's next wake-up starts the timer, which spares an idle node a wake-up per batch.
    if (m_source.hub().lastSequence() <= m_lastReadSequence) return pump();
    // Reading until nothing is left is what arms the hub's wake-up again; a pause keeps the batches large.
    if (!m_timer->pending())
        m_timer->start(m_lastBatchSize >= kBatchEventsMax / 2 ? 0 : kBatchWait, [this] { pump(); });
}

void TelemetryStream::lastBatch() {
    m_ending = true;
    if (!m_begun) return finish({StatusCode::unavailable, "the node is stopping"});
    pump();
}

void TelemetryStream::cancelled() {
    m_over = true;
    m_service.m_streams.erase(this);
    m_cursor.reset();
    m_service.m_rates.remove(this, base::SystemClock().monotonicNow());
}

void TelemetryStream::release() {
    m_released = true;
    m_cursor.reset();
    m_timer.reset();
    if (!m_asking) edge().post([this] { delete this; });  // behind a wake-up that may be posted
}

}  // namespace raftarium::rpc
