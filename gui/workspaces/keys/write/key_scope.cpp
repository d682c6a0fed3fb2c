// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/write/key_scope.h"

#include "cluster/control/store/key_spans.h"
#include "gui/session/models/text/byte_text.h"

namespace raftarium::gui {

keys::RestoreSource KeyScope::Request::open(bool serializable) const {
    keys::RestoreSource opened = source;
    opened.range = reader(serializable);
    if (readCompactRevision && !query.deleted && query.revision > 0) opened.compactRevision = readCompactRevision();
    return opened;
}

base::Result<control::WritePlan> KeyScope::Request::planRestore(bool serializable,
                                                                const control::Progress& progress) const {
    return changes ? keys::planUndo(*changes, selected, progress)
                   : keys::planRestore(open(serializable), query, progress);
}

QString KeyScope::keyText() const { return textOfBytes(m_key); }

KeyScope::Request KeyScope::request() const {
    Request request{.reader = source()->readerFactory(), .changes = m_changes, .selected = m_selected};
    request.query = {m_checked, m_deleted, static_cast<std::int64_t>(m_revision)};
    if (source()->remote())
        request.readCompactRevision = [servers = source()->api().clientOptions(), prefix = source()->keyPrefix()] {
            return keys::LiveReader(*client::EtcdClient::create(servers), {}, prefix).compactRevision();
        };
    if (m_checked.empty()) request.query.keys = {{m_key.toStdString(), m_prefix}};
    request.source.compactRevision = static_cast<std::int64_t>(source()->compactRevision());
    if (m_deleted ? !m_store->needsScan() : m_store->hasWal()) request.source.history = m_store->history();
    if (source()->offline()) request.source.files = source()->session()->offline()->store();
    return request;
}

control::CopyRequest KeyScope::copyRequest(const QByteArray& to) const {
    return {m_key.toStdString(), to.toStdString(), m_prefix, false, m_checked, static_cast<std::int64_t>(m_revision)};
}

void KeyScope::setKey(const QByteArray& key, bool prefix) {
    m_key = key;
    m_prefix = prefix;
    m_deleted = false;
    m_revision = m_selectedCount = 0;
    m_checked.clear();
    m_changes.reset();
    m_selected.clear();
    emit changed();
}

void KeyScope::setChecked(KeyTree* tree) {
    std::vector<control::KeySet> sets = tree->choice().sets();
    if (sets.size() == 1) return setKey(QByteArray::fromStdString(sets.front().key), sets.front().prefix);
    const std::string shared = control::commonPrefix(sets);
    setKey(QByteArray::fromStdString(shared.substr(0, shared.rfind(keys::kKeySeparator) + 1)), true);
    m_checked = std::move(sets);
    m_selectedCount = tree->chosenKeys();
    emit changed();
}

void KeyScope::setChanges(ChangeList* changes) {
    setKey({}, true);
    m_changes = changes->listing()->set;
    m_selected = changes->rows()->selected();
    m_selectedCount = static_cast<double>(m_selected.size());
    emit changed();
}

}  // namespace raftarium::gui
