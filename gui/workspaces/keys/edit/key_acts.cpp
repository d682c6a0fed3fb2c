// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/edit/key_acts.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/control/store/key_spans.h"
#include "gui/session/models/text/say.h"

#include <utility>

namespace raftarium::gui {
namespace {

// Returns the number of keys as `count`, and the revision at which they were counted in the header.
base::Result<client::RangeResult> countKeysOfSets(const keys::KeyReader& reader,
                                                  const std::vector<control::KeySet>& sets) {
    client::RangeResult total;
    client::RangeOptions options;
    options.countOnly = options.serializable = true;
    for (const client::KeySpan& span : control::spansOf(sets)) {
        options.rangeEnd = span.rangeEnd;
        const auto counted = reader.range(span.key, options);
        if (!counted) return counted.error();
        if (options.revision == 0) options.revision = total.header.revision = counted->header.revision;
        total.count += counted->count;
    }
    return total;
}

// Returns a line for each of the first keys and prefixes, because checked rows may be hidden by a search.
QString namesOfSets(const std::vector<control::KeySet>& sets) {
    constexpr std::size_t kMaxLines = 8, kMaxNameBytes = 100;
    QStringList lines;
    for (std::size_t i = 0; i < std::min(sets.size(), kMaxLines); ++i) {
        const QString name =
            QString::fromStdString(base::byteTextEnds(sets[i].key, kMaxNameBytes) + (sets[i].prefix ? "*" : ""));
        lines << (sets[i].except ? KeyActs::tr("except %1").arg(name) : name);
    }
    if (sets.size() > kMaxLines) lines << QStringLiteral("…");
    return lines.join(u'\n');
}

}  // namespace

void KeyActs::setSource(KeySource* source) {
    if (source == m_source) return;
    if (m_source) m_source->disconnect(this);
    m_source = source;
    if (source)
        connect(source, &KeySource::replaced, this, [this] {
            m_prepared.reset();
            m_counting.cancel();
        });
    emit sourceChanged();
}

QString KeyActs::prepare(control::Action action) {
    if (!m_source || !m_source->session()) return {};
    m_prepared = std::move(action);
    return m_source->session()->actions()->commandOf(*m_prepared);
}

void KeyActs::deleteChecked(KeyTree* tree) { prepareDeletion(tree->choice().sets()); }

void KeyActs::deletePrefix(const QByteArray& prefix) { prepareDeletion({{prefix.toStdString(), true}}); }

void KeyActs::prepareDeletion(const std::vector<control::KeySet>& sets) {
    if (!m_source) return;
    m_counting.cancel();
    m_source->run<base::Result<client::RangeResult>>(
        this, [sets](const keys::KeyReader& reader) { return countKeysOfSets(reader, sets); },
        [this, sets, ticket = m_counting.ticket()](const base::Result<client::RangeResult>& total) {
            if (ticket.expired() || !m_source) return;
            if (!total || total->count == 0)
                return m_source->session()->actions()->say(
                    total ? tr("There is nothing to delete, because none of these keys exist now.")
                          : say(total.error()),
                    {}, true);
            const std::int64_t revision = total->header.revision;
            emit deletionPrepared(static_cast<double>(total->count), static_cast<double>(revision), namesOfSets(sets),
                                  prepare(control::DeleteKeys{sets, revision}));
        });
}

QString KeyActs::keepVersions(const QByteArray& key, int versions) {
    return prepare(control::KeepVersions{key.toStdString(), versions});
}

void KeyActs::act() {
    if (!m_source || !m_source->session()) return;
    if (auto action = std::exchange(m_prepared, std::nullopt)) m_source->session()->actions()->act(std::move(*action));
}

}  // namespace raftarium::gui
