// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/watches/watch_model.h"

#include "cluster/common/base/clock.h"
#include "cluster/common/telemetry/secret_key.h"
#include "gui/session/models/app_watch_id.h"
#include "gui/session/models/text/byte_text.h"
#include "gui/session/models/text/say.h"
#include "gui/session/models/text/time_text.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {

namespace {
const std::string kNoEnd(1, '\0');  // as a range's end: all keys from its beginning on

QString watchedValueText(const client::KeyValue& kv) {
    return telemetry::isSecret(kv.key, kv.value) && kv.version != 0 ? QStringLiteral("***") : textOfBytes(kv.value);
}
}  // namespace

QString rangeText(const std::string& key, const std::string& rangeEnd) {
    const bool fromFirst = key.empty() || key == kNoEnd;
    if (rangeEnd.empty()) return textOfBytes(key);
    if (rangeEnd == kNoEnd)
        return fromFirst ? WatchModel::tr("all keys") : WatchModel::tr("%1 onward").arg(textOfBytes(key));
    if (rangeEnd == client::prefixEnd(key)) return textOfBytes(key) + QStringLiteral("…");
    return WatchModel::tr("%1 up to %2").arg(textOfBytes(key), textOfBytes(rangeEnd));
}

WatchModel::WatchModel(QObject* parent) : QAbstractListModel(parent) {}

WatchModel::~WatchModel() { m_watches.clear(); }

int WatchModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

QVariant WatchModel::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) return {};
    const Row& row = m_rows[static_cast<std::size_t>(index.row())];
    const client::WatchEvent& event = row.event;
    switch (role) {
        case RevisionRole:
            return static_cast<qint64>(event.kv.modRevision);
        case Qt::DisplayRole:
        case KeyRole:
            return textOfBytes(event.kv.key);
        case ValueRole:
            return watchedValueText(event.kv);
        case DeletedRole:
            return event.deleted;
        case PreviousRole:
            return event.hasPrev ? watchedValueText(event.prevKv) : QString();
        case VersionRole:
            return static_cast<qint64>(event.kv.version);
        case TookRole:
            return row.committedNs <= 0 || row.old ? QString() : durationText(row.receivedNs - row.committedNs);
        case OldRole:
            return row.old;
        case WatchRole:
            return QString::number(row.watch);
        case HeardRole:
            return row.heard;
        default:
            return {};
    }
}

QHash<int, QByteArray> WatchModel::roleNames() const {
    return {{RevisionRole, "revision"}, {KeyRole, "key"},           {ValueRole, "value"},     {DeletedRole, "deleted"},
            {TookRole, "took"},         {PreviousRole, "previous"}, {VersionRole, "version"}, {OldRole, "old"},
            {WatchRole, "watch"},       {HeardRole, "heard"}};
}

void WatchModel::setApi(ClusterApi* api) {
    if (api == m_api) return;
    if (m_api) m_api->disconnect(this);
    m_api = api;
    if (m_api) connect(m_api, &ClusterApi::endpointsChanged, this, &WatchModel::followEndpoints);
    followEndpoints();
    emit apiChanged();
}

void WatchModel::followEndpoints() {
    const QStringList now = m_api ? m_api->endpoints() : QStringList();
    const std::size_t before = m_watches.size();
    std::erase_if(m_watches, [&](const Own& watch) {
        return std::none_of(now.begin(), now.end(), [&](const QString& one) { return watch.endpoints.contains(one); });
    });
    if (m_watches.size() != before) emit stateChanged();
}

bool WatchModel::connecting() const {
    return std::ranges::any_of(m_watches, [](const Own& watch) { return watch.member == 0; });
}

const WatchModel::Own* WatchModel::find(std::int64_t id) const {
    const auto it = std::find_if(m_watches.begin(), m_watches.end(), [id](const Own& watch) { return watch.id == id; });
    return it == m_watches.end() ? nullptr : &*it;
}

bool WatchModel::start(const QByteArray& key, int kind, const QByteArray& end, qint64 fromRevision) {
    std::string from = key.toStdString();
    const std::string to = end.toStdString();
    if (m_api && kind == Prefix && from.empty()) from = m_api->credentials().keyPrefix;  // all readable keys
    m_error.clear();
    m_serverText.clear();
    m_oldest = 0;
    if (!m_api || !m_api->reachable()) m_error = tr("There is no running cluster to watch.");
    if (m_error.isEmpty() && kind == Key && from.empty()) m_error = tr("Enter a key to watch.");
    if (m_error.isEmpty() && kind == Range && !to.empty() && to <= from)
        m_error = tr("Invalid range %1: the end must come after the start.").arg(textOfBytes(end));
    if (!m_error.isEmpty()) {
        emit stateChanged();
        return false;
    }
    Own watch;
    watch.id = newAppWatchId(true);
    watch.key = from.empty() ? kNoEnd : from;
    if (kind == Prefix) watch.rangeEnd = client::prefixEnd(from);
    if (kind == Range) watch.rangeEnd = to.empty() ? kNoEnd : to;
    const auto start = [model = QPointer(this), pending = std::make_shared<Own>(std::move(watch)), fromRevision] {
        if (model) model->open(std::move(*pending), fromRevision);
    };
    if (m_queue)
        m_queue->add(start);
    else
        start();
    return true;
}

void WatchModel::open(Own watch, qint64 fromRevision) {
    if (!m_api || !m_api->reachable()) {
        m_error = tr("There is no running cluster to watch.");
        return emit stateChanged();
    }
    const client::Receipt::Scope scope(m_queue ? m_queue->holdUntilReceipt() : client::Receipt());
    watch.endpoints = m_api->endpoints();
    client::WatchOptions options;
    options.rangeEnd = watch.rangeEnd;
    options.startRevision = fromRevision;
    options.prevKv = true;
    options.watchId = watch.id;
    // Both come on a thread of the client. A watch that was stopped meanwhile is not found any more.
    watch.handle = m_api->watch(
        watch.key, options,
        [this, id = watch.id, clock = m_api->clock()](client::WatchUpdate update) {
            const observe::TimeNs now = clock->stamp();
            QMetaObject::invokeMethod(this, [this, id, now, update = std::move(update)] {
                if (find(id)) add(id, update, now);
            });
        },
        [this, id = watch.id](base::Error error) {
            QMetaObject::invokeMethod(this, [this, id, text = say(error)] {
                if (find(id)) ended(id, text);
            });
        });
    m_watches.push_back(std::move(watch));
    emit stateChanged();
}

void WatchModel::erase(std::int64_t id) {
    std::erase_if(m_watches, [id](const Own& watch) { return watch.id == id; });
}

void WatchModel::stop(const QString& id) {
    erase(id.toLongLong());
    emit stateChanged();
}

void WatchModel::stopAll() {
    m_watches.clear();
    emit stateChanged();
}

void WatchModel::setSlow(const QString& id, bool slow) {
    for (Own& watch : m_watches) {
        if (watch.id != id.toLongLong() || watch.slow == slow || !watch.handle) continue;
        watch.slow = slow;
        watch.handle->setPaused(slow);
        emit stateChanged();
    }
}

void WatchModel::ended(std::int64_t watch, const QString& serverText, std::int64_t oldest) {
    const Own* own = find(watch);
    const QString range = own ? rangeText(own->key, own->rangeEnd) : QString();
    erase(watch);
    m_error = oldest > 0 ? tr("The watch on %1 cannot start because its start revision has been compacted.").arg(range)
                         : tr("The watch on %1 was closed.").arg(range);
    m_serverText = serverText;
    m_oldest = oldest;
    emit stateChanged();
}

void WatchModel::clear() {
    show({});
    m_error.clear();
    m_serverText.clear();
    m_oldest = 0;
    emit stateChanged();
}

void WatchModel::add(std::int64_t id, const client::WatchUpdate& update, observe::TimeNs receivedNs) {
    const auto it = std::find_if(m_watches.begin(), m_watches.end(), [id](const Own& watch) { return watch.id == id; });
    const std::int64_t createdAt = it == m_watches.end() ? 0 : it->createdAt;
    if (it != m_watches.end()) {
        if (update.created) it->createdAt = update.header.revision;
        const bool elsewhere = std::exchange(it->member, update.header.memberId) != update.header.memberId;
        if (!update.events.empty()) it->lastRevision = update.events.back().kv.modRevision;
        if (elsewhere) emit created(update.header.memberId);
    }
    if (!update.events.empty()) {
        const int count = static_cast<int>(update.events.size());
        beginInsertRows({}, 0, count - 1);
        const QString heard = it == m_watches.end() ? QString() : rangeText(it->key, it->rangeEnd);
        for (const auto& event : update.events)
            m_rows.push_front({id, heard, event, receivedNs, 0, event.kv.modRevision <= createdAt});
        endInsertRows();
        m_received += count;
        if (m_rows.size() > kEventsMax) {
            beginRemoveRows({}, static_cast<int>(kEventsMax), static_cast<int>(m_rows.size()) - 1);
            m_rows.resize(kEventsMax);
            endRemoveRows();
        }
    }
    if (update.canceled) {
        ended(id, QString::fromStdString(update.cancelReason), update.compactRevision);
        return;
    }
    emit stateChanged();
}

void WatchModel::show(std::deque<Row> rows) {
    // Mostly some came at the front and some went at the end: whoever reads the list keeps the place.
    const auto isLike = [](const Row& a, const Row& b) { return a.isLike(b); };
    const auto known = m_rows.empty() ? rows.end() : std::find_if(rows.begin(), rows.end(), [&](const Row& one) {
        return one.isLike(m_rows.front());
    });
    const auto kept = static_cast<std::size_t>(rows.end() - known);
    if (kept == 0 || kept > m_rows.size() || !std::equal(known, rows.end(), m_rows.begin(), isLike)) {
        if (rows.empty() && m_rows.empty()) return;
        beginResetModel();
        m_rows = std::move(rows);
        endResetModel();
        return;
    }
    if (kept < m_rows.size()) {
        beginRemoveRows({}, static_cast<int>(kept), rowCount() - 1);
        m_rows.resize(kept);
        endRemoveRows();
    }
    if (known == rows.begin()) return;
    beginInsertRows({}, 0, static_cast<int>(known - rows.begin()) - 1);
    m_rows.insert(m_rows.begin(), rows.begin(), known);
    endInsertRows();
}

void WatchModel::learn(const observe::WatchTimes& times, observe::TimeNs giveUpNs) {
    int first = -1, last = -1;
    for (int row = 0; row < rowCount(); ++row) {
        Row& one = m_rows[static_cast<std::size_t>(row)];
        if (one.committedNs != 0 || one.old) continue;
        const observe::StoredChange* change = times.find(one.event.kv.modRevision, &one.event.kv.key);
        const bool found = change != nullptr && change->committedNs != 0 && change->committedNs <= one.receivedNs;
        if (!found && one.receivedNs >= giveUpNs) continue;
        one.committedNs = found ? change->committedNs : -1;
        if (first < 0) first = row;
        last = row;
    }
    if (first >= 0) emit dataChanged(index(first), index(last), {TookRole});
}

bool WatchModel::wonders(observe::TimeNs beforeNs) const {
    return std::any_of(m_rows.begin(), m_rows.end(), [beforeNs](const Row& row) {
        return row.committedNs == 0 && !row.old && row.receivedNs < beforeNs;
    });
}

}  // namespace raftarium::gui
