// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/source/key_feed.h"

#include "cluster/control/keys/key_page.h"

#include <QCoreApplication>
#include <QPointer>
#include <QTimer>

#include <mutex>
#include <utility>

namespace raftarium::gui {

namespace {
constexpr int kGatherMs = 60;  // changes that come together change the rows together
}

// Between the client's thread and this one.
struct KeyFeed::Waiting {
    std::mutex mutex;
    std::vector<client::WatchEvent> events;
    bool told = false;  // the GUI thread will look
    bool lost = false;
};

KeyFeed::KeyFeed(QObject* parent) : QObject(parent) {}

KeyFeed::~KeyFeed() { m_handle.reset(); }

void KeyFeed::stop() {
    m_handle.reset();
    m_waiting.reset();
}

void KeyFeed::start(ClusterApi& api, const std::string& prefix, std::int64_t fromRevision,
                    const std::string& valueFilter) {
    stop();
    m_waiting = std::make_shared<Waiting>();
    const auto tell = [waiting = m_waiting, guard = QPointer<KeyFeed>(this)] {
        QMetaObject::invokeMethod(
            QCoreApplication::instance(),
            [waiting, guard] {
                if (guard) QTimer::singleShot(kGatherMs, guard.data(), [waiting, guard] { guard->deliver(waiting); });
            },
            Qt::QueuedConnection);
    };
    client::WatchOptions options;
    options.startRevision = fromRevision;
    client::RangeOptions range;
    const std::string key = keys::beginRange(prefix, range);
    options.rangeEnd = range.rangeEnd;
    m_handle = api.watch(
        key, options,
        [waiting = m_waiting, tell, valueFilter](client::WatchUpdate update) {
            const std::lock_guard lock(waiting->mutex);
            for (client::WatchEvent& event : update.events) {
                if (waiting->events.size() >= kWaitingMax) waiting->lost = true;
                if (waiting->lost) break;
                if (event.kv.value.find(valueFilter) == std::string::npos) event.deleted = true;
                if (auto label = keys::objectLabel(event.kv.value)) event.kv.value = std::move(*label);
                if (event.kv.value.size() > keys::kBeginningMax) {
                    // One more than is shown, so that it is known to be longer.
                    event.kv.value.resize(keys::kBeginningMax + 1);
                    event.kv.value.shrink_to_fit();
                }
                waiting->events.push_back(std::move(event));
            }
            if (!waiting->told && (waiting->lost || !waiting->events.empty())) {
                waiting->told = true;
                tell();
            }
        },
        [waiting = m_waiting, tell](const base::Error&) {
            const std::lock_guard lock(waiting->mutex);
            waiting->lost = true;
            if (!std::exchange(waiting->told, true)) tell();
        });
}

void KeyFeed::deliver(const std::shared_ptr<Waiting>& from) {
    if (from != m_waiting) return;  // of an older watch
    std::vector<client::WatchEvent> events;
    bool lost = false;
    {
        const std::lock_guard lock(from->mutex);
        events.swap(from->events);
        lost = from->lost;
        from->told = false;
    }
    if (!lost) {
        emit came(events);
        return;
    }
    stop();
    emit overrun();
}

}  // namespace raftarium::gui
