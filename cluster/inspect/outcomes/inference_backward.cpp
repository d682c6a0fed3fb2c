// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the rules of Inference that reason from a result back to the entry that caused it.
#include "cluster/inspect/outcomes/inference.h"

#include <algorithm>

namespace raftarium::inspect {

void Inference::backward() {
    const auto end = static_cast<std::uint32_t>(m_entries.size());
    m_certainRevisions.assign(end, 0);
    for (std::uint32_t entry = 1; entry < end; ++entry)
        m_certainRevisions[entry] = m_certainRevisions[entry - 1] + (m_entries[entry].changed == Known::yes ? 1 : 0);
    for (std::uint32_t keyId = 0; m_revision != kNoRevisionLimit && keyId < m_table.keyCount(); ++keyId)
        requireDeletion(keyId);

    for (std::uint32_t entry = end - 1; entry > 0 && !m_contradiction; --entry) {
        bool mayChange = m_entries[entry].untraced != 0;
        for (std::uint32_t i = m_entries[entry - 1].endOp; i < m_entries[entry].endOp; ++i) {
            const KeyOp& op = m_ops[i];
            if (!op.mayWrite()) continue;
            requireRow(i);
            mayChange = mayChange || op.mayWrite();
            if (m_entries[entry].outcomes == kSuccess && guardOf(i) > 0) findWriter({op.keyId, entry, guardOf(i)});
        }
        if (!mayChange) setChanged(entry, Known::no);
        countRevisions(entry);
    }

    if (m_revision == kNoRevisionLimit) return;
    std::uint32_t beforeEntry = end;
    for (auto row = m_versions.rbegin(); row != m_versions.rend() && !m_contradiction; ++row) {
        if (row->layer != HistoryVersion::Layer::stored || row->revision > m_revision ||
            row->revision <= m_entries[0].minRevision)
            continue;
        // The key's lease is unknown here, so the revocation that deleted it may have no operation.
        if (row->deleted && row->revision <= m_compactRevision) continue;
        const auto rest = rowsAfter(row->keyId, row->revision - 1);
        const std::int64_t next = rest.size() > 1 ? m_versions[rest[1]].revision : INT64_MAX;
        if (const std::uint32_t entry = findWriter({row->keyId, beforeEntry, row->revision, next, &*row}))
            beforeEntry = entry + 1;
    }
}

// Returns the entry that wrote the version, or 0 if there are several possibilities.
std::uint32_t Inference::findWriter(const Sighting& seen) {
    auto writes = writesBefore(seen.keyId, seen.beforeEntry);
    while (seen.row && writes.size() > kMaxLookback / 2) {
        // Skip ahead to the writes that can be early enough. Revisions never decrease, so one that is too late rules
        // out all later ones.
        std::size_t skip = writes.size() / 2;
        while (skip > 0 && m_entries[m_ops[writes[writes.size() - skip]].entry - 1].minRevision < seen.revision)
            skip /= 2;
        if (skip == 0) break;
        writes = writes.first(writes.size() - skip);
    }
    bool mayPrecedeLog = seen.revision <= m_entries[0].maxRevision;
    KeyOp* writer = nullptr;
    bool unique = true;
    for (std::size_t back = 1; back <= writes.size(); ++back) {
        if (back > kMaxLookback) return 0;
        const std::uint32_t position = writes[writes.size() - back];
        KeyOp& op = m_ops[position];
        const std::int64_t latest = m_entries[op.entry].maxRevision;
        if (canCreate(position, seen.revision, seen.row)) {
            if (writer && writer->entry != op.entry) return 0;
            unique = writer == nullptr;
            writer = &op;
        } else if (!writer && latest < seen.nextRevision) {
            setChanged(op, Known::no);  // it would have replaced the version
        }
        if (latest < seen.revision || (op.found.changed == Known::yes && latest < seen.nextRevision)) {
            mayPrecedeLog = false;
            break;
        }
    }
    if (!writer) {
        m_contradiction = m_contradiction || !mayPrecedeLog;
        narrow(0, seen.revision, INT64_MAX);
    }
    if (!writer || mayPrecedeLog) return 0;
    if (unique) setChanged(*writer, Known::yes);
    setChanged(writer->entry, Known::yes);
    narrow(writer->entry, seen.revision, seen.revision);
    narrow(0, 1, seen.revision - 1 - m_certainRevisions[writer->entry - 1]);
    return writer->entry;
}

// A write that no compaction can have removed must have left a row.
void Inference::requireRow(std::uint32_t op) {
    KeyOp& write = m_ops[op];
    const std::int64_t min = minCreated(write.entry), max = maxCreated(write.entry);
    // A transaction can write a key twice, and a compaction keeps only the second row.
    const std::int64_t from = storedFrom(write.keyId);
    if (min < from || (min == from && from <= m_compactRevision)) return;
    const auto rows = rowsAfter(write.keyId, min - 1);
    for (std::size_t i = 0; i < rows.size() && m_versions[rows[i]].revision <= max; ++i)
        if (i == kMaxLookback || canCreate(op, m_versions[rows[i]].revision, &m_versions[rows[i]])) return;
    setChanged(write, Known::no);
}

// If a key does not exist in the end, the last write that took effect was a deletion.
void Inference::requireDeletion(std::uint32_t keyId) {
    if (!m_rows[keyId].empty() && !m_versions[m_rows[keyId].back()].deleted) return;
    const auto writes = m_writes[keyId];
    for (auto write = writes.rbegin(); write != writes.rend(); ++write) {
        KeyOp& op = m_ops[*write];
        if (!op.mayWrite()) continue;
        if (op.kind == KeyOp::Kind::deletion) {
            const bool alone = write + 1 == writes.rend() || m_ops[write[1]].entry != op.entry;
            if (alone && op.found.mustBeDeletedInLog) setChanged(op, Known::yes);
            return;
        }
        if (op.keepsLease) return;
        setChanged(op, Known::no);
    }
}

}  // namespace raftarium::inspect
