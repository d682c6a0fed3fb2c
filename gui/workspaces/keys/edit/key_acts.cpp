// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/edit/key_acts.h"

#include "gui/session/models/text/typed_path.h"

#include <utility>

namespace raftarium::gui {

KeyActs::KeyActs(QObject* parent) : QObject(parent) {}

void KeyActs::setSource(KeySource* source) {
    if (source == m_source) return;
    if (m_source) m_source->disconnect(this);
    m_source = source;
    if (source)
        connect(source, &KeySource::replaced, this, [this] {
            m_prepared.reset();
            cancelExport();  // its remaining pages would come from the other store
        });
    emit sourceChanged();
}

QString KeyActs::prepare(control::Action action) {
    if (!m_source || !m_source->session()) return {};
    m_prepared = std::move(action);
    return m_source->session()->actions()->commandOf(*m_prepared);
}

QString KeyActs::putBackChosen(KeyTree* tree, double revision, double unchangedSince) {
    return prepare(control::PutBackKeys{tree->choice().sets(), static_cast<std::int64_t>(revision),
                                        static_cast<std::int64_t>(unchangedSince)});
}

QString KeyActs::deleteChosen(KeyTree* tree, double unchangedSince) {
    return prepare(control::DeleteKeys{tree->choice().sets(), static_cast<std::int64_t>(unchangedSince)});
}

QString KeyActs::restore(const QByteArray& key, double revision, double unchangedSince) {
    return prepare(control::PutBackKeys{
        {{key.toStdString(), false}}, static_cast<std::int64_t>(revision), static_cast<std::int64_t>(unchangedSince)});
}

QString KeyActs::keepVersions(const QByteArray& key, int versions) {
    return prepare(control::KeepVersions{key.toStdString(), versions});
}

QString KeyActs::importFrom(const QString& file, bool overwrite) {
    return prepare(control::ImportKeys{pathOfTyped(file).toStdString(), !overwrite});
}

void KeyActs::act() {
    if (!m_source || !m_source->session()) return;
    if (auto action = std::exchange(m_prepared, std::nullopt)) m_source->session()->actions()->act(std::move(*action));
}

QString KeyActs::suggestFile() const {
    const QString name = m_source && m_source->session() ? m_source->session()->clusterName() : QString();
    return offeredDocument(name + QStringLiteral("-keys.jsonl"));
}

void KeyActs::say(const QString& text, const QString& command, bool bad) const {
    if (m_source && m_source->session()) m_source->session()->actions()->say(text, command, bad);
}

}  // namespace raftarium::gui
