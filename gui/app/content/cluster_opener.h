// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the window asks the program around it: to open something, and what there is to be opened. Opening answers
// (opening/opening.h).
#pragma once

#include "gui/app/content/open_target.h"
#include "gui/app/opening/new_cluster_form.h"
#include "gui/app/opening/recent_items.h"
#include "gui/app/opening/remote_form.h"

#include <QObject>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

// A cluster of the app that is kept.
struct SavedCluster {
    Q_GADGET
    QML_VALUE_TYPE(savedCluster)
    Q_PROPERTY(QString name MEMBER name CONSTANT)
    Q_PROPERTY(QString note MEMBER note CONSTANT)  // how many nodes, how large, whether it runs; or what is wrong
    Q_PROPERTY(bool sound MEMBER sound CONSTANT)   // its files can be read

public:
    QString name, note;
    bool sound = true;
    const QString& key() const { return name; }
    friend bool operator==(const SavedCluster&, const SavedCluster&) = default;
};

class ClusterOpener : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("made by the application")
    Q_PROPERTY(raftarium::gui::Rows* opened READ opened CONSTANT)  // of RecentItem: lately, the newest first
    Q_PROPERTY(raftarium::gui::Rows* saved READ saved CONSTANT)    // of SavedCluster, as look() found them
    Q_PROPERTY(QString asking READ asking NOTIFY changed)  // what is being waited for, before anything is opened
    Q_PROPERTY(QString error READ error NOTIFY changed)    // why the last could not be opened
    Q_PROPERTY(raftarium::gui::RemoteForm* remoteForm READ remoteForm CONSTANT)
    Q_PROPERTY(bool connecting READ connecting NOTIFY connectingChanged)  // cancelConnecting() ends the wait

public:
    using QObject::QObject;

    Rows* opened() { return &m_opened; }
    Rows* saved() { return &m_saved; }
    const QString& asking() const { return m_asking; }
    const QString& error() const { return m_error; }
    RemoteForm* remoteForm() { return &m_remoteForm; }
    bool connecting() const { return m_connecting; }

    Q_INVOKABLE void look();  // for clusters that are kept
    Q_INVOKABLE QList<raftarium::gui::RecentItem> lately() const;
    Q_INVOKABLE void openAgain() { emit againAsked(); }
    Q_INVOKABLE void openNew(int nodes) { emit newAsked(nodes); }
    Q_INVOKABLE void make(raftarium::gui::NewClusterForm* form) { emit makeAsked(form); }
    Q_INVOKABLE void openSaved(const QString& name);
    // `kind` is a CourseCatalog::Kind, and `source` is a name or a file.
    Q_INVOKABLE void openCourseItem(int kind, const QString& source, int step = 0, bool onEtcd = false);
    // These apply to the local cluster that is open.
    Q_INVOKABLE void resetCluster() { emit resetRequested(); }
    Q_INVOKABLE void deleteCluster() { emit deleteRequested(); }
    Q_INVOKABLE void openRemote();  // connects to or joins the cluster in remoteForm(), which must be valid
    Q_INVOKABLE void cancelConnecting() { emit cancelRequested(); }
    Q_INVOKABLE void disconnectRemote() { emit disconnectRequested(); }
    // Opens a typed, dropped or pasted path. If it cannot be opened, unknownFound() follows.
    Q_INVOKABLE void openPath(const QString& path);
    Q_INVOKABLE void openPaths(const QStringList& paths);  // several paths must be data directories
    Q_INVOKABLE void restoreSnapshot(const QString& file) { emit snapshotFound(file); }
    // An address goes into remoteForm(). If it needs a password or would add a learner, remoteInputNeeded() follows.
    Q_INVOKABLE void openThing(const raftarium::gui::RecentItem& thing);
    Q_INVOKABLE void forgetError() { say({}, {}); }

    // What became of it.
    Q_INVOKABLE void say(const QString& asking, const QString& error);
    void setConnecting(bool connecting);
    void showOpened(std::vector<RecentItem> things) { m_opened.show(std::move(things)); }
    void show(const PathInfo& seen, const QString& path);  // opens it, or hands it back

signals:
    void changed();
    void againAsked();
    void newAsked(int nodes);
    void makeAsked(raftarium::gui::NewClusterForm* form);
    void requested(const raftarium::gui::OpenTarget& target);
    void confirmationNeeded(const QString& loss);  // the window emits confirmed() if the user agrees
    void confirmed();
    void resetRequested();
    void deleteRequested();
    void recordingSaved(const QString& file);
    void connectingChanged();
    void connectRequested();
    void joinRequested();
    void cancelRequested();
    void disconnectRequested();
    void done();  // something was opened
    void snapshotFound(const QString& file);
    void keyFileFound(const QString& file);
    void unknownFound(const QString& path);
    void remoteInputNeeded(int input);  // a RemoteForm::Input

private:
    void openFiles(const QStringList& paths);
    void reopenRemote(const RecentItem& item);

    RowModel<RecentItem> m_opened;
    RowModel<SavedCluster> m_saved;
    RemoteForm m_remoteForm{this};
    QString m_asking, m_error;
    bool m_connecting = false;
};

}  // namespace raftarium::gui
