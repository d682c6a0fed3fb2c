// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyActs runs the actions on several keys or on old versions. A dialog first prepares an action and shows its command,
// and act() runs it after the user confirms. Writes go through the session, and an export only reads.
#pragma once

#include "cluster/control/action/action.h"
#include "gui/workspaces/keys/source/key_source.h"
#include "gui/workspaces/keys/tree/key_tree.h"

#include <QObject>
#include <QPointer>
#include <QQmlEngine>
#include <QStringList>

#include <memory>
#include <optional>
#include <vector>

namespace raftarium::gui {

class PassingFile;

class KeyActs : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::KeySource* source READ source WRITE setSource NOTIFY sourceChanged)
    Q_PROPERTY(QStringList clusters READ clusters NOTIFY clustersChanged)  // others that run here
    Q_PROPERTY(bool exporting READ exporting NOTIFY progressed)
    Q_PROPERTY(double exported READ exported NOTIFY progressed)  // keys so far
    Q_PROPERTY(int format MEMBER m_format NOTIFY formatChanged)  // of exported files, a KeyExporter::Format

public:
    enum ExportScope { OneKey, Siblings, AllKeys };  // siblings share the key's prefix up to its last slash
    Q_ENUM(ExportScope)

    explicit KeyActs(QObject* parent = nullptr);
    ~KeyActs() override;

    KeySource* source() const { return m_source; }
    void setSource(KeySource* source);
    QStringList clusters() const { return m_clusters; }
    bool exporting() const { return m_export != nullptr; }
    double exported() const;

    // Each prepares an act and returns its command. Revisions guard: only if nothing has changed since
    // `unchangedSince`.
    Q_INVOKABLE QString putBackChosen(raftarium::gui::KeyTree* tree, double revision, double unchangedSince);
    Q_INVOKABLE QString deleteChosen(raftarium::gui::KeyTree* tree, double unchangedSince);
    Q_INVOKABLE QString restore(const QByteArray& key, double revision, double unchangedSince);
    Q_INVOKABLE QString keepVersions(const QByteArray& key, int versions);  // 0: all
    Q_INVOKABLE QString importFrom(const QString& file, bool overwrite);
    Q_INVOKABLE void act();  // does what was prepared last

    Q_INVOKABLE QString suggestFile() const;
    // Writes what is chosen, as it was at `revision` (0: now), into a file.
    Q_INVOKABLE void exportChosen(raftarium::gui::KeyTree* tree, double revision, const QString& file);
    Q_INVOKABLE void exportKey(const QByteArray& key, raftarium::gui::KeyActs::ExportScope scope, double revision,
                               const QString& file);
    // Copies the same keys to another cluster. Keys that exist there are skipped unless `overwrite` is set.
    Q_INVOKABLE void copyChosen(raftarium::gui::KeyTree* tree, double revision, const QString& cluster, bool overwrite);
    Q_INVOKABLE void cancelExport();
    Q_INVOKABLE void findClusters();

signals:
    void sourceChanged();
    void clustersChanged();
    void progressed();
    void formatChanged();

private:
    struct Export;
    QString prepare(control::Action action);
    void exportSets(const std::vector<control::KeySet>& sets, double revision, const QString& file);
    void beginExport(const std::vector<control::KeySet>& sets, double revision, const QString& file,
                     const QString& cluster);
    void exportOn();
    void finishExport(const base::Status& status);
    void importInto(const QString& cluster, const std::shared_ptr<PassingFile>& file, bool overwrite);
    void say(const QString& text, const QString& command, bool bad) const;

    QPointer<KeySource> m_source;
    QStringList m_clusters;
    int m_format = 0;
    std::optional<control::Action> m_prepared;
    std::shared_ptr<Export> m_export;  // used by one pool thread at a time
};

}  // namespace raftarium::gui
