// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyTree reads the open branches of the key tree a page at a time, and then follows the store with a watch. At an
// older revision it marks what has changed since. It sends no requests while `active` is false.
#pragma once

#include "cluster/control/keys/key_search.h"
#include "gui/workspaces/keys/source/key_feed.h"
#include "gui/workspaces/keys/source/key_source.h"
#include "gui/workspaces/keys/source/retry_timer.h"
#include "gui/workspaces/keys/tree/deleted_keys.h"
#include "gui/workspaces/keys/tree/key_rows.h"

#include <QDeadlineTimer>
#include <QPointer>
#include <QSet>
#include <QTimer>

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace raftarium::gui {

// The base is named in full for the tools that read the types of QML: they do not look into namespaces for it.
class KeyTree : public raftarium::gui::KeyRows {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::KeySource* source READ source WRITE setSource NOTIFY sourceChanged)
    Q_PROPERTY(bool active READ active WRITE setActive NOTIFY activeChanged)
    Q_PROPERTY(QString typed READ typed WRITE setTyped NOTIFY queryChanged)  // what is looked for, as a person typed it
    Q_PROPERTY(Where where READ where WRITE setWhere NOTIFY queryChanged)
    Q_PROPERTY(bool searches READ searches NOTIFY queryChanged)  // all keys are gone through, part by part
    Q_PROPERTY(double revision READ revision WRITE setRevision NOTIFY queryChanged)  // 0: now
    Q_PROPERTY(double total READ totalKeys NOTIFY stateChanged)
    Q_PROPERTY(double shownRevision READ shownRevision NOTIFY stateChanged)
    Q_PROPERTY(bool loading READ loading NOTIFY stateChanged)  // nothing is there to show yet
    Q_PROPERTY(QString error READ error NOTIFY stateChanged)   // the server's own text
    Q_PROPERTY(
        double compactRevision READ compactRevision NOTIFY stateChanged)  // the revision asked for is below it; else 0
    Q_PROPERTY(bool denied READ denied NOTIFY stateChanged)        // the user may not read the source's key prefix
    Q_PROPERTY(bool searching READ searching NOTIFY stateChanged)  // it goes on
    Q_PROPERTY(double foundKeys READ foundKeys NOTIFY stateChanged)
    Q_PROPERTY(int listedRows READ rowCount NOTIFY stateChanged)
    Q_PROPERTY(double searched READ searched NOTIFY stateChanged)  // so many keys, or revisions, of
    Q_PROPERTY(double toSearch READ toSearch NOTIFY stateChanged)  // so many
    // The search stopped early or was not confirmed, so there may be more matches.
    Q_PROPERTY(bool incomplete READ incomplete NOTIFY stateChanged)
    // These three describe a search for deleted keys.
    Q_PROPERTY(double searchedFrom READ searchedFrom NOTIFY stateChanged)
    Q_PROPERTY(bool hasOlder READ hasOlder NOTIFY stateChanged)
    Q_PROPERTY(bool confirmed READ confirmed NOTIFY stateChanged)
    // Starts with the branches open that hold nearly all keys, such as /registry/.
    Q_PROPERTY(bool opensMainBranch MEMBER m_opensMainBranch NOTIFY activeChanged)
    Q_PROPERTY(bool showsValues MEMBER m_showsValues NOTIFY activeChanged)  // if false, rows need no values
    Q_PROPERTY(double chosenKeys READ chosenKeys NOTIFY choiceChanged)

public:
    // The search finds keys that contain the text, values that contain it, or deleted keys that contain it.
    enum Where { Anywhere, Values, Deleted };
    Q_ENUM(Where)
    static constexpr int kFoundMax = 2000;

    explicit KeyTree(QObject* parent = nullptr);

    KeySource* source() const { return m_source; }
    void setSource(KeySource* source);
    bool active() const { return m_active; }
    void setActive(bool active);
    QString typed() const { return m_typed; }
    void setTyped(const QString& typed);
    Where where() const { return m_where; }
    void setWhere(Where where);
    bool searches() const { return m_where == Deleted || !m_typed.isEmpty(); }
    double revision() const { return static_cast<double>(m_revision); }
    void setRevision(double revision);

    double totalKeys() const { return static_cast<double>(std::max<std::int64_t>(0, total())); }
    double shownRevision() const { return static_cast<double>(m_shownRevision); }
    bool loading() const { return m_reading && m_shownRevision == 0; }
    QString error() const { return m_error; }
    double compactRevision() const { return static_cast<double>(m_compactRevision); }
    bool denied() const { return m_denied; }
    bool searching() const { return m_searching; }
    double foundKeys() const;  // may be more than are listed
    double searched() const { return static_cast<double>(m_searched); }
    double toSearch() const { return static_cast<double>(m_toSearch); }
    bool incomplete() const { return searches() && (m_stopped || m_searched < m_toSearch || !confirmed()); }
    double searchedFrom() const { return m_where == Deleted ? static_cast<double>(m_deleted.searchedFrom()) : 0; }
    bool hasOlder() const { return m_where == Deleted && m_deleted.hasOlder(); }
    bool confirmed() const { return m_where != Deleted || m_deleted.confirmed(); }
    double chosenKeys() const { return static_cast<double>(choice().keys()); }

    Q_INVOKABLE void reload();
    Q_INVOKABLE void toggle(int row);            // opens or closes a branch
    Q_INVOKABLE void show(int first, int last);  // these rows are in view
    // Opens the branches that a key is in; revealed() says when its row is there.
    Q_INVOKABLE void reveal(const QByteArray& key);
    Q_INVOKABLE void cancelSearch();
    Q_INVOKABLE void searchOlder();  // continues the search for deleted keys
    Q_INVOKABLE void choose(int row) { toggleChosen(row); }
    Q_INVOKABLE void chooseNone() { clearChosen(); }
    Q_INVOKABLE QByteArray keyAt(int row) const;
    Q_INVOKABLE int parentRow(int row) const;  // of the branch that a row is in; -1

signals:
    void sourceChanged();
    void activeChanged();
    void queryChanged();
    void stateChanged();
    void revealed(int row);

private:
    struct Levels {
        std::vector<std::pair<std::string, keys::KeyPage>> pages;  // by branch, those above first
        std::int64_t compactRevision = 0;                          // set where the query was refused for it
        base::Status status;
    };
    static Levels readLevels(const keys::KeyReader& reader, const std::vector<keys::KeyPageQuery>& queries);

    void clear();
    void refresh();  // like reload(), but the backoff continues
    void openMainBranch();
    keys::KeyPageQuery queryOf(const std::string& level) const;
    void readAll();
    void finish(Levels levels, quint64 round);
    void fail(const base::Error& error, std::int64_t compactRevision);
    void readMore(const std::string& parent);
    void readDetails();
    void countBranches();
    void revealOn();
    void readUpTo(const std::string& level, const std::string& key);
    void beginSearch();
    void searchOn();
    void showFound(const keys::KeyPage& page);
    void takeChanges(base::Result<keys::KeyChanges> found, quint64 round);
    void failSearch(const base::Error& error);
    void takeMatches(base::Result<keys::KeyMatches> found, quint64 round);
    void showDeleted(std::int64_t revision);
    void applyToDeleted(const std::vector<client::WatchEvent>& events);
    void follow();
    void apply(const std::vector<client::WatchEvent>& events);
    std::string prefix() const;  // of the top level

    QPointer<KeySource> m_source;
    KeyFeed m_feed;
    RetryTimer m_retry, m_detailsRetry;
    QTimer m_searchDelay;
    bool m_showsValues = true;
    bool m_active = false, m_opensMainBranch = false, m_mainBranchOpened = false;
    Where m_where = Anywhere;
    keys::KeySearch m_search;  // how far it came
    DeletedKeys m_deleted;
    std::int64_t m_searchLimit = 0;  // a search for deletions pauses once it has read this many revisions
    QString m_typed, m_error;
    std::string m_bytes;  // what is looked for: what was typed
    // Where no key has that: what is shown as it was typed. A key that is no text can be copied from the screen.
    std::optional<std::string> m_shownBytes;
    std::int64_t m_revision = 0, m_shownRevision = 0, m_compactRevision = 0, m_seen = 0;
    std::int64_t m_searched = 0, m_toSearch = 0;
    bool m_denied = false, m_reading = false, m_again = false, m_searching = false, m_detailing = false;
    bool m_partInFlight = false;  // of a search
    bool m_stopped = false;       // the search was canceled before its first result
    bool m_counting = false;
    quint64 m_storeRound = 0;                     // the first round in the current store
    quint64 m_round = 0;                          // of the query; answers to older ones are dropped
    QSet<QByteArray> m_levelsAsked;               // whose next page is on its way
    std::vector<client::WatchEvent> m_meanwhile;  // changes while pages are on their way
    int m_first = 0, m_last = -1;                 // rows in view
    std::string m_revealed;                       // a key whose row is looked for; empty: none
    QDeadlineTimer m_revealUntil;                 // later nobody waits for it any more
};

}  // namespace raftarium::gui
