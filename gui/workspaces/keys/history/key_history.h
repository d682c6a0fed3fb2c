// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyHistory holds the changes of one key through all its generations, and the two
// versions that are compared. A click chooses B, and A is the version that B is compared with.
#pragma once

#include "cluster/control/keys/version_window.h"
#include "gui/session/models/latest_task.h"
#include "gui/workspaces/keys/source/key_source.h"
#include "gui/workspaces/keys/source/retry_timer.h"

#include <QByteArray>
#include <QList>
#include <QObject>
#include <QPointer>
#include <QQmlEngine>
#include <QTimer>

namespace raftarium::gui {

class KeyHistory : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::KeySource* source READ source WRITE setSource NOTIFY sourceChanged)
    Q_PROPERTY(bool active READ active WRITE setActive NOTIFY activeChanged)  // while false it asks nothing
    Q_PROPERTY(QByteArray key READ key WRITE setKey NOTIFY keyChanged)        // empty: none is chosen
    Q_PROPERTY(QString keyText READ keyText NOTIFY keyChanged)
    Q_PROPERTY(QString shortText READ shortText NOTIFY keyChanged)  // for a dialog: long keys with both ends
    // For a heading: the key up to its last slash, and the rest.
    Q_PROPERTY(QString prefixText READ prefixText NOTIFY keyChanged)
    Q_PROPERTY(QString nameText READ nameText NOTIFY keyChanged)
    Q_PROPERTY(double asOf READ asOf WRITE setAsOf NOTIFY asOfChanged)  // a revision; 0: now
    Q_PROPERTY(bool loading READ loading NOTIFY stateChanged)
    Q_PROPERTY(QString error READ error NOTIFY stateChanged)
    // The other states that the key may have now, if the files do not prove its latest one. Otherwise, it is empty.
    Q_PROPERTY(QString doubt READ doubt NOTIFY stateChanged)
    // A link led to this revision, but no key that it changed was found. It is 0 otherwise.
    Q_PROPERTY(double unresolvedRevision READ unresolvedRevision NOTIFY stateChanged)

    // The key at `asOf`.
    Q_PROPERTY(bool written READ written NOTIFY stateChanged)  // it has ever been
    Q_PROPERTY(bool exists READ exists NOTIFY stateChanged)
    Q_PROPERTY(double version READ version NOTIFY stateChanged)
    Q_PROPERTY(double created READ created NOTIFY stateChanged)
    Q_PROPERTY(double modified READ modified NOTIFY stateChanged)  // also of a delete
    // Now.
    Q_PROPERTY(double newest READ newest NOTIFY stateChanged)  // revision of the newest pair; 0: it does not exist
    Q_PROPERTY(double lastChange READ lastChange NOTIFY stateChanged)            // the same, or of its delete
    Q_PROPERTY(QString lease READ lease NOTIFY stateChanged)                     // hex; empty: none
    Q_PROPERTY(double compactRevision READ compactRevision NOTIFY stateChanged)  // 0: nothing is compacted
    Q_PROPERTY(int keepVersions READ keepVersions NOTIFY stateChanged)  // so many are kept; 0: all; -1: not known
    // Older changes are not loaded, so counts of versions are lower bounds.
    Q_PROPERTY(bool truncated READ truncated NOTIFY stateChanged)
    Q_PROPERTY(bool lacksNewer READ lacksNewer NOTIFY stateChanged)  // the list is a window around an older revision
    Q_PROPERTY(bool knowsAsOf READ knowsAsOf NOTIFY stateChanged)    // otherwise `exists` says nothing
    // A link led to this revision, but the key has no stored version at or before it. It is 0 otherwise.
    Q_PROPERTY(double missingRevision READ missingRevision NOTIFY stateChanged)
    Q_PROPERTY(bool known READ known NOTIFY stateChanged)          // the history has been read
    Q_PROPERTY(bool searching READ searching NOTIFY stateChanged)  // loadOlder() is running
    Q_PROPERTY(bool confirmed READ confirmed NOTIFY stateChanged)  // see client::KeyPast
    Q_PROPERTY(double searchedFrom READ searchedFrom NOTIFY stateChanged)
    // The user has already agreed to search back to this revision, for the list of deleted keys. 0 if not.
    Q_PROPERTY(double allowedFrom MEMBER m_allowedFrom NOTIFY allowedFromChanged)

    // A and B: revisions; 0: none.
    Q_PROPERTY(double a READ a NOTIFY pairChanged)
    Q_PROPERTY(double b READ b NOTIFY pairChanged)
    // A is the version before B unless the user chooses another one.
    Q_PROPERTY(bool comparesWithPrevious READ comparesWithPrevious WRITE setComparesWithPrevious NOTIFY pairChanged)

public:
    static constexpr std::size_t kChangesMax = 500;       // until loadOlder() is called
    static constexpr std::size_t kRemoteChangesMax = 40;  // each version takes one request

    explicit KeyHistory(QObject* parent = nullptr);

    KeySource* source() const { return m_source; }
    void setSource(KeySource* source);
    bool active() const { return m_active; }
    void setActive(bool active);
    QByteArray key() const { return m_key; }
    void setKey(const QByteArray& key);
    QString keyText() const;
    QString shortText() const;
    QString prefixText() const;
    QString nameText() const;
    double asOf() const { return static_cast<double>(m_asOf); }
    void setAsOf(double revision);
    bool loading() const { return (m_asking || m_previewing) && (!m_known || !isLoaded(targetRevision())); }
    bool lacksNewer() const { return m_past.upTo != 0; }
    bool isPreview() const { return lacksNewer() && m_reload; }  // a longer list is about to be read
    bool knowsAsOf() const { return m_known && (m_asOf == 0 || isLoaded(m_asOf)); }
    double missingRevision() const {
        return m_known && isLoaded(m_wanted) && lastPutUpTo(m_wanted) == 0 ? static_cast<double>(m_wanted) : 0;
    }
    QString error() const { return m_error; }
    QString doubt() const;
    double unresolvedRevision() const { return static_cast<double>(m_unresolvedRevision); }

    bool written() const { return !m_past.changes.empty(); }
    bool exists() const { return shown() && shown()->version != 0; }
    double version() const { return shown() ? static_cast<double>(shown()->version) : 0; }
    double created() const { return shown() ? static_cast<double>(shown()->createRevision) : 0; }
    double modified() const { return shown() ? static_cast<double>(shown()->modRevision) : 0; }
    double newest() const;
    double lastChange() const { return static_cast<double>(latest().modRevision); }
    QString lease() const;
    double compactRevision() const { return static_cast<double>(m_past.compactRevision); }

    int keepVersions() const { return m_keepVersions; }
    bool truncated() const { return !m_past.whole; }
    bool known() const { return m_known; }
    bool searching() const { return m_searching; }
    bool confirmed() const { return m_past.confirmed; }
    double searchedFrom() const { return static_cast<double>(m_past.searchedFrom); }

    double a() const;
    bool comparesWithPrevious() const { return m_comparesWithPrevious; }
    void setComparesWithPrevious(bool compares);
    double b() const { return static_cast<double>(m_b); }

    Q_INVOKABLE void refresh();
    Q_INVOKABLE void choose(const QByteArray& key);  // also selects its revision in the window, once that is known
    Q_INVOKABLE void clear();
    // Selects B in the window, or the key's deletion if it has no value to show.
    Q_INVOKABLE void selectShownVersion();
    // Selects the log entry of a write to this key whose revision is not certain.
    Q_INVOKABLE void selectEntry(double index);
    Q_INVOKABLE void refreshSoon() {  // the store has changed
        if (!m_soon.isActive() && !m_retry.isActive() && !m_accessDenied) m_soon.start();
    }
    Q_INVOKABLE void chooseB(double revision);  // a revision at which the key was put; the newest is followed then
    Q_INVOKABLE void chooseA(double revision);  // 0: B alone is shown
    Q_INVOKABLE void step(int direction);       // B to the next older (-1) or newer (1) put
    Q_INVOKABLE void stepA(int direction);
    Q_INVOKABLE void followAsOf();  // B becomes the version that is current at `asOf`
    Q_INVOKABLE void loadOlder();
    // The revisions that stay if so many versions are kept and the key is put once more; the newest first.
    Q_INVOKABLE QList<qreal> keptWith(int versions) const;
    Q_INVOKABLE int versionsStored() const;
    // The key that was changed at a revision becomes the chosen one, and its change B.
    Q_INVOKABLE void findRevision(double revision);

    const client::KeyPast& past() const { return m_past; }
    std::int64_t storeRevision() const { return m_storeRevision; }
    void take(client::KeyPast past, std::int64_t newestRevision);

signals:
    void sourceChanged();
    void activeChanged();
    void keyChanged();
    void asOfChanged();
    void allowedFromChanged();
    void stateChanged();
    void pastChanged();
    void pairChanged();
    void advanced();  // the history or the store's revision has changed

private:
    std::int64_t targetRevision() const;  // that the loaded versions must include; 0 for the latest
    bool isLoaded(std::int64_t revision) const {
        return keys::covers(m_past, revision) || (revision != 0 && revision == m_absentAt);
    }
    void loadTarget();
    void previewTarget();
    void finishRead(keys::VersionWindow window, std::int64_t target);
    void showWanted();
    const client::KeyValue& latest() const {
        return m_past.upTo != 0 || m_past.changes.empty() ? m_latest : m_past.changes.front();
    }
    std::int64_t lastPutUpTo(std::int64_t revision) const;  // 0 if none is loaded
    const client::KeyValue* shown() const;                  // at `asOf`; null: it was not there
    const client::KeyValue* putAt(std::int64_t revision) const;
    std::int64_t neighborOf(std::int64_t revision, int direction) const;  // the next put; 0 if there is none
    void selectInWindow(std::int64_t revision);
    std::optional<observe::Subject> windowSelection() const;
    bool ownsSelection() const;
    void saveSelection();
    void restoreSelection();
    void followSelection();
    void showVersion(const QByteArray& key, std::int64_t revision);
    void setUnresolvedRevision(std::int64_t revision);
    void choosePair();

    QPointer<KeySource> m_source;
    QTimer m_soon;
    RetryTimer m_retry;
    QByteArray m_key;
    QString m_error;
    client::KeyPast m_past;
    client::KeyValue m_latest;
    std::int64_t m_absentAt = 0;  // a read found no version at or before this revision
    std::optional<inspect::KeyDoubt> m_doubt;
    std::int64_t m_asOf = 0, m_storeRevision = 0, m_a = 0, m_b = 0, m_wanted = 0, m_unresolvedRevision = 0;
    observe::Subject m_ownSelection;  // what this object last selected in the window for the current key
    std::size_t m_max = kChangesMax, m_maxAround = kRemoteChangesMax;
    // Once it has loaded, the shown version is selected, unless the user has selected something else meanwhile.
    std::optional<observe::Subject> m_selectionToReplace;
    bool m_comparesWithPrevious = false;
    std::int64_t m_scanFrom = 0;  // the oldest revision that the user asked to search; 0 for the default window
    double m_allowedFrom = 0;
    bool m_searching = false, m_previewing = false;
    bool m_accessDenied = false;
    bool m_reload = false;  // the next read must not build on `m_past`
    LatestTask m_read;
    LatestTask m_find;
    int m_keepVersions = -1;
    bool m_active = false, m_asking = false, m_again = false, m_known = false, m_follows = true;
};

}  // namespace raftarium::gui
