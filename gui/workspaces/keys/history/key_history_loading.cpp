// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of KeyHistory that reads the newest versions, or those around the revision to show.
#include "cluster/control/client/changes.h"
#include "cluster/control/client/denial.h"
#include "gui/session/models/text/say.h"
#include "gui/workspaces/keys/history/key_history.h"

namespace raftarium::gui {

std::int64_t KeyHistory::targetRevision() const {
    if (m_wanted != 0) return m_wanted;
    return m_follows || m_b == 0 ? m_asOf : m_b;
}

void KeyHistory::loadOlder() {
    constexpr std::int64_t kSearchGrowth = 10;
    if (!truncated() || m_searching || m_reload) return;
    if (std::size_t& max = lacksNewer() ? m_maxAround : m_max; m_past.changes.size() >= max) {
        max *= 4;
    } else {
        const std::int64_t searched = std::max(client::kSearchWindowRevisions, m_storeRevision - m_past.searchedFrom);
        m_scanFrom = std::max<std::int64_t>(1, m_storeRevision - kSearchGrowth * searched);
    }
    m_reload = m_searching = true;
    emit stateChanged();
    refresh();
}

void KeyHistory::loadTarget() {
    if (!m_active || !m_source || !m_known || isLoaded(targetRevision())) return;
    m_source->remote() && targetRevision() != 0 ? previewTarget() : refresh();
}

// Each version of a remote key takes a request, so the two that are compared come first.
void KeyHistory::previewTarget() {
    if (m_previewing) return;
    m_previewing = m_source->run<client::KeyPast>(
        this,
        [key = m_key.toStdString(), revision = targetRevision()](const keys::KeyReader& reader) {
            return keys::readVersionPair(reader, key, revision);
        },
        [this, ticket = m_read.ticket()](client::KeyPast pair) {
            m_previewing = false;
            emit stateChanged();
            if (ticket.expired() || pair.upTo != targetRevision() || isLoaded(pair.upTo)) return loadTarget();
            if (pair.changes.empty()) return refresh();
            m_latest = client::KeyValue(latest());
            m_reload = true;
            m_soon.start();
            take(std::move(pair), m_storeRevision);
        });
    emit stateChanged();
}

void KeyHistory::refresh() {
    if (!m_active || m_key.isEmpty() || !m_source) return;
    if (m_asking) {
        m_again = true;
        return;
    }
    // A compaction changes what is left of the history, so it is read again.
    const bool compacted = m_source->compactRevision() > compactRevision();
    const bool reload = m_source->ready() && std::exchange(m_reload, false);
    const std::int64_t target = targetRevision();
    keys::WindowQuery query{m_key.toStdString(), target, m_max, m_maxAround, m_scanFrom};
    if (m_known && !compacted && !reload) query.known = m_past;
    if (query.known && target == m_absentAt) query.revision = 0;
    m_asking = m_source->run<base::Result<keys::VersionWindow>>(
        this, [query](const keys::KeyReader& reader) { return keys::readVersionWindow(reader, query); },
        [this, ticket = m_read.ticket(), reload, target](base::Result<keys::VersionWindow> window) {
            m_asking = false;
            const bool again = std::exchange(m_again, false);
            if (ticket.expired()) return refresh();
            if (reload) m_searching = false;
            m_accessDenied = !window && client::isDenial(window.error());
            if (again && window) m_soon.start();
            if (window) return finishRead(std::move(*window), target);
            m_error = say(window.error());
            if (!m_accessDenied && m_source && m_source->live()) m_retry.schedule();
            emit stateChanged();
        });
    emit stateChanged();
}

void KeyHistory::finishRead(keys::VersionWindow window, std::int64_t target) {
    m_latest = std::move(window.latest);
    const bool isOutdated = target != targetRevision();
    if (isOutdated && m_known && window.history && !keys::covers(window.history->past, targetRevision())) {
        m_reload = true;
        return refresh();
    }
    if (!isOutdated) m_absentAt = keys::covers(window.history ? window.history->past : m_past, target) ? 0 : target;
    if (window.history) {
        m_keepVersions = static_cast<int>(window.history->keepVersions);
        m_doubt = std::move(window.history->doubt);
        take(std::move(window.history->past), window.storeRevision);
    } else {
        m_storeRevision = std::max(m_storeRevision, window.storeRevision);
        if (m_past.searchedTo != 0 && !lacksNewer())
            m_past.searchedTo = std::max(m_past.searchedTo, window.storeRevision);
        m_error.clear();
        showWanted();
        choosePair();
        emit stateChanged();
        emit advanced();
    }
    if (isOutdated) loadTarget();
}

void KeyHistory::take(client::KeyPast past, std::int64_t newestRevision) {
    // Only a read that reaches a remote cluster's compaction reports it.
    if (m_source && m_source->remote() && !past.whole)
        past.compactRevision = std::max(past.compactRevision, m_past.compactRevision);
    m_past = std::move(past);
    m_storeRevision = newestRevision;
    m_known = true;
    m_error.clear();
    if (m_past.compactRevision == 0 && m_source)
        m_past.compactRevision = static_cast<std::int64_t>(m_source->compactRevision());
    emit pastChanged();
    emit stateChanged();
    showWanted();
    choosePair();
    if (m_comparesWithPrevious) emit pairChanged();  // the version before B may be new, or compacted
    // The WAL may supply the first version later.
    if (written() && std::exchange(m_selectionToReplace, std::nullopt) == windowSelection()) selectShownVersion();
    emit advanced();
}

}  // namespace raftarium::gui
